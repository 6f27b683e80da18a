"""Plan `apiglot update`: merge the current messages into locales/. Nothing is written here."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from fnmatch import fnmatchcase
from functools import partial
from pathlib import Path
from textwrap import shorten
from typing import Literal

from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.errors import ConfigError
from apiglot.file_plan import Plan, plan_files, read_tree
from apiglot.i18n.built_in_review import annotate_inherited, copy_built_in
from apiglot.i18n.catalogs import Catalogs, Layout, read_catalogs
from apiglot.i18n.checks.finding import Context
from apiglot.i18n.checks.formatting import apply_safe_fixes
from apiglot.i18n.coverage import kind_messages
from apiglot.i18n.drafts import Skipped, accept_drafts, selector_names
from apiglot.i18n.formats import read_format
from apiglot.i18n.glossary_export import export_tbx
from apiglot.i18n.merge import LocaleReport, Merged, MergeReport, merge_catalogs
from apiglot.i18n.po import Catalog, MessageKey, format_po
from apiglot.i18n.po_update import update_po
from apiglot.i18n.proposals import with_proposals
from apiglot.i18n.sentence_drafts import add_sentence_drafts, annotate_known_sentences
from apiglot.i18n.supplied import is_supplied
from apiglot.i18n.texts import ARCHIVE, UI
from apiglot.output import format_count, sanitize_line
from apiglot.record import Record
from apiglot.workspace.state import ProjectState

_FILES_SHOWN = 3
_MSGID_SHOWN = 60


class UpdateOptions(Record, frozen=True, kw_only=True):
    """The steps of an update besides the merge."""

    fix: bool = False
    """Apply safe automatic fixes to translations."""
    proposals: str | None = None
    """A project whose translations are entered as proposals; an empty string means the built-in ones."""
    review: tuple[str, ...] = ()
    """The locales, domains, kinds or PO files whose built-in translations are copied into the catalogs as drafts."""
    accept: tuple[str, ...] = ()
    """The locales, domains, PO files or harvested pages whose drafts are accepted."""
    unverified: bool = False
    """Also accept proposals whose English original is unknown."""
    doubtful: bool = False
    """Also accept drafts whose content may differ from the English."""
    offer: bool = False
    """Count the messages that `proposals=""` would fill."""
    draft: bool = False
    """Start untranslated messages from their known sentences. Catalogs without such drafts are not stale."""


class Update(Record, frozen=True, kw_only=True):
    """The planned result of an update."""

    plan: Plan
    report: MergeReport
    offered: tuple[tuple[str, int], ...] = ()
    """(locale, number of untranslated messages for which Apiglot has a proposal)."""
    built_in: tuple[tuple[str, int], ...] = ()
    """(locale, number of messages that have a built-in translation)."""
    skipped: tuple[Skipped, ...] = ()
    """The fuzzy entries that `accept` selected but did not accept."""


def plan_update(project: ProjectState, options: UpdateOptions | None = None) -> Update:
    """Plan the changes that `update` makes to the locales folder.

    Raises:
        CatalogError: A catalog cannot be read.
        ConfigError: `proposals` is not a project, or a value of `accept` matches nothing.
        ModelError: The model cannot be read.
    """
    options = options or UpdateOptions()
    result = merge_project(project)
    offered: tuple[tuple[str, int], ...] = ()
    skipped: tuple[Skipped, ...] = ()
    result = _copy_built_in(result, project, options.review)
    if options.proposals is not None:
        result = _add_proposals(result, project, options.proposals)
    elif options.offer and not project.is_sample:
        offered = tuple(_count_offers(result, project))
    if options.accept:
        patterns = [pattern for value in options.accept for pattern in _resolve_selector(value, result, project)]
        by_locale = {context.locale: context for context in contexts(project)}
        catalogs, skipped = accept_drafts(
            result.catalogs, patterns, by_locale, unverified=options.unverified, doubtful=options.doubtful
        )
        result = _replace_catalogs(result, catalogs, "accepted")
    if options.draft:
        result = _add_sentence_drafts(result, project)
    if options.fix:
        catalogs = tuple(
            catalog.mapped(partial(apply_safe_fixes, locale=catalog.locale)) for catalog in result.catalogs
        )
        result = replace(result, catalogs=catalogs)
    built_in = tuple((locale, len(project.languages.built_in(locale))) for locale in project.languages.targets)
    return Update(
        plan=plan_catalogs(project, result), report=result.report, offered=offered, built_in=built_in, skipped=skipped
    )


def merge_project(project: ProjectState) -> Merged:
    """Merge a project's messages into its catalogs, in memory."""
    languages = project.languages
    catalogs = languages.catalogs.readable()
    return merge_catalogs(
        catalogs.pots, catalogs.catalogs, languages.messages, languages.layout, languages.find_earlier_text
    )


