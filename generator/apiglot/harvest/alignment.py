"""Split a translated description into the paragraphs, list items and enum values of its English.

Enum values are matched by name. Translators often join or split the other blocks, so these are aligned by dynamic
programming: each English block gets a run of fragments, at a cost that grows with differences in length, sentence
count, structure and untranslated names. A block is doubtful if another split is almost as cheap.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from apiglot.i18n.checks.length import weighted_length
from apiglot.text.blocks import iter_translatable
from apiglot.text.description import parse_description
from apiglot.text.inline import split_sentences

PARAGRAPH, ITEM, _VALUE = "paragraph", "list item", "value "
# `"Delete" means`, `` `"Delete"` (default): means``, `Delete - means`, or the value alone.
_LEADING_VALUE = re.compile(
    r"""(?:[`"'«“„]+(?P<quoted>[^`"'»”“]*)[`"'»”“]+|(?P<plain>[A-Za-z0-9_./*+-]*[A-Za-z0-9*]))"""
    r"\s*(?:[:：—–]\s*|- )?(?P<rest>.*)",
    re.DOTALL,
)
_ASCII_WORD = re.compile(r"[A-Za-z0-9]{2,}|[0-9]")
_QUOTED_END = re.compile(r"(?<=[\"'”»]\.) +(?=\S)")
_CLAUSE_END = re.compile(r"(?<=[:;]) +|(?<=[：；])| (?=[-•] )")
_BULLET = re.compile(r"\A(?:[-*•]|\d[.)]) +")
_MAX_SPANS = 100_000
_SMOOTHING = 25
"""Characters added to both lengths, because short texts vary a lot."""
_LENGTH_COST, _NAME_COST, _SENTENCE_COST, _KIND_COST = 12.0, 1.5, 0.7, 0.5
_SPLIT_COST, _CLAUSE_COST, _JOIN_COST, _MISSING_COST = 1.0, 2.0, 2.0, 6.0
_MIN_MARGIN = 1.5
_MAX_DEVIATION, _MAX_REGROUPED_DEVIATION = math.log(2), math.log(1.45)


class Block(NamedTuple):
    """One translatable part of a description."""

    kind: str
    """`paragraph`, `list item`, `cell` or `value Retain`."""
    text: str


class Aligned(NamedTuple):
    """The translation of a block, which is empty if the page lacks it."""

    text: str = ""
    doubt: str = ""


class _Fragment(NamedTuple):
    text: str
    kind: str
    split_cost: float
    """The cost of starting a message here; 0 at the start of one of the page's blocks."""


def split_blocks(description: str) -> list[Block]:
    """Return the blocks of a description, in the order of message paths."""
    return [Block(kind, node.text) for kind, node in iter_translatable(parse_description(description).blocks)]


def iter_sentences(text: str) -> Iterator[str]:
    """Yield the sentences of a text in any language."""
    return (part for sentence in split_sentences(text) for part in _QUOTED_END.split(sentence))


def count_sentences(text: str) -> int:
    """Count the sentences of a text in any language."""
    return sum(1 for _ in iter_sentences(text))


def join_sentences(texts: Iterable[str]) -> str:
    """Join texts with spaces, except after Chinese and Japanese punctuation."""
    return re.sub(r"(?<=[。！？：；]) ", "", " ".join(filter(None, texts)))


def align(english: Sequence[Block], translated: Sequence[Block]) -> list[Aligned]:
    """Return the translation of each English block."""
    prose = [block for block in english if not block.kind.startswith(_VALUE)]
    remaining, values = _extract_values(english, translated)
    aligned = iter(_align_prose(prose, _restore_item_order(prose, remaining)))
    return [Aligned(values.get(kind, "")) if kind.startswith(_VALUE) else next(aligned) for kind, _ in english]


def _split_value(block: Block) -> tuple[str | None, str]:
    """Return the value that a list item starts with, if any, and its explanation."""
    if block.kind.startswith(_VALUE):
        return block.kind.removeprefix(_VALUE), block.text
    match = _LEADING_VALUE.fullmatch(block.text) if block.kind == ITEM else None
    return (match["plain"] or match["quoted"], match["rest"]) if match else (None, block.text)


def _extract_values(english: Sequence[Block], translated: Sequence[Block]) -> tuple[list[Block], dict[str, str]]:
    """Separate the list of enum values, and the title above it, from the other blocks."""
    values = {kind.removeprefix(_VALUE) for kind, _ in english if kind.startswith(_VALUE)}
    listed = {_split_value(block)[0] for block in english if block.kind == ITEM}
    runs = [list(run) for _, run in groupby(translated, lambda block: block.kind == PARAGRAPH)]
    for position, run in reversed(list(enumerate(runs))):
        items = {name: text for name, text in map(_split_value, run) if name is not None}
        is_generated = all(block.text.startswith('`"') for block in run) and position == len(runs) - 1
        if not items or not (is_generated or 2 * len(items.keys() & values) >= len(run)):
            continue
        before = [block for earlier in runs[:position] for block in earlier]
        # The prose may list the same values. Then only a second list is the enum.
        if items.keys() & listed and not (is_generated and values) and all(block.kind != ITEM for block in before):
            break
        if before and before[-1].text.endswith((":", "：")):
            kept = join_sentences(list(iter_sentences(before.pop().text))[:-1])
            before += [Block(PARAGRAPH, kept)] if kept else []
        after = [block for later in runs[position + 1 :] for block in later]
        return before + after, {_VALUE + name: text for name, text in items.items()}
    return list(translated), {}


def _restore_item_order(english: Sequence[Block], translated: list[Block]) -> list[Block]:
    """Put list items that start with a unique value into the order of the English."""
    wanted, found = ([_split_value(block)[0] for block in blocks] for blocks in (english, translated))
    shared = [name for name in wanted if name and wanted.count(name) == found.count(name) == 1]
    ordered = (translated[found.index(name)] for name in shared)
    return [next(ordered) if name in shared else block for name, block in zip(found, translated, strict=True)]


def _align_prose(english: Sequence[Block], translated: Sequence[Block]) -> list[Aligned]:
    if not english or not translated:
        return [Aligned()] * len(english)
    if len(english) == len(translated) == 1:
        return [Aligned(translated[0].text)]
    fragments = list(_split_fragments(translated))
    if len(english) * len(fragments) ** 2 <= 2 * _MAX_SPANS:
        return _Aligner(english, fragments).solve()
    doubt = "the description is too long to align reliably"
    if len(english) == len(translated):
        return [Aligned(block.text, doubt) for block in translated]
    return [Aligned(join_sentences(block.text for block in translated), doubt), *[Aligned()] * (len(english) - 1)]


def _split_fragments(blocks: Sequence[Block]) -> Iterator[_Fragment]:
    """Cut blocks at the ends of sentences and clauses. The fragments of a block add up to its exact text."""
    for kind, text in blocks:
        cuts = {match.end(): _CLAUSE_COST for match in _CLAUSE_END.finditer(text)}
        position = 0
        for sentence in iter_sentences(text):
            start = text.index(sentence, position)
            cuts[start], position = _SPLIT_COST, start + len(sentence)
        cuts[0] = 0.0
        for start, end in pairwise(sorted({*cuts, len(text)})):
            yield _Fragment(text[start:end], kind, cuts[start])


def _find_names(text: str) -> set[str]:
    return {word.lower().rstrip("s") for word in _ASCII_WORD.findall(text)}


def _find_untranslated_names(text: str, *, is_latin: bool) -> set[str]:
    """Return all ASCII words or, in a language with Latin script, only those that look like code."""
    return _find_names(" ".join(re.findall(r'`[^`]*`|"[^"]*"|\b\w+[A-Z]\w*|\d+', text)) if is_latin else text)


class _Aligner:
    """Find the cheapest assignment of consecutive fragments to English blocks."""

    def __init__(self, english: Sequence[Block], fragments: Sequence[_Fragment]) -> None:
        self._english, self._fragments = english, fragments
        self._lengths = [weighted_length(each.text) for each in fragments]
        is_latin = not any(re.search(r"[^\W\x00-\u024f\u1e00-\u1eff]", each.text) for each in fragments)
        known = _find_names(" ".join(block.text for block in english))
        self._names = [_find_untranslated_names(each.text, is_latin=is_latin) & known for each in fragments]
        pairs = zip((None, *english), english, strict=False)
        self._costs = [dict(self._price_spans(block, before)) for before, block in pairs]

    def _follows_whole_item(self, start: int, item: Block | None) -> bool:
        """Return whether the page's list item has all the sentences of the English one before a fragment."""
        is_sentence = self._fragments[start].split_cost == _SPLIT_COST
        if item is None or item.kind != ITEM or not is_sentence:
            return False
        first = max(position for position in range(start) if not self._fragments[position].split_cost)
        return count_sentences(self._join(first, start)) >= count_sentences(item.text)

    def _price_spans(self, block: Block, before: Block | None) -> Iterator[tuple[tuple[int, int], float]]:
        """Yield ((start, end), cost) for every run of fragments, including the empty ones."""
        names, sentences = _find_names(block.text), count_sentences(block.text)
        yield from (((start, start), _MISSING_COST) for start in range(len(self._fragments) + 1))
        for start, first in enumerate(self._fragments):
            cost = first.split_cost + _KIND_COST * (first.kind != block.kind)
            if first.kind == ITEM and block.kind == PARAGRAPH:
                # The end of a list item must not fill in for a paragraph that the page lacks.
                is_end = first.split_cost and not self._follows_whole_item(start, before)
                cost += 2 * _MISSING_COST if is_end else _JOIN_COST
            length, count = 0.0, 1
            for position in range(start, len(self._fragments)):
                split_cost = self._fragments[position].split_cost
                length += self._lengths[position]
                cost += _NAME_COST * len(self._names[position] - names)
                if position > start:
                    cost += _JOIN_COST * (not split_cost)
                    count += split_cost != _CLAUSE_COST
                mismatch = _LENGTH_COST * _deviation(length, block) ** 2 + _SENTENCE_COST * abs(count - sentences)
                yield (start, position + 1), cost + mismatch

    def solve(self) -> list[Aligned]:
        """Return the text of each block, with a doubt where the alignment is uncertain."""
        size = len(self._fragments)
        # before[i][p] is the cheapest cost of blocks [:i] on fragments [:p]; after[i][p] of [i:] on [p:].
        before, after = ([[math.inf] * (size + 1) for _ in range(len(self._costs) + 1)] for _ in range(2))
        before[0][0] = after[-1][size] = 0.0
        for i, costs in enumerate(self._costs):
            for (start, end), cost in costs.items():
                before[i + 1][end] = min(before[i + 1][end], before[i][start] + cost)
        for i, costs in reversed(list(enumerate(self._costs))):
            for (start, end), cost in costs.items():
                after[i][start] = min(after[i][start], cost + after[i + 1][end])
        spans, margins, position = [], [], 0
        for i, costs in enumerate(self._costs):
            totals = {span: before[i][span[0]] + cost + after[i + 1][span[1]] for span, cost in costs.items()}
            best = min((span for span in totals if span[0] == position), key=totals.__getitem__)
            lowest = totals.pop(best)
            margins.append(min(totals.values()) - lowest)
            spans.append(best)
            position = best[1]
        return [Aligned(self._join(*span), self._find_doubt(i, spans, margins[i])) for i, span in enumerate(spans)]

    def _join(self, start: int, end: int) -> str:
        parts: list[str] = []
        for fragment in self._fragments[start:end]:
            if parts and fragment.split_cost:
                parts[-1] += fragment.text
            else:
                # List items that become one paragraph still need a separator.
                is_unseparated = parts and fragment.kind == ITEM and parts[-1][-1] not in ".,:;。，：；"
                parts[-1:] = [parts[-1] + ";"] if is_unseparated else parts[-1:]
                parts.append(_BULLET.sub("", fragment.text) if fragment.split_cost else fragment.text)
        return join_sentences(part.strip() for part in parts)

    def _has_extra_paragraph(self, start: int, end: int, block: Block) -> bool:
        """Return whether joined paragraphs would have enough sentences and length without the first or last."""
        breaks = [position for position in range(start + 1, end) if not self._fragments[position].split_cost]
        if count_sentences(self._join(start, end)) <= count_sentences(block.text):
            return False
        return all(self._fragments[position].kind == PARAGRAPH for position in breaks) and any(
            count_sentences(self._join(first, last)) >= count_sentences(block.text)
            and _deviation(sum(self._lengths[first:last]), block) > -_MAX_REGROUPED_DEVIATION
            for first, last in ((start, breaks[-1]), (breaks[0], end))
        )

    def _find_doubt(self, i: int, spans: list[tuple[int, int]], margin: float) -> str:
        (start, end), block = spans[i], self._english[i]
        if start == end:
            return ""
        if margin < _MIN_MARGIN:
            return "the page has different paragraphs, and it is unclear where this one starts or ends"
        neighbors = (j for j in (i - 1, i + 1) if 0 <= j < len(spans))
        may_be_merged = block.kind == PARAGRAPH or count_sentences(self._join(start, end)) > count_sentences(block.text)
        if may_be_merged and any(spans[j][0] == spans[j][1] for j in neighbors):
            return "the page lacks a neighboring paragraph or list item, which may be merged into this text"
        is_split = any(each.split_cost for each in (self._fragments[start], *self._fragments[end : end + 1]))
        is_joined = not all(each.split_cost for each in self._fragments[start + 1 : end])
        if is_joined and self._has_extra_paragraph(start, end, block):
            return "the page seems to have a paragraph that the English lacks"
        limit = _MAX_REGROUPED_DEVIATION if is_split or is_joined else _MAX_DEVIATION
        if abs(_deviation(sum(self._lengths[start:end]), block)) > limit:
            return "the page has different paragraphs, and the length of this one does not match the English"
        return ""


def _deviation(length: float, block: Block) -> float:
    return math.log((length + _SMOOTHING) / (len(block.text) + _SMOOTHING))
