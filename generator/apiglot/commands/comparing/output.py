"""Render a report in the formats that the user chose."""

import os
from collections.abc import Callable, Iterator
from pathlib import Path

from apiglot.changes.reports.content import Locator, Report
from apiglot.changes.reports.html import render_html
from apiglot.changes.reports.json import render_json
from apiglot.changes.reports.lines import Line
from apiglot.changes.reports.markdown import render_github, render_markdown
from apiglot.changes.reports.text import render_text, strip_styles
from apiglot.changes.reports.verdict import format_verdict
from apiglot.files.plan import convert_os_error, locate_errors_in, plan_files, read_files
from apiglot.files.writing import apply_plan

_STREAM_FOLDERS = (Path("/dev"), Path("/dev/fd"))
"""Not the other folders below /dev: /dev/shm has ordinary files."""


def render_report(
    report: Report, form: str, where: Locator, paint: Callable[[Line], str] = strip_styles
) -> Iterator[str]:
    """Yield the report as `text`, `markdown`, `github`, `json` or `html`. `paint` colors a line of text.

    The `github` format also appends to the job summary file, if the runner provides one.
    """
    if form == "json":
        yield render_json(report, where)
    elif form == "html":
        yield render_html(report, where)
    elif form == "markdown":
        yield render_markdown(report, where)
    elif form == "github":
        github = render_github(report, where)
        yield format_verdict(report)
        yield from github.annotations
        _append_summary(github.summary)
    else:
        yield from map(paint, render_text(report, where))


def write_report(report: Report, form: str, where: Locator, file: Path) -> None:
    """Write the report to a file, creating its folder.

    Raises:
        OutputError: The file cannot be written, or exists and is not a report.
    """
    text = "\n".join(render_report(report, form, where)).rstrip("\n") + "\n"
    content = text.encode(errors="replace")
    # A link such as /dev/stdout can lead to the file to which the shell redirects the output.
    if file.is_char_device() or file.is_fifo() or file.parent in _STREAM_FOLDERS:
        _append(file, content)
        return
    file = file.resolve() if file.is_symlink() else file
    with locate_errors_in(file.parent):
        plan = plan_files({file.name: content}, read_files(file.parent, [file.name]))
    apply_plan(plan, Path(), str(file.parent))


def _append_summary(text: str) -> None:
    """Append to the file named by GITHUB_STEP_SUMMARY."""
    if path := os.environ.get("GITHUB_STEP_SUMMARY"):
        _append(Path(path), f"{text}\n".encode(errors="replace"))


def _append(file: Path, content: bytes) -> None:
    try:
        with file.open("ab") as stream:
            stream.write(content)
    except OSError as error:
        raise convert_os_error(error, file.parent) from None
