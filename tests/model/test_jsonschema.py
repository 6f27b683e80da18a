"""The published JSON Schemas say what the loader takes."""

import json
import re
from pathlib import PurePosixPath

from apiglot.bundled import bundled_path
from apiglot.workspace.model_writing import read_editor_schemas

from tests.model.apis import dump_model, small_api
from tools.editor_schemas import format_schemas

SCHEMAS = {path: json.loads(text) for path, text in read_editor_schemas(has_operation_sets=True).items()}


def test_the_shipped_schemas_are_up_to_date():
    shipped = {file.name: file.read_text("utf-8") for file in bundled_path("schemas").glob("*.json")}
    current = format_schemas()

    stale = [name for name in sorted(shipped | current) if shipped.get(name) != current.get(name)]

    assert [] == stale, "run `make docs`"


def test_every_kind_of_file_has_a_schema():
    names = ["api", "apiglot", "changes", "definition", "discovery", "operations", "overlay", "parameters", "resource"]

    assert [f".schema/{name}.json" for name in names] == list(SCHEMAS)


def test_every_file_leads_to_a_schema_that_is_written():
    for path, text in dump_model(small_api()):
        address = re.match(r"# yaml-language-server: \$schema=(\S+)\n", text)
        assert address
        place = PurePosixPath(path).parent
        for part in PurePosixPath(address[1]).parts:
            place = place.parent if part == ".." else place / part
        assert str(place) in SCHEMAS


def test_unknown_keys_are_refused_and_required_ones_are_named():
    resource = SCHEMAS[".schema/resource.json"]

    assert resource["additionalProperties"] is False
    assert ["version", "kind", "plural", "scope", "definitions"] == resource["required"]


def test_hints_are_the_docstrings_of_the_records():
    field = SCHEMAS[".schema/resource.json"]["$defs"]["Field"]["properties"]

    assert "How server-side apply merges the list (x-kubernetes-list-type)." == field["list_type"]["description"]
    assert "int-or-string" in field["type"]["description"]


def test_every_reference_resolves():
    for schema in SCHEMAS.values():
        names = set(re.findall(r'"#/\$defs/(\w+)"', json.dumps(schema)))
        assert names <= set(schema.get("$defs", {}))


def test_tuples_are_written_as_draft_7_reads_them():
    fields = SCHEMAS[".schema/resource.json"]["$defs"]["Union"]["properties"]["fields"]

    assert 2 == len(fields["items"]["items"])
    assert fields["items"]["additionalItems"] is False
