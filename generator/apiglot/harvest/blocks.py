"""The blocks of a description, and the features that can be compared between languages: sentences and names."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from apiglot.text.blocks import iter_translatable
from apiglot.text.description import parse_description
from apiglot.text.literals import find_literals
from apiglot.text.plurals import fold_plural
from apiglot.text.sentences import split_sentences

PARAGRAPH = "paragraph"
ITEM = "list item"
_VALUE = "value "
"""The start of the kind of an enum value's block. The value follows."""

_ASCII_WORD = re.compile(r"[A-Za-z0-9]{2,}|[0-9]")
# The space after the full stop in `Use "TCP". Then`.
_QUOTED_END = re.compile(r"(?<=[\"'”»]\.) +(?=\S)")
_NON_LATIN_LETTER = re.compile(r"[^\W\x00-\u024f\u1e00-\u1eff]")
# What a translation in Latin script keeps: `"Always"`, `hostPath`, `80`.
_CODE_LIKE = re.compile(r'"[^"]*"|\b\w+[A-Z]\w*|\d+')


class Block(NamedTuple):
    """One translatable part of a description."""

    kind: str
    """`paragraph`, `list item`, `cell` or `value Retain`."""
    text: str

    @property
    def is_enum_value(self) -> bool:
        """Whether the block explains an enum value."""
        return self.kind.startswith(_VALUE)

    @property
    def enum_value(self) -> str:
        """The enum value that the block explains: `Retain` for the kind `value Retain`."""
        return self.kind.removeprefix(_VALUE)


class Aligned(NamedTuple):
    """The translation of a block, which is empty if the page lacks it."""

    text: str = ""
    doubt: str = ""
    """The reason why the text needs a review, if there is one."""


def split_blocks(description: str) -> list[Block]:
    """Return the blocks of a description, in the order of message paths."""
    return [Block(kind, node.text) for kind, node in iter_translatable(parse_description(description).blocks)]


def iter_sentences(text: str) -> Iterator[str]:
    """Yield the sentences of a text in any language."""
    for sentence in split_sentences(text):
        yield from _QUOTED_END.split(sentence)


def count_sentences(text: str) -> int:
    """Count the sentences of a text in any language."""
    return sum(1 for _ in iter_sentences(text))


def join_sentences(texts: Iterable[str]) -> str:
    """Join texts with spaces, except after Chinese and Japanese punctuation."""
    return re.sub(r"(?<=[。！？：；]) ", "", " ".join(filter(None, texts)))


def find_names(text: str) -> set[str]:
    """Return the ASCII words and digits of a text, ignoring case and plural endings."""
    return {fold_plural(word.lower()) for word in _ASCII_WORD.findall(text)}


def find_untranslated_names(text: str, *, is_latin: bool) -> set[str]:
    """Return all ASCII words or, in a language with Latin script, only those that look like code."""
    if is_latin:
        text = " ".join(literal.text for literal in find_literals(text, ("code",), also=_CODE_LIKE))
    return find_names(text)


def has_latin_script(texts: Iterable[str]) -> bool:
    """Return whether all letters of the texts are Latin."""
    return not any(map(_NON_LATIN_LETTER.search, texts))
