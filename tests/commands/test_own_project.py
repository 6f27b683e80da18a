"""A checkout of Apiglot is the same project for an Apiglot that is installed somewhere else."""

import shutil

import pytest
from apiglot import Project

from tests.small_sources import snapshot

pytestmark = pytest.mark.slow


@pytest.fixture
def checkout(root, tmp_path):
    for name in ("generator", "locales", "model", "templates"):
        shutil.copytree(root / name, tmp_path / name, ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("apiglot.yml", "mkdocs.yml"):
        shutil.copy(root / name, tmp_path)
    return tmp_path


def test_an_update_leaves_the_catalogs_alone(apiglot, root, checkout):
    assert apiglot("update", "--project", checkout).exit_code == 0

    assert snapshot(checkout / "locales") == snapshot(root / "locales")


@pytest.mark.parametrize(
    "name", ["fragments/theme_strings.py", "changes/rules.yaml", "kubernetes/examples/built_in.yaml"]
)
def test_the_labels_are_those_of_the_checkout(root, checkout, name):
    file = checkout / "generator/apiglot" / name
    text = file.read_text(encoding="utf-8")
    labels = [each.msgid for each in Project.load(root).languages.messages if each.file.endswith(name)]
    label = next(each for each in labels if text.count(each) == 1)
    file.write_text(text.replace(label, f"{label} anew"), encoding="utf-8")

    found = {each.msgid for each in Project.load(checkout).languages.messages}

    assert f"{label} anew" in found
    assert label not in found


def test_a_project_that_copies_the_templates_and_catalogs_is_its_own(checkout):
    shutil.rmtree(checkout / "generator")

    assert not Project.load(checkout).is_sample
