"""Compare a reference that is embedded in someone else's site, from its sources or from a project.

That site is the host. Its mkdocs.yml or zensical.toml names the sources, and each side uses its own version of that
file. If the base's version is broken or lacks the plugin, the one in the working tree is used.
"""

from contextlib import suppress
from pathlib import Path

import yaml
from msgspec.structs import replace

from apiglot.changes.notices import DiffNotice, report_base_fault
from apiglot.commands.comparing.request import DiffRequest
from apiglot.commands.comparing.sides.absent_files import report_generated_sources
from apiglot.commands.comparing.sides.base_sources import import_base
from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.commands.comparing.sides.hosts import Host, iter_host_files, read_host
from apiglot.commands.comparing.sides.loading import NULL_COMMIT, Inputs, Side, create_empty_side
from apiglot.commands.comparing.sides.moves import list_lost_files
from apiglot.commands.comparing.sides.rendering.command import (
    RenderFailedError,
    create_unrendered_side,
    open_commit,
    open_revision,
)
from apiglot.commands.comparing.sides.source_sides import WORKING_TREE, Imported, import_revision
from apiglot.commands.comparing.sides.trees import CommitTree, Tree
from apiglot.config import FILE_NAME, ConfigFile, parse_config
from apiglot.errors import ConfigError, ModelError, SourceError
from apiglot.files.plan import relative_path
from apiglot.workspace.host_search import find_host_config, iter_site_files, list_further_configs
from apiglot.workspace.site_settings import HOST_FILES
from apiglot.workspace.state import ProjectState


def find_host() -> Host | None:
    """Return the site in the working directory or above it, if it embeds the reference.

    Raises:
        ConfigError: Its configuration is invalid.
    """
    folder = Path.cwd().resolve()
    tree = Tree(folder)
    for file in iter_host_files(tree, folder):
        if host := read_host(tree, file):
            return host
    return None


def load_embedded_sources(request: DiffRequest, host: Host) -> tuple[Side, Side]:
    """Load the sources that a site names, at the base commit and at the revision or in the working tree.

    Raises:
        ConfigError: A commit does not exist, or the revision's configuration is invalid.
        SourceError: A source of the revision cannot be imported.
    """
    if request.source_option:
        raise ConfigError(
            f"The plugin has its `settings` in {host.file.name}. Leave this out.", where=request.source_option
        )
    folder = host.file.parent
    has_base = not NULL_COMMIT.fullmatch(request.base)
    if has_base:
        GitRevision(folder, request.base)  # A wrong name is reported before anything is rendered or imported.
    tree = open_revision(folder, request.revision, request.render)
    new_host = _find_host_in_commit(tree, host) if isinstance(tree, CommitTree) else host.relocate(tree, host.file)
    if not new_host.sources:
        # That commit embeds a project, so use the sources that the working tree names.
        new_host = host.relocate(tree, new_host.file)
    revision = import_revision(request.revision or WORKING_TREE, _describe_inputs(tree, new_host), new_host.sources)
    if not has_base:
        return create_empty_side(request.base, "is not a commit"), revision.side
    try:
        base_tree = open_commit(folder, request.base, request.render)
    except RenderFailedError as error:
        return create_unrendered_side(request.base, error), revision.side

    base = _load_base(request.base, base_tree, host, revision)
    return report_generated_sources(base, revision.side, base_tree, request), revision.side


def _load_base(name: str, tree: CommitTree, host: Host, revision: Imported) -> Side:
    notices = []
    try:
        old_host = _find_host_in_commit(tree, host)
        if not old_host.sources:
            # A base that embeds a project has no sources of its own, but probably has the revision's.
            old_host = _assume_host(tree, host)
        inputs = _describe_inputs(tree, old_host)
    except ConfigError as error:
        old_host = _assume_host(tree, host)
        inputs = _describe_inputs(tree, old_host)
        notices.append(report_base_fault(tree.working.describe(host.file), error.message))
    if old_host.file != tree.locate(host.file):
        explanation = "the site was compared with its former configuration"
        notices.append(DiffNotice(reason="moved", what=tree.describe(old_host.file), explanation=explanation))
    return import_base(name, inputs, old_host.sources, revision).add_notices(*notices)