def plan_catalogs(project: ProjectState, result: Merged) -> Plan:
    """Plan writing the result of a merge. A PO file whose messages did not change is left alone."""
    # The bytes that the merge saw, so that a later save is noticed and not overwritten.
    existing = dict(project.languages.catalogs.contents)
    desired = {pot.where: format_po(pot).encode() for pot in result.pots}
    for locale in project.languages.targets:
        built_in, shared = project.languages.built_in(locale), project.languages.shared(locale).texts
        catalogs = [catalog for catalog in result.catalogs if catalog.locale == locale]
        memory = project.languages.collect_sentences(locale, catalogs)
        for catalog in catalogs:
            annotated = annotate_known_sentences(annotate_inherited(catalog, built_in, shared), memory, built_in)
            desired[catalog.where] = update_po(existing.get(catalog.where), annotated)
    own = {*desired, *_find_own_catalogs(project.languages.catalogs, result)}
    return plan_files(desired, existing, lambda path, _: path in own)


def _find_own_catalogs(stored: Catalogs, result: Merged) -> Iterator[str]:
    """Yield the paths of Apiglot's POT and PO files. The folder may also have the catalogs of another program."""
    # Before the format was stated, Apiglot's templates differed from those of gettext's tools by having no date.
    has_format = any(map(read_format, stored.pots))
    pots = [
        pot for pot in stored.pots if read_format(pot) or not (has_format or "POT-Creation-Date" in dict(pot.header))
    ]
    yield from (pot.where for pot in pots)
    domains = {UI, ARCHIVE, *(pot.domain for pot in (*pots, *result.pots))}
    keys = {key for pot in result.pots if pot.domain != UI for key in pot.by_key}
    for catalog in stored.catalogs:
        if catalog.domain in domains or 2 * len(keys & catalog.by_key.keys()) > len(catalog.by_key):
            yield catalog.where


def plan_glossary_export(project: ProjectState) -> Plan:
    """Plan writing each locale's glossary, with the built-in rows, to glossary.tbx in the locale's folder."""
    languages, folder = project.languages, project.config.paths.locales
    desired = {
        f"{folder}/{code}/glossary.tbx": export_tbx(languages.glossary(code), code) for code in languages.targets
    }
    existing = read_tree(project.root, folder, suffixes=(".tbx",))
    return plan_files(desired, existing, lambda path, content: path in desired and b"Exported by Apiglot" in content)


def _copy_built_in(result: Merged, project: ProjectState, values: tuple[str, ...]) -> Merged:
    """Copy the built-in translations that the values of `--review` select, and refresh earlier copies."""
    languages = project.languages
    keys_by_kind = _index_kinds(project) if values else {}
    of_kinds = {key for value in values for key in keys_by_kind.get(value, ())}
    others = [value for value in values if value not in keys_by_kind]
    patterns = [
        each for value in others for each in _resolve_selector(value, result, project, "--review", keys_by_kind)
    ]
    catalogs = []
    for catalog in result.catalogs:
        names = (catalog.locale, catalog.domain, catalog.where)
        is_selected = any(fnmatchcase(name, pattern) for name in names for pattern in patterns)
        selected = catalog.by_key if is_selected else of_kinds
        shared = languages.shared(catalog.locale).texts
        catalogs.append(copy_built_in(catalog, languages.built_in(catalog.locale), selected, shared))
    return _replace_catalogs(result, tuple(catalogs), "proposed")


def _add_sentence_drafts(result: Merged, project: ProjectState) -> Merged:
    languages = project.languages
    memories = {locale: languages.collect_sentences(locale, result.catalogs) for locale in languages.targets}
    inherited = {locale: languages.inherited(locale) for locale in languages.targets}
    catalogs = tuple(
        add_sentence_drafts(catalog, memories[catalog.locale], inherited[catalog.locale]) for catalog in result.catalogs
    )
    return _replace_catalogs(result, catalogs, "drafted")


def _index_kinds(project: ProjectState) -> dict[str, set[MessageKey]]:
    """Return the messages of each kind's pages, in all its versions."""
    api = project.visible.api
    by_version = kind_messages(api, project.languages.messages)
    keys: dict[str, set[MessageKey]] = {}
    for resource in api.resources:
        keys.setdefault(resource.kind, set()).update(message.key for message in by_version[str(resource.gvk)])
    return keys


def _add_proposals(result: Merged, project: ProjectState, folder: str) -> Merged:
    root = Path(folder) if folder else bundled_path()
    other = read_catalogs(root, Layout(locales=project.languages.targets)).readable()
    if not other.pots:
        raise ConfigError("contains no locales/*.pot; pass the directory of an Apiglot project", where=str(root))
    catalogs = with_proposals(result.pots, result.catalogs, other.pots, other.catalogs)
    return _replace_catalogs(result, catalogs, "proposed")


