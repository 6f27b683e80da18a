"""Outputs that take only a part of a CommonMark description, or compare two, read it as its page does."""

import json

import pytest
from apiglot import Project
from apiglot.commands.comparing.pages.passages import split_passages

from tests.rest.pages import OK, create_writer, describe_api
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

PAGE = "reference/operations/kilns.md"


def describe_kilns(description="", **more):
    operation = {"tags": ["Kilns"], "description": description, "responses": OK}
    return describe_api({"/kilns": {"get": operation}}, **more)


def read_pages(folder):
    return "".join(file.read_text(encoding="utf-8") for file in sorted(folder.rglob("*.md")))


def test_the_menu_of_servers_shows_no_comment():
    servers = [
        {"url": "https://a.example", "description": "Live <!-- backstage -->"},
        {"url": "https://b.example", "description": "<p>Sandbox</p>"},
    ]

    page = create_writer(describe_kilns(servers=servers)).render_page(PAGE)

    assert "Live" in page
    assert "Sandbox" in page
    assert "backstage" not in page


def test_the_description_of_a_page_is_not_the_text_of_its_logo():
    tag = {"name": "Kilns", "description": "[![Logo](https://a.example/a.png)](https://a.example)\n\nHot kilns. Go."}

    page = create_writer(describe_kilns(tags=[tag])).render_page(PAGE)

    assert "\ndescription: Hot kilns.\n" in page


def test_another_image_changes_a_passage():
    before, after = (split_passages(f'<p><img src="https://a.example/{name}.png" alt="Plan"></p>') for name in "ab")

    assert before != after


@pytest.mark.slow
def test_a_recorded_release_shows_no_comment(tmp_path):
    def describe(text, note):
        info = {"description": f"<!-- {note} -->Hot."}
        return json.dumps(describe_kilns(f"{text} <!-- Backstage. {note}. -->", info=info))

    write(tmp_path, {"old.json": describe("Lists kilns.", "Unsold"), "api.json": describe("Lists ovens.", "Unpaid")})
    Project.create(tmp_path, locales=("en",)).import_sources(tmp_path / "api.json")
    project = Project.load(tmp_path)

    release = project.record_release("2.0", project.diff(tmp_path / "old.json", api_only=True))

    assert [(change.base, change.revision) for change in release.changes] == [("Lists kilns.", "Lists ovens.")]


@pytest.mark.slow
def test_the_markdown_export_keeps_paragraphs_apart_and_marks_headers(tmp_path):
    description = "- One\n\n  Two\n\n| Cone |\n|---|\n| Six |\n\n<table><tr><td>Bare</td></tr></table>"
    write(tmp_path, {"api.json": json.dumps(describe_kilns(description))})

    run_apiglot("generate", tmp_path / "api.json", "--format", "markdown", "--output", tmp_path / "out")

    pages = read_pages(tmp_path / "out")
    assert "<li>One<br/><br/>Two</li>" in pages
    assert "<table><tr><th>Cone</th></tr><tr><td>Six</td></tr></table>" in pages
    assert "<table><tr><td>Bare</td></tr></table>" in pages
