"""Which feature gates lower the level of a change."""

from copy import deepcopy

import pytest

from tests.kubernetes.stages.documents import CORE, POD, STORAGE_CLASS, fields_of, inlined, kubernetes, save, widget

NEEDS = "This field requires the {} feature gate to be enabled."


@pytest.fixture
def diff(tmp_path, apiglot):
    def compare(old, new):
        result = apiglot("diff", save(tmp_path, old, "old.json"), save(tmp_path, new, "new.json"), "--api-only")
        assert "field-removed" in result.stdout
        return result.exit_code

    return compare


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "type_name", "field", "gate", "exit_code"),
    [
        (36, STORAGE_CLASS, "volumeBindingMode", "VolumeScheduling", 1),
        (36, f"{CORE}PodSpec", "hostUsers", "UserNamespacesSupport", 1),
        (32, f"{CORE}PodSpec", "hostUsers", "UserNamespacesSupport", 0),
        (99, f"{CORE}PodSpec", "hostUsers", "UserNamespacesSupport", 1),
        (36, f"{CORE}PodSpec", "hostname", "Invented", 1),
    ],
)
def test_built_in_field_is_lowered_only_by_an_unstable_gate(diff, release, type_name, field, gate, exit_code):  # noqa: PLR0913, PLR0917
    old = kubernetes(min(release, 37), kinds=(POD, STORAGE_CLASS), version=f"v1.{release}.0")
    fields_of(old, type_name)[field]["description"] = NEEDS.format(gate)
    new = deepcopy(old)
    del fields_of(new, type_name)[field]

    assert exit_code == diff(old, new)


@pytest.mark.parametrize(
    ("field", "gate", "exit_code"),
    [("dataSourceRef", "AnyVolumeDataSource", 1), ("signal", "ContainerStopSignals", 1), ("glow", "Glow", 0)],
)
def test_crd_field_is_lowered_only_by_the_operators_own_gate(diff, field, gate, exit_code):
    size = {"type": "string"}
    old = widget(size=size, **{field: {"type": "string", "description": NEEDS.format(gate)}})

    assert exit_code == diff(old, widget(size=size))


def test_any_gate_in_an_embedded_type_is_one_of_kubernetes(diff):
    pod = inlined("PodSpec", 37)
    old = deepcopy(pod)
    old["properties"]["teleport"] = {"type": "string", "description": NEEDS.format("Teleport")}

    assert 1 == diff(widget(pod=old), widget(pod=pod))
