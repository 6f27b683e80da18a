"""Map texts and partials to the pages that use them, and find the pages that can differ between two Documents.

Nothing here renders a page. The map comes from translating each page once while recording the lookups, so it needs no
knowledge of the nodes.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import Document
from apiglot.document.nodes import Entry, Outline
from apiglot.document.traversal import BLOCK_TYPES, attributes_with_text
from apiglot.i18n.po.entries import MessageKey
from apiglot.i18n.translations import Localized, Translations
from apiglot.record import Record


class Usage(Record, frozen=True, kw_only=True):
    """The pages of an outline, as `src_uri`, by what they show. It is the same in every locale."""

    texts: Mapping[MessageKey, frozenset[str]]
    """By context and source text, including the texts of a page's partials."""
    partials: Mapping[str, frozenset[str]]
    """By the name of the partial."""


class _LookupRecorder(Translations):
    """Translates nothing, and remembers what it was asked for."""

    def __init__(self) -> None:
        super().__init__(locale="")
        self.keys: set[MessageKey] = set()

    def lookup(self, text: str, context: str = "") -> Localized:
        self.keys.add((context, text))
        return Localized(text=text, language="", state="translated", key=(context, text), source=text)


def map_usage(outline: Outline) -> Usage:
    """Return the pages that use each text and each partial."""
    texts: defaultdict[MessageKey, set[str]] = defaultdict(set)
    partials: defaultdict[str, set[str]] = defaultdict(set)
    for page in outline.pages:
        for key in _record_lookups(outline, page):
            texts[key].add(page.src_uri)
        for name in iter_partial_names(page):
            partials[name].add(page.src_uri)
    for partial in outline.partials:
        for key in _record_lookups(outline, partial):
            texts[key] |= partials[partial.name]
    return Usage(
        texts={key: frozenset(pages) for key, pages in texts.items()},
        partials={name: frozenset(pages) for name, pages in partials.items()},
    )


def find_affected_pages(before: Document, after: Document, usage: Usage) -> set[str]:
    """Return the pages of `after` whose nodes or partials can differ from those of `before`.

    Templates and UI strings are not part of a Document. If they differ, so can any page.

    Args:
        before: The old Document.
        after: The new one, in the same locale.
        usage: The map of the new outline.
    """
    old, new = before.outline, after.outline
    if _read_common_inputs(before) != _read_common_inputs(after):
        return {page.src_uri for page in new.pages}
    old_pages = {page.src_uri: page for page in old.pages}
    affected = {page.src_uri for page in new.pages if page != old_pages.get(page.src_uri)}
    for partial in set(new.partials) - set(old.partials):
        affected |= usage.partials.get(partial.name, frozenset())
    for (context, text), pages in usage.texts.items():
        if _read_text(before, text, context) != _read_text(after, text, context):
            affected |= pages
    return affected


def _read_common_inputs(document: Document) -> object:
    """Return what the descriptions on any page can depend on, such as the kinds and pages that they may link to."""
    outline = document.outline
    rest = replace(outline, pages=(), partials=(), redirects=())
    return rest, [page.src_uri for page in outline.pages], document.locale.url_map, document.locale.translations.urls


def _read_text(document: Document, text: str, context: str) -> object:
    """Return a text as descriptions and titles show it."""
    return document.locale.translations.lookup(text, context), document.locale.unsegmented.by_opening.get(
        (context, text)
    )


def _record_lookups(outline: Outline, node: object) -> set[MessageKey]:
    recorder = _LookupRecorder()
    # A new Document, because one that has translated a description does not look it up again.
    Document(outline, LocaleTranslations(recorder, folder="")).localize_node(node)
    return recorder.keys


def iter_partial_names(node: object) -> Iterator[str]:
    """Yield the name of each partial that a node includes, once per use."""
    if isinstance(node, tuple):
        for child in node:
            yield from iter_partial_names(child)
    elif isinstance(node, Entry):
        if node.partial:
            yield node.partial
    elif node and not isinstance(node, BLOCK_TYPES):
        for name in attributes_with_text(node):
            yield from iter_partial_names(getattr(node, name))
