"""`check` fails on a missing include or `nav` page and on an unparsable mkdocs.yml, exactly if the build does."""

from pathlib import Path
from typing import NamedTuple

import pytest
from apiglot.commands.checking.runner import run_checks
from apiglot.workspace.state import ProjectState

from tests.commands.checking.site_inputs import BASE, HOOK, HOOKS, MODEL, PAGE_HOOK
from tests.support.command_line import Apiglot
from tests.support.small_sources import write

GONE = '--8<-- "gone.md"\n'
NAV = "nav:\n- index.md\n- More:\n  - Gone: gone.md\n"
SETUP_HOOK = "def on_config(config):\n    config.copyright = 'Us'\n"
WRITING_HOOK = """\
from pathlib import Path

def on_config(config):
    Path(config.docs_dir, "gone.md").write_text("# Generated")
"""
REDIRECTS = "plugins: [search, apiglot, redirects]\n"
MACROS = "plugins: [search, apiglot, {macros: {j2_comment_start_string: '{##'}}]\n"
"""Jinja would take the `{#anchor}` of a heading for a comment."""


class Case(NamedTuple):
    """Lines for mkdocs.yml, the text of a page, other files, and the place of the error if there is one."""

    settings: str = ""
    page: str = ""
    files: dict[str, str] = {}  # noqa: RUF012 - never changed
    error: str = ""


def snippets(options: str) -> str:
    return f"markdown_extensions:\n- pymdownx.snippets: {options}\n"


CASES = {
    "snippet": Case(page=f"---\ntitle: A\n---\n\n{GONE}", error="docs/en/a.md:5"),
    "partial": Case(page="`a`\n--8<-- 'en/_partials/gone.md:1:2'\n", error="docs/en/a.md:2"),
    "partial that the build writes": Case(page='`limit`\n--8<-- "en/_partials/limit.md"\n'),
    "block": Case(page="-8<-\nen/index.md\n; off.md\ngone.md\n-8<-\n", error="docs/en/a.md:4"),
    "nested": Case(page='--8<-- "b.txt"\n', files={"docs/b.txt": GONE}, error="docs/en/a.md:1"),
    "nested in a file of the locale": Case(
        page='--8<-- "en/b.txt"\n', files={"docs/en/b.txt": GONE}, error="docs/en/a.md:1"
    ),
    "nested, outside the range": Case(page='--8<-- "b.txt:1:1"\n', files={"docs/b.txt": f"Text.\n{GONE}"}),
    "section": Case(page='--8<-- "en/index.md:part"\n', error="docs/en/a.md:1"),
    "escaped": Case(page=f"```\n;{GONE}```\n"),
    "excluded page": Case("exclude_docs: a.md\n", GONE),
    "check_paths off": Case(snippets("{check_paths: false}"), GONE),
    "check_paths not set": Case(snippets("{base_path: [docs]}"), GONE),
    "check_paths from the environment": Case(snippets("{check_paths: !ENV [NO_SUCH_NAME, false]}"), GONE),
    "base_path": Case(snippets("{check_paths: true, base_path: parts}"), GONE, {"parts/gone.md": "Here."}),
    "relative base_path": Case(
        snippets("{check_paths: true, base_path: [!relative $config_dir/parts]}"), GONE, {"parts/gone.md": "Here."}
    ),
    "auto_append": Case(snippets("{check_paths: true, auto_append: [gone.md]}"), error="mkdocs.yml:0"),
    "nav": Case(NAV, error="mkdocs.yml:7"),
    "nav of a locale": Case(files={"mkdocs.en.yml": NAV}, error="mkdocs.en.yml:4"),
    "inherited nav": Case("INHERIT: base.yml\n", files={"base.yml": NAV}, error="base.yml:4"),
    "valid nav": Case("nav: [./a.md, reference/operations/parcels.md, /blog/, {Us: 'https://example.org'}]\n"),
    "absolute nav": Case("nav: [/gone.md]\nvalidation: {absolute_links: relative_to_docs}\n", error="mkdocs.yml:4"),
    "tolerated nav": Case(NAV + "validation: {nav: {not_found: info}}\n"),
    "inherited tolerance": Case(
        NAV + "INHERIT: base.yml\nvalidation: {anchors: warn}\n",
        "[a](gone.md)",
        {"base.yml": "validation: {not_found: ignore}\n"},
    ),
    "tolerance from the environment": Case(NAV + "validation: {not_found: !ENV [NO_SUCH_NAME, info]}\n"),
    "generated page": Case(NAV + HOOKS, "[a](gone.md)", {"hook.py": HOOK}),
    "link beside a plugin": Case(REDIRECTS, "[a](gone.md)", error="docs/en/a.md:1"),
    "nav beside a plugin": Case(NAV + MACROS, error="mkdocs.yml:7"),
    "snippet beside a plugin": Case(REDIRECTS, GONE, error="docs/en/a.md:1"),
    "link beside a navigation plugin": Case(
        "plugins: [apiglot, awesome-nav]\n", "[a](gone.md)", error="docs/en/a.md:1"
    ),
    "link outside the blog": Case("plugins: [search, apiglot, blog]\n", "[a](gone.md)", error="docs/en/a.md:1"),
    "link to the blog": Case("plugins: [search, apiglot, blog]\n", "[a](blog/index.md)"),
    "link from a macro": Case(MACROS, "[a]({{'index'}}.md)"),
    "link beside a hook": Case(HOOKS, "[a](gone.md)", {"hook.py": SETUP_HOOK}, "docs/en/a.md:1"),
    "nav beside a hook": Case(NAV + HOOKS, files={"hook.py": PAGE_HOOK}, error="mkdocs.yml:7"),
    "partial beside a hook": Case(HOOKS, '--8<-- "en/_partials/gone.md"\n', {"hook.py": HOOK}, "docs/en/a.md:1"),
    "page that a hook writes": Case(NAV + HOOKS, "[a](gone.md)", {"hook.py": WRITING_HOOK}),
    "python tag": Case("markdown_extensions: [{toc: {slugify: !!python/name:markdown.extensions.toc.slugify ''}}]\n"),
    "invalid YAML": Case("nav:\n- a: b: c\n", error="mkdocs.yml:5"),
    "invalid parent": Case("INHERIT: base.yml\n", files={"base.yml": "- a\n"}, error="base.yml:0"),
    "missing parent": Case("INHERIT: base.yml\n", error="mkdocs.yml:0"),
    "circular parent": Case("INHERIT: mkdocs.yml\n", error="mkdocs.yml:0"),
}


