"""The state that every command receives: global options and the project."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from apiglot.cli.printing import print_plan
from apiglot.errors import ConfigError
from apiglot.output import sanitize_line

if TYPE_CHECKING:
    from apiglot.project import Project


class Run:
    """The global options of one invocation."""

    def __init__(self, **options: Any) -> None:
        self.options = options

    @property
    def quiet(self) -> bool:
        """Whether to print only reports and errors."""
        return bool(self.options["quiet"])

    def project(self) -> Project:
        """Load the project given by --project, or the nearest one."""
        from apiglot.project import Project

        return Project.load(self._folder(), on_scaffold=lambda plan: print_plan(plan, ""))

    def project_if_any(self) -> Project | None:
        """The project, or None outside of one: two documents can be compared anywhere."""
        return self.project() if self.folder_if_any() else None

    def folder_if_any(self) -> Path | None:
        """The project's folder, or None outside of one."""
        try:
            return self._folder()
        except ConfigError:
            return None

    def _folder(self) -> Path:
        from apiglot.config import find_project

        return self.options["project"] or find_project(Path.cwd())

    def info(self, text: str) -> None:
        """Print a status line to stderr, unless --quiet is set."""
        if not self.quiet:
            click.echo(sanitize_line(text), err=True)
