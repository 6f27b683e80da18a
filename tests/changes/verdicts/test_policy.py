"""The level that a project's settings give a change."""

import pytest
from apiglot.changes.change import Change
from apiglot.changes.rules import classify
from apiglot.changes.verdicts.policy import apply_policy
from apiglot.config import Diff
from apiglot.errors import ConfigError
from msgspec.structs import replace


def change(rule="field-removed", adjustment="", **facts):
    return classify(Change(rule=rule, level="note", **facts), adjustment)


def judge(change, **settings):
    (judged,) = apply_policy([change], Diff(**settings))
    return judged


@pytest.mark.parametrize(("stage", "level"), [(0, "error"), (1, "warning"), (2, "info")])
def test_stability_stable_gives_every_version_the_level_of_a_stable_one(stage, level):
    assert judge(change(stage=stage)) == change(stage=stage)
    assert judge(change(stage=stage)).level == level
    assert judge(change(stage=stage), stability="stable").level == "error"


def test_stability_stable_keeps_an_adjustment():
    assert judge(change(adjustment="defaulted", stage=2), stability="stable").level == "info"


@pytest.mark.parametrize("level", ["error", "note", "hidden"])
def test_an_override_sets_the_level_of_its_rule_and_not_the_effect(level):
    judged = judge(change(stage=1), levels={"field-removed": level})

    assert (judged.level, judged.effect) == (level, "breaking")
    assert judge(change(stage=1), levels={"field-added": level}).level == "warning"


@pytest.mark.parametrize(
    "harmless",
    [
        change(adjustment="equivalent"),
        change(adjustment="respelled"),
        change(adjustment="implied"),
        change("type-changed", variant="same-shape"),
    ],
    ids=lambda each: each.adjustment or each.variant,
)
def test_an_override_can_hide_a_change_without_effect_but_not_raise_it(harmless):
    assert judge(harmless, levels={harmless.rule: "error"}) == harmless
    assert judge(harmless, levels={harmless.rule: "hidden"}).level == "hidden"


def test_a_hidden_change_stays_hidden():
    hidden = replace(change(), level="hidden")

    assert judge(hidden, stability="stable", levels={"field-removed": "error"}) == hidden


@pytest.mark.parametrize(
    ("facts", "settings", "expected"),
    [
        ({"unreleased": "v1.0"}, {}, ("info", "error")),
        ({"unreleased": "v1.0"}, {"unreleased": "warning"}, ("warning", "error")),
        ({"unreleased": "v1.0"}, {"unreleased": "error"}, ("error", None)),
        ({"unreleased": "v1.0", "stage": 1}, {}, ("info", "warning")),
        ({"unreleased": "v1.0", "stage": 2}, {"levels": {"field-removed": "error"}}, ("info", "error")),
        ({"embedded": "PodSpec"}, {}, ("warning", "error")),
        ({"embedded": "PodSpec"}, {"embedded": "error"}, ("error", None)),
        ({"embedded": "PodSpec", "stage": 2}, {}, ("info", None)),
        ({"embedded": "PodSpec", "unreleased": "v1.0"}, {}, ("info", "error")),
        ({"is_due": True}, {}, ("error", None)),
        ({"is_due": True}, {"deprecated": "warning"}, ("warning", "error")),
        ({"is_due": True, "stage": 2}, {"deprecated": "warning"}, ("info", None)),
        ({"deprecated": True}, {"deprecated": "warning"}, ("error", None)),
    ],
    ids=str,
)
def test_an_unreleased_embedded_or_announced_change_is_lowered_and_never_raised(facts, settings, expected):
    judged = judge(change(**facts), **settings)

    assert (judged.level, judged.lowered_from) == expected


@pytest.mark.parametrize(("rule", "hint"), [("field-remove", "did you mean field-removed"), ("x", "in brackets")])
def test_an_override_of_an_unknown_rule_is_refused(rule, hint):
    with pytest.raises(ConfigError, match=hint) as caught:
        apply_policy([], Diff(levels={"url-removed": "error", rule: "error"}))

    assert caught.value.where == "apiglot.yml"
