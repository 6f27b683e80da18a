"""A mistake that still gives a valid model is a warning at its line."""

import pytest
from apiglot.commands.checking.model.stored import check_model
from apiglot.project import Project

from tests.model.short_forms.lamp import LAMP, PAGE

SCALE = "scale_subresource: {spec_replicas_path: .spec.watts, status_replicas_path: .status.replicas}"
CORE = "io.k8s.api.core.v1"


@pytest.fixture
def check(tmp_path):
    def list_warnings(files):
        (tmp_path / "apiglot.yml").write_text("locales: [en]\n")
        for path, text in files.items():
            (tmp_path / "model" / path).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / "model" / path).write_text(text)
        findings = [
            each for each in check_model(Project(tmp_path)) if each.check in ("model-invalid", "type-undefined")
        ]
        assert all(each.severity == "warning" for each in findings)
        return [f"{each.file}:{each.line}: {each.advice}" for each in findings]

    return list_warnings


@pytest.mark.parametrize(
    ("old", "new", "warning"),
    [
        ("example.com", "example.com/v1", "1: an API server refuses the group"),
        ("plural: lamps", "plural: Lamps", "4: an API server refuses the plural"),
        ("default: 40", "default: 40W", '14: the default "40W" is invalid'),
        ("default: 40", "default: 40, maximum: 10", "14: the default 40 is invalid"),
        ("'[]string'", "'[]string', default: red", '15: the default "red" is invalid'),
        ("'[]string'", "'[]string', enum: [red], default: [tan]", '15: the default ["tan"] is invalid'),
        ("'[]string'", f"{CORE}.PodTemplateSpek", f"15: the type {CORE}.PodTemplateSpek is not defined; did you mean"),
        ("'[]string'", "io.k8s.api.cor.v1.PodSpec", "15: the type io.k8s.api.cor.v1.PodSpec is not defined; did you"),
        ("'[]string'", f"{CORE}.ContainerSpec", f"15: the type {CORE}.ContainerSpec is not defined, nor does"),
        ("standard", "standard\nshort_names: [LP]", "7: an API server refuses the short name"),
        ("standard", "standard\nstatus_subresource: true", "7: Lamp has no field `status`"),
        ("standard", f"standard\n{SCALE}", "7: Lamp has no field at .status.replicas"),
        ("standard", "{extends: standard, all: {description: 'A {{ kind }}.'}}", "6: {{ kind }} is not a placeholder"),
        ("operations: standard\n", "", "3: without `operations`"),
    ],
)  # fmt: skip
def test_a_mistake_in_a_resource_is_a_warning(check, old, new, warning):
    (found,) = check({PAGE: LAMP.replace(old, new)})

    assert found.startswith(f"model/{PAGE}:{warning}")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("standard", "none"),
        ("A lamp lights a room.", "The template {{ kind }} names it."),
        ("default: 40", "default: null"),
        ("'[]string'", "'[]string', enum: [red, blue], default: [red]"),
        ("'[]string'", f"{CORE}.PodTemplateSpec"),
        ("'[]string'", "io.k8s.apimachinery.pkg.apis.meta.v1.Duration"),
        ("'[]string'", "io.k8s.api.core.v2.PodSpec"),
        ("definitions:\n- name: Lamp\n", f"{SCALE}\ndefinitions:\n- name: Lamp\n  preserve_unknown_fields: true\n"),
    ],
)  # fmt: skip
def test_ordinary_resources_have_no_warning(check, old, new):
    assert [] == check({PAGE: LAMP.replace(old, new)})


def test_two_kinds_with_one_plural_get_a_warning_each(check):
    found = check({PAGE: LAMP, "light/torch-v1.yaml": LAMP.replace("Lamp", "Torch")})

    assert found == [
        f"model/{PAGE}:4: Torch also has the plural 'lamps', and so the same URLs; give each kind its own",
        "model/light/torch-v1.yaml:4: Lamp also has the plural 'lamps', and so the same URLs; give each kind its own",
    ]


@pytest.mark.parametrize(
    ("stem", "old", "new"),
    [("light/torch-v1", "standard", "none"), ("light/torch-v2", "v1", "v2"), ("fire/torch-v1", "light.", "fire.")],
)
def test_a_plural_can_recur_without_operations_or_in_another_version_or_group(check, stem, old, new):
    assert [] == check({PAGE: LAMP, f"{stem}.yaml": LAMP.replace("Lamp", "Torch").replace(old, new)})


def test_the_shared_files_are_checked_too(check):
    sets = "sets:\n  ours:\n    extends: standard\n    values: {room: hall}\n    all: {description: 'In {{room}}.'}\n"
    parameters = "parameters:\n- {key: size, name: size, in: query, type: integer, default: all}\n"

    found = check({PAGE: LAMP, "operations.yaml": sets, "parameters.yaml": parameters})

    assert ["model/parameters.yaml:2:", "model/operations.yaml:5:"] == [line.split()[0] for line in found]
    assert "write <<room>>" in found[1]


@pytest.mark.parametrize(
    ("rest_key", "kind_operations", "warns"),
    [("limit", "standard", True), ("limit", "none", False), ("page", "standard", False)],
)
def test_a_rest_parameter_that_also_replaces_a_built_in_one_is_a_warning(check, rest_key, kind_operations, warns):
    parameters = "".join(f"- {{key: {key}, name: {key}, in: query, type: integer}}\n" for key in ("page", "limit"))
    files = {
        PAGE: LAMP.replace("standard", kind_operations),
        "parameters.yaml": f"parameters:\n{parameters}",
        "discovery.yaml": f"operations: [{{tag: Books, method: GET, path: /books, parameters: [{rest_key}]}}]",
    }

    warning = "model/parameters.yaml:3: a REST operation uses limit, which also replaces the built-in parameter of Lamp"
    assert ([warning] if warns else []) == [line.partition(";")[0] for line in check(files)]


@pytest.mark.parametrize(
    ("inherited", "copy", "warns"),
    [
        ("integer", "string", True),
        ("[]integer", "[]string", True),
        ("Code", "integer", True),
        ("Record", "[]Record", True),
        ("oneOf(integer, boolean)", "Code", True),
        ("any", "Code", False),
        ("string", "any", False),
        ("string", "Code", False),
        ("string", "string(date)", False),
        ("number", "integer", False),
        ("object", "Record", False),
        ("object", "map[string]string", False),
        ("[]Record", "[]Kiln", False),
        ("int-or-string", "Code", False),
        ("Tree", "[]Tree", False),
    ],
)
def test_a_field_that_contradicts_the_inherited_one_is_a_warning(check, inherited, copy, warns):
    text = f"""\
definitions:
- {{name: Record, fields: [{{name: serial, type: '{inherited}'}}]}}
- {{name: Oven, type: Record}}
- {{name: Code, type: string}}
- {{name: Tree, type: '[]Tree'}}
- name: Kiln
  type: Oven
  fields:
  - {{name: serial, type: '{copy}'}}
"""

    found = [line.partition(" has ")[0] for line in check({"definitions/record.yaml": text})]

    assert (["model/definitions/record.yaml:9: Kiln.serial"] if warns else []) == found
