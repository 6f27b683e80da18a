"""Run the user's command that renders or generates the sources, for `--render`.

With `--render 'helm template chart > crds.yaml'`, the base is copied to a temporary folder, and the command runs there.
If it read the working tree instead, both sides would be equal and every break would pass. Most of this module detects
that.
"""

import filecmp
import shutil
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from apiglot.changes.notices import report_unchecked_api
from apiglot.commands.comparing.sides.loading import Side
from apiglot.commands.comparing.sides.rendering.isolation import Isolation, find_escape
from apiglot.commands.comparing.sides.trees import CommitTree, Tree
from apiglot.errors import ConfigError, SourceError
from apiglot.git_process import copy_environment, run_git
from apiglot.model.api import Api

_QUOTED_LINES = 3


class RenderFailedError(SourceError):
    """The command of `--render` failed."""


class RenderedTree(CommitTree):
    """A whole commit in a temporary folder, with the output of a command that ran in it.

    Raises:
        ConfigError: The name is not a revision, or the command names the working tree.
        RenderFailedError: The command failed, or its output does not come from this commit.
    """

    def __init__(self, folder: Path, name: str, command: str) -> None:
        super().__init__(folder, name)
        isolation = Isolation(self.working.top, self.top)
        if isolation.names_checkout(command):
            message = "This names the working tree, but must also run in copies of other commits. Use relative paths."
            raise ConfigError(message, where="--render")

        self.revision.check_out(self.top)
        run_git(self.top, "init", "--quiet")  # Scripts ask git for the top of the repository.
        directory = self.locate(Path.cwd().resolve())
        if not directory.is_dir():
            raise RenderFailedError("--render cannot run, because this commit lacks the current folder", where=name)

        committed = _list_files(self.top)
        _run_command(command, directory, isolation.create_environment(), where=name)
        if leak := isolation.explain_leak():
            raise RenderFailedError(f"--render {leak}", where=name)
        if self._renders_without_files(command, directory, committed):
            message = (
                "--render writes the same output without this commit's files, so it reads them from elsewhere; "
                "make the command build and start the program that it uses"
            )
            raise RenderFailedError(message, where=name)
        if option := find_escape(command):
            message = f"--render may import the working tree unnoticed; remove `{option}` from the command"
            raise RenderFailedError(message, where=name)

    def _renders_without_files(self, command: str, directory: Path, committed: Mapping[Path, int]) -> bool:
        """Return whether the command repeats its output in empty folders, as a prebuilt program or a server does."""
        empty = Path(tempfile.mkdtemp(dir=self.top.parent))
        for folder in {file.parent for file in committed}:
            (empty / folder).mkdir(parents=True, exist_ok=True)
        run_git(empty, "init", "--quiet")
        environment = Isolation(self.working.top, empty).create_environment()
        try:
            _run_command(command, empty / directory.relative_to(self.top), environment, where="empty folder")
        except RenderFailedError:
            return False

        written = {file for file, modified in _list_files(self.top).items() if committed.get(file) != modified}
        _, different, missing = filecmp.cmpfiles(self.top, empty, list(map(str, written)), shallow=False)
        has_output = any((self.top / file).stat().st_size > 0 for file in written)
        return has_output and not different and not missing

    def fetch(
        self,
        path: Path,
        rules: Sequence[str] | None = (),
        *,
        suffixes: tuple[str, ...] = (),  # noqa: ARG002 - every file is on disk already
        within: Sequence[Path] = (),  # noqa: ARG002
    ) -> None:
        """Record the unread submodules. A file that the command deleted stays deleted."""
        self.require(path, rules)


def open_commit(folder: Path, name: str, command: str) -> CommitTree:
    """Return the tree of a commit, rendered if there is a command. See `RenderedTree`."""
    return RenderedTree(folder, name, command) if command else CommitTree(folder, name)


def open_revision(folder: Path, name: str | None, command: str) -> Tree:
    """Return the tree of the commit `name`, or else the working tree. A `command` is run in that tree.

    Raises:
        ConfigError: The name is not a revision, or the command names the working tree and would run for a commit.
        RenderFailedError: The command failed.
    """
    if name:
        return open_commit(folder, name, command)
    if command:
        _run_command(command, Path.cwd(), copy_environment(), where="working tree")
    return Tree(folder)


def create_unrendered_side(name: str, error: RenderFailedError) -> Side:
    """Return a base that fails the run. A command that never works there would otherwise switch the diff off."""
    explanation = "the command must also work in a clean copy of this commit, without ignored files"
    return Side(name=name, api=Api(), notices=(report_unchecked_api(name, explanation, error.message),))


def _list_files(top: Path) -> dict[Path, int]:
    """Return the modification time of each file, by its path from the top. Git's and Python's own are left out."""
    files = {path.relative_to(top): path.stat().st_mtime_ns for path in top.rglob("*") if path.is_file()}
    return {path: modified for path, modified in files.items() if not {".git", "__pycache__"} & set(path.parts)}


def _run_command(command: str, directory: Path, environment: Mapping[str, str], *, where: str) -> None:
    """Run a command so that any failing step fails it. Kinds that are missing from the base would pass for new."""
    shell = ["bash", "-o", "pipefail"] if shutil.which("bash") else ["sh"]
    result = subprocess.run(  # noqa: S603 - the command is the user's own argument
        [*shell, "-e", "-c", command],
        cwd=directory,
        env=environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=False,
    )
    if result.returncode:
        lines = (result.stderr or result.stdout).decode(errors="replace").strip().splitlines()
        output = " ".join(lines[-_QUOTED_LINES:]) or "no output"
        raise RenderFailedError(f"--render exited with {result.returncode}: {output}", where=where)
