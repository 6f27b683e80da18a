"""Where a side publishes its pages: the URLs of the reference, and the hand-written pages around it."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import cached_property
from typing import Any, NamedTuple, Protocol

from mkdocs.exceptions import PluginError

from apiglot.commands.comparing.pages.editions import Edition
from apiglot.commands.comparing.pages.reading import PageReader, list_includes
from apiglot.commands.comparing.pages.snapshots import Snapshot
from apiglot.commands.comparing.sides.site_config import list_redirected_pages, read_locale_config, read_site_url
from apiglot.config import PSEUDO_LOCALE
from apiglot.document.structure.sitemap import folder_uri
from apiglot.errors import ConfigError
from apiglot.listing.files import Folder, find_lender, list_locale_files, split_page
from apiglot.listing.former_urls import resolve_former_urls
from apiglot.listing.settings import SiteSettings
from apiglot.site.records import config_path
from apiglot.writers.pages.snippets import PARTIALS

PAGE_SUFFIXES = (".md", ".html")
_HOME = {"index.md": b"---\ntitle: Home\ngroups: true\n---\n"}
"""The only page that `apiglot build SOURCE` adds to the reference."""


class PageLocation(NamedTuple):
    """A page's file below the docs folder of its language, and its URL relative to the site."""

    src_uri: str
    url: str


class MixedPage(NamedTuple):
    """A hand-written page with a generated part, such as the list of kinds or an embedded type."""

    location: PageLocation
    title: str
    render: Callable[[Callable[[str], PageReader]], str]
    """Returns the generated part as HTML, given a function that returns one edition's reader for a locale."""


class IncludingPage(NamedTuple):
    """A hand-written page that includes other files, which may be partials."""

    location: PageLocation
    title: str
    includes: frozenset[str]
    """Their paths in the docs folder."""


class ComparedSite(Protocol):
    """The site of one side."""

    @property
    def url(self) -> str:
        """The public URL, or an empty string."""

    @property
    def locales(self) -> tuple[str, ...]:
        """The locales of the reference that it shows."""

    @property
    def has_reference(self) -> bool:
        """Whether it has the pages of the reference, and not only embedded parts."""

    @property
    def files(self) -> Mapping[str, bytes]:
        """The hand-written files, by their path in reports."""

    @property
    def config_files(self) -> Mapping[str, bytes]:
        """Its configuration, by file name."""

    @property
    def settings(self) -> Mapping[str, Mapping[str, Any]]:
        """The MkDocs settings of each locale, including the inherited ones."""

    def locate(self, locale: str, src_uri: str) -> PageLocation:
        """Return the place of a page of the reference."""

    def locate_written(self, locale: str, src_uri: str) -> PageLocation:
        """Return the place of a hand-written page."""

    def list_shown_pages(self, locale: str) -> Mapping[str, bytes]:
        """Return the hand-written pages that a locale publishes, also the borrowed ones, by `src_uri`."""

    def list_urls(self, edition: Edition) -> dict[str, set[str]]:
        """Return the URLs of all pages and redirects by language, each relative to its language."""

    def list_mixed_pages(self, locale: str) -> Iterable[MixedPage]:
        """Return the hand-written pages that have a generated part."""

    def list_including_pages(self, locale: str) -> Iterable[IncludingPage]:
        """Return the hand-written pages that can include a partial."""


def select_published(paths: Iterable[str], settings: Mapping[str, Any]) -> list[str]:
    """Return the pages among the files of a docs folder, without those that its MkDocs settings leave out."""
    is_published = SiteSettings(settings).is_published
    return [path for path in paths if path.endswith(PAGE_SUFFIXES) and is_published(path)]


def read_title(content: bytes, fallback: str) -> str:
    """Return the title of a hand-written page."""
    body, meta = split_page(content)
    headings = (line[2:].strip() for line in body.splitlines() if line.startswith("# "))
    return str(meta.get("title") or next(headings, fallback))


