"""The options of a comparison."""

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
    source_locale: str = ""
    """The language of those sources, if the settings do not give it."""
    ack: Path | None = None
    stability: Literal["by-version", "stable"] | None = None
    fail_on: FailOn = "error"
    api_only: bool = False
    released: str = ""
    """The last release, as a git revision or a path. By default, the version tags decide."""
    render: str = ""
    """A shell command that makes the sources. It runs for each side."""
    caller: Caller = "command"

    @property
    def source_option(self) -> str:
        """The name of a given option that only sources without a project take; empty if there is none."""
        if self.settings:
            return "--settings"
        return "--source-locale" if self.source_locale else ""
