"""Add a page's translation notices, the marks on its untranslated text, and its "Translate" links.

They are added at build time because they contain percentages and PO line numbers: in the committed Markdown, one edit
of a catalog would change hundreds of pages. The Markdown marks each untranslated text with its message id instead.

For example, `<p lang="en" data-message="3f2a9c0d">` gets the class `english` and a link to its message, and loses the
id. The page gets a notice such as "This page is 80% translated."
"""

import re
from collections.abc import Iterator
from html import escape
from typing import Any

import lxml.html

from apiglot.fragments import theme_strings
from apiglot.fragments.theme_strings import Translator
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.indexes.records import MessageLink, PageCoverage
from apiglot.text.inline import parse_spans
from apiglot.text.translated.direction import is_right_to_left
from apiglot.writers.markdown import MESSAGE

_MESSAGE_ATTRIBUTE = re.compile(rf' {MESSAGE}="[0-9a-f]+"(?=[^<>]*>)')
"""The attribute in `<p data-message="3f2a9c0d">`, but not the same characters in text."""
_NESTED_BLOCKS = ("p", "ul", "ol", "dl", "div", "pre", "table", "details", "blockquote")
_HEADINGS = ("h1", "h2", "h3", "h4")
_MORE_DESCRIPTION = re.compile(
    r"\s*<(?:"
    r'p\b(?![^<>]* class="(?!english|draft))'  # A paragraph without a class, or with one of these two.
    r"|[uo]l\b"
    r"|[^<>]*(?:continued-text|highlight)"  # The collapsed rest of the text, or a code block.
    r")"
)
"""The start of an element that continues a description."""
_PROPERTIES_OR_SECTION = re.compile(r"\s*<(?:dl|h2)\b")
"""The `<dl>` of a page's properties, or the `<h2>` of a section. Either ends the description."""
_COMPLETE = 100
TRANSLATORS_GUIDE = "guides/translating.md"
"""The page of a site that a notice about unreviewed text links to."""
_WITHOUT_ENGLISH = {
    theme_strings.PAGE_UNTRANSLATED: theme_strings.PAGE_IN_ORIGINAL,
    theme_strings.PAGE_MOSTLY_ENGLISH: theme_strings.PAGE_MOSTLY_ORIGINAL,
    theme_strings.PAGE_COVERAGE: theme_strings.PAGE_COVERAGE_IN_ORIGINAL,
}
"""The notices for a page whose untranslated text is not all English."""
GUIDE_LABELS = (
    *_WITHOUT_ENGLISH,
    *_WITHOUT_ENGLISH.values(),
    theme_strings.PAGE_DRAFTS,
    theme_strings.MODEL_WRITTEN,
    theme_strings.IMPROVE,
    theme_strings.TRANSLATE_REST,
    theme_strings.TRANSLATE_PAGE,
)
"""The msgids that the notice of a guide can have."""


