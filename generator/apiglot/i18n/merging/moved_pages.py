"""Follow the texts of hand-written pages to another page, whose path is their new msgctxt.

The entries get their new keys before any merge, as git follows a renamed file. So they keep their text, their review
state and their comments, and nothing goes to the archive. A translation then has one entry, and a correction of it
leaves no copy behind that could be published later.

A sentence has moved if it left one page and is new in another, even with a cosmetic change such as that of a
relative link. A lone "Free" may be another word there, so such a short text moves only with a renamed page, or with the
sentence beside it. Otherwise it becomes a draft.
"""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.page_places import is_sentence
from apiglot.i18n.extraction.texts import OWN_PAGES
from apiglot.i18n.merging.addresses import has_own_address
from apiglot.i18n.merging.cosmetic import carry_translation, fold_wording
from apiglot.i18n.merging.prefilled import has_own_text
from apiglot.i18n.merging.provenance import carry_provenance
from apiglot.i18n.po.entries import (
    PAGE_TEXT,
    Catalog,
    MessageKey,
    PoEntry,
    is_page_text,
    make_sentence_context,
    split_page_context,
)

_RENAMED_SHARE = 2 / 3
"""A renamed page keeps more than this of its texts."""
_MIN_RUN = 3
"""A sentence with one neighbour can be chance: many pages end with a table and the same closing sentence."""
_MAX_TARGETS = 10
"""A text that is new in more pages, as "Next steps" is in a renamed folder, does not show where a page went."""


class Moves(NamedTuple):
    """The new msgctxt of each renamed page, and the new key of each text that has moved."""

    pages: Mapping[str, str]
    texts: Mapping[MessageKey, MessageKey]
    """From `find_moves`, this has msgctxts without the place of a short text, like `pages`."""

    def follow(self, key: MessageKey) -> MessageKey:
        """Return a message's new key. A renamed page also takes its reworded and archived texts along."""
        context, msgid = key
        if key in self.texts:
            return self.texts[key]
        page, _ = split_page_context(context)
        target, msgid = self.texts.get((page, msgid)) or (self.pages.get(page, page), msgid)
        # With a full stop, a short text loses its place.
        suffix = (make_sentence_context(context) if is_sentence(msgid) else context).removeprefix(page)
        return split_page_context(target)[0] + suffix, msgid

    def apply(self, catalog: Catalog) -> Catalog:
        """Return a catalog whose entries have their new keys."""
        if not self.texts:
            return catalog
        return catalog.mapped(lambda entry: _move_entry(entry, self.follow(entry.key)))


def _move_entry(entry: PoEntry, key: MessageKey) -> PoEntry:
    """Return an entry under another key, whose msgid can have other addresses or another spelling."""
    context, msgid = key
    if msgid == entry.msgid or not entry.has_text:
        return entry if key == entry.key else replace(entry, msgctxt=context, msgid=msgid)
    msgstr = carry_translation(entry.msgstr, entry.msgid, msgid)
    if msgstr is None or has_own_address(entry.msgstr, entry.msgid, msgid):
        # The entry goes to the archive, from which it can return, and the block gets a draft of it.
        return entry
    previous = msgid if entry.previous == entry.msgid else entry.previous
    return carry_provenance(entry, replace(entry, msgctxt=context, msgid=msgid, msgstr=msgstr, previous=previous))


class _Text(NamedTuple):
    msgid: str
    position: int
    is_heading: bool


_Page = dict[str, _Text]
"""The texts of a page in their order, by msgid or by wording. A wording is what a cosmetic change keeps."""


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
    old_pages, new_pages = _index_pages(before), _index_pages(now)
    removed, added = _select_texts_only_in(old_pages, new_pages), _select_texts_only_in(new_pages, old_pages)
    ambiguous = {wording for page in (*removed.values(), *added.values()) for wording in _list_repeated_wordings(page)}
    removed, added = _index_by_wording(removed, ambiguous), _index_by_wording(added, ambiguous)
    # A text that has only changed cosmetically has not left its page.
    for context in removed.keys() & added.keys():
        for wording in removed[context].keys() & added[context].keys():
            del removed[context][wording], added[context][wording]
    shared = {}
    for source, target in _pair_pages(removed, added):
        shared[source, target] = [wording for wording in removed[source] if wording in added[target]]

    def rank(pair: tuple[str, str]) -> tuple[int, float, tuple[str, str]]:
        """Put the pages that share the most first, and of those the ones with the most similar paths."""
        return -len(shared[pair]), -SequenceMatcher(None, *pair).ratio(), pair

    pages: dict[str, str] = {}
    texts: dict[MessageKey, MessageKey] = {}
    filled: set[MessageKey] = set()
    for source, target in sorted(shared, key=rank):
        pairs = [(removed[source][wording], added[target][wording]) for wording in shared[source, target]]
        has_new_path = source not in new_pages and target not in old_pages
        is_renamed = has_new_path and len(pairs) > _RENAMED_SHARE * len(old_pages[source])
        if not is_renamed:
            pairs = list(_select_moved(pairs))
        elif target not in pages.values():
            pages.setdefault(source, target)
        for old, new in pairs:
            if (source, old.msgid) not in texts and (target, new.msgid) not in filled:
                # In a renamed page, the merge carries a cosmetic change, with its report and the links of `--accept`.
                texts[source, old.msgid] = target, old.msgid if pages.get(source) == target else new.msgid
                filled.add((target, new.msgid))
    return Moves(pages, texts)


