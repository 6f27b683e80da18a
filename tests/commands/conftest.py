"""A project in a temporary folder, and the command that works on it."""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import polib
import pytest
from apiglot.cli import main
from click.testing import CliRunner, Result

from tests.support.small_sources import use_full_layout

Apiglot = Callable[..., Result]


@pytest.fixture(scope="session")
def apiglot() -> Apiglot:
    """Runs the command with the words given: `apiglot("--project", project, "generate")`."""

    def run(*words: object, stdin: str | None = None) -> Result:
        result = CliRunner().invoke(main, [str(word) for word in words], input=stdin)
        assert result.exception is None or isinstance(result.exception, SystemExit), result.exc_info
        return result

    return run


@pytest.fixture(scope="session")
def new_project(tmp_path_factory: pytest.TempPathFactory, apiglot: Apiglot) -> Path:
    folder = tmp_path_factory.mktemp("new") / "project"
    assert 0 == apiglot("init", folder, "--locales", "en,uk").exit_code
    use_full_layout(folder)
    return folder


@pytest.fixture
def project(new_project: Path, tmp_path: Path) -> Path:
    """A new project in English and Ukrainian, without a model."""
    return copied(new_project, tmp_path)


def copied(project: Path, folder: Path) -> Path:
    """A copy for one test, as `project` in its folder."""
    return Path(shutil.copytree(project, folder / "project", symlinks=True, dirs_exist_ok=True))


def one_kind(root: Path) -> dict[str, Any]:
    found: dict[str, Any] = json.loads((root / "tests" / "specs" / "one-kind.json").read_text(encoding="utf-8"))
    return found


@pytest.fixture
def spec(root: Path) -> dict[str, Any]:
    """The smallest document with one kind, to be changed at will."""
    return one_kind(root)


@pytest.fixture(scope="session")
def imported_project(new_project: Path, root: Path, tmp_path_factory: pytest.TempPathFactory, apiglot: Apiglot) -> Path:
    project = copied(new_project, tmp_path_factory.mktemp("imported"))
    document = project / "lanterns.json"
    document.write_text(json.dumps(one_kind(root)), encoding="utf-8")
    for words in (("import", document, "--source", "lanterns"), ("update",), ("generate",)):
        result = apiglot("--project", project, *words)
        assert 0 == result.exit_code, result.stderr
    return project


@pytest.fixture
def imported(imported_project: Path, tmp_path: Path) -> Path:
    """A project with the one-kind document imported, under the source name `lanterns`, and its catalogs made."""
    return copied(imported_project, tmp_path)


def git(folder: Path, *words: str) -> str:
    identity = ("-c", "user.name=A", "-c", "user.email=a@example.org", "-c", "commit.gpgsign=false")
    done = subprocess.run(["git", *identity, *words], cwd=folder, check=True, capture_output=True, text=True)
    return done.stdout


def translate_everything(project: Path) -> None:
    for path in (project / "locales").rglob("*.po"):
        catalog = polib.pofile(str(path), wrapwidth=0)
        for entry in catalog:
            entry.msgstr = f"Переклад {entry.msgid}"
        catalog.save()


@pytest.fixture(scope="session")
def committed_project(imported_project: Path, tmp_path_factory: pytest.TempPathFactory, apiglot: Apiglot) -> Path:
    project = copied(imported_project, tmp_path_factory.mktemp("committed"))
    translate_everything(project)
    apiglot("--project", project, "update")
    apiglot("--project", project, "generate")
    git(project, "init", "-q", "-b", "main")
    git(project, "add", "-A")
    git(project, "commit", "-q", "-m", "Start")
    return project


@pytest.fixture
def repository(committed_project: Path, tmp_path: Path) -> Path:
    """A project in git, fully translated, with its pages committed."""
    return copied(committed_project, tmp_path)


def sentence(project: Path) -> tuple[Path, str]:
    """A model file and the first description in it."""
    path = next((project / "model").rglob("lantern-v1.yaml"))
    line = next(line for line in path.read_text().splitlines() if "description: " in line and "|" not in line)
    return path, line.split("description: ", 1)[1]


def edited(project: Path) -> str:
    """Changes one English sentence of the model in substance; gives the new one."""
    path, text = sentence(project)
    new = f"{text.rstrip('.')} on every pier."
    path.write_text(path.read_text().replace(text, new))
    return new
