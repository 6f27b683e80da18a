"""A spec that requires no value shows a few main fields, and nothing that is unsafe to apply."""

import pytest
import yaml
from apiglot.model.api import PrinterColumn, Validation
from apiglot.model.types import Json

from tests.document.builders import definition, field, resource
from tests.kubernetes.examples.manifests import FREE, example_of, parsed, spec

STORE = definition("g.v1.Store", field("bucket"))


def test_main_fields_come_before_those_that_lead_the_alphabet():
    names = ("accessNote", "affinity", "bark", "image", "logLevel", "replicas", "version")

    assert list(parsed(*spec(*map(field, names)))["spec"]) == ["image", "replicas", "version"]


def test_columns_defaults_and_enums_are_preferred():
    fields = field("a"), field("b", default=Json("oak")), field("c", enum=(Json("Tall"),)), field("ringCount")
    column = PrinterColumn(name="Rings", type="string", json_path=".spec.ringCount")

    example = example_of(resource("Tree", *spec(*fields), printer_columns=(column,)))

    assert yaml.safe_load(example)["spec"] == {"ringCount": FREE, "b": "oak", "c": "Tall"}


@pytest.mark.parametrize("minor", [field("logLevel", default=Json("info")), field("enabled", "boolean")])
def test_a_minor_field_appears_only_if_there_is_no_other(minor):
    assert list(parsed(*spec(minor, field("species")))["spec"]) == ["species"]
    assert list(parsed(*spec(minor))["spec"]) == [minor.name]


@pytest.mark.parametrize(
    "unwanted",
    [
        field("suspend", "boolean", default=Json(value=False)),
        field("enableInsecureTLS", "boolean"),
        field("mode", default=Json("Anonymous")),
        field("hostNetwork", "boolean"),
        field("enableReaper", "boolean", description="Deletes the volumes."),
        field("force_drop_db"),
        field("reclaimPolicy", default=Json("Delete")),
        field("image", deprecated=True),
        field("image", description="Deprecated: use the catalog."),
    ],
)
def test_a_risky_or_deprecated_field_is_left_out_even_if_it_is_the_only_one(unwanted):
    assert parsed(*spec(unwanted))["spec"] == {}


def test_a_required_switch_or_enum_gets_a_safe_value():
    mode = field("mode", required=True, enum=(Json("UNSET"), Json("DISABLE"), Json("STRICT")))

    assert parsed(*spec(mode, field("paused", "boolean", required=True)))["spec"] == {"mode": "STRICT", "paused": False}


@pytest.mark.cel
def test_a_field_that_breaks_a_rule_gives_way_to_the_next():
    rule = Validation(rule="!(has(self.a) && has(self.b))")

    assert list(parsed(*spec(*map(field, "abcd"), validations=(rule,)))["spec"]) == ["a", "c", "d"]


def test_one_of_several_objects_is_enough():
    stores = field("azure", STORE.name), field("s3", STORE.name)

    assert parsed(*spec(*stores), STORE)["spec"] == {"azure": {"bucket": FREE}}


def test_one_object_is_enough_beside_scalars_and_a_selector():
    fields = *(field(name, STORE.name) for name in ("azure", "gcs", "ownerGroupSelector")), field("url")

    assert set(parsed(*spec(*fields), STORE)["spec"]) == {"azure", "ownerGroupSelector", "url"}


def test_a_reference_gets_a_name_and_leaves_room_for_other_fields():
    reference = definition("g.v1.Reference", field("kind"), field("name"))
    fields = field("forestRef", reference.name, required=True), field("stores", f"[]{STORE.name}")

    assert parsed(*spec(*fields), reference, STORE)["spec"] == {
        "forestRef": {"name": FREE},
        "stores": [{"bucket": FREE}],
    }


def test_a_recursive_spec_ends():
    assert parsed(*spec(field("branches", "[]g.v1.TreeSpec"), field("leaf")))["spec"] == {"leaf": FREE}
