"""Find the hand-written pages of each language, in the project's own site or in the site that embeds it (its host).

The page `guides/fees.md` has this `src_uri` in every language, whichever of these files it is:

    own site                    docs/en/guides/fees.md    docs/uk/guides/fees.md
    host                        docs/guides/fees.md       docs/guides/fees.uk.md or docs/uk/guides/fees.md
"""

import posixpath
import re
from collections.abc import Collection, Iterator
from functools import cached_property
from pathlib import Path
from typing import override

from apiglot.config import FILE_NAME, ConfigFile
from apiglot.errors import ConfigError
from apiglot.files.ownership.signatures import is_generated_page
from apiglot.files.plan import relative_path
from apiglot.i18n.languages.locale_matching import language_tag, match_locales
from apiglot.listing.files import Folder, is_page, list_locale_files, scan_folder
from apiglot.listing.settings import UNKNOWN, SiteSettings
from apiglot.listing.translated_pages import select_guides
from apiglot.output import format_list
from apiglot.workspace.host_search import HostConfig, find_host_config, list_further_configs
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.site_settings import read_site_settings

_LANGUAGE = re.compile(r"[a-z]{2}(?:(?:-[A-Za-z]{4})?(?:-[A-Z]{2})?|_[A-Z]{2})")
"""`de` or `pt-BR`. mkdocs-static-i18n takes any such suffix or folder for a language, even an unlisted one."""
_WITHHOLDING = ("exclude_docs", "draft_docs")
_LISTED_PAGES = 3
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

    def describe_withheld_guides(self) -> list[str]:
        """Return a line for each further configuration that keeps guides from all translators."""
        return []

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

    def list_borrowed(self, locale: str, own: Folder, source: Folder) -> frozenset[str]:  # noqa: ARG002 - for a host
        """Return the files of the source language that a locale shows for lack of its `own`."""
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
        self._i18n = options if isinstance(options, dict) else {}
        self._layout = str(self._i18n.get("docs_structure", "suffix")) if self._i18n else ""
        if self._i18n.get("fallback_to_default") is False:
            message = (
                "translations.pages translates the pages that a language lacks; remove `fallback_to_default: false`"
            )
            raise ConfigError(message, where=relative_path(self.host.file, self._root))

    @override
    def require_known_pages(self) -> None:
        for config in self._publishers:
            _require_known_settings(config.settings, *_WITHHOLDING)
        self._require_source_language()

    def _require_source_language(self) -> None:
        """Refuse a site whose originals no build would publish, because each takes them for another language's."""
        if self._i18n:
            entries = [entry for entry in self._i18n.get("languages") or () if isinstance(entry, dict)]
            defaults = [entry.get("locale") for entry in entries if entry.get("default") is True]
            languages = [language for language in defaults if isinstance(language, str)]
            remedy = "make that the default language"
        else:
            languages = [config.language for config in self._publishers if config.names_project(self._root)]
            remedy = "set `theme.language` to that"
        source = self._config.source_locale
        if languages and all(choose_locale(language, self._config) not in {source, ""} for language in languages):
            message = (
                f"the first of `locales` is {source}, but {self.host.file.name} builds {languages[0]}; "
                f"list {languages[0]} first or, if its pages are written in {source}, {remedy}"
            )
            raise ConfigError(message, where=FILE_NAME)

    @override
    def describe_withheld_guides(self) -> list[str]:
        lines = []
        guides = select_guides(self._config, self._folder.published)
        for config in self._publishers[1:]:
            if withheld := sorted(guides - self._list_published(config)):
                pages, pronoun = format_list(withheld, _LISTED_PAGES), "them" if withheld[1:] else "it"
                file = relative_path(config.file, self._root)
                lines.append(f"{file} withholds {pages}, so no language translates {pronoun}")
        return lines

    @override
    def get_folder(self, locale: str) -> str:
        return relative_path(self._own_folders.get(locale, self.host.docs_dir), self._root)

    @override
    def locate(self, locale: str, src_uri: str) -> str:
        return posixpath.normpath(f"{self.get_folder(locale)}/{self._names[locale][src_uri]}")

    @override
    def open(self, locale: str) -> Folder:
        names, folder = self._names[locale], self._folders.get(locale, self._folder)
        # The patterns of `exclude_docs` are for the files' real names, and `_names` has applied them.
        return Folder(names.keys(), lambda src_uri: folder.read(names[src_uri]), SiteSettings({}))

    @override
    def list_originals(self) -> Collection[str]:
        names = (split_name(name, self._config, self._layout) for name in self._folder.names)
        return [src_uri for locale, src_uri in names if locale == self._config.source_locale]

    @override
    def list_borrowed(self, locale: str, own: Folder, source: Folder) -> frozenset[str]:
        # Without mkdocs-static-i18n, `faq.uk.md` is a page of its own and replaces none.
        do_files_win = bool(self._layout) or locale in self._own_folders
        return frozenset(source.names).difference(own.names if do_files_win else ())

    @cached_property
    def _further_configs(self) -> list[HostConfig]:
        return list_further_configs(self.host, self._root)

    @cached_property
    def _publishers(self) -> list[HostConfig]:
        """The configurations that publish the pages of the host, which is the first."""
        return [self.host, *(config for config in self._further_configs if config.may_have_pages_of(self.host))]

    @cached_property
    def _own_folders(self) -> dict[str, Path]:
        """The `docs_dir` of each locale that is built only from another one than the host's."""
        folders = {}
        for config in self._further_configs:
            if config.names_project(self._root):
                folders[choose_locale(config.language, self._config)] = config.docs_dir
        shared = {choose_locale(config.language, self._config) for config in self._publishers}
        without_own = {"", self._config.source_locale, *shared}
        return {locale: folder for locale, folder in folders.items() if locale not in without_own}

    @cached_property
    def _folder(self) -> Folder:
        return scan_folder(self.host.docs_dir, self.settings)

    @cached_property
    def _folders(self) -> dict[str, Folder]:
        return {locale: scan_folder(path, SiteSettings({})) for locale, path in self._own_folders.items()}

    @cached_property
    def _names(self) -> dict[str, dict[str, str]]:
        """The path in its `docs_dir` of each page, by locale and `src_uri`."""
        names: dict[str, dict[str, str]] = {locale: {} for locale in self._config.locale_codes}
        for name in self._list_published_pages():
            locale, src_uri = split_name(name, self._config, self._layout)
            if locale:
                names[locale][src_uri] = name
        originals = names[self._config.source_locale]
        for locale, src_uri, name in self._iter_unused_translations():
            if src_uri in originals:
                names[locale][src_uri] = name
        for locale, folder in self._folders.items():
            # A script may have copied the originals there for a build.
            copies = {name for name in originals if folder.read(name) == self._folder.read(originals[name])}
            names[locale] = {name: name for name in filter(is_page, folder.names) if name not in copies}
        return names

    def _iter_unused_translations(self) -> Iterator[tuple[str, str, str]]:
        """Yield the files of a site that has dropped mkdocs-static-i18n, for a harvest. It has to exclude them."""
        if self._layout:
            return
        for name in sorted(filter(is_page, self._folder.names)):
            for layout in _LAYOUTS:
                locale, src_uri = split_name(name, self._config, layout)
                if locale not in {"", self._config.source_locale}:
                    yield locale, src_uri, name

    def _list_published_pages(self) -> list[str]:
        pages = set(filter(is_page, self._folder.names))
        for config in self._publishers:
            pages &= self._list_published(config)
        # `apiglot stubs` writes generated pages into `docs_dir`.
        return sorted(name for name in pages if not is_generated_page(self._folder.read(name)))

    def _list_published(self, config: HostConfig) -> frozenset[str]:
        return Folder(self._folder.names, self._folder.read, config.settings).published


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
        return choose_locale(language, config), src_uri
    return config.source_locale, name


def choose_locale(language: str, config: ConfigFile) -> str:
    """Return the project's locale for a language of the host, or "" if it has none."""
    matches = match_locales(language, config.locale_codes) if language else []
    # `pt` ranks pt-BR first, but a site whose originals are in pt-PT must keep them.
    is_exact = any(language_tag(code).lower() == language_tag(language).lower() for code in matches)
    if config.source_locale in matches and not is_exact:
        return config.source_locale
    return next(iter(matches), "")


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
