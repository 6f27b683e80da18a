"""A `source` export lacks the enum values that a patch removes, with all that the source says about them."""

import json

import pytest
import yaml
from openapi_spec_validator import validate

from tests.commands.privacy.projects import configure, read_files
from tests.compat.editing import replace_text
from tests.rest.downloads import create_project, translate
from tests.rest.pages import OK, describe_api, json_body, ref
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

TIER = {"type": "string", "enum": ["zq", "basic"], "x-enum-descriptions": ["For zq.", "The usual one."]}
PUBLIC = {"type": "string", "enum": ["basic"], "x-enum-descriptions": ["The usual one."]}
LIMIT = {"enum": ["basic"]}
BASIC, PRIVATE = {"const": "basic", "description": "The usual one."}, {"const": "zq", "description": "For zq."}


def export(folder, document, patches):
    """Return the English export of a project with a patch for each of some model files."""
    create_project(folder, document)
    write(folder, {f"model/overlay/{stem}.yaml": json.dumps({"patch": patch}) for stem, patch in patches.items()})
    configure(folder, outputs=[{"format": "source", "folder": "out/{locale}"}])
    run_apiglot("sync", cwd=folder)
    return read_export(folder, "en")


def read_export(folder, locale):
    exported = yaml.safe_load((folder / f"out/{locale}/api.yaml").read_text(encoding="utf-8"))
    validate(exported)
    return exported


def assert_private(folder):
    assert "zq" not in read_files([*folder.glob("out/*/*.yaml"), *folder.glob("locales/**/*.po*")])


def describe_orders(fields, **schemas):
    paths = {"/orders": {"get": {"responses": {"200": json_body(ref("Order"))}}}}
    return describe_api(paths, {"Order": {"properties": fields}, **schemas})


def patch_order(**fields):
    return {"definitions/order": {"definitions": {"Order": {"fields": fields}}}}


def test_a_field_loses_the_value_in_any_form_of_schema(tmp_path):
    numbers = {"type": "integer", "enum": [1, 9], "x-enum-varnames": ["Low", "zq"]}
    cases = {
        "list": (TIER, LIMIT, PUBLIC),
        "mapping": (
            {"enum": ["zq", "basic"], "x-enumDescriptions": {"zq": "For zq.", "basic": "Usual."}},
            LIMIT,
            LIMIT | {"x-enumDescriptions": {"basic": "Usual."}},
        ),
        "numbers": (
            numbers | {"x-enumDescriptions": {"1": "Low.", "9": "For zq."}},
            {"enum": [1]},
            {"type": "integer", "enum": [1], "x-enum-varnames": ["Low"], "x-enumDescriptions": {"1": "Low."}},
        ),
        "extension": (TIER | {"x-ms-enum": {"values": [{"value": "zq"}]}}, LIMIT, PUBLIC),
        "default": (
            TIER | {"default": "zq", "example": "basic"},
            LIMIT | {"default": None},
            PUBLIC | {"example": "basic"},
        ),
        "corrected": (TIER, {"enum": ["basic", "ours"]}, PUBLIC),
        "replaced": (TIER, {"enum": ["ours"]}, {"type": "string"}),
        "array": (
            {"type": "array", "items": TIER, "default": ["basic", "zq"]},
            {"items": LIMIT, "default": None},
            {"type": "array", "items": PUBLIC},
        ),
        "map": ({"additionalProperties": TIER}, {"items": LIMIT}, {"additionalProperties": PUBLIC}),
        "nullable": ({"anyOf": [TIER, {"type": "null"}]}, LIMIT, {"anyOf": [PUBLIC, {"type": "null"}]}),
        "combined": ({"allOf": [TIER, {"minLength": 1}]}, LIMIT, {"allOf": [PUBLIC, {"minLength": 1}]}),
        "constants": ({"oneOf": [PRIVATE, BASIC]}, LIMIT | {"type": "string"}, {"oneOf": [BASIC]}),
        "alternative": ({"oneOf": [PRIVATE, BASIC]}, {"type": "Order.alternative.option2"}, {"oneOf": [BASIC]}),
        "retyped": ({"type": "string", "oneOf": [PRIVATE, BASIC]}, {"type": "string"}, {"type": "string"}),
    }
    stated, patched, expected = ({name: case[column] for name, case in cases.items()} for column in range(3))

    exported = export(tmp_path, describe_orders(stated), patch_order(**patched))

    assert expected == exported["components"]["schemas"]["Order"]["properties"]
    assert_private(tmp_path)


