"""A traced import knows the file, pointer and line of each part, and gives the same model."""

import pytest
from apiglot.sources import InputFile, Limits, import_documents
from apiglot.sources.importing import trace_documents
from apiglot.text.origins import get_origins

from tests.support.small_sources import write

API = """\
openapi: 3.1.0
components:
  schemas:
    Packet:
      allOf:
      - $ref: parts/Article.yaml
      - properties:
          seeds: {type: integer}
"""
ARTICLE = """\
properties:
  label:
    description: {$ref: "texts.yaml#/label"}
"""


def read(path):
    return [InputFile(name=path.name, source="shop", data=path.read_bytes(), path=path)]


def test_positions_lead_through_references_and_inheritance(tmp_path):
    write(tmp_path, {"api.yaml": API, "parts/Article.yaml": ARTICLE, "parts/texts.yaml": "label: The name.\n"})

    positions = trace_documents(read(tmp_path / "api.yaml"), Limits())

    label, seeds = positions.types["Packet"].fields
    origins = [origin for each in (label.name, label.description, seeds.name) for origin in get_origins(each)]
    assert [(each.file.name, each.pointer[1:], positions.find_line(each)) for each in origins] == [
        ("Article.yaml", ("properties", "label"), 2),
        ("texts.yaml", ("label",), 1),
        ("api.yaml", ("components", "schemas", "Packet", "allOf", 1, "properties", "seeds"), 8),
    ]


@pytest.mark.slow
@pytest.mark.data
@pytest.mark.parametrize("name", ["rest/starter/openapi.yaml", "rest-large/docker.yaml", "rest-large/qdrant.json"])
@pytest.mark.ci_cases(name=["rest/starter/openapi.yaml"])
def test_tracing_changes_no_part_and_locates_every_field(data, name):
    positions = trace_documents(read(data / name), Limits())

    fields = [field for each in positions.types.values() for field in each.fields]
    assert positions.api == import_documents(read(data / name)).api
    assert [each.name for each in fields] == [get_origins(each.name)[0].pointer[-1] for each in fields]
    assert all(get_origins(each.description) for each in fields if each.description)
