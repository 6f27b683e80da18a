"""Recognize an answer that repeats a part of its request instead of translating the text.

Such an answer is "Crossing.berth (string)", the request's `context`, or a translation with the API's title appended.
"""

import json
import re
from collections.abc import Iterator
from typing import Any

from apiglot.i18n.machine.client import Chat

_FOR_REUSE = frozenset({"translation", "use", "never"})
"""The keys of wordings in the target language. A right answer can repeat them, so other checks judge those."""
_LISTS = frozenset({"api", "context"})
"""The keys whose values are several texts, joined with semicolons."""
_WORD = re.compile(r"\w(?:\S*\w)?")
_WIDE_TEXT = re.compile(r"[\u2e80-\ud7af\uff00-\uffef]+")
"""Chinese, Japanese or Korean, which can touch a Latin word."""
_CLAUSE_END = re.compile(r"[;:()\[\]|\u2013\u2014\u3002\uff08\uff09\uff1a\uff1b]|[.!?](?:\s|$)| - ")
"""A stop, colon, bracket or dash, including the full-width ones."""
_MIN_NEW_WORDS = 2
_MAX_TERM_WORDS = 3
_MIN_EXCERPT_WORDS = 3


def repeats_request(answer: str, source: str, chat: Chat) -> bool:
    """Return whether an answer includes a value or a line of the request, or is an excerpt of a value.

    Words that the `source` text has too are no evidence, since a translation keeps names and code. Nor is a
    term or a short title inside a clause, since the target language can have the same words.
    """
    source_words = set(_split_words(source))
    system_prompt, request, *retry_turns = chat
    values = list(_iter_values(json.loads(request["content"])))
    instructions = [turn["content"] for turn in (system_prompt, *retry_turns) if turn["role"] != "assistant"]
    parts = "\n".join(instructions).splitlines() + [value for _, value in values]
    if _includes_any_part(answer, parts, source_words):
        return True
    # A glossary's note, like the style notes, can quote a phrase for translators to use.
    values_without_notes = [value for key, value in values if key != "note"]
    return _is_excerpt(answer, values_without_notes, source_words)


def _includes_any_part(answer: str, parts: list[str], source_words: set[str]) -> bool:
    """Return whether an answer has all of a line or a value of the request. A short term must be a whole clause."""
    words = _split_words(answer)
    clauses = [_split_words(clause) for clause in _CLAUSE_END.split(answer)]
    for part in parts:
        part_words = _split_words(part)
        if len(set(part_words) - source_words) < _MIN_NEW_WORDS:
            continue
        # The source "CarDeck" may become "Car Deck", even if the request has those two words.
        if "".join(part_words) in source_words:
            continue
        is_term = len(part_words) <= _MAX_TERM_WORDS and part.replace(" ", "").isalpha()
        if is_term and part_words in clauses:
            return True
        if not is_term and _includes(words, part_words):
            return True
    return False


def _is_excerpt(answer: str, values: list[str], source_words: set[str]) -> bool:
    """Return whether all of an answer is in one of the request's values."""
    words = _split_words(answer)
    if source_words.issuperset(words):
        return False
    # A label of one or two words can be in both languages by chance, but it cannot be the translation of a sentence.
    is_much_shorter = len(source_words) - len(words) >= _MIN_EXCERPT_WORDS
    if len(words) < _MIN_EXCERPT_WORDS and not is_much_shorter:
        return False
    return any(_includes(_split_words(value), words) for value in values)


def _iter_values(value: Any, key: str = "") -> Iterator[tuple[str, str]]:
    """Yield each text in the JSON of a request, with its key."""
    if isinstance(value, dict):
        for name, member in value.items():
            yield from _iter_values(member, name)
    elif isinstance(value, list):
        for item in value:
            yield from _iter_values(item, key)
    elif isinstance(value, str) and key not in _FOR_REUSE:
        yield key, value
        if key in _LISTS:
            yield from ((key, part) for part in value.split("; "))


def _split_words(text: str) -> list[str]:
    """Return the words in lower case. A path or a host name is one word."""
    return _WORD.findall(_WIDE_TEXT.sub(r" \g<0> ", text).casefold())


def _includes(words: list[str], run: list[str]) -> bool:
    return f" {' '.join(run)} " in f" {' '.join(words)} "
