import shutil
from pathlib import Path

import pytest

from tests.commands.comparing.pages.lamps import create_repository


@pytest.fixture(scope="session")
def lamps_repository(root: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return create_repository(tmp_path_factory.mktemp("lamps"), root / "tests/guest/lights.yaml").parent


@pytest.fixture
def lamps(lamps_repository: Path, tmp_path: Path) -> Path:
    """A project in English, Ukrainian and Korean, committed with its pages in a subfolder of a repository."""
    return Path(shutil.copytree(lamps_repository, tmp_path / "repository")) / "api"
