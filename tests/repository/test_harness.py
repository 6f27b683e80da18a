"""The tests ignore the contributor's git settings, and can report their CPU time."""

import os
import re
import subprocess
import sys

import pytest

from tests.support.small_sources import write

pytestmark = pytest.mark.slow
USING_GIT = (
    "tests/commands/comparing/test_history.py::test_bad_tags_change_nothing",
    "tests/commands/merging/test_catalogs.py::test_two_new_archives_are_united",
)


@pytest.fixture(scope="module")
def result(root, tmp_path_factory):
    settings = {"git/config": "[tag]\ngpgSign = true\n", "git/ignore": "*.po\n"}
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("GIT_", "PYTEST_"))}
    environment["XDG_CONFIG_HOME"] = str(write(tmp_path_factory.mktemp("settings"), settings))
    environment |= {"GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "merge.ff", "GIT_CONFIG_VALUE_0": "only"}
    options = ["-p", "no:cacheprovider", "--cpu-times", "--basetemp", tmp_path_factory.mktemp("inner")]
    command = [sys.executable, "-m", "pytest", *options, *USING_GIT]
    return subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=False)


def test_the_contributors_git_settings_fail_no_test(result):
    assert result.returncode == 0, result.stdout


@pytest.mark.skipif(sys.platform != "linux", reason="needs /proc")
def test_the_cpu_time_of_each_part_is_printed(result):
    assert float(re.search(r"each part =+\n +([\d.]+) s  (disk|slow)", result.stdout)[1]) > 0
