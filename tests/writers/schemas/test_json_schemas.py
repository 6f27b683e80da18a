"""Kinds as JSON Schema: what editors check and say."""

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from apiglot.document.briefs import build_briefs
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.nodes import Outline, ResourcePage
from apiglot.document.structure.outline import build_outline
from apiglot.i18n.translations import PseudoTranslations, Translations
from apiglot.model.api import Api, Definition, RequiredSet, Validation
from apiglot.model.storage.yaml_reader import parse_yaml
from apiglot.model.types import Json
from apiglot.writers.schemas.json_schema import JsonSchemaWriter
from apiglot.writers.schemas.patterns import translate_pattern
from jsonschema import Draft7Validator

from tests.document.builders import api, definition, field, imported, resource
from tests.document.kubernetes_releases import Release
from tests.kubernetes.cases import CASES, cases_api, widget
from tests.sources.real import imported as imported_real

SITE = "https://api.example.org/uk/"
ENGLISH = Translations("en")


def schema_of(*definitions: Definition, translations: Translations = ENGLISH) -> dict[str, Any]:
    """The schema of a kind `Thing` with these types."""
    thing = resource("Thing", *definitions, source="things")
    given = api(thing)
    return schemas(given, build_outline(given), translations).of(thing)


def schemas(of: Api, laid_out: Outline, translations: Translations = ENGLISH) -> JsonSchemaWriter:
    return JsonSchemaWriter(of, build_briefs(localize(laid_out, LocaleTranslations(translations, "en")), SITE.__add__))


def errors(schema: dict[str, Any], **manifest: Any) -> list[str]:
    """`field: keyword` of everything that a schema refuses."""
    Draft7Validator.check_schema(schema)
    found = Draft7Validator(schema).iter_errors({"apiVersion": "g.example.org/v1", "kind": "Thing"} | manifest)
    return sorted(f"{'.'.join(map(str, error.path))}: {error.validator}" for error in found)


def faults(of: Api) -> Iterator[str]:
    """What is wrong with the schemas of an API: no draft-07, fields missing or too many, examples that they refuse."""
    laid_out = build_outline(of)
    examples = {page.gvk: page.example for page in laid_out.pages if isinstance(page, ResourcePage)}
    made = schemas(of, laid_out)
    definitions = {each.name: each for each in of.definitions()}
    for each in of.resources:
        schema = made.of(each)
        for name, found in {each.definitions[0].name: schema, **schema["definitions"]}.items():
            fields = {
                field.name for field in definitions[name if name in definitions else name.rpartition("-")[0]].fields
            }
            yield from (f"{each.gvk}: {name}.{field}" for field in fields ^ set(found.get("properties", ())))
        if (example := examples[each.gvk]) and example.manifest:
            yield from (f"{each.gvk}: {error}" for error in errors(schema, **yaml.safe_load(example.manifest)))


def test_a_wrong_type_and_an_unknown_value_are_errors():
    policy = field("policy", enum=(Json("Keep"), Json("Drop")))
    schema = schema_of(definition("g.v1.Thing", policy, field("size", "integer(int32)", minimum=1)))

    assert ["policy: enum", "size: type"] == errors(schema, policy="Kep", size="big")
    assert ["size: minimum"] == errors(schema, policy="Keep", size=0)


def test_a_type_that_leads_to_itself_ends():
    schema = schema_of(definition("g.v1.Thing", field("inner", "[]g.v1.Thing")))

    assert ["g.v1.Thing"] == list(schema["definitions"])
    assert ["inner.0.inner: type"] == errors(schema, inner=[{"inner": 1}])


def test_a_type_is_found_whatever_its_name():
    name = "g.v1.A/b~c%20#d e"
    schema = schema_of(
        definition("g.v1.Thing", field("part", f'ref("{name}")')), definition(name, field("size", "integer"))
    )

    assert ["part.size: type"] == errors(schema, part={"size": "x"})


