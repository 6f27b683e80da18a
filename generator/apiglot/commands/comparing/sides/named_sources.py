"""Compare the sources that the user names at two git revisions."""

from pathlib import Path

from msgspec.structs import replace

from apiglot.changes.notices import report_base_fault
from apiglot.commands.comparing.request import DiffRequest
from apiglot.commands.comparing.sides.absent_files import report_generated_sources
from apiglot.commands.comparing.sides.base_sources import import_base
from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.commands.comparing.sides.loading import NULL_COMMIT, Inputs, Side, create_empty_side
from apiglot.commands.comparing.sides.rendering.command import (
    RenderFailedError,
    create_unrendered_side,
    open_commit,
    open_revision,
)
from apiglot.commands.comparing.sides.source_sides import WORKING_TREE, import_revision
from apiglot.commands.comparing.sides.trees import CommitTree, Tree
from apiglot.config import ConfigFile, parse_config
from apiglot.errors import ConfigError
from apiglot.model.storage.encoding import decode_unicode


def load_named_sources(request: DiffRequest) -> tuple[Side, Side]:
    """Load the request's sources at its base commit, and at its revision or in the working tree.

    Raises:
        ConfigError: A commit does not exist, or the revision's settings are invalid.
        SourceError: A source of the revision cannot be imported.
    """
    root = Path.cwd().resolve()
    has_base = not NULL_COMMIT.fullmatch(request.base)
    if has_base:
        GitRevision(root, request.base)  # A wrong name is reported before anything is rendered or imported.
    tree = open_revision(root, request.revision, request.render)
    # Like the policy of a project, the settings are those of the working tree.
    inputs = Inputs(tree=tree, root=tree.locate(root), config=read_settings(Tree(root), request), is_project=False)
    revision = import_revision(request.revision or WORKING_TREE, inputs, request.sources)
    if not has_base:
        return create_empty_side(request.base, "is not a commit"), revision.side
    try:
        base_tree = open_commit(root, request.base, request.render)
    except RenderFailedError as error:
        return create_unrendered_side(request.base, error), revision.side

    notices = []
    try:
        config = _read_base_settings(base_tree, request, inputs.config)
    except ConfigError as error:
        config = inputs.config
        notices.append(report_base_fault(str(request.settings), error.message))
    base_inputs = replace(inputs, tree=base_tree, root=base_tree.locate(root), config=config)
    base = import_base(request.base, base_inputs, request.sources, revision).add_notices(*notices)
    return report_generated_sources(base, revision.side, base_tree, request), revision.side


def read_settings(tree: Tree, request: DiffRequest) -> ConfigFile:
    """Return the request's settings file as a tree has it, or the defaults, with the request's source locale.

    Raises:
        ConfigError: The file is missing or invalid.
    """
    config = _read_settings_file(tree, request.settings) if request.settings else ConfigFile()
    return replace(config, locales=(request.source_locale,)) if request.source_locale else config


def _read_settings_file(tree: Tree, file: Path) -> ConfigFile:
    content = tree.read(tree.locate(file.resolve()))
    if content is None:
        raise ConfigError("No such file. Check the path.", where=str(file))
    return parse_config(decode_unicode(content, where=str(file), error=ConfigError), where=str(file))


def _read_base_settings(tree: CommitTree, request: DiffRequest, current: ConfigFile) -> ConfigFile:
    """Return the base's version of the settings. If the file is new, the base had the default policy."""
    if request.settings and tree.read(tree.locate(request.settings.resolve())) is None:
        return replace(current, diff=ConfigFile().diff)
    return read_settings(tree, request)
