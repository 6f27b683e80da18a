"""Detect changed files without reading them: compare their stamps from two moments."""

import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple


class Stamp(NamedTuple):
    """The facts about a file that change when it is saved."""

    modified_ns: int
    size: int


def stamp_file(path: str | Path) -> Stamp | None:
    """Return the stamp of a file, or None if it is missing or unreadable."""
    try:
        status = os.stat(path)  # noqa: PTH116 - a Path for each of thousands of files would take longer
    except OSError:
        return None
    return Stamp(status.st_mtime_ns, status.st_size)


def stamp_files(paths: Iterable[str | Path], *, skipped_folders: tuple[str, ...] = ()) -> dict[str, Stamp]:
    """Return the stamp of each file at or below the paths, sorted by path.

    Args:
        paths: Files and folders, which need not exist. Symbolic links to folders inside them are not followed.
        skipped_folders: The names of folders to leave out.
    """
    files = sorted(file for path in paths for file in _list_files(str(path), skipped_folders))
    return {file: stamp for file in files if (stamp := stamp_file(file))}


def _list_files(path: str, skipped_folders: tuple[str, ...]) -> Iterator[str]:
    if Path(path).is_file():
        yield path
        return
    with suppress(OSError), os.scandir(path) as entries:
        for entry in entries:
            if entry.is_dir(follow_symlinks=False):
                if entry.name not in skipped_folders:
                    yield from _list_files(entry.path, skipped_folders)
            elif entry.is_file():
                yield entry.path
