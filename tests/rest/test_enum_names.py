"""The names of an integer enum's values are code beside their numbers, and affect nothing else."""

import json

import pytest
from apiglot.document.fields.details import build_details
from apiglot.document.rest.page_sizes import _measure_details
from apiglot.document.structure.splitting import _rest_section_size
from apiglot.model.parameter_identity import list_schema_differences

from tests.rest.downloads import create_project, open_sources, read_copy, translate, write_sources
from tests.rest.pages import OK, describe_api, json_body, ref, render, text_of
from tests.rest.seeds import Seeds, post
from tests.sources import build
from tests.support.command_line import run_apiglot

NUMBERS = {"type": "integer", "enum": [0, 1]}
NAMES = {"x-enum-varnames": ["Planned", "Sailing"]}
NAMED = NUMBERS | NAMES
MEANINGS = {"x-enum-descriptions": ["", "It has left."]}
SHOWN = "Valid values: 0 (Planned), 1 (Sailing)"


def describe_trips(state, **schemas):
    operation = {"tags": ["trips"], "requestBody": json_body(ref("Trip")), "responses": OK}
    trip = {"type": "object", "properties": {"state": state}}
    return describe_api({"/trips": {"post": operation}}, {"Trip": trip} | schemas)


def read_page(state, **schemas):
    return text_of(render(describe_trips(state, **schemas), "definitions/trip"))


@pytest.mark.parametrize(
    "state",
    [
        NAMED,
        NUMBERS | {"x-enumNames": ["Planned", "Sailing"]},
        NAMES | {"enum": [0, 1]},
        NAMES | {"type": ["integer", "null"], "enum": [0, 1, None]},
        ref("State"),
        {"allOf": [ref("State")], "description": "The state."},
        {"oneOf": [ref("State"), {"type": "null"}]},
        {"oneOf": [NAMED, {"type": "integer", "enum": [5, 6]}]},
        {"type": "array", "items": NAMED},
        {"type": "object", "additionalProperties": ref("State")},
    ],
)
def test_a_field_shows_the_names(state):
    assert SHOWN in read_page(state, State=NAMED)


@pytest.mark.parametrize(
    "schema", [NAMED, {"type": "array", "items": NAMED}, NAMED | {"type": "array", "items": {"type": "integer"}}]
)
def test_a_parameter_of_swagger_has_the_names_on_its_page_and_in_the_download(tmp_path, schema):
    operation = {"tags": ["trips"], "parameters": [{"name": "state", "in": "query"} | schema], "responses": OK}
    document = {"swagger": "2.0", "info": {"title": "Ferry", "version": "1"}, "paths": {"/trips": {"get": operation}}}

    assert SHOWN in text_of(render(document, "operations/trips"))
    assert read_copy(open_sources(tmp_path, document)) == document


@pytest.mark.parametrize(
    ("enum", "names", "shown"),
    [
        ([-1, 4], ["Not set", "Готово"], "-1 (Not set), 4 (Готово)"),
        ([0, 1], [None, "<b>"], "0, 1 (<b>)"),
        ([0, 1], ["a`b", "a\nb"], "0, 1"),
        ([0, 1], ["Sailing"], "0, 1"),
        ([0, 1], "ab", "0, 1"),
        (["a", "b"], ["A", "B"], "a, b"),
        ([False, True], ["No", "Yes"], "false, true"),
    ],
)
def test_only_a_name_that_belongs_to_an_integer_is_shown(enum, names, shown):
    assert f"Valid values: {shown}" in read_page({"enum": enum, "x-enumNames": names})


@pytest.mark.parametrize("state", [NAMED | MEANINGS, MEANINGS | NAMED])
def test_descriptions_stay_beside_the_names(state):
    assert "0 (Planned) 1 (Sailing): It has left." in read_page(state)


@pytest.mark.parametrize(
    ("enum", "texts", "shown"),
    [
        ([0, 0, 1], ["Lowest.", "If unset.", "Highest."], "0 (Low): Lowest. 1 (High): Highest."),
        ([0, 0, 1], ["", "If unset.", ""], "0 (Fallback): If unset. 1 (High)"),
        ([0, 1, 0], [None, "If unset.", "Highest."], "0 (High): Highest."),
        ([None, 0, 0, 0], ["", " ", "If unset.", "Highest."], "0 (Fallback): If unset."),
        ([0, 0, 1], {"0": "Zero."}, "0 (Low): Zero."),
    ],
)
def test_a_repeated_number_has_the_name_and_description_of_one_constant(enum, texts, shown):
    assert shown in read_page({"enum": enum, "x-enumNames": ["Low", "Fallback", "High"], "x-enum-descriptions": texts})


def test_a_description_that_is_only_code_is_no_name():
    assert "0: a 1: b" in read_page(NUMBERS | {"x-enumDescriptions": ["`a`", "`b`"]})


def test_the_names_of_a_subtype_leave_it_the_descriptions_of_its_parent():
    parent = {"type": "object", "properties": {"state": NUMBERS | MEANINGS}}
    trip = {"allOf": [ref("Parent"), {"properties": {"state": NAMED}}]}

    assert "It has left." in read_page({}, Trip=trip, Parent=parent)