def find_branch_moves(base: Catalog, branch: Catalog, elsewhere: Iterable[PoEntry]) -> Moves:
    """Return the key under which a branch now has each entry of the base, in the same file or `elsewhere`.

    A branch can move a text and then reword it, and a merge sees only the result. If the entry is nowhere under its
    own key, its translation shows where it went, unless another page has that text too, on either side.
    """
    moves = find_moves(base.entries, branch.entries)
    stored = {entry.key: entry for entry in (*elsewhere, *branch.by_key.values()) if is_page_text(entry.key)}
    followed = set(map(moves.follow, base.by_key))
    unclaimed = defaultdict(list)
    for key, entry in stored.items():
        if key not in followed:
            unclaimed[fold_wording(entry.msgid)].append(entry)

    texts = dict(moves.texts)
    claims = defaultdict(list)
    for key, entry in base.by_key.items():
        if key in branch.by_key or not (has_own_text(entry) and is_page_text(key)):
            continue
        moved = stored.get(moves.follow(key))
        archived = stored.get(key)
        if moved and _has_taken_over(moved, entry):
            continue
        if archived and _has_taken_over(archived, entry):
            texts[key] = key
        elif not archived and not (moved and has_own_text(moved)):
            heirs = [heir for heir in unclaimed[fold_wording(entry.msgid)] if _has_taken_over(heir, entry)]
            heirs = [heir for heir in heirs if heir.msgctxt == moves.follow(key)[0]] or heirs
            # One page can have several spellings of the text. From the original one, the merge finds the others.
            if len({heir.msgctxt for heir in heirs}) == 1:
                claims[max(heirs, key=lambda heir: heir.msgid == key[1]).key].append(key)
    texts |= {keys[0]: heir for heir, keys in claims.items() if len(keys) == 1}
    return Moves(moves.pages, texts)


def _has_taken_over(heir: PoEntry, entry: PoEntry) -> bool:
    """Return whether `heir` has the translation of `entry`, and not only a draft that was copied from it."""
    return heir.fuzzy == entry.fuzzy and heir.msgstr == carry_translation(entry.msgstr, entry.msgid, heir.msgid)


def _index_pages(messages: Iterable[PoEntry | Message]) -> dict[str, _Page]:
    pages: dict[str, _Page] = {}
    for message in messages:
        if is_page_text(message.key) and message.msgctxt != PAGE_TEXT:
            page = pages.setdefault(split_page_context(message.msgctxt)[0], {})
            # extraction/page_texts.py writes the comment.
            label = message.comment.partition("\n")[0]
            page.setdefault(message.msgid, _Text(message.msgid, len(page), label.endswith(", heading")))
    return pages


def _select_texts_only_in(pages: Mapping[str, _Page], others: Mapping[str, _Page]) -> dict[str, _Page]:
    """Return the texts that the same page in `others` lacks."""
    return {
        context: {msgid: text for msgid, text in page.items() if msgid not in others.get(context, ())}
        for context, page in pages.items()
    }


def _list_repeated_wordings(page: _Page) -> list[str]:
    return [wording for wording, uses in Counter(map(fold_wording, page)).items() if uses > 1]


def _index_by_wording(pages: Mapping[str, _Page], ambiguous: Container[str]) -> dict[str, _Page]:
    """Only the exact text tells "Free" from "free", or two sentences with different links, in all pages alike."""

    def name(msgid: str) -> str:
        return f"\n{msgid}" if fold_wording(msgid) in ambiguous else fold_wording(msgid)

    return {context: {name(msgid): text for msgid, text in page.items()} for context, page in pages.items()}


def _pair_pages(removed: Mapping[str, _Page], added: Mapping[str, _Page]) -> Iterator[tuple[str, str]]:
    """Yield each page that lost texts, with each page that gained one of the rare ones among them."""
    targets = defaultdict(list)
    for target, texts in added.items():
        for wording in texts:
            targets[wording].append(target)
    for source, texts in removed.items():
        choices = [targets[wording] for wording in texts if wording in targets]
        # A page that each of twelve versions has a copy of has no rarer text.
        limit = max(_MAX_TARGETS, min(map(len, choices), default=0))
        related = set().union(*(choice for choice in choices if len(choice) <= limit))
        yield from ((source, target) for target in related)


def _select_moved(pairs: Sequence[tuple[_Text, _Text]]) -> Iterator[tuple[_Text, _Text]]:
    """Yield the sentences among the texts that left one page for another, and the short texts that went with them."""
    for run in _split_into_runs(pairs):
        sentences = [(old, new) for old, new in run if is_sentence(new.msgid)]
        _, first = run[0]
        is_passage = len(run) >= _MIN_RUN or first.is_heading
        yield from run if sentences and is_passage else sentences


def _split_into_runs(pairs: Sequence[tuple[_Text, _Text]]) -> list[list[tuple[_Text, _Text]]]:
    """Group the texts that follow each other in both pages."""
    runs: list[list[tuple[_Text, _Text]]] = []
    expected = None
    for old, new in pairs:
        if (old.position, new.position) != expected:
            runs.append([])
        runs[-1].append((old, new))
        expected = (old.position + 1, new.position + 1)
    return runs
