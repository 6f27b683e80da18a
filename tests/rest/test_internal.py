"""What is marked `x-internal` is in no output, unless a setting shows it."""

import re
from copy import deepcopy

import pytest
import yaml
from apiglot.project import Project

from tests.rest.downloads import open_sources, read_copy
from tests.rest.internal_parts import DOCUMENT, MARK, SCHEMAS, STRING, create_project, read_pages
from tests.rest.pages import OK, describe_api, json_body, ref
from tests.sources.build import SPECS
from tests.support.small_sources import write

SECRET = re.compile(r"\bzq|Zq[A-Z-]")


@pytest.mark.parametrize("mark", [MARK, {}])
@pytest.mark.parametrize("members", [["Staff"], ["Card", "Staff"], ["Inner"]])
@pytest.mark.parametrize("secret", [{"type": "staff", "note": "zq"}, {"ledger": "zq"}])
def test_the_example_of_an_internal_union_is_withheld(tmp_path, mark, members, secret):
    schemas = {
        "Card": {"properties": {"type": {"enum": ["card"]}, "note": STRING}},
        "Staff": mark | {"properties": {"type": {"enum": ["staff"]}, "note": STRING, "ledger": STRING}},
        "Audit": mark | {"properties": {"type": {"enum": ["audit"]}}},
        "Inner": {"oneOf": [ref("Staff"), ref("Private")]},
        "Private": MARK | {"oneOf": [ref("Audit"), *map(ref, members)]},
    }
    values = [{"type": "card", "note": "Kept"}, {"note": "Kept"}, {"type": "outdated", "note": "Kept"}, secret]
    examples = {f"e{number}": {"value": value} for number, value in enumerate(values)}
    body = json_body({"oneOf": [ref("Card"), ref("Private")]}, examples=examples)
    project = open_sources(tmp_path, describe_api({"/pay": {"post": {"requestBody": body, "responses": OK}}}, schemas))

    for text in (str(project.visible.api), str(read_copy(project))):
        assert (text.count("Kept"), SECRET.search(text)) == (3, None)


@pytest.mark.parametrize(
    ("private", "secret"),
    [
        (ref("Private"), {"ledger": "zq"}),
        ({"type": "array", "items": ref("Private")}, [{"ledger": "zq"}]),
        ({"type": "object", "additionalProperties": ref("Private")}, {"first": {"ledger": "zq"}}),
    ],
)
def test_an_internal_union_needs_no_public_object_beside_it(tmp_path, private, secret):
    schemas = {"Private": MARK | {"oneOf": [{"properties": {"note": STRING}}, ref("Staff")]}}
    schemas["Staff"] = {"properties": {"ledger": STRING}}
    body = json_body({"oneOf": [STRING, private]}, examples={"id": {"value": "Kept"}, "whole": {"value": secret}})
    project = open_sources(tmp_path, describe_api({"/pay": {"post": {"requestBody": body, "responses": OK}}}, schemas))

    for text in (str(project.visible.api), str(read_copy(project))):
        assert ("Kept" in text, SECRET.search(text)) == (True, None)


def pick_by_mode(*alternatives, keyword="oneOf", target="#/components/schemas/ZqDrone"):
    mapping = {"van": "#/components/schemas/Van", "zq": target}
    return {keyword: [ref("Van"), *alternatives], "discriminator": {"propertyName": "mode", "mapping": mapping}}


def open_delivery(folder, union, **more):
    schemas = {name: {"properties": {"mode": STRING, name.lower(): STRING}} for name in ("Van", "ZqDrone")}
    schemas |= {"Delivery": union, "Alias": MARK | ref("ZqDrone")} | more
    body = {"properties": {"named": ref("Delivery"), "inline": union, "list": {"type": "array", "items": union}}}
    body["properties"] |= {"map": {"type": "object", "additionalProperties": union}} | {
        name: ref(name) for name in more
    }
    operation = {"requestBody": json_body(body), "responses": {"200": {"description": "OK"} | json_body(union)}}
    return open_sources(folder, describe_api({"/send": {"post": operation}}, schemas))


