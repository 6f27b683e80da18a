"""The printable view of a group holds all of its pages, reads well on paper and stays out of the index."""

import re
from pathlib import Path

import pytest
from apiglot import Project

from tests.browser.chromium import Opener, serving
from tests.browser.page_types import PRINT, RESOURCE
from tests.browser.sample_site import LOCALES
from tests.browser.screens import finish_animations

GROUP = "reference/storage/"
CONTENT = "getComputedStyle(link, '::after').content"


def test_group_leads_to_its_printable_view_and_back(opened: Opener):
    tab = opened()
    shown = tab.open(f"uk/{GROUP}")
    shown.get_by_role("link", name="Версія для друку").click()

    assert f"uk/{PRINT}" == tab.path
    shown.locator(".print-head a").first.click()
    assert f"uk/{GROUP}" == tab.path


def test_kinds_are_numbered_and_listed(opened: Opener):
    shown = opened().open(f"en/{PRINT}")
    titles = shown.locator(".printed > h2").all_inner_texts()
    contents = shown.locator(".print-contents li > a").all_inner_texts()

    assert "1 - CSIDriver v1" == titles[0]
    assert titles == contents
    assert 6 == len(titles)


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_links_inside_lead_inside(opened: Opener, locale: str):
    shown = opened().open(f"{locale}/{PRINT}")
    lost = shown.evaluate(
        "() => [...document.querySelectorAll('a[href^=\"#\"]')].filter((link) =>"
        " !document.getElementById(decodeURIComponent(link.hash.slice(1)))).map((link) => link.hash)"
    )
    twice = shown.evaluate(
        "() => { const ids = [...document.querySelectorAll('[id]')].map((each) => each.id);"
        " return ids.filter((id, at) => ids.indexOf(id) !== at); }"
    )

    assert [] == lost
    assert [] == twice
    assert shown.locator("[id='csi-driver-v1--CSIDriverSpec-attachRequired']").count()


def test_links_outside_exist(opened: Opener, project: Path):
    shown = opened().open(f"en/{PRINT}")
    hrefs = shown.locator(".print-view a:not([href^='#'], [href^='http'])").evaluate_all(
        "links => [...new Set(links.map(link => link.getAttribute('href')))]"
    )

    assert hrefs
    for href in hrefs:
        path, _, anchor = href.partition("#")
        place = (project / "site" / "en" / PRINT / path).resolve()
        page = (place / "index.html" if place.is_dir() else place).read_text(encoding="utf-8")
        assert not anchor or f'id="{anchor}"' in page


def test_language_is_switched_on_the_printable_view(opened: Opener):
    tab = opened()
    tab.open(f"en/{PRINT}").locator(".print-head [hreflang=ko]").click()

    assert f"ko/{PRINT}" == tab.path


def test_everything_is_unfolded(opened: Opener):
    shown = opened().open(f"en/{PRINT}")

    assert shown.locator("details").count()
    assert 0 == shown.locator("details:not([open])").count()


@pytest.mark.parametrize("page", [PRINT, RESOURCE])
def test_paper_has_no_navigation(opened: Opener, page: str):
    shown = opened().open(f"en/{page}")
    shown.emulate_media(media="print")

    for selector in (".md-header", ".md-sidebar", ".md-footer", ".md-path", ".page-links", ".print-head"):
        assert 0 == shown.locator(selector).filter(visible=True).count()


def test_paper_is_white_in_the_dark_scheme(opened: Opener):
    shown = opened(color_scheme="dark").open(f"en/{PRINT}")
    shown.emulate_media(media="print", color_scheme="dark")
    # The theme fades from one colour to another.
    finish_animations(shown)
    colours = shown.locator(".printed > h2, .printed dt code, .printed p").evaluate_all(
        "texts => [...new Set(texts.map(text => getComputedStyle(text).color))]"
    )

    assert colours
    for colour in colours:
        assert sum(map(float, re.findall(r"[\d.]+", colour)[:3])) < 300, colour


