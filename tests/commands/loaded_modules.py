"""Find the modules that a command loads in a new process."""

import subprocess
import sys


def list_loaded_modules(project, *arguments):
    script = "import atexit, sys; atexit.register(lambda: print(*sys.modules)); from apiglot.cli import main; main()"
    command = [sys.executable, "-c", script, *arguments]
    result = subprocess.run(command, cwd=project, capture_output=True, text=True, check=False)
    return {name.removeprefix("apiglot.") for name in result.stdout.splitlines()[-1].split()}
