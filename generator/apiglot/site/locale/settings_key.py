"""Turn validated MkDocs settings into plain data, for the key of the build cache."""

import datetime as dt
from collections.abc import Mapping
from pathlib import PurePath
from typing import Any

from babel import Locale
from mkdocs.config.defaults import MkDocsConfig

from apiglot.mkdocs_helpers import ConfigDirPlaceholder, DocsDirPlaceholder

_SCALARS = (str, bytes, int, float, dt.date, type(None))
_PATTERN_SETTINGS = frozenset({"exclude_docs", "draft_docs", "not_in_nav"})


class IncomparableSettingError(Exception):
    """A setting has a value whose content cannot be seen, such as a function. The argument is its name."""


def describe_settings(config: MkDocsConfig) -> dict[str, object]:
    """Return the settings that can affect the pages, by name.

    Raises:
        IncomparableSettingError: A value is not plain data.
    """
    settings = dict(config)
    del settings["site_dir"]
    settings["theme"] = (config.theme.dirs, sorted(config.theme.static_templates), dict(config.theme))
    settings["plugins"] = {name: plugin.config for name, plugin in config.plugins.items()}
    settings["dev_addr"] = str(config.dev_addr)
    for name in _PATTERN_SETTINGS:
        if settings.get(name) is not None:
            settings[name] = [_describe_pattern(pattern) for pattern in settings[name].patterns]
    return {name: _describe_value(value, name) for name, value in settings.items()}


def _describe_pattern(pattern: Any) -> tuple[bool | None, str]:
    """Describe a line of a setting in the syntax of .gitignore, which pathspec has compiled."""
    regex = pattern.regex.pattern if pattern.regex else ""
    return pattern.include, regex


def _describe_value(value: object, setting: str) -> object:
    if isinstance(value, _SCALARS):
        return value
    if isinstance(value, Mapping):
        return [(_describe_value(key, setting), _describe_value(item, setting)) for key, item in value.items()]
    if isinstance(value, list | tuple):
        return [_describe_value(item, setting) for item in value]
    if isinstance(value, PurePath | Locale | ConfigDirPlaceholder | DocsDirPlaceholder):
        return str(value)
    raise IncomparableSettingError(setting)
