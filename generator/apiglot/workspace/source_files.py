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
from apiglot.errors import ConfigError, SourceError
from apiglot.sources import Document
from apiglot.workspace.state import ProjectState

SUFFIXES = (".json", ".yaml", ".yml")
STDIN = "-"


def sources_present(project: ProjectState) -> bool:
    """Return whether apiglot.yml lists sources and all of them exist. Some projects keep theirs elsewhere."""
    paths = [str(project.root / path) for path in project.config.sources.values()]
    return bool(paths) and all(glob.glob(path, recursive=True) for path in paths)  # noqa: PTH207


def read_documents(pattern: str, config: ConfigFile, root: Path, source: str = "") -> Iterator[Document]:
    """Read the files that match a path, folder or glob.

    A folder is one source, so deleting a file from it removes that file's kinds from the model.

    Raises:
        SourceError: Nothing matches, or a file is unreadable.
    """
    folder = Path(pattern).is_dir()
    if folder and not source:
        source = _name_folder_source(Path(pattern).resolve(), root.resolve())
    allowed = (
        (root / config.source_root).resolve() if config.source_root else Path(pattern).resolve() if folder else None
    )
    for path in find_source_files(pattern):
        name = _display_path(path, root)
        try:
            # One byte more than allowed is enough to know that a document is too large.
            with path.open("rb") as file:
                data = file.read(config.limits.size + 1)
        except OSError as error:
            raise SourceError(f"cannot be read: {error.strerror}; check the path", where=name) from None
        named = _find_configured_source(path, config, root) or source or path.name
        yield Document(
            name=name,
            source=named,
            data=data,
            path=path.resolve(),
            root=allowed,
            found=folder or not Path(pattern).exists(),
        )


def _name_folder_source(folder: Path, root: Path) -> str:
    """Return `config/crd`, or `operator/config/crd` for another repository, because many have that folder."""
    if folder != root and folder.is_relative_to(root):
        return folder.relative_to(root).as_posix()
    repository = next((each for each in (folder, *folder.parents) if (each / ".git").exists()), folder.parent)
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
        found = sorted(each for each in path.rglob("*") if each.suffix in SUFFIXES and each.is_file())
        if not found:
            raise SourceError("the folder contains no .json, .yaml or .yml file; check the path", where=pattern)
        return tuple(found)
    if path.exists():
        return (path,)
    found = sorted(Path(each) for each in glob.glob(pattern, recursive=True) if Path(each).is_file())  # noqa: PTH207
    if not found:
        raise SourceError("no such file or folder; check the path", where=pattern)
    return tuple(found)


def read_sources(project: ProjectState, patterns: tuple[str, ...], source: str) -> Iterator[Document]:
    """Read the files, folders or globs that a user named (`-` is stdin), or else the `sources` of apiglot.yml.

    Raises:
        ConfigError: No source is named anywhere.
        SourceError: A file is missing or unreadable.
    """
    config = project.config
    if not patterns:
        if not config.sources:
            raise ConfigError(
                "no sources are configured; pass a document to `apiglot import`, or add `sources: {NAME: PATH}`",
                where="apiglot.yml",
            )
        for _, path in sorted(config.sources.items()):
            yield from read_documents(str(project.root / path), config, project.root)
        return
    for pattern in patterns:
        if pattern == STDIN:
            data = sys.stdin.buffer.read(config.limits.size + 1)
            yield Document(name="<stdin>", source=source or "stdin", data=data)
        else:
            yield from read_documents(pattern, config, project.root, source)


def _find_configured_source(path: Path, config: ConfigFile, root: Path) -> str:
    """Return the name of the source in apiglot.yml that includes a file, or ""."""
    return next((name for name, named in sorted(config.sources.items()) if _includes(named, path.resolve(), root)), "")


def _includes(named: str, path: Path, root: Path) -> bool:
    return path.is_relative_to((root / named).resolve()) or path.match(str(root.resolve() / named))


def _display_path(path: Path, root: Path) -> str:
    """Return a path relative to the project, or as given if that is shorter."""
    return min(Path(os.path.relpath(path.resolve(), root.resolve())).as_posix(), str(path), key=len)
