"""Sentinel characters that record whether a sign such as `*` is literal or markup, so that all later steps agree.

They are Unicode noncharacters, which are reserved for a program's internal use. `parse_spans` turns them back into
signs, so no output contains one.
"""

import re

_SIGNS = "*_<>#|`[]~\\"
_LITERAL = "".join(chr(0xFDD0 + index) for index in range(len(_SIGNS)))
OPENING = "\ufde0\ufde1"
"""The `*` and `_` that open bold or emphasis."""
CLOSING = "\ufde2\ufde3"
"""The `*` and `_` that close it."""
URL_END = "\ufde4"
"""Separates a bare URL from a word that touches it. It shows nothing."""
LINE_BREAK = "\ufde5"
"""A line break inside a text. Most outputs show a space."""
IMAGE = "\ufde6\ufde7\ufde8"
"""The characters before the description of an image, before its URL, and after that."""
IMAGE_START, IMAGE_BEFORE_URL, IMAGE_END = tuple(IMAGE)
OPENING_STAR, OPENING_UNDERSCORE = tuple(OPENING)
CLOSING_STAR, CLOSING_UNDERSCORE = tuple(CLOSING)
ANY = "[\ufdd0-\ufde8]"
"""A regular expression for one of these characters."""

_SENTINEL = re.compile(ANY)
_AS_LITERAL = str.maketrans(_SIGNS, _LITERAL)
_AS_OPENING = str.maketrans("*_", OPENING)
_AS_CLOSING = str.maketrans("*_", CLOSING)
_AS_TYPED = str.maketrans(f"{_LITERAL}{OPENING}{CLOSING}{LINE_BREAK}{IMAGE}", f"{_SIGNS}*_*_    ", URL_END)
_AS_TYPED_IN_PLACE = _AS_TYPED | {ord(URL_END): ord(URL_END)}


def make_literal(text: str) -> str:
    """Replace the markup characters of a text with sentinels, so that they are shown literally in any context."""
    return text.translate(_AS_LITERAL)


def make_opening(mark: str) -> str:
    """Return a mark such as `**` that opens bold or emphasis, whatever surrounds it."""
    return mark.translate(_AS_OPENING)


def make_closing(mark: str) -> str:
    """Return the counterpart of `make_opening`."""
    return mark.translate(_AS_CLOSING)


def restore_signs(text: str, *, keep_positions: bool = False) -> str:
    """Return a text with the signs that were typed. With `keep_positions`, `URL_END` stays in it."""
    if text.isascii() or not _SENTINEL.search(text):
        return text
    return text.translate(_AS_TYPED_IN_PLACE if keep_positions else _AS_TYPED)
