"""The reader's place holds through a reload, Back and Forward, a search and the language switcher."""

import contextlib
import json
import shutil

import pytest
from apiglot.site.assembly.preview import ROOT_PAGES, Preview
from playwright.sync_api import expect

from tests.browser.chromium import SCREEN, serving
from tests.browser.field_tree import arrived, click_name, row
from tests.browser.places import click_in_place, expect_at, scroll_to, switch_language
from tests.browser.search_box import ready
from tests.i18n.projects import invoke
from tests.rest.pages import describe_api
from tests.sources.build import crd_data

DRIVER = "reference/storage/csi-driver-v1/"
POTS = "reference/operations/pots/"
PHONE = {"width": 390, "height": 760}
AUDIENCE = "spec.tokenRequests[].audience"
TERM = "CSIDriverSpec-podInfoOnMount"
OTHER_TEXT = 60
"""In pixels: how far an entry may move because the text above it has another length."""
each_screen = pytest.mark.parametrize("screen", [PHONE, SCREEN], ids=["phone", "desk"])


def find(page, anchor):
    return page.locator(f"[id='{anchor}']")


def show_originals(page):
    click_in_place(page.locator(".apiglot-switch button"))
    expect(page.locator("dd .original").first).to_be_attached()


def follow_result(page, query, end):
    if page.viewport_size == PHONE:
        click_in_place(page.locator(".md-header__button[for=__search]"))
        expect(page.locator("body")).to_have_attribute("data-md-scrolllock", "")
    ready(page)
    click_in_place(page.locator(".md-search__input"))
    page.keyboard.insert_text(query)
    click_in_place(page.locator(f".md-search-result__link[href$='{end}']").first)
    page.wait_for_url(lambda url: url.endswith(end))


@each_screen
@pytest.mark.parametrize("has_originals", [False, True], ids=["translation", "originals"])
@pytest.mark.ci_each_value
@pytest.mark.ci_cases(screen=[PHONE], has_originals=[True])
def test_a_reload_keeps_the_entry_and_what_is_open(opened, screen, has_originals):
    page = opened(viewport=screen).open(f"uk/{DRIVER}#path={AUDIENCE}")
    arrived(page, AUDIENCE)
    if has_originals:
        show_originals(page)
    click_name(page, "spec.fsGroupPolicy")
    term = find(page, "list-query-labelSelector")
    fold = term.locator("+ dd > details")
    fold.locator("> summary").click(position={"x": 3, "y": 3})
    top = scroll_to(term, 50)

    for _ in range(2):
        page.reload()
        expect(row(page, AUDIENCE).locator("> .text")).to_be_attached()
        expect(row(page, "spec.fsGroupPolicy")).to_have_attribute("aria-selected", "true")
        expect(fold).to_have_attribute("open", "")
        expect_at(term, top)


def test_the_originals_do_not_move_a_paragraph_deep_in_an_entry(opened):
    page = opened(viewport=PHONE).open(f"uk/{DRIVER}")
    item = find(page, TERM).locator("+ dd li").nth(3)
    top = scroll_to(item, 110)

    show_originals(page)

    expect_at(item, top)


@pytest.mark.parametrize("link", [TERM, "path=spec.volumeLifecycleModes"])
def test_the_originals_do_not_move_the_text_above_the_target_of_a_link(opened, link):
    page = opened().open(f"uk/{DRIVER}#{link}", "networkidle")
    target = find(page, TERM) if link == TERM else arrived(page, "spec.volumeLifecycleModes")
    for distance in range(560, 700, 30):  # The top of the screen has a paragraph, a name or a gap.
        scroll_to(target, distance)
        text = page.locator(".apiglot :is(h1, h2, dt, p, [role=treeitem])")
        tops = text.evaluate_all("all => all.map(each => each.getBoundingClientRect().top)")
        position = max(position for position, top in enumerate(tops) if 0 != top < 120)
        read = text.nth(position).element_handle()

        show_originals(page)

        assert read.bounding_box()["y"] == pytest.approx(tops[position], abs=OTHER_TEXT)
        click_in_place(page.locator(".apiglot-switch button"))
        expect(page.locator("dd .original:visible")).to_have_count(0)


def test_the_originals_do_not_move_a_row_that_was_opened_low_on_the_screen(opened):
    page = opened().open(f"uk/{DRIVER}")
    field = row(page, "spec.storageCapacity")
    top = scroll_to(field, 550)
    click_in_place(field.locator(".term > a"))

    show_originals(page)

    expect_at(field, top)


