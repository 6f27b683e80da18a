"""Custom resource definitions to pages."""

from typing import Any

import pytest
from apiglot.errors import SourceError, UnresolvedRefError
from apiglot.model.api import Parameter, PrinterColumn, Resource, ScaleSubresource
from apiglot.model.short_forms.implied import METADATA
from apiglot.model.types import Json, Ref, Scalar, parse_type
from apiglot.sources import InputFile

from tests.sources.build import api, crd, crd_data, crd_field, definition, document, left_out, result, spec, text, v2

META = "io.k8s.apimachinery.pkg.apis.meta.v1"


@pytest.fixture(scope="module")
def versions() -> dict[str, Resource]:
    return {resource.version: resource for resource in api(spec("crd-versions.yaml")).resources}


def test_every_served_version_is_a_page(versions: dict[str, Resource]):
    assert ["v1", "v1beta1"] == list(versions)


def test_versions_that_are_not_served_are_named_and_reported(versions: dict[str, Resource]):
    found = result(spec("crd-versions.yaml"))

    assert ("v1alpha1",) == versions["v1"].unserved_versions
    assert [("unserved-version", "example.org/v1alpha1 Widget", 1)] == [
        (item.reason, item.what, item.count) for item in found.left_out
    ]


def test_a_page_has_what_the_definition_states(versions: dict[str, Resource]):
    page = versions["v1"]

    assert ("example.org", "Widget", "widgets", "Namespaced") == (page.group, page.kind, page.plural, page.scope)
    assert (("wd",), ("all",), "crd-versions") == (page.short_names, page.categories, page.source)
    assert (True, False, "") == (page.storage, page.deprecated, page.deprecation_warning)
    assert (".spec.size",) == page.selectable_fields
    assert page.status_subresource
    expected = ScaleSubresource(
        spec_replicas_path=".spec.size", status_replicas_path=".status.size", label_selector_path=".status.selector"
    )
    assert expected == page.scale_subresource
    column = PrinterColumn(
        name="Ready",
        type="string",
        json_path=".status.phase",
        description="Whether it turns.",
        format="byte",
        priority=1,
    )
    assert (column,) == page.printer_columns


def test_a_webhook_that_converts_between_versions_is_stated():
    data = crd_data({"type": "object"})
    assert "" == api(document(data)).resources[0].conversion

    data["spec"]["conversion"] = {"strategy": "Webhook", "webhook": {"clientConfig": {}}}
    assert "Webhook" == api(document(data)).resources[0].conversion


def test_a_deprecated_version_says_so(versions: dict[str, Resource]):
    page = versions["v1beta1"]

    assert (False, True) == (page.storage, page.deprecated)
    assert "example.org/v1beta1 Widget is deprecated; use v1" == page.deprecation_warning


def test_a_version_without_subresources_has_none(versions: dict[str, Resource]):
    page = versions["v1beta1"]

    assert (False, None) == (page.status_subresource, page.scale_subresource)


def test_types_stand_in_the_order_of_the_page(versions: dict[str, Resource]):
    names = [definition.short_name for definition in versions["v1"].definitions]

    assert ["Widget", "Widget.spec", "Widget.status", "WidgetCollection"] == names


def test_a_kind_has_the_name_that_a_server_gives_it(versions: dict[str, Resource]):
    kind = versions["v1"].definitions[0]

    assert ("org.example.v1.Widget", "Widget turns.") == (kind.name, kind.description)
    assert [versions["v1"].gvk] == list(kind.kinds)


def test_the_metadata_of_an_object_is_a_reference(versions: dict[str, Resource]):
    fields = {field.name: field for field in versions["v1"].definitions[0].fields}

    assert Ref(f"{META}.ObjectMeta") == fields["metadata"].type
    assert METADATA == fields["metadata"].description
    assert Scalar("string") == fields["kind"].type
    assert fields["spec"].required


def test_bounds_of_the_metadata_are_kept():
    name = {"type": "string", "maxLength": 5}
    schema = {"type": "object", "properties": {"metadata": {"type": "object", "properties": {"name": name}}}}
    field = next(f for f in definition(api(document(crd_data(schema))), "Widget").fields if f.name == "metadata")

    assert Ref(f"{META}.ObjectMeta") == field.type
    assert (Json({"properties": {"name": name}}),) == field.other_rules


def test_the_metadata_of_an_embedded_object_is_a_reference():
    embedded = {
        "type": "object",
        "x-kubernetes-embedded-resource": True,
        "properties": {"metadata": {"type": "object"}, "other": {"type": "object"}},
    }
    found = definition(api(crd({"template": embedded})), "Widget.spec.template")

    assert found.embedded_resource
    assert [Ref(f"{META}.ObjectMeta"), parse_type("object")] == [field.type for field in found.fields]


