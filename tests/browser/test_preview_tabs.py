"""Any number of tabs can show the live preview, and each shows the project's present state."""

import contextlib
from urllib.parse import quote

import pytest
from apiglot.site.assembly.preview import ROOT_PAGES, Preview
from mkdocs.structure.files import File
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


def test_a_notice_can_be_closed(window, tmp_path):
    with serve(tmp_path, "First") as preview:
        tab = open_tab(window, preview, is_hidden=False)
        preview.notify(pages=(), error="a mistake")
        expect(tab.get_by_role("alert")).to_contain_text("a mistake")

        tab.get_by_role("button", name="Close").click()

        expect(tab.get_by_role("alert")).to_have_count(0)


def test_a_hidden_tab_catches_up_after_a_restart(window, tmp_path):
    with serve(tmp_path, "First") as preview:
        tab = open_tab(window, preview, is_hidden=True)

    with serve(tmp_path, "Second", preview.port):
        tab.evaluate(SET_HIDDEN, arg=False)

        expect(tab.get_by_role("heading")).to_have_text("Second")


@pytest.mark.parametrize(
    ("name", "opened"),
    [("안내", "안내/"), ("a b", "a b/"), ("a", "a/index.html"), ("c++ (1)", "c++ (1)/"), ("100%", "100%/")],
)
def test_a_page_reloads_however_its_url_is_written(window, tmp_path, name, opened):
    page = tmp_path / "ko" / name / "index.html"
    page.parent.mkdir(parents=True)
    page.write_text("<!doctype html><h1>First</h1>")
    url = File(f"{name}.md", None, "", use_directory_urls=True).url
    with serve(tmp_path, "Home") as preview:
        tab = window.new_page()
        tab.goto(f"{preview.address}ko/{opened}")
        page.write_text("<!doctype html><h1>Second</h1>")

        preview.notify(pages=(f"/ko/{url}",))

        expect(tab.get_by_role("heading")).to_have_text("Second")
        assert {"ko": url} == preview.opened


@pytest.mark.parametrize("file", ["", "tree.json", "originals.json?v=1"])
def test_a_page_reloads_with_another_one_from_which_it_has_loaded_text(window, tmp_path, file):
    with serve(tmp_path, "First") as preview:
        tab = open_tab(window, preview, is_hidden=False)
        # A browser lists only the first 250 downloads of a page.
        tab.evaluate("performance.setResourceTimingBufferSize(0)")
        tab.evaluate("url => fetch(url).then(response => response.text())", f"/안내/{file}")
        (tmp_path / "index.html").write_text("<!doctype html><h1>Second</h1>")
        preview.notify(pages=("/other/",))
        preview.notify(error="a mistake")
        expect(tab.get_by_role("alert")).to_be_visible()
        expect(tab.get_by_role("heading")).to_have_text("First")

        preview.notify(pages=(f"/{quote('안내')}/",))

        expect(tab.get_by_role("heading")).to_have_text("Second")


def test_an_error_is_on_new_and_reloaded_pages_until_it_is_repaired(window, tmp_path):
    with serve(tmp_path, "First") as preview:
        preview.notify(error="a mistake")
        tab = open_tab(window, preview, is_hidden=False)
        expect(tab.get_by_role("alert")).to_contain_text("a mistake")
        tab.reload()
        expect(tab.get_by_role("alert")).to_contain_text("a mistake")

        preview.notify(pages=())

        expect(tab.get_by_role("alert")).to_have_count(0)
