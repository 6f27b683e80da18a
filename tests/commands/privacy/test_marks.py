"""What a mark or a pattern takes with it, what it leaves, and where a mark is refused."""

import json

import pytest
import yaml
from apiglot.project import Project
from jsonschema import Draft7Validator

from tests.commands.privacy.projects import HIDE, configure, create_project, find_private_words, read_files, read_spec
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("key", "pointer"),
    [("paths:", "#/paths"), ("components:", "#/components"), ("  schemas:", "/schemas"), ("      flows:", "/flows")],
)
@pytest.mark.parametrize("value", ["true", "false"])
def test_a_mark_on_a_container_is_refused_with_its_place(tmp_path, key, pointer, value):
    indent = " " * (len(key) - len(key.lstrip()) + 2)
    write(tmp_path, {"api.yaml": read_spec("openapi").replace(f"\n{key}\n", f"\n{key}\n{indent}x-internal: {value}\n")})

    result = run_apiglot("generate", "api.yaml", "--single-file", "--output", "api.md", cwd=tmp_path, exit_code=None)

    is_refused = value == "true"
    assert (result.exit_code, (tmp_path / "api.md").exists()) == ((3, False) if is_refused else (0, True))
    assert (f"{pointer}: x-internal has no effect here" in result.output) == is_refused


@pytest.mark.parametrize("marked", ["x-internal: true, schemas: {", "schemas: {x-internal: true, "])
def test_the_members_of_a_refused_container_can_be_marked(tmp_path, marked):
    text = "openapi: 3.1.0\ninfo: {title: Shop, version: '1'}\npaths: {/orders: {get: {responses: {}}}}\n"
    text += "components: {" + marked + "Zqledger: {type: object, properties: {id: {type: string}}}}}\n"
    command = ("generate", "api.yaml", "--single-file", "--output", "api.md")
    refusal = run_apiglot(*command, cwd=write(tmp_path, {"api.yaml": text}), exit_code=3).output
    assert "mark the parts inside" in refusal

    write(tmp_path, {"api.yaml": text.replace(f"{marked}Zqledger: {{", "schemas: {Zqledger: {x-internal: true, ")})
    run_apiglot(*command, cwd=tmp_path)

    assert not find_private_words(read_files([tmp_path / "api.md"]))


OVEN = """\
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ovens.shop.example.org}
spec:
  group: shop.example.org
  scope: Namespaced
  names: {kind: Oven, plural: ovens}
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns: COLUMNS
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              x-kubernetes-validations: RULES
              properties:
                name: {type: string}
                host: {type: string}
                door: {type: object, properties: {name: {type: string}, width: {type: integer}}}
                trays: {type: array, items: {type: object, properties: {name: {type: string}, cost: {type: integer}}}}
                racks:
                  type: object
                  additionalProperties: {type: object, properties: {cost: {type: integer}, lid: {type: object}}}
"""
PUBLIC_RULES = (
    "!self.host.endsWith('.name')",
    "self.door.name != 'back'",
    "self.trays.all(t, t.name != 'all')",
    "self.trays[0].name == oldSelf.trays[0].name",
    "self.racks.top.lid != null",
)
PRIVATE_RULES = (
    "has(self.name)",
    "self.?name.hasValue()",
    "self['name'] != 'a'",
    "oldSelf.value().name == self.host",
    "[self].all(s, s.name != 'b')",
    "self.door.width-self.name.size() > 0",
    "self.trays.all(t, t.cost > 0)",
    "self.trays.all(t, self.door.width-t.cost > 0)",
    "self.racks.lid.cost > 0",
    "self.racks.all(key, self.racks[key].cost > 0)",
    "self.host != 'it\\'s' && self.name != 'c'",
)
PUBLIC_COLUMNS = (".spec.door.name", '.spec.trays[?(@.name=="top")].name')
PRIVATE_COLUMNS = (".spec.name", ".spec.trays[0].cost", ".spec.trays[?(@.cost>1)].name")


