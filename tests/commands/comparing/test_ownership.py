"""Kubernetes' changes to an embedded type are one item, and the author's changes are never among them."""

import json

import pytest
from apiglot import Project
from apiglot.changes.change import join_fingerprints
from apiglot.kubernetes.stages.tables import load_tables

from tests.commands.comparing.bakery import diff
from tests.commands.comparing.ovens import diff_branch, format_crd, list_breaks, save_oven, start_branch
from tests.commands.comparing.pages.lamps import write

pytestmark = pytest.mark.slow
CONTAINER = "io.k8s.api.core.v1.Container"
POD = "io.k8s.api.core.v1.PodSpec"


def copy_type(name, release=33):
    """Return the fields that a generator would copy from a release, with strings for all scalars."""
    known = load_tables().types[name]
    properties = {}
    for field in sorted(known.list_fields(release)):
        target = known.targets.get(field, "")
        is_copied = target.startswith("io.k8s.api.") and target in load_tables().types
        properties[field] = copy_type(target, release) if is_copied else {"type": "string"}
    return {"type": "object", "properties": properties}


def reach(schema, path):
    for name in path.split("."):
        schema = schema["properties"][name]
    return schema


def format_fields(container, *others):
    return (*(f"{name}: {json.dumps(container)}" for name in ("main", "sidecar")), *others)


@pytest.fixture
def container(empty):
    """A Container of 1.29 with one field of the author, which the base embeds twice."""
    schema = copy_type(CONTAINER, 29)
    schema["properties"]["flavour"] = {"type": "string"}
    save_oven(empty, *format_fields(schema, "heat"))
    start_branch(empty)
    return schema


def bump(container):
    """Add a field and two defaults of 1.30."""
    reach(container, "volumeMounts")["properties"]["recursiveReadOnly"] = {"type": "string"}
    for reference in ("configMapRef", "secretRef"):
        reach(container, f"envFrom.{reference}.name")["default"] = ""


def save_with_release(top, release, *fields):
    """Save the fields beside a Container, which shows the release of the Kubernetes libraries."""
    save_oven(top, f"main: {json.dumps(copy_type(CONTAINER, release))}", *fields)


def paste_offer(top, *words):
    offer = diff("main...", "crds", "--api-only", *words).stdout.partition("--ack:\n")[2].partition("\n\n")[0]
    write(top, "acks.yml", offer)
    return offer


def test_bump_is_one_warning(empty, container):
    bump(container)
    save_oven(empty, *format_fields(container, "heat"))

    result = diff("main...", "crds", "--api-only")

    assert result.stdout.startswith("Passed: 1 breaking change below error level (1 by Kubernetes)\n")
    assert "warning Breaking: The embedded Kubernetes type Container has 6 changes" in result.stdout
    for form in ("text", "markdown", "html"):
        assert "Oven.spec.main.envFrom.secretRef.name" in diff("main...", "crds", "--api-only", "--format", form).stdout


def test_a_deprecation_by_kubernetes_joins_its_entry_and_keeps_its_fingerprint(empty, container):
    bump(container)
    reach(container, "image")["description"] = "Deprecated: Use another field."
    save_oven(empty, *format_fields(container, "heat"))

    changes = diff_branch()["changes"]

    assert {CONTAINER} == {change["embedded"] for change in changes if change["rule"] == "deprecation-added"}
    others = [change["fingerprint"] for change in changes if change["rule"] != "deprecation-added"]
    assert {join_fingerprints(others)} == {change["group"] for change in changes}


def test_strict_policy_needs_one_acknowledgement_for_this_bump(empty, container):
    bump(container)
    save_oven(empty, *format_fields(container, "heat"))
    write(empty, "diff.yml", "diff: {embedded: error}\n")
    words = ("crds", "--settings", "diff.yml", "--ack", "acks.yml")

    assert 1 == paste_offer(empty, "--settings", "diff.yml").count("fingerprint")
    assert diff_branch(*words)["verdict"]["passed"]

    reach(container, "env.valueFrom.secretKeyRef.name")["default"] = ""
    save_oven(empty, *format_fields(container, "heat"))
    assert not diff_branch(*words)["verdict"]["passed"]


