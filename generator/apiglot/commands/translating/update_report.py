"""Describe the result of `apiglot update`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from textwrap import shorten

from apiglot.commands.translating.reviewing import TermUse
from apiglot.commands.translating.updating import Update
from apiglot.i18n.drafts import Skipped
from apiglot.i18n.merge import LocaleReport
from apiglot.output import format_count, sanitize_line

_FILES_SHOWN = 3
_MSGID_SHOWN = 60


def update_lines(update: Update) -> Iterator[str]:
    """Yield the summary of an update: a line for each locale, what `--accept` skipped, and the next step."""
    report = update.report
    yield f"{format_count(len(report.added), 'new message')}, {len(report.removed)} removed"
    yield from map(_summarize_locale, report.locales)
    if report.added and (counts := ", ".join(f"{locale}: {count}" for locale, count in update.built_in if count)):
        yield f"messages with a built-in translation: {counts}; `apiglot stats` shows what is left"
    yield from _describe_term_uses(update.term_uses)
    yield from _describe_skipped(update.skipped)
    if update.offered:
        counts = ", ".join(f"{locale}: {count}" for locale, count in update.offered)
        advice = "`apiglot update --proposals` adds them for review"
        yield f"Apiglot can propose translations for more messages ({counts}); {advice}"


def _describe_term_uses(uses: tuple[TermUse, ...]) -> Iterator[str]:
    """Yield a heading for each locale and place of editing, followed by the entries."""
    groups: dict[tuple[str, bool], list[TermUse]] = {}
    for use in uses:
        groups.setdefault((use.locale, use.is_shared), []).append(use)

    for (locale, is_shared), members in groups.items():
        noun = "shared translation" if is_shared else "reviewed translation"
        advice = "edit the shared catalog, or override it here" if is_shared else "edit these in place"
        yield f"{locale}: the term is also in {format_count(len(members), noun)}; {advice}:"
        for use in members:
            english = shorten(use.key[1], _MSGID_SHOWN, placeholder="…")
            yield sanitize_line(f"  {use.file}:{use.line}: {english}")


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
        (report.fuzzy, "fuzzy because the source text changed"),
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
