"""By default, a pull request fails if it deletes a reviewed translation, and passes if it only hides one."""

from __future__ import annotations

import hashlib

import pytest
from apiglot.i18n.merging.prefilled import checksum_text

from tests.commands.comparing.pages.lamps import (
    OFFSET,
    TRANSLATIONS,
    commit,
    configure,
    list_catalogs,
    read_diff,
    run,
    substitute,
    translate,
    write,
    write_catalog,
)

pytestmark = pytest.mark.slow
CATALOG = "locales/uk/LC_MESSAGES/lights.po"
TEXT = TRANSLATIONS["uk"][OFFSET]
BUILT_IN = "The name of the actor"


def add_comment(project, comment):
    for catalog in list_catalogs(project, "uk"):
        if entry := catalog.find(OFFSET):
            entry.tcomment = comment
            catalog.save()


def write_machine_draft(project, text):
    translate(project, "uk", OFFSET, text, fuzzy=True)
    add_comment(project, f"Origin: draft by tiny. [model:{checksum_text(OFFSET)}:{checksum_text(text)}]")


def share(project):
    configure(project, "translations: {shared: [../common]}")
    write_catalog(project / "../common/uk.po", {OFFSET: TEXT})
    translate(project, "uk", OFFSET, "")


def doubt(project):
    translate(project, "uk", OFFSET, TEXT, fuzzy=True)
    add_comment(project, "Doubtful: these are seconds.")


DELETIONS = {
    "emptied": lambda project: translate(project, "uk", OFFSET, ""),
    "entry removed": lambda project: substitute(project, CATALOG, f'msgid "{OFFSET}"\nmsgstr "{TEXT}"\n', ""),
    "file removed": lambda project: (project / CATALOG).unlink(),
    "a model's draft": lambda project: write_machine_draft(project, "Хвилини."),
}
WITHDRAWALS = {
    "flagged": lambda project: translate(project, "uk", OFFSET, TEXT, fuzzy=True),
    "edited and flagged": lambda project: translate(project, "uk", OFFSET, "Хвилини.", fuzzy=True),
    "approved draft flagged again": lambda project: write_machine_draft(project, TEXT),
    "doubted": doubt,
    "language removed": lambda project: substitute(project, "apiglot.yml", "en, uk, ko", "en, ko"),
    "moved to a shared catalog": share,
}


@pytest.mark.parametrize("deletion", DELETIONS)
def test_deleted_translation_fails(lamps, deletion):
    DELETIONS[deletion](lamps)

    result = run(lamps, "diff", "HEAD")

    assert (1, True) == (result.exit_code, "[translation-lost " in result.stdout)


def test_published_draft_of_a_model_does_not_replace_a_reviewed_text(lamps):
    configure(lamps, "translations: {publish_drafts: true}")
    commit(lamps)
    write_machine_draft(lamps, "Хвилини від заходу сонця.")

    assert 1 == run(lamps, "diff", "HEAD").exit_code


@pytest.mark.parametrize("withdrawal", WITHDRAWALS)
def test_text_that_is_only_hidden_or_moved_passes(lamps, withdrawal):
    WITHDRAWALS[withdrawal](lamps)

    assert 0 == run(lamps, "diff", "HEAD").exit_code


def test_flagged_text_passes_while_a_built_in_one_shows(lamps):
    translate(lamps, "uk", BUILT_IN, "Імʼя клієнта.")
    commit(lamps)
    translate(lamps, "uk", BUILT_IN, "Імʼя клієнта.", fuzzy=True)

    assert 0 == run(lamps, "diff", "HEAD").exit_code


def test_removed_kind_passes_with_an_ignored_archive(lamps):
    write(lamps, ".gitignore", "archive.po\n.apiglot/\n")
    write(lamps, "lights.yaml", (lamps / "lights.yaml").read_text("utf-8").partition("---")[0])
    run(lamps, "sync")
    commit(lamps)

    assert {"url-removed"} == {problem["rule"] for problem in read_diff(lamps, "HEAD^", "HEAD")["problems"]}


@pytest.mark.parametrize(("old", "new", "exit_code"), [(TEXT, "", 1), ('msgid "Min', '#, fuzzy\nmsgid "Min', 0)])
def test_shared_text_may_be_flagged_but_not_deleted(lamps, old, new, exit_code):
    share(lamps)
    commit(lamps)
    substitute(lamps, "../common/uk.po", old, new)

    assert exit_code == run(lamps, "diff", "HEAD").exit_code


@pytest.mark.parametrize("form", ["fingerprint", "fingerprint of 0.19", "rule and path"])
def test_acknowledgement_excuses_only_the_loss_that_it_was_written_for(lamps, form):
    translate(lamps, "uk", OFFSET, "")
    (problem,) = read_diff(lamps)["problems"]
    released = hashlib.sha256(f"translation-lost\0uk: {OFFSET}".encode()).hexdigest()[:12]
    entries = {
        "fingerprint": f"fingerprint: '{problem['fingerprint']}'",
        "fingerprint of 0.19": f"fingerprint: '{released}'",
        "rule and path": f"rule: translation-lost, path: 'uk: {OFFSET}'",
    }
    write(lamps, "ack.yml", f"acknowledgements: [{{{entries[form]}, reason: It was wrong.}}]")
    command = ("diff", "HEAD", "--ack", lamps / "ack.yml")
    assert 0 == run(lamps, *command).exit_code

    translate(lamps, "uk", OFFSET, "Хвилини від заходу сонця.")
    commit(lamps)
    translate(lamps, "uk", OFFSET, "")

    assert 1 == run(lamps, *command).exit_code
