"""Terms are translated as the glossary says and not as it forbids; whole texts alike wherever they stand.

In: a message, or a paragraph of a page written by hand, and the locale's glossary. Out: warnings. English is searched
by whole words, the longest term wins; translations by stems, since both languages inflect. A forbidden variant is right
where another term of the same English recommends it, or beside a word of the row's `unless`.

Words are looked up instead of trying every term, because a catalog has ten thousand sentences and a glossary a hundred
terms.

Of two messages side by side, one English text has one translation, and one translation stands for one English text: the
later message has the hit, which names the earlier one.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import NamedTuple

from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import Pair, english_words
from apiglot.i18n.glossary import WORD_START, Glossary, Term, compile_stems

_WORD = re.compile(r"[A-Za-z]+(?:['’-][A-Za-z]+)*")


class Rows(NamedTuple):
    """What the glossary says of one English term, in one row or several."""

    stems: tuple[re.Pattern[str], ...]
    """Of the recommended words; empty when nothing is to be found."""
    forbidden: tuple[tuple[re.Pattern[str], Term], ...]
    recommended: str
    """For a reader: `«вузол»`, several joined by "or"."""


class TermIndex:
    """The English terms of a glossary by their first word, the longest first."""

    def __init__(self, glossary: Glossary) -> None:
        rows: dict[str, list[Term]] = {}
        for term in glossary.terms:
            # A row without stems asks for nothing; it keeps a shorter term out: "subject to" is no subject.
            if term.pos != "kind":
                rows.setdefault(_name(term), []).append(term)
        self.rows = {name: _rows(terms) for name, terms in rows.items()}
        self._first: dict[str, list[tuple[str, tuple[str, ...]]]] = {}
        for name in sorted(filter(None, rows), key=lambda name: (-len(name), name)):
            *opening, last = name.split(" ")
            for plural in _numbers(last):
                first, *rest = (*opening, plural)
                self._first.setdefault(first, []).append((name, tuple(rest)))

    def terms(self, msgid: str) -> dict[str, str]:
        """The terms of an English text, each as it stands there first, in the order of the text."""
        words, written = english_words(msgid)
        found: dict[str, str] = {}
        past = 0
        for number in [number for number, word in enumerate(words) if word in self._first]:
            if number < past:
                continue
            for name, rest in self._first[words[number]]:
                last = number + len(rest)
                if not rest or rest == words[number + 1 : last + 1]:
                    if name not in found:
                        found[name] = " ".join(written[number : last + 1])
                    past = last + 1
                    break
        return found


def _rows(terms: list[Term]) -> Rows:
    found = tuple(compile_stems(term.stems) for term in terms if term.stems)
    return Rows(
        # A row without stems leaves open how the term is said.
        stems=found if len(found) == len(terms) else (),
        forbidden=tuple((compile_stems(variant), term) for term in terms for variant in term.forbidden),
        recommended=" or ".join(dict.fromkeys(f"«{word}»" for term in terms for word in term.terms)) or "another word",
    )


def _name(term: Term) -> str:
    return " ".join(_WORD.findall(re.sub(r"\([^()]*\)", "", term.en).lower()))


def _numbers(word: str) -> tuple[str, ...]:
    """A word, its plurals and its possessives."""
    plurals = (f"{word[:-1]}ies", f"{word}s") if word.endswith("y") else (f"{word}s", f"{word}es")
    return (word, *plurals, f"{word}'s", f"{word}’s")


def term_hits(pair: Pair, context: Context) -> Iterator[Hit]:
    """Terms that are missing or forbidden, of one term one hit; phrases that no text may have."""
    yield from phrase_hits(pair, context)
    index, translation = context.index(TermIndex), pair.translation
    found = index.terms(pair.entry.msgid)
    for name, written in found.items():
        rows = index.rows[name]
        forbidden = _forbidden(name, found, pair, index) if rows.forbidden else None
        is_missing = rows.stems and not any(stems.search(translation.prose) for stems in rows.stems)
        if not forbidden and not is_missing:
            continue
        # A kind may stay Latin: `Node` in the middle of a Ukrainian sentence.
        if written[:1].isupper() and written.rstrip("s") in pair.entry.msgstr:
            continue
        if forbidden:
            place = forbidden.span()
            yield hit("term-forbidden", *place, word=forbidden[0], term=written, recommended=rows.recommended)
        else:
            yield hit("term-missing", glossary=context.glossary.where, term=written, recommended=rows.recommended)


def _forbidden(name: str, found: Iterable[str], pair: Pair, index: TermIndex) -> re.Match[str] | None:
    for variant, row in index.rows[name].forbidden:
        match = variant.search(pair.translation.prose)
        if match is None:
            continue
        others = [stems for other in found if other != name for stems in index.rows[other].stems]
        if not any(stems.search(match[0]) for stems in others) and not _is_excused(row, pair):
            return match
    return None


def _is_excused(row: Term, pair: Pair) -> bool:
    return any(re.search(rf"\b{re.escape(word)}\w*", pair.english.prose, re.IGNORECASE) for word in row.unless)


def phrase_hits(pair: Pair, context: Context) -> Iterator[Hit]:
    """Phrases that the glossary forbids whatever the English says."""
    anything, phrases = context.index(_phrases)
    # Few texts have any, which one look tells.
    for stems, row in phrases if anything.search(pair.translation.prose) else ():
        if match := stems.search(pair.translation.prose):
            recommended = " or ".join(f"«{word}»" for word in row.terms) or "it in another way"
            why = row.note or "the glossary forbids it"
            yield hit("phrase-unclear", *match.span(), phrase=match[0], why=why, recommended=recommended)


def _phrases(glossary: Glossary) -> tuple[re.Pattern[str], tuple[tuple[re.Pattern[str], Term], ...]]:
    """What finds any of them, and each with its row."""
    found = tuple((compile_stems(variant), row) for row in glossary.phrases for variant in row.forbidden)
    # Each begins where a word does, which is asked once for all.
    anything = "|".join(stems.pattern.removeprefix(WORD_START) for stems, _ in found)
    return re.compile(f"{WORD_START}(?:{anything or '(?!)'})", re.IGNORECASE), found


def forbidden_hits(pair: Pair, context: Context) -> Iterator[Hit]:
    """Forbidden words alone, for a text that is a part of what its English says."""
    return (found for found in term_hits(pair, context) if found.check != "term-missing")


def unlisted_hits(msgids: Iterable[str], context: Context) -> Iterator[Hit]:
    """One hit for all terms of other locales' glossaries that several messages have and the locale's own lacks."""
    own = {_name(row) for row in context.glossary.terms}
    rows = [(locale, row) for locale, other in context.others for row in other.terms if _name(row) not in own]
    index = TermIndex(Glossary(terms=(*context.glossary.terms, *(row for _, row in rows))))
    counts = Counter(name for msgid in msgids for name in index.terms(msgid) if name not in own)
    terms = [name for name, count in counts.most_common() if count > 1]
    if terms:
        others = sorted({locale for locale, row in rows if _name(row) in terms})
        yield hit("term-unlisted", terms=", ".join(f"“{term}”" for term in terms), others=" and ".join(others))


_NEGATION = re.compile(
    r"\b(?:not|no|never|cannot|without|unless|neither|nor|none)\b|\w+n['’]t\b|\bnon-?\w+|\b(?:un(?!i)|dis|in(?=valid|active))\w+",
    re.IGNORECASE,
)
_TOKEN = re.compile(r"\w+")
_LEAST_WORDS = 4
_ALIKE = 0.5
_SHOWN = 60


def consistency_hits(pairs: Iterable[tuple[str, Pair]]) -> Iterator[tuple[str, Pair, Hit]]:
    """(file, message, hit), of pairs that come with their file."""
    by_english: dict[tuple[str, str, bool], tuple[str, Pair]] = {}
    by_translation: dict[str, tuple[str, Pair]] = {}
    for file, pair in pairs:
        entry = pair.entry
        translated = _plain(entry.msgstr)
        first = by_english.setdefault((_plain_english(entry.msgid), entry.msgctxt, pair.ui), (file, pair))
        if first[1] is not pair and _plain(first[1].entry.msgstr) != translated:
            other = _cut(first[1].entry.msgstr)
            yield file, pair, hit("translation-inconsistent", other=other, place=_place(*first))
        same = by_translation.setdefault(translated, (file, pair))
        if same[1] is not pair:
            yield from _same(file, pair, *same)


def _same(file: str, pair: Pair, other_file: str, other: Pair) -> Iterator[tuple[str, Pair, Hit]]:
    msgid, other_msgid = pair.entry.msgid, other.entry.msgid
    if _plain_english(msgid) == _plain_english(other_msgid):
        return
    shown, place = _cut(other_msgid), _place(other_file, other)
    if bool(_NEGATION.search(msgid)) != bool(_NEGATION.search(other_msgid)) and _share(msgid, other_msgid) >= _ALIKE:
        yield file, pair, hit("translation-ambiguous", other=shown, place=place)
    elif min(len(msgid.split()), len(other_msgid.split())) >= _LEAST_WORDS and _share(msgid, other_msgid) < _ALIKE:
        yield file, pair, hit("translation-repeated", other=shown, place=place)


def _share(one: str, other: str) -> float:
    """How many of the words of both texts both have, from 0 to 1."""
    words, others = set(_TOKEN.findall(one.lower())), set(_TOKEN.findall(other.lower()))
    return len(words & others) / max(len(words | others), 1)


def _plain(text: str) -> str:
    return " ".join(text.replace("`", "").split()).strip(" .:;,!?…").casefold()


@lru_cache(maxsize=65536)
def _plain_english(msgid: str) -> str:
    return _plain(msgid)


def _place(file: str, pair: Pair) -> str:
    return f"{file}:{pair.entry.lineno}"


def _cut(text: str) -> str:
    return text if len(text) <= _SHOWN else f"{text[:_SHOWN].rstrip()}…"


def find_glossary_terms(msgid: str, context: Context) -> list[Term]:
    """Return the glossary rows, built-in ones included, that recommend a translation for a term in an English text."""
    names = context.index(TermIndex).terms(msgid)
    return [row for row in context.glossary.terms if row.terms and row.pos != "kind" and _name(row) in names]
