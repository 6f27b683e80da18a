"""Find the links between a project's pages that a strict build would reject.

Pages are converted as in a build, but without the project's plugins and extensions: `check` runs no code of theirs.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from functools import cache, cached_property
from typing import Any
from urllib.parse import unquote

from lxml import etree
from markdown import Markdown
from markdown.extensions.toc import slugify
from msgspec.structs import replace

from apiglot.commands.checking.cached_results import CachedResults
from apiglot.commands.checking.site.assets import check_assets
from apiglot.commands.checking.site.description_links import check_description_links
from apiglot.commands.checking.site.files import CHECK, EXCLUDED, LocaleFiles, report_missing
from apiglot.commands.checking.site.includes import check_includes
from apiglot.commands.checking.site.misplaced_pages import check_misplaced_pages
from apiglot.commands.checking.site.mkdocs_config import check_fallback
from apiglot.commands.checking.site.navigation import check_nav
from apiglot.commands.checking.site.plugins import Reach
from apiglot.commands.publishing.cache.generated import GeneratedFiles
from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page
from apiglot.fragments.conversion.standalone import EXTENSIONS, convert_markdown
from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.listing.files import find_lender, is_page
from apiglot.mkdocs_helpers import get_data
from apiglot.record import Record
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import Snippet, expand_snippets

_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
_WRITTEN_EXTENSIONS = (*EXTENSIONS, "footnotes", "md_in_html", "pymdownx.tabbed")
_FIX = "correct the link"


class _PageLinks(Record, frozen=True, kw_only=True):
    targets: tuple[str, ...]
    """The addresses of a page's links and images, each once."""
    anchors: frozenset[str] = frozenset()
    """Only for a generated page. Those of other pages depend on the project's extensions, and are left to the build."""


def check_links(project: ProjectState, generated: GeneratedFiles) -> Iterator[Finding]:
    """Report broken relative links, includes and `nav` entries. External links are never fetched."""
    sites: dict[str, _LocalePages] = {}
    if project.config.site:
        # The locales share mkdocs.yml, and so its findings.
        yield from dict.fromkeys(_check_site(project, generated, sites))

    @cache
    def list_anchors(path: str) -> frozenset[str] | None:
        locale, _, _ = path.partition("/")
        return sites[locale].list_written_anchors(path) if locale in sites else None

    yield from check_description_links(project, list_anchors)


def _check_site(project: ProjectState, generated: GeneratedFiles, sites: dict[str, _LocalePages]) -> list[Finding]:
    """Return the findings of all locales, and add the pages of each to `sites`."""
    # Uncommitted pages cannot be rendered from a broken catalog, which is reported elsewhere.
    has_pages = project.config.commit_pages or not project.languages.catalogs.errors
    converted = CachedResults(project.root, "links", _PageLinks)
    findings: list[Finding] = []
    folders = {}
    for locale in project.config.locale_codes:
        try:
            folders[locale] = read_folder(project.root, project.config, locale)
        except ConfigError as error:
            findings.append(_report_invalid_config(error))
    locales = {}
    for locale in folders if has_pages else ():
        # Without the settings of the language that it borrows from, nothing is known to be missing.
        if (find_lender(project.config, locale) or locale) not in folders:
            continue
        files = locales[locale] = LocaleFiles(project, generated, locale, folders)
        sites[locale] = _LocalePages(files, converted)
        findings += check_fallback(project, files)
        findings += sites[locale].check()
        findings += check_includes(project, files)
        findings += check_nav(project, files)
        findings += check_assets(project, files)
    findings += check_misplaced_pages(project, locales)
    converted.save()
    return findings


def _report_invalid_config(error: ConfigError) -> Finding:
    file, _, line = error.where.rpartition(":")
    if line.isdecimal():
        return create_finding("mkdocs-config-invalid", file, error.message, line=int(line))
    return create_finding("mkdocs-config-invalid", error.where, error.message)


def _find_line(page: bytes, link: str) -> int:
    """Return the first line that has a link's target, or 0 if it comes from an included file."""
    for spelling in (f"({link})", f"({link} ", link):
        before, found, _ = page.partition(spelling.encode())
        if found:
            return before.count(b"\n") + 1
    return 0


