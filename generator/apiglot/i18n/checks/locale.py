"""Run the checks on one locale: a single translation, or all its catalogs.

An entry becomes one `Pair` of texts for each plural form. Each check yields `Hit`s for a pair, and `locate_hits` adds
the file and the line, which makes them `Finding`s. `recall` is the cache of hits; see reuse.py.
"""

from collections import Counter
from collections.abc import Container, Iterable, Iterator
from functools import lru_cache
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.config import ENGLISH, language_of
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.diagnostics.registry import CATEGORIES, CHECKS, CONTENT_CHECKS, OUTDATED_ADVICE
from apiglot.errors import CatalogError, DuplicateMessageError
from apiglot.i18n.checks.consistency import check_consistency
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.dismissals import check_dismissals, remove_dismissed
from apiglot.i18n.checks.hits import Hit, format_excerpt, hit
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.checks.meaning.sentences import align_pair
from apiglot.i18n.checks.opening import drop_unrepeated_opening
from apiglot.i18n.checks.pair import GuidePair, Pair
from apiglot.i18n.checks.placeholders import check_glossary_grammar
from apiglot.i18n.checks.reuse import Hits, Recall, check_anew, list_pair_inputs
from apiglot.i18n.checks.terms import check_unlisted_terms
from apiglot.i18n.extraction.guides.places import is_optional
from apiglot.i18n.extraction.texts import ARCHIVE, UI
from apiglot.i18n.extraction.urls import URL
from apiglot.i18n.languages.grammar import MODIFIERS
from apiglot.i18n.languages.source_language import reword_for_source
from apiglot.i18n.migrations.guide_keys import EarlierEntries
from apiglot.i18n.po.entries import (
    MAYBE_OUTDATED,
    Catalog,
    Header,
    MessageKey,
    PoEntry,
    is_example,
    is_guide_text,
    is_unsegmented,
)
from apiglot.i18n.po.headers import header_problems
from apiglot.i18n.po.plurals import plural_rule
from apiglot.model.suggestions import find_similar_name
from apiglot.text.urls import is_web_url

_DEFAULT_LIMITS = LengthLimits()
_SERIOUS_CHECKS = CONTENT_CHECKS | CATEGORIES["Meaning"].keys()
_UNCHECKED_STATES = frozenset({"untranslated", "incomplete", "outdated"})
_ADVICE_BY_STATE = {
    "untranslated": "not translated yet",
    "draft": "unreviewed draft; review it and remove the fuzzy flag",
    "incomplete": "incomplete draft; translate the sentences that are still in English and remove the fuzzy flag",
    "outdated": f"the English has changed; {OUTDATED_ADVICE}",
    "doubtful": "doubtful draft (see its comment); review it and remove the fuzzy flag",
    "unverified": "imported without its English source; compare it with the msgid and remove the fuzzy flag",
}
_COPY_ADVICE = (
    "this is the English, so it counts as untranslated; translate it, or add `# apiglot-ignore: text-untranslated`"
)


class CatalogEntry(NamedTuple):
    """An entry, with the file that has it."""

    catalog: Catalog
    entry: PoEntry


def check_translation(entry: PoEntry, context: CheckContext, limits: LengthLimits = _DEFAULT_LIMITS) -> list[Finding]:
    """Check every plural form of one translation, fuzzy or not. The findings have no file."""
    findings: list[Finding] = []
    for pair in _split_forms(entry, Catalog(domain="", locale=context.locale)):
        hits = _check_pair(pair, context, limits, check_anew)
        findings += locate_hits(hits, "", pair.entry, context)
    return findings


def check_selected_translations(
    catalogs: Iterable[Catalog], places: Container[tuple[str, int]], context: CheckContext, recall: Recall = check_anew
) -> Iterator[Finding]:
    """Check the translations at some files and lines. The others get only the checks of consistency."""
    return _check_pairs(list(_iter_checked_pairs(catalogs)), context, recall, only=places)


def learn_length_limits(catalogs: Iterable[Catalog]) -> LengthLimits:
    """Return the limits that `check_locale_catalogs` applies to a locale, for use with `check_translation`."""
    return LengthLimits(pair for _, pair in _iter_checked_pairs(catalogs))


