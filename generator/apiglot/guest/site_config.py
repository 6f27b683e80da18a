"""Read the Markdown extension's settings from mkdocs.yml or zensical.toml."""

from __future__ import annotations

import os
import tomllib
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import msgspec
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import ConfigurationError
from mkdocs.utils.yaml import get_yaml_loader, yaml_load

from apiglot.config import SOURCE_LANGUAGE
from apiglot.errors import ConfigError
from apiglot.guest.assets import SCRIPT, STYLES
from apiglot.guest.settings import parse_settings

_EXTENSION = "apiglot.guest"
_FILE_NAMES = ("zensical.toml", "mkdocs.yml", "mkdocs.yaml")


class _Values(msgspec.Struct, frozen=True):
    """The settings that matter here. Others are ignored."""

    docs_dir: str = "docs"
    theme: str | dict[str, Any] = ""
    markdown_extensions: tuple[str | dict[str, Any], ...] | dict[str, Any] = ()
    extra_css: tuple[Any, ...] = ()
    extra_javascript: tuple[Any, ...] = ()
    watch: tuple[str, ...] = ()


class SiteConfig:
    """A host's configuration file."""

    def __init__(self, path: Path | None = None) -> None:
        """Read a file, by default the one in the working directory.

        Raises:
            ConfigError: The file is missing or invalid, or it does not enable the extension.
        """
        path = path or next((Path(name) for name in _FILE_NAMES if Path(name).is_file()), None)
        if path is None:
            raise ConfigError("No zensical.toml or mkdocs.yml in this directory. Give its path with --config-file.")
        self.path = path
        self.root = path.parent.resolve()
        try:
            self._values = _read_values(path)
            self.settings = parse_settings(self._find_options())
        except (ConfigError, ConfigurationError, OSError, TypeError, ValueError, msgspec.ValidationError) as error:
            raise ConfigError(str(error), where=str(path)) from None
        self.docs_dir = self._values.docs_dir
        theme = self._values.theme if isinstance(self._values.theme, dict) else {}
        self.language = str(theme.get("language") or theme.get("locale") or SOURCE_LANGUAGE)

    def find_missing_entries(self, inputs: Iterable[Path]) -> dict[str, list[str]]:
        """Return the entries that the reference needs and the file lacks, by setting."""
        values = self._values
        scripts = [each.get("path") if isinstance(each, dict) else each for each in values.extra_javascript]
        missing = {
            "extra_css": [] if STYLES in values.extra_css else [STYLES],
            "extra_javascript": [] if SCRIPT in scripts else [SCRIPT],
            "watch": find_unwatched(inputs, [(self.root / path).resolve() for path in values.watch], self.root),
        }
        return {name: entries for name, entries in missing.items() if entries}

    def _find_options(self) -> dict[str, object]:
        extensions = self._values.markdown_extensions
        for entry in extensions if isinstance(extensions, tuple) else (extensions,):
            if isinstance(entry, dict) and isinstance(options := entry.get(_EXTENSION), dict):
                return options
        if self.path.suffix == ".toml":
            example = f'[project.markdown_extensions."{_EXTENSION}"] with sources = ["crds/"]'
        else:
            example = f"`{_EXTENSION}: {{sources: [crds/]}}` to markdown_extensions"
        raise ConfigError(f"The Markdown extension is not configured. Add {example}.")


def find_unwatched(inputs: Iterable[Path], watched: list[Path], root: Path) -> list[str]:
    """Return the inputs that no watched path contains, relative to `root`."""
    return [
        Path(os.path.relpath(path, root)).as_posix() for path in inputs if not any(map(path.is_relative_to, watched))
    ]


def _read_values(path: Path) -> _Values:
    data: Any
    if path.suffix == ".toml":
        data = tomllib.loads(path.read_text(encoding="utf-8-sig"))
        data = data.get("project", data)
    else:
        with path.open("rb") as file:
            data = yaml_load(file, get_yaml_loader(config=MkDocsConfig(str(path))))
    if isinstance(data, dict):
        data = {name: value for name, value in data.items() if value is not None}
    return msgspec.convert(data, _Values)
