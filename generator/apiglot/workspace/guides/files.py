"""Find the hand-written pages of each language, in the project's own site or in the site that embeds it (its host).

The page `guides/fees.md` has this `src_uri` in every language, whichever of these files it is:

    own site                    docs/en/guides/fees.md    docs/uk/guides/fees.md
    host                        docs/guides/fees.md       docs/guides/fees.uk.md or docs/uk/guides/fees.md
"""

import posixpath
import re
from collections.abc import Collection
from functools import cached_property
from pathlib import Path
from typing import override

from apiglot.config import FILE_NAME, ConfigFile
from apiglot.errors import ConfigError
from apiglot.files.ownership.signatures import is_generated_page
from apiglot.files.plan import relative_path
from apiglot.i18n.languages.locale_matching import match_locales
from apiglot.listing.files import Folder, is_page, list_locale_files, scan_folder
from apiglot.listing.settings import UNKNOWN, SiteSettings
from apiglot.workspace.host_search import HostConfig, find_host_config, list_further_configs
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.site_settings import read_site_settings

_LANGUAGE = re.compile(r"[a-z]{2}(?:(?:-[A-Za-z]{4})?(?:-[A-Z]{2})?|_[A-Z]{2})")
"""`de` or `pt-BR`. mkdocs-static-i18n takes any such suffix or folder for a language, even an unlisted one."""
_WITHHOLDING = ("exclude_docs", "draft_docs")
_LAYOUTS = ("suffix", "folder")
"""The values of `docs_structure` in mkdocs-static-i18n."""


class GuideFiles:
    """The pages of the project's own site.

    Attributes:
        site_root: The folder of the site's configuration.
        snippet_folder: The folder in which pymdownx.snippets looks by default.
    """

    def __init__(self, root: Path, config: ConfigFile) -> None:
        self._root = root
        self._config = config
        self.site_root = root
        self.snippet_folder = root / config.paths.docs

    @cached_property
    def settings(self) -> SiteSettings:
        """The settings of the source language."""
        return read_site_settings(self._root, self._config.source_locale)

    def require_known_pages(self) -> None:
        """Refuse to guess at `draft_docs: !ENV DRAFTS`, since a withheld page would go to translators and models."""
        _require_known_settings(self.settings, *_WITHHOLDING)

    def get_folder(self, locale: str) -> str:
        """Return the folder that has the pages of a locale, relative to the project."""
        return posixpath.normpath(f"{self._config.paths.docs}/{locale}")

    def locate(self, locale: str, src_uri: str) -> str:
        """Return the file of a page that `open` lists, relative to the project."""
        return posixpath.normpath(f"{self.get_folder(locale)}/{src_uri}")

    def open(self, locale: str) -> Folder:
        """Return the files that are written in a locale."""
        return read_folder(self._root, self._config, locale)

    def list_originals(self) -> Collection[str]:
        """Return the `src_uri` of each file of the source language, even of a withheld one."""
        return scan_folder(self._root / self.get_folder(self._config.source_locale), SiteSettings({})).names

    def list_borrowed(self, own: Folder, source: Folder) -> frozenset[str]:
        """Return the files of the source language that a language shows for lack of its own."""
        return list_locale_files(own, source).borrowed


