"""Show an untranslated page under the reader's language: its partials, its canonical URL and its `lang`."""

import re
from collections.abc import Container, Iterable
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import lxml.html
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import AnchorLink

from apiglot.fragments.notices import Notices
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.listing.home_page import HOME_PAGES
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.site.locale.adapters.blog_pages import BlogPages
from apiglot.site.locale.adapters.private_api import wrap_sidebar_title
from apiglot.site.locale.folders import BorrowedFile, SiteFolders
from apiglot.site.locale.guides.state import ENTRIES_URL, GuideState, get_translation
from apiglot.site.locale.home import GENERATED_PART, OVERVIEW_END, OVERVIEW_START
from apiglot.text.translated.direction import is_right_to_left
from apiglot.writers.pages.snippets import PARTIALS, Snippet, expand_snippets

_TRANSLATION = "data-original"
"""The attribute that marks each translated text of a partial."""
_BLOCK_MARKER = re.compile(r"^[ \t]*-+8<-+$", re.MULTILINE)
"""`--8<--` alone, which starts a block with one file name on each line."""
_CONTAINERS = ("div", "section", "details", "blockquote", "ul", "ol", "table")
_OPENING_TITLE = re.compile(r"\s*<h1\b(?P<rest>.*?</h1>)", re.DOTALL)
"""`<h1 id="library">Library</h1>`"""


def is_borrowed(page: Page) -> bool:
    """Return whether a page comes from the folder of the source language."""
    return isinstance(page.file, BorrowedFile)


