"""The field tree and the host's own search work where Apiglot is a guest."""

import re

import pytest
import yaml
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.places import click_in_place, expect_at, scroll_to
from tests.guest.hosts import CRDS, ENGLISH, MATERIAL, UKRAINIAN, built_site, read_page, run, write_files
from tests.support.pottery import write_large_crd

LAMP = "reference/lights/lamp-v1/"
each_site = pytest.mark.parametrize(
    ("host", "prefix", "text"),
    [("material", "", ENGLISH), ("i18n", "", ENGLISH), ("i18n", "uk/", UKRAINIAN), ("zensical", "", ENGLISH)],
    ids=["material", "i18n-en", "i18n-uk", "zensical"],
)


@pytest.fixture
def tab(once, tabs, host):
    with serving(built_site(once, host)) as address, tabs.lent(address) as lent:
        # Themes load some of their own scripts from a CDN.
        lent.block_other_hosts()
        # Material asks for one below each alternate link of mkdocs-static-i18n.
        lent.expect_errors("/sitemap.xml")
        yield lent


def find_row(page, path):
    return page.locator(f"[role=treeitem][data-path='{path}']")


@each_site
@pytest.mark.parametrize("url", [LAMP, "guides/tls/"], ids=["page", "directive"])
@pytest.mark.ci_each_value
@pytest.mark.ci_cases(host=["zensical", "i18n"])
def test_a_click_opens_a_nested_field_in_place(tab, prefix, text, url):
    page = tab.open(prefix + url)

    for path in ("spec.tls",) * (url == LAMP) + ("spec.tls.issuers", "spec.tls.issuers[].fingerprint"):
        find_row(page, path).locator(".term > a").click()

    expect(find_row(page, "spec.tls.issuers[].fingerprint").locator(".text")).to_contain_text(text)
    assert tab.path == f"{prefix}{url}#path=spec.tls.issuers[].fingerprint"


@each_site
@pytest.mark.ci_each_value
def test_the_hosts_search_finds_a_field_in_the_language_of_the_page(tab, host, prefix, text):
    page = tab.open(prefix, "networkidle")

    page.locator(".md-search__button" if host == "zensical" else ".md-search__input").click()
    page.keyboard.type("digest" if text == ENGLISH else "Відбиток")
    page.keyboard.press("End")  # Material waits for a key event, which Playwright does not send for Cyrillic letters.
    page.locator(f"a[href*='/api/{prefix}{LAMP}'][href*='issuers']").filter(visible=True).first.click()

    page.wait_for_url(f"{tab.host}{prefix}{LAMP}**")
    expect(page.locator("[id='Lamp.spec.tls.issuers-fingerprint'] + dd")).to_contain_text(text)


@pytest.mark.parametrize("host", ["material", "readthedocs"])
@pytest.mark.ci_cases(host=["readthedocs"])
def test_a_notice_names_a_field_that_is_absent(tab):
    page = tab.open(f"{LAMP}#path=spec.tls.hsmSlot")
    notice = page.locator(".fields-absent")
    expect(notice).to_have_text("Not found: spec.tls.hsmSlot")
    expect(notice).to_be_in_viewport()

    page.evaluate("location.hash = '#path=spec.brightness'")

    expect(find_row(page, "spec.brightness")).to_have_attribute("aria-selected", "true")
    expect(notice).to_have_count(0)


@pytest.mark.parametrize("host", ["readthedocs"])
def test_the_styles_of_readthedocs_do_not_distort_a_kind(tab):
    tab.page.set_viewport_size({"width": 1280, "height": 900})
    page = tab.open(f"{LAMP}#path=spec.tls")

    expect(page.locator(".fields-fragment")).to_have_css("box-shadow", re.compile(r"^rgba\(0, 0, 0, 0\)"))
    expect(page.locator("dt[id] > code").first).to_have_css("overflow-x", "visible")
    request, rbac = (
        cell.bounding_box() for cell in page.locator("tr:has([data-method])").first.locator("td").all()[1:]
    )
    assert request["width"] > 2 * rbac["width"]


@pytest.mark.parametrize("host", ["material", "bare", "readthedocs", "zensical"])
@pytest.mark.ci_cases(host=["material", "zensical"])
def test_a_reload_and_back_keep_the_place(tab):
    tab.page.set_viewport_size({"width": 1280, "height": 400})
    page = tab.open(LAMP)
    for path in ("spec.tls", "spec.tls.issuers"):
        find_row(page, path).locator(".term > a").click()
    expect(find_row(page, "spec.tls.issuers[].fingerprint")).to_be_attached()
    term = page.locator("[id='Lamp.spec.tls.issuers-fingerprint']")
    top = scroll_to(term, 70)

    page.reload()
    expect(find_row(page, "spec.tls.issuers[].fingerprint")).to_be_attached()
    expect_at(term, top)

    link_in_view = page.locator(".md-header .md-logo, .navbar-brand, .wy-menu a[href*='guides/tls/']")
    title = page.title()
    click_in_place(link_in_view)
    expect(page).not_to_have_title(title)
    page.go_back()
    expect(find_row(page, "spec.tls.issuers[].fingerprint")).to_be_attached()
    expect_at(term, top)


def test_a_large_tree_loads_its_types_from_a_file(tabs, tmp_path):
    firing = write_large_crd("Firing", branches=("bisque", "glaze", "raku"), description="How hot to fire.")
    config = {"site_name": "Pottery", "theme": MATERIAL, "plugins": [{"apiglot": {"sources": ["firing.json"]}}]}
    write_files(tmp_path, {"firing.json": firing, "docs/index.md": "# Home", "mkdocs.yml": yaml.safe_dump(config)})
    run(tmp_path, "mkdocs", "build", "--strict")

    assert "setting29" not in read_page(tmp_path / "site", "reference/pottery/firing-v1").xpath("//@data-schema")[0]
    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        page = tab.open("reference/pottery/firing-v1/#path=spec.bisque.step0.setting29")

        expect(find_row(page, "spec.bisque.step0.setting29")).to_contain_text("How hot to fire.")


def test_the_reference_is_readable_in_a_dark_scheme_of_any_name(tabs, tmp_path):
    colors = "--md-default-bg-color: #202028; --md-typeset-color: #eee; --md-typeset-a-color: #9cf"
    code_colors = "--md-code-bg-color: #111; --md-code-fg-color: #eee"
    theme = MATERIAL | {"palette": {"scheme": "ember"}}
    plugins = [{"apiglot": {"sources": [str(CRDS)]}}]
    config = {"site_name": "Lights", "theme": theme, "extra_css": ["ember.css"], "plugins": plugins}
    styles = f"body[data-md-color-scheme=ember] {{ {colors}; {code_colors} }}"
    write_files(tmp_path, {"docs/ember.css": styles, "docs/index.md": "# Home", "mkdocs.yml": yaml.safe_dump(config)})
    run(tmp_path, "mkdocs", "build", "--strict")

    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        heading = tab.open(LAMP).locator(".apiglot h1")

        expect(heading).to_have_css("color", "color(srgb 0.933333 0.933333 0.933333)")