def test_a_property_called_metadata_of_another_object_is_itself():
    holder = {"type": "object", "properties": {"metadata": {"type": "object"}}}

    assert parse_type("object") == definition(api(crd({"holder": holder})), "Widget.spec.holder").fields[0].type


def test_the_list_holds_the_kind(versions: dict[str, Resource]):
    fields = {field.name: str(field.type) for field in versions["v1"].definitions[3].fields}

    assert "[]org.example.v1.Widget" == fields["items"]
    assert f"{META}.ListMeta" == fields["metadata"]


@pytest.mark.parametrize(
    ("attribute", "expected", "schema"),
    [
        ("default", Json(False), {"type": "boolean", "default": False}),
        ("default", Json({}), {"type": "object", "default": {}}),
        ("enum", (Json("!="), Json("=")), {"type": "string", "enum": ["!=", "="]}),
        ("pattern", "^(a|b)(?P<x>[[:alpha:]]+)$", {"type": "string", "pattern": "^(a|b)(?P<x>[[:alpha:]]+)$"}),
        ("example", Json(""), {"type": "string", "example": ""}),
        ("nullable", True, {"type": "string", "nullable": True}),
        ("preserve_unknown_fields", True, {"x-kubernetes-preserve-unknown-fields": True}),
    ],
)
def test_a_property_keeps_what_its_schema_states(attribute: str, expected: object, schema: dict[str, Any]):
    assert expected == getattr(crd_field(schema), attribute)


@pytest.mark.parametrize("value", ["=", "'='"])
def test_an_equals_sign_without_quotes_is_text(value: str):
    data = f"""
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        spec:
          group: example.org
          names: {{kind: Widget, plural: widgets}}
          scope: Cluster
          versions:
          - name: v1
            served: true
            schema:
              openAPIV3Schema: {{type: object, properties: {{op: {{type: string, enum: ['!=', {value}]}}}}}}
    """
    fields = {field.name: field for field in definition(api(text(data)), "Widget").fields}

    assert (Json("!="), Json("=")) == fields["op"].enum


@pytest.mark.parametrize(
    ("match", "change"),
    [
        (r"^a\.json#/spec/versions/0: schema is missing; an api", lambda s: s["versions"][0].pop("schema")),
        (r"^a\.json: spec is missing", lambda s: s.clear() or s.update(x=1)),
        (r"^a\.json#/spec: versions is missing", lambda s: s.pop("versions")),
        (r"^a\.json#/spec: names is missing", lambda s: s.pop("names")),
        (r"^a\.json#/spec/names: plural is missing", lambda s: s["names"].pop("plural")),
        (r"^a\.json#/spec/scope: scope must be", lambda s: s.update(scope="namespaced")),
        (r"subresources: must be a mapping", lambda s: s["versions"][0].update(subresources=[1])),
        (r"deprecationWarning must be a string", lambda s: s["versions"][0].update(deprecationWarning=[1])),
        (r"must be a list of mappings", lambda s: s["versions"][0].update(additionalPrinterColumns=[1])),
        (r"root must have type: object", lambda s: schema_of(s).pop("type")),
    ],
)
def test_a_broken_definition_is_an_error_with_its_place(match: str, change: Any):
    data = crd_data({"type": "object", "properties": {}})
    change(data["spec"])
    if "x" in data["spec"]:
        data["spec"] = None

    with pytest.raises(SourceError, match=match):
        api(document(data), strict=True)


def schema_of(spec_: dict[str, Any]) -> dict[str, Any]:
    schema: dict[str, Any] = spec_["versions"][0]["schema"]["openAPIV3Schema"]
    return schema


@pytest.mark.parametrize(
    ("match", "schema"),
    [
        (r"properties/port: not structural: no type", {"properties": {"a": {"type": "string"}}}),
        (r"properties/port/properties/a: not structural", {"type": "object", "properties": {"a": None}}),
        (r"properties/port/items: not structural: no type", {"type": "array", "items": {}}),
        (
            r"are mutually exclusive",
            {"type": "object", "properties": {"a": {"type": "string"}}, "additionalProperties": {"type": "string"}},
        ),
        (
            r"required must be a list of names",
            {"type": "object", "properties": {"a": {"type": "string"}}, "required": True},
        ),
    ],
)
def test_a_strict_import_refuses_a_schema_that_is_not_structural(match: str, schema: dict[str, Any]):
    with pytest.raises(SourceError, match=match):
        crd_field(schema, strict=True)


@pytest.mark.parametrize(
    ("schema", "type_"),
    [
        ({"properties": {"a": {"type": "string"}}}, "org.example.v1.Widget.spec.port"),
        ({"additionalProperties": {"type": "string"}}, "map[string]string"),
        ({"items": {"type": "string"}}, "[]string"),
        ({"anyOf": [{"type": "string"}, {"type": "boolean"}]}, "oneOf(string, boolean)"),
    ],
)
def test_what_a_schema_holds_says_its_type(schema: dict[str, Any], type_: str):
    assert type_ == str(crd_field(schema).type)
    assert [] == left_out(crd({"port": schema}))