class _LocalePages:
    """The links and anchors of one locale."""

    def __init__(self, files: LocaleFiles, converted: CachedResults[_PageLinks]) -> None:
        self._links: dict[str, tuple[str, ...]] = {}
        self._anchors: dict[str, frozenset[str]] = {}
        self._files = files
        self._converted = converted
        for path in files.pages:
            self._add_page(path)

    def _add_page(self, path: str) -> None:
        text, _ = get_data(self._files.read_text(path))
        text = expand_snippets(text, self._include)
        is_generated = is_generated_page(self._files.contents[path])
        page = self._converted.recall((text, is_generated), lambda: self._convert(text, is_generated=is_generated))
        self._links[path] = page.targets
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
        markdown = Markdown(extensions=_WRITTEN_EXTENSIONS)
        # MkDocs does not look at the links in raw HTML.
        markdown.postprocessors.deregister("raw_html")
        return markdown

    def _include(self, snippet: Snippet) -> str:
        return snippet.select(self._files.read_text(snippet.path))

    def list_written_anchors(self, path: str) -> frozenset[str] | None:
        """Return the anchors of a hand-written page, or None if a plugin, an option or an include may add others."""
        toc_options = self._files.settings.index_entries("markdown_extensions").get("toc") or {}
        has_default_slugs = isinstance(toc_options, dict) and not {"slugify", "separator"} & toc_options.keys()
        text, _ = get_data(self._files.read_text(path))
        text = expand_snippets(text, lambda snippet: self._include(snippet) or None)
        if self._files.plugins.find(Reach.TEXT) or not has_default_slugs or "8<" in text:
            return None
        html = Markdown(extensions=(*_WRITTEN_EXTENSIONS, "toc")).convert(text)
        tree: Any = etree.HTML(f"<div>{html}</div>")
        return frozenset(tree.xpath("//@id | //a/@name", smart_strings=False))

    def check(self) -> Iterator[Finding]:
        """Report the broken links of all pages."""
        for path, links in self._links.items():
            for link in links:
                yield from self._check_link(path, link)

    def _check_link(self, path: str, link: str) -> Iterator[Finding]:
        """Report a link unless it is valid or external, or `validation` tolerates it."""
        address, _, anchor = link.partition("#")
        target = unquote(address.partition("?")[0])
        has_scheme = ":" in target.partition("/")[0]
        if target.startswith("//") or has_scheme:
            return
        if target.startswith("/"):
            yield from self._check_absolute_link(path, link, target)
            return
        files = self._files
        page = posixpath.normpath(posixpath.join(posixpath.dirname(path), target)) if target else path
        if not files.has_file(page):
            yield from self._report_missing(path, link, target, page)
            return
        lacks_anchor = anchor and page in self._anchors and not self._has_anchor(page, anchor)
        if lacks_anchor and files.settings.find_level("links", "anchors", default="warn") == "warn":
            line = _find_line(files.contents[path], link)
            yield create_finding(CHECK, files.locate(path), f"{link} points to a missing anchor; {_FIX}", line=line)

    def _check_absolute_link(self, path: str, link: str, target: str) -> Iterator[Finding]:
        """Warn about a missing `/assets/a.png` if MkDocs looks for it in the locale's folder. Otherwise it is a URL."""
        files = self._files
        page = files.locale + posixpath.normpath(target)
        if files.settings.resolves_absolute_links and not files.has_file(page):
            for finding in self._report_missing(path, link, target, page):
                # MkDocs leaves such a link as it is, and the server may have the file outside the site.
                yield replace(finding, severity="warning")

    def _report_missing(self, path: str, link: str, target: str, page: str) -> Iterator[Finding]:
        """Report a link whose `target`, which is the file `page`, is not published."""
        files = self._files
        # MkDocs has a milder rule for a target without an extension.
        _, extension = posixpath.splitext(target)
        rule, default = ("not_found", "warn") if extension else ("unrecognized_links", "info")
        if files.settings.find_level("links", rule, default) != "warn":
            return
        where, line = files.locate(path), _find_line(files.contents[path], link)
        noun = "file" if extension and not is_page(target) else "page"
        if files.is_excluded(page):
            advice = f"{link} points to a {noun} that is not published; remove the link, or publish the {noun}"
            yield create_finding(EXCLUDED, where, advice, line=line)
            return
        # Few plugins add pages, so an unknown one excuses no link. A macro can fill in `{{ url }}/a.md`.
        reach = Reach.TEXT if "{" in target else Reach.PAGES
        plugin = files.plugins.find(reach, page.removeprefix(f"{files.locale}/"))
        fix = files.suggest_fallback(page) or _FIX
        yield report_missing(where, line, f"{link} points to a missing {noun}", fix, unless=plugin)

    def _has_anchor(self, page: str, anchor: str) -> bool:
        """A page also forwards to the anchors of its subpages."""
        subpages = (path for path in self._anchors if path.startswith(f"{page.removesuffix('.md')}/"))
        return anchor in self._anchors[page] or any(anchor in self._anchors[path] for path in subpages)
