"""Check the words that decide the meaning: negations, opposites, defaults, feature stages and requirements."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import MaskedText, Pair, mask_english, split_english_words
from apiglot.i18n.checks.vocabulary import BOOLEANS, EMPHASIS, EMPTY, NEGATIONS, OPPOSITES, WORDS, MeaningWords

_EMPHASIZED = frozenset({"MUST", "NOT", "NEVER", "SHALL", "SHOULD", "MAY", "ONLY", "CANNOT", "ALWAYS", "REQUIRED"})
_EMPHASIZED_BY_LANGUAGE = {"ko": frozenset({"MUST", "NEVER", "SHALL", "REQUIRED"})}
"""The subset to check in a language that cannot emphasize the others."""

_NEGATIONS = frozenset({"not", "cannot", "never", "neither", "nor", "unless", "without", "none", "no"})
_NOT = re.compile(rf"\b(?:{'|'.join(sorted(_NEGATIONS))})\b(?!-)|\b[a-z]+n['’]t\b")
_VALUE = re.compile(
    r"""["'](?i:none|never|no)["']|(?<=.)\b(?:None|Never)\b(?! of)|^(?:None|Never)(?= ?[:,-]| (?:means|indicates)\b)"""
)
"""`None` and `Never` as values of a field, which stay in English."""
_NEUTRAL = re.compile(
    r"\bwhether or not\b|\bor not\b|\bnot only\b|\bnot just\b|\bno (?:more|less|later|fewer|earlier|longer) than\b"
    r"|\bno matter\b|\bnot necessarily\b|\bif not\b|\bnot yet\b|\bnot (?:be )?up.to.date\b",
    re.IGNORECASE,
)
_NEGATIVE = re.compile(
    r"\b(?:not|no|cannot|never|neither|nor|unless|without|none|nothing|only|otherwise|until|before|rather|instead|less"
    r"|least|most|fewer|than|within|limit\w*|exceed\w*|empty|blank|absent|absence|zero|free|fixed|constant|except\w*|exclu\w+"
    r"|ignor\w+|fail\w*|den(?:y|ie[sd])|reject\w*|refus\w+|forbid\w*|prohibit\w*|prevent\w*|avoid\w*|omit\w*|miss\w*|lack\w*"
    r"|skip\w*|remov\w+|regardless|reserved|beyond|optional\w*|stops?|drop\w*|bypass\w*|exempt\w*|invalid|illegal|incomplete"
    r"|inconsisten\w+|incompatib\w+|inactive|immutable|impossible|irrelevant|independent\w*|indefinite\w*|infinite\w*|too"
    r"|non\w*|un\w+|dis\w+|deprecated|expired?|lost|orphan\w*|stale|opaque|out of|lest|null|nil|deferr\w*|hidden"
    r"|else|minimum|maximum|hardly|rarely|few|broken|wrong)\b|n['’]t\b",
    re.IGNORECASE,
)
_DEFAULT = re.compile(r"\bdefault(?:s|ed)? (?:to|is|value|of)\b|\bby default\b|\bdefaults?:", re.IGNORECASE)
_LITERAL = re.compile(r"\bdefaults? (?:to|is) (true|false|nil|null|\"[^\"]+\"|'[^']+')", re.IGNORECASE)
_MUST = re.compile(r"\bmust\b")
_RECOMMENDS = re.compile(r"\b(?:should|recommend\w*|better|advis\w+)\b")
_STAGES = {name: re.compile(rf"\b{name}\b", re.IGNORECASE) for name in ("alpha", "beta")}


class _Claims(NamedTuple):
    """The words of an English text that need a counterpart in the translation."""

    negations: tuple[tuple[int, str], ...]
    """(number of the sentence, word)."""
    default: str
    """`defaults to`; empty where no default is stated."""
    literal: str
    """`defaults to false`; empty where the default is not a word or a quotation."""
    stages: frozenset[str]
    """`alpha`, `beta`: words of the prose."""
    mentioned: frozenset[str]
    """Stages that appear anywhere, including in `v1beta1`."""
    emphasized: tuple[str, ...]
    """`MUST`, `NEVER`."""


@lru_cache(maxsize=64)
def _compile(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern)


def check_meaning(pair: Pair, context: Context) -> Iterator[Hit]:
    """Report words that decide the meaning and have no counterpart in the other text."""
    words = WORDS.get(context.language)
    source = _extract_claims(pair.entry.msgid)
    yield from _check_opposites(pair, context)
    if words is None:
        negation = NEGATIONS.get(context.language)
        # In "must not be empty", the word for "empty" cannot also stand for the "not".
        text = EMPTY.sub("", pair.translation.lower) if "empty" in pair.english.lower else pair.translation.lower
        if negation and source.negations and not re.search(negation, text):
            yield hit("negation-missing", word=source.negations[0][1])
        # Most languages keep these words in Latin letters, so an added one can be found without a vocabulary.
        yield from _check_stages(pair, {name: (name,) for name in _STAGES if name not in source.mentioned}, source)
        return
    yield from _check_negations(pair, words, source)
    yield from _check_stages(pair, words.stages, source)
    yield from _check_requirement(pair, words)
    if source.default:
        yield from _check_default(pair, words, source, context)
    if source.emphasized:
        yield from _check_emphasis(pair, source, context)


