"""The row of a body that is a named list or map says so, because the fields of its items follow."""

import re

import pytest

from tests.rest.downloads import STRING, create_project
from tests.rest.pages import describe_api, json_body, ref, render, text_of
from tests.support.command_line import run_apiglot

STOP = {"type": "object", "properties": {"port": STRING}}
PIERS = {f"Pier{number}": STOP for number in range(20)}


def list_of(schema):
    return {"type": "array", "items": schema}


def map_of(schema):
    return {"type": "object", "additionalProperties": schema}


def describe_stops(board):
    body = json_body(ref("Board"))
    operation = {"tags": ["stops"], "requestBody": body, "responses": {"200": body}}
    schemas = {"Board": board, "Stop": STOP, "Stops": map_of(ref("Stop"))}
    return describe_api({"/stops": {"put": operation}}, schemas | PIERS)


@pytest.mark.parametrize(
    ("board", "shown"),
    [
        (map_of(ref("Stop")), "Board (map of Stop)"),
        (ref("Stops"), "Board (map of Stop)"),
        ({"oneOf": [map_of(ref("Stop")), {"type": "null"}]}, "Board (map of Stop)"),
        (list_of(STOP), "Board (Board.items array)"),
        (map_of(list_of(ref("Stop"))), "Board (map of (Stop array))"),
        (map_of({"oneOf": list(map(ref, PIERS))}), "Board (map of (…))"),
        (list_of(ref("Stop")), "Stop array"),
        (map_of(STRING), "map of string"),
        (STOP, "Board"),
    ],
)
def test_the_rows_of_the_request_and_the_response_have_the_shape(board, shown):
    page = text_of(render(describe_stops(board), "operations/stops"))

    assert len(re.findall(rf"(Request body|response 200) {re.escape(shown)}(?! \()", page)) == 2, page


@pytest.mark.slow
def test_the_shape_is_translated_on_pages_and_in_exports(tmp_path):
    create_project(tmp_path, describe_stops(list_of(STOP))).generate()
    run_apiglot("generate", "--format", "markdown", "--locale", "uk", "--output", "export", cwd=tmp_path)

    for folder in ("docs/uk", "export"):
        (page,) = tmp_path.glob(f"{folder}/**/operations/stops.md")
        assert "масив" in page.read_text(encoding="utf-8")
