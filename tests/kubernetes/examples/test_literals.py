"""A rule that names a literal gives that literal to the example and to counterexamples."""

import pytest
import yaml
from apiglot.changes.diff import find_changes
from apiglot.kubernetes.examples.generating import generate_example

from tests.kubernetes.cases import INT, array, definitions_of, obj, rule, string, validate
from tests.sources.build import api, crd_data, document

pytestmark = pytest.mark.cel

GROUP = "gateway.networking.k8s.io"
NAME = string(minLength=1)


def with_rules(schema, rules):
    return schema | {"x-kubernetes-validations": [{"rule": text} for text in rules]}


def required(**properties):
    return obj(**properties) | {"required": list(properties)}


def load(root):
    return api(document(crd_data(root)))


def policy(place, rules, *, name=NAME, max_items=4, new_rules=()):
    """A kind whose `rules` are at one place: "target", "targets", "spec" or "root"."""

    def at(here, schema):
        return with_rules(schema, rules) if here == place else schema

    target = required(group=string(), kind=NAME, name=name)
    spec = required(target=at("target", target), targets=at("targets", array(target) | {"minItems": 1}))
    spec["properties"]["targets"]["maxItems"] = max_items
    spec["properties"] |= {"hours": INT, "days": INT}
    spec = with_rules(spec, [*(rules if place == "spec" else ()), *new_rules])
    return load(at("root", required(spec=spec)))


def example(model):
    return yaml.safe_load(generate_example(model.resources[0], definitions_of(model)))


POLICIES = [
    ("target", ["self.kind == 'Gateway' || self.kind == 'HTTPRoute'", f"self.group=='{GROUP}'"]),
    ("target", [f"'Gateway' == self.kind && self.?group.orValue('') in ['{GROUP}']"]),
    ("targets", ["self.all(t, t.kind == 'Gateway')", f"self.all(t, t.group == '{GROUP}')"]),
    ("targets", [f"self.exists(t, t.kind == 'Gateway' && t.group == '{GROUP}')"]),
    ("targets", ["!self.exists(t, t.kind != 'Gateway')", f"self[0].group == '{GROUP}'"]),
    (
        "targets",
        [
            "self.all(a, self.exists_one(b, a.name == b.name))",
            "self.all(t, t.kind in ['Gateway', 'Pool'])",
            f"self.all(t, t.kind == 'Pool' ? t.group == 'pools.example.org' : t.group == '{GROUP}')",
        ],
    ),
    ("spec", ["self.target.kind == 'Gateway'", f"self.target.group == '{GROUP}'"]),
    ("root", [f"self.spec.targets.all(t, t.kind == 'Gateway' && t.group == '{GROUP}')"]),
]


@pytest.mark.parametrize(("place", "rules"), POLICIES)
def test_the_example_of_a_policy_has_the_literals_of_its_rules(place, rules):
    spec = example(policy(place, rules))["spec"]

    assert {"group": GROUP, "kind": "Gateway", "name": "<string>"} in [spec["target"], *spec["targets"]]


@pytest.mark.parametrize(("place", "rules"), POLICIES)
@pytest.mark.parametrize(
    "edit",
    [{"new_rules": ["!(has(self.hours) && has(self.days))"]}, {"name": NAME | {"maxLength": 8}}, {"max_items": 1}],
    ids=["rule", "name", "max-items"],
)
def test_a_break_in_a_policy_has_a_counterexample(place, rules, edit):
    old, new = policy(place, rules), policy(place, rules, **edit)

    changes = list(find_changes(old, new))

    assert changes
    for change in changes:
        manifest = change.counterexample.manifest.value
        assert (True, False) == (validate(old, manifest).is_valid, validate(new, manifest).is_valid)


def test_a_kind_of_target_that_is_no_longer_allowed_is_the_counterexample():
    group_rule = f"self.all(t, t.group == '{GROUP}')"
    old = policy("targets", [group_rule, "self.all(t, t.kind == 'Gateway' || t.kind == 'HTTPRoute')"])
    new = policy("targets", [group_rule, "self.all(t, t.kind == 'Gateway')"])

    (change,) = [change for change in find_changes(old, new) if change.counterexample]

    assert ["HTTPRoute"] == [target["kind"] for target in change.counterexample.manifest.value["spec"]["targets"]]


@pytest.mark.parametrize(
    ("schema", "expression", "expected"),
    [
        (string(), "self == 'only'", "only"),
        (string(), "self.startsWith('db-')", "db-example"),
        (string(), "self.endsWith('.local')", "example.local"),
        (string(), r"self.matches('^v[0-9]\\.x$')", "v0.x"),
        (INT, "self == 443", 443),
        (INT, "self > 1024", 1025),
        (array(string()), "'TLS' in self", ["TLS"]),
        (obj(**{"max-age": INT}), "self.max__dash__age >= 60", {"max-age": 60}),
    ],
)
def test_a_value_gets_the_literal_of_its_own_rule(schema, expression, expected):
    assert {"a": expected} == example(load(required(spec=required(a=rule(schema, expression)))))["spec"]


def test_literals_that_contradict_each_other_give_no_example():
    assert example(policy("target", ["self.kind == 'Gateway'", "self.kind == 'Service'"])) is None


def test_a_name_matches_a_pattern_with_escapes_and_optional_parts():
    root = rule(obj(), r"self.metadata.name.matches('^(disk|share)?\\.example\\.org$')")

    assert {"name": "share.example.org"} == example(load(root))["metadata"]