def _iter_checked_pairs(catalogs: Iterable[Catalog]) -> Iterator[tuple[str, Pair]]:
    """Yield the file and the texts of each translation and draft."""
    for catalog, entry in _iter_active_entries(catalogs):
        if entry.state not in _UNCHECKED_STATES:
            yield from ((catalog.where, pair) for pair in _split_forms(entry, catalog))


def _iter_active_entries(catalogs: Iterable[Catalog]) -> Iterator[CatalogEntry]:
    """Yield the entries that are neither archived nor obsolete."""
    for catalog in catalogs:
        if catalog.domain == ARCHIVE:
            continue
        for entry in catalog.entries:
            if not entry.obsolete:
                yield CatalogEntry(catalog, entry)


def check_locale_catalogs(
    catalogs: Iterable[Catalog], context: CheckContext, recall: Recall = check_anew
) -> Iterator[Finding]:
    """Check the headers, translations and drafts of one locale. Archived and obsolete entries are skipped."""
    catalogs = tuple(catalogs)
    active = [catalog for catalog in catalogs if catalog.domain != ARCHIVE]
    for catalog in active:
        yield from locate_hits(_check_header(catalog), catalog.where, None, context)

    entries = list(_iter_active_entries(active))
    pairs = list(_iter_checked_pairs(active))
    for catalog, entry in entries:
        yield from locate_hits(_check_status(entry), catalog.where, entry, context)

    # A platform's export can keep the messages that an update has archived.
    archived: set[MessageKey] = set()
    for catalog in catalogs:
        if catalog.domain == ARCHIVE:
            archived.update(catalog.by_key)
    unarchived = [located for located in entries if located.entry.key not in archived]
    yield from _check_msgids(unarchived, context)
    yield from _check_pairs(pairs, context, recall)
    yield from _check_glossary(entries, pairs, context)
    if context.is_enabled("glossary-ignored"):
        for lineno, advice in context.glossary.mistakes:
            yield create_finding("glossary-ignored", context.glossary.where, advice, locale=context.locale, line=lineno)


def _check_status(entry: PoEntry) -> Iterator[Hit]:
    """Report an entry that still needs a translator, and the mistakes in its `apiglot-ignore` comments."""
    state = entry.state
    # A link needs no URL of its own in each language.
    keeps_url = entry.msgctxt == URL and state == "untranslated"
    keeps_name = state == "untranslated" and is_optional(entry.key)
    if state in _ADVICE_BY_STATE and not entry.is_published and not keeps_url and not keeps_name:
        yield hit("message-untranslated", what=_ADVICE_BY_STATE[state])
    if entry.repeats_source:
        yield Hit("english-left", "warning", _COPY_ADVICE, 0, 0)
    if entry.notes:
        yield from check_dismissals(entry)


def _check_glossary(
    entries: list[CatalogEntry], pairs: list[tuple[str, Pair]], context: CheckContext
) -> Iterator[Finding]:
    """Report the inflected forms and the terms that the messages need, but the glossary lacks."""
    hits: list[Hit] = []
    if any(_uses_modifier(pair, context.language) for _, pair in pairs):
        hits += check_glossary_grammar(context)
    if context.is_enabled("term-unlisted"):
        msgids = (entry.msgid for _, entry in entries if context.source.has_english(entry.msgid))
        hits += check_unlisted_terms(msgids, context)
    place = context.glossary.where
    if hits and not place:
        # A project needs no glossary of its own.
        place = entries[0].catalog.where.rpartition("/LC_MESSAGES/")[0]
        hits = [problem._replace(advice=f"{problem.advice} (create glossary.csv in this folder)") for problem in hits]
    yield from locate_hits(hits, place, None, context)


def _check_header(catalog: Catalog) -> Iterator[Hit]:
    for name, actual, wanted in header_problems(catalog):
        yield hit("header-wrong", name=name, found=actual, wanted=wanted)


def _uses_modifier(pair: Pair, language: str) -> bool:
    """Return whether a translation inflects a placeholder, for which it needs the glossary's grammar."""
    return pair.has_placeholders and any(sign in pair.entry.msgstr for sign in MODIFIERS.get(language, {}))


