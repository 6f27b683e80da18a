"""Run a program in another process. `apiglot` and `mkdocs` start from a warm one."""

import os
import subprocess
from pathlib import Path

from tests.support.warm import build_search_path


def run_program(
    *command: object, cwd: Path, exit_code: int | None = 0, **variables: str
) -> subprocess.CompletedProcess[str]:
    """Run a program with further environment variables, and require an exit code unless it is None."""
    environment = os.environ | {"PATH": build_search_path()} | variables
    words = list(map(str, command))
    result = subprocess.run(words, cwd=cwd, env=environment, capture_output=True, text=True, check=False)
    assert exit_code in {None, result.returncode}, f"exit code {result.returncode}:\n{result.stdout}{result.stderr}"
    return result


def capture_output(*command: object, cwd: Path, exit_code: int | None = 0) -> str:
    """Run a program, and return what it printed on both streams."""
    result = run_program(*command, cwd=cwd, exit_code=exit_code)
    return result.stdout + result.stderr
