"""Projects in a temporary folder, at each step from `init` to a commit."""
# ruff: noqa: F811 - fixtures request the shared ones by name

import json
from pathlib import Path
from typing import Any

import pytest

from tests.commands.projects import (
    copied,
    new_project,  # noqa: F401 - a shared fixture
    project,  # noqa: F401 - a shared fixture
    translate_everything,
)
from tests.support.command_line import Apiglot
from tests.support.git_commands import git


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
