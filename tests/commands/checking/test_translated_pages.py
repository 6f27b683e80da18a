"""What `check` and `sync` say about the translations of hand-written pages."""

import json
from pathlib import Path

import pytest
from apiglot.listing.translated_pages import compute_checksum

from tests.site.projects import write_files
from tests.support.command_line import Apiglot
from tests.support.git_commands import git

ORIGINAL = "# Loans\n\nA loan lasts 10 days.\n"
LINE = f"translated_from: {compute_checksum(ORIGINAL.encode())}"
BEHIND = "---\ntitle: Позики\ntranslated_from: v00000000\n---\n"
TRANSLATION = "docs/uk/loans.md"
MISSING = "page-checksum-missing"


def list_findings(
    project: Path, apiglot: Apiglot, files: dict[str, str], check: str = "page-behind"
) -> list[dict[str, object]]:
    write_files(project, {"docs/en/loans.md": ORIGINAL, **files})
    result = apiglot("--project", project, "check", "--only", "links", "--format", "json")
    assert 0 == result.exit_code, result.output
    return [finding for finding in json.loads(result.stdout)["findings"] if finding["check"] == check]


@pytest.mark.parametrize(
    ("translation", "line", "problem"),
    [
        (BEHIND, 3, "docs/en/loans.md has changed"),
        ("---\ntranslated_from: 12345678\n---\n", 2, "is not a checksum"),
        ("---\ntranslated_from:\n---\n", 2, "is not a checksum"),
        (f"---\ntitle: Позики: строк\n{LINE}\n---\n", 3, "cannot be read"),
        (f"\n---\n{LINE}\n---\n", 3, "cannot be read"),
    ],
)
def test_a_warning_has_the_line_to_paste(project: Path, apiglot: Apiglot, translation: str, line: int, problem: str):
    (finding,) = list_findings(project, apiglot, {TRANSLATION: translation})

    assert ("warning", TRANSLATION, line) == (finding["severity"], finding["file"], finding["line"])
    assert problem in str(finding)
    assert LINE in str(finding)


def test_a_renamed_image_is_an_error_even_in_a_page_that_is_behind(project: Path, apiglot: Apiglot):
    originals = {"docs/en/loans.md": "![](map.svg)\n", "docs/en/map.svg": "<svg/>"}
    write_files(project, {**originals, TRANSLATION: f"{BEHIND}![](route.svg)\n"})

    result = apiglot("--project", project, "check", "--only", "links")

    assert 1 == result.exit_code
    assert f"{TRANSLATION}:5: route.svg points to a missing file" in result.output


def test_a_translation_that_a_move_left_behind_is_reported(project: Path, apiglot: Apiglot):
    (finding,) = list_findings(project, apiglot, {"docs/uk/old.md": BEHIND})

    assert "docs/en/old.md, is missing" in str(finding)


@pytest.mark.parametrize(
    "files",
    [
        {TRANSLATION: f"---\n{LINE}\n---\n# Позики\n"},
        {TRANSLATION: "# Позики\n"},
        {TRANSLATION: "---\ntitle: Позики\n---\n\n```\n---\ntranslated_from: v00000000\n```\n"},
        {TRANSLATION: BEHIND, "mkdocs.uk.yml": "draft_docs: loans.md\n"},
    ],
    ids=["current", "no checksum", "an example", "a draft"],
)
def test_other_translations_get_no_finding(project: Path, apiglot: Apiglot, files: dict[str, str]):
    assert [] == list_findings(project, apiglot, files)


@pytest.mark.parametrize(
    "translation", ["# Позики\n", "---\ntitle: Позики\n---\n\n```\ntranslated_from: v00000000\n```\n"]
)
def test_a_translation_without_a_checksum_gets_the_line_to_paste(project: Path, apiglot: Apiglot, translation: str):
    (finding,) = list_findings(project, apiglot, {TRANSLATION: translation}, MISSING)

    assert ("warning", TRANSLATION) == (finding["severity"], finding["file"])
    assert LINE in str(finding)
    assert [] == list_findings(project, apiglot, {TRANSLATION: f"---\n{LINE}\n---\n# Позики\n"}, MISSING)


@pytest.mark.parametrize(
    "files",
    [
        {"docs/uk/local.md": "# Лише тут\n"},
        {TRANSLATION: ORIGINAL},
        {"docs/en/index.md": "# Library\n\nWelcome.\n"},
        {"docs/uk/index.md": "# Бібліотека\n\nВітаємо.\n"},
    ],
    ids=["no original", "a copy", "a starter", "the original is a starter"],
)
def test_a_page_that_translates_nothing_needs_no_checksum(project: Path, apiglot: Apiglot, files: dict[str, str]):
    assert [] == list_findings(project, apiglot, files, MISSING)


