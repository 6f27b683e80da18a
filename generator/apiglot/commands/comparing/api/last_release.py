"""Find the changes to parts of the API that no release has. In doubt, a part counts as released.

If `Oven.spec.door` was added after v1.0.0, removing it breaks no user, so the `diff.unreleased` setting lowers its
level. Unless `--released` names the release, the tags must prove three things:

1. The last release is recent, and lacks the field.
2. The field was added to the base's branch within `MAX_AGE_DAYS`.
3. No other tag has it, as a backport to an older release would.
"""

import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Literal, NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.reports.advice import quote_tag
from apiglot.changes.reports.content import ReleaseCheck
from apiglot.changes.unreleased import ReleaseComparison, Spelling
from apiglot.commands.comparing.api.release_apis import (
    ReleaseApi,
    get_commit_tree,
    list_sources,
    read_commit,
    read_path,
)
from apiglot.commands.comparing.request import DiffRequest
from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.commands.comparing.sides.loading import Side, Sides
from apiglot.commands.comparing.sides.releases.release_tags import DAY_SECONDS, MAX_AGE_DAYS, find_last_release
from apiglot.commands.comparing.sides.releases.tag_search import Suspect, TagSearch
from apiglot.commands.comparing.sides.trees import CommitTree
from apiglot.config import Diff
from apiglot.errors import ApiglotError, ConfigError
from apiglot.workspace.state import ProjectState

_REMEDY = "Name a release that has the API, or leave out --released."
_MAX_IMPORTED_TAGS = 25


class _Finding(NamedTuple):
    """The changes whose subject one release lacks, each with the names to search other tags for."""

    unreleased: Mapping[Change, Spelling]
    is_same_api: bool


class _NoProofError(Exception):
    """The tags do not show what users have. The message follows "because"."""


class _IncompleteCloneError(_NoProofError):
    """A full clone may have the proof."""


class Judged(NamedTuple):
    """Changes, of which the unreleased ones are marked."""

    changes: list[Change]
    unknown_release: str = ""
    """See `Report.unknown_release`."""
    is_clone_incomplete: bool = False
    release: ReleaseCheck | None = None


def reads_releases(policy: Diff, request: DiffRequest) -> bool:
    """Return whether releases affect the verdict. `diff.unreleased: error` turns that off, unless one is named."""
    return policy.unreleased != "error" or bool(request.released)


def judge_by_release(
    changes: Sequence[Change], sides: Sides, project: ProjectState | None, request: DiffRequest
) -> Judged:
    """Mark the changes to unreleased parts of the API. Releases are read only if a change may break clients.

    Raises:
        ApiglotError: The release that the user named does not exist, or has no readable API.
    """
    tree = get_commit_tree(sides.base)
    name = request.released or ""
    if name:
        _classify_release_name(name, tree)  # This raises for a misspelled name, even if no release is needed.
    if all(change.effect == "compatible" for change in changes):
        return Judged(list(changes))

    if name:
        release = read_named_release(name, sides.base, project, request)
        age_days = None
        if release.commit:
            age_days = max(read_comparison_time(sides) - release.commit.read_date(), 0) // DAY_SECONDS
        check = ReleaseCheck(name=name, age_days=age_days)
        return Judged(_mark(changes, _compare(changes, release, sides).unreleased, name), release=check)
    if tree is None:
        return Judged(list(changes))
    try:
        return _TagProof(tree, sides, project, request).judge(changes)
    except _NoProofError as error:
        return Judged(
            list(changes), unknown_release=str(error), is_clone_incomplete=isinstance(error, _IncompleteCloneError)
        )


def read_named_release(name: str, base: Side, project: ProjectState | None, request: DiffRequest) -> ReleaseApi:
    """Return the API of the release that the user named.

    Raises:
        ApiglotError: The release does not exist, or has no readable API.
    """
    is_path = _classify_release_name(name, get_commit_tree(base)) == "path"
    release = read_path(name, project) if is_path else read_commit(name, base, project, request)
    if release is None:
        raise ConfigError(f"The API cannot be read at this release. {_REMEDY}", where=name)
    return release