def _check_pairs(
    pairs: list[tuple[str, Pair]], context: CheckContext, recall: Recall, only: Container[tuple[str, int]] | None = None
) -> Iterator[Finding]:
    """Check translations, each given with its file, one by one and then against each other."""
    limits = LengthLimits(pair for _, pair in pairs)
    for file, pair in pairs:
        if only is not None and (file, pair.entry.lineno) not in only:
            continue
        hits = _check_pair(pair, context, limits, recall)
        if pair.entry.state == "doubtful":
            # The entry is already marked for correction, so smaller findings would only be noise.
            hits = filter(_is_serious, hits)
        # A draft fails the run only if readers see it.
        if not _is_shown(pair.entry, context):
            hits = map(Hit.as_warning, hits)
        yield from locate_hits(hits, file, pair.entry, context)

    without_plurals = ((file, pair) for file, pair in pairs if not pair.entry.msgid_plural)
    for file, pair, problem in check_consistency(without_plurals):
        if not CHECKS[problem.check].needs_english or _has_english_source(pair, context):
            yield from locate_hits([problem], file, pair.entry, context)


def _is_shown(entry: PoEntry, context: CheckContext) -> bool:
    return entry.is_published or (context.publish_drafts and entry.state == "draft")


def _has_english_source(pair: Pair, context: CheckContext) -> bool:
    return language_of(context.find_source_locale(pair.entry)) == ENGLISH


def _is_serious(problem: Hit) -> bool:
    return problem.check in _SERIOUS_CHECKS or problem.severity == "error"


def _check_pair(pair: Pair, context: CheckContext, limits: LengthLimits, recall: Recall) -> Iterator[Hit]:
    """Run the checks that apply to the kind of a message and to its source language."""
    if is_example(pair.entry.key):
        # It is data: another name, number or address is as good as the original.
        return
    if pair.entry.msgctxt == URL:
        if not is_web_url(pair.entry.msgstr):
            yield hit(
                "link-different", what="pages ignore this; write one URL that starts with https://, and no spaces"
            )
        return
    if is_unsegmented(pair.entry.key):
        yield from _check_unsegmented(pair.entry, context, limits, recall)
        return
    if isinstance(pair, GuidePair):
        # Guides have so many blocks that even aligning their sentences for the cache key would be slow.
        inputs = (replace(pair.entry, lineno=0), limits.rounded.description)
        yield from recall(inputs, lambda: tuple(_check_guide_block(pair, context, limits.rounded)))
        return
    if pair.entry.msgid in context.commonmark and not pair.ui:
        pair = Pair(pair.entry, is_markdown=True)
    if _has_english_source(pair, context):
        yield from _run_checks(pair, drop_unrepeated_opening(pair, context), context, limits, recall)
    else:
        hits = _run_checks(pair, pair, context, limits, recall)
        yield from (problem for problem in hits if not CHECKS[problem.check].needs_english)


def _check_guide_block(pair: Pair, context: CheckContext, limits: LengthLimits) -> Iterator[Hit]:
    from apiglot.text.guides.markup import find_markup_difference  # noqa: PLC0415 - few projects need it

    if difference := find_markup_difference(pair.entry.msgstr, pair.entry.msgid):
        yield hit("markup-added", what=difference)
    for problem in _run_checks(pair, pair, context, limits, check_anew):
        if not CHECKS[problem.check].needs_english or _has_english_source(pair, context):
            yield problem


def _check_unsegmented(entry: PoEntry, context: CheckContext, limits: LengthLimits, recall: Recall) -> Iterator[Hit]:
    """Check an unsegmented message as one line. It may add or omit paragraphs, so a difference is only a warning."""
    line = replace(entry, msgctxt="", msgid=" ".join(entry.msgid.split()), msgstr=" ".join(entry.msgstr.split()))
    for problem in _check_pair(Pair(line, is_markdown=True), context, limits, recall):
        if _is_serious(problem):
            yield Hit(problem.check, "warning", problem.advice, 0, 0)


