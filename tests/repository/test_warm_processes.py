"""A fork of the warm process behaves like a new Python, and `--cpu-times` counts it."""

import os
import signal
import subprocess
import sys

import pytest

from tests.support.cpu_times import read_cpu_seconds
from tests.support.programs import run_program
from tests.support.warm import find_warm_programs

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="other systems use real starts")]
IS_WARM = "import sys; print('material.templates' in sys.modules)"
WAIT = "import time\nprint(flush=True)\nfor _ in range(600): time.sleep(0.1)\nprint('still running')"
"""One long sleep could miss a signal that comes just before it."""


@pytest.mark.parametrize(
    "script",
    [
        "import os, sys; print(sys.argv, sys.path, os.getcwd(), os.environ['COLOR'], input(), __name__); sys.exit(3)",
        "import atexit, threading; atexit.register(print, 'last'); threading.Timer(0.1, print, ['first']).start()",
        "import sys; sys.exit('Не вийшло')",
        "import sys; print('before'); sys.stdout.close()",
    ],
    ids=["surroundings", "exit handlers", "message", "closed output"],
)
def test_a_fork_prints_and_exits_as_a_new_python_does(tmp_path, script):
    def start(python):
        command, environment = [python, "-c", script, "two words"], os.environ | {"COLOR": "red"}
        done = subprocess.run(command, cwd=tmp_path, env=environment, input=b"in\n", capture_output=True, check=False)
        return done.returncode, done.stdout, done.stderr

    assert start(sys.executable) == start(find_warm_programs() / "python")


def test_the_rehearsal_builds_a_project(tmp_path):
    """The server hides a failure of the rehearsal, which would only make the tests slower."""
    script = "import sys; print(sys.modules['rehearsal'].FINISHED.is_set())"

    assert "True\n" == run_program("python", "-c", script, cwd=tmp_path).stdout


def test_a_run_does_not_see_the_state_of_another(tmp_path):
    script = "import apiglot; print(hasattr(apiglot, 'seen')); apiglot.seen = True"

    assert ["False\n"] * 2 == [run_program("python", "-c", script, cwd=tmp_path).stdout for _ in range(2)]


@pytest.mark.parametrize(("variables", "is_warm"), [({}, True), ({"PYTHONHASHSEED": "7"}, False)])
def test_a_variable_that_python_reads_at_its_start_gives_a_real_start(tmp_path, variables, is_warm):
    assert f"{is_warm}\n" == run_program("python", "-c", IS_WARM, cwd=tmp_path, **variables).stdout


@pytest.mark.parametrize("number", ["SIGINT", "SIGKILL"])
def test_a_fork_ends_with_its_launcher(number):
    with subprocess.Popen([find_warm_programs() / "python", "-c", WAIT], stdout=subprocess.PIPE) as launcher:
        launcher.stdout.readline()
        launcher.send_signal(signal.Signals[number])

        assert b"" == launcher.stdout.read()


def test_the_cpu_time_of_a_fork_is_counted(tmp_path):
    run_program("python", "-c", "pass", cwd=tmp_path)  # The rehearsal must not count.
    before = read_cpu_seconds()
    run_program("python", "-c", "import time\nwhile time.process_time() < 0.5: pass", cwd=tmp_path)
    run_program("python", "-c", "pass", cwd=tmp_path)  # The server now collects the previous fork.

    assert read_cpu_seconds() - before > 0.4
