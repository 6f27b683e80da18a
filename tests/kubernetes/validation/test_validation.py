"""Validation without a server. tests/server/test_validation.py confirms the shared cases."""

import subprocess
import sys

import pytest
from apiglot.kubernetes.validation.validator import Validator
from apiglot.model.api import Keywords
from apiglot.model.types import Json, Ref, parse_type

from tests.document.builders import definition, field
from tests.kubernetes.cases import CASES, INT, array, cases_api, obj, rule, string, validate, widget
from tests.sources import build


def check(schema, value):
    return validate(build.api(build.crd({"a": schema})), widget({"a": value}) | {"apiVersion": "example.org/v1"})


@pytest.mark.cel
@pytest.mark.parametrize("name", CASES)
def test_valid_values_pass_and_invalid_ones_fail(name):
    case = CASES[name]
    old = widget({name: case.old}) if case.old else None
    for value in case.valid:
        result = validate(cases_api(), widget({name: value}), old)
        assert () == result.strict_errors + result.unchecked, value
    for value in case.invalid:
        assert validate(cases_api(), widget({name: value}), old).strict_errors, value


@pytest.mark.parametrize(
    ("schema", "value"),
    [
        (rule(string(), "isGlaze(self)"), "1.0.0"),
        (rule(string(), "self +"), "a"),
        (rule(string(), "self + 1 == 2"), "a"),
        (rule(string(), "self"), "a"),
        (rule(string(format="duration"), "self > duration('1h')"), "2d"),
        (rule(array(INT, "set"), "self == [2, 1]"), [1, 2]),
        (rule({"type": "array", "items": INT}, "self.all(a, self.all(b, self.all(c, true)))"), list(range(999))),
        (string(pattern="(?!a)"), "a"),
        (string(format="isbn"), "a"),
        (string(format="k8s-short-name"), "A"),
        (INT | {"format": "int32"}, 2**31),
        (string(**{"not": {"pattern": "(?!a)"}}), "a"),
    ],
)
def test_a_constraint_that_cannot_be_evaluated_is_unchecked(schema, value):
    result = check(schema, value)

    assert () == result.errors
    assert [("spec", "a")] == [problem.path for problem in result.unchecked]


@pytest.mark.cel
def test_a_failed_rule_reports_its_computed_message():
    result = check(rule(INT, "self < 2", messageExpression="'%d is too many'.format([self])"), 3)

    assert ["3 is too many"] == [problem.message for problem in result.errors]


def test_unknown_fields_are_pruned_from_a_copy():
    value = {"size": 1, "sise": 2}
    result = check(obj(size=INT), value)

    assert ({"a": {"size": 1}}, (("spec", "a", "sise"),)) == (result.value["spec"], result.pruned)
    assert "sise" in value


def test_an_update_tolerates_an_invalid_value_only_if_it_is_unchanged():
    old = widget({"enum": "B"})

    assert validate(cases_api(), widget({"enum": "B", "integer": 1}), old).is_valid
    assert validate(cases_api(), widget({"enum": "C"}), old).errors


def test_go_zero_values_do_not_fill_required_fields():
    port = definition("io.k8s.api.core.v1.Port", field("name", required=True, default=Json("")))

    assert Validator({port.name: port}).validate_value(Ref(port.name), Keywords(), {}).errors


def test_recursive_defaults_and_types_end():
    node = definition("g.Node", field("next", "g.Node", default=Json({})))
    loop = definition("g.Loop", type=parse_type("oneOf(g.Loop, string)"))
    validator = Validator({node.name: node, loop.name: loop})

    assert {"next": {}} == validator.validate_value(Ref(node.name), Keywords(), {}).value
    assert validator.validate_value(Ref(loop.name), Keywords(), "a").is_valid
    assert validator.validate_value(Ref(loop.name), Keywords(), 1).errors


def test_heavy_libraries_load_only_on_demand():
    script = "import sys, apiglot.kubernetes.examples.choosing\n"
    script += "assert not {'jsonschema', 'cel_expr_python'} & {*sys.modules}"

    assert 0 == subprocess.run([sys.executable, "-c", script], check=False).returncode
