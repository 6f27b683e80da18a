"""`--render` never compares the checkout with itself: what leads into it is redirected or refused."""

import ast
import os
import re
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

import pytest
from apiglot.commands.comparing.sides.rendering import python_startup

from tests.commands.comparing.bakery import diff
from tests.commands.comparing.ovens import diff_branch, format_crd, list_breaks, start_branch
from tests.commands.comparing.pages.lamps import commit, write

pytestmark = pytest.mark.slow

DOOR = [("Oven.spec.door", "error")]
SCRIPT = "python scripts/export.py > oven.yaml"
PROJECT = (
    '[project]\nname = "farm"\nversion = "1"\n[build-system]\nrequires = []\nbuild-backend = "setuptools.build_meta"\n'
)
SERVICE = "from fastapi import FastAPI\napp = FastAPI()\n"
ROUTE = "@app.get('/{0}')\ndef list_{0}() -> list[str]: ...\n"


@pytest.fixture
def packages(empty, monkeypatch):
    """The site-packages of an active virtual environment in the checkout. It also sees the packages of the tests."""
    write(empty, ".gitignore", ".venv\nbuild\n*.egg-info\n__pycache__\noven.yaml\nopenapi.json\n")
    venv.create(empty / ".venv", symlinks=True)
    folder = next(empty.glob(".venv/lib/*/site-packages"))
    write(folder, "tests.pth", sysconfig.get_path("purelib"))
    monkeypatch.setenv("VIRTUAL_ENV", str(empty / ".venv"))
    monkeypatch.setenv("PATH", f"{empty / '.venv/bin'}{os.pathsep}{os.environ['PATH']}")
    return folder


def remove_door(top, package="src/farm"):
    """Start a branch that removes a field from a Python package, which a committed script prints."""
    write(top, "pyproject.toml", PROJECT)
    write(top, "scripts/export.py", "from farm.api import CRD\nprint(CRD)\n")
    write(top, f"{package}/__init__.py", "")
    write(top, f"{package}/api.py", f"CRD = {format_crd('door', 'heat')!r}")
    start_branch(top)
    write(top, f"{package}/api.py", f"CRD = {format_crd('heat')!r}")


def install(*words):
    command = ["python", "-m", "pip", "--isolated", "install", "-q", "--no-index", "--no-build-isolation", *words]
    subprocess.run(command, check=True, capture_output=True)


def explain_refusal(command):
    report = diff_branch("oven.yaml", "--render", command)
    assert "Failed: 1 input not checked" == report["verdict"]["text"]
    return report["notices"][0]["detail"]


@pytest.mark.usefixtures("packages")
def test_the_guides_recipe_renders_an_installed_fastapi_application(empty, root):
    recipe = re.search(r"render: (python .*)", (root / "docs/en/guides/ci.md").read_text("utf-8"))[1]
    write(empty, "pyproject.toml", PROJECT)
    write(empty, "src/farm/__init__.py", "")
    write(empty, "src/farm/main.py", SERVICE + ROUTE.format("fields") + ROUTE.format("harvests"))
    start_branch(empty)
    write(empty, "src/farm/main.py", SERVICE + ROUTE.format("fields"))
    install("-e", ".")

    report = diff_branch("openapi.json", "--render", recipe)

    assert [("operation-removed", "error")] == [(change["rule"], change["level"]) for change in report["changes"]]


@pytest.mark.parametrize("options", [[], ["--config-settings", "editable_mode=strict"]], ids=["finder", "links"])
def test_editable_install_of_setuptools_is_redirected(empty, packages, options):
    remove_door(empty, "farm")
    install("-e", ".", *options)

    assert list(packages.glob("__editable__*"))
    assert DOOR == list_breaks(diff_branch("oven.yaml", "--render", SCRIPT))


@pytest.mark.usefixtures("packages")
def test_installed_copy_of_the_checkout_is_refused(empty):
    remove_door(empty)
    install(".")

    assert "pip install -e" in explain_refusal(SCRIPT)
    assert "pip install -e" in explain_refusal(f"PYTHONPATH=. {SCRIPT}")


@pytest.mark.usefixtures("packages")
def test_absolute_pythonpath_is_redirected_and_keeps_its_sitecustomize(empty, monkeypatch):
    write(empty, "src/sitecustomize.py", "import builtins\nbuiltins.is_customized = True\n")
    remove_door(empty)
    monkeypatch.setenv("PYTHONPATH", f"/nowhere{os.pathsep}{empty / 'src'}")

    assert DOOR == list_breaks(diff_branch("oven.yaml", "--render", f"python -c is_customized; {SCRIPT}"))


def test_both_commits_of_a_range_are_redirected(empty, packages):
    remove_door(empty)
    commit(empty)
    write(empty, "src/farm/api.py", "raise SystemExit(1)")
    write(packages, "farm.pth", str(empty / "src"))
    command = SCRIPT.replace("python", str(empty / ".venv/bin/python"))

    assert "Oven.spec.door was removed" in diff("main...HEAD", "oven.yaml", "--api-only", "--render", command).stdout


