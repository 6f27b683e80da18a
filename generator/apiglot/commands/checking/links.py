"""Find broken links between the Markdown pages of a project."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import count

from apiglot.commands.publishing.cache.generated import GeneratedFiles
from apiglot.files.ownership import is_generated_page
from apiglot.files.plan import read_tree
from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.workspace.state import ProjectState

_LINK = re.compile(r"\](?<!\\\])\((?!<)([^()\s]+)\)")
_ANCHOR = re.compile(r"\{(?:[^{}]*\s)?#([^\s}]+)[^{}]*\}")
_HTML_ANCHOR = re.compile(r'^(?:- )?<a id="([^"]+)"', re.MULTILINE)
"""An anchor of a forwarding page."""
_EXTERNAL = re.compile(r"[a-z][a-z0-9+.-]*:", re.IGNORECASE)
_EXTENSIONS = (
    "admonition",
    "attr_list",
    "def_list",
    "md_in_html",
    "tables",
    "pymdownx.details",
    "pymdownx.superfences",
)
"""The Markdown extensions that affect which text is code."""


def check_links(project: ProjectState, generated: GeneratedFiles) -> Iterator[Finding]:
    """Report broken relative links. External links are never fetched."""
    # Uncommitted pages cannot be rendered from a broken catalog, which is reported elsewhere.
    if not project.config.site or (not project.config.commit_pages and project.languages.catalogs.errors):
        return
    docs = project.config.paths.docs
    for locale in project.config.locale_codes:
        pages = _LocalePages(_read_pages(project, locale, generated))
        for path, text in pages.texts.items():
            # Few pages have a link that fails even in their code: only those are converted.
            if any(pages.fault(path, link) for link in set(_LINK.findall(text))):
                yield from _report_broken_links(path, text, pages, docs)


def _read_pages(project: ProjectState, locale: str, generated: GeneratedFiles) -> Mapping[str, bytes]:
    """Return a locale's files. Uncommitted pages may be missing or stale on disk, so they are rendered."""
    files = read_tree(project.root / project.config.paths.docs, locale)
    if project.config.commit_pages:
        return files
    plan = generated.plan_pages((locale,))
    kept = {path: content for path, content in files.items() if path not in plan.removed}
    return kept | {file.path: file.content for file in (*plan.added, *plan.changed)}


class _LocalePages:
    """The files and anchors of one locale."""

    def __init__(self, files: Mapping[str, bytes]) -> None:
        self._files = files
        self.texts = {path: data.decode(errors="replace") for path, data in files.items() if path.endswith(".md")}
        self._anchors: dict[str, set[str]] = {}

    def fault(self, path: str, link: str) -> str:
        """Return why a link is broken, or an empty string if it is valid or external."""
        target, _, anchor = link.partition("#")
        if _EXTERNAL.match(target) or target.startswith("/"):
            return ""
        page = posixpath.normpath(posixpath.join(posixpath.dirname(path), target)) if target else path
        if page not in self._files and f"{page}.md" not in self._files:
            return "points to a missing page"
        if anchor and page in self.texts and not self._has(page, anchor):
            return "points to a missing anchor"
        return ""

    def _has(self, page: str, anchor: str) -> bool:
        """Return whether a page has an anchor. Anchors of users' pages are left to MkDocs."""
        if page not in self._anchors:
            text = self.texts[page]
            self._anchors[page] = {*_ANCHOR.findall(text), *(_HTML_ANCHOR.findall(text) if "<a id" in text else ())}
        return anchor in self._anchors[page] or b"generated_by: apiglot" not in self._files[page]


def _report_broken_links(path: str, text: str, pages: _LocalePages, docs: str) -> Iterator[Finding]:
    """Report the broken links of a page, skipping code that only looks like a link."""
    # Loaded where a link is in doubt: most runs of `check` need no Markdown.
    from lxml.html import fragment_fromstring  # noqa: PLC0415
    from markdown import Markdown  # noqa: PLC0415

    md = Markdown(extensions=_EXTENSIONS)
    numbers = count()
    numbered = _LINK.sub(lambda _: f"](link-{next(numbers)})", text)
    lines, is_generated = numbered.split("\n"), is_generated_page(text.encode())
    converted = cache(lambda source: md.reset().convert(source))
    for number, match in enumerate(_LINK.finditer(text)):
        if fault := pages.fault(path, match[1]):
            line = text.count("\n", 0, match.start()) + 1
            # Code spans in generated pages never cross lines, so converting one line shows that a pattern such as
            # `[a-z]([a-z]*)` is code. Converting the whole page of a large kind would take seconds.
            alone = fragment_fromstring(converted(lines[line - 1].strip()) if is_generated else "", create_parent="div")
            spans = (code.text or "" for code in alone.iter("code"))
            if f"](link-{number})" not in "".join(spans) and f'href="link-{number}"' in converted(numbered):
                yield create_finding(
                    "link-broken", f"{docs}/{path}", f"{match[1]} {fault}; correct the link", line=line
                )
