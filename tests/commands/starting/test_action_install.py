"""The action installs into an environment of its own. Its step runs with real venv and pip, on two tiny wheels."""

import os
import subprocess
import sys
import sysconfig
import venv
from zipfile import ZipFile

import pytest
import yaml

from tests.commands.comparing.pages.lamps import write

PROGRAM = "import shared, plugin\ndef main(): print(shared.VERSION, plugin.NAME)\n"


@pytest.fixture
def steps(root):
    return yaml.safe_load((root / "action.yml").read_text("utf-8"))["runs"]["steps"]


def write_wheel(folder, name, version, code, *, requires=""):
    path = folder / f"{name}-{version}-py3-none-any.whl"
    metadata = f"{name}-{version}.dist-info"
    with ZipFile(path, "w") as wheel:
        wheel.writestr("theme.py" if name.startswith("mkdocs_") else f"{name}.py", code)
        wheel.writestr(f"{metadata}/METADATA", f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n{requires}")
        wheel.writestr(f"{metadata}/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n")
        if name == "tool":
            wheel.writestr(f"{metadata}/entry_points.txt", "[console_scripts]\napiglot = tool:main")
        wheel.writestr(f"{metadata}/RECORD", "".join(f"{file},,\n" for file in wheel.namelist()))
    return path


def test_setup_python_leaves_the_jobs_variables_alone(steps):
    setup, install = steps[:2]

    assert setup["with"]["update-environment"] is False
    assert f"${{{{ steps.{setup['id']}.outputs.python-path }}}}" == install["env"]["PYTHON"]
    assert "${{ inputs.package || github.action_path }}" == install["env"]["PACKAGE"]


@pytest.mark.slow
def test_later_steps_get_the_command_and_keep_their_python_and_packages(steps, tmp_path):
    venv.create(tmp_path / "job", symlinks=True)
    # The user's site-packages stand in for those of the runner's Python, which a test must not write to.
    packages = tmp_path / sysconfig.get_path("purelib", "posix_user", {"userbase": "user"})
    write(packages, "shared.py", "VERSION = 1")
    write(packages, "plugin.py", "NAME = 'plugin'")
    write(tmp_path, "checkout/venv.py", "raise SystemExit('This file of the pull request must not run.')")
    write_wheel(tmp_path, "shared", "2", "VERSION = 2")
    package = write_wheel(tmp_path, "tool", "1", PROGRAM, requires="Requires-Dist: shared\n")
    (tmp_path / "runner temp").mkdir()
    job = os.environ | {
        "PATH": f"{tmp_path / 'job/bin'}:{os.environ['PATH']}",
        "PYTHONUSERBASE": str(tmp_path / "user"),
    }
    job |= {"RUNNER_TEMP": str(tmp_path / "runner temp"), "RUNNER_OS": "Linux", "GITHUB_PATH": str(tmp_path / "path")}
    job |= {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(tmp_path)}

    def run(script, **variables):
        command = ["bash", "-e", "-o", "pipefail", "-c", script]
        return subprocess.check_output(command, cwd=tmp_path / "checkout", env=job | variables, text=True)

    run(steps[1]["run"], PYTHON=str(tmp_path / "job/bin/python"), PACKAGE=str(package))

    (added,) = (tmp_path / "path").read_text().splitlines()
    later = run(f'ls "{added}"; apiglot; command -v python', PATH=f"{added}:{job['PATH']}")
    assert ["apiglot", "2 plugin", str(tmp_path / "job/bin/python")] == later.splitlines()
    assert "VERSION = 1" == (packages / "shared.py").read_text()
    assert [] == list(tmp_path.glob("job/lib/*/site-packages/*"))


@pytest.mark.slow
@pytest.mark.parametrize("theme", ["material", "materialx"])
def test_material_does_not_hide_the_jobs_materialx(steps, tmp_path, theme):
    packages = tmp_path / sysconfig.get_path("purelib", "posix_user", {"userbase": "user"})
    if theme == "materialx":
        with ZipFile(write_wheel(tmp_path, "mkdocs_materialx", "1", "NAME = 'materialx'")) as wheel:
            wheel.extractall(packages)
    write_wheel(tmp_path, "mkdocs_material", "1", "NAME = 'material'")
    program = "import theme\ndef main(): print(theme.NAME)\n"
    package = write_wheel(tmp_path, "tool", "1", program, requires="Requires-Dist: mkdocs-material\n")
    job = os.environ | {"PYTHON": sys.executable, "PYTHONUSERBASE": str(tmp_path / "user"), "PACKAGE": str(package)}
    job |= {"RUNNER_TEMP": str(tmp_path), "RUNNER_OS": "Linux", "GITHUB_PATH": str(tmp_path / "path")}
    job |= {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(tmp_path)}

    subprocess.run(["bash", "-e", "-o", "pipefail", "-c", steps[1]["run"]], cwd=tmp_path, env=job, check=True)

    (added,) = (tmp_path / "path").read_text().splitlines()
    assert f"{theme}\n" == subprocess.check_output([f"{added}/apiglot"], env=job, text=True)
