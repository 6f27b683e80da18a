r"""Match the patterns of a REST API, which are ECMAScript, with RE2.

The dialects agree on most syntax. RE2 lacks `\u0400` and `\p{Script=Greek}`, and its `\s` is only ASCII, so those are
rewritten:

>>> convert_pattern(r"^[\u0400-\u04FF]+$")
'^[\\x{400}-\\x{4ff}]+$'

RE2 cannot read a lookahead, a back reference or half a surrogate pair. Such a pattern stays unchecked.
"""

import re
import struct
import sys
from functools import lru_cache

from apiglot.schema.patterns import matches
from apiglot.schema.unicode_properties import convert_property

_ESCAPE = re.compile(
    r"\\u(?P<high>[dD][89abAB][0-9a-fA-F]{2})\\u(?P<low>[dD][c-fC-F][0-9a-fA-F]{2})"  # `\uD83E\uDD94`
    r"|\\u(?P<unit>[0-9a-fA-F]{4})"  # `\u0400`
    r"|\\u\{(?P<point>[0-9a-fA-F]+)\}"  # `\u{1F994}`
    r"|\\(?P<sign>[pP])\{(?P<property>[\w=]+)\}"  # `\p{Script=Hangul}`
    r"|\\x\{[0-9a-fA-F]+\}"  # RE2's own `\x{400}`
    r"|\\."  # Any other escape, so that `\\u0400` is no letter.
)
CLASS_OR_ESCAPE = re.compile(rf"(?P<members>\[\^?+\]?+(?:\[:\w+:\]|\\.|[^\]\\])*+\]?)|{_ESCAPE.pattern}")
"""Matches `[^a-z\\]]` or an escape outside a class. A class ends where RE2 ends it, so `[]a[:digit:]]` is one."""
_SURROGATES = range(0xD800, 0xE000)
_BEYOND_16_BITS = re.compile("[\U00010000-\U0010ffff]")
_NEEDS_UNICODE_FLAG = re.compile(r"\\[pPu]\{")

# Both lists of members start and end with a class, since a hyphen beside one is literal: `[a-z\s-_]` has no range.
_SPACES = r"\s\v\x{feff}\p{Z}"
_NON_SPACES = (
    r"\d\x00-\x08\x0e-\x1f\x21-\x9f\xa1-\x{167f}\x{1681}-\x{1fff}\x{200b}-\x{2027}\x{202a}-\x{202e}"
    r"\x{2030}-\x{205e}\x{2060}-\x{2fff}\x{3001}-\x{fefe}\x{ff00}-\x{10ffff}\d"
)
_MEMBERS = {r"\s": _SPACES, r"\S": _NON_SPACES}


def matches_rest(pattern: str, text: str) -> bool | None:
    r"""Return whether an ECMAScript pattern matches anywhere in a string, or None if that cannot be told.

    A document does not say whether its patterns have the `u` flag. Without it, an emoji is two UTF-16 code units, and
    matches `^[\u0020-\uFFFF]+$`. So a text is refused only if both readings refuse it.
    """
    converted = convert_pattern(pattern)
    is_match = matches(converted, text)
    if is_match is not False or _NEEDS_UNICODE_FLAG.search(pattern):
        return is_match
    code_units = _BEYOND_16_BITS.sub(_split_into_surrogates, text)
    if code_units == text or matches(converted, code_units) is False:
        return False
    return None


def _split_into_surrogates(character: re.Match[str]) -> str:
    high, low = struct.unpack(">HH", character[0].encode("utf-16-be"))
    return chr(high) + chr(low)


@lru_cache(maxsize=1024)
def convert_pattern(pattern: str) -> str:
    """Return an ECMAScript pattern in RE2's syntax."""
    return CLASS_OR_ESCAPE.sub(_convert_class_or_escape, pattern)


def _convert_class_or_escape(token: re.Match[str]) -> str:
    if token["members"]:
        return _ESCAPE.sub(_convert_escape, token["members"])
    if token[0] in _MEMBERS:
        return f"[{_MEMBERS[token[0]]}]"
    return _convert_escape(token)


def _convert_escape(escape: re.Match[str]) -> str:
    """Return an escape as RE2 spells it inside a class."""
    if character := _decode_escape(escape):
        return rf"\x{{{ord(character):x}}}"
    if escape["property"]:
        return rf"\{escape['sign']}{{{convert_property(escape['property'])}}}"
    return _MEMBERS.get(escape[0], escape[0])


def list_escaped_characters(pattern: str) -> str:
    r"""Return the characters that a pattern spells with `\u`: `[\u03B1-\u03C9]` gives alpha and omega."""
    return "".join(map(_decode_escape, _ESCAPE.finditer(pattern)))


def _decode_escape(escape: re.Match[str]) -> str:
    r"""Return the character that a `\u` escape stands for, or "" for any other escape."""
    if escape["high"]:
        return bytes.fromhex(escape["high"] + escape["low"]).decode("utf-16-be")
    digits = escape["unit"] or escape["point"]
    if not digits:
        return ""
    code_point = int(digits, 16)
    if code_point in _SURROGATES or code_point > sys.maxunicode:
        return ""
    return chr(code_point)
