"""One site with the common recipes from Material's documentation, pasted into a project from `init`."""

import shutil

import pytest
import yaml
from playwright.sync_api import expect

from tests.browser.accessibility import SCHEMES, barriers
from tests.browser.chromium import serving
from tests.browser.field_tree import click_name, row
from tests.browser.places import click_in_place, expect_at, scroll_to
from tests.guest.hosts import find_with_materialx, read_page, run, write_files
from tests.support import installed_commands
from tests.support.command_line import run_apiglot
from tests.support.own_site import COLUMNS
from tests.support.pottery import describe_object, describe_text, write_crd
from tests.support.small_sources import rest_document

pytestmark = pytest.mark.ci_cases(project=["material"])
KILN, POTS = "reference/pottery/kiln-v1/", "reference/operations/pots/"
REPOSITORY = "https://git.example/pottery"
GREEN = "rgb(20, 83, 45)"
SOURCES = {
    "kiln.json": write_crd("Kiln", describe_object(**{f"cone{number}": describe_text() for number in range(20)})),
    "pots.json": rest_document("/pots", "/pots/glazed", "/pots/fired", "/pots/sold", title="Pots"),
}
FILES = {
    "overrides/main.html": """{% extends "base.html" %}
{% block announce %}Read the <a href="{{ 'firing/' | url }}">winter timetable</a>.{% endblock %}
""",
    "includes/abbreviations.md": "*[TTL]: Time to live\n",
    "docs/en/stylesheets/extra.css": f":root > * {{ --md-primary-fg-color: {GREEN} }} .md-grid {{ max-width: 1240px }}",
    "docs/en/firing.md": """# Firing

The TTL of a [Kiln](reference/pottery/kiln-v1.md).[^1]

!!! tip
    Let it cool.

=== "Gas"
    Open the valve.

=== "Wood"
    Stack the logs.

[^1]: In hours.
""",
    "docs/uk/local.md": "# Місцеве\n",
}
FEATURES = """announce.dismiss content.action.edit content.action.view content.tabs.link content.tooltips
navigation.footer navigation.instant navigation.tabs navigation.tabs.sticky search.highlight search.share"""


def paste_recipes(project, address):
    settings = yaml.safe_load((project / "mkdocs.yml").read_text(encoding="utf-8"))
    settings |= {
        "site_url": address,
        "site_author": "The potters",
        "copyright": 'Copyright Pottery. <a href="https://example.org/">Terms</a>',
        "repo_url": REPOSITORY,
        "edit_uri": "edit/main/docs/",
        "watch": ["includes"],
        "extra_css": ["stylesheets/extra.css"],
        "extra": {"social": [{"icon": "material/web", "link": "https://example.org/"}]},
    }
    settings["theme"] |= {"custom_dir": "overrides", "font": {"text": "Courier"}}
    settings["theme"]["features"] += FEATURES.split()
    settings["markdown_extensions"] |= {
        "abbr": {},
        "footnotes": {},
        "pymdownx.tabbed": {"alternate_style": True},
        "pymdownx.snippets": {"base_path": ["docs", "."], "auto_append": ["includes/abbreviations.md"]},
    }
    write_files(project, FILES | {"mkdocs.yml": yaml.safe_dump(settings)})


@pytest.fixture(scope="module", params=["material", pytest.param("materialx", marks=pytest.mark.materialx)])
def project(request, tmp_path_factory):
    root = tmp_path_factory.mktemp("recipes") / request.param
    write_files(root, SOURCES)
    run_apiglot("init", ".", *SOURCES, "--locales", "en,uk", cwd=root)
    return root


@pytest.fixture(scope="module")
def address(project):
    # Instant navigation follows only the URLs in the sitemap, so the build needs the server's.
    with serving(project / "site") as served:
        paste_recipes(project, served)
        if project.name == "materialx":
            run(project, find_with_materialx("apiglot"), "build", "--strict")
        else:
            run_apiglot("build", "--strict", cwd=project)
        yield served


@pytest.fixture
def site(project, address):  # noqa: ARG001 - it builds the site
    return project / "site"


@pytest.fixture
def tab(opened, address):
    """A tab that gets the site's pages without their links to the font's host."""
    tab = opened()
    tab.block_other_hosts()

    def drop_font_links(route):
        response = route.fetch()
        route.fulfill(response=response, body=response.text().replace('href="https://fonts.', 'data-href="'))

    tab.page.route(lambda url: url.startswith(address) and url.endswith("/"), drop_font_links)
    return tab


