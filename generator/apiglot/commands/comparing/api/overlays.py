"""Tell the changes that overlays make from those of the sources, by comparing the sides with and without overlays.

If a patch removes `Lamp.spec.watts`, only the pages lose the field, and the change is the overlay's. If the CRD drops
the field and a patch restores it, only the sources lose it, and that break keeps its level.
"""

from collections.abc import Container, Iterable, Iterator

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.diff import find_changes
from apiglot.changes.rules import TEXT_RULES
from apiglot.changes.shared_changes import select_operations, split_by_operation
from apiglot.commands.comparing.sides.loading import Side

_Outcome = tuple[str, str, str]
"""The rule, the path and the new value of a change, or the old value if there is no new one."""
_WHOLE_PARTS = ("field-", "parameter-", "body-", "enum-added", "enum-removed")
"""The value of such a change is a type or a list. With another one, it is still the same part that comes or goes."""


def add_overlay_changes(in_sources: list[Change], base: Side, revision: Side) -> list[Change]:
    """Add the texts and API changes that overlays make, and mark the changed source texts that an overlay replaces."""
    on_pages = list(find_changes(base.api, revision.api, search=False))
    published = {change.fingerprint: change for change in on_pages if change.rule in TEXT_RULES}
    changes = list(published.values())
    for change in in_sources:
        if change.fingerprint in published:
            continue
        if change.rule in TEXT_RULES:
            changes.append(replace(change, adjustment="under-overlay"))
        else:
            changes.append(change)
    if _are_overlays_edited(base, revision):
        changes += _select_overlay_edits(_omit_texts(on_pages), _omit_texts(in_sources), revision)
    return changes


def _omit_texts(changes: Iterable[Change]) -> list[Change]:
    return [change for change in changes if change.rule not in TEXT_RULES]


def _are_overlays_edited(base: Side, revision: Side) -> bool:
    """Return whether a person changed or confirmed an overlay. An import only adds `based_on`, and sets `format`."""
    if not (base.texts and revision.texts):  # A source cannot have overlays, so it has not lost or gained any.
        return False
    sides = (base, revision)
    old, new = ([replace(overlay.file, based_on={}, format=1) for overlay in side.overlays] for side in sides)
    if old != new:
        return True
    pairs = zip(base.overlays, revision.overlays, strict=True)
    return any(before.file.based_on.keys() - after.file.based_on.keys() for before, after in pairs)


def _select_overlay_edits(on_pages: list[Change], in_sources: list[Change], revision: Side) -> list[Change]:
    """Return the changes of the pages that the sources do not explain, marked as an overlay's."""
    stated = collect_outcomes(in_sources)
    edited = collect_outcomes(on_pages) - stated
    changed_paths = {path for _, path, _ in stated}
    if contested := {(rule, path, value) for rule, path, value in edited if path in changed_paths}:
        # Pages follow a source that changes a patched key. So here an overlay counts only if it gives the new value.
        patched = collect_outcomes(find_changes(revision.imported_api, revision.api, search=False))
        patched_values = {(path, value) for _, path, value in patched}
        edited -= {(rule, path, value) for rule, path, value in contested if (path, value) not in patched_values}
    edits = list(select_changes(on_pages, edited))
    # A patched-in field goes with an object that the source removes.
    causes = {"", *(change.fingerprint for change in edits)}
    return [replace(change, by_overlay=True) for change in edits if change.cause in causes]


def collect_outcomes(changes: Iterable[Change]) -> set[_Outcome]:
    """Return the keys by which `select_changes` finds some changes in another comparison of the same sides."""
    outcomes: set[_Outcome] = set()
    for change in changes:
        outcomes.update(map(_identify_outcome, split_by_operation(change)))
        # The other comparison lacks a withheld rule, and so cannot pair the public one with it.
        if change.rule == "validation-changed":
            outcomes.add(("validation-removed", change.path, change.base))
    return outcomes


def select_changes(changes: Iterable[Change], outcomes: Container[_Outcome]) -> Iterator[Change]:
    """Yield the changes that have one of the outcomes. A shared change keeps only the operations that have one."""
    for change in changes:
        if parts := [part for part in split_by_operation(change) if _identify_outcome(part) in outcomes]:
            yield select_operations(change, [request for part in parts for request in part.operations])


def _identify_outcome(change: Change) -> _Outcome:
    value = "" if change.rule.startswith(_WHOLE_PARTS) else change.revision or change.base
    return change.rule.replace("validation-changed", "validation-added"), change.path, value
