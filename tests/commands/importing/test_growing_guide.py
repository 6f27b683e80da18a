"""The guide to growing a hand-written reference works on real documents, and keeps the site's own words."""

import shutil

import pytest
from apiglot.project import Project

from tests.data_folder import require_data
from tests.guide_runner import Reader, blocks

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
