"""A finding says what differs, once, with the names that pages show."""

import re

import pytest
from apiglot.changes.diff import find_changes
from apiglot.changes.reports.content import Report, reaches_threshold
from apiglot.changes.reports.html import render_html
from apiglot.changes.reports.markdown import render_markdown
from apiglot.changes.reports.text import render_text, strip_styles
from apiglot.changes.verdicts.acknowledgements import apply_acknowledgements, parse_acks
from apiglot.changes.verdicts.policy import apply_policy
from apiglot.config import Diff
from apiglot.model.api import Api
from msgspec.structs import replace

from tests.changes.builders import common, definition, field
from tests.changes.verdict_cases import parse_table, schema
from tests.sources.build import api, crd_data, document

SCHEMES = """
    key: {type: apiKey, in: header, name: X-Key},
    oauth: {type: oauth2, flows: {password: {tokenUrl: 'https://a.example/token', scopes: {}}}},
    moved: {type: oauth2, flows: {password: {tokenUrl: 'https://b.example/token', scopes: {}}}}
"""
PASTRIES = ", ".join(
    f"{name}: {{required: [kind], properties: {{kind: {{enum: [{name}]}}}}}}" for name in ("Bun", "Roll", "Pie")
)


def parse(source):
    return schema(re.sub(r"@([\w.]+)", r"{$ref: '#/components/schemas/\1'}", source))


def build(operation, types=""):
    components = {"securitySchemes": schema(SCHEMES), "schemas": parse(f"{PASTRIES}, {types}")}
    return api(document({"openapi": "3.1.0", "paths": {"/buns": {"post": parse(operation)}}, "components": components}))


def send(value):
    return f"requestBody: {{content: {{a/json: {{schema: {value}}}}}}}"


def receive(value):
    return f"responses: {{'200': {{description: OK, content: {{a/json: {{schema: {value}}}}}}}}}"


def render(changes):
    return "\n".join(map(strip_styles, render_text(Report(base="a", revision="b", changes=tuple(changes))))) + "\n"


def list_findings(changes):
    """Return the level and the sentence of each entry."""
    return [" ".join(found) for found in re.findall(r"(?m)^  (error|warning|info|note) +(.*)  \[", render(changes))]


SECURITY_CHANGES = """
[key: [], oauth: [a]] | [key: [], oauth: [a, b]] | Authentication with oauth2 password now also needs scope b
[key: [], oauth: [a, b]] | [key: [], oauth: [a]] | Authentication with oauth2 password no longer needs scope b
[oauth: [a, b]] | [oauth: [a, c]] | Authentication with oauth2 password now needs scope c instead of scope b
[key: [], oauth: [a]] | [oauth: [a]] | Authentication no longer accepts apiKey header x-key
[key: []] | [key: [], oauth: [a]] | Authentication now also accepts oauth2 password + scope a
[] | [key: []] | The required authentication changed from anonymous to apiKey header x-key
[key: [], oauth: []] | [key: [], moved: []] | with oauth2 password now uses https://b.example/token instead of https://a.example/token
[oauth: [a]] | [moved: [a, b]] | with oauth2 password now also needs scope b: the flow also moved to https://b.example/token
[oauth: [], moved: []] | [moved: []] | Authentication no longer accepts oauth2 password https://a.example/token
"""


@pytest.mark.parametrize(("old", "new", "sentence"), parse_table(SECURITY_CHANGES))
def test_a_change_to_security_names_only_what_differs(old, new, sentence):
    (finding,) = list_findings(find_changes(build(f"security: {old}"), build(f"security: {new}")))

    assert f"{sentence}; " in finding


UNION_CHANGES = """
oneOf: [@Bun, @Roll] | oneOf: [@Bun, @Roll, @Pie] | Item can now also be Pie; it only affects requests, which stay valid
oneOf: [@Bun, @Roll, @Pie] | oneOf: [@Bun, @Roll] | Item can no longer be Pie
oneOf: [@Bun, STR] | oneOf: [@Bun, INT] | Item can now be integer instead of string
items: {oneOf: [@Bun, @Pie, STR]} | items: {oneOf: [@Bun, STR]} | An element of Item can no longer be Pie
type: array, items: STR | oneOf: [STR, {type: array, items: STR, maxItems: 20}] | to string or []string: []string allows less: maxItems 20 is new
type: integer | oneOf: [{type: integer, minimum: 1}, enum: [all]] | to integer or "all": integer allows less: minimum 1 is new
properties: {a: STR} | oneOf: [{properties: {a: STR, b: STR}, required: [b]}, STR] | to object (b) or string: object (b).b is new and required: string
properties: {a: STR} | oneOf: [properties: {a: STR, b: STR}, properties: {a: STR, c: STR}] | } fits several alternatives, and oneOf allows only one
"""  # noqa: E501 - a table


