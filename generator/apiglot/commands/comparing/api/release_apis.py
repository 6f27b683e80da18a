"""Read the API of a release."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from apiglot.commands.comparing.request import DiffRequest
from apiglot.commands.comparing.sides.base_sources import import_base
from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.commands.comparing.sides.loading import Inputs, Side, load_git_revision, load_side
from apiglot.commands.comparing.sides.releases.tags import load_sources_at_tag
from apiglot.commands.comparing.sides.rendering.command import open_commit
from apiglot.commands.comparing.sides.source_sides import Imported
from apiglot.commands.comparing.sides.trees import CommitTree, strip_glob
from apiglot.commands.importing.tracking import list_tracked_sources
from apiglot.errors import ConfigError
from apiglot.model.api import Api
from apiglot.workspace.state import ProjectState


class ReleaseApi(NamedTuple):
    """The API of a release."""

    apis: Sequence[Api]
    """For a project, its model and its sources: the model may have been imported after the tag."""
    commit: GitRevision | None = None


def get_commit_tree(side: Side) -> CommitTree | None:
    """Return the commit that a side was read from, if any."""
    return side.inputs.tree if side.inputs and isinstance(side.inputs.tree, CommitTree) else None


def list_sources(base: Side, project: ProjectState | None) -> list[str]:
    """Return the files and folders of the API from the top of the repository, and those that they link to."""
    tree = get_commit_tree(base)
    assert tree
    assert base.inputs
    names = [strip_glob(source) for source in base.sources]
    if project and not names:
        tracked = list_tracked_sources(project).values()
        names = [base.inputs.config.paths.model, *(strip_glob(path) for paths in tracked for path in paths)]
    places = [base.inputs.root / name for name in names] + [each.path for each in base.documents if each.path]
    sources = set()
    for place in places:
        path = tree.describe(tree.locate(place) if not tree.contains(place) else place)
        sources |= {path, tree.revision.follow_links(path)}
    return sorted(sources)


def read_path(name: str, project: ProjectState | None) -> ReleaseApi | None:
    """Return the API in a file or folder, or None unless all of it can be read."""
    return _collect_apis([load_side(name, project)], None)


def read_commit(name: str, base: Side, project: ProjectState | None, request: DiffRequest) -> ReleaseApi | None:
    """Return the API at a commit, read as the base is, or None unless all of it can be read."""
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


def _collect_apis(sides: Sequence[Side], commit: GitRevision | None) -> ReleaseApi | None:
    """Return None unless the whole API was read. With a part of it missing, released fields would pass for new."""
    notices = [notice for side in sides for notice in side.notices]
    if not sides or any(each.rules or each.reason in ("base-fault", "base-empty") for each in notices):
        return None
    return ReleaseApi([side.imported or side.api for side in sides], commit)