def prepare(folder: Path, case: Case, settings: str = "") -> None:
    pages = {"docs/en/index.md": "# Home\n", "docs/en/a.md": case.page or "# A\n"}
    config = {"apiglot.yml": f"locales: [en]\n{settings}", "mkdocs.yml": BASE + case.settings}
    write(folder, MODEL | pages | config | case.files)


def list_findings(folder: Path, severity: str = "error") -> list[str]:
    findings = run_checks(ProjectState(folder), ("links",))
    return [f"{finding.file}:{finding.line}" for finding in findings if finding.severity == severity]


@pytest.mark.parametrize("name", CASES)
def test_check_names_the_place_of_what_would_fail_the_build(tmp_path: Path, name: str):
    case = CASES[name]
    prepare(tmp_path, case)

    assert list_findings(tmp_path) == ([case.error] if case.error else [])


@pytest.mark.slow
@pytest.mark.ci_cases(name=["partial", "nav", "generated page", "check_paths not set"])
@pytest.mark.parametrize("name", CASES)
def test_the_build_agrees(tmp_path: Path, apiglot: Apiglot, name: str):
    prepare(tmp_path, CASES[name])

    built = apiglot("--project", tmp_path, "build", "--strict")

    assert (built.exit_code != 0) == bool(CASES[name].error), built.output


def test_a_page_that_a_hook_may_generate_gets_a_warning(tmp_path: Path):
    prepare(tmp_path, CASES["generated page"])

    assert list_findings(tmp_path, "warning") == ["docs/en/a.md:1", "mkdocs.yml:7"]


IN_PROJECT = {"gone.md": "Send a patch.\n"}
UNCHECKED = snippets("{dedent_subsections: true}")


@pytest.mark.parametrize(
    ("case", "severities"),
    [
        (Case(UNCHECKED, GONE, IN_PROJECT), ["warning"]),
        (Case(UNCHECKED, '--8<-- "gone.md:1:1"', IN_PROJECT), ["warning"]),
        (Case(UNCHECKED, '--8<-- "b.txt"', IN_PROJECT | {"docs/b.txt": GONE}), ["warning"]),
        (Case(snippets("{auto_append: [gone.md]}"), files=IN_PROJECT), ["warning"]),
        (Case(MACROS, GONE, IN_PROJECT), ["warning"]),
        (Case("", GONE, IN_PROJECT), ["error"]),
        (Case(snippets("{base_path: [.]}"), GONE, IN_PROJECT), []),
        (Case(UNCHECKED + "plugins: [apiglot: {project: .}]\n", GONE, IN_PROJECT), []),
        (Case(UNCHECKED, GONE), []),
    ],
)
def test_an_include_from_the_projects_folder_asks_for_base_path(tmp_path: Path, case: Case, severities: list[str]):
    prepare(tmp_path, case)

    findings = run_checks(ProjectState(tmp_path), ("links",))

    assert [finding.severity for finding in findings] == severities
    assert str(findings).count("add `.` to `base_path`") == len(severities)


@pytest.mark.parametrize("plugin", ["awesome-nav", "awesome-pages", "literate-nav", "unheard-of"])
def test_a_navigation_plugin_turns_no_warning_into_an_error(tmp_path: Path, plugin: str):
    prepare(tmp_path, Case(f"nav: [index.md, ...]\nplugins: [apiglot, {plugin}]\n", GONE + "\n[a]({{b}}.md)"))

    assert list_findings(tmp_path) == []
    assert sorted(list_findings(tmp_path, "warning")) == ["docs/en/a.md:1", "docs/en/a.md:3", "mkdocs.yml:4"]


def test_a_project_without_a_site_has_no_mkdocs_settings(tmp_path: Path):
    prepare(tmp_path, Case("nav:\n- a: b: c\n", GONE), "site: false\n")

    assert list_findings(tmp_path) == []


@pytest.mark.parametrize(("settings", "command"), [("", "sync"), ("commit_pages: false\n", "")])
def test_renaming_an_included_parameter_fails_at_the_page(tmp_path: Path, apiglot: Apiglot, settings, command):
    prepare(tmp_path, CASES["partial that the build writes"], settings)
    apiglot("--project", tmp_path, "generate")
    assert list_findings(tmp_path) == []

    write(tmp_path, {path: text.replace("limit", "page_size") for path, text in MODEL.items()})
    if command:
        apiglot("--project", tmp_path, command)
    checked = apiglot("--project", tmp_path, "check", "--only", "links")

    assert checked.exit_code == 1
    assert "includes the partial en/_partials/limit.md, which is missing" in checked.output
    assert list_findings(tmp_path) == ["docs/en/a.md:2"]
