"""Find the values of a field in prose.

A value is a member of the field's enum, its default, `true` or `false`, or a word that the English presents as a
value: "Must be Quiet or Boost" mentions two, and "Boost the fan" mentions none.
"""

import re
from collections.abc import Iterable
from functools import lru_cache

from apiglot.i18n.checks.meaning.sentences import SentenceRange
from apiglot.i18n.checks.schemas import FieldSchema

BOOLEANS = frozenset({"true", "false"})
NULLS = frozenset({"nil", "null"})

_QUOTED = r"[`\"'“]+[\w./*:-]+[`\"'”]+"
"""A word in quotes or backticks: `"ext4"`."""
_WORD_CONTINUES = r"[\w:-]|\.\w"
"""What follows the `Pod` of `Pod-level` or `Pod.spec`."""
_PHRASE_CONTINUES = r" (?!(?:or|and|if|when|by|for|to|in)\b|[A-Z(])"
"""The space in `Pod labels`, but not the first one in `Quiet or Boost` or `Quiet (default)`."""
_CAPITALIZED = rf"[A-Z][A-Za-z0-9]*(?<![A-Z]ed)(?!{_WORD_CONTINUES}|{_PHRASE_CONTINUES})"
"""A capitalized word that ends its phrase, other than a verb such as `ANDed`."""
_ITEM = rf"(?:{_QUOTED}|{_CAPITALIZED})"
_SEPARATOR = r"(?:,? (?:or|and) |, ?| ?[/|] ?)"
_INTRODUCED = re.compile(
    r"\b(?i:one of|either"
    r"|(?:must|can|may|should|will)(?: only| also)? be"  # `can only be`
    r"|set(?: \w+)? to|defaults? (?:to|is)"  # `set it to`, `defaults to`
    r"|(?:values?|options?|types|modes|policies|operators|effects)(?: \w+){0,3}? (?:are|is|include)"  # `modes here are`
    r"|values?:|value of)"
    rf":? \(?(?P<items>{_ITEM}(?:{_SEPARATOR}{_ITEM})*)"
)
"""A phrase that announces values, and their list: `Must be Quiet or Boost`, `one of "a", "b"`."""
_QUOTED_NAME = re.compile(r"(?<!\w)[\"'“]([A-Z][A-Za-z0-9]+)[\"'”]")
"""A capitalized word in quotes: `"Retain"`."""
_LIST_ITEM = re.compile(rf"{_QUOTED}|[A-Z]\w*")
QUOTES = "`\"'“”"
_BOOLEAN = re.compile(r"(?<![\w-])(?:true|false)(?![\w-])", re.IGNORECASE)
INTEGER = re.compile(r"-?[0-9]+")


@lru_cache(maxsize=65536)
def find_mentioned_values(english: SentenceRange, schema: FieldSchema) -> frozenset[str]:
    """Return the values that English sentences mention. numbers.py checks the numeric ones."""
    text = english.raw
    values = {word.lower() for word in _BOOLEAN.findall(text)}
    values.update(_QUOTED_NAME.findall(text))
    for match in _INTRODUCED.finditer(text):
        values.update(item.strip(QUOTES) for item in _LIST_ITEM.findall(match["items"]))
    values.update(value for value in schema.values | schema.defaults if _is_used_as_value(value, text))
    return frozenset(fold_boolean(value) for value in values if not INTEGER.fullmatch(value))


def _is_used_as_value(value: str, text: str) -> bool:
    """Tell the value `Delete` or `all` from the ordinary word."""
    if value not in text:
        return False
    word = re.escape(value)
    is_ordinary_word = value.isalpha() and value[1:].islower()
    if not is_ordinary_word:
        return find_value(value, text) is not None
    # `"Delete"`, or a text that starts with `Delete:` or `Delete means`.
    quoted_or_explained = rf"[{QUOTES}]{word}[{QUOTES}]|^{word}(?::| -| means| indicates| will|$)"
    if value.islower():
        # The `all` of `none, some or all.`
        in_list = rf"(?:[,:]| or) {word}(?:,| or |\.?$)"
        return bool(re.search(f"{quoted_or_explained}|{in_list}", text))
    # A capital shows a value, except at the start of the text.
    after_first_word = rf"(?<=[ (]){word}(?![\w-])"
    return bool(re.search(f"{quoted_or_explained}|{after_first_word}", text))


def fold_boolean(value: str) -> str:
    """Return a boolean in lower case, since descriptions spell it in any case. Other values stay as they are."""
    return value.lower() if value.lower() in BOOLEANS else value


def compile_value(value: str) -> re.Pattern[str]:
    """Return a pattern for a value as a whole word. A unit may follow a number."""
    boundary = "0-9" if INTEGER.match(value) else "A-Za-z0-9_"
    flags = re.IGNORECASE if value in BOOLEANS | NULLS else 0
    return re.compile(rf"(?<![A-Za-z0-9_]){re.escape(value)}(?![{boundary}])", flags)


def find_value(value: str, text: str) -> re.Match[str] | None:
    """Find the first occurrence of a value as a whole word."""
    return compile_value(value).search(text)


def list_alternatives(value: str, known: Iterable[str]) -> list[str]:
    """Return the values that could take the place of one: `false` for `true`, or else the other `known` ones."""
    candidates = BOOLEANS if value in BOOLEANS else set(known) - BOOLEANS
    return sorted(candidates - {value})