class HostGuideFiles(GuideFiles):
    """The pages that every configuration of a host publishes.

    Attributes:
        host: The configuration with a standard name.
    """

    def __init__(self, root: Path, config: ConfigFile) -> None:
        """Find the host.

        Raises:
            ConfigError: There is none, or its settings would keep the translations from readers.
        """
        super().__init__(root.resolve(), config)
        self.host = find_host_config(self._root)
        self.settings = self.host.settings
        self.site_root = self.snippet_folder = self.host.file.parent
        _require_known_settings(self.settings, "docs_dir")
        options = self.settings.index_entries("plugins").get("i18n")
        i18n = options if isinstance(options, dict) else {}
        self._layout = str(i18n.get("docs_structure", "suffix")) if i18n else ""
        if i18n.get("fallback_to_default") is False:
            message = (
                "translations.pages translates the pages that a language lacks; remove `fallback_to_default: false`"
            )
            raise ConfigError(message, where=relative_path(self.host.file, self._root))
        for language in i18n.get("languages") or ():
            if isinstance(language, dict) and language.get("default") is True:
                self._require_source_language(str(language.get("locale")))

    def _require_source_language(self, language: str) -> None:
        if _choose_locale(language, self._config) != self._config.source_locale:
            message = f"list {language} first in `locales`: the pages of {self.host.file.name} are written in it"
            raise ConfigError(message, where=FILE_NAME)

    @cached_property
    def _configs(self) -> list[HostConfig]:
        return [self.host, *list_further_configs(self.host, self._root)]

    @override
    def require_known_pages(self) -> None:
        for config in self._configs:
            _require_known_settings(config.settings, *_WITHHOLDING)

    @override
    def get_folder(self, locale: str) -> str:
        return relative_path(self.host.docs_dir, self._root)

    @override
    def locate(self, locale: str, src_uri: str) -> str:
        return posixpath.normpath(f"{self.get_folder(locale)}/{self._names[locale][src_uri]}")

    @override
    def open(self, locale: str) -> Folder:
        names = self._names[locale]
        # The patterns of `exclude_docs` are for the files' real names, and `_names` has applied them.
        return Folder(names.keys(), lambda src_uri: self._folder.read(names[src_uri]), SiteSettings({}))

    @override
    def list_originals(self) -> Collection[str]:
        names = (split_name(name, self._config, self._layout) for name in self._folder.names)
        return [src_uri for locale, src_uri in names if locale == self._config.source_locale]

    @override
    def list_borrowed(self, own: Folder, source: Folder) -> frozenset[str]:
        # Without mkdocs-static-i18n, `faq.uk.md` is a page of its own and replaces none.
        return frozenset(source.names).difference(own.names if self._layout else ())

    @cached_property
    def _folder(self) -> Folder:
        return scan_folder(self.host.docs_dir, self.settings)

    @cached_property
    def _names(self) -> dict[str, dict[str, str]]:
        """The path in `docs_dir` of each page, by locale and `src_uri`."""
        names: dict[str, dict[str, str]] = {locale: {} for locale in self._config.locale_codes}
        for name in self._list_published_pages():
            locale, src_uri = split_name(name, self._config, self._layout)
            if locale:
                names[locale][src_uri] = name
            # A site that has dropped mkdocs-static-i18n can still harvest the files that it had for that plugin.
            for layout in () if self._layout else _LAYOUTS:
                locale, src_uri = split_name(name, self._config, layout)
                if locale and locale != self._config.source_locale:
                    names[locale][src_uri] = name
        return names

    def _list_published_pages(self) -> list[str]:
        pages = set(filter(is_page, self._folder.names))
        for config in self._configs:
            pages &= Folder(self._folder.names, self._folder.read, config.settings).published
        # `apiglot stubs` writes generated pages into `docs_dir`.
        return sorted(name for name in pages if not is_generated_page(self._folder.read(name)))


def split_name(name: str, config: ConfigFile, layout: str) -> tuple[str, str]:
    """Return `("uk", "fees.md")` for `fees.uk.md` or `uk/fees.md`.

    `layout` is the `docs_structure` of mkdocs-static-i18n, or "" in a host without it.
    """
    if layout == "folder":
        language, _, src_uri = name.partition("/")
    else:
        stem, extension = posixpath.splitext(name)
        stem, suffix = posixpath.splitext(stem)
        language, src_uri = suffix.removeprefix("."), stem + extension
    if layout and _LANGUAGE.fullmatch(language):
        return _choose_locale(language, config), src_uri
    return config.source_locale, name


def _choose_locale(language: str, config: ConfigFile) -> str:
    """Return the project's locale for a language of the host, or "" if it has none."""
    return next(iter(match_locales(language, config.locale_codes)), "")


def find_guide_files(root: Path, config: ConfigFile) -> GuideFiles:
    """Return the pages that `translations.pages` selects from.

    Raises:
        ConfigError: The project has no site of its own, and no usable host.
    """
    return GuideFiles(root, config) if config.site else HostGuideFiles(root, config)


def _require_known_settings(settings: SiteSettings, *names: str) -> None:
    for name in names:
        if settings.values.get(name) is UNKNOWN:
            message = (
                f"translations.pages must know which pages are withheld, but only a build knows `{name}` in "
                f"{settings.files[name].name}; write its value there without a tag such as !ENV"
            )
            raise ConfigError(message, where=FILE_NAME)
