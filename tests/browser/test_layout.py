"""Every page fits every screen: nothing is wider than the page, and code scrolls or wraps in a box of its own."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import Opener
from tests.browser.page_types import MISSING, PAGE_TYPES, RESOURCE
from tests.browser.sample_site import LOCALES, UNTRANSLATED
from tests.browser.screens import UNFOLD, WIDER, resize
from tests.browser.search_box import ready, results
from tests.support.own_site import COLUMNS

PHONE = {"width": 360, "height": 760}
LONG_NAME = "reference/flowcontrol/priority-level-configuration-v1/"
WIDTHS = (1280, 768, 360, 320)

LINES = """(element) => {
  const lines = new Map();
  for (const child of element.childNodes) {
    const node = child.tagName === "VAR" ? child.firstChild : child;
    for (let at = 0; at < (node.data ?? "").length; at += 1) {
      const range = new Range();
      range.setStart(node, at);
      range.setEnd(node, at + 1);
      const { top } = range.getBoundingClientRect();
      lines.set(top, (lines.get(top) ?? "") + node.data[at]);
    }
  }
  return [...lines.values()].map((line) => line.trim()).filter(Boolean);
}"""
"""The lines that the text of an element is shown in."""


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("page", [*PAGE_TYPES.values(), MISSING], ids=[*PAGE_TYPES, "missing"])
@pytest.mark.ci_cases(locale=["uk"])
def test_nothing_is_wider_than_the_screen(opened: Opener, locale: str, page: str):
    tab = opened()
    tab.expect_errors(MISSING)
    shown = tab.open(f"{locale}/{page}")
    shown.evaluate(UNFOLD)

    for width in WIDTHS:
        resize(shown, {"width": width, "height": 760})
        assert width == shown.evaluate("document.documentElement.scrollWidth")
        assert [] == shown.evaluate(WIDER)


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_name_of_the_site_is_whole_on_a_phone(opened: Opener, locale: str):
    name = opened(viewport=PHONE).open(f"{locale}/").locator(".md-header__topic .md-ellipsis").first

    assert name.evaluate("name => [name.scrollWidth - name.clientWidth, name.scrollHeight - name.clientHeight]") == [
        0,
        0,
    ]


def test_long_name_breaks_between_its_words(opened: Opener):
    shown = opened(viewport=PHONE).open(f"en/{LONG_NAME}")
    lines = shown.locator("h1").evaluate(LINES)

    assert ["PriorityLevel", "Configuration"] == lines


@pytest.mark.parametrize("width", [1280, 360])
@pytest.mark.ci_cases(width=[360])
def test_path_of_an_operation_breaks_between_its_parts(opened: Opener, width: int):
    shown = opened(viewport={"width": width, "height": 760}).open(f"en/{LONG_NAME}")
    paths = [path.evaluate(LINES) for path in shown.locator("td:nth-child(2) code:nth-child(2)").all()]

    assert any(len(lines) > 1 for lines in paths)
    assert all(line.endswith("/") for lines in paths for line in lines[:-1])


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_tree_of_fields_has_room_for_a_path_on_a_phone(opened: Opener, locale: str):
    shown = opened(viewport=PHONE).open(f"{locale}/{RESOURCE}")

    assert shown.locator(".fields-path code").evaluate("path => path.clientWidth >= 300")
    assert shown.locator(".fields select").evaluate(
        "sort => sort.offsetWidth < sort.previousElementSibling.offsetWidth"
    )


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_numbers_of_translation_are_seen_without_scrolling_on_a_phone(opened: Opener, locale: str):
    boxes = opened(viewport=PHONE).open(f"{locale}/coverage/").locator(".md-typeset__scrollwrap")

    assert boxes.count()
    assert [] == boxes.evaluate_all(
        "boxes => boxes.filter((box) => box.scrollWidth > box.clientWidth).map((b) => b.innerText)"
    )


def test_code_scrolls_or_wraps_in_its_own_box(opened: Opener):
    shown = opened(viewport=PHONE).open(f"en/{RESOURCE}")
    shown.evaluate(UNFOLD)
    boxes = shown.locator("pre > code").evaluate_all(
        "boxes => boxes.map((box) => [box.scrollWidth <= box.clientWidth, getComputedStyle(box).overflowX,"
        " box.getBoundingClientRect().right <= document.documentElement.clientWidth])"
    )

    assert boxes
    assert [] == [box for box in boxes if not box[2] or not (box[0] or box[1] in {"auto", "scroll"})]


def test_a_field_is_read_at_a_glance(opened: Opener):
    """Name, type and the required mark stand on one line of a wide screen, each in its own look."""
    term = opened().open(f"en/{RESOURCE}").locator("[id='CSIDriver-spec']")
    looks = [
        term.locator(part).first.evaluate("part => [getComputedStyle(part).fontWeight, getComputedStyle(part).color]")
        for part in ("> a:first-child code", "> a:nth-of-type(2) code", "> strong")
    ]

    assert len(looks) == len({tuple(look) for look in looks})
    assert term.bounding_box()["height"] < 40


def test_text_without_a_translation_says_its_language(opened: Opener):
    fallback = opened().open(f"uk/{RESOURCE}").locator("[id='CSIDriver-spec'] + dd[lang=en]")

    assert UNTRANSLATED in fallback.inner_text()
    assert '"en"' == fallback.evaluate("text => getComputedStyle(text, '::before').content")


@pytest.mark.parametrize("width", [1280, 360])
@pytest.mark.ci_cases(width=[1280])
def test_parameters_fold_to_two_lines_except_on_paper(opened: Opener, width: int):
    shown = opened(viewport={"width": width, "height": 900}).open(f"uk/{RESOURCE}")
    texts = shown.locator("dt.param + dd summary:visible")
    texts.first.evaluate("text => text.append(' word'.repeat(100))")
    count = "texts => texts.map(text => Math.floor(text.offsetHeight / parseFloat(getComputedStyle(text).lineHeight)))"

    assert max(texts.evaluate_all(count)) == 2
    shown.emulate_media(media="print")
    assert max(texts.evaluate_all(count)) > 2


@pytest.mark.parametrize(
    ("url", "selector"),
    [
        (RESOURCE, "dd > a[href*='changes/']"),
        ("reference/storage/storage-class-v1/#path=volumeBindingMode", ".fields-yaml .comment:visible"),
    ],
    ids=["link-to-changes", "yaml-comment"],
)
def test_a_short_phrase_wraps_whole(opened: Opener, url: str, selector: str):
    shown = opened(viewport=PHONE).open(f"uk/{url}")
    phrases = shown.locator(selector)
    phrases.first.wait_for()

    for width in (360, 390, 460):
        resize(shown, {"width": width, "height": 760})
        assert [] == [lines for phrase in phrases.all() if len(lines := phrase.evaluate(LINES)) > 1]


def test_a_search_title_is_nearer_to_its_text_than_to_the_result_above(opened: Opener):
    shown = opened(reduced_motion="reduce").open("en/")
    ready(shown)
    title = results(shown, "queue").groups.locator("h2").first

    margins = "title => ['marginTop', 'marginBottom'].map(side => parseFloat(getComputedStyle(title)[side]))"
    above, below = title.evaluate(margins)

    assert above > 2 * below


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_scheme_of_the_system_is_followed(opened: Opener, scheme: str):
    shown = opened(color_scheme=scheme).open(f"en/{RESOURCE}")

    assert {"light": "default", "dark": "slate"}[scheme] == shown.locator("body").get_attribute("data-md-color-scheme")


def test_methods_have_their_own_colours_and_statuses_their_names(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    methods = shown.locator("[data-method] > code:first-child").evaluate_all(
        "all => all.map((each) => [each.textContent, getComputedStyle(each).color])"
    )

    assert len(set(map(tuple, methods))) == len({colour for _, colour in methods}) == 5
    assert shown.locator("#create-response-201").text_content() == "201 Created"


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_home_names_the_release_leads_with_the_featured_kinds_and_links_to_the_legend(opened: Opener, locale: str):
    shown = opened().open(f"{locale}/")

    assert shown.locator(".home-links b").inner_text() == "Kubernetes 1.36"
    assert shown.locator(".kind-cards b").all_inner_texts() == ["StorageClass", "CSIDriver", "FlowSchema"]
    assert shown.locator("#groups, #flowcontrol, #storage, #definitions, #changes").count() == 5
    shown.locator(".home-links a[href$=Badges]").click()
    shown.locator("#Badges:target + dl #Badges-immutable").wait_for()


def test_the_cards_of_the_home_page_fill_their_row_but_a_lone_one_does_not(opened: Opener):
    shown = opened(viewport={"width": 1440, "height": 900}).open("en/")
    spare_width = "cards => cards.getBoundingClientRect().right - cards.lastElementChild.getBoundingClientRect().right"
    cards = shown.locator(".kind-cards")
    assert cards.evaluate(spare_width) < 1

    cards.evaluate("cards => cards.replaceChildren(cards.firstElementChild)")
    assert cards.evaluate(spare_width) > cards.bounding_box()["width"] / 3


def test_the_switch_for_originals_has_a_plus_where_it_has_no_words(opened: Opener):
    code = opened(viewport=PHONE).open(f"uk/{RESOURCE}").locator(".apiglot-switch button b")

    assert code.evaluate("code => getComputedStyle(code, '::before').content") == '"+"'


def test_the_guides_two_columns_break_names_and_types_only_between_words(opened: Opener):
    shown = opened().open(f"en/{LONG_NAME}")
    shown.add_style_tag(path=COLUMNS)
    # A list that is collapsed has no lines yet.
    shown.evaluate(UNFOLD)
    name, description = (shown.locator(f"#LimitResponse-type{part}").bounding_box() for part in ("", " + dd"))
    wrapped = [
        lines for code in shown.locator("dt[id]:not(.param) code").all() if len(lines := code.evaluate(LINES)) > 1
    ]

    assert name["y"] == description["y"]
    assert ["LimitedPriorityLevel", "Configuration"] in wrapped
    assert [] == [lines for lines in wrapped if not re.match("[A-Z(]|array", lines[1])]


def test_the_guides_two_columns_cut_no_formula(opened: Opener):
    shown = opened(viewport={"width": 1024, "height": 760}).open(f"en/{LONG_NAME}")
    shown.add_style_tag(path=COLUMNS)
    formulas = shown.locator("dt[id]:not(.param) + dd pre > code:visible")

    assert {0} == set(formulas.evaluate_all("all => all.map(code => code.scrollWidth - code.clientWidth)"))


@pytest.mark.parametrize("width", [1440, 360])
@pytest.mark.ci_cases(width=[360])
def test_a_table_breaks_no_name_inside_a_word(opened: Opener, width: int):
    shown = opened(viewport={"width": width, "height": 760}).open("en/guides/settings/")
    names = shown.locator("td:first-child code").evaluate_all(f"names => names.map({LINES})")

    assert len(names) > 30
    assert [] == [lines for lines in names if any(line[-1].isalpha() for line in lines[:-1])]
    assert width == shown.evaluate("document.documentElement.scrollWidth")


def test_a_long_parameter_breaks_between_its_words(opened: Opener):
    name = opened().open(f"en/{RESOURCE}").locator("dt[id^=delete-query-ignoreStoreReadError] > a:first-child > code")
    name.scroll_into_view_if_needed()
    lines = name.evaluate(LINES)

    assert len(lines) > 1
    assert all(line[0].isupper() for line in lines[1:])


def test_each_delete_operation_highlights_its_warning_unfolded(opened: Opener):
    warnings = opened().open(f"en/{RESOURCE}#delete").locator(".facts.warn:not(details *)")

    of_delete, deletes_all, of_collection = warnings.all_text_contents()
    assert "does not prevent the deletion" in of_delete
    assert "deletes every object" in deletes_all
    assert of_collection == of_delete
    assert warnings.first.evaluate("note => getComputedStyle(note).backgroundColor") != "rgba(0, 0, 0, 0)"


def test_the_table_of_contents_follows_the_reader(opened: Opener):
    page = opened(viewport={"width": 1280, "height": 500}).open(f"en/{LONG_NAME}#replace-status")
    page.mouse.move(640, 300)
    page.mouse.wheel(0, 100)

    expect(page.locator(".md-sidebar--secondary .md-nav__link--active").last).to_be_in_viewport()