def test_only_the_rules_and_columns_that_select_a_hidden_field_go_with_it(tmp_path):
    rules = [{"rule": rule} for rule in PUBLIC_RULES + PRIVATE_RULES]
    paths = PUBLIC_COLUMNS + PRIVATE_COLUMNS
    columns = [{"name": f"Column{number}", "type": "string", "jsonPath": path} for number, path in enumerate(paths)]
    text = OVEN.replace("RULES", json.dumps(rules)).replace("COLUMNS", json.dumps(columns))
    project = create_project(tmp_path, text, hide=["*.name", "*.cost"])

    def list_shown():
        api = Project.load(project).visible.api
        shown = [validation.rule for definition in api.definitions() for validation in definition.validations]
        return (*shown, *(column.json_path for column in api.resources[0].printer_columns))

    assert (PUBLIC_RULES[0], PUBLIC_RULES[-1]) == list_shown()
    configure(project, hide=["*.Oven.spec.name", "*.cost"])
    assert list_shown() == PUBLIC_RULES + PUBLIC_COLUMNS


def test_a_rule_about_the_values_of_a_map_goes_with_their_hidden_field(tmp_path):
    rules = [{"rule": "self.zqcost > 0"}, {"rule": "self.width > 0"}]
    values = {"allOf": [{"$ref": "#/components/schemas/Tray"}], "x-kubernetes-validations": rules}
    schemas = {
        "Oven": {"type": "object", "properties": {"trays": {"type": "object", "additionalProperties": values}}},
        "Tray": {"type": "object", "properties": {"zqcost": {"type": "integer"}, "width": {"type": "integer"}}},
    }
    document = {"openapi": "3.1.0", "info": {"title": "Shop", "version": "1"}, "components": {"schemas": schemas}}
    project = create_project(tmp_path, json.dumps(document), hide=["Tray.zqcost"])

    run_apiglot("generate", "--single-file", "--output", "api.md", cwd=project)

    page = read_files([project / "api.md"])
    assert ("self.width" in page, find_private_words(page)) == (True, set())


def test_a_public_namesake_keeps_its_rule_and_its_column(tmp_path):
    text = read_spec("crds", is_marked=False).replace("zqkey", "watts")
    project = create_project(tmp_path, text, hide=["*.bulbs.watts"])

    page = (project / "docs/en/reference/light/lamp-v1.md").read_text(encoding="utf-8")

    assert ("self.watts > 0" in page, ".spec.watts" in page, "zqkeydefault" in page) == (True, True, False)


def test_a_strict_schema_accepts_any_value_of_a_hidden_field_and_checks_the_others(tmp_path):
    project = create_project(tmp_path, read_spec("crds", is_marked=False), hide=HIDE["crds"])
    run_apiglot("schemas", "out", cwd=project)
    (path,) = (project / "out").rglob("lamp*strict*.json")
    validator = Draft7Validator(json.loads(path.read_text(encoding="utf-8")))

    def accepts(**spec):
        return validator.is_valid({"apiVersion": "light.example.com/v1", "kind": "Lamp", "spec": spec})

    assert (accepts(zqfield=[1]), accepts(watts="many"), accepts(unknown=1)) == (True, False, False)

    run_apiglot("schemas", "whole", "api.yaml", "--settings", "empty.yml", cwd=write(project, {"empty.yml": ""}))
    (path,) = (project / "whole").rglob("lamp*strict*.json")
    validator = Draft7Validator(json.loads(path.read_text(encoding="utf-8")))
    assert "zqfield" in {error.path[-1] for error in validator.iter_errors({"spec": {"zqfield": [1]}}) if error.path}


def test_a_crd_keeps_its_hidden_fields_beside_a_rest_api_and_its_own_marks(tmp_path):
    crds = read_spec("crds").replace("default: zqdefault, x-internal: true", "default: zqdefault")
    write(tmp_path, {"shop.yaml": read_spec("swagger", is_marked=False)})
    sources = {"api": "api.yaml", "shop": "shop.yaml"}
    project = create_project(tmp_path, crds, sources=sources, hide=[*HIDE["swagger"], "*.Lamp.spec.zqfield"])

    run_apiglot("generate", "--format", "source", "--output", "out/{locale}", cwd=project)

    crd, shop = (find_private_words(read_files((project / "out").rglob(name))) for name in ("api.yaml", "shop.yaml"))
    assert ("zqfield" in crd, "zqobject" in crd, shop) == (True, False, set())


