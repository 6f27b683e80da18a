"""The tests ignore the contributor's git settings, and can report their CPU time."""

import os
import subprocess
import sys

import pytest

from tests.support.cpu_times import print_summary
from tests.support.small_sources import write

pytestmark = pytest.mark.slow
USING_GIT = (
    "tests/commands/comparing/test_history.py::test_bad_tags_change_nothing",
    "tests/commands/merging/test_catalogs.py::test_two_new_archives_are_united",
)


@pytest.fixture(scope="module")
def record(tmp_path_factory):
    """The record of an earlier run of pytest."""
    return (
        write(tmp_path_factory.mktemp("times"), {"cpu.tsv": "100.00\t3.15\tquick\ttests/test_a.py::test_b\n"})
        / "cpu.tsv"
    )


@pytest.fixture(scope="module")
def result(root, record, tmp_path_factory):
    settings = {"git/config": "[tag]\ngpgSign = true\n", "git/ignore": "*.po\n"}
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("GIT_", "PYTEST_"))}
    environment["XDG_CONFIG_HOME"] = str(write(tmp_path_factory.mktemp("settings"), settings))
    environment |= {"GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "merge.ff", "GIT_CONFIG_VALUE_0": "only"}
    options = ["-p", "no:cacheprovider", f"--cpu-times={record}", "--basetemp", tmp_path_factory.mktemp("inner")]
    command = [sys.executable, "-m", "pytest", *options, *USING_GIT]
    return subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=False)


def test_the_contributors_git_settings_fail_no_test(result):
    assert result.returncode == 0, result.stdout


@pytest.mark.skipif(sys.platform != "linux", reason="needs /proc")
@pytest.mark.usefixtures("result")
def test_the_cpu_time_of_each_test_is_added_to_the_record(record, capsys):
    rows = [line.split("\t") for line in record.read_text(encoding="utf-8").splitlines()]
    assert {row[3].partition("[")[0] for row in rows} == {"tests/test_a.py::test_b", *USING_GIT}
    total = sum(float(row[0]) for row in rows)
    assert total > 100

    print_summary(record)
    printed = capsys.readouterr().out
    assert printed.startswith("CPU time of the costliest files:\n  100.0 s  tests/test_a.py\n")
    assert "CPU time of each part:\n  100.0 s  quick, on Python 3.15\n" in printed
    assert f"CPU time of all {len(rows)} tests: {total:.1f} s." in printed
