"""Load two sides and compare them, in a project or outside one."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Literal, NamedTuple

from msgspec.structs import replace

from apiglot.changes.report import FailOn, Report
from apiglot.commands.comparing.compare import compare_sides, read_acknowledgements
from apiglot.commands.comparing.loading import Side, load_sides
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
    report = compare_sides(before, after, project, read_acknowledgements(request.ack), stability=request.stability)
    return Comparison(replace(report, fail_on=request.fail_on), before, after)
