"""The path and the query of a sample reach the server with the reader's values, unchanged."""

from urllib.parse import parse_qsl, urlsplit

import pytest
from apiglot.fragments.tree import SAMPLE_LANGUAGES

from tests.rest.bodies import STRING, requiring
from tests.rest.downloads import write_sources
from tests.rest.pages import OK, describe_api, json_body, render, text_of
from tests.rest.printed_samples import check_that_samples_stop, print_command, print_page, require
from tests.rest.programs import ENVIRONMENT, needs_programs, send_samples
from tests.rest.receiver import receive
from tests.rest.shed import ENCODE, ENCODE_QUERY
from tests.support.command_line import run_apiglot

MATCH = require("query", "match", schema=STRING)
LIST = {"type": "array", "items": STRING}
IDS = require("query", "ids", schema=LIST, explode=False)
BODY = json_body(requiring(note=STRING))
LITERALS = [
    ({"enum": ["new", "old"], "example": "old"}, "old"),
    ({"type": "boolean", "example": True}, "true"),
    (STRING | {"default": "me"}, "me"),
    (STRING | {"default": "me", "example": "user_4f9a"}, "me"),
    (LIST | {"example": ["a", "b"]}, "a,b"),
    ({"type": "object", "example": {"x": 1}}, "x,1"),
]


def list_lines(path, method, name, **more):
    document = describe_api({path: {method: {"tags": ["Shop"], "responses": OK, **more}}})
    return list(map(text_of, render(document, "operations/shop").find_class(name)))


@pytest.mark.parametrize(("schema", "literal"), LITERALS)
def test_a_path_value_that_is_no_id_is_literal_unless_the_request_deletes_or_overwrites(schema, literal):
    parameters = [require("path", "id", schema=schema)]
    for method in ("get", "post"):
        assert print_command("/pots/{id}", method, parameters=parameters).endswith(f'/pots/{literal}"')
    for method in ("delete", "put", "patch"):
        assert print_command("/pots/{id}", method, parameters=parameters).endswith('/pots/${ID:?}"')


@pytest.mark.parametrize(
    "schema", [STRING, {"type": "integer"}, STRING | {"default": ""}, {"anyOf": [{"enum": ["me"]}, STRING]}]
)
def test_the_example_of_an_id_stands_beside_its_variable(schema):
    lines = list_lines("/pots/{id}", "get", "needed", parameters=[require("path", "id", schema=schema, example="42")])
    assert lines == ["Environment variables to set: APISERVER, ID (for example, 42)"]


@pytest.mark.parametrize("path", ["/firings#stream", "/firings#{mode}"])
def test_the_suffix_of_a_path_is_not_sent(path):
    assert print_command(path, "post") == 'curl -X POST "$APISERVER/firings"'


def test_a_reading_sample_has_a_plain_query_variable_after_its_url():
    command = print_command("/notes", "get", parameters=[MATCH, IDS])
    assert command == 'curl "$APISERVER/notes?ids=$IDS" \\\n  -G --data-urlencode "match=$MATCH"'


@pytest.mark.parametrize(
    ("path", "more", "reminders"),
    [
        ("/notes", {"parameters": [MATCH]}, []),
        ("/notes/{id}", {"parameters": [MATCH]}, [ENCODE]),
        ("/notes", {"parameters": [MATCH, IDS]}, [f"{ENCODE_QUERY} IDS"]),
        ("/notes/{id}", {"parameters": [MATCH], "requestBody": BODY}, [ENCODE, f"{ENCODE_QUERY} MATCH"]),
        ("/notes", {"parameters": [MATCH | {"example": "a&b"}], "requestBody": BODY}, []),
        ("/notes", {"parameters": [require("query", "q", schema=requiring(a=STRING), style="deepObject")]}, []),
        ("/notes", {"parameters": [require("query", "q", content={"application/json": {"schema": LIST}})]}, []),
    ],
)
def test_the_page_asks_to_encode_exactly_the_values_that_curl_does_not(path, more, reminders):
    assert list_lines(path, "post", "url-encoding", **more) == reminders


@pytest.mark.slow
@pytest.mark.usefixtures("all_labels")
def test_a_translated_export_has_the_reminder_and_the_example(tmp_path):
    parameters = [MATCH, require("path", "id", example="n_42")]
    operation = {"tags": ["Shop"], "parameters": parameters, "requestBody": BODY, "responses": OK}
    write_sources(tmp_path, {"api.json": describe_api({"/notes/{id}": {"post": operation}})})
    run_apiglot("generate", tmp_path / "api.json", "--locale", "uk", "--single-file", "--output", tmp_path / "api.md")

    text = (tmp_path / "api.md").read_text(encoding="utf-8")
    assert "у рядку запиту: <code>MATCH</code>" in text
    assert "<code>ID</code> (наприклад, <code>n_42</code>)" in text


@pytest.mark.slow
@pytest.mark.samples
@needs_programs
def test_a_query_value_arrives_whole_and_a_writing_sample_stops_without_it(tmp_path):
    value = "@subject:Order#12 & 주문=1+1 100%"
    operation = {"parameters": [MATCH, require("query", "limit", example=1)]}
    methods = ("get", "head", "delete", "post", "put")
    paths = {f"/{number}#suffix": {method: operation} for number, method in enumerate(methods)}
    paths["/5"] = {"patch": operation | {"requestBody": BODY}}
    with receive(tmp_path) as receiver:
        samples = print_page(receiver.url, paths)
        faulty = [(sample, "MATCH", ENVIRONMENT | empty) for sample in samples[2:] for empty in ({}, {"MATCH": ""})]
        for language in SAMPLE_LANGUAGES:
            check_that_samples_stop(faulty, language, tmp_path)
        assert receiver.take_requests() == []
        requests = send_samples(samples, receiver, MATCH=value)

    assert ["--data-urlencode" in sample["curl"] for sample in samples] == [True] * 5 + [False]
    for number, (request, method) in enumerate(zip(requests, (*methods, "patch"), strict=True)):
        url = urlsplit(request.target)
        assert (request.method, url.path, bool(request.body)) == (method.upper(), f"/{number}", method == "patch")
        # A DELETE asks the reader instead of using the author's example.
        assert dict(parse_qsl(url.query)) == {"match": value, "limit": "my-limit" if method == "delete" else "1"}
