"""A site keeps the URLs that it had before it moved, and all its addresses follow its URL and its form of URLs."""

import re
import shutil
from urllib.parse import unquote, urljoin, urlsplit

import lxml.html
import pytest
from apiglot import Project
from apiglot.commands.publishing.site_url import read_site_url
from apiglot.site.assembly.build import build_site
from apiglot.site.csp import POLICY_FILE, hash_scripts
from apiglot.site.records import MkDocsOptions
from msgspec.structs import replace

from tests.guest.hosts import find_with_plugins
from tests.site.moved_site import URL, move_site
from tests.site.projects import contents, new_project, write_files
from tests.support.programs import run_program

pytestmark = pytest.mark.slow

SCHEMA = "en/schemas/light.example.com/lamp_v1.json"


@pytest.fixture
def moved(once):
    return once("moved", move_site)[0]


@pytest.fixture
def copy(moved, tmp_path):
    return shutil.copytree(moved, tmp_path / "copy")


def find_target(site, path):
    [link] = re.findall(r'content="0; url=([^"]*)"', (site / path).read_text(encoding="utf-8"))
    return urljoin(URL + path, link).removeprefix(URL)


@pytest.mark.parametrize(
    ("site", "path", "target"),
    [
        ("site", "faq/index.html", "en/faq/"),
        ("site", "café menu/index.html", "en/caf%C3%A9%20menu/"),
        ("site", "100%/index.html", "en/100%25/"),
        ("site", "demo.html", "en/demo.html"),
        ("site", "old/питання/index.html", "en/faq/"),
        ("site", "reference/index.html", "en/reference/"),
        ("site", "reference/light/lamp/index.html", "en/reference/light/lamp-v1/"),
        ("flat", "faq.html", "en/faq.html"),
        ("flat", "café menu.html", "en/caf%C3%A9%20menu.html"),
        ("flat", "old/питання.html", "en/faq.html"),
        ("flat", "reference/index.html", "en/reference/index.html"),
        ("flat", "reference/light/lamp/index.html", "en/reference/light/lamp-v1.html"),
    ],
)
def test_an_old_url_leads_straight_to_its_page(moved, site, path, target):
    html = (moved / site / path).read_text(encoding="utf-8")

    assert find_target(moved / site, path) == target
    assert f'<link rel="canonical" href="{URL}{target}">' in html
    assert "noindex" not in html
    assert hash_scripts(html)[0] in (moved / site / POLICY_FILE).read_text()


@pytest.mark.parametrize("site", ["site", "flat"])
def test_redirects_name_no_withheld_page_and_are_in_no_sitemap(moved, site):
    files = contents(moved / site)

    assert [path for path in files if "secret" in path or "draft" in path] == []
    assert set(re.findall(rf"<loc>{URL}(\w+)", files["sitemap.xml"].decode())) == {"en", "uk"}


def test_redirects_leave_languages_and_files_alone(moved):
    assert not (moved / "site/uk/visas").exists()
    assert (moved / "site/_redirects").is_file()


def test_redirects_survive_a_build_of_another_language_and_go_with_their_setting(copy):
    before = contents(copy / "site")
    Project.load(copy).build(locales=["uk"], site_url=URL)
    assert contents(copy / "site") == before

    settings = copy / "apiglot.yml"
    settings.write_text(settings.read_text().replace("root_redirects: true", ""))
    Project.load(copy).build(locales=["uk"], site_url=URL)
    assert {path.parent.name for path in copy.glob("site/*/*")} == {"en", "uk"}


@pytest.mark.plugins
def test_the_old_urls_of_the_redirects_plugin_are_kept(copy):
    maps = "{ціни.md: 'faq.md#fees', shop.md: 'https://shop.example/'}"
    write_files(copy, {"mkdocs.en.yml": f"plugins: [search, apiglot, redirects: {{redirect_maps: {maps}}}]\n"})

    run_program(find_with_plugins("apiglot"), "build", "--strict", "--locale", "en", cwd=copy)

    assert find_target(copy / "site", "ціни/index.html") == "en/faq/#fees"
    assert find_target(copy / "site", "shop/index.html") == "en/shop/"


def test_notices_name_the_lost_features_and_the_skipped_redirects(once):
    _, report = once("moved", move_site)

    features, redirects = report.notices
    assert report.published
    assert "no field trees" in features
    assert "skips uk/visas.html" in redirects


def test_without_directory_urls_every_link_names_a_file(moved):
    files = contents(moved / "flat")
    targets = set()
    for path in filter(lambda path: path.endswith(".html"), files):
        links = lxml.html.fromstring(files[path]).xpath("//@href | //@action")
        targets.update(urlsplit(urljoin(URL + path, link))._replace(query="", fragment="").geturl() for link in links)

    own = {unquote(url.removeprefix(URL)) for url in targets if url.startswith(URL)}
    assert own - files.keys() == {""}  # The root page's canonical URL is `site_url`.


def test_without_directory_urls_adopted_pages_redirect_and_invalid_former_names_get_a_notice(tmp_path):
    site = new_project(tmp_path, {"api.md": "---\nredirect_from: [/a/, b.md]\n---\n\n# API\n"}, ("en",))
    site = replace(site, root_redirects=("api/",), options=MkDocsOptions(use_directory_urls=False))

    report = build_site(site, strict=True)

    assert report.published
    assert sum(notice.startswith("docs/en/api.md: `redirect_from` has '/a/'") for notice in report.notices) == 1
    assert {find_target(site.site_dir, path) for path in ("api.html", "api/index.html", "en/b.html")} == {"en/api.html"}


def test_schemas_follow_the_options_of_each_build(moved):
    assert f"{URL}en/reference/light/lamp-v1/#" in (moved / "site" / SCHEMA).read_text()
    assert f"{URL}en/reference/light/lamp-v1.html#" in (moved / "flat" / SCHEMA).read_text()


def test_schemas_follow_the_version_that_mike_builds(copy, monkeypatch):
    for version in ("1.0", "1.1"):
        monkeypatch.setenv("MIKE_DOCS_VERSION", version)
        Project.load(copy).build(locales=["en"], site_url=URL)
        assert f"{URL}{version}/en/reference/light/lamp-v1/#" in (copy / "site" / SCHEMA).read_text()

    write_files(copy, {"mkdocs.yml": f"site_url: {URL}\nplugins: [mike: {{canonical_version: stable}}]\n"})
    assert read_site_url(copy, "uk")("a/") == f"{URL}stable/uk/a/"
