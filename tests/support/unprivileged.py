"""Run a program so that file permissions apply to it, even if the tests run as root."""

import os
import subprocess
import sys


def run_python_unprivileged(*arguments):
    """Root keeps its user id, and so its own files, but loses the capability to write where it has no permission."""
    setpriv = ["setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"] if os.geteuid() == 0 else []
    return subprocess.run([*setpriv, sys.executable, *map(str, arguments)], capture_output=True, text=True, check=False)
