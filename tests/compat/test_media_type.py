"""Up to 0.9.0, the built-in `fieldManager` named a false media type. Its translations are corrected in their state."""

import json
import re
from subprocess import CalledProcessError

import pytest
from apiglot.i18n.merging.prefilled import is_prefilled
from apiglot.i18n.merging.provenance import mark_outdated, read_provenance, record_model_written, record_text
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.files import format_entry, read_po
from apiglot.i18n.po.stored_entries import interpret_entry, prepare_entries
from apiglot.i18n.review.built_in_review import make_copy
from apiglot.model.views.corrections import correct_paragraph
from msgspec.structs import replace

from tests.compat.archives import RELEASES, read_file, unpack
from tests.compat.editing import replace_text, write
from tests.compat.upgrading import commit, run
from tests.support.git_commands import git

FROZEN = "0.9.0/project"
OLD = (
    "Apply requests (`application/apply-patch`) require it. For patches of other types (`JsonPatch`, `MergePatch`, "
    "`StrategicMergePatch`), it is optional."
)
OURS = "Наш текст: для `application/apply-patch` треба, для `JsonPatch`, `MergePatch` і `StrategicMergePatch` ні."
CATALOG = "locales/uk/LC_MESSAGES/common.po"
PARTIAL = "docs/uk/_partials/fieldManager.patch.md"
WITH_OLD_MEDIA_TYPE = [name for name in RELEASES if re.match(r"0\.[1-57-9]\.", name)]
"""The releases up to 0.9.0, except for 0.6.0, whose project has no kind."""


def correct(text):
    return text.replace("apply-patch`", "apply-patch+yaml`")


def list_states(msgid, msgstr):
    approved = PoEntry(msgid=msgid, msgstr=msgstr, notes="Ask Support.")
    return {
        "empty": replace(approved, msgstr=""),
        "approved": approved,
        "draft": record_text(replace(approved.as_fuzzy(), previous=msgid), msgid, "person"),
        "model-written": record_model_written(approved),
        "built-in copy": make_copy(PoEntry(msgid=msgid), msgstr),
        "outdated": replace(mark_outdated(replace(approved, msgid="Apply needs it.")), msgid=msgid),
    }


def store(entry):
    (stored,) = prepare_entries(Catalog(domain="common", entries=(entry,)), None).entries
    return stored


@pytest.mark.parametrize("state", list_states(OLD, OURS))
def test_an_entry_becomes_what_it_would_have_been_with_the_right_media_type(state):
    old = list_states(OLD, OURS)[state]

    migrated = interpret_entry(store(old))

    assert migrated == interpret_entry(store(list_states(correct(OLD), correct(OURS))[state]))
    assert (migrated.state, migrated.is_published) == (old.state, old.is_published)
    assert (is_prefilled(migrated), bool(read_provenance(migrated))) == (is_prefilled(old), bool(read_provenance(old)))


def test_a_translation_that_was_right_already_is_not_changed():
    assert interpret_entry(PoEntry(msgid=OLD, msgstr=correct(OURS))).msgstr == correct(OURS)


def test_only_the_built_in_paragraph_is_corrected_however_it_is_wrapped():
    own = "Our proxy calls it `application/apply-patch`."
    wrapped = OLD.replace(" For ", "\nFor ")

    assert correct_paragraph(f"{own}\n\n{wrapped}") == f"{own}\n\n{correct(wrapped)}"
    assert interpret_entry(PoEntry(msgid=own, msgstr=own)).msgid == own


def read_entries(path):
    entries = map(interpret_entry, read_po(path.read_bytes(), path.name, "common").entries)
    # An update refreshes an unedited copy of the built-in translation.
    return [("" if is_prefilled(each) else each.msgstr, each.state) for each in entries if each.msgid == correct(OLD)]


