import pytest
from apiglot.model.types import Json
from msgspec.structs import replace

from tests.kubernetes.badge_builders import badges_at, infer, label
from tests.sources.build import crd, result
from tests.sources.real import imported

STRING, INTEGER, BOOLEAN = ({"type": name} for name in ("string", "integer", "boolean"))
EITHER = {"x-kubernetes-int-or-string": True}


@pytest.mark.parametrize(
    ("schema", "description", "default"),
    [
        (BOOLEAN, "Defaults to True.", "true"),
        (STRING, "Defaults to ReadWriteOnceWithFSType, which checks if it may.", '"ReadWriteOnceWithFSType"'),
        (BOOLEAN, 'Default is "false". More text.', "false"),
        (STRING | {"enum": ["True", "False"]}, "Defaults to True.", '"True"'),
        (STRING | {"enum": ["warm", "cold"]}, "The light Defaults to warm", '"warm"'),
        (STRING, "Must be Warm or Cold. Defaults to Warm.", '"Warm"'),
        (STRING, 'Defaults to `"a"`.', '"a"'),
        (STRING, 'Defaults to "".', '""'),
        (STRING | {"format": "duration"}, "Defaults to 1h30m.", '"1h30m"'),
        (INTEGER, "Defaults to 0.", "0"),
        (INTEGER, "The pause in seconds. Defaults to 10 seconds.", "10"),
        (INTEGER, "The number of seconds. Defaults to 600s.", "600"),
        (INTEGER, "An octal or decimal mode. Defaults to 0644.", "420"),
        ({"type": "number"}, "The share (default: 0.5).", "0.5"),
        (EITHER, "Defaults to 25%.", '"25%"'),
        (EITHER, "Defaults to 1.", "1"),
        (INTEGER | {"default": 0}, "Defaults to 5.", "0"),
    ],
)
def test_a_default_has_the_type_of_its_field(schema, description, default):
    assert infer(schema, description) == default


@pytest.mark.parametrize(
    ("schema", "description"),
    [
        (INTEGER, "Defaults to 10 minutes."),
        (INTEGER, "Defaults to 10, which applies unless the class has a limit."),
        (STRING, "Defaults to ServiceAccountName, which is set above."),
        (INTEGER, "Defaults to 10 (minutes)."),
        (INTEGER, "Defaults to 10 (MiB)."),
        (INTEGER, "Defaults to 10m."),
        (INTEGER, "The pause in milliseconds. Defaults to 5s."),
        (INTEGER, "It is counted in MB and the Default is 50MB"),
        (INTEGER, "Defaults to Power."),
        (INTEGER, "Defaults to 0.5."),
        (INTEGER, "Defaults to 1,000."),
        (INTEGER | {"minimum": 1}, "Defaults to 0."),
        (INTEGER | {"enum": [1, 2]}, "Defaults to 3."),
        (BOOLEAN, "Defaults to 1."),
        (STRING, "Defaults to 1 hour."),
        (STRING, 'Defaults to "1 hour".'),
        (STRING, "Defaults to 30."),
        (STRING, "Defaults to `power`."),
        (STRING, "Defaults to Hostname."),
        (STRING, "Defaults to `.metadata.name`."),
        (STRING, 'Defaults to "<name>-tls".'),
        (STRING, "Defaults to `nil`."),
        (STRING, "When empty, the default Room is used."),
        (STRING | {"enum": ["Warm"]}, 'Defaults to "warm".'),
        (STRING | {"pattern": "^[a-z]+$"}, 'Defaults to "Room".'),
        (STRING | {"maxLength": 2}, 'Defaults to "abc".'),
        (STRING | {"format": "duration"}, 'Defaults to "never".'),
        ({"type": "array", "items": STRING}, 'Defaults to "a".'),
        ({"type": "object"}, 'Defaults to "a".'),
    ],
)
def test_words_that_cannot_be_pasted_into_a_manifest_are_no_default(schema, description):
    assert infer(schema, description) is None


@pytest.mark.parametrize(
    "description",
    [
        "It is 2 in some countries. Everywhere else, it defaults to 1.",
        "Any other platform (including None) defaults to 1.",
        "On Linux, it defaults to 1.",
        "For lamps Defaults to 1.",
        "Defaults to 1 (if lit).",
        "Defaults to 1 (2 on Windows).",
        "Defaults to 1. For torches the default is 2.",
        "The default depends on the lamp. Defaults to 1.",
        "Defaults to 1.\n\n- Torch: defaults to 2",
        "Must be below the power, which defaults to 1.",
        "For torches:\n\nDefaults to 1.",
        "Defaults to 1. Torches use 2 by default.",
    ],
)
def test_a_conditional_default_gets_no_badge(description):
    assert infer(INTEGER, description) is None


def test_the_name_of_a_field_gives_its_unit():
    assert infer(INTEGER, "Defaults to 5 seconds.", "pauseSeconds") == "5"
    assert infer(INTEGER, "Defaults to 5 minutes.", "pauseSeconds") is None
    assert infer(INTEGER, "Defaults to 5 seconds.", "pauseMilliseconds") is None


def test_a_required_field_has_a_default_only_if_its_schema_says_so():
    properties = {"a": INTEGER | {"description": "Defaults to 1."}, "b": INTEGER | {"default": 0}}
    api = result(crd({"x": {"type": "object", "required": ["a", "b"], "properties": properties}})).api

    assert label(badges_at(api, "Widget.spec.x.a")) == []
    assert label(badges_at(api, "Widget.spec.x.b")) == ["default 0"]


def test_a_go_zero_value_that_an_earlier_release_imported_is_no_default(data):
    (file,) = (data / "openapi/kubernetes-1.35-v3").glob("*batch*")
    api = imported(file.relative_to(data).as_posix()).api
    page = next(each for each in api.resources if each.kind == "CronJob")
    definitions = tuple(
        replace(each, fields=tuple(replace(field, default=Json("")) for field in each.fields))
        for each in page.definitions
    )

    assert badges_at(replace(api, resources=(replace(page, definitions=definitions),)), "CronJob.spec.schedule") == ()
