"""Check that each passage of a translation keeps the negations of its English, and adds none.

"It must not be empty." translated as "Es muss leer sein." is reported. A passage is a group of aligned sentences. The
check parses nothing. It counts these sorts of words:

    In the English       negation            not, never, doesn't    needs a counterpart
                         implied negation    unset, invalid         needs a counterpart
                         prefixed word       unhealthy              may have one
    In the translation   denial              не, 않                 a plain negation
                         negative word       відсутній (absent)     any other word that can express one

vocabulary.py lists the words of each language.
"""

import re
from collections.abc import Iterator, Sequence

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.meaning.sentences import AlignedSentences, SentenceRange
from apiglot.i18n.checks.meaning.vocabulary import (
    COMPARISONS,
    NEGATIONS,
    NEGATIVE_COUNTERPARTS,
    WORDS,
    ComparisonWords,
    MeaningWords,
)

_NOT = re.compile(r"\b(?:not|cannot|never|neither|unless|without|none|no)\b(?!-)|\b[a-z]+n['’]t\b")
"""A plain English negation: `never`, `doesn't`, but not `no-op`."""
_NEGATIVE_VALUE = re.compile(
    r"""["'](?i:none|never|no)["']"""  # in quotes: `"no"`
    r"|(?<=.)\b(?:None|Never)\b(?! of)"  # capitalized inside the text: `set to Never`, but not `None of them`
    r"|^(?:None|Never)(?= ?[:,-]| (?:means|indicates)\b)"  # explained at its start: `Never: ...`, `None means`
)
"""`None` and `Never` as values of a field, which stay in English."""
_QUOTED = re.compile(r'"([^"]+)"')
_NEUTRAL_IDIOM = re.compile(
    r"\bor not\b|\bnot only\b|\bnot just\b|\bno (?:more|less|later|fewer|earlier|sooner|longer|greater|larger) than\b"
    r"|\bnot (?:later|earlier|sooner) than\b"
    r"|\bno matter\b|\bnot necessarily\b|\bif not\b(?=,)|\bnot (?:be )?up.to.date\b"
)
"""Idioms whose translation needs no negation: `whether or not`, `no more than`."""
_IMPLIED = re.compile(
    r"(?<![\w.-])(?:(?<!be )unset|un(?:specified|defined|known|available|used|able|supported)|invalid|absent"
    r"|immutable)(?![\w-])"
)
"""Words whose translation needs a negative word: `if unset`, but not `may be unset` or `is-invalid`."""
_IF_NOT_SET = re.compile(r"\b(?:if|when)(?: \w+){0,3} (?:not |un)(?:set|specified|provided|given)\b")
"""Matches `if unset` and `when the field is not specified`."""
_NEGATED_COMPARISON = re.compile(rf"(?:\bnot|\bcannot|\bnever|n['’]t) (?:be )?(?:{COMPARISONS['en'].pattern.pattern})")
"""Matches `not exceed` and `cannot be less than`."""
_BOUND_BY_NEGATED = {">": "<=", "<": ">="}
"""The bound that a negated comparison states: "not more than" is "at most"."""
_NEGATED_VERB = re.compile(
    r"\b(?:cannot|(?:can|do|does|may|must|should|will) not|(?:do|does|wo)n't|never) "
    r"(?:be \w+ed\b|(?!be |exist|have|need)\w+)"
)
"""Matches `cannot be updated` and `does not turn`, but not `must not be empty`."""
_NAME = re.compile(r"\b\w*[a-z][A-Z]\w*")
"""A name with an inner capital, such as `nonResourceURLs`, whose prefix negates nothing."""
_PREFIXED = re.compile(
    r"\b(?:un(?!der|i[oqtx]|til|less)"  # `unhealthy`, but not `under`, `unit`, `until` or `unless`
    r"|non(?!e\b)"  # `nonzero`, but not `none`
    r"|in(?=valid|active|co[mn][ps]|suff)"  # `inactive`, `incomplete`, `inconsistent`, `insufficient`
    r"|im(?=mut|poss))"  # `immutable`, `impossible`
)
"""Negative prefixes, which a translation usually keeps."""
_MAY_BECOME_NEGATION = re.compile(
    r"\b(?:not|no|cannot|never|neither|nor|unless|without|none|nothing|only|otherwise|until|before|rather|instead|less"
    r"|least|most|fewer|than|within|limit\w*|exceed\w*|empty|blank|absent|absence|zero|free|fixed|constant|except\w*|exclu\w+"
    r"|ignor\w+|fail\w*|den(?:y|ie[sd])|reject\w*|refus\w+|forbid\w*|prohibit\w*|prevent\w*|avoid\w*|omit\w*|mis[sm]\w*|lack\w*"
    r"|skip\w*|remov\w+|regardless|reserved|beyond|optional\w*|stops?|drop\w*|bypass\w*|exempt\w*|invalid|illegal|incomplete"
    r"|inconsisten\w+|incompatib\w+|inactive|immutable|impossible|irrelevant|independent\w*|indefinite\w*|infinite\w*|too"
    r"|non\w*|un-?\w+|dis\w+|deprecated|expired?|lost|orphan\w*|stale|opaque|out of|lest|null|nil|deferr\w*|hidden"
    r"|else|minimum|maximum|hardly|rarely|few|broken|wrong|opaquely|acyclic|insecure|as-is)\b|n['’]t\b",
    re.IGNORECASE,
)
"""Words whose translation may have a negation: "only" can become "not other than"."""


