"""A team's own manifests publish no hidden field, whichever way they reach a page."""

import json

import pytest
import yaml
from apiglot.project import Project

from tests.kubernetes.cases import INT, obj, rule, string
from tests.sources.build import crd_data
from tests.support.outputs import OUTPUTS
from tests.support.small_sources import write

LAB_HOST = "lab.corp.example.com"
SPEC = obj(depth=INT, debugUrl=string(description="For our own tests."))
VALUE = {"depth": 37, "debugUrl": LAB_HOST}
MANIFEST = {"apiVersion": "example.org/v1", "kind": "Widget", "metadata": {"name": "north"}, "spec": VALUE}
SAMPLE = f"""\
apiVersion: example.org/v1
kind: Widget
metadata: {{name: north}}
spec:
  depth: 37  # in metres
  debugUrl: {LAB_HOST}
"""


def create_project(folder, root, files=(), settings='hide: ["*.debugUrl"]\n'):
    write(folder, {"crds/widget.yaml": json.dumps(crd_data(root))})
    write(folder, {name: text for name, text in dict(files).items() if name.startswith("crds/")})
    Project.create(folder, folder / "crds", locales=["en", "uk"])
    write(folder, dict(files))
    (folder / "samples").mkdir(exist_ok=True)
    with (folder / "apiglot.yml").open("a") as file:
        file.write(f"examples: [samples]\n{settings}")
    return folder


def read_page(folder):
    Project.load(folder).generate(locales=["en"])
    return "".join(path.read_text() for path in (folder / "docs/en").rglob("*.md"))


@pytest.mark.slow
def test_no_output_has_the_hidden_field_of_a_sample(tmp_path, apiglot):
    project = create_project(tmp_path, obj(spec=SPEC), {"samples/widget.yaml": SAMPLE})

    for output in OUTPUTS:
        output.produce(project)
        text = "".join(file.read_text(errors="replace") for file in output.list_files(project, "uk"))

        assert LAB_HOST not in text, output.name
        if output.has_descriptions and output.syntax not in ("json", "source"):
            assert "depth: 37  # in metres" in text, output.name
    assert "example-" not in apiglot("--project", project, "check", "--only", "model").output
    assert SAMPLE == (project / "samples/widget.yaml").read_text()


OPERATOR = {
    "apiVersion": "operators.coreos.com/v1alpha1",
    "kind": "ClusterServiceVersion",
    "metadata": {"annotations": {"alm-examples": json.dumps([MANIFEST])}},
}
ORIGINS = {
    "overlay": (obj(spec=SPEC), {"model/overlay/example/widget-v1.yaml": yaml.safe_dump({"example": SAMPLE})}),
    "olm": (obj(spec=SPEC), {"crds/operator.yaml": json.dumps(OPERATOR)}),
    "root example": (obj(spec=SPEC) | {"example": {"spec": VALUE}}, {}),
    "field example": (obj(spec=SPEC | {"example": VALUE}), {}),
    "default": (obj(spec=obj(buoy=SPEC | {"default": VALUE}) | {"required": ["buoy"]}), {}),
    "list example": (obj(spec=obj(buoys={"type": "array", "items": SPEC, "example": [VALUE]})), {}),
}


@pytest.mark.slow
@pytest.mark.parametrize("origin", ORIGINS)
def test_no_other_example_has_a_hidden_field(tmp_path, origin):
    page = read_page(create_project(tmp_path, *ORIGINS[origin]))

    assert ("depth: 37" in page, LAB_HOST in page, "debugUrl" in page) == (True, False, False)


def test_a_generated_manifest_that_needs_a_hidden_field_is_not_shown(tmp_path):
    spec = obj(depth=INT, debugUrl=string() | {"enum": [LAB_HOST]}) | {"required": ["debugUrl"]}

    page = read_page(create_project(tmp_path, obj(spec=spec) | {"required": ["spec"]}, {}))

    assert ("depth:" in page, LAB_HOST in page, "debugUrl" in page) == (True, False, False)


def test_a_sample_loses_an_internal_field_and_stays_valid(tmp_path, apiglot):
    spec = obj(depth=INT, debugUrl=string() | {"x-internal": True})
    project = create_project(tmp_path, obj(spec=spec), {"samples/widget.yaml": SAMPLE}, settings="")

    page = read_page(project)

    assert ("depth: 37" in page, LAB_HOST in page) == (True, False)
    assert "example-" not in apiglot("--project", project, "check", "--only", "model").output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "command"),
    [
        (SPEC | {"required": ["debugUrl"]}, "check --only model"),
        (SPEC | {"required": ["debugUrl"]}, "build --locale en"),
        pytest.param(rule(SPEC, "!has(self.depth) || has(self.debugUrl)"), "generate", marks=pytest.mark.cel),
    ],
)
def test_a_sample_that_needs_a_hidden_field_is_reported_and_not_shown(tmp_path, apiglot, spec, command):
    project = create_project(tmp_path, obj(spec=spec), {"samples/widget.yaml": f"# A licence.\n{SAMPLE}"})

    result = apiglot("--project", project, *command.split())

    assert "samples/widget.yaml:7: " in result.output
    assert "spec.debugUrl: no page shows this example" in result.output
    assert LAB_HOST not in read_page(project)