@lru_cache(maxsize=65536)
def _extract_claims(msgid: str) -> _Claims:
    text = mask_english(msgid)
    default = _DEFAULT.search(text.prose) if "efault" in msgid else None
    literal = _LITERAL.search(text.prose) if default else None
    written = split_english_words(msgid).written
    mentioned = [name for name in _STAGES if name in msgid.lower()]
    return _Claims(
        negations=tuple(_find_negations(text)),
        default=default[0] if default else "",
        # Taken from the msgid, because code is masked in the prose.
        literal=msgid[literal.start() : literal.end()] if literal else "",
        stages=frozenset(name for name in mentioned if _STAGES[name].search(text.prose)),
        mentioned=frozenset(mentioned),
        emphasized=() if _EMPHASIZED.isdisjoint(written) else tuple(word for word in written if word in _EMPHASIZED),
    )


def _find_negations(text: MaskedText) -> Iterator[tuple[int, str]]:
    words = split_english_words(text.raw).words
    if not _NEGATIONS.isdisjoint(words) or "n't" in text.lower or "n’t" in text.lower:
        for number, sentence in enumerate(text.sentences):
            if _NOT.search(sentence.lower()):
                for match in _NOT.finditer(_NEUTRAL.sub(" ", _VALUE.sub(" ", sentence).lower())):
                    yield number, match[0]


def _check_negations(pair: Pair, words: MeaningWords, source: _Claims) -> Iterator[Hit]:
    """Compare sentence by sentence if both texts have the same number, otherwise as a whole."""
    text = pair.translation
    may_deny = any(map(text.lower.__contains__, words.hints))
    if not source.negations and not may_deny:
        return
    if source.negations and not _is_negated(text.lower, words):
        yield hit("negation-missing", word=source.negations[0][1])
        return
    sentences, english_sentences = text.sentences, pair.english.sentences
    if len(sentences) != len(english_sentences):
        sentences, english_sentences = (text.prose,), (pair.english.prose,)
    position = 0
    for number, sentence in enumerate(sentences):
        start = text.prose.index(sentence, position)
        position = start + len(sentence)
        lower = text.lower[start:position]
        word = next((word for index, word in source.negations if index == number or len(sentences) == 1), "")
        if word and not _is_negated(lower, words):
            yield hit("negation-missing", start, position, word=word)
        elif not word and may_deny:
            denial = _find_denial(lower, words)
            if denial and not _NEGATIVE.search(english_sentences[number]):
                yield hit("negation-added", start + denial.start(), start + denial.end(), word=denial[0])


def _find_denial(lower: str, words: MeaningWords) -> re.Match[str] | None:
    if not any(map(lower.__contains__, words.hints)):
        return None
    if not _compile(words.denial).search(lower):
        return None
    return _compile(words.denial).search(_compile(words.idioms).sub(_blank, lower))


def _blank(match: re.Match[str]) -> str:
    return " " * len(match[0])


def _is_negated(lower: str, words: MeaningWords) -> bool:
    if not words.match_prefixes:
        return any(map(lower.__contains__, words.negations))
    return any(
        word.startswith(words.negations) and not word.startswith(words.affirmations)
        for word in map(_unquoted, lower.split())
    )


def _unquoted(word: str) -> str:
    return word.lstrip('(«„“"[')


def _check_default(pair: Pair, words: MeaningWords, source: _Claims, context: Context) -> Iterator[Hit]:
    value = source.literal.partition(" ")[2].partition(" ")[2].strip("\"'").lower()
    row = context.glossary.by_name.get("default")
    is_term = row is not None and (context.house_style or not row.built_in)
    if value and value not in pair.entry.msgstr.lower():
        yield hit("default-missing", word=source.literal)
    # If the glossary has an enforced row for "default", the term check covers this.
    elif not is_term and not _compile(words.default).search(pair.translation.lower):
        yield hit("default-missing", word=source.default)


def _check_stages(pair: Pair, stages: Mapping[str, tuple[str, ...]], source: _Claims) -> Iterator[Hit]:
    lower = pair.translation.lower
    for name, stems in stages.items():
        is_present = any(stem in lower and re.search(rf"(?<![a-zа-яіїє]){stem}(?![a-z])", lower) for stem in stems)
        if is_present and name not in source.mentioned:
            yield hit("stage-different", what=f"the English does not mention {name}; the translation may be outdated")
        elif not is_present and name in source.stages:
            yield hit("stage-different", what=f"the English mentions {name}; add it to the translation")


def _check_requirement(pair: Pair, words: MeaningWords) -> Iterator[Hit]:
    english, lower = pair.english.lower, pair.translation.lower
    if _MUST.search(english) and not _RECOMMENDS.search(english):
        recommends = re.search(words.recommends, lower)
        if recommends and not re.search(words.demands, lower):
            yield hit("strength-different", *recommends.span(), word=recommends[0])


def _check_opposites(pair: Pair, context: Context) -> Iterator[Hit]:
    english, lower = pair.english.lower, pair.translation.lower
    for first, second in (BOOLEANS, *OPPOSITES.get(context.language, ())):
        for (word, translation), (other_word, other_translation) in ((first, second), (second, first)):
            if word not in english or other_word in english or not re.search(rf"\b{word}\b", english):
                continue
            if (opposite := re.search(other_translation, lower)) and not re.search(translation, lower):
                yield hit("meaning-reversed", *opposite.span(), word=word, opposite=opposite[0])


def _check_emphasis(pair: Pair, source: _Claims, context: Context) -> Iterator[Hit]:
    known = _EMPHASIZED_BY_LANGUAGE.get(context.language)
    word = next((word for word in source.emphasized if known is None or word in known), "")
    pattern, advice = EMPHASIS[context.language]
    if word and not pattern.search(pair.entry.msgstr) and word not in pair.entry.msgstr:
        yield hit("emphasis-missing", word=word, advice=advice)
