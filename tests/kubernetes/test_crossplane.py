"""The pages of a Crossplane provider show the parameters that its CEL rules require."""

import pytest
import yaml
from apiglot import Project
from apiglot.config import Output
from apiglot.kubernetes.examples.generating import generate_example

from tests.support.pottery import describe_object, describe_text, write_crd

USUAL = (
    "!('*' in self.managementPolicies || 'Create' in self.managementPolicies) || has(self.forProvider.{0})\n"
    "|| (has(self.initProvider) && has(self.initProvider.{0}))"
)
OLDER = "self.managementPolicy == 'ObserveOnly' || has(self.forProvider.{0})"


@pytest.fixture
def load_wheel(tmp_path):
    def load(*rules, names=("clay", "rim", "speed", "tilt"), version="v1"):
        parameters = describe_object(**dict.fromkeys(names, describe_text()))
        spec = describe_object(
            ["forProvider"],
            forProvider=parameters,
            initProvider=parameters,
            managementPolicy={"type": "string", "default": "FullControl"},
            managementPolicies={"type": "array", "default": ["*"], "items": {"type": "string"}},
        )
        spec["x-kubernetes-validations"] = [{"rule": rule} for rule in rules]
        (tmp_path / "wheel.json").write_text(write_crd("Wheel", spec, "studio.pottery.m.crossplane.io", version))
        return Project.from_sources(tmp_path / "wheel.json")

    return load


def find_entries(project, name):
    sections = (section for page in project.outline.pages for section in getattr(page, "sections", ()))
    return next(section.fields for section in sections if section.definition.endswith(name))


def read_example(project):
    definitions = {each.name: each for each in project.api.definitions()}
    return yaml.safe_load(generate_example(project.api.resources[0], definitions))["spec"]


@pytest.mark.cel
@pytest.mark.parametrize(("rule", "exception"), [(USUAL, "if initProvider sets it"), (OLDER, "only observed")])
def test_required_parameters_are_marked_and_set_in_the_example(load_wheel, rule, exception):
    project = load_wheel(*map(rule.format, ("rim", "speed", "tilt")))

    required = [entry for entry in find_entries(project, ".forProvider") if entry.required]
    assert sorted(entry.name for entry in required) == ["rim", "speed", "tilt"]
    assert exception in required[0].details.constraints[0].msgid
    assert not any(entry.required for entry in find_entries(project, ".initProvider"))
    assert list(read_example(project)["forProvider"]) == ["rim", "speed", "tilt"]


@pytest.mark.parametrize(
    "rule", [USUAL + " || has(self.forProvider.clay)", "has(self.forProvider.clay) || has(self.forProvider.{0})"]
)
def test_another_rule_marks_nothing(load_wheel, rule):
    assert not any(entry.required for entry in find_entries(load_wheel(rule.format("rim")), ".forProvider"))


def test_an_example_without_required_parameters_shows_those_that_identify_the_resource(load_wheel):
    project = load_wheel(names=("clay", "name", "studioId", "studioIdRef"))

    assert list(read_example(project)["forProvider"]) == ["name", "studioId"]


def test_the_index_titles_the_group_and_does_not_call_an_alpha_crd_disabled(load_wheel, tmp_path):
    load_wheel(version="v1alpha1").generate(output=Output(format="markdown", folder=str(tmp_path / "out")))

    index = (tmp_path / "out/index.md").read_text()
    assert "[Pottery studio (namespaced)](studio/index.md)" in index
    assert "Experimental. It may change or be removed." in index
