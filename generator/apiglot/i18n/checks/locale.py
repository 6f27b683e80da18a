"""Everything that is found in one locale: in its catalogs, its committed pages, and pages that people wrote by hand.

In: catalogs and pages, and a Context. Out: findings as they come, which `kept` of finding.py puts in order. Fuzzy and
untranslated messages are counted as such and not judged: nobody sees them. Of a page that somebody wrote, each
paragraph is judged by itself: its spelling and phrases as they stand, its terms and labels by what the whole English
page of the same name says, since a guide need not follow its English sentence by sentence.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from difflib import get_close_matches
from itertools import chain

from apiglot.errors import CatalogError
from apiglot.i18n.catalogs import plural_counts, plural_forms
from apiglot.i18n.checks.code import identifier_hits, markup_hits, number_hits, placeholder_hits, reading_hits
from apiglot.i18n.checks.finding import Context, Finding, Hit, finding_of, hit, snippet
from apiglot.i18n.checks.ko import particle_hits
from apiglot.i18n.checks.meaning import meaning_hits
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.checks.shape import shape_hits
from apiglot.i18n.checks.terms import consistency_hits, forbidden_hits, term_hits, unlisted_hits
from apiglot.i18n.checks.uk import orthography_hits
from apiglot.i18n.grammar import MODIFIERS
from apiglot.i18n.po import Catalog, Entry, language_code
from apiglot.i18n.texts import ARCHIVE, UI
from apiglot.model.record import Record

_Family = Callable[[Pair, Context], Iterator[Hit]]
_FAMILIES: tuple[_Family, ...] = (
    placeholder_hits,
    markup_hits,
    identifier_hits,
    number_hits,
    meaning_hits,
    term_hits,
    shape_hits,
)
_SPELLING: dict[str, _Family] = {"uk": orthography_hits, "ko": particle_hits}
"""What judges the spelling of a language whatever the English says."""


def catalog_findings(catalogs: Iterable[Catalog], context: Context) -> Iterator[Finding]:
    """Every defect of one locale's catalogs; archives and obsolete messages are left alone."""
    live = [catalog for catalog in catalogs if catalog.domain != ARCHIVE]
    entries = [(catalog, entry) for catalog in live for entry in catalog.entries if not entry.obsolete]
    for catalog in live:
        yield from (_finding(found, catalog.where, None, context) for found in _header_hits(catalog))
    for catalog, entry in entries:
        if not entry.translated:
            what = "the English has changed; correct the translation and take fuzzy off"
            found = hit("message-untranslated", what=what if entry.msgstr else "not translated yet")
            yield _finding(found, catalog.where, entry, context)
    pairs = [(catalog.where, Pair(entry, ui=catalog.domain == UI)) for catalog, entry in entries if entry.translated]
    if context.paths:
        yield from _unknown(pairs, {entry.key for _, entry in entries}, context)
    for where, pair in pairs:
        yield from _pair_findings(pair, where, context)
    for where, pair, found in consistency_hits(pairs):
        yield _finding(found, where, pair.entry, context)
    signs = MODIFIERS.get(context.language, {})
    has_modifiers = any(pair.has_placeholders and sign in pair.entry.msgstr for _, pair in pairs for sign in signs)
    of_glossary = chain(
        reading_hits(context) if has_modifiers else (), unlisted_hits((entry.msgid for _, entry in entries), context)
    )
    for found in of_glossary:
        yield _finding(found, context.glossary.where or f"{context.locale}/glossary.csv", None, context)


def check_translation(entry: Entry, context: Context) -> list[Finding]:
    """Every defect of one translation that is in no catalog yet."""
    return list(_pair_findings(Pair(entry), "", context))


def _pair_findings(pair: Pair, where: str, context: Context) -> Iterator[Finding]:
    own = _SPELLING.get(context.language)
    for family in (*_FAMILIES, own) if own else _FAMILIES:
        for found in family(pair, context):
            yield _finding(found, where, pair.entry, context)


def _finding(found: Hit, where: str, entry: Entry | None, context: Context) -> Finding:
    if entry is None:
        return finding_of(found.check, where, found.advice, locale=context.locale)
    return finding_of(
        found.check,
        where,
        found.advice,
        locale=context.locale,
        line=entry.lineno,
        path=context.path(entry.key) or entry.comment.partition("\n")[0],
        msgid=entry.msgid,
        text=snippet(entry.msgstr, found.start, found.end),
    )


def broken(error: CatalogError, locale: str = "") -> Finding:
    """The finding that stands for a catalog that cannot be parsed."""
    file = error.where.removesuffix(f":{error.lineno}") if error.lineno else error.where
    return finding_of("catalog-broken", file, error.message, locale=locale, line=error.lineno)


_PLURALS = re.compile(r"\s*nplurals\s*=\s*(\d{1,2})\s*;")