@pytest.mark.parametrize("way", ["reload", "back", "back on the page"])
def test_keys_scroll_from_where_the_reader_has_returned(opened, way):
    tab = opened()
    page = tab.open(f"uk/{DRIVER}" if way == "back on the page" else f"uk/{DRIVER}#path={AUDIENCE}", "networkidle")
    top = scroll_to(find(page, TERM), 50)
    if way == "reload":
        page.reload()
    elif way == "back":
        tab.open("uk/")
        page.go_back()
    else:
        follow_result(page, "fsGroupPolicy", "#path=spec.fsGroupPolicy")
        arrived(page, "spec.fsGroupPolicy")
        page.go_back()
    page.wait_for_load_state("networkidle")
    expect_at(find(page, TERM), top)

    page.keyboard.press("ArrowDown")

    expect_at(find(page, TERM), top - 40, tolerance=20)


def test_a_reload_stays_where_an_edit_has_removed_the_entry(opened):
    page = opened().open(f"uk/{DRIVER}#path={AUDIENCE}")
    arrived(page, AUDIENCE)
    show_originals(page)
    top = scroll_to(find(page, TERM), 50)

    def rename(route):
        route.fulfill(body=route.fetch().text().replace(TERM, "renamed"), content_type="text/html")

    page.route(f"**/{DRIVER}", rename)
    page.reload()

    expect(row(page, AUDIENCE)).to_have_attribute("aria-selected", "true")
    expect_at(find(page, "renamed"), top)


def test_a_filter_that_finds_nothing_is_not_stored(opened):
    page = opened().open(f"en/{DRIVER}")
    page.get_by_label("Filter fields").fill("pasted-by-mistake")
    expect(page.locator(".fields-empty")).to_be_visible()
    page.reload()

    expect(page.get_by_label("Filter fields")).to_have_value("pasted-by-mistake")
    stored = page.evaluate("JSON.stringify([localStorage, sessionStorage])")
    assert "apiglot.place" in stored
    assert "mistake" not in stored


def test_another_language_keeps_the_offset_on_a_page_that_appears_in_batches(tabs, tmp_path):
    text = {"type": "string", "description": "It is pruned in winter and picked in autumn. " * 6}
    rows = {f"row{row}": {"properties": {f"tree{row}x{tree}": text for tree in range(12)}} for row in range(30)}
    (tmp_path / "crd.json").write_text(json.dumps(crd_data({"properties": {"spec": {"properties": rows}}})))
    invoke("build", tmp_path / "crd.json", "--site", tmp_path / "site", "--locale", "uk")

    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        page = tab.open("en/reference/example/widget-v1/")
        expect(page.locator(".batch:not(.shown)")).to_have_count(0)
        term = page.locator(".batch dt[id$=tree20x5]")
        top = scroll_to(term, 20)

        switch_language(page, "uk")

        expect(page.locator(".batch:not(.shown)")).to_have_count(0)
        expect_at(term, top)


def test_a_row_that_the_reader_closed_stays_closed(opened):
    page = opened().open(f"en/{DRIVER}")
    row(page, "spec").press("ArrowLeft")
    expect(row(page, "spec")).to_have_attribute("aria-expanded", "false")
    page.reload()

    arrived(page, "spec")
    expect(row(page, "spec")).to_have_attribute("aria-expanded", "false")


def test_a_new_visit_starts_at_its_link(opened):
    tab = opened()
    page = tab.open(f"en/{DRIVER}#{TERM}")
    scroll_to(find(page, "Operations"), 50)
    tab.open("en/")
    tab.open(f"en/{DRIVER}#{TERM}")

    expect_at(find(page, TERM), 60, tolerance=20)


def test_the_place_is_let_go_when_the_page_is_scrolled_without_a_wheel_or_key(opened):
    page = opened().open(f"en/{DRIVER}")
    top = scroll_to(find(page, TERM), 50)
    page.reload()
    expect_at(find(page, TERM), top)

    find(page, "Operations").evaluate("heading => scrollBy(0, heading.getBoundingClientRect().top - 50)")
    expect_at(find(page, "Operations"), 50)
    page.locator("article").evaluate("article => article.style.paddingBottom = '200px'")

    expect_at(find(page, "Operations"), 50)


