"""The stage, feature gate and first release that a field shows."""

import pytest
from apiglot import Project
from apiglot.kubernetes.badges.stages import apply_tables
from apiglot.kubernetes.stages.lookup import Placement
from apiglot.kubernetes.stages.maturity import Subject

from tests.kubernetes.stages.documents import (
    CORE,
    DEVICE_CLASS,
    fields_of,
    inlined,
    kubernetes,
    opened,
    save,
    shown,
    widget,
)
from tests.site.projects import write_files
from tests.support.command_line import run_apiglot

ALPHA = "This is an alpha field and requires enabling the {} feature gate."
STALE = {
    "PodSecurityContext.supplementalGroupsPolicy": ALPHA.format("SupplementalGroupsPolicy"),
    "PodSpec.resources": ALPHA.format("PodLevelResources"),
}
OUTDATED = "The stage or gate in the description is out of date"
ON_FROM = "In Kubernetes: available by default from 1.{}".format
STOP_SIGNALS_OFF = "Feature gate: ContainerStopSignals (off by default in Kubernetes 1.36)"


@pytest.fixture(scope="module")
def pods(tmp_path_factory):
    return opened(tmp_path_factory.mktemp("pods"), kubernetes(36, STALE))


@pytest.mark.parametrize(
    ("title", "field", "badges", "constraints"),
    [
        ("Lifecycle", "stopSignal", ["alpha", "off by default", "added in 1.33"], [ON_FROM(38), STOP_SIGNALS_OFF]),
        (
            "PodSpec",
            "resources",
            ["beta", "added in 1.32"],
            [ON_FROM(34), "Feature gate: PodLevelResources (on by default in Kubernetes 1.36)", OUTDATED],
        ),
        (
            "PodSecurityContext",
            "supplementalGroupsPolicy",
            ["added in 1.31"],
            [ON_FROM(33), "Stable since Kubernetes 1.35", OUTDATED],
        ),
        ("VolumeMount", "recursiveReadOnly", ["added in 1.30"], [ON_FROM(31)]),
        # The tables date its gate, but not the field.
        ("SecurityContext", "procMount", [], [ON_FROM(33)]),
        # Only some of its values are gated.
        ("Toleration", "operator", [], []),
        # Its type replaced another one in 1.29.
        ("VolumeResourceRequirements", "requests", [], []),
    ],
)
def test_tables_decide_in_a_known_release(pods, title, field, badges, constraints):
    assert (badges, constraints) == shown(pods, title, field)


@pytest.mark.parametrize(
    ("text", "is_outdated"),
    [
        ("Names a SupplementalGroupsPolicy object.", False),
        ("See `SupplementalGroupsPolicy`. This feature needs a recent runtime.", False),
        ("Needs the `SupplementalGroupsPolicy` feature gate.", True),
        ("Needs the feature gates Other and SupplementalGroupsPolicy.", True),
        ("Ignored unless SupplementalGroupsPolicy is enabled.", True),
    ],
)
def test_type_with_the_name_of_a_former_gate_is_not_that_gate(tmp_path, text, is_outdated):
    project = opened(tmp_path, kubernetes(36, {"PodSecurityContext.supplementalGroupsPolicy": text}))

    assert is_outdated == (OUTDATED in shown(project, "PodSecurityContext", "supplementalGroupsPolicy")[1])


def test_gate_that_may_be_older_than_its_field_gives_no_release():
    badges = {}
    allocatable = Subject("io.k8s.api.storage.v1.CSINodeDriver", "allocatable")
    apply_tables(badges, Placement(allocatable, 37, is_covered=True), "")

    assert {} == badges


def test_off_by_default_covers_the_children(pods):
    gate = "Feature gate: GenericWorkload (off by default in Kubernetes 1.36)"

    assert (["off by default"], [gate]) == shown(pods, "PodSchedulingGroup", "podGroupName")


def test_shared_type_is_off_only_below_the_field_that_is_off(pods):
    page = next(page for page in pods.outline.pages if page.title == "Pod")
    at_paths = {".".join(facts.path): [badge.id for badge in facts.badges] for facts in page.path_facts}

    assert ([], []) == shown(pods, "LabelSelector", "matchLabels")
    assert ["off-by-default"] == at_paths["spec.volumes.projected.sources.clusterTrustBundle.labelSelector.matchLabels"]


def test_field_is_off_in_its_type_if_other_gates_disable_some_of_its_uses(tmp_path):
    project = opened(tmp_path, kubernetes(32))

    assert (
        ["beta", "off by default", "added in 1.26"],
        [ON_FROM(34), "Feature gate: DynamicResourceAllocation (off by default in Kubernetes 1.32)"],
    ) == shown(project, "ResourceRequirements", "claims")