class Notices:
    """Writes the notices and links of one locale."""

    def __init__(self, locale: str, translate: Translator) -> None:
        self._language = language_tag(locale)
        self._translate = translate

    def annotate(
        self,
        html: str,
        coverage: PageCoverage | None,
        guide_url: str = "",
        untranslated: str = theme_strings.PAGE_UNTRANSLATED,
    ) -> str:
        """Return a page's content with its notices, marks and links, and without message ids.

        Args:
            html: The content of a page, or of an excerpt.
            coverage: None for an excerpt, and for a page with nothing to translate.
            guide_url: The address of the translator's guide, if the site has one.
            untranslated: The msgid of the notice for content without any translation, or "" for no notice.
        """
        links = coverage.links if coverage else {}
        # On a page that is mostly untranslated, one notice replaces the marks.
        needs_marks = coverage is None or (coverage.has_fallback and not coverage.is_mostly_english)
        if (links or needs_marks) and f" {MESSAGE}=" in html:
            root: Any = lxml.html.document_fromstring(f"<body>{html}").find("body")
            if needs_marks:
                _mark_source_texts(root)
            self._add_links(root, links)
            html = str(lxml.html.tostring(root, encoding="unicode")).removeprefix("<body>").removesuffix("</body>")
        if coverage is not None:
            html = self._add_notices(html, coverage, guide_url, untranslated)
        return _MESSAGE_ATTRIBUTE.sub("", html)

    def format_built_in_notice(self) -> str:
        """Return the notice for an excerpt that shows built-in translations."""
        return _format_notice([escape(self._translate(theme_strings.MODEL_WRITTEN))])

    def describe_untranslated(self, source: str, url: str = "") -> str:
        """Return the HTML of the notice of a page that is shown in the language `source`. `url` has its entries."""
        is_english = language_tag(source).partition("-")[0] == "en"
        msgid = theme_strings.PAGE_UNTRANSLATED if is_english else theme_strings.PAGE_IN_ORIGINAL
        return f"{escape(self._translate(msgid))} {self._format_link(url, theme_strings.TRANSLATE_PAGE)}".rstrip()

    def describe_written_page(self, coverage: PageCoverage) -> str:
        """Return the HTML of the notice of a hand-written page that a catalog translates, or "" if it needs none."""
        sentences = list(self._describe_coverage(coverage, theme_strings.PAGE_MOSTLY_ENGLISH))
        if coverage.built_in:
            sentences.append(escape(self._translate(theme_strings.MODEL_WRITTEN)))
        if sentences and coverage.url:
            sentences.append(self._format_link(coverage.url, _choose_link_label(coverage)))
        return " ".join(sentences)

    def add_page_notice(self, html: str, notice: str, *, in_host: bool = False) -> str:
        """Return a hand-written page's content with a notice, which is HTML, below its title."""
        direction = "rtl" if is_right_to_left(self._language) else "ltr"
        position = _find_end(html, "</h1>", 0)
        paragraph = f'<p class="notice" lang="{self._language}" dir="{direction}">{notice}</p>'
        if in_host:  # There, the styles apply only inside this class.
            paragraph = f'<div class="apiglot page-notice" data-search-exclude>{paragraph}</div>'
        return f"{html[:position]}\n{paragraph}{html[position:]}"

    def _add_notices(self, html: str, coverage: PageCoverage, guide_url: str, untranslated: str) -> str:
        top, bottom = self._compose_notices(coverage, guide_url, untranslated)
        if top:
            position = _find_notice_position(html)
            html = f"{html[:position]}\n{top}{html[position:]}"
        return f"{html}{bottom}\n" if bottom else html

    def _compose_notices(self, coverage: PageCoverage, guide_url: str, untranslated: str) -> tuple[str, str]:
        """Return the notices for the top and the bottom of a page, either of which can be empty.

        The first is about the page's own descriptions, and the second about the texts that it shares with other pages.
        """
        top = list(self._describe_coverage(coverage, untranslated))
        bottom: list[str] = []
        if coverage.built_in == "own":
            top.append(escape(self._translate(theme_strings.MODEL_WRITTEN)))
        elif coverage.built_in:
            bottom.append(escape(self._translate(theme_strings.MODEL_WRITTEN)))

        # Minor remarks and links join a notice at the top, but never start one.
        main = top or bottom  # The same list, not a copy.
        if coverage.has_draft_labels:
            main.append(escape(self._translate(theme_strings.DRAFT_LABELS)))
        # The link to the guide follows the remark about unreviewed descriptions.
        only_shared_are_unreviewed = coverage.built_in == "shared" and not coverage.draft_percent
        has_unreviewed_text = coverage.built_in or coverage.draft_percent or coverage.has_draft_labels
        if only_shared_are_unreviewed:
            bottom.append(self._format_link(guide_url, theme_strings.HOW_TO_REVIEW))
        elif has_unreviewed_text:
            main.append(self._format_link(guide_url, theme_strings.HOW_TO_REVIEW))
        if link := self._format_link(coverage.url, _choose_link_label(coverage)):
            # Two links in a row would read as one.
            follows_link = main and main[-1].endswith("</a>")
            main.append(f"· {link}" if follows_link else link)
        return _format_notice(top), _format_notice(bottom)

    def _describe_coverage(self, coverage: PageCoverage, untranslated: str) -> Iterator[str]:
        texts = [theme_strings.PAGE_DRAFTS] if coverage.draft_percent else []
        if not coverage.percent and not coverage.draft_percent:
            texts.append(untranslated)
        elif coverage.is_mostly_english:
            texts.append(theme_strings.PAGE_MOSTLY_ENGLISH)
        elif coverage.percent < _COMPLETE and not coverage.draft_percent:
            texts.append(theme_strings.PAGE_COVERAGE)
        for text in filter(None, texts):
            msgid = _WITHOUT_ENGLISH.get(text, text) if coverage.has_other_fallback else text
            yield escape(self._translate(msgid, share=coverage.percent, drafts=coverage.draft_percent))

    def _add_links(self, root: Any, links: dict[str, MessageLink]) -> None:
        shown_in_summary = set()
        for element in root.xpath(f".//*[@{MESSAGE}]"):
            message = element.get(MESSAGE)
            if message not in links:
                continue
            fold_title = next(element.iterancestors("summary"), None)
            # The same message continues inside the collapsible section, and gets its link there.
            if fold_title is not None and fold_title.xpath(f"following-sibling::*[@{MESSAGE}=$id]", id=message):
                continue
            # A description that is split into a summary and the rest shows its suggestion once.
            offer = self._format_offer(links[message], with_suggestion=message not in shown_in_summary)
            if "summary" in element.classes:
                shown_in_summary.add(message)
            if not offer:
                continue
            if fold_title is not None:
                # The title of a collapsible section is a button, so the link goes below it.
                fold_title.addnext(lxml.html.fragment_fromstring(f'<p class="notice">{offer}</p>'))
            else:
                _append_to_text(element, list(lxml.html.fragments_fromstring(offer)))

    def _format_offer(self, link: MessageLink, *, with_suggestion: bool) -> str:
        """Return the "Translate" link of a text, and optionally its fuzzy translation, which only the preview has."""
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


