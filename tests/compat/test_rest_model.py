"""A REST project of version 0.2.0 opens whole in model format 3.

Version 0.2.0 wrote `rest` in its archive: a model with an overlay, a recorded release and a manual edit, a German
catalog, and the anchors of its pages. ferry.yaml is its source, and before.yaml the previous release.
"""

import json
import shutil

import polib
import pytest
from apiglot import ApiglotError, Project
from apiglot.model.storage.files import FORMAT

from tests.compat.archives import read_file, unpack
from tests.compat.freeze import list_anchors
from tests.compat.upgrading import follow_redirect, run

STORED = "0.2.0/rest"
STEPS = [(), ("update",), ("import ferry.yaml --keep-edits", "update")]


@pytest.fixture
def project(tmp_path):
    run(tmp_path, "init . --locales en,de --title Ferry")
    return unpack(STORED, tmp_path)


def downgrade_to_format_1(project):
    header = project / "model/api.yaml"
    header.write_text(header.read_text().replace("format: 2", "format: 1"))
    (project / "model/.imported.json").unlink()


@pytest.mark.slow
@pytest.mark.parametrize(("number", "steps"), [(1, STEPS[1]), *((2, each) for each in STEPS)])
def test_urls_anchors_overlays_edits_and_translations_survive(project, number, steps):
    if number == 1:
        downgrade_to_format_1(project)
    for command in (*steps, "build --strict"):
        run(project, command)

    anchors = json.loads(read_file(f"{STORED}/anchors.json"))
    pages = {url: follow_redirect(project / "site/de" / url / "index.html") for url in anchors}
    assert {} == {url: gone for url in anchors if (gone := set(anchors[url].split()) - set(list_anchors(pages[url])))}
    shown = " ".join(article.text_content() for page in pages.values() for article in page.iter("article"))
    catalog = polib.pofile(read_file(f"{STORED}/locales/de/LC_MESSAGES/common.po"))
    assert {"A sailing boat.", "Needs a radio.", "An edit of the model."} <= {each.msgid for each in catalog}
    assert [] == [each.msgstr for each in catalog if each.msgstr not in shown]
    assert "9999" in shown
    assert "option" not in shown
    assert f"format: {FORMAT if steps else 2}" in (project / "model/api.yaml").read_text()


def test_an_import_names_the_edit_and_nothing_else(project):
    with pytest.raises(ApiglotError, match=r"manual edits \(description of Boat.name\);"):
        Project.load(project).import_sources(project / "ferry.yaml")


def test_importing_the_same_document_again_breaks_nothing(project):
    shutil.copytree(project / "model", project / "old")
    run(project, "import ferry.yaml --keep-edits")

    changes = json.loads(run(project, "diff old --format json"))["changes"]

    assert [] == [each for each in changes if each["level"] in ("error", "warning")]


def test_acknowledgements_still_match(project):
    entries = [{"fingerprint": each, "reason": "Intended."} for each in ("014f5c9349e8", "742138be2243")]
    (project / "ack.yml").write_text(json.dumps({"acknowledgements": entries}))

    run(project, "diff before.yaml ferry.yaml", exit_code=1)
    run(project, "diff before.yaml ferry.yaml --ack ack.yml")
