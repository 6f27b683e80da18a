"""By default, a pull request fails if it deletes a published translation, and passes if it only hides one."""

import hashlib
import re

import pytest
from apiglot.i18n.merging.prefilled import checksum_text

from tests.commands.comparing.pages.lamps import (
    OFFSET,
    TRANSLATIONS,
    commit,
    configure,
    list_catalogs,
    read_diff,
    regenerate,
    run,
    substitute,
    translate,
    write,
    write_catalog,
)
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
CATALOG = "locales/uk/LC_MESSAGES/lights.po"
TEXT = TRANSLATIONS["uk"][OFFSET]
BUILT_IN = "The name of the actor"
MODEL_WRITTEN = "draft, model-written"


def add_comment(project, comment):
    for catalog in list_catalogs(project, "uk"):
        if entry := catalog.find(OFFSET):
            entry.tcomment = comment
            catalog.save()


def write_machine_draft(project, text, origin="draft by tiny", doubt=""):
    translate(project, "uk", OFFSET, text, fuzzy=True)
    add_comment(project, f"Origin: {origin}. [model:{checksum_text(OFFSET)}:{checksum_text(text)}]\n{doubt}".strip())


def commit_published_draft(project, origin):
    if origin != MODEL_WRITTEN:
        configure(project, "translations: {publish_drafts: true}")
    write_machine_draft(project, TEXT, origin)
    regenerate(project)
    commit(project)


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


@pytest.mark.parametrize("origin", [MODEL_WRITTEN, "draft by tiny"])
@pytest.mark.parametrize("deletion", ["emptied", "file removed"])
@pytest.mark.ci_each_value
def test_deleted_draft_fails_if_it_was_published_and_passes_as_a_doubted_one(lamps, origin, deletion):
    commit_published_draft(lamps, origin)
    DELETIONS[deletion](lamps)
    run(lamps, "sync")

    result = run(lamps, "diff", "HEAD")

    assert 1 == result.exit_code
    assert f"Translation lost: uk: {OFFSET}" in result.stdout
    assert "restore it, and give it the `fuzzy` flag and a comment such as `# Doubtful:" in " ".join(
        result.stdout.split()
    )

    git(lamps, "checkout", "--", ".")
    substitute(lamps, CATALOG, f"{checksum_text(TEXT)}]\n", f"{checksum_text(TEXT)}]\n# Doubtful: these are seconds.\n")
    run(lamps, "sync")
    result = run(lamps, "diff", "HEAD")

    assert (0, True) == (result.exit_code, "1 translation withdrawn" in result.stdout)
    assert "restore it" not in result.stdout


HIDDEN_DRAFTS = {
    "emptied with a doubt": lambda project: write_machine_draft(project, "", doubt="Doubtful: these are seconds."),
    "replaced by a doubtful draft": lambda project: write_machine_draft(project, "30 хвилин.", doubt="Doubtful: 30"),
    "outdated": lambda project: substitute(project, "lights.yaml", OFFSET, "Minutes before sunset."),
    "field renamed": lambda project: substitute(project, "lights.yaml", "offset", "delay"),
    "drafts turned off": lambda project: substitute(project, "apiglot.yml", "drafts: true", "drafts: false"),
    "language removed": WITHDRAWALS["language removed"],
}


@pytest.mark.parametrize("edit", HIDDEN_DRAFTS)
def test_published_draft_that_is_only_hidden_passes(lamps, edit):
    commit_published_draft(lamps, "draft by tiny")
    HIDDEN_DRAFTS[edit](lamps)
    assert 0 == run(lamps, "sync").exit_code

    assert "error" not in {problem["level"] for problem in read_diff(lamps)["problems"]}


def test_draft_that_readers_did_not_see_may_be_deleted(lamps):
    write_machine_draft(lamps, TEXT)
    commit(lamps)
    translate(lamps, "uk", OFFSET, "")

    assert 0 == run(lamps, "diff", "HEAD").exit_code


def test_published_draft_may_give_way_to_a_built_in_text(lamps):
    configure(lamps, "translations: {publish_drafts: true}")
    translate(lamps, "uk", BUILT_IN, "Імʼя клієнта.", fuzzy=True)
    commit(lamps)
    translate(lamps, "uk", BUILT_IN, "")

    assert 0 == run(lamps, "diff", "HEAD").exit_code


def test_draft_from_known_sentences_may_vanish_with_them(lamps):
    configure(lamps, "translations: {publish_drafts: true}")
    translate(lamps, "uk", OFFSET, TEXT, fuzzy=True)
    add_comment(lamps, f"Origin: known sentences {checksum_text(TEXT)}")
    commit(lamps)
    translate(lamps, "uk", OFFSET, "")

    assert [("translation-lost", "note")] == [(one["rule"], one["level"]) for one in read_diff(lamps)["problems"]]


