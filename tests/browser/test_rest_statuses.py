"""The list of an operation's statuses, the tab stops of its samples, and the sidebar of a REST site."""

import pytest
from playwright.sync_api import expect

from tests.browser.rest_sites import serving_document
from tests.browser.screens import resize
from tests.rest.pages import describe_api, json_body

PAGE = "en/reference/operations/locks/"
KEYS = "en/reference/operations/keys/"
PHONE = {"width": 360, "height": 740}
WIDE = {"width": 1366, "height": 900}
LONG = "The lock cannot be opened in its present state, as [the guide](https://example.org/) explains. " * 3
ERRORS = {str(code): f"{LONG}Clipped {code}.\n\n{LONG}\n\nLast words {code}." for code in range(400, 410)}
MEANINGS = {"200": "Opened.", **ERRORS, "422": "- No key\n- Wrong key", "503": "| Code |\n|---|\n| busy |"}


def describe_locks():
    def describe_body(*names):
        return json_body({"properties": {name: {"type": "string"} for name in names}})

    responses = {code: {"description": text} for code, text in MEANINGS.items()}
    responses["200"]["content"] = describe_body(*(f"pin{number}" for number in range(60)))["content"]
    responses["409"]["content"] = describe_body("reason")["content"]
    responses["409"]["headers"] = {"X-Wait": {"schema": {"type": "integer"}}}
    # Django REST framework leaves most descriptions empty.
    sparse = {"200": "", "204": "", "400": "Unknown key<br>or lock.", "404": "", "409": "In use."}
    paths = {
        "/locks": {"get": {"tags": ["Locks"], "responses": responses}},
        "/keys": {
            "get": {"tags": ["Keys"], "responses": {code: {"description": text} for code, text in sparse.items()}},
            "put": {"tags": ["Keys"], "responses": {"200": {"description": ERRORS["400"]}}},
        },
    }
    return describe_api(paths, info={"description": "Opens locks."}, servers=[{"url": "https://locks.example"}])


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    with serving_document(describe_locks(), tmp_path_factory.mktemp("locks")) as served:
        yield served


@pytest.fixture
def page(opened, address):
    tab = opened(viewport=WIDE)
    tab.page.goto(address + PAGE)
    yield tab.page
    assert tab.troubles == []


def find_meaning(page, code):
    return page.locator(f"#get-locks-response-{code} + dd + .meaning-line")


def find_chosen(page):
    return page.locator(".responses-head [aria-selected=true]")


@pytest.mark.parametrize("viewport", [WIDE, PHONE], ids=["wide", "phone"])
def test_every_other_status_has_one_line_of_its_meaning(page, viewport):
    resize(page, viewport)

    lines = page.locator(".meaning-line").locator("visible=true")

    expect(lines).to_contain_text([*["The lock cannot be opened"] * 10, "No key · Wrong key", "busy"])
    assert {line.bounding_box()["height"] for line in lines.all()} == {24}
    expect(page.locator("dt.answer").locator("visible=true")).to_have_count(len(MEANINGS))
    assert page.evaluate("document.documentElement.scrollWidth") <= viewport["width"]


def test_a_meaning_stays_beside_its_status_below_empty_meanings_and_tall_names(opened, address):
    page = opened(viewport=WIDE).page
    page.goto(address + KEYS)
    # The theme of a host site can make a term taller than a line.
    page.add_style_tag(content="dt.answer { min-height: 40px }")

    for code, meaning in (("400", "Unknown key or lock."), ("409", "In use.")):
        term = page.locator(f"#get-keys-response-{code}")
        line = page.locator(f"#get-keys-response-{code} + dd + .meaning-line > p")
        assert line.bounding_box()["y"] == term.bounding_box()["y"]
        expect(line).to_have_text(meaning)


def test_a_narrow_column_of_a_host_site_has_each_meaning_below_its_status(page):
    page.add_style_tag(content=".contract { max-width: 300px }")

    assert find_meaning(page, "400").bounding_box()["width"] == 300


def test_the_description_of_a_lone_status_has_the_full_width(opened, address):
    page = opened(viewport=WIDE).page
    page.goto(address + KEYS)

    term, description = (page.locator(f"#put-keys-response-200{sibling}") for sibling in ("", " + dd"))

    assert description.bounding_box()["x"] == term.bounding_box()["x"]


def test_long_errors_leave_the_fields_near_their_tabs(page):
    tabs, body = (page.locator(selector).first.bounding_box() for selector in (".responses-head", "dt.body"))

    assert body["y"] - tabs["y"] < WIDE["height"] / 2


def test_a_line_chooses_its_status_and_the_labels_name_it(page):
    find_meaning(page, "409").click()

    expect(find_chosen(page)).to_have_text("409")
    expect(find_meaning(page, "409")).to_be_hidden()
    expect(find_meaning(page, "200")).to_be_visible()
    text = page.locator(".response").inner_text()
    assert [words in text for words in ("Last words 409.", "Last words 408.")] == [True, False]
    labels = page.locator(".response .part:not([hidden]) :is(dt.body > strong, .label)")
    expect(labels).to_have_text(["Body of response 409", "Headers of response 409"], use_inner_text=True)


@pytest.mark.parametrize(("words", "code"), [("Last words 404", "404"), ("Clipped 405", "405"), ("Wrong key", "422")])
def test_the_search_of_the_browser_chooses_the_status_of_its_match(opened, address, words, code):
    page = opened(viewport=WIDE).page

    page.goto(f"{address}{PAGE}#:~:text={words}")

    expect(find_chosen(page)).to_have_text(code)
    expect(page.locator("dt.answer + dd").get_by_text(words)).to_be_in_viewport()


@pytest.mark.parametrize("has_script", [True, False])
def test_paper_and_a_page_without_javascript_have_each_description_once(opened, address, has_script):
    page = opened(java_script_enabled=has_script).page
    page.goto(address + PAGE)
    if has_script:
        page.emulate_media(media="print")

    text = page.locator("article").inner_text()

    assert {text.count(f"{words} {code}") for code in ERRORS for words in ("Clipped", "Last words")} == {1}


@pytest.mark.parametrize(("viewport", "scroller"), [(WIDE, ".shown"), (PHONE, ".default pre > code")])
def test_the_keyboard_scrolls_a_long_sample(opened, address, viewport, scroller):
    page = opened(viewport=viewport).page
    page.goto(address + PAGE)
    sample = page.locator(f".response-panel {scroller}").first
    sample.scroll_into_view_if_needed()
    # Chromium focuses a scrolling box even without this attribute, but Safari does not.
    expect(sample).to_have_attribute("tabindex", "0")

    sample.press("End")

    expect(sample).not_to_have_js_property("scrollTop", 0)


def test_the_content_of_every_page_starts_at_the_same_place(opened, address):
    page = opened(viewport=WIDE).page
    starts = set()
    for path in (PAGE, "en/", "en/reference/", "en/reference/operations/about-shop/"):
        page.goto(address + path)
        starts.add(page.locator("h1").bounding_box()["x"])

    assert len(starts) == 1
