"""Report each difference inside a renamed or replaced type as a change of its own, so that the policy sees each.

If the type of `Order.buyer` goes from `User` to `Customer`, which has no `email`, the parts are `type-changed` at
`Order.buyer` and `field-removed` at `Order.buyer.email`.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from apiglot.changes.change import LEVELS, Change, Level
from apiglot.changes.rules import classify


def split_replacement(change: Change) -> list[Change]:
    """Return the change of a type, then the differences inside it. Any other change is returned alone."""
    if not change.differences:
        return [change]
    whole = replace(change, differences=())
    type_change = whole
    if whole.detail:
        # The verdict of the whole is that of its most severe difference. The change of the type needs its own.
        variant = "compatible" if whole.effect == "compatible" else "replaced"
        type_change = classify(replace(whole, variant=variant, detail=""), adjustment="")
    return [replace(part, field=whole.field, replacement=whole) for part in (type_change, *change.differences)]


def join_replacements(changes: Iterable[Change]) -> list[Change]:
    """Return the changes with one for each replaced type, at the highest level of its parts."""
    levels: dict[Change, list[Level]] = {}
    for change in changes:
        levels.setdefault(change.replacement or change, []).append(change.level)
    return [replace(whole, level=min(part_levels, key=LEVELS.index)) for whole, part_levels in levels.items()]
