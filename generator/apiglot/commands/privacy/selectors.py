"""Decide which of the `hide` patterns and internal tags that select nothing stop a build.

A pattern may match only the sources or the last import, if those have each name that the model publishes.
"""

from collections.abc import Iterable
from contextlib import suppress

from apiglot.commands.checking.settings import apply_check_settings, collect_hideable_names, find_idle_selectors
from apiglot.commands.checking.source_status import find_source_status
from apiglot.commands.importing.edit_guard import read_baseline
from apiglot.commands.privacy.new_marks import import_newer_model
from apiglot.config import compile_globs
from apiglot.errors import ApiglotError
from apiglot.model.overlays.baseline import flatten_model
from apiglot.model.overlays.overlay import EntryPath
from apiglot.workspace.state import ProjectState


def list_failing_selectors(project: ProjectState, *, is_behind: bool) -> list[str]:
    """Return a message for each such selector, unless `checks` ignores or lowers `hide-unused`."""
    names = collect_hideable_names(project.api)
    with suppress(ApiglotError):  # A model that cannot be read excuses nothing.
        if is_behind:
            newer = collect_hideable_names(import_newer_model(project))
            names |= _unless_renamed(project, collect_hideable_names(project.imported), newer)
        else:  # Someone may have deleted the file of a kind whose source is not tracked.
            imported = _name_definitions(read_baseline(project).digests)
            names |= _unless_renamed(project, _name_definitions(flatten_model(project.imported)), imported)
    return _list_errors(project, names)


def _unless_renamed(project: ProjectState, current: set[str], other: set[str]) -> set[str]:
    """Return the other model's names if it has each published name too, so that none can be a renamed hidden part."""
    return other if all(map(compile_globs(project.config.hide), current - other)) else set()


def _name_definitions(entries: Iterable[EntryPath]) -> set[str]:
    """Return `Lamp.watts` for the entry `("definitions", "Lamp", "fields", "watts")`."""
    return {".".join(entry[1::2]) for entry in entries if entry[0] == "definitions"}


def fits_own_sources(project: ProjectState) -> bool:
    """Return whether each selector matches something in the project's sources as they are now."""
    api = project.api
    if find_source_status(project).warning:
        with suppress(ApiglotError):  # Nothing can be published from a source that cannot be imported.
            api = import_newer_model(project)
    return not _list_errors(project, collect_hideable_names(api))


def _list_errors(project: ProjectState, names: set[str]) -> list[str]:
    findings = apply_check_settings(project, find_idle_selectors(project, names))
    errors = [finding for finding in findings if finding.severity == "error"]
    return [error.advice for error in errors if error.check == "hide-unused"]  # Faulty settings add other findings.
