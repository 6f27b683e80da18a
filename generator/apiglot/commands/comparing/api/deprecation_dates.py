"""Find the release that deprecated something which is now removed, by bisecting the release tags.

If v1.0 has a field, v1.1 and v1.2 deprecate it, and the revision removes it, `deprecated_since` is `v1.1`.
"""

from bisect import bisect_left
from collections.abc import Sequence
from contextlib import suppress

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.diff import find_changes
from apiglot.changes.shared_changes import identify_parts
from apiglot.commands.comparing.api.release_apis import get_commit_tree, list_sources, read_commit
from apiglot.commands.comparing.request import DiffRequest
from apiglot.commands.comparing.sides.loading import Sides
from apiglot.commands.comparing.sides.releases.release_tags import list_final_releases
from apiglot.errors import ApiglotError
from apiglot.workspace.state import ProjectState

_MAX_IMPORTS = 16
"""The date changes no verdict, so it is not worth a long wait."""

_Removal = tuple[str, str]
"""The rule and the path of a change."""


class _TooManyImportsError(Exception):
    pass


def date_deprecations_by_tags(
    changes: Sequence[Change], sides: Sides, project: ProjectState | None, request: DiffRequest
) -> list[Change]:
    """Return the changes, with any missing `deprecated_since` set to the first tag that has the deprecation.

    Tags are not read with `--render` or `--released`, or in a clone that may lack some of the history.
    """
    tree = get_commit_tree(sides.base)
    undated = [change for change in changes if change.deprecated and not change.deprecated_since]
    if not undated or not tree:
        return list(changes)
    if request.render or request.released:
        return list(changes)
    git = tree.revision
    if git.is_shallow() or git.is_partial() or git.may_lack_tags():
        return list(changes)

    history = _History(list_final_releases(git, list_sources(sides.base, project)), sides, project, request)
    dates = {}
    for change in undated:
        with suppress(_TooManyImportsError):
            dates[change] = history.find_deprecation(change)
    return [replace(change, deprecated_since=dates[change]) if change in dates else change for change in changes]


class _History:
    def __init__(self, tags: Sequence[str], sides: Sides, project: ProjectState | None, request: DiffRequest) -> None:
        self._tags = tags
        self._sides = sides
        self._project = project
        self._request = request
        self._announced: dict[str, set[_Removal] | None] = {}

    def find_deprecation(self, change: Change) -> str:
        """Return the tag since which the subject of a removal is deprecated, or "" if the tags do not show it."""
        removals = identify_parts(change)

        def is_deprecated(tag: str) -> bool:
            announced = self._list_announced(tag)
            return announced is not None and removals <= announced

        if not (self._tags and is_deprecated(self._tags[-1])):
            return ""
        # `is_deprecated` is taken to be False for the older tags, and True from the wanted one on.
        first = bisect_left(self._tags, True, hi=len(self._tags) - 1, key=is_deprecated)
        # If the tag before it is unreadable, the deprecation may be older.
        is_known = first == 0 or self._list_announced(self._tags[first - 1]) is not None
        return self._tags[first] if is_known else ""

    def _list_announced(self, tag: str) -> set[_Removal] | None:
        """Return the revision's removals of what a tag deprecates, or None if the API cannot be read there."""
        if tag in self._announced:
            return self._announced[tag]
        if len(self._announced) >= _MAX_IMPORTS:
            raise _TooManyImportsError

        base, revision = self._sides
        release = None
        with suppress(ApiglotError):
            release = read_commit(f"refs/tags/{tag}", base, self._project, self._request)
        announced: set[_Removal] | None = None
        if release:
            announced = set()
            for change in find_changes(release.apis[-1], revision.imported_api, search=False):
                if change.deprecated:
                    announced |= identify_parts(change)
        self._announced[tag] = announced
        return announced
