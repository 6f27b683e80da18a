"""Decide which of the `hide` patterns and internal tags that select nothing stop a build.

Today's settings also build older models, which lack the later fields. So a pattern may match only a newer model: that
of the sources, or the committed one while `git restore --source v1.0 --staged --worktree model` is in effect.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from apiglot.commands.checking.settings import apply_check_settings, collect_hideable_names, find_idle_selectors
from apiglot.commands.comparing.sides.loading import load_git_revision
from apiglot.commands.privacy.new_marks import import_newer_model
from apiglot.config import FILE_NAME, compile_globs
from apiglot.diagnostics.finding import create_finding
from apiglot.errors import ApiglotError
from apiglot.git_process import list_changed_files
from apiglot.model.api import Api
from apiglot.workspace.state import ProjectState


def list_failing_selectors(project: ProjectState, *, is_behind: bool) -> list[str]:
    """Return a message for each such selector, unless `checks` ignores or lowers `hide-unused`."""
    later: set[str] = set()
    with suppress(ApiglotError):  # A model that cannot be read excuses nothing.
        for current, newer in _iter_newer_models(project, is_behind=is_behind):
            later |= _list_added_names(project, current, newer)
    findings = [create_finding("hide-unused", FILE_NAME, line) for line in find_idle_selectors(project, later)]
    return [
        finding.advice
        for finding in apply_check_settings(project, findings)
        if finding.check == "hide-unused" and finding.severity == "error"
    ]


def _iter_newer_models(project: ProjectState, *, is_behind: bool) -> Iterator[tuple[Api, Api]]:
    """Yield the project's model with each newer one. Either both have their overlays, or neither has."""
    folder = project.root / project.config.paths.model
    if list_changed_files(folder, "--cached") and not list_changed_files(folder):
        yield project.api, load_git_revision("HEAD", project).api
    if is_behind:
        yield project.imported, import_newer_model(project)


def _list_added_names(project: ProjectState, current: Api, newer: Api) -> set[str]:
    """Return the names that only the newer model has, except those that a published part may have been renamed to.

    If `Order.margin` is gone, it could be the new `Order.markup` or the new `Invoice.margin`.
    """
    old, new = collect_hideable_names(current), collect_hideable_names(newer)
    is_hidden = compile_globs(project.config.hide)
    lost = [_split_name(name) for name in old - new if not is_hidden(name)]
    lost_parents = {parent for parent, _ in lost}
    lost_members = {member for _, member in lost}
    added = {name: _split_name(name) for name in new - old}
    return {
        name for name, (parent, member) in added.items() if parent not in lost_parents and member not in lost_members
    }


def _split_name(name: str) -> tuple[str, str]:
    """Split `Order.margin`, `GET /orders` or `GET /orders limit` before its last part."""
    parent, _, member = name.rpartition(" " if " " in name else ".")
    return parent, member
