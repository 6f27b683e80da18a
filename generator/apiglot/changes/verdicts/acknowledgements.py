"""Read acknowledgement files, which list the changes that a project accepts, and match them against changes."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence

from apiglot.changes.change import Change, fingerprint_changes, is_at_or_below
from apiglot.changes.pages import PAGE_RULES
from apiglot.changes.rules import RULE_IDS, TEXT_RULES
from apiglot.errors import ConfigError
from apiglot.model.suggestions import suggest_name
from apiglot.model.yaml_records import locate_error, parse_record
from apiglot.output import sanitize_value, truncate_middle
from apiglot.record import Record

_FINGERPRINT = re.compile(r"[0-9a-f]{12}\Z")


class Ack(Record, frozen=True, kw_only=True):
    """Accepts a change, an embedded type or a subtree by fingerprint, or all changes with a given rule and path."""

    fingerprint: str = ""
    rule: str = ""
    path: str = ""
    subtree: str = ""
    """A path or label. The fingerprint is then that of all changes at and below it."""
    reason: str

    @property
    def subject(self) -> str:
        """The fingerprint, or else the subtree, or else the rule and path."""
        return self.fingerprint or self.subtree or f"{self.rule} {self.path}"

    def covers(self, change: Change) -> bool:
        """Return whether this entry accepts a change. One for a subtree depends on the other changes too."""
        return self.subject in _list_subjects(change)


def _list_subjects(change: Change) -> set[str]:
    return {change.fingerprint, change.group or change.fingerprint, f"{change.rule} {change.path}"}


def list_subtree(subtree: str, changes: Iterable[Change]) -> list[Change]:
    """Return the changes at and below a path or label, without texts and implied changes."""
    members = []
    for change in changes:
        is_inside = is_at_or_below(change.path, subtree) or is_at_or_below(change.label, subtree)
        if is_inside and not change.cause and change.rule not in TEXT_RULES:
            members.append(change)
    return members


def fingerprint_subtree(subtree: str, changes: Iterable[Change]) -> str:
    """Return the fingerprint that an entry needs to accept the changes of a subtree."""
    return fingerprint_changes(list_subtree(subtree, changes))


class AckFile(Record, frozen=True, kw_only=True):
    """An acknowledgement file."""

    acknowledgements: tuple[Ack, ...] | None
    """None once the last entry has been deleted."""


class Acknowledged(Record, frozen=True, kw_only=True):
    """An accepted change and the reason given for it."""

    change: Change
    reason: str


class AckResult(Record, frozen=True, kw_only=True):
    """Changes, split by whether they are acknowledged."""

    remaining: tuple[Change, ...] = ()
    acknowledged: tuple[Acknowledged, ...] = ()
    unused: tuple[Ack, ...] = ()
    """Entries that match no change, in file order."""


def apply_acknowledgements(changes: Iterable[Change], acks: tuple[Ack, ...]) -> AckResult:
    """Separate the acknowledged changes from the rest, and collect the entries that match nothing."""
    remaining: list[Change] = []
    acknowledged: list[Acknowledged] = []
    used: set[Ack] = set()
    positions = {ack.subject: position for position, ack in enumerate(acks) if not ack.subtree}
    changes = tuple(changes)
    subtrees = _match_subtrees(changes, acks)
    for change in changes:
        subjects = positions.keys() & _list_subjects(change)
        covering = [acks[position] for position in sorted(positions[each] for each in subjects)]
        covering += subtrees.get(change.fingerprint, ())
        if covering:
            used.update(covering)
            acknowledged.append(Acknowledged(change=change, reason=covering[0].reason))
        else:
            remaining.append(change)
    unused = tuple(ack for ack in acks if ack not in used)
    return AckResult(remaining=tuple(remaining), acknowledged=tuple(acknowledged), unused=unused)


def _match_subtrees(changes: Sequence[Change], acks: Iterable[Ack]) -> dict[str, list[Ack]]:
    """Return the entries for subtrees that accept each change, by its fingerprint."""
    covering: dict[str, list[Ack]] = {}
    for ack in acks:
        members = list_subtree(ack.subtree, changes) if ack.subtree else []
        if members and ack.fingerprint == fingerprint_changes(members):
            for change in members:
                covering.setdefault(change.fingerprint, []).append(ack)
    return covering


def format_entry(fingerprint: str, subject: str, subtree: str = "") -> tuple[str, ...]:
    """Return the YAML lines of an entry, with a provisional reason that says what it accepts."""
    reason = json.dumps(f"Intended: {truncate_middle(sanitize_value(subject))}", ensure_ascii=False)
    scope = [f"    subtree: {json.dumps(subtree)}"] if subtree else []
    return f'  - fingerprint: "{fingerprint}"', *scope, f"    reason: {reason}"


def parse_acks(text: str, *, where: str) -> tuple[Ack, ...]:
    """Parse an acknowledgement file, which may be empty.

    Raises:
        ConfigError: An entry is incomplete, duplicated, or has an unknown key or rule.
    """
    if all(line.strip() in ("", "---") or line.lstrip().startswith("#") for line in text.splitlines()):
        return ()
    acks = parse_record(text, AckFile, where=where, error=ConfigError).acknowledgements or ()
    seen: set[str] = set()
    for number, ack in enumerate(acks):
        if problem := _find_problem(ack, seen):
            raise locate_error(problem, text, f"/acknowledgements/{number}", where=where, error=ConfigError)
        seen.add(ack.subject)
    return acks


def _find_problem(ack: Ack, seen: set[str]) -> str:
    if not ack.reason.strip():
        return "the reason is empty; say why the change is accepted"
    if bool(ack.fingerprint or ack.subtree) == bool(ack.rule or ack.path) or bool(ack.rule) != bool(ack.path):
        return "an entry needs either a fingerprint, or a rule and a path"
    if ack.fingerprint and not _FINGERPRINT.match(ack.fingerprint):
        return f"{ack.fingerprint!r} is not a fingerprint; copy the 12 lowercase hex digits from the report"
    if ack.rule and ack.rule not in (known := (*RULE_IDS, *PAGE_RULES)):
        return f"unknown rule {ack.rule!r}{suggest_name(ack.rule, known)}"
    if ack.subject in seen:
        return "the change is acknowledged twice; keep one entry"
    return ""
