"""The guide to growing a hand-written reference works on real documents, and keeps the site's own words."""

import shutil

import pytest
from apiglot.project import Project

from tests.support.data_folder import require_data
from tests.support.guide_runner import Reader, blocks

DOCUMENTS = {
    "kubernetes-1.36.json": "openapi/kubernetes-1.36-swagger.json",
    "kubernetes-1.37.json": "kubernetes/kubernetes-1.37-swagger.json",
}


@pytest.mark.usefixtures("data")
def test_the_guide_adds_groups_and_takes_in_a_release(sample, tmp_path):
    root = shutil.copytree(sample, tmp_path / "site", ignore=shutil.ignore_patterns("docs", ".apiglot"))
    for name, path in DOCUMENTS.items():
        shutil.copy(require_data(path), root / name)
    before, reader = Project(root).imported, Reader(root, in_process=True)

    for block in blocks("growing"):
        reader.follow(block)

    after = Project(root).imported
    assert set(before.definitions()) < set(after.definitions())
    assert set(before.parameters) < set(after.parameters)
    assert ["1.37"] == [source.version for source in after.sources]
    assert [] == [each.key for each in after.parameters if each.key.endswith(".2")]


def test_an_unedited_copy_for_review_gets_warnings_only_from_the_projects_glossary(project):
    text = "Exit status from the last termination of the container"
    (project / "model/core").mkdir(parents=True)
    header = "group: ''\nversion: v1\nkind: Pod\nplural: pods\nscope: Cluster\n"
    types = f"definitions: [{{name: io.k8s.api.core.v1.Pod, description: {text}}}]"
    (project / "model/core/pod-v1.yaml").write_text(header + types)
    (project / "apiglot.yml").write_text("locales: [en, uk]\nchecks: {house_style: true}\n")
    Project(project).update_catalogs(review=["*"])
    (project / "locales/uk/glossary.csv").write_text("en,term\ncontainer,скриня\n", encoding="utf-8")

    def judge_terms():
        return {each.term: each.severity for each in Project(project).check(only=["catalogs"]) if each.term}

    assert {"status": "notice", "container": "warning"} == judge_terms()
    Project(project).update_catalogs(accept=["*"])
    assert {"status": "warning", "container": "warning"} == judge_terms()
