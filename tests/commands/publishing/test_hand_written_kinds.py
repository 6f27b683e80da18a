"""A new project shows all that the author of a kind wrote."""

import pytest

from tests.compat.editing import edit_entry
from tests.compat.upgrading import run
from tests.site.projects import write_files
from tests.support.operator_sources import kiln, write_sources

KETTLE = """\
group: kitchen.example.com
version: v1
kind: Kettle
plural: kettles
scope: Cluster
definitions:
- name: com.example.kitchen.v1.Kettle
  kinds: [{group: kitchen.example.com, version: v1, kind: Kettle}]
  description: A kettle boils water.
operations:
- id: createKettle
  action: post
  method: POST
  path: /apis/kitchen.example.com/v1/kettles
  description: Puts a kettle on.
  parameters: [preheat]
  body: {type: com.example.kitchen.v1.Kettle, required: true}
  responses: [{code: '201', description: The kettle is on., type: com.example.kitchen.v1.Kettle}]
"""
PREHEAT = "Warms the water first."
TRANSLATION = "Спершу підігріває воду."
PARAMETER = f"{{key: preheat, name: preheat, in: query, type: boolean, description: {PREHEAT}}}"
MODEL = {
    "api.yaml": "format: 6",
    "kitchen/kettle-v1.yaml": KETTLE,
    "parameters.yaml": f"parameters: [{PARAMETER}]",
}

pytestmark = pytest.mark.slow


@pytest.fixture
def project(tmp_path):
    run(tmp_path, "init . --locales en,uk")
    write_files(tmp_path / "model", MODEL)
    run(tmp_path, "update")
    edit_entry(tmp_path, PREHEAT, TRANSLATION)
    run(tmp_path, "generate")
    return tmp_path


def test_the_page_has_the_parameters_and_responses(project):
    run(project, "build --strict")

    page = (project / "site/uk/reference/kitchen/kettle-v1/index.html").read_text(encoding="utf-8")
    for text in (TRANSLATION, "Puts a kettle on.", "The kettle is on."):
        assert text in page
    assert TRANSLATION in (project / "docs/uk/_partials/preheat.md").read_text(encoding="utf-8")


def test_an_imported_kind_beside_it_stays_compact(project):
    write_sources(project / "crds", kiln())

    run(project, "import crds --update")

    assert ["preheat.md"] == [path.name for path in project.glob("docs/uk/_partials/*.md")]
    assert (project / "docs/uk/reference/pottery/kiln-v1.md").is_file()


@pytest.mark.parametrize("has_file_list", [True, False])
def test_review_names_the_catalog_and_an_own_partial_but_no_generated_one(project, apiglot, has_file_list):
    write_files(project, {"docs/uk/_partials/ours.md": TRANSLATION})
    if not has_file_list:
        (project / "docs/uk/_partials/.apiglot-pages").unlink()

    output = apiglot("--project", project, "update", "--locale", "uk", "--review", TRANSLATION).output

    assert "common.po:" in output
    assert "_partials/ours.md" in output
    assert "preheat.md" not in output
