"""An unquoted string stays as typed in the model and the download, however far away its type is."""

import json

import pytest
from apiglot import Output

from tests.rest.downloads import open_sources, read_copy

HEAD = "openapi: 3.0.3\ninfo: {title: Parcels, version: '1'}\nservers: [{url: 'https://parcels.example'}]\n"
GET = "{get: {parameters: [%s], responses: {'204': {description: Done.}}}}"
POST = "{post: {requestBody: {content: {application/json: %s}}, responses: {'204': {description: Done.}}}}"
FILES = {
    "types/zip.yaml": "type: string",
    "types/kilos.yaml": "type: number",
    "types/address.yaml": "{type: object, properties: {zip: {$ref: zip.yaml}, kilos: {type: number}}}",
    "examples/zip.yaml": "value: 01006",
    "examples/all.yaml": "{Home: {value: {zip: 01006, kilos: 2.50}}, Again: {$ref: '#/Home'}}",
    "examples/data.yaml": "{zip: 01006, kilos: 2.50}",
    "parts/zip.yaml": "{name: zip, in: query, required: true, schema: {$ref: ../types/zip.yaml}, example: 01006}",
}
SHARED = "components: {examples: {Zip: {value: 01006}, Home: {value: {zip: 01006, kilos: 2.50}}}}\n"


def publish(folder, path_item, head=HEAD):
    """Return the pages and the download of an API with one path."""
    project = open_sources(folder, f"{head}paths: {{/parcels: {path_item}}}\n{SHARED}", FILES)
    project.generate(output=Output(format="markdown", folder=str(folder / "out")))
    pages = "".join(page.read_text(encoding="utf-8") for page in (folder / "out").rglob("*.md"))
    return pages, json.dumps(read_copy(project))


@pytest.mark.parametrize(
    "keys",
    [
        "schema: {type: string}, examples: {a: {$ref: '#/components/examples/Zip'}}",
        "schema: {type: string}, examples: {a: {$ref: examples/zip.yaml}}",
        "schema: {$ref: types/zip.yaml}, example: 01006",
        "schema: {$ref: types/zip.yaml}, examples: {a: {$ref: '#/components/examples/Zip'}}",
        "schema: {allOf: [{$ref: types/zip.yaml}], example: 01006}",
        None,
    ],
)
def test_a_parameter_is_sent_as_typed(tmp_path, keys):
    parameter = f"{{name: zip, in: query, required: true, {keys}}}" if keys else "{$ref: parts/zip.yaml}"
    pages, download = publish(tmp_path, GET % parameter)

    assert "/parcels?zip=01006" in pages
    assert ('"01006"' in download, ": 1006" in download) == (True, False)


@pytest.mark.parametrize(
    "example",
    [
        "example: {zip: 01006, kilos: 2.50}",
        "example: {$ref: examples/data.yaml}",
        "examples: {a: {$ref: '#/components/examples/Home'}}",
        "examples: {a: {$ref: 'examples/all.yaml#/Again'}}",
        "examples: {a: {value: {$ref: examples/data.yaml}}}",
    ],
)
def test_a_body_keeps_its_strings_and_its_numbers(tmp_path, example):
    pages, download = publish(tmp_path, POST % f"{{schema: {{$ref: types/address.yaml}}, {example}}}")

    assert ('"zip": "01006"' in pages, '"kilos": 2.5' in pages) == (True, True)
    assert '{"zip": "01006", "kilos": 2.5}' in download


def test_a_value_stays_a_number_if_an_alternative_in_another_file_is_one(tmp_path):
    schema = "{oneOf: [{$ref: types/kilos.yaml}, {type: string, enum: [any]}], default: 2.50}"
    pages, download = publish(tmp_path, GET % f"{{name: kilos, in: query, schema: {schema}}}")

    assert ("2.50" in pages, '"default": 2.5' in download) == (False, True)


def test_a_value_is_a_string_if_the_alternatives_in_all_files_are(tmp_path):
    schema = "{oneOf: [{$ref: types/zip.yaml}, {type: string, enum: [any]}], default: 01006}"
    pages, download = publish(tmp_path, GET % f"{{name: zip, in: query, schema: {schema}}}")

    assert ("01006" in pages, '"default": "01006"' in download) == (True, True)


def test_a_server_variable_is_sent_as_typed(tmp_path):
    server = "{url: 'https://parcels.example/v{v}', variables: {v: {default: 2.10, enum: [2.10, 3]}}}"
    pages, download = publish(tmp_path, GET % "", HEAD.replace("{url: 'https://parcels.example'}", server))

    assert "/v2.10/parcels" in pages
    assert '{"default": "2.10", "enum": ["2.10", "3"]}' in download
