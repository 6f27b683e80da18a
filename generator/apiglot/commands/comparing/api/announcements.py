"""Count a deprecation or an unstable tag only once users have it, so that two pull requests cannot excuse a break.

Suppose that one pull request deprecates `GET /pets`, and the next removes it. The `diff.deprecated` setting lowers the
level of that removal only if the last release has the deprecation too. A removal is "due" if its subject is deprecated
and has no sunset date in the future.
"""

from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.diff import find_changes
from apiglot.changes.reports.advice import quote_tag
from apiglot.changes.shared_changes import identify_parts
from apiglot.changes.unreleased import ReleaseComparison
from apiglot.changes.verdicts.lifecycle import mark_due_removals, mark_unstable_changes
from apiglot.commands.comparing.api.last_release import read_comparison_time, read_named_release, reads_releases
from apiglot.commands.comparing.api.release_apis import get_commit_tree, list_sources, read_commit
from apiglot.commands.comparing.request import DiffRequest
from apiglot.commands.comparing.sides.loading import Sides
from apiglot.commands.comparing.sides.releases.release_tags import find_last_release
from apiglot.config import Diff
from apiglot.errors import ApiglotError
from apiglot.model.api import Api
from apiglot.workspace.state import ProjectState


class Announced(NamedTuple):
    """Changes, of which the due removals and those to unstable operations are marked."""

    changes: list[Change]
    doubt: str = ""
    """See `Report.unannounced`."""


class _Release(NamedTuple):
    apis: Sequence[Api]
    doubt: str
    """What to say if it does not confirm an announcement."""

    @property
    def is_readable(self) -> bool:
        return bool(self.apis)


def mark_announced_changes(
    changes: Sequence[Change],
    sides: Sides,
    project: ProjectState | None,
    request: DiffRequest,
    policy: Diff,
) -> Announced:
    """Mark the changes that both the base and the last release announce. Without releases, the base decides.

    Raises:
        ApiglotError: The release that the user named does not exist, or has no readable API.
    """
    base, revision = sides.base.imported_api, sides.revision.imported_api
    now = datetime.now(UTC)
    lowers_due_removals = policy.deprecated != "error"  # The setting caps their level, and `error` is the highest.

    def mark(released: Sequence[Api]) -> list[Change]:
        marked = mark_unstable_changes(changes, base, revision, policy.unstable_tags, released)
        if not lowers_due_removals:
            return marked
        marked = mark_due_removals(marked, base, now)
        for api in released:
            marked = _confirm_removals(marked, api, base, revision, now)
        return marked

    # Reading a release takes an import, so first see whether the base excuses any break at all.
    by_base = mark(released=())
    breaks = [change for change in by_base if change.effect != "compatible"]
    excuses_a_break = any(change.is_due or change.unstable for change in breaks)
    if not excuses_a_break or not reads_releases(policy, request):
        return Announced(by_base)

    release = _read_release(sides, project, request)
    if release is None:  # The API was never released.
        return Announced(by_base)
    # An unreadable release confirms nothing, so the changes stay unmarked.
    confirmed = mark(release.apis) if release.is_readable else list(changes)
    return Announced(confirmed, "" if confirmed == by_base else release.doubt)


def _confirm_removals(changes: list[Change], release: Api, base: Api, revision: Api, now: datetime) -> list[Change]:
    """Return the changes. A removal stays due if it is due in the release too, or if its subject is newer."""
    if not any(change.is_due for change in changes):
        return changes
    due_in_release: set[tuple[str, str]] = set()
    for change in mark_due_removals(list(find_changes(release, revision, search=False)), release, now):
        if change.is_due:
            due_in_release |= identify_parts(change)

    newer = ReleaseComparison(release, base, revision).find_unreleased(change for change in changes if change.is_due)
    confirmed = []
    for change in changes:
        is_due = change.is_due and (identify_parts(change) <= due_in_release or change in newer)
        confirmed.append(replace(change, is_due=is_due))
    return confirmed


def _read_release(sides: Sides, project: ProjectState | None, request: DiffRequest) -> _Release | None:
    """Return the last release, whatever its age, or None if the API is known to have none."""
    if request.released:
        apis = read_named_release(request.released, sides.base, project, request).apis
        return _Release(apis, f"{quote_tag(request.released)} lacks it")
    tree = get_commit_tree(sides.base)
    if tree is None:
        return None

    git = tree.revision
    last = find_last_release(git, list_sources(sides.base, project), read_comparison_time(sides))
    if last is None:
        is_incomplete = git.is_shallow() or git.may_lack_tags()
        return _Release((), "this clone may lack the last release") if is_incomplete else None
    with suppress(ApiglotError):
        if release := read_commit(f"refs/tags/{last.name}", sides.base, project, request):
            return _Release(release.apis, f"the last release, {quote_tag(last.name)}, lacks it")
    return _Release((), f"the API cannot be read at the last release, {quote_tag(last.name)}")
