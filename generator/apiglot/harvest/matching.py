"""Match a translated description to the messages of the API, and determine which source each part translates.

The translation is aligned with the source that it was made from, and a diff maps that source to the current one. Here
the source has changed since, so the translation is outdated:

>>> match_description("Bis 40 W.", "Up to 40 W.", "Up to 60 W.", "Up to 60 W.")[0][:3]
('Up to 60 W.', 'Bis 40 W.', 'Up to 40 W.')
"""

import re
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import groupby
from typing import NamedTuple

from apiglot.harvest.alignment import align
from apiglot.harvest.blocks import (
    ITEM,
    PARAGRAPH,
    Aligned,
    Block,
    count_sentences,
    iter_sentences,
    join_sentences,
    split_blocks,
)
from apiglot.text.commonmark import CommonMark, copy_syntax

# Letters, digits, and the characters that change a limit: `>= -1.5` differs from `> 15`.
_SIGNIFICANT = re.compile(r"[^\W_]|[<>=%]|!(?==)|-(?=\d)|(?<=\d)\.(?=\d)")
# The start of a list item such as `Always: all day` or `"Never" is cold`.
_ITEM_LABEL = re.compile(r'\w+:|"[^"]+"')
# What follows the last colon in `in the range: [0, 5)`. Pages run a code block into its paragraph like that.
_AFTER_COLON = re.compile(r"(?:(?<=:) |(?<=：))[^:：]+\Z")
# The numbers in `Steps: 1. Load. 2. Fire.`, which are not part of a rendered list's text.
_LIST_NUMBER = re.compile(r"(?:^|(?<=[.:;] ))\s*\d[.)] ", re.MULTILINE)
_BULLET_OR_FENCE = re.compile(r"(?m)^\s*[-*•] |```| - ")


class BlockMatch(NamedTuple):
    """The translation of one block of the current source."""

    msgid: str
    translation: str
    """Empty if the page lacks this block."""
    source: str
    """The source that was translated: `msgid` if it is unchanged, and empty if it is unknown."""
    doubt: str
    is_unedited: bool = False
    """Whether it is a block of an edited document that is still as Apiglot wrote it."""


def fingerprint(text: str) -> str:
    """Reduce a text to its letters, numbers and operators, which survive rendering as a page."""
    return "".join(_SIGNIFICANT.findall(_LIST_NUMBER.sub("", text))).casefold()


def match_description(translation: str, source: str, full: str, shown: str) -> list[BlockMatch]:
    """Return a match for each block of `shown`.

    Args:
        translation: The description on the translated page.
        source: The source that it was translated from; empty if that is unknown.
        full: The current description in the API.
        shown: The same without the boilerplate that Apiglot's pages omit, such as "Standard object's metadata."
    """
    translation, source = copy_syntax(full, translation), copy_syntax(full, source)
    if not _includes_boilerplate(translation, full, shown):
        is_unchanged = fingerprint(source) == fingerprint(full)
        return _match_blocks(split_blocks(shown), shown, translation, shown if is_unchanged else source)

    def is_shown(sentence: str) -> bool:
        return fingerprint(sentence) in fingerprint(shown)

    # The boilerplate gets blocks of its own, so that its translation can be left out.
    blocks = []
    for kind, text in split_blocks(full):
        for _, sentences in groupby(iter_sentences(text), is_shown):
            blocks.append(Block(kind, " ".join(sentences)))
    matches = _match_blocks(blocks, full, translation, source)
    return [_combine(block.text, matches) for block in split_blocks(shown)]


def _includes_boilerplate(translation: str, full: str, shown: str) -> bool:
    """Return whether a translation's number of sentences is at least as close to `full` as to `shown`."""
    if full == shown:
        return False
    count = count_sentences(translation)
    return abs(count - count_sentences(full)) <= abs(count - count_sentences(shown))


def _combine(shown: str, matches: list[BlockMatch]) -> BlockMatch:
    """Return the match for one shown block, by joining the matches of its sentences and leaving out boilerplate."""
    parts = [match for match in matches if fingerprint(match.msgid) in fingerprint(shown)]
    covered_text = " ".join(part.msgid for part in parts if part.translation)
    if fingerprint(covered_text) != fingerprint(shown):
        whole = join_sentences(match.translation for match in matches)
        return BlockMatch(shown, whole, "", "the page includes boilerplate that this message omits; remove it")
    is_unchanged = all(part.source == part.msgid for part in parts)
    source = shown if is_unchanged else join_sentences(part.source for part in parts)
    any_doubt = max(part.doubt for part in parts)
    translation = join_sentences(part.translation for part in parts)
    return BlockMatch(shown, translation, source, any_doubt)


