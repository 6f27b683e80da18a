"""A sample that writes sends nothing while a value of its path is missing."""

import json
import random
import re
import subprocess

import pytest
from apiglot.fragments.tree import SAMPLE_LANGUAGES

from tests.rest.printed_samples import BATCH_RUNNERS, check_that_samples_stop, print_command, print_page, require
from tests.rest.programs import ENVIRONMENT, needs_programs, send_samples
from tests.rest.receiver import receive

WRITING_METHODS = ("post", "put", "patch", "delete")
SEGMENTS = ("/{%s}", "/tags/{%s}", "/{%s}.json", "/{%s}:run", "/v{%s}x", "-{%s}")


def draw_paths(seed):
    """Return writing operations with one to three variables in their path, in varied places and styles."""
    draw = random.Random(seed)
    paths = {}
    for number in range(12):
        names = draw.sample(["owner", "repo", "id"], draw.randint(1, 3))
        path = f"/{number:02}" + "".join(draw.choice(SEGMENTS) % name for name in names)
        styles = ({}, {}, {"style": "label"}, {"style": "matrix"}, {"example": ""})
        parameters = [require("path", name, schema={"type": "string"}, **draw.choice(styles)) for name in names]
        paths[path] = {WRITING_METHODS[number % 4]: {"parameters": parameters}}
    return paths


def list_faulty_environments(path):
    """Yield each variable of a path with an environment that lacks it, and with one in which it is empty."""
    names = [name.upper() for name in re.findall(r"\{(\w+)\}", path)]
    complete = dict.fromkeys(names, "7") | ENVIRONMENT
    for name in names:
        yield name, {key: value for key, value in complete.items() if key != name}
        yield name, complete | {name: ""}


@pytest.mark.slow
@pytest.mark.samples
@needs_programs
def test_no_writing_sample_sends_a_request_with_an_unset_or_empty_path_variable(tmp_path):
    paths = draw_paths(seed=1)
    with receive(tmp_path) as receiver:
        samples = print_page(receiver.url, paths)
        cases = []
        for sample, path in zip(samples, paths, strict=True):
            cases += ((sample, *faulty) for faulty in list_faulty_environments(path))

        for language in SAMPLE_LANGUAGES:
            check_that_samples_stop(cases, language, tmp_path)

        assert receiver.take_requests() == []
        assert len(send_samples(samples, receiver)) == len(paths)


@pytest.mark.slow
@pytest.mark.samples
@needs_programs
def test_javascript_stops_at_any_unset_variable_and_accepts_an_empty_password(tmp_path):
    parameters = [require(place, name) for place, name in (("path", "id"), ("query", "why"), ("header", "shelf"))]
    paths = {"/tags/{id}": {"get": {"parameters": parameters, "security": [{"login": []}]}}}
    with receive(tmp_path) as receiver:
        (sample,) = print_page(receiver.url, paths, {"login": {"type": "http", "scheme": "basic"}})
        names = set(re.findall(r"process\.env\.(\w+)", sample["javascript"]))
        (password,) = (name for name in names if "PASSWORD" in name)
        values = dict.fromkeys(names, "7") | {password: ""}
        environments = [{key: values[key] for key in names - {name}} for name in sorted(names)]
        cases = json.dumps([(sample["javascript"], environment) for environment in (*environments, values)])

        result = subprocess.run(BATCH_RUNNERS["javascript"], input=cases, capture_output=True, text=True, check=True)

        assert result.stdout.splitlines()[:5] == [f"{name} is unset" for name in sorted(names)]
        assert len(receiver.take_requests()) == 1


def test_a_request_that_only_reads_keeps_its_plain_variables():
    assert print_command("/tags/{id}", "get") == 'curl "$APISERVER/tags/$ID"'


def test_the_path_and_the_query_of_a_writing_request_are_guarded():
    command = print_command("/tags/{id}", "delete", parameters=[require("query", "why")])
    assert command == 'curl -X DELETE "$APISERVER/tags/${ID:?}" \\\n  -G --data-urlencode "why=${WHY:?}"'


@pytest.mark.parametrize("stated", [{"default": ""}, {"example": []}, {"example": ".."}])
def test_a_value_of_the_document_that_would_shorten_the_path_becomes_a_variable(stated):
    command = print_command("/tags/{id}", "delete", parameters=[require("path", "id", schema=stated)])
    assert command == 'curl -X DELETE "$APISERVER/tags/${ID:?}"'


@pytest.mark.parametrize(
    "stated",
    [
        {"example": 1, "schema": {"type": "integer"}},
        {"schema": {"type": "string", "default": "all"}},
        {"schema": {"type": "string", "enum": ["old", "all"]}},
        {"schema": {"type": "boolean"}},
        {"name": "filter", "schema": {"type": "object", "properties": {"id": {"type": "integer", "example": 1}}}},
        {"content": {"application/json": {"schema": {"type": "object"}, "example": {"owner": "kim"}}}},
    ],
)
def test_delete_asks_for_a_required_query_value(stated):
    command = print_command("/tags", "delete", parameters=[{"in": "query", "name": "id", "required": True, **stated}])
    assert command == 'curl -X DELETE "$APISERVER/tags" \\\n  -G --data-urlencode "id=${ID:?}"'


def test_delete_keeps_the_delimiters_of_a_list_that_it_asks_for():
    ids = require("query", "ids", explode=False, example=[1, 2], schema={"type": "array", "items": {"type": "integer"}})
    assert print_command("/tags", "delete", parameters=[ids]) == 'curl -X DELETE "$APISERVER/tags?ids=${IDS:?}"'


@pytest.mark.parametrize("schema", [{"type": "string", "enum": ["v2"]}, {"const": "v2"}])
def test_delete_fills_in_a_constant(schema):
    command = print_command("/tags", "delete", parameters=[require("query", "api-version", schema=schema)])
    assert command == 'curl -X DELETE "$APISERVER/tags?api-version=v2"'


@pytest.mark.parametrize(("method", "location"), [("get", "query"), ("post", "query"), ("delete", "header")])
def test_other_required_values_come_from_the_example(method, location):
    parameter = require(location, "shelf", example="top", schema={"type": "string"})
    assert "top" in print_command("/tags", method, parameters=[parameter])


@pytest.mark.parametrize(
    ("url", "variable", "start"),
    [
        ("https://shop.example/{part}", {}, "https://shop.example/${PART:?}"),
        ("https://{part}-shop.example", {}, "https://${PART:?}-shop.example"),
        ("https://shop.example/api{part}", {"enum": ["-beta"]}, "https://shop.example/api${PART:?}"),
        ("https://shop.example/api{part}", {}, "https://shop.example/api"),
        ("https://shop{part}.example", {}, "https://shop.example"),
        ("https://shop.example/{part}", {"enum": ["", "beta"]}, "https://shop.example"),
    ],
)
def test_an_empty_server_variable_is_guarded_unless_the_document_allows_it(url, variable, start):
    servers = [{"url": url, "variables": {"part": {"default": "", **variable}}}]
    assert print_command("/tags", "delete", servers=servers) == f'curl -X DELETE "{start}/tags"'