def test_a_source_export_lacks_what_an_overlay_marks(tmp_path):
    project = create_project(tmp_path, read_spec("crds", is_marked=False))
    patch = {"definitions": {"com.example.light.v1.Lamp.spec": {"fields": {"zqfield": {"internal": True}}}}}
    write(project, {"model/overlay/light/lamp-v1.yaml": yaml.safe_dump({"patch": patch})})

    run_apiglot("generate", "--format", "source", "--output", "out/{locale}", cwd=project)

    words = find_private_words(read_files((project / "out").rglob("*.yaml")))
    assert ("zqobject" in words, words & {"zqfield", "zqcolumn", "zqruletext"}) == (True, set())


def test_used_types_does_not_publish_a_marked_kind(tmp_path):
    project = create_project(tmp_path, read_spec("crd-details"), show_internal="used-types")

    assert not find_private_words(read_files((project / "docs").rglob("*")))


def test_a_marked_code_sample_leaves_nothing_unchecked_in_a_diff(tmp_path):
    write(tmp_path, {"old.yaml": read_spec("openapi"), "new.yaml": read_spec("openapi")})

    report = run_apiglot("diff", "old.yaml", "new.yaml", cwd=tmp_path).output

    assert ("marked encoding" in report, "code sample" in report) == (True, False)


def test_an_edit_in_a_part_of_a_source_export_that_is_then_hidden_is_archived(tmp_path):
    outputs = [{"format": "source", "folder": "out.{locale}.yaml"}]
    project = create_project(tmp_path, read_spec("swagger", is_marked=False), "en,uk", outputs=outputs)
    exported = project / "out.uk.yaml"
    exported.write_text(exported.read_text(encoding="utf-8").replace("zqtext.", "Націнка."), encoding="utf-8")
    configure(project, hide=HIDE["swagger"])

    assert "apiglot harvest" in run_apiglot("sync", cwd=project, exit_code=3).output
    run_apiglot("harvest", "--locale", "uk", exported.name, "--accept", cwd=project)
    run_apiglot("sync", cwd=project)

    assert not find_private_words(read_files([exported]))
    assert "націнка." in read_files(project.glob("locales/uk/*/archive.po"))


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("x-kubernetes-validations", [{"rule": "oldSelf.?zqfield.hasValue()"}]),
        ("x-kubernetes-validations", [{"rule": "self.bulbs.all(bulb, has(bulb.zqkey))"}]),
        ("x-kubernetes-list-map-keys", ["zqkey"]),
    ],
)
@pytest.mark.parametrize("is_added", [False, True])
def test_the_history_has_no_statement_about_a_hidden_field(tmp_path, key, value, is_added):
    def write_crd(*, has_statement):
        bulb = {"type": "object", "properties": {"zqkey": {"type": "string"}}, "required": ["zqkey"]}
        bulbs = {"type": "array", "items": bulb}
        spec = {"type": "object", "properties": {"zqfield": {"type": "string"}, "bulbs": bulbs}}
        if has_statement and key == "x-kubernetes-validations":
            spec[key] = [*value, {"rule": "size(self.bulbs) > 0", "message": "okpublic"}]
        elif has_statement:
            bulbs |= {key: value, "x-kubernetes-list-type": "map", "x-kubernetes-validations": [{"rule": "okpublic"}]}
        crd = next(yaml.safe_load_all(read_spec("crd-details")))
        schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
        crd["spec"]["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
        return yaml.safe_dump(crd)

    project = create_project(tmp_path, write_crd(has_statement=is_added), hide=["*.spec.zqfield", "*.bulbs.zqkey"])
    write(project, {"old.yaml": write_crd(has_statement=not is_added)})

    run_apiglot("diff", "old.yaml", "--record", "2.0", cwd=project, exit_code=None)
    run_apiglot("generate", cwd=project)

    history = read_files([project / "docs/en/reference/changes.md"])
    assert (find_private_words(history), "okpublic" in history) == (set(), True)