@pytest.mark.parametrize(
    "union",
    [
        pick_by_mode(MARK | ref("ZqDrone")),
        pick_by_mode(MARK | ref("ZqDrone"), keyword="anyOf", target="ZqDrone"),
        pick_by_mode(MARK | {"allOf": [ref("ZqDrone")]}),
        pick_by_mode(ref("Alias")),
        pick_by_mode(MARK | {"oneOf": [ref("ZqDrone"), STRING]}),
        pick_by_mode({"oneOf": [MARK | ref("ZqDrone"), STRING]}),
        pick_by_mode(MARK | {"allOf": [ref("ZqDrone"), {"properties": {"zq": STRING}}]}),
    ],
)
def test_a_mapping_does_not_publish_the_type_of_a_marked_alternative(tmp_path, union):
    project = open_delivery(tmp_path, union)

    for text in (str(project.visible.api), str(read_copy(project))):
        assert ("'van'" in text, SECRET.search(text)) == (True, None)


@pytest.mark.parametrize("public", [ref("ZqDrone"), ref("Air")])
def test_the_type_of_a_marked_alternative_stays_for_its_public_uses(tmp_path, public):
    more = {"Air": {"oneOf": [ref("ZqDrone"), STRING]}, "Open": pick_by_mode(public, MARK | ref("ZqDrone"))}
    project = open_delivery(tmp_path, pick_by_mode(MARK | ref("ZqDrone")), **more)

    mappings = {
        each.name: dict(each.discriminator.mapping) for each in project.visible.api.definitions() if each.discriminator
    }
    schemas = read_copy(project)["components"]["schemas"]
    assert (set(mappings["Delivery"]), set(mappings["Open"])) == ({"van"}, {"van", "zq"})
    assert [set(schemas[name]["discriminator"]["mapping"]) for name in ("Delivery", "Open")] == [{"van"}, {"van", "zq"}]
    assert "ZqDrone" in schemas


def test_the_example_of_an_internal_subtype_goes_with_its_name_and_summary(apiglot, tmp_path):
    schemas = {
        "Tree": {"properties": {"kind": STRING}, "discriminator": {"propertyName": "kind"}},
        "Pear": {"allOf": [ref("Tree"), {"properties": {"age": STRING}}]},
        "ZqMarked": MARK | {"allOf": [ref("Tree"), {"properties": {"zqField": STRING}}]},
    }
    secret = {"summary": "zq", "value": {"kind": "ZqMarked", "zqField": "zq"}}
    examples = {
        "pear": {"summary": "An old pear", "value": {"kind": "Pear", "age": "old"}},
        "zqInline": secret,
        "zqShared": {"$ref": "#/components/examples/zq"},
    }
    paths = {"/trees": {"post": {"requestBody": json_body(ref("Tree"), examples=examples), "responses": OK}}}
    document = describe_api(paths, schemas)
    document["components"]["examples"] = {"zq": deepcopy(secret)}
    project = create_project(tmp_path, document)

    apiglot("--project", project, "generate", "--format", "source", "--output", project / "out/{locale}.yaml")

    for text in (read_pages(project), (project / "out/uk.yaml").read_text()):
        assert ("An old pear" in text, SECRET.search(text)) == (True, None)


def test_a_setting_shows_internal_parts(tmp_path):
    pages = read_pages(create_project(tmp_path, settings="show_internal: true\n"))

    assert all(word in pages for word in ("zqField", "zqFlag", "ZqOfOperation", "/zq-path", "Zq-Trace"))
    assert all(word in pages for word in ("zq.example", "zqKey", "ZqOfBody"))


