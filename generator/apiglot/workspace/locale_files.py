"""List the files that a language publishes, for the commands that build no site."""

from __future__ import annotations

from pathlib import Path

from apiglot.config import ConfigFile
from apiglot.listing.files import Folder, LocaleListing, find_lender, list_locale_files, scan_folder
from apiglot.workspace.site_settings import read_site_settings


def read_folder(root: Path, config: ConfigFile, locale: str) -> Folder:
    """Return the folder of a locale as it is on disk now, with its settings.

    Raises:
        ConfigError: Its MkDocs settings cannot be read.
    """
    return scan_folder(root / config.paths.docs / locale, read_site_settings(root, locale))


def read_listing(root: Path, config: ConfigFile, locale: str) -> LocaleListing:
    """Return the files of a locale as they are on disk now.

    Raises:
        ConfigError: Its MkDocs settings cannot be read, or those of the language that it borrows from.
    """
    lender = find_lender(config, locale)
    source = read_folder(root, config, lender) if lender else None
    return list_locale_files(read_folder(root, config, locale), source)
