"""Each language publishes its own social cards, drawn with the fonts in the project's cache."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import lxml.etree
import pytest

from tests.guest.hosts import find_with_plugins, run
from tests.site.plugins.sites import Setup, build, write_project

pytestmark = pytest.mark.plugins

OFFLINE = """
from material.plugins.social.plugin import SocialPlugin

assert SocialPlugin._fetch_font_from_google_fonts
SocialPlugin._fetch_font_from_google_fonts = None
"""
SLOW_PAGES = """
from concurrent.futures import wait
from mkdocs.plugins import event_priority

@event_priority(-200)
def on_page_markdown(markdown, config, **_):
    wait(config.plugins["material/social"].card_pool_jobs.values())
"""
"""A hook that lets the plugin's threads finish before a page is converted."""
SAVE_FONT = """
from mkdocs.utils import write_file
from PIL import ImageFont

write_file(ImageFont.load_default(12).font_bytes, "cards/fonts/Roboto/Regular.ttf")
"""
SETUP = Setup(
    plugins={"social": {"cache_dir": "cards", "cards_include": ["guide/start.md", "anchored.md"]}},
    files={
        "offline.py": OFFLINE + SLOW_PAGES,
        "docs/en/anchored.md": "# Start { #top }\n",
        "docs/en/logo.svg": '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"><circle r="9"/></svg>',
    },
    settings={"hooks": ["offline.py"], "theme": {"name": "material", "font": False, "logo": "logo.svg"}},
)
CARD = "assets/images/social/guide/start.png"


@pytest.fixture(scope="module")
def project(ferry, tmp_path_factory):
    root = write_project(ferry, tmp_path_factory.mktemp("social") / "project", SETUP)
    run(root, find_with_plugins("python"), "-c", SAVE_FONT)
    build(root)
    return root


def read_cards(folder):
    return [(folder / locale / CARD).read_bytes() for locale in ("en", "uk")]


def test_each_language_caches_and_publishes_its_own_card(project):
    english, ukrainian = read_cards(project / "site")

    assert english != ukrainian
    assert [english, ukrainian] == read_cards(project / "cards")


def test_a_card_does_not_show_the_anchor_of_the_title(project):
    site = project / "site/en"

    assert (site / CARD).read_bytes() == (site / "assets/images/social/anchored.png").read_bytes()


@pytest.mark.parametrize("program", ["apiglot", "mkdocs"])
@pytest.mark.repeats("test_each_language_caches_and_publishes_its_own_card")
def test_the_next_build_reuses_the_cards(project, program):
    for locale in ("en", "uk"):
        (project / "cards" / locale / CARD).write_bytes(f"{program} {locale}".encode())

    build(project, program)

    assert [f"{program} en".encode(), f"{program} uk".encode()] == read_cards(project / "site")


@pytest.fixture
def live_site():
    """A server that has no files, and lists the paths that it is asked for."""

    class Handler(BaseHTTPRequestHandler):
        def log_request(self, *_):
            server.requested.append(self.path)

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.requested = []
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


@pytest.mark.parametrize(("program", "order"), [("apiglot", ["social", "rss"]), ("mkdocs", ["rss", "social"])])
def test_a_feed_measures_the_card_of_its_language_without_a_request(ferry, tmp_path, live_site, program, order):
    plugins = {
        "social": {"cache_dir": "cards", "cards_include": ["guide/start.md"]},
        "rss": {"match_path": "guide/start.md"},
    }
    settings = {"site_url": f"http://127.0.0.1:{live_site.server_port}/", "site_description": "Ferries"}
    setup = Setup({name: plugins[name] for name in order}, files=SETUP.files, settings=SETUP.settings | settings)
    root = write_project(ferry, tmp_path / "project", setup)
    run(root, find_with_plugins("python"), "-c", SAVE_FONT)

    build(root, program)

    feeds = [lxml.etree.parse(root / "site" / locale / "feed_rss_created.xml") for locale in ("en", "uk")]
    assert live_site.requested == []
    assert [int(feed.find(".//enclosure").get("length")) for feed in feeds] == list(map(len, read_cards(root / "site")))