def load_former_sources(name: str, project: ProjectState) -> Side | None:
    """Load a commit at which the site that embeds a project still named its sources. Otherwise, return None."""
    if project.config.site or NULL_COMMIT.fullmatch(name):
        return None
    host = _find_host_of_project(project)
    if host is None:
        return None
    tree = CommitTree(project.root, name)
    with suppress(ConfigError, ModelError, SourceError):
        former = _find_host_in_commit(tree, host)
        if former.sources:
            return import_revision(name, _describe_inputs(tree, former), former.sources).side
    return None


def attach_hosts(base: Side, revision: Side, project: ProjectState) -> tuple[Side, Side]:
    """Give both sides the site that embeds a project, unless the project has a site of its own."""
    has_base_host = base.inputs and base.inputs.host
    is_base_of_project = base.commit or has_base_host
    is_revision_of_project = revision.commit or revision.project is project
    if project.config.site or not (is_base_of_project and is_revision_of_project):
        return base, revision
    host = _find_host_of_project(project)
    if host is None:
        return base, revision
    return _attach_host(base, host), _attach_host(revision, host)


def _attach_host(side: Side, host: Host) -> Side:
    assert side.inputs
    tree = side.inputs.tree
    if not isinstance(tree, CommitTree):
        return replace(side, inputs=replace(side.inputs, host=host.relocate(tree, host.file)))
    try:
        committed = replace(_find_host_in_commit(tree, host), further_files=host.further_files)
    except ConfigError as error:
        assumed = replace(side, inputs=replace(side.inputs, host=_assume_host(tree, host)))
        return assumed.add_notices(report_base_fault(tree.working.describe(host.file), error.message))
    return replace(side, inputs=replace(side.inputs, host=committed))


def _find_host_of_project(project: ProjectState) -> Host | None:
    root = project.root.resolve()
    tree = Tree(root)
    if project.config.translations.pages:
        return _find_host_of_guides(tree, root)
    for file in filter(tree.contains, (*iter_host_files(tree, Path.cwd().resolve()), *iter_site_files(root))):
        # A configuration that cannot be read may belong to any site.
        with suppress(ConfigError):
            host = read_host(tree, file)
            if host and host.project and (file.parent / host.project).resolve() in (root, root / FILE_NAME):
                return host
    return None


def _find_host_of_guides(tree: Tree, root: Path) -> Host | None:
    """Return the site in which `sync` finds the pages, unless that is in another repository.

    Raises:
        ConfigError: As for `sync`.
    """
    config = find_host_config(root)
    host = read_host(tree, config.file) if tree.contains(config.file) else None
    if host is None:
        return None
    others = list_further_configs(config, root)
    further = (other.file for other in others if other.names_project(root) and other.may_have_pages_of(config))
    names = (relative_path(file, config.file.parent) for file in further if tree.contains(file))
    return replace(host, further_files=tuple(names))


def _find_host_in_commit(tree: CommitTree, host: Host) -> Host:
    """Return a commit's version of a site, from its former folder if it has moved.

    Raises:
        ConfigError: The configuration is invalid.
    """
    if unmoved := read_host(tree, tree.locate(host.file)):
        return unmoved
    candidates = (read_host(tree, file) for file in list_lost_files(tree, HOST_FILES))
    former = [candidate for candidate in candidates if candidate]
    return former[0] if len(former) == 1 else _assume_host(tree, host)


def _assume_host(tree: CommitTree, host: Host) -> Host:
    """Apply the working tree's configuration to a commit that has no usable one."""
    return host.relocate(tree, tree.locate(host.file))


def _describe_inputs(tree: Tree, host: Host) -> Inputs:
    return Inputs(tree=tree, root=host.file.parent, config=_parse_settings(tree, host), is_project=False, host=host)


def _parse_settings(tree: Tree, host: Host) -> ConfigFile:
    try:
        return parse_config(yaml.safe_dump(dict(host.settings)))
    except ConfigError as error:
        raise ConfigError(f"settings{error.pointer}: {error.message}", where=tree.describe(host.file)) from None
