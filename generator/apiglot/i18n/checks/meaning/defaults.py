"""Check that a translation states the same default as its English.

These translations are reported:

    The English               The translation says            Finding
    Defaults to 1.            The default is 2.               default-different
    Defaults to true.         It is on by default.            default-missing: the value is lost
    Defaults to Quiet.        It is Quiet.                    default-missing: the word "default" is lost
"""

import re
from collections.abc import Iterable, Iterator, Sequence

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.meaning.sentences import AlignedSentences, SentenceRange
from apiglot.i18n.checks.meaning.value_search import (
    BOOLEANS,
    INTEGER,
    NULLS,
    compile_value,
    find_mentioned_values,
    find_value,
    fold_boolean,
    list_alternatives,
)
from apiglot.i18n.checks.meaning.vocabulary import WORDS
from apiglot.i18n.checks.pair import to_ascii_digits
from apiglot.i18n.checks.schemas import FieldSchema

_SMALL_NUMBER = re.compile(r"(?<![0-9A-Za-z_])[012](?![0-9A-Za-z_])")
"""A lone 0, 1 or 2. Chinese, Japanese and Korean words may touch it."""

_STATES_DEFAULT = re.compile(r"\bdefault(?:s|ed)? (?:to|is|value|of)\b|\bby default\b|\bdefaults?:", re.IGNORECASE)
"""Matches `Defaults to` and `by default`, but not `the default speed`."""
_LITERAL = r"[`\"'“]*(?P<value>[\w/*-][\w./*:-]*(?<![.:]))[`\"'”]*"
"""A word with or without quotes, such as `"xfs"` or `/tmp`, but not the full stop after it."""
_VALUE_AFTER_DEFAULT = re.compile(
    rf"\bdefault(?:s|ed)?(?: \w+)??(?: to| is| of| will be|:| =) {_LITERAL}", re.IGNORECASE
)
"""Matches `Defaults to Quiet` and, with one more word, `default mode is Quiet`."""
_WORD_START = r"(?<![^\s(])"
"""At the start of the text, or after a space or an opening parenthesis."""
_VALUE_BEFORE_DEFAULT = re.compile(
    rf"{_WORD_START}{_LITERAL},? (?:\(default\)|\(the default\)|by default|(?:which )?is the default)", re.IGNORECASE
)
"""Matches `Quiet (default)` and `Quiet, which is the default`."""
_QUOTED_DEFAULT = re.compile(r"\bdefaults? (?:to|is) ([\"'])(?P<value>[^\"']+)\1", re.IGNORECASE)
"""A default that may have spaces: `Defaults to "no limit"`."""
_CLAUSE_END = re.compile(r"[,;)\uff0c\uff1b\uff09]")


def check_default(
    passage: AlignedSentences, field_values: frozenset[str], schema: FieldSchema, context: CheckContext
) -> Iterator[Hit]:
    """Report a translation that names another default, lacks its value, or has no word for "default"."""
    english, translation, _ = passage
    if "default" not in english.lower:
        return
    known_values = field_values | schema.defaults
    vocabulary = WORDS.get(context.language)
    default_words = list(re.finditer(vocabulary.default, translation.lower)) if vocabulary else []

    for default in _find_stated_defaults(english, known_values, schema):
        yield from _check_default_value(default, known_values, passage, default_words)
    yield from _check_quoted_default(passage, known_values)

    if vocabulary and not default_words:
        statement = _STATES_DEFAULT.search(english.prose)
        if statement and _needs_word_for_default(passage, context):
            yield hit("default-missing", translation.start, translation.end, word=statement[0])


