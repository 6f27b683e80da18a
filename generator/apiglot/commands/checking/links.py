"""Find the links between a project's pages that a strict build would reject.

Pages are converted as in a build, but without the project's plugins and extensions: `check` runs no code of theirs.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any
from urllib.parse import unquote

from lxml import etree
from markdown import Markdown
from markdown.extensions.toc import slugify

from apiglot.commands.checking.cached_results import CachedResults
from apiglot.commands.checking.mkdocs_config import read_settings
from apiglot.commands.publishing.cache.generated import GeneratedFiles
from apiglot.files.ownership import is_generated_page
from apiglot.files.plan import read_tree
from apiglot.fragments.conversion.standalone import EXTENSIONS, convert_markdown
from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.mkdocs_helpers import PathSpec, get_data
from apiglot.record import Record
from apiglot.site.coverage import COVERAGE_PAGE
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import Snippet, expand_snippets, is_partial

_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")


class _PageLinks(Record, frozen=True, kw_only=True):
    targets: tuple[str, ...]
    """The addresses of a page's links and images, each once."""
    anchors: frozenset[str] = frozenset()
    """Only for a generated page. Those of other pages depend on the project's extensions, and are left to the build."""


def check_links(project: ProjectState, generated: GeneratedFiles) -> Iterator[Finding]:
    """Report broken relative links. External links are never fetched."""
    if not project.config.site:
        return
    # Uncommitted pages cannot be rendered from a broken catalog, which is reported elsewhere.
    if not project.config.commit_pages and project.languages.catalogs.errors:
        return
    converted = CachedResults(project.root, "links", _PageLinks)
    shared_settings = read_settings(project.root / "mkdocs.yml")
    for locale in project.config.locale_codes:
        settings = shared_settings | read_settings(project.root / f"mkdocs.{locale}.yml")
        files = _read_pages(project, locale, generated)
        pages = _LocalePages(locale, files, settings, converted)
        for path, links in pages.links.items():
            for link in links:
                if fault := pages.find_fault(path, link):
                    where = f"{project.config.paths.docs}/{path}"
                    line = _find_line(files[path], link)
                    yield create_finding("link-broken", where, f"{link} {fault}; correct the link", line=line)
    converted.save()


def _read_pages(project: ProjectState, locale: str, generated: GeneratedFiles) -> Mapping[str, bytes]:
    """Return a locale's files. Uncommitted pages may be missing or stale on disk, so they are rendered."""
    files = read_tree(project.root / project.config.paths.docs, locale)
    if project.config.commit_pages:
        return files
    plan = generated.plan_pages((locale,))
    kept = {path: content for path, content in files.items() if path not in plan.removed}
    return kept | {file.path: file.content for file in (*plan.added, *plan.changed)}


def _find_line(page: bytes, link: str) -> int:
    """Return the first line that has a link's target, or 0 if it comes from an included file."""
    for spelling in (f"({link})", f"({link} ", link):
        before, found, _ = page.partition(spelling.encode())
        if found:
            return before.count(b"\n") + 1
    return 0


class _LocalePages:
    """The links and anchors of one locale."""

    def __init__(
        self, locale: str, files: Mapping[str, bytes], settings: Mapping[str, Any], converted: CachedResults[_PageLinks]
    ) -> None:
        self.links: dict[str, tuple[str, ...]] = {}
        self._anchors: dict[str, frozenset[str]] = {}
        self._locale = locale
        self._files = files
        self._validation = settings.get("validation")
        self._converted = converted
        # MkDocs excludes the first two by default.
        patterns = (".*", "/templates/", settings.get("exclude_docs", ""), settings.get("draft_docs", ""))
        excluded = PathSpec().run_validation("\n".join(map(str, patterns)))
        for path in files:
            _, _, path_in_locale = path.partition("/")
            if path.endswith(".md") and not is_partial(path) and not excluded.match_file(path_in_locale):
                self._add_page(path)

    def _add_page(self, path: str) -> None:
        text, _ = get_data(self._read(path))
        text = expand_snippets(text, self._include)
        is_generated = is_generated_page(self._files[path])
        page = self._converted.recall((text, is_generated), lambda: self._convert(text, is_generated=is_generated))
        self.links[path] = page.targets
        if is_generated:
            self._anchors[path] = page.anchors

    def _convert(self, text: str, *, is_generated: bool) -> _PageLinks:
        html = convert_markdown(text) if is_generated else self._markdown.reset().convert(text)
        tree: Any = etree.HTML(f"<div>{html}</div>")
        targets = tuple(dict.fromkeys(tree.xpath("//a/@href | //img/@src", smart_strings=False)))
        if not is_generated:
            return _PageLinks(targets=targets)
        anchors = set(tree.xpath("//@id", smart_strings=False))
        for heading in tree.iter(*_HEADINGS):
            if not heading.get("id"):
                anchors.add(slugify("".join(heading.itertext()), "-"))
        return _PageLinks(targets=targets, anchors=frozenset(anchors))

    @cached_property
    def _markdown(self) -> Markdown:
        markdown = Markdown(extensions=(*EXTENSIONS, "footnotes", "md_in_html", "pymdownx.tabbed"))
        # MkDocs does not look at the links in raw HTML.
        markdown.postprocessors.deregister("raw_html")
        return markdown

    def _read(self, path: str) -> str:
        return self._files.get(path, b"").decode("utf-8-sig", errors="replace").replace("\r\n", "\n")

    def _include(self, snippet: Snippet) -> str:
        return snippet.select(self._read(snippet.path))

    def find_fault(self, path: str, link: str) -> str:
        """Return why a link is broken, or "" if it is valid or external, or if `validation` tolerates it."""
        address, _, anchor = link.partition("#")
        target = unquote(address.partition("?")[0])
        has_scheme = ":" in target.partition("/")[0]
        if target.startswith("/") or has_scheme:
            return ""
        page = posixpath.normpath(posixpath.join(posixpath.dirname(path), target)) if target else path
        is_added_by_build = page == f"{self._locale}/{COVERAGE_PAGE}"
        if page not in self._files and not is_added_by_build:
            # MkDocs has a milder rule for a target without an extension.
            _, extension = posixpath.splitext(target)
            if extension:
                is_reported = self._warns("not_found", default="warn")
            else:
                is_reported = self._warns("unrecognized_links", default="info")
            return "points to a missing page" if is_reported else ""
        lacks_anchor = anchor and page in self._anchors and not self._has_anchor(page, anchor)
        if lacks_anchor and self._warns("anchors", default="warn"):
            return "points to a missing anchor"
        return ""

    def _has_anchor(self, page: str, anchor: str) -> bool:
        """A page also forwards to the anchors of its subpages."""
        subpages = (path for path in self._anchors if path.startswith(f"{page.removesuffix('.md')}/"))
        return anchor in self._anchors[page] or any(anchor in self._anchors[path] for path in subpages)

    def _warns(self, rule: str, default: str) -> bool:
        """Return whether mkdocs.yml makes a rule a warning. MkDocs takes it in `validation` or `validation.links`."""
        match self._validation:
            case {"links": dict(levels)} if rule in levels:
                return bool(levels[rule] == "warn")
            case dict(levels):
                return bool(levels.get(rule, default) == "warn")
        return default == "warn"
