"""A branch's translation is never published for other English, however the two sides changed the file."""

import shutil
import subprocess

import polib
import pytest

from tests.i18n.projects import make_project, po_file, read_entries, run, write_crd

pytestmark = [pytest.mark.gettext, pytest.mark.skipif(not shutil.which("msgcat"), reason="needs GNU gettext")]

MAY = "The door of the kiln that the maker built may be opened while it is firing, by anyone who wears the gloves."
NEVER = MAY.replace("wears the gloves", "is never to be named")
GERMAN = "Die Tür dieses Ofens darf während des Brennens von allen geöffnet werden, die Handschuhe tragen."
FIRST, LAST = {"age": "The age of the kiln."}, {"zone": "The zone of the kiln."}
OTHER = {"dust": "How much dust has settled."}


def git(project, *words):
    identity = ("-c", "user.name=Test", "-c", "user.email=test@example.org")
    return subprocess.run(["git", *identity, *words], cwd=project, check=False, capture_output=True).returncode


def commit(project):
    git(project, "add", "-A")
    git(project, "commit", "-qm", "Change")


def save_with_gettext(project):
    subprocess.run(["msgcat", "--output-file", po_file(project, "de"), po_file(project, "de")], check=True)


def translate(project, english, german):
    catalog = polib.pofile(str(po_file(project, "de")))
    entry = catalog.find(english)
    entry.msgstr, entry.flags, entry.previous_msgid = german, [], None
    catalog.save()


def release(project, fields):
    run(project, "import", write_crd(project, FIRST | fields | LAST))
    run(project, "update")
    save_with_gettext(project)
    commit(project)


def merge_after_releases(project, english, releases):
    """Translate on a branch, import on main, and merge. A conflict is resolved with the translator's lines."""
    save_with_gettext(project)
    git(project, "init", "-qb", "main")
    commit(project)
    git(project, "checkout", "-qb", "translator")
    translate(project, english, GERMAN)
    save_with_gettext(project)
    commit(project)
    git(project, "checkout", "-q", "main")
    for fields in releases:
        release(project, fields)
    assert git(project, "merge", "--no-edit", "--strategy-option=theirs", "translator") == 0


@pytest.mark.parametrize(
    "releases",
    [
        [{"door": NEVER}, {"door": NEVER, "vent": "The vent."}],
        [{}, OTHER],
        [{"door": MAY} | OTHER, OTHER],
    ],
    ids=["reworded", "removed, then another added", "another added, then removed"],
)
def test_a_translation_of_an_untranslated_entry_stays_with_its_english(tmp_path, releases):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)

    merge_after_releases(project, MAY, releases)

    run(project, "update")
    assert not any(entry.translated for entry in read_entries(project, "de").values())
    files = (polib.pofile(str(file)) for file in po_file(project, "de").parent.iterdir())
    assert GERMAN in {entry.msgstr for catalog in files for entry in catalog}


def test_the_revision_of_an_outdated_entry_is_not_published_after_another_change(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": "The door."} | LAST)
    translate(project, "The door.", "Die Tür.")
    run(project, "import", write_crd(project, FIRST | {"door": MAY} | LAST), "--update")

    merge_after_releases(project, MAY, [{"door": NEVER}])

    # Not even before the next update.
    assert "Handschuhe" not in run(project, "explain", "Lamp.spec.door", "--locale", "de")
    run(project, "update")
    entry = read_entries(project, "de")[NEVER]
    assert (entry.state, entry.msgstr) == ("outdated", GERMAN)
