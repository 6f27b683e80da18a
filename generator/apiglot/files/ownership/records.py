"""The record of the files that Apiglot wrote to an output folder.

Each writer keeps a list of its files in the folder, such as `.apiglot-pages`, and replaces or removes only those. The
list is committed, ignored and copied together with the files. It has one path per line and no digests, so it changes
only when a file is added or removed, and git can merge it.
"""

from __future__ import annotations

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


def record_name(writer: Writer) -> str:
    """Return the file name of a writer's record."""
    return f".apiglot-{writer}"


def format_record(paths: Iterable[str]) -> bytes:
    """Return the content of a record that lists paths, which are relative to its folder."""
    return os.fsencode(_HEADER + "".join(f"./{path}\n" for path in sorted(paths) if "\n" not in path))


def read_record(folder: Path, writer: Writer) -> frozenset[str] | None:
    """Return the paths that a writer recorded in a folder, or None if there is no record.

    Other lines are skipped, so the conflict markers of a merge leave the files of both branches.

    Raises:
        OutputError: The record cannot be read, or has a newer format.
    """
    name = record_name(writer)
    text = os.fsdecode(read_files(folder, [name]).get(name, b"")).replace("\r\n", "\n")
    header = _FORMAT.search(text)
    if header is None:
        return None
    if int(header[1]) > FORMAT:
        raise OutputError("was written by a newer release; upgrade Apiglot", where=str(folder.absolute() / name))
    paths = (line.removeprefix("./") for line in text.split("\n") if line.startswith("./"))
    return frozenset(filter(is_inner_path, paths))


class Listing(NamedTuple):
    """A line of a record."""

    writer: Writer
    folder: Path
    path: str


class Records:
    """The records on disk, each read once."""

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
            writers = [writer for writer in get_args(Writer) if os.access(folder / record_name(writer), os.R_OK)]
            self._by_folder[folder] = {writer: read_record(folder, writer) or frozenset() for writer in writers}
        return self._by_folder[folder]
