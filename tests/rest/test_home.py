"""The home page of a REST site is the API's own introduction."""

import json

import lxml.html
import polib
import pytest
from apiglot import Project

from tests.rest.pages import OK, describe_api, text_of
from tests.sources.build import SPECS

pytestmark = pytest.mark.slow

OVERVIEW = "reference/operations/about-shop/index.html"
PLACEHOLDER = "The resources, fields and operations of this API."
SHOP = describe_api(
    {"/lamps": {"get": {"tags": ["Lamps"], "operationId": "listLamps", "responses": OK}}},
    info={"description": "Sells lamps.\n\n# Rate limits\n\nGo slowly with [the list](#operation/listLamps)."},
    servers=[{"url": "https://shop.example.com"}],
    security=[{"key": []}],
)
SHOP["components"]["securitySchemes"] = {"key": {"type": "apiKey", "in": "header", "name": "X-Key"}}


def read(path):
    """Return the article and the links of the sidebar."""
    root = lxml.html.parse(path).getroot()
    (sidebar,) = root.find_class("md-nav--primary")
    return root.find(".//article"), {text_of(link): link.get("href") for link in sidebar.iter("a")}


@pytest.fixture
def shop(project):
    (project / "shop.json").write_text(json.dumps(SHOP))
    Project.load(project).import_sources(project / "shop.json")
    return project


def build(apiglot, project):
    result = apiglot("--project", project, "build", "--strict")
    assert result.exit_code == 0, result.output
    return project / "site"


def test_the_first_server_variables_need_no_click(apiglot, tmp_path):
    templates = [
        {"url": f"https://{{host}}/{name}", "variables": {"host": {"default": f"{name}.test"}}} for name in "ab"
    ]
    (tmp_path / "shop.json").write_text(json.dumps(SHOP | {"servers": [{"url": "/"}, *templates]}))

    apiglot("build", tmp_path / "shop.json", "--site", tmp_path / "site")

    article, _ = read(tmp_path / "site/en/index.html")
    first, second = article.find_class("variables")
    assert ("open" in first.attrib, "open" in second.attrib) == (True, False)
    assert "a.test" in text_of(first)
    assert "???" not in (tmp_path / "site/en/index.md").read_text(encoding="utf-8")


def test_a_site_built_from_a_file_opens_with_the_introduction(apiglot, tmp_path):
    (tmp_path / "shop.json").write_text(json.dumps(SHOP))
    site = tmp_path / "site/en"

    result = apiglot("build", tmp_path / "shop.json", "--site", site.parent, "--site-url", "https://example.com/")

    assert result.exit_code == 0
    home, sidebar = read(site / "index.html")
    assert [text_of(each).rstrip("¶") for each in home.iter("h1")] == ["Shop"]
    for expected in ("Sells lamps.", "https://shop.example.com", "X-Key"):
        assert expected in text_of(home)
    assert PLACEHOLDER not in text_of(home)
    assert "reference/operations/lamps/#get-lamps" in [link.get("href") for link in home.iter("a")]
    assert (sidebar["Rate limits"], sidebar["Authentication"]) == ("#section-rate-limits", "#Authentication")
    assert "Shop" not in [text_of(each).rstrip("¶") for each in home.iter("h2")]
    assert text_of(home.find_class("operation-links")[0]) == "Operations Lamps"
    assert '<main class="rest ' in (site / "404.html").read_text()
    assert "introduced" in next(home.iterancestors("main")).classes
    assert not any("about-shop" in href for href in sidebar.values())
    assert "Go slowly with [the list](reference/operations/lamps/#get-lamps)" in (site / "index.md").read_text()
    assert "Sells lamps." in text_of(read(site / OVERVIEW)[0].get_element_by_id("scheme-key").getroottree().getroot())
    assert '<link rel="canonical" href="https://example.com/en/">' in (site / OVERVIEW).read_text()


