"""Any number of tabs can show the live preview, and each shows the project's present state."""

import contextlib

import pytest
from apiglot.site.assembly.preview import ROOT_PAGES, Preview
from playwright.sync_api import expect

# Under automation every tab is visible, so a tab is told what a real window would tell it.
SET_HIDDEN = """hidden => {
  Object.defineProperty(document, "hidden", {value: hidden, configurable: true});
  document.dispatchEvent(new Event("visibilitychange"));
}"""


def serve(folder, text, port=0):
    (folder / "index.html").write_text(f"<!doctype html><h1>{text}</h1>")
    preview = Preview("127.0.0.1", port)
    preview.folders[ROOT_PAGES] = folder
    preview.notify()
    return contextlib.closing(preview)


@pytest.fixture
def window(browser):
    with browser.new_context() as context:
        yield context


def open_tab(window, preview, *, is_hidden):
    tab = window.new_page()
    tab.goto(preview.address, timeout=20_000)
    tab.evaluate(SET_HIDDEN, is_hidden)
    return tab


def test_more_tabs_load_than_a_browser_has_connections_and_each_catches_up(window, tmp_path):
    with serve(tmp_path, "First") as preview:
        tabs = [open_tab(window, preview, is_hidden=True) for _ in range(8)]
        (tmp_path / "index.html").write_text("<!doctype html><h1>Second</h1>")
        preview.notify(pages=("/",))

        for tab in (tabs[0], tabs[-1]):
            expect(tab.get_by_role("heading")).to_have_text("First")
            tab.evaluate(SET_HIDDEN, arg=False)
            expect(tab.get_by_role("heading")).to_have_text("Second")


def test_a_hidden_tab_catches_up_after_a_restart(window, tmp_path):
    with serve(tmp_path, "First") as preview:
        tab = open_tab(window, preview, is_hidden=True)

    with serve(tmp_path, "Second", preview.port):
        tab.evaluate(SET_HIDDEN, arg=False)

        expect(tab.get_by_role("heading")).to_have_text("Second")


def test_an_error_is_on_new_and_reloaded_pages_until_it_is_repaired(window, tmp_path):
    with serve(tmp_path, "First") as preview:
        preview.notify(error="a mistake")
        tab = open_tab(window, preview, is_hidden=False)
        expect(tab.get_by_role("alert")).to_have_text("a mistake")
        tab.reload()
        expect(tab.get_by_role("alert")).to_have_text("a mistake")

        preview.notify(pages=())

        expect(tab.get_by_role("alert")).to_have_count(0)
