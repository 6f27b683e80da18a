"""A sample that writes sends nothing while a value of its path is missing."""

import json
import random
import re
import subprocess
import sys

import pytest
from apiglot.fragments.tree import SAMPLE_LANGUAGES

from tests.rest.pages import OK, describe_api, render
from tests.rest.programs import ENVIRONMENT, PACKAGES, needs_programs, save_sample, send_samples
from tests.rest.receiver import receive
from tests.rest.test_languages import print_page, require

WRITING_METHODS = ("post", "put", "patch", "delete")
SEGMENTS = ("/{%s}", "/tags/{%s}", "/{%s}.json", "/{%s}:run", "/v{%s}x", "-{%s}")
# To save time, one process tries all the programs of these languages, and prints why each stopped.
TRY_PYTHON = """
import json, os, sys
for program, environment in json.load(sys.stdin):
    os.environ.clear()
    os.environ.update(environment)
    try:
        exec(program, {})
    except SystemExit as error:
        print(error)
"""
TRY_JAVASCRIPT = """
import { json } from "node:stream/consumers";
for (const [index, [program, environment]] of (await json(process.stdin)).entries()) {
  process.env = environment;
  const url = `data:text/javascript,${encodeURIComponent(program)}//${index}`;
  await import(url).catch((error) => console.log(error.message));
}
"""
BATCH_RUNNERS = {
    "python": [sys.executable, "-c", TRY_PYTHON],
    "javascript": ["node", "--input-type=module", "-e", TRY_JAVASCRIPT],
}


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


def print_command(path, method, **more):
    document = describe_api({path: {method: {"tags": ["Shop"], "responses": OK, **more}}})
    return render(document, "operations/shop").find(".//pre").text_content().strip()


def check_that_samples_stop(cases, language, folder):
    """Run samples whose environment lacks a value, and check that each stops with the name of that variable."""
    if runner := BATCH_RUNNERS.get(language):
        programs = json.dumps([(sample[language], environment) for sample, _, environment in cases])
        result = subprocess.run(runner, input=programs, capture_output=True, text=True, check=True, cwd=PACKAGES)
        assert result.stdout.splitlines() == [f"{name} is unset or empty" for _, name, _ in cases]
        return
    for sample, name, environment in cases:
        command = save_sample(sample, language, folder)
        result = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        assert result.returncode != 0
        assert name in result.stderr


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


def test_a_request_that_only_reads_keeps_its_plain_variables():
    assert print_command("/tags/{id}", "get") == 'curl "$APISERVER/tags/$ID"'


def test_the_path_and_the_query_of_a_writing_request_are_guarded():
    command = print_command("/tags/{id}", "delete", parameters=[require("query", "why")])
    assert command == 'curl -X DELETE "$APISERVER/tags/${ID:?}" \\\n  -G --data-urlencode "why=${WHY:?}"'


@pytest.mark.parametrize("stated", [{"default": ""}, {"example": []}, {"example": ".."}])
def test_a_value_of_the_document_that_would_shorten_the_path_becomes_a_variable(stated):
    command = print_command("/tags/{id}", "delete", parameters=[require("path", "id", schema=stated)])
    assert command == 'curl -X DELETE "$APISERVER/tags/${ID:?}"'


def test_a_variable_in_the_base_path_is_guarded():
    servers = [{"url": "https://shop.example/{tenant}", "variables": {"tenant": {"default": ""}}}]
    assert print_command("/tags", "delete", servers=servers) == 'curl -X DELETE "https://shop.example/${TENANT:?}/tags"'