@each_screen
@pytest.mark.parametrize("start", ["", "#Operations", "#path=apiVersion"])
@pytest.mark.ci_each_value
@pytest.mark.ci_cases(start=["", "#path=apiVersion"])
def test_a_result_on_the_open_page_lands_and_back_and_forward_return(opened, screen, start):
    page = opened(viewport=screen).open(f"uk/{DRIVER}{start}", "networkidle")
    top = scroll_to(find(page, TERM), 50)

    follow_result(page, "fsGroupPolicy", "#path=spec.fsGroupPolicy")
    expect(arrived(page, "spec.fsGroupPolicy")).to_be_in_viewport()
    later_top = scroll_to(row(page, "spec.storageCapacity"), 50)
    page.go_back()
    expect_at(find(page, TERM), top)
    page.go_forward()
    expect_at(row(page, "spec.storageCapacity"), later_top)


def test_on_a_phone_a_result_with_a_plain_anchor_lands(opened):
    page = opened(viewport=PHONE).open(f"en/{DRIVER}")
    scroll_to(find(page, TERM), 50)

    follow_result(page, "list csidrivers", f"{DRIVER}#list")

    expect(page.locator("body")).not_to_have_attribute("data-md-scrolllock", "")
    expect_at(find(page, "list"), 60, tolerance=30)


@pytest.mark.parametrize(("query", "end"), [("seLinuxMount", "#path=spec.seLinuxMount"), ("list csidrivers", "#list")])
@pytest.mark.ci_cases(query=["seLinuxMount"])
def test_a_result_lands_although_a_phone_can_pan_the_page_behind_the_search(opened, query, end):
    page = opened(viewport=PHONE, is_mobile=True, has_touch=True).open(f"en/{DRIVER}", "networkidle")

    follow_result(page, query, DRIVER + end)

    expect(page.locator(".md-search__overlay")).to_have_css("transform", "none")
    expect(find(page, "list") if end == "#list" else arrived(page, "spec.seLinuxMount")).to_be_in_viewport()


def test_back_from_another_page_returns_with_the_originals(opened):
    tab = opened()
    page = tab.open(f"ko/{DRIVER}#path={AUDIENCE}")
    arrived(page, AUDIENCE)
    show_originals(page)
    top = scroll_to(find(page, TERM), 50)
    tab.open("ko/")
    page.go_back()

    expect(row(page, AUDIENCE)).to_have_attribute("aria-selected", "true")
    expect_at(find(page, TERM), top)


@each_screen
@pytest.mark.parametrize("start", ["", "#path=apiVersion", "#filter=spec."])
@pytest.mark.ci_each_value
@pytest.mark.ci_cases(start=["", "#filter=spec."])
def test_another_language_opens_at_the_row_that_is_read(opened, screen, start):
    page = opened(viewport=screen).open(f"uk/{DRIVER}{start}", "networkidle")
    # The results of the filter replace the rows.
    expect(page.locator("[role=tree].found")).to_have_count(int("filter" in start))
    top = scroll_to(row(page, "spec.requiresRepublish"), 100)

    switch_language(page, "ko")

    expect(page.locator("[role=treeitem][aria-selected]")).to_be_attached()
    expect(page.locator(".fields input")).to_have_value("spec." if "filter" in start else "")
    expect_at(row(page, "spec.requiresRepublish"), top, OTHER_TEXT)


def open_filtered(opened):
    page = opened().open(f"uk/{DRIVER}#filter=аудиторія", "networkidle")
    # A worker searches the descriptions, and can still be busy when the network is idle.
    expect(row(page.locator("[role=tree].found"), AUDIENCE)).to_be_visible()
    return page


@pytest.mark.parametrize("is_open", [False, True], ids=["closed", "open"])
def test_another_language_drops_a_filter_whose_words_it_lacks_and_keeps_its_field(opened, is_open):
    page = open_filtered(opened)
    if is_open:
        click_name(page, AUDIENCE)

    switch_language(page, "en")

    expect(arrived(page, AUDIENCE)).to_be_in_viewport()
    expect(row(page, AUDIENCE).locator("> .text")).to_have_count(int(is_open))
    assert page.url.endswith(f"#path={AUDIENCE}")


def test_another_language_drops_such_a_filter_for_a_reader_below_the_tree(opened):
    page = open_filtered(opened)
    top = scroll_to(find(page, TERM), 50)

    switch_language(page, "en")

    expect_at(find(page, TERM), top)
    expect(row(page, "spec")).to_be_visible()


