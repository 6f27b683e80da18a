"""A translated custom resource definition is read by its tree."""

import yaml
from apiglot.harvest.api_index import ApiIndex, PageText
from apiglot.harvest.pages.layouts import original_file_name, read_page

from tests.sources.build import crd_data, document, result

SCHEMA = {
    "type": "object",
    "description": "A widget.",
    "properties": {
        "spec": {
            "type": "object",
            "properties": {
                "parts": {
                    "type": "array",
                    "description": "What it is made of.",
                    "items": {
                        "type": "object",
                        "description": "One part.",
                        "properties": {"size": {"type": "string", "description": "How large it is."}},
                    },
                }
            },
        }
    },
}
TRANSLATION = """\
spec:
  versions:
    - name: v1
      schema:
        openAPIV3Schema:
          description: |
            Виджет.
          properties:
            spec:
              description: ""
              properties:
                parts:
                  description: Из чего он состоит.
                  items:
                    description: Одна часть.
                    properties:
                      size:
                        description: Какого она размера.
"""


def texts(translation: str, file: str, beside: str = "") -> tuple[dict[str, str], str]:
    api = result(document(crd_data(SCHEMA))).api
    found, problem = read_page(translation, file, ApiIndex(api), original=beside)
    return {place(each): each.text for each in found}, problem


def place(text: PageText) -> str:
    return "" if text.path is None else "/".join(filter(None, (text.path.owner, text.path.field, text.path.part)))


EXPECTED = {
    "org.example.v1.Widget": "Виджет.",
    "org.example.v1.Widget.spec/parts": "Из чего он состоит.",
    "org.example.v1.Widget.spec.parts": "Одна часть.",
    "org.example.v1.Widget.spec.parts/size": "Какого она размера.",
}


def test_descriptions_stand_where_the_schema_has_them():
    assert (EXPECTED, "") == texts(TRANSLATION, "doc-ru-widgets.yaml")


def test_the_definition_beside_it_says_which_kind_it_is():
    assert EXPECTED == texts(TRANSLATION, "renamed.yaml", beside=yaml.safe_dump(crd_data(SCHEMA)))[0]


def test_the_definition_is_found_by_the_name_of_the_translation():
    assert ["widgets.yaml", "widgets.yaml", "widgets.yaml"] == [
        original_file_name(name) for name in ("doc-ru-widgets.yaml", "doc-pt-BR-widgets.yaml", "widgets.yaml")
    ]


def test_broken_yaml_is_reported_in_one_line():
    found, problem = texts(f"{TRANSLATION}\n  - {{", "doc-ru-widgets.yaml")

    assert {} == found
    assert problem.startswith("line 20: not YAML: ")
    assert "\n" not in problem
