"""Find the message that a new one replaced, among the paragraphs of the same description in any API version.

The old POT files say which paragraphs (blocks) each description had. A diff of the old and the new list skips the
unchanged ones, and the rest are paired by their shared words. For `[A, B]` and `[A, B2]`, the predecessor of B2 is B.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import parse_reference
from apiglot.i18n.merging.renames import PlacedText, pair_renamed
from apiglot.i18n.merging.rewordings import pair_rewordings
from apiglot.i18n.po.entries import MessageKey, PoEntry, is_page_text

Blocks = Mapping[str, Mapping[int, MessageKey]]
"""The messages of each description, by its path and then by block number."""

_WORD = re.compile(r"\w+")
_MIN_SHARED = 0.5
"""The share of a paragraph's words that shows that it came from another one."""
_MIN_JOINED = 0.7
"""The share of a paragraph's words that shows that it went into a joined one."""
_VERSION = re.compile(r"(?:^|(?<=\.))v\d\w*\.(?=[A-Z])")
"""The API version in the name of a type, such as `io.k8s.api.apps.v1.Deployment`."""


def drop_version(place: str) -> str:
    """Return the path of a description without the API version of its type."""
    return _VERSION.sub("", place, count=1)


def index_blocks(messages: Iterable[PoEntry | Message]) -> Blocks:
    """Group messages, or the entries of POT files, by the description that they belong to."""
    places: dict[str, dict[int, MessageKey]] = {}
    for message in messages:
        for reference in message.references:
            place, _, number = reference.rpartition(":")
            if number.isdecimal():
                places.setdefault(place, {})[int(number)] = message.key
    return places


class Predecessor(NamedTuple):
    """The message that a new one replaced."""

    key: MessageKey
    field: str
    """The name of the field that the two texts describe; empty for other texts."""
    joined: tuple[MessageKey, ...] = ()
    """The following paragraphs that the new message also replaced."""


def find_predecessors(old: Iterable[PoEntry], messages: Iterable[Message]) -> dict[MessageKey, tuple[Predecessor, ...]]:
    """Map each message that the old POT files lack to the messages that were at its paths, in model order.

    A description that is new in its API version continues the same description in the other versions, the most
    similar first. One at a new path can also continue that of a renamed part. For the titles in `nav` and the strings
    of overrides, see rewordings.py.
    """
    old, messages = tuple(old), tuple(messages)
    old_keys = {entry.key for entry in old}
    before, now = index_blocks(old), index_blocks(messages)
    places_in_any_version: dict[str, list[str]] = {}
    for place in before:
        places_in_any_version.setdefault(drop_version(place), []).append(place)

    changed_places = _list_places(message for message in messages if message.key not in old_keys)
    # A predecessor at the same path goes before one from another API version.
    changed_places.sort(key=lambda place: place not in before)

    predecessors: dict[MessageKey, dict[MessageKey, Predecessor]] = {}
    for place in changed_places:
        field = parse_reference(f"{place}:1").field  # Any block number gives the same field.
        new_blocks = _list_blocks(now, place)
        old_places = [place] if place in before else places_in_any_version.get(drop_version(place), [])
        old_descriptions = [_list_blocks(before, old_place) for old_place in old_places]
        for old_blocks in _sort_by_likeness(old_descriptions, new_blocks):
            for (old_key, *joined), new_key in pair_blocks(old_blocks, new_blocks):
                if new_key not in old_keys:
                    candidates = predecessors.setdefault(new_key, {})
                    candidates.setdefault(old_key, Predecessor(old_key, field, tuple(joined)))

    paired = old_keys | predecessors.keys()
    unpaired = [(place, key) for place, key in _list_texts_only_in(now, before) if key not in paired]
    renamed = pair_renamed(_list_texts_only_in(before, now), unpaired)
    moved = _pair_moved_blocks(old, messages, paired)
    for new_key, old_key in (*renamed, *moved, *pair_rewordings(old, messages)):
        predecessors.setdefault(new_key, {})[old_key] = Predecessor(old_key, field="")
    return {key: tuple(candidates.values()) for key, candidates in predecessors.items()}


def _pair_moved_blocks(
    old: Iterable[PoEntry], messages: Sequence[Message], paired: Collection[MessageKey]
) -> Iterator[tuple[MessageKey, MessageKey]]:
    """Pair the blocks of hand-written pages that were both edited and moved, within a page or to another."""
    keys = dict.fromkeys(message.key for message in messages if is_page_text(message.key))
    removed = [entry.key for entry in old if is_page_text(entry.key) and entry.key not in keys]
    for context, added in groupby((key for key in keys if key not in paired and removed), key=itemgetter(0)):
        # Of equal texts, that of the same page wins.
        yield from find_closest(added, sorted(removed, key=lambda key: key[0] != context))