def test_a_link_opens_its_field_although_its_filter_is_in_another_language(opened):
    page = opened().open(f"en/{DRIVER}#path={AUDIENCE}&filter=аудиторія")

    expect(arrived(page, AUDIENCE).locator("> .text")).to_be_in_viewport()


def test_an_entry_of_what_changed_has_a_permalink_and_stays_in_another_language(tabs, tmp_path):
    for name, count in (("old.json", 1), ("new.json", 60)):
        fields = {f"field{number}": {"type": "string"} for number in range(count)}
        (tmp_path / name).write_text(json.dumps(crd_data({"properties": {"spec": {"properties": fields}}})))
    project = tmp_path / "project"
    invoke("init", project, tmp_path / "new.json", "--locales", "en,uk")
    invoke("--project", project, "diff", tmp_path / "old.json", "--api-only", "--record", "2.0")
    invoke("--project", project, "build")

    with serving(project / "site") as address, tabs.lent(address, viewport=PHONE) as tab:
        page = tab.open("en/reference/changes/")
        anchor = page.locator(".change").nth(30).get_attribute("id")
        assert find(page, anchor).locator(".headerlink").get_attribute("href").endswith(f"#{anchor}")
        top = scroll_to(find(page, anchor), 70)

        switch_language(page, "uk")

        expect_at(find(page, anchor), top)
        assert page.url.endswith(f"#{anchor}")


def test_another_language_has_the_same_folds_open(opened):
    page = opened().open(f"uk/{DRIVER}")
    term = find(page, "list-query-labelSelector")
    term.locator("+ dd > details > summary").click(position={"x": 3, "y": 3})
    top = scroll_to(term, 30)

    switch_language(page, "ko")

    expect(term.locator("+ dd > details")).to_have_attribute("open", "")
    expect_at(term, top)


@pytest.mark.parametrize(
    "script",
    ["window.navigation = undefined", "Object.defineProperty(window, 'sessionStorage', {get() { throw new Error() }})"],
    ids=["navigation", "storage"],
)
def test_a_reload_and_the_switcher_work_in_a_browser_without(browser, address, script):
    with browser.new_context(viewport=SCREEN) as context:
        context.add_init_script(script)
        page = context.new_page()
        page.goto(f"{address}en/{DRIVER}")
        top = scroll_to(find(page, TERM), 50)

        page.reload()
        expect_at(find(page, TERM), top, OTHER_TEXT)
        scroll_to(find(page, TERM), 50)
        switch_language(page, "uk")
        expect_at(find(page, TERM), top, OTHER_TEXT)


def test_enter_in_the_filter_waits_for_its_results(opened):
    page = opened().open(f"en/{DRIVER}")
    page.route("**/tree.json*", lambda _route: None)  # The downloads wait until the route is removed.
    with page.expect_request("**/tree.json*"):
        page.get_by_label("Filter fields").fill("audience")
    page.keyboard.press("Enter")
    page.unroute_all()

    expect(arrived(page, AUDIENCE).locator("> .text")).to_be_visible()


def describe_operation(summary):
    text = "It is written down by the keeper. " * 4
    notes = {f"note{number}": {"type": "string", "description": text} for number in range(14)}
    schema = {"type": "object", "properties": {"lid": {"type": "object", "properties": notes}} | notes}
    examples = {name: {"value": {"note0": name}} for name in ("small", "large")}
    body = {"content": {"application/json": {"schema": schema, "examples": examples}}}
    clash = {"description": f"Clash.\n\nSomebody else did {summary} first.", **body}
    responses = {"201": {"description": "Made.", **body}, "409": clash}
    return {"post": {"summary": summary, "tags": ["Pots"], "requestBody": body, "responses": responses}}


@pytest.fixture(scope="module")
def pots(tmp_path_factory):
    folder = tmp_path_factory.mktemp("pots")
    document = describe_api({f"/{name}": describe_operation(f"Add {name}") for name in ("cups", "jugs", "vases")})
    (folder / "api.json").write_text(json.dumps(document))
    invoke("build", folder / "api.json", "--site", folder / "site", "--locale", "uk")
    return folder / "site"


