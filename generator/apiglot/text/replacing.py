"""Replace the texts of a description in place. List markers, code, tables, HTML and indentation stay as written."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple, Protocol

from apiglot.text.blocks import Block, CodeBlock, EnumTable, ListBlock, Paragraph, Table, has_words
from apiglot.text.description import parse_description
from apiglot.text.lines import convert_markup, normalize_text

_IGNORED = re.compile(r"^[ \t]*>[> \t]*|\\(?=\|)|\s", re.MULTILINE)
"""What the parser may drop inside a text: the markers of a wrapped quotation, the escape of a bar, and white space."""
_PREFIX = re.compile(r"#{1,6} +|(?:> ?)+")
_MARKUP_LINE = re.compile(r"\s*(?::{3,}.*|</?[A-Za-z][^<>]*>|\{[%{].*[%}]\})\s*")
"""A line that opens or closes a box, such as `:::note` or `<Note>`. It works only on a line of its own."""
_BAR = re.compile(r"(?<!\\)((?:\\\\)*)\|")
_MARKERS = re.compile(r"(?:[\s>]|[-+*] |\d+[.)] )*")
"""What can stand on a line before the start of a block."""


class Escape(Protocol):
    """Escapes one line of text."""

    def __call__(self, text: str, *, starts_line: bool) -> str:
        """Return what to write. `starts_line` says whether the first sign of the text could start a block."""


class _Piece(NamedTuple):
    text: str
    is_message: bool = True
    is_cell: bool = False


class _Span(NamedTuple):
    piece: _Piece
    start: int
    end: int
    """Equal to `start` if the text was not found."""


def replace_texts(description: str, texts: Sequence[str | None], escape: Escape | None = None) -> str:
    """Return a description with other texts.

    Args:
        description: As the source has it.
        texts: One for each text that `iter_texts` yields for its blocks. An unchanged one, or None, keeps its line
            breaks.
        escape: Is applied to each new text. Default: it is written as it is.
    """
    base, spans = _locate_texts(description)
    parts = []
    done = 0
    for (piece, start, end), text in zip(spans, texts, strict=True):
        if text is None or text == piece.text or start == end:
            continue
        head, line, tail = _fit(text, piece, base[start:end])
        if escape:
            before = (base[base.rfind("\n", 0, start) + 1 : start] + head).rpartition("\n")[2]
            line = escape(line, starts_line=bool(_MARKERS.fullmatch(before)))
        parts += [base[done:start], head, _BAR.sub(r"\1\\|", line) if piece.is_cell else line, tail]
        done = end
    return "".join([*parts, base[done:]]) if parts else description


def list_spellings(description: str) -> tuple[str, ...]:
    """Return a description, and the one with converted tags and links if `replace_texts` starts from that."""
    base, _ = _locate_texts(description)
    return (description,) if base == description else (description, base)


@lru_cache(maxsize=32_768)
def _locate_texts(description: str) -> tuple[str, tuple[_Span, ...]]:
    """Return the text to edit, and the position of each message in it."""
    pieces = list(_iter_pieces(parse_description(description).blocks))
    if len(pieces) == 1 and pieces[0] == _Piece(description):
        return description, (_Span(pieces[0], 0, len(description)),)
    spans = tuple(_find_spans(description, pieces))
    if all(span.start < span.end for span in spans if span.piece.text.strip("> ")):
        return description, spans
    # The messages have reference links written as inline links.
    converted = convert_markup(normalize_text(description)).text
    return converted, tuple(_find_spans(converted, pieces))


def _iter_pieces(blocks: tuple[Block, ...]) -> Iterator[_Piece]:
    """Yield all content in reading order, so that a message is not mistaken for the same words in earlier code."""
    for block in blocks:
        match block:
            case Paragraph():
                yield _Piece(block.text)
            case CodeBlock():
                yield _Piece(block.text, is_message=False)
            case Table():
                for row in block.rows:
                    yield from (_Piece(cell.text, has_words(cell.text), is_cell=True) for cell in row)
            case ListBlock():
                for item in block.items:
                    yield _Piece(item.text, bool(item.text))
                    yield from _iter_pieces(item.blocks)
            case EnumTable():
                for value in block.values:
                    yield _Piece(f'`"{value.value}"`', is_message=False)
                    yield _Piece(value.text, bool(value.text))
                    yield from _iter_pieces(value.blocks)


def _find_spans(description: str, pieces: Sequence[_Piece]) -> Iterator[_Span]:
    masked = _IGNORED.sub(lambda match: " " * len(match[0]), description)
    positions = [index for index, character in enumerate(masked) if character != " "]
    squeezed = masked.replace(" ", "")
    cursor = 0
    for piece in pieces:
        wanted = _IGNORED.sub("", piece.text)
        found = squeezed.find(wanted, cursor) if wanted else -1
        if found >= 0:
            cursor = found + len(wanted)
        if piece.is_message:
            yield _Span(piece, positions[found], positions[cursor - 1] + 1) if found >= 0 else _Span(piece, 0, 0)


def _fit(translation: str, piece: _Piece, original: str) -> tuple[str, str, str]:
    """Return a translation as one line, between the markup that gives it the role of the text that it replaces."""
    text = re.sub(r"\s*\n\s*", " ", normalize_text(translation).strip())
    head, tail = "", ""
    if prefix := _PREFIX.match(piece.text):
        own_prefix = _PREFIX.match(text)
        if own_prefix and text[0] == piece.text[0]:
            text = text[own_prefix.end() :].lstrip()
        # The markers of a quotation are before the replaced span.
        head = "" if piece.text.startswith(">") else prefix[0]

    lines = original.split("\n")
    while len(lines) > 1 and _MARKUP_LINE.fullmatch(lines[0]) and text.startswith(lines[0].strip()):
        line = lines.pop(0)
        text = text.removeprefix(line.strip()).lstrip()
        head += f"{line}\n"
    while len(lines) > 1 and _MARKUP_LINE.fullmatch(lines[-1]) and text.endswith(lines[-1].strip()):
        line = lines.pop()
        text = text.removesuffix(line.strip()).rstrip()
        tail = f"\n{line}{tail}"
    indentation = lines[0][: len(lines[0]) - len(lines[0].lstrip())]
    return head + indentation, text, tail
