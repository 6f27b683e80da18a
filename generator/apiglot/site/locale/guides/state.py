"""What the later steps of a build know about a page that translator.py has translated."""

from mkdocs.structure.pages import Page

from apiglot.record import Record

TRANSLATION = "apiglot_translation"
"""The key of a `GuideState` in `page.meta`, which makes it part of the digest that decides a page's reuse."""
ENTRIES_URL = "apiglot_entries_url"
"""Likewise, the key of the URL of a page's entries, if none of them is translated."""


class GuideState(Record, frozen=True, kw_only=True):
    """The state of a borrowed page that has at least one translated text."""

    notice: str
    """HTML; empty if all of the page is translated and reviewed."""
    is_mostly_untranslated: bool
    has_title: bool
    """Whether the title that the page gives itself is translated."""
    anchors: tuple[str, ...]
    """Those of all headings."""
    translated_anchors: tuple[str, ...]


def get_translation(page: Page) -> GuideState | None:
    """Return the state of a page that a catalog translates, or None for any other page."""
    translation = page.meta.get(TRANSLATION)
    return translation if isinstance(translation, GuideState) else None


def select_shared_meta(page: Page) -> dict[str, object]:
    """Return the front matter that other pages may show. A new description or notice changes only the page itself."""
    shared = {**page.meta, "description": None, ENTRIES_URL: None}
    if translation := get_translation(page):
        shared[TRANSLATION] = translation.has_title  # The sidebar marks an untranslated title.
    return shared
