"""The files of one side on disk: the working tree itself, or the needed parts of a commit in a temporary folder.

Callers treat both alike: `tree.fetch(tree.top / "model")` makes sure that the folder is on disk, and they then read it
as ordinary files.
"""

import glob
import os
import shutil
import tempfile
import weakref
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from itertools import takewhile
from pathlib import Path
from typing import NamedTuple

from apiglot.commands.comparing.sides.git import GitRevision, list_sparse_files, list_submodules
from apiglot.errors import SourceError
from apiglot.files.plan import read_tree
from apiglot.model.storage.oversized import read_project_file
from apiglot.workspace.state import path_in_repository


class Gap(NamedTuple):
    """A submodule that could not be read."""

    commit: str
    rules: frozenset[str]
    """The rules that need its files."""


class Tree:
    """The working tree that contains a folder.

    Attributes:
        top: The top of the repository, or the folder itself outside of one.
        gaps: The submodules that `fetch` needed and could not read, by path.
    """

    def __init__(self, folder: Path) -> None:
        folder = folder.resolve()
        depth = path_in_repository(folder).count("/")
        self.top = folder.parents[depth - 1] if depth else folder
        self.gaps: dict[str, Gap] = {}

    def locate(self, path: Path) -> Path:
        """Return the place in this tree of a path of the working tree."""
        return path

    def describe(self, path: Path) -> str:
        """Return a path of this tree relative to its top."""
        return Path(os.path.relpath(path, self.top)).as_posix()

    def contains(self, path: Path) -> bool:
        """Return whether a path is inside this tree, going by its name."""
        return Path(os.path.normpath(path)).is_relative_to(self.top)

    def fetch(
        self,
        path: Path,
        rules: Sequence[str] | None = (),
        *,
        suffixes: tuple[str, ...] = (),  # noqa: ARG002 - the working tree has every file already
        within: Sequence[Path] = (),  # noqa: ARG002
    ) -> None:
        """Make a file or folder of this tree available on disk.

        Args:
            path: Its place in this tree. Nothing happens if it does not exist.
            rules: The rules that cannot run without its files. With None, a gap in them is not recorded.
            suffixes: Only the files that end with one of these are needed.
            within: The folders that a link below it must not leave. Default: the repository.
        """
        self.require(path, rules)

    def require(self, path: Path, rules: Sequence[str] | None) -> None:
        """Record the unread submodules that have files for a path, with the rules that need them."""
        wanted = Path(os.path.normpath(path))
        for folder, commit in self._empty_submodules.items():
            if (self.top / folder).is_relative_to(wanted) or wanted.is_relative_to(self.top / folder):
                self._record_gap(folder, commit, rules)

    def is_link(self, path: Path) -> bool:
        """Return whether a path of this tree is a symbolic link, or leads through one."""
        return path.resolve() != path

    def read(self, path: Path) -> bytes | None:
        """Return the content of a file of this tree, or None if there is none."""
        self.fetch(path, rules=None)
        return read_project_file(path) if path.is_file() else None

    def has_file(self, name: str) -> bool:
        """Return whether a file or folder exists, given its path from the top. It need not be checked out."""
        return os.path.lexists(self.top / name) or name in self.sparse_files

    @cached_property
    def sparse_files(self) -> Mapping[str, str]:
        """The id of each file that a sparse checkout leaves out, by its path from the top."""
        return {} if isinstance(self, CommitTree) else list_sparse_files(self.top)

    def _record_gap(self, folder: str, commit: str, rules: Sequence[str] | None) -> None:
        if rules is not None:
            known = self.gaps.get(folder, Gap(commit, frozenset()))
            self.gaps[folder] = Gap(commit, known.rules.union(rules))

    @cached_property
    def _empty_submodules(self) -> Mapping[str, str]:
        return dict(self._iter_empty_submodules(self.top)) if (self.top / ".git").exists() else {}

    def _iter_empty_submodules(self, repository: Path) -> Iterator[tuple[str, str]]:
        for folder, commit in list_submodules(repository).items():
            if (repository / folder / ".git").exists():
                yield from self._iter_empty_submodules(repository / folder)
            else:
                yield self.describe(repository / folder), commit