def _header_hits(catalog: Catalog) -> Iterator[Hit]:
    """Header fields that are wrong for the locale. A missing one is a matter of the canonical form."""
    wanted = {"Language": language_code(catalog.locale), "Content-Type": "text/plain; charset=UTF-8"}
    header = dict(catalog.header)
    for name, value in wanted.items():
        if _bare(header.get(name, value)) != _bare(value):
            yield hit("header-wrong", name=name, found=header[name], wanted=value)
    plural = header.get("Plural-Forms")
    # No message has plurals: what the forms are for is the editor's own matter.
    number = _PLURALS.match(plural) if plural else None
    if plural and not (number and int(number[1]) in plural_counts(catalog.locale)):
        yield hit("header-wrong", name="Plural-Forms", found=plural, wanted=plural_forms(catalog.locale))


def _bare(value: str) -> str:
    return re.sub(r"[\s;()]", "", value).lower()


def _unknown(pairs: Iterable[tuple[str, Pair]], own: set[tuple[str, str]], context: Context) -> Iterator[Finding]:
    """Translations of what no text of the project says, each with the text that was perhaps meant."""
    free = [msgid for context_, msgid in context.paths if (context_, msgid) not in own]
    for where, pair in pairs:
        if pair.entry.key not in context.paths:
            meant = get_close_matches(pair.entry.msgid, free, n=1)
            better = f", but one says “{meant[0]}”" if meant else ""
            yield _finding(hit("msgid-unknown", better=better), where, pair.entry, context)


_LETTERS = re.compile(r"[\W_]+")


def published_findings(catalogs: Iterable[Catalog], pages: Iterable[str], context: Context) -> Iterator[Finding]:
    """Fuzzy translations that stand in the locale's committed pages as a line or cell of their own.

    A text that a confirmed message has too may stand there, and so may the English.
    """
    entries = [(catalog, entry) for catalog in catalogs for entry in catalog.by_key.values()]
    fuzzy = {_letters(entry.msgstr): (catalog, entry) for catalog, entry in reversed(entries) if entry.fuzzy}
    if not fuzzy:
        return
    confirmed = {_letters(entry.msgid) for _, entry in entries}
    confirmed |= {_letters(entry.msgstr) for _, entry in entries if entry.translated}
    wanted = fuzzy.keys() - confirmed - {""}
    shown = {_letters(cell) for page in pages for line in page.split("\n") for cell in (line, *line.split("|"))}
    for text in sorted(wanted & shown):
        catalog, entry = fuzzy[text]
        yield _finding(hit("fuzzy-published"), catalog.where, entry, context)


def _letters(text: str) -> str:
    return _LETTERS.sub("", text).casefold()


_NOT_PROSE = re.compile(
    r"\A---\n.*?^---$|^( *)(`{3,}|~{3,}).*?^\1\2[ \t]*$|<[^<>\n]+>|\]\([^()\n]*\)|\{ ?[.#:][^{}\n]*\}",
    re.MULTILINE | re.DOTALL,
)
_PARAGRAPH = re.compile(r"\S.*?(?=\n\s*\n|\Z)", re.DOTALL)
_LABEL = re.compile(r'"([A-Z][^"{}\n]*)"|\*\*([A-Z][^*{}\n]*)\*\*')


class WrittenPage(Record, frozen=True, kw_only=True):
    """A page of one locale that somebody wrote."""

    where: str
    """Relative to the project."""
    text: str
    english: str = ""
    """The English page of the same name; empty where there is none."""


def written_findings(page: WrittenPage, context: Context, word: Callable[[str], str]) -> Iterator[Finding]:
    """Every defect of a page that somebody wrote by hand; `word` gives a label of the reference in its language."""
    prose, source = _NOT_PROSE.sub(_blank, page.text), _NOT_PROSE.sub(_blank, page.english)
    for paragraph in _PARAGRAPH.finditer(prose):
        pair = Pair(Entry(msgid=source, msgstr=paragraph[0]))
        for family in filter(None, (_SPELLING.get(context.language), forbidden_hits)):
            for found in family(pair, context):
                yield _page_finding(found, page.where, prose, paragraph.start(), context)
    # Where a line ends means nothing.
    unwrapped = " ".join(prose.split())
    for label in dict.fromkeys(quoted or bold for quoted, bold in _LABEL.findall(" ".join(source.split()))):
        # "Appears in" stands on the pages with a colon.
        shown = next((shown for each in (label, f"{label}:") if (shown := word(each)) != each), label).rstrip(":")
        if shown != label and shown not in unwrapped:
            place = max(prose.find(label), 0)
            yield _page_finding(hit("label-different", label=label, shown=shown), page.where, prose, place, context)


def _page_finding(found: Hit, where: str, prose: str, place: int, context: Context) -> Finding:
    start, end = place + found.start, place + found.end
    return finding_of(
        found.check,
        where,
        found.advice,
        locale=context.locale,
        line=prose.count("\n", 0, start) + 1,
        text=snippet(prose, start, end) if end > start else "",
    )


def _blank(match: re.Match[str]) -> str:
    return re.sub(r"[^\n]", " ", match[0])


message_findings = check_translation  # TEMP-ALIAS
