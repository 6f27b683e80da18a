"""Check translations against the glossary.

English terms are matched as whole words, longest first. Translations are matched by stems, because they inflect.

With the row `node,вузол`, "The node." translated as "Нода." is reported as `term-missing`.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import NamedTuple

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.pair import Pair, split_english_words
from apiglot.i18n.checks.uk import fix_apostrophes
from apiglot.i18n.glossary.terms import WORD_START, Glossary, Term, compile_stems
from apiglot.text.plurals import build_word_pattern, list_plurals, list_singulars

_WORD = re.compile(r"[A-Za-z]+(?:['’-][A-Za-z]+)*")
_NEVER_MATCHES = "(?!)"


class TermRule(NamedTuple):
    """The combined glossary rows of one English term. Its patterns are compiled on first use."""

    stems: tuple[str, ...]
    """Patterns for the recommended translations; empty if any translation is accepted."""
    forbidden: tuple[tuple[str, Term], ...]
    """The pattern of each forbidden translation, with the row that forbids it."""
    recommended: str
    """The recommended translations, formatted for a message."""
    built_in: bool


class _Spelling(NamedTuple):
    """One inflected form of an English term."""

    name: str
    later_words: tuple[str, ...]
    """The words after the first: `("volumes",)` for "persistent volumes"."""


class _Phrase(NamedTuple):
    """One wording that a glossary row forbids in every translation."""

    pattern: re.Pattern[str]
    row: Term


class TermIndex:
    """Finds the terms of a glossary in English texts. A term's name is its English in lower case, without remarks."""

    def __init__(self, glossary: Glossary) -> None:
        rows_by_name: dict[str, list[Term]] = {}
        for row in glossary.terms:
            # A row without stems still shadows a shorter term: "subject to" is not "subject".
            if row.pos != "kind":
                rows_by_name.setdefault(normalize_term(row), []).append(row)

        self.rules = {name: _combine_rows(rows) for name, rows in rows_by_name.items()}
        all_rows = chain.from_iterable(rows_by_name.values())
        self.recommended = tuple(word.lower() for word in _iter_recommended(all_rows))
        """The recommended translations of all terms."""
        self._by_first_word = _index_spellings(rows_by_name)

    def terms(self, msgid: str) -> dict[str, str]:
        """Map the name of each term in an English text to its first spelling there: `{"node": "Nodes"}`."""
        words, written = split_english_words(msgid)
        starts = [position for position, word in enumerate(words) if word in self._by_first_word]
        mentions: dict[str, str] = {}
        previous_end = 0
        for start in starts:
            if start < previous_end:  # The "volume" of "persistent volume" is no mention of its own.
                continue
            for name, later_words in self._by_first_word[words[start]]:
                end = start + 1 + len(later_words)
                if not later_words or later_words == words[start + 1 : end]:
                    if name not in mentions:
                        mentions[name] = " ".join(written[start:end])
                    previous_end = end
                    break
        return mentions


def _index_spellings(names: Iterable[str]) -> dict[str, list[_Spelling]]:
    """Group the inflected forms of terms by their first word, the longest term first."""
    spellings: dict[str, list[_Spelling]] = {}
    for name in sorted(filter(None, names), key=lambda name: (-len(name), name)):
        *opening, last = name.split(" ")
        for inflected in _inflect_english(last):
            first, *later_words = (*opening, inflected)
            spellings.setdefault(first, []).append(_Spelling(name, tuple(later_words)))
    return spellings


def _iter_recommended(rows: Iterable[Term]) -> Iterator[str]:
    for row in rows:
        yield from row.terms


def _combine_rows(all_rows: list[Term]) -> TermRule:
    """Combine the rows of one term. A project's own rows replace the built-in ones."""
    own_rows = [row for row in all_rows if not row.built_in]
    rows = own_rows or all_rows

    forbidden: list[tuple[str, Term]] = []
    for row in rows:
        forbidden += [(variant, row) for variant in row.forbidden]
    stems = tuple(row.stems for row in rows)
    return TermRule(
        built_in=not own_rows,
        # A row without stems accepts any translation.
        stems=stems if all(stems) else (),
        forbidden=tuple(forbidden),
        recommended=_format_choices(dict.fromkeys(_iter_recommended(rows))) or "another word",
    )


def _format_choices(words: Iterable[str]) -> str:
    return " or ".join(f"«{word}»" for word in words)


def normalize_term(row: Term) -> str:
    """Return the name of a row's term: `Watch (verb)` becomes `watch`."""
    without_remarks = re.sub(r"\([^()]*\)", "", row.en)
    return " ".join(_WORD.findall(without_remarks.lower()))


def _inflect_english(word: str) -> tuple[str, ...]:
    """Return a word with its plurals and possessives."""
    return (word, *list_plurals(word), f"{word}'s", f"{word}’s")


