"""Decide which of the `hide` patterns and internal tags that select nothing stop a build.

Today's settings also build older models, which lack the later fields. So a pattern may match only a newer model: that
of the sources, or the committed one while `git restore --source v1.0 --staged --worktree model` is in effect.
It may also match only the last import, if someone has deleted the file of a kind since.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress

from msgspec.structs import replace

from apiglot.commands.checking.settings import apply_check_settings, collect_hideable_names, find_idle_selectors
from apiglot.commands.checking.source_status import find_source_status
from apiglot.commands.comparing.sides.loading import load_git_revision
from apiglot.commands.importing.edit_guard import read_baseline
from apiglot.commands.privacy.new_marks import import_newer_model
from apiglot.config import FILE_NAME, compile_globs
from apiglot.diagnostics.finding import create_finding
from apiglot.errors import ApiglotError
from apiglot.git_process import list_changed_files
from apiglot.model.api import Api
from apiglot.model.views.withholding import withhold_hidden
from apiglot.workspace.state import ProjectState


def list_failing_selectors(project: ProjectState, *, is_behind: bool) -> list[str]:
    """Return a message for each such selector, unless `checks` ignores or lowers `hide-unused`."""
    later: set[str] = set()
    with suppress(ApiglotError):  # A model that cannot be read excuses nothing.
        for current, newer in _iter_newer_models(project, is_behind=is_behind):
            later |= _list_added_names(project, current, newer)
    return _select_errors(project, find_idle_selectors(project, later))


def list_outrun_patterns(project: ProjectState) -> list[str]:
    """Return a message for each `hide` pattern that fits only the model, if the sources may have moved its part."""
    if not (project.config.hide and find_source_status(project).warning):
        return []
    messages: list[str] = []
    with suppress(ApiglotError):  # Nothing can be published from a source that cannot be imported.
        newer = import_newer_model(project)
        old, new = collect_hideable_names(project.imported), collect_hideable_names(newer)
        for pattern in project.config.hide:
            matches = compile_globs((pattern,))
            if any(map(matches, old)) and not any(map(matches, new)):
                messages.append(f"hide: {pattern} matches nothing in the changed sources; run `apiglot sync`")
        is_hidden = compile_globs(project.config.hide)
        if messages and withhold_hidden(newer, is_hidden).api == withhold_hidden(project.imported, is_hidden).api:
            return []  # Only hidden parts have changed.
    return _select_errors(project, messages)


def _select_errors(project: ProjectState, messages: Iterable[str]) -> list[str]:
    """Return the messages that are errors under the project's settings for `hide-unused`."""
    findings = [create_finding("hide-unused", FILE_NAME, message) for message in messages]
    errors = [finding for finding in apply_check_settings(project, findings) if finding.severity == "error"]
    return [error.advice for error in errors if error.check == "hide-unused"]  # Faulty settings add other findings.


def _iter_newer_models(project: ProjectState, *, is_behind: bool) -> Iterator[tuple[Api, set[str]]]:
    """Yield the project's model with the names in each other one. Either both have their overlays, or neither has."""
    folder = project.root / project.config.paths.model
    if list_changed_files(folder, "--cached") and not list_changed_files(folder):
        yield project.api, collect_hideable_names(load_git_revision("HEAD", project).api)
    if is_behind:
        yield project.imported, collect_hideable_names(import_newer_model(project))
    # Imports before 0.3.0 recorded no paths, so only their baseline tells what the sources have.
    entries = read_baseline(project).digests  # `("definitions", "Lamp", "fields", "watts")` is `Lamp.watts`.
    names = {".".join(entry[1::2]) for entry in entries if entry[0] == "definitions"}
    yield replace(project.imported, releases=()), names  # The baseline lacks the fields that releases removed.


def _list_added_names(project: ProjectState, current: Api, new: set[str]) -> set[str]:
    """Return the names that only the newer model has, except those that a published part may have been renamed to.

    If `Order.margin` is gone, it could be the new `Order.markup` or the new `Invoice.margin`.
    """
    old = collect_hideable_names(current)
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
