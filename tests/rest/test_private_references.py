"""A public `$ref` into a private part publishes its target, and nothing else of that part."""

import json

import pytest
import yaml

from tests.commands.privacy.projects import configure, read_files
from tests.rest.downloads import create_project, read_copy, translate, write_sources
from tests.rest.internal_parts import MARK, read_pages
from tests.rest.pages import OK, describe_api, json_body, ref
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

PORT = {"type": "object", "description": "The home port.", "properties": {"name": {"type": "string"}}}
PAY = {"type": "integer", "description": "zqpay"}
CREW = MARK | {"description": "zqcrew", "properties": {"pay": PAY, "port": PORT}}


def describe_trips(port, **schemas):
    paths = {"/trips": {"get": {"responses": {"200": json_body(ref("Trip"))}}}}
    return describe_api(paths, {"Trip": {"properties": {"port": port}}, **schemas})


def export(project, exit_code=0):
    """Return the output of `sync`, and the Ukrainian export by file."""
    configure(project, outputs=[{"format": "source", "folder": "out/{locale}"}])
    output = run_apiglot("sync", cwd=project, exit_code=exit_code).output
    assert "zq" not in read_files([*project.glob("out/**/*.yaml"), *project.glob("locales/**/*.po")])
    return output, {
        path.name: yaml.safe_load(path.read_text(encoding="utf-8")) for path in project.glob("out/uk/*.yaml")
    }


@pytest.mark.parametrize("target", ["Crew/properties/port", "Crew/properties/alias"])
def test_an_inlined_target_keeps_its_translation(tmp_path, target):
    crew = CREW | {"properties": CREW["properties"] | {"alias": ref("Crew/properties/port")}}
    create_project(tmp_path, describe_trips(ref(target), Crew=crew))
    export(tmp_path)

    download = json.dumps(
        read_copy(translate(tmp_path, {"The home port.": "Порт приписки."}), "uk"), ensure_ascii=False
    )

    schemas = export(tmp_path)[1]["api.yaml"]["components"]["schemas"]
    assert schemas == {"Trip": {"properties": {"port": PORT | {"description": "Порт приписки."}}}}
    assert ("Порт приписки." in download, "zq" in download) == (True, False)


@pytest.mark.parametrize("in_list", [False, True])
def test_a_target_in_another_file_stays_in_its_place(tmp_path, in_list):
    members = [{"properties": {"pay": PAY}}, {"properties": {"port": PORT}}]
    crew, steps = (MARK | {"allOf": members}, "/allOf/1") if in_list else (CREW, "")
    document = describe_trips({"$ref": f"parts.yaml#/Crew{steps}/properties/port"})
    project = create_project(tmp_path, document, {"parts.yaml": {"Crew": crew}})

    kept = export(tmp_path)[1]["parts.yaml"]["Crew"]

    assert kept == ({"allOf": [{}, members[1]]} if in_list else members[1])
    assert "The home port." in json.dumps(read_copy(project))


@pytest.mark.parametrize("case", ["recursive", "mapping", "other file"])
def test_an_export_stops_until_a_target_that_cannot_be_inlined_is_moved(tmp_path, case):
    def describe(*, is_moved):
        inner = "parts.yaml#/properties/crew" if case == "other file" else "#/components/schemas/Crew"
        target = ref("Port") if is_moved else {"$ref": f"{inner}/properties/port"}
        port = PORT | {"properties": {"next": target}} if case == "recursive" else PORT
        crew = CREW | {"properties": {"pay": PAY, "port": target if is_moved else port}}
        schemas = {"Port": port} if is_moved else {}
        if case == "other file":
            crew["properties"]["port"] = {"$ref": "api.yaml#/components/schemas/Port"} if is_moved else port
            schemas["Boat"] = {"$ref": "parts.yaml"}
        else:
            schemas["Crew"] = crew
        user = {"oneOf": [target], "discriminator": {"propertyName": "name", "mapping": {"port": target["$ref"]}}}
        document = describe_trips(user if case == "mapping" else target, **schemas)
        return {"api.yaml": document, "parts.yaml": {"properties": {"crew": crew, "size": {"type": "integer"}}}}

    files = describe(is_moved=False)
    project = create_project(tmp_path, files.pop("api.yaml"), files)

    assert "zq" not in json.dumps(read_copy(project))
    output, exported = export(tmp_path, exit_code=3)
    assert ("properties/port" in output, "move it to `components`" in output, exported) == (True, True, {})

    write_sources(tmp_path, describe(is_moved=True))
    assert "Port" in export(tmp_path)[1]["api.yaml"]["components"]["schemas"]


