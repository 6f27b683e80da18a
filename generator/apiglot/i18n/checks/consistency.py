"""Compare translations with each other. The later of two conflicting messages gets the hit.

If "It is set." and "It is not set." have the same translation, one of the two has the wrong meaning. If two unrelated
sentences have, one is reported as repeated.
"""

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache

from apiglot.i18n.checks.hits import Hit, hit, shorten_quote
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.merging.prefilled import is_unedited_copy

_NEGATION = re.compile(
    r"\b(?:not|no|never|cannot|without|unless|neither|nor|none)\b"
    r"|\w+n['’]t\b"  # isn't
    r"|\bnon-?\w+"  # non-empty
    r"|\b(?:un(?!i)|dis|in(?=valid|active))\w+",  # unset, disabled, invalid; but not unique
    re.IGNORECASE,
)
_TOKEN = re.compile(r"\w+")
_MIN_WORDS = 4
_MIN_SIMILARITY = 0.5


def check_consistency(pairs: Iterable[tuple[str, Pair]]) -> Iterator[tuple[str, Pair, Hit]]:
    """Yield (file, pair, hit) for equal texts with different translations, and for the reverse."""
    by_source: dict[tuple[str, str, bool], tuple[str, Pair]] = {}
    by_translation: dict[str, tuple[str, Pair]] = {}
    # Copies of built-in text come last, so that `update --review` causes no finding on a translator's entry.
    for file, pair in sorted(pairs, key=lambda located: is_unedited_copy(located[1].entry)):
        entry = pair.entry
        translated = _normalize(entry.msgstr)
        source_key = (_normalize_msgid(entry.msgid), entry.msgctxt, pair.ui)
        other_file, first_with_source = by_source.setdefault(source_key, (file, pair))
        if first_with_source is not pair and _normalize(first_with_source.entry.msgstr) != translated:
            quote = shorten_quote(first_with_source.entry.msgstr)
            place = _format_location(other_file, first_with_source)
            yield file, pair, hit("translation-inconsistent", other=quote, place=place)

        other_file, first_with_translation = by_translation.setdefault(translated, (file, pair))
        if first_with_translation is not pair:
            yield from _check_shared_translation(file, pair, other_file, first_with_translation)


def _check_shared_translation(file: str, pair: Pair, other_file: str, other: Pair) -> Iterator[tuple[str, Pair, Hit]]:
    msgid, other_msgid = pair.entry.msgid, other.entry.msgid
    if _normalize_msgid(msgid) == _normalize_msgid(other_msgid):
        return
    quote = shorten_quote(other_msgid)
    place = _format_location(other_file, other)
    are_similar = _similarity(msgid, other_msgid) >= _MIN_SIMILARITY
    only_one_is_negated = bool(_NEGATION.search(msgid)) != bool(_NEGATION.search(other_msgid))
    are_sentences = min(len(msgid.split()), len(other_msgid.split())) >= _MIN_WORDS
    if are_similar and only_one_is_negated:
        yield file, pair, hit("translation-ambiguous", other=quote, place=place)
    elif are_sentences and not are_similar:
        yield file, pair, hit("translation-repeated", other=quote, place=place)


def _similarity(one: str, other: str) -> float:
    """Return the Jaccard similarity of the words of two texts."""
    words, others = set(_TOKEN.findall(one.lower())), set(_TOKEN.findall(other.lower()))
    return len(words & others) / max(len(words | others), 1)


def _normalize(text: str) -> str:
    return " ".join(text.replace("`", "").split()).strip(" .:;,!?…").casefold()


@lru_cache(maxsize=65536)
def _normalize_msgid(msgid: str) -> str:
    return _normalize(msgid)


def _format_location(file: str, pair: Pair) -> str:
    return f"{file}:{pair.entry.lineno}"
