"""An edited page is replaced only after its copy is in the state folder."""

import shutil

import pytest

from tests.support.command_line import run_apiglot
from tests.support.small_sources import snapshot
from tests.support.unprivileged import run_python_unprivileged


@pytest.fixture
def project(tmp_path, root):
    run_apiglot("init", tmp_path, root / "tests/specs/lamp.yaml", "--locales", "en")
    run_apiglot("--project", tmp_path, "generate")
    return tmp_path


def edit_page(project):
    page = project / "docs/en/reference/light/lamp-v1.md"
    page.write_bytes(page.read_bytes() + b"\nMy words.\n")
    return page.read_bytes()


@pytest.mark.parametrize("obstacle", ["file", "link"])
def test_an_edited_page_stays_if_its_copy_cannot_be_written(project, obstacle):
    folder = project / ".apiglot/replaced"
    if obstacle == "file":
        folder.touch()
    else:
        folder.symlink_to("elsewhere")
    edit_page(project)
    before = snapshot(project / "docs")

    result = run_apiglot("--project", project, "generate", exit_code=None)

    assert result.exit_code == 3
    (line,) = result.stderr.splitlines()
    assert " .apiglot/replaced: " in f" {line}"
    assert snapshot(project / "docs") == before


def test_a_copy_that_was_cut_short_is_written_again(project):
    edited = edit_page(project)
    run_apiglot("--project", project, "generate")
    (copy,) = project.glob(".apiglot/replaced/**/lamp-v1.md.*")
    copy.write_bytes(edited[:10])
    edit_page(project)

    run_apiglot("--project", project, "generate")

    assert copy.read_bytes() == edited


def test_an_unwritable_cache_stops_nothing(project):
    shutil.rmtree(project / ".apiglot/cache")
    (project / ".apiglot/cache").touch()
    edited = edit_page(project)

    run_apiglot("--project", project, "generate")

    assert edited in snapshot(project / ".apiglot/replaced").values()
    assert edited not in snapshot(project / "docs").values()


def test_a_read_only_project_updates_its_schemas_in_another_folder(project, tmp_path_factory):
    schemas = tmp_path_factory.mktemp("schemas")
    run_apiglot("--project", project, "schemas", schemas)
    model = project / "model/light/lamp-v1.yaml"
    model.write_bytes(model.read_bytes().replace(b"name: spec\n", b"name: wishes\n"))
    shutil.rmtree(project / ".apiglot")
    project.chmod(0o555)
    try:
        result = run_python_unprivileged("-m", "apiglot", "--project", project, "--quiet", "schemas", schemas)
    finally:
        project.chmod(0o755)

    assert (result.returncode, result.stderr) == (0, "")
    assert any(b'"wishes"' in content for content in snapshot(schemas).values())