class OwnSite:
    """The site that Apiglot builds, with one folder per locale."""

    has_reference = True

    def __init__(self, side: Snapshot) -> None:
        self._side = side
        self._settings = side.site_settings
        self._folders: dict[str, Folder] = {}
        self.locales = tuple(locale for locale in side.config.locale_codes if locale != PSEUDO_LOCALE)
        self.files = {f"{side.config.paths.docs}/{path}": content for path, content in side.handwritten.items()}
        self.config_files = side.mkdocs_files
        self.url = read_site_url(self._settings)

    @cached_property
    def settings(self) -> Mapping[str, Mapping[str, Any]]:
        """The MkDocs settings of each locale."""
        return {locale: self._read_settings(locale) for locale in self.locales}

    def locate(self, locale: str, src_uri: str) -> PageLocation:
        """Return the place of a page."""
        return PageLocation(src_uri, f"{locale}/{folder_uri(src_uri)}")

    locate_written = locate

    def list_urls(self, edition: Edition) -> dict[str, set[str]]:
        """Return the URLs of all pages and redirects by locale."""
        outline = edition.outline
        src_uris = [page.src_uri for page in outline.pages]
        src_uris += edition.adoption.pages
        common = {folder_uri(src_uri) for src_uri in src_uris}
        common |= {redirect.uri for redirect in outline.redirects}
        return {locale: common.union(self._iter_handwritten_urls(locale)) for locale in self.locales}

    def list_mixed_pages(self, locale: str) -> Iterator[MixedPage]:
        """Yield the pages that list the kinds, which by default is the home page."""
        for src_uri, content in self.list_shown_pages(locale).items():
            _, meta = split_page(content)
            if meta.get("groups"):
                location, title = self.locate(locale, src_uri), read_title(content, src_uri)
                yield MixedPage(location, title, lambda find_reader: find_reader(locale).render_home())

    def list_including_pages(self, locale: str) -> Iterator[IncludingPage]:
        """Yield the hand-written pages that include a file, with the files that those include in turn."""
        borrowed = self._list_borrowed_pages(locale)
        source_partials = f"{self._side.config.source_locale}/{PARTIALS}/"
        for src_uri, content in {**self.list_pages(locale), **borrowed}.items():
            if b"8<" not in content:  # `--8<--` is the include marker of pymdownx.snippets.
                continue
            paths = self._collect_includes(content)
            if src_uri in borrowed:  # The build gives it the partials of the reader's language.
                paths = frozenset(path.replace(source_partials, f"{locale}/{PARTIALS}/") for path in paths)
            if paths:
                yield IncludingPage(self.locate(locale, src_uri), read_title(content, src_uri), paths)

    def _collect_includes(self, content: bytes) -> frozenset[str]:
        paths: set[str] = set()
        pending = [content]
        while pending:
            body, _ = split_page(pending.pop())
            for path in list_includes(body) - paths:
                paths.add(path)
                pending.append(self._side.handwritten.get(path) or self._side.generated.get(path, b""))
        return frozenset(paths)

    def list_pages(self, locale: str) -> Mapping[str, bytes]:
        """Return the published hand-written pages in the folder of a locale, by `src_uri`."""
        if not self._side.inputs.is_project:
            return _HOME
        folder = self._open_folder(locale)
        return _read_pages(folder, folder.published)

    def _list_borrowed_pages(self, locale: str) -> Mapping[str, bytes]:
        lender = find_lender(self._side.config, locale)
        if not lender:
            return {}
        source = self._open_folder(lender)
        return _read_pages(source, list_locale_files(self._open_folder(locale), source).borrowed)

    def list_shown_pages(self, locale: str) -> Mapping[str, bytes]:
        """Return the pages of `list_pages`, and those that the locale borrows."""
        return {**self.list_pages(locale), **self._list_borrowed_pages(locale)}

    def _open_folder(self, locale: str) -> Folder:
        """Return the hand-written files of a locale, with its settings."""
        if locale not in self._folders:
            files = self._side.handwritten.items() if self._side.config.site else ()
            prefix = f"{locale}/"
            own = {path.removeprefix(prefix): content for path, content in files if path.startswith(prefix)}
            self._folders[locale] = Folder(own.keys(), own.__getitem__, SiteSettings(self._read_settings(locale)))
        return self._folders[locale]

    def _read_settings(self, locale: str) -> Mapping[str, Any]:
        if self._side.config.site:
            with suppress(ConfigError):  # The build reports it.
                return read_locale_config(self._side.inputs.tree, config_path(self._side.root, locale), self._settings)
        return self._settings

    def _iter_handwritten_urls(self, locale: str) -> Iterator[str]:
        """Yield the URL of each hand-written page, and those that `redirect_from` or mkdocs-redirects keeps."""
        yield from map(folder_uri, list_redirected_pages(self.settings[locale]))
        for path, content in self.list_shown_pages(locale).items():
            yield folder_uri(path) if path.endswith(".md") else path.removesuffix("index.html")
            # The build reports an invalid entry.
            with suppress(PluginError):
                _, meta = split_page(content)
                yield from resolve_former_urls(path, meta)


def _read_pages(folder: Folder, names: Iterable[str]) -> dict[str, bytes]:
    return {name: folder.read(name) for name in sorted(names) if name.endswith(PAGE_SUFFIXES)}
