"""The report for GitHub: a pull request comment, workflow annotations and the job summary.

API text appears only in code spans, code blocks or escaped HTML, so it cannot inject markup, mentions or links.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from apiglot.changes.change import LEVELS, Level
from apiglot.changes.report import (
    MESSAGE_STATES,
    Locator,
    MessageImpact,
    Report,
    ReportEntry,
    ReportSection,
    TranslationImpact,
    describe_entry,
    extract_changed_sentences,
    format_counts,
    format_heading,
    format_summary,
    group_entries,
    group_not_compared,
    group_sections,
    locate_nothing,
)
from apiglot.changes.report_counterexample import format_counterexample
from apiglot.output import (
    MAX_ANNOTATIONS,
    AnnotationLevel,
    code_span,
    format_annotation,
    html_code,
    sanitize_value,
    truncate_middle,
)
from apiglot.record import Record

MARKER = "<!-- apiglot diff -->"
"""The first line, by which a workflow finds its comment to update it."""
COMMENT_LIMIT = 60_000
"""Characters; GitHub refuses a comment of more than 65,536."""
SUMMARY_LIMIT = 1_000_000
"""Characters; GitHub refuses a job summary of more than 1 MiB."""
_COMMANDS: dict[Level, AnnotationLevel] = {"error": "error", "warning": "warning", "info": "notice", "note": "notice"}
_OPEN_UP_TO = 5
"""Up to this many entries, sections start expanded."""
_NAMED_MESSAGES = 10


def render_markdown(report: Report, where: Locator = locate_nothing, *, limit: int = COMMENT_LIMIT) -> str:
    """Return the comment. Sections that would exceed `limit` characters are left out and counted."""
    shown = "\n".join([*_render_head(report), *_render_table(report), *_render_translation_table(report.translations)])
    # Most severe first, because the size limit cuts off the end.
    found = sorted(group_sections(report.changes), key=lambda section: LEVELS.index(section.entries[0].change.level))
    few = sum(len(section.entries) for section in found) <= _OPEN_UP_TO
    folded = ["\n".join(_render_section(section, where, unfolded=few)) for section in found]
    folded.append("\n".join(_render_not_compared(report)))
    folded += ["\n".join(_render_messages(report.translations or ())), "\n".join(_render_acknowledgements(report))]
    return _join_within_limit(shown, [each for each in folded if each], limit)


def _join_within_limit(shown: str, folded: list[str], limit: int) -> str:
    kept = [shown]
    size, left_out = len(shown), 0
    for each in folded:
        if size + len(each) + 1 > limit:
            left_out += 1
        else:
            kept.append(each)
            size += len(each) + 1
    if left_out:
        kept.append(
            f"{left_out} of {len(folded)} parts are left out to fit the size limit. The JSON report is complete.\n"
        )
    return "\n".join(kept).rstrip("\n") + "\n"


def _render_head(report: Report) -> Iterator[str]:
    yield MARKER
    yield f"### API changes: {format_summary(report)}"
    yield ""
    yield f"{code_span(report.base)} → {code_span(report.revision)}"
    yield ""


def _render_table(report: Report) -> Iterator[str]:
    found = group_entries(report.changes)
    if not found:
        return
    yield "| level | changes | rules |"
    yield "|---|--:|---|"
    for level in LEVELS:
        rules = Counter(entry.change.rule for entry in found if entry.change.level == level)
        if rules:
            named = ", ".join(f"`{rule}` {number}" for rule, number in sorted(rules.items()))
            yield f"| {level} | {rules.total()} | {named} |"
    yield ""


def _render_section(section: ReportSection, where: Locator, *, unfolded: bool) -> Iterator[str]:
    counts = Counter(entry.change.level for entry in section.entries)
    short = format_counts({level: counts[level] for level in LEVELS})
    yield f"<details{' open' if unfolded else ''}><summary>{html_code(section.heading)}: {short}</summary>"
    yield ""
    for entry in section.entries:
        yield from _render_entry(entry, where)
    yield ""
    yield "</details>"


def _render_entry(entry: ReportEntry, where: Locator) -> Iterator[str]:
    change = entry.change
    sentence = "".join(
        code_span(truncate_middle(part.text)) if part.code else part.text for part in describe_entry(entry)
    )
    place = where(change)
    at = f", {code_span(f'{place[0]}:{place[1]}')}" if place else ""
    yield f"- **{change.level}** {sentence} (`{change.rule}` `{change.fingerprint}`{at})"
    yield from _render_difference(*extract_changed_sentences(change))
    if change.counterexample:
        yield from ("", "  ```yaml", *(f"  {line}" for line in format_counterexample(change.counterexample)), "  ```")


def _render_not_compared(report: Report) -> Iterator[str]:
    if report.not_compared:
        yield from (f"<details><summary>Not compared: {len(report.not_compared)}</summary>", "")
        yield from (f"- {code_span(items)}: {code_span(reason)}" for items, reason in group_not_compared(report))
        yield from ("", "</details>")


def _render_difference(base: str, revision: str) -> Iterator[str]:
    """A fenced diff inside a list item; each line has its sign before it, so that no text can close the fence."""
    lines = [
        f"  {sign} {truncate_middle(sanitize_value(text))}" for sign, text in (("-", base), ("+", revision)) if text
    ]
    if lines:
        yield from ("", "  ```diff", *lines, "  ```")


def _render_translation_table(impacts: tuple[TranslationImpact, ...] | None) -> Iterator[str]:
    if not impacts:
        return
    yield "Translations, messages (words):"
    yield ""
    yield f"| locale | domain | {' | '.join(MESSAGE_STATES)} |"
    yield "|---|---|" + "--:|" * len(MESSAGE_STATES)
    for impact in impacts:
        costs = " | ".join(str(cost) if (cost := getattr(impact, state)).messages else "0" for state in MESSAGE_STATES)
        yield f"| {html_code(impact.locale)} | {html_code(impact.domain)} | {costs} |"
    yield ""


def _render_messages(impacts: tuple[TranslationImpact, ...]) -> Iterator[str]:
    """The messages that became fuzzy, by locale."""
    fuzzy = [(impact, message) for impact in impacts for message in impact.messages if message.state == "fuzzy"]
    if not fuzzy:
        return
    unfolded = " open" if len(fuzzy) <= _OPEN_UP_TO else ""
    yield f"<details{unfolded}><summary>Messages that became fuzzy</summary>"
    yield ""
    for impact, message in fuzzy[:_NAMED_MESSAGES]:
        yield from _render_message(impact, message)
    if len(fuzzy) > _NAMED_MESSAGES:
        yield f"- and {len(fuzzy) - _NAMED_MESSAGES} more"
    yield ""
    yield "</details>"


def _render_message(impact: TranslationImpact, message: MessageImpact) -> Iterator[str]:
    reference = f" {code_span(message.reference)}" if message.reference else ""
    yield f"- {code_span(f'{impact.locale} {impact.domain}')}{reference}"
    yield from _render_difference(message.previous, message.msgid)


def _render_acknowledgements(report: Report) -> Iterator[str]:
    if not report.acknowledged and not report.unused:
        return
    title = f"Acknowledged: {len(report.acknowledged)}; unused: {len(report.unused)}"
    yield f"<details><summary>{title}</summary>"
    yield ""
    for each in report.acknowledged:
        yield f"- `{each.change.rule}` {code_span(each.change.path)}: {code_span(each.reason)}"
    for ack in report.unused:
        yield f"- **unused** {code_span(ack.subject)}: {code_span(ack.reason)}"
    yield ""
    yield "</details>"


class GithubReport(Record, frozen=True, kw_only=True):
    """The output of a workflow step."""

    annotations: tuple[str, ...]
    """One line each, most severe first."""
    summary: str


def render_github(report: Report, where: Locator = locate_nothing) -> GithubReport:
    """Return the job summary and the most severe annotations. GitHub shows only ten per level."""
    shown: Counter[str] = Counter()
    annotations: list[str] = []
    if report.not_compared:
        shown["notice"] += 1
        omitted = "; ".join(items for items, _ in group_not_compared(report))
        annotations.append(format_annotation("notice", truncate_middle(sanitize_value(omitted)), title="Not compared"))
    for entry in sorted(group_entries(report.changes), key=lambda entry: LEVELS.index(entry.change.level)):
        command = _COMMANDS[entry.change.level]
        if shown[command] < MAX_ANNOTATIONS:
            shown[command] += 1
            annotations.append(_render_annotation(command, entry, where))
    return GithubReport(annotations=tuple(annotations), summary=render_markdown(report, where, limit=SUMMARY_LIMIT))


def _render_annotation(command: AnnotationLevel, entry: ReportEntry, where: Locator) -> str:
    file, line = where(entry.change) or ("", 0)
    sentence = "".join(
        truncate_middle(sanitize_value(part.text)) if part.code else part.text for part in describe_entry(entry)
    )
    text = f"{sanitize_value(format_heading(entry.change))}: {sentence}"
    return format_annotation(command, text, file=sanitize_value(file), line=line, title=entry.change.rule)