@pytest.mark.parametrize(("name", "shown"), [("Topic number", 4), ("주제에 대한 설명", 3), ("Endless " * 12, 1)])
def test_one_line_below_the_title_links_to_the_first_tags(apiglot, tmp_path, name, shown):
    paths = {f"/{number}": {"get": {"tags": [f"{name} {number}"], "responses": OK}} for number in range(7)}
    (tmp_path / "shop.json").write_text(json.dumps(SHOP | {"paths": paths, "info": {"title": "Shop", "version": "1"}}))
    site = tmp_path / "site/en"

    assert apiglot("build", tmp_path / "shop.json", "--site", site.parent, "--strict").exit_code == 0

    home, _ = read(site / "index.html")
    line = home.find("h1").getnext()
    *tags, others = line.iter("a")
    cards = home.find_class("kind-cards")[0]
    assert text_of(line.find("b")) == "Operations"
    assert [tag.get("href") for tag in tags] == [card.get("href") for card in cards[:shown]]
    assert (text_of(others), others.get("href")) == (f"+{7 - shown}", "reference/#operations")
    assert read(site / "reference/index.html")[0].get_element_by_id("operations") is not None
    assert f"+{7 - shown}" not in (site / "index.md").read_text()


def test_a_project_translates_the_introduction_and_follows_its_changes(apiglot, shop):
    Project.load(shop).update_catalogs()
    before = (shop / "docs/uk/index.md").read_text()
    untranslated, _ = read(build(apiglot, shop) / "uk/index.html")
    catalog = polib.pofile(str(shop / "locales/uk/LC_MESSAGES/common.po"))
    catalog.find("Sells lamps.").msgstr = "Продає лампи."
    catalog.save()

    home, _ = read(build(apiglot, shop) / "uk/index.html")

    assert untranslated.find_class("notice")
    assert "Продає лампи." in text_of(home)
    assert not home.find_class("summary")
    assert (shop / "docs/uk/index.md").read_text() == before


def test_the_users_own_words_stay(apiglot, shop):
    edited = shop / "docs/en/index.md"
    edited.write_text("---\ngroups: true\n---\n\n# Hello\n\nOur own words.\n\n<!-- kinds -->\n\nOur last words.\n")
    (shop / "docs/uk/index.md").write_text("# Вітаємо\n\nЛише наші слова.\n")

    site = build(apiglot, shop)

    english, ukrainian, sidebar = text_of(read(site / "en/index.html")[0]), *read(site / "uk/index.html")
    assert english.index("Our own words.") < english.index("Sells lamps.") < english.index("Our last words.")
    assert "Sells lamps." not in text_of(ukrainian)
    assert "reference/operations/about-shop/" in sidebar.values()


def test_the_notice_belongs_to_the_introduction_and_not_to_the_users_text(apiglot, shop):
    Project.load(shop).update_catalogs()
    (shop / "docs/uk/index.md").write_text("---\ngroups: true\n---\n\n# Вітаємо\n\nНаші слова.\n{ .summary }\n")

    home, _ = read(build(apiglot, shop) / "uk/index.html")

    (notice,) = home.find_class("notice")
    heading = notice.getprevious()
    assert (heading.tag, text_of(heading).rstrip("¶")) == ("h2", "Shop")
    assert text_of(home).index("Наші слова.") < text_of(home).index("Shop") < text_of(home).index("Sells lamps.")


def test_code_in_the_introduction_stays_as_written(apiglot, tmp_path):
    description = "Write `[a](lamps.md)`, or:\n\n```md\n[b](lamps.md)\n```\n\nSee [lamps](#tag/Lamps)."
    (tmp_path / "shop.json").write_text(json.dumps(SHOP | {"info": SHOP["info"] | {"description": description}}))

    assert apiglot("build", tmp_path / "shop.json", "--site", tmp_path / "site", "--strict").exit_code == 0

    home, _ = read(tmp_path / "site/en/index.html")
    assert "[a](lamps.md)" in text_of(home)
    assert "[b](lamps.md)" in text_of(home)


@pytest.mark.parametrize(("other", "heading"), [("rest/author.yaml", "Ferry"), ("lamp.yaml", "Kinds")])
def test_a_site_with_more_than_one_api_lists_each(apiglot, shop, other, heading):
    Project.load(shop).import_sources(SPECS / other)

    home, sidebar = read(build(apiglot, shop) / "en/index.html")

    assert {text_of(each) for each in home.iter("h2")} == {heading, "Shop"}
    assert "Sells lamps." in text_of(home)
    assert "X-Key" not in text_of(home)
    assert not home.find_class("operation-links")
    assert "reference/operations/about-shop/ reference/operations/lamps/" in " ".join(sidebar.values())