class CommitTree(Tree):
    """A commit, laid out like the repository so that `../` keeps its meaning. Links become plain files.

    Attributes:
        revision: The commit, seen from the top of the repository.
        working: The working tree.

    Raises:
        ConfigError: The name is not a revision.
    """

    def __init__(self, folder: Path, name: str) -> None:
        self.working = Tree(folder)
        self.revision = GitRevision(self.working.top, name)
        temporary = Path(tempfile.mkdtemp(prefix="apiglot-")).resolve()
        weakref.finalize(self, shutil.rmtree, temporary, ignore_errors=True)
        self.top = temporary / "repository"
        self.top.mkdir()
        self.gaps = {}

    def locate(self, path: Path) -> Path:
        """Return the place in this tree of a path of the working tree. A path outside the repository stays."""
        return self.top / self.working.describe(path) if self.working.contains(path) else path

    def locate_working(self, path: Path) -> Path:
        """Return the place in the working tree of a path of this tree."""
        return Path(os.path.normpath(self.working.top / self.describe(path)))

    def fetch(
        self,
        path: Path,
        rules: Sequence[str] | None = (),
        *,
        suffixes: tuple[str, ...] = (),
        within: Sequence[Path] = (),
    ) -> None:
        """Copy the files that are not yet on disk out of git. A submodule's current files stand in for unread ones."""
        if not self.contains(path):
            return
        name = self.describe(path)
        resolved_name = self.revision.follow_links(name)
        folders = [self.revision.follow_links(self.describe(folder)) for folder in within]
        files = self.revision.read_files(resolved_name, suffixes=suffixes, folders=folders)
        self.require(path, rules)
        for folder in self.revision.find_unread_submodules(resolved_name):
            # One of the two contains the other, and only the inner one is needed.
            inner_path = max(folder, resolved_name, key=len)
            files |= self._read_working_files(inner_path, suffixes)
        for file, content in files.items():
            target = self.top / name / Path(file).relative_to(resolved_name)
            # A path may be a file in the commit and a folder in the working tree, or the reverse.
            with suppress(FileExistsError, NotADirectoryError, IsADirectoryError):
                target.parent.mkdir(parents=True, exist_ok=True)
                if not target.exists():
                    target.write_bytes(content)

    def require(self, path: Path, rules: Sequence[str] | None) -> None:
        """Record the unread submodules that have files for a path, with the rules that need them."""
        resolved_name = self.revision.follow_links(self.describe(path))
        for folder, commit in self.revision.find_unread_submodules(resolved_name).items():
            self._record_gap(folder, commit, rules)

    def is_link(self, path: Path) -> bool:
        """Return whether a path was a symbolic link in the commit, or led through one."""
        return self.revision.follow_links(self.describe(path)) != self.describe(path)

    def has_file(self, name: str) -> bool:
        """Return whether the commit has a file or folder, given its path from the top."""
        return bool(self.revision.get_object_id(name) or self.revision.list_files(name))

    def find_refused_links(self, path: Path, within: Sequence[Path]) -> Mapping[str, SourceError]:
        """Return the links below a folder that `fetch` skips, by their path from the top."""
        folders = [self.describe(folder) for folder in within]
        return self.revision.find_refused_links(self.describe(path), folders=folders)

    def _read_working_files(self, name: str, suffixes: tuple[str, ...]) -> dict[str, bytes]:
        """Return the working tree's files at or below a path, without links and without git's own files."""
        top = self.working.top
        files = {name: (top / name).read_bytes()} if (top / name).is_file() else read_tree(top, name, suffixes=suffixes)
        outside_git = [path for path in files if ".git" not in Path(path).parts]
        return {path: files[path] for path in outside_git if not self.working.is_link(top / path)}


def strip_glob(pattern: str) -> str:
    """Return the part of a path before its first wildcard."""
    literal_parts = takewhile(lambda part: glob.escape(part) == part, Path(pattern).parts)
    return str(Path(*literal_parts))