def test_names_never_label_the_enum_of_another_branch():
    assert "Valid values: 1, 0" in read_page({"allOf": [{"enum": [1, 0]}, NAMED]})


@pytest.mark.slow
def test_a_name_can_be_written_by_hand(tmp_path):
    state = '{name: state, type: integer, enum: [1], values: [{value: 1, title: "`Sailing = 1`"}]}'
    seeds = Seeds(tmp_path, post("sow", "Seed"), [f"{{name: Seed, fields: [{state}]}}"])

    assert "`1 (Sailing)`" in seeds.read("definitions/seed")
    written = seeds.document["components"]["schemas"]["Seed"]["properties"]["state"]
    assert written == {"type": "integer", "enum": [1], "x-enum-varnames": ["Sailing"]}


@pytest.mark.parametrize("unnamed", [NUMBERS, NUMBERS | MEANINGS])
@pytest.mark.parametrize("is_list", [False, True])
def test_names_do_not_count_where_pages_are_split(unnamed, is_list):
    def measure(state):
        document = describe_trips({"type": "array", "items": state} if is_list else state)
        trip = build.definition(build.api(build.document(document)), "Trip")
        return _rest_section_size(trip), _measure_details(build_details(trip.fields[0], ()))

    assert measure(unnamed | NAMES) == measure(unnamed)


@pytest.mark.slow
@pytest.mark.parametrize("unnamed", [NUMBERS, NUMBERS | MEANINGS])
def test_names_reach_translated_pages_and_exports_without_a_message(tmp_path, unnamed):
    create_project(tmp_path, describe_trips(unnamed))
    translate(tmp_path, {"It has left.": "Він вирушив."})
    run_apiglot("sync", cwd=tmp_path)
    catalogs = {path: path.read_bytes() for path in tmp_path.glob("locales/**/*.po*")}

    write_sources(tmp_path, {"api.yaml": describe_trips(unnamed | NAMES)})
    run_apiglot("sync", cwd=tmp_path)

    run_apiglot("check", cwd=tmp_path)
    run_apiglot("generate", "--format", "markdown", "--output", "export/{locale}", cwd=tmp_path)
    assert catalogs == {path: path.read_bytes() for path in catalogs}
    for page in (tmp_path / "docs/uk/reference/definitions/trip.md", next(tmp_path.glob("export/**/trip.md"))):
        assert "1 (Sailing)" in page.read_text(encoding="utf-8")
    assert "1 (Sailing)" in run_apiglot("explain", "Trip.state", cwd=tmp_path).stdout
    answer = json.loads(run_apiglot("explain", "Trip.state", "--format", "json", cwd=tmp_path).stdout)
    assert [row["value"] for row in answer["values"]] == ["0", "1"]


@pytest.mark.parametrize("other", [NUMBERS, NUMBERS | {"x-enumNames": ["Deprecated", "Required"]}])
def test_a_changed_name_blocks_nothing(tmp_path, other):
    write_sources(tmp_path, {"a.yaml": describe_trips(NAMED), "b.yaml": describe_trips(other)})

    run_apiglot("diff", "a.yaml", "b.yaml", "--fail-on", "info", cwd=tmp_path)
    run_apiglot("diff", "b.yaml", "a.yaml", "--fail-on", "info", cwd=tmp_path)


def test_the_diff_prints_a_name_as_pages_do(tmp_path):
    write_sources(tmp_path, {"a.yaml": describe_trips(NUMBERS), "b.yaml": describe_trips(NAMED)})

    assert "1 (Sailing)" in run_apiglot("diff", "a.yaml", "b.yaml", "--api-only", cwd=tmp_path).stdout


def test_a_union_of_named_and_described_constants_is_one_list():
    sunk = {"type": "integer", "enum": [2], "x-enumNames": ["Sunk"], "description": "It is lost."}

    assert "0 (Planned) 1 (Sailing) 2 (Sunk): It is lost." in read_page({"oneOf": [NAMED, sunk]})


def import_parameters(*schemas):
    paths = {
        f"/trips{number}": {
            "get": {"parameters": [{"name": "state", "in": "query", "schema": schema}], "responses": OK}
        }
        for number, schema in enumerate(schemas)
    }
    return build.api(build.document(describe_api(paths))).parameters


@pytest.mark.parametrize("wrap", [dict, lambda items: {"type": "array", "items": items}])
def test_names_never_split_a_parameter_whose_key_overlays_and_links_use(wrap):
    unnamed, named, other = map(wrap, (NUMBERS, NAMED, NUMBERS | {"x-enumNames": ["Open", "Paid"]}))

    assert import_parameters(named, other) == import_parameters(named, unnamed) == import_parameters(unnamed)
    assert import_parameters(named, named) == import_parameters(named) != import_parameters(unnamed)
    assert list_schema_differences(*import_parameters(named), *import_parameters(unnamed)) == []
