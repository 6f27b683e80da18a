"""Check single words that decide the meaning: opposites, feature stages and the strength of requirements."""

import re
from collections.abc import Iterator
from itertools import permutations

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.meaning.vocabulary import EMPHASIS, OPPOSITES, WORDS, MeaningWords
from apiglot.i18n.checks.pair import Pair, split_english_words

_EMPHASIZED = frozenset({"MUST", "NOT", "NEVER", "SHALL", "SHOULD", "MAY", "ONLY", "CANNOT", "ALWAYS", "REQUIRED"})
_EMPHASIZED_BY_LANGUAGE = {"ko": frozenset({"MUST", "NEVER", "SHALL", "REQUIRED"})}
"""The subset to check in a language that cannot emphasize the others."""

_MUST = re.compile(r"\bmust\b")
_RECOMMENDS = re.compile(r"\b(?:should|recommend\w*|better|advis\w+)\b")
_STAGES = ("alpha", "beta")


def check_meaning(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report words that decide the meaning and have no counterpart in the other text."""
    words = WORDS.get(context.language)
    yield from _check_opposites(pair, context)
    yield from _check_stages(pair, words)
    if words is not None:
        yield from _check_requirement(pair, words)
    if context.language in EMPHASIS:
        yield from _check_emphasis(pair, context)


def _check_stages(pair: Pair, words: MeaningWords | None) -> Iterator[Hit]:
    lower = pair.translation.lower
    for name in _STAGES:
        # Most languages keep these words in Latin letters, so an added one can be found without a vocabulary.
        stems = words.stages[name] if words else (name,)
        in_translation = any(re.search(rf"(?<![a-zа-яіїє]){stem}(?![a-z])", lower) for stem in stems)
        in_msgid = name in pair.entry.msgid.lower()
        if in_translation and not in_msgid:
            yield hit("stage-different", what=f"the English does not mention {name}; the translation may be outdated")
        is_lost = words is not None and in_msgid and not in_translation
        # Only a whole word in the prose needs a translation, unlike the `beta` of `v1beta1`.
        if is_lost and re.search(rf"\b{name}\b", pair.source.lower):
            yield hit("stage-different", what=f"the English mentions {name}; add it to the translation")


def _check_requirement(pair: Pair, words: MeaningWords) -> Iterator[Hit]:
    """Report a "must" that became a recommendation."""
    english, lower = pair.source.lower, pair.translation.lower
    if _MUST.search(english) and not _RECOMMENDS.search(english):
        recommends = re.search(words.recommends, lower)
        if recommends and not re.search(words.demands, lower):
            yield hit("strength-different", *recommends.span(), word=recommends[0])


def _check_opposites(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report a word that became its opposite, as "minimum" does "maximum", unless the English has both."""
    english, lower = pair.source.lower, pair.translation.lower
    for opposites in OPPOSITES.get(context.language, ()):
        # Try both directions. Each English word comes with a pattern for its translation.
        for (word, pattern), (other_word, other_pattern) in permutations(opposites):
            has_whole_word = word in english and re.search(rf"\b{word}\b", english)
            if not has_whole_word or other_word in english:
                continue
            opposite = re.search(other_pattern, lower)
            if opposite and not re.search(pattern, lower):
                yield hit("meaning-reversed", *opposite.span(), word=word, opposite=opposite[0])


def _check_emphasis(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report a word in capitals, such as MUST, whose translation has no emphasis."""
    known = _EMPHASIZED_BY_LANGUAGE.get(context.language, _EMPHASIZED)
    word = next((word for word in split_english_words(pair.entry.msgid).written if word in known), "")
    pattern, advice = EMPHASIS[context.language]
    if word and not pattern.search(pair.entry.msgstr) and word not in pair.entry.msgstr:
        yield hit("emphasis-missing", word=word, advice=advice)
