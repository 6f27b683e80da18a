"""Lost translations, lost URLs and edited pages fail a run only if the project says so."""

from __future__ import annotations

import pytest

from tests.commands.comparing.pages.lamps import (
    LAMP,
    OFFSET,
    OLD_LAMP,
    TIMER,
    configure,
    list_pages,
    read_diff,
    regenerate,
    run,
    substitute,
    translate,
    write,
)

pytestmark = pytest.mark.slow
EDITS = {
    "translation-lost": lambda project: translate(project, "uk", OFFSET, ""),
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
    assert f"::error title={rule}::" in run(lamps, "diff", "HEAD", "--format", "github").stdout
    comment = run(lamps, "diff", "HEAD", "--format", "markdown").stdout
    assert comment.index("**error**") < comment.index(f'fingerprint: "{problem["fingerprint"]}"')
    assert 0 == run(lamps, "diff", "HEAD", "--fail-on", "none").exit_code

    for entry in (f"fingerprint: '{problem['fingerprint']}'", f"rule: {rule}, path: '{problem['path']}'"):
        write(lamps, "ack.yml", f"acknowledgements: [{{{entry}, reason: Intended.}}]")
        result = run(lamps, "diff", "HEAD", "--ack", lamps / "ack.yml")
        assert 0 == result.exit_code
        assert "Unused" not in result.stdout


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


def test_added_locale_adds_its_pages(lamps):
    substitute(lamps, "apiglot.yml", "en, uk, ko", "en, uk, ko, de")

    pages = list_pages(read_diff(lamps))

    assert ("de", LAMP, "added", "setting") in pages
    assert {("de", "added")} == {(page[0], page[2]) for page in pages}
