"""Terminal output: colours, the pager, file lists and progress bars."""

import contextlib
import os
import shutil
import sys
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from apiglot.files.plan import Plan
from apiglot.output import format_outcomes, sanitize_line, sanitize_text

if TYPE_CHECKING:
    from apiglot.changes.reports.lines import Line

_STYLES: dict[str, dict[str, Any]] = {
    "error": {"fg": "red", "bold": True},
    "warning": {"fg": "yellow"},
    "info": {"fg": "cyan"},
    "note": {"dim": True},
    "heading": {"bold": True},
    "code": {"fg": "blue"},
    "faint": {"dim": True},
    "removed": {"fg": "red"},
    "added": {"fg": "green"},
}
"""By the style of a span."""


def colorize(line: Line) -> str:
    """Add ANSI colours to a line. Click removes them for pipes and NO_COLOR."""
    return "".join(click.style(span.text, **_STYLES[span.style]) if span.style else span.text for span in line)


def terminal_width() -> int:
    """Return the width for wrapped prose: 40 to 120 columns, and 80 in a pipe."""
    return max(40, min(120, shutil.get_terminal_size().columns))


def print_with_pager(lines: Iterable[Line]) -> None:
    """Print lines, through the pager if stdout is a terminal."""
    from apiglot.changes.reports.text import strip_styles

    if not sys.stdout.isatty():
        click.echo(sanitize_text("\n".join(map(strip_styles, lines))))
        return
    os.environ.setdefault("LESS", "FRX")
    click.echo_via_pager("\n".join(map(colorize, lines)), color=click.get_current_context().color is not False)


def summarize_plan(plan: Plan, folder: str | Path) -> str:
    """Return a line such as `docs: 2 files added, 1 changed`, or `docs: up to date`."""
    counts = ((len(plan.added), "added"), (len(plan.changed), "changed"), (len(plan.removed), "removed"))
    name = "top folder" if Path(folder) == Path() else folder
    return sanitize_line(f"{name}: {format_outcomes('file', counts) or 'up to date'}")


def print_plan(plan: Plan, folder: str, limit: int = 0) -> None:
    """Print one line per affected file, up to `limit` lines. A limit of 0 prints all."""
    rows = [("added", file.path) for file in plan.added]
    rows += [("changed", file.path) for file in plan.changed]
    rows += [("removed", path) for path in plan.removed]
    prefix = "" if folder in ("", ".") else f"{folder}/"
    for word, path in rows[: limit or None]:
        click.echo(sanitize_line(f"{word} {prefix}{path}"))
    if limit and len(rows) > limit:
        click.echo(f"... and {len(rows) - limit} more")


@contextlib.contextmanager
def progress_bars(*, quiet: bool, with_counts: bool = False) -> Iterator[Callable[[str, int, int], None] | None]:
    """Yield a callback that draws one bar per name, or None if stderr is not a terminal."""
    if quiet or not sys.stderr.isatty():
        yield None
        return
    from rich.console import Console
    from rich.progress import MofNCompleteColumn, TaskID
    from rich.progress import Progress as Bars

    columns = (*Bars.get_default_columns(), MofNCompleteColumn()) if with_counts else ()
    with Bars(*columns, console=Console(stderr=True), transient=True) as bars:
        tasks: dict[str, TaskID] = {}

        def show(locale: str, done: int, total: int) -> None:
            if locale not in tasks:
                tasks[locale] = bars.add_task(locale, total=total)
            bars.update(tasks[locale], completed=done, total=total)

        yield show
