"""Run the checks on one locale: a single translation, all catalogs, or its pages."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from difflib import get_close_matches
from functools import lru_cache

from msgspec.structs import replace

from apiglot.errors import CatalogError
from apiglot.i18n.checks.claims import check_claims
from apiglot.i18n.checks.code import check_code, check_identifiers, check_markup
from apiglot.i18n.checks.consistency import check_consistency
from apiglot.i18n.checks.finding import Context, Finding, Hit, create_finding, format_excerpt, hit
from apiglot.i18n.checks.formatting import check_formatting
from apiglot.i18n.checks.ko import check_particles
from apiglot.i18n.checks.language import check_language
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.checks.meaning import check_meaning
from apiglot.i18n.checks.numbers import check_numbers
from apiglot.i18n.checks.opening import drop_unrepeated_opening
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.checks.placeholders import check_glossary_grammar, check_placeholders
from apiglot.i18n.checks.raw_markup import check_raw_markup
from apiglot.i18n.checks.registry import CATEGORIES, CONTENT_CHECKS
from apiglot.i18n.checks.suppression import check_dismissals, remove_dismissed
from apiglot.i18n.checks.terms import check_forbidden_terms, check_terms, check_unlisted_terms
from apiglot.i18n.checks.uk import check_spelling
from apiglot.i18n.entries import Catalog, Entry, Header
from apiglot.i18n.grammar import MODIFIERS
from apiglot.i18n.headers import header_problems
from apiglot.i18n.plurals import plural_rule
from apiglot.i18n.supplied import is_supplied
from apiglot.i18n.texts import ARCHIVE, UI
from apiglot.record import Record
from apiglot.text.inline import split_sentences

_PairCheck = Callable[[Pair, Context], Iterator[Hit]]
_COMMON_CHECKS: tuple[_PairCheck, ...] = (
    check_placeholders,
    check_meaning,
    check_numbers,
    check_code,
    check_markup,
    check_identifiers,
    check_terms,
)
_LANGUAGE_CHECKS: dict[str, tuple[_PairCheck, ...]] = {"uk": (check_spelling,), "ko": (check_particles,)}
_DEFAULT_LIMITS = LengthLimits()
_SERIOUS_CHECKS = CONTENT_CHECKS | CATEGORIES["Meaning"].keys()
_UNCHECKED = frozenset({"untranslated", "incomplete", "outdated"})
_PENDING = {
    "untranslated": "not translated yet",
    "draft": "unreviewed draft; review it and remove the fuzzy flag",
    "incomplete": "incomplete draft; translate the sentences that are still in English and remove the fuzzy flag",
    "outdated": "the English has changed; update the translation and remove the fuzzy flag",
    "doubtful": "doubtful draft (see its comment); review it and remove the fuzzy flag",
    "unverified": "imported without its English source; compare it with the msgid and remove the fuzzy flag",
}


def check_translation(entry: Entry, context: Context, limits: LengthLimits = _DEFAULT_LIMITS) -> list[Finding]:
    """Check every plural form of one translation, fuzzy or not. The findings have no file."""
    pairs = _split_forms(entry, Catalog(domain="", locale=context.locale))
    return [
        finding for pair in pairs for finding in _locate(_check_pair(pair, context, limits), "", pair.entry, context)
    ]


def learn_length_limits(catalogs: Iterable[Catalog]) -> LengthLimits:
    """Return the limits that `check_locale_catalogs` applies to a locale, for use with `check_translation`."""
    entries = ((catalog, entry) for catalog in catalogs if catalog.domain != ARCHIVE for entry in catalog.entries)
    checked = ((catalog, entry) for catalog, entry in entries if entry.state not in _UNCHECKED and not entry.obsolete)
    return LengthLimits(pair for catalog, entry in checked for pair in _split_forms(entry, catalog))


def check_locale_catalogs(catalogs: Iterable[Catalog], context: Context) -> Iterator[Finding]:
    """Check the headers, translations and drafts of one locale. Archived and obsolete entries are skipped."""
    active = [catalog for catalog in catalogs if catalog.domain != ARCHIVE]
    entries = [(catalog, entry) for catalog in active for entry in catalog.entries if not entry.obsolete]
    for catalog in active:
        hits = (
            hit("header-wrong", name=name, found=found, wanted=wanted)
            for name, found, wanted in header_problems(catalog)
        )
        yield from _locate(hits, catalog.where, None, context)
    pairs: list[tuple[str, Pair]] = []
    for catalog, entry in entries:
        state = entry.state
        if state in _PENDING:
            yield from _locate([hit("message-untranslated", what=_PENDING[state])], catalog.where, entry, context)
        if state not in _UNCHECKED:
            pairs += [(catalog.where, pair) for pair in _split_forms(entry, catalog)]
        if entry.notes:
            yield from _locate(check_dismissals(entry), catalog.where, entry, context)
    yield from _check_msgids(entries, context)
    yield from _check_pairs(pairs, context)
    glossary_file = context.glossary.where or f"{context.locale}/glossary.csv"
    signs = MODIFIERS.get(context.language, {})
    if any(pair.has_placeholders and sign in pair.entry.msgstr for _, pair in pairs for sign in signs):
        yield from _locate(check_glossary_grammar(context), glossary_file, None, context)
    if context.is_enabled("term-unlisted"):
        unlisted = check_unlisted_terms((entry.msgid for _, entry in entries), context)
        yield from _locate(unlisted, glossary_file, None, context)


def _check_pairs(pairs: list[tuple[str, Pair]], context: Context) -> Iterator[Finding]:
    limits = LengthLimits(pair for _, pair in pairs)
    for file, pair in pairs:
        hits = _check_pair(pair, context, limits)
        state = pair.entry.state
        if state == "doubtful":
            # The entry is already marked for correction, so smaller findings would only be noise.
            hits = (each for each in hits if each.check in _SERIOUS_CHECKS or each.severity == "error")
        is_published = state == "translated" or (state == "draft" and context.publish_drafts)
        yield from _locate(hits if is_published else map(Hit.as_warning, hits), file, pair.entry, context)
    for file, pair, found in check_consistency(each for each in pairs if not each[1].entry.msgid_plural):
        yield from _locate([found], file, pair.entry, context)


def _check_pair(pair: Pair, context: Context, limits: LengthLimits) -> Iterator[Hit]:
    shortened = drop_unrepeated_opening(pair, context)
    for check in _COMMON_CHECKS:
        yield from check(shortened, context)
    for check in (check_language, check_formatting, check_raw_markup, *_LANGUAGE_CHECKS.get(context.language, ())):
        yield from check(pair, context)
    yield from check_claims(shortened, context, limits)


def _split_forms(entry: Entry, catalog: Catalog) -> Iterator[Pair]:
    """Pair each plural form with the English that it translates."""
    if not entry.msgid_plural:
        yield Pair(entry, ui=catalog.domain == UI)
        return
    exact = _find_exact_forms(catalog.locale, catalog.header)
    for index, form in enumerate(entry.forms):
        # The first Ukrainian form is also used for 21, so it needs the count even if the English says "One change".
        msgid = entry.msgid if exact.get(index) == 1 else entry.msgid_plural
        yield Pair(replace(entry, msgid=msgid, msgstr=form, plurals=()), ui=True, implies_count=index in exact)


@lru_cache(maxsize=64)
def _find_exact_forms(locale: str, header: Header) -> dict[int, int]:
    """Map each plural form that is used for at most one positive number to that number, or to 0."""
    rule = plural_rule(locale, header)
    uses = Counter(map(rule.select, range(1, 200)))
    return {rule.select(count): count for count in range(200) if uses[rule.select(count)] <= 1}


def _locate(hits: Iterable[Hit], file: str, entry: Entry | None, context: Context) -> Iterator[Finding]:
    """Turn the hits that are enabled and not dismissed into findings."""
    entry = entry or Entry(msgid="")
    for found in remove_dismissed(hits, entry):
        if context.is_enabled(found.check):
            yield create_finding(
                found.check,
                file,
                found.advice,
                severity=found.severity,
                term=found.term,
                locale=context.locale,
                line=entry.lineno,
                path=context.path(entry.key) or entry.comment.partition("\n")[0],
                msgid=entry.msgid,
                text=format_excerpt(entry.msgstr, found.start, found.end),
            )


def report_catalog_error(error: CatalogError, locale: str = "") -> Finding:
    """Return the finding for a file that cannot be parsed."""
    file = error.where.removesuffix(f":{error.lineno}") if error.lineno else error.where
    return create_finding("catalog-broken", file, error.message, locale=locale, line=error.lineno)


def _check_msgids(entries: list[tuple[Catalog, Entry]], context: Context) -> Iterator[Finding]:
    present = {entry.key for _, entry in entries}
    absent = [key[1] for key in context.paths if key not in present]
    for catalog, entry in entries if context.paths else ():
        if entry.translated and entry.key not in context.paths:
            similar = get_close_matches(entry.msgid, absent, n=1)
            better = f", but “{similar[0]}” is" if similar else ""
            yield from _locate([hit("msgid-unknown", better=better)], catalog.where, entry, context)


def check_published_fuzzy(
    catalogs: Iterable[Catalog], pages: Iterable[str], context: Context, built_in: Iterable[str] = ()
) -> Iterator[Finding]:
    """Report fuzzy translations that are a whole line or cell of a committed page.

    A text is allowed if it is also an English text, a published translation or one of the `built_in` translations.
    """
    entries = [(catalog, entry) for catalog in catalogs for entry in catalog.by_key.values()]
    # What Apiglot supplied is made of published text, which a page may well show in another place.
    pending = [(catalog, entry) for catalog, entry in entries if entry.fuzzy and not is_supplied(entry)]
    fuzzy = {_letters(entry.msgstr): (catalog, entry) for catalog, entry in reversed(pending)}
    if not fuzzy:
        return
    published = {"translated", "draft"} if context.publish_drafts else {"translated"}
    texts = [*built_in, *(entry.msgstr for _, entry in entries if entry.state in published)]
    allowed = {"", *map(_letters, texts), *(_letters(entry.msgid) for _, entry in entries)}
    shown = {_letters(cell) for page in pages for line in page.split("\n") for cell in (line, *line.split("|"))}
    suspects = (fuzzy.keys() - allowed) & shown
    if not suspects:
        return
    for text in texts:
        # Pages put the first sentence of some texts on a line of its own, as a summary.
        whole, first = _letters(text), _letters(next(iter(split_sentences(text)), ""))
        suspects -= {first, whole.removeprefix(first)}
    for text in sorted(suspects):
        catalog, entry = fuzzy[text]
        yield from _locate([hit("fuzzy-published")], catalog.where, entry, context)


def _letters(text: str) -> str:
    return re.sub(r"[\W_]+", "", text).casefold()


_NOT_PROSE = re.compile(
    r"\A---\n.*?^---$|^( *)(`{3,}|~{3,}).*?^\1\2[ \t]*$|<[^<>\n]+>|\]\([^()\n]*\)|\{ ?[.#:][^{}\n]*\}",
    re.MULTILINE | re.DOTALL,
)
_PARAGRAPH = re.compile(r"\S.*?(?=\n\s*\n|\Z)", re.DOTALL)
_LABEL = re.compile(r'"([A-Z][^"{}\n]*)"|\*\*([A-Z][^*{}\n]*)\*\*')


class WrittenPage(Record, frozen=True, kw_only=True):
    """A translated page that is not generated."""

    where: str
    text: str
    english: str = ""
    """The English page of the same name, if there is one."""


def check_written_page(page: WrittenPage, context: Context, translate: Callable[[str], str]) -> Iterator[Finding]:
    """Check the spelling, forbidden terms and UI labels of a page; `translate` looks up a UI string.

    Each paragraph is compared with the whole English page, because a guide need not follow it sentence by sentence.
    """
    prose, source = _NOT_PROSE.sub(_blank, page.text), _NOT_PROSE.sub(_blank, page.english)
    hits: list[tuple[int, Hit]] = []
    for paragraph in _PARAGRAPH.finditer(prose):
        pair = Pair(Entry(msgid=source, msgstr=paragraph[0]))
        for check in (*_LANGUAGE_CHECKS.get(context.language, ()), check_forbidden_terms):
            hits += [(paragraph.start(), found) for found in check(pair, context)]
    unwrapped = " ".join(prose.split())
    for label in dict.fromkeys(quoted or bold for quoted, bold in _LABEL.findall(" ".join(source.split()))):
        # Some UI strings end with a colon, which guides leave out.
        shown = next((text for each in (label, f"{label}:") if (text := translate(each)) != each), label).rstrip(":")
        if shown != label and shown not in unwrapped:
            hits.append((max(prose.find(label), 0), hit("label-different", label=label, shown=shown)))
    for offset, found in hits:
        start, end = offset + found.start, offset + found.end
        for finding in _locate([found], page.where, None, context):
            excerpt = format_excerpt(prose, start, end) if end > start else ""
            yield replace(finding, line=prose.count("\n", 0, start) + 1, text=excerpt)


def _blank(match: re.Match[str]) -> str:
    return re.sub(r"[^\n]", " ", match[0])
