"""An import removes only what a source has dropped, and says so."""

import json

import pytest
import yaml
from apiglot import Project, SourceError

from tests.support.small_sources import FAN, LAMP, rest_document, snapshot, write

CONFLICT = "<<<<<<< HEAD\na: 1\n=======\na: 2\n>>>>>>> other\n"


@pytest.fixture
def run(project, tmp_path):
    """Import paths that are relative to the folder above the project."""
    return lambda *paths, **more: Project.load(project).import_sources(*(tmp_path / path for path in paths), **more)


def list_content(result):
    return {page.kind for page in result.api.resources} | {each.path for each in result.api.standalone_operations}


@pytest.mark.parametrize("pattern", ["crds", "crds/*.yaml"])
@pytest.mark.parametrize(
    "broken",
    [FAN + CONFLICT, CONFLICT, "", FAN[:150], FAN.replace("names:", "nmes:"), "kind: Secret", "{{ .Values.a }}: ["],
    ids=["conflict", "only-conflict", "empty", "cut", "invalid", "other", "template"],
)
def test_a_file_that_was_imported_and_is_now_unusable_stops_the_import(project, tmp_path, run, pattern, broken):
    write(tmp_path, {"crds/lamp.yaml": LAMP, "crds/fan.yaml": FAN})
    run(pattern)
    write(tmp_path, {"crds/lamp.yaml": LAMP.replace("gives light", "shines"), "crds/fan.yaml": broken})
    before = snapshot(project)

    with pytest.raises(SourceError, match=r"fan\.yaml.*It was imported before, so nothing was changed"):
        run(pattern)

    assert snapshot(project) == before


@pytest.mark.parametrize("cause", ["renamed", "earlier release"])
def test_a_broken_file_without_a_record_stops_an_import_that_would_remove_something(project, tmp_path, run, cause):
    write(tmp_path, {"crds/lamp.yaml": LAMP, "crds/fan.yaml": FAN})
    run("crds")
    (tmp_path / "crds/fan.yaml" if cause == "renamed" else project / "model/.sources.json").unlink()
    write(tmp_path, {"crds/fans.yaml" if cause == "renamed" else "crds/fan.yaml": FAN + CONFLICT})

    with pytest.raises(SourceError, match="would remove content that may be in it"):
        run("crds")


def test_a_file_that_never_could_be_read_blocks_neither_an_import_nor_a_deletion(tmp_path, run):
    write(tmp_path, {"crds/lamp.yaml": LAMP, "crds/fan.yaml": FAN})
    run("crds")
    write(tmp_path, {"crds/chart.yaml": "{{ .Values.a }}: ["})
    assert list_content(run("crds")) == {"Lamp", "Fan"}

    (tmp_path / "crds/fan.yaml").unlink()

    assert list_content(run("crds")) == {"Lamp"}


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({"a/api.json": rest_document("/a", "/ok"), "b/api.json": rest_document("/b", "/ok")}, {"/a", "/b", "/ok"}),
        ({"a/crd.yaml": LAMP, "b/crd.yaml": FAN}, {"Lamp", "Fan"}),
        ({"a/config/crd/x.yaml": LAMP, "b/config/crd/x.yaml": FAN}, {"Lamp", "Fan"}),
    ],
    ids=["rest", "crd", "folder"],
)
@pytest.mark.parametrize("start", ["together", "in turn", "earlier release"])
def test_sources_with_the_same_name_are_both_kept(project, run, files, expected, start):
    write(project.parent, files)
    first, second = (path.removesuffix("/x.yaml") for path in files)
    if start == "together":
        run(first, second)
    else:
        run(first)
        if start == "earlier release":
            (project / "model/.sources.json").unlink()
        assert run(second).notices[0].startswith("added as b/")

    for again in ((first,), (second,), (second, first)):
        result = run(*again)
        assert list_content(result) == expected
        assert len(result.api.sources) == 2