def test_default_requirements_go_with_the_last_operation_that_has_them(tmp_path):
    flow = {"tokenUrl": "https://example.com", "scopes": {"read": "Read.", "zqwipe": "zqtext", "spare": "Spare."}}
    operations = {"get": {"security": [{"login": ["read"]}], "responses": OK}, "delete": MARK | {"responses": OK}}
    document = describe_api({"/trips": operations}, security=[{"login": ["zqwipe"]}])
    document["components"]["securitySchemes"] = {"login": {"type": "oauth2", "flows": {"password": flow}}}
    project = create_project(tmp_path, document)

    for text in (json.dumps(export(tmp_path)[1]), json.dumps(read_copy(project)), read_pages(tmp_path)):
        assert ("zq" in text, "Read." in text, "Spare." in text) == (False, True, True)


def test_a_marked_reference_in_all_of_takes_its_type_out_of_the_copies_too(tmp_path):
    ticket = {"allOf": [{"properties": {"zqmail": {}}}, ref("Port") | MARK]}
    project = create_project(tmp_path, describe_trips(ref("Port"), Port=PORT, Ticket=ticket))

    for copy in (export(tmp_path)[1]["api.yaml"], read_copy(project)):
        assert copy["components"]["schemas"].keys() == {"Trip", "Port"}


def export_with_overlays(folder):
    configure(folder, outputs=[{"format": "source", "folder": "out/{locale}"}])
    run_apiglot("sync", cwd=folder)
    return yaml.safe_load((folder / "out/uk/api.yaml").read_text(encoding="utf-8"))


def patch_trips(folder, operation, changes):
    """Return `GET /trips` in the export of a project whose overlay patches it."""
    create_project(folder, describe_api({"/trips": {"get": operation}}))
    write(folder, {"model/overlay/discovery.yaml": yaml.safe_dump({"patch": {"operations": {"GET /trips": changes}}})})
    return export_with_overlays(folder)["paths"]["/trips"]["get"]


@pytest.mark.parametrize(
    ("stated", "patched", "exported"),
    [
        ("200 418", "201", "200"),
        ("default", "200", "default"),
        ("200 202", "200", "200"),
        ("200 202", "200 201", "200"),
        ("200 418", "200 429", "200"),
    ],
)
def test_an_export_keeps_the_success_response_that_a_patch_replaces(tmp_path, stated, patched, exported):
    response = json_body(PORT) | {"description": "Fine.", "headers": {"Rate": {"schema": {"type": "integer"}}}}
    changes = {"responses": [{"code": code, "description": "Fine."} for code in patched.split()]}
    is_replaced = exported not in patched

    operation = patch_trips(tmp_path, {"responses": dict.fromkeys(stated.split(), response)}, changes)

    assert list(operation["responses"]) == [exported]
    assert (operation["responses"][exported] == response) is is_replaced


def test_an_export_keeps_the_fields_of_an_inline_type_that_a_patch_replaces(tmp_path):
    responses = {"200": json_body({"properties": {"size": {"type": "integer"}}}) | {"description": "Fine."}}
    changes = {"responses": [{"code": "200", "description": "Fine.", "type": "string"}]}

    assert patch_trips(tmp_path, {"responses": responses}, changes)["responses"] == responses


@pytest.mark.parametrize(("patched", "exported"), [("login", {"key", "token"}), ("token", {"token"})])
def test_an_export_keeps_the_security_scheme_that_a_patch_replaces(tmp_path, patched, exported):
    scheme = {"type": "http", "scheme": "bearer"}
    document = describe_api({"/trips": {"get": {"responses": OK}}}, security=[{"key": []}, {"token": []}])
    create_project(tmp_path, document | {"components": {"securitySchemes": {"key": scheme, "token": scheme}}})
    patch = {"sources": {"api": {"security_schemes": [scheme | {"name": patched}]}}}
    write(tmp_path, {"model/overlay/api.yaml": yaml.safe_dump({"patch": patch})})

    assert {name for requirement in export_with_overlays(tmp_path)["security"] for name in requirement} == exported