@pytest.mark.parametrize(("text", "is_wrong"), [("It is enabled by default.", True), ("Disabled by default.", False)])
def test_wrong_default_in_the_description_is_called_out_of_date(tmp_path, text, is_wrong):
    project = opened(tmp_path, kubernetes(36, {"Lifecycle.stopSignal": text}))

    assert is_wrong == (OUTDATED in shown(project, "Lifecycle", "stopSignal")[1])


def test_kind_that_is_off_by_default_has_no_usable_field(tmp_path):
    project = opened(tmp_path, kubernetes(34, kinds=(DEVICE_CLASS,), version="v1.34.0"))
    root = next(page for page in project.outline.pages if page.src_uri.endswith("device-class-v1beta1.md")).sections[0]

    # 1.38 removed this version.
    assert {("1.28", "1.29", "1.30", "1.31", "1.32", "1.33", "1.38")} == {entry.unusable_in for entry in root.fields}


def test_tables_apply_without_inference(tmp_path):
    project = opened(tmp_path, kubernetes(36, STALE), texts={"infer_badges": False})

    assert ["beta", "added in 1.32"] == shown(project, "PodSpec", "resources")[0]


@pytest.mark.parametrize(
    ("correction", "badges", "constraints"),
    [
        ("{stage: stable}", [], []),
        ("{feature_gate: ''}", ["alpha"], []),
        ("{feature_gate: Ours}", ["alpha"], ["Feature gate: Ours (alpha)"]),
        (
            "{stage: beta}",
            ["beta", "off by default"],
            ["Feature gate: GenericWorkload (off by default in Kubernetes 1.36)"],
        ),
    ],
)
@pytest.mark.slow
def test_overlay_overrides_the_tables(tmp_path, correction, badges, constraints):
    overlay = f"badges:\n  PodSpec.schedulingGroup: {correction}\n"
    write_files(tmp_path, {"apiglot.yml": "{}"})
    Project.load(tmp_path).import_sources(str(save(tmp_path, kubernetes(36))))
    write_files(tmp_path, {"model/overlay/core/pod-v1.yaml": overlay})
    project = Project.load(tmp_path)

    assert ([*badges, "added in 1.36"], constraints) == shown(project, "PodSpec", "schedulingGroup")
    assert ("off by default" in badges) == bool(shown(project, "PodSchedulingGroup", "podGroupName")[0])


def test_newer_release_keeps_the_last_known_facts_with_their_date(tmp_path):
    texts = STALE | {"Lifecycle.stopSignal": ALPHA.format("ContainerStopSignals")}
    project = opened(tmp_path, kubernetes(38, texts, version="v1.99.0"))
    off = "off by default as of Kubernetes 1.38"

    assert (
        ["alpha as of Kubernetes 1.38", off, "added in 1.37"],
        ["Feature gate: EvictionRequestAPI"],
    ) == shown(project, "PodSpec", "evictionResponders")
    assert (
        ["beta as of Kubernetes 1.38", "added in 1.33"],
        [ON_FROM(38), "Feature gate: ContainerStopSignals (on by default in Kubernetes 1.38)", OUTDATED],
    ) == shown(project, "Lifecycle", "stopSignal")
    assert [off] == shown(project, "PodSchedulingGroup", "podGroupName")[0]
    assert "Stable since Kubernetes 1.35" in shown(project, "PodSecurityContext", "supplementalGroupsPolicy")[1]
    assert 1 == sum("shown as of 1.38" in notice for notice in project.notices)


def test_later_stage_in_the_description_of_a_newer_release_wins(tmp_path):
    texts = {"PodSpec.evictionResponders": "This is a beta field."}
    project = opened(tmp_path, kubernetes(38, texts, version="v1.99.0"))

    badges, constraints = shown(project, "PodSpec", "evictionResponders")

    assert ["beta according to the description", "off by default as of Kubernetes 1.38", "added in 1.37"] == badges
    assert OUTDATED not in constraints


def test_unknown_release_states_only_settled_facts(tmp_path):
    texts = STALE | {"Lifecycle.stopSignal": ALPHA.format("ContainerStopSignals")}
    document = kubernetes(37, texts, version="unversioned")
    fields_of(document, f"{CORE}PodSpec")["teleport"] = {"type": "string"}
    project = opened(tmp_path, document)

    assert (["added in 1.37"], []) == shown(project, "PodSpec", "evictionResponders")
    assert (
        ["alpha according to the description", "added in 1.33"],
        [ON_FROM(38), "Feature gate: ContainerStopSignals (according to the description)"],
    ) == shown(project, "Lifecycle", "stopSignal")
    assert "Stable since Kubernetes 1.35" in shown(project, "PodSecurityContext", "supplementalGroupsPolicy")[1]
    assert 1 == sum(notice.startswith("warning") for notice in project.notices)


