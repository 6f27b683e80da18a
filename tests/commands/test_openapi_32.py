"""The additions of OpenAPI 3.2 reach pages, catalogs, the diff and translated sources."""

import html
import re
from pathlib import Path

import polib
import pytest
import yaml
from apiglot.changes.diff import find_changes
from apiglot.model.api import MediaType, Omission, TagGroup
from msgspec.structs import replace

from tests.changes.verdict_cases import worst_effect
from tests.sources.build import SPECS, api, document, left_out, text
from tests.support.command_line import run_apiglot

KILNS = (SPECS / "rest/openapi-3.2.yaml").read_text(encoding="utf-8")
WORDS = {
    "Pottery studio": "Гончарна майстерня",
    "Kiln control": "Керування печами",
    "Find firings": "Знайти випали",
    "Inspect the kilns": "Оглянути печі",
    "The firing has started": "Випал розпочато",
    "The temperature inside.": "Температура всередині.",
    "One event for each reading.": "Одна подія на кожен вимір.",
}


@pytest.fixture(scope="module")
def page(apiglot, tmp_path_factory):
    folder = tmp_path_factory.mktemp("kilns")
    result = apiglot("generate", SPECS / "rest/openapi-3.2.yaml", "--format", "markdown", "--output", folder)
    assert result.exit_code == 0, result.output
    markdown = (folder / "operations/kilns.md").read_text(encoding="utf-8")
    return html.unescape(re.sub(r"</?code[^>]*>", "`", markdown))


@pytest.mark.parametrize(
    "expected",
    [
        "# Kiln control",
        """--data-raw '{"program": "slow-bisque", "hold": 20}'""",
        '"program": "glaze"',
        "cones=4,6",
        "raku",
        "The firing has started",
        'curl -X QUERY "https://kilns.example.com/kilns"',
        'curl -X PROPFIND "https://kilns.example.com/kilns"',
        "Parameters not shown here: `selector`",
        'curl "https://kilns.example.com/kilns/feed?kiln=7"',
        "Stream of items: `application/jsonl`",
        "The temperature inside.",
        '{"celsius": 950}',
        "event: reading",
        '<kiln id="7">cooling</kiln>',
    ],
)
def test_the_page_shows_each_addition(page, expected):
    assert expected in page


def test_only_the_unreadable_parameter_is_left_out():
    assert [("parameter-location", "querystring selector")] == left_out(text(KILNS))


def with_tags(*tags):
    return document({"openapi": "3.2.0", "tags": tags, "paths": {"/a": {"get": {"tags": ["c"]}}}})


def test_nested_tags_are_listed_under_the_outermost_one():
    nested = [{"name": "c", "parent": "b"}, {"name": "b", "parent": "a"}, {"name": "d", "parent": "a"}]

    (source,) = api(with_tags(*nested, {"name": "a", "summary": "All"})).sources

    assert (TagGroup(name="All", tags=("a", "b", "c", "d")),) == source.tag_groups


@pytest.mark.parametrize("parent", ["c", "undeclared"])
def test_a_parent_that_leads_nowhere_is_reported(parent):
    source = with_tags({"name": "c", "parent": parent})

    assert () == api(source).sources[0].tag_groups
    assert [("annotation", "parent")] == left_out(source)


@pytest.mark.parametrize("method", ["GET", "NOT ONE", "$(reboot)"])
def test_a_wrong_additional_method_is_reported(method):
    source = document({"openapi": "3.2.0", "paths": {"/a": {"get": {}, "additionalOperations": {method: {}}}}})

    assert ["GET /a"] == [operation.request for operation in api(source).standalone_operations]
    assert [("operation-keyword", method)] == left_out(source)


def with_stream(**media):
    post = {"requestBody": {"content": {"application/jsonl": media}}}
    return document({"openapi": "3.2.0", "paths": {"/a": {"post": post}}})


