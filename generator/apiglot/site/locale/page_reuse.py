"""Take single pages and print views from the published site, while MkDocs builds the rest of a locale.

The hooks in plugin.py lead `PageReuse` through three steps:

1. While MkDocs reads the pages, each gets a digest. An unchanged page on the fast route skips its conversion to
   HTML, which `skip_conversions` arranges. Any other gets its HTML from conversions.py.
2. `select_pages` compares the "frame": the titles and order that every page shows in its navigation. If that is
   unchanged too, those pages are "kept". If not, the skipped conversions are made after all.
3. `link_page` and `finish` hard-link the kept files into the new site.
"""
# ruff: noqa: PTH103, PTH114, PTH116 - a Path for each of thousands of files would take longer

import os
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from pathlib import Path

import jinja2
import msgspec
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from apiglot.cache import digest, digest_values, read_file, walk
from apiglot.files.plan import is_inner_path
from apiglot.fragments.conversion.page import FastPage, PageConverter
from apiglot.indexes.records import Indexes, SearchEntry, SearchPage
from apiglot.record import Record
from apiglot.site.files import link_file
from apiglot.site.locale.adapters.private_api import skip_writing
from apiglot.site.locale.adapters.search import SiteSearch
from apiglot.site.locale.extras import Extras
from apiglot.site.locale.guides.state import select_shared_meta
from apiglot.site.locale.home import INTRODUCTION
from apiglot.writers.pages.snippets import expand_snippets

_SNIPPET_MARKER = "8<-"
"""The part of `--8<-- "notes.md"` that does not depend on the number of dashes."""
_SITEMAPS = frozenset({"sitemap.xml", "sitemap.xml.gz"})
"""Rewritten or removed once all locales are built."""


class _RenderedPage(Record, frozen=True, kw_only=True):
    """What the rest of a build needs to know about a page that it does not render again."""

    key: str
    """A digest of the page's front matter, Markdown, snippets and index."""
    anchors: frozenset[str]
    links: dict[str, dict[str, str]]
    """MkDocs' `links_to_anchors`, by the `src_uri` of the target."""
    added_sections: tuple[SearchEntry, ...]
    files: tuple[str, ...]
    lacks_tree: bool = False
    search: SearchPage | None = None
    """Only for a hand-written page, which is indexed from its HTML."""


class RenderedPages(Record, frozen=True, kw_only=True):
    """The pages and print views of a build that the next one may reuse."""

    frame: str = ""
    """A digest of what pages show about each other."""
    pages: dict[str, _RenderedPage] = msgspec.field(default_factory=dict)
    """By `src_uri`."""
    print_views: dict[str, list[str]] = msgspec.field(default_factory=dict)
    """The files of each group, by its URL."""


class PublishedFiles:
    """The files of a locale in the published site, which the next site shares through hard links.

    Whatever writes into the next site must therefore replace a file, and not change it.
    """

    def __init__(self, folder: Path, digests: Mapping[str, str]) -> None:
        self._folder = folder
        self._digests = digests
        self._intact: set[str] = set()
        """The files that `are_intact` has verified."""

    def are_intact(self, names: Iterable[str]) -> bool:
        """Return whether all the files are still as a build wrote them. Remember the intact ones for `digest_site`."""
        for name in names:
            path = f"{self._folder}/{name}"
            if not is_inner_path(name) or os.path.islink(path):
                return False
            content = read_file(path)
            if content is None or digest(content) != self._digests.get(name):
                return False
            self._intact.add(name)
        return True

    def link(self, names: Collection[str], site_dir: Path) -> None:
        """Put intact files into a new site."""
        for folder in {name.rpartition("/")[0] for name in names}:
            os.makedirs(f"{site_dir}/{folder}", exist_ok=True)
        for name in names:
            link_file(f"{self._folder}/{name}", f"{site_dir}/{name}")

    def digest_site(self, site_dir: Path) -> dict[str, str]:
        """Return the digest of each file of a new site, without reading those that were linked."""
        digests = {}
        prefix = f"{site_dir}{os.sep}"
        for path in walk(site_dir):
            name = path.removeprefix(prefix).replace(os.sep, "/")
            is_linked = name in self._intact and os.stat(path).st_nlink > 1
            if is_linked:
                digests[name] = self._digests[name]
            elif name not in _SITEMAPS:
                digests[name] = digest(read_file(path) or b"")
        return digests


