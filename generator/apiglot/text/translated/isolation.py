"""Put the values in right-to-left HTML into `<bdi>`, so that they read as written.

An element does that without the invisible characters that a reader would copy with the value. This works on finished
HTML, so it reaches the output of every template and leaves the Markdown and the exports alone.

>>> isolate_values("<li>--flag</li>", "he")
'<li><bdi dir="ltr">--flag</bdi></li>'

The HTML is cut into tags and single characters. direction.py searches the visible text of each block, and its ranges
are mapped back to those pieces.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from html import unescape
from typing import NamedTuple

from apiglot.text.translated.direction import find_values, is_right_to_left

# A comment or an element without markup inside (`<script>a</script>`), a tag, an entity, or text.
_TOKEN = re.compile(
    r"(?P<raw><!--.*?-->|<![^>]*>|<(?P<raw_name>script|style|textarea|title)\b.*?</(?P=raw_name)>)"
    r"""|<(?P<end>/?)(?P<name>[A-Za-z][\w-]*)(?P<attributes>(?:[^<>"']|"[^"]*"|'[^']*')*)>"""
    r"|(?P<entity>&#?\w+;)|[^<&]+|.",
    re.DOTALL,
)
_LANGUAGE = re.compile(r' lang="([^"]+)"')
_VOID = frozenset({"area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "wbr"})
_LEFT_ALONE = frozenset({"bdi", "code", "head", "kbd", "pre", "select", "svg"})
_HIGHLIGHTS = frozenset({"del", "ins", "mark"})
_FORMATS = frozenset({"a", "b", "em", "i", "strong"})
"""One of these is part of a value only if it touches it, as the link in `Pod/status` does."""
_INLINE = _HIGHLIGHTS | _FORMATS | {"bdi", "br", "code", "img", "kbd", "span", "wbr"}
_BARRIER = "\ufffc"
"""Stands for an element that no value can cross."""
_CODE = "\ufffb"
"""Stands for a code element, which no value can cross either."""


class _Piece(NamedTuple):
    """A tag, a character, or an element that is left alone."""

    html: str
    text: str = ""
    """The character that stands for it in the searched text. Empty for a tag that a value can cross."""
    opens: str = ""
    """The name of such a tag if it is a start tag; `closes` has that of an end tag."""
    closes: str = ""


class _UnpairedTags(NamedTuple):
    ends: list[_Piece]
    starts: list[_Piece]


def isolate_values(html: str, locale: str) -> str:
    """Return HTML with its values isolated, if the locale is written from right to left."""
    if not is_right_to_left(locale):
        return html
    return "".join(_isolate_block(block, find_values, '<bdi dir="ltr">') for block in _split_blocks(html))


def isolate_code(html: str) -> str:
    """Return HTML in which the adjacent parts of a code span, which a word diff divides, are isolated together."""

    def find_code(text: str) -> Iterator[tuple[int, int]]:
        return (run.span() for run in re.finditer(f"{_CODE}+", text))

    return "".join(_isolate_block(block, find_code, "<bdi>") for block in _split_blocks(html))


def _split_blocks(html: str) -> Iterator[list[_Piece]]:
    """Yield the pieces between each two tags that are not inline."""
    block: list[_Piece] = []
    tokens = _TOKEN.finditer(html)
    for token in tokens:
        name = (token["name"] or "").lower()
        if token["entity"]:
            block.append(_Piece(token[0], unescape(token[0])[:1]))
        elif not name and not token["raw"]:  # Text.
            block += (_Piece(character, " " if character == "\n" else character) for character in token[0])
        elif name and _is_left_alone(name, token):
            end = _consume_element(name, tokens)
            block.append(_Piece(html[token.start() : end], _CODE if name == "code" else _BARRIER))
        # `_wrap` may split one of these elements in two, which would repeat an id.
        elif name in _HIGHLIGHTS | _FORMATS and " id=" not in token[0]:
            block.append(_Piece(token[0], closes=name) if token["end"] else _Piece(token[0], opens=name))
        else:
            block.append(_Piece(token[0], "" if name == "wbr" else _BARRIER))
        if name and name not in _INLINE:
            yield block
            block = []
    yield block


def _is_left_alone(name: str, tag: re.Match[str]) -> bool:
    """Return whether a start tag is that of code, or of text in a left-to-right language."""
    attributes = tag["attributes"]
    opens_nothing = tag["end"] or name in _VOID or attributes.endswith("/")
    if opens_nothing or ' dir="rtl"' in attributes:
        return False
    language = _LANGUAGE.search(attributes)
    if language and name != "html":
        return name in _LEFT_ALONE or not is_right_to_left(language[1])
    return name in _LEFT_ALONE or ' dir="ltr"' in attributes


def _consume_element(name: str, tokens: Iterator[re.Match[str]]) -> int | None:
    """Take the tokens up to the end of the current element, and return that position; None if it has no end."""
    depth = 1
    for token in tokens:
        if (token["name"] or "").lower() == name:
            depth += -1 if token["end"] else 1
            if not depth:
                return token.end()
    return None


def _isolate_block(pieces: list[_Piece], find: Callable[[str], Iterable[tuple[int, int]]], tag: str) -> str:
    text, positions = _read_text(pieces)
    parts, done = [], 0
    for text_start, text_end in find(text):
        first_piece, last_piece = positions[text_start], positions[text_end - 1]
        start, end = _widen(pieces, first_piece, last_piece + 1)
        parts += [_join(pieces[done:start]), _wrap(pieces, start, end, tag)]
        done = end
    return "".join(parts) + _join(pieces[done:])


def _read_text(pieces: list[_Piece]) -> tuple[str, list[int]]:
    """Return the text of a block, and the position of the piece that has each character."""
    characters, positions = [], []
    for position, piece in enumerate(pieces):
        is_format = (piece.opens or piece.closes) in _FORMATS
        is_barrier = is_format and not _is_inside_word(pieces, position)
        character = _BARRIER if is_barrier else piece.text
        if character:
            characters.append(character)
            positions.append(position)
    return "".join(characters), positions


def _is_inside_word(pieces: list[_Piece], position: int) -> bool:
    before = _find_nearest_character(pieces, position, step=-1)
    after = _find_nearest_character(pieces, position, step=1)
    return " " not in (before, after)


def _find_nearest_character(pieces: list[_Piece], position: int, step: int) -> str:
    """Return the next visible character in one direction. The edge of the block counts as a space."""
    while 0 <= position < len(pieces):
        if pieces[position].text:
            return pieces[position].text
        position += step
    return " "


def _find_unpaired(pieces: list[_Piece]) -> _UnpairedTags:
    """Return the end tags that have no start among some pieces, and the start tags that have no end."""
    ends, starts = [], []
    for piece in pieces:
        if piece.opens:
            starts.append(piece)
        elif piece.closes and starts:
            starts.pop()
        elif piece.closes:
            ends.append(piece)
    return _UnpairedTags(ends, starts)


def _widen(pieces: list[_Piece], start: int, end: int) -> tuple[int, int]:
    """Include the tags next to a value that pair with tags inside it."""
    while start and pieces[start - 1].opens and _find_unpaired(pieces[start:end]).ends:
        start -= 1
    while end < len(pieces) and pieces[end].closes and _find_unpaired(pieces[start:end]).starts:
        end += 1
    return start, end


def _wrap(pieces: list[_Piece], start: int, end: int, tag: str) -> str:
    """Return a value in `<bdi>`. An element that has only a part of it, such as a changed word, is split in two.

    The `-1` of `<ins>a, -</ins>1` gives `<ins>a, </ins><bdi><ins>-</ins>1</bdi>`.
    """
    value = pieces[start:end]
    ends, starts = _find_unpaired(value)
    open_tags = _find_unpaired(pieces[:start]).starts if ends else []
    if len(open_tags) < len(ends):
        # An end tag has no start in this block, so its element cannot be reopened.
        return _join(value)
    reopened = _join(open_tags[len(open_tags) - len(ends) :])
    closed = "".join(f"</{piece.opens}>" for piece in reversed(starts))
    isolated = f"{tag}{reopened}{_join(value)}{closed}</bdi>"
    # The outer halves of the split elements end before the value, and start again after it.
    return _join(ends) + isolated + _join(starts)


def _join(pieces: list[_Piece]) -> str:
    return "".join(piece.html for piece in pieces)
