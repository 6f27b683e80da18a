"""The report for a terminal, as styled lines. Control codes in API text are escaped."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from apiglot.changes.change import Change
from apiglot.changes.report import (
    MESSAGE_STATES,
    Locator,
    Report,
    ReportEntry,
    TranslationImpact,
    describe_entry,
    extract_changed_sentences,
    format_acknowledgements,
    format_location,
    format_summary,
    group_not_compared,
    group_sections,
    locate_nothing,
)
from apiglot.changes.report_counterexample import format_counterexample
from apiglot.changes.report_pages import add_page_summary, render_pages_text
from apiglot.output import format_count, sanitize_value, truncate_middle


class Styled(NamedTuple):
    """Text in one style."""

    text: str
    style: str = ""
    """`error`, `warning`, `info`, `note`, `heading`, `code`, `faint`, `removed`, `added`, or '' for none."""


Line = tuple[Styled, ...]


def strip_styles(line: Line) -> str:
    """A line without its styles."""
    return "".join(span.text for span in line)


def render_text(report: Report, where: Locator = locate_nothing) -> Iterator[Line]:
    """Yield the lines of the report. The last one is the summary."""
    for section in group_sections(report.changes):
        yield (Styled(sanitize_value(section.heading), "heading"),)
        for entry in section.entries:
            yield from _render_entry(entry, where)
        yield ()
    if report.not_compared:
        yield (Styled("Not compared", "heading"),)
        for items, explanation in group_not_compared(report):
            yield (Styled(f"  {sanitize_value(items)}", "code"), Styled(f": {sanitize_value(explanation)}"))
        yield ()
    yield from _render_acknowledgements(report)
    yield from _render_translations(report.translations or ())
    yield from (tuple(Styled(*span) for span in line) for line in render_pages_text(report.pages))
    if lines := format_acknowledgements(report):
        yield (Styled("# If these changes are intended, add this to the file that you pass with --ack:", "faint"),)
        yield from ((Styled(line, "code"),) for line in lines)
        yield ()
    names = f"{sanitize_value(report.base)} to {sanitize_value(report.revision)}: "
    yield (Styled(names), Styled(add_page_summary(format_summary(report), report.pages), "heading"))


def _render_entry(entry: ReportEntry, where: Locator) -> Iterator[Line]:
    change = entry.change
    sentence = (
        Styled(truncate_middle(sanitize_value(part.text)), "code") if part.code else Styled(part.text)
        for part in describe_entry(entry)
    )
    rule = f"  [{change.rule} {change.fingerprint}]{_format_position(change, where)}"
    yield (Styled(f"  {change.level:<8}", change.level), *sentence, Styled(rule, "faint"))
    removed, added = extract_changed_sentences(change)
    if removed:
        yield (Styled(f"          - {truncate_middle(sanitize_value(removed))}", "removed"),)
    if added:
        yield (Styled(f"          + {truncate_middle(sanitize_value(added))}", "added"),)
    for line in format_counterexample(change.counterexample) if change.counterexample else ():
        yield (Styled(f"            {line}", "faint" if line.startswith("#") else "code"),)


def _format_position(change: Change, where: Locator) -> str:
    place = where(change)
    return f" {sanitize_value(place[0])}:{place[1]}" if place else ""


def _render_acknowledgements(report: Report) -> Iterator[Line]:
    if report.acknowledged:
        yield (Styled("Acknowledged", "heading"),)
        for each in report.acknowledged:
            what = f"  {each.change.rule} {sanitize_value(format_location(each.change))}"
            yield (Styled(what), Styled(f"  {sanitize_value(each.reason)}", "faint"))
        yield ()
    if report.unused:
        yield (Styled("Unused acknowledgements", "heading"),)
        for ack in report.unused:
            yield (
                Styled(f"  {sanitize_value(ack.subject)}", "warning"),
                Styled(f"  {sanitize_value(ack.reason)}", "faint"),
            )
        yield ()


def _render_translations(impacts: tuple[TranslationImpact, ...]) -> Iterator[Line]:
    if impacts:
        yield (Styled("Affected messages", "heading"),)
        for impact in impacts:
            costs = ", ".join(
                f"{cost.messages} {'removed' if state == 'gone' else state} ({format_count(cost.words, 'word')})"
                for state in MESSAGE_STATES
                if (cost := getattr(impact, state)).messages
            )
            yield (Styled(f"  {sanitize_value(impact.locale)} {sanitize_value(impact.domain)}: {costs}"),)
        yield ()
