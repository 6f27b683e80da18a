"""A report shows what a document holds; it commands no terminal, no runner of GitHub and no reader of Markdown."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
from apiglot.output import sanitize_json, sanitize_line, sanitize_text
from markdown_it import MarkdownIt

from tests.security.control_characters import COMMAND, acting
from tests.security.documents import GROUP, openapi
from tests.security.hostile import diff_in_formats
from tests.security.reading import PageReader
from tests.support.command_line import run_apiglot


@pytest.fixture(scope="module")
def other(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The hostile document, with every text changed, every other field gone and some names new."""
    document = openapi()
    for definition in document["definitions"].values():
        definition["description"] = f"{definition['description']} changed"
        properties: dict[str, Any] = definition["properties"]
        for number, name in enumerate(list(properties)):
            properties[name]["description"] = f"{properties[name].get('description', '')} changed"
            if number % 2 and name not in {"apiVersion", "kind"}:
                properties[f"new {name}"] = properties.pop(name)
    path = tmp_path_factory.mktemp("other") / "other.json"
    path.write_text(json.dumps(document), encoding="utf-8")
    return path


@pytest.fixture(scope="module")
def reports(hostile: Path, other: Path) -> dict[str, str]:
    words = (hostile / "api.json", other, "--fail-on", "none")
    # Only JSON is escaped further when it is printed, and annotations can only be printed.
    diffs = diff_in_formats(other.parent, "json", ("markdown",), *words)
    diffs |= diff_in_formats(other.parent, "github", ("text",), *words)
    found = {f"diff {form}": report for form, report in diffs.items()}
    for form in ("text", "github", "json"):
        found[f"check {form}"] = run_apiglot("--project", hostile, "check", "--format", form, exit_code=None).stdout
    for form in ("text", "json"):
        found[f"stats {form}"] = run_apiglot("--project", hostile, "stats", "--format", form).stdout
    return found


def test_reports_hold_nothing_that_a_terminal_obeys(reports: dict[str, str]):
    assert {} == {name: letters[:5] for name, text in reports.items() if (letters := acting(text))}


def test_reports_say_something_of_what_is_hostile(reports: dict[str, str]):
    assert [] == [name for name in reports if name.startswith("diff") and "pwned" not in reports[name]]


def test_text_reports_command_no_runner(reports: dict[str, str]):
    texts = {name: text for name, text in reports.items() if not name.endswith("github")}

    assert {} == {name: found for name, text in texts.items() if (found := COMMAND.findall(text))}


def test_annotations_are_ours_alone(reports: dict[str, str]):
    ours = re.compile(r"::(?:error|warning|notice) (?:(?:file|line|title)=[^:,\n]*,?)+::[^\r\n]*")

    verdict, *lines = (*reports["diff github"].splitlines(), *reports["check github"].splitlines())

    assert re.fullmatch(r"Passed: --fail-on is none, despite \d+ API errors", verdict)
    assert [] == [line for line in lines if not ours.fullmatch(line)]


def test_json_reports_can_be_read(reports: dict[str, str]):
    for name in ("diff json", "check json", "stats json"):
        assert 1 == json.loads(reports[name])["schema_version"]


def test_json_report_holds_names_as_the_document_does(reports: dict[str, str]):
    fields = {change["field"] for change in json.loads(reports["diff json"])["changes"]}

    assert {"\x1b[31mred", "\u202erev", "tab\there"} & fields


def test_comment_holds_no_foreign_element_and_no_mention(reports: dict[str, str]):
    read = PageReader(MarkdownIt("commonmark").enable("table").render(reports["diff markdown"]))

    assert [] == [fault for fault in read.faults if "comment ' apiglot diff '" not in fault and "closes" not in fault]
    assert [] == [link for link in read.links if not link.startswith(("http", "#"))]


@pytest.mark.parametrize(
    "text",
    [
        "::error::x",
        "a\n::error::x",
        "  ::set-output name=x::y",
        "x ##[error]y",
        "a\r::error::x",
        "\x1b[31m",
        "\x9b",
        "\u202e",
    ],
)
def test_a_line_for_people_commands_nobody(text: str):
    assert [] == acting(sanitize_line(text))
    assert None is COMMAND.search(sanitize_line(text))
    assert "\n" not in sanitize_line(text)
    assert None is COMMAND.search(sanitize_text(text))


@pytest.mark.parametrize("text", ["\x9b", "\u202e", "\U000e0041", "x ##[error]y", "\\##[", "\ud800"])
def test_harmless_json_says_the_same(text: str):
    shown = sanitize_json(json.dumps({"a": text}, ensure_ascii=False))

    assert {"a": text} == json.loads(shown)
    assert [] == acting(shown)
    assert None is COMMAND.search(shown)


@pytest.mark.parametrize("name", ["x\n::error::forged.json", "\x1b[31mred.json", "a ##[error]b.json", "..\u202e.json"])
def test_message_of_an_error_commands_nobody(hostile: Path, tmp_path: Path, name: str):
    (tmp_path / name).write_text("{", encoding="utf-8")
    result = run_apiglot("--project", hostile, "import", tmp_path / name, exit_code=None)

    assert 3 == result.exit_code
    assert [] == acting(result.stderr)
    assert None is COMMAND.search(result.stderr)
    assert 1 == len(result.stderr.splitlines())


def test_summary_of_an_import_is_a_line_an_entry(hostile: Path, tmp_path: Path):
    document = openapi()
    document["definitions"]["org.example.hostile.v1.Texts"]["x-odd\n::error::forged \x1b[31m"] = 1
    (tmp_path / "odd.json").write_text(json.dumps(document), encoding="utf-8")
    result = run_apiglot(
        "--project", hostile, "import", tmp_path / "odd.json", "--check", "--only", GROUP, exit_code=None
    )

    assert "x-odd" in result.stderr
    assert None is COMMAND.search(result.stderr)
    assert [] == acting(result.stderr)
