"""What the later steps of a build know about a page that catalog_pages.py has translated, and the marks in its text."""

import re

from mkdocs.structure.pages import Page

from apiglot.record import Record

TRANSLATION = "apiglot_translation"
"""The key of a `PageTranslation` in `page.meta`, which makes it part of the digest that decides a page's reuse."""


class PageTranslation(Record, frozen=True, kw_only=True):
    """The state of a borrowed page that has at least one translated text."""

    notice: str
    """HTML; empty if all of the page is translated and reviewed."""
    is_mostly_untranslated: bool
    has_title: bool
    """Whether the title that the page gives itself is translated."""
    anchors: tuple[str, ...]
    """Those of all headings."""
    translated_anchors: tuple[str, ...]


def get_translation(page: Page) -> PageTranslation | None:
    """Return the state of a page that a catalog translates, or None for any other page."""
    translation = page.meta.get(TRANSLATION)
    return translation if isinstance(translation, PageTranslation) else None


def select_shared_meta(page: Page) -> dict[str, object]:
    """Return the front matter that other pages may show. A new description or notice changes only the page itself."""
    shared = {**page.meta, "description": None}
    if translation := get_translation(page):
        shared[TRANSLATION] = translation.has_title  # The sidebar marks an untranslated title.
    return shared


def mark_language(text: str, language: str, direction: str, *, has_badge: bool) -> str:
    """Return the Markdown of an untranslated block with its language. content.css shows the badge."""
    badge = ' class="english"' if has_badge else ""
    return f'<span lang="{language}" dir="{direction}"{badge}>{text}</span>'


def mark_draft(text: str, label: str) -> str:
    """Return the Markdown of a draft with its badge. `label` is HTML."""
    return f'{text} <em class="draft">{label}</em>'


def remove_marks(markdown: str) -> str:
    """Return a translated page for its Markdown copy: without marks of language, and with drafts labelled as text."""
    # The text of a block is on one line, and can have spans of its own.
    span = r"<span\b[^<>]*>(?:(?!</?span\b).)*</span>"
    mark = rf'<span lang="[\w-]+" dir="(?:ltr|rtl)"(?: class="english")?>((?:`[^`\n]*`|{span}|.)*?)</span>'
    return re.sub(r'<em class="draft">([^<>]*)</em>', r"*(\1)*", re.sub(mark, r"\1", markdown))