def _find_stated_defaults(english: SentenceRange, known_values: frozenset[str], schema: FieldSchema) -> list[str]:
    """Return the literal values that the English calls the default. For "Defaults to 30s", that is 30."""
    literals = []
    numbers = []
    for pattern in (_VALUE_AFTER_DEFAULT, _VALUE_BEFORE_DEFAULT):
        for match in pattern.finditer(english.raw):
            value = fold_boolean(match["value"])
            if value in known_values or value in NULLS:
                literals.append(value)
            if number := INTEGER.match(value):
                numbers.append(number[0])
    if literals or numbers:
        return literals + numbers
    # The patterns do not know every wording, so the schema's default counts if the text mentions it.
    return sorted(schema.defaults & find_mentioned_values(english, schema))


def _check_default_value(
    default: str, known_values: frozenset[str], passage: AlignedSentences, default_words: Sequence[re.Match[str]]
) -> Iterator[Hit]:
    """Compare a default with the value beside each of the translation's words for "default"."""
    english, translation, _ = passage
    text = to_ascii_digits(translation.raw)
    others = _find_confusable_numbers(default, english.raw, text) if INTEGER.match(default) else known_values
    candidates = [default, *list_alternatives(default, others)]

    if wrong := _find_wrong_default(default, candidates, default_words, text):
        yield hit("default-different", *translation.locate(wrong), wanted=default, found=wrong[0])
    elif default in BOOLEANS | NULLS and not any(find_value(value, translation.raw) for value in candidates):
        # The loss of any other default is left to values.py and numbers.py.
        yield hit("default-missing", translation.start, translation.end, word=default)


def _find_confusable_numbers(default: str, english: str, translation: str) -> frozenset[str]:
    """Return the numbers that could replace a default without `number-different` noticing."""
    numbers = re.findall(r"-?\b[0-9]+", english)
    if len(default) == 1:
        # `number-different` reports a new number, but lets 0, 1 and 2 pass.
        numbers += _SMALL_NUMBER.findall(translation)
    return frozenset(numbers)


def _find_wrong_default(
    default: str, candidates: Sequence[str], default_words: Iterable[re.Match[str]], text: str
) -> re.Match[str] | None:
    """Return the first wrong value, if every word for "default" in a translation refers to a wrong one."""
    wrong_values = []
    for default_word in default_words:
        nearest = _find_nearest(candidates, default_word, text)
        # One right mention is enough: "Defaults to Quiet, but Boost overrides the default speed."
        if nearest is None or fold_boolean(nearest[0]) == default:
            return None
        wrong_values.append(nearest)
    return wrong_values[0] if wrong_values else None


def _find_nearest(values: Iterable[str], default_word: re.Match[str], text: str) -> re.Match[str] | None:
    """Return the value that a word for "default" refers to: the next one in its clause, or else the previous one."""
    matches = [match for value in values for match in compile_value(value).finditer(text)]
    matches.sort(key=lambda match: match.start())
    before = [match for match in matches if match.end() <= default_word.start()]
    after = [match for match in matches if match.start() >= default_word.end()]
    if after and not _CLAUSE_END.search(text, default_word.end(), after[0].start()):
        return after[0]
    if before:
        return before[-1]
    return after[0] if after else None


def _check_quoted_default(passage: AlignedSentences, known_values: frozenset[str]) -> Iterator[Hit]:
    """Report the loss of a quoted default, such as "no limit", that is none of the values that values.py checks."""
    english, translation, _ = passage
    quoted = _QUOTED_DEFAULT.search(english.raw)
    if quoted is None or quoted["value"] in known_values:
        return
    if quoted["value"].lower() not in translation.raw.lower():
        yield hit("default-missing", translation.start, translation.end, word=quoted[0])


def _needs_word_for_default(passage: AlignedSentences, context: CheckContext) -> bool:
    row = context.glossary.by_name.get("default")
    # If the glossary has an enforced row for "default", the term check covers this.
    is_term = row is not None and (context.house_style or not row.built_in)
    # In "the Default value is used", the word is the name of a field.
    is_name = "Default" in passage.translation.raw
    # "If it is not set, X is used" needs no word for "default".
    is_conditional = passage.source.lower.startswith(("if ", "when "))
    return not (is_term or is_name or is_conditional)
