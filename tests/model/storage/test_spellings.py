"""The unquoted values of a string stay as they were typed, and an ambiguous integer is refused."""

import pytest
import yaml
from apiglot.errors import ModelError
from apiglot.model.storage.limits import Limits
from apiglot.model.storage.yaml_reader import parse_source_yaml, parse_yaml, refuse_octal
from apiglot.model.storage.yaml_writer import dump_data


def read_source(text, *, yaml_1_2=False):
    ((value, _),) = parse_source_yaml(text, "a.yaml", Limits(), yaml_1_2=yaml_1_2)
    return value


def quote_marked(text):
    """Return the text without its marks `«»`, and the data that has the marked words as strings."""
    return text.replace("«", "").replace("»", ""), yaml.safe_load(text.replace("«", "'").replace("»", "'"))


@pytest.mark.parametrize(
    "marked",
    [
        "{type: string, example: «01001», default: «+380001234567», max_length: 5}",
        "{example: «2.10», type: string(version)}",
        "{type: string, enum: [«09», «10», null], default: «10»}",
        "{type: '[]string', items: {enum: [«True», «false», Unknown]}, default: [«1e3»]}",
        "{type: 'map[string]string', items: {default: «0x1F»}}",
        "{type: 'map[string]string', example: {version: «2.10»}}",
        "{type: string, values: [{value: «01», description: January.}], examples: [{value: «1.0e3»}]}",
        "{type: string, badges: {default: «1.50», required: True}}",
        "{patch: {fields: {items: {type: string, default: «010»}, values: {type: number, default: 1.50}}}}",
    ],
)
def test_a_string_in_a_model_file_stays_as_typed(marked):
    text, expected = quote_marked(marked)
    assert expected == parse_yaml(text, where="a.yaml")


@pytest.mark.parametrize("yaml_1_2", [False, True])
@pytest.mark.parametrize(
    "marked",
    [
        "{in: query, type: string, enum: [«NO», DK, «on»], x-example: «0644»}",
        "{in: query, schema: {type: [string, 'null']}, examples: {kyiv: {value: «01001»}}}",
        "{schema: {type: array, items: {type: string}}, example: [«1.10», «1.2»]}",
        "{p: {schema: {$ref: '#/d/Zip'}, example: «01001»}, d: {Zip: {allOf: [{type: string}, {$ref: '#/d/Zip'}]}}}",
        "{properties: {zip: {type: string}, size: {type: number}}, example: {zip: «01001», size: 2.50}}",
        "{schema: {additionalProperties: {type: string}}, examples: {application/json: {a: «2.10»}}}",
        "{properties: {type: {type: string}, items: {type: string}, values: {type: boolean, default: True}}}",
        "{a: {type: string, enum: &codes [«007»]}, b: {type: string, enum: *codes}, c: {<<: {default: 1.10}}}",
        "{type: string, default: 5, allOf: 5, $ref: '#/missing', properties: [], x: {default: 1.10}}",
    ],
)
def test_a_string_in_a_source_stays_as_typed(marked, yaml_1_2):
    text, expected = quote_marked(marked)
    assert expected == read_source(text, yaml_1_2=yaml_1_2)


def test_other_types_and_kubernetes_objects_are_read_as_their_tools_read_them():
    assert read_source("{type: boolean, default: no}")["default"] is False
    assert 420 == read_source("{type: integer, default: 0644}")["default"]
    assert [False] == read_source("{apiVersion: v1, type: string, enum: [NO]}")["enum"]


def test_a_file_that_apiglot_wrote_reads_the_same():
    data = {"type": "string", "default": 5, "enum": [True, 1.5, 1e20, 1e-7, -0.0, float("inf"), "01", "NO"]}
    assert data == parse_yaml(dump_data(data), where="a.yaml")


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        ("type: integer\ndefault: 0644", "write 420 if it is octal, or else 644"),
        ("type: integer(int32)\nmaximum: 0777", "write 511 if it is octal, or else 777"),
        ("examples:\n  Sack.mode: 0600", "write 384 if it is octal, or else 600, or put a text in quotes"),
        ("type: integer\nminimum: -010", "write -8 if it is octal, or else -10"),
        ("type: Volume\nexample: {mode: 0644}", "write 420 if it is octal, or else 644, or put a text in quotes"),
    ],
)
def test_an_ambiguous_integer_in_a_project_file_is_refused(text, advice):
    with pytest.raises(ModelError) as raised:
        refuse_octal(text, "a.yaml")
    assert ("a.yaml:2", f"is ambiguous; {advice}") == (raised.value.where, raised.value.message.partition(" ")[2])


@pytest.mark.parametrize(("written", "value"), [("0o644", 420), ("07", 7), ("09", 9), ("0", 0), ("0xff", 255)])
@pytest.mark.parametrize("type_", ["integer", "Month"])
def test_an_integer_with_one_meaning_is_accepted(written, value, type_):
    text = f"{{type: {type_}, default: {written}}}"
    assert value == parse_yaml(text, where="a.yaml", refuses_octal=True)["default"]
