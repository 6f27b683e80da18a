"""Describe a host's site to the page diff: its URLs, and the pages that embed a part of the reference.

A host is someone's MkDocs or Zensical site that shows the reference through the plugin or `::: apiglot` directives. Its
"languages" come from mkdocs-static-i18n or from the theme of each configuration, and each shows one "locale".
"""

import os
import re
import textwrap
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from functools import cached_property, partial
from pathlib import Path
from urllib.parse import unquote

from mkdocs.structure.files import File

from apiglot.commands.comparing.pages.editions import Edition
from apiglot.commands.comparing.pages.reading import PageReader
from apiglot.commands.comparing.pages.sites import PAGE_SUFFIXES, MixedPage, PageLocation, read_title, select_published
from apiglot.commands.comparing.sides.hosts import Host
from apiglot.commands.comparing.sides.site_config import (
    find_options,
    list_redirected_pages,
    read_site_config,
    read_site_url,
)
from apiglot.config import ENGLISH, ConfigFile
from apiglot.document.structure.sitemap import INDEX
from apiglot.errors import ConfigError, QueryError
from apiglot.files.plan import read_tree
from apiglot.hosting.directive import DIRECTIVE, is_stub, parse_options
from apiglot.hosting.excerpt import ExcerptBuilder
from apiglot.i18n.languages.locale_matching import match_locales
from apiglot.text.literals import find_fenced_blocks, replace_literals
from apiglot.writers.pages.forwarding import is_forwarding_page

_NESTED_DIRECTIVE = re.compile(r"^( +)::: *apiglot.*(?:\n\1 +\S.*)*", re.MULTILINE)
"""A directive inside an admonition, a tab or a list: an indented `::: apiglot Lamp`, and the deeper lines below it."""
_NO_LANGUAGE = ""
"""The language of a file whose path names none, such as `a.md`."""


