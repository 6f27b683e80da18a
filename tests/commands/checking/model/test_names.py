"""A name that leads nowhere gets a warning at its line, and so does a parameter that no operation uses."""

import re

import pytest
from apiglot.commands.checking.model.handwritten import check_handwritten_files
from apiglot.model.storage.files import FORMAT
from apiglot.project import Project

from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

MODEL = {
    "api": f"""\
format: {FORMAT}
former:
- {{stem: light/bulb-v1, type: com.example.light.v1.«Lamp»}}
- {{stem: definitions/packet, type: «Parcel»}}
- {{stem: operations/packets, type: PUT /«parcels»}}
""",
    "light/lamp-v1": """\
group: light.example.com
version: v1
kind: Lamp
plural: lamps
scope: Cluster
printer_columns:
- name: Watts
  type: integer
  json_path: .spec.«watts»
- {name: Slot, type: string, json_path: '.spec.«bulbs»[?(@.slot=="a.b")].«slot»'}
selectable_fields:
- .«spec».mains
operations:
  extends: standard
  values: {«group_version»: LightV1, «verb»: Show}
  change: {list: {parameters: [fieldSelector.lamp]}}
definitions:
- {name: Lamp, fields: [{name: spec, type: LampSpec}]}
- name: LampSpec
  unions:
  - discriminator: «mains»
    fields: [[«watts», Watts]]
  fields:
  - {name: watts, type: integer}
  - {name: mains, type: string}
  - {name: notes, type: 'map[string]string'}
  - {name: extra, type: Bulb, preserve_unknown_fields: true}
  - {name: conditions, type: '[]Condition', list_type: map, list_map_keys: [type]}
  - {name: racks, type: 'map[string][]Bulb', items: {list_type: map, list_map_keys: [«slot»]}}
  - name: bulbs
    type: '[]Bulb'
    list_type: map
    list_map_keys: [«slot»]
    patch_merge_key: «slot»
- {name: Bulb, fields: [{name: slot, type: string, required: true}]}
""",
    "operations": """\
parameter_groups:
  «watch»: [watch]
sets:
  «standard»:
    extends: standard
    values: {verb: Read, «a_kind»: one lamp}
    change: {read: {description: <<verb>> it.}}
""",
    "parameters": """\
parameters:
- {key: dryRun, name: dryRun, in: query, type: string, description: Only pretends.}
- {key: fieldSelector.lamp, name: «fieldSelector», in: query, type: string}
- {key: month, name: month, in: query, type: string}
""",
    "discovery": """\
servers:
- url: https://{«region»}.example.com
  variables:
  - {name: region, default: «east», enum: [east, west]}
tags: [Parcels, Labels, Склад, Orders v1, {name: Staff, internal: true}]
security_schemes:
- name: login
  type: oauth2
  flows:
  - {name: «clientCredentials», token_url: /token, scopes: [{name: read}, {name: write}]}
all:
  tag: «Parcels»
  security: [{login: [«read»]}]
  consumes: [application/json]
  produces: [application/json]
  responses:
  - {code: 400, type: string, examples: [{media_type: application/«json», value: Bad}]}
operations:
- {method: GET, path: /parcels, server_defaults: [[«region», west]]}
- method: PUT
  path: /parcels
  other_tags: [«Labels», «Склад»]
  security:
  - login:
    - «write»
  - - scheme: login
      scopes: [«read»]
  body:
    type: oneOf(Letter, Crate)
    facts:
      discriminator:
        field: «kind»
        mapping:
        - [letter, Letter]
        - [«crate», «Crate»]
- method: POST
  path: /letters
  id: sendLetter
  consumes: [multipart/form-data]
  body:
    type: Letter
    encoding:
    - field: «street»
      media_type: «multipart»/form-data
- {tag: Staff, method: GET, path: /audit, parameters: [month]}
- {tag: «Staff», method: GET, path: /wages}
""",
    "definitions/parcel": """\
definitions:
- name: Parcel
  discriminator: {field: «kind», mapping: [[«letter», «Letter»]]}
  required_sets:
  - rule: at-most-one
    members:
    - [street]
    - [«locker», «sheets»]
  fields:
  - {name: kind, type: string, enum: [letter, crate]}
  - {name: street, type: string}
  - {name: locker, type: string, internal: true}
- {name: Audited, fields: [{name: author, type: string}]}
- name: Letter
  type: Parcel
  bases: [«Audited»]
  required_sets: [{rule: at-least-one, members: [[«author»], [«street»]]}]
  fields: [{name: sheets, type: integer}]
- {name: Crate, type: Parcel, fields: [{name: sides, type: integer}]}
""",
}
"""A correct model by stem, in which each name to misspell is «marked»."""
MARK = re.compile(r"«(\w+)»")
NAMES = [pytest.param(stem, mark, id=mark[1]) for stem, text in MODEL.items() for mark in MARK.finditer(text)]
CHECKS = ("name-unknown", "parameter-unused")
WAGES = "Staff, method: GET, path: /wages"


def edit(stem, old, new):
    text = MARK.sub(r"\1", MODEL[stem])
    assert old in text
    return {stem: text.replace(old, new)}


