"""Find the last release, and load its API. When in doubt there is none, so that the gate stays strict."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from apiglot.changes.change import Change
from apiglot.changes.unreleased import mark_unreleased_changes
from apiglot.commands.comparing.base_sources import import_base
from apiglot.commands.comparing.git import GitRevision
from apiglot.commands.comparing.loading import Inputs, Side, load_git_revision, load_side
from apiglot.commands.comparing.rendering import open_commit
from apiglot.commands.comparing.request import DiffRequest
from apiglot.commands.comparing.source_sides import Imported
from apiglot.commands.comparing.tags import VERSION_TAG, load_sources_at_tag, parse_version
from apiglot.commands.comparing.trees import CommitTree
from apiglot.errors import ApiglotError, ConfigError
from apiglot.model.api import Api
from apiglot.workspace.state import ProjectState

_REMEDY = "Name a release that has the API, or leave out --released."


class _Release(NamedTuple):
    name: str = ""
    api: Api | None = None
    """None if nothing can be unreleased, or if there is a problem."""
    problem: str = ""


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
    base, revision = sides
    tree = base.inputs.tree if base.inputs else None
    if request.released and not Path(request.released).exists():
        GitRevision(tree.working.top if isinstance(tree, CommitTree) else Path.cwd(), request.released)
    if all(change.effect == "compatible" for change in changes):
        return Judged(list(changes))

    if request.released:
        release = _Release(request.released, _load_release(request.released, base, project, request))
        if release.api is None:
            raise ConfigError(f"The API cannot be read at this release. {_REMEDY}", where=release.name)
    else:
        release = _find_release(base, revision, project, request)
    if release.api is None:
        return Judged(list(changes), release.problem)
    apis = (release.api, base.imported or base.api, revision.imported or revision.api)
    return Judged(mark_unreleased_changes(changes, apis, release.name))


def _find_release(base: Side, revision: Side, project: ProjectState | None, request: DiffRequest) -> _Release:
    tree = base.inputs.tree if base.inputs else None
    if not isinstance(tree, CommitTree):
        return _Release()
    if tree.revision.is_shallow():
        return _Release(problem="this clone is shallow")
    tag = find_last_tag(tree.revision, _find_commit(revision, tree))
    if not tag:
        return _Release(problem="no release tag was found")
    if tag in tree.revision.list_tags("*", f"--contains={tree.revision.commit}"):
        return _Release(tag)  # It has all that the base has.
    with suppress(ApiglotError):
        if api := _load_release(tag, base, project, request):
            return _Release(tag, api)
    return _Release(tag, problem=f"the API cannot be read at the last release, `{tag}`")


def find_last_tag(base: GitRevision, revision: str) -> str:
    """Return the version tag that shares the most history with the base, or "".

    That is the newest release of the base's own line, also if it was tagged on a release branch. Of the tags that
    left the line at the same commit, the highest wins. Releases that already contain the revision do not count.
    """
    later = set() if revision == base.commit else set(base.list_tags("*", f"--contains={revision}"))
    tags = [tag for tag in base.list_tags("*") if VERSION_TAG.fullmatch(tag) and tag not in later]
    merged = set(base.list_tags("*", f"--merged={base.commit}"))
    candidates = _keep_highest(tag for tag in tags if tag in merged)
    candidates += _keep_highest(tag for tag in tags if tag not in merged)

    ranks = {}
    for tag in candidates:
        if shared := base.count_shared_commits(tag):
            # A plain `v1.2` names the release better than `chart-4.0` does.
            ranks[tag] = (shared, tag.removeprefix("v")[0].isdigit(), parse_version(tag))
    return max(ranks, key=ranks.__getitem__, default="")


def _keep_highest(tags: Iterable[str]) -> list[str]:
    """Return the last patch release of each minor version in each series of tags."""
    highest = {}
    for tag in sorted(tags, key=parse_version):
        highest[tag.rstrip("0123456789."), parse_version(tag)[:2]] = tag
    return list(highest.values())


def _find_commit(revision: Side, base: CommitTree) -> str:
    tree = revision.inputs.tree if revision.inputs else None
    return tree.revision.commit if isinstance(tree, CommitTree) else GitRevision(base.working.top, "HEAD").commit


def _load_release(name: str, base: Side, project: ProjectState | None, request: DiffRequest) -> Api | None:
    """Return the whole API at a release, or None. With a part of it missing, released fields would pass for new."""
    inputs = base.inputs
    if Path(name).exists() and request.released:
        side: Side | None = load_side(name, project)
    elif inputs and base.sources and isinstance(inputs.tree, CommitTree):
        folder = inputs.tree.locate_working(inputs.root)
        tree = open_commit(inputs.tree.working.top, name, request.render)
        at_release = Inputs(tree=tree, root=tree.locate(folder), config=inputs.config, is_project=False)
        side = import_base(name, at_release, base.sources, Imported(base, base.documents, {}, base.sources))
    elif project:
        side = load_git_revision(name, project, base)
        side = side if side.texts else load_sources_at_tag(project, name)
    else:
        raise ConfigError("The sides are paths, so give the release as a path too.", where=name)
    if side is None or any(each.rules or each.reason in ("base-fault", "base-empty") for each in side.notices):
        return None
    return side.imported or side.api
