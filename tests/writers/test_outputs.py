"""The list in `outputs.py` is complete, and each of its entries works."""

import shutil
from typing import get_args

import pytest
from apiglot.config import By, FormatName
from apiglot.files.ownership import Writer, file_list_name

from tests.support.command_line import run_apiglot
from tests.support.outputs import EXPORTS, OUTPUTS
from tests.support.small_sources import LAMP, write


def test_every_writer_is_listed():
    assert {output.writer for output in OUTPUTS} == set(get_args(Writer))


def test_every_export_format_and_layout_is_listed():
    assert {output.format for output in EXPORTS} == set(get_args(FormatName))
    assert {output.by for output in EXPORTS} == set(get_args(By))


@pytest.fixture
def project(once, tmp_path):
    def start(folder):
        write(folder, {"project/lamp.yaml": LAMP})
        run_apiglot("init", folder / "project", folder / "project/lamp.yaml", "--locales", "en,uk")

    return shutil.copytree(once("outputs", start)[0] / "project", tmp_path / "project")


@pytest.mark.slow
@pytest.mark.parametrize("output", OUTPUTS, ids=str)
def test_the_command_writes_files_at_the_listed_path(project, output):
    assert output.list_files(project, "uk") == []

    output.produce(project)

    assert output.list_files(project, "uk")
    assert list(project.rglob(file_list_name(output.writer)))


@pytest.mark.slow
def test_the_settings_give_the_same_exports(project):
    for output in EXPORTS:
        output.configure(project)

    run_apiglot("generate", "--project", project)

    assert [output.name for output in EXPORTS if not output.list_files(project, "uk")] == []
