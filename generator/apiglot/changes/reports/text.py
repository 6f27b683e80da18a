"""The report for a terminal, as styled lines. Control codes in API text are escaped."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain

from apiglot.changes.change import Change
from apiglot.changes.notices import NOTICE_TITLES, DiffNotice
from apiglot.changes.pages import PageDiff
from apiglot.changes.reports.advice import advise_on_acknowledgements, format_acknowledgements, list_advice
from apiglot.changes.reports.content import (
    Locator,
    Report,
    ReportEntry,
    format_place,
    format_summary,
    group_not_compared,
    group_sections,
    identify_entry,
    list_acknowledged,
    list_risky_members,
    locate_nothing,
    reaches_threshold,
    split_breaking,
)
from apiglot.changes.reports.counterexample import format_counterexample
from apiglot.changes.reports.excerpts import excerpt_edits
from apiglot.changes.reports.lines import Line, Styled
from apiglot.changes.reports.pages import list_page_sections
from apiglot.changes.reports.repeats import QuotedPassages
from apiglot.changes.reports.sentences import describe_entry, extract_changed_sentences
from apiglot.changes.reports.translation_counts import COLUMNS, count_translations
from apiglot.changes.reports.verdict import format_verdict, shorten_notices
from apiglot.output import sanitize_value, truncate_middle


def strip_styles(line: Line) -> str:
    """A line without its styles."""
    return "".join(span.text for span in line)


def render_text(report: Report, where: Locator = locate_nothing) -> Iterator[Line]:
    """Yield the lines of the report. The first is the verdict, and the last the summary."""
    yield (Styled(format_verdict(report), "error" if reaches_threshold(report, report.fail_on) else "heading"),)
    yield from map(_render_notice, shorten_notices(report.notices))
    yield ()
    page_sections, quoted = list_page_sections(report.pages or PageDiff())
    breaking, others = split_breaking(report.changes)
    yield from _render_changes(breaking, where, quoted)
    for advice in list_advice(report):
        yield (Styled(advice, "warning"),)
        yield ()
    yield from _render_section("Page problems", page_sections.pop("Page problems"))
    yield from _render_changes(others, where, quoted)
    if report.not_compared:
        yield (Styled("Not compared", "heading"),)
        for items, explanation in group_not_compared(report):
            yield (Styled(f"  {sanitize_value(items)}", "code"), Styled(f": {sanitize_value(explanation)}"))
        yield ()
    yield from _render_acknowledgements(report)
    page_sections["Translations"] = chain(_count_translations(report), page_sections["Translations"])
    for heading, section in page_sections.items():
        yield from _render_section(heading, section)
    if lines := format_acknowledgements(report):
        yield (Styled(f"# If these changes are intended, {advise_on_acknowledgements(report)}:", "faint"),)
        yield from ((Styled(line, "code"),) for line in lines)
        yield ()
    revision = "the working tree" if report.is_working_tree else sanitize_value(report.revision)
    names = f"{sanitize_value(report.base)} to {revision}: "
    yield (Styled(names), Styled(format_summary(report), "heading"))


def _render_notice(notice: DiffNotice) -> Line:
    title = Styled(f"  {NOTICE_TITLES[notice.reason]}: ", "error" if notice.level == "error" else "warning")
    detail = f" ({truncate_middle(sanitize_value(notice.detail))})" if notice.detail else ""
    return (
        title,
        Styled(sanitize_value(notice.what), "code"),
        Styled(f": {notice.explanation}"),
        Styled(detail, "faint"),
    )


def _render_changes(changes: Sequence[Change], where: Locator, quoted: QuotedPassages) -> Iterator[Line]:
    for section in group_sections(changes):
        yield (Styled(sanitize_value(section.heading), "heading"),)
        for entry in section.entries:
            yield from _render_entry(entry, where, quoted)
        yield ()


def _render_section(heading: str, section: Iterable[Line]) -> Iterator[Line]:
    if lines := list(section):
        yield (Styled(heading, "heading"),)
        yield from lines
        yield ()


def _render_entry(entry: ReportEntry, where: Locator, quoted: QuotedPassages) -> Iterator[Line]:
    change = entry.change
    rule = f"  [{' '.join(identify_entry(entry))}]{_format_position(change, where)}"
    yield (Styled(f"  {change.level:<8}", change.level), *_render_sentence(entry), Styled(rule, "faint"))
    if entry.members:
        for member in list_risky_members(entry):
            yield (Styled("          - "), *_render_sentence(member), Styled(f"  [{member.change.rule}]", "faint"))
        return
    removed, added = excerpt_edits(*extract_changed_sentences(change))
    if (removed or added) and quoted.show(change.base, change.revision):
        return  # "Changed passages" has the edit, word by word.
    if removed:
        yield (Styled(f"          - {sanitize_value(removed)}", "removed"),)
    if added:
        yield (Styled(f"          + {sanitize_value(added)}", "added"),)
    if change.counterexample:
        for line in format_counterexample(change.counterexample):
            yield (Styled(f"            {line}", "faint" if line.startswith("#") else "code"),)


def _render_sentence(entry: ReportEntry) -> Iterator[Styled]:
    for part in describe_entry(entry):
        yield Styled(sanitize_value(part.shorten()), "code") if part.code else Styled(part.text)


def _format_position(change: Change, where: Locator) -> str:
    place = where(change)
    return f" {sanitize_value(format_place(place))}" if place else ""


def _render_acknowledgements(report: Report) -> Iterator[Line]:
    if report.acknowledged:
        yield (Styled("Acknowledged", "heading"),)
        for rule, location, reason in list_acknowledged(report):
            yield (Styled(f"  {rule} {sanitize_value(location)}"), Styled(f"  {sanitize_value(reason)}", "faint"))
        yield ()
    if report.needless:
        yield (Styled("Unused acknowledgements", "heading"),)
        for ack in report.needless:
            yield (
                Styled(f"  {sanitize_value(ack.subject)}", "warning"),
                Styled(f"  {sanitize_value(ack.reason)}", "faint"),
            )
        yield ()


def _count_translations(report: Report) -> Iterator[Line]:
    for row in count_translations(report):
        counts = ", ".join(f"{cell} {column}" for column, cell in zip(COLUMNS, row.cells, strict=True) if cell)
        yield (Styled(f"  {sanitize_value(row.locale)}: {counts}"),)
