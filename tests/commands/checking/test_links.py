"""`check` finds a link that leads nowhere wherever it stands on a page, and takes no code for one."""

from __future__ import annotations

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
