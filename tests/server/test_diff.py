"""A differential test: `diff` and a real API server judge the same random changes to CRD schemas.

APIGLOT_DIFF_CHANGES sets the number of changes per test, and APIGLOT_DIFF_SEED the seed. `-s` prints the counts.
"""

import copy
import os
import secrets
from collections import Counter, defaultdict
from random import Random

import pytest
import yaml
from apiglot.changes.diff import find_changes
from apiglot.changes.reports.counterexample import format_counterexample

from tests.changes import crd_mutations as mutations
from tests.changes.name_restrictions import RESTRICTIONS, build_derived_name_pair, build_singleton_pairs
from tests.changes.verdict_cases import ADDRESS_RULES, FORMAT_CHANGES, PAIRS, compare_pair, schema, string_with_rule
from tests.kubernetes.cases import obj, rule, string
from tests.kubernetes.examples.unusual_kinds import build_crds, generate
from tests.server.cluster import CRDS, wait_until
from tests.sources.build import api, crd_data, document

COUNT = int(os.environ.get("APIGLOT_DIFF_CHANGES", "15"))
SEED = int(os.environ.get("APIGLOT_DIFF_SEED", "1"))
REAL = (
    "cert-manager_certificates",
    "crossplane_compositions",
    "gateway-api_grpcroutes_standard",
    "kueue_clusterqueues",
)
SYNTHETIC = """
    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z][-a-z0-9]*$'},
    note: {type: string, nullable: true},
    mode: {type: string, enum: [A, B, C], default: A}, at: {type: string, format: date-time}, count: INT,
    port: {type: integer, format: int32, minimum: 1, maximum: 65535}, ratio: {type: number, minimum: 0, maximum: 2},
    even: {type: integer, multipleOf: 2, k-validations: [{rule: self <= 100}]}, size: {k-int-or-string: true},
    tags: {type: array, maxItems: 8, items: {type: string, nullable: true}},
    labels: {type: object, maxProperties: 4, additionalProperties: STR},
    rows: {type: array, minItems: 1, maxItems: 4,
        items: {type: object, required: [id], properties: {id: STR, rank: INT}}},
    open: {type: object, k-preserve-unknown-fields: true, properties: {known: STR, other: INT}},
    source: {type: object, properties: {git: STR, oci: STR, ref: STR}, oneOf: [required: [git], required: [oci]]}
"""


class Installation:
    """A CRD in an API group of its own, so that its old and new forms can be served side by side."""

    def __init__(self, cluster, crd):
        self.cluster, self.group = cluster, f"d{secrets.token_hex(5)}.example.com"
        self.plural = crd["spec"]["names"]["plural"]
        self.name = f"{self.plural}.{self.group}"
        spec = crd["spec"] | {"group": self.group, "scope": "Cluster"}
        self.accepted = cluster.request("POST", CRDS, crd | {"metadata": {"name": self.name}, "spec": spec}).ok
        self.served = next(each["name"] for each in spec["versions"] if each["served"]), spec["names"]["kind"]

    def send(self, manifest, previous=None, subresource=""):
        """Create an object or update `previous`, return the response, and leave nothing behind."""
        wait_until(lambda: self.cluster.serves(f"{self.group}/{self.served[0]}", self.served[1]), self.name)
        header = {"apiVersion": f"{self.group}/{manifest['apiVersion'].partition('/')[2]}"}
        url = f"/apis/{header['apiVersion']}/{self.plural}"
        if not previous and not subresource:
            return self.cluster.request("POST", f"{url}?dryRun=All", manifest | header)
        response = self.cluster.request("POST", url, (previous or manifest) | header)
        url += f"/{manifest['metadata']['name']}"
        for each in filter(None, (previous, manifest)):
            assert response.ok, response.message
            body = each | header | {"metadata": response.body["metadata"]}
            response = self.cluster.request("PUT", f"{url}/{subresource}".rstrip("/"), body)
        self.cluster.request("DELETE", url)
        return response


