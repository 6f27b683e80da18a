"""The report for a terminal or a pipe.

In: a Report. Out: lines of texts with a style each; the CLI prints them, in colour or not. Nothing in an API's text can
act on a terminal.
"""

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
    count_levels,
    describe_entry,
    extract_changed_sentences,
    format_counts,
    group_sections,
    locate_nothing,
)
from apiglot.output import cut, one_line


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
    """The lines of the report: sections, acknowledgements, translations, and the summary last."""
    for section in group_sections(report.changes):
        yield (Styled(one_line(section.heading), "heading"),)
        for entry in section.entries:
            yield from _entry(entry, where)
        yield ()
    yield from _acknowledgements(report)
    yield from _translations(report.translations or ())
    names = f"{one_line(report.base)} to {one_line(report.revision)}: "
    yield (Styled(names), Styled(format_counts(count_levels(report.changes)), "heading"))


def _entry(entry: ReportEntry, where: Locator) -> Iterator[Line]:
    change = entry.change
    said = (
        Styled(cut(one_line(part.text)), "code") if part.code else Styled(part.text) for part in describe_entry(entry)
    )
    rule = f"  [{change.rule} {change.fingerprint}]{_place(change, where)}"
    yield (Styled(f"  {change.level:<8}", change.level), *said, Styled(rule, "faint"))
    removed, added = extract_changed_sentences(change)
    if removed:
        yield (Styled(f"          - {cut(one_line(removed))}", "removed"),)
    if added:
        yield (Styled(f"          + {cut(one_line(added))}", "added"),)


def _place(change: Change, where: Locator) -> str:
    place = where(change)
    return f" {one_line(place[0])}:{place[1]}" if place else ""


def _acknowledgements(report: Report) -> Iterator[Line]:
    if report.acknowledged:
        yield (Styled("Acknowledged", "heading"),)
        for each in report.acknowledged:
            what = f"  {each.change.rule} {one_line(each.change.path)}"
            yield (Styled(what), Styled(f"  {one_line(each.reason)}", "faint"))
        yield ()
    if report.unused:
        yield (Styled("Acknowledgements of no use", "heading"),)
        for ack in report.unused:
            yield (
                Styled(f"  {one_line(ack.subject)}", "warning"),
                Styled(f"  {one_line(ack.reason)}", "faint"),
            )
        yield ()


def _translations(impacts: tuple[TranslationImpact, ...]) -> Iterator[Line]:
    if impacts:
        yield (Styled("Translations: messages (words)", "heading"),)
        for impact in impacts:
            costs = ", ".join(f"{state} {getattr(impact, state)}" for state in MESSAGE_STATES)
            yield (Styled(f"  {one_line(impact.locale)} {one_line(impact.domain)}: {costs}"),)
        yield ()


text_report = render_text  # TEMP-ALIAS
plain = strip_styles  # TEMP-ALIAS