def test_exactly_one_of_two_fields_is_an_assertion():
    one = RequiredSet(rule="exactly-one", members=(("a",), ("b",)))
    schema = schema_of(definition("g.v1.Thing", field("a"), field("b"), required_sets=(one,)))

    assert [] == errors(schema, a="x")
    assert [": oneOf"] == errors(schema, a="x", b="y")


def test_a_reference_keeps_its_text_beside_what_it_states():
    """Draft-07 looks at nothing beside `$ref`."""
    part = field("part", "g.v1.Part", description="A part.", nullable=True)
    schema = schema_of(definition("g.v1.Thing", part), definition("g.v1.Part", field("size", "integer")))

    assert [] == errors(schema, part=None)
    assert ["part.size: type"] == errors(schema, part={"size": "x"})
    assert "A part." == schema["properties"]["part"]["description"]


def test_a_field_says_what_the_site_says_and_leads_there():
    rule = Validation(rule="self.size() > 2", message="Names are long.")
    name = field("name", required=True, description="The `name` of it.", default=Json("x"), validations=(rule,))
    shown = schema_of(definition("g.v1.Thing", name))["properties"]["name"]

    assert "The name of it." == shown["description"]
    assert [
        "`string` · required",
        "The `name` of it.",
        "Default: `x`",
        "- Names are long. `self.size() > 2`",
        f"[name ↗]({SITE}reference/g/thing-v1/#Thing-name)",
    ] == shown["markdownDescription"].split("\n\n")


def test_the_texts_are_those_of_the_locale():
    thing = definition("g.v1.Thing", field("name", description="The name."))
    shown = schema_of(thing, translations=PseudoTranslations())["properties"]["name"]

    assert PseudoTranslations().text("The name.")[0] == shown["description"]


@pytest.mark.parametrize(
    ("type_", "limit", "allowed", "refused"),
    [
        ("integer", "minimum", 0, -1),
        ("integer", "maximum", 0, 1),
        ("string", "max_length", "", "a"),
    ],
)
def test_zero_is_a_limit(type_: str, limit: str, allowed: Any, refused: Any):
    schema = schema_of(definition("g.v1.Thing", field("size", type_, **{limit: 0})))

    assert [] == errors(schema, size=allowed)
    assert 1 == len(errors(schema, size=refused))


def test_values_have_their_meanings():
    text = 'Possible enum values:\n - `"Keep"` it stays.\n - `"Drop"` it goes.'
    policy = field("policy", enum=(Json("Drop"), Json("Keep")), description=text)
    shown = schema_of(definition("g.v1.Thing", policy))["properties"]["policy"]

    assert ["Drop", "Keep", None] == shown["enum"]
    assert ["it goes.", "it stays."] == shown["enumDescriptions"]


@pytest.mark.parametrize("pattern", [r"^[a-z]+$", r"a\\Ab", r"(?:x|y)", r"(?=x)", r"^\d{1,3}\.\w$"])
def test_a_pattern_that_ecma_262_reads_is_kept(pattern: str):
    assert pattern == translate_pattern(pattern)


@pytest.mark.parametrize("pattern", [r"(?i)x", r"\pL", r"[[:alpha:]]+", r"\x{10FFFF}", r"\Qa.b\E"])
def test_a_pattern_that_only_go_reads_is_left_out(pattern: str):
    assert translate_pattern(pattern) is None


@pytest.mark.parametrize("name", ["orchard.yaml", "greenhouse.yaml", "crd-versions.yaml"])
def test_schemas_hold_every_field_and_accept_the_examples(name: str):
    assert [] == list(faults(imported(name)))


@pytest.mark.repeats("test_schemas_hold_every_field_and_accept_the_examples")
def test_those_of_kubernetes_do(release: Release):
    assert [] == list(faults(release.api))


