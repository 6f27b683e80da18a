"""Run an earlier release from the git history."""

import os
import subprocess
import sys

import pytest


def unpack_release(root, commit, module, folder):
    """Return a function that runs a command of that release in a new project folder."""
    archive = subprocess.run(["git", "archive", commit], cwd=root, capture_output=True, check=False)
    if archive.returncode:
        pytest.skip(f"the git history lacks {commit}")
    release = folder.with_name("release")
    release.mkdir()
    folder.mkdir()
    subprocess.run(["tar", "-x"], cwd=release, input=archive.stdout, check=True)
    env = os.environ | {"PYTHONPATH": str(release if module == "generator" else release / "generator")}

    def run(*arguments):
        subprocess.run([sys.executable, "-m", module, *map(str, arguments)], cwd=folder, env=env, check=True)

    return run