def _run_checks(pair: Pair, shortened: Pair, context: CheckContext, limits: LengthLimits, recall: Recall) -> Hits:
    """Return the hits of `check_text`, from the cache if it has them."""
    if context.errors_only:
        from apiglot.i18n.checks.text_checks import check_for_errors  # noqa: PLC0415 - slow to load

        return tuple(check_for_errors(pair, shortened, context))
    # The cache key has the alignment instead of the limits. An edit of any other translation moves the limits a
    # little, but rarely changes the alignment that they give.
    alignment = align_pair(shortened, limits)
    # The pair has the texts, so the bounds of the passages are enough to identify them.
    bounds = [
        (original.start, original.end, translation.start, translation.end, is_regrouped)
        for original, translation, is_regrouped in alignment.passages
    ]
    inputs = (list_pair_inputs(pair, context), bounds, alignment.length_hits)

    def check() -> Hits:
        from apiglot.i18n.checks.text_checks import check_text  # noqa: PLC0415 - slow to load

        return tuple(check_text(pair, shortened, context, alignment))

    return recall(inputs, check)


def _split_forms(entry: PoEntry, catalog: Catalog) -> Iterator[Pair]:
    """Pair each plural form with the English that it translates."""
    if is_guide_text(entry.key):
        yield GuidePair(entry)
        return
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
    """Map each plural form that is used for at most one positive number to that number, or to 0.

    German gives `{0: 1}`, because its first form means exactly one. Ukrainian has no such form.
    """
    rule = plural_rule(locale, header)
    uses = Counter(map(rule.select, range(1, 200)))
    exact_forms = {}
    for count in range(200):
        form = rule.select(count)
        if uses[form] <= 1:
            exact_forms[form] = count
    return exact_forms


def locate_hits(hits: Iterable[Hit], file: str, entry: PoEntry | None, context: CheckContext) -> Iterator[Finding]:
    """Turn the hits that are enabled and not dismissed into findings."""
    hits = list(hits)
    if not hits:
        return
    entry = entry or PoEntry(msgid="")
    for problem in remove_dismissed(hits, entry):
        if context.is_enabled(problem.check):
            yield create_finding(
                problem.check,
                file,
                reword_for_source(problem.advice, context.find_source_locale(entry)) if entry.msgid else problem.advice,
                severity=problem.severity,
                term=problem.term,
                locale=context.locale,
                line=entry.lineno,
                path=context.describe_place(entry.key) or entry.comment.partition("\n")[0],
                page=context.find_page(entry.key),
                msgid=entry.msgid,
                text=format_excerpt(entry.msgstr, problem.start, problem.end),
                is_about_draft=entry.fuzzy and not _is_shown(entry, context),
            )


def report_catalog_error(error: CatalogError, locale: str = "") -> Finding:
    """Return the finding for a file that cannot be parsed."""
    file = error.where.removesuffix(f":{error.lineno}") if error.lineno else error.where
    cause = "duplicate" if isinstance(error, DuplicateMessageError) else ""
    return create_finding("catalog-broken", file, error.message, locale=locale, line=error.lineno, cause=cause)


def _check_msgids(entries: list[CatalogEntry], context: CheckContext) -> Iterator[Finding]:
    """Report translations of unknown messages, and suggest a similar message that the catalogs lack."""
    if not context.paths:
        return
    present = {entry.key for _, entry in entries}
    absent = [key for key in context.paths if key not in present]
    absent_msgids = [msgid for _, msgid in absent]
    # Until the first `sync` after an upgrade, a page's texts have their keys of format 11.
    earlier = EarlierEntries(entry for _, entry in entries)
    in_use = {old.key for key in absent for old in earlier.list_for(key)}
    for catalog, entry in entries:
        if entry.key in in_use:
            continue
        # An edited msgid no longer has its checksum, which makes the entry fuzzy.
        if (entry.is_published or entry.has_note(MAYBE_OUTDATED)) and entry.key not in context.paths:
            similar = find_similar_name(entry.msgid, absent_msgids)
            better = f", but “{similar}” is" if similar else ""
            yield from locate_hits([hit("msgid-unknown", better=better)], catalog.where, entry, context)
