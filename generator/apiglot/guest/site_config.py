"""Read the settings of the Markdown extension or the plugin from mkdocs.yml or zensical.toml."""

import tomllib
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import msgspec
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import ConfigurationError

from apiglot.config import ENGLISH
from apiglot.errors import ConfigError
from apiglot.files.plan import relative_path
from apiglot.guest.assets import SCRIPT, STYLES
from apiglot.hosting.settings import parse_settings, selects_guest_mode
from apiglot.mkdocs_helpers import get_yaml_loader, yaml_load
from apiglot.workspace.site_settings import HOST_FILES

_EXTENSION = "apiglot.guest"
_PLUGIN = "apiglot"


class _Values(msgspec.Struct, frozen=True):
    """The settings that matter here. Others are ignored."""

    docs_dir: str = "docs"
    use_directory_urls: bool = True
    theme: str | dict[str, Any] = ""
    markdown_extensions: tuple[str | dict[str, Any], ...] | dict[str, Any] = ()
    plugins: tuple[str | dict[str, Any], ...] | dict[str, Any] = ()
    extra_css: tuple[Any, ...] = ()
    extra_javascript: tuple[Any, ...] = ()
    watch: tuple[str, ...] = ()


class SiteConfig:
    """A host's configuration file."""

    def __init__(self, path: Path | None = None, *, with_plugin: bool = False) -> None:
        """Read a file, by default the one in the working directory. `with_plugin` accepts the plugin's options too.

        Raises:
            ConfigError: The file is missing or invalid, or it does not enable the extension.
        """
        path = path or _find_file()
        if path is None:
            raise ConfigError("No zensical.toml or mkdocs.yml in this directory. Give its path with --config-file.")
        self.path = path
        self.root = path.parent.resolve()
        with _locating_errors(path):
            self._values = _read_values(path)
            self.settings = parse_settings(self._find_options(with_plugin=with_plugin))
        self.docs_dir = self._values.docs_dir
        self.has_directory_urls = self._values.use_directory_urls
        theme = self._values.theme if isinstance(self._values.theme, dict) else {}
        self.language = str(theme.get("language") or theme.get("locale") or ENGLISH)

    def find_missing_entries(self, inputs: Iterable[Path], *, has_api: bool) -> dict[str, list[str]]:
        """Return the entries that the reference needs and the file lacks, by setting."""
        values = self._values
        scripts = [script.get("path") if isinstance(script, dict) else script for script in values.extra_javascript]
        missing = {
            "extra_css": [] if STYLES in values.extra_css else [STYLES],
            "extra_javascript": [] if SCRIPT in scripts or not has_api else [SCRIPT],
            "watch": find_unwatched(inputs, [(self.root / path).resolve() for path in values.watch], self.root),
        }
        return {name: entries for name, entries in missing.items() if entries}

    def locate_page(self, file: Path) -> str:
        """Return the path by which the site's pages link to a file, or "" if it is outside `docs_dir`."""
        docs = (self.root / self.docs_dir).resolve()
        file = file.resolve().with_suffix(".md")
        if not file.is_relative_to(docs):
            return ""
        parts = file.relative_to(docs).parts
        # In the folder layout of mkdocs-static-i18n, pages link to `en/api.md` as `api.md`.
        i18n_options = _find_entry(self._values.plugins, "i18n") or {}
        if i18n_options.get("docs_structure") == "folder" and len(parts) > 1:
            parts = parts[1:]
        return "/".join(parts)

    def _find_options(self, *, with_plugin: bool) -> dict[str, object]:
        if (options := _find_entry(self._values.markdown_extensions, _EXTENSION)) is not None:
            return options
        if with_plugin and (options := _find_entry(self._values.plugins, _PLUGIN)):
            return options
        if with_plugin and self.path.suffix != ".toml":
            raise ConfigError(f"The plugin is not configured. Add `{_PLUGIN}: {{sources: [crds/]}}` to plugins.")
        if self.path.suffix == ".toml":
            example = f'[project.markdown_extensions."{_EXTENSION}"] with sources = ["crds/"]'
        else:
            example = f"`{_EXTENSION}: {{sources: [crds/]}}` to markdown_extensions"
        raise ConfigError(f"The Markdown extension is not configured. Add {example}.")


def find_site_config() -> Path | None:
    """Return the configuration file in the working directory, if its site embeds the reference.

    Raises:
        ConfigError: The file is invalid.
    """
    path = _find_file()
    if path is None:
        return None
    with _locating_errors(path):
        values = _read_values(path)
    options = _find_entry(values.markdown_extensions, _EXTENSION) or _find_entry(values.plugins, _PLUGIN)
    return path if selects_guest_mode(options or {}) else None


def _find_file() -> Path | None:
    return next((Path(name) for name in HOST_FILES if Path(name).is_file()), None)


def _find_entry(entries: tuple[str | dict[str, Any], ...] | dict[str, Any], name: str) -> dict[str, object] | None:
    """Return the options of an extension or a plugin. MkDocs takes a list of them, or a mapping."""
    if isinstance(entries, dict):
        entries = (entries,)
    for entry in entries:
        options = entry.get(name) if isinstance(entry, dict) else None
        if isinstance(options, dict):
            return options
    return None


@contextmanager
def _locating_errors(path: Path) -> Iterator[None]:
    try:
        yield
    except (ConfigError, ConfigurationError, OSError, TypeError, ValueError, msgspec.ValidationError) as error:
        raise ConfigError(str(error), where=str(path)) from None


def find_unwatched(inputs: Iterable[Path], watched: list[Path], root: Path) -> list[str]:
    """Return the inputs that no watched path contains, relative to `root`."""
    return [relative_path(path, root) for path in inputs if not any(map(path.is_relative_to, watched))]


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
