"""Where hand-written files state a fact twice, or give an invalid example, a warning names the line."""

import json

import pytest
from apiglot.commands.checking.model.handwritten import check_handwritten_files
from apiglot.project import Project

from tests.model.short_forms.lamp import LAMP, PAGE, build_crd

EXAMPLE = "example: |\n  apiVersion: light.example.com/v1\n  kind: Lamp\n  metadata: {name: a}\n  spec: {watts: 5}\n"
PATCH = "patch: {definitions: {com.example.light.v1.LampSpec: {fields: {%s}}}}"
DESCRIBED = LAMP.replace("standard", "{extends: standard, change: {read: {description: Is slow.}}}")
READ = "texts: {readLightExampleComV1NamespacedLamp: Is fast.}"


@pytest.fixture
def check(tmp_path):
    def list_warnings(text, overlay="", path=PAGE):
        files = {"apiglot.yml": "locales: [en]\n", f"model/{PAGE}": LAMP, "model/api.yaml": "format: 8\n"}
        for name, content in (files | {f"model/{path}": text, f"model/overlay/{path}": overlay}).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(content)
        findings = list(check_handwritten_files(Project(tmp_path)))
        assert all((each.severity, each.file) == ("warning", f"model/{path}") for each in findings)
        return [f"{each.line} {each.check}: {each.advice}" for each in findings]

    return list_warnings


def watts(keys):
    return LAMP.replace("default: 40, description: The power of the bulb.", keys)


@pytest.mark.parametrize(
    ("text", "overlay", "line"),
    [
        (LAMP, "badges: {LampSpec.watts: {default: 60}}", 14),
        (LAMP, "badges: {Lamp.spec.watts: {default: 60}}", 14),
        (watts("default: 0"), "badges: {LampSpec.watts: {default: null}}", 14),
        (LAMP, "badges: {Lamp.spec: {required: false}}", 11),
        (watts("required: false"), "badges: {LampSpec.watts: {required: true}}", 14),
        (watts("badges: {immutable: true}"), "badges: {LampSpec.watts: {stage: beta}}", 14),
        (LAMP, "texts: {Lamp: Another text.}", 9),
        (DESCRIBED, READ, 6),
        (watts("example: 1"), "examples: {LampSpec.watts: 2}", 14),
        (LAMP + EXAMPLE, EXAMPLE.replace("5", "6"), 16),
        (LAMP, PATCH % "watts: {default: 1}", 14),
        (LAMP, PATCH % "colors: null", 15),
        (LAMP, "patch: {plural: lights}", 4),
    ],
)
def test_an_overlay_that_overrides_a_written_fact_is_reported(check, text, overlay, line):
    (warning,) = check(text, overlay)

    assert warning.startswith(f"{line} overlay-conflict: model/overlay/{PAGE}:1 ")


def test_an_overlay_of_a_written_parameter_is_reported(check):
    text = "parameters:\n- {key: room, name: room, in: query, type: string, description: A room.}\n"

    _unused, warning = check(text, "texts: {room: A hall., dryRun: Stores nothing.}", "parameters.yaml")

    assert warning.startswith("2 overlay-conflict")


def test_a_written_parameter_is_still_checked_when_an_imported_kind_uses_it(check, tmp_path):
    text = "parameters:\n- {key: limit, name: limit, in: query, type: integer, description: A size.}\n"
    torch = {"group": "light.example.com", "version": "v1", "kind": "Torch", "plural": "torches", "scope": "Cluster"}
    (tmp_path / "torch.json").write_text(json.dumps(build_crd(torch)))
    check(text, path="parameters.yaml")
    Project(tmp_path).import_sources(tmp_path / "torch.json")
    (tmp_path / "model/overlay/parameters.yaml").write_text("texts: {limit: A count., dryRun: Stores nothing.}")

    assert [each.check for each in check_handwritten_files(Project(tmp_path))] == ["overlay-conflict"]


