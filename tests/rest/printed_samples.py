"""Print the samples of small operations, and check that they stop while a value is missing."""

import json
import subprocess
import sys
from urllib.parse import unquote

from tests.rest.pages import OK, describe_api, render
from tests.rest.programs import PACKAGES, print_samples, save_sample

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


def print_page(url, paths, schemes=None, accept=None):
    """Return the samples that a browser prints from a page. With the first choices, curl is what the page shows."""
    tagged = {
        path: {method: {"tags": ["Shop"], "responses": OK} | each for method, each in item.items()}
        for path, item in paths.items()
    }
    document = describe_api(tagged)
    document["components"]["securitySchemes"] = schemes or {}
    page = render(document, "operations/shop")
    printed = print_samples(list(map(unquote, page.xpath("//@data-connection"))), url, accept)
    samples = [sample for each in printed for sample in each]
    boxes = page.find_class("cmd") + page.find_class("command")
    assert {each["built"] for each in samples} == {box.find(".//pre").text_content().strip() for box in boxes}
    return samples


def require(place, name, **more):
    return {"name": name, "in": place, "required": True, **more}


BATCH_RUNNERS = {
    "python": [sys.executable, "-c", TRY_PYTHON],
    "javascript": ["node", "--input-type=module", "-e", TRY_JAVASCRIPT],
}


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
