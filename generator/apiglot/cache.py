"""The build cache in `.apiglot/cache/`, and the digests that its entries are keyed on.

Both stages of a build use it, and `check` keeps its results for each text there.

An entry is disposable. One that is missing, damaged or from another installation is ignored, and its work is redone.
So is one that was copied into the folder, as by a checkout: whoever committed it could have put anything in it.
"""

import contextlib
import marshal
import os
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from hashlib import sha256
from pathlib import Path

import msgspec

from apiglot.errors import OutputError
from apiglot.files.stamps import Stamp, stamp_file
from apiglot.files.state_folder import CACHE_DIR, IGNORE_FILE, create_cache_folder, locate_state, write_cache_file
from apiglot.i18n.catalogs.shared import list_shared_files, list_shared_folders
from apiglot.installation import identify_installation
from apiglot.model.storage.oversized import read_project_file

_CHECKSUM_BYTES = sha256().digest_size


def digest(data: bytes) -> str:
    """Return a short digest of some bytes."""
    return sha256(data).hexdigest()[:32]


def digest_values(*values: object) -> str:
    """Return a digest of plain data: Python's own scalars and containers.

    Convert other objects first. Their `repr` can omit content, or show an address, in any release of their library.
    """
    return digest(repr(values).encode())


def read_file(path: str | Path) -> bytes | None:
    """Return the content of a regular file, or None if there is none or it is unreadable."""
    try:
        if not os.path.isfile(path):  # noqa: PTH113 - a Path for each of thousands of files would take longer
            return None
        return read_project_file(path)
    except OSError:
        return None


def walk(folder: str | Path) -> Iterator[str]:
    """Yield the files below a folder, following symbolic links as MkDocs and Jinja do."""
    for parent, _, names in os.walk(folder, followlinks=True):
        yield from (f"{parent}{os.sep}{name}" for name in names)


class InputFiles:
    """The digests of a build step's input files, and whether any of them changed while the step ran.

    Attributes:
        digests: By path; empty for a file that does not exist.
    """

    def __init__(self) -> None:
        self._stamps: dict[str, Stamp | None] = {}
        self.digests: dict[str, str] = {}

    def list_folder(self, folder: str | Path) -> list[str]:
        """Return the result of `walk`, sorted. From now on, adding or removing a file there counts as a change."""
        self._stamps.setdefault(str(folder), stamp_file(folder))
        files: list[str] = []
        for parent, folders, names in os.walk(folder, followlinks=True):
            for name in folders:
                path = f"{parent}{os.sep}{name}"
                self._stamps.setdefault(path, stamp_file(path))
            files += (f"{parent}{os.sep}{name}" for name in names)
        return sorted(files)

    def add(self, paths: Iterable[str | Path]) -> None:
        """Record the content of files."""
        for path in sorted(set(map(str, paths)) - self.digests.keys()):
            self._stamps.setdefault(path, stamp_file(path))
            data = read_file(path)
            self.digests[path] = "" if data is None else digest(data)

    def add_shared_catalogs(self, project: Path, sources: Sequence[str], stems: Container[str] | None = None) -> None:
        """Record the files of the `translations.shared` setting, or those with certain names."""
        for folder in list_shared_folders(project, sources):
            self.list_folder(folder)
        self.add(path for path in list_shared_files(project, sources) if stems is None or path.stem in stems)

    def were_modified(self) -> bool:
        """Return whether a file was saved, added or removed meanwhile. The step may then have read either state."""
        return any(stamp_file(path) != stamp for path, stamp in self._stamps.items())


def has_cache(project: Path) -> bool:
    """Return whether a command has created the project's cache."""
    return read_file(project / IGNORE_FILE) is not None


def read_entry[T](project: Path, name: str, kind: type[T]) -> T | None:
    """Return a cache entry, or None if it is missing, damaged, or from another installation or folder."""
    try:
        stored = memoryview(read_file(locate_state(project, f"{CACHE_DIR}/{name}")) or b"")
        checksum, content = stored[:_CHECKSUM_BYTES], stored[_CHECKSUM_BYTES:]
        if checksum != _compute_checksum(project, name, content):
            return None
        return msgspec.msgpack.decode(content, type=kind)
    except OSError, OutputError, msgspec.DecodeError:
        return None


def write_entry(project: Path, name: str, entry: object) -> None:
    """Store a cache entry. Errors are ignored: the work is then redone, and a partial write fails the checksum."""
    with contextlib.suppress(OSError, OutputError, UnicodeError):
        content = msgspec.msgpack.encode(entry)
        create_cache_folder(project)
        write_cache_file(project, name, _compute_checksum(project, name, content), content)


def _compute_checksum(project: Path, name: str, content: bytes | memoryview) -> bytes:
    checksum = sha256(f"{identify_installation()} {_identify_folder(project)} {name} ".encode())
    checksum.update(content)
    return checksum.digest()


def _identify_folder(project: Path) -> str:
    """Return a value that no copy of the cache has, even at the same path, and that a commit cannot set.

    The file system chooses the inode and the change time of the folder's .gitignore, which is written only once.
    """
    status = locate_state(project, IGNORE_FILE).stat()
    return f"{status.st_ino} {status.st_ctime_ns}"


class CachedResults[ResultT]:
    """One cache entry, with the results of a slow step for many texts, so that the next run repeats only the new ones.

    A result is stored under a digest of the very values that it was computed from, so it cannot become stale.
    """

    def __init__(self, project: Path, name: str, kind: type[ResultT], shared_inputs: object = None) -> None:
        """Read the results of the last run.

        Args:
            project: The project's folder.
            name: The name of the cache entry.
            kind: The type of a result.
            shared_inputs: The records or plain data that every result depends on.
        """
        self._project = project
        self._name = name
        self._shared_digest = _digest_inputs(shared_inputs)
        self._stored: dict[str, ResultT] = read_entry(project, name, dict[str, kind]) or {}  # type: ignore[valid-type]
        self._used: dict[str, ResultT] = {}

    def recall(self, inputs: object, compute: Callable[[], ResultT]) -> ResultT:
        """Return the result for some records or plain data. `compute` runs only if they are new."""
        key = _digest_inputs((self._shared_digest, inputs))
        if key not in self._used:
            self._used[key] = self._stored[key] if key in self._stored else compute()
        return self._used[key]

    def save(self) -> None:
        """Replace the stored results with those of this run. A project without a cache does not get one."""
        if self._used.keys() != self._stored.keys() and has_cache(self._project):
            write_entry(self._project, self._name, self._used)


def _digest_inputs(inputs: object) -> str:
    # The order of a set differs between processes.
    data = msgspec.to_builtins(inputs, order="deterministic")
    # This is faster than `repr`. Later versions of the format also record which equal objects are the same one.
    return digest(marshal.dumps(data, 2))
