"""Read the configuration of a MkDocs or Zensical site as plain data.

Either side can be a stranger's branch, and MkDocs' own loader would run its Python tags and read the environment.
"""

import tomllib
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from apiglot.commands.comparing.sides.trees import Tree
from apiglot.errors import ConfigError
from apiglot.listing.settings import merge_settings
from apiglot.text.literals import is_url

_MAX_PARENTS = 8


class _Loader(yaml.SafeLoader):
    """Gives `!ENV [NAME, default]` its default, and any other tag no value."""

    def construct_tagged(self, node: yaml.Node) -> object:
        if node.tag == "!ENV" and isinstance(node, yaml.SequenceNode) and len(node.value) > 1:
            return self.construct_object(node.value[-1])
        return None


_Loader.add_constructor(None, _Loader.construct_tagged)


def read_site_config(tree: Tree, file: Path, depth: int = 0) -> dict[str, Any]:
    """Return the settings in a file, merged with those that it inherits. Empty if the file does not exist.

    Raises:
        ConfigError: A file cannot be parsed, or an inherited one is not in the repository.
    """
    settings = _parse_settings(tree.read(file) or b"", file, tree.describe(file))
    parent = settings.pop("INHERIT", None)
    if not isinstance(parent, str):
        return settings
    inherited = file.parent / parent
    if depth == _MAX_PARENTS or not tree.contains(inherited.resolve()) or tree.read(inherited) is None:
        raise ConfigError(f"INHERIT names {parent}, which is not in the repository.", where=tree.describe(file))
    return merge_settings(read_site_config(tree, inherited, depth + 1), settings)


def read_locale_config(tree: Tree, file: Path, shared: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings of the locale that `file` is for, as the build combines them with those of mkdocs.yml.

    Raises:
        ConfigError: As for `read_site_config`.
    """
    own = _parse_settings(tree.read(file) or b"", file, tree.describe(file))
    is_complete = isinstance(own.get("INHERIT"), str) or "docs_dir" in own
    return read_site_config(tree, file) if is_complete else merge_settings(dict(shared), own)


def find_options(entries: object, name: str) -> dict[str, Any] | None:
    """Return the options of a plugin or an extension. MkDocs takes a list of them, or a mapping."""
    mappings = entries if isinstance(entries, list) else [entries]
    for mapping in mappings:
        options = mapping.get(name) if isinstance(mapping, dict) else None
        if isinstance(options, dict):
            return options
    return None


def read_site_url(settings: Mapping[str, Any]) -> str:
    """Return the public URL of a site with a final slash, or an empty string."""
    url = settings.get("site_url")
    return f"{url.rstrip('/')}/" if isinstance(url, str) and is_url(url) else ""


def list_redirected_pages(settings: Mapping[str, Any]) -> list[str]:
    """Return the former pages that mkdocs-redirects keeps a URL for."""
    options = find_options(settings.get("plugins"), "redirects") or {}
    redirects = options.get("redirect_maps")
    return [str(path) for path in redirects] if isinstance(redirects, dict) else []


def _parse_settings(content: bytes, file: Path, where: str) -> dict[str, Any]:
    try:
        if file.suffix == ".toml":
            document = tomllib.loads(content.decode("utf-8-sig"))
            settings = document.get("project", document)
        else:
            settings = yaml.load(content, _Loader) or {}  # noqa: S506 - a SafeLoader
    except yaml.MarkedYAMLError as error:
        line = f":{error.problem_mark.line + 1}" if error.problem_mark else ""
        raise ConfigError(f"Invalid YAML: {error.problem}. Correct the file.", where=where + line) from None
    except (yaml.YAMLError, ValueError, RecursionError) as error:
        raise ConfigError(f"Cannot parse the file: {error}", where=where) from None
    if not isinstance(settings, dict):
        raise ConfigError("Expected a mapping of settings.", where=where)
    return settings