def _resolve_selector(
    value: str, result: Merged, project: ProjectState, option: str = "--accept", kinds: Iterable[str] = ()
) -> list[str]:
    """Return the patterns for one value of an option, which may be a path relative to the working directory."""
    root, file = project.root.resolve(), Path(value).resolve()
    patterns = [value, file.relative_to(root).as_posix()] if file.is_relative_to(root) else [value]
    if file.is_dir():
        patterns += [f"{pattern.rstrip('/')}/*" for pattern in patterns]
    names = {name for each in result.catalogs for entry in each.entries for name in selector_names(each, entry)}
    # A harvested page is forgotten once its proposals are accepted, and naming it again is no mistake.
    if value == "*" or file.is_file() or any(fnmatchcase(name, pattern) for name in names for pattern in patterns):
        return patterns
    close = get_close_matches(value, sorted({*names, *kinds}), n=1)
    advice = f"Did you mean {close[0]!r}?" if close else "Use '*' to select everything."
    nouns = "locale, domain, PO file or harvested page" if option == "--accept" else "locale, domain, kind or PO file"
    raise ConfigError(f"{value!r} matches no {nouns}. {advice}", where=option)


def _count_offers(result: Merged, project: ProjectState) -> Iterator[tuple[str, int]]:
    for report in _add_proposals(result, project, "").report.locales:
        inherited = project.languages.inherited(report.locale)
        if count := sum(("", msgid) not in inherited for msgid in report.proposed):
            yield report.locale, count


def _replace_catalogs(
    result: Merged, catalogs: tuple[Catalog, ...], step: Literal["drafted", "proposed", "accepted"]
) -> Merged:
    """Put the catalogs after a step into a merge, and report the messages that the step changed."""
    changed: dict[str, list[str]] = {}
    for before, after in zip(result.catalogs, catalogs, strict=True):
        for old, new in zip(before.entries, after.entries, strict=True):
            is_changed = old.state != new.state or is_supplied(old) != is_supplied(new)
            if is_changed and new.has_text:
                changed.setdefault(after.locale, []).append(new.msgid)
    locales = tuple(
        replace(each, **{step: (*getattr(each, step), *changed.get(each.locale, ()))}) for each in result.report.locales
    )
    return replace(result, catalogs=catalogs, report=replace(result.report, locales=locales))


def update_lines(update: Update) -> Iterator[str]:
    """Yield the summary of an update: a line for each locale, what `--accept` skipped, and the next step."""
    report = update.report
    yield f"{format_count(len(report.added), 'new message')}, {len(report.removed)} removed"
    yield from map(_summarize_locale, report.locales)
    if report.added and (counts := ", ".join(f"{locale}: {count}" for locale, count in update.built_in if count)):
        yield f"messages with a built-in translation: {counts}; `apiglot stats` shows what is left"
    yield from _describe_skipped(update.skipped)
    if update.offered:
        counts = ", ".join(f"{locale}: {count}" for locale, count in update.offered)
        advice = "`apiglot update --proposals` adds them for review"
        yield f"Apiglot can propose translations for more messages ({counts}); {advice}"


def _describe_skipped(skipped: tuple[Skipped, ...]) -> Iterator[str]:
    """Yield a line for each locale and reason, followed by the entries that have a finding."""
    groups: dict[tuple[str, str], list[Skipped]] = {}
    for entry in skipped:
        groups.setdefault((entry.locale, entry.reason), []).append(entry)

    for (locale, reason), entries in groups.items():
        files = Counter(entry.file.rpartition("/")[2] for entry in entries)
        names = ", ".join(name for name, _ in files.most_common(_FILES_SHOWN))
        more = f" and {format_count(len(files) - _FILES_SHOWN, 'more file')}" if len(files) > _FILES_SHOWN else ""
        yield f"{locale}: skipped {len(entries)} in {names}{more}: {reason}"
        for entry in entries:
            if entry.detail:
                english = shorten(entry.msgid, _MSGID_SHOWN, placeholder="…")
                yield sanitize_line(f"  {entry.file.rpartition('/')[2]}: “{english}”: {entry.detail}")


def _summarize_locale(report: LocaleReport) -> str:
    outcomes = (
        (report.kept, "kept"),
        (report.carried, "kept after a cosmetic change"),
        (report.fuzzy, "fuzzy because the English changed"),
        (report.moved, "moved"),
        (report.returned, "restored"),
        (report.untranslated, "new"),
        (report.archived, "archived"),
        (report.drafted, "drafted from known sentences"),
        (report.proposed, "proposed for review"),
        (report.accepted, "accepted"),
    )
    summary = ", ".join(f"{len(messages)} {label}" for messages, label in outcomes if messages)
    return f"{report.locale}: {summary or 'no translations affected'}"


def contexts(project: ProjectState) -> Iterator[Context]:
    """Return the context of the translation checks for each locale."""
    return map(project.languages.check_context, project.languages.targets)
