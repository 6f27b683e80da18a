"""Read the API of a release."""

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
        names = [base.inputs.config.paths.model, *map(strip_glob, _list_tracked_paths(project))]
    places = [base.inputs.root / name for name in names]
    places += [document.path for document in base.documents if document.path]
    sources = set()
    for place in places:
        path = tree.describe(place if tree.contains(place) else tree.locate(place))
        sources |= {path, tree.revision.follow_links(path)}
    return sorted(sources)


def _list_tracked_paths(project: ProjectState) -> list[str]:
    return [path for paths in list_tracked_sources(project).values() for path in paths]


def read_path(name: str, project: ProjectState | None) -> ReleaseApi | None:
    """Return the API in a file or folder, or None unless all of it can be read."""
    return _collect_apis([load_side(name, project)], commit=None)


def read_commit(name: str, base: Side, project: ProjectState | None, request: DiffRequest) -> ReleaseApi | None:
    """Return the API at a commit, read as the base is, or None unless all of it can be read."""
    inputs = base.inputs
    is_read_from_sources = bool(base.sources)
    if inputs and is_read_from_sources and isinstance(inputs.tree, CommitTree):
        folder = inputs.tree.locate_working(inputs.root)
        tree = open_commit(inputs.tree.working.top, name, request.render)
        at_release = Inputs(tree=tree, root=tree.locate(folder), config=inputs.config, is_project=False)
        # The release takes the role of a base, and the base that of its revision.
        newer = Imported(base, base.documents, errors={}, sources=base.sources)
        side = import_base(name, at_release, base.sources, newer)
        return _collect_apis([side], tree.revision)
    if project is None:
        raise ConfigError(
            "This diff compares files, not commits, so give the release as a file or folder too.", where=name
        )
    model = load_git_revision(name, project, base)
    has_model_files = bool(model.texts)
    sides = [model] if has_model_files else []
    if from_sources := load_sources_at_tag(project, name, _list_tracked_paths(project)):
        sides.append(from_sources)
    return _collect_apis(sides, CommitTree(project.root, name).revision)


def _collect_apis(sides: Sequence[Side], commit: GitRevision | None) -> ReleaseApi | None:
    """Return None unless the whole API was read. With a part of it missing, released fields would pass for new."""
    notices = [notice for side in sides for notice in side.notices]
    # The `rules` of a notice are those that could not run.
    is_incomplete = any(notice.rules or notice.reason in ("base-fault", "base-empty") for notice in notices)
    if not sides or is_incomplete:
        return None
    return ReleaseApi([side.imported_api for side in sides], commit)