def _match_blocks(current: Sequence[Block], description: str, translation: str, source: str) -> list[BlockMatch]:
    translated = split_blocks(_restore_breaks(translation, current))
    translated = _drop_code(translated, description, current)
    is_source_known = bool(source)
    if is_source_known and not _is_unchanged(source, description, current, translation):
        # The translation follows the structure of the old source, whose unchanged blocks are still usable.
        previous = _drop_code(split_blocks(source), description, current)
        return list(_carry_over(previous, align(previous, translated), current))

    matches = []
    for block, aligned in zip(current, align(current, translated), strict=True):
        matches.append(BlockMatch(block.text, aligned.text, block.text if is_source_known else "", aligned.doubt))
    return matches


def _restore_breaks(translation: str, current: Sequence[Block]) -> str:
    """Split a flattened text at formulas and list labels, which stay the same in every language."""
    # Print views lose list markers. A text that still has bullets or fences was not flattened.
    if len(current) == 1 or isinstance(translation, CommonMark) or _BULLET_OR_FENCE.search(translation):
        return translation
    for kind, text in current:
        label = _ITEM_LABEL.match(text) if kind == ITEM else None
        is_formula = "=" in text
        if label:
            translation = _break_at(translation, label[0], ends_block=False)
        elif is_formula:
            translation = _break_at(translation, text, ends_block=True)
    return translation


def _break_at(translation: str, literal: str, *, ends_block: bool) -> str:
    """Start a paragraph at a literal text, if the translation has it exactly once, with any spacing."""
    pattern = r"\s*".join(map(re.escape, literal.split()))
    replacement = r"\n\n\g<0>\n\n" if ends_block else r"\n\n\g<0>"
    split, count = re.subn(rf"(?<=\s){pattern}", replacement, translation)
    return re.sub(r"\n\n +", "\n\n", split) if count == 1 else translation


def _drop_code(blocks: list[Block], description: str, current: Sequence[Block]) -> list[Block]:
    """Remove text that repeats a code block of the description, which is not a message."""
    whole = fingerprint(description)
    prose = fingerprint(" ".join(block.text for block in current))

    def is_code(text: str) -> bool:
        key = fingerprint(text)
        return key in whole and key not in prose

    def trim(block: Block) -> Block:
        match = _AFTER_COLON.search(block.text)
        return block._replace(text=block.text[: match.start()]) if match and is_code(match[0]) else block

    return [trim(block) for block in blocks if not (block.kind == PARAGRAPH and is_code(block.text))]


def _is_unchanged(source: str, description: str, current: Sequence[Block], translation: str) -> bool:
    """Return whether the source that was translated, which a page may quote in HTML comments, is still current."""
    if fingerprint(source) == fingerprint(description):
        return True
    # Comments often omit a formula that the translation repeats as it is.
    remaining = "".join(fingerprint(block.text) for block in _drop_code(split_blocks(source), description, current))
    for block in current:
        key = fingerprint(block.text)
        if remaining.startswith(key):
            remaining = remaining.removeprefix(key)
        elif key not in fingerprint(translation):
            return False
    return not remaining


def _carry_over(
    previous: Sequence[Block], aligned: Sequence[Aligned], current: Sequence[Block]
) -> Iterator[BlockMatch]:
    """Yield a match for each current block, given the translation of each previous one in `aligned`."""
    old_keys = [fingerprint(block.text) for block in previous]
    new_keys = [fingerprint(block.text) for block in current]
    diff = SequenceMatcher(None, old_keys, new_keys, autojunk=False)
    for _, old_start, old_end, new_start, new_end in diff.get_opcodes():
        old = slice(old_start, old_end)
        new = slice(new_start, new_end)
        has_same_words = "".join(old_keys[old]) == "".join(new_keys[new])
        is_reworded_in_place = len(old_keys[old]) == len(new_keys[new]) and not has_same_words
        if old_keys[old] == new_keys[new] or is_reworded_in_place:
            matches = _pair_in_order(previous[old], aligned[old], current[new])
        else:
            matches = _realign(previous[old], aligned[old], current[new])
        for match in matches:
            # The same words in other blocks do not make a translation outdated.
            yield match._replace(source=match.msgid) if has_same_words else match


def _pair_in_order(old: Sequence[Block], aligned: Sequence[Aligned], new: Sequence[Block]) -> Iterator[BlockMatch]:
    for old_block, translation, new_block in zip(old, aligned, new, strict=True):
        yield BlockMatch(new_block.text, translation.text, old_block.text, translation.doubt)


def _realign(old: Sequence[Block], aligned: Sequence[Aligned], new: Sequence[Block]) -> Iterator[BlockMatch]:
    """Align the translations of old blocks with the new ones, after blocks were split, joined, added or removed."""
    source = " ".join(block.text for block in old)
    any_old_doubt = max((translation.doubt for translation in aligned), default="")
    translated = []
    for block, translation in zip(old, aligned, strict=True):
        if translation.text:
            translated.append(Block(block.kind, translation.text))
    for block, translation in zip(new, align(new, translated), strict=True):
        yield BlockMatch(block.text, translation.text, source, any_old_doubt or translation.doubt)