def check_negations(passages: Sequence[AlignedSentences], context: CheckContext) -> Iterator[Hit]:
    """Report negations that have no counterpart in the other text."""
    language = context.language
    words = WORDS.get(language)
    for english, translation, _ in passages:
        if negations := _find_negations(english, translation):
            if _has_lost_negation(len(negations), english, translation, language):
                yield hit("negation-missing", translation.start, translation.end, word=negations[0])
        elif words:
            yield from _check_without_negations(english, translation, words)


def _check_without_negations(english: SentenceRange, translation: SentenceRange, words: MeaningWords) -> Iterator[Hit]:
    """Check the translation of English that has no plain negation. It may lose an implied one, or add a denial."""
    if implied := _find_implied(english, translation):
        is_negative = re.search(f"{words.denial}|{words.negative}", translation.lower)
        if not is_negative and not _states_default_instead(english, translation.lower, words):
            yield hit("negation-missing", translation.start, translation.end, word=implied[0])
        return
    denial = _find_denial(translation, words)
    if denial and not _MAY_BECOME_NEGATION.search(english.prose):
        yield hit("negation-added", *translation.locate(denial), word=denial[0])


def _find_negations(english: SentenceRange, translation: SentenceRange) -> list[str]:
    """Return the plain negations of the English that the translation has to express."""
    if not _NOT.search(english.lower):
        return []
    # A quoted message, such as "no such key", may stay in English.
    prose = _QUOTED.sub(lambda quoted: " " if quoted[1] in translation.prose else quoted[0], english.prose)
    without_values = _NEGATIVE_VALUE.sub(" ", prose).lower()
    without_idioms = _NEUTRAL_IDIOM.sub(" ", without_values)
    negations = _NOT.findall(without_idioms)
    # After another negation, "neither" only repeats it.
    return negations[:1] + [word for word in negations[1:] if word != "neither"]


def _find_implied(english: SentenceRange, translation: SentenceRange) -> list[str]:
    # A word that the translation copies is a value, such as Unknown.
    return [word for word in _IMPLIED.findall(english.lower) if word not in translation.raw.lower()]


def _has_lost_negation(negations: int, english: SentenceRange, translation: SentenceRange, language: str) -> bool:
    """Return whether a translation has too few counterparts for the number of plain negations in the English."""
    text = _remove_other_counterparts(english, translation)
    words = WORDS.get(language)
    if words is None:
        # Without a full vocabulary, only a translation with nothing negative at all is reported.
        return language in NEGATIONS and not re.search(NEGATIONS[language], text)

    implied = len(_find_implied(english, translation))
    denials = len(re.findall(words.denial, text))
    bounds = _count_bounds_instead(english, text, language)
    counterparts = denials + bounds + _count_available_negative_words(english, text, words, implied)
    if _states_default_instead(english, text, words):
        counterparts += 1
    if counterparts < negations + implied:
        return True

    # "Cannot be updated" needs a plain negation or a prohibition; an adjective with a prefix does not negate a verb.
    without_values = _NEGATIVE_VALUE.sub(" ", english.prose).lower()
    negated_verbs = len(_NEGATED_VERB.findall(without_values))
    prohibitions = len(re.findall(words.prohibition, text))
    return denials + bounds + prohibitions < negated_verbs


def _remove_other_counterparts(english: SentenceRange, translation: SentenceRange) -> str:
    """Return a translation in lower case, without the negative words that translate something other than a negation.

    In a translation of "must not be empty", the word for "empty" cannot also stand for the "not".
    """
    # An underscore for emphasis would hide the start of a word.
    text = translation.lower.replace("_", " ")
    for english_word, counterpart in NEGATIVE_COUNTERPARTS.items():
        if english_word in english.lower:
            text = re.sub(counterpart, " ", text, count=english.lower.count(english_word))
    return text


def _count_available_negative_words(english: SentenceRange, translation: str, words: MeaningWords, implied: int) -> int:
    """Count the negative words of a translation, apart from those that translate a prefixed word such as "unhealthy".

    A prefixed word need not have a negative counterpart, so the `implied` negations take theirs first.
    """
    without_denials = re.sub(words.denial, " ", translation)
    negative_words = len(re.findall(words.negative, without_denials))
    if negative_words <= implied:
        return negative_words
    without_names = _NAME.sub(" ", english.prose).lower()
    prefixed_words = len(_PREFIXED.findall(_IMPLIED.sub(" ", without_names)))
    return max(negative_words - prefixed_words, implied)


def _states_default_instead(english: SentenceRange, translation: str, words: MeaningWords) -> bool:
    """Return whether "If not set, UTC is used" may have become "The default is UTC"."""
    if "default" in english.lower or not _IF_NOT_SET.search(english.lower):
        return False
    return bool(re.search(words.default, translation))


def _count_bounds_instead(english: SentenceRange, translation: str, language: str) -> int:
    """Count the negations that became a bound, as "must not exceed" becomes "at most"."""
    negated = [ComparisonWords.relation(match) for match in _NEGATED_COMPARISON.finditer(english.lower)]
    if not negated:
        return 0
    words = COMPARISONS[language]
    translated = {words.relation(match) for match in words.pattern.finditer(translation)}
    # A translation that still says "exceed" still needs its "not".
    reworded = [relation for relation in negated if relation not in translated]
    return len([relation for relation in reworded if _BOUND_BY_NEGATED.get(relation) in translated])


def _find_denial(translation: SentenceRange, words: MeaningWords) -> re.Match[str] | None:
    """Find a plain negation in a translation, outside idioms such as "not only"."""
    if not re.search(words.denial, translation.lower):
        return None
    # Spaces of the same length keep the position of the match right.
    without_idioms = re.sub(words.idioms, lambda match: " " * len(match[0]), translation.lower)
    # Chinese and Japanese have denials inside ordinary words, so they have a narrower pattern for this purpose.
    return re.search(words.reversal or words.denial, without_idioms)
