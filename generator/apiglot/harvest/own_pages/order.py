"""Find the blocks that a translator may have put in another order, which a checksum of the original does not rule out.

"Alcohol, Cloth, Water" is sorted in German as "Lappen, Spiritus, Wasser", so its first two pairs are crosswise.
Siblings are the items of a list, the rows of a table, terms or sections. A name, a number, code or a link can show
which is which. Those without such proof are held if people sort their like: they are no sentences, or the original is
alphabetical. The translation's order is not read, since each language has its own.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from apiglot.harvest.own_pages.texts import BLOCK, FileText, SplitFile

_TOKEN = re.compile(r"[a-z][a-z0-9_]{2,}|\d+")
"""Finds `linux`, `node_name` and `80`. A shorter word, such as "in", can be in both languages by chance."""
_MARKS = re.compile(r"[\s>]*(?:#+|[-*+:](?=\s))?")
"""The start of `  - ␣`, `## ␣` or `: ␣`."""
_SIBLING_KINDS = frozenset({"list item", "cell", "term", "heading"})
_MIN_SORTED = 3
"""Two siblings are sorted by chance half of the time."""


class _Line(NamedTuple):
    """A line of the original, and the indexes of the blocks that start in it."""

    text: str
    kind: str
    indexes: Sequence[int]

    @property
    def marks(self) -> str:
        return _MARKS.findall(self.text)[0]


class _Sibling(NamedTuple):
    """An item, a row, a term or a section, with all that belongs to it."""

    indexes: Sequence[int]
    rest: str
    """Its marks, numbers and samples, which the translation has at the same place."""


def find_unproven_blocks(original: SplitFile, translation: SplitFile) -> set[int]:
    """Return the indexes of the blocks that may be paired crosswise. The files must have the same kinds of blocks."""
    unproven: set[int] = set()
    for siblings in _iter_siblings(_list_lines(original)):
        openings = [original.blocks[sibling.indexes[0]] for sibling in siblings]
        if _are_names(openings) or _is_sorted(openings):
            for alike in _group_interchangeable(siblings, original.blocks, translation.blocks):
                unproven.update(index for sibling in alike for index in sibling.indexes)
    return unproven


def _list_lines(file: SplitFile) -> list[_Line]:
    indexes = iter(range(len(file.blocks)))
    lines = []
    for line in file.rest:
        own = [index for _, index in zip(range(line.text.count(BLOCK)), indexes, strict=False)]
        lines.append(_Line(line.text, file.blocks[own[0]].kind if own else "", own))
    return lines


def _iter_siblings(lines: Sequence[_Line]) -> Iterator[list[_Sibling]]:
    """Yield the items of each list, the rows of each table, and so on. A table's rule sets its header apart."""
    runs: dict[tuple[int, str, str], list[_Sibling]] = {}
    """By the position at which the next sibling would be, and by its kind and marks."""
    for position, line in enumerate(lines):
        if line.kind in _SIBLING_KINDS:
            parts = [line, *takewhile(lambda other, parent=line: _belongs_to(other, parent), lines[position + 1 :])]
            indexes = [index for part in parts for index in part.indexes]
            rest = "\n".join("".join(part.text.split()) for part in parts)
            run = runs.pop((position, line.kind, line.marks), [])
            runs[position + len(parts), line.kind, line.marks] = [*run, _Sibling(indexes, rest)]
    yield from (run for run in runs.values() if len(run) > 1)


def _belongs_to(line: _Line, parent: _Line) -> bool:
    if parent.kind == "heading":
        return line.kind != "heading" or len(line.marks) > len(parent.marks)
    is_definition = parent.kind == "term" and line.marks.endswith(":")
    return is_definition or len(line.marks.rstrip("#-*+:")) > len(parent.marks.rstrip("-*+"))


def _are_names(texts: Sequence[FileText]) -> bool:
    """Return whether most of the texts are no sentences. Every heading is a name, so that says nothing."""
    names = [text for text in texts if not text.wording.rstrip("*_").endswith((".", ":", "!", "?"))]
    return texts[0].kind != "heading" and len(names) > len(texts) / 2


def _is_sorted(texts: Sequence[FileText]) -> bool:
    initials = [next(filter(str.isalnum, text.wording.casefold()), "") for text in texts]
    return len(texts) >= _MIN_SORTED and initials == sorted(initials)


def _group_interchangeable(
    siblings: Sequence[_Sibling], sources: Sequence[FileText], texts: Sequence[FileText]
) -> list[list[_Sibling]]:
    """Group by their rest the siblings whose translations have no token that only their own source has."""
    source_tokens = [_collect_tokens(sibling, sources) for sibling in siblings]
    uses = Counter(token for tokens in source_tokens for token in tokens)
    by_rest = defaultdict(list)
    for sibling, tokens in zip(siblings, source_tokens, strict=True):
        if not any(uses[token] == 1 for token in tokens & _collect_tokens(sibling, texts)):
            by_rest[sibling.rest].append(sibling)
    # The only one without proof has no other place to be.
    return [alike for alike in by_rest.values() if len(alike) > 1]


def _collect_tokens(sibling: _Sibling, texts: Sequence[FileText]) -> set[str]:
    wordings = (f"{texts[index].wording} {texts[index].anchor}" for index in sibling.indexes)
    return set(_TOKEN.findall(" ".join(wordings).casefold()))