@pytest.mark.slow
@pytest.mark.parametrize("release", WITH_OLD_MEDIA_TYPE)
@pytest.mark.ci_cases(release=["0.1.0-first", "0.5.0"])
def test_the_project_of_each_release_gets_the_right_media_type(release, tmp_path):
    project = unpack(f"{release}/project", tmp_path / "project")
    before = {path: read_entries(path) for path in project.glob("locales/*/*/common.po")}

    run(project, "update")
    run(project, "generate")

    assert any(before.values())
    assert before == {path: read_entries(path) for path in before}
    for path in (*project.glob("locales/**/*.po*"), *project.glob("docs/*/_partials/**/*.md")):
        assert "apply-patch`" not in path.read_text(encoding="utf-8"), path


def translate(project, entry):
    """Write the entry as 0.9.0 did."""
    blocks = (project / CATALOG).read_text(encoding="utf-8").split("\n\n")
    (position,) = (number for number, block in enumerate(blocks) if OLD in block)
    (old,) = read_po(f"{blocks[0]}\n\n{blocks[position]}\n".encode(), CATALOG, "common").entries
    stored = store(replace(entry, comment=old.comment, references=old.references[:1]))
    blocks[position] = format_entry(stored).rstrip("\n")
    (project / CATALOG).write_text("\n\n".join(blocks), encoding="utf-8")


@pytest.fixture
def project(tmp_path):
    project = unpack(FROZEN, tmp_path / "project")
    replace_text(project / "apiglot.yml", "layout: compact", "layout: full")
    git(project, "init", "-qb", "main")
    return project


def assert_published(project, text=OURS):
    assert correct(text) in (project / PARTIAL).read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("state", ["approved", "model-written"])
def test_the_upgrade_keeps_a_translation_published_and_its_pull_request_passes(project, state):
    entry = list_states(OLD, OURS)[state]
    translate(project, entry)
    commit(project)

    run(project, "generate")
    assert_published(project)
    run(project, "sync")

    assert_published(project)
    assert OLD not in (project / CATALOG).read_text(encoding="utf-8")
    assert read_entries(project / CATALOG) == [(correct(OURS), entry.state)]
    run(project, "check")
    assert json.loads(run(project, "diff main --format json"))["changes"] == []


@pytest.mark.slow
def test_a_stale_file_is_corrected(project):
    translate(project, PoEntry(msgid=OLD, msgstr=OURS))
    stale_file = (project / CATALOG).read_bytes()
    write(project / CATALOG, read_file(f"{FROZEN}/{CATALOG}"))
    run(project, "sync")

    (project / CATALOG).write_bytes(stale_file)
    run(project, "sync")

    assert_published(project)
    assert read_entries(project / CATALOG) == [(correct(OURS), "translated")]


@pytest.mark.slow
@pytest.mark.parametrize("before", ["", OURS], ids=["first translation", "revision"])
def test_a_branch_that_translates_the_old_paragraph_merges(project, before):
    revised = OURS.replace("Наш", "Новий")
    translate(project, PoEntry(msgid=OLD, msgstr=before))
    commit(project)
    git(project, "checkout", "-qb", "translation")
    translate(project, PoEntry(msgid=OLD, msgstr=revised))
    commit(project)
    git(project, "checkout", "-q", "main")
    run(project, "sync")
    commit(project)

    with pytest.raises(CalledProcessError):  # Both sides changed the entry.
        git(project, "merge", "--no-edit", "translation")
    run(project, "sync")

    assert_published(project, revised)
    assert read_entries(project / CATALOG) == [(correct(revised), "translated")]


@pytest.mark.slow
def test_a_shared_catalog_of_an_earlier_release_still_applies(project, tmp_path):
    other = unpack(FROZEN, tmp_path / "other")
    translate(other, PoEntry(msgid=OLD, msgstr=OURS))
    stored = (other / CATALOG).read_bytes()
    replace_text(project / "apiglot.yml", "title:", "translations: {shared: [../other]}\ntitle:")

    run(project, "sync")

    assert_published(project)
    assert (other / CATALOG).read_bytes() == stored
