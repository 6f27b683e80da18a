"""The build cache in `.apiglot/cache/`, and the digests that its entries are keyed on.

An entry is disposable. One that is missing, damaged or from another installation is ignored, and its work is redone.
"""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterable, Iterator
from hashlib import sha256
from pathlib import Path
from typing import TypeVar

import msgspec

from apiglot.file_stamps import stamp_file
from apiglot.installation import identify_installation
from apiglot.site.records import STATE_DIR

CACHE_DIR = f"{STATE_DIR}/cache"
_CHECKSUM_BYTES = sha256().digest_size
_Entry = TypeVar("_Entry")


def digest(data: bytes) -> str:
    """Return a short digest of some bytes."""
    return sha256(data).hexdigest()[:32]


def digest_values(*values: object) -> str:
    """Return a digest of values whose `repr` shows all their content, such as records."""
    return digest(repr(values).encode())


def read_file(path: str | Path) -> bytes | None:
    """Return the content of a regular file, or None if there is none or it is unreadable."""
    try:
        if not os.path.isfile(path):  # noqa: PTH113 - a Path for each of thousands of files would take longer
            return None
        with open(path, "rb", buffering=0) as file:  # noqa: PTH123
            return file.read()
    except OSError:
        return None


def walk(folder: str | Path) -> Iterator[str]:
    """Yield the files below a folder, following symbolic links as MkDocs and Jinja do."""
    for parent, _, names in os.walk(folder, followlinks=True):
        yield from (f"{parent}{os.sep}{name}" for name in names)


class InputFiles:
    """The content of some files at the start of a step.

    Attributes:
        digests: By path; empty for a file that does not exist.
    """

    def __init__(self, paths: Iterable[str | Path]) -> None:
        self._stamps = {path: stamp_file(path) for path in sorted(set(map(str, paths)))}
        self.digests = {path: "" if (data := read_file(path)) is None else digest(data) for path in self._stamps}

    def were_modified(self) -> bool:
        """Return whether a file was saved meanwhile. The step may then have read either version."""
        return any(stamp_file(path) != stamp for path, stamp in self._stamps.items())


def read_entry(project: Path, name: str, kind: type[_Entry]) -> _Entry | None:
    """Return an entry, or None unless this installation wrote exactly these bytes under this name."""
    stored = memoryview(read_file(project / CACHE_DIR / name) or b"")
    checksum, content = stored[:_CHECKSUM_BYTES], stored[_CHECKSUM_BYTES:]
    if checksum != _compute_checksum(name, content):
        return None
    try:
        return msgspec.msgpack.decode(content, type=kind)
    except msgspec.DecodeError:
        return None


def write_entry(project: Path, name: str, entry: object) -> None:
    """Store an entry. A failure only means that its work is redone, and a partial write fails the checksum."""
    path = project / CACHE_DIR / name
    with contextlib.suppress(OSError, UnicodeError):
        content = msgspec.msgpack.encode(entry)
        path.parent.mkdir(parents=True, exist_ok=True)
        # Never write through a link.
        path.unlink(missing_ok=True)
        with path.open("xb") as file:
            file.writelines((_compute_checksum(name, content), content))


def _compute_checksum(name: str, content: bytes | memoryview) -> bytes:
    checksum = sha256(f"{identify_installation()} {name} ".encode())
    checksum.update(content)
    return checksum.digest()
