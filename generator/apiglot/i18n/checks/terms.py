"""Check translations against the glossary.

English terms are matched as whole words, longest first. Translations are matched by stems, because they inflect.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import Pair, split_english_words
from apiglot.i18n.glossary import WORD_START, Glossary, Term, compile_stems

_WORD = re.compile(r"[A-Za-z]+(?:['’-][A-Za-z]+)*")


class TermRule(NamedTuple):
    """The combined glossary rows of one English term. Its patterns are compiled on first use."""

    stems: tuple[str, ...]
    """Patterns for the recommended translations; empty if any translation is accepted."""
    forbidden: tuple[tuple[str, Term], ...]
    recommended: str
    """The recommended translations, formatted for a message."""
    built_in: bool


class TermIndex:
    """The English terms of a glossary by their first word, the longest first."""

    def __init__(self, glossary: Glossary) -> None:
        rows: dict[str, list[Term]] = {}
        for term in glossary.terms:
            # A row without stems still shadows a shorter term: "subject to" is not "subject".
            if term.pos != "kind":
                rows.setdefault(_normalize_term(term), []).append(term)
        self.rows = {name: _combine_rows(terms) for name, terms in rows.items()}
        self._first: dict[str, list[tuple[str, tuple[str, ...]]]] = {}
        for name in sorted(filter(None, rows), key=lambda name: (-len(name), name)):
            *opening, last = name.split(" ")
            for plural in _inflect_english(last):
                first, *rest = (*opening, plural)
                self._first.setdefault(first, []).append((name, tuple(rest)))

    def terms(self, msgid: str) -> dict[str, str]:
        """Map each glossary term in an English text to its first spelling there."""
        words, written = split_english_words(msgid)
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


def _combine_rows(terms: list[Term]) -> TermRule:
    terms = [term for term in terms if not term.built_in] or terms
    found = tuple(term.stems for term in terms if term.stems)
    return TermRule(
        built_in=all(term.built_in for term in terms),
        # A row without stems accepts any translation.
        stems=found if len(found) == len(terms) else (),
        forbidden=tuple((variant, term) for term in terms for variant in term.forbidden),
        recommended=" or ".join(dict.fromkeys(f"«{word}»" for term in terms for word in term.terms)) or "another word",
    )


def _normalize_term(term: Term) -> str:
    return " ".join(_WORD.findall(re.sub(r"\([^()]*\)", "", term.en).lower()))


def _inflect_english(word: str) -> tuple[str, ...]:
    """Return a word with its plurals and possessives."""
    plurals = (f"{word[:-1]}ies", f"{word}s") if word.endswith("y") else (f"{word}s", f"{word}es")
    return (word, *plurals, f"{word}'s", f"{word}’s")


def check_terms(pair: Pair, context: Context) -> Iterator[Hit]:
    """Report forbidden phrases, and at most one problem per term."""
    yield from check_phrases(pair, context)
    index, translation = context.index(TermIndex), pair.translation
    found = index.terms(pair.entry.msgid)
    for name, written in found.items():
        rows = index.rows[name]
        if rows.built_in and not context.house_style:
            continue
        forbidden = _find_forbidden(name, found, pair, index) if rows.forbidden else None
        is_missing = rows.stems and not any(compile_stems(stems).search(translation.prose) for stems in rows.stems)
        if not forbidden and not is_missing:
            continue
        # A kind may stay Latin: `Node` in the middle of a Ukrainian sentence.
        if written[:1].isupper() and written.rstrip("s") in pair.entry.msgstr:
            continue
        local_names = context.kind_names.find(translation.prose)
        if not forbidden and any(name.replace(" ", "") in kind.lower() for kind, _ in local_names):
            # "Persistent volume" may become the name of the kind, which need not have the words of the term.
            continue
        if forbidden:
            place = forbidden.span()
            yield hit("term-forbidden", *place, word=forbidden[0], term=written, recommended=rows.recommended)._replace(
                term=name
            )
        else:
            yield hit("term-missing", term=written, recommended=rows.recommended)._replace(term=name)


def _find_forbidden(name: str, found: Iterable[str], pair: Pair, index: TermIndex) -> re.Match[str] | None:
    for variant, row in index.rows[name].forbidden:
        match = compile_stems(variant).search(pair.translation.prose)
        if match is None:
            continue
        others = [stems for other in found if other != name for stems in index.rows[other].stems]
        if not any(compile_stems(stems).search(match[0]) for stems in others) and not _is_excused(row, pair):
            return match
    return None


def _is_excused(row: Term, pair: Pair) -> bool:
    return any(re.search(rf"\b{re.escape(word)}\w*", pair.english.prose, re.IGNORECASE) for word in row.unless)


def check_phrases(pair: Pair, context: Context) -> Iterator[Hit]:
    """Report phrases that the glossary forbids in every translation."""
    combined, phrases = context.index(_compile_phrases)
    # Few texts have a forbidden phrase, so one combined search comes first.
    for stems, row in phrases if combined.search(pair.translation.prose) else ():
        if (context.house_style or not row.built_in) and (match := stems.search(pair.translation.prose)):
            recommended = " or ".join(f"«{word}»" for word in row.terms) or "it differently"
            why = row.note or "the glossary forbids it"
            yield hit("phrase-unclear", *match.span(), phrase=match[0], why=why, recommended=recommended)._replace(
                term=";".join(row.forbidden)
            )


def _compile_phrases(glossary: Glossary) -> tuple[re.Pattern[str], tuple[tuple[re.Pattern[str], Term], ...]]:
    """Return a pattern for all forbidden phrases, and each single pattern with its row."""
    found = tuple((compile_stems(variant), row) for row in glossary.phrases for variant in row.forbidden)
    # Factoring out the word boundary makes the combined search faster.
    combined = "|".join(stems.pattern.removeprefix(WORD_START) for stems, _ in found)
    return re.compile(f"{WORD_START}(?:{combined or '(?!)'})", re.IGNORECASE), found


def check_forbidden_terms(pair: Pair, context: Context) -> Iterator[Hit]:
    """Report only forbidden words, for a text that translates just part of the English."""
    return (found for found in check_terms(pair, context) if found.check != "term-missing")


def check_unlisted_terms(msgids: Iterable[str], context: Context) -> Iterator[Hit]:
    """Report, in one hit, the recurring terms that only other locales' glossaries have."""
    own = {_normalize_term(row) for row in context.glossary.terms}
    rows = [(locale, row) for locale, other in context.others for row in other.terms if _normalize_term(row) not in own]
    index = TermIndex(Glossary(terms=(*context.glossary.terms, *(row for _, row in rows))))
    counts = Counter(name for msgid in msgids for name in index.terms(msgid) if name not in own)
    terms = [name for name, count in counts.most_common() if count > 1]
    if terms:
        others = sorted({locale for locale, row in rows if _normalize_term(row) in terms})
        yield hit("term-unlisted", terms=", ".join(f"“{term}”" for term in terms), others=" and ".join(others))


def find_glossary_terms(msgid: str, context: Context) -> list[Term]:
    """Return the glossary rows, built-in ones included, that recommend a translation for a term in an English text."""
    names = context.index(TermIndex).terms(msgid)
    words = split_english_words(msgid).written

    def is_mentioned(row: Term) -> bool:
        if row.pos != "kind":
            return _normalize_term(row) in names
        return bool(context.kind_names) and any(form in words for form in _inflect_english(row.en))

    return [row for row in context.glossary.terms if row.terms and is_mentioned(row)]
