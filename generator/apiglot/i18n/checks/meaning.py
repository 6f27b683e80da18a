"""Words on which the meaning turns: negations, defaults, alpha and beta, should and must, MUST and NEVER.

In: a message. Out: warnings where one of them has no counterpart. The tables at the end say what counts as one in each
language. They are generous, since a false alarm costs more trust than a defect that a reader finds.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import MaskedText, Pair, english, english_words
from apiglot.model.record import Record

_FORCEFUL = frozenset({"MUST", "NOT", "NEVER", "SHALL", "SHOULD", "MAY", "ONLY", "CANNOT", "ALWAYS", "REQUIRED"})
_FORCEFUL_IN = {"ko": frozenset({"MUST", "NEVER", "SHALL", "REQUIRED"})}
"""Where a language has no counterpart for the others."""

_NEGATIONS = frozenset({"not", "cannot", "never", "neither", "nor", "unless", "without", "none", "no"})
_NOT = re.compile(rf"\b(?:{'|'.join(sorted(_NEGATIONS))})\b(?!-)|\b[a-z]+n['’]t\b")
_NEUTRAL = re.compile(
    r"\bwhether or not\b|\bor not\b|\bnot only\b|\bnot just\b|\bno (?:more|less|later|fewer|earlier|longer) than\b"
    r"|\bno matter\b|\bnot necessarily\b|\bif not\b|\bnot yet\b",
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
_SHOULD = re.compile(r"\bshould\b")
_MUST = re.compile(r"\bmust\b")
_DEMANDS = re.compile(r"\b(?:must|shall|requir\w+|ha[sv]e? to|need\w*|only|cannot)\b")
_RECOMMENDS = re.compile(r"\b(?:should|recommend\w*|better|advis\w+)\b")
_STAGES = {name: re.compile(rf"\b{name}\b", re.IGNORECASE) for name in ("alpha", "beta")}


class _English(NamedTuple):
    """What an English text says that turns on a word."""

    negations: tuple[tuple[int, str], ...]
    """(number of the sentence, word)."""
    default: str
    """`defaults to`; empty where no default is stated."""
    literal: str
    """`defaults to false`; empty where the default is not a word or a quotation."""
    stages: frozenset[str]
    """`alpha`, `beta`: words of the prose."""
    mentioned: frozenset[str]
    """The same, wherever they stand: `v1beta1`."""
    forceful: tuple[str, ...]
    """`MUST`, `NEVER`."""


@lru_cache(maxsize=64)
def _pattern(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern)


def meaning_hits(pair: Pair, context: Context) -> Iterator[Hit]:
    """Negations, defaults, stages and emphasis without a counterpart."""
    words = WORDS.get(context.language)
    if words is None:
        return
    source = _english(pair.entry.msgid)
    yield from _negations(pair, words, source)
    yield from _stages(pair, words, source)
    yield from _strength(pair, words)
    if source.default:
        yield from _defaults(pair, words, source, context)
    if source.forceful:
        yield from _emphasis(pair, source, context)


@lru_cache(maxsize=65536)
def _english(msgid: str) -> _English:
    text = english(msgid)
    default = _DEFAULT.search(text.prose) if "efault" in msgid else None
    literal = _LITERAL.search(text.prose) if default else None
    written = english_words(msgid).written
    mentioned = [name for name in _STAGES if name in msgid.lower()]
    return _English(
        negations=tuple(_english_negations(text)),
        default=default[0] if default else "",
        # The prose has a mask for each character of code, which a translation has to repeat.
        literal=msgid[literal.start() : literal.end()] if literal else "",
        stages=frozenset(name for name in mentioned if _STAGES[name].search(text.prose)),
        mentioned=frozenset(mentioned),
        forceful=() if _FORCEFUL.isdisjoint(written) else tuple(word for word in written if word in _FORCEFUL),
    )


def _english_negations(text: MaskedText) -> Iterator[tuple[int, str]]:
    words = english_words(text.raw).words
    if not _NEGATIONS.isdisjoint(words) or "n't" in text.lower or "n’t" in text.lower:
        for number, sentence in enumerate(text.sentences):
            if _NOT.search(sentence.lower()):
                for match in _NOT.finditer(_NEUTRAL.sub(" ", sentence.lower())):
                    yield number, match[0]


def _negations(pair: Pair, words: MeaningWords, source: _English) -> Iterator[Hit]:
    """Sentence by sentence where both texts have as many; else over the whole text."""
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
            denial = _denial(lower, words)
            if denial and not _NEGATIVE.search(english_sentences[number]):
                yield hit("negation-added", start + denial.start(), start + denial.end(), word=denial[0])


def _denial(lower: str, words: MeaningWords) -> re.Match[str] | None:
    if not any(map(lower.__contains__, words.hints)):
        return None
    if not _pattern(words.denial).search(lower):
        return None
    return _pattern(words.denial).search(_pattern(words.idioms).sub(_blank, lower))


def _blank(match: re.Match[str]) -> str:
    return " " * len(match[0])


def _is_negated(lower: str, words: MeaningWords) -> bool:
    if not words.opens_words:
        return any(map(lower.__contains__, words.negations))
    return any(
        word.startswith(words.negations) and not word.startswith(words.affirmations)
        for word in map(_unquoted, lower.split())
    )


def _unquoted(word: str) -> str:
    return word.lstrip('(«„“"[')


def _defaults(pair: Pair, words: MeaningWords, source: _English, context: Context) -> Iterator[Hit]:
    value = source.literal.partition(" ")[2].partition(" ")[2].strip("\"'").lower()
    if value and value not in pair.entry.msgstr.lower():
        yield hit("default-missing", word=source.literal)
    # The glossary's own row for "default" says more than the stems here.
    elif "default" not in context.glossary.by_name and not _pattern(words.default).search(pair.translation.lower):
        yield hit("default-missing", word=source.default)


def _stages(pair: Pair, words: MeaningWords, source: _English) -> Iterator[Hit]:
    lower = pair.translation.lower
    for name, stems in words.stages.items():
        stands = any(map(lower.__contains__, stems))
        if stands and name not in source.mentioned:
            yield hit("stage-different", what=f"the English does not say {name}; say what it says")
        elif not stands and name in source.stages:
            yield hit("stage-different", what=f"the English says {name}; say it too")


def _strength(pair: Pair, words: MeaningWords) -> Iterator[Hit]:
    english_text, lower = pair.english.lower, pair.translation.lower
    if "should" not in english_text and "must" not in english_text:
        return
    recommends, demands = (_pattern(pattern).search(lower) for pattern in (words.recommends, words.demands))
    if demands and not recommends and _SHOULD.search(english_text) and not _DEMANDS.search(english_text):
        what = f"the English recommends (should), “{demands[0]}” demands; say it as a recommendation"
        yield hit("strength-different", *demands.span(), word=demands[0])
    elif recommends and not demands and _MUST.search(english_text) and not _RECOMMENDS.search(english_text):
        what = f"the English demands (must), “{recommends[0]}” only recommends; say it as a demand"
        yield hit("strength-different", *recommends.span(), word=recommends[0])


def _emphasis(pair: Pair, source: _English, context: Context) -> Iterator[Hit]:
    known = _FORCEFUL_IN.get(context.language)
    word = next((word for word in source.forceful if known is None or word in known), "")
    pattern, advice = FORCE[context.language]
    if word and not pattern.search(pair.entry.msgstr) and word not in pair.entry.msgstr:
        yield hit("emphasis-missing", word=word, advice=advice)


class MeaningWords(Record, frozen=True, kw_only=True):
    """How one language says it: regular expressions over prose in lower case."""

    negations: tuple[str, ...]
    """Anything that can stand for a negation: parts of words, or how words open."""
    affirmations: tuple[str, ...] = ()
    """Openings of words that look like a negation and are none."""
    opens_words: bool = False
    """Whether a negation opens its word."""
    denial: str
    """What negates beyond doubt."""
    hints: tuple[str, ...]
    """Parts of what negates beyond doubt, to tell most texts apart faster."""
    idioms: str
    """What looks like a denial and affirms: "not only"."""
    default: str
    recommends: str
    """What stands for `should`."""
    demands: str
    """What stands for `must`."""
    stages: Mapping[str, tuple[str, ...]]
    """What stands for alpha and beta, as parts of words."""


_NEGATIONS_UK = (
    "не", "без", "ані", "жод", "нема", "нікол", "ніх", "ніч", "ніяк", "відсутн", "заборон", "крім", "окрім", "хіба",
    "поза",
)  # fmt: skip
_AFFIRMATIONS_UK = (
    "необхідн", "нещодавн", "незабаром", "незважа", "нехай", "неділ", "небезпе", "безпе", "безпосередн",
)  # fmt: skip
_NEGATIONS_KO = (
    "않", "없", "아니", "아닌", "아닐", "아님", "안 ", "안된", "못", "말아", "말라", "말고", "말 것", "마라",
    "불가", "불필요", "불일치", "불변", "금지", "제외", "외에", "이외", "미지정", "미설정", "미만", "비활성",
    "비어", "빈 ", "무시", "무관", "무제한", "무효", "거부", "생략",
)  # fmt: skip
WORDS: Mapping[str, MeaningWords] = {
    "uk": MeaningWords(
        negations=_NEGATIONS_UK,
        affirmations=_AFFIRMATIONS_UK,
        opens_words=True,
        denial=r"(?<!\w)(?:не|ніколи|жоден|жодн\w+|немає)(?!\w)",
        hints=("не ", "не\u00a0", "ніколи", "жод", "немає"),
        idioms=r"не (?:лише|тільки|більше|менше|пізніше|раніше|довше|рідше|частіше|вище|нижче)"
        r"|(?:поки|доки|чи|ще|допоки) не|що б не|хоч би|не раз(?!\w)",
        default=r"стандартн|типов|умовчан|замовчув",
        recommends=r"(?<!\w)(?:слід|варто|бажано|радимо|рекоменд\w+)(?!\w)",
        demands=r"(?<!\w)(?:повин\w+|мус\w+|зобовʼязан\w*)",
        stages={"alpha": ("альф", "alpha"), "beta": ("бета", "бети", "беті", "бету", "бетою", "beta")},
    ),
    "ko": MeaningWords(
        negations=_NEGATIONS_KO,
        denial=r"않|없|아니|아닌|못하|못한",
        hints=("않", "없", "아니", "아닌", "못"),
        idioms=r"뿐(?:만)? 아니라|수밖에 없|관계없이|상관없이|틀림없|끊임없",
        default="기본",
        recommends="(?:것이|편이) 좋|권장|바람직",
        demands="[어아여해]야 (?:한다|하며|하고|한|합)|반드시",
        stages={"alpha": ("알파", "alpha"), "beta": ("베타", "beta")},
    ),
}
FORCE = {
    "uk": (re.compile(r"(?<!\w)[А-ЯҐЄІЇ]{2,}(?!\w)"), "put its counterpart in capitals too"),
    "ko": (re.compile(r"반드시|절대|결코|꼭|필수"), "keep its force with 반드시 or 절대"),
}
"""What keeps the force of a word in capitals, and how to say so."""
