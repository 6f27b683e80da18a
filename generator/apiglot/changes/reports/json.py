"""The machine-readable report. It includes hidden changes, and releases only ever add keys to it."""

import json
from collections import Counter
from typing import Any

import msgspec
from msgspec.structs import asdict

from apiglot.changes.change import LEVELS, Change
from apiglot.changes.reports.advice import list_advice
from apiglot.changes.reports.content import Locator, Report, count_levels, locate_nothing, reaches_threshold
from apiglot.changes.reports.pages import convert_pages
from apiglot.changes.reports.verdict import format_verdict

SCHEMA_VERSION = 1
"""Raised when a key changes its meaning or goes away."""


def render_json(report: Report, where: Locator = locate_nothing) -> str:
    """Return the report as indented JSON. docs/en/guides/json-reports.md describes the keys."""
    change_counts = Counter(change.level for change in report.changes)
    entry_counts = count_levels(report.changes)
    data: dict[str, Any] = {
        "schema_version": SCHEMA_VERSION,
        "verdict": {
            "passed": not reaches_threshold(report, report.fail_on),
            "text": format_verdict(report),
            "fail_on": report.fail_on,
        },
        "notices": [asdict(notice) for notice in report.notices],
        "advice": list_advice(report),
        "base": report.base,
        "revision": report.revision,
        "summary": {
            **{level: change_counts[level] for level in LEVELS},
            "breaking": sum(change.effect == "breaking" and not change.cause for change in report.changes),
            "acknowledged": len(report.acknowledged),
            "entries": {level: entry_counts[level] for level in LEVELS if level != "hidden"},
        },
        "changes": [_convert_change(change, where) for change in report.changes],
        "acknowledged": [
            {"change": _convert_change(accepted.change, where), "reason": accepted.reason}
            for accepted in report.acknowledged
        ],
        "unused_acknowledgements": [asdict(ack) for ack in report.unused],
        "not_compared": [asdict(item) for item in report.not_compared],
    }
    if report.translations is not None:
        data["translations"] = msgspec.to_builtins(report.translations)
    if report.pages is not None:
        data["page_diff"] = convert_pages(report.pages)
    text = json.dumps(data, ensure_ascii=False, indent=2)
    # A document may hold half a surrogate pair, which no encoding takes.
    return text.encode("utf-8", "replace").decode() + "\n"


def _convert_change(change: Change, where: Locator) -> dict[str, Any]:
    """Return a change as plain data, with its fingerprint, file and line."""
    fields = asdict(change)
    del fields["page"]  # `file` identifies the page
    del fields["base_expression"], fields["revision_expression"]  # `base` and `revision` contain them
    del fields["owners"], fields["contents"]  # They only go into fingerprints
    del fields["differences"], fields["replacement"], fields["inner_field"]  # Each part is listed, with its line
    del fields["is_due"]  # `lowered_from` shows its effect
    del fields["wording"]  # It is for the reports that people read
    if example := change.counterexample:
        previous = example.previous.value if example.previous else None
        manifests = {"manifest": example.manifest.value, "previous": previous}
        fields["counterexample"] = asdict(example) | manifests
    file, line = where(change) or ("", 0)
    return fields | {"gvk": str(change.gvk or ""), "file": file, "line": line, "fingerprint": change.fingerprint}
