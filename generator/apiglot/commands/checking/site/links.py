"""Find the links between a project's pages that a strict build would reject.

Pages are converted as in a build, but without the project's plugins and extensions: `check` runs no code of theirs.
"""

import posixpath
from collections.abc import Container, Iterator
from functools import cached_property
from urllib.parse import unquote

from msgspec.structs import replace

from apiglot.cache import CachedResults
from apiglot.commands.checking.site.assets import check_assets
from apiglot.commands.checking.site.broken_pages import check_written_pages
from apiglot.commands.checking.site.description_links import check_description_links
from apiglot.commands.checking.site.files import CHECK, EXCLUDED, LocaleFiles, report_missing
from apiglot.commands.checking.site.includes import check_includes, check_source_partials
from apiglot.commands.checking.site.misplaced_pages import check_misplaced_pages
from apiglot.commands.checking.site.mkdocs_config import check_fallback
from apiglot.commands.checking.site.navigation import check_nav
from apiglot.commands.checking.site.page_links import LinkReader, PageLinks
from apiglot.commands.checking.site.plugins import Effect
from apiglot.commands.publishing.cache.generated import GeneratedFiles
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page
from apiglot.listing.files import find_lender, is_page
from apiglot.listing.home_page import is_starter
from apiglot.listing.settings import UNKNOWN
from apiglot.mkdocs_helpers import get_data
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import Snippet, expand_snippets, is_partial

_FIX = "correct the link"


def check_links(project: ProjectState, generated: GeneratedFiles) -> Iterator[Finding]:
    """Report broken relative links, includes and `nav` entries. External links are never fetched."""
    sites: dict[str, _LocalePages] = {}
    if project.config.site:
        # The locales share mkdocs.yml, and so its findings.
        yield from dict.fromkeys(_check_site(project, generated, sites))

    def list_anchors(path: str) -> frozenset[str] | None:
        locale, _, _ = path.partition("/")
        return sites[locale].list_written_anchors(path) if locale in sites else None

    yield from check_description_links(project, list_anchors)


def _check_site(project: ProjectState, generated: GeneratedFiles, sites: dict[str, _LocalePages]) -> list[Finding]:
    """Return the findings of all locales, and add the pages of each to `sites`."""
    # Uncommitted pages cannot be rendered from a broken catalog, which is reported elsewhere.
    has_pages = project.config.commit_pages or not project.languages.catalogs.errors
    converted = CachedResults(project.root, "links", PageLinks)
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
        findings += check_written_pages(files, project.config.source_locale)
        if files.source:  # The source language comes first.
            findings += sites[locale].check_translated_anchors(sites[project.config.source_locale])
            findings += check_source_partials(project, files)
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


def _split_link(link: str) -> tuple[str, str]:
    """Return `my fees.md` and `late` for `my%20fees.md?print#late`."""
    address, _, anchor = link.partition("#")
    return unquote(address.partition("?")[0]), anchor


def _resolve(page: str, target: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), target)) if target else page