def add_former(stem, name):
    return edit("api", "former:\n", f"former:\n- {{stem: {stem}, type: {name}}}\n")


@pytest.fixture
def check(tmp_path):
    def list_warnings(edited, settings=""):
        files = {f"model/{stem}.yaml": MARK.sub(r"\1", text) for stem, text in (MODEL | edited).items()}
        write(tmp_path, {"apiglot.yml": f"locales: [en]\n{settings}"} | files)
        findings = check_handwritten_files(Project(tmp_path))
        findings = [finding for finding in findings if finding.check in CHECKS]
        assert all(finding.severity == "warning" for finding in findings)
        return [f"{finding.file}:{finding.line}: {finding.advice}" for finding in findings]

    return list_warnings


@pytest.mark.parametrize(("stem", "mark"), NAMES)
def test_a_misspelled_name_gets_one_warning_at_its_line(check, stem, mark):
    before, name, after = mark.string[: mark.start()], mark[1], mark.string[mark.end() :]
    line = before.count("\n") + 1

    (warning,) = check({stem: f"{before}{name[:2]}{name[1:]}{after}"})

    assert warning.startswith(f"model/{stem}.yaml:{line}: ")
    assert name in warning.partition("; did you mean ")[2]


MISTAKES = [
    (edit("definitions/parcel", "Crate, type: Parcel", "Crate"), "has no field 'kind'; add it, or correct the name"),
    (edit("discovery", WAGES, WAGES.replace("Staff", "STAFF")), "did you mean Staff?"),
    (edit("discovery", WAGES, WAGES.replace("Staff", "Label")), "did you mean Labels?"),
    (edit("discovery", "{region}.", ""), "the URL has no {region}; add it, or remove the variable"),
    (edit("discovery", "        - [crate, Crate]\n", ""), "no value of kind selects Crate; add one to `mapping`"),
    (edit("discovery", "crate, Crate", "crate, '#/components/schemas/Crate'"), "did you mean Crate?"),
    (edit("definitions/parcel", "name: locker", "name: box"), "has no field 'locker'; add it, or correct the name"),
    (edit("definitions/parcel", "[Audited]", "[Box]"), "'Box'; define it, or correct the name"),
    (edit("light/lamp-v1", ".spec.watts", ".spec.watts.max"), "at .spec.watts.max; add it, or correct the path"),
    (add_former("light/torch-v1", "Lamp"), "did you mean com.example.light.v1.Lamp?"),
    (add_former("home/lamp-v1", "light.example.com.v1.Lamp"), "did you mean com.example.light.v1.Lamp?"),
    (add_former("light/lamp-v1beta1", "light.example.com.v1.Lamp"), "did you mean com.example.light.v1.Lamp?"),
    (add_former("light/desk-lamp-v1", "light.example.com/v1.Lamp"), "did you mean com.example.light.v1.Lamp?"),
    (add_former("operations/mail", "sendLetter"), "did you mean POST /letters?"),
    (edit("operations", "  standard:", "  common:"), "name it in a kind's `operations`, or delete it"),
    (edit("operations", "  watch:", "  streams:"), "list it under an operation's `parameter_groups`, or delete it"),
    (add_former("definitions/note", "Letter"), "did you mean Parcel?"),
    (add_former("operations/mail", "/letters"), "did you mean POST /letters?"),
    (edit("parameters", "dryRun", "pretend"), "or in a group of operations.yaml, or delete it"),
    (edit("parameters", "key: dryRun", "key: dryrun"), "To replace the built-in parameter, write `key: dryRun`"),
    (edit("discovery", ", parameters: [month]", ""), "or in a group of operations.yaml, or delete it"),
]


@pytest.mark.parametrize(("edited", "ending"), MISTAKES)
def test_a_mistake_gets_advice(check, edited, ending):
    (warning,) = check(edited)

    assert warning.endswith(ending)


PATHS = (
    ".metadata.creationTimestamp", r".metadata.labels.app\.io/name", ".spec.notes.any", ".spec.extra.any", ".spec.*",
    '.spec.conditions[?(@.type=="Ready")].status', ".spec.bulbs[*].slot", ".spec.bulbs[-1:].slot", "..slot",
    ".spec['watts']", "$.spec.watts",
)  # fmt: skip
CORRECT = [
    *(edit("light/lamp-v1", ".spec.watts", path) for path in PATHS),
    *(edit("discovery", WAGES, WAGES.replace("Staff", tag)) for tag in ("Wages", "Staff rooms", "Orders v2", "Пошта")),
    edit("discovery", "tags: [Parcels,", "tags: [Parcels, Stuff,"),
    edit("discovery", "produces: [application/json]", "produces: ['*/*']"),
    edit("discovery", "produces: [application/json]", "produces: [application/json; charset=utf-8]"),
    edit("discovery", ", scopes: [{name: read}, {name: write}]", ""),
    edit("discovery", "servers:\n", "servers:\n- https://{tenant}.example.org\n"),
    edit("operations", "sets:\n", "  lists: [limit]\nsets:\n  none: {all: {parameter_groups: [lists]}}\n"),
    edit("operations", "  standard:", "  common:") | edit("light/lamp-v1", "extends: standard", "extends: common"),
    edit("light/lamp-v1", "  unions:", "  validations: [{rule: has(self.volts)}]\n  unions:"),
    add_former("light/lamp-v1beta1", "com.example.light.v1beta1.Lamp"),
    add_former("light/ramp-v1", "com.example.light.v1.Ramp"),
    add_former("home/lamp-v1", "com.example.home.v1.Lamp"),
    add_former("definitions/parcels", "Parcels"),
    add_former("operations/ships", "GET /ships"),
]


