"""The form in which releases up to 0.9 reported a field that moved between a union and its alternatives.

When `Pet` was split into `Cat` and `Dog`, they reported `Pet.name` as removed. Stored acknowledgements can have that
fingerprint, alone or as part of a subtree's.
"""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from apiglot.changes.change import Change, is_at_or_below


def find_former_changes(changes: Sequence[Change]) -> dict[Change, Change]:
    """Map each change at or below a moved field to the removal or addition of the field, which stood for them all."""
    former_changes: dict[Change, Change] = {}
    for move in changes:
        if move.rule != "field-moved":
            continue
        former = replace(move, rule="field-removed" if move.base else "field-added")
        former_changes |= {change: former for change in changes if is_at_or_below(change.path, move.path)}
    return former_changes
