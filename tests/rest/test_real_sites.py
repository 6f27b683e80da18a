"""The sites of real REST documents."""

import json

import pytest

from tests.rest.documents import SMALL_DOCUMENTS, build_real_site
from tests.rest.pages import OK, describe_api, json_body
from tests.rest.walk import walk_site

SMALL = ["rest/museum.yaml", "rest/petstore.yaml", "rest/starter/openapi.yaml"]
LARGE = ["docker.yaml", "harbor.yaml", "qdrant.json", "qdrant-1.15.json", "qdrant-1.16.json", "openai.yaml"]
MAX_PAGE, MAX_SITE = 800_000, 100_000_000
"""The ceiling for a page is 0.9 MB. English leaves room for translations."""


@pytest.mark.slow
@pytest.mark.parametrize("name", [*SMALL, *(f"rest-large/{name}" for name in LARGE)])
@pytest.mark.ci_cases(name=SMALL_DOCUMENTS)
def test_every_description_is_intact_at_its_own_place(once, data, name):
    site = build_real_site(once, data, name)

    walk = walk_site(data / name, site)

    assert walk.checked > 50
    assert walk.missing == []
    sizes = {path: path.stat().st_size for path in site.rglob("*") if path.is_file()}
    assert sum(sizes.values()) < MAX_SITE
    assert max(size for path, size in sizes.items() if path.suffix == ".html" and "print" not in path.parts) < MAX_PAGE


@pytest.mark.slow
def test_the_walk_notices_descriptions_that_changed_places(apiglot, tmp_path):
    def write(first, second):
        fields = {"a": {"description": first}, "b": {"properties": {"a": {"description": second}}}}
        operation = {"requestBody": json_body({"properties": fields}), "responses": OK}
        (tmp_path / "api.json").write_text(json.dumps(describe_api({"/pets": {"post": operation}})))
        return tmp_path / "api.json"

    apiglot("build", write("One.", "Two."), "--site", tmp_path / "site")

    assert walk_site(write("One.", "Two."), tmp_path / "site").missing == []
    assert len(walk_site(write("Two.", "One."), tmp_path / "site").missing) == 2
