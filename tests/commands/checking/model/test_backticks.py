"""An unpaired backtick beside code swaps code and prose, so it is a warning in a hand-written description."""

import json
from pathlib import Path

import pytest
from apiglot.commands.checking.model.handwritten import check_handwritten_files
from apiglot.workspace.state import ProjectState

from tests.changes.schemas.families import write_document
from tests.model.short_forms.lamp import LAMP, PAGE
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

SLIP = "Use `fast for tea and `slow` for soup."
FIELD = f"{LAMP}  - name: note\n    type: string\n"
"""The next line is the 18th."""


def check(folder: Path, files: dict[str, str]) -> list[tuple[str, int]]:
    write(folder, {"apiglot.yml": "locales: [en]\n", f"model/{PAGE}": LAMP} | files)
    findings = [finding for finding in check_handwritten_files(ProjectState(folder)) if "backtick" in finding.advice]
    assert all((finding.check, finding.severity) == ("model-invalid", "warning") for finding in findings)
    return [(finding.file, finding.line) for finding in findings]


@pytest.mark.parametrize(
    ("description", "is_reported"),
    [
        (SLIP, True),
        ("Use `fast` or slow`.", True),
        ("Use `a or `b`.\n\nUse `c or `d`.", True),
        ("Modes:\n\n- `fast or `slow`\n- `off`", True),
        ("Write \\` or `x`.", True),  # The backslash does not keep it from opening code.
        ("Write `` ` `` or `x`.", False),
        ("Write `x` or \\`.", False),
        ("Use `\\` or `/`.", False),
        ("Press the ` key.\n\nThen type `x`.", False),
        ("The ``first'' and the ``", False),
        ("Run `x`:\n\n```\necho `date` `\n```", False),
        ("Run `x`:\n\n> ```\n> echo `date` `\n> ```", False),
    ],
)
def test_only_an_unpaired_backtick_beside_code_is_reported(tmp_path: Path, description: str, *, is_reported: bool):
    found = check(tmp_path, {f"model/{PAGE}": f"{FIELD}    description: {json.dumps(description)}\n"})

    assert ([(f"model/{PAGE}", 18)] if is_reported else []) == found


@pytest.mark.parametrize(
    ("name", "text", "line"),
    [
        (PAGE, f"{FIELD}    enum:\n    - value: a\n      description: {SLIP}\n", 20),
        (PAGE, f"{FIELD}    enum: [a]\n    values:\n    - value: a\n      description: {SLIP}\n", 21),
        ("discovery.yaml", f"operations:\n- description: {SLIP}\n  id: a\n  method: GET\n  path: /a\n", 2),
        ("discovery.yaml", f"operations:\n- summary: {SLIP}\n  id: a\n  method: GET\n  path: /a\n", 2),
        ("operations.yaml", f"sets:\n  mine: {{extends: standard, all: {{description: {SLIP}}}}}\n", 2),
        ("parameters.yaml", f"parameters:\n- {{key: a, name: a, in: query, type: string, description: {SLIP}}}", 2),
        (f"overlay/{PAGE}", f"texts:\n  LampSpec.watts: {SLIP}\n", 2),
    ],
)
def test_every_description_that_authors_write_is_checked(tmp_path: Path, name: str, text: str, line: int):
    assert [(f"model/{name}", line)] == check(tmp_path, {f"model/{name}": text})


def test_the_data_of_an_example_is_no_description(tmp_path: Path):
    assert [] == check(tmp_path, {f"model/{PAGE}": f"{FIELD}    example: {{description: {SLIP}}}\n"})


def test_imported_descriptions_are_spared_in_the_files_that_they_share(tmp_path: Path):
    source = json.loads(write_document({"Pot": {"type": "object", "description": SLIP}}, "Pot"))
    parameter = {"name": "mode", "in": "query", "description": SLIP, "schema": {"type": "string"}}
    source["paths"]["/t"]["post"] |= {"description": SLIP, "parameters": [parameter]}
    write(tmp_path, {"apiglot.yml": "locales: [en]\n", "api.json": json.dumps(source)})
    run_apiglot("import", tmp_path / "api.json", "--project", tmp_path)
    own = {
        "model/parameters.yaml": f"- {{key: a, name: a, in: query, type: string, description: {SLIP}}}\n",
        "model/discovery.yaml": f"- {{id: a, method: GET, path: /a, parameters: [a], description: {SLIP}}}\n",
    }
    files = {name: (tmp_path / name).read_text() + entry for name, entry in own.items()}

    assert sorted((name, text.count("\n")) for name, text in files.items()) == sorted(check(tmp_path, files))
