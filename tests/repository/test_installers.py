"""Every supported pip can evaluate the markers of the package and of both locks, and selects only existing wheels."""

import json
import re
import subprocess
import sys
import tomllib

import pytest

from tests.guest.hosts import ROOT, find_lowest

CEL, RE2 = "cel-expr-python", "google-re2"
EVALUATE = """
import json, sys
from pip._vendor.packaging.requirements import Requirement

lines, environments = json.load(sys.stdin)
requirements = [Requirement(line) for line in lines]
json.dump([[each.name for each in requirements if each.marker.evaluate(where)] for where in environments], sys.stdout)
"""


def linux(release, version, machine="x86_64"):
    return "linux", "Linux", machine, release, version


def mac(release, machine="arm64"):
    return "darwin", "Darwin", machine, release, f"Darwin Kernel Version {release}: Mon Jul 29 21:14:30 PDT 2024"


SYSTEMS = {
    "Ubuntu": (linux("6.8.0-45-generic", "#45~22.04.1-Ubuntu SMP PREEMPT_DYNAMIC Wed Sep 11 2024"), {CEL, RE2}),
    "Fedora": (linux("6.11.4-301.fc41.x86_64", "#1 SMP PREEMPT_DYNAMIC Sun Oct 20 15:02:33 UTC 2024"), {CEL, RE2}),
    "WSL": (linux("5.15.153.1-microsoft-standard-WSL2", "#1 SMP Fri Mar 29 23:14:13 UTC 2024"), {CEL, RE2}),
    "Docker Desktop": (linux("6.10.14-linuxkit", "#1 SMP Thu Oct 24 19:28:55 UTC 2024", "aarch64"), {CEL, RE2}),
    "Linux on POWER": (linux("5.14.0-427.el9.ppc64le", "#1 SMP Wed Apr 10 2024", "ppc64le"), set()),
    "macOS 10.15": (mac("19.6.0", "x86_64"), {CEL}),
    "macOS 14": (mac("23.6.0"), {CEL}),
    "macOS 15": (mac("24.0.0"), {CEL, RE2}),
    "macOS 26": (mac("25.1.0"), {CEL, RE2}),
    "Windows": (("win32", "Windows", "AMD64", "2022Server", "10.0.20348"), {CEL, RE2}),
    "Windows on ARM": (("win32", "Windows", "ARM64", "11", "10.0.26100"), {RE2}),
}
"""The values of `KEYS`, and the libraries that have a wheel for Python 3.14 there."""
KEYS = ("sys_platform", "platform_system", "platform_machine", "platform_release", "platform_version")


def read_marked_requirements(name):
    text = (ROOT / name).read_text(encoding="utf-8")
    if name == "pyproject.toml":
        return [line for line in tomllib.loads(text)["project"]["dependencies"] if ";" in line]
    return re.findall(r"^(\w\S* ; .*) \\$", text, re.MULTILINE)


@pytest.mark.parametrize("pip", [pytest.param("oldest", marks=pytest.mark.lowest), "installed"])
@pytest.mark.parametrize("file", ["pyproject.toml", "tools/requirements.lock", "tools/requirements-runtime.lock"])
def test_each_system_gets_the_libraries_that_have_a_wheel(pip, file):
    if pip == "installed":
        pytest.importorskip("pip")  # An environment that uv made has none.
    python = find_lowest("pip", "python") if pip == "oldest" else sys.executable
    environments, expected = [], {}
    for name, (values, libraries) in SYSTEMS.items():
        for version, without_wheel in {"3.14": set(), "3.15": {CEL}}.items():
            interpreter = {"python_version": version, "python_full_version": f"{version}.0"}
            environments.append(dict(zip(KEYS, values, strict=True)) | interpreter)
            expected[name, version] = libraries - without_wheel

    request = json.dumps([read_marked_requirements(file), environments])
    answer = subprocess.run([python, "-c", EVALUATE], input=request, stdout=subprocess.PIPE, text=True, check=True)

    selected = [{CEL, RE2}.intersection(names) for names in json.loads(answer.stdout)]
    assert expected == dict(zip(expected, selected, strict=True))
