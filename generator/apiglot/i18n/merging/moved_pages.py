"""Follow the texts of hand-written pages to another page, whose path is their new msgctxt.

The entries get their new keys before any merge, as git follows a renamed file. So they keep their text, their review
state and their comments, and nothing goes to the archive.

A sentence has moved if it left one page and is new in another. A lone "Free" may be another word there, so such a
short text moves only with a renamed page, or with the sentence beside it. Otherwise it becomes a draft.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.page_places import is_sentence
from apiglot.i18n.extraction.texts import OWN_PAGES
from apiglot.i18n.po.entries import PAGE_TEXT, Catalog, MessageKey, PoEntry, is_page_text, split_page_context

_RENAMED_SHARE = 2 / 3
"""A renamed page keeps more than this of its texts."""
_MIN_RUN = 3
"""A sentence with one neighbour can be chance: many pages end with a table and the same closing sentence."""


class Moves(NamedTuple):
    """The new msgctxt of each renamed page, and of each text that has moved."""

    pages: Mapping[str, str]
    texts: Mapping[MessageKey, str]
    """Like `pages`, this has msgctxts without the place of a short text."""
    places: Mapping[MessageKey, Sequence[str]]
    """The msgctxts of a short text, by its key of format 11, which has no place and served all its uses in a page."""

    def follow(self, key: MessageKey) -> list[MessageKey]:
        """Return a message's new keys. A renamed page also takes its reworded and archived texts along."""
        context, msgid = key
        page, _ = split_page_context(context)
        moved = (self.texts.get((page, msgid)) or self.pages.get(page, page)) + context.removeprefix(page)
        return [(placed, msgid) for placed in self.places.get((moved, msgid), [moved])]

    def apply(self, catalog: Catalog) -> Catalog:
        """Return a catalog whose entries have their new keys."""
        if not self.texts and not self.places:
            return catalog
        entries = []
        for entry in catalog.entries:
            entries += [replace(entry, msgctxt=context) for context, _ in self.follow(entry.key)]
        return replace(catalog, entries=tuple(entries))


class _Place(NamedTuple):
    position: int
    is_heading: bool


_Page = dict[str, _Place]
"""The texts of a page in their order, by msgid."""


def follow_moves(catalogs: Iterable[Catalog], messages: Iterable[Message]) -> tuple[Catalog, ...]:
    """Return the POT files, or the PO files of one locale, with today's keys. A PO file may be older than the POT."""
    catalogs = tuple(catalogs)
    for catalog in catalogs:
        if catalog.domain == OWN_PAGES:
            moves = find_moves(catalog.by_key.values(), messages)
            return tuple(map(moves.apply, catalogs))
    return catalogs


def find_moves(before: Iterable[PoEntry | Message], now: Iterable[PoEntry | Message]) -> Moves:
    """Compare two lists of messages. Of several pages with the same text, the one that shares the most gets it."""
    now = tuple(now)
    old_pages, new_pages = _index_pages(before), _index_pages(now)
    arrivals = defaultdict(list)
    for target, msgid in _iter_texts_only_in(new_pages, old_pages):
        arrivals[msgid].append(target)
    shared = defaultdict(list)
    for source, msgid in _iter_texts_only_in(old_pages, new_pages):
        for target in arrivals.get(msgid, ()):
            shared[source, target].append(msgid)

    def rank(pair: tuple[str, str]) -> tuple[int, float, tuple[str, str]]:
        """Put the pages that share the most first, and of those the ones with the most similar paths."""
        return -len(shared[pair]), -SequenceMatcher(None, *pair).ratio(), pair

    pages: dict[str, str] = {}
    texts: dict[MessageKey, str] = {}
    for source, target in sorted(shared, key=rank):
        msgids = shared[source, target]
        has_new_path = source not in new_pages and target not in old_pages
        is_renamed = has_new_path and len(msgids) > _RENAMED_SHARE * len(old_pages[source])
        if not is_renamed:
            msgids = list(_select_moved(msgids, old_pages[source], new_pages[target]))
        elif target not in pages.values():
            pages.setdefault(source, target)
        for msgid in msgids:
            if (source, msgid) not in texts and target in arrivals[msgid]:
                texts[source, msgid] = target
                arrivals[msgid].remove(target)
    return Moves(pages, texts, _index_places(now))


def _index_places(messages: Iterable[PoEntry | Message]) -> dict[MessageKey, list[str]]:
    places: dict[MessageKey, list[str]] = {}
    for message in messages:
        page, place = split_page_context(message.msgctxt)
        if place and is_page_text(message.key):
            places.setdefault((page, message.msgid), []).append(message.msgctxt)
    return places


def _index_pages(messages: Iterable[PoEntry | Message]) -> dict[str, _Page]:
    pages: dict[str, _Page] = {}
    for message in messages:
        if is_page_text(message.key) and message.msgctxt != PAGE_TEXT:
            page = pages.setdefault(split_page_context(message.msgctxt)[0], {})
            # extraction/page_texts.py writes the comment.
            label = message.comment.partition("\n")[0]
            page.setdefault(message.msgid, _Place(len(page), label.endswith(", heading")))
    return pages


def _iter_texts_only_in(pages: Mapping[str, _Page], others: Mapping[str, _Page]) -> Iterator[MessageKey]:
    for context, page in pages.items():
        other = others.get(context, {})
        yield from ((context, msgid) for msgid in page if msgid not in other)


def _select_moved(msgids: Sequence[str], source: _Page, target: _Page) -> Iterator[str]:
    """Yield the sentences among the texts that left one page for another, and the short texts that went with them."""
    for run in _split_into_runs(msgids, source, target):
        sentences = [msgid for msgid in run if is_sentence(msgid)]
        is_passage = len(run) >= _MIN_RUN or target[run[0]].is_heading
        yield from run if sentences and is_passage else sentences


def _split_into_runs(msgids: Sequence[str], source: _Page, target: _Page) -> list[list[str]]:
    """Group the texts that follow each other in both pages."""
    runs: list[list[str]] = []
    expected = None
    for msgid in msgids:
        old, new = source[msgid].position, target[msgid].position
        if (old, new) != expected:
            runs.append([])
        runs[-1].append(msgid)
        expected = (old + 1, new + 1)
    return runs