def test_installer_may_probe_the_folders_on_the_search_path(empty, packages):
    remove_door(empty)
    write(packages, "farm.pth", str(empty / "src"))

    assert DOOR == list_breaks(diff_branch("oven.yaml", "--render", f"python -m pip --isolated show -q pip; {SCRIPT}"))


def test_module_that_the_base_lacks_is_not_taken_from_the_checkout(empty, packages):
    remove_door(empty)
    write(empty, "src/barn.py", "")
    write(packages, "farm.pth", str(empty / "src"))

    assert "No module named 'barn'" in explain_refusal(f"python -c 'import barn'; {SCRIPT}")


@pytest.mark.parametrize(
    ("command", "reason"),
    [
        (f"PYTHONPATH=. {SCRIPT}", "read src/farm/__init__.py from the working tree"),
        ("python -I -c 'import farm.api; print(farm.api.CRD)' > oven.yaml", "same output without"),
        (SCRIPT.replace("python", "python -I"), "remove `-I`"),
        (SCRIPT.replace("python", "python3 -W ignore -sE"), "remove `-sE`"),
        (SCRIPT.replace("python", "PYTHONPATH=. python -B"), "remove `-B`"),
        (f'env -i PATH="$PATH" {SCRIPT}', "remove `-i`"),
    ],
)
def test_python_that_escapes_the_redirection_is_refused(empty, packages, monkeypatch, command, reason):
    remove_door(empty)
    write(packages, "farm.pth", str(empty / "src"))
    monkeypatch.setenv("PYTHONDONTWRITEBYTECODE", "1")

    assert reason in explain_refusal(command)


def test_options_that_keep_the_redirection_are_allowed(empty, packages):
    remove_door(empty)
    write(packages, "farm.pth", str(empty / "src"))

    assert DOOR == list_breaks(diff_branch("oven.yaml", "--render", "python -B scripts/export.py -I > oven.yaml"))


@pytest.fixture
def edited(empty):
    """A branch that removes a field from a text file."""
    write(empty, ".gitignore", "oven.yaml\ntools\n")
    write(empty, "my api/oven.txt", format_crd("door", "heat"))
    write(empty, "export.py", f"print(open({str(empty / 'my api/oven.txt')!r}).read())")
    write_program(empty / "bin/export-oven", 'cat "$(dirname "$0")/../my api/oven.txt"')
    start_branch(empty)
    write(empty, "my api/oven.txt", format_crd("heat"))
    return empty


def write_program(path: Path, script: str) -> None:
    write(path.parent, path.name, f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)


@pytest.fixture
def link(edited, tmp_path_factory):
    path = tmp_path_factory.mktemp("links") / "checkout"
    path.symlink_to(edited)
    return path


@pytest.mark.parametrize(
    ("value", "file"),
    [
        ("{top}/my api/oven.txt", "$PLACE"),
        ("{link}/", "${PLACE}my api/oven.txt"),
        ("--root={top}", "${PLACE#--root=}/my api/oven.txt"),
        ("-I{top}", "${PLACE#-I}/my api/oven.txt"),
        ("file://{top}", "${PLACE#file://}/my api/oven.txt"),
    ],
)
def test_any_variable_is_redirected(edited, link, monkeypatch, value, file):
    monkeypatch.setenv("PLACE", value.format(top=edited, link=link))

    assert DOOR == list_breaks(diff_branch("oven.yaml", "--render", f'cat "{file}" > oven.yaml'))


def test_path_leads_to_the_commits_scripts_and_to_downloaded_tools(edited, monkeypatch):
    write_program(edited / "tools/tidy", "cat")
    monkeypatch.setenv("PATH", os.pathsep.join([str(edited / "bin"), str(edited / "tools"), os.environ["PATH"]]))

    assert DOOR == list_breaks(diff_branch("oven.yaml", "--render", "export-oven | tidy > oven.yaml"))


@pytest.mark.parametrize("top", ["{link}", "$ABOVE/checkout", "~/checkout"])
def test_command_that_names_the_checkout_indirectly_is_refused(link, monkeypatch, top):
    monkeypatch.setenv("ABOVE", str(link.parent))
    monkeypatch.setenv("HOME", str(link.parent))

    result = diff("main...", "oven.yaml", "--render", f"{top.format(link=link)}/bin/export-oven > oven.yaml")

    assert (3, True) == (result.exit_code, "Use relative paths" in result.stderr)


@pytest.mark.usefixtures("edited")
def test_python_script_that_opens_the_checkout_is_refused():
    assert "read my api/oven.txt from the working tree" in explain_refusal(f"{sys.executable} export.py > oven.yaml")


def test_program_that_was_built_from_the_checkout_is_refused(edited, monkeypatch):
    write_program(edited / "tools/server", f"echo '{format_crd('heat')}'")
    monkeypatch.setenv("PATH", f"{edited / 'tools'}{os.pathsep}{os.environ['PATH']}")

    assert "same output without" in explain_refusal("server > oven.yaml")


def test_the_guard_has_the_syntax_of_the_oldest_python_that_a_command_may_start():
    source = Path(python_startup.__file__).read_text(encoding="utf-8")

    assert ast.dump(ast.parse(source)) == ast.dump(ast.parse(source, feature_version=(3, 8)))
