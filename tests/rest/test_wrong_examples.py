"""Wrong examples are reported with their place and a fix, and the order of examples survives the model's files."""

import json
import re

import pytest
import yaml
from apiglot.project import Project

from tests.sources.build import SPECS, api, document

CHOICES = SPECS / "rest/choices.yaml"
WARNING = (
    "POST /keys, response 201: the example breaks the rule `type: integer` at $.id; "
    "correct the example or its schema in the source 'choices.yaml'"
)


def import_document(folder, data):
    (folder / "api.json").write_text(json.dumps({"openapi": "3.1.0", **data}))
    project = Project.load(folder)
    project.import_sources(folder / "api.json")
    return project


def list_mismatches(project):
    return [finding for finding in project.check(only=["model"]) if finding.check == "example-mismatch"]


def test_check_names_the_operation_the_rule_and_the_line(project):
    Project.load(project).import_sources(CHOICES)

    (finding,) = list_mismatches(Project.load(project))

    assert (WARNING, "warning") == (finding.advice, finding.severity)
    assert "- code: '201'" == (project / finding.file).read_text().splitlines()[finding.line - 1].strip()


@pytest.mark.slow
def test_a_build_without_a_project_warns_and_still_publishes(apiglot, tmp_path):
    result = apiglot("build", CHOICES, "--site", tmp_path / "out", "--strict")

    assert 0 == result.exit_code
    assert f"warning: {WARNING}\n" in result.stdout


def test_the_examples_of_fields_and_parameters_are_checked_and_labelled(project):
    size = {"type": "integer", "example": "seven"}
    parameters = [
        {"name": "size", "in": "query", "schema": size},
        {"name": "page", "in": "query", "schema": {"type": "integer"}, "example": "7"},
    ]
    schemas = {"Lamp": {"properties": {"size": size}}}
    paths = {"/a": {"get": {"parameters": parameters}}}
    loaded = import_document(project, {"paths": paths, "components": {"schemas": schemas}})

    loaded.generate(locales=["en"])

    assert {"GET /a, parameter size", "Lamp.size"} == {
        each.advice.partition(":")[0] for each in list_mismatches(loaded)
    }
    assert "does not match the schema" in (project / "docs/en/reference/definitions/lamp.md").read_text()


def test_generate_names_only_the_first_wrong_examples(apiglot, project, monkeypatch):
    fields = {f"size{number}": {"type": "integer", "example": "seven"} for number in range(9)}
    import_document(project, {"components": {"schemas": {"Lamp": {"properties": fields}}}})

    monkeypatch.chdir(project)

    output = apiglot("generate").stdout

    assert 5 == output.count("breaks the rule")
    assert "9 examples do not match their schemas" in output


def test_a_stored_model_keeps_the_order_of_examples_and_keys(project):
    Project.load(project).import_sources(CHOICES)

    operation = next(each for each in Project.load(project).api.standalone_operations if each.id == "createKey")

    assert ["Own gate", "Master key"] == [example.name for example in operation.body.examples]
    assert ["holder", "gates", "days"] == list(operation.body.examples[0].value.value)


def test_diff_ignores_what_format_3_did_not_store(project):
    Project.load(project).import_sources(CHOICES)
    path = project / "model/discovery.yaml"
    stored = yaml.safe_load(re.sub(r".*xml_root.*\n", "", path.read_text()))
    for operation in stored["operations"]:
        operation["body"].get("examples", []).sort(key=lambda example: example.get("name", ""))
    path.write_text(yaml.safe_dump(stored))
    boat = project / "model/definitions/boat.yaml"
    boat.write_text(re.sub(r"(?: +items:\n)? +xml:\n.*\n", "", boat.read_text()))
    index = yaml.safe_load((project / "model/api.yaml").read_text())
    index["sources"][0]["left_out"] = [{"reason": "annotation", "what": "xml", "explanation": "not shown"}]
    (project / "model/api.yaml").write_text(yaml.safe_dump(index))

    assert "xml" not in boat.read_text()
    assert () == Project.load(project).diff(CHOICES).changes


@pytest.mark.slow
def test_every_build_of_a_project_warns(apiglot, project, monkeypatch):
    Project.load(project).import_sources(CHOICES)
    monkeypatch.chdir(project)

    first, unchanged = (apiglot("build", "--locale", "en").stdout for _ in range(2))

    assert WARNING in first
    assert WARNING in unchanged


@pytest.mark.parametrize(("example", "labels"), [("seven", 2), ("7", 0)])
def test_the_wrong_examples_of_parameters_and_headers_are_labelled(project, example, labels):
    value = {"schema": {"type": "integer"}, "example": example}
    operation = {
        "tags": ["Lamps"],
        "parameters": [{"name": "size", "in": "query", **value}],
        "responses": {"200": {"description": "Found."}, "429": {"headers": {"Retry-After": value}}},
    }

    import_document(project, {"paths": {"/a": {"get": operation}}}).generate(locales=["en"])

    page = (project / "docs/en/reference/operations/lamps.md").read_text()
    assert labels == page.count("does not match the schema")


def test_parameters_that_differ_only_in_the_order_of_examples_keep_their_own(project):
    def list_parameters(order):
        return [{"name": "mode", "in": "query", "examples": {name: {"value": name} for name in order}}]

    paths = {f"/{order}": {"get": {"parameters": list_parameters(order)}} for order in ("abc", "bca", "cab")}

    model = import_document(project, {"paths": paths}).api

    first_examples = {each.key: each.examples[0].name for each in model.parameters}
    assert {"mode": "a", "mode.bca": "b", "mode.cab": "c"} == first_examples
    assert ["a", "b", "c"] == [first_examples[each.parameters[0]] for each in model.standalone_operations]


def test_generate_does_not_warn_about_a_dismissed_example(apiglot, project, monkeypatch):
    Project.load(project).import_sources(CHOICES)
    ignore = {"id": "example-mismatch", "path": "model/*", "reason": "The source is not ours."}
    settings = project / "apiglot.yml"
    settings.write_text(yaml.safe_dump(yaml.safe_load(settings.read_text()) | {"checks": {"ignore": [ignore]}}))
    monkeypatch.chdir(project)

    result = apiglot("generate")

    assert (0, False) == (result.exit_code, "breaks the rule" in result.stdout)


def test_xml_names_do_not_change_the_keys_of_parameters():
    def import_keys(**items):
        schemas = [{"type": "array", "maxItems": size, "items": {"type": "string", **items}} for size in (1, 2)]
        parameters = [{"name": "tags", "in": "query", "schema": schema} for schema in schemas]
        paths = {f"/{number}": {"get": {"parameters": [each]}} for number, each in enumerate(parameters)}
        return [each.key for each in api(document({"openapi": "3.1.0", "paths": paths})).parameters]

    assert import_keys() == import_keys(xml={"name": "tag"})


@pytest.mark.parametrize("wrong", [{"size": "seven"}, "seven"])
def test_the_label_of_a_types_wrong_example_stays_with_that_example(project, wrong):
    lamp = {"type": "object", "properties": {"size": {"type": "integer"}}, "example": wrong}
    content = {"application/json": {"schema": {"$ref": "#/components/schemas/Lamp"}, "example": {"size": 7}}}
    operation = {"tags": ["Lamps"], "requestBody": {"content": content}}
    data = {"paths": {"/a": {"post": operation}}, "components": {"schemas": {"Lamp": lamp}}}

    import_document(project, data).generate(locales=["en"])

    assert "does not match the schema" in (project / "docs/en/reference/definitions/lamp.md").read_text()
    assert "does not match the schema" not in (project / "docs/en/reference/operations/lamps.md").read_text()
