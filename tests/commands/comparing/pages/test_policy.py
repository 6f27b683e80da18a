"""A deleted translation fails a run. Hidden ones, lost URLs and edited pages do so only if the project says so."""

import hashlib

import pytest

from tests.commands.comparing.pages.lamps import (
    BRIGHTNESS,
    LAMP,
    OFFSET,
    OLD_LAMP,
    TIMER,
    TRANSLATIONS,
    commit,
    configure,
    list_pages,
    read_diff,
    regenerate,
    run,
    substitute,
    translate,
    write,
)
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
EDITS = {
    "translation-lost": lambda project: translate(project, "uk", OFFSET, TRANSLATIONS["uk"][OFFSET], fuzzy=True),
    "url-removed": lambda project: substitute(project, "apiglot.yml", "en, uk, ko", "en, uk"),
    "page-edited": lambda project: substitute(project, f"docs/en/{LAMP}", "in percent", "in watts"),
}


def remove_from_source(project, start, end):
    text = (project / "lights.yaml").read_text(encoding="utf-8")
    write(project, "lights.yaml", text[: text.index(start)] + (text[text.index(end) :] if end else ""))
    regenerate(project, is_imported=True)


@pytest.mark.parametrize("rule", EDITS)
def test_rule_fails_the_run_once_it_has_a_level_and_until_it_is_acknowledged(lamps, rule):
    EDITS[rule](lamps)
    assert 0 == run(lamps, "diff", "HEAD", "--fail-on", "info").exit_code

    configure(lamps, f"diff: {{levels: {{{rule}: error}}}}")
    (problem,) = read_diff(lamps)["problems"]
    result = run(lamps, "diff", "HEAD")
    assert 1 == result.exit_code
    assert f"[{rule} {problem['fingerprint']}]" in result.stdout
    assert f"::error title={rule}" in run(lamps, "diff", "HEAD", "--format", "github").stdout
    comment = run(lamps, "diff", "HEAD", "--format", "markdown").stdout
    assert comment.index("**error**") < comment.index(f'fingerprint: "{problem["fingerprint"]}"')
    assert 0 == run(lamps, "diff", "HEAD", "--fail-on", "none").exit_code

    for entry in (f"fingerprint: '{problem['fingerprint']}'", f"rule: {rule}, path: '{problem['path']}'"):
        write(lamps, "ack.yml", f"acknowledgements: [{{{entry}, reason: Intended.}}]")
        result = run(lamps, "diff", "HEAD", "--ack", lamps / "ack.yml")
        assert 0 == result.exit_code
        assert "Unused" not in result.stdout
        assert "Unused" not in run(lamps, "diff", "HEAD", "--ack", lamps / "ack.yml", "--api-only").stdout


def test_api_only_lists_the_unused_acknowledgements_that_no_page_can_need(lamps):
    entries = "{fingerprint: '0123456789ab', reason: Old.}, {rule: field-removed, path: a.b, reason: Old.}"
    write(lamps, "ack.yml", f"acknowledgements: [{entries}]")
    command = ("diff", "HEAD", "--ack", lamps / "ack.yml", "--api-only")
    assert 2 == run(lamps, *command).stdout.count("Old.")

    configure(lamps, "diff: {levels: {url-removed: error}}")

    assert 1 == run(lamps, *command).stdout.count("Old.")


def test_removed_version_redirects_and_loses_no_url(lamps):
    remove_from_source(lamps, "    - name: v1beta1", "---")

    diff = read_diff(lamps)

    (page,) = (each for each in diff["pages"] if (each["locale"], each["src_uri"]) == ("uk", OLD_LAMP))
    assert ("removed", "uk/reference/lights/lamp-v1/") == (page["state"], page["redirect"])
    assert [] == diff["problems"]


def test_removed_kind_loses_its_page_and_its_unversioned_url(lamps):
    remove_from_source(lamps, "---", "")
    write(lamps, f"docs/en/{TIMER}", "# SunsetTimer was removed\n")
    write(lamps, "docs/uk/removed.md", f"---\nredirect_from: [{TIMER}]\n---\n\n# Вилучено\n")

    diff = read_diff(lamps)

    assert ("ko", TIMER, "removed", "api") in list_pages(diff)
    assert {
        "reference/lights/sunset-timer-v1/": ["ko"],
        "reference/lights/sunset-timer/": ["en", "uk", "ko"],
    } == {each["path"]: each["locales"] for each in diff["problems"]}


def test_deleted_page_and_redirect_are_lost_urls_with_their_languages(lamps):
    for locale in ("en", "uk", "ko"):
        write(lamps, f"docs/{locale}/guide.md", "---\nredirect_from: [howto.md]\n---\n\n# Guide\n")
    write(lamps, "docs/en/_partials/note.md", "Not a page.\n")
    configure(lamps, "diff: {levels: {url-removed: error}}")
    commit(lamps)
    write(lamps, "docs/en/guide.md", "# Guide\n")
    (lamps / "docs/en/_partials/note.md").unlink()
    (lamps / "docs/uk/guide.md").unlink()
    (lamps / "docs/ko/guide.md").unlink()
    write(lamps, "docs/ko/manual.md", "---\nredirect_from: [guide.md, howto.md]\n---\n\n# Manual\n")

    problems = {each["path"]: each["locales"] for each in read_diff(lamps)["problems"]}
    result = run(lamps, "diff", "HEAD")

    assert {"guide/": ["uk"], "howto/": ["en", "uk"]} == problems
    assert (1, True) == (result.exit_code, "howto/ in en, uk" in result.stdout)
    assert "`howto/` in `en, uk`" in run(lamps, "diff", "HEAD", "--format", "markdown").stdout