@pytest.fixture
def install(cluster):
    installed = []

    def install_crd(crd):
        installed.append(Installation(cluster, crd))
        return installed[-1]

    yield install_crd
    for each in installed:
        cluster.request("DELETE", f"{CRDS}/{each.name}")


def lookup(value, path):
    try:
        for step in path:
            value = value[step]
    except LookupError:
        return mutations.ABSENT
    return value


def behaves_as_claimed(example, old, new):
    printed = list(yaml.safe_load_all("\n".join(format_counterexample(example))))
    assert printed in ([], [each.value for each in (example.previous, example.manifest) if each])
    arguments = example.manifest.value, example.previous and example.previous.value, example.subresource
    before, after = old.send(*arguments), new.send(*arguments)
    if not before.ok or example.outcome in ("refused", "unserved"):
        return before.ok and after.status == (422 if example.outcome == "refused" else 404)
    was, now = lookup(before.body, example.path), lookup(after.body, example.path)
    return after.ok and was != now and (example.outcome == "changed" or now is mutations.ABSENT)


def is_kept(before, after):
    """Return whether everything that was stored, except nulls, still is."""
    if isinstance(before, dict) and isinstance(after, dict):
        return all(is_kept(value, after.get(key)) for key, value in before.items())
    if isinstance(before, list) and isinstance(after, list):
        return len(before) == len(after) and all(map(is_kept, before, after, strict=True))
    return before is None or before == after


def probe(root, path, old, new):
    """Yield, for each probe that the old schema accepts, whether the new one refuses or drops it."""
    header = {"apiVersion": "example.org/v1", "kind": "Widget", "metadata": {"name": "probe"}}
    for value in mutations.list_probes(dict(mutations.walk(root))[path]):
        manifest = mutations.embed(root, path, value) | header
        if (before := old.send(manifest)).ok and not before.warnings:
            after = new.send(manifest)
            yield not after.ok or (value is not None and not is_kept(before.body.get(path[0]), after.body.get(path[0])))


def draw_mutations(roots):
    """Yield distinct mutations, taking turns between their kinds so that rare ones are covered."""
    random, by_name = Random(SEED), defaultdict(list)
    for index, root in enumerate(roots):
        for path, node in mutations.walk(root):
            if path[:1] in (("spec",), ("status",)):
                for name, update in mutations.list_mutations(node, random).items():
                    by_name[name].append((index, path, update))
    while names := sorted(name for name in by_name if by_name[name]):
        for name in random.sample(names, len(names)):
            index, path, update = by_name[name].pop(random.randrange(len(by_name[name])))
            mutated = copy.deepcopy(roots[index])
            node = dict(mutations.walk(mutated))[path]
            node.update(update)
            for key in (key for key, value in update.items() if value is None):
                del node[key]
            yield name, index, path, crd_data(mutated)


def compare_with_server(roots, install):
    bases = [(install(crd_data(root)), api(document(crd_data(root)))) for root in roots]
    assert all(old.accepted for old, _ in bases)
    cases = []
    for name, index, path, crd in draw_mutations(roots):
        if (new := install(crd)).accepted:
            cases.append((name, index, path, new, list(find_changes(bases[index][1], api(document(crd))))))
        if len(cases) == COUNT:
            break
    counts, faults = Counter(changes=len(cases)), []
    for name, index, path, new, changes in cases:
        old, is_error = bases[index][0], any(each.level == "error" for each in changes)
        examples = [each.counterexample for each in changes if each.counterexample]
        broken = [True] if examples else list(probe(roots[index], path, old, new))
        faults += [("wrong example", name, each) for each in examples if not behaves_as_claimed(each, old, new)]
        if (any(broken) and not is_error) or (is_error and name.startswith("safe:")):
            faults.append(("false error" if is_error else "missed break", name, index, path))
        if is_error and not examples:
            print("no counterexample:", name, index, path, "confirmed" if any(broken) else "unconfirmed")  # noqa: T201
        counts.update(errors=+is_error, proven=+bool(examples), safe=+name.startswith("safe:"), unprobed=+(not broken))
    print(dict(counts))  # noqa: T201
    assert not faults, "\n".join(map(str, faults))
    assert counts["changes"] == COUNT
    assert counts["proven"] >= 0.8 * counts["errors"] > 0


