"""Mark the changes that an API announced: removals after a deprecation, and changes to unstable operations.

The revision never counts, so a pull request cannot announce its own change.
"""

from collections.abc import Collection, Iterator, Sequence
from datetime import UTC, datetime

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.models import Index
from apiglot.changes.rest.operation_urls import match_operations
from apiglot.changes.rest.unread_parts import may_lack_sunset
from apiglot.changes.shared_changes import select_operations
from apiglot.model.api import Api, Release, ReleaseChange
from apiglot.model.views.idioms import resolve_idioms


def mark_due_removals(changes: Sequence[Change], base: Api, now: datetime) -> list[Change]:
    """Return the changes, with `is_due` set on removals of deprecated parts whose sunset date, if any, is reached.

    A part is not marked if it was imported by a release that skipped sunset dates.
    """
    due = [change for change in changes if _is_due(change, now)]
    if not due:
        return list(changes)
    index = Index(base)
    due_ids = {id(change) for change in due if not may_lack_sunset(change, index)}
    return [replace(change, is_due=True) if id(change) in due_ids else change for change in changes]


def _is_due(change: Change, now: datetime) -> bool:
    """Return whether a part may be removed. A sunset date is in UTC, and one that is not ISO is never reached."""
    if not change.deprecated:
        return False
    if not change.sunset:
        return True
    try:
        sunset = datetime.fromisoformat(change.sunset)
    except ValueError:
        return False
    return sunset.replace(tzinfo=sunset.tzinfo or UTC) <= now


def date_deprecations(changes: Sequence[Change], releases: Sequence[Release]) -> list[Change]:
    """Return the changes, with `deprecated_since` set to the recorded release that deprecated each removed part."""
    since: dict[tuple[str, ...], str] = {}
    for release in reversed(releases):
        for recorded in release.changes:
            if recorded.rule == "deprecation-added":
                since[_identify_subject(recorded)] = release.name
            elif recorded.rule == "deprecation-removed":
                since.pop(_identify_subject(recorded), None)

    dated = []
    for change in changes:
        # A record does not say which operations shared a change.
        is_datable = change.deprecated and len(change.operations) <= 1 and not change.replacement
        name = since.get(_identify_subject(change), "") if is_datable else ""
        dated.append(replace(change, deprecated_since=name))
    return dated


def _identify_subject(change: Change | ReleaseChange) -> tuple[str, ...]:
    return (change.type, change.field) if change.type else (change.label,)


def mark_unstable_changes(
    changes: Sequence[Change], base: Api, revision: Api, tags: Collection[str], released: Sequence[Api] = ()
) -> list[Change]:
    """Return the changes, with `unstable` set on those that affect only operations with one of the tags.

    An operation that one of the `released` models has without such a tag is stable.
    """
    if not (tags and changes):
        return list(changes)
    old, new = Index(resolve_idioms(base)), Index(revision)
    unstable = _list_tagged(old, tags)
    for release in map(Index, released):
        tagged = _list_tagged(release, tags)
        for released_request, base_request in match_operations(release, old).items():
            if released_request not in tagged:
                unstable.discard(base_request)
    # A change names an operation by its request in the revision, unless the operation was removed.
    unstable_in_revision = {after for before, after in match_operations(old, new).items() if before in unstable}
    # A type is unstable only if no stable operation uses it.
    unstable_types = old.find_used_types(unstable) - old.find_used_types(old.operations.keys() - unstable)

    marked: list[Change] = []
    for change in changes:
        if change.operations:
            requests = unstable if change.rule == "operation-removed" else unstable_in_revision
            marked += _split_off_unstable(change, requests)
        elif change.type in unstable_types and not change.used_by:  # A type that a kind uses has that kind's stability.
            marked.append(replace(change, unstable=True))
        else:
            marked.append(change)
    return marked


def _list_tagged(index: Index, tags: Collection[str]) -> set[str]:
    return {request for request, (operation, _) in index.operations.items() if set(operation.tags) & set(tags)}


def _split_off_unstable(change: Change, unstable: set[str]) -> Iterator[Change]:
    if stable := set(change.operations) - unstable:
        yield select_operations(change, stable)
    if others := unstable.intersection(change.operations):
        yield replace(select_operations(change, others), unstable=True)
