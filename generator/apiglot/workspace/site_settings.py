"""Read a locale's MkDocs settings as plain data, for the commands that build no site.

MkDocs' own loader runs Python tags and reads the environment, which can be another one in the build. Here, the value
of `!ENV` or `!!python/name` is `UNKNOWN`. The files combine as in site/locale/config.py.
"""

import tomllib
from functools import lru_cache
from pathlib import Path
from typing import Any

import yaml

from apiglot.errors import ConfigError
from apiglot.files.plan import relative_path
from apiglot.listing.settings import UNKNOWN, RelativePath, SiteSettings, merge_settings
from apiglot.model.storage.oversized import read_project_file

SHARED_FILE = "mkdocs.yml"
HOST_FILES = ("zensical.toml", "mkdocs.yml", "mkdocs.yaml")
"""The configurations of a site that embeds a project, in Zensical's order of preference."""
_UNKNOWN_PARENT = dict.fromkeys(("hooks", "validation", "markdown_extensions"), UNKNOWN)
"""Stands for the file of `INHERIT: !ENV NAME`."""


class _Loader(yaml.SafeLoader):
    def construct_tagged(self, node: yaml.Node) -> object:
        return RelativePath(node.value) if node.tag == "!relative" else UNKNOWN


class _DefaultsLoader(_Loader):
    def construct_default(self, node: yaml.Node) -> object:
        has_default = isinstance(node, yaml.SequenceNode) and len(node.value) > 1
        return self.construct_object(node.value[-1], deep=True) if has_default else UNKNOWN


_Loader.add_constructor(None, _Loader.construct_tagged)
_DefaultsLoader.add_constructor("!ENV", _DefaultsLoader.construct_default)


def read_site_settings(root: Path, locale: str, *, with_defaults: bool = False) -> SiteSettings:
    """Return the settings in mkdocs.yml, in mkdocs.<locale>.yml, and in the files that they inherit from.

    `with_defaults` gives `!ENV [NAME, default]` its default, for a caller to which a wrong guess does no harm.

    Raises:
        ConfigError: A file cannot be read or parsed, or an inherited one is missing.
    """
    loader = _DefaultsLoader if with_defaults else _Loader
    shared, own = root / SHARED_FILE, root / f"mkdocs.{locale}.yml"
    layers = _read_with_parents(own, root, loader) if own.is_file() else []
    own_values = layers[-1][1] if layers else {}
    # A locale's file that has a parent or sets docs_dir is a complete configuration.
    is_complete = len(layers) > 1 or "docs_dir" in own_values
    if not is_complete and shared.is_file():
        layers = [*_read_with_parents(shared, root, loader), *layers]
    return _combine_layers(layers)


def read_host_settings(file: Path, root: Path) -> SiteSettings:
    """Return the settings in one of the `HOST_FILES`. Errors name it relative to `root`.

    Raises:
        ConfigError: A file cannot be read or parsed, or an inherited one is missing.
    """
    if file.suffix != ".toml":
        layers = _read_with_parents(file, root, _Loader)
        if layers[0][1] is _UNKNOWN_PARENT:  # That file may withhold pages.
            layers.insert(0, (layers[0][0], dict.fromkeys(("exclude_docs", "draft_docs"), UNKNOWN)))
        return _combine_layers(layers)
    try:
        values = tomllib.loads(read_project_file(file).decode("utf-8-sig"))
    except (OSError, ValueError) as error:
        raise ConfigError(f"cannot be read: {error}; correct the file", where=relative_path(file, root)) from None
    return _combine_layers([(file, values.get("project", values))])


def _combine_layers(layers: list[tuple[Path, dict[str, Any]]]) -> SiteSettings:
    values: dict[str, Any] = {}
    files: dict[str, Path] = {}
    for file, layer in layers:
        values = merge_settings(values, layer)
        files |= dict.fromkeys(layer, file)
    return SiteSettings(values, files)


def _read_with_parents(
    file: Path, root: Path, loader: type[_Loader], heirs: tuple[Path, ...] = ()
) -> list[tuple[Path, dict[str, Any]]]:
    """Return a file with its settings, after those that it inherits from. `heirs` are the files that led to it."""
    where = relative_path(file, root)
    values = _parse_file(file, where, loader)
    if "INHERIT" not in values:
        return [(file, values)]
    name = values.pop("INHERIT")
    if name is UNKNOWN:
        return [(file, _UNKNOWN_PARENT), (file, values)]
    parent = file.parent / str(name)
    if not parent.is_file():
        raise ConfigError(f"inherits from {name}, which is missing; correct `INHERIT`", where=where)
    if any(parent.samefile(heir) for heir in (*heirs, file)):
        raise ConfigError("inherits from itself; correct `INHERIT`", where=where)
    return [*_read_with_parents(parent, root, loader, (*heirs, file)), (file, values)]


def _parse_file(file: Path, where: str, loader: type[_Loader]) -> dict[str, Any]:
    try:
        values = _load_yaml(read_project_file(file), loader)  # type: ignore[arg-type]  # A class is hashable.
    except yaml.MarkedYAMLError as error:
        line = f":{error.problem_mark.line + 1}" if error.problem_mark else ""
        raise ConfigError(f"is not valid YAML: {error.problem}; correct the file", where=where + line) from None
    except (yaml.YAMLError, OSError, ValueError, RecursionError) as error:
        reason = " ".join(str(error).split())
        raise ConfigError(f"cannot be read: {reason}; correct the file", where=where) from None
    if values is not None and not isinstance(values, dict):
        raise ConfigError("has no mapping of settings; write each as `name: value`", where=where)
    return dict(values or {})


@lru_cache(maxsize=32)
def _load_yaml(content: bytes, loader: type[_Loader]) -> Any:
    """Parse a file once, although several checks ask for it in each locale. The result must not be changed."""
    return yaml.load(content, loader)  # noqa: S506 - a SafeLoader
