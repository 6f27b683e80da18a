"""Turn validated MkDocs settings into plain data, for the key of the build cache."""

import datetime as dt
from collections.abc import Iterable, Mapping
from functools import partial
from pathlib import PurePath
from types import FunctionType
from typing import Any

from babel import Locale
from mkdocs.config.defaults import MkDocsConfig

from apiglot.mkdocs_helpers import ConfigDirPlaceholder, DocsDirPlaceholder

_SCALARS = (str, bytes, int, float, dt.date, type(None))
_PATTERN_SETTINGS = frozenset({"exclude_docs", "draft_docs", "not_in_nav"})
_CONVERSION_SETTINGS = ("markdown_extensions", "mdx_configs", "use_directory_urls", "validation")
_PURE_MODULES = frozenset(
    {
        "markdown.extensions.toc",
        "material.extensions.emoji",
        "pymdownx.arithmatex",
        "pymdownx.emoji",
        "pymdownx.slugs",
        "pymdownx.superfences",
    }
)
"""Modules whose functions read only their arguments and their own package, whose version is in every key.

The exception is `material.extensions.emoji`, which also reads the folders in `custom_icons`; inputs.py refuses those.
That a function is installed would not be enough: the formatter of markdown-exec runs the code in a fence.
"""


class IncomparableSettingError(Exception):
    """A setting has a value whose content cannot be seen, such as an unknown function."""


def describe_settings(config: MkDocsConfig) -> dict[str, object]:
    """Return the settings that can affect the pages, by name.

    Raises:
        IncomparableSettingError: A value is not plain data.
    """
    settings = _select_settings(config, config.plugins)
    return {name: _describe_value(value) for name, value in settings.items()}


def list_incomparable_settings(config: MkDocsConfig, plugins: Iterable[str]) -> list[str]:
    """Return a name for each setting that is not plain data, such as "the MkDocs setting extra".

    Hooks are left out, and so are the settings of other plugins than the given ones.
    """
    settings = _select_settings(config, plugins)
    del settings["hooks"]
    # mkdocs.yml has these options under `markdown_extensions`.
    extensions = settings.pop("mdx_configs")
    named = {f"the MkDocs setting {name}": value for name, value in settings.items()}
    for extension, options in extensions.items():
        for option, value in options.items():
            named[f"the option {option} of {extension}"] = value
    return [name for name, value in named.items() if not _is_comparable(value)]


def _select_settings(config: MkDocsConfig, plugins: Iterable[str]) -> dict[str, Any]:
    settings = dict(config)
    del settings["site_dir"]
    settings["theme"] = (config.theme.dirs, sorted(config.theme.static_templates), dict(config.theme))
    settings["plugins"] = {name: config.plugins[name].config for name in plugins}
    settings["dev_addr"] = str(config.dev_addr)
    for name in _PATTERN_SETTINGS:
        if settings.get(name) is not None:
            settings[name] = [_describe_pattern(pattern) for pattern in settings[name].patterns]
    return settings


def describe_conversion_settings(config: MkDocsConfig) -> object:
    """Return the settings that `Page.render` reads. `describe_settings` must have accepted the configuration."""
    return [_describe_value(config[name]) for name in _CONVERSION_SETTINGS]


def _describe_pattern(pattern: Any) -> tuple[bool | None, str]:
    """Describe a line of a setting in the syntax of .gitignore, which pathspec has compiled."""
    regex = pattern.regex.pattern if pattern.regex else ""
    return pattern.include, regex


def _is_comparable(value: object) -> bool:
    try:
        _describe_value(value)
    except IncomparableSettingError:
        return False
    return True


def _describe_value(value: object) -> object:
    if isinstance(value, _SCALARS):
        return value
    if isinstance(value, Mapping):
        return [(_describe_value(key), _describe_value(item)) for key, item in value.items()]
    if isinstance(value, list | tuple):
        return [_describe_value(item) for item in value]
    if isinstance(value, PurePath | Locale | ConfigDirPlaceholder | DocsDirPlaceholder):
        return str(value)
    # `!!python/object/apply:pymdownx.slugs.slugify` gives a partial.
    if isinstance(value, partial):
        return _describe_value((value.func, value.args, value.keywords))
    # A closure has values that its name does not tell.
    if isinstance(value, FunctionType) and value.__module__ in _PURE_MODULES and not value.__closure__:
        return value.__module__, value.__qualname__
    raise IncomparableSettingError(type(value))
