"""A page has the data of the released tree script only if the theme may have that script."""

import json
import shutil

import lxml.html
import pytest
import yaml
from apiglot import Project

from tests.guest.hosts import CRDS


@pytest.mark.slow
@pytest.mark.parametrize(
    ("override", "is_english"),
    [("released_script", True), ("released_theme", True), ("", False)],
)
def test_first_rows_have_english_types_only_for_a_released_override(root, tmp_path, override, is_english):
    spec = {"type": "object", "properties": {"hues": {"type": "array", "items": {"type": "string"}}}}
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
    crd = next(each for each in yaml.safe_load_all(CRDS.read_bytes()) if each["spec"]["names"]["kind"] == "Lamp")
    crd["spec"]["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
    (tmp_path / "crd.json").write_text(json.dumps(crd))
    project = Project.create(tmp_path, locales=("en", "ko"))
    project.import_sources(tmp_path / "crd.json")
    if override:
        shutil.copytree(root / "tests/browser" / override, tmp_path / "theme")
        settings = tmp_path / "mkdocs.yml"
        settings.write_text(settings.read_text().replace("\ntheme:\n", "\ntheme:\n  custom_dir: theme\n"))

    project.build(locales=["ko"])

    page = lxml.html.fromstring((tmp_path / "site/ko/reference/lights/lamp-v1/index.html").read_bytes())
    terms = " ".join(each.text_content() for each in page.xpath("//*[@role='tree']//*[@class='term']"))
    assert (is_english, not is_english) == (" array" in terms, "배열" in terms)