def check_terms(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report forbidden phrases, and at most one problem per term."""
    yield from check_phrases(pair, context)
    index = context.index(TermIndex)
    prose = pair.translation.prose
    mentions = index.terms(pair.entry.msgid)
    for name, written in mentions.items():
        rule = index.rules[name]
        if rule.built_in and not context.house_style:
            continue
        forbidden = _find_forbidden(name, mentions, pair, index) if rule.forbidden else None
        is_missing = rule.stems and not _has_term(prose, rule)
        if not forbidden and not is_missing:
            continue
        # A kind may stay Latin: `Node` in the middle of a Ukrainian sentence.
        if written[:1].isupper() and any(form in pair.entry.msgstr for form in (written, *list_singulars(written))):
            continue

        if forbidden:
            start, end = forbidden.span()
            problem = hit("term-forbidden", start, end, word=forbidden[0], term=written, recommended=rule.recommended)
            yield problem._replace(term=name)
        elif not _is_translated_as_kind(name, prose, context):
            problem = hit("term-missing", term=written, recommended=rule.recommended)
            yield problem._replace(term=name)


def _has_term(prose: str, rule: TermRule) -> bool:
    """Accept any apostrophe in the term, because `apostrophe-wrong` reports a wrong one, with its fix."""
    return _has_stem(prose, rule.stems) or _has_stem(fix_apostrophes(prose), rule.stems)


def _has_stem(text: str, patterns: Iterable[str]) -> bool:
    return any(compile_stems(stems).search(text) for stems in patterns)


def _is_translated_as_kind(name: str, prose: str, context: CheckContext) -> bool:
    """Return whether a term such as "persistent volume" became the name of a kind, which need not have its words."""
    joined_name = name.replace(" ", "")
    return any(joined_name in kind.lower() for kind, _ in context.kind_names.find(prose))


def _find_forbidden(name: str, mentioned: Iterable[str], pair: Pair, index: TermIndex) -> re.Match[str] | None:
    """Return the first forbidden translation of a term, unless it may translate another of the `mentioned` terms."""
    for variant, row in index.rules[name].forbidden:
        match = compile_stems(variant).search(pair.translation.prose)
        if match is None:
            continue
        other_rules = [index.rules[other] for other in mentioned if other != name]
        if any(_has_stem(match[0], rule.stems) for rule in other_rules) or _is_excused(row, pair):
            continue
        # In «статус умови», the word that must not translate "condition" has its own meaning.
        is_recommended_elsewhere = match[0].lower().startswith(index.recommended)
        if is_recommended_elsewhere and _is_always_translated(name, pair, index):
            continue
        return match
    return None


def _is_always_translated(name: str, pair: Pair, index: TermIndex) -> bool:
    """Return whether a translation has a recommended word for every mention of a term."""
    translations = 0
    for stems in index.rules[name].stems:
        translations += len(compile_stems(stems).findall(pair.translation.prose))
    mentions = len(re.findall(build_word_pattern(name), pair.source.lower))
    return translations >= max(mentions, 1)


def _is_excused(row: Term, pair: Pair) -> bool:
    """Return whether the English has one of the words that lift a row's ban."""
    return any(re.search(rf"\b{re.escape(word)}\w*", pair.source.prose, re.IGNORECASE) for word in row.unless)


def check_phrases(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report phrases that the glossary forbids in every translation."""
    any_phrase, phrases = context.index(_compile_phrases)
    prose = pair.translation.prose
    # Few texts have a forbidden phrase, so one combined search comes first.
    if not any_phrase.search(prose):
        return
    for pattern, row in phrases:
        if row.built_in and not context.house_style:
            continue
        match = pattern.search(prose)
        if match:
            recommended = _format_choices(row.terms) or "it differently"
            why = row.note or "the glossary forbids it"
            problem = hit("phrase-unclear", *match.span(), phrase=match[0], why=why, recommended=recommended)
            yield problem._replace(term=";".join(row.forbidden))


def _compile_phrases(glossary: Glossary) -> tuple[re.Pattern[str], list[_Phrase]]:
    """Return one pattern that matches any forbidden phrase, and the single phrases."""
    phrases: list[_Phrase] = []
    for row in glossary.phrases:
        phrases += [_Phrase(compile_stems(variant), row) for variant in row.forbidden]
    # Factoring out the word boundary makes the combined search faster.
    alternatives = [phrase.pattern.pattern.removeprefix(WORD_START) for phrase in phrases]
    combined = "|".join(alternatives) or _NEVER_MATCHES
    return re.compile(f"{WORD_START}(?:{combined})", re.IGNORECASE), phrases


def check_forbidden_terms(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report only forbidden words, for a text that translates just part of the English."""
    return (problem for problem in check_terms(pair, context) if problem.check != "term-missing")


def check_unlisted_terms(msgids: Iterable[str], context: CheckContext) -> Iterator[Hit]:
    """Report, in one hit, the recurring terms that only other locales' glossaries have."""
    own_names = {normalize_term(row) for row in context.glossary.terms}
    foreign_rows: list[Term] = []
    locales_by_name: dict[str, set[str]] = {}
    for locale, glossary in context.others:
        for row in glossary.terms:
            name = normalize_term(row)
            if name not in own_names and row.terms:  # A new language starts with rows that have no translation.
                foreign_rows.append(row)
                locales_by_name.setdefault(name, set()).add(locale)

    index = TermIndex(Glossary(terms=(*context.glossary.terms, *foreign_rows)))
    counts: Counter[str] = Counter()
    for msgid in msgids:
        counts.update(name for name in index.terms(msgid) if name not in own_names)

    recurring = [name for name, count in counts.most_common() if count > 1]
    if recurring:
        locales: set[str] = set()
        for name in recurring:
            locales |= locales_by_name[name]
        quoted = ", ".join(f"“{name}”" for name in recurring)
        yield hit("term-unlisted", terms=quoted, others=" and ".join(sorted(locales)))


def find_glossary_terms(msgid: str, context: CheckContext) -> list[Term]:
    """Return the glossary rows, built-in ones included, that say something about a term in an English text."""
    names = context.index(TermIndex).terms(msgid)
    words = split_english_words(msgid).written

    def is_mentioned(row: Term) -> bool:
        if row.pos != "kind":
            return normalize_term(row) in names
        locale_translates_kinds = bool(context.kind_names)
        return locale_translates_kinds and any(form in words for form in _inflect_english(row.en))

    rows_with_advice = (row for row in context.glossary.terms if row.terms or row.forbidden or row.note)
    return [row for row in rows_with_advice if is_mentioned(row)]
