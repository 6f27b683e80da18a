"""The one check that a source file must pass before it is read: with its links resolved, it is in the source's folder.

A pull request can add a symbolic link or a `$ref`, and whatever Apiglot reads may end up on a public page.
"""

import glob
import os
from itertools import takewhile
from pathlib import Path

from apiglot.errors import SourceError, UnreadableSourceError

DESCRIPTORS = ("/dev/fd/", "/dev/stdin", "/proc/self/fd/")
"""A shell passes pipes and redirections under these names, which are links."""


class OutsideRootError(SourceError):
    """A link or a reference leaves the folder of its source."""


class PathGuard:
    """Admits the files inside some folders, and a file descriptor that the user named.

    Attributes:
        is_redirected: The source's name is a link to another folder of its repository. Whoever made the link chose that
            folder, so references must not reach the files in it.
    """

    def __init__(self, *roots: Path | None, descriptor: Path | None = None, is_redirected: bool = False) -> None:
        self.is_redirected = is_redirected
        self._descriptor = descriptor
        self._roots = tuple(_resolve(root) for root in roots if root)

    def contains(self, path: Path) -> bool:
        """Return whether a path, with its links resolved, is in one of the folders."""
        return any(map(_resolve(path).is_relative_to, self._roots))

    def admit(self, path: Path, where: str = "") -> Path:
        """Return a path with its links resolved.

        Raises:
            OutsideRootError: It is in none of the folders.
        """
        real = _resolve(path)
        if not self.contains(real):
            message = "outside the source's folder; set `source_root` in apiglot.yml to allow it"
            raise OutsideRootError(f"links to a place {message}" if where else message, where=where)
        return real

    def read(self, path: Path, limit: int, where: str = "") -> bytes:
        """Return the content of a file, up to one byte more than `limit`, which shows that it is too large.

        Raises:
            OutsideRootError: The file is in none of the folders.
            SourceError: It cannot be read.
        """
        if path != self._descriptor:
            path = self.admit(path, where)
        try:
            with path.open("rb") as file:
                return file.read(limit + 1)
        except OSError as error:
            raise UnreadableSourceError(f"cannot be read: {error.strerror}; check the path", where=where) from None


def create_path_guard(pattern: Path, source_root: Path | None, where: str) -> PathGuard:
    """Return the guard for a file, folder or glob that the user named.

    It admits the named file, the named folder, or the part of a glob before its first wildcard. A link in the name
    itself must stay inside its git repository or, without one, its own folder.

    Args:
        pattern: The name.
        source_root: Another folder to admit.
        where: The name for messages.

    Raises:
        OutsideRootError: The name leads through a link to another folder.
    """
    named = pattern.absolute()
    if named.as_posix().startswith(DESCRIPTORS):
        return PathGuard(descriptor=named)
    may_be_glob = not os.path.lexists(named)
    if may_be_glob:
        literal_parts = takewhile(lambda part: glob.escape(part) == part, pattern.parts)
        named = Path(*literal_parts).absolute()
    is_redirected = False
    for link in (*reversed(named.parents), named):
        if not link.is_symlink():
            continue
        folder = _resolve(link.parent)
        repository = next((parent for parent in (folder, *folder.parents) if (parent / ".git").exists()), None)
        # Other links above the source, such as /home, belong to the machine and not to a pull request.
        if link == named or repository or _is_in_working_directory(folder):
            PathGuard(repository or folder, source_root).admit(link, where)  # Raises if the link leads outside.
            if not PathGuard(folder, source_root).contains(link):
                is_redirected = True
    return PathGuard(named, source_root, is_redirected=is_redirected)


def _is_in_working_directory(folder: Path) -> bool:
    working = Path.cwd()
    is_file_system_root = working == working.parent
    return not is_file_system_root and folder.is_relative_to(working)


def _resolve(path: Path) -> Path:
    # Unlike Path.resolve, this does not raise on a loop of links.
    return Path(os.path.realpath(path))