def test_unknown_release_may_be_older_than_a_graduation(tmp_path):
    document = kubernetes(32, STALE)
    del fields_of(document, f"{CORE}PodSpec")["hostname"]
    badges, constraints = shown(opened(tmp_path, document), "PodSecurityContext", "supplementalGroupsPolicy")

    assert "alpha according to the description" in badges
    assert "In Kubernetes: added in 1.31, available by default from 1.33, stable from 1.35" in constraints


@pytest.mark.parametrize("release", [33, 36])
def test_embedded_type_gets_dated_history(tmp_path, release):
    project = opened(tmp_path, widget(pod=inlined("PodSpec", release, STALE)), release="1.30")

    assert (
        [],
        ["In Kubernetes: added in 1.31, available by default from 1.33, stable from 1.35", OUTDATED],
    ) == shown(project, "Widget.spec.pod.securityContext", "supplementalGroupsPolicy")
    assert (
        [],
        ["In Kubernetes: added in 1.33, available by default from 1.38", "Feature gate: ContainerStopSignals"],
    ) == shown(project, "Widget.spec.pod.containers.lifecycle", "stopSignal")
    assert not [notice for notice in project.notices if "Kubernetes" in notice]


def test_embedded_field_that_is_still_off_says_as_of_which_release(tmp_path):
    project = opened(tmp_path, widget(pod=inlined("PodSpec", 37)))

    assert (
        ["off by default as of Kubernetes 1.38"],
        ["In Kubernetes: added in 1.37, off by default as of 1.38", "Feature gate: EvictionRequestAPI"],
    ) == shown(project, "Widget.spec.pod", "evictionResponders")


def test_embedded_type_of_a_later_release_is_recognized(tmp_path):
    pod = inlined("PodSpec", 37)
    pod["properties"]["teleport"] = {"type": "string", "description": ALPHA.format("Teleport")}
    project = opened(tmp_path, widget(pod=pod))

    assert ["In Kubernetes: added in 1.23"] == shown(project, "Widget.spec.pod", "os")[1]
    assert ["alpha according to the description"] == shown(project, "Widget.spec.pod", "teleport")[0]


def test_small_type_with_the_same_field_names_is_not_kubernetes(tmp_path):
    names = ("apiGroup", "kind", "name", "namespace")
    reference = {name: {"type": "string", "description": f"The {name} of the lamp."} for name in names}
    project = opened(tmp_path, widget(lamp={"type": "object", "properties": reference}))

    assert ([], []) == shown(project, "Widget.spec.lamp", "namespace")


def test_single_copied_field_is_recognized_by_its_gate(tmp_path):
    properties = {
        "hostUsers": {"type": "boolean", "description": ALPHA.format("UserNamespacesSupport")},
        "isolated": {"type": "boolean", "description": ALPHA.format("UserNamespacesSupport")},
        "glow": {"type": "boolean", "description": ALPHA.format("Glow")},
    }
    project = opened(tmp_path, widget(**properties))

    assert shown(project, "Widget.spec", "hostUsers")[1][0].startswith("In Kubernetes: added in 1.25")
    assert ["alpha according to the description"] == shown(project, "Widget.spec", "isolated")[0]
    assert (["alpha"], ["Feature gate: Glow (alpha)"]) == shown(project, "Widget.spec", "glow")


@pytest.mark.slow
def test_imitations_in_real_crds_get_no_history(data):
    project = Project.from_sources(data / "crds/istio_all-crds_multidoc.yaml")

    # The gated parameters of the operations are Kubernetes' own, and have a history.
    with_history = [page.src_uri for page in project.outline.pages if "In Kubernetes" in repr(page)]
    assert with_history == ["reference/query-parameters.md"]


@pytest.mark.slow
def test_small_types_in_real_crds_are_recognized_by_their_text(data):
    project = Project.from_sources(data / "cnpg/crds")

    assert "In Kubernetes: added in 1.30" in shown(project, "Cluster.spec.securityContext", "appArmorProfile")[1]


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
@pytest.mark.slow
def test_explain_gives_the_same_facts(tmp_path, locale):
    write_files(tmp_path, {"apiglot.yml": "locales: [en, uk, ko]"})
    Project.load(tmp_path).import_sources(str(save(tmp_path, kubernetes(36))))
    result = run_apiglot("--project", tmp_path, "explain", "pod.spec.schedulingGroup.podGroupName", "--locale", locale)

    assert {"en": "off by default", "uk": "стандартно вимкнено", "ko": "기본 비활성화"}[locale] in result.stdout
    assert "GenericWorkload" in result.stdout
