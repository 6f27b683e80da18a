import shutil
from collections.abc import Callable
from functools import cache
from pathlib import Path

import pytest

from tests.commands.comparing.bakery import create_repository
from tests.support.git_commands import git


@pytest.fixture(scope="session")
def bakeries(tmp_path_factory: pytest.TempPathFactory) -> Callable[[str], Path]:
    return cache(lambda way: create_repository(tmp_path_factory.mktemp(way), way))


@pytest.fixture
def bakery(bakeries: Callable[[str], Path], tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str], Path]:
    """Copies the repository of one way of using Apiglot, enters its project or its top, and returns the top."""

    def enter(way: str) -> Path:
        top = Path(shutil.copytree(bakeries(way), tmp_path / "top"))
        monkeypatch.chdir(top / "api" if way == "project" else top)
        return top

    return enter


@pytest.fixture
def empty(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A new repository, which is the working directory."""
    top = tmp_path / "top"
    top.mkdir()
    git(top, "init", "-q", "-b", "main")
    monkeypatch.chdir(top)
    return top
