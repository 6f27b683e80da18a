"""Read a locale's MkDocs settings as plain data, for the commands that build no site.

MkDocs' own loader runs Python tags and reads the environment, which can be another one in the build. Here, the value
of `!ENV` or `!!python/name` is `UNKNOWN`. The files combine as in site/locale/config.py.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

import yaml

from apiglot.errors import ConfigError
from apiglot.files.plan import relative_path
from apiglot.listing.settings import UNKNOWN, RelativePath, SiteSettings

_SHARED_FILE = "mkdocs.yml"
_UNKNOWN_PARENT = dict.fromkeys(("hooks", "validation", "markdown_extensions"), UNKNOWN)
"""Stands for the file of `INHERIT: !ENV NAME`."""


class _Loader(yaml.SafeLoader):
    def construct_tagged(self, node: yaml.Node) -> object:
        return RelativePath(node.value) if node.tag == "!relative" else UNKNOWN


_Loader.add_constructor(None, _Loader.construct_tagged)


def read_site_settings(root: Path, locale: str) -> SiteSettings:
    """Return the settings in mkdocs.yml, in mkdocs.<locale>.yml, and in the files that they inherit from.

    Raises:
        ConfigError: A file cannot be read or parsed, or an inherited one is missing.
    """
    shared, own = root / _SHARED_FILE, root / f"mkdocs.{locale}.yml"
    layers = _read_with_parents(own, root) if own.is_file() else []
    own_values = layers[-1][1] if layers else {}
    # A locale's file that has a parent or sets docs_dir is a complete configuration.
    is_complete = len(layers) > 1 or "docs_dir" in own_values
    if not is_complete and shared.is_file():
        layers = [*_read_with_parents(shared, root), *layers]

    values: dict[str, Any] = {}
    files: dict[str, Path] = {}
    for file, layer in layers:
        values = merge_settings(values, layer)
        files |= dict.fromkeys(layer, file)
    return SiteSettings(values, files)


def merge_settings(parent: dict[str, Any], child: dict[str, Any]) -> dict[str, Any]:
    """Merge mappings recursively, as `INHERIT` does."""
    merged = dict(parent)
    for name, value in child.items():
        is_nested = isinstance(value, dict) and isinstance(parent.get(name), dict)
        merged[name] = merge_settings(parent[name], value) if is_nested else value
    return merged


def _read_with_parents(file: Path, root: Path, heirs: tuple[Path, ...] = ()) -> list[tuple[Path, dict[str, Any]]]:
    """Return a file with its settings, after those that it inherits from. `heirs` are the files that led to it."""
    where = relative_path(file, root)
    values = _parse_file(file, where)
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
    return [*_read_with_parents(parent, root, (*heirs, file)), (file, values)]


def _parse_file(file: Path, where: str) -> dict[str, Any]:
    try:
        values = yaml.load(file.read_bytes(), _Loader)  # noqa: S506 - a SafeLoader
    except yaml.MarkedYAMLError as error:
        line = f":{error.problem_mark.line + 1}" if error.problem_mark else ""
        raise ConfigError(f"is not valid YAML: {error.problem}; correct the file", where=where + line) from None
    except (yaml.YAMLError, OSError, ValueError, RecursionError) as error:
        reason = " ".join(str(error).split())
        raise ConfigError(f"cannot be read: {reason}; correct the file", where=where) from None
    if values is not None and not isinstance(values, dict):
        raise ConfigError("has no mapping of settings; write each as `name: value`", where=where)
    return values or {}
