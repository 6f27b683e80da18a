import pytest
from apiglot.kubernetes.badges.deciding import BadgeResolver
from apiglot.model.overlays.overlay import apply_overlays, load_overlays

from tests.kubernetes.badge_builders import badges_at, label
from tests.sources.build import crd, crd_data, document, result
from tests.sources.real import imported


def text(description, **schema):
    return {"type": "string", "description": description, **schema}


def obj(**properties):
    return {"type": "object", "properties": properties}


FROZEN = {"x-kubernetes-validations": [{"rule": "self==oldSelf"}]}
CONTAINERS = {"type": "array", "items": obj(image=text("The image."), workingDir=text("Cannot be updated."))}
POD_SPEC = obj(
    containers=CONTAINERS,
    restartPolicy=text('Defaults to "Always".'),
    hostname=text("Deprecated.", default="a", **FROZEN),
)
SPEC = {
    "zone": text(
        'This field is immutable. Defaults to "a". This is an alpha field and requires the Zones feature gate.'
    ),
    "template": obj(metadata=obj(uid=text("Read-only.")), spec=POD_SPEC),
    "worker": POD_SPEC,
    "sidecars": CONTAINERS,
    "env": text("Variables for the container. Cannot be updated."),
    "bulbTemplate": obj(spec=obj(socket=text('Immutable. Defaults to "e27".'))),
    "base": obj(size=text("The size.")) | FROZEN,
}


@pytest.fixture(scope="module")
def widgets():
    return result(crd(SPEC)).api


@pytest.mark.parametrize(
    ("path", "badges"),
    [
        ("zone", ['default "a"', "immutable", "alpha", 'feature-gate "Zones"']),
        ("template.metadata.uid", []),
        ("template.spec.restartPolicy", []),
        ("template.spec.containers.workingDir", []),
        ("template.spec.hostname", ['default "a"', "immutable", "deprecated"]),
        ("worker.restartPolicy", []),
        ("sidecars.workingDir", []),
        ("env", []),
        ("bulbTemplate.spec.socket", ['default "e27"']),
        ("base", ["immutable"]),
    ],
)
def test_prose_about_an_embedded_object_gives_a_custom_resource_no_badge(widgets, path, badges):
    assert label(badges_at(widgets, f"Widget.spec.{path}")) == badges


def test_without_inference_only_the_schema_counts(widgets):
    assert badges_at(widgets, "Widget.spec.zone", infer=False) == ()
    assert label(badges_at(widgets, "Widget.spec.worker.hostname", infer=False)) == ['default "a"', "immutable"]


@pytest.mark.parametrize(
    ("correction", "badges"),
    [
        ('{default: null, immutable: false, stage: stable, feature_gate: ""}', []),
        (
            "{default: b, immutable: true, read_only: true, deprecated: true, stage: beta, feature_gate: Other}",
            ['default "b"', "immutable", "read-only", "deprecated", "beta", 'feature-gate "Other"'],
        ),
    ],
)
def test_an_overlay_corrects_every_badge(widgets, correction, badges):
    overlays = load_overlays({"overlay/example/widget-v1.yaml": f"badges: {{Widget.spec.zone: {correction}}}"})

    found = badges_at(apply_overlays(widgets, overlays), "Widget.spec.zone")

    assert label(found) == badges
    assert all(badge.origin == "overlay" for badge in found)


@pytest.mark.parametrize(
    ("description", "version", "badges"),
    [
        ("A widget.", {}, []),
        ("A widget.\n\nDeprecated: use Gadget.", {}, ["deprecated"]),
        ("A widget. This API is in alpha.", {}, ["alpha"]),
        ("A widget.", {"name": "v1beta2", "deprecated": True}, ["deprecated", "beta"]),
    ],
)
def test_a_kind_has_the_status_of_its_description_and_version(description, version, badges):
    api = result(document(crd_data({"type": "object", "description": description}, **version))).api

    assert label(badges_at(api, "Widget")) == badges


@pytest.mark.usefixtures("data")
class TestKubernetes:
    @pytest.fixture
    def api(self):
        return imported("openapi/kubernetes-1.36-swagger.json").api

    @pytest.mark.parametrize(
        ("path", "badges"),
        [
            ("Pod.spec.containers.env", ["immutable"]),
            ("Pod.spec.containers", []),
            ("Pod.spec.volumes", []),
            ("Job.spec.template.spec.volumes", ["immutable"]),
            ("Deployment.spec.selector", ["immutable"]),
            ("Deployment.spec.template.spec.containers.env", []),
            ("Deployment.spec.template.spec.dnsPolicy", ['default "ClusterFirst"']),
            ("Deployment.metadata.uid", ["read-only"]),
            ("Deployment.spec.template.metadata.uid", []),
            ("Job.spec.template.spec.restartPolicy", ["immutable"]),
            ("Job.spec.podFailurePolicy.rules.onPodConditions.status", ['default "True"']),
            ("CronJob.spec.jobTemplate.spec.template.spec.restartPolicy", []),
            ("CronJob.spec.jobTemplate.spec.selector", []),
            ("Node.status.allocatable", []),
            ("Endpoints", ["deprecated"]),
            ("ResourceClaim", []),
        ],
    )
    def test_badges_are_true_at_their_path(self, api, path, badges):
        assert label(badges_at(api, path)) == badges

    def test_a_jobs_scheduling_is_immutable_only_where_nothing_below_can_change(self):
        api = imported("kubernetes/upstream/kubernetes-1.37-swagger.json").api

        assert "immutable" not in label(badges_at(api, "Job.spec.scheduling"))
        assert "immutable" not in label(badges_at(api, "Job.spec.scheduling.schedulingPolicy"))
        assert "immutable" in label(badges_at(api, "Job.spec.scheduling.disruptionMode"))

    def test_a_shared_type_says_where_its_badges_are_true(self, api):
        resolver = BadgeResolver(api)
        fields = {
            f"{owner.short_name}.{each.name}": (each, owner) for owner in api.definitions() for each in owner.fields
        }

        assert label(resolver.for_field(*fields["Container.env"])) == ["immutable in Pod"]
        assert label(resolver.for_field(*fields["ObjectMeta.uid"])) == ["read-only outside templates"]
        assert label(resolver.for_field(*fields["Probe.periodSeconds"])) == ["default 10"]

    def test_a_path_can_lose_the_badges_of_its_field(self, api):
        resolver = BadgeResolver(api)
        deployment = next(each for each in api.resources if each.kind == "Deployment")
        assert resolver.path_overrides(deployment)["spec", "template", "spec", "containers", "env"] == ()

    def test_an_overlay_corrects_one_path(self, api):
        path = "Deployment.spec.template.spec.hostname"
        overlays = load_overlays({"overlay/apps/deployment-v1.yaml": f"badges: {{{path}: {{default: a}}}}"})
        corrected = apply_overlays(api, overlays)

        assert label(badges_at(corrected, path)) == ['default "a"']
        assert badges_at(corrected, "DaemonSet.spec.template.spec.hostname") == ()