class _TagProof:
    """Judges changes by the tags. The last release comes first, because it settles most runs that fail."""

    def __init__(self, tree: CommitTree, sides: Sides, project: ProjectState | None, request: DiffRequest) -> None:
        self._tree = tree
        self._git = tree.revision
        self._sides = sides
        self._project = project
        self._request = request
        self._now = read_comparison_time(sides)
        self._sources = list_sources(sides.base, project)

    def judge(self, changes: Sequence[Change]) -> Judged:
        """Mark the changes to what is recent, and in no tag. Raises _NoProofError if the tags cannot show that."""
        if self._git.is_shallow():
            raise _IncompleteCloneError("this clone is shallow")
        last = find_last_release(self._git, self._sources, self._now)
        if last is None:
            error = _IncompleteCloneError if self._git.may_lack_tags() else _NoProofError
            raise error("no release tag was found")

        description = f"the last release, {quote_tag(last.name)}"
        unreleased, is_same_api = self._compare_commit(changes, f"refs/tags/{last.name}", description)
        if not unreleased:
            return Judged(list(changes))
        if last.doubt:
            raise _NoProofError(last.doubt)
        if not is_same_api:
            raise _NoProofError(f"{description}, describes another API")
        if self._git.may_lack_tags():
            raise _IncompleteCloneError("this clone does not fetch all branches and tags")
        if self._git.is_partial():
            raise _IncompleteCloneError("this is a partial clone, which lacks the files of old tags")

        recent = self._keep_recent(unreleased, last.name)
        holders = self._find_holders({change: unreleased[change] for change in recent}, last.name)
        check = ReleaseCheck(
            name=last.name,
            age_days=last.age_days,
            other_tags=tuple(sorted({holder.tag for holder in holders.values() if not holder.is_elsewhere})),
            suspected_tags=tuple(sorted({holder.tag for holder in holders.values() if holder.is_elsewhere})),
            exceeded_days=MAX_AGE_DAYS if len(recent) < len(unreleased) else 0,
        )
        return Judged(_mark(changes, set(recent) - holders.keys(), last.name), release=check)

    def _keep_recent(self, changes: Iterable[Change], tag: str) -> list[Change]:
        """Drop the changes to parts that the base's branch already had `MAX_AGE_DAYS` ago.

        The last release can be a new patch of an old branch. That it lacks a field does not make the field recent.
        """
        limit = self._now - MAX_AGE_DAYS * DAY_SECONDS
        fork_date = self._git.find_fork_date(tag) or 0
        if fork_date >= limit:  # The release left the branch recently, so the parts that it lacks are recent too.
            return list(changes)
        commit = self._git.find_state_at(limit)
        if not commit:  # The whole branch is younger.
            return list(changes)
        return list(self._compare_commit(changes, commit, f"the commit of {MAX_AGE_DAYS} days ago").unreleased)

    def _find_holders(self, unreleased: Mapping[Change, Spelling], last: str) -> dict[Change, Suspect]:
        """Map each change whose subject another tag has, or cannot be shown to lack, to one such tag."""
        suspects = self._list_suspects(set(unreleased.values()), last)
        holders: dict[Change, Suspect] = {}
        changes_by_tag: dict[str, list[Change]] = {}
        for change, spelling in unreleased.items():
            for suspect in suspects[spelling]:
                # The name is in a document outside the sources, so importing the tag cannot rule it out.
                if suspect.is_elsewhere:
                    holders.setdefault(change, suspect)
                elif suspect.tag != last:
                    changes_by_tag.setdefault(suspect.tag, []).append(change)
        if len(changes_by_tag) > _MAX_IMPORTED_TAGS:
            count = len(changes_by_tag)
            raise _NoProofError(f"{count} tags would have to be imported, and the limit is {_MAX_IMPORTED_TAGS}")

        for tag, suspected in changes_by_tag.items():
            undecided = [change for change in suspected if change not in holders]
            if undecided:
                lacking = self._compare_commit(undecided, f"refs/tags/{tag}", f"the tag {quote_tag(tag)}").unreleased
                holders |= {change: Suspect(tag) for change in undecided if change not in lacking}
        return holders

    def _list_suspects(self, spellings: set[Spelling], last: str) -> dict[Spelling, list[Suspect]]:
        """Return the tags that may have each addition, judging by a text search."""
        if not spellings:
            return {}
        try:
            if self._request.render:  # The command may make a name that no file has.
                tags = self._git.list_tagged_trees().values()
                return {spelling: [Suspect(tag) for tag in tags] for spelling in spellings}
            search = TagSearch(self._git, self._sources, self._list_source_roots(), spellings)
            return {spelling: search.list_suspects(spelling, last) for spelling in spellings}
        except ConfigError:
            raise _IncompleteCloneError("this clone lacks files of some tags") from None

    def _compare_commit(self, changes: Iterable[Change], commit: str, description: str) -> _Finding:
        release = None
        with suppress(ApiglotError):
            release = read_commit(commit, self._sides.base, self._project, self._request)
        if release is None:
            raise _NoProofError(f"the API cannot be read at {description}")
        return _compare(changes, release, self._sides)

    def _list_source_roots(self) -> list[str]:
        inputs = self._sides.base.inputs
        assert inputs
        return [self._tree.describe(inputs.root / inputs.config.source_root)] if inputs.config.source_root else []


