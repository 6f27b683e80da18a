"""Follow the texts of hand-written pages to another page, whose path is their new msgctxt.

The entries get their new keys before any merge, as git follows a renamed file. So they keep their text, their review
state and their comments, and nothing goes to the archive.

A text has moved if it left one page and is new in another. A lone "Free" may be another word there, so the two pages
must also share a moved sentence, or most of the first page's texts.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from difflib import SequenceMatcher
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.extraction.texts import OWN_PAGES
from apiglot.i18n.po.entries import PAGE_TEXT, Catalog, MessageKey, PoEntry, is_page_text

_SENTENCE = re.compile(r"\S\s.*[.!?:]\W*\Z|[。！？]")  # noqa: RUF001


class Moves(NamedTuple):
    """The new msgctxt of each renamed page, and of each text that has moved."""

    pages: Mapping[str, str]
    texts: Mapping[MessageKey, str]

    def follow(self, key: MessageKey) -> MessageKey:
        """Return a message's new key. A renamed page also takes its reworded and archived texts along."""
        return self.texts.get(key) or self.pages.get(key[0], key[0]), key[1]

    def apply(self, catalog: Catalog) -> Catalog:
        """Return a catalog whose entries have their new keys."""

        def move(entry: PoEntry) -> PoEntry:
            return replace(entry, msgctxt=self.follow(entry.key)[0])

        return catalog.mapped(move) if self.texts else catalog


def find_moves(before: Iterable[MessageKey], now: Iterable[MessageKey]) -> Moves:
    """Compare two sets of messages. Of several pages with the same text, the one that shares the most gets it."""
    old, new = ({key for key in keys if is_page_text(key) and key[0] != PAGE_TEXT} for keys in (before, now))
    arrivals = defaultdict(list)
    for context, msgid in new - old:
        arrivals[msgid].append(context)
    shared = defaultdict(list)
    for source, msgid in old - new:
        for target in arrivals.get(msgid, ()):
            shared[source, target].append(msgid)
    old_sizes, new_sizes = (Counter(context for context, _ in keys) for keys in (old, new))

    def rank(pair: tuple[str, str]) -> tuple[int, float, tuple[str, str]]:
        return -len(shared[pair]), -SequenceMatcher(None, *pair).ratio(), pair

    def is_most(pair: tuple[str, str]) -> bool:
        return 2 * len(shared[pair]) > old_sizes[pair[0]]

    pages: dict[str, str] = {}
    texts: dict[MessageKey, str] = {}
    related = (pair for pair, msgids in shared.items() if is_most(pair) or any(map(_SENTENCE.search, msgids)))
    for source, target in sorted(related, key=rank):
        is_new_name = source not in new_sizes and target not in old_sizes
        if is_new_name and is_most((source, target)) and target not in pages.values():
            pages.setdefault(source, target)
        for msgid in shared[source, target]:
            if (source, msgid) not in texts and target in arrivals[msgid]:
                texts[source, msgid] = target
                arrivals[msgid].remove(target)
    return Moves(pages, texts)


def follow_moves(catalogs: Iterable[Catalog], now: Iterable[MessageKey]) -> tuple[Catalog, ...]:
    """Return the POT files, or the PO files of one locale, with today's keys. A PO file may be older than the POT."""
    catalogs = tuple(catalogs)
    moves = find_moves((key for catalog in catalogs if catalog.domain == OWN_PAGES for key in catalog.by_key), now)
    return tuple(map(moves.apply, catalogs))
