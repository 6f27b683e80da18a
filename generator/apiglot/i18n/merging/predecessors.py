"""Find the message that a new one replaced, among the paragraphs of the same description in any API version.

The old POT files say which paragraphs (blocks) each description had. A diff of the old and the new list skips the
unchanged ones, and the rest are paired by their shared words. For `[A, B]` and `[A, B2]`, the predecessor of B2 is B.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import NamedTuple

from apiglot.i18n.extraction.guides.places import number_guide_texts
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import parse_reference
from apiglot.i18n.merging.block_pairs import collect_words, find_closest, pair_blocks
from apiglot.i18n.merging.renames import PlacedText, pair_renamed
from apiglot.i18n.merging.rewordings import pair_rewordings
from apiglot.i18n.po.entries import ALL_GUIDES, MessageKey, PoEntry, is_guide_text, split_guide_context

Blocks = Mapping[str, Mapping[int, MessageKey]]
"""The messages of each description, by its path and then by block number."""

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
    old, messages = number_guide_texts(old), tuple(messages)
    old_keys = {entry.key for entry in old}
    before, now = index_blocks(old), index_blocks(messages)
    places_in_any_version: dict[str, list[str]] = {}
    for place in before:
        places_in_any_version.setdefault(drop_version(place), []).append(place)

    changed_places = list_places(message for message in messages if message.key not in old_keys)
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
    uses = {message.key: len(message.paths) for message in messages if is_guide_text(message.key)}
    if all(key in paired for key in uses):
        return
    pages = set(map(_find_page, uses))
    entries = [entry for entry in old if is_guide_text(entry.key) and entry.msgctxt != ALL_GUIDES]
    # A page that is gone may be withheld, so its wording passes on only if some of its texts have moved as they are.
    # guides/moved_texts.py has given those their new msgctxt, but they still have their old references.
    continued = {tuple(list_places([entry])) for entry in entries if _find_page(entry.key) in pages}
    # A sentence that a page repeats stays a message when one of its uses is reworded.
    entries = [entry for entry in entries if entry.key not in uses or len(entry.references) > uses[entry.key]]
    removed = [entry.key for entry in entries if tuple(list_places([entry])) in continued]
    for page, added in groupby((key for key in uses if key not in paired), key=_find_page):
        # Of equal texts, that of the same page wins.
        yield from find_closest(added, sorted(removed, key=lambda key: _find_page(key) != page))


def _find_page(key: MessageKey) -> str:
    return split_guide_context(key[0])[0]


def _list_texts_only_in(blocks: Blocks, other: Blocks) -> list[PlacedText]:
    """Return the messages at the paths that `other` lacks."""
    return [(place, key) for place in blocks if place not in other for key in blocks[place].values()]


def list_places(messages: Iterable[PoEntry | Message]) -> list[str]:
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
    words = collect_words(*blocks)
    return sorted(descriptions, key=lambda description: len(collect_words(*description) ^ words))