def read_comparison_time(sides: Sides) -> int:
    """Return the Unix time of a comparison: that of its later commit, so that the verdict can be repeated, or now."""
    base, revision = map(get_commit_tree, sides)
    if base and revision:
        return max(base.revision.read_date(), revision.revision.read_date())
    return int(time.time())


def _mark(changes: Sequence[Change], unreleased: Iterable[Change], name: str) -> list[Change]:
    marked = set(unreleased)
    return [replace(change, unreleased=name) if change in marked else change for change in changes]


def _compare(changes: Iterable[Change], release: ReleaseApi, sides: Sides) -> _Finding:
    """Find the changes whose subject is in neither the model nor the sources of a release."""
    base, revision = sides.base.imported_api, sides.revision.imported_api
    comparisons = [ReleaseComparison(api, base, revision) for api in release.apis]
    unreleased = comparisons[0].find_unreleased(changes)
    for comparison in comparisons[1:]:
        unreleased = comparison.find_unreleased(unreleased)

    # A CRD that the release's sources lack may have been shipped from another file, such as a chart's template.
    released_kinds = {(page.group, page.kind) for api in release.apis for page in api.resources}
    for group, kind, plural in {(page.group, page.kind, page.plural) for page in base.resources}:
        affected = {change for change in unreleased if _concerns(change, group, kind)}
        if not affected or (group, kind) in released_kinds:
            continue
        crd_name = f"{plural}.{group}"
        if release.commit and release.commit.mentions(crd_name):
            unreleased = {change: spelling for change, spelling in unreleased.items() if change not in affected}
    return _Finding(unreleased, any(comparison.is_same_api() for comparison in comparisons))


def _concerns(change: Change, group: str, kind: str) -> bool:
    if change.gvk:
        return (change.gvk.group, change.gvk.kind) == (group, kind)
    return change.path == group  # The path of a change to a whole group is its name.


def _classify_release_name(name: str, tree: CommitTree | None) -> Literal["path", "revision"]:
    """Return how to read the named release. A revision comes first, because a pull request can add a folder.

    Raises:
        ConfigError: It is neither.
    """
    if tree is None and Path(name).exists():
        return "path"
    try:
        GitRevision(tree.working.top if tree else Path.cwd(), name)
    except ConfigError:
        if Path(name).exists():
            return "path"
        raise
    return "revision"