@pytest.mark.parametrize(
    ("field", "schema"),
    [
        ("flavour", None),
        ("flavour", {"type": "string", "default": "plain"}),
        ("image", {"type": "string", "maxLength": 5}),
        ("image", {"type": "integer"}),
        ("imagePullPolicy", {"type": "string", "default": "Always"}),
    ],
)
def test_change_by_the_author_is_not_grouped(empty, container, field, schema):
    bump(container)
    del container["properties"][field]
    container["properties"] |= {field: schema} if schema else {}
    save_oven(empty, *format_fields(container))

    errors = {
        label for label, level, embedded in list_breaks(diff_branch(), "embedded") if level == "error" and not embedded
    }

    assert {"Oven.spec.heat", f"Oven.spec.main.{field}", f"Oven.spec.sidecar.{field}"} == {
        label.split()[0] for label in errors
    }


def test_field_that_the_author_trims_beside_an_update_is_not_grouped(empty, container):
    bump(container)
    del container["properties"]["workingDir"]
    save_oven(empty, *format_fields(container, "heat"))

    assert ("Oven.spec.main.workingDir", "error", "") in list_breaks(diff_branch(), "embedded")


def as_list(schema, key):
    return {"type": "array", "items": schema, "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": [key]}


@pytest.mark.parametrize(
    ("path", "patch"),
    [
        ("securityContext", {"required": ["runAsUser"]}),
        ("livenessProbe.grpc", {"required": ["port"]}),
        ("ports.protocol", {"default": "UDP"}),
        ("ports.protocol", {"default": "TCP"}),
        ("envFrom.secretRef.name", {"default": ""}),
        ("securityContext", {"x-kubernetes-map-type": "atomic"}),
        ("envFrom.secretRef", {"x-kubernetes-map-type": "atomic"}),
    ],
)
def test_marker_is_the_authors_without_an_update_even_if_the_base_has_none(empty, container, path, patch):
    reach(container, path).update(patch)
    save_oven(empty, *format_fields(container, "heat"))

    assert {("error", "")} == {each[1:] for each in list_breaks(diff_branch(), "embedded")}


@pytest.mark.parametrize(
    ("releases", "key", "owner"),
    [((29, 30), "name", CONTAINER), ((29, 30), "value", ""), ((29, 29), "name", ""), ((30, 33), "name", "")],
)
def test_list_key_is_kubernetes_only_in_the_update_that_added_it(empty, releases, key, owner):
    before, after = (copy_type(CONTAINER, release) for release in releases)
    variable = reach(before, "env") | {"required": ["name", "value"]}
    before["properties"]["env"] = {"type": "array", "items": variable}
    save_oven(empty, *format_fields(before))
    start_branch(empty)
    after["properties"]["env"] = as_list(variable, key)
    save_oven(empty, *format_fields(after))

    assert {owner} == {embedded for _, _, embedded in list_breaks(diff_branch(), "embedded")}


def test_lost_patch_fails_also_beside_an_update(empty):
    save_oven(empty, f"pod: {json.dumps(copy_type(POD, 29))}")
    start_branch(empty)
    pod = copy_type(POD, 30) | {"required": ["containers"]}
    reach(pod, "hostAliases")["required"] = ["ip"]
    save_oven(empty, f"pod: {json.dumps(pod)}")

    breaks = list_breaks(diff_branch(), "embedded")

    assert ("Oven.spec.pod.containers", "error", "") in breaks
    assert ("Oven.spec.pod.hostAliases.ip", "warning", POD) in breaks


