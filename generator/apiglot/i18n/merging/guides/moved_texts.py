"""Find the guides that were renamed, and the texts that went to another page.

A sentence has moved if it left one page and is new in another, even with a cosmetic change such as that of a relative
link. A lone "Free" may be another word there, so such a short text moves only with a renamed page, or with the sentence
beside it. Of several pages with a text, the two that share the most have it. Whatever does not move becomes a draft.
"""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from itertools import groupby
from typing import NamedTuple

from apiglot.i18n.extraction.guides.places import is_sentence
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN
from apiglot.i18n.merging.addresses import mask_addresses
from apiglot.i18n.merging.cosmetic import fold_wording
from apiglot.i18n.merging.guides.moves import Moves
from apiglot.i18n.merging.guides.returning_blocks import follow_returning_blocks
from apiglot.i18n.po.entries import ALL_GUIDES, Catalog, MessageKey, PoEntry, is_guide_text, split_guide_context

_RENAMED_SHARE = 2 / 3
"""A renamed page keeps more than this of its texts."""
_MIN_RUN = 3
"""A sentence with one neighbour can be chance: many pages end with a table and the same closing sentence."""
_MAX_TARGETS = 10
"""A text that is new in more pages, as "Next steps" is in a renamed folder, does not show where a page went."""


class _Text(NamedTuple):
    key: MessageKey
    """Without the place of a short text."""
    position: int
    is_heading: bool
    published: str = ""
    """The translation that readers get, without its addresses."""
    is_withdrawn: bool = False

    @property
    def msgid(self) -> str:
        return self.key[1]


_Page = dict[str, _Text]
"""The texts of a page in their order, by msgid or by wording. A wording is what a cosmetic change keeps."""


class _Claim(NamedTuple):
    """A text that left one page, and the same text in a page that gained it."""

    old: _Text
    new: _Text
    shared: int
    """The number of such texts between the two pages."""
    is_in_renamed_page: bool


def follow_moves(catalogs: Iterable[Catalog], messages: Sequence[Message]) -> tuple[Catalog, ...]:
    """Return the POT files, or the PO files of one locale, with today's keys. A PO file may be older than the POT."""
    catalogs = tuple(catalogs)
    for catalog in catalogs:
        if catalog.domain == GUIDES_DOMAIN:
            moves = find_moves(catalog.by_key.values(), messages)
            return follow_returning_blocks(tuple(map(moves.apply, catalogs)), messages)
    return catalogs


def find_moves(before: Iterable[PoEntry | Message], now: Iterable[PoEntry | Message]) -> Moves:
    """Compare two lists of messages, each in the order of its pages."""
    old_pages, new_pages = _index_pages(before), _index_pages(now)
    shared = _find_shared_texts(old_pages, new_pages)

    def rank(pair: tuple[str, str]) -> tuple[int, float, tuple[str, str]]:
        """Put the pages that share the most first, and of those the ones with the most similar paths."""
        return -len(shared[pair]), -SequenceMatcher(None, *pair).ratio(), pair

    pages: dict[str, str] = {}
    new_names: set[str] = set()
    claims = []
    for source, target in sorted(shared, key=rank):
        pairs = shared[source, target]
        has_new_path = source not in new_pages and target not in old_pages
        is_renamed = has_new_path and len(pairs) > _RENAMED_SHARE * len(old_pages[source])
        if is_renamed and source not in pages and target not in new_names:
            pages[source] = target
            new_names.add(target)
        for old, new in pairs if is_renamed else _select_moved(pairs):
            claims.append(_Claim(old, new, len(pairs), is_in_renamed_page=pages.get(source) == target))
    return Moves(pages, _grant_claims(claims))


def _find_shared_texts(
    old_pages: Mapping[str, _Page], new_pages: Mapping[str, _Page]
) -> dict[tuple[str, str], list[tuple[_Text, _Text]]]:
    """Return the texts that one page has lost and another has gained, by those two pages."""
    removed, added = _select_texts_only_in(old_pages, new_pages), _select_texts_only_in(new_pages, old_pages)
    ambiguous: set[str] = set()
    for page in (*removed.values(), *added.values()):
        ambiguous.update(_list_repeated_wordings(page))
    removed, added = _index_by_wording(removed, ambiguous), _index_by_wording(added, ambiguous)
    # A text that has only changed cosmetically has not left its page.
    for context in removed.keys() & added.keys():
        for wording in removed[context].keys() & added[context].keys():
            del removed[context][wording], added[context][wording]

    shared = {}
    for source, target in _pair_pages(removed, added):
        gained = added[target]
        shared[source, target] = [
            (old, gained[wording]) for wording, old in removed[source].items() if wording in gained
        ]
    return shared


def _grant_claims(claims: Iterable[_Claim]) -> dict[MessageKey, MessageKey]:
    """Return the new key of each text. Each text and each place goes to its strongest claim, unless two are equal."""

    def rank(claim: _Claim) -> tuple[int, bool]:
        return -claim.shared, not claim.is_in_renamed_page

    texts = {}
    decided: set[MessageKey] = set()
    for _, equals in groupby(sorted(claims, key=rank), key=rank):
        open_claims = [claim for claim in equals if decided.isdisjoint((claim.old.key, claim.new.key))]
        decided.update(_iter_disputed_keys(open_claims))
        # Of two pages that had the text, one may not have translated it.
        for old, new, _, is_in_renamed_page in sorted(open_claims, key=lambda claim: not claim.old.published):
            if decided.isdisjoint((old.key, new.key)):
                # In a renamed page, the merge carries a cosmetic change, with its report and the links of `--accept`.
                texts[old.key] = (new.key[0], old.msgid) if is_in_renamed_page else new.key
                decided.update((old.key, new.key))
    return texts


def _iter_disputed_keys(claims: Sequence[_Claim]) -> Iterator[MessageKey]:
    """Yield each published text that two pages claim, and each place whose two origins disagree about its text."""
    targets = Counter(claim.old.key for claim in claims if claim.old.published)
    yield from (key for key, count in targets.items() if count > 1)

    translations = defaultdict(set)
    for claim in claims:
        if claim.old.published or claim.old.is_withdrawn:
            translations[claim.new.key].add(claim.old.published)
    yield from (key for key, texts in translations.items() if len(texts) > 1)


def _index_pages(messages: Iterable[PoEntry | Message]) -> dict[str, _Page]:
    pages: dict[str, _Page] = {}
    for message in messages:
        if not is_guide_text(message.key) or message.msgctxt == ALL_GUIDES:
            continue
        context, place = split_guide_context(message.msgctxt)
        page = pages.setdefault(context, {})
        text = _Text((context, message.msgid), len(page), is_heading=place.startswith("heading"))
        if isinstance(message, PoEntry):
            published = mask_addresses(message.msgstr) if message.is_published else ""
            text = text._replace(published=published, is_withdrawn=message.is_withdrawn)
        page.setdefault(message.msgid, text)
    return pages


def _select_texts_only_in(pages: Mapping[str, _Page], others: Mapping[str, _Page]) -> dict[str, _Page]:
    """Return the texts that the same page in `others` lacks."""
    selected = {}
    for context, page in pages.items():
        other = others.get(context, {})
        selected[context] = {msgid: text for msgid, text in page.items() if msgid not in other}
    return selected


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