def test_fields_without_a_type_are_taken_and_named():
    unknown = {"port": {"description": "Any."}, "list": {"type": "array", "items": {}}, "empty": None}
    names = ["Widget.spec.empty", "Widget.spec.list", "Widget.spec.port"]

    assert [("no-type", name) for name in names] == left_out(crd(unknown))
    assert "Any." == crd_field(unknown["port"]).description


OPTIONAL = {
    "nullable": True,
    "anyOf": [{"enum": ["Debug", "Info"], "type": "string"}, {"enum": [None], "nullable": True}],
}


@pytest.mark.parametrize(
    "schema",
    [OPTIONAL, {"oneOf": [{"type": "null"}, {"type": "string", "enum": ["Debug", "Info"]}]}],
    ids=["kube-rs", "null"],
)
def test_an_optional_enum_is_an_enum_that_may_be_null(schema: dict[str, Any]):
    field = crd_field(schema)

    assert (Scalar("string"), (Json("Debug"), Json("Info")), True) == (field.type, field.enum, field.nullable)
    assert () == field.other_rules
    assert [] == left_out(crd({"port": schema}))


def test_of_several_types_or_null_the_types_stay():
    field = crd_field({"anyOf": [{"type": "string"}, {"type": "boolean"}, {"enum": [None], "nullable": True}]})

    assert ("oneOf(string, boolean)", True) == (str(field.type), field.nullable)


def test_a_reference_in_a_crd_leads_nowhere():
    schema = {"$ref": "#/definitions/Widget"}

    assert "Widget" == crd_field(schema).type.name
    assert [("dangling-ref", "Widget")] == left_out(crd({"port": schema}))
    with pytest.raises(UnresolvedRefError):
        crd_field(schema, strict=True)


def test_a_thousand_levels_are_refused():
    schema: dict[str, Any] = {"type": "string"}
    for _ in range(60):
        schema = {"type": "object", "properties": {"a": schema}}

    with pytest.raises(SourceError, match="nested more than 48 levels deep"):
        crd_field(schema)


def test_two_definitions_of_one_kind_are_an_error_where_they_differ():
    first, second = crd({}), crd({"a": {"type": "string"}})

    with pytest.raises(SourceError, match=r"example\.org/v1 Widget has a different definition in a\.json"):
        api(first, second)


def test_a_definition_that_stands_in_two_files_is_taken_once():
    bundle = InputFile(name="bundle.json", source="bundle", data=crd({}).data)

    assert [("same-again", "example.org/v1 Widget")] == left_out(crd({}), bundle)
    assert api(crd({})).resources == api(crd({}), bundle).resources


def served(spec_: dict[str, Any]) -> InputFile:
    """What a server that has the CRD says of it: less of the schema, the operations as they are."""
    name = "org.example.v1.Widget"
    kind = {"group": "example.org", "version": "v1", "kind": "Widget"}
    schema = {"type": "object", "properties": {"spec": spec_}, "x-kubernetes-group-version-kind": [kind]}
    listed = {
        "x-kubernetes-action": "list",
        "x-kubernetes-group-version-kind": kind,
        "operationId": "theirs",
        "responses": {"200": {"description": "OK", "schema": {"$ref": f"#/definitions/{name}"}}},
    }
    return v2({name: schema}, {"/apis/example.org/v1/widgets": {"get": listed}})


def test_a_definition_completes_what_the_server_says_of_its_kind():
    column = {"name": "Size", "type": "string", "jsonPath": ".spec.size"}
    described = crd({"size": {"type": "string", "nullable": True}}, additionalPrinterColumns=[column])
    found = api(served({"type": "object", "properties": {"size": {"type": "string"}}}), described)

    (widget,) = found.resources
    assert ["Size"] == [each.name for each in widget.printer_columns]
    assert definition(found, "Widget.spec").fields[0].nullable
    paths = [(each.method, each.path) for each in widget.operations]
    assert len(paths) == len(set(paths)) == 8
    assert "theirs" in {each.id for each in widget.operations}


def test_unknown_keys_of_a_definition_are_reported():
    found = result(crd({}, additionalThings=[]))

    assert [("crd-key", "additionalThings")] == [(item.reason, item.what) for item in found.left_out]


# Operations


def operations(resource: Resource) -> dict[str, tuple[str, str]]:
    return {o.id: (o.method, o.path.removeprefix("/apis/example.org/")) for o in resource.operations}