def test_changes_to_a_schema_with_every_keyword(install):
    spec = {"type": "object", "properties": schema(SYNTHETIC)}
    compare_with_server([{"type": "object", "properties": {"spec": spec}}], install)


@pytest.mark.repeats("test_changes_to_a_schema_with_every_keyword")
def test_changes_to_real_schemas(install, data):
    crds = (yaml.load((data / f"crds/{name}.yaml").read_bytes(), yaml.CSafeLoader) for name in REAL)
    roots = [crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"] for crd in crds]
    for root in roots:
        for _, node in mutations.walk(root):
            node.pop("description", None)
    compare_with_server(roots, install)


def test_counterexamples_for_versions_and_subresources(install):
    cases = []
    for name, kind in (("thirty-kinds", "Statussub"), ("crd-unserved", "Lamp"), ("crd-new-version-no-webhook", "Lamp")):
        crds = (crd for side in "ab" for crd in yaml.safe_load_all((PAIRS / f"{name}.{side}.yaml").read_bytes()))
        changes = [each for each in compare_pair(name) if each.counterexample and each.gvk.kind == kind]
        cases.append((changes[0], *(install(crd) for crd in crds if crd["spec"]["names"]["kind"] == kind)))
    crds = [
        crd_data(
            schema("type: object, properties: {status: {type: object, properties: {a: " + each + "}}}"),
            subresources={"status": {}},
        )
        for each in ("STR", "INT")
    ]
    cases.append((next(find_changes(*(api(document(crd)) for crd in crds))), *map(install, crds)))

    assert [] == [change.rule for change, old, new in cases if not behaves_as_claimed(change.counterexample, old, new)]


def test_counterexamples_for_urls_and_addresses(install):
    pairs = [line.split(" | ") for line in ADDRESS_RULES.strip().splitlines()]
    old, new = (
        crd_data({"type": "object", "properties": {f"f{n}": string_with_rule(each) for n, each in enumerate(rules)}})
        for rules in zip(*pairs, strict=True)
    )

    examples = [each.counterexample for each in find_changes(api(document(old)), api(document(new)))]

    servers, proven = (install(old), install(new)), list(filter(None, examples))
    assert len(pairs) == len(proven)
    assert [] == [each for each in proven if not behaves_as_claimed(each, *servers)]


def test_counterexamples_for_the_formats_of_the_cel_library(install):
    old, new = (
        crd_data(obj(**{f"f{n}": rule(string(maxLength=100), each) for n, each in enumerate(rules)}))
        for rules in zip(*FORMAT_CHANGES, strict=True)
    )

    changes = find_changes(api(document(old)), api(document(new)))

    servers, proven = (install(old), install(new)), [each.counterexample for each in changes if each.counterexample]
    assert len(FORMAT_CHANGES) == len(proven)
    assert [] == [each for each in proven if not behaves_as_claimed(each, *servers)]


@pytest.mark.parametrize("index", range(len(RESTRICTIONS) + 1))
@pytest.mark.ci_cases(index=[0, len(RESTRICTIONS) - 1])
def test_counterexamples_for_kinds_that_restrict_their_name(install, index):
    pairs = build_singleton_pairs(RESTRICTIONS[index]) if index < len(RESTRICTIONS) else [build_derived_name_pair()]
    old = install(pairs[0][0])
    servers = [install(new) for _, new in pairs]

    for crds, new in zip(pairs, servers, strict=True):
        (change,) = find_changes(*(api(document(crd)) for crd in crds))

        assert behaves_as_claimed(change.counterexample, old, new), change


def test_the_examples_of_unusual_kinds_are_accepted(install):
    cases = [(install(crd), generate(crd)) for crd in build_crds().values()]

    assert [] == [manifest for server, manifest in cases if not server.send(manifest).ok]
