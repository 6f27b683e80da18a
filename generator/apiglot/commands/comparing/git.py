"""Read a project's files at a git revision."""

from __future__ import annotations

import io
import posixpath
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path, PurePath

from apiglot.errors import ConfigError
from apiglot.sources.gate import Gate, OutsideRootError

_LINK = "120000"
_MAX_STEPS = 256
"""A path that takes more steps to follow has a loop of links."""


class GitRevision:
    """A commit, seen from the project's directory.

    Args:
        root: The project's directory.
        name: The commit, branch or tag.
        folders: The folders that a symbolic link must not leave, relative to `root`.

    Raises:
        ConfigError: The name is not a revision, or git is not installed.
    """

    def __init__(self, root: Path, name: str, folders: Sequence[str] = (".",)) -> None:
        self._root = root
        self._folders = folders
        self._name = name
        self._commit = self._resolve(name)
        if not self._commit:
            raise ConfigError(self._explain_missing(), where=name)

    @property
    def commit(self) -> str:
        """The id of the commit."""
        return self._commit

    def read_files(self, *paths: str, required: tuple[str, ...] = ()) -> dict[str, bytes]:
        """Return the files at or below the given paths, which are relative to the project.

        This reads blobs directly. `git archive` would skip `export-ignore` paths and make the model look empty.

        Raises:
            SourceError: A file with a `required` suffix is a link that leaves the folders. Other ones are skipped.
        """
        entries = self._list_entries(*paths)
        links = [name for name, mode in entries.items() if mode == _LINK]
        refused = set(self._refuse_links(links, required)) if links else set()
        names = [name for name in entries if name not in refused]
        requests = "".join(f"{self._commit}:./{name}\n" for name in names)
        stream = io.BytesIO(self._read("cat-file", "--batch", "--follow-symlinks", stdin=requests.encode()))
        files = {}
        for name in names:
            *_, kind, size = stream.readline().split()
            content = stream.read(int(size) + 1)[:-1] if size.isdigit() else b""
            if kind == b"blob":
                files[name] = content
            elif size == b"missing":
                raise ConfigError(f"Git cannot read {name}. Compare with a checked-out directory.", where=self._name)
        return files

    def find_merge_base(self, other: GitRevision) -> str:
        """Return the latest commit that both revisions descend from. Raises ConfigError if there is none."""
        if commit := self._run("merge-base", self._commit, other._commit).stdout.decode().strip():
            return commit
        message = f"No common ancestor with {other._name}. In a shallow clone, run `git fetch --unshallow`."
        raise ConfigError(message, where=self._name)

    def count_commits_missing_from(self, name: str) -> int:
        """Return how many commits of this revision another one lacks, or 0 if they are not known to be related."""
        other = self._resolve(name)
        if not other or self._run("merge-base", self._commit, other).returncode:
            return 0
        return int(self._read("rev-list", "--count", f"{other}..{self._commit}"))

    def is_checked_out(self) -> bool:
        """Return whether this is the commit of the working tree."""
        return self._commit == self._resolve("HEAD")

    def list_tags(self, pattern: str) -> list[str]:
        """Return the repository's tags that match a glob, including those on other branches."""
        return self._read("tag", "--list", "--no-column", "--", pattern).decode(errors="replace").splitlines()

    def write_files(self, target: Path, *paths: str, required: tuple[str, ...] = ()) -> None:
        """Copy the files at or below the given paths into a directory. See `read_files`."""
        for path, content in self.read_files(*paths, required=required).items():
            (target / path).parent.mkdir(parents=True, exist_ok=True)
            (target / path).write_bytes(content)

    def _list_entries(self, *paths: str) -> dict[str, str]:
        """Return the mode of each file, by its path relative to the project."""
        listing = self._read("ls-tree", "-r", "-z", self._commit, "--", *paths).decode(errors="replace")
        entries = (line.partition("\t") for line in listing.split("\0"))
        return {name: details.partition(" ")[0] for details, _, name in entries if _is_plain_path(name)}

    def _refuse_links(self, names: list[str], required: tuple[str, ...]) -> Iterator[str]:
        """Yield the links that do not pass the gate, following them as they were in the commit."""
        links = {name for name, mode in self._list_entries().items() if mode == _LINK}
        # This folder does not exist, so the links of the working tree play no part.
        root = Path("/", self._commit, *self._root.resolve().parts[1:])
        gate = Gate(*(root / folder for folder in self._folders))
        for name in names:
            try:
                gate.admit(root / self._follow(name, links), f"{self._name}:{name}")
            except OutsideRootError:
                if name.endswith(required):
                    raise
                yield name

    def _follow(self, name: str, links: set[str]) -> str:
        path, waiting = "", name.split("/")
        for _ in range(_MAX_STEPS):
            if not waiting:
                break
            path = posixpath.normpath(posixpath.join(path, waiting.pop(0)))
            if path in links:
                target = self._read("cat-file", "blob", f"{self._commit}:./{path}").decode(errors="replace")
                path = "/" if target.startswith("/") else posixpath.dirname(path)
                waiting = target.split("/") + waiting
        return "/" if waiting else path

    def _resolve(self, name: str) -> str:
        result = self._run("rev-parse", "--verify", "--quiet", "--end-of-options", f"{name}^{{commit}}")
        return result.stdout.decode().strip()

    def _explain_missing(self) -> str:
        if self._resolve(f"origin/{self._name}"):
            return f"No such file, directory or git revision. Did you mean origin/{self._name}?"
        result = self._run("rev-parse", "--is-shallow-repository")
        if result.stdout.strip() == b"true":
            return "Not in this shallow clone. Run `git fetch --unshallow`, or check out with `fetch-depth: 0`."
        return f"No such file, directory or git revision{_format_stderr(result)}. Check the name."

    def _read(self, *arguments: str, stdin: bytes = b"") -> bytes:
        result = self._run(*arguments, stdin=stdin)
        if result.returncode:
            raise ConfigError(f"Cannot read the revision{_format_stderr(result)}. Fetch it again.", where=self._name)
        return result.stdout

    def _run(self, *arguments: str, stdin: bytes = b"") -> subprocess.CompletedProcess[bytes]:
        command = ["git", "-C", str(self._root), *arguments]
        try:
            return subprocess.run(command, input=stdin, capture_output=True, check=False)  # noqa: S603
        except FileNotFoundError:
            message = "No such file or directory. To compare with a revision, install git."
            raise ConfigError(message, where=self._name) from None


def _is_plain_path(name: str) -> bool:
    """Reject tree entries that would leave the directory they are written to."""
    path = PurePath(name)
    return bool(name) and "\n" not in name and not path.anchor and ".." not in path.parts


def _format_stderr(result: subprocess.CompletedProcess[bytes]) -> str:
    lines = result.stderr.decode(errors="replace").strip().splitlines()
    return f" (git: {lines[-1]})" if lines else ""