def test_operations_follow_from_scope_and_subresources(versions: dict[str, Resource]):
    base = "v1/namespaces/{namespace}/widgets"
    expected = {
        "listExampleOrgV1NamespacedWidget": ("GET", base),
        "createExampleOrgV1NamespacedWidget": ("POST", base),
        "deleteExampleOrgV1CollectionNamespacedWidget": ("DELETE", base),
        "listExampleOrgV1WidgetForAllNamespaces": ("GET", "v1/widgets"),
        "readExampleOrgV1NamespacedWidget": ("GET", f"{base}/{{name}}"),
        "replaceExampleOrgV1NamespacedWidget": ("PUT", f"{base}/{{name}}"),
        "patchExampleOrgV1NamespacedWidget": ("PATCH", f"{base}/{{name}}"),
        "deleteExampleOrgV1NamespacedWidget": ("DELETE", f"{base}/{{name}}"),
        "readExampleOrgV1NamespacedWidgetStatus": ("GET", f"{base}/{{name}}/status"),
        "replaceExampleOrgV1NamespacedWidgetStatus": ("PUT", f"{base}/{{name}}/status"),
        "patchExampleOrgV1NamespacedWidgetStatus": ("PATCH", f"{base}/{{name}}/status"),
        "readExampleOrgV1NamespacedWidgetScale": ("GET", f"{base}/{{name}}/scale"),
        "replaceExampleOrgV1NamespacedWidgetScale": ("PUT", f"{base}/{{name}}/scale"),
        "patchExampleOrgV1NamespacedWidgetScale": ("PATCH", f"{base}/{{name}}/scale"),
    }

    assert expected == operations(versions["v1"])
    assert 8 == len(operations(versions["v1beta1"]))


def test_a_cluster_wide_kind_has_no_namespaces():
    data = crd_data({"type": "object"})
    data["spec"]["scope"] = "Cluster"
    found = operations(api(document(data)).resources[0])

    assert 7 == len(found)
    assert {"v1/widgets", "v1/widgets/{name}"} == {path for _, path in found.values()}


def test_an_operation_takes_and_gives_what_a_server_says(versions: dict[str, Resource]):
    found = {o.id: o for o in versions["v1"].operations}
    patched = found["patchExampleOrgV1NamespacedWidget"]
    listed = found["listExampleOrgV1NamespacedWidget"]
    scaled = found["replaceExampleOrgV1NamespacedWidgetScale"]

    assert patched.body is not None
    assert f"{META}.Patch" == str(patched.body.type)
    assert "application/merge-patch+json" in patched.consumes
    assert ["200", "401"] == [response.code for response in patched.responses]
    assert "org.example.v1.WidgetCollection" == str(listed.responses[0].type)
    assert ("io.k8s.api.autoscaling.v1.Scale", "autoscaling/v1 Scale") == (
        str(scaled.responses[0].type),
        str(scaled.kind),
    )


@pytest.mark.parametrize(("article", "kind"), [("a Widget", "Widget"), ("an Issuer", "Issuer"), ("a User", "User")])
def test_an_operation_is_described_in_a_sentence(article: str, kind: str):
    data = crd_data({"type": "object"})
    data["spec"]["names"] = {"kind": kind, "plural": "things"}
    texts = {operation.description for operation in api(document(data)).resources[0].operations}

    assert {f"Create {article}.", f"Read {article}.", f"List or watch {kind} objects."} < texts


def test_parameters_have_the_keys_of_built_in_kinds(versions: dict[str, Resource]):
    found = {o.action: o for o in versions["v1beta1"].operations}

    assert ("name.Widget", "namespace", "pretty") == found["get"].parameters
    assert ("namespace", "pretty", "dryRun", "fieldManager", "fieldValidation") == found["post"].parameters
    assert "fieldManager.patch" in found["patch"].parameters


def test_every_parameter_that_an_operation_names_is_there():
    found = api(spec("crd-versions.yaml"))
    keys = {parameter.key for parameter in found.parameters}

    assert {key for operation in found.operations() for key in operation.parameters} == keys
    assert all(parameter.description for parameter in found.parameters)


def test_kubernetes_parameters_of_the_same_import_are_shared():
    pretty = {"in": "query", "name": "pretty", "type": "string", "description": "Theirs."}
    operation = {"parameters": [pretty], "x-kubernetes-action": "list"}
    found = api(v2({}, {"/api/v1/pods": {"get": operation}}), spec("crd-versions.yaml"))

    assert ["Theirs."] == [parameter.description for parameter in found.parameters if parameter.name == "pretty"]


def test_parameters_that_the_model_holds_are_shared():
    held = Parameter(key="pretty", name="pretty", location="query", type=Scalar("string"), description="Held.")
    found = api(spec("crd-versions.yaml"), parameters=(held,))

    assert ["Held."] == [parameter.description for parameter in found.parameters if parameter.name == "pretty"]
