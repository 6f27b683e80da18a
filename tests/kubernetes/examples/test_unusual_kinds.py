"""Examples of kinds that have no spec, restrict their name, or use the formats of the CEL library."""

import pytest

from tests.kubernetes.cases import INT, validate
from tests.kubernetes.examples.unusual_kinds import CARGO, build_crds, generate
from tests.sources.build import api, crd_data, document


@pytest.mark.cel
@pytest.mark.parametrize("name", build_crds())
def test_the_kind_gets_a_valid_example(name):
    crd = build_crds()[name]

    assert validate(api(document(crd)), generate(crd)).is_valid


def test_a_kind_without_a_spec_shows_its_own_fields_but_no_status():
    manifest = generate(crd_data(CARGO))

    assert ["apiVersion", "kind", "metadata", "crates"] == list(manifest)
    assert [{"content": "<string>"}] == manifest["crates"]


def test_a_kind_without_a_spec_gets_no_more_than_its_required_value():
    manifest = generate(crd_data(CARGO | {"properties": CARGO["properties"] | {"size": INT}, "required": ["size"]}))

    assert ["apiVersion", "kind", "metadata", "size"] == list(manifest)
