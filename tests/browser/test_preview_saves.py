"""`apiglot serve` shows each save in the open page, whichever file the page takes its text from."""

import json
import re

import pytest
from playwright.sync_api import expect

from tests.browser.field_tree import click_name, row
from tests.compat.editing import edit_entry
from tests.rest.pages import describe_api, json_body
from tests.support.command_line import run_apiglot
from tests.support.installed_commands import serving, wait_for_text
from tests.support.small_sources import write

BOOKS = "uk/reference/operations/books/"
BORN = "The year of birth."


@pytest.fixture
def project(tmp_path):
    schemas = {
        "Book": {"properties": {"margin": {"type": "string"}, "author": {"$ref": "#/components/schemas/Author"}}},
        "Author": {"properties": {"born": {"type": "integer", "description": BORN}}},
    }
    body = json_body({"$ref": "#/components/schemas/Book"})
    operation = {"tags": ["Books"], "requestBody": body, "responses": {"204": {"description": "Added."}}}
    write(tmp_path, {"api.json": json.dumps(describe_api({"/books": {"post": operation}}, schemas))})
    run_apiglot("init", ".", "api.json", "--locales", "en,uk", cwd=tmp_path)
    return tmp_path


@pytest.fixture
def page(browser):
    with browser.new_context() as context:
        yield context.new_page()


def test_a_nested_field_from_another_page_shows_its_new_translation(project, page):
    with serving("apiglot", "serve", "--locale", "uk", "--port", "{port}", cwd=project) as url:
        wait_for_text(url + BOOKS, "margin")
        page.goto(url + BOOKS)
        click_name(page, "author")
        expect(row(page, "author.born")).to_contain_text(BORN)

        edit_entry(project, BORN, "Рік народження.")

        expect(row(page, "author.born")).to_contain_text("Рік народження.")


def test_a_hide_pattern_that_matches_nothing_is_shown_and_stops_nothing(project, page, capfd):
    settings = (project / "apiglot.yml").read_text(encoding="utf-8")
    write(project, {"apiglot.yml": f"{settings}\nhide: [Book.margn]\n"})
    error = page.locator("pre[role=alert]")
    with serving("apiglot", "serve", "--locale", "uk", "--port", "{port}", cwd=project) as url:
        wait_for_text(url + BOOKS, "margin")
        page.goto(url + BOOKS)
        expect(error).to_contain_text("Book.margn")

        edit_entry(project, "Added.", "Додано.")
        expect(page.locator("article")).to_contain_text("Додано.")
        expect(error).to_contain_text("Book.margn")

        write(project, {"apiglot.yml": f"{settings}\nhide: [Book.margin]\n"})
        expect(page.locator("article")).not_to_contain_text("margin")
        expect(error).to_have_count(0)

        write(project, {"apiglot.yml": f"{settings}\nhide: [Book.margins]\n"})
        expect(error).to_contain_text("Book.margins")

    assert re.findall(r"(\S+) matches nothing", capfd.readouterr().err) == ["Book.margn", "Book.margins"]
