r"""Translate RE2 patterns for JSON Schema validators, most of which use ECMA-262 in its strict Unicode mode.

>>> translate_pattern(r"\A(?P<name>[a-z\_]+)\z")
'^([a-z_]+)$'
"""

import re
from functools import lru_cache

_ESCAPE = r"\\(?:x[0-9a-fA-F]{2}|.)"
_TOKEN = re.compile(
    rf"{_ESCAPE}"  # `\d` or `\x41`
    r"|\[\^?+\]?+(?>(?:\\.|[^\]\\])*)\]?"  # A class, `[^a-z]`, whose first member can be `]`. It may be unclosed.
    r"|\{\d+(?:,\d*)?\}"  # A count: `{1,3}`
    r"|\(\?(?:[:=!]|<[=!]|P?<\w+>)?"  # The opening of a special group: `(?:`, `(?<=` or `(?P<name>`
    r"|[$^][*+?]"  # A repeated anchor: `^*`
    r"|.",
    re.DOTALL,
)
# Inside a class: a shorthand such as `\d`, a character, or a range such as `a-z`.
_CLASS_MEMBER = re.compile(rf"(\\[dDsSwW])|({_ESCAPE}|.)(?:-({_ESCAPE}|.))?", re.DOTALL)
_SYNTAX = r"^$\.*+?()[]{}|"
# ECMA-262 lacks the two anchors, and its Unicode mode refuses a lone brace or bracket.
_REPLACEMENTS = {r"\A": "^", r"\z": "$", "{": r"\{", "}": r"\}", "]": r"\]"}


class _UntranslatableError(Exception):
    """The pattern uses syntax that only RE2 has."""


@lru_cache(maxsize=1024)
def translate_pattern(pattern: str) -> str | None:
    r"""Return an equivalent pattern that ECMA-262, RE2 and Python all accept.

    Returns None for inline flags, `\Q...\E`, and POSIX and Unicode classes.
    """
    try:
        return "".join(map(_translate_token, _TOKEN.findall(pattern)))
    except _UntranslatableError:
        return None


def _translate_token(token: str) -> str:
    # Inline flags as in `(?i)`, a final backslash, or a repeated anchor.
    if token in {"(?", "\\"} or re.fullmatch(r"[$^].", token):
        raise _UntranslatableError
    if token in _REPLACEMENTS:
        return _REPLACEMENTS[token]
    if token.startswith("["):
        return _translate_class(token)
    if token.startswith("(?") and token.endswith(">"):
        # The dialects spell a named group differently, and validation needs no name.
        return "("
    return _translate_escape(token, _SYNTAX) if token.startswith("\\") else token


def _translate_class(token: str) -> str:
    # An unclosed class, or a POSIX one such as `[[:alpha:]]`.
    if not token.endswith("]") or re.search(r"\[:\^?\w+:\]", token):
        raise _UntranslatableError
    opening = "[^" if token.startswith("[^") else "["
    members = _CLASS_MEMBER.findall(token[len(opening) : -1])
    parts = []
    for index, (shorthand, low, high) in enumerate(members):
        # A hyphen at either end is literal in every dialect.
        if low == "-" and not high and index in {0, len(members) - 1}:
            parts.append(low)
        elif shorthand:
            parts.append(shorthand)
        elif high:
            parts.append(f"{_class_character(low)}-{_class_character(high)}")
        else:
            parts.append(_class_character(low))
    return f"{opening}{''.join(parts)}]"


def _class_character(token: str) -> str:
    if token.startswith("\\"):
        return _translate_escape(token, _SYNTAX + "-")
    return f"\\{token}" if token in set("[]-") else token


def _translate_escape(token: str, special: str) -> str:
    """RE2 allows a backslash before any punctuation, ECMA-262 only where it is needed."""
    escaped = token[1:]
    if not escaped.isalnum():
        return token if escaped in special else escaped
    if re.fullmatch(r"[bBdDsSwWfnrtv]|x..", escaped):
        return token
    raise _UntranslatableError