def use_style_sheet(tab, css):
    tab.page.route("**/extra.css", lambda route: route.fulfill(body=css, content_type="text/css"))


def test_the_announcement_bar_is_added_to_the_frame(site):
    home = read_page(site, "uk")

    assert "winter timetable" in home.find_class("md-banner")[0].text_content()
    for target in (KILN, "index.md", "coverage/"):
        assert 1 == len(home.xpath(f"//article//a[@href='{target}']")), target
    assert [] == home.xpath("//link[@hreflang]")
    for name in ("uk/404", "uk/reference/pottery/print"):
        assert ["noindex"] == read_page(site, name).xpath("//meta[@name='robots']/@content")


def test_the_head_names_the_author_and_the_pages_that_the_footer_links_to(site):
    page = read_page(site, f"en/{KILN}")
    previous, following = (link.get("href") for link in page.find_class("md-footer__link"))

    assert ["The potters"] == page.xpath("//meta[@name='author']/@content")
    assert [previous, following] == page.xpath("//link[@rel='prev' or @rel='next']/@href")


def test_a_borrowed_page_has_the_glossary_and_buttons_for_its_file(site):
    page = read_page(site, "uk/firing")
    buttons = [button.get("href") for button in page.find_class("md-content__button")]

    assert ["Time to live"] == page.xpath("//abbr/@title")
    assert [f"{REPOSITORY}/{action}/main/docs/en/firing.md" for action in ("edit", "raw")] == buttons


@pytest.mark.parametrize("name", [KILN, "coverage"])
def test_a_page_that_is_not_in_git_has_no_button(site, name):
    assert [] == read_page(site, f"uk/{name}").find_class("md-content__button")


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("name", ["", "firing/", KILN, POTS])
@pytest.mark.ci_cases(name=["firing/"])
def test_the_site_has_no_barrier(tab, name, scheme):
    tab.page.emulate_media(color_scheme=scheme)
    page = tab.open(f"uk/{name}")

    assert [] == barriers(page)
    assert [] == tab.troubles


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("darkened", [False, True], ids=["default", "darkened"])
@pytest.mark.ci_cases(scheme=["light"])
def test_the_footer_is_legible(tab, project, scheme, darkened):
    # MaterialX's own footer has dark text in the light scheme, so its owners can darken the background only a little.
    background = "#eee" if (project.name, scheme) == ("materialx", "light") else "#111"
    use_style_sheet(tab, f".md-footer {{ background: {background} }}" if darkened else "")
    tab.page.emulate_media(color_scheme=scheme)
    page = tab.open("en/firing/")

    assert [] == barriers(page, ".md-footer")
    # axe-core does not count white on white as a violation, since such text may be hidden on purpose.
    assert [] == page.evaluate("axe.run('.md-footer', {runOnly: ['color-contrast']})")["incomplete"]


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("selector", [":root", ":root > *", "[data-md-color-scheme]"])
@pytest.mark.ci_cases(scheme=["dark"])
def test_the_projects_colour_wins(tab, selector, scheme):
    use_style_sheet(tab, f"{selector} {{ --md-primary-fg-color: {GREEN} }}")
    tab.page.emulate_media(color_scheme=scheme)

    expect(tab.open("en/").locator("body")).to_have_css("--md-primary-fg-color", GREEN)


def test_a_sheet_that_comes_before_apiglots_loses(tab):
    page = tab.open("en/")
    page.locator("link[href$='reference.css']").evaluate("ours => document.head.append(ours)")

    # Tests share tabs, so the page can still have the dark scheme of the test before.
    is_dark = page.locator("body").get_attribute("data-md-color-scheme") == "slate"
    expect(page.locator("body")).to_have_css("--md-primary-fg-color", "#18202c" if is_dark else "#22344d")


def test_the_projects_width_and_font_win(tab):
    page = tab.open("en/")

    expect(page.locator(".md-main__inner")).to_have_css("max-width", "1240px")
    # Korean has its own list of system fonts.
    for language in ("en", "ko"):
        page.evaluate("language => document.documentElement.lang = language", language)
        assert page.evaluate("getComputedStyle(document.body).fontFamily").startswith("Courier")


