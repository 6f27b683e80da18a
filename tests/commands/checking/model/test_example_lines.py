"""A wrong example of a hand-written operation is reported where it is written."""

from apiglot.project import Project

from tests.support.small_sources import write

DISCOVERY = """\
title: Counters
all:
  tag: Counters
  consumes: [application/json]
  produces: [application/json]
  responses:
  - {code: 429, type: integer, examples: [{value: wrong}]}
operations:
- {method: GET, path: /count, drop: [429], responses: [{code: 200, type: integer}]}
- method: PUT
  path: /count
  body:
    type: integer
    examples: [{value: wrong}]
  responses:
  - code: 200
    type: integer
    examples: [{value: wrong}]
    headers:
    - {name: Age, type: integer, example: wrong}
"""


def test_an_operation_needs_no_id_to_be_located(tmp_path):
    write(tmp_path, {"apiglot.yml": "locales: [en]\nsite: false\n", "model/discovery.yaml": DISCOVERY})

    findings = Project.load(tmp_path).check(only=["model", "catalogs"])

    assert {each.advice.partition(":")[0]: each.line for each in findings if each.check == "example-mismatch"} == {
        "PUT /count, response 429": 7,
        "PUT /count, request body": 14,
        "PUT /count, response 200": 18,
        "PUT /count, response 200, header Age": 20,
    }
