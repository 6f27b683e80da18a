"""The files of every language, as the build of one of them sees them."""

from functools import cache, partial
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File

from apiglot.config import FILE_NAME, load_config
from apiglot.errors import ConfigError
from apiglot.listing.files import Folder, LocaleListing, find_lender, list_locale_files, scan_folder
from apiglot.listing.plugins import find_obstacle
from apiglot.listing.settings import SiteSettings
from apiglot.site.locale.config import read_locale_settings, read_settings
from apiglot.site.records import MkDocsOptions


class BorrowedFile(File):
    """A file of the source language in the build of another."""


class SiteFolders:
    """Reads each language's settings and folder on first use. MkDocs' loader evaluates the settings, such as `!ENV`.

    Attributes:
        root: The project's directory.
        project: Its settings, if it has an apiglot.yml.
        docs: The folder that has those of the languages.
        locale: The language that is built.
        codes: All languages of the project.
        lender: The language that it borrows files from, or "".

    Raises:
        ConfigError: The settings of the language to borrow from cannot be read.
    """

    def __init__(self, config: MkDocsConfig, options: MkDocsOptions) -> None:
        self._config = config
        self._options = options
        self.root = Path(config.config_file_path or "").parent
        # A site can use the theme without an apiglot.yml.
        self.project = load_config(self.root) if (self.root / FILE_NAME).is_file() else None
        self._read_shared = cache(partial(read_settings, self.root / options.config_file, config))
        self._settings: dict[str, SiteSettings] = {}
        self._folders: dict[str, Folder] = {}
        self._listings: dict[str, LocaleListing] = {}
        self.docs = Path(config.docs_dir).parent
        self.locale = Path(config.docs_dir).name
        self.codes = self.project.locale_codes if self.project else (self.locale,)
        self.lender = self._find_lender(self.locale)
        if self.lender:
            # Without them, nobody knows what that language withholds.
            self._settings[self.lender] = self._read_settings(self.lender)
            if find_obstacle(self.settings(self.locale), self._settings[self.lender]):
                self.lender = ""

    def settings(self, locale: str) -> SiteSettings:
        """Return the settings of a language. If they are invalid, its own build reports that."""
        if locale not in self._settings:
            try:
                self._settings[locale] = self._read_settings(locale) if self.project else SiteSettings({})
            except ConfigError:
                self._settings[locale] = SiteSettings({})
        return self._settings[locale]

    def folder(self, locale: str) -> Folder:
        """Return the folder of a language."""
        if locale not in self._folders:
            self._folders[locale] = scan_folder(self.docs / locale, self.settings(locale))
        return self._folders[locale]

    def listing(self, locale: str) -> LocaleListing:
        """Return the files that a language publishes."""
        if locale not in self._listings:
            lender = self._find_lender(locale)
            self._listings[locale] = list_locale_files(self.folder(locale), self.folder(lender) if lender else None)
        return self._listings[locale]

    def rescan(self) -> None:
        """Forget the files, which may have changed during a live preview."""
        self._folders.clear()
        self._listings.clear()

    def _find_lender(self, locale: str) -> str:
        return find_lender(self.project, locale) if self.project else ""

    def _read_settings(self, locale: str) -> SiteSettings:
        return SiteSettings(read_locale_settings(self.root, locale, self._options, self._config, self._read_shared))