class HostSite:
    """The pages of a host on one side. It is the `ComparedSite` of the page diff."""

    def __init__(self, host: Host, config: ConfigFile) -> None:
        self._host = host
        self._reference_locales = config.locale_codes
        self._i18n = find_options(host.values.get("plugins"), "i18n") or {}
        self._builders: dict[PageReader, ExcerptBuilder] = {}
        self._folder = Path(os.path.normpath(host.file.parent / str(host.values.get("docs_dir") or "docs")))
        self._url_prefixes = self._read_url_prefixes()
        self._language_by_locale: dict[str, str] = {}
        """The first language of the site that shows each locale."""
        for language in self._url_prefixes:
            self._language_by_locale.setdefault(self._choose_locale(host.guest.locale or language), language)
        self.locales = tuple(self._language_by_locale)
        self.settings = dict.fromkeys(self.locales, host.values)
        self.url = read_site_url(host.values)
        self.config_files = {host.file.name: host.tree.read(host.file) or b""}
        self.files = {self._describe(path): content for path, content in self._handwritten_pages.items()}
        has_plugin = find_options(host.values.get("plugins"), "apiglot") is not None
        # Without the plugin, the pages of the reference are stubs in `docs_dir`.
        self.has_reference = host.guest.pages and (has_plugin or host.guest.host_uri(INDEX) in self._published_pages)

    def locate(self, locale: str, src_uri: str) -> PageLocation:
        """Return the place of a page of the reference."""
        return self._locate_file(self._language_by_locale[locale], self._host.guest.host_uri(src_uri))

    def locate_written(self, locale: str, src_uri: str) -> PageLocation:
        """Return the place of one of the host's own pages."""
        return self._locate_file(self._language_by_locale[locale], src_uri)

    def list_shown_pages(self, locale: str) -> Mapping[str, bytes]:
        """Return the host's own pages in the language that shows a locale."""
        return self._list_pages(self._language_by_locale[locale])

    def list_urls(self, edition: Edition) -> dict[str, set[str]]:
        """Return the URLs of all pages and redirects by language."""
        common = list_redirected_pages(self._host.values)
        if self.has_reference:
            common += (self._host.guest.host_uri(page.src_uri) for page in edition.outline.pages)
            common += edition.adoption.pages
        return {
            language: {self._format_url(path) for path in (*common, *self._list_pages(language))}
            for language in self._url_prefixes
        }

    def list_including_pages(self, locale: str) -> tuple[()]:  # noqa: ARG002 - part of the Site protocol
        """Return no pages: the plugin writes no partials that a host could include."""
        return ()

    def list_mixed_pages(self, locale: str) -> Iterator[MixedPage]:
        """Yield the pages that have a directive."""
        language = self._language_by_locale[locale]
        for path, content in self._list_pages(language).items():
            if path.endswith(".md") and (directives := _find_directives(content)):
                render = partial(self._render_directives, directives, locale)
                yield MixedPage(self._locate_file(language, path), read_title(content, path), render)

    def _render_directives(
        self, directives: list[tuple[str, str]], locale: str, find_reader: Callable[[str], PageReader]
    ) -> str:
        parts = []
        for target, option_lines in directives:
            # The target may exist on one side only. The host's build reports that, and invalid options.
            with suppress(ConfigError, QueryError):
                options = parse_options(option_lines)
                reader = find_reader(self._choose_locale(options.locale) if options.locale else locale)
                if reader not in self._builders:
                    self._builders[reader] = ExcerptBuilder(reader.document, reader.edition.visible.api)
                excerpt = self._builders[reader].build(target, options, standalone=not self.has_reference)
                parts.append(reader.render_excerpt(excerpt.page, excerpt.field))
        return "\n".join(parts)

    def _choose_locale(self, language: str) -> str:
        """Return the locale of the reference that best matches a language of the site, or else the first locale."""
        return next(iter(match_locales(language, self._reference_locales)), self._reference_locales[0])

    def _read_url_prefixes(self) -> dict[str, str]:
        """Return the start of the URLs of each language that is built, the default language first."""
        setting = self._i18n.get("languages")
        if not isinstance(setting, list):
            setting = []
        entries = [entry for entry in setting if isinstance(entry, dict)]
        prefixes = {}
        for entry in sorted(entries, key=lambda entry: not entry.get("default")):
            language = str(entry.get("locale"))
            # In mkdocs-static-i18n, the locale "null" is only a link in the language switcher.
            if entry.get("build", True) and language != "null":
                prefixes[language] = "" if entry.get("default") else f"{language}/"
        return prefixes or self._read_configured_prefixes()

    def _read_configured_prefixes(self) -> dict[str, str]:
        """Return the same for a site that has a configuration for each language."""
        prefixes = {_read_theme_language(self._host.values): ""}
        own_url = read_site_url(self._host.values)
        for name in self._host.further_files:
            # The build of that language reports a broken file. At a commit that lacks the file, it is empty.
            with suppress(ConfigError):
                if values := read_site_config(self._host.tree, self._host.file.parent / name):
                    language, url = _read_theme_language(values), read_site_url(values)
                    is_below = bool(own_url) and url.startswith(own_url) and url != own_url
                    prefixes.setdefault(language, url.removeprefix(own_url) if is_below else f"{language}/")
        return prefixes

    @cached_property
    def _published_pages(self) -> Mapping[str, bytes]:
        """All published pages in `docs_dir`, except files outside the repository, which a report must not quote."""
        tree, folder = self._host.tree, self._folder
        if not tree.contains(folder.resolve()):
            return {}
        tree.fetch(folder, ["url-removed"], suffixes=PAGE_SUFFIXES)
        files = read_tree(folder, suffixes=PAGE_SUFFIXES)
        published = select_published(files, self._host.values)
        return {path: files[path] for path in published if tree.contains((folder / path).resolve())}

    @cached_property
    def _handwritten_pages(self) -> Mapping[str, bytes]:
        """The pages in `docs_dir`, without stubs and forwarding pages."""
        return {
            path: data
            for path, data in self._published_pages.items()
            if not (is_stub(data) or is_forwarding_page(data))
        }

    def _list_pages(self, language: str) -> dict[str, bytes]:
        """Return the hand-written pages of a language, by the path that they have in every language."""
        default = next(iter(self._url_prefixes))
        falls_back = language == default or self._i18n.get("fallback_to_default", True)
        # Later files replace earlier ones: for German, `a.de.md` wins over `a.en.md`, and that over `a.md`.
        preference = [_NO_LANGUAGE, default, language] if falls_back else [language]
        pages = {}
        for wanted in preference:
            for path, content in self._handwritten_pages.items():
                file_language, common_path = self._split_language(path)
                if file_language == wanted:
                    pages[common_path] = content
        return pages

    def _split_language(self, path: str) -> tuple[str, str]:
        """Return the language that a file's folder or suffix names for mkdocs-static-i18n, and the path without it."""
        if not self._i18n:
            return _NO_LANGUAGE, path
        has_folders = self._i18n.get("docs_structure") == "folder"
        for language in self._url_prefixes:
            stem, _, extension = path.rpartition(f".{language}.")
            if has_folders and path.startswith(f"{language}/"):
                return language, path.removeprefix(f"{language}/")
            if not has_folders and stem and "/" not in extension:
                return language, f"{stem}.{extension}"
        return _NO_LANGUAGE, path

    def _locate_file(self, language: str, path: str) -> PageLocation:
        return PageLocation(path, self._url_prefixes[language] + self._format_url(path))

    def _format_url(self, path: str) -> str:
        has_directory_urls = self._host.values.get("use_directory_urls") is not False
        return unquote(File(path, None, "", has_directory_urls).url).removeprefix("./")

    def _describe(self, path: str) -> str:
        return Path(os.path.relpath(self._folder / path, self._host.file.parent)).as_posix()


def _read_theme_language(values: Mapping[str, object]) -> str:
    theme = values.get("theme")
    options = theme if isinstance(theme, dict) else {}
    return str(options.get("language") or options.get("locale") or ENGLISH)


def _find_directives(content: bytes) -> list[tuple[str, str]]:
    """Return the target and the option lines of each directive on a page, except those in code blocks."""
    text = content.decode("utf-8-sig", errors="replace").replace("\r\n", "\n")
    text = replace_literals(text, find_fenced_blocks(text), "")
    text = _NESTED_DIRECTIVE.sub(lambda match: textwrap.dedent(match[0]), text)
    return [((match["target"] or "").strip(), match["options"]) for match in DIRECTIVE.finditer(text)]
