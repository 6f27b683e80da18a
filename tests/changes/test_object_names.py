"""A kind that restricts its name is judged like any other. A change that nothing was tried against says so."""

import copy
from random import Random

import pytest
import yaml
from apiglot.changes.diff import find_changes

from tests.changes.name_restrictions import (
    RESTRICTIONS,
    RULES,
    build_derived_name_pair,
    build_singleton_pairs,
    restrict_name,
)
from tests.changes.verdict_cases import CRD_CHANGES, PAIR_LEVELS, PAIRS, schema
from tests.kubernetes.cases import obj, rule, string
from tests.sources.build import api, crd_data, document

pytestmark = pytest.mark.cel


def restrict_crd(crd, restriction):
    crd = copy.deepcopy(crd)
    for version in crd["spec"]["versions"]:
        version["schema"]["openAPIV3Schema"] = restrict_name(version["schema"]["openAPIV3Schema"], restriction)
    return crd


def compare(old_crds, new_crds, **options):
    old, new = (api(*(document(crd) for crd in crds)) for crds in (old_crds, new_crds))
    return list(find_changes(old, new, **options))


def list_verdicts(changes):
    return [
        (
            each.fingerprint,
            each.level,
            each.effect,
            each.adjustment,
            each.counterexample and each.counterexample.outcome,
        )
        for each in changes
    ]


def iter_known_pairs():
    """Yield the old and new CRDs of test_verdicts.py."""
    for line in CRD_CHANGES.strip().splitlines():
        shared, *sides, _ = line.split(" | ")
        yield [[crd_data(obj(spec=obj(x=schema(shared, side))))] for side in sides]
    for name in (name for names in PAIR_LEVELS.values() for name in names.split() if name.startswith("crd-")):
        yield [list(yaml.safe_load_all((PAIRS / f"{name}.{side}.yaml").read_bytes())) for side in "ab"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
@pytest.mark.ci_cases(seed=[0])
def test_a_rule_on_the_name_changes_no_verdict(seed):
    random = Random(seed)
    for old, new in iter_known_pairs():
        restriction = random.choice(RESTRICTIONS)
        singletons = ([restrict_crd(crd, restriction) for crd in crds] for crds in (old, new))

        assert list_verdicts(compare(old, new)) == list_verdicts(compare(*singletons)), restriction


@pytest.mark.parametrize("restriction", RESTRICTIONS, ids=str)
def test_a_break_in_a_singleton_has_a_counterexample(restriction):
    for old, new in build_singleton_pairs(restriction):
        (change,) = compare([old], [new])

        assert ("error", "refused") == (change.level, change.counterexample and change.counterexample.outcome)


def test_a_name_that_depends_on_the_spec_is_computed():
    old, new = build_derived_name_pair()

    (change,) = compare([old], [new])

    manifest = change.counterexample.manifest.value
    assert f"dns.{manifest['spec']['zone']}" == manifest["metadata"]["name"]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("self.metadata.name in ['main', 'spare']", "self.metadata.name == 'main'"),
        ({"enum": ["main", "spare"]}, {"enum": ["main"]}),
        ({RULES: [{"rule": "self in ['main', 'spare']"}]}, {RULES: [{"rule": "self == 'main'"}]}),
    ],
    ids=str,
)
def test_a_name_that_is_no_longer_allowed_is_the_counterexample(old, new):
    changes = compare(*([crd_data(restrict_name(obj(), each))] for each in (old, new)))

    names = [each.counterexample.manifest.value["metadata"]["name"] for each in changes if each.level == "error"]
    assert ["spare"] == names


def test_a_change_without_a_valid_base_object_is_unchecked_until_there_is_an_example():
    def build(pattern):
        key = rule(string(), "self.split('-').size() == 5 && self.charAt(7) == 'q'")
        return crd_data(obj(spec=obj(key=key, sign=string(pattern=pattern)) | {"required": ["key"]}))

    sides = [build("^[a-z.]+$")], [build("^[a-z]+$")]
    example = {"apiVersion": "example.org/v1", "kind": "Widget", "spec": {"key": "a-b-c-dq-e"}}

    assert ["unchecked"] == [each.adjustment for each in compare(*sides)]
    assert ["proven"] == [each.adjustment for each in compare(*sides, examples=[example])]


def test_an_object_that_needs_a_selector_and_its_member_is_found():
    def build(pattern):
        fields = obj(source=string(enum=["None", "Secret"]), secretRef=obj(name=string()), sign=string(pattern=pattern))
        return crd_data(obj(spec=rule(fields, "self.source == 'Secret' && has(self.secretRef)")))

    assert ["proven"] == [each.adjustment for each in compare([build("^[a-z.]+$")], [build("^[a-z]+$")])]
