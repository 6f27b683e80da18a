"""The tables at the end of the Markdown report, which count findings, pages and translations."""

from collections import Counter
from collections.abc import Iterator

from apiglot.changes.change import LEVELS
from apiglot.changes.reports.content import Report, group_entries, identify_entry
from apiglot.changes.reports.pages import render_pages_table
from apiglot.changes.reports.translation_counts import COLUMNS, count_translations
from apiglot.output import html_code


def render_tables(report: Report) -> list[str]:
    """Return the lines of the tables that have rows. A blank line follows each table."""
    return [*_render_rule_table(report), *render_pages_table(report.pages), *_render_translation_table(report)]


def _render_rule_table(report: Report) -> Iterator[str]:
    entries = group_entries(report.changes)
    if not entries:
        return
    yield "| level | API changes | rules |"
    yield "|---|--:|---|"
    for level in LEVELS:
        identities = (identify_entry(entry) for entry in entries if entry.change.level == level)
        rules = Counter(rule for rule, _ in identities)
        if rules:
            named = ", ".join(f"`{rule}` {number}" for rule, number in sorted(rules.items()))
            yield f"| {level} | {rules.total()} | {named} |"
    yield ""


def _render_translation_table(report: Report) -> Iterator[str]:
    rows = count_translations(report)
    if not rows:
        return
    used = [index for index in range(len(COLUMNS)) if any(row.cells[index] for row in rows)]
    yield f"| translations | {' | '.join(COLUMNS[index] for index in used)} |"
    yield "|---|" + "--:|" * len(used)
    for row in rows:
        yield f"| {html_code(row.locale)} | {' | '.join(row.cells[index] or '0' for index in used)} |"
    yield ""
