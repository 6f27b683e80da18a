"""The checksums that tell an edited translated document from an outdated one.

A document has one checksum for each of its lines, in a file of its own. When git merges two regenerated copies of the
document, it merges that file in the same way, so the two still agree. A checksum of the whole would not.
"""

from __future__ import annotations

import re
import zlib
from collections import Counter
from collections.abc import Sequence
from difflib import SequenceMatcher
from pathlib import Path

from apiglot.errors import OutputError
from apiglot.files.plan import read_files

FORMAT = 1
_HEADER = f"# Apiglot detects edits of the document by these checksums of its lines. Commit it. Format {FORMAT}\n"
_FORMAT = re.compile(r"^# Apiglot .* Format (\d{1,9})\s*$", re.MULTILINE)
_CONFLICT = "======="
_CHECKSUM = re.compile(rf"^(?:[0-9a-f]{{8}}|{_CONFLICT})(?=\r?$)", re.MULTILINE)
_CONFLICT_MARKER = re.compile(rb"([<=>|])\1{6}(?: |$)")


def name_checksums(path: str) -> str:
    """Return the path of a document's checksums. Both are relative to the folder of its record."""
    return f".apiglot-checksums/{path}.txt"


def format_checksums(content: bytes) -> bytes:
    """Return the content of the checksum file for a document."""
    return (_HEADER + "".join(f"{checksum}\n" for checksum in list_checksums(content))).encode()


def list_checksums(content: bytes) -> list[str]:
    """Return the checksum of each line of a document."""
    return list(map(_compute_checksum, _split_lines(content)))


def read_checksums(folder: Path, path: str) -> list[str] | None:
    """Return the checksums of a document's lines, or None if it has none, as before 0.6.0.

    After a merge conflict, the list has the checksums of both sides, and git's separator between them.

    Raises:
        OutputError: They cannot be read, or have a newer format.
    """
    name = name_checksums(path)
    return parse_checksums(read_files(folder, [name]).get(name, b""), str(folder.absolute() / name))


def parse_checksums(content: bytes, where: str) -> list[str] | None:
    """Parse the content of a checksum file, or return None if it has no header. See `read_checksums`.

    Raises:
        OutputError: The file has a newer format.
    """
    text = content.decode("utf-8-sig", errors="replace")
    header = _FORMAT.search(text)
    if header is None:
        return None
    if int(header[1]) > FORMAT:
        raise OutputError("was written by a newer release; upgrade Apiglot", where=where)
    return _CHECKSUM.findall(text)


def is_unedited(content: bytes, checksums: Sequence[str]) -> bool:
    """Return whether a document is as Apiglot wrote it, or as git merged it from two such versions."""
    lines = _split_lines(content)
    written = [_compute_checksum(line) for line in lines if not _CONFLICT_MARKER.match(line)]
    if any(line.startswith(b"<<<<<<< ") for line in lines):
        # The conflicts in the checksums can have other bounds than those in the document.
        return set(written) <= set(checksums)
    if _CONFLICT in checksums:
        # Only the document was resolved, so it has some of these lines, in their order.
        remaining = iter(checksums)
        return all(checksum in remaining for checksum in written)
    return list(map(_compute_checksum, lines)) == list(checksums)


def count_differences(content: bytes, checksums: Sequence[str]) -> int:
    """Count the lines that were added to or removed from a document since `checksums` were recorded."""
    current, written = Counter(list_checksums(content)), Counter(checksums)
    return (current - written).total() + (written - current).total()


def find_new_lines(content: bytes, checksums: Sequence[str]) -> set[int]:
    """Return the numbers, from 0, of the lines that were added, changed or moved since `checksums` were recorded."""
    current = list_checksums(content)
    new_lines = set(range(len(current)))
    for _, start, size in SequenceMatcher(None, checksums, current).get_matching_blocks():
        new_lines.difference_update(range(start, start + size))
    return new_lines


def _split_lines(content: bytes) -> list[bytes]:
    """Ignore the white space that editors and git hooks remove from the end of a line or of the file."""
    return [line.rstrip() for line in content.removeprefix(b"\xef\xbb\xbf").rstrip().split(b"\n")]


def _compute_checksum(line: bytes) -> str:
    return f"{zlib.crc32(line):08x}"