@pytest.mark.parametrize("edited", CORRECT)
def test_a_name_that_may_be_correct_is_not_reported(check, edited):
    assert [] == check(edited)


@pytest.mark.parametrize("groups", ["", "tag_groups: [{name: Office, tags: [Staff, staff]}]\n"])
def test_a_misspelled_internal_tag_is_said_to_be_public(check, groups):
    text = edit("discovery", WAGES, WAGES.replace("Staff", "staff"))["discovery"]

    (warning,) = check({"discovery": groups + text})

    assert warning.endswith("is not listed under `tags`, so it is not internal; did you mean Staff?")


def test_a_tag_in_another_case_is_not_said_to_get_a_page(check):
    (warning,) = check(edit("discovery", WAGES, WAGES.replace("Staff", "labels")))

    assert warning.endswith("the tag 'labels' is not listed under `tags`; did you mean Labels?")


def add_roofs(mapping):
    """Return a kind's file with a union, one member of which is in the file of another kind."""
    shape = "fields: [{name: shape, type: string, enum: [%s]}]"
    roof = f"{{name: Roof, type: 'oneOf(Flat, Gabled)', discriminator: {{field: shape, mapping: [{mapping}]}}}}"
    shed = "{group: light.example.com, version: v1, kind: Shed, plural: sheds, scope: Cluster, operations: none, "
    shed += f"definitions: [{{name: Shed}}, {{name: Gabled, {shape % 'gabled, hipped'}}}]}}"
    types = f"- {roof}\n- {{name: Flat, {shape % 'flat, level'}}}\n- {{name: Bulb,"
    return edit("light/lamp-v1", "- {name: Bulb,", types) | {"light/shed-v1": shed}


@pytest.mark.parametrize(
    ("mapping", "endings"),
    [
        ("[flat, Flat], [gabled, Gabled]", []),
        ("[flat, Flat], [gabled, com.example.light.v1.Gabled]", []),
        ("[flat, Flat], [gabled, Gabbled]", ["did you mean com.example.light.v1.Gabled?"]),
        ("[flatt, Flat], [gabled, Gabled]", ["did you mean flat?"]),
        ("[flat, Flat]", ["add one to `mapping`"]),
    ],
)
def test_a_mapping_can_have_short_names(check, mapping, endings):
    assert endings == [warning.rpartition("; ")[2] for warning in check(add_roofs(mapping))]


def test_one_mistake_hides_no_other(check):
    parcel = MODEL["definitions/parcel"].replace("«Audited»", "Stamped").replace("name: locker", "name: lockerId")
    parcel = parcel.replace("«kind»", "sort").replace("«Letter»", "Leter")
    lamp = MODEL["light/lamp-v1"].replace("«spec».mains", "spec.power").replace(".«watts»", ".power")

    warnings = check({"definitions/parcel": parcel, "light/lamp-v1": lamp})

    assert ["sort", "Leter", "locker", "Stamped", "power", "power"] == [text.split("'")[1] for text in warnings]


def test_hidden_fields_and_operations_count(check):
    assert [] == check({}, "hide: [Parcel.street, '*.LampSpec.watts', parameters/month]")


def test_the_fields_and_parameters_of_overlays_count(check):
    edited = edit("definitions/parcel", "name: locker", "name: box") | edit("discovery", ", parameters: [month]", "")
    overlays = {
        "overlay/definitions/parcel": "patch: {definitions: {Parcel: {fields: {locker: {type: string}}}}}",
        "overlay/discovery": "patch: {operations: {GET /audit: {parameters: [month]}}}",
    }

    assert 2 == len(check(edited))
    assert [] == check(edited | overlays)


def test_an_imported_file_is_not_checked(check):
    text = "definitions: [{name: Van, discriminator: {field: sort}, fields: [{name: load, type: string}]}]\n"

    assert 1 == len(check({"definitions/van": text}))
    assert [] == check({"definitions/van": f"source: vans\n{text}"})


@pytest.mark.slow
def test_sync_and_check_warn_and_pass(check, tmp_path):
    warnings = check(
        edit("discovery", WAGES, WAGES.replace("Staff", "staff")) | edit("parameters", "dryRun", "pretend")
    )

    synced = run_apiglot("sync", "--project", tmp_path).output
    checked = run_apiglot("check", "--only", "model", "--project", tmp_path).output

    assert [True, True] == [f"warning: {warning}" in synced for warning in warnings]
    assert "did you mean Staff?" in checked
    assert "no operation uses the parameter 'pretend'" in checked