@each_screen
@pytest.mark.ci_cases(screen=[PHONE])
def test_a_nested_field_of_a_body_keeps_its_place(tabs, pots, screen):
    with serving(pots) as address, tabs.lent(address, viewport=screen) as tab:
        page = tab.open(f"en/{POTS}")
        tree = page.locator(".request .body-tree").nth(1)
        click_name(tree, "lid")
        field = row(tree, "lid.note9")
        top = scroll_to(field, 50)

        page.reload()
        expect_at(field, top)
        switch_language(page, "uk")
        expect_at(field, top)
        page.go_back()
        expect_at(field, top)


def test_open_rows_survive_a_reload_that_comes_while_they_reopen(tabs, pots):
    with serving(pots) as address, tabs.lent(address) as tab:
        page = tab.open(f"en/{POTS}")
        tree = page.locator(".request .body-tree").nth(1)
        click_name(tree, "lid")
        expect(row(tree, "lid.note9")).to_be_visible()
        scroll_to(page.locator("h1"), 100)
        page.evaluate("history.replaceState(null, '', location.pathname)")

        # This request gets no answer.
        page.route("**/tree.json", lambda _route: None, times=1)
        with page.expect_request("**/tree.json"):
            page.reload()
        page.reload()

        expect(row(tree, "lid.note9")).to_be_visible()


def switch_language_by_keys(page, locale):
    """Tab back to the header, which scrolls the page to its top."""
    while not page.evaluate("document.activeElement.matches('.md-header .md-select *')"):
        page.keyboard.press("Shift+Tab")
    page.locator(f".md-select__link[hreflang={locale}]").press("Enter")
    page.wait_for_url(f"**/{locale}/**")


@pytest.mark.parametrize("target", ["post-jugs-body-fields-note3", "path=lid.note9&tree=post-jugs-body-fields"])
def test_a_language_switch_by_keyboard_keeps_the_field(tabs, pots, target):
    with serving(pots) as address, tabs.lent(address) as tab:
        page = tab.open(f"en/{POTS}#{target}")
        field = page.locator("[role=treeitem]:is([aria-selected], #post-jugs-body-fields-note3)").first
        expect(field).to_be_in_viewport()

        switch_language_by_keys(page, "uk")

        assert tab.path == f"uk/{POTS}#{target}"
        expect(field).to_be_in_viewport()
        page.go_back()
        expect(field).to_be_in_viewport()


@pytest.mark.parametrize(("key", "keeps_place"), [("Space", True), ("ArrowDown", True), ("End", False)])
def test_a_key_on_the_language_button_keeps_the_place_unless_it_leaves_the_top(opened, key, keeps_place):
    page = opened(reduced_motion="reduce").open(f"en/{DRIVER}#{TERM}", "networkidle")
    page.keyboard.press("Shift+Tab")
    page.locator(".md-header .md-select button").focus()
    page.evaluate("scrollTo(0, 0)")
    page.keyboard.press(key)
    page.wait_for_function("scrollY > 1000" if key == "End" else "true")

    switch_language_by_keys(page, "uk")

    assert page.url.endswith(f"#{TERM}") == keeps_place


def test_a_language_switch_by_keyboard_keeps_the_entry_that_keys_have_scrolled_to(opened):
    page = opened(reduced_motion="reduce").open(f"en/{DRIVER}#replace", "networkidle")
    page.keyboard.press("PageUp")
    entry = find(page, TERM)
    top = scroll_to(entry, 70)

    switch_language_by_keys(page, "uk")

    assert page.url.endswith(f"#{TERM}")
    expect_at(entry, top)


def test_a_save_in_the_preview_shows_the_corrected_sentence(browser, pots, tmp_path):
    site = shutil.copytree(pots, tmp_path / "site")
    file = site / "uk" / POTS / "index.html"
    with contextlib.closing(Preview("127.0.0.1", 0)) as preview, browser.new_context(viewport=SCREEN) as context:
        preview.folders |= {"uk": site / "uk", ROOT_PAGES: site}
        preview.notify()
        page = context.new_page()
        page.goto(f"{preview.address.rstrip('/')}/uk/{POTS}")
        expect(page.locator(".body-tree").first).to_be_attached()
        status = page.locator(".responses-head").nth(1).get_by_role("tab", name="409")
        status.click()
        example = page.locator(".response-panel").nth(1).locator("select:visible").last
        example.select_option("large")
        top = scroll_to(status, 200)

        file.write_text(file.read_text("utf-8").replace("else did Add jugs", "added the jugs"), "utf-8")
        preview.notify()

        expect(page.locator("dd > p", has_text="added the jugs")).to_be_in_viewport()
        expect(example).to_have_value("large")
        expect_at(status, top)