@pytest.mark.parametrize("is_default", [False, True])
@pytest.mark.slow
def test_a_scheme_that_only_a_hidden_operation_uses_is_not_published(tmp_path, is_default):
    schemes = {name: DOCUMENT["components"]["securitySchemes"][name] for name in ("zqOAuth", "password")}
    schemes["spare"] = {"type": "http", "scheme": "bearer"}
    secret = {"security": [{"zqOAuth": []}]}
    paths = {
        "/plots": {"get": {"security": [{"password": []}], "responses": OK}},
        "/drain": {"post": {"responses": OK} | ({} if is_default else secret)},
    }
    document = describe_api(paths, {}) | {"components": {"securitySchemes": schemes}} | (secret if is_default else {})
    project = create_project(tmp_path, document, 'hide: ["POST /drain"]\n')

    Project.load(project).build(locales=["en"])

    download = (project / "site/en/openapi.json").read_text()
    for text in (read_pages(project), download):
        assert ("password" in text, "spare" in text, SECRET.search(text)) == (True, True, None)


def test_the_only_credential_of_a_published_operation_stays(apiglot, tmp_path):
    project = create_project(tmp_path, DOCUMENT | {"security": [{"zqKey": []}]})

    result = apiglot("--project", project, "import")
    apiglot("--project", project, "generate", "--format", "source", "--output", project / "out/{locale}.yaml")

    exported = yaml.safe_load((project / "out/uk.yaml").read_text())
    assert "the security scheme zqKey is published despite x-internal" in result.output
    assert "zqKey" in read_pages(project)
    assert (exported["security"], "zqKey" in exported["components"]["securitySchemes"]) == ([{"zqKey": []}], True)


@pytest.mark.parametrize("command", ["history {0}/old.yaml {0}/api.yaml", "diff {0}/old.yaml --record 2"])
def test_a_recorded_release_does_not_name_a_removed_internal_part(apiglot, tmp_path, command):
    paths = {"/plots": {"post": {"requestBody": json_body(ref("Plot")), "responses": OK}}}
    plot = {"properties": {"name": STRING, "owner": ref("Shared")}}
    project = create_project(
        tmp_path, describe_api(paths, {"Plot": plot, "Shared": SCHEMAS["Shared"]}, info={"version": "2"})
    )
    (tmp_path / "old.yaml").write_text(yaml.safe_dump(DOCUMENT))

    apiglot("--project", project, *(word.format(tmp_path) for word in command.split()))

    pages = read_pages(project)
    assert ("Plot.trees" in pages, "POST /rain" in pages) == (True, True)
    assert not SECRET.search(pages)


def test_the_import_says_what_is_not_published(apiglot, project):
    result = apiglot("--project", project, "import", SPECS / "rest/internal.yaml")

    assert "not published because of x-internal: 1 operation, 1 parameter; to publish them" in result.output
    assert "left out: x-internal" not in result.output


def test_diff_sees_internal_operations(apiglot, tmp_path):
    document = yaml.safe_load((SPECS / "rest/internal.yaml").read_text())
    del document["paths"]["/plots/purge"]
    (tmp_path / "new.yaml").write_text(yaml.safe_dump(document))

    result = apiglot("diff", SPECS / "rest/internal.yaml", tmp_path / "new.yaml")

    assert (1, True) == (result.exit_code, "/plots/purge" in result.stdout)


@pytest.mark.parametrize(
    "hide",
    [
        '["*purge*", "*debugFlags*"]',
        "[purgePlots, parameters/debugFlags]",
        "[POST /plots/purge, GET /plots debugFlags]",
    ],
)
def test_hide_names_operations_and_parameters(tmp_path, hide):
    document = yaml.safe_load((SPECS / "rest/internal.yaml").read_text().replace("x-internal", "x-other"))

    pages = read_pages(create_project(tmp_path, document, f"hide: {hide}\n"))

    assert [True, False, False] == [word in pages for word in ("List plots", "Purge", "debugFlags")]
    assert "hide-unused" not in {each.check for each in Project.load(tmp_path).check(only=["model"])}


def test_a_mark_on_a_code_sample_leaves_it_out(apiglot, tmp_path):
    operation = {"responses": OK, "x-codeSamples": [{"lang": "Go", "source": "plots.List()"} | MARK]}
    project = create_project(tmp_path, describe_api({"/plots": {"get": operation}}))

    result = apiglot("--project", project, "import")

    assert "left out: marked code sample: it has x-internal, in api.yaml#/paths/~1plots/get/x-codeSamples/0" in (
        result.output
    )
    assert "plots.List" not in read_pages(project)