def test_the_language_switcher_follows_instant_navigation(tab, address):
    page = tab.open("uk/firing/", "networkidle")
    page.evaluate("window.isFirstDocument = true")
    english = page.locator("header a[hreflang=en]")

    page.click("article a:text-is('Kiln')")
    expect(english).to_have_js_property("href", f"{address}en/{KILN}")
    page.go_back()
    expect(english).to_have_js_property("href", f"{address}en/firing/")
    page.click(".md-tabs a[href$='local/']")
    expect(english).to_have_js_property("href", f"{address}en/")

    assert page.evaluate("window.isFirstDocument")


def test_back_keeps_the_place_with_instant_navigation(tab):
    page = tab.open(f"en/{KILN}", "networkidle")
    page.evaluate("window.isFirstDocument = true")
    click_name(page, "spec.cone3")
    field = row(page, "spec.cone15")
    top = scroll_to(field, 150)

    click_in_place(page.locator(".md-tabs a").first)
    expect(field).not_to_be_attached()
    page.go_back()

    expect(row(page, "spec.cone3").locator("> .text")).to_be_attached()
    expect_at(field, top)
    assert page.evaluate("window.isFirstDocument")


def test_a_search_result_opens_the_tree_of_the_current_page_with_instant_navigation(tab):
    page = tab.open(f"en/{KILN}", "networkidle")

    page.locator(".md-search__input").fill("cone19")
    page.locator(".md-search-result__link[href$='#path=spec.cone19']").click()

    expect(page.locator("[data-path='spec.cone19'][aria-selected]")).to_be_in_viewport()


def test_the_guides_two_columns_apply_although_instant_navigation_makes_links_absolute(tab):
    page = tab.open(f"en/{KILN}", "networkidle")

    page.add_style_tag(path=COLUMNS)

    expect(page.locator("dl:has(> dt[id$='-cone19'])")).to_have_css("display", "grid")


def test_the_language_switcher_carries_the_colour_scheme_and_nothing_else(tab):
    page = tab.open("en/firing/", "networkidle")
    page.click(".md-banner__button")

    for locale, scheme in (("uk", "slate"), ("en", "default")):
        page.click("[data-md-component=palette] label:visible")
        expect(page.locator("body")).to_have_attribute("data-md-color-scheme", scheme)
        page.focus(".md-select button")
        page.click(f"header a[hreflang={locale}]")
        page.wait_for_url(f"**/{locale}/firing/**", wait_until="networkidle")

        expect(page.locator("body")).to_have_attribute("data-md-color-scheme", scheme)
        expect(page.locator(".md-banner")).to_be_visible(visible=locale == "uk")


@pytest.mark.parametrize(("name", "element"), [(KILN, "dt"), (KILN, "h2"), (POTS, "h2")])
def test_sticky_tabs_do_not_cover_the_target_of_a_link(tab, site, name, element):
    anchor = read_page(site, f"en/{name}").xpath(f"//article//{element}/@id")[1]
    page = tab.open(f"en/{name}#{anchor}", "networkidle")

    text_top = page.locator(":target").evaluate(
        "target => target.getBoundingClientRect().top + parseFloat(getComputedStyle(target).paddingTop)"
    )

    assert 0 <= text_top - page.locator(".md-header").bounding_box()["height"] < 60


def test_the_preview_follows_edits(site, tmp_path):
    project = shutil.copytree(site.parent, tmp_path / "copy", ignore=shutil.ignore_patterns("site"))
    program = str(find_with_materialx("apiglot")) if site.parent.name == "materialx" else "apiglot"
    edits = [
        ("docs/en/firing.md", "Let it cool", "Wait a day"),
        ("overrides/main.html", "winter timetable", "summer timetable"),
        ("includes/abbreviations.md", "Time to live", "Time to light"),
    ]

    with installed_commands.serving(program, "serve", "--port", "{port}", cwd=project) as url:
        for name, old, new in edits:
            installed_commands.wait_for_text(f"{url}uk/firing/", old)
            write_files(project, {name: FILES[name].replace(old, new)})
            installed_commands.wait_for_text(f"{url}uk/firing/", new)
            installed_commands.wait_for_text(f"{url}uk/firing/", "/edit/main/docs/en/firing.md")