@pytest.mark.parametrize(
    "patch",
    [
        {"x-kubernetes-list-type": "atomic"},
        {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name", "value"]},
    ],
)
def test_own_list_type_that_an_update_overwrites_is_a_lost_patch(empty, patch):
    before, after = copy_type(CONTAINER, 29), copy_type(CONTAINER, 30)
    variable = reach(before, "env") | {"required": ["name", "value"]}
    before["properties"]["env"] = {"type": "array", "items": variable, **patch}
    save_oven(empty, *format_fields(before))
    start_branch(empty)
    after["properties"]["env"] = as_list(variable, "name")
    save_oven(empty, *format_fields(after))

    assert {("error", "")} == {each[1:] for each in list_breaks(diff_branch(), "embedded")}


def test_marker_that_a_patch_release_of_the_base_had_may_be_a_lost_patch(empty):
    save_oven(empty, f"pod: {json.dumps(copy_type(POD, 30))}")
    start_branch(empty)
    pod = copy_type(POD, 31)
    reach(pod, "hostAliases")["required"] = ["ip"]  # Since 1.30.1.
    save_oven(empty, f"pod: {json.dumps(pod)}")

    assert ("Oven.spec.pod.hostAliases.ip", "error", "") in list_breaks(diff_branch(), "embedded")


def test_newly_embedded_type_is_no_evidence_of_an_update(empty):
    name = {"type": "string", "description": "Name of the referent. This field is effectively required."}
    save_oven(empty, f"secret: {json.dumps({'type': 'object', 'properties': {'name': name}})}")
    start_branch(empty)
    unpatched = {"type": "object", "properties": {"name": name | {"default": ""}}}
    save_with_release(empty, 33, f"secret: {json.dumps(unpatched)}")

    assert [("Oven.spec.secret.name", "error")] == list_breaks(diff_branch())


@pytest.mark.parametrize("releases", [(30, 30), (31, 33)])
def test_field_that_kubernetes_removed_in_another_update_is_the_authors(empty, releases):
    before, after = (copy_type(POD, release) for release in releases)
    reach(before, "resourceClaims")["properties"]["source"] = {"type": "string"}
    reach(after, "resourceClaims")["properties"].pop("source", None)
    save_oven(empty, f"pod: {json.dumps(before)}")
    start_branch(empty)
    save_oven(empty, f"pod: {json.dumps(after)}")

    assert [("Oven.spec.pod.resourceClaims.source", "error", "")] == list_breaks(diff_branch(), "embedded")


def test_markers_of_a_newer_generator_are_explained_and_need_one_entry(empty, container):
    for path in ("envFrom.secretRef", "envFrom.configMapRef", "env.valueFrom.fieldRef"):
        reach(container, path)["x-kubernetes-map-type"] = "atomic"
    reach(container, "livenessProbe.grpc.service")["default"] = ""
    save_oven(empty, *format_fields(container, "heat"))

    assert "A newer generator, such as controller-gen" in " ".join(diff_branch()["advice"])
    assert 1 == paste_offer(empty).count("fingerprint")
    assert diff_branch("crds", "--ack", "acks.yml")["verdict"]["passed"]

    reach(container, "imagePullPolicy")["default"] = "Always"
    save_oven(empty, *format_fields(container, "heat"))
    failing = {label for label, _ in list_breaks(diff_branch("crds", "--ack", "acks.yml"))}
    assert {"Oven.spec.main.imagePullPolicy", "Oven.spec.sidecar.imagePullPolicy"} == failing


@pytest.mark.parametrize(
    ("path", "patch"), [("securityContext", {"x-kubernetes-map-type": "atomic"}), ("image", {"maxLength": 5})]
)
def test_lost_addition_is_the_authors(empty, path, patch):
    container = copy_type(CONTAINER)
    reach(container, path).update(patch)
    save_oven(empty, *format_fields(container))
    start_branch(empty)
    save_oven(empty, *format_fields(copy_type(CONTAINER)))

    assert {""} == {change["embedded"] for change in diff_branch()["changes"]}


def test_removed_default_is_the_authors(empty):
    container = copy_type(CONTAINER)
    reach(container, "imagePullPolicy")["default"] = "Always"
    save_oven(empty, *format_fields(container))
    start_branch(empty)
    save_oven(empty, *format_fields(copy_type(CONTAINER)))

    assert {"error"} == {level for _, level in list_breaks(diff_branch())}


def test_default_beside_the_embedded_type_is_the_authors(empty, container):
    save_oven(empty, *format_fields(container | {"default": {"name": "a"}}, "heat"))

    assert {"error"} == {level for _, level in list_breaks(diff_branch())}


def test_field_that_kubernetes_removed_is_grouped(empty):
    save_oven(empty, f"pod: {json.dumps(copy_type(POD, 30))}")
    start_branch(empty)
    save_oven(empty, f"pod: {json.dumps(copy_type(POD, 31))}")

    assert [("Oven.spec.pod.resourceClaims.source", "warning", POD)] == list_breaks(diff_branch(), "embedded")


@pytest.mark.parametrize(("description", "owner"), [("", "io.k8s.api.core.v1.Volume"), ("Our own pool.", "")])
def test_trimmed_copy_gets_the_defaults_of_an_update(empty, description, owner):
    rbd = {name: {"type": "string"} for name in ("image", "monitors", "pool", "user")}
    rbd["pool"]["description"] = description
    volume = {
        "type": "object",
        "properties": {"name": {"type": "string"}, "rbd": {"type": "object", "properties": rbd}},
    }
    save_with_release(empty, 30, f"volumes: {json.dumps({'type': 'array', 'items': volume})}")
    start_branch(empty)
    rbd["pool"]["default"], rbd["user"]["default"] = "rbd", "admin"
    save_with_release(empty, 31, f"volumes: {json.dumps({'type': 'array', 'items': volume})}")

    assert [owner, owner] == [embedded for _, _, embedded in list_breaks(diff_branch(), "embedded")]


def test_field_that_left_with_a_replaced_type_is_grouped(empty):
    claim = copy_type("io.k8s.api.core.v1.PersistentVolumeClaimSpec")
    former = copy_type("io.k8s.api.core.v1.PersistentVolumeClaimSpec", 28)
    former["properties"]["resources"] = copy_type("io.k8s.api.core.v1.ResourceRequirements", 28)
    save_oven(empty, f"disk: {json.dumps({'type': 'object', 'properties': {'spec': former}})}")
    start_branch(empty)
    save_oven(empty, f"disk: {json.dumps({'type': 'object', 'properties': {'spec': claim}})}")

    assert [("Oven.spec.disk.spec.resources.claims", "warning")] == list_breaks(diff_branch())


@pytest.mark.parametrize(("description", "level"), [("Name of the referent.", "error"), (None, "warning")])
def test_small_type_is_recognized_by_its_description(empty, description, level):
    original = "Name of the referent. This field is effectively required."
    name = {"type": "string", "description": description or original}
    save_with_release(empty, 29, f"secret: {json.dumps({'type': 'object', 'properties': {'name': name}})}")
    start_branch(empty)
    bumped = {"type": "object", "properties": {"name": name | {"default": ""}}}
    save_with_release(empty, 31, f"secret: {json.dumps(bumped)}")

    assert [("Oven.spec.secret.name", level)] == list_breaks(diff_branch())


def test_label_selectors_that_become_atomic_without_an_update_are_the_authors(empty):
    selector = {
        "type": "object",
        "properties": {"matchLabels": {"type": "object"}, "matchExpressions": {"type": "array"}},
    }
    save_oven(empty, f"one: {json.dumps(selector)}", f"many: {json.dumps({'type': 'array', 'items': selector})}")
    start_branch(empty)
    selector["x-kubernetes-map-type"] = "atomic"
    save_oven(empty, f"one: {json.dumps(selector)}", f"many: {json.dumps({'type': 'array', 'items': selector})}")

    assert [("error", "")] * 2 == [each[1:] for each in list_breaks(diff_branch(), "embedded")]


def test_recorded_release_keeps_the_levels_that_readers_need(empty, container):
    project = Project.create(empty / "api", locales=("en",))
    write(empty, "old.yaml", format_crd(*format_fields(container)))
    bump(container)
    save_oven(empty, *format_fields(container))
    project.import_sources(empty / "crds")

    release = project.record_release("2.0", project.diff(empty / "old.yaml", api_only=True))

    assert ["error"] * 4 == [change.level for change in release.changes if change.rule == "default-added"]


def format_gateway(*names):
    return f"gateway: {json.dumps({'type': 'object', 'properties': {name: {'type': 'string'} for name in names}})}"


def test_subtree_is_acknowledged_for_one_edit(empty):
    save_oven(empty, "heat", format_gateway(*"abcdefg"))
    start_branch(empty)
    save_oven(empty, "heat", format_gateway(*"fg"))

    offer = paste_offer(empty)
    assert (1, True) == (offer.count("fingerprint"), 'subtree: "Oven.spec.gateway"' in offer)
    assert diff_branch("crds", "--ack", "acks.yml")["verdict"]["passed"]

    save_oven(empty, format_gateway(*"fg"))
    assert [("Oven.spec.heat", "error")] == list_breaks(diff_branch("crds", "--ack", "acks.yml"))
    save_oven(empty, "heat", format_gateway("g"))
    assert 6 == len(list_breaks(diff_branch("crds", "--ack", "acks.yml")))


def test_subtree_without_a_fingerprint_is_told_its_fingerprint(empty):
    save_oven(empty, format_gateway(*"abc"))
    start_branch(empty)
    save_oven(empty, format_gateway("c"))
    entry = {"subtree": "Oven.spec.gateway", "reason": "A new Gateway API."}
    write(empty, "acks.yml", json.dumps({"acknowledgements": [entry]}))

    report = diff_branch("crds", "--ack", "acks.yml")
    assert not report["verdict"]["passed"]

    entry["fingerprint"] = report["notices"][0]["explanation"].split("`")[1]
    write(empty, "acks.yml", json.dumps({"acknowledgements": [entry]}))
    assert diff_branch("crds", "--ack", "acks.yml")["verdict"]["passed"]
