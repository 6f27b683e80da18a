"""An XRD's pages state only what Crossplane copies to the CRD."""

import pytest
from apiglot.changes.diff import find_changes

from tests.sources.build import api, definition, result, spec, text


def test_discarded_keywords_are_left_out_and_named():
    found = result(spec("rest/xrd-root.yaml"))

    app, app_spec = definition(found.api, "App"), definition(found.api, "App.spec")
    assert ["apiVersion", "kind", "metadata", "spec", "status"] == [field.name for field in app.fields]
    assert not app_spec.required_sets
    assert not definition(found.api, "App.status").preserve_unknown_fields
    assert {
        "anyOf of spec",
        "the field extra",
        "x-kubernetes-preserve-unknown-fields of status",
    } == {each.what for each in found.left_out}


def test_copied_keywords_stay():
    source = (
        spec("rest/xrd-root.yaml")
        .data.decode()
        .replace("anyOf", "x-kubernetes-preserve-unknown-fields: true\n            oneOf")
    )

    app_spec = definition(api(text(source)), "App.spec")

    assert (True, ["exactly-one"]) == (app_spec.preserve_unknown_fields, [each.rule for each in app_spec.required_sets])


@pytest.mark.parametrize(("stated", "expected"), [(20, 20), (200, 63)])
def test_a_name_has_at_most_63_characters(stated, expected):
    own = f"metadata: {{type: object, properties: {{name: {{type: string, maxLength: {stated}}}}}}}\n          extra:"
    model = api(text(spec("rest/xrd-root.yaml").data.decode().replace("extra:", own)))

    (metadata,) = (field for field in definition(model, "App").fields if field.name == "metadata")
    assert f'"maxLength": {expected}' in metadata.other_rules[0].text


def import_with_claim(rules_key="x-kubernetes-validations"):
    source = spec("rest/xrd-root.yaml").data.decode().replace("x-kubernetes-validations", rules_key)
    claim = "scope: LegacyCluster\n  claimNames: {kind: Claim, plural: claims}\n  versions:"
    return api(text(source.replace("versions:", claim)))


def test_a_new_rule_at_the_root_reaches_the_composite_and_its_claim():
    changes = find_changes(import_with_claim("x-unused"), import_with_claim())

    assert {change.gvk.kind for change in changes if change.rule == "validation-added"} == {"App", "Claim"}
