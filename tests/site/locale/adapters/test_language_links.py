"""The language links of a project's own templates lead to the same page, also in a site at a subpath."""

from types import SimpleNamespace
from urllib.parse import urljoin

import jinja2
import lxml.html
import pytest
from apiglot.site.locale.adapters.language_links import correct_language_links
from mkdocs.utils.templates import url_filter

from tests.site.projects import new_project, write_files
from tests.support.command_line import run_apiglot
from tests.support.site_texts import edit

LINK = '<a href="{{ alt.link | url }}">{{ alt.name }}</a>'
SAME_PAGE = "../../../uk/howto/wiring/"


def loop(body):
    return f"{{% for alt in config.extra.alternate %}}{body}{{% endfor %}}"


def render(source, link="/uk/", *, use_directory_urls=True, **variables):
    env = jinja2.Environment(autoescape=False)  # noqa: S701 - as in MkDocs
    env.filters["url"] = url_filter
    correct_language_links(env)
    languages = [{"name": "Other", "link": link}]
    config = SimpleNamespace(extra={"alternate": languages}, use_directory_urls=use_directory_urls)
    usual = {"config": config, "page": SimpleNamespace(url="howto/wiring/"), "base_url": "../.."}
    return env.from_string(source).render(usual | variables)


def list_addresses(html):
    return lxml.html.document_fromstring(html).xpath("//@href | //option/@value")


@pytest.mark.parametrize(
    "source",
    [
        loop(LINK),
        loop("<a class='own'\n href='{{ alt.link }}'>Other</a>"),
        loop('<a href="{{ alt.link | url }}{{ page.url }}">Other</a>'),
        loop('{% set address = (alt.link ~ page.url) | url %}<a href="{{ address }}">Other</a>'),
        loop('<select><option value="{{ alt.link | url }}">Other</option></select>'),
        loop("{% for letter in 'ab' %}{{ letter }}{% endfor %}" + LINK),
        "{% autoescape true %}" + loop(LINK) + "{% endautoescape %}",
        '{%- for alt in config.extra["alternate"] if alt.name -%}' + LINK + "{%- else -%}None{%- endfor -%}",
    ],
)
def test_each_way_to_print_a_link_leads_to_the_same_page(source):
    assert list_addresses(render(source)) == [SAME_PAGE]


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"locales_without": {"uk"}}, "../../../uk/"),
        ({"locales_without": {"uk"}, "use_directory_urls": False}, "../../../uk/index.html"),
        ({"locale_urls": {"uk": "blog/so/"}}, "../../../uk/blog/so/"),
        ({"page": None, "base_url": "/lamps/en/"}, "/lamps/en/../uk/"),
    ],
    ids=["missing page", "without directory URLs", "blog post", "404"],
)
def test_a_page_that_the_other_language_lacks_or_has_elsewhere(variables, expected):
    assert list_addresses(render(loop(LINK), **variables)) == [expected]


@pytest.mark.parametrize(
    ("source", "link", "expected"),
    [
        (loop(LINK), "https://example.org/uk/", "https://example.org/uk/"),
        (loop('<a href="{{ alt.link }}news/">News</a>'), "/uk/", "/uk/news/"),
        (loop('<link rel="alternate" href="{{ alt.link | url }}">'), "/uk/", "/uk/"),
        (loop("") + '{% for number in [1] %}<a href="/uk/">Home</a>{% endfor %}', "/uk/", "/uk/"),
    ],
    ids=["another site", "another page", "in the head", "outside the loop"],
)
def test_other_links_stay_as_written(source, link, expected):
    assert list_addresses(render(source, link)) == [expected]


@pytest.mark.slow
def test_a_header_with_its_own_switcher_in_a_built_site(tmp_path):
    new_project(tmp_path, {"howto/wiring.md": "# Wiring\n"})
    write_files(tmp_path, {"overrides/partials/header.html": f"<header id='own'>{loop(LINK)}</header>"})
    edit(tmp_path / "mkdocs.yml", "  name: material\n", "  name: material\n  custom_dir: overrides\n")
    site = "https://example.org/lamps/"

    run_apiglot("--project", tmp_path, "build", "--locale", "en", "--site-url", site)

    def follow_links(path):
        links = lxml.html.parse(tmp_path / "site" / path).xpath("//header[@id='own']/a/@href")
        return [urljoin(site + path, link) for link in links]

    assert follow_links("en/howto/wiring/index.html") == [f"{site}en/howto/wiring/", f"{site}uk/howto/wiring/"]
    assert follow_links("en/404.html") == [f"{site}en/", f"{site}uk/"]
