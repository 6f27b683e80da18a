"""Pair the old and the new paragraphs (blocks) of one text by their shared words.

A diff of the two lists skips the unchanged blocks. A position decides only where the words do not, because the items
of a list are often alike: "Express parcels arrive within a day." is no rewording of its neighbour about standard ones.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from apiglot.i18n.merging.addresses import mask_addresses
from apiglot.i18n.po.entries import MessageKey, is_guide_text

_WORD = re.compile(r"\w+")
_MIN_SHARED = 0.5
"""The share of a paragraph's words that shows that it came from another one."""
_MIN_JOINED = 0.7
"""The share of a paragraph's words that shows that it went into a joined one."""


def collect_words(*keys: MessageKey) -> frozenset[str]:
    """Return the words of some messages, in lower case."""
    return frozenset(word for _, msgid in keys for word in _WORD.findall(msgid.lower()))


def is_related(one: MessageKey, other: MessageKey) -> bool:
    """Return whether the shorter message has enough of its words in the longer one to have come from it."""
    shorter, longer = sorted((collect_words(one), collect_words(other)), key=len)
    return len(shorter & longer) / max(len(shorter), 1) >= _MIN_SHARED


def find_closest(new: Iterable[MessageKey], old: Iterable[MessageKey]) -> Iterator[tuple[MessageKey, MessageKey]]:
    """Pair each new message with the most similar old one, if they have most of their words in common."""
    old_words = {key: (collect_words(key), _collect_shown_words(key)) for key in old}
    for key in new:
        words, shown_words = collect_words(key), _collect_shown_words(key)
        likeness = {}
        for old_key, (other_words, other_shown_words) in old_words.items():
            exact = _measure_jaccard(words, other_words)
            likeness[old_key] = max(exact, _measure_jaccard(shown_words, other_shown_words)), exact
        closest = max(likeness, key=likeness.__getitem__, default=None)
        if closest and likeness[closest][0] >= _MIN_SHARED:
            yield key, closest


def _collect_shown_words(key: MessageKey) -> frozenset[str]:
    """Return the words of a page's block without its addresses, since those change when it moves to another folder."""
    context, msgid = key
    return collect_words((context, mask_addresses(msgid))) if is_guide_text(key) else frozenset()


def _measure_jaccard(words: frozenset[str], other_words: frozenset[str]) -> float:
    """Return the number of shared words, divided by that of all words."""
    return len(words & other_words) / max(len(words | other_words), 1)


def pair_blocks(
    old: Sequence[MessageKey], new: Sequence[MessageKey]
) -> Iterator[tuple[Sequence[MessageKey], MessageKey]]:
    """Pair each new block with the old ones that it replaced, in the order of the new blocks.

    Those are between the same unchanged blocks, unless the block was moved too: for `[A, X, B]` and `[B2, X, A2]`,
    the predecessor of B2 is B. A block that has only moved replaced none.
    """
    gaps = []
    for tag, old_start, old_end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if tag != "equal":
            gaps.append(_Gap(old[old_start:old_end], new[new_start:new_end]))

    origins = _find_moved_blocks(gaps)
    pairs: dict[MessageKey, Sequence[MessageKey]] = {new_key: [old_key] for new_key, old_key in origins.items()}
    moved_away = set(origins.values())
    for gap in gaps:
        removed = [key for key in gap.removed if key not in moved_away]
        added = [key for key in gap.added if key not in origins]
        if removed and added:
            pairs.update((new_key, old_keys) for old_keys, new_key in _pair_changed_blocks(removed, added))
    for new_key in dict.fromkeys(new):
        if new_key in pairs and new_key not in pairs[new_key]:
            yield pairs[new_key], new_key


class _Gap(NamedTuple):
    """The blocks that differ between two unchanged ones."""

    removed: Sequence[MessageKey]
    added: Sequence[MessageKey]


def _find_moved_blocks(gaps: Sequence[_Gap]) -> dict[MessageKey, MessageKey]:
    """Map each block that has moved to another gap to its old version: each is the other's most similar block."""
    old_gaps = {key: gap for gap in gaps for key in gap.removed}
    new_gaps = {key: gap for gap in gaps for key in gap.added}
    if len(gaps) <= 1 or not old_gaps:
        return {}
    words = _Words((*old_gaps, *new_gaps))
    origins = {}
    for new_key, gap in new_gaps.items():
        # Of equally similar blocks, the first wins: one from the same gap.
        old_key = words.find_closest(new_key, (*gap.removed, *old_gaps))
        if old_gaps[old_key] is gap or not words.have_most_in_common(old_key, new_key):
            continue
        if words.find_closest(old_key, (*old_gaps[old_key].added, *new_gaps)) == new_key:
            origins[new_key] = old_key
    return origins