class _LocalePages:
    """The links and anchors of one locale."""

    def __init__(self, files: LocaleFiles, converted: CachedResults[PageLinks]) -> None:
        self._links: dict[str, tuple[str, ...]] = {}
        self._anchors: dict[str, frozenset[str]] = {}
        """Those of generated pages."""
        self._written_anchors: dict[str, frozenset[str]] = {}
        """Those of the hand-written pages whose whole text is known."""
        self._reader = LinkReader()
        self._files = files
        self._converted = converted
        for path in files.pages:
            self._add_page(path)

    def _add_page(self, path: str) -> None:
        body, _ = get_data(self._files.read_text(path))
        text = expand_snippets(body, self._include)
        is_generated = is_generated_page(self._files.contents[path])
        read = self._reader.read_generated if is_generated else self._reader.read_written
        page = self._converted.recall((text, is_generated), lambda: read(text))
        self._links[path] = page.targets
        if is_generated:
            self._anchors[path] = page.anchors
        elif "8<" not in expand_snippets(body, self._include_if_known):
            self._written_anchors[path] = page.anchors

    def _include(self, snippet: Snippet) -> str:
        return snippet.select(self._files.read_text(snippet.path))

    def _include_if_known(self, snippet: Snippet) -> str | None:
        """Return None for a file outside the locale's folder, which may have anchors. A partial has none."""
        return "" if is_partial(snippet.path) else self._include(snippet) or None

    def list_written_anchors(self, path: str) -> frozenset[str] | None:
        """Return the anchors of a hand-written page, or None if a plugin, an option or an include may add others."""
        return self._written_anchors.get(path) if self._has_default_anchors else None

    @cached_property
    def _has_default_anchors(self) -> bool:
        extensions = self._files.settings.index_entries("markdown_extensions")
        toc_options = extensions.get("toc") or extensions.get("markdown.extensions.toc") or {}
        has_default_slugs = isinstance(toc_options, dict) and not {"slugify", "separator"} & toc_options.keys()
        return has_default_slugs and UNKNOWN not in extensions and not self._files.plugins.find(Effect.TEXT)

    def check_translated_anchors(self, source: _LocalePages) -> Iterator[Finding]:
        """Warn once about each linked anchor that an original has and its translation lacks.

        `## Refunds` has the anchor `#refunds`, but `## Повернення` gets another one.
        """
        files = self._files
        if files.settings.find_level("links", "anchors", default="warn") != "warn":
            return
        links = list(self._iter_anchor_links(files.listing.own))
        links += source._iter_anchor_links(files.listing.borrowed)
        reported = set()
        for linking_page, src_uri, anchor in links:
            translation, original = f"{files.locale}/{src_uri}", f"{source._files.locale}/{src_uri}"
            anchors = self.list_written_anchors(translation)
            if anchors is None or anchor in anchors or (src_uri, anchor) in reported:
                continue
            if anchor in (source.list_written_anchors(original) or ()):
                reported.add((src_uri, anchor))
                problem = f"{files.locate(linking_page)} links to #{anchor}, which only the original of this page has"
                fix = f"add `{{ #{anchor} }}` to the translated heading"
                if is_starter(src_uri, files.contents[translation], files.locale):
                    fix = f"replace this starter page with a translation, and {fix}"
                yield create_finding("page-anchor-lost", files.locate(translation), f"{problem}; {fix}")

    def _iter_anchor_links(self, src_uris: Container[str]) -> Iterator[tuple[str, str, str]]:
        """Yield the path of the page, the `src_uri` of the target and the anchor for each link of some pages."""
        for path, links in self._links.items():
            _, _, src_uri = path.partition("/")
            # description_links.py checks the links of generated pages.
            if src_uri not in src_uris or path in self._anchors:
                continue
            for link in links:
                target, anchor = _split_link(link)
                is_url = target.startswith("/") and not self._files.settings.resolves_absolute_links
                if anchor and not is_url:
                    yield path, _resolve(src_uri, target).removeprefix("/"), unquote(anchor)

    def check(self) -> Iterator[Finding]:
        """Report the broken links of all pages."""
        for path, links in self._links.items():
            for link in links:
                yield from self._check_link(path, link)

    def _check_link(self, path: str, link: str) -> Iterator[Finding]:
        """Report a link unless it is valid or external, or `validation` tolerates it."""
        target, anchor = _split_link(link)
        has_scheme = ":" in target.partition("/")[0]
        if target.startswith("//") or has_scheme:
            return
        if target.startswith("/"):
            yield from self._check_absolute_link(path, link, target)
            return
        files = self._files
        page = _resolve(path, target)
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
        # Beside a navigation plugin, that link is a released warning, which must not become an error.
        effects = Effect.TEXT | Effect.NAV_SYNTAX if "{" in target else Effect.PAGES
        plugin = files.plugins.find(effects, page.removeprefix(f"{files.locale}/"))
        fix = files.suggest_fix(page) or _FIX
        yield report_missing(where, line, f"{link} points to a missing {noun}", fix, unless=plugin)

    def _has_anchor(self, page: str, anchor: str) -> bool:
        """A page also forwards to the anchors of its subpages."""
        subpages = (path for path in self._anchors if path.startswith(f"{page.removesuffix('.md')}/"))
        return anchor in self._anchors[page] or any(anchor in self._anchors[path] for path in subpages)