def _list_texts_only_in(blocks: Blocks, other: Blocks) -> list[PlacedText]:
    """Return the messages at the paths that `other` lacks."""
    return [(place, key) for place in blocks if place not in other for key in blocks[place].values()]


def _list_places(messages: Iterable[Message]) -> list[str]:
    """Return the distinct paths of the descriptions that have the messages: `Lamp/watts` for `Lamp/watts:2`."""
    places = []
    for message in messages:
        places += [reference.rpartition(":")[0] for reference in message.references]
    return list(dict.fromkeys(places))


def _list_blocks(blocks: Blocks, place: str) -> list[MessageKey]:
    return [key for _, key in sorted(blocks.get(place, {}).items())]


def _sort_by_likeness(descriptions: list[list[MessageKey]], blocks: list[MessageKey]) -> list[list[MessageKey]]:
    """Sort descriptions by the number of words in which they differ from `blocks`."""
    if len(descriptions) <= 1:
        return descriptions
    words = _collect_words(*blocks)
    return sorted(descriptions, key=lambda description: len(_collect_words(*description) ^ words))


def _collect_words(*keys: MessageKey) -> frozenset[str]:
    return frozenset(word for _, msgid in keys for word in _WORD.findall(msgid.lower()))


def is_related(one: MessageKey, other: MessageKey) -> bool:
    """Return whether the shorter message has enough of its words in the longer one to have come from it."""
    shorter, longer = sorted((_collect_words(one), _collect_words(other)), key=len)
    return len(shorter & longer) / max(len(shorter), 1) >= _MIN_SHARED


def find_closest(new: Iterable[MessageKey], old: Iterable[MessageKey]) -> Iterator[tuple[MessageKey, MessageKey]]:
    """Pair each new message with the most similar old one, if they have most of their words in common."""
    old_words = {key: _collect_words(key) for key in old}
    for key in new:
        words = _collect_words(key)
        likeness = {}
        for old_key, other_words in old_words.items():
            # The Jaccard similarity: shared words divided by all words.
            likeness[old_key] = len(words & other_words) / max(len(words | other_words), 1)
        closest = max(likeness, key=likeness.__getitem__, default=None)
        if closest and likeness[closest] >= _MIN_SHARED:
            yield key, closest


def pair_blocks(
    old: Sequence[MessageKey], new: Sequence[MessageKey]
) -> Iterator[tuple[Sequence[MessageKey], MessageKey]]:
    """Pair each new block with the old ones that it replaced, among those between the same unchanged blocks."""
    for tag, old_start, old_end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if tag == "replace":
            yield from _pair_changed_blocks(old[old_start:old_end], new[new_start:new_end])


def _pair_changed_blocks(
    old: Sequence[MessageKey], new: Sequence[MessageKey]
) -> Iterator[tuple[Sequence[MessageKey], MessageKey]]:
    """Follow blocks through edits, splits and joins by their words. Their order decides where the words do not."""
    words = {key: _collect_words(key) for key in (*old, *new)}

    def share(part: MessageKey, whole: MessageKey) -> float:
        """Return the fraction of the words of `part` that `whole` has too."""
        return len(words[part] & words[whole]) / max(len(words[part]), 1)

    def likeness(one: MessageKey, other: MessageKey) -> float:
        return share(one, other) + share(other, one)

    # The most similar new block for each old one.
    successors = {old_key: max(new, key=lambda new_key: likeness(old_key, new_key)) for old_key in old}
    for position, new_key in enumerate(new):
        origins = [old_key for old_key in old if successors[old_key] == new_key]
        joined = [old_key for old_key in origins if share(old_key, new_key) >= _MIN_JOINED]
        closest = max(old, key=lambda old_key: likeness(old_key, new_key))
        resembles_old_block = is_related(closest, new_key)
        has_same_count = len(old) == len(new)
        is_in_place = has_same_count and likeness(old[position], new_key) >= likeness(closest, new_key)
        if is_in_place or (has_same_count and not resembles_old_block):
            # Edited in place, or rewritten so much that only its position is left to go by.
            yield [old[position]], new_key
        elif len(joined) > 1:
            # Several paragraphs became one.
            yield joined, new_key
        elif resembles_old_block or successors[closest] == new_key:
            # Moved, or split off from a longer paragraph.
            yield [closest], new_key