class PageReuse:
    """Spares the unchanged pages of one MkDocs build their conversion and their theme.

    MkDocs still reads every page, so the navigation, search and link validation cover the whole locale. A page
    qualifies if the inputs of its conversion are known: it takes the fast route, or conversions.py has its key.

    Attributes:
        kept: The pages whose files are linked, by `src_uri`. It is known after `select_pages`.
        rendered: The state for the next build. It is known after `finish`.
        obstacle: Why unchanged pages are rendered again, or "". It is known after `select_pages`.
    """

    # Set by `skip_conversions`.
    _indexes: Indexes
    _converter: PageConverter
    # Set by `select_pages`.
    _extras: Extras
    _pages: dict[str, Page]
    _links: dict[str, dict[str, dict[str, str]]]
    """The `_RenderedPage.links` of each page, by `src_uri`."""
    _frame: str

    def __init__(self, previous: RenderedPages, published: PublishedFiles) -> None:
        self._previous = previous
        self._published = published
        self._page_digests: dict[str, str] = {}
        """The digest of each page that may qualify for reuse, by `src_uri`."""
        self._unconverted: set[str] = set()
        """The generated pages whose digest is unchanged, and which therefore skipped their conversion."""
        self._snippet_digests: dict[str, str] = {}
        """The digest of each snippet, by the line that includes it."""
        self._kept_views: dict[str, list[str]] = {}
        """The files of the print views to reuse, by the URL of their group."""
        self.kept: dict[str, _RenderedPage] = {}
        self.rendered = RenderedPages()
        self.obstacle = ""

    def skip_conversions(self, files: Files, indexes: Indexes, converter: PageConverter) -> None:
        """Make each unchanged page take its anchors and links from the previous build when MkDocs reads it."""
        self._indexes, self._converter = indexes, converter
        for file in files.documentation_pages():
            if isinstance(file.page, FastPage) and file.src_uri in indexes:
                file.page.restore = self._skip_generated_conversion

    def _skip_generated_conversion(self, page: FastPage, files: Files) -> bool:
        """Skip the conversion of a generated page if it is unchanged, and return whether it is."""
        if "generated_by" not in page.meta or _shows_other_pages(page):
            return False
        if "title" not in page.meta:
            return False  # MkDocs then takes the title from the converted page.
        markdown = page.markdown or ""
        snippets = [self._digest_snippet(line) for line in markdown.split("\n") if _SNIPPET_MARKER in line]
        key = digest_values(page.meta, digest(markdown.encode()), snippets, self._digest_index(page))
        return self._record_and_restore(page, files, key)

    def add_converted_page(self, page: Page, conversion_key: str) -> None:
        """Record the digest of a page whose HTML is from conversions.py."""
        src_uri = page.file.src_uri
        if _shows_other_pages(page):
            return
        if _is_hand_written(page):
            self._page_digests[src_uri] = digest_values(page.meta, conversion_key)
        elif src_uri in self._indexes and "generated_by" in page.meta:
            self._page_digests[src_uri] = digest_values(page.meta, conversion_key, self._digest_index(page))

    def _digest_index(self, page: Page) -> str:
        return digest(msgspec.msgpack.encode(self._indexes[page.file.src_uri]))

    def _record_and_restore(self, page: Page, files: Files, key: str) -> bool:
        """Record a page's digest. If it is unchanged, restore what link validation needs, and return True."""
        src_uri = page.file.src_uri
        self._page_digests[src_uri] = key
        previous = self._previous.pages.get(src_uri)
        if previous is None or previous.key != key:
            return False
        page.content = ""
        page.present_anchor_ids = set(previous.anchors)
        page.links_to_anchors = {files.src_uris[target]: dict(links) for target, links in previous.links.items()}
        self._unconverted.add(src_uri)
        return True

    def _digest_snippet(self, line: str) -> str:
        if line not in self._snippet_digests:
            self._snippet_digests[line] = digest(expand_snippets(line, self._converter.include).encode())
        return self._snippet_digests[line]

    def select_pages(self, files: Files, env: jinja2.Environment, extras: Extras) -> list[Page]:
        """Decide which pages and print views to keep, once all pages are read.

        Returns:
            The pages whose conversion was skipped, but whose content is needed after all.
        """
        self._extras = extras
        self._pages = {file.src_uri: file.page for file in files.documentation_pages() if file.page}
        # Copy the links now. The plugin is about to remove those that subpages answer, and the next build must
        # check them again.
        self._links = {
            src_uri: _copy_links_by_src_uri(page.links_to_anchors or {}) for src_uri, page in self._pages.items()
        }
        self._frame = digest_values(*self._describe_frame(self._pages.values()))
        if self._frame == self._previous.frame:
            self._keep_intact_pages()
        else:
            self.obstacle = "the navigation, or the title or front matter of a page, changed"
        if self.kept:
            self._keep_intact_print_views()
        skip_writing((self._pages[src_uri] for src_uri in self.kept), env)
        unconverted = [page for src_uri, page in self._pages.items() if src_uri in self._unconverted]
        return [page for page in unconverted if page.file.src_uri not in self.kept or self.is_printed(page)]

    def _keep_intact_pages(self) -> None:
        for src_uri, key in self._page_digests.items():
            previous = self._previous.pages.get(src_uri)
            if previous is None or previous.key != key:
                continue
            if self._published.are_intact(previous.files):
                self.kept[src_uri] = previous
            else:
                self.obstacle = "the last build failed, or their files in the site were changed or removed"

    def _keep_intact_print_views(self) -> None:
        # A print view contains all pages of its group, so one changed page makes it outdated.
        changed_pages = [page for src_uri, page in self._pages.items() if src_uri not in self.kept]
        changed_groups = {self._extras.find_print_group(page) for page in changed_pages}
        for group, names in self._previous.print_views.items():
            if group not in changed_groups and self._published.are_intact(names):
                self._kept_views[group] = names

    def _describe_frame(self, pages: Iterable[Page]) -> Iterator[object]:
        """Yield what the navigation, the title and the breadcrumbs of a page can show about other pages."""
        for page in pages:
            yield page.file.src_uri, page.url, page.title, select_shared_meta(page)
        for src_uri, index in self._indexes.items():
            release = index.home.release if index.home else None
            shown = (index.position, index.nav_title, index.nav_group, index.former_urls, release)
            # The sidebar's link to a subpage shows its method, and whether it is deprecated.
            subpage = (index.nav_parent, index.methods, index.webhooks, index.deprecated) if index.nav_parent else None
            yield src_uri, msgspec.to_builtins((*shown, subpage))

    def is_printed(self, page: Page) -> bool:
        """Return whether a page is part of a print view that this build renders."""
        group = self._extras.find_print_group(page)
        return bool(group) and group not in self._kept_views

    def link_page(self, page: Page, site_dir: Path) -> bool:
        """Link a reused page's files from the previous build into `site_dir`. Return False if MkDocs must render it."""
        if kept := self.kept.get(page.file.src_uri):
            self._published.link(kept.files, site_dir)
        else:
            # `a.md` and `a/index.md` have the same URL, and MkDocs would write through the link of the other.
            Path(page.file.abs_dest_path).unlink(missing_ok=True)
        return kept is not None

    def finish(
        self,
        site_dir: Path,
        data_files: Mapping[str, Sequence[str]],
        search: SiteSearch,
    ) -> None:
        """Link the kept print views, and set `rendered`.

        Args:
            site_dir: The locale's output directory.
            data_files: The files that were written for each page's field trees and originals.
            search: Has the entries that came from each page's HTML.
        """
        print_views = self._extras.print_views | self._kept_views
        for names in self._kept_views.values():
            self._published.link(names, site_dir)
        rendered = dict(self.kept)
        for src_uri in self._page_digests.keys() - self.kept.keys():
            page = self._pages[src_uri]
            left_fast_route = isinstance(page, FastPage) and not page.took_fast_route
            # An unconverted page qualified in the build that converted it.
            if not left_fast_route or src_uri in self._unconverted:
                copies = self._extras.list_copies(page, self._indexes.get(src_uri))
                rendered[src_uri] = _RenderedPage(
                    key=self._page_digests[src_uri],
                    anchors=frozenset(page.present_anchor_ids or ()),
                    links=self._links[src_uri],
                    added_sections=search.added_sections.get(src_uri, ()),
                    lacks_tree=src_uri in search.without_tree,
                    search=search.pages.get(page.url) if _is_hand_written(page) else None,
                    files=(page.file.dest_uri, *copies, *data_files.get(src_uri, ())),
                )
        self.rendered = RenderedPages(frame=self._frame, pages=rendered, print_views=print_views)


def _is_hand_written(page: Page) -> bool:
    is_reference = page.file.src_uri.startswith("reference/") or "generated_by" in page.meta
    return not is_reference and not page.file.generated_by


def _shows_other_pages(page: Page) -> bool:
    """Return whether a page's front matter lets it show the content of others, which its digest does not cover."""
    return any(key in page.meta for key in ("groups", "template", INTRODUCTION))


def _copy_links_by_src_uri(links: Mapping[File, dict[str, str]]) -> dict[str, dict[str, str]]:
    return {target.src_uri: dict(anchors) for target, anchors in links.items()}
