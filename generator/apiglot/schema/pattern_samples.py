r"""Make up a string that matches a pattern, from the syntax tree of Python's `re` parser.

That parser cannot read a class such as `\p{Hangul}`, so RE2 is first asked for one of its members.
"""

import re
import string
import sys
import warnings
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import batched
from re import _constants as code  # type: ignore[attr-defined] # Python has no public API for a pattern's syntax tree
from re import _parser  # type: ignore[attr-defined]
from typing import Any

from apiglot.schema.ecmascript import CLASS_OR_ESCAPE, convert_pattern, list_escaped_characters
from apiglot.schema.patterns import matches

_CHARACTERS = string.ascii_letters + string.digits + string.punctuation + " "
_CATEGORIES = {
    code.CATEGORY_DIGIT: string.digits,
    code.CATEGORY_NOT_DIGIT: f"{string.ascii_letters}{string.punctuation} ",
    code.CATEGORY_SPACE: " ",
    code.CATEGORY_NOT_SPACE: _CHARACTERS.replace(" ", ""),
    code.CATEGORY_WORD: f"{string.ascii_letters}{string.digits}_",
    code.CATEGORY_NOT_WORD: string.punctuation.replace("_", " "),
}
_MAX_SAMPLE_LENGTH = 1_000
_COMMON_LETTERS = "\u00e9\u0436\u03b1\u3042\u30a2\u4e00\uac00"
"""An ordinary letter of each of several scripts. In the order of Unicode, symbols and rare letters come first."""
_BLOCK_SIZE = 1024
_PROPERTY = re.compile(r"\\p\{[\w=]+\}")
r"""Matches `\p{Script=Hangul}`."""

OPCODES = code
"""The kinds of nodes in a pattern's syntax tree."""


def parse_pattern(pattern: str) -> Any:
    """Return the syntax tree of a regular expression. Only this module imports Python's private parser."""
    return _parser.parse(pattern)


def sample_string(pattern: str, *, fills_optional: bool = False) -> str:
    """Return a short string that probably matches a pattern, or an empty one. Confirm it with `matches`.

    With `fills_optional`, a part such as `(www[.])?` occurs once.

    >>> sample_string("^[a-z]{2}-[0-9]+$")
    'aa-0'
    """
    return _sample_readable(CLASS_OR_ESCAPE.sub(_make_readable, pattern), min_repeats=int(fills_optional))


def list_named_characters(pattern: str) -> str:
    r"""Return the characters that a pattern spells with `\u`, and a member of each `\p{...}`."""
    return list_escaped_characters(pattern) + "".join(map(_find_member, _PROPERTY.findall(pattern)))


def _make_readable(token: re.Match[str]) -> str:
    """Return a class or an escape as it is, or one of its members if the syntax tree would not give any."""
    is_plain_escape = not token["members"] and len(token[0]) == len(r"\d")
    member = "" if is_plain_escape or _has_sample(token[0]) else _find_member(token[0])
    return re.escape(member) or token[0]


@lru_cache(maxsize=1024)
def _has_sample(members: str) -> bool:
    sample = _sample_readable(members, min_repeats=0)
    return len(sample) == 1 and sample.isprintable()


@lru_cache(maxsize=1024)
def _find_member(members: str) -> str:
    r"""Return the first printable character that a class such as `[^\x00-\x7F]` matches, or an empty string."""
    pattern = convert_pattern(members)
    for block in _iter_blocks():
        has_member = matches(pattern, block)
        if has_member is None:
            break
        if has_member:
            return next((character for character in block if matches(pattern, character)), "")
    return ""


def _iter_blocks() -> Iterator[str]:
    yield _CHARACTERS + _COMMON_LETTERS
    yield from _list_unicode_blocks()


@cache
def _list_unicode_blocks() -> list[str]:
    printable = filter(str.isprintable, map(chr, range(sys.maxunicode + 1)))
    return ["".join(block) for block in batched(printable, _BLOCK_SIZE, strict=False)]


def _sample_readable(pattern: str, min_repeats: int) -> str:
    try:
        # Unlike Python, RE2 has \z and allows flags anywhere.
        with warnings.catch_warnings(action="ignore"):
            tree = parse_pattern(re.sub(r"\(\?[a-zA-Z]+\)", "", pattern.replace("\\z", "$")))
    except re.error, OverflowError, RecursionError:
        return ""
    return "".join(_generate(tree, _Budget(_MAX_SAMPLE_LENGTH), min_repeats))


@dataclass
class _Budget:
    nodes: int


def _generate(tree: Any, budget: _Budget, min_repeats: int) -> Iterator[str]:
    """Yield the characters for a parsed pattern until the shared budget is used up."""
    for opcode, argument in tree:
        if budget.nodes <= 0:
            return
        if opcode is code.LITERAL:
            yield chr(argument)
        elif opcode is code.IN:
            yield _pick_character(argument)
        elif opcode in {code.ANY, code.NOT_LITERAL}:
            excludes_a = argument == ord("a")  # `[^a]`
            yield "b" if excludes_a else "a"
        elif opcode is code.BRANCH:
            _, alternatives = argument
            yield from _generate(alternatives[-1], budget, min_repeats)
        elif opcode is code.SUBPATTERN:
            *_, content = argument
            yield from _generate(content, budget, min_repeats)
        elif opcode in {code.MAX_REPEAT, code.MIN_REPEAT}:
            minimum, _maximum, content = argument
            for _ in range(min(max(minimum, min_repeats), budget.nodes)):
                yield from _generate(content, budget, min_repeats)
        budget.nodes -= 1


def _pick_character(choices: list[Any]) -> str:
    """Return a character of a character class, preferably a letter or digit."""
    first_opcode, _ = choices[0]
    is_negated = first_opcode is code.NEGATE
    members = choices[1:] if is_negated else choices
    for character in _CHARACTERS:
        is_listed = any(_set_member_matches(character, opcode, argument) for opcode, argument in members)
        is_match = not is_listed if is_negated else is_listed
        if is_match:
            return character
    return "" if is_negated else _pick_listed_character(members)


def _pick_listed_character(members: list[Any]) -> str:
    r"""Return the first printable character of a class that has no ASCII, such as `[\u0410-\u044F]`."""
    for opcode, argument in members:
        if opcode is code.LITERAL:
            first = last = argument
        elif opcode is code.RANGE:
            first, last = argument
        else:
            continue
        for code_point in range(first, last + 1):
            if chr(code_point).isprintable():
                return chr(code_point)
    return ""


def _set_member_matches(character: str, opcode: Any, argument: Any) -> bool:
    if opcode is code.RANGE:
        first, last = argument
        return bool(first <= ord(character) <= last)
    if opcode is code.CATEGORY:
        return character in _CATEGORIES.get(argument, "")
    return bool(ord(character) == argument)