def test_a_named_type_loses_the_value_and_keeps_the_translation_of_another(tmp_path):
    document = describe_orders({"tier": ref("Tier")}, Tier=TIER)
    export(tmp_path, document, {"definitions/tier": {"definitions": {"Tier": LIMIT}}})

    translate(tmp_path, {"The usual one.": "Звичайний."})
    run_apiglot("sync", cwd=tmp_path)

    tier = read_export(tmp_path, "uk")["components"]["schemas"]["Tier"]
    assert PUBLIC | {"x-enum-descriptions": ["Звичайний."]} == tier
    assert_private(tmp_path)
    run_apiglot("check", cwd=tmp_path)


def test_parameters_headers_and_bodies_lose_the_value(tmp_path):
    def describe(tier):
        text = {"content": {"text/plain": {"schema": tier}}}
        operation = {
            "parameters": [{"name": "own", "in": "query", **text}, {"$ref": "#/components/parameters/Shared"}],
            "requestBody": text,
            "responses": {"200": {"description": "Fine.", "headers": {"Tier": {"schema": tier}}, **text}},
        }
        components = {"parameters": {"Shared": {"name": "shared", "in": "query", "schema": tier}}}
        return describe_api({"/orders": {"post": operation}}) | {"components": components}

    payload = {"type": "string", "facts": LIMIT}
    response = payload | {"code": "200", "headers": [LIMIT | {"name": "Tier", "type": "string"}]}
    patches = {
        "parameters": {"parameters": {"own": LIMIT, "shared": LIMIT | {"name": "renamed"}}},
        "discovery": {"operations": {"POST /orders": {"body": payload, "responses": [response]}}},
    }

    assert describe(PUBLIC) == export(tmp_path, describe(TIER), patches)
    assert_private(tmp_path)


def test_a_value_stays_where_a_page_still_lists_it(tmp_path):
    document = describe_orders({"limited": TIER, "other": TIER, "widened": TIER})
    shared = {"responses": OK | {"400": {"$ref": "#/components/responses/Tier"}}}
    document["paths"] |= {"/a": {"get": shared}, "/b": {"get": shared}}
    document["components"]["responses"] = {"Tier": json_body(TIER)}
    limited = {"responses": [{"code": "200"}, {"code": "400", "type": "string", "facts": LIMIT}]}
    patches = patch_order(limited=LIMIT, widened={"enum": None}) | {"discovery": {"operations": {"GET /a": limited}}}

    components = export(tmp_path, json.loads(json.dumps(document)), patches)["components"]

    assert {"limited": PUBLIC, "other": TIER, "widened": TIER} == components["schemas"]["Order"]["properties"]
    assert {"Tier": json_body(TIER)} == components["responses"]


def test_an_edited_description_in_a_shortened_list_is_harvested(tmp_path):
    tier = {"enum": ["zq", "basic", "plus"], "x-enum-descriptions": ["For zq.", "The usual one.", "The larger one."]}
    export(tmp_path, describe_orders({"tier": tier}), patch_order(tier={"enum": ["basic", "plus"]}))
    replace_text(tmp_path / "out/uk/api.yaml", "The larger one.", "Більший.")

    run_apiglot("harvest", "--locale", "uk", "out/uk/api.yaml", "--accept", cwd=tmp_path)
    run_apiglot("generate", cwd=tmp_path)

    exported = read_export(tmp_path, "uk")["components"]["schemas"]["Order"]["properties"]["tier"]
    assert ["The usual one.", "Більший."] == exported["x-enum-descriptions"]
