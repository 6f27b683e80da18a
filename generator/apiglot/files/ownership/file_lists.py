"""The list of the files that Apiglot wrote to an output folder.

Each writer keeps a file list in the folder, such as `.apiglot-pages`, and replaces or removes only those. The
list is committed, ignored and copied together with the files. It has one path per line and no digests, so it changes
only when a file is added or removed, and git can merge it.
"""

import os
import re
from collections.abc import Iterable, Iterator
from pathlib import Path, PurePosixPath
from typing import Literal, NamedTuple, get_args

from apiglot.errors import OutputError
from apiglot.files.plan import is_inner_path, read_files

Writer = Literal["site", "pages", "export", "single-file", "schemas", "stubs", "progress", "forwarding", "source"]
FORMAT = 1
_HEADER = f"# Apiglot replaces and removes only the files in this list. Do not edit it. Format {FORMAT}\n"
_FORMAT = re.compile(r"^# Apiglot .* Format (\d{1,9})$", re.MULTILINE)


def file_list_name(writer: Writer) -> str:
    """Return the file name of a writer's file list."""
    return f".apiglot-{writer}"


def format_file_list(paths: Iterable[str]) -> bytes:
    """Return the content of a file list. The paths are relative to its folder."""
    return os.fsencode(_HEADER + "".join(f"./{path}\n" for path in sorted(paths) if "\n" not in path))


def read_file_list(folder: Path, writer: Writer) -> frozenset[str] | None:
    """Return the paths that a writer recorded in a folder, or None if it has no file list.

    Other lines are skipped, so the conflict markers of a merge leave the files of both branches.

    Raises:
        OutputError: The file list cannot be read, or has a newer format.
    """
    name = file_list_name(writer)
    text = os.fsdecode(read_files(folder, [name]).get(name, b"")).replace("\r\n", "\n")
    header = _FORMAT.search(text)
    if header is None:
        return None
    if int(header[1]) > FORMAT:
        raise OutputError("was written by a newer release; upgrade Apiglot", where=str(folder.absolute() / name))
    paths = (line.removeprefix("./") for line in text.split("\n") if line.startswith("./"))
    return frozenset(filter(is_inner_path, paths))


class Listing(NamedTuple):
    """A line of a file list."""

    writer: Writer
    folder: Path
    path: str


class FileLists:
    """The file lists on disk, each read once."""

    def __init__(self) -> None:
        self._by_folder: dict[Path, dict[Writer, frozenset[str]]] = {}

    def find_listings(self, file: Path) -> Iterator[Listing]:
        """Yield the lines that name a file, in any folder above it. The file's path must be resolved."""
        for folder in file.parents:
            for writer, paths in self._read(folder).items():
                path = str(PurePosixPath(*file.parts[len(folder.parts) :]))
                if path in paths:
                    yield Listing(writer, folder, path)

    def _read(self, folder: Path) -> dict[Writer, frozenset[str]]:
        if folder not in self._by_folder:
            writers = [writer for writer in get_args(Writer) if os.access(folder / file_list_name(writer), os.R_OK)]
            self._by_folder[folder] = {writer: read_file_list(folder, writer) or frozenset() for writer in writers}
        return self._by_folder[folder]
