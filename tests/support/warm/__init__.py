"""Start Apiglot, MkDocs and their workers as forks of a process that has run them, which saves two seconds each.

`find_warm_programs` returns a folder with `apiglot`, `mkdocs` and `python`. Each is a launcher (client.py) that hands
its arguments, directory, environment and open files to a server (server.py). The server runs only a rehearsal
itself, so no run sees the state of another.

A fork has its modules loaded already, and shares its hash seed with the others. It is not in the caller's process
group, and does not have its limits. So a test of imports, determinism, signals or limits starts `sys.executable`, and
uses the fixture `real_workers` if it builds in its own process.
"""

import atexit
import os
import shlex
import socket
import subprocess
import sys
import tempfile
from contextlib import ExitStack, chdir
from functools import cache
from pathlib import Path

INSTALLED = Path(sys.executable).parent
"""The programs of the environment in which the tests run."""
_HERE = Path(__file__).parent
_ENVIRONMENT = dict(os.environ)
"""The variables before any test changes them."""


@cache
def find_warm_programs(installed: Path = INSTALLED) -> Path:
    """Return a folder of launchers for the environment whose programs are in `installed`."""
    # Elsewhere, forking a process that has loaded native libraries is unsafe or impossible.
    if sys.platform != "linux":
        return installed
    stack = ExitStack()
    atexit.register(stack.close)
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="warm-")))
    python = installed / "python"
    stack.enter_context(_start_server(python, folder / "socket"))
    client = (python, "-S", "-P", _HERE / "client.py", folder / "socket")
    programs = folder / "bin"
    programs.mkdir()
    _write_launcher(programs / "python", *client)
    for name in ("apiglot", "mkdocs"):
        _write_launcher(programs / name, *client, installed / name)
    return programs


def build_search_path() -> str:
    """Return a `PATH` with the launchers first, and then the other programs of the tests' environment."""
    return os.pathsep.join(map(str, (find_warm_programs(), INSTALLED, os.environ["PATH"])))


def _start_server(python: Path, address: Path) -> subprocess.Popen[bytes]:
    """Start a server that ends when its input closes. It is a child process, so `--cpu-times` counts its forks."""
    with socket.socket(socket.AF_UNIX) as listener:
        # The path of a socket is limited to 107 bytes, which a long TMPDIR exceeds.
        with chdir(address.parent):
            listener.bind(address.name)
        listener.listen()
        return subprocess.Popen(
            [python, _HERE / "server.py", str(listener.fileno()), address.with_name("bin") / "python"],
            env=_ENVIRONMENT,
            cwd=address.parent,
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            pass_fds=[listener.fileno()],
            start_new_session=True,  # Ctrl+C is for pytest.
        )


def _write_launcher(path: Path, *command: object) -> None:
    path.write_text(f'#!/bin/sh\nexec {shlex.join(map(str, command))} "$@"\n', encoding="utf-8")
    path.chmod(0o755)