@pytest.mark.parametrize(("old", "new", "ending"), parse_table(UNION_CHANGES))
def test_a_changed_union_names_the_alternative_or_the_limit(old, new, ending):
    (finding,) = list_findings(find_changes(*(build(send("@Item"), f"Item: {{{each}}}") for each in (old, new))))

    assert finding.endswith(ending)


@pytest.fixture
def new_alternative():
    union = "Item: {oneOf: [%s], discriminator: {propertyName: kind}}"
    return list(find_changes(*(build(receive("@Item"), union % each) for each in ("@Bun, @Roll", "@Bun, @Roll, @Pie"))))


def test_a_new_alternative_and_its_discriminator_value_have_one_verdict(new_alternative):
    (finding,) = list_findings(new_alternative)

    assert finding.startswith("error Breaking: Item can now also be Pie;")
    assert finding.endswith('; selected by "Pie"')
    assert ["warning", "error"] == [change.level for change in new_alternative]


def test_a_discriminator_value_that_the_policy_raises_is_not_hidden_by_its_alternative(new_alternative):
    changes = apply_policy(new_alternative, Diff(levels={"type-changed": "info", "discriminator-value-added": "error"}))

    assert ["error", "info"] == [finding.split()[0] for finding in list_findings(changes)]


@pytest.mark.parametrize(
    ("old", "new", "finding"),
    [
        ("", "operationId: bake", "info POST /buns now has the operation id bake"),
        ("operationId: bake", "", "warning POST /buns no longer has the operation id bake"),
    ],
)
def test_an_operation_without_an_id_is_not_said_to_have_one(old, new, finding):
    assert [finding] == list_findings(find_changes(build(old), build(new)))


def test_an_inline_type_is_not_named_after_an_id_that_the_import_made_up():
    old, new = (build(receive(f"{{properties: {{{each}}}}}")) for each in ("a: STR, b: STR", "a: STR"))

    text = render(find_changes(old, new))

    assert "Breaking: POST /buns response 200.b was removed" in text
    assert "post/buns" not in text


def test_types_and_alternatives_have_the_names_of_their_pages():
    types = "a.Tray: {properties: {x: %s}}, b.Tray: STR, c.Tin: {oneOf: [STR, properties: {x: %s}]}"

    text = render(find_changes(*(build("", types % (each, each)) for each in ("@Bun", "STR"))))

    assert "\nTray (a)\n  error   Breaking: The type of Tray (a).x changed from Bun to string" in text
    assert "; the same in Tin (x).x  [" in text


def test_a_long_sentence_is_shown_around_its_edit():
    text = "description: " + "word " * 100 + "%s" + " word" * 100

    report = render(find_changes(build(text % "old"), build(text % "new")))

    assert "+ … word word word word word new word word word word word …\n" in report


def build_kinds(spec, kinds=("Kiln",), versions=("v1", "v1beta1")):
    crds = []
    for kind in kinds:
        crd = crd_data(schema(f"type: object, properties: {{spec: {{type: object, {spec}}}}}"))
        crd["spec"]["names"] = {"kind": kind, "plural": f"{kind.lower()}s"}
        first = crd["spec"]["versions"][0]
        crd["spec"]["versions"] = [first | {"name": name, "storage": name == versions[0]} for name in versions]
        crds.append(document(crd))
    return api(*crds)


VERSIONED_CHANGES = """
properties: {a: STR, b: STR} | properties: {a: STR}
properties: {a: STR, b: {type: object, properties: {c: STR}}} | properties: {a: STR}
properties: {a: STR} | properties: {a: STR}, required: [a]
properties: {a: STR} | properties: {a: {type: string, maxLength: 3}}
"""


@pytest.mark.parametrize(("old", "new"), parse_table(VERSIONED_CHANGES))
def test_a_change_in_two_versions_is_one_entry_with_both_fingerprints(old, new):
    changes = [each for each in find_changes(build_kinds(old), build_kinds(new)) if each.level != "hidden"]
    stable, beta = sorted(changes, key=lambda change: change.stage)

    assert 1 == len(list_findings(changes))
    assert f"; also in v1beta1 (warning, {beta.fingerprint})  [{stable.rule} {stable.fingerprint}]" in render(changes)


