"""The options of a comparison."""

from __future__ import annotations

from pathlib import Path
from typing import Literal

from apiglot.changes.reports.content import Caller, FailOn
from apiglot.record import Record


class DiffRequest(Record, frozen=True, kw_only=True):
    """The options of `apiglot diff`. `Project.diff` describes those that it has too."""

    base: str
    revision: str | None = None
    sources: tuple[str, ...] = ()
    """The files, folders or globs to read at both revisions, outside a project."""
    settings: Path | None = None
    """A file with the settings for those sources."""
    ack: Path | None = None
    stability: Literal["by-version", "stable"] | None = None
    fail_on: FailOn = "error"
    api_only: bool = False
    released: str = ""
    """The last release, as a git revision or a path. Default: the version tag that is nearest to the base."""
    render: str = ""
    """A shell command that makes the sources. It runs for each side."""
    caller: Caller = "command"