def test_folds_of_a_page_are_open_on_paper(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    text = shown.locator("details.avoided > h3").first
    assert not text.is_visible()
    shown.emulate_media(media="print")

    assert text.evaluate("text => text.getBoundingClientRect().height > 0 && text.checkVisibility()")


def test_paper_shows_where_links_lead_once(opened: Opener):
    shown = opened().open(f"en/{PRINT}")
    shown.emulate_media(media="print")
    bare = shown.locator("a.bare").first

    assert "none" == bare.evaluate(f"link => {CONTENT}")
    bare.evaluate("link => { link.classList.remove('bare'); link.textContent = 'docs'; }")
    added = shown.locator(".printed a[href^=http]:not(.bare)").first
    assert "http" in added.evaluate(f"link => {CONTENT}")


def test_short_rows_are_not_cut(opened: Opener):
    shown = opened().open(f"en/{PRINT}")
    shown.emulate_media(media="print")
    cut = shown.locator(".printed :is(dd, tr, li)").evaluate_all(
        "rows => rows.filter(row => row.children.length < 3 && getComputedStyle(row).breakInside !== 'avoid').length"
    )
    torn = shown.locator(".printed :is(dt, h2, h3, h4)").evaluate_all(
        "terms => terms.filter(term => getComputedStyle(term).breakAfter !== 'avoid').length"
    )

    assert (0, 0) == (cut, torn)


def test_tables_are_as_wide_as_the_text(opened: Opener):
    shown = opened().open(f"en/{PRINT}")
    widths = shown.evaluate("[...document.querySelectorAll('.printed table')].map((table) => table.offsetWidth)")

    assert {shown.locator(".printed").first.evaluate("page => page.offsetWidth")} == set(widths)


def test_chromium_prints_every_kind(opened: Opener):
    shown = opened().open("en/reference/definitions/print/")
    kinds = shown.locator(".printed").count()
    pages = shown.pdf(format="A4", prefer_css_page_size=True).count(b"/Type /Page\n")

    assert 1 < kinds < pages


def test_printable_view_is_not_indexed(opened: Opener, project: Path):
    shown = opened().open(f"en/{PRINT}")

    assert "noindex" == shown.locator("meta[name=robots]").get_attribute("content")
    for path in (project / "site" / "en" / "search").rglob("*"):
        assert path.is_dir() or b"print/" not in path.read_bytes()


def test_shared_text_is_printed_once_and_says_where(opened: Opener):
    shown = opened().open(f"en/{PRINT}")
    shown.emulate_media(media="print")
    kinds = shown.locator(".printed")
    texts = kinds.locator("li", has_text="all stages of the dry run are processed")
    again = shown.locator("[id='csi-driver-v1--replace-query-dryRun'] + dd > a.again")

    assert 1 == texts.count()
    assert "More: Create" == again.inner_text()
    assert "#csi-driver-v1--create-query-dryRun" == again.get_attribute("href")
    assert again.is_visible()


def test_header_fields_are_described_and_no_label_is_left_empty(opened: Opener):
    shown = opened().open(f"uk/{PRINT}")
    shown.emulate_media(media="print")

    for name in ("apiVersion", "kind", "metadata"):
        assert shown.locator(f"[id='csi-node-v1--CSINode-{name}'] + dd").inner_text().strip()
    assert [False] == list({each.is_visible() for each in shown.locator(".more.secondary > summary").all()})


def test_paper_keeps_the_notice_about_model_written_translations(tabs, root: Path, tmp_path: Path):
    project = Project.from_sources(root / "tests/specs/ferry.yaml", settings={"locales": ["en", "ko"]})
    project.build(site_dir=tmp_path / "site")

    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        for name in ("ferry-v1", "print"):
            shown = tab.open(f"ko/reference/harbour/{name}/")
            shown.emulate_media(media="print")

            assert shown.locator(".notice", has_text="언어 모델").first.is_visible()


def test_footer_has_the_title_of_the_site_as_plain_text(tabs, root: Path, tmp_path: Path):
    project = Project.from_sources(root / "tests/specs/ferry.yaml", settings={"title": "Bob's R&D <API>"})
    project.build(site_dir=tmp_path / "site")

    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        shown = tab.open("en/reference/harbour/print/")
        footer = shown.evaluate("getComputedStyle(document.documentElement).getPropertyValue('--print-title')")

    assert "Bob's R&D <API>" in footer.replace("\\3c ", "<")