def test_acknowledgement_covers_one_edit_of_a_page(lamps):
    configure(lamps, "diff: {levels: {page-edited: error}}")
    commit(lamps)
    EDITS["page-edited"](lamps)
    (problem,) = read_diff(lamps)["problems"]
    write(lamps, "ack.yml", f"acknowledgements: [{{fingerprint: '{problem['fingerprint']}', reason: Once.}}]")
    assert 0 == run(lamps, "diff", "HEAD", "--ack", lamps / "ack.yml").exit_code

    substitute(lamps, f"docs/en/{LAMP}", "in watts", "in candles")

    assert 1 == run(lamps, "diff", "HEAD", "--ack", lamps / "ack.yml").exit_code


def test_fingerprint_from_release_0_3_still_matches_and_is_flagged(lamps):
    configure(lamps, "diff: {levels: {page-edited: error}}")
    EDITS["page-edited"](lamps)
    released = hashlib.sha256(f"page-edited\0docs/en/{LAMP}".encode()).hexdigest()[:12]
    write(lamps, "ack.yml", f"acknowledgements: [{{fingerprint: '{released}', reason: Once.}}]")

    result = run(lamps, "diff", "HEAD", "--ack", lamps / "ack.yml")

    assert (0, True) == (result.exit_code, "accepts every edit of this page" in result.stdout)


@pytest.mark.parametrize("is_edited", [False, True])
@pytest.mark.parametrize("history", ["merge", "merge, regenerated", "shallow merge", "merge of two generated pages"])
def test_merge_commit_answers_only_for_edits(lamps, history, is_edited):
    git(lamps, "switch", "-qc", "topic")
    substitute(lamps, "lights.yaml", "Skips verification.", "Skips every check.")
    regenerate(lamps, is_imported=True)
    if is_edited:
        substitute(lamps, f"docs/ko/{LAMP}", "Skips every check.", "Skips nothing.")
    commit(lamps)
    git(lamps, "switch", "-q", "main")
    translate(lamps, "ko", BRIGHTNESS, "밝기이다.")
    if history == "merge of two generated pages":
        regenerate(lamps)
        translate(lamps, "ko", BRIGHTNESS, "빛의 밝기이다.")
    commit(lamps)
    git(lamps, "merge", "-q", "--no-edit", "topic")
    if history == "merge, regenerated":
        regenerate(lamps)
    if history == "shallow merge":
        git(lamps.parents[1], "clone", "-q", "--depth", "2", f"file://{lamps.parent}", "clone")
        lamps = lamps.parents[1] / "clone/api"

    edited = [page["file"] for page in read_diff(lamps, "HEAD^1")["edited"]]

    assert ([f"docs/ko/{LAMP}"] if is_edited else []) == edited


def test_enforced_rule_that_cannot_run_fails_unless_only_the_api_is_asked_for(lamps):
    assert 0 == run(lamps, "diff", lamps / "lights.yaml").exit_code
    configure(lamps, "diff: {levels: {url-removed: error}}")

    result = run(lamps, "diff", lamps / "lights.yaml")

    assert (1, True) == (result.exit_code, "--api-only" in result.stdout)
    assert 0 == run(lamps, "diff", lamps / "lights.yaml", "--api-only").exit_code


@pytest.mark.parametrize(("side", "exit_code"), [("base", 0), ("revision", 1)])
def test_failing_template_stops_page_edited_only_in_the_revision(lamps, side, exit_code):
    configure(lamps, "diff: {levels: {page-edited: error}}")
    substitute(lamps, "lights.yaml", "in percent", "in lumens")
    if side == "base":
        write(lamps, "templates/resource.md.j2", "{% if %}")
        commit(lamps)
        (lamps / "templates/resource.md.j2").unlink()
    regenerate(lamps, is_imported=True)
    if side == "revision":
        write(lamps, "templates/resource.md.j2", "{% if %}")

    assert exit_code == run(lamps, "diff", "HEAD").exit_code


def test_changed_built_in_translations_are_only_counted(lamps):
    configure(lamps, "translations: {built_in: false}")
    commit(lamps)
    substitute(lamps, "apiglot.yml", "built_in: false", "built_in: true")

    count = sum(each["is_built_in"] for each in read_diff(lamps)["translations"] if each["locale"] == "uk")
    comment = run(lamps, "diff", "HEAD", "--format", "markdown").stdout

    assert count
    assert f"| translations | built-in changed |\n|---|--:|\n| <code>uk</code> | {count} |" in comment
    assert "**added**" not in comment


def test_windows_line_endings_remove_no_redirect(lamps):
    page = "---\nredirect_from:\n  - howto.md\n---\n\n# Guide\n"
    write(lamps, "docs/en/guide.md", page)
    commit(lamps)
    (lamps / "docs/en/guide.md").write_text(page, encoding="utf-8", newline="\r\n")

    assert [] == read_diff(lamps)["problems"]
