"""Find the blocks that a translator may have put in another order, which a checksum of the original does not rule out.

"Alcohol, Cloth, Water" is sorted in German as "Lappen, Spiritus, Wasser", so its first two pairs are crosswise.
Siblings are the items of a bulleted list, the rows of a table, terms or sections. A name, a number, code or a link can
show which is which. Those without such proof are held if people sort their like: they are no sentences, or the original
is alphabetical. The translation's order is not read, since each language has its own.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Literal, NamedTuple

from apiglot.harvest.guides.layout import PlainLine, remove_layout
from apiglot.harvest.guides.texts import BLOCK, FileText, SplitFile

_Kind = Literal["item", "row", "term", "section"]

_TOKEN = re.compile(r"[a-z][a-z0-9_]{2,}|\d+")
"""Finds `linux`, `node_name` and `80`. A shorter word, such as "in", can be in both languages by chance."""
_SENTENCE_END = re.compile(r"[.:!?。：！？][*_]*\Z")
"""The end of `**Call us.**`"""
_MIN_SORTED = 3
"""Two siblings are sorted by chance half of the time."""


class _Line(NamedTuple):
    """A line of the original, and the indexes of the blocks that start in it."""

    plain: PlainLine
    indexes: Sequence[int]
    kind: _Kind | None
    """The kind of the sibling that it opens."""

    @property
    def depth(self) -> int:
        """The level of a heading, or the indentation of another line."""
        if self.kind == "section":
            return self.plain.content.index(" ")
        return len(self.plain.margin)


class _Sibling(NamedTuple):
    """An item, a row, a term or a section, with all that belongs to it."""

    kind: _Kind
    indexes: Sequence[int]
    rest: str
    """Its marks, numbers and samples, which the translation has at the same place."""


def find_unproven_blocks(original: SplitFile, translation: SplitFile) -> set[int]:
    """Return the indexes of the blocks that may be paired crosswise. The files must have the same kinds of blocks."""
    unproven: set[int] = set()
    for siblings in _iter_siblings(_list_lines(original)):
        openings = [original.blocks[sibling.indexes[0]] for sibling in siblings]
        # Nearly every heading is no sentence, so that says nothing.
        are_names = siblings[0].kind != "section" and _are_names(openings)
        if are_names or _is_sorted(openings):
            for sibling in _iter_interchangeable(siblings, original.blocks, translation.blocks):
                unproven.update(sibling.indexes)
    return unproven


def _list_lines(file: SplitFile) -> list[_Line]:
    all_indexes = iter(range(len(file.blocks)))
    lines: list[_Line] = []
    for plain in remove_layout(file.rest):
        indexes = list(islice(all_indexes, plain.content.count(BLOCK)))
        if plain.role == "table rule" and lines:
            lines[-1] = lines[-1]._replace(kind=None)  # The headings of the columns are no row.
        lines.append(_Line(plain, indexes, _find_kind(plain, [file.blocks[index] for index in indexes])))
    return lines


def _find_kind(line: PlainLine, blocks: Sequence[FileText]) -> _Kind | None:
    """The marks decide, since an item or a row can start with any kind of block, such as a link."""
    if line.role != "other":
        return "row" if line.role == "row" else None
    if line.content.startswith("- "):
        return "item"
    if line.content.startswith("#") and not line.margin:
        return "section"
    return "term" if blocks and blocks[0].kind == "term" else None


def _iter_siblings(lines: Sequence[_Line]) -> Iterator[list[_Sibling]]:
    """Yield the items of each list, the rows of each table, and so on."""
    taken: set[int] = set()
    for start, first in enumerate(lines):
        if first.kind is None or start in taken:
            continue
        siblings = []
        position = start
        while position < len(lines):
            line = lines[position]
            end = position + 1
            if (line.kind, line.depth) == (first.kind, first.depth):
                while end < len(lines) and _belongs_to(lines[end], line):
                    end += 1
                taken.add(position)
                siblings.append(_join_lines(first.kind, lines[position:end]))
            elif line.indexes or line.plain.role != "other":
                break  # A comment or `{% if beta %}` between two items does not end their list.
            position = end
        with_text = [sibling for sibling in siblings if sibling.indexes]
        if len(with_text) > 1:
            yield with_text


def _belongs_to(line: _Line, parent: _Line) -> bool:
    if parent.kind == "section":
        return line.kind != "section" or line.depth > parent.depth
    is_definition = parent.kind == "term" and line.plain.content.startswith(":")
    return is_definition or len(line.plain.margin) > parent.depth


def _join_lines(kind: _Kind, lines: Sequence[_Line]) -> _Sibling:
    indexes = [index for line in lines for index in line.indexes]
    return _Sibling(kind, indexes, "\n".join(line.plain.comparable for line in lines))


def _are_names(texts: Sequence[FileText]) -> bool:
    """Return whether most of the texts are no sentences."""
    names = [text for text in texts if not _SENTENCE_END.search(text.wording)]
    return len(names) > len(texts) / 2


def _is_sorted(texts: Sequence[FileText]) -> bool:
    initials = [next(filter(str.isalnum, text.wording.casefold()), "") for text in texts]
    return len(texts) >= _MIN_SORTED and initials == sorted(initials)


def _iter_interchangeable(
    siblings: Sequence[_Sibling], sources: Sequence[FileText], texts: Sequence[FileText]
) -> Iterator[_Sibling]:
    """Yield the siblings that neither their rest nor a token of their translation tells apart."""
    source_tokens = [_collect_tokens(sibling, sources) for sibling in siblings]
    uses = Counter(token for tokens in source_tokens for token in tokens)
    by_rest = defaultdict(list)
    for sibling, tokens in zip(siblings, source_tokens, strict=True):
        shared = tokens & _collect_tokens(sibling, texts)
        if not any(uses[token] == 1 for token in shared):
            by_rest[sibling.rest].append(sibling)
    for alike in by_rest.values():
        # The only one without proof has no other place to be.
        if len(alike) > 1:
            yield from alike


def _collect_tokens(sibling: _Sibling, texts: Sequence[FileText]) -> set[str]:
    wordings = (f"{texts[index].wording} {texts[index].anchor}" for index in sibling.indexes)
    return set(_TOKEN.findall(" ".join(wordings).casefold()))
