"""Find and read the files that make up a source."""

from __future__ import annotations

import glob
import os
import re
import shlex
import sys
from collections.abc import Iterator
from pathlib import Path

from apiglot.config import ConfigFile
from apiglot.errors import SourceError
from apiglot.file_plan import is_leftover, relative_path
from apiglot.sources import Document
from apiglot.sources.gate import OutsideRootError, open_gate
from apiglot.workspace.state import ProjectState

SUFFIXES = (".json", ".yaml", ".yml")
STDIN = "-"


def read_documents(pattern: str, config: ConfigFile, root: Path, source: str = "") -> Iterator[Document]:
    """Read the files that match a path, folder or glob.

    A folder is one source, so deleting a file from it removes that file's kinds from the model.

    Raises:
        SourceError: Nothing matches, or a file is unreadable.
    """
    named, root = Path(pattern), root.resolve()
    source_root = (root / config.source_root).resolve() if config.source_root else None
    paths = find_source_files(pattern)
    gate = open_gate(named, source_root, pattern)
    folder = named.resolve() if named.is_dir() else None
    found = bool(folder) or not named.exists()
    for path in paths:
        # A link that is not followed is named for itself, not for its target.
        unfollowed = folder / path.relative_to(named) if folder else path.parent.resolve() / path.name
        name, real, data, error = _display_path(path, unfollowed, root), unfollowed, b"", None
        try:
            data = gate.read(path, config.limits.size, name)
            real = path.resolve()
            name = _display_path(path, real, root)
        except OutsideRootError as refusal:
            error = refusal
        chosen = _find_configured_source(unfollowed, config, root) or _find_configured_source(real, config, root)
        chosen = chosen or source
        yield Document(
            name=name,
            source=chosen or (_name_folder_source(folder, root) if folder else path.name),
            data=data,
            path=real,
            root=source_root or folder,
            found=found,
            location="" if chosen else relative_path(folder or unfollowed, root),
            member=path.relative_to(named).as_posix() if folder else path.name,
            folder=folder,
            is_redirected=gate.is_redirected,
            error=error,
        )


def _name_folder_source(folder: Path, root: Path) -> str:
    """Return `config/crd`, or `operator/config/crd` for another repository, because many have that folder."""
    if folder != root and folder.is_relative_to(root):
        return folder.relative_to(root).as_posix()
    repository = next((each for each in (folder, *folder.parents) if (each / ".git").exists()), folder.parent)
    if repository != folder and root.is_relative_to(repository) and (repository / ".git").exists():
        # The name of the project's own checkout differs from one clone to the next.
        return folder.relative_to(repository).as_posix()
    return folder.relative_to(repository.parent).as_posix()


def find_source_files(pattern: str) -> tuple[Path, ...]:
    """Return the sorted files that match a path, folder or glob. Folders are searched recursively.

    Raises:
        SourceError: Nothing matches.
    """
    if re.match(r"https?://", pattern):
        message = f"URLs are not fetched; download it with `curl -fLO {shlex.quote(pattern)}`, then import the file"
        raise SourceError(message, where=pattern)
    path = Path(pattern)
    if path.is_dir():
        found = sorted(_walk_folder(path))
        if not found:
            raise SourceError("the folder contains no .json, .yaml or .yml file; check the path", where=pattern)
        return tuple(found)
    if path.exists():
        return (path,)
    found = sorted(Path(each) for each in glob.glob(pattern, recursive=True) if Path(each).is_file())  # noqa: PTH207
    if not found:
        raise SourceError("no such file or folder; check the path", where=pattern)
    return tuple(found)


def _walk_folder(folder: Path) -> Iterator[Path]:
    """Yield the YAML and JSON files below a folder, without entering linked folders."""

    def fail(error: OSError) -> None:
        raise SourceError(f"cannot be read: {error.strerror}; check the path", where=str(error.filename))

    for parent, _, names in os.walk(folder, onerror=fail):
        paths = (Path(parent, name) for name in names if not is_leftover(name))
        yield from (path for path in paths if path.suffix.lower() in SUFFIXES and path.is_file())


def read_sources(project: ProjectState, patterns: tuple[str, ...], source: str) -> Iterator[Document]:
    """Read the files, folders or globs that a user named. `-` is stdin.

    Raises:
        SourceError: A file is missing or unreadable.
    """
    config = project.config
    for pattern in patterns:
        if pattern == STDIN:
            data = sys.stdin.buffer.read(config.limits.size + 1)
            yield Document(name="<stdin>", source=source or "stdin", data=data, location="" if source else STDIN)
        else:
            yield from read_documents(pattern, config, project.root, source)


def _find_configured_source(path: Path, config: ConfigFile, root: Path) -> str:
    """Return the name of the source in apiglot.yml that includes a file, or ""."""
    return next((name for name, named in sorted(config.sources.items()) if _includes(named, path, root)), "")


def _includes(named: str, path: Path, root: Path) -> bool:
    return path.is_relative_to((root / named).resolve()) or path.match(str(root.resolve() / named))


def _display_path(given: Path, absolute: Path, root: Path) -> str:
    """Return a path relative to the project, or as given if that is shorter."""
    return min(relative_path(absolute, root), str(given), key=len)
