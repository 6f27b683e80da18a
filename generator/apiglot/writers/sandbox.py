"""A Jinja environment for templates that nobody has reviewed, such as those of a pull request."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from jinja2 import Environment, FileSystemLoader
from jinja2.exceptions import SecurityError
from jinja2.sandbox import SandboxedEnvironment

from apiglot.writers.bytecode import get_bytecode_cache
from apiglot.writers.overrides import OverrideEnvironment, OverrideLoader

_COMPILED = get_bytecode_cache("sandbox", is_stored=False)
"""The checks are compiled into a template, so bytecode from another environment would run without them."""


class _ConfinedLoader(OverrideLoader):
    """Refuses symbolic links that leave the template folders, through which a template could print any file.

    The folders are not resolved, because a pull request can also replace one of them with a link.
    """

    def get_source(self, environment: Environment, template: str) -> tuple[str, str, Callable[[], bool]]:
        for folder in map(Path, self.searchpath):
            if not (folder / template).resolve().is_relative_to(folder):
                raise SecurityError(f"{template} is outside the templates folder, or behind a link that leaves it")
        return super().get_source(environment, template)


class Sandbox(SandboxedEnvironment, OverrideEnvironment):
    """Keeps templates away from Python's internals, and from files other than templates."""

    def __init__(self, *, loader: FileSystemLoader, **options: Any) -> None:
        options["bytecode_cache"] = _COMPILED
        super().__init__(loader=_ConfinedLoader(loader.searchpath), **options)