def _find_notice_position(html: str) -> int:
    """Return the position after the page's description, or after its title if it has no summary."""
    summary = html.find('<p class="summary')
    if summary < 0:
        return _find_end(html, "</h1>", 0)
    summary_end = _find_end(html, "</p>", summary)
    if not _MORE_DESCRIPTION.match(html, summary_end):
        return summary_end
    following = _PROPERTIES_OR_SECTION.search(html, summary_end)
    if not following:
        return summary_end
    skipped = html[summary_end : following.start()]
    # With unbalanced tags, that position is inside a container, where the notice could be collapsed.
    is_nested = any(skipped.count(f"<{tag}") != skipped.count(f"</{tag}>") for tag in ("details", "div"))
    return summary_end if is_nested else following.start()


def _find_end(html: str, end_tag: str, start: int) -> int:
    """Return the position after the next end tag, or the start of the page if there is none."""
    position = html.find(end_tag, start)
    return position + len(end_tag) if position >= 0 else 0


def _choose_link_label(coverage: PageCoverage) -> str:
    is_fully_translated = coverage.percent == _COMPLETE and not coverage.has_fallback
    if coverage.draft_percent or is_fully_translated:
        return theme_strings.IMPROVE
    return theme_strings.TRANSLATE_REST if coverage.percent else theme_strings.TRANSLATE_PAGE


def _format_notice(parts: list[str]) -> str:
    text = " ".join(filter(None, parts))
    return f'<p class="notice">{text}</p>' if text else ""


def _mark_source_texts(root: Any) -> None:
    """Give a class to the first untranslated text of each field, parameter or introduction of a section."""
    marked = set()
    section = root
    # A link with an untranslated label has `lang` too, but the text around it may be translated.
    # On a home page, a notice and the owner's borrowed text have `dir` as well, and need no mark.
    for element in root.xpath(".//*[@lang][not(self::a or @dir)] | .//h1 | .//h2 | .//h3 | .//h4"):
        starts_section = element.get("lang") is None  # Only a heading is selected without `lang`.
        if starts_section:
            section = element
            continue
        owner = _find_owner(element, section)
        if owner not in marked and element.tag not in _HEADINGS:
            marked.add(owner)
            element.classes.add("english")


def _find_owner(text: Any, section: Any) -> Any:
    """Return the definition, table row or collapsible section that a text is part of, or else `section`."""
    # The descriptions of enum values are definitions inside that of their field, so the outermost one counts.
    if definitions := list(text.iterancestors("dd")):
        return definitions[-1]
    if text.tag == "dd":
        return text
    return next(text.iterancestors("tr", "details"), section)


def _append_to_text(element: Any, additions: list[Any]) -> None:
    """Insert elements after an element's own text, before any block that is nested in it."""
    position = next((number for number, child in enumerate(element) if child.tag in _NESTED_BLOCKS), len(element))
    if position:
        # In lxml, the text after a child is that child's `tail`.
        previous = element[position - 1]
        previous.tail = (previous.tail or "").rstrip() + " "
    else:
        element.text = (element.text or "").rstrip() + " "
    element[position:position] = additions


def mark_untranslated(html: str, coverage: PageCoverage | None) -> str:
    """Give a page that is mostly untranslated the class that hides the marks in its field tree."""
    if coverage is None or not coverage.is_mostly_english:
        return html
    return html.replace('<article class="', '<article class="untranslated ', 1)
