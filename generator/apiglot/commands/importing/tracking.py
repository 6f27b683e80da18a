"""The sources that Apiglot can read again: those in apiglot.yml, and those imported from inside the repository."""

import glob
import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from msgspec.structs import replace

from apiglot.commands.importing.origins import find_source_at, read_origins
from apiglot.config import FILE_NAME
from apiglot.errors import ConfigError, SourceError
from apiglot.files.plan import relative_path
from apiglot.sources import InputFile
from apiglot.sources.selection import has_unselected_parts
from apiglot.workspace.source_files import (
    find_source_files,
    find_source_folders,
    find_unreadable_parent,
    read_documents,
)
from apiglot.workspace.state import ProjectState, find_repository_top


def list_tracked_sources(project: ProjectState) -> dict[str, tuple[str, ...]]:
    """Return the paths of each source, by name and relative to the project. The setting wins over a record."""
    in_model = {source.name for source in project.imported.sources}
    recorded = {}
    for name, origin in read_origins(project).items():
        if name in in_model and origin.paths and _are_in_repository(project, origin.paths):
            recorded[name] = origin.paths
    configured = {name: (path,) for name, path in project.config.sources.items()}
    tracked = recorded | configured
    return dict(sorted(tracked.items()))


def _are_in_repository(project: ProjectState, paths: Iterable[str]) -> bool:
    return all(is_in_repository(project, path) for path in paths)


def list_missing_sources(project: ProjectState) -> dict[str, str]:
    """Return the first missing path of each tracked source that has one."""
    first_missing = {}
    for name, paths in list_tracked_sources(project).items():
        missing = [path for path in paths if not source_exists(project.root, path)]
        if missing:
            first_missing[name] = missing[0]
    return first_missing


def list_vanished_sources(project: ProjectState) -> set[str]:
    """Return the tracked sources of which no path is left."""
    vanished = set()
    for name, paths in list_tracked_sources(project).items():
        if not any(source_exists(project.root, path) for path in paths):
            vanished.add(name)
    return vanished


def can_import(project: ProjectState) -> bool:
    """Return whether `apiglot import` needs no arguments: a source exists, and none in apiglot.yml is missing."""
    missing = list_missing_sources(project).keys()
    existing = list_tracked_sources(project).keys() - missing
    return bool(existing) and missing.isdisjoint(project.config.sources)


def iter_unchecked_sources(project: ProjectState) -> Iterator[tuple[str, str]]:
    """Yield the name of each source that cannot be compared with the model, and the reason with its remedy."""
    if project.reads_sources_directly:
        return
    tracked = {*list_tracked_sources(project), *_find_separate_sources(project).values()}
    for name, path in list_missing_sources(project).items():
        yield name, f"{path} does not exist; restore it, or import it from its new place"
    for source in project.imported.sources:
        if not source.name or source.name in tracked:
            continue
        if has_unselected_parts(source):
            advice = f"list all kinds to keep under `only` in {FILE_NAME}, and import it from the repository"
            yield source.name, f"a selection is not tracked; {advice} without --only"
        else:
            yield source.name, f"its files are unknown; import all of it from the repository, or list it in {FILE_NAME}"


def iter_unchecked_whole_sources(project: ProjectState) -> Iterator[tuple[str, str]]:
    """Yield the unchecked sources that every diff names. It names a selection only if its document has changed."""
    snapshots = list_snapshots(project)
    return ((name, reason) for name, reason in iter_unchecked_sources(project) if name not in snapshots)


def list_snapshots(project: ProjectState) -> set[str]:
    """Return the untracked sources of which `--only` selected a part."""
    selections = {source.name for source in project.imported.sources if has_unselected_parts(source)}
    return selections - list_tracked_sources(project).keys()


