"""No page has a barrier that WCAG 2.2 AA names and a program can find; all works by keyboard and without motion."""

from itertools import pairwise

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import SCHEMES, barriers
from tests.browser.chromium import Opener
from tests.browser.page_types import MISSING, PAGE_TYPES, PRINT, RESOURCE
from tests.browser.screens import PHONE, list_unseen_drawer_stops

# The other view is the same at ten times the length, and takes axe-core a minute.
CHECKED = PAGE_TYPES | {"print": "reference/definitions/print/"}


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("page", CHECKED.values(), ids=CHECKED)
@pytest.mark.ci_cases(scheme=["light"])
def test_page_has_no_barrier(opened: Opener, page: str, scheme: str):
    shown = opened(color_scheme=scheme).open(f"en/{page}")

    # Of what axe looks at, the dark scheme changes colours alone.
    assert [] == barriers(shown, rules=("color-contrast",) if scheme == "dark" else ())


def test_unfolded_resource_has_no_barrier_on_a_phone(opened: Opener):
    shown = opened(viewport={"width": 360, "height": 760}, color_scheme="dark").open(f"uk/{RESOURCE}")
    shown.evaluate("for (const fold of document.querySelectorAll('details')) fold.open = true")

    assert [] == barriers(shown)


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.ci_cases(scheme=["dark"])
def test_missing_page_has_no_barrier(opened: Opener, scheme: str):
    shown = opened(color_scheme=scheme).open_missing(f"uk/{MISSING}")

    assert [] == barriers(shown)


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.ci_cases(scheme=["dark"])
def test_search_has_no_barrier(opened: Opener, scheme: str):
    shown = opened(color_scheme=scheme).open(f"en/{RESOURCE}")
    shown.keyboard.press("/")
    shown.keyboard.type("attachRequired")
    shown.locator(".md-search-result__item").first.wait_for()

    assert [] == barriers(shown, ".md-search")


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.ci_cases(scheme=["dark"])
def test_preview_of_a_type_has_no_barrier(opened: Opener, scheme: str):
    shown = opened(color_scheme=scheme).open(f"en/{RESOURCE}")
    shown.locator("dt a[href$='#ObjectMeta']").first.scroll_into_view_if_needed()
    shown.locator("dt a[href$='#ObjectMeta']").first.hover()
    shown.locator("#preview").wait_for()

    assert [] == barriers(shown, "#preview")


@pytest.mark.parametrize(("start", "end", "count"), [("#eee", "#000", 0), ("#000", "#eee", 1)])
def test_a_fading_text_is_judged_by_its_last_colour(opened: Opener, start: str, end: str, count: int):
    page = opened().page
    page.set_content(f'<p style="color: {start}; transition: color 1000s">Greenhouse</p>')
    expect(page.locator("p")).to_be_visible()
    page.locator("p").evaluate("(text, colour) => { text.style.color = colour }", end)

    assert count == len(barriers(page, rules=("color-contrast",)))


def test_first_tab_leads_past_the_navigation(opened: Opener):
    shown = opened().open(f"uk/{RESOURCE}")
    shown.keyboard.press("Tab")
    shown.keyboard.press("Enter")

    assert "#csidriver-v1" == shown.evaluate("location.hash")


def test_keyboard_reaches_a_fold_and_opens_it(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}#create-query-pretty")
    fold = shown.locator("[id='create-query-dryRun'] + dd > details")
    fold.locator("summary").focus()
    shown.keyboard.press("Enter")

    assert fold.evaluate("fold => fold.open")


def test_focus_is_seen_on_everything_that_takes_it(opened: Opener):
    shown = opened(viewport={"width": 1280, "height": 900}).open(f"en/{RESOURCE}")
    unseen = []
    for _ in range(40):
        shown.keyboard.press("Tab")
        style = shown.evaluate(
            "() => { const at = document.activeElement; const style = getComputedStyle(at);"
            " return [at.outerHTML.slice(0, 80), style.outlineStyle, parseFloat(style.outlineWidth)]; }"
        )
        if style[1] == "none" or style[2] < 1:
            unseen.append(style)

    assert [] == unseen


@pytest.mark.parametrize("width", [360, 1000])
def test_the_drawer_is_shown_while_it_has_the_keyboard_focus(opened: Opener, width: int):
    shown = opened(viewport={"width": width, "height": 760}, reduced_motion="reduce").open(f"en/{RESOURCE}")

    assert [] == list_unseen_drawer_stops(shown)
    expect(shown.locator(".md-sidebar--primary")).not_to_be_in_viewport(ratio=0.01)


def test_a_drawer_that_the_keyboard_opened_takes_a_click(opened: Opener):
    shown = opened(viewport=PHONE, reduced_motion="reduce").open(f"en/{RESOURCE}")
    drawer = shown.locator(".md-sidebar--primary")

    drawer.locator("a[href$='storage-class-v1/']").press("Tab")
    drawer.locator("a[href$='csi-node-v1/']").click()

    expect(shown.locator("article h1")).to_contain_text("CSINode")


def test_pressing_the_title_of_the_contents_leaves_the_drawer_shut(opened: Opener):
    shown = opened(viewport={"width": 1100, "height": 760}, reduced_motion="reduce").open(f"en/{RESOURCE}")

    shown.locator(".md-sidebar--secondary .md-nav__title").hover()
    shown.mouse.down()

    assert shown.evaluate("document.querySelector('.md-sidebar--primary').matches(':has(:active)')")
    expect(shown.locator(".md-sidebar--primary")).not_to_be_in_viewport(ratio=0.01)


def test_nothing_moves_for_a_reader_who_asked_for_that(opened: Opener):
    shown = opened(reduced_motion="reduce").open(f"en/{RESOURCE}")
    moving = shown.evaluate(
        "() => [...document.querySelectorAll('*')].filter((each) => { const style = getComputedStyle(each);"
        " return [style.transitionDuration, style.animationDuration].some((value) =>"
        " value.split(',').some((time) => parseFloat(time) > 0.01)) || style.scrollBehavior === 'smooth'; })"
        ".map((each) => each.outerHTML.slice(0, 80))"
    )

    assert [] == moving


@pytest.mark.parametrize("page", [RESOURCE, PRINT])
@pytest.mark.ci_cases(page=[PRINT])
def test_heading_levels_leave_none_out(opened: Opener, page: str):
    levels = (
        opened()
        .open(f"uk/{page}")
        .locator("article :is(h1,h2,h3,h4,h5,h6)")
        .evaluate_all("headings => headings.map(heading => +heading.tagName[1])")
    )

    assert 1 == levels[0]
    assert 1 == levels.count(1)
    assert [] == [pair for pair in pairwise(levels) if pair[1] > pair[0] + 1]


def test_scrolling_code_is_focusable_on_a_touch_screen(opened: Opener):
    shown = opened(viewport={"width": 280, "height": 760}, is_mobile=True, has_touch=True).open(f"en/{RESOURCE}")
    shown.evaluate("for (const fold of document.querySelectorAll('details')) fold.open = true")

    assert [] == barriers(shown, "article", rules=("scrollable-region-focusable",))
