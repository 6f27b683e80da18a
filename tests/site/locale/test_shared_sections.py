"""API groups with one title share one section of the sidebar."""

import lxml.html
import pytest
import yaml

from tests.guest.hosts import run, write_files
from tests.model.short_forms.lamp import LAMP
from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.slow
TITLES = {"heat": "Home", "light": "Home", "garden": "Outside"}


def write_project(root, titles):
    files = {f"model/{name}/lamp-v1.yaml": LAMP.replace("light.", f"{name}.") for name in titles}
    # The order puts Outside between the two groups of Home.
    orders = {"heat": 1, "garden": 2, "light": 3}
    groups = [{"name": f"{name}.example.com", "title": title, "order": orders[name]} for name, title in titles.items()]
    write_files(root, files | {"apiglot.yml": yaml.safe_dump({"locales": ["en"], "groups": groups})})


def read_sections(page):
    """Return the titles of the sections of Material's sidebar, each with those of the sections above it."""
    menus = lxml.html.parse(page).xpath("//nav[contains(@class, 'md-nav--primary')]//li[contains(@class, '--nested')]")
    titles = {menu: menu.xpath("normalize-space((.//*[@class='md-ellipsis'])[1])") for menu in menus}
    return [" > ".join(titles[each] for each in menu.xpath("ancestor-or-self::li")) for menu in menus]


def test_the_sidebar_follows_the_titles(tmp_path):
    page = tmp_path / "site/en/reference/light/lamp-v1/index.html"
    run_apiglot("init", ".", "--locales", "en", cwd=tmp_path)
    write_project(tmp_path, TITLES)

    run_apiglot("build", "--strict", cwd=tmp_path)
    assert ["Home", "Home > heat.example.com", "Home > light.example.com", "Outside"] == read_sections(page)

    write_project(tmp_path, TITLES | {"heat": "Cellar"})
    run_apiglot("build", "--strict", cwd=tmp_path)
    assert ["Cellar", "Outside", "Home"] == read_sections(page)


def test_a_host_site_has_the_section_too(tmp_path):
    write_project(tmp_path / "api", TITLES)
    config = {"site_name": "Host", "theme": {"name": "material"}, "plugins": [{"apiglot": {"project": "api"}}]}
    write_files(tmp_path, {"mkdocs.yml": yaml.safe_dump(config), "docs/index.md": "# Host\n"})

    run(tmp_path, "mkdocs", "build", "--strict")

    sections = [title.removeprefix("API reference > ") for title in read_sections(tmp_path / "site/index.html")]
    assert ["Home", "Home > heat.example.com", "Home > light.example.com", "Outside"] == sections[1:]
