"""Add a page's coverage notice and its "Translate" links.

They are added at build time because they contain percentages and PO line numbers: in the committed Markdown, one edit
of a catalog would change hundreds of pages. The Markdown marks each untranslated text with its message id instead.
"""

from __future__ import annotations

import re
from html import escape
from typing import Any

import lxml.html

from apiglot.fragments import theme_strings
from apiglot.fragments.theme_strings import Translator, language_tag
from apiglot.indexes.records import MessageLink, PageCoverage
from apiglot.text.inline import parse_spans
from apiglot.writers.markdown import MESSAGE

_MESSAGE_ATTRIBUTE = re.compile(rf' {MESSAGE}="[0-9a-f]+"(?=[^<>]*>)')
_NESTED_BLOCKS = ("p", "ul", "ol", "dl", "div", "pre", "table", "details", "blockquote")
_COMPLETE = 100


class Notices:
    """Writes the notices and links of one locale."""

    def __init__(self, locale: str, translate: Translator) -> None:
        self._language = language_tag(locale)
        self._translate = translate

    def annotate(self, html: str, coverage: PageCoverage | None) -> str:
        """Return a page's content with its notice and links, and without message ids."""
        if coverage is not None:
            html = self._add_notice(self._add_links(html, coverage.links) if coverage.links else html, coverage)
        return _MESSAGE_ATTRIBUTE.sub("", html)

    def _add_notice(self, html: str, coverage: PageCoverage) -> str:
        if coverage.percent == _COMPLETE:
            label = theme_strings.TRANSLATE_REST if coverage.has_fallback else theme_strings.IMPROVE
            link = self._format_link(coverage.url, label)
            return f'{html}<p class="notice">{link}</p>\n' if link else html
        if coverage.draft_percent:
            text, label = theme_strings.PAGE_DRAFTS, theme_strings.IMPROVE
        elif coverage.percent:
            text, label = theme_strings.PAGE_COVERAGE, theme_strings.TRANSLATE_REST
        else:
            text, label = theme_strings.PAGE_UNTRANSLATED, theme_strings.TRANSLATE_PAGE
        sentence = escape(self._translate(text, share=coverage.percent, drafts=coverage.draft_percent))
        notice = f"{sentence} {self._format_link(coverage.url, label)}".rstrip()
        summary = html.find('<p class="summary')
        start, end_tag = (summary, "</p>") if summary >= 0 else (0, "</h1>")
        position = found + len(end_tag) if (found := html.find(end_tag, start)) >= 0 else 0
        return f'{html[:position]}\n<p class="notice">{notice}</p>{html[position:]}'

    def _add_links(self, html: str, links: dict[str, MessageLink]) -> str:
        root: Any = lxml.html.document_fromstring(f"<body>{html}").find("body")
        seen = set()
        for element in root.xpath(f".//*[@{MESSAGE}]"):
            message = element.get(MESSAGE)
            if message not in links:
                continue
            summary = next(element.iterancestors("summary"), None)
            if summary is not None and summary.xpath(f"following-sibling::*[@{MESSAGE}=$id]", id=message):
                continue
            # A description that is split into a summary and the rest shows its suggestion once.
            offer = self._format_offer(links[message], with_suggestion=message not in seen)
            if "summary" in element.classes:
                seen.add(message)
            if summary is not None and offer:
                # The title of a collapsible section is a button, so the link goes below it.
                summary.addnext(lxml.html.fragment_fromstring(f'<p class="notice">{offer}</p>'))
            elif offer:
                _append_to_text(element, list(lxml.html.fragments_fromstring(offer)))
        return str(lxml.html.tostring(root, encoding="unicode")).removeprefix("<body>").removesuffix("</body>")

    def _format_offer(self, link: MessageLink, *, with_suggestion: bool) -> str:
        lang = f' lang="{escape(self._language)}"'
        html = self._format_link(link.url, theme_strings.TRANSLATE_THIS, lang)
        if not link.suggestion or not with_suggestion:
            return html
        suggestion = "".join(
            f"<code>{escape(span.text)}</code>" if span.kind == "code" else escape(span.text)
            for span in parse_spans(link.suggestion)
        )
        label = escape(self._translate(theme_strings.NEEDS_REVIEW))
        return f'{html}<span class="proposal"{lang}><b>{label}</b> {suggestion}</span>'

    def _format_link(self, url: str, msgid: str, attributes: str = "") -> str:
        return f'<a{attributes} href="{escape(url)}">{escape(self._translate(msgid))}</a>' if url else ""


def _append_to_text(element: Any, additions: list[Any]) -> None:
    """Insert elements after an element's own text, before any block that is nested in it."""
    position = next((number for number, child in enumerate(element) if child.tag in _NESTED_BLOCKS), len(element))
    if position:
        element[position - 1].tail = f"{(element[position - 1].tail or '').rstrip()} "
    else:
        element.text = f"{(element.text or '').rstrip()} "
    element[position:position] = additions


def mark_untranslated(html: str, coverage: PageCoverage | None) -> str:
    """Give a wholly untranslated page the class that hides the label on each English paragraph."""
    if coverage is None or coverage.percent or coverage.draft_percent:
        return html
    return html.replace('<article class="', '<article class="untranslated ', 1)
