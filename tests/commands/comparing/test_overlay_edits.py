"""The diff lists the API changes that overlays make, as warnings at most, and never excuses a source's break."""

import pytest

from tests.commands.comparing.bakery import diff, read_report
from tests.commands.comparing.commits import commit
from tests.commands.comparing.ovens import format_rest
from tests.commands.comparing.overlaid import OVERLAY, create_project, patch_fields, update_oven, write_overlay
from tests.commands.privacy.projects import configure
from tests.support.command_line import run_apiglot

HEAT = "heat: {type: string, maxLength: 10}"


@pytest.fixture
def top(empty):
    return create_project(empty, "door", HEAT, "mode: {type: string, enum: [bake, grill]}")


def list_findings(*words):
    changes = read_report(*(words or ["HEAD"]), "--api-only")["changes"]
    listed = (change for change in changes if change["level"] not in ("hidden", "note"))
    return sorted((change["rule"], change["label"], change["level"], change["by_overlay"]) for change in listed)


def test_a_rename_that_became_an_overlay_is_listed_and_passes(top):
    model = top / "model/bakery/oven-v1.yaml"
    model.write_text(model.read_text().replace("name: door", "name: hatch"))
    run_apiglot("import", "--keep-edits", "--update")

    assert list_findings() == [
        ("field-added", "Oven.spec.hatch", "info", True),
        ("field-removed", "Oven.spec.door", "warning", True),
    ]
    assert "Passed: 1 breaking change below error level (1 by an overlay)" in diff("HEAD").stdout
    assert diff("HEAD", "--fail-on", "warning").exit_code == 1


@pytest.mark.parametrize(
    ("overlay", "rule"),
    [
        (patch_fields(door={"type": "boolean"}), "type-changed"),
        (patch_fields(door={"pattern": "^a"}), "pattern-added"),
        (patch_fields(door={"required": True}), "field-became-required"),
        (patch_fields(heat={"max_length": 5}), "bound-tightened"),
        (patch_fields(mode={"enum": ["bake"]}), "enum-value-removed"),
        ({"patch": {"deprecated": True}}, "deprecation-added"),
        ({"badges": {"Oven.spec.door": {"required": True}}}, "field-became-required"),
    ],
)
def test_writing_and_deleting_an_overlay_are_located_in_it_and_never_errors(top, overlay, rule):
    configure(top, diff={"levels": {rule: "error"}})
    commit(top)
    write_overlay(top, overlay)

    (change,) = read_report("HEAD", "--api-only")["changes"]
    assert (change["rule"], change["level"], change["lowered_from"]) == (rule, "warning", "error")
    assert (change["by_overlay"], change["file"], change["line"] > 0) == (True, OVERLAY, True)

    commit(top)
    (top / OVERLAY).unlink()
    (change,) = read_report("HEAD", "--api-only")["changes"]
    assert (change["by_overlay"], change["file"]) == (True, OVERLAY)


@pytest.mark.parametrize("form", ["text", "markdown", "html", "github"])
def test_each_report_marks_the_change(top, form):
    write_overlay(top, patch_fields(door=None))

    assert "made by an overlay" in diff("HEAD", "--format", form).stdout


def test_a_break_of_the_source_fails_although_an_overlay_restores_the_field(top):
    update_oven(top, HEAT, "mode: {type: string, enum: [bake, grill]}")
    write_overlay(top, patch_fields(door={"type": "string"}))

    assert list_findings() == [("field-removed", "Oven.spec.door", "error", False)]


def test_an_overlay_and_the_source_each_answer_for_their_change_to_one_field(top):
    update_oven(top, "door", HEAT, "mode: {type: string, enum: [bake, grill, steam]}")
    write_overlay(top, patch_fields(mode={"enum": ["bake", "grill", "steam", "dry"]}))

    text = diff("HEAD", "--api-only").stdout

    assert [by_overlay for *_, by_overlay in list_findings()] == [False, True]
    assert [("dry" in line, "made by" in line) for line in text.splitlines() if "steam" in line] == [(False, False)]


@pytest.mark.parametrize("other_edit", [{}, {"texts": {"Oven": "Our oven."}}])
def test_an_import_that_suspends_a_patch_blames_no_overlay_but_confirming_the_patch_does(top, other_edit):
    write_overlay(top, patch_fields(heat={"max_length": 30}))
    commit(top)
    write_overlay(top, patch_fields(heat={"max_length": 30}) | other_edit)
    update_oven(top, "door", HEAT.replace("10", "20"), "mode: {type: string, enum: [bake, grill]}")

    assert "based_on" in (top / OVERLAY).read_text()
    assert list_findings() == [("bound-loosened", "Oven.spec.heat", "warning", False)]

    commit(top)
    write_overlay(top, patch_fields(heat={"max_length": 30}) | other_edit)
    assert list_findings() == [("bound-loosened", "Oven.spec.heat", "warning", True)]


def test_a_new_field_of_the_source_is_not_also_new_by_the_overlay_that_retypes_it(top):
    update_oven(top, "door", "fan", HEAT, "mode: {type: string, enum: [bake, grill]}")
    write_overlay(top, patch_fields(fan={"type": "boolean"}))

    assert list_findings() == [("field-added", "Oven.spec.fan", "info", False)]


def test_a_source_file_has_not_lost_the_overlays_of_the_model(top):
    write_overlay(top, patch_fields(door=None))
    commit(top)

    assert list_findings("crds") == list_findings("HEAD", "crds") == list_findings() == []


def test_a_patched_parameter_and_operation_are_located_in_their_overlays(empty):
    parameter = {"name": "room", "in": "query", "schema": {"type": "string"}}
    (empty / "api.json").write_text(format_rest("lamps", parameters=[parameter]))
    run_apiglot("init", ".", "api.json", "--locales", "en")
    commit(empty)
    write_overlay(empty, {"patch": {"parameters": {"room": {"required": True}}}}, "model/overlay/parameters.yaml")
    operations = {"GET /lamps": {"deprecated": True}}
    write_overlay(empty, {"patch": {"operations": operations}}, "model/overlay/discovery.yaml")

    changes = read_report("HEAD")["changes"]

    assert {change["rule"]: (change["file"], change["line"]) for change in changes} == {
        "parameter-became-required": ("model/overlay/parameters.yaml", 3),
        "deprecation-added": ("model/overlay/discovery.yaml", 3),
    }
