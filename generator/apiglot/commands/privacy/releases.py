"""Make an old release hide what its own commit hid, so that a pattern can be changed or deleted with its part."""

from __future__ import annotations

from contextlib import suppress

from apiglot.config import FILE_NAME, compile_globs, parse_config
from apiglot.errors import ApiglotError, ConfigError
from apiglot.git_process import list_restored_commits, read_committed_file
from apiglot.model.storage.encoding import decode_unicode
from apiglot.workspace.state import ProjectState


def read_released_patterns(project: ProjectState) -> set[str] | None:
    """After `git restore --source v1.0 --staged --worktree model`, return the `hide` of that commit. Otherwise None.

    Git does not record the commit. It is a tag with the same model or, without one, every commit with that model.
    """
    settings = project.root.resolve() / FILE_NAME
    tags, history = ("--no-walk", "--tags"), ("--all", "--", ".", str(settings))
    model = project.root / project.config.paths.model
    commits = list_restored_commits(model, (tags, history), may_differ=model / "overlay")
    patterns: set[str] = set()
    for commit in commits:
        with suppress(ApiglotError):  # Nothing was published with settings that cannot be read.
            text = decode_unicode(read_committed_file(settings, commit), where=FILE_NAME, error=ConfigError)
            patterns.update(parse_config(text).hide)
    return patterns if commits else None


def hide_as_released(project: ProjectState) -> None:
    """If the model is a restored one, add the patterns with which its commit hid a part of it."""
    released = None if project.reads_sources_directly else read_released_patterns(project)
    if released and (dropped := sorted(released.difference(project.config.hide))):
        from apiglot.commands.checking.settings import collect_hideable_names  # noqa: PLC0415 - slow to load

        names = collect_hideable_names(project.api)
        project.hide_too(pattern for pattern in dropped if any(map(compile_globs((pattern,)), names)))
