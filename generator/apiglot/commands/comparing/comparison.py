"""Load two sides and compare them, in a project or outside one."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Literal, NamedTuple

from msgspec.structs import replace

from apiglot.changes.acknowledgements import Ack
from apiglot.changes.report import FailOn, Report
from apiglot.commands.comparing.compare import compare_sides, read_acknowledgements
from apiglot.commands.comparing.loading import Side, load_sides
from apiglot.config import Diff
from apiglot.errors import ConfigError
from apiglot.record import Record
from apiglot.workspace.state import ProjectState


class DiffRequest(Record, frozen=True, kw_only=True):
    """The options of `apiglot diff`. `Project.diff` describes them."""

    base: str
    revision: str | None = None
    ack: Path | None = None
    stability: Literal["by-version", "stable"] | None = None
    fail_on: FailOn = "error"


class Comparison(NamedTuple):
    """A report, and the sides that it came from."""

    report: Report
    before: Side
    after: Side


def run_comparison(project: ProjectState | None, request: DiffRequest, log: Callable[[str], None] | None) -> Comparison:
    """Compare two sides. `log` gets notes on how they were read, and a warning if the model is behind its sources.

    Raises:
        ApiglotError: A side is empty or cannot be read.
    """
    if "" in (request.base, request.revision):
        raise ConfigError("a side of the diff is empty; pass a git revision or a path")
    before, after = load_sides(project, request.base, request.revision)
    if log:
        for note in filter(None, (before.note, after.note)):
            log(note)
    acks = read_acknowledgements(request.ack)
    report = compare_sides(before, after, project, acks, stability=request.stability)
    if all(side.project or side.commit for side in (before, after)):
        report = _add_page_diff(Comparison(report, before, after), project, acks)
    return Comparison(replace(report, fail_on=request.fail_on), before, after)


def _add_page_diff(comparison: Comparison, project: ProjectState | None, acks: tuple[Ack, ...]) -> Report:
    # These load the templates, Markdown and MkDocs, which a diff of two documents does not need.
    from apiglot.commands.comparing.pages.compare import compare_pages  # noqa: PLC0415
    from apiglot.commands.comparing.pages.problems import drop_used, judge_problems  # noqa: PLC0415

    report, before, after = comparison
    if (pages := compare_pages(before, after, project)) is None:
        return report
    pages = judge_problems(pages, project.config.diff if project else Diff(), acks)
    return replace(report, pages=pages, unused=drop_used(report.unused, pages))
