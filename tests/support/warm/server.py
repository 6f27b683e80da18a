"""`server.py LISTENER LAUNCHER` runs rehearsal.py once, and forks for each request of client.py.

It answers with two lines: the ID of the fork, or 0 if the client must start Python itself, and the exit code.
It also runs in environments without pytest.
"""

import atexit
import fcntl
import gc
import io
import marshal
import multiprocessing
import os
import runpy
import select
import signal
import socket
import sys
import tempfile
import threading
from contextlib import suppress
from functools import cache
from importlib import import_module
from pathlib import Path
from types import ModuleType

READ_AT_START = ("PYTHON", "LANG", "LC_", "TZ", "COLUMNS")
"""Prefixes of the variables that Python or a loaded module reads only once."""
MAX_FILES = 253
"""Linux passes no more descriptors in one message."""


def main():
    listener = socket.socket(fileno=int(sys.argv[1]))
    multiprocessing.set_executable(sys.argv[2])  # The workers of a build are forks too.
    with listener:
        connection = wait_in_fork(listener)
    with connection:
        _, received, _, _ = socket.recv_fds(connection, 1, MAX_FILES)
        with connection.makefile("rb") as stream:
            arguments, folder, environment, umask, numbers = marshal.load(stream)  # noqa: S302 - from client.py
        if not can_fork(arguments, environment):
            connection.sendall(b"0\n")
            os._exit(0)
        if pid := os.fork():
            supervise(pid, connection, received)

    os.chdir(folder)
    os.umask(umask)
    os.environ.clear()
    os.environ.update(environment)
    tempfile.tempdir = None
    adopt_files(received, numbers)
    run_and_exit(arguments)


def wait_in_fork(listener):
    """Accept connections until the input closes. Only a fork returns, with its connection."""
    while sys.stdin not in select.select([listener, sys.stdin], [], [])[0]:
        warm_up()
        connection, _ = listener.accept()
        if not os.fork():
            return connection
        connection.close()
        # Ignoring SIGCHLD would be simpler, but would lose the forks' CPU time.
        with suppress(ChildProcessError):
            while os.waitpid(-1, os.WNOHANG)[0]:
                pass
    os._exit(0)


@cache
def warm_up():
    """Rehearse at the first request, because most runs of a few tests make none."""
    gc.disable()
    import_module("compiled_themes").share_compiled_templates(Path.cwd() / "templates")
    # If Apiglot is broken, each test should fail with its own message.
    with suppress(Exception, SystemExit):
        import_module("rehearsal").rehearse()
    del sys.path[0]  # This folder, which is not on the path of a new Python.
    sys.stdout.flush()
    # A collection in a fork would copy every page of these objects.
    gc.freeze()
    gc.enable()


def can_fork(arguments, environment):
    """Return whether a fork behaves like a new Python with these arguments and variables."""
    changed = {name for name, _ in environment.items() ^ os.environ.items()} - {"PYTHONUNBUFFERED"}
    has_program = bool(arguments) and (arguments[0] in {"-c", "-m"} or not arguments[0].startswith("-"))
    return has_program and not any(name.startswith(READ_AT_START) for name in changed)


def supervise(pid, connection, received):
    """Report the exit code of a fork, or kill it if its client dies first. This does not return."""
    for descriptor in received:
        os.close(descriptor)
    with suppress(ConnectionError):
        connection.sendall(b"%d\n" % pid)
    # A thread, because some builds of Python, such as uv's, have no `os.pidfd_open` to select on.
    threading.Thread(target=kill_with_client, args=(pid, connection), daemon=True).start()
    _, status = os.waitpid(pid, 0)
    with suppress(ConnectionError):
        connection.sendall(b"%d\n" % os.waitstatus_to_exitcode(status))
    os._exit(0)


def kill_with_client(pid, connection):
    """Kill a fork when its connection closes. The client sends nothing after its request."""
    select.select([connection], [], [])
    with suppress(ProcessLookupError):
        os.kill(pid, signal.SIGKILL)


def adopt_files(received, numbers):
    """Give the client's files the numbers that they have there, and open the three streams anew."""
    # First move them out of the way, because one may have the number that another needs.
    moved = [fcntl.fcntl(descriptor, fcntl.F_DUPFD, max(*received, *numbers) + 1) for descriptor in received]
    for descriptor in received:
        os.close(descriptor)
    for descriptor, number in zip(moved, numbers, strict=True):
        os.dup2(descriptor, number)
        os.close(descriptor)

    is_unbuffered = bool(os.environ.get("PYTHONUNBUFFERED"))
    for number, name in enumerate(("stdin", "stdout", "stderr")):
        former = getattr(sys, name)
        binary = open(number, f"{former.mode}b", buffering=0 if is_unbuffered and number else -1, closefd=False)  # noqa: SIM115
        stream = io.TextIOWrapper(
            binary, former.encoding, former.errors, line_buffering=name == "stderr", write_through=is_unbuffered
        )
        setattr(sys, name, stream)
        setattr(sys, f"__{name}__", stream)


def run_and_exit(arguments):
    """End as Python does, but without freeing the modules, which takes longer than many commands."""
    exit_code = 0
    try:
        run_python(arguments)
    except SystemExit as stop:
        if not isinstance(stop.code, int | None):
            raise
        exit_code = stop.code or 0
    # Python has no public names for these two steps of its exit.
    threading._shutdown()  # noqa: SLF001
    atexit._run_exitfuncs()  # noqa: SLF001
    if not sys.stdout.closed:  # The resource tracker of multiprocessing closes it.
        sys.stdout.flush()
    sys.stderr.flush()
    os._exit(exit_code)


def run_python(arguments):
    """Run a script, a `-m` module or a `-c` command as `__main__`."""
    # A shell starts background jobs with SIGINT ignored, and the server would pass that on.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    first, *rest = arguments
    if first == "-c":
        sys.argv = ["-c", *rest[1:]]
        sys.path.insert(0, "")
        sys.modules["__main__"] = ModuleType("__main__")
        exec(rest[0], vars(sys.modules["__main__"]))  # noqa: S102
    elif first == "-m":
        sys.argv = rest
        sys.path.insert(0, str(Path.cwd()))
        sys.modules.pop(f"{rest[0]}.__main__", None)  # runpy warns if it is loaded.
        runpy.run_module(rest[0], run_name="__main__", alter_sys=True)
    else:
        sys.argv = arguments
        sys.path.insert(0, str(Path(first).resolve().parent))
        runpy.run_path(first, run_name="__main__")


if __name__ == "__main__":
    main()
