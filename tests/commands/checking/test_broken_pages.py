"""`page-broken` finds what readers would see as raw text or in another script, and spares pages that explain it."""

from pathlib import Path
from textwrap import indent

import pytest
from apiglot.commands.checking.templates import check_templates
from apiglot.workspace.state import ProjectState

from tests.commands.checking.site_inputs import BASE, PROJECT, check
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

CONFLICT = "<@ HEAD\nOne euro.\n=======\nTwo euros.\n>@ main\n".replace("<@", "<" * 7).replace(">@", ">" * 7)
INCLUDE = '--8<-- "en/_partials/limit.md"'
ENGLISH = "The fee for a parcel depends on its weight and its size.\n"
UKRAINIAN = "Плата за посилку залежить від її ваги та розміру.\n"
KOREAN = "Parcel의 요금은 무게와 크기에 따라 달라집니다.\n"
CHINESE = "包裹的费用取决于它的重量和尺寸。\n"
JAPANESE = "小包の料金は、重さとサイズによって決まります。\n"


def find_broken(folder: Path, files: dict[str, str]) -> dict[str, str]:
    """Return the advice of each finding, by its file and line."""
    findings = [finding for finding in check(folder, files) if finding[1] == "page-broken"]
    assert all((severity == "error") == ("merge conflict" in advice) for severity, _, _, advice in findings)
    return {place: advice for _, _, place, advice in findings}


@pytest.mark.parametrize(
    ("page", "line", "problem"),
    [
        (f"# Fees\n\n{CONFLICT}", 3, "merge conflict"),
        (f"\ufeff{CONFLICT}".replace("\n", "\r\n"), 1, "merge conflict"),
        (CONFLICT.replace("=======", "||||||| base\nFree.\n======="), 1, "merge conflict"),
        (CONFLICT.partition("=======\n")[2], 2, "merge conflict"),
        (f"```\n{CONFLICT}```\n\n{CONFLICT}", 9, "merge conflict"),
        (f"!!! note\n\n    ```\n{CONFLICT}    ```\n", 4, "merge conflict"),
        ("---\ntitle: Fees: a guide\n---\n", 1, "front matter"),
        ("\ufeff---\r\n# A comment\r\ntitle: Fees: a guide\r\n...\r\n", 1, "front matter"),
        ("---\ntitle:Fees\n---\n", 1, "front matter"),
        ("---\ntitle: Fees\n\n# Fees\n", 1, "front matter"),
        ("\n---\ntitle: Fees\n---\n", 1, "front matter"),
        ("<!-- MIT -->\n---\ntitle: Fees\n---\n", 1, "front matter"),
        ("---\ntitle Fees\ngroups: true\n---\n", 1, "front matter"),
        ("---\n title: Fees\ngroups: true\n---\n", 1, "front matter"),
        ("---\ngroups: true\n---\n---\ntitle: Fees\n---\n", 1, "front matter"),
        (f"---\ntitle: Fees\n---\n{INCLUDE}\n{INCLUDE} \n", 5, "include"),
        ("--8<-- “en/_partials/limit.md”\r\n", 1, "include"),
        ("—8<— en/_partials/limit.md\n", 1, "include"),
        (f"- {INCLUDE}\n", 1, "include"),
        (f'=== "Limit"\n\n    {INCLUDE} {{ #limit }}\n', 3, "include"),
    ],
)
def test_raw_text_is_reported_at_its_line(tmp_path: Path, page: str, line: int, problem: str):
    ((place, advice),) = find_broken(tmp_path, {"docs/en/fees.md": page}).items()

    assert f"docs/en/fees.md:{line}" == place
    assert problem in advice


@pytest.mark.slow
def test_a_conflict_fails_the_check_until_it_is_resolved(tmp_path: Path):
    run_apiglot("init", ".", "--locales", "en", cwd=tmp_path)
    run_apiglot("sync", cwd=tmp_path)
    write(tmp_path, {"docs/en/fees.md": f"# Fees\n\n{CONFLICT}"})
    assert "resolve it, and delete its markers" in run_apiglot("check", cwd=tmp_path, exit_code=1).output

    write(tmp_path, {"docs/en/fees.md": "# Fees\n\nTwo euros.\n"})
    run_apiglot("check", cwd=tmp_path)


def test_a_conflict_in_a_file_that_is_only_included_is_reported(tmp_path: Path):
    files = {f"docs/en/{name}.md": '--8<-- "en/note.md"\n' for name in ("fees", "fines")}
    files |= {"docs/en/note.md": CONFLICT, "mkdocs.yml": f"{BASE}exclude_docs: note.md\n"}

    assert ["docs/en/note.md:1"] == list(find_broken(tmp_path, files))


