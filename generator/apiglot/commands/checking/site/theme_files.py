"""Find the static files that every language gets from the theme and from `custom_dir`."""

import os
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from apiglot.bundled import bundled_path
from apiglot.errors import ConfigError
from apiglot.listing.files import is_page
from apiglot.listing.settings import RelativePath, SiteSettings
from apiglot.site.themes import THEMES, find_theme_folder

_SKIPPED = (".*", "*/.*", "*.py", "*.pyc", "*.html", "*readme*", "mkdocs_theme.yml", "locales/*", "sitemap.xml")
"""The files of a theme, apart from Markdown, that MkDocs does not copy."""


def list_theme_folders(root: Path, settings: SiteSettings) -> list[Path] | None:
    """Return the folders whose files every language gets, or None if only the build knows them."""
    options = _read_options(settings)
    custom = options.get("custom_dir") or ""
    if options.get("name") not in THEMES or not isinstance(custom, str) or isinstance(custom, RelativePath):
        return None
    try:
        folders = [find_theme_folder(), bundled_path("templates", "theme")]
    except ConfigError:
        return None
    return [*folders, root / custom] if custom else folders


def is_theme_file(root: Path, settings: SiteSettings, src_uri: str) -> bool:
    """Return whether MkDocs is known to take a file from the theme, so that a page can link to it."""
    name = src_uri.lower()
    if is_page(name) or any(fnmatchcase(name, pattern) for pattern in _SKIPPED):
        return False
    folders = list_theme_folders(root, settings)
    if folders is None:
        custom = _read_options(settings).get("custom_dir")
        folders = [root / custom] if custom and isinstance(custom, str) else []
    return any(os.path.isfile(folder / src_uri) for folder in folders)  # noqa: PTH113 - `is_file` fails on a long name


def _read_options(settings: SiteSettings) -> dict[str, Any]:
    theme = settings.values.get("theme")
    return theme if isinstance(theme, dict) else {"name": theme}
