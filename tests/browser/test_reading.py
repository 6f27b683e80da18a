"""What a reader relies on while reading: where one is, in which language, also without scripts and on paper."""

import pytest
from axe_playwright_python.base import AXE_SCRIPT

from tests.browser.chromium import Opener
from tests.browser.page_types import RESOURCE
from tests.browser.places import switch_language
from tests.browser.sample_site import LOCALES

PHONE = {"width": 360, "height": 760}
DESK = {"width": 1280, "height": 900}


def test_contents_mark_what_was_jumped_to(opened: Opener):
    shown = opened(viewport=DESK).open(f"en/{RESOURCE}")
    links = shown.locator(".md-sidebar--secondary .md-nav__link:visible")
    marked = []
    for at in range(links.count()):
        links.nth(at).click()
        shown.wait_for_function("document.querySelector(':target')")
        # The end of the page cannot come up to the top.
        if shown.evaluate("document.querySelector(':target').getBoundingClientRect().top") > 100:
            continue
        wanted = links.nth(at).get_attribute("href")
        shown.wait_for_function(
            "href => [...document.querySelectorAll('.md-sidebar--secondary .md-nav__link--active')].at(-1)"
            "?.getAttribute('href') === href",
            arg=wanted,
        )
        marked.append(wanted)

    assert len(marked) > 5


def test_switcher_leads_to_what_is_read_without_an_anchor(opened: Opener):
    tab = opened(viewport=DESK)
    shown = tab.open(f"en/{RESOURCE}")
    shown.locator("[id='CSIDriverSpec-podInfoOnMount']").evaluate("term => term.scrollIntoView()")
    switch_language(shown, "uk")

    assert f"uk/{RESOURCE}#CSIDriverSpec-podInfoOnMount" == tab.path


def test_switcher_leads_to_the_top_from_the_top(opened: Opener):
    shown = opened(viewport=DESK).open(f"en/{RESOURCE}")
    shown.locator(".md-select button").focus()

    assert "" == shown.locator(".md-select__link[hreflang=uk]").evaluate("link => link.hash")


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_switcher_marks_the_language_of_the_page(opened: Opener, locale: str):
    shown = opened().open(f"{locale}/{RESOURCE}")
    bold = "links => links.filter(link => getComputedStyle(link).fontWeight >= 600).map(link => link.hreflang)"

    assert [locale] == shown.locator(".md-select__link").evaluate_all(bold)


def test_page_without_translation_does_not_mark_each_text(opened: Opener):
    shown = opened().open(f"uk/{RESOURCE}")
    text = shown.locator("article > dl dd[lang=en], article > dl dd > p[lang=en]").first
    mark = "text => getComputedStyle(text, '::before').content"

    assert '"en"' == text.evaluate(mark)
    shown.locator("article").evaluate("article => article.classList.add('untranslated')")
    assert "none" == text.evaluate(mark)


def test_copy_button_covers_no_code_on_a_phone(opened: Opener):
    shown = opened(viewport=PHONE).open(f"en/{RESOURCE}")
    shown.evaluate("for (const fold of document.querySelectorAll('details')) fold.open = true")
    covered = """blocks => blocks.filter(block => {
        const text = document.createRange();
        text.selectNodeContents(block.querySelector("code"));
        block.querySelector("code").scrollLeft = 1e6;
        const button = block.querySelector(".md-code__button")?.getBoundingClientRect();
        return button && [...text.getClientRects()].some(
            line => line.right > button.left + 1 && line.top < button.bottom && line.bottom > button.top && line.width);
    }).length"""

    assert 0 == shown.locator("article pre:has(> code)").evaluate_all(covered)


def test_the_way_to_a_page_ends_above_it(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")

    assert ["Home", "Storage"] == shown.locator(".md-path li").all_inner_texts()
    shown.locator(".md-path a").last.click()
    shown.wait_for_url("**/reference/storage/")
    assert 0 == shown.locator(".md-path").count()


def test_an_operation_to_avoid_is_marked_beside_its_request(opened: Opener):
    shown = opened().open(f"uk/{RESOURCE}#watch")
    mark = shown.locator("#watch + .http > em.warn")

    assert "застаріла" == mark.inner_text()
    assert "rgba(0, 0, 0, 0)" != mark.evaluate("mark => getComputedStyle(mark).backgroundColor")


def test_landmarks_have_names_of_their_own(opened: Opener):
    shown = opened(viewport=DESK).open(f"en/{RESOURCE}")
    shown.evaluate("for (const fold of document.querySelectorAll('details')) fold.open = true")
    shown.evaluate(AXE_SCRIPT)
    found = shown.evaluate("axe.run({runOnly: ['landmark-unique']})")

    assert [] == [node["html"] for rule in found["violations"] for node in rule["nodes"]]


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_groups_stand_for_the_search_without_script(opened: Opener, locale: str):
    tab = opened(java_script_enabled=False, viewport=DESK)
    shown = tab.open(f"{locale}/{RESOURCE}")
    assert 0 == shown.locator(".md-search:visible").count()
    shown.locator(".no-search a").click()

    assert f"{locale}/reference/" == tab.path


def test_foot_leads_to_the_other_forms_of_a_page(opened: Opener):
    tab = opened()
    shown = tab.open(f"en/{RESOURCE}")
    links = shown.locator(".page-links a")

    assert ["Printable view", "View as Markdown", "Translation status"] == links.all_inner_texts()
    assert shown.locator(".page-links").bounding_box()["y"] > shown.locator("article h2").last.bounding_box()["y"]
    links.last.click()
    assert "en/coverage/" == tab.path


def test_paper_has_one_size_of_text(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    shown.emulate_media(media="print")
    size = "text => getComputedStyle(text).fontSize"
    prose = shown.locator("article > p:not([class])").first.evaluate(size)

    assert prose == shown.locator("article dd > p").first.evaluate(size)


def test_paper_breaks_within_long_entries_only(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    shown.emulate_media(media="print")
    kept = "entry => getComputedStyle(entry).breakInside"

    assert "auto" == shown.locator("[id='CSIDriverSpec-podInfoOnMount'] + dd").evaluate(kept)
    assert "avoid" == shown.locator("[id='CSIDriver-spec'] + dd").evaluate(kept)
