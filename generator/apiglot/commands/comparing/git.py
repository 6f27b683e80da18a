"""Read a project's files at a git revision."""

from __future__ import annotations

import io
import subprocess
from pathlib import Path, PurePath

from apiglot.errors import ConfigError


class GitRevision:
    """A commit, seen from the project's directory.

    Raises:
        ConfigError: The name is not a revision, or git is not installed.
    """

    def __init__(self, root: Path, name: str) -> None:
        self._root = root
        self._name = name
        self._commit = self._resolve(name)
        if not self._commit:
            raise ConfigError(self._explain_missing(), where=name)

    def read_files(self, *paths: str) -> dict[str, bytes]:
        """Return the files at or below the given paths, which are relative to the project.

        This reads blobs directly. `git archive` would skip `export-ignore` paths and make the model look empty.
        """
        listing = self._read("ls-tree", "-r", "-z", "--name-only", self._commit, "--", *paths)
        names = [name for name in listing.decode(errors="replace").split("\0") if _is_plain_path(name)]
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

    def list_tags(self, pattern: str) -> list[str]:
        """Return the repository's tags that match a glob, including those on other branches."""
        return self._read("tag", "--list", "--no-column", "--", pattern).decode(errors="replace").splitlines()

    def write_files(self, target: Path, *paths: str) -> None:
        """Copy the files at or below the given paths into a directory."""
        for path, content in self.read_files(*paths).items():
            (target / path).parent.mkdir(parents=True, exist_ok=True)
            (target / path).write_bytes(content)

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