def test_a_hundred_pages_without_a_checksum_do_not_bury_one_that_is_behind(project: Path, apiglot: Apiglot):
    for number in range(100):
        write_files(project, {f"docs/en/a{number}.md": ORIGINAL, f"docs/uk/a{number}.md": "# Позики\n"})
    write_files(project, {"docs/en/loans.md": ORIGINAL, TRANSLATION: BEHIND})

    result = apiglot("--project", project, "check", "--only", "links")

    assert 0 == result.exit_code
    assert f"{MISSING} (100)" in result.output
    assert "docs/en/loans.md has changed" in result.output
    assert len(result.output.splitlines()) < 25


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, [f"uk: 1 page behind the original: {TRANSLATION}; `apiglot check` says what to do"]),
        ({"apiglot.yml": "locales: [en, uk]\n"}, []),
        ({"mkdocs.yml": "theme: [\n"}, []),
    ],
    ids=["with the setting", "without it", "invalid MkDocs settings"],
)
def test_sync_names_pages_that_are_behind(project: Path, apiglot: Apiglot, files: dict[str, str], expected: list[str]):
    originals = dict.fromkeys(("docs/en/loans.md", "docs/en/fees.md", "docs/en/cards.md"), ORIGINAL)
    write_files(project, {**originals, TRANSLATION: BEHIND, "docs/uk/cards.md": "# Картки\n"})
    write_files(project, {"apiglot.yml": "locales: [en, uk]\npage_fallback: true\n"} | files)

    result = apiglot("--project", project, "sync")

    assert 0 == result.exit_code, result.output
    assert expected == [line for line in result.output.splitlines() if " page" in line]


def test_history_is_read_only_for_a_page_that_is_behind(project: Path, apiglot: Apiglot, monkeypatch):
    git(project, "init")
    trace = project.parent / "trace"
    monkeypatch.setenv("GIT_TRACE", str(trace))

    assert [] == list_findings(project, apiglot, {TRANSLATION: f"---\n{LINE}\n---\n"})
    assert not trace.exists() or "rev-list" not in trace.read_text("utf-8")

    (finding,) = list_findings(project, apiglot, {TRANSLATION: BEHIND})
    assert f"docs/en/loans.md has changed; update this page, then write `{LINE}`" == finding["advice"]
    assert 1 == trace.read_text("utf-8").count("rev-list")


LINK = "[Loans](loans.md#loans)\n"


@pytest.mark.parametrize(
    ("files", "is_reported"),
    [
        pytest.param({"docs/uk/a.md": LINK, "docs/uk/b.md": LINK}, True, id="own pages"),
        pytest.param({"docs/en/sub/a.md": "[Loans](../loans.md#loans)"}, True, id="a borrowed page"),
        pytest.param({TRANSLATION: "# Позики\n\n[Угору](#loans)"}, True, id="the same page"),
        pytest.param({"docs/en/a.md": LINK, "docs/uk/a.md": "# Так"}, False, id="not linked in this language"),
        pytest.param({"docs/uk/a.md": "[Fees](loans.md#fees)"}, False, id="not in the original"),
        pytest.param({TRANSLATION: f"# Позики {{#loans}}\n\n{LINK}"}, False, id="kept"),
        pytest.param({TRANSLATION: f'<a name="loans"></a>\n\n{LINK}'}, False, id="kept in HTML"),
        pytest.param({TRANSLATION: f'--8<-- "en/loans.md"\n\n{LINK}'}, False, id="perhaps included"),
        pytest.param({TRANSLATION: LINK, "mkdocs.uk.yml": "validation: {anchors: info}"}, False, id="tolerated"),
        pytest.param({TRANSLATION: LINK, "mkdocs.uk.yml": "plugins: {macros: {}}"}, False, id="a plugin"),
        pytest.param({TRANSLATION: f"# Позики {{ #loans }}\n\n{LINK}"}, False, id="kept as advised"),
        *(
            pytest.param({TRANSLATION: LINK, "mkdocs.yml": f"site_name: A\nplugins: [apiglot, {name}]"}, True, id=name)
            for name in ("awesome-nav", "awesome-pages", "literate-nav")
        ),
    ],
)
def test_a_linked_anchor_that_only_the_original_has(project, apiglot, files: dict[str, str], is_reported):
    findings = list_findings(project, apiglot, {TRANSLATION: "# Позики\n"} | files, "page-anchor-lost")

    assert [TRANSLATION] * is_reported == [finding["file"] for finding in findings]
    assert is_reported == ("`{ #loans }`" in str(findings))


def test_a_partial_of_the_source_language_is_found_in_any_form_of_include(project: Path, apiglot: Apiglot):
    include = '--8<-- "en/_partials/limit.md"\n'
    files = {
        "mkdocs.yml": "markdown_extensions: {pymdownx.snippets: {check_paths: false}}\n",
        TRANSLATION: f"{include};{include}--8<--\ndocs/en/_partials/open/limit.md:2\nuk/note.txt\n--8<--\n",
        "docs/uk/note.txt": include,
        "docs/en/borrowed.md": include,
        "docs/en/linked.md": include,
    }
    (project / "docs/uk/linked.md").symlink_to("../en/linked.md")

    findings = list_findings(project, apiglot, files, "page-partial-untranslated")

    places = [(finding["file"], finding["line"]) for finding in findings]
    assert [(TRANSLATION, 1), (TRANSLATION, 4), ("docs/uk/note.txt", 1)] == places
    assert "include docs/uk/_partials/open/limit.md:2" in str(findings[1])
