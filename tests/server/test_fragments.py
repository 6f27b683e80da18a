"""The YAML of a selected field applies, or says that it may be incomplete.

Run with `-s` to see every outcome. APIGLOT_FRAGMENTS=all tries every field instead of a sample.
"""

import json
import os
import random
import re
import sys
from collections import Counter
from functools import reduce
from operator import getitem
from typing import NamedTuple

import pytest
from apiglot import Project
from apiglot.bundled import bundled_path
from apiglot.kubernetes.examples.manifest_yaml import parse_manifest
from apiglot.kubernetes.examples.requirements import has_known_requirements

from tests.fragments.yaml_fragments import Trees
from tests.kubernetes.cases import read_documents

SEED = 44
SAMPLE_SIZE = 300
FAULTS = {"missing field", "invalid enum value"}
VALUES = {
    "integer": "1",
    "number": "1",
    "IntOrString": "1",
    "boolean": "true",
    "Quantity": '"1"',
    "Time": '"2026-01-31T12:00:00Z"',
    "FieldsV1": "{}",
}
MISSING = re.compile(
    r'Invalid value: (""|null)|\b(?:required|exactly one|at least one|one of)\b'
    r"|must (?:specify|set|be (?:set|specified))",
    re.IGNORECASE,
)
"""Go code and CEL rules often report a missing field as an invalid value."""


class Result(NamedTuple):
    kind: str
    path: str
    is_labelled: bool
    outcome: str
    message: str


def fill_in(text):
    return parse_manifest(re.sub(r"<([\w |]+)>", lambda found: VALUES.get(found[1], "example"), text))


def merge(example, fragment):
    """Merge as a reader would. A list item joins the example's first one if they share a name or another value."""
    if isinstance(example, dict) and isinstance(fragment, dict):
        return example | {key: merge(example.get(key), value) for key, value in fragment.items()}
    if isinstance(example, list) and example and isinstance(example[0], dict):
        first, (item,) = example[0], fragment
        shared = [first[key] == value for key, value in item.items() if key in first and isinstance(value, str | int)]
        return [merge(first, item), *example[1:]] if shared and all(shared) else [*example, item]
    return fragment


def classify(response):
    if response.ok:
        return "accepted"
    causes = [
        each for each in response.body.get("details", {}).get("causes", ()) if "not checked" not in each["message"]
    ]
    if any(each.get("reason") == "FieldValueNotSupported" for each in causes):
        return "invalid enum value"
    if any(
        each.get("reason") in {"FieldValueRequired", "FieldValueNotFound"} or MISSING.search(each["message"])
        for each in causes
    ):
        return "missing field"
    return "field unknown to this server" if "unknown field" in response.message else "other refusal"


def apply(cluster, page, fragment):
    header = {"apiVersion": page.gvk.api_version, "kind": page.gvk.kind, "metadata": {"name": "example"}}
    example = parse_manifest(page.example.manifest) if page.example and page.example.manifest else header
    for path in fragment.conflicts:
        *above, name = path.split(".")
        del reduce(getitem, above, example)[name]
    manifest = merge(example, fill_in(fragment.text))
    return cluster.create(manifest, dry_run=True)


def list_fields(trees, kinds):
    # The server drops the status of a new object, so it would accept anything there.
    paths = trees.list_paths(kinds)
    return {kind: [path for path in found if not path.startswith("status")] for kind, found in paths.items()}


def choose_fields(pools):
    """Draw a kind and then one of its fields, so that large kinds do not crowd out the others."""
    if os.environ.get("APIGLOT_FRAGMENTS") == "all":
        return pools
    generator, chosen = random.Random(SEED), {}
    for _ in range(SAMPLE_SIZE):
        kind = generator.choice([kind for kind, pool in pools.items() if pool])
        chosen.setdefault(kind, []).append(pools[kind].pop(generator.randrange(len(pools[kind]))))
    return chosen


def report(results):
    counts = Counter(f"{'labelled' if each.is_labelled else 'unlabelled'}, {each.outcome}" for each in results)
    lines = (*map(json.dumps, results), *(f"{count:5} {outcome}" for outcome, count in sorted(counts.items())))
    sys.stdout.writelines(f"{line}\n" for line in lines)


def try_fragments(cluster, trees, paths):
    found = []
    for kind, fragments in trees.build_fragments(paths).items():
        for path, fragment in zip(paths[kind], fragments, strict=True):
            response = apply(cluster, trees.pages[kind], fragment)
            found.append(Result(kind, path, not fragment.is_complete, classify(response), response.message))
    report(found)
    return found


@pytest.fixture(scope="module")
def built_in():
    """The storage and flow control kinds of Apiglot's own model."""
    return Trees(Project.load(bundled_path()))


@pytest.fixture(scope="module")
def trees(cluster, data):
    # Two files have one kind in two stages, of which a project can hold one.
    files = [path for path in sorted(data.glob("crds/*.yaml")) if "experimental" not in path.stem]
    cluster.install_crds(*(crd for path in files for crd in read_documents(path)))
    cluster.create_namespace("example")
    return Trees(Project.from_sources(data / "openapi/kubernetes-1.36-swagger.json", *files))


@pytest.fixture(scope="module")
def results(cluster, trees):
    preferred = {name: page.sections[0].definition for name, page in trees.pages.items() if not page.canonical}
    kinds = sorted(name for name, definition in preferred.items() if has_known_requirements(definition))
    return try_fragments(cluster, trees, choose_fields(list_fields(trees, kinds)))


def test_a_fragment_that_lacks_a_field_or_a_valid_value_is_labelled(results):
    assert len(results) >= SAMPLE_SIZE
    assert [] == [each for each in results if each.outcome in FAULTS and not each.is_labelled]


def test_at_most_a_fifth_of_the_fragments_are_labelled(results):
    assert sum(each.is_labelled for each in results) <= len(results) / 5


@pytest.mark.parametrize("model", ["built_in", "trees"], ids=["built-in", "imported"])
def test_a_storage_or_flow_control_fragment_is_labelled_only_if_the_server_needs_more(
    request, cluster, built_in, model
):
    trees = request.getfixturevalue(model)

    found = try_fragments(cluster, trees, list_fields(trees, built_in.pages))

    assert len({each.kind for each in found}) == 8
    assert [] == [each for each in found if each.outcome in FAULTS and not each.is_labelled]
    assert [] == [each for each in found if each.outcome == "accepted" and each.is_labelled]
