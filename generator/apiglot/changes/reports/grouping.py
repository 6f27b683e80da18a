"""Find the changes that a report shows as one entry. Each keeps its own level and fingerprint.

A field that two versions of a kind lose is one entry, and so is a description that was edited alike in ten types.
"""

from collections import defaultdict
from collections.abc import Sequence

from apiglot.changes.change import EFFECTS, LEVELS, Change
from apiglot.changes.wording import format_placeholders
from apiglot.model.types import version_priority

ENUM_GROWTH = "enum-value-added"
_ABOUT_VERSIONS = ("gvk-", "version-", "unserved-version-", "storage-version-")


def identify_place(change: Change) -> object:
    """Return a key that is equal for all changes to one value, such as the new values of one enum."""
    return change.path, change.gvk, change.operations


def identify_place_in_kind(change: Change) -> object:
    """Return a key that is equal for one place in all versions of a kind. Other places have a key each."""
    if not change.gvk or change.operations:
        return identify_place(change)
    return change.gvk.group, change.gvk.kind, change.label


def group_equal_changes(changes: Sequence[Change]) -> list[list[Change]]:
    """Return the changes of each entry. The first is the most severe, and in the newest version of its kind."""
    new_values: defaultdict[object, set[str]] = defaultdict(set)
    for change in changes:
        if change.rule == ENUM_GROWTH:
            new_values[identify_place(change)].add(change.revision)

    # A level depends on the version, so the versions are joined first, and count with the highest of their levels.
    in_versions: defaultdict[tuple[tuple[object, ...], object], list[Change]] = defaultdict(list)
    for number, change in enumerate(changes):
        difference = _identify_difference(change, frozenset(new_values[identify_place(change)]))
        is_in_kind = change.gvk and not change.operations and not change.rule.startswith(_ABOUT_VERSIONS)
        in_versions[difference, identify_place_in_kind(change) if is_in_kind else number].append(change)

    groups: defaultdict[object, list[Change]] = defaultdict(list)
    for (difference, place), versions in in_versions.items():
        versions.sort(key=_rank_version)
        first = versions[0]
        groups[difference, first.level, None if _is_same_elsewhere(first) else place] += versions
    return list(groups.values())


def _rank_version(change: Change) -> tuple[int, list[int]]:
    priority = version_priority(change.gvk.version)[:3] if change.gvk else ()
    return LEVELS.index(change.level), [-number for number in priority]


def _is_same_elsewhere(change: Change) -> bool:
    """Return whether the operands identify a change. Two fields that became required have nothing else in common."""
    has_operands = change.base or change.revision
    return change.rule == ENUM_GROWTH or bool(
        change.type and has_operands and not change.rule.startswith(_ABOUT_VERSIONS)
    )


def _identify_difference(change: Change, new_values: frozenset[str]) -> tuple[object, ...]:
    """Return what the changes of one entry have in common, apart from their level."""
    if change.rule == ENUM_GROWTH:
        # All new values of an enum count as one. In a REST API, the names of the fields do not matter.
        is_rest = bool(change.direction)
        return change.rule, change.adjustment, change.by_overlay, "" if is_rest else change.field, new_values

    # Equal descriptions are grouped everywhere, equal constraints only for fields of the same name.
    field: object = "" if change.rule == "description-changed" else change.field
    operands = change.base, change.revision
    if change.inner_field:  # Inside a replaced type, the inner field counts, and not the field that has the type.
        owner, name = change.inner_field
        field = (owner.rpartition(".")[2] if change.gvk else owner, name)
    if change.gvk:  # The full name of a type contains its version.
        shown = format_placeholders(change)
        operands = shown["base"], shown["revision"]
    verdict = (change.rule, change.variant, change.adjustment, change.effect, change.detail, change.wording.reason)
    announcement = (change.unreleased, change.deprecated, change.deprecated_since, change.sunset, change.unstable)
    return (*verdict, *announcement, change.by_overlay, field, *operands)


def find_aspects(changes: Sequence[Change]) -> dict[Change, Change]:
    """Map each change that only repeats another, which is at least as severe, to that one.

    A new alternative of a union is a `type-changed` and, with a discriminator, also a `discriminator-value-added`.
    """
    values = [change for change in changes if change.wording.follows_alternative]
    if not values:
        return {}
    unions = {_identify_value(change): change for change in changes if change.rule == "type-changed"}
    aspects = {}
    for value in values:
        union = unions.get(_identify_value(value))
        if union and _is_as_severe(union, value):
            aspects[value] = union
    for value in values:
        union = unions.get(_identify_value(value))
        if union and union not in aspects.values() and _is_as_severe(value, union):
            aspects.setdefault(union, value)
    return aspects


def _identify_value(change: Change) -> object:
    """The type of a list is that of the list, and its discriminator is that of the items."""
    return change.path.rstrip("[]"), change.gvk, change.operations, change.by_overlay


def _is_as_severe(change: Change, other: Change) -> bool:
    has_level = LEVELS.index(change.level) <= LEVELS.index(other.level)
    return has_level and EFFECTS.index(change.effect) <= EFFECTS.index(other.effect)