def test_a_shared_file_keeps_only_what_public_parts_of_any_document_use(apiglot, tmp_path):
    def describe(name):
        return {"responses": {"200": json_body({"$ref": f"common.yaml#/{name}"})}}

    shape = {"properties": {"name": STRING}}
    files = {
        "a.yaml": describe_api(
            {"/a": {"get": describe("A"), "put": MARK | describe("B"), "post": MARK | describe("Z")}}
        ),
        "b.yaml": describe_api({"/b": {"get": describe("B")}}),
        "common.yaml": {"A": shape, "B": shape, "Z": shape, "Unused": MARK | shape},
    }
    write(tmp_path / "api", {name: yaml.safe_dump(each) for name, each in files.items()})

    apiglot("generate", tmp_path / "api", "--locale", "de", "--format", "source", "--output", tmp_path / "{locale}")

    assert ["A", "B"] == list(yaml.safe_load((tmp_path / "de/common.yaml").read_text()))


WRAPPED = describe_api(
    {
        "/plots": {
            "get": {"responses": {"200": json_body(ref("Page"))}},
            "post": {"requestBody": json_body(ref("Page")), "responses": OK},
            "put": {"requestBody": json_body(ref("Plot")), "responses": OK},
            "patch": {"responses": {"200": json_body(ref("Plot"))}},
            "delete": MARK | {"responses": {"200": json_body(ref("ZqMarked"))}},
        }
    },
    {
        "Page": MARK | {"properties": {"cursor": STRING, "zqField": MARK | ref("ZqMarked")}},
        "Plot": {"required": ["zqKey"], "properties": {"name": STRING, "zqKey": MARK | STRING}},
        "ZqMarked": SCHEMAS["ZqMarked"],
    },
)


def test_a_withheld_body_is_not_documented_and_one_warning_names_the_operations(apiglot, tmp_path):
    project = create_project(tmp_path, WRAPPED)

    (warning,) = re.findall("warning: .*", apiglot("--project", project, "import").output)

    pages = read_pages(project)
    assert [True, False, False] == [word in pages for word in ("not documented", "any JSON", "cursor")]
    assert ["GET", "POST", "PUT"] == re.findall(r"(\w+) /plots", warning)
    assert "show_internal: used-types" in warning


def test_optional_internal_parts_give_no_warning(apiglot, project):
    assert "warning" not in apiglot("--project", project, "import", SPECS / "rest/internal.yaml").output


@pytest.mark.slow
def test_a_setting_publishes_only_the_marked_types_that_public_operations_use(apiglot, tmp_path):
    project = create_project(tmp_path, WRAPPED, "show_internal: used-types\n")

    apiglot("--project", project, "build")
    apiglot("--project", project, "generate", "--format", "source", "--output", project / "out/{locale}.yaml")

    copies = [(project / name).read_text() for name in ("site/en/openapi.json", "out/uk.yaml")]
    for text in (read_pages(project), *copies):
        assert "cursor" in text
        assert not SECRET.search(text)


@pytest.mark.slow
def test_a_marked_type_that_only_a_hidden_field_uses_stays_unpublished(apiglot, tmp_path):
    schemas = {"Page": {"properties": {"cursor": STRING, "audit": ref("ZqMarked")}}, "ZqMarked": SCHEMAS["ZqMarked"]}
    document = describe_api({"/plots": {"get": {"responses": {"200": json_body(ref("Page"))}}}}, schemas)
    project = create_project(tmp_path, document, "show_internal: used-types\nhide: [Page.audit]\n")

    apiglot("--project", project, "build", "--locale", "en")
    apiglot("--project", project, "generate", "--format", "source", "--output", project / "out/{locale}.yaml")

    copies = [(project / name).read_text() for name in ("site/en/openapi.json", "out/uk.yaml")]
    for text in (read_pages(project), *copies):
        assert "cursor" in text
        assert not SECRET.search(text)