class BorrowedPages:
    """Finishes the borrowed pages of one build."""

    def __init__(self, folders: SiteFolders, config: MkDocsConfig, notices: Notices) -> None:
        self._folders = folders
        self._config = config
        self._notices = notices
        self._source = folders.lender
        self._locale = folders.locale
        self._with_source_title: set[str] = set()
        """The `src_uri` of each page whose title `mark_sidebar_titles` has marked."""

    def set_canonical_url(self, page: Page, blog: BlogPages) -> None:
        """Name the source page as the one to index. A home page stays indexed, as its generated part is translated."""
        if page.file.src_uri in HOME_PAGES:
            return
        if (translated := get_translation(page)) and not translated.is_mostly_untranslated:
            return
        url = str(page.meta.get("canonical") or blog.find_url(self._source, page) or page.url).removeprefix("./")
        if url.startswith(("https://", "http://", "/")):
            return  # The author's absolute URL holds for every language.
        # The key keeps the page out of sitemaps and hreflang. Without a value, the theme prints `canonical_url`.
        page.meta["canonical"] = ""
        own_site = self._config.site_url or ""
        if own_site.endswith(f"/{self._locale}/"):
            page.canonical_url = urljoin(own_site, f"../{self._source}/{url}")
        elif source_site := self._folders.settings(self._source).values.get("site_url"):
            page.canonical_url = f"{str(source_site).rstrip('/')}/{url}"
        else:
            page.canonical_url = get_relative_url(f"{self._source}/{url}", f"{self._locale}/{page.url}")

    def include_own_partials(self, markdown: str, including: tuple[str, ...] = ()) -> str:
        """Return Markdown that includes the reader's partials. A build of one language generates no others.

        An included file that names a partial is pasted in, since the file itself must not change. `including` has
        the files that led to this text.
        """
        if "8<-" not in markdown:
            return markdown

        def paste(snippet: Snippet) -> str | None:
            text = "" if snippet.path in including else self._read_snippet(snippet)
            changed = self.include_own_partials(text, (*including, snippet.path))
            return changed if changed != text else None

        def redirect(include: re.Match[str]) -> str:
            is_there = (self._folders.docs / self._locale / include["partial"]).is_file()
            return f"{include['start']}{self._locale}/{include['partial']}" if is_there else include[0]

        marker = r"""(?:-+8<-+[ \t]+["'])""" + ("?" if _BLOCK_MARKER.search(markdown) else "")
        # `--8<-- "en/_partials/limit.md"`, also with `docs/` before the locale.
        include = rf"(?m)^(?P<start>[ \t]*{marker}(?:[\w.-]+/)*){self._source}/(?P<partial>{PARTIALS}/\S+\.md)"
        return expand_snippets(re.sub(include, redirect, markdown), paste)

    def _read_snippet(self, snippet: Snippet) -> str:
        """Return the text of an include, or "" if it is better left to the extension."""
        path = Path(snippet.path)
        if path.is_absolute() or ".." in path.parts:
            return ""
        for folder in self._config.mdx_configs["pymdownx.snippets"]["base_path"]:
            if (file := Path(folder, path)).is_file():
                with suppress(OSError, UnicodeError):
                    return snippet.select(file.read_text(encoding="utf-8"))
                break
        return ""

    def mark_sidebar_titles(self, pages: Iterable[Page]) -> None:
        """Give a language to the titles that the sidebar takes from these pages."""
        for page in pages:
            translated = get_translation(page)
            if page.is_homepage or (translated and translated.has_title):
                continue  # Its entry has a translated label.
            self._with_source_title.add(page.file.src_uri)
            wrap_sidebar_title(page, self._wrap_title)
            if page.is_index and page.parent and page.parent.title == page.title:
                wrap_sidebar_title(page.parent, self._wrap_title)

    def mark_content(self, page: Page) -> None:
        """Give a page's content and table of contents their language, and add the notice."""
        if translated := get_translation(page):
            self._mark_translated(page, translated)
            return
        before, generated, after = _split_at_generated_part(page)
        if "<h1" not in (page.content or ""):  # The theme would add the title outside the content.
            before = f"<h1>{page.title}</h1>\n{before}"
        if not page.meta.get("groups"):
            page.content = self._mark_text(self._add_notice(before, page))
        elif _has_open_container(before):  # Such as a tab around `<!-- kinds -->`, which cannot be cut in two.
            page.content = self._mark_text(
                self._add_notice(before + wrap_in_language(generated, self._locale) + after, page)
            )
        elif before.strip():
            page.content = self._mark_opening(before, page) + generated + self._mark_text(after)
        else:
            page.content = generated + self._mark_opening(after, page)
        self._mark_contents(page.toc, generated)

    def _mark_translated(self, page: Page, translated: GuideState) -> None:
        """Finish a page that a catalog translates. Its untranslated blocks have their marks already."""
        _, generated, _ = _split_at_generated_part(page)
        html = page.content or ""
        if "<h1" not in html:  # The theme would add the title above the notice.
            is_marked = page.file.src_uri in self._with_source_title
            html = f"<h1>{self._wrap_title(str(page.title)) if is_marked else page.title}</h1>\n{html}"
        page.content = self._notices.add_page_notice(html, translated.notice) if translated.notice else html
        self._mark_contents(page.toc, generated, translated.translated_anchors)

    def _mark_opening(self, html: str, page: Page) -> str:
        """Mark the first text of a page that has a generated part. Translated links to downloads follow its title."""
        if title := _OPENING_TITLE.match(html):
            heading = f"<h1 {_format_language(self._source)}{title['rest']}"
            return self._add_notice(heading, page) + self._mark_text(html[title.end() :])
        return self._mark_text(self._add_notice(html, page))

    def _add_notice(self, html: str, page: Page) -> str:
        notice = self._notices.describe_untranslated(self._source, str(page.meta.get(ENTRIES_URL, "")))
        return self._notices.add_page_notice(html, notice)

    def _mark_text(self, html: str) -> str:
        is_opposite = is_right_to_left(self._source) != is_right_to_left(self._locale)
        return (
            wrap_in_language(self._mark_partials(html), self._source, is_opposite=is_opposite) if html.strip() else ""
        )

    def _mark_contents(self, entries: Iterable[AnchorLink], generated: str, translated: Container[str] = ()) -> None:
        for entry in entries:
            if entry.id not in translated and f' id="{entry.id}"' not in generated:
                entry.title = self._wrap_title(entry.title)
            self._mark_contents(entry.children, generated, translated)

    def _wrap_title(self, title: str) -> str:
        return f'<span lang="{language_tag(self._source)}">{title}</span>'

    def _mark_partials(self, html: str) -> str:
        """Give the reader's language to each translated partial, which is a definition or part of a table cell."""
        if f" {_TRANSLATION}=" not in html:
            return html
        root: Any = lxml.html.document_fromstring(f"<body>{html}").find("body")
        for mark in root.xpath(f".//*[@{_TRANSLATION}]"):
            # An empty span marks the text before it.
            text = mark.getparent() if mark.tag == "span" and not mark.text else mark
            partial = text if text.tag == "dd" else next(text.iterancestors("dd"), text)
            # A definition whose first paragraph is untranslated has the language of that paragraph.
            element = text if partial.get("lang") == language_tag(self._source) else partial
            element.set("lang", language_tag(self._locale))
            element.set("dir", "rtl" if is_right_to_left(self._locale) else "ltr")
        return str(lxml.html.tostring(root, encoding="unicode")).removeprefix("<body>").removesuffix("</body>")


def _split_at_generated_part(page: Page) -> tuple[str, str, str]:
    """Split the HTML in three. The middle is the part that `groups: true` adds in the reader's language."""
    html = page.content or ""
    if not page.meta.get("groups"):
        return html, "", ""
    before, _, after = html.partition(GENERATED_PART)
    before, _, overview = before.partition(OVERVIEW_START)
    overview, _, footnotes = overview.partition(OVERVIEW_END)
    # Without the comment, the theme adds the kinds after the content.
    kinds = GENERATED_PART if GENERATED_PART in html else ""
    return before, f"{overview}\n{kinds}", footnotes + after


def _has_open_container(html: str) -> bool:
    return any(html.count(f"<{tag}") > html.count(f"</{tag}>") for tag in _CONTAINERS)


def wrap_in_language(html: str, locale: str, *, is_opposite: bool = False) -> str:
    """Give HTML a language. If it runs in the direction opposite to the page's, reference.css mirrors its layout."""
    classes = ' class="opposite"' if is_opposite else ""
    return f"<div {_format_language(locale)}{classes}>\n{html}\n</div>"


def _format_language(locale: str) -> str:
    return f'lang="{language_tag(locale)}" dir="{"rtl" if is_right_to_left(locale) else "ltr"}"'
