"""Run the user's command that renders or generates the sources, for `--render`."""

from __future__ import annotations

import re
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path
from string import Template

from apiglot.changes.notices import report_unchecked_api
from apiglot.commands.comparing.sides.loading import Side
from apiglot.commands.comparing.sides.trees import CommitTree, Tree
from apiglot.errors import ConfigError, SourceError
from apiglot.git_process import copy_environment, run_git
from apiglot.model.api import Api

_QUOTED_LINES = 3
_CHECKOUT_VARIABLES = ("GITHUB_WORKSPACE", "CI_PROJECT_DIR", "WORKSPACE")


class RenderFailedError(SourceError):
    """The command of `--render` failed."""


class RenderedTree(CommitTree):
    """A whole commit in a temporary folder, with the output of a command that ran in it.

    Raises:
        ConfigError: The name is not a revision, or the command names the working tree.
        RenderFailedError: The command failed.
    """

    def __init__(self, folder: Path, name: str, command: str) -> None:
        super().__init__(folder, name)
        environment = self._redirect_variables(command)
        self.revision.check_out(self.top)
        run_git(self.top, "init", "--quiet")  # Scripts ask git for the top of the repository.
        directory = self.locate(Path.cwd().resolve())
        if not directory.is_dir():
            raise RenderFailedError("--render cannot run, because this commit lacks the current folder", where=name)
        _run_command(command, directory, environment, where=name)

    def _redirect_variables(self, command: str) -> dict[str, str]:
        """Return the command's environment. Nothing may lead to the working tree, or both sides would be the same."""
        environment = copy_environment()
        checkouts = {
            variable: str(self.locate(Path(environment[variable]).resolve()))
            for variable in _CHECKOUT_VARIABLES
            if variable in environment
        }
        expanded = Template(command).safe_substitute(checkouts)
        if re.search(rf"(?<![\w.}}-]){re.escape(str(self.working.top))}(?![\w.-])", expanded):
            message = "This names the working tree, but must also run in copies of other commits. Use relative paths."
            raise ConfigError(message, where="--render")
        return environment | checkouts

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
    """Return the tree of a commit, or without a name the working tree. A command runs in either."""
    if name:
        return open_commit(folder, name, command)
    if command:
        _run_command(command, Path.cwd(), copy_environment(), where="working tree")
    return Tree(folder)


def create_unrendered_side(name: str, error: RenderFailedError) -> Side:
    """Return a base that fails the run. A command that never works there would otherwise switch the gate off."""
    explanation = "the command must also work in a clean copy of this commit, without ignored files"
    return Side(name=name, api=Api(), notices=(report_unchecked_api(name, explanation, error.message),))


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
