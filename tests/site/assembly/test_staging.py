"""A folder takes the place of another one only when it may, and what a killed run left is put right."""

from pathlib import Path

import pytest
from apiglot.errors import OutputError
from apiglot.files.ownership import format_file_list
from apiglot.site.assembly.staging import publish, staging

from tests.site.projects import contents, write_files

FORMER = {"index.html": "former", "en/404.html": "former"}
FILE_LIST = ".apiglot-site"


def test_published_site_replaces_the_former_one(tmp_path: Path):
    write_files(tmp_path / "site", {**FORMER, FILE_LIST: format_file_list(FORMER).decode()})
    with staging(tmp_path, tmp_path / "site") as folder:
        write_files(folder / "site", {"index.html": "new"})
        publish(folder / "site", tmp_path / "site")

    assert {"index.html": b"new", FILE_LIST: format_file_list(["index.html"])} == contents(tmp_path / "site")


def test_first_site_is_published_where_none_stood(tmp_path: Path):
    with staging(tmp_path, tmp_path / "site") as folder:
        write_files(folder / "site", {"index.html": "new"})
        publish(folder / "site", tmp_path / "site")

    assert {"index.html": b"new", FILE_LIST: format_file_list(["index.html"])} == contents(tmp_path / "site")


def test_former_site_goes_back_after_a_run_that_was_killed_between_two_renames(tmp_path: Path):
    write_files(tmp_path / ".apiglot/.site.staging-1/former", FORMER)
    with staging(tmp_path, tmp_path / "site"):
        pass

    assert {name: text.encode() for name, text in FORMER.items()} == contents(tmp_path / "site")


@pytest.mark.parametrize("name", ["site", "site [old]"])
def test_staging_folder_is_gone_after_an_error(tmp_path: Path, name: str):
    with pytest.raises(KeyboardInterrupt), staging(tmp_path, tmp_path / name):
        raise KeyboardInterrupt

    assert [] == list((tmp_path / ".apiglot").glob("*.staging-*"))


@pytest.mark.parametrize("name", ["notes.txt", "src/main.py"])
def test_folder_that_no_build_wrote_is_not_replaced(tmp_path: Path, name: str):
    write_files(tmp_path / "site", {name: ""})

    with pytest.raises(OutputError, match="not from a previous build"), staging(tmp_path, tmp_path / "site"):
        pass


@pytest.mark.parametrize("site", [".", ".."])
def test_site_does_not_replace_the_project(tmp_path: Path, site: str):
    project = tmp_path / "project"
    project.mkdir()

    with pytest.raises(OutputError, match="replace the project"), staging(project, (project / site).resolve()):
        pass


@pytest.mark.skipif(not Path("/proc/self").is_dir(), reason="no /proc, in which nobody can make a folder")
def test_folder_that_cannot_be_made_is_named_as_it_was_given(tmp_path: Path):
    with pytest.raises(OutputError) as caught, staging(tmp_path, Path("/proc/site")):
        pass

    assert str(caught.value).startswith("/proc/site: cannot be created: ")
    assert str(caught.value).endswith("; choose another folder with --site")


def test_name_that_is_too_long_is_an_error_of_the_output(tmp_path: Path):
    with pytest.raises(OutputError, match="the name is too long"), staging(tmp_path, tmp_path / ("s" * 300)):
        pass


def test_file_in_the_place_of_the_site_is_named(tmp_path: Path):
    write_files(tmp_path, {"site": ""})

    with pytest.raises(OutputError, match="is a file"), staging(tmp_path, tmp_path / "site"):
        pass


@pytest.mark.parametrize(("mine", "new"), [("CNAME", "CNAME"), ("en", "en/index.html"), ("en/a/mine.txt", "en/a")])
def test_a_file_in_the_way_stops_the_build_before_it_changes_anything(tmp_path: Path, mine: str, new: str):
    write_files(
        tmp_path / "site", {mine: "mine", "index.html": "former", FILE_LIST: format_file_list(["index.html"]).decode()}
    )
    before = contents(tmp_path / "site")

    with staging(tmp_path, tmp_path / "site") as folder:
        write_files(folder / "site", {"index.html": "new", new: "new"})
        with pytest.raises(OutputError, match=f"{mine}: already exists"):
            publish(folder / "site", tmp_path / "site")

    assert before == contents(tmp_path / "site")
