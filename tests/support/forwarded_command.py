"""An `apiglot` command for the shell scripts under test. It runs in the test's process, in a third of the time."""

import json
import os
import socketserver
import sys
import tempfile
import threading
import traceback
from collections.abc import Iterator
from contextlib import chdir, contextmanager
from pathlib import Path

from apiglot.cli import main
from click.testing import CliRunner

_CLIENT = """\
import json, os, socket, sys
connection = socket.socket(socket.AF_UNIX)
connection.connect(sys.argv[1])
connection.sendall(json.dumps([sys.argv[2:], os.getcwd(), dict(os.environ)]).encode() + b"\\n")
stdout, stderr, exit_code = json.load(connection.makefile())
sys.stdout.buffer.write(stdout.encode())
sys.stderr.buffer.write(stderr.encode())
sys.exit(exit_code)
"""
_CRASHED = 70
"""An exit code that no script takes for a finding."""


class _Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        arguments, folder, variables = json.loads(self.rfile.readline())
        environment = dict.fromkeys(os.environ) | variables
        with chdir(folder):
            result = CliRunner().invoke(main, arguments, env=environment, prog_name="apiglot")
        if isinstance(result.exception, Exception):
            reply = (result.stdout, "".join(traceback.format_exception(result.exception)), _CRASHED)
        else:
            reply = (result.stdout, result.stderr, result.exit_code)
        self.wfile.write(json.dumps(reply).encode())


@contextmanager
def forwarding_apiglot(programs: Path) -> Iterator[None]:
    """Write the command into a folder. It passes on its arguments, directory and environment, but not its input."""
    # The path of a socket must be shorter than that of a test's folder can be.
    with tempfile.TemporaryDirectory() as folder, socketserver.UnixStreamServer(f"{folder}/socket", _Handler) as server:
        Path(folder, "client.py").write_text(_CLIENT)
        script = programs / "apiglot"
        programs.mkdir(exist_ok=True)
        script.write_text(f'#!/bin/sh\nexec "{sys.executable}" -S "{folder}/client.py" "{folder}/socket" "$@"\n')
        script.chmod(0o755)
        thread = threading.Thread(target=server.serve_forever, args=(0.05,))
        thread.start()
        try:
            yield
        finally:
            server.shutdown()
            thread.join()
