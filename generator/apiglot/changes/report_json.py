"""The report as JSON.

In: a Report and where each change stands. Out: JSON text with everything, hidden changes included; every key is always
there, save `translations` where there is no project.
"""

from __future__ import annotations

import json
from collections import Counter
from typing import Any

import msgspec
from msgspec.structs import asdict

from apiglot.changes.change import LEVELS, Change
from apiglot.changes.report import Locator, Report, count_levels, locate_nothing

SCHEMA_VERSION = 1
"""Raised when a key changes its meaning or goes away."""


def render_json(report: Report, where: Locator = locate_nothing) -> str:
    """The JSON text, indented by two spaces, with a line end.

    `summary` counts the changes of each level, and as `entries` what the other formats show: what changed alike in
    several places is one entry.
    """
    levels, shown = Counter(change.level for change in report.changes), count_levels(report.changes)
    whole: dict[str, Any] = {
        "schema_version": SCHEMA_VERSION,
        "base": report.base,
        "revision": report.revision,
        "summary": {
            **{level: levels[level] for level in LEVELS},
            "acknowledged": len(report.acknowledged),
            "entries": {level: shown[level] for level in LEVELS if level != "hidden"},
        },
        "changes": [_change(change, where) for change in report.changes],
        "acknowledged": [
            {"change": _change(each.change, where), "reason": each.reason} for each in report.acknowledged
        ],
        "unused_acknowledgements": [asdict(ack) for ack in report.unused],
    }
    if report.translations is not None:
        whole["translations"] = msgspec.to_builtins(report.translations)
    text = json.dumps(whole, ensure_ascii=False, indent=2)
    # A document may hold half a surrogate pair, which no encoding takes.
    return text.encode("utf-8", "replace").decode() + "\n"


def _change(change: Change, where: Locator) -> dict[str, Any]:
    """A change as change.py describes it, and where it stands: file, and line from 1; '' and 0 for none."""
    stated = asdict(change)
    del stated["page"]  # the file says it
    file, line = where(change) or ("", 0)
    return stated | {"gvk": str(change.gvk or ""), "file": file, "line": line, "fingerprint": change.fingerprint}


json_report = render_json  # TEMP-ALIAS
