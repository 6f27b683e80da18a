r"""Split a translated description into the paragraphs, list items and enum values of its source.

Enum values are matched by name. Translators often join or split the other blocks, so these are aligned by their
sentences (sentence_alignment.py). A long description is first cut at the blocks that certainly translate each other
(anchoring.py). Here a translator joined two paragraphs:

>>> from apiglot.harvest.blocks import split_blocks
>>> source = split_blocks("The power of the lamp.\n\nIt cannot be changed.")
>>> [block.text for block in align(source, split_blocks("Die Leistung der Lampe. Sie ist unveränderlich."))]
['Die Leistung der Lampe.', 'Sie ist unveränderlich.']
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from apiglot.harvest.anchoring import AlignedPair, BlockShape, pair_blocks
from apiglot.harvest.blocks import (
    ITEM,
    PARAGRAPH,
    Aligned,
    Block,
    count_sentences,
    find_names,
    find_untranslated_names,
    has_latin_script,
    iter_sentences,
    join_sentences,
)
from apiglot.harvest.sentence_alignment import UNCLEAR, align_sentences
from apiglot.i18n.checks.length import weighted_length

# `"Delete" means`, `` `"Delete"` (default): means``, `Delete - means`, or the value alone.
_LEADING_VALUE = re.compile(
    r"""(?:[`"'«“„]+(?P<quoted>[^`"'»”“]*)[`"'»”“]+"""  # a value in any language's quotes
    r"|(?P<plain>[A-Za-z0-9_./*+-]*[A-Za-z0-9*]))"  # or a bare one, without final punctuation
    r"\s*(?:[:：—–]\s*|- )?(?P<rest>.*)",  # an optional colon or dash, and the explanation
    re.DOTALL,
)
_MIN_PAIRS = 3
"""With fewer blocks, a missing one cannot be told from one that was merged into its neighbour."""
_TOO_LONG = "the description is too long to align reliably"


class _ValueItem(NamedTuple):
    """A block, read as an enum value with its explanation."""

    value: str | None
    """None if the block does not start with one."""
    explanation: str


def align(source: Sequence[Block], translated: Sequence[Block]) -> list[Aligned]:
    """Return the translation of each source block, in the same order.

    The two descriptions need not have equally many blocks: one translated paragraph can be divided between two
    source paragraphs, or the reverse.
    """
    source_prose = [block for block in source if not block.is_enum_value]
    translated_prose, explanations = _extract_values(source, translated)
    translated_prose = _restore_item_order(source_prose, translated_prose)
    aligned_prose = iter(_align_prose(source_prose, translated_prose))

    aligned = []
    for block in source:
        if block.is_enum_value:
            aligned.append(Aligned(explanations.get(block.enum_value, "")))
        else:
            aligned.append(next(aligned_prose))
    return aligned


def _split_value(block: Block) -> _ValueItem:
    if block.is_enum_value:
        return _ValueItem(block.enum_value, block.text)
    match = _LEADING_VALUE.fullmatch(block.text) if block.kind == ITEM else None
    if not match:
        return _ValueItem(None, block.text)
    return _ValueItem(match["plain"] or match["quoted"], match["rest"])


def _extract_values(source: Sequence[Block], translated: Sequence[Block]) -> tuple[list[Block], dict[str, str]]:
    """Find the last list of enum values in a translation.

    Return the other blocks without the list's title, and the explanation of each value.
    """
    enum_values = {block.enum_value for block in source if block.is_enum_value}
    values_in_prose = {_split_value(block).value for block in source if block.kind == ITEM}
    for start, end in reversed(_find_runs(translated)):
        before, run, after = translated[:start], translated[start:end], translated[end:]
        explanations = {value: text for value, text in map(_split_value, run) if value is not None}
        # Kubernetes' generator ends a description with items such as `"Delete"`, in backticks.
        is_generated = not after and all(block.text.startswith('`"') for block in run)
        is_mostly_enum = 2 * len(explanations.keys() & enum_values) >= len(run)
        lists_values = explanations and (is_generated or is_mostly_enum)
        if not lists_values:
            continue

        # The prose may list the same values. Then only a second list is the enum.
        is_first_list = all(block.kind != ITEM for block in before)
        repeats_prose = bool(explanations.keys() & values_in_prose)
        is_generated_enum = is_generated and bool(enum_values)
        if is_first_list and repeats_prose and not is_generated_enum:
            break
        return [*_drop_list_title(before), *after], explanations
    return list(translated), {}


def _find_runs(blocks: Sequence[Block]) -> list[tuple[int, int]]:
    """Return the start and end of each run of paragraphs, and of each run of other blocks."""
    runs = []
    start = 0
    for _, run in groupby(blocks, lambda block: block.kind == PARAGRAPH):
        end = start + len(list(run))
        runs.append((start, end))
        start = end
    return runs


def _drop_list_title(blocks: Sequence[Block]) -> list[Block]:
    """Remove the last sentence if it ends with a colon, as "Possible enum values:" does."""
    if not blocks or not blocks[-1].text.endswith((":", "：")):
        return list(blocks)
    *earlier, last = blocks
    sentences = list(iter_sentences(last.text))
    remainder = join_sentences(sentences[:-1])
    return [*earlier, Block(PARAGRAPH, remainder)] if remainder else earlier


def _restore_item_order(source: Sequence[Block], translated: list[Block]) -> list[Block]:
    """Put list items that start with a unique value into the order of the source. Other blocks keep their places."""
    source_values = [_split_value(block).value for block in source]
    translated_values = [_split_value(block).value for block in translated]
    source_counts, translated_counts = Counter(source_values), Counter(translated_values)
    indexes = {value: index for index, value in enumerate(translated_values)}
    positions = []
    for value in filter(None, source_values):
        is_unique = source_counts[value] == translated_counts[value] == 1
        if is_unique:
            positions.append(indexes[value])

    reordered = list(translated)
    for new_position, old_position in zip(sorted(positions), positions, strict=True):
        reordered[new_position] = translated[old_position]
    return reordered


def _align_prose(source: Sequence[Block], translated: Sequence[Block]) -> list[Aligned]:
    """Align by sentences. Where that is too slow or meets an extra block, pair whole blocks first."""
    if not source or not translated:
        return [Aligned()] * len(source)
    if len(source) == len(translated) == 1:
        return [Aligned(translated[0].text)]

    aligned = align_sentences(source, translated)
    if aligned is None:
        return list(_align_between_pairs(source, translated))

    can_pair_blocks = min(len(source), len(translated)) >= _MIN_PAIRS
    # Equal counts prove nothing: a translation can lack one paragraph and have another.
    if can_pair_blocks and len(source) == len(translated):
        return _doubt_unconfirmed(aligned, translated, _pair_whole_blocks(source, translated))
    # Aligning by sentences must use every fragment, so one extra block can unsettle all its neighbours.
    if can_pair_blocks and _has_stray_block(aligned, translated):
        return list(_align_between_pairs(source, translated))
    return _doubt_around_stray(aligned, translated)


def _has_stray_block(aligned: Sequence[Aligned], translated: Sequence[Block]) -> bool:
    """Return whether one side has one more block, and no clear split or join explains it."""
    if abs(len(aligned) - len(translated)) != 1:
        return False
    return any(result.doubt or not result.text for result in aligned)


def _doubt_around_stray(aligned: Sequence[Aligned], translated: Sequence[Block]) -> list[Aligned]:
    """Doubt the uncut blocks if there is a stray one. A wrong guess at its position shifts them all by one."""
    if not _has_stray_block(aligned, translated):
        return list(aligned)
    uncut_texts = {block.text for block in translated}
    return [_add_doubt(result) if result.text in uncut_texts else result for result in aligned]


def _add_doubt(result: Aligned) -> Aligned:
    return result._replace(doubt=result.doubt or UNCLEAR)


def _doubt_unconfirmed(
    aligned: Sequence[Aligned], translated: Sequence[Block], pairs: Sequence[AlignedPair]
) -> list[Aligned]:
    """Doubt the blocks that only their position pairs. A missing and an extra block shift all those between them.

    A shift involves at least two neighbours. A single unconfirmed block is more likely a free translation.
    """
    confirmed = {pair.source for pair in pairs if pair.is_certain and pair.source == pair.translation}
    unconfirmed = set(range(len(aligned))) - confirmed
    checked = []
    for index, (result, block) in enumerate(zip(aligned, translated, strict=True)):
        may_be_shifted = index in unconfirmed and (index - 1 in unconfirmed or index + 1 in unconfirmed)
        is_guess = may_be_shifted and result.text == block.text
        checked.append(_add_doubt(result) if is_guess else result)
    return checked


def _align_between_pairs(source: Sequence[Block], translated: Sequence[Block]) -> Iterator[Aligned]:
    """Take the certain pairs of whole blocks as they are, and align each run of blocks between them by itself."""
    pairs = _pair_whole_blocks(source, translated)
    likely_texts = {pair.source: translated[pair.translation].text for pair in pairs}
    anchors = [pair for pair in pairs if pair.is_certain]
    before_first = AlignedPair(-1, -1, is_certain=True)
    after_last = AlignedPair(len(source), len(translated), is_certain=True)

    for previous, anchor in pairwise([before_first, *anchors, after_last]):
        source_run = source[previous.source + 1 : anchor.source]
        translated_run = translated[previous.translation + 1 : anchor.translation]
        is_unshifted = previous.source == previous.translation and anchor.source == anchor.translation
        if is_unshifted and len(source) == len(translated):
            # Only their positions pair these blocks, so they need a review.
            for block in translated_run:
                yield Aligned(block.text, _TOO_LONG)
        elif aligned := align_sentences(source_run, translated_run):
            yield from _doubt_around_stray(aligned, translated_run)
        else:
            # The run is empty, or still too long to align by sentences.
            for index in range(previous.source + 1, anchor.source):
                yield Aligned(likely_texts.get(index, ""), UNCLEAR)
        if anchor is not after_last:
            yield Aligned(translated[anchor.translation].text)


def _pair_whole_blocks(source: Sequence[Block], translated: Sequence[Block]) -> list[AlignedPair]:
    return pair_blocks(_measure_blocks(source, translated), _measure_blocks(translated, source))


def _measure_blocks(blocks: Sequence[Block], other_side: Sequence[Block]) -> list[BlockShape]:
    """Return the features by which `pair_blocks` compares blocks with those in the other language."""
    is_latin = has_latin_script(block.text for block in blocks)
    other_names = find_names(" ".join(block.text for block in other_side))
    shapes = []
    for kind, text in blocks:
        shape = BlockShape(
            # The kind of a heading is its marker, such as `##`.
            kind=text.partition(" ")[0] if text.startswith("#") else kind,
            length=weighted_length(text),
            sentences=count_sentences(text),
            words=frozenset(find_names(text)),
            names=frozenset(find_untranslated_names(text, is_latin=is_latin) & other_names),
        )
        shapes.append(shape)
    return shapes