@pytest.mark.repeats("test_schemas_hold_every_field_and_accept_the_examples")
def test_those_of_custom_resources_do(data: Path):
    for path in sorted(data.glob("crds/*.yaml")):
        assert [] == list(faults(imported_real(f"crds/{path.name}").api))


DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, creationTimestamp: null, labels: {app: web}, annotations: null}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 1}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx
        env:
        ports: [{containerPort: 80}]
        resources: {limits: {cpu: 2, memory: 128Mi}}
        livenessProbe: {httpGet: {path: /, port: http}}
"""
CRON_JOB = """
apiVersion: batch/v1
kind: CronJob
metadata: {name: tidy}
spec:
  schedule: "@daily"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: tidy, image: busybox, command: [sh, -c, date]}]
"""


@pytest.mark.parametrize("strict", [False, True])
def test_manifests_as_people_write_them_are_valid(data: Path, strict: bool):  # noqa: FBT001 - a case
    of = imported_real("openapi/kubernetes-1.36-swagger.json").api
    by_kind = {each.kind: each for each in of.resources}
    made = JsonSchemaWriter(of, strict=strict)
    texts = (path.read_text(encoding="utf-8") for path in sorted(data.glob("crds/*.yaml")))
    definitions = (parse_yaml(document, where="crds") for text in texts for document in text.split("\n---\n"))
    for manifest in (yaml.safe_load(DEPLOYMENT), yaml.safe_load(CRON_JOB), *filter(None, definitions)):
        assert [] == errors(made.of(by_kind[manifest["kind"]]), **manifest)


@pytest.mark.parametrize(
    ("pattern", "expected"),
    [
        (r"\Ax\z", "^x$"),
        (r"(?P<a>x)", "(x)"),
        (r"[\w-.]", r"[\w\-.]"),
        (r"\<[a-z\_]\:\-", "<[a-z_]:-"),
        (r"{a{1,2}}[^]-]", r"\{a{1,2}\}[^\]-]"),
    ],
)
def test_lenient_re2_syntax_is_translated(pattern, expected):
    assert expected == translate_pattern(pattern)


@pytest.mark.slow
def test_check_jsonschema_accepts_what_the_server_accepts(tmp_path):
    schema = JsonSchemaWriter(cases_api(), strict=True).of(cases_api().resources[0])
    files = {f"{name}-{i}.json": widget({name: v}) for name, case in CASES.items() for i, v in enumerate(case.valid)}
    for name, content in (files | {"schema.json": schema}).items():
        (tmp_path / name).write_text(json.dumps(content))

    command = [sys.executable, "-m", "check_jsonschema", "--schemafile", "schema.json", *files]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert 0 == done.returncode, done.stdout + done.stderr


@pytest.mark.parametrize("name", ["required", "null-item", "one-of", "one-of-default", "enum", "map"])
def test_allowing_null_does_not_let_invalid_values_pass(name):
    validator = Draft7Validator(JsonSchemaWriter(cases_api()).of(cases_api().resources[0]))

    assert not any(validator.is_valid(widget({name: value})) for value in CASES[name].invalid)


@pytest.mark.usefixtures("data")
def test_hover_facts_depend_on_the_path():
    whole = imported_real("openapi/kubernetes-1.36-swagger.json").api
    writer = schemas(whole, build_outline(whole))

    def at(kind, path):
        root = node = writer.of(next(each for each in whole.resources if each.kind == kind))
        for name in path.split("."):
            if reference := node.get("items", node).get("$ref"):
                node = root["definitions"][reference.rpartition("/")[2]]
            node = node["properties"][name]
        return node["markdownDescription"].partition("\n")[0], node.get("default")

    assert "immutable" in at("Pod", "spec.containers.env")[0]
    assert "immutable" not in at("Deployment", "spec.template.spec.containers.env")[0]
    assert "Always" == at("Pod", "spec.restartPolicy")[1]
    assert at("Job", "spec.template.spec.restartPolicy")[1] is None