class _Words:
    """Compares blocks by their words."""

    def __init__(self, keys: Iterable[MessageKey]) -> None:
        self._words = {key: collect_words(key) for key in keys}

    def measure_share(self, part: MessageKey, whole: MessageKey) -> float:
        """Return the fraction of the words of `part` that `whole` has too."""
        return len(self._words[part] & self._words[whole]) / max(len(self._words[part]), 1)

    def measure_likeness(self, one: MessageKey, other: MessageKey) -> float:
        return self.measure_share(one, other) + self.measure_share(other, one)

    def have_most_in_common(self, one: MessageKey, other: MessageKey) -> bool:
        return min(self.measure_share(one, other), self.measure_share(other, one)) >= _MIN_SHARED

    def find_closest(self, key: MessageKey, others: Iterable[MessageKey]) -> MessageKey:
        return max(others, key=lambda other: self.measure_likeness(key, other))

    def is_split_off(self, part: MessageKey, whole: MessageKey, rest: MessageKey) -> bool:
        """Return whether `part` has taken more words from `whole`, beside those of `rest`, than it has added.

        Parallel items also share words, but `rest` has those too: "Bulky parcels arrive within a month." is no part of
        "Standard parcels arrive within a week.". A part may have grown by more if it has most of what `rest` left out,
        unless `rest` has replaced those words.
        """
        left_out = self._words[whole] - self._words[rest]
        taken = self._words[part] & left_out
        replacements = self._words[rest] - self._words[whole]
        has_remainder = len(taken) >= _MIN_JOINED * len(left_out) and len(taken) > len(replacements) + 1
        return has_remainder or len(taken) >= len(self._words[part] - self._words[whole])


def _pair_changed_blocks(
    old: Sequence[MessageKey], new: Sequence[MessageKey]
) -> Iterator[tuple[Sequence[MessageKey], MessageKey]]:
    """Follow blocks through edits, splits and joins by their words. Their order decides where the words do not."""
    words = _Words((*old, *new))
    has_same_count = len(old) == len(new)
    # Of equally similar blocks, the first wins: the one at the same position.
    in_place = dict((*zip(old, new, strict=True), *zip(new, old, strict=True))) if has_same_count else {}

    def find_closest_to(key: MessageKey, others: Sequence[MessageKey]) -> MessageKey:
        return words.find_closest(key, (in_place.get(key, others[0]), *others))

    successors = {old_key: find_closest_to(old_key, new) for old_key in old}
    closest_blocks = {new_key: find_closest_to(new_key, old) for new_key in new}

    mutual_pairs = [(old_key, new_key) for old_key, new_key in successors.items() if closest_blocks[new_key] == old_key]
    continued = {old_key for old_key, new_key in mutual_pairs if is_related(old_key, new_key)}

    def is_taken(old_key: MessageKey, new_key: MessageKey) -> bool:
        """Return whether an old block continues in another new one, and no part of it in this one."""
        successor = successors[old_key]
        if successor == new_key or old_key not in continued:
            return False
        return not words.is_split_off(new_key, old_key, rest=successor)

    for new_key in new:
        origins = [old_key for old_key in old if successors[old_key] == new_key]
        joined = [old_key for old_key in origins if words.measure_share(old_key, new_key) >= _MIN_JOINED]
        available = [old_key for old_key in old if not is_taken(old_key, new_key)]
        if not available:
            continue
        closest = words.find_closest(new_key, available)
        resembles_old_block = is_related(closest, new_key)
        same_position = in_place.get(new_key)
        if same_position in available and (closest_blocks[new_key] == same_position or not resembles_old_block):
            # Edited in place, or rewritten so much that only its position is left to go by.
            yield [same_position], new_key
        elif len(joined) > 1:
            # Several paragraphs became one.
            yield joined, new_key
        elif resembles_old_block or successors[closest] == new_key:
            # Moved, or split off from a longer paragraph.
            yield [closest], new_key
