"""`check` finds a link that leads nowhere wherever it stands on a page, and takes no code for one."""

import re
from pathlib import Path

import pytest
from apiglot.commands.checking.runner import run_checks
from apiglot.workspace.state import ProjectState

from tests.site.projects import write_files

LINK = "[it](nowhere.md)"
LINKED = {
    "a paragraph": LINK,
    "beside a pattern": f"`[a-z]([a-z]*)` {LINK}",
    "a term": f"{LINK}\n:   Text.",
    "a definition": f"Term\n:   {LINK}",
    "a list in a definition": f"Term\n:   Text.\n\n    - {LINK}",
    "the title of a fold": f'??? more "{LINK}"\n\n    Text.',
    "a fold": f'??? more "Title"\n\n    {LINK}',
    "a cell": f"| a | b |\n|---|---|\n| `c` | {LINK} |",
}


def broken_lines(project: Path, text: str) -> list[int]:
    write_files(project, {"docs/en/page.md": text})
    return [each.line for each in run_checks(ProjectState(project), ("links",)) if each.file == "docs/en/page.md"]


@pytest.fixture(params=["", "---\ngenerated_by: apiglot\n---\n\n"], ids=["by hand", "generated"])
def head(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.mark.parametrize("place", LINKED)
def test_a_broken_link_is_found_with_its_line(project: Path, head: str, place: str):
    text = head + LINKED[place]

    assert [text.partition(LINK)[0].count("\n") + 1] == broken_lines(project, text)


@pytest.mark.parametrize("code", [f"`{LINK}`", f"```\n{LINK}\n```", f"Term\n:   Text.\n\n    ```\n    {LINK}\n    ```"])
def test_code_is_no_link(project: Path, head: str, code: str):
    assert [] == broken_lines(project, head + code)


def test_a_link_over_two_lines_is_found(project: Path, head: str):
    """A template of a project may wrap its lines, as a person does."""
    assert [head.count("\n") + 2] == broken_lines(project, f"{head}[over two\nlines](nowhere.md)")


WORKING = (
    "[a](first%20steps.md)",
    "[a](<first steps.md>)",
    "[a](../first%20steps/)",
    "[a](index.md?q=1)",
    "[a](reference/light/lantern-v1.md#LanternSpec-oil)",
    '<a href="raw.html">a</a>',
    "<!-- [a](comment.md) -->",
    "<team@example.com>",
)
BROKEN = ('[a](gone.md "Title")', "[a][2]\n\n[2]: lost.md", "![a](gone.png)", "[a](reference/light/lantern-v1.md#wax)")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("validation", "count"), [("", 4), ("  unrecognized_links: warn\n", 5), ("  links: {not_found: info}\n", 1)]
)
def test_check_rejects_the_links_that_a_strict_build_rejects(imported: Path, apiglot, validation: str, count: int):
    pages = {f"docs/en/case-{number}.md": text for number, text in enumerate((*WORKING, *BROKEN))}
    settings = (imported / "mkdocs.yml").read_text().replace("  _partials/", "  _partials/\n  case-99.md") + validation
    write_files(
        imported, {**pages, "docs/en/first steps.md": "# First", "docs/en/case-99.md": LINK, "mkdocs.yml": settings}
    )

    checked = {Path(each.file).name for each in run_checks(ProjectState(imported), ("links",))}
    built = apiglot("--project", imported, "build", "--strict", "--locale", "en")

    assert checked == set(re.findall(r"case-\d+\.md", built.output))
    assert len(checked) == count
