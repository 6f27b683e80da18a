"""Read the keys that the nav files of both plugins share. The plugins validate the files."""

from pathlib import PurePosixPath
from typing import Any

import yaml

from apiglot.listing.plugins import list_options
from apiglot.listing.settings import SiteSettings

AWESOME_NAV = "awesome-nav"
AWESOME_PAGES = "awesome-pages"
ROOT = PurePosixPath()
LIST_KEYS = ("nav", "arrange")
"""The keys that list entries. `arrange` is an older form in awesome-pages, which hides nothing."""
_DEFAULT_NAMES = {AWESOME_NAV: ".nav.yml", AWESOME_PAGES: ".pages"}


def find_nav_plugins(settings: SiteSettings) -> dict[str, str]:
    """Return the enabled plugins by the name of their files: `{".pages": "awesome-pages"}`."""
    plugins = {}
    for plugin, default in _DEFAULT_NAMES.items():
        for options in list_options(settings, plugin):
            plugins[str(options.get("filename") or default)] = plugin
    return plugins


def parse_nav_file(content: bytes) -> dict[str, Any]:
    """Return the keys of a file, or none if it is invalid."""
    try:
        values = yaml.safe_load(content)
    except yaml.YAMLError, ValueError:
        return {}
    return values if isinstance(values, dict) else {}


def split_entry(entry: object) -> tuple[str, object]:
    """Return an entry's title, or "", and its target: a path, a URL, a pattern or a list of entries."""
    if isinstance(entry, dict) and len(entry) == 1 and "glob" not in entry:
        [(title, target)] = entry.items()
        return str(title), target
    return "", entry
