"""The Make targets of ci-recipes.md fetch Apiglot into bin/, and verify the reference."""

import os
import shutil
import subprocess
import sys
import sysconfig
import tomllib

import pytest
from packaging.requirements import Requirement

from tests.support.git_commands import git
from tests.support.guide_runner import ROOT, Reader, blocks

# `make lowest` installs uv.
pytestmark = pytest.mark.lowest

RECIPE = {block.title: block for block in blocks("ci-recipes") if block.title}
START = next(block.text for block in blocks("ci-recipes") if "make api-docs verify" in block.text)
OPERATOR = """\
all: manifests
manifests:
\tmkdir -p config/crd/bases && cp types.yaml config/crd/bases/ferry.yaml
"""
SAMPLE = "apiVersion: harbour.example.org/v1\nkind: Ferry\nmetadata: {name: one}\nspec: {seats: 40}\n"
FARM = '''\
from fastapi import FastAPI

print("Loading the settings")
app = FastAPI(title="Farm")


@app.get("/barns", tags=["Barns"])
def list_barns() -> list[str]:
    """Returns every barn."""
'''


@pytest.fixture(scope="module")
def wheel(tmp_path_factory):
    folder = tmp_path_factory.mktemp("wheel")
    subprocess.run([sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", folder], cwd=ROOT, check=True)
    return next(folder.glob("*.whl"))


@pytest.fixture
def reader(wheel, tmp_path, monkeypatch):
    """A repository with the recipe. Apiglot is installed offline, and borrows the dependencies of the tests."""
    programs = f"{ROOT / 'build/python-tools/bin'}{os.pathsep}{os.environ['PATH']}"
    if not shutil.which("uv", path=programs):
        pytest.skip("uv is not installed; run `make lowest`")
    dependencies = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["dependencies"]
    overrides = tmp_path / "overrides.txt"
    overrides.write_text("".join(f"{Requirement(each).name}; sys_platform == 'never'\n" for each in dependencies))
    variables = {"PATH": programs, "APIGLOT_PACKAGE": wheel, "UV_OVERRIDE": overrides, "UV_OFFLINE": 1}
    variables |= {"UV_CACHE_DIR": wheel.parent / "cache", "UV_PYTHON_PREFERENCE": "only-system"}
    for name, value in variables.items():
        monkeypatch.setenv(name, str(value))
    monkeypatch.delenv("MAKEFLAGS", raising=False)

    top = tmp_path / "my repository"
    top.mkdir()
    git(top, "init", "-q")
    reader = Reader(top)
    reader.follow(RECIPE["apiglot.mk"])
    reader.run("make -f apiglot.mk apiglot")
    (packages,) = top.glob("bin/.apiglot/tools/apiglot/lib/*/site-packages")
    (packages / "dependencies.pth").write_text(sysconfig.get_path("purelib"))
    return reader


def check_that_a_change_fails_until_it_is_exported(reader, source, old, new):
    source.write_text(source.read_text("utf-8").replace(old, new), "utf-8")

    with pytest.raises(AssertionError, match="out of date"):
        reader.run("make verify")
    reader.run("make api-docs verify")

    assert any(new in path.read_text("utf-8") for path in reader.folder.glob("docs/api/**/*.md"))


def test_the_reference_of_an_operator_is_generated_and_verified(reader):
    (reader.folder / "Makefile").write_text(OPERATOR)
    types = shutil.copy(ROOT / "tests/specs/ferry.yaml", reader.folder / "types.yaml")
    sample = reader.folder / "config/samples/ferry.yaml"
    sample.parent.mkdir(parents=True)
    reader.follow(RECIPE["api-docs.yml"])

    reader.run(START)
    reader.run("make api-schemas")
    sample.write_text(SAMPLE)

    assert (reader.folder / "schemas/en/harbour.example.org/ferry_v1.json").is_file()
    assert (reader.folder / "bin/apiglot").resolve().is_relative_to(reader.folder / "bin")
    check_that_a_change_fails_until_it_is_exported(reader, types, "The car deck", "The lorry deck")
    assert SAMPLE in (reader.folder / "docs/api/harbour/ferry-v1.md").read_text("utf-8")

    sample.write_text(SAMPLE.replace("seats", "seat"))
    reader.run("make api-docs")
    with pytest.raises(AssertionError, match=r"config/samples/ferry\.yaml:4"):
        reader.run("make verify")


def test_the_reference_of_a_fastapi_application_is_generated_and_verified(reader):
    (reader.folder / "farm").mkdir()
    (reader.folder / "farm/main.py").write_text(FARM)
    reader.follow(RECIPE["Makefile"])
    (reader.folder / "api-docs.yml").write_text("strict: true\n")

    reader.run(START)

    check_that_a_change_fails_until_it_is_exported(
        reader, reader.folder / "farm/main.py", "every barn", "each red barn"
    )

    (reader.folder / "farm/main.py").write_text("import missing")
    with pytest.raises(AssertionError, match="ModuleNotFoundError"):
        reader.run("make manifests")
    assert "each red barn" in (reader.folder / "openapi.json").read_text("utf-8")


def test_apiglot_is_fetched_again_after_the_repository_has_moved(reader):
    reader.folder = reader.folder.rename(reader.folder.with_name("moved"))

    reader.run("make -f apiglot.mk apiglot")

    assert (reader.folder / "bin/apiglot").resolve(strict=True).is_relative_to(reader.folder)
