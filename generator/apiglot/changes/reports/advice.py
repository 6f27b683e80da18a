"""The way out of a failed run, and out of a gate that blocks little, in the words of the place where the gate runs.

Like the explanation of a notice, advice is Apiglot's own text with `code` in backticks.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from apiglot.changes.change import Change
from apiglot.changes.reports.content import Caller, Report, format_location, list_failing_levels
from apiglot.changes.shared_changes import split_by_operation
from apiglot.changes.verdicts.acknowledgements import fingerprint_subtree, format_entry
from apiglot.output import format_count, sanitize_value

_NEW_FILE: dict[Caller, str] = {
    "command": "add this to a file that you pass with --ack",
    "action": "save this as `acknowledgements.yml`, and add `ack: acknowledgements.yml` under `with` in the workflow",
    "generated-workflow": (
        "save this as `acknowledgements.yml`, and set `APIGLOT_ACK: acknowledgements.yml` in the workflow"
    ),
}
_STABLE: dict[Caller, str] = {
    "command": "pass `--stability stable`",
    "action": "add `stability: stable` under `with` in the workflow",
    "generated-workflow": "set `diff: {stability: stable}` in apiglot.yml",
}
_NAME_RELEASE: dict[Caller, str] = {
    "command": "Run `git fetch --tags` in a full clone, or name the release with `--released`.",
    "action": "Check out with `fetch-depth: 0`, or add `released: TAG` under `with` in the workflow.",
    "generated-workflow": "Tag your releases, or add `--released TAG` to the workflow's `diff` command.",
}
_MAX_OPERATION_ENTRIES = 10
_MIN_SUBTREE_CHANGES = 5
_MIN_SUBTREE_DEPTH = 3
"""`Oven.spec.gateway`. A shorter path says too little about what is accepted."""


def list_advice(report: Report) -> list[str]:
    """Return the sentences that say why the gate is as lenient or as strict as it is, and how to change that."""
    advice = []
    if report.lacks_stable_version:
        advice.append(advise_on_stability(report))
    failing = list_failing_levels(report.fail_on)
    if report.unknown_release and any(each.level in failing and each.effect != "compatible" for each in report.changes):
        advice.append(
            f"Every field counts as released, because {report.unknown_release}. {_NAME_RELEASE[report.caller]}"
        )
    return advice


def advise_on_stability(report: Report) -> str:
    """Return the advice for an API that has only alpha and beta versions."""
    problem = "This API has no stable version, so the gate blocks almost nothing."
    return f"{problem} To protect alpha and beta versions, {_STABLE[report.caller]}."


def advise_on_acknowledgements(report: Report) -> str:
    """Return where the lines of `format_acknowledgements` go, as a clause without a full stop."""
    if not report.ack_file:
        return _NEW_FILE[report.caller]
    file = sanitize_value(report.ack_file).replace("`", "'")
    return f"add this to `{file}`" if _has_entries(report) else f"replace the content of `{file}` with this"


def format_acknowledgements(report: Report) -> list[str]:
    """Return the YAML lines that acknowledge every failing change.

    An embedded type gets one entry, and so does a subtree with many changes. If the run already read an
    acknowledgement file with entries, the lines continue its list.
    """
    failing = list_failing_levels(report.fail_on)
    changes = [change for change in report.changes if change.level in failing]
    subjects = {change.group: f"Kubernetes changed {change.embedded}" for change in changes if change.embedded}
    lines: list[str] = []
    for subtree, members in _group_by_subtree([change for change in changes if not change.embedded]):
        if subtree:
            fingerprint = fingerprint_subtree(subtree, report.all_changes)
            lines += format_entry(fingerprint, f"{format_count(len(members), 'change')} in {subtree}", subtree)
        else:
            subjects |= dict(_name_changes(members))
    for problem in report.pages.open_problems if report.pages else ():
        if problem.level in failing:
            subjects[problem.fingerprint] = f"{problem.rule} {problem.path}"

    for fingerprint, subject in subjects.items():
        lines += format_entry(fingerprint, subject)
    return ["acknowledgements:", *lines] if lines and not _has_entries(report) else lines


def _name_changes(changes: Sequence[Change]) -> Iterator[tuple[str, str]]:
    """Yield the fingerprint and the name of each change. Each of a few operations gets an entry of its own."""
    for change in changes:
        for part in split_by_operation(change) if len(change.operations) <= _MAX_OPERATION_ENTRIES else [change]:
            yield part.fingerprint, f"{part.rule} {format_location(part)}"


def _has_entries(report: Report) -> bool:
    problems = report.pages.problems if report.pages else ()
    return bool(report.ack_count or report.acknowledged or report.unused or any(each.reason for each in problems))


def _group_by_subtree(changes: Sequence[Change]) -> Iterator[tuple[str, list[Change]]]:
    """Yield each subtree that has many changes with those changes, and the others with an empty name."""
    groups: defaultdict[tuple[str, ...], list[Change]] = defaultdict(list)
    for change in changes:
        steps = _split_label(change)
        is_deep = change.gvk and len(steps) > _MIN_SUBTREE_DEPTH
        groups[steps[:_MIN_SUBTREE_DEPTH] if is_deep else ()].append(change)
    for start, members in groups.items():
        common = []
        for steps in zip(*map(_split_label, members), strict=False):
            if len(set(steps)) > 1:
                break
            common.append(steps[0])
        yield ".".join(common) if start and len(members) >= _MIN_SUBTREE_CHANGES else "", members


def _split_label(change: Change) -> tuple[str, ...]:
    """Return the fields on the way to a change, without the keyword or the `[]` that may follow them."""
    return tuple(re.sub(r"(\[\])*( .*)?\Z", "", change.label).split("."))
