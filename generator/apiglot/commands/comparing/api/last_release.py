"""Find the last release, and load its API. When in doubt there is none, so that the gate stays strict."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.unreleased import find_unreleased_changes
from apiglot.commands.comparing.request import DiffRequest
from apiglot.commands.comparing.sides.base_sources import import_base
from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.commands.comparing.sides.loading import Inputs, Side, load_git_revision, load_side
from apiglot.commands.comparing.sides.release_tags import find_release_tags
from apiglot.commands.comparing.sides.rendering import open_commit
from apiglot.commands.comparing.sides.source_sides import Imported
from apiglot.commands.comparing.sides.tags import load_sources_at_tag
from apiglot.commands.comparing.sides.trees import CommitTree
from apiglot.commands.importing.tracking import list_tracked_sources
from apiglot.errors import ApiglotError, ConfigError
from apiglot.model.api import Api
from apiglot.workspace.state import ProjectState

_REMEDY = "Name a release that has the API, or leave out --released."


class _Release(NamedTuple):
    apis: Sequence[Api]
    """For a project, its model and its sources: the model may have been imported after the tag."""
    commit: GitRevision | None = None


class Judged(NamedTuple):
    """Changes, of which the unreleased ones are marked."""

    changes: list[Change]
    unknown_release: str = ""
    """See `Report.unknown_release`."""


def judge_by_release(
    changes: Sequence[Change], sides: tuple[Side, Side], project: ProjectState | None, request: DiffRequest
) -> Judged:
    """Mark the changes to what the last release lacks. The release is read only if a change may break clients.

    Raises:
        ApiglotError: The release that the user named does not exist, or has no readable API.
    """
    base, _ = sides
    tree = base.inputs.tree if base.inputs and isinstance(base.inputs.tree, CommitTree) else None
    name = request.released or ""
    is_path = bool(name) and _is_path(name, tree)
    if all(change.effect == "compatible" for change in changes):
        return Judged(list(changes))

    if name:
        release = _read_path(name, project) if is_path else _read_commit(name, base, project, request)
        if release is None:
            raise ConfigError(f"The API cannot be read at this release. {_REMEDY}", where=name)
        return Judged(_mark(changes, _keep_unreleased(changes, release, sides), name))
    if tree is None:
        return Judged(list(changes))
    return _judge_by_tags(changes, sides, tree, project, request)


def _judge_by_tags(
    changes: Sequence[Change],
    sides: tuple[Side, Side],
    tree: CommitTree,
    project: ProjectState | None,
    request: DiffRequest,
) -> Judged:
    base, revision = sides
    if tree.revision.is_shallow():
        return Judged(list(changes), "this clone is shallow")
    tags = find_release_tags(tree.revision, _find_commit(revision, tree))
    if not tags:
        return Judged(list(changes), "no release tag was found")
    if not set(tags).isdisjoint(tree.revision.list_tags("*", f"--contains={tree.revision.commit}")):
        return Judged(list(changes))  # A release has all that the base has.

    unreleased = changes
    for tag in tags:
        release = None
        with suppress(ApiglotError):
            release = _read_commit(tag, base, project, request)
        if release is None:
            place = "the last release" if tag == tags[0] else "a recent release"
            return Judged(list(changes), f"the API cannot be read at {place}, `{tag.replace('`', '')}`")
        unreleased = _keep_unreleased(unreleased, release, sides)
        if not unreleased:
            break
    return Judged(_mark(changes, unreleased, tags[0]))


def _mark(changes: Sequence[Change], unreleased: Sequence[Change], name: str) -> list[Change]:
    marked = set(unreleased)
    return [replace(change, unreleased=name) if change in marked else change for change in changes]


def _keep_unreleased(changes: Sequence[Change], release: _Release, sides: tuple[Side, Side]) -> Sequence[Change]:
    base, revision = (side.imported or side.api for side in sides)
    for api in release.apis:
        changes = find_unreleased_changes(changes, api, base, revision)
    if not (changes and release.commit):
        return changes

    # A CRD that the release's sources lack may have been shipped from another file, such as a chart's template.
    known = {(page.group, page.kind) for api in release.apis for page in api.resources}
    for group, kind, plural in {(page.group, page.kind, page.plural) for page in base.resources}:
        affected = {each for each in changes if _concerns(each, group, kind)}
        if affected and (group, kind) not in known and release.commit.mentions(f"{plural}.{group}"):
            changes = [change for change in changes if change not in affected]
    return changes


def _concerns(change: Change, group: str, kind: str) -> bool:
    return (change.gvk.group, change.gvk.kind) == (group, kind) if change.gvk else change.path == group


def _is_path(name: str, tree: CommitTree | None) -> bool:
    """Return whether the named release is a path. A revision comes first, because a pull request can add a folder.

    Raises:
        ConfigError: It is neither.
    """
    if tree is None and Path(name).exists():
        return True
    try:
        GitRevision(tree.working.top if tree else Path.cwd(), name)
    except ConfigError:
        if Path(name).exists():
            return True
        raise
    return False


def _find_commit(revision: Side, base: CommitTree) -> GitRevision:
    tree = revision.inputs.tree if revision.inputs else None
    return tree.revision if isinstance(tree, CommitTree) else GitRevision(base.working.top, "HEAD")


def _read_path(name: str, project: ProjectState | None) -> _Release | None:
    return _collect_apis([load_side(name, project)], None)


def _read_commit(name: str, base: Side, project: ProjectState | None, request: DiffRequest) -> _Release | None:
    inputs = base.inputs
    if inputs and base.sources and isinstance(inputs.tree, CommitTree):
        folder = inputs.tree.locate_working(inputs.root)
        tree = open_commit(inputs.tree.working.top, name, request.render)
        at_release = Inputs(tree=tree, root=tree.locate(folder), config=inputs.config, is_project=False)
        side = import_base(name, at_release, base.sources, Imported(base, base.documents, {}, base.sources))
        return _collect_apis([side], tree.revision)
    if project is None:
        raise ConfigError("The sides are paths, so give the release as a path too.", where=name)
    model = load_git_revision(name, project, base)
    sources = [path for paths in list_tracked_sources(project).values() for path in paths]
    sides = [model if model.texts else None, load_sources_at_tag(project, name, sources)]
    return _collect_apis([side for side in sides if side], CommitTree(project.root, name).revision)


def _collect_apis(sides: Sequence[Side], commit: GitRevision | None) -> _Release | None:
    """Return None unless the whole API was read. With a part of it missing, released fields would pass for new."""
    notices = [notice for side in sides for notice in side.notices]
    if not sides or any(each.rules or each.reason in ("base-fault", "base-empty") for each in notices):
        return None
    return _Release([side.imported or side.api for side in sides], commit)