def test_the_next_version_in_another_folder_replaces_the_source_and_names_the_removals(tmp_path, run):
    schemas = {"schemas": {"Old": {"type": "object"}}}
    write(tmp_path, {"v1/api.json": rest_document("/a", "/b", "/c", components=schemas)})
    write(tmp_path, {"v2/api.json": rest_document("/a", "/b")})
    run("v1/api.json")

    result = run("v2/api.json")

    assert list_content(result) == {"/a", "/b"}
    assert "removed: 1 operation that the source no longer has: GET /c" in result.notices
    assert "removed: 1 type that the source no longer has: Old" in result.notices


def test_a_removed_field_is_named(tmp_path, run):
    write(tmp_path, {"crd.yaml": LAMP})
    run("crd.yaml")
    write(tmp_path, {"crd.yaml": LAMP.replace("watts", "volts")})

    assert "removed: 1 field that the source no longer has: Lamp.spec.watts" in run("crd.yaml").notices


def test_a_namesake_that_was_first_imported_in_part_is_still_told_apart(tmp_path, run):
    write(tmp_path, {"a/crd.yaml": LAMP, "b/crd.yaml": FAN})
    run("a/crd.yaml")
    run("b/crd.yaml", only=["air.example.com"])

    assert list_content(run("b/crd.yaml")) == {"Lamp", "Fan"}


def test_a_document_may_become_a_part_of_another(tmp_path, run):
    write(tmp_path, {"api/a.json": rest_document("/a"), "api/b.json": rest_document("/b")})
    run("api")
    whole = rest_document("/a", components={"schemas": {"B": {"$ref": "b.json"}}})
    write(tmp_path, {"api/a.json": whole, "api/b.json": '{"type": "object"}'})

    assert list_content(run("api")) == {"/a"}


def test_a_file_that_is_rewritten_in_place_replaces_its_source(tmp_path, run):
    write(tmp_path, {"crd.yaml": LAMP})
    run("crd.yaml")
    write(tmp_path, {"crd.yaml": FAN})

    assert list_content(run("crd.yaml")) == {"Fan"}


def test_an_explicit_name_replaces_the_source(tmp_path, run):
    write(tmp_path, {"a/crd.yaml": LAMP, "b/crd.yaml": FAN})
    run("a/crd.yaml")

    assert list_content(run("b/crd.yaml", name="crd.yaml")) == {"Fan"}


def test_a_different_api_on_standard_input_needs_a_name(project, apiglot):
    for _ in range(2):
        assert apiglot("--project", project, "import", "-", stdin=LAMP).exit_code == 0

    result = apiglot("--project", project, "import", "-", stdin=FAN)

    assert result.exit_code == 3
    assert "pass --source NAME" in result.stderr


def test_a_source_that_was_removed_from_the_settings_is_named(project, run):
    settings = (project / "apiglot.yml").read_text()
    write(
        project, {"lamp.yaml": LAMP, "fan.yaml": FAN, "apiglot.yml": settings + "sources: {a: lamp.yaml, b: fan.yaml}"}
    )
    run()
    write(project, {"apiglot.yml": settings + "sources: {a: lamp.yaml}"})

    assert any(line.startswith("kept: Fan of the source b, which apiglot.yml does not list") for line in run().notices)


def as_json(text, *without):
    return {key: value for key, value in yaml.safe_load(text).items() if key not in without}


@pytest.mark.parametrize(
    "files",
    [
        {"UP.YAML": LAMP, "Fan.Json": json.dumps(as_json(FAN))},
        {"two.json": f"{json.dumps(as_json(LAMP), indent=1)}\n{json.dumps(as_json(FAN))}\n"},
        {"two.yaml": json.dumps(as_json(LAMP)) + json.dumps(as_json(FAN))},
        {"documents.yaml": f"{json.dumps(as_json(LAMP))}\n---\n{FAN}"},
        {
            "list.json": json.dumps(
                {
                    "apiVersion": "apiextensions.k8s.io/v1",
                    "kind": "CustomResourceDefinitionList",
                    "items": [as_json(each, "kind", "apiVersion") for each in (LAMP, FAN)],
                }
            )
        },
    ],
    ids=lambda files: next(iter(files)),
)
def test_ordinary_forms_of_two_crds_are_imported(tmp_path, run, files):
    write(tmp_path / "crds", files)

    assert list_content(run("crds", strict=True)) == {"Lamp", "Fan"}
