"""Summarize the content of a closed fold in its title, so that a reviewer learns what changed without a click.

    7 warnings: pattern changed, enum value added (6); in Kiln. 1 may break clients

A title is HTML, in which GitHub renders no Markdown.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from apiglot.changes.change import Change
from apiglot.changes.reports.content import ReportEntry, format_heading
from apiglot.output import format_list, html_code, truncate_middle

_NAMED = 3
_LONGEST_NAME = 40
_SUBJECTS = {
    "bound": "limit",
    "definition": "type",
    "gvk": "type's kind",
    "nullable": "nullability",
    "one-of": "one-of rule",
    "one-of-member": "one-of member",
    "read-only": "read-only flag",
    "sunset": "sunset date",
    "validation": "validation rule",
}
"""The subjects of rule ids that are not clear as plain words."""


def format_names(names: Iterable[str]) -> str:
    """Return the first few distinct names as code, and count the others."""
    return format_list([html_code(truncate_middle(name, _LONGEST_NAME)) for name in dict.fromkeys(names)], _NAMED)


def summarize_entries(title: str, entries: Sequence[ReportEntry]) -> str:
    """Return a title with the places and the commonest changes of its entries. Risky changes come first."""
    summary = f"{title}: {name_changes(entries)}; in {format_names(_rank_places(entries))}"
    if risky := sum(map(_may_break, entries)):
        summary += f". <b>{risky} may break clients</b>"
    return summary


def name_changes(entries: Sequence[ReportEntry]) -> str:
    """Return a text such as `pattern changed, enum value added (6)`. The numbers count entries."""
    counts = Counter(map(_name_change, entries))
    risky = {_name_change(entry) for entry in entries if _may_break(entry)}
    names = sorted(counts, key=lambda name: (name not in risky, -counts[name], name))
    summary = ", ".join(f"{name} ({counts[name]})" if counts[name] > 1 else name for name in names[:_NAMED])
    others = sum(counts[name] for name in names[_NAMED:])
    return f"{summary} and {others} more" if others else summary


def _may_break(entry: ReportEntry) -> bool:
    return any(change.effect != "compatible" for change in entry.changes)


def _name_change(entry: ReportEntry) -> str:
    """Spell out the id of an entry's rule, which is a subject and a verb: `bound-loosened` is "limit loosened"."""
    if entry.is_embedded_type:
        return "embedded Kubernetes type changed"
    if entry.change.rule == "unclassified":
        return "unclassified change"
    subject, _, verb = entry.change.rule.rpartition("-")
    return f"{_SUBJECTS.get(subject, subject.replace('-', ' '))} {verb}"


def _rank_places(entries: Sequence[ReportEntry]) -> list[str]:
    """Return the places of risky changes first, and then those with the most changes."""
    shares: defaultdict[str, float] = defaultdict(float)
    risky: set[str] = set()
    for entry in entries:
        places = {place for change in entry.changes for place in _name_places(change)}
        # One parameter can belong to hundreds of operations, which must not hide the places of the other changes.
        for place in places:
            shares[place] += 1 / len(places)
        if _may_break(entry):
            risky |= places
    return sorted(shares, key=lambda place: (place not in risky, -shares[place], place))


def _name_places(change: Change) -> Sequence[str]:
    if change.gvk:
        return [change.gvk.kind]
    if change.operations and not change.page:
        return change.operations
    return [format_heading(change)]
