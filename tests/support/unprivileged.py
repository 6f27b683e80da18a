"""Run a program so that file permissions apply to it, even if the tests run as root."""

import os
import subprocess
import sys

_CAPABILITIES = "-dac_override,-dac_read_search"


def run_python_unprivileged(*arguments):
    """Root keeps its user id, and so its own files, but cannot read or write where it has no permission."""
    setpriv = ["setpriv", f"--bounding-set={_CAPABILITIES}", f"--inh-caps={_CAPABILITIES}"] if os.geteuid() == 0 else []
    return subprocess.run([*setpriv, sys.executable, *map(str, arguments)], capture_output=True, text=True, check=False)
