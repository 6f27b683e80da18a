"""Plan the import with which `apiglot init DIR SOURCE...` starts a project.

It is planned before the project exists, so that a bad source leaves no files behind.
"""

import glob
import os
from collections.abc import Collection, Sequence
from itertools import takewhile
from pathlib import Path

from apiglot.commands.importing.planning import Import, ImportRequest, plan_import
from apiglot.commands.starting.scaffold import NewProject, project_files
from apiglot.config import FILE_NAME, parse_config
from apiglot.errors import SourceError
from apiglot.sources.reading.path_guard import DESCRIPTORS
from apiglot.workspace.source_files import STDIN, find_source_folders
from apiglot.workspace.state import ProjectState, find_repository_top


def plan_first_import(folder: Path, new: NewProject, patterns: Sequence[str]) -> Import:
    """Read the sources of a project that is about to be created, and plan its model.

    Args:
        folder: The project's folder.
        new: Its options.
        patterns: Files, folders, globs or `-`, relative to the working directory.

    Raises:
        SourceError: A source cannot be imported, or contains the project.
    """
    for pattern in patterns:
        if any(folder.resolve().is_relative_to(source.resolve()) for source in find_source_folders(pattern)):
            raise SourceError("contains the new project; name the files or the subfolder of the API", where=pattern)
    config = parse_config(dict(project_files(new))[FILE_NAME], where=FILE_NAME)
    return plan_import(ProjectState(folder, config), ImportRequest(sources=tuple(patterns)))


def name_sources(folder: Path, patterns: Sequence[str]) -> dict[str, str]:
    """Return the `sources` setting of a new project: a name for each path, which is made relative to `folder`."""
    sources: dict[str, str] = {}
    for pattern in patterns:
        if _can_record(folder, pattern):
            path = _make_absolute(pattern)
            relative = Path(os.path.relpath(path, folder.resolve())).as_posix()
            if relative not in sources.values():
                sources[_choose_name(path, sources)] = relative
    return sources


def list_unrecorded(folder: Path, patterns: Sequence[str]) -> list[str]:
    """Return a line for each source that was imported, but that the settings do not list."""
    advice = "to update the reference, pass it to `apiglot import --update` again"
    unrecorded = (pattern for pattern in patterns if not _can_record(folder, pattern))
    return [f"{pattern} is not in the repository, so {FILE_NAME} does not list it; {advice}" for pattern in unrecorded]


def _can_record(folder: Path, pattern: str) -> bool:
    """Return whether another checkout of the project would find a source at the same relative path."""
    if pattern == STDIN or Path(pattern).is_fifo() or pattern.startswith(DESCRIPTORS):
        return False
    top = find_repository_top(folder)
    has_repository = (top / ".git").exists()
    return not has_repository or _make_absolute(pattern).is_relative_to(top)


def _make_absolute(pattern: str) -> Path:
    """Resolve the folders of a path. A link in its last part keeps its name."""
    path = Path(pattern)
    return path.resolve() if path.name == ".." else path.parent.resolve() / path.name


def _choose_name(path: Path, taken: Collection[str]) -> str:
    """Name a source after its file or folder, with as many parent folders as it takes to be unique."""
    if path.is_file():
        parts = path.with_suffix("").parts[1:]
    else:
        # Of a glob, only the folders before its first wildcard count.
        parts = tuple(takewhile(lambda part: glob.escape(part) == part, path.parts[1:]))
    for length in range(1, len(parts) + 1):
        name = "/".join(parts[-length:])
        if name not in taken:
            return name
    number = 2
    while f"api-{number}" in taken:
        number += 1
    return f"api-{number}"
