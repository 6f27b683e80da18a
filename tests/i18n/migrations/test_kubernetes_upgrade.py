"""Kubernetes 1.36, fully translated with an earlier release, keeps its translations. This also pins the msgids."""

import re

import polib
import pytest
from apiglot import Project
from apiglot.i18n.extraction.texts import parse_reference

from tests.i18n.migrations.old_release import unpack_release

pytestmark = pytest.mark.slow


def translate_with_release(root, commit, module, document, folder):
    """Create a project with a release from the git history, and return its POT entries by a unique marker."""
    run = unpack_release(root, commit, module, folder)
    for command in (["init", ".", "--locales", "en,de"], ["import", document], ["update"]):
        run(*command)
    marked = {}
    for pot in folder.glob("locales/*.pot"):
        po = polib.pofile(folder / f"locales/de/LC_MESSAGES/{pot.stem}.po")
        for source, entry in zip(polib.pofile(pot), po, strict=True):
            marker = "Ü" if pot.stem == "ui" else f"Ü{len(marked)}ü"
            entry.msgstr, marked[marker] = f"{entry.msgid} {marker}", source
        po.save()
    del marked["Ü"]
    return marked


@pytest.mark.parametrize(("commit", "module"), [("0e8087c", "generator"), ("9a36c76", "apiglot")])
@pytest.mark.ci_cases(commit=["9a36c76"])
def test_every_translation_stays_on_the_pages(root, data, tmp_path, commit, module):
    folder = tmp_path / "project"
    marked = translate_with_release(root, commit, module, data / "openapi/kubernetes-1.36-swagger.json", folder)

    Project.load(folder).generate(locales=["de"])

    pages = "".join(file.read_text(encoding="utf-8") for file in folder.glob("docs/de/**/*.md"))
    # These releases had no messages for the titles of links.
    assert "lang=en" not in pages.replace("){ lang=en }", ")")
    # 0e8087c also showed "create a Pod" and "Standard object's metadata.", which no language has shown since.
    hidden = [marked[marker] for marker in marked.keys() - set(re.findall(r"Ü\d+ü", pages))]
    if commit == "9a36c76":
        # One paragraph was cut in v1 but not in v1beta1. Both pages now show the translation of the whole paragraph.
        assert hidden.pop().msgid.startswith("matchPolicy ")
    paths = [parse_reference(":".join(place)) for entry in hidden for place in entry.occurrences]
    assert [path for path in paths if path.field != "metadata" and not path.owner.startswith("operations/")] == []
    assert len(hidden) == (41 if commit == "0e8087c" else 0)

    Project.load(folder).update_catalogs()

    stored = "".join(file.read_text(encoding="utf-8") for file in folder.glob("locales/de/LC_MESSAGES/*.po"))
    assert marked.keys() == set(re.findall(r"Ü\d+ü", stored))
    for file in folder.glob("locales/de/LC_MESSAGES/*.po"):
        assert file.stem == "ui" or all(entry.translated() for entry in polib.pofile(file)), file.name
