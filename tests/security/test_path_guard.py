"""No route to a source follows a link out of the source's folder."""

import subprocess
import sys

import pytest
from apiglot import Output, Project, SourceError
from apiglot.commands.starting.planning import create_project
from apiglot.commands.starting.scaffold import NewProject
from apiglot.guest.reference import GuestReference
from apiglot.hosting.settings import GuestSettings

from tests.support.git_commands import git
from tests.support.small_sources import FAN, LAMP, rest_document, snapshot, write

MARK = "OUTSIDEMARK"
SAMPLE = f"apiVersion: light.example.com/v1\nkind: Lamp\nmetadata: {{name: a}}\nspec: {{color: {MARK}}}\n"


@pytest.fixture(autouse=True)
def checkout(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    document = rest_document("/a", components={"schemas": {"A": {"$ref": "part.yaml"}}})
    private = {"config": f"token: {MARK}", "fan.yaml": FAN.replace("gives light", MARK), "sample.yaml": SAMPLE}
    write(tmp_path, {"api/openapi.json": document, "api/lamp.yaml": LAMP})
    write(tmp_path / "private", private)


def export(tmp_path, *sources, **settings):
    Project.from_sources(*sources, settings=settings).generate(output=Output(format="markdown", folder="out"))
    return b"".join(snapshot(tmp_path / "out").values()).decode()


@pytest.mark.parametrize("source", ["api", "api/*", "api/**/*.*", "api/openapi.json"])
@pytest.mark.parametrize("target", ["../private/config", "../private/fan.yaml"])
def test_a_link_is_neither_imported_nor_referenced(tmp_path, source, target):
    (tmp_path / "api/part.yaml").symlink_to(target)

    assert MARK not in export(tmp_path, source)
    assert any("outside the source's folder" in line for line in Project.from_sources(source).notices)
    with pytest.raises(SourceError, match="outside the source's folder"):
        export(tmp_path, source, strict=True)


@pytest.mark.parametrize("source", ["api", "api/**/*.yaml", "api/*/*.yaml"])
def test_a_linked_folder_is_not_entered(tmp_path, source):
    write(tmp_path, {"api/own/lamp.yaml": LAMP})
    (tmp_path / "api/lamp.yaml").unlink()
    (tmp_path / "api/more").symlink_to("../private")

    assert MARK not in export(tmp_path, source)


@pytest.mark.parametrize("source", ["api/fan.yaml", "api/more", "api/more/fan.yaml", "api/more/*.yaml"])
def test_a_named_source_that_is_reached_through_a_link_is_refused_unless_the_root_allows_it(tmp_path, source):
    (tmp_path / "api/fan.yaml").symlink_to("../private/fan.yaml")
    (tmp_path / "api/more").symlink_to("../private")

    with pytest.raises(SourceError, match="set `source_root`"):
        export(tmp_path, source)
    assert MARK in export(tmp_path, source, source_root=".")


@pytest.mark.parametrize(("source", "target"), [("api/link.json", "../private/api.json"), ("api/link", "../private")])
def test_a_named_link_within_a_repository_is_imported_but_opens_no_other_files(tmp_path, source, target):
    git(tmp_path, "init")
    document = rest_document("/linked", components={"schemas": {"A": {"$ref": "token.json"}}})
    write(tmp_path / "private", {"api.json": document, "token.json": f'{{"token": "{MARK}"}}', "fan.yaml": FAN})
    (tmp_path / source).symlink_to(target)

    pages = export(tmp_path, source)

    assert "/linked" in pages
    assert MARK not in pages
    assert MARK in export(tmp_path, source, source_root="private")


def test_a_link_inside_the_folder_is_followed(tmp_path):
    write(tmp_path, {"api/..data/fan": FAN})
    (tmp_path / "api/fan.yaml").symlink_to("..data/fan")

    assert "A fan gives light." in export(tmp_path, "api")
    assert "A fan gives light." in export(tmp_path, "api/fan.yaml")


@pytest.mark.parametrize("entry", ["samples/a.yaml", "samples/more", "samples/**/*.yaml", "samples"])
def test_an_example_behind_a_link_is_not_published(tmp_path, entry):
    write(tmp_path, {"samples/own.yaml": "kind: Other"})
    (tmp_path / "samples/a.yaml").symlink_to("../private/sample.yaml")
    (tmp_path / "samples/more").symlink_to("../private")

    assert MARK not in export(tmp_path, "api/lamp.yaml", examples=[entry])
    assert MARK in export(tmp_path, "api/lamp.yaml", examples=["private/sample.yaml"])


def test_the_plugin_does_not_follow_a_link(tmp_path):
    (tmp_path / "api/part.yaml").symlink_to("../private/config")

    reference = GuestReference(GuestSettings(sources=("api",)), tmp_path)

    assert MARK not in repr(reference.project.api)


@pytest.mark.parametrize("target", ["../../../private/fan.yaml", "../../hop/fan.yaml", "/nowhere/fan.yaml"])
def test_a_link_in_a_git_revision_cannot_leave_the_project(tmp_path, target):
    create_project(tmp_path / "project", NewProject(locales=("en",)))
    project = Project.load(tmp_path / "project")
    project.import_sources("api/lamp.yaml")
    links = {"project/hop": "../private", "project/model/light/fan-v1.yaml": target}
    for name, place in links.items():
        (tmp_path / name).symlink_to(place)
    for command in ("init", "add -A", "commit -m Link"):
        git(tmp_path, *command.split())
    for name in links:
        (tmp_path / name).unlink()

    with pytest.raises(SourceError, match=r"HEAD:project/model/light/fan-v1\.yaml: links to a place outside"):
        project.diff("HEAD", "HEAD")
    report = project.diff("HEAD")
    assert ["project/model/light/fan-v1.yaml"] == [notice.what for notice in report.notices]
    assert MARK not in repr(report)


def test_the_history_does_not_follow_a_link_in_a_tag(tmp_path):
    create_project(tmp_path, NewProject(locales=("en",)))
    write(tmp_path, {"apiglot.yml": "sources: {api: api}"})
    for command in ("init", "add -A", "commit -m First", "tag v1.0"):
        git(tmp_path, *command.split())
    (tmp_path / "api/fan.yaml").symlink_to("../private/fan.yaml")
    write(tmp_path, {"api/lamp.yaml": LAMP.replace("watts", "volts")})
    for command in ("add -A", "commit -m Link", "tag v1.1"):
        git(tmp_path, *command.split())

    Project.load(tmp_path).record_history()

    changes = (tmp_path / "model/changes.yaml").read_text()
    assert "volts" in changes
    assert "Fan" not in changes


@pytest.mark.skipif(sys.platform == "win32", reason="no /dev/stdin")
def test_a_pipe_that_the_user_names_is_read(tmp_path):
    command = [sys.executable, "-m", "apiglot", "generate", "/dev/stdin", "--format", "markdown", "--output", "out"]

    subprocess.run(command, input=LAMP.encode(), check=True)

    assert (tmp_path / "out/light/lamp-v1.md").is_file()
