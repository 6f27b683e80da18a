"""New projects as fixtures, and the edits that tests make to the project of one kind."""

import shutil
from pathlib import Path

import polib
import pytest

from tests.support.command_line import Apiglot
from tests.support.small_sources import use_full_layout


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


def translate_everything(project: Path) -> None:
    for path in (project / "locales").rglob("*.po"):
        catalog = polib.pofile(str(path), wrapwidth=0)
        for entry in catalog:
            entry.msgstr = f"Переклад {entry.msgid}"
        catalog.save()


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