def test_a_page_may_show_markers_and_includes_as_code(tmp_path: Path):
    shown = f"{CONFLICT}{INCLUDE} \n"
    pages = [
        f"```text\n{shown}```\n",
        f"~~~\n{shown}~~~\n",
        f"````md\n```\n{shown}```\n````\n".replace("\n", "\r\n"),
        f"Like this:\n\n{indent(shown, '    ')}",
        "1. Open it.\n\n" + indent(f"```\n{shown}```\n", "    "),
        "!!! note\n\n" + indent(f"~~~\n{shown}~~~\n", "    "),
        f"<pre>\n{shown}</pre>\n",
        f"<!--\n{shown}-->\n",
        f"Delete `<<<<<<< HEAD`, and write `{INCLUDE}`.\n",
    ]

    assert {} == find_broken(tmp_path, {f"docs/en/{number}.md": page for number, page in enumerate(pages)})


def test_correct_markdown_is_not_reported(tmp_path: Path):
    pages = [
        "Charges\n=======\n\n|||||||\n|-|-|-|-|-|-|\n",
        "---\ntitle: Fees\n...\n",
        "---\ntitle: Fees\n---",
        "\ufeff--- \r\ntitle: 'Fees: a guide'\r\n---\r\n",
        "---\n\nNote: fees change.\n\n---\n",
        "---\nhttps://example.com/\n",
        "---\ntitle: Fees\n---\n\n---\n```yaml\nfee: 1\n```\n",
        f"{{# {INCLUDE} #}}\n",
        "<!-- MIT -->\n# Fees\n\n```\n<!-- fees.md -->\n---\ntitle: Fees\n---\n```\n",
        '```\n--8<-- "en/draft.md"\n```\n',
        f"# Fees\n\n<script>alert('{UKRAINIAN.strip()}')</script>\n",
        f"{INCLUDE}\r\n\r\n--8<--\r\nen/_partials/limit.md\r\n--8<--\r\n",
        f";{INCLUDE}\n\n;{INCLUDE} \n\n\\{INCLUDE}\n",
        f"{{% if fees %}}{INCLUDE}{{% endif %}}\n",
    ]
    files = {f"docs/en/{number}.md": page for number, page in enumerate(pages)}
    unpublished = {"docs/en/draft.md": CONFLICT, "mkdocs.yml": f"{BASE}exclude_docs: draft.md\n"}

    assert {} == find_broken(tmp_path, files | unpublished)


@pytest.mark.parametrize(
    ("locales", "page", "language"),
    [
        ("en, ko", f"{UKRAINIAN}\n```\n{ENGLISH * 5}```\n", "Cyrillic"),
        ("en, uk", KOREAN, "Hangul"),
        ("en, ko", JAPANESE, "Chinese or Japanese"),
        ("en", f"<!-- {ENGLISH * 5} -->\n{CHINESE}", "Chinese or Japanese"),
        ("en, uk", ENGLISH, ""),
        ("en, uk", f"{ENGLISH * 2}\n한국어, 日本語\n\n```\n{KOREAN * 9}```\n", ""),
        ("en", f"{ENGLISH}\n{UKRAINIAN}", ""),
        ("en", "| storage class | клас сховища | 스토리지 클래스 |\n" * 3, ""),
        ("en", "# Київ\n", ""),
        ("en, ja", JAPANESE + CHINESE, ""),
        ("en, sr", "Naknada zavisi od težine i veličine paketa.\n", ""),
        ("en, kk", UKRAINIAN, ""),
    ],
)
def test_only_a_page_that_is_mostly_in_another_script_is_reported(
    tmp_path: Path, locales: str, page: str, language: str
):
    path = f"docs/{locales[-2:]}/fees.md"

    found = find_broken(tmp_path, {"apiglot.yml": f"locales: [{locales}]\n", path: page})

    assert ([f"{path}:1"] if language else []) == list(found)
    assert all(language in advice for advice in found.values())


def test_a_page_that_is_still_in_the_source_language_is_not_reported(tmp_path: Path):
    files = {"apiglot.yml": "locales: [uk, en]\n", "docs/en/fees.md": UKRAINIAN}

    assert {} == find_broken(tmp_path, files)


def test_conflict_markers_in_a_template_are_reported(tmp_path: Path):
    templates = {
        "templates/group.md.j2": f"# {{{{ page.title }}}}\n{CONFLICT}",
        "templates/index.md.j2": f"```\n{CONFLICT}```\n",
        "templates/theme/main.html": f"<div>\n{CONFLICT}</div>\n",
    }
    write(tmp_path, PROJECT | templates)

    findings = [finding for finding in check_templates(ProjectState(tmp_path)) if finding.check == "page-broken"]

    assert ["templates/group.md.j2:2", "templates/theme/main.html:2"] == [f"{f.file}:{f.line}" for f in findings]
