"""Try each default and immutable badge on a real API server. `pytest -rP` prints the counts and the untried badges."""

import json
import re
from collections import defaultdict
from itertools import islice
from pathlib import Path

import pytest
import yaml
from apiglot.bundled import bundled_path
from apiglot.kubernetes.badges.context import load_known_badges
from apiglot.kubernetes.badges.record import BadgeFact
from apiglot.model.types import Json, iter_references
from apiglot.workspace.state import ProjectState

from tests.kubernetes.badge_builders import PathBadges
from tests.sources.real import imported

FIXTURE = yaml.safe_load(Path(__file__).with_name("badge_objects.yaml").read_text())
ABSENT = object()
UNTRIABLE = re.compile(
    # A manifest cannot set these.
    r"^status\.|\bephemeralContainers\.|spec\.resources\.claims|volumeClaimTemplate\.metadata\.owner"
    r"|inlineVolumeSpec\.(?!csi)"
    # The server, 1.34, does not have these.
    r"|schedulingGroup|preventPodSchedulingIfMissing"
)


def iter_fields(definitions, name, path=()):
    for field in definitions[name].fields if name in definitions else ():
        yield (*path, field.name), field
        for target in iter_references(field.type):
            yield from iter_fields(definitions, target, (*path, field.name))


def locate(value, path, keys=()):
    """Yield the keys and list indexes that lead to a field, wherever its parent exists."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from locate(item, path, (*keys, index))
    elif len(path) == 1:
        yield (*keys, *path)
    elif path[0] in value:
        yield from locate(value[path[0]], path[1:], (*keys, path[0]))


def read(value, keys):
    for key in keys:
        if isinstance(value, dict) and key not in value:
            return ABSENT
        value = value[key]
    return value


def write(value, keys, new):
    copy = value.copy()
    copy[keys[0]] = write(value[keys[0]], keys[1:], new) if keys[1:] else new
    if copy[keys[0]] is ABSENT:
        del copy[keys[0]]
    return copy


def iter_changes(value):
    """Yield values that differ from this one in one place."""
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, int | str):
        yield value + (1 if isinstance(value, int) else "0")
    elif isinstance(value, dict | list):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield from (write(value, (key,), each) for each in iter_changes(value[key]))
    yield ABSENT


class Trial:
    """One stored object on which badges are tried; every later request is a dry run."""

    def __init__(self, cluster, manifest):
        self.cluster, self.manifest = cluster, manifest
        self.is_mandatory = manifest["metadata"]["name"] == "exempt"
        response = cluster.get(manifest) if self.is_mandatory else cluster.create(manifest)
        assert response.ok, response.message
        self.stored = response.body
        self.responses = {}

    def create(self, manifest):
        if self.is_mandatory:
            return self.cluster.replace(manifest, dry_run=True)
        key = json.dumps(manifest)
        if key not in self.responses:
            self.responses[key] = self.cluster.create(write(manifest, ("metadata", "name"), "trial"), dry_run=True)
        return self.responses[key]

    def run(self, badge, path, field):
        """Return the outcome, or None if this object cannot tell."""
        if keys := next(locate(self.manifest, path), None):
            return (
                self.try_default(keys, badge.value.value) if badge.name == "default" else self.try_update(keys, field)
            )
        return None

    def try_default(self, keys, value):
        omitted = self.create(write(self.manifest, keys, ABSENT))
        if omitted.ok and repr(read(omitted.body, keys)) == repr(value):
            return "default: filled in by the server"
        pasted = self.create(write(self.manifest, keys, value))
        if "unknown field" in pasted.message:
            return None
        if not (omitted.ok and pasted.ok):
            return f"false: {omitted.message or pasted.message}"
        filled = read(omitted.body, keys)
        if filled == read(pasted.body, keys):
            return "default: same object as without the field"
        return "default: accepted, but not applied by the API server" if filled is ABSENT else f"false: {filled!r}"

    def try_update(self, keys, field):
        old = read(self.stored, keys)
        samples = {"boolean": [True, False], "string": ["default"], "[]string": [["a"], ["ReadOnlyMany"]]}
        values = [each.value for each in field.enum] or samples.get(str(field.type), [])
        outcome = None
        for new in (*values, *islice(iter_changes(old), 3), ABSENT):
            if new == old:
                continue
            step = {"op": "remove"} if new is ABSENT else {"op": "add", "value": new}
            step["path"] = "".join(f"/{key}" for key in keys)
            updated = self.cluster.patch(self.manifest, [step], "json", dry_run=True)
            if updated.ok and read(updated.body, keys) != old:
                return f"false: changed to {new!r}"
            # A refusal proves nothing unless a new object may have the value.
            if not (outcome or updated.ok) and self.create(write(self.manifest, keys, new)).ok:
                outcome = "immutable: update refused"
        return outcome


@pytest.fixture
def start_trials(cluster, namespace):
    started = []

    def start(resource):
        head = {"apiVersion": resource.gvk.api_version, "kind": resource.kind}
        scope = {"namespace": namespace} if resource.scope == "Namespaced" else {}
        for body in FIXTURE["objects"].get(" ".join(head.values()), ()):
            metadata = FIXTURE["metadata"] | scope | {"name": f"{namespace}-{len(started)}"}
            started.append(Trial(cluster, head | {"metadata": metadata} | body))
            yield started[-1]

    yield start
    for trial in started:
        if not trial.is_mandatory:
            cluster.delete(trial.manifest)


def try_badges(api, start_trials):
    path_badges = PathBadges(api)
    definitions = {each.name: each for each in api.definitions()}
    outcomes = defaultdict(list)
    for resource in api.resources:
        trials = list(start_trials(resource))
        for path, field in iter_fields(definitions, resource.definitions[0].name) if trials else ():
            dotted = ".".join(path)
            for badge in path_badges.find(resource, path):
                if badge.name in {"default", "immutable"}:
                    outcome = next(filter(None, (trial.run(badge, path, field) for trial in trials)), None)
                    excused = UNTRIABLE.search(dotted) or (field.name, resource.scope) == ("namespace", "Cluster")
                    outcomes[outcome or ("unverified" if excused else "missed")].append(f"{resource.kind}.{dotted}")
    counts = (f"{len(paths)} {name}" for name, paths in sorted(outcomes.items()))
    print(*counts, *outcomes["unverified"], sep="\n")  # noqa: T201 - the report
    assert {name: paths for name, paths in outcomes.items() if name.startswith(("false", "missed"))} == {}
    return {path for name, paths in outcomes.items() if name != "unverified" for path in paths}


def test_no_badge_of_the_sample_project_is_false(start_trials):
    tried = try_badges(ProjectState(bundled_path()).api, start_trials)

    assert {"StorageClass.provisioner", "FlowSchema.spec.matchingPrecedence"} <= tried


@pytest.mark.usefixtures("data")
@pytest.mark.parametrize("scope", ["main kinds", "all"])
@pytest.mark.ci_cases(scope=["main kinds"])
def test_no_badge_of_kubernetes_is_false(start_trials, scope):
    def start_chosen_trials(resource):
        is_chosen = scope == "all" or resource.kind in {"Deployment", "Pod", "Service"}
        return start_trials(resource) if is_chosen else ()

    tried = try_badges(imported("openapi/kubernetes-1.36-swagger.json").api, start_chosen_trials)

    assert {"Deployment.spec.selector", "Pod.spec.containers.env", "Service.spec.type"} <= tried
    assert load_known_badges().kinds.keys() <= FIXTURE["objects"].keys()


def test_a_false_badge_is_detected(start_trials):
    resource = next(each for each in ProjectState(bundled_path()).api.resources if each.kind == "StorageClass")
    fields = {field.name: field for field in resource.definitions[0].fields}
    (trial,) = start_trials(resource)

    for name, badge in [
        ("reclaimPolicy", BadgeFact(name="default", origin="overlay", value=Json("Retain"))),
        ("allowVolumeExpansion", BadgeFact(name="immutable", origin="overlay")),
    ]:
        assert trial.run(badge, (name,), fields[name]).startswith("false")