def read_tracked_sources(project: ProjectState, *, skip_missing: bool) -> Iterator[InputFile]:
    """Read the tracked sources. A missing one is an error only if apiglot.yml lists it and `skip_missing` is false.

    Raises:
        ConfigError: There is nothing to read.
        SourceError: A file is missing or unreadable.
    """
    config = project.config
    root = project.root.resolve()
    tracked = list_tracked_sources(project)
    skipped = [name for name in list_missing_sources(project) if skip_missing or name not in config.sources]
    if len(skipped) == len(tracked):
        if skipped:
            path = list_missing_sources(project)[skipped[0]]
            raise ConfigError("does not exist; restore it, or pass its new place to `apiglot import`", where=path)
        advice = "pass a document to `apiglot import`, or add `sources: {NAME: PATH}`"
        raise ConfigError(f"no sources are configured; {advice}", where=FILE_NAME)
    for name, paths in tracked.items():
        if name in skipped:
            continue
        for path in paths:
            # `read_documents` finds the name of a configured source itself.
            yield from read_documents(str(root / path), config, root, "" if name in config.sources else name)


def read_tracked_source(project: ProjectState, name: str) -> tuple[InputFile, ...]:
    """Read the files of one source of the model.

    Raises:
        ConfigError: They are unknown or missing.
        SourceError: A file is unreadable.
    """
    if reason := dict(iter_unchecked_sources(project)).get(name):
        raise ConfigError(reason)
    documents = keep_separate_sources(project, read_tracked_sources(project, skip_missing=True))
    return tuple(document for document in documents if document.source == name)


def keep_separate_sources(project: ProjectState, documents: Iterable[InputFile]) -> Iterator[InputFile]:
    """Give the files of a listed glob the source names that the model already has for them."""
    separate = _find_separate_sources(project)
    for document in documents:
        if document.path in separate and document.source in project.config.sources:
            location = relative_path(document.path, project.root.resolve())
            yield replace(document, source=separate[document.path], location=location)
        else:
            yield document


def _find_separate_sources(project: ProjectState) -> dict[Path, str]:
    """Return the files of listed globs that are sources of their own, with their names.

    Up to 0.4.0, a glob with `..` or `**` did not give its name to its files. Joining them now could remove pages,
    because a source has only one title and introduction.
    """
    root = project.root.resolve()
    origins = read_origins(project)
    if not origins:
        return {}
    separate = {}
    for pattern in project.config.sources.values():
        parts = Path(pattern).parts
        is_affected = ".." in parts or "**" in parts
        if not is_affected or (root / pattern).exists():  # An existing path is not a glob.
            continue
        with suppress(SourceError):
            for file in map(Path.resolve, find_source_files(str(root / pattern))):
                if name := find_source_at(relative_path(file, root), origins):
                    separate[file] = name
    return separate


def find_trackable_paths(
    project: ProjectState, patterns: Sequence[str], documents: Sequence[InputFile]
) -> Mapping[str, tuple[str, ...]]:
    """Return the paths to record for each imported source. They are empty unless all are in the repository."""
    folders = [folder.resolve() for pattern in patterns for folder in find_source_folders(pattern)]
    paths_by_source: dict[str, set[str]] = {}
    for document in documents:
        path = _find_searched_folder(document, folders) or document.path
        relative = Path(os.path.relpath(path, project.root.resolve())).as_posix() if path else ""
        paths_by_source.setdefault(document.source, set()).add(relative)
    trackable = {}
    for name, paths in paths_by_source.items():
        if name not in project.config.sources:
            trackable[name] = tuple(sorted(paths)) if _are_in_repository(project, paths) else ()
    return trackable


def _find_searched_folder(document: InputFile, folders: Iterable[Path]) -> Path | None:
    """Return the folder in which a document was found, directly or through a symbolic link."""
    for folder in folders:
        member = folder / document.member
        if document.path in (member, member.resolve()):
            return folder
    return None


def is_in_repository(project: ProjectState, path: str) -> bool:
    """Return whether a path, relative to the project, is inside the project or its git repository."""
    top = find_repository_top(project.root)
    return bool(path) and Path(os.path.realpath(project.root / path)).is_relative_to(top)


def source_exists(root: Path, pattern: str) -> bool:
    """Return whether a path or glob, relative to a folder, matches anything, or leads into an unreadable folder."""
    if (root / pattern).exists() or glob.glob(pattern, root_dir=root, recursive=True):  # noqa: PTH207
        return True
    return find_unreadable_parent(root / pattern) is not None
