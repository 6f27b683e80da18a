"""Read the folder of a language, for the commands that build no site."""

from pathlib import Path

from apiglot.config import ConfigFile
from apiglot.listing.files import Folder, scan_folder
from apiglot.workspace.site_settings import read_site_settings


def read_folder(root: Path, config: ConfigFile, locale: str) -> Folder:
    """Return the folder of a locale as it is on disk now, with its settings.

    Raises:
        ConfigError: Its MkDocs settings cannot be read.
    """
    return scan_folder(root / config.paths.docs / locale, read_site_settings(root, locale))