def test_a_schema_beside_the_item_schema_limits_the_stream():
    (operation,) = api(
        with_stream(schema={"maxItems": 5}, itemSchema={"type": "integer", "minimum": 1})
    ).standalone_operations

    body = operation.body
    assert ("[]integer", 5, 1) == (str(body.type), body.facts.max_items, body.facts.items.minimum)
    assert [("operation-keyword", "schema")] == left_out(with_stream(schema={"type": "string"}, itemSchema={}))


@pytest.mark.parametrize(
    ("old", "new", "rule"),
    [
        ("celsius: {type: integer", "celsius: {type: string", "type-changed"),
        ("since: {type: string}", "since: {type: integer}", "type-changed"),
        ("PROPFIND:", "REPORT:", "operation-removed"),
        ("kiln: {type: integer, example: 7}", "kiln: {type: integer, example: 7, maximum: 9}", "bound-tightened"),
        ("nodeType: attribute", "nodeType: element", "serialization-changed"),
    ],
)
def test_the_diff_finds_a_breaking_change(old, new, rule):
    changes = list(find_changes(api(text(KILNS)), api(text(KILNS.replace(old, new)))))

    assert rule in {change.rule for change in changes}
    assert worst_effect(changes) == "breaking"


def test_the_diff_finds_another_example():
    assert list(find_changes(api(text(KILNS)), api(text(KILNS.replace("hold: 20", "hold: 30")))))


def test_an_item_schema_that_an_earlier_release_skipped_is_no_change():
    stored = api(with_stream())
    assert (MediaType(name="application/jsonl"),) == stored.standalone_operations[0].body.content
    omission = Omission(reason="operation-keyword", what="itemSchema", explanation="not supported")
    stored = replace(stored, sources=(replace(stored.sources[0], left_out=(omission,)),))

    assert [] == list(find_changes(stored, api(with_stream(itemSchema={"type": "integer"}))))


@pytest.fixture
def run(tmp_path, monkeypatch):
    """Runs a command in a project that has imported the document."""
    monkeypatch.chdir(tmp_path)
    Path("en.yaml").write_text(KILNS, encoding="utf-8")
    settings = 'locales: [en, uk]\nsite: false\noutputs: [{format: source, folder: "out/{locale}.yaml"}]\n'
    Path("apiglot.yml").write_text(settings, encoding="utf-8")
    run_apiglot("import", "en.yaml", "--update")
    return run_apiglot


@pytest.mark.slow
def test_a_translated_document_goes_through_the_catalogs(run):
    translated = KILNS
    for english, ukrainian in WORDS.items():
        translated = translated.replace(english, ukrainian)
    # A translation may rename a parent, which no operation names.
    Path("uk.yaml").write_text(translated.replace("studio", "майстерня"), encoding="utf-8")

    harvest = run("harvest", "--locale", "uk", "uk.yaml", "--source-pages", "en.yaml", "--accept")
    run("generate")
    run("generate", "--format", "markdown", "--locale", "uk", "--output", "md")

    assert "parent" not in harvest.output
    assert yaml.safe_load(translated) == yaml.safe_load(Path("out/uk.yaml").read_text(encoding="utf-8"))
    pages = "".join(file.read_text(encoding="utf-8") for file in Path("md").rglob("*.md"))
    assert [] == [english for english, ukrainian in WORDS.items() if ukrainian not in pages]
    messages = [entry for file in Path("locales").glob("*.pot") for entry in polib.pofile(str(file))]
    assert not [entry for entry in messages if entry.msgid in WORDS and "document." in str(entry.occurrences)]


@pytest.mark.slow
def test_corrections_of_the_additions_reach_the_translated_source(run):
    Path("model/overlay").mkdir(exist_ok=True)
    patch = "patch: {operations: {PROPFIND /kilns: {summary: Check the kilns}}}"
    Path("model/overlay/discovery.yaml").write_text(patch, encoding="utf-8")

    run("update")
    run("generate")

    assert "summary: Check the kilns" in Path("out/uk.yaml").read_text(encoding="utf-8")
