"""Copies of the last release's theme files still work, alone or all together. tests/compat has the page templates."""

import re

import pytest
from apiglot.bundled import bundled_path
from apiglot.fragments.long_pages import BATCH_SCRIPT, shorten_script
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.field_tree import arrived, row
from tests.browser.rest_controls import choose, read
from tests.browser.search_box import ready, results
from tests.compat.archives import NEWEST, read_folder
from tests.compat.editing import edit_entry
from tests.support.command_line import run_apiglot
from tests.support.small_sources import LAMP, rest_document, write

pytestmark = pytest.mark.slow

FILES = read_folder(f"{NEWEST}/templates/theme")
LAMP_PAGE = "uk/reference/light/lamp-v1/"
NOT_IN_CACHED_PAGE = "assets/place.js"
"""A browser can have a page of 0.19.0 and get the current scripts. An empty file stands for the one that it omits."""


def has_changed(name):
    current = bundled_path("templates", "theme", name)
    return not current.is_file() or current.read_bytes() != FILES[name]


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    servers = [{"url": "https://shop.example"}, {"url": "https://sandbox.example"}]
    folder = write(
        tmp_path_factory.mktemp("shop"), {"lamp.yaml": LAMP, "api.json": rest_document("/bulbs", servers=servers)}
    )
    run_apiglot("init", ".", "lamp.yaml", "api.json", "--locales", "en,uk", cwd=folder)
    edit_entry(folder, "The power of the bulb.", "Потужність лампочки.")
    return folder


@pytest.fixture(params=["all", *filter(has_changed, FILES), NOT_IN_CACHED_PAGE])
def tab(request, project, tabs, tmp_path):
    for name in FILES if request.param == "all" else [request.param]:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_bytes(FILES.get(name, b""))
    write(project, {"mkdocs.uk.yml": f"theme: {{custom_dir: '{tmp_path}'}}\n"})
    write(tmp_path, {"copies.txt": request.param})
    run_apiglot("build", "--strict", cwd=project)
    assert (project / "site/uk/copies.txt").read_text() == request.param
    with serving(project / "site") as address, tabs.lent(address) as lent:
        yield lent


def use_tree(tab):
    page = tab.open(f"{LAMP_PAGE}#path=spec.watts")
    arrived(page, "spec.watts")
    expect(page.locator(".fields-fragment pre")).to_contain_text("watts:")
    page.locator(".fields-filter input").fill("color")
    expect(row(page.locator("[role=tree].found"), "spec.color")).to_be_visible()


def show_originals(tab):
    page = tab.open(LAMP_PAGE)
    page.locator(".apiglot-switch button").click()
    expect(page.locator("dt[id$='-watts'] + dd .original")).to_contain_text("The power of the bulb.")


def search(tab):
    page = tab.open("uk/")
    ready(page)
    assert results(page, "watts").best().startswith("reference/light/lamp-v1/")


def switch_language(tab):
    page = tab.open(LAMP_PAGE)
    page.locator(".md-select button").hover()
    page.locator(".md-select a[hreflang=en]").click()
    page.wait_for_url("**/en/reference/light/lamp-v1/**")


def choose_a_sample(tab):
    page = tab.open("uk/reference/operations/bulbs/")
    choose(page, "Python")
    page.get_by_label("Сервер").select_option(index=1)
    assert re.search(r'requests.get\( ?"https://sandbox.example/bulbs"', read(page.locator(".cmd pre > code")))


@pytest.mark.ci_cases(tab=["all", "main.html", NOT_IN_CACHED_PAGE])
def test_a_reader_can_use_the_site(tab):
    for step in (use_tree, show_originals, search, switch_language, choose_a_sample):
        step(tab)

    assert tab.troubles == []


def test_the_inline_script_of_long_pages_keeps_the_hash_that_owners_have_copied():
    """Owners copy the Content Security Policy into their server's settings, and it allows this script by its hash.

    After any change to the script's code, browsers would block it there.
    """
    current = bundled_path("templates", "theme", BATCH_SCRIPT).read_text(encoding="utf-8")

    assert shorten_script(current) == shorten_script(FILES[BATCH_SCRIPT].decode())
