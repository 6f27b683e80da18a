"""Run the `apiglot` command in the test's process."""

import shlex
from collections.abc import Callable
from contextlib import chdir, nullcontext
from pathlib import Path

from apiglot.cli import main
from click.testing import CliRunner, Result

Apiglot = Callable[..., Result]


def run_apiglot(*words: object, exit_code: int | None = 0, cwd: Path | None = None, stdin: str | None = None) -> Result:
    """Run a command, and require an exit code unless it is None. A traceback always fails the test."""
    with chdir(cwd) if cwd else nullcontext():
        result = CliRunner().invoke(main, list(map(str, words)), input=stdin, catch_exceptions=False)
    assert exit_code in {None, result.exit_code}, f"exit code {result.exit_code}:\n{result.output}"
    return result


def run_line(line: str, exit_code: int | None = 0, cwd: Path | None = None) -> Result:
    """Like `run_apiglot`, with the words as a shell would split them: `run_line("init . --title 'Two words'")`."""
    return run_apiglot(*shlex.split(line), exit_code=exit_code, cwd=cwd)