def test_the_entry_of_two_versions_has_the_level_of_the_more_severe():
    old, new = (build_kinds(f"properties: {{{each}}}") for each in ("a: STR, b: STR", "a: STR"))
    changes = [replace(each, level="error" if each.stage else "info") for each in find_changes(old, new)]

    assert "/v1beta1 Kiln\n  error " in render(changes)


def test_other_kinds_are_named_with_their_versions_and_one_paste_accepts_all():
    fields = ("a: STR, b: {type: object, properties: {c: STR}}", "a: STR")
    old, new = (build_kinds(f"properties: {{{each}}}", kinds=("Kiln", "Oven")) for each in fields)
    changes = apply_policy(find_changes(old, new), Diff(stability="stable"))

    (finding,) = list_findings(changes)
    acks = parse_acks(re.search(r"(?m)^acknowledgements:\n(?:  .*\n)+", render(changes))[0], where="pasted")

    assert finding.endswith("; the same in Oven.spec.b (v1, v1beta1)")
    assert 4 == len(acks)
    remaining = apply_acknowledgements(changes, acks).remaining
    assert not reaches_threshold(Report(base="a", revision="b", changes=remaining), "error")


def test_a_first_id_only_renames_the_inline_types_of_its_operation():
    response = receive("{type: array, items: {properties: {a: STR}}}")

    findings = list_findings(find_changes(build(response), build(f"operationId: bake, {response}")))

    assert "info The inline schema of POST /buns response 200 was renamed" in findings
    assert "post/buns" not in " ".join(findings)


def test_a_type_that_only_moved_to_another_package_has_its_full_name():
    old, new = (build(receive(f"@{name}"), f"{name}: {{properties: {{a: STR}}}}") for name in ("a.Tray", "b.Tray"))

    assert list_findings(find_changes(old, new))[0].endswith("changed from a.Tray to b.Tray")


def test_a_media_type_belongs_to_the_body():
    old, new = (build(send("STR").replace("a/json", name)) for name in ("a/json", "b/json"))

    assert "error Breaking: POST /buns body no longer has the media type a/json" in list_findings(
        find_changes(old, new)
    )


def test_the_wording_leaves_the_fingerprints_that_0_9_0_reported():
    body = send("{properties: {to: %s}}")
    old = build("security: [oauth: [a]], " + body % "{type: array, items: STR}")
    choice = "{oneOf: [STR, {type: array, items: STR, maxItems: 2}]}"
    new = build("operationId: bake, security: [oauth: [a, b]], " + body % choice)

    fingerprints = [change.fingerprint for change in find_changes(old, new) if change.level != "hidden"]

    assert ["cd93d4fcf55e", "7d162c8dc554", "475841e9438e", "6b657dc745ca"] == fingerprints


@pytest.mark.parametrize(
    ("old", "new", "name"),
    [
        ("content: {a/json: {schema: {properties: {cpu: STR, io: STR}}}}", ("cpu: STR, ", ""), "get{}.response"),
        ("headers: {X-GROUP: {schema: {type: string, enum: [hot]}}}", ("hot", "hot, cold"), "GET /{}"),
    ],
)
def test_the_html_report_names_every_operation_that_may_break(old, new, name):
    paths = [f"{group}{number}" for group in "AB" for number in range(6)]

    def build_paths(response):
        items = {}
        for path in paths:
            responses = {"200": parse(f"description: OK, {response.replace('GROUP', path[0])}")}
            items[f"/{path}"] = {"get": {"operationId": f"get{path}", "responses": responses}}
        return api(document({"openapi": "3.1.0", "paths": items}))

    changes = find_changes(build_paths(old), build_paths(old.replace(*new)))
    report = Report(base="a", revision="b", changes=tuple(changes))

    (sentence,) = (line for line in render_html(report).split("<li") if "the same in" in line)
    assert [] == [path for path in paths if name.format(path) not in sentence]
    assert re.search(r" and \d more", render_markdown(report))


def test_versions_of_a_common_type_are_told_apart():
    def build_shades(*fields):
        shades = {version: definition(*fields, name=f"com.example.{version}.Shade") for version in ("v1", "v2")}
        return Api(common=tuple(common(shade, version=version) for version, shade in shades.items()))

    (finding,) = list_findings(find_changes(build_shades(field("hue")), build_shades(field("hue"), field("size"))))

    assert "info Shade (v1).size is new: string; the same in Shade (v2).size" == finding