@pytest.mark.parametrize(
    ("text", "overlay"),
    [
        (LAMP, "badges: {LampSpec.watts: {default: 40, required: true}, LampSpec.colors: {default: [red]}}"),
        (LAMP, "texts: {LampSpec: The settings., Lamp.metadata: Has the room., LampList: Lamps.}"),
        (LAMP, READ),
        (LAMP, EXAMPLE),
        (LAMP, PATCH % "watts: {minimum: 1, required: false}, lit: {type: boolean}"),
        (LAMP + "source: lamps\n", "texts: {Lamp: Another text.}"),
        (LAMP + EXAMPLE, ""),
        (watts("enum: [1, 2], values: [{value: 1, description: Dim.}], example: 2"), ""),
        (watts("values: [{value: 1, description: Dim.}]"), ""),
        (watts(r'enum: [1, 2], description: "Valid values:\n\n- `1` or `2`: dim."'), ""),
        (watts(r'enum: [1, 2], description: "Invalid values:\n\n- `3`: too hot."'), ""),
        (watts('enum: [1, 2], description: "Valid values are `1` and `2`. `3` was too hot."'), ""),
        (watts('enum: [1, 2, 3], description: "Valid values are `1` to `3`."'), ""),
        (watts('enum: [1, 2, 3], description: "In a torch, valid values are `1` and `2`."'), ""),
        (watts('enum: [1, null], nullable: true, description: "Valid values: `1`."'), ""),
        (watts("enum: ['', dim], description: 'Valid values: `dim`.'").replace("type: integer", "type: string"), ""),
        (LAMP.replace("'[]string'", "'[]string', enum: [red]"), ""),
    ],
)
def test_additions_and_agreement_are_silent(check, text, overlay):
    assert check(text, overlay) == []


@pytest.mark.parametrize(
    ("keys", "message"),
    [
        ("enum: [1], values: [{value: 2, description: Dim.}]", "`values` lists 2, but `enum` does not"),
        (r'enum: [1], description: "Possible enum values:\n - `1` Dim.\n - `2` Hot."', "the description lists 2,"),
        (r'enum: [1], description: "Valid values:\n\n- `1`: dim.\n- `2`: hot."', "the description lists 2,"),
        (r'enum: [1], description: "Possible enum values:\n - `\"1\"`\n - `\"2\"`"', "the description lists 2,"),
        (r'enum: [1, 2], description: "Allowed values are:\n\n- `1`: dim."', "`enum` has 2, but"),
        ('enum: [1], description: "The power. Valid values are `1` and `2`."', "the description lists 2,"),
        ('enum: [1, 2, 3], description: \'Allowed values: "1", "2"\'', "`enum` has 3, but"),
        ("enum: [{value: '1', description: Dim.}]", '`enum` has "1", which is not of type integer'),
        ("enum: [{name: 1, description: Dim.}]", "`enum` has a mapping"),
        ("default: 1, badges: {default: 2}", "`badges` overrides this `default`"),
    ],
)
def test_a_field_that_contradicts_itself_is_reported(check, keys, message):
    (warning,) = check(watts(keys))

    assert warning.startswith(f"14 model-invalid: {message}")


@pytest.mark.parametrize(
    "keys", ["type: '[]integer', enum: [a]", "type: 'map[string][]integer', items: {items: {enum: [a]}}"]
)
def test_an_enum_of_items_with_another_type_is_reported(check, keys):
    (warning,) = check(watts("max_items: 9").replace("type: integer, max_items: 9", keys))

    assert '`enum` has "a", which is not of type integer' in warning


@pytest.mark.parametrize(
    ("text", "line"),
    [
        (watts("enum: [1]") + EXAMPLE, 20),
        (LAMP + EXAMPLE.replace("kind: Lamp", "kind: Torch"), 18),
        (LAMP + EXAMPLE.replace("5}", "5"), 17),
        (watts("maximum: 1, example: 2"), 14),
        (watts("examples: [{value: bright}]"), 14),
    ],
)
def test_an_invalid_example_is_reported(check, text, line):
    (warning,) = check(text)

    assert warning.startswith(f"{line} example-invalid")
