"""Let an override extend, include or import the built-in template of the same name."""

from collections.abc import Callable, MutableMapping
from pathlib import Path
from typing import Any

from jinja2 import Environment, FileSystemLoader

_BUILT_IN = "built-in:"


class OverrideLoader(FileSystemLoader):
    """Loads templates from a search path whose last folder has the built-in ones."""

    def get_source(self, environment: Environment, template: str) -> tuple[str, str, Callable[[], bool]]:
        """Return the first template of a name, or the built-in one if an override asks for it."""
        if template.startswith(_BUILT_IN):
            built_in_loader = type(self)(self.searchpath[-1:])
            return built_in_loader.get_source(environment, template.removeprefix(_BUILT_IN))
        return super().get_source(environment, template)


class OverrideEnvironment(Environment):
    """An environment for `OverrideLoader`."""

    def make_globals(self, d: MutableMapping[str, Any] | None) -> MutableMapping[str, Any]:
        """Give a template a copy of the globals, which must all be set by now. Jinja's ChainMap is slow to read."""
        return {**self.globals, **(d or {})}

    def join_path(self, template: str, parent: str) -> str:
        """Select the built-in template when an override names itself. Any other template can still include itself."""
        if template != parent or not isinstance(self.loader, OverrideLoader):
            return template
        is_override = Path(self.loader.searchpath[-1], template).is_file()
        return _BUILT_IN + template if is_override else template
