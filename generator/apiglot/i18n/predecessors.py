"""Find the message that a new one replaced, by its path in the API and never by similarity."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from difflib import SequenceMatcher
from typing import NamedTuple

from apiglot.i18n.entries import Entry, MessageKey
from apiglot.i18n.messages import Message
from apiglot.i18n.texts import parse_reference

Blocks = Mapping[str, Mapping[int, MessageKey]]
"""The messages of each description, by its path and then by block number."""


def index_blocks(messages: Iterable[Entry | Message]) -> Blocks:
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


def find_predecessors(old: Iterable[Entry], messages: Iterable[Message]) -> dict[MessageKey, tuple[Predecessor, ...]]:
    """Map each message that the old POT files lack to the messages that were at its paths, in model order."""
    old, messages = tuple(old), tuple(messages)
    known = {entry.key for entry in old}
    before, now = index_blocks(old), index_blocks(messages)
    references = (reference for message in messages if message.key not in known for reference in message.references)
    found: dict[MessageKey, dict[MessageKey, Predecessor]] = {}
    for place in dict.fromkeys(reference.rpartition(":")[0] for reference in references):
        for old_key, new_key in _pair_blocks(before.get(place, {}), now.get(place, {})):
            if new_key not in known:
                predecessor = Predecessor(old_key, parse_reference(f"{place}:1").field)
                found.setdefault(new_key, {}).setdefault(old_key, predecessor)
    return {key: tuple(candidates.values()) for key, candidates in found.items()}


def _pair_blocks(
    before: Mapping[int, MessageKey], now: Mapping[int, MessageKey]
) -> Iterator[tuple[MessageKey, MessageKey]]:
    """Pair old and new blocks that lie between unchanged ones, if their numbers are equal."""
    old, new = ([key for _, key in sorted(each.items())] for each in (before, now))
    for tag, i1, i2, j1, j2 in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if tag == "replace" and i2 - i1 == j2 - j1:
            yield from zip(old[i1:i2], new[j1:j2], strict=True)