@pytest.mark.parametrize("report_format", ["text", "markdown", "html", "github"])
def test_doubted_text_is_reported_as_withdrawn_with_its_reason(lamps, report_format):
    translate(lamps, "uk", OFFSET, TEXT, fuzzy=True)
    add_comment(lamps, "Doubtful: these are <b>seconds</b>.")

    report = run(lamps, "diff", "HEAD", "--format", report_format).stdout

    assert "withdrawn" in report
    assert ("these are &lt;b&gt;seconds" if report_format == "html" else "these are <b>seconds") in report
    assert not re.search(r"(?i)translation lost|\*\*lost|tag lost", report)


@pytest.mark.parametrize("report_format", ["text", "markdown", "html", "github"])
@pytest.mark.parametrize("text", [TEXT, ""], ids=["flagged", "emptied"])
@pytest.mark.ci_each_value
def test_a_long_reason_is_reported_whole_after_a_sync(lamps, report_format, text):
    commit_published_draft(lamps, "draft by tiny")
    lines = [f"line {number} says why these are seconds and not minutes" for number in range(8)]
    write_machine_draft(lamps, text, doubt="Doubtful: " + "\n".join(lines))
    run(lamps, "sync")

    report = run(lamps, "diff", "HEAD", "--format", report_format).stdout

    assert " ".join(lines) in " ".join(report.split())


@pytest.mark.parametrize("is_draft", [True, False])
def test_approving_the_english_name_is_a_correction(lamps, is_draft):
    configure(lamps, "translations: {publish_drafts: true}\ngroups: [{name: lights.example.org, title: Light}]")
    run(lamps, "sync")

    def translate_name(text, *, fuzzy):
        (catalog,) = (catalog for catalog in list_catalogs(lamps, "uk") if catalog.find("Light"))
        catalog.find("Light").msgstr, catalog.find("Light").fuzzy = text, fuzzy
        catalog.save()
        run(lamps, "sync")

    translate_name("Легкий", fuzzy=is_draft)
    commit(lamps)
    translate_name("Light", fuzzy=False)
    diff = read_diff(lamps)

    assert ([], ["corrected"]) == (diff["problems"], [change["outcome"] for change in diff["translations"]])


def test_english_prose_replaces_a_translation_only_with_the_comment_that_the_report_names(lamps):
    translate(lamps, "uk", OFFSET, OFFSET)
    result = run(lamps, "diff", "HEAD")
    assert (1, False) == (result.exit_code, "To revert" in result.stdout)

    add_comment(lamps, re.findall("`# (apiglot-ignore.*?)`", " ".join(result.stdout.split()))[0])

    assert 0 == run(lamps, "diff", "HEAD").exit_code


@pytest.mark.parametrize("origin", [MODEL_WRITTEN, "draft by tiny"])
def test_a_revert_of_drafts_passes_with_the_setting_that_the_report_names(lamps, origin):
    commit_published_draft(lamps, origin)
    translate(lamps, "uk", OFFSET, "")
    result = run(lamps, "diff", "HEAD")
    assert 1 == result.exit_code

    (level,) = re.findall("set `([^`]*)` under `diff.levels`", " ".join(result.stdout.split()))
    configure(lamps, f"diff: {{levels: {{{level}}}}}")

    assert 0 == run(lamps, "diff", "HEAD").exit_code


def test_level_and_acknowledgement_of_translation_lost_still_cover_a_withdrawn_text(lamps):
    configure(lamps, "diff: {levels: {translation-lost: error}}")
    commit(lamps)
    doubt(lamps)
    result = run(lamps, "diff", "HEAD")
    assert (1, True) == (result.exit_code, "Translation withdrawn: " in result.stdout)
    (change,) = read_diff(lamps)["translations"]
    assert ("lost", "withdrawn", ["these are seconds."]) == (change["state"], change["outcome"], change["doubts"])

    released = hashlib.sha256(f"translation-lost\0uk: {OFFSET}\0{checksum_text(TEXT)}".encode()).hexdigest()[:12]
    write(lamps, "ack.yml", f"acknowledgements: [{{fingerprint: '{released}', reason: It was wrong.}}]")

    assert 0 == run(lamps, "diff", "HEAD", "--ack", lamps / "ack.yml").exit_code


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
    (problem,) = read_diff(lamps)["problems"]
    write(lamps, "ack.yml", f"acknowledgements: [{{fingerprint: '{problem['fingerprint']}', reason: Wrong again.}}]")
    assert 0 == run(lamps, *command).exit_code
