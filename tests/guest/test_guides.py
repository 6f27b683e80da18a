"""The guides of an existing site, translated where they are by the steps of the manual."""

import json
import shutil
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.guest.guide_hosts import (
    adopt,
    apiglot,
    build_site,
    follow,
    read_catalogs,
    read_steps,
    translate,
)
from tests.guest.hosts import read_page, run, write_files
from tests.support.installed_commands import serving, wait_for_text
from tests.support.warm import INSTALLED

pytestmark = pytest.mark.slow
WAYS = ["per-language", "suffix", "folder", "zensical"]


class Built(NamedTuple):
    root: Path
    way: str
    log: str

    def read(self, name):
        return read_page(self.root / "site", name)


@pytest.fixture(params=WAYS)
def built(request, once):
    root, log = build_site(once, request.param)
    return Built(root, request.param, log)


def test_a_guide_is_translated_and_keeps_its_anchors(built):
    page = built.read("uk/guides/fees")

    assert ["Запізнення"] == page.xpath("//h2[@id='late-returns']/text()")
    assert ["Помилки 404"] == page.xpath("//h2[@id='404-errors']/text()")
    assert ["Візьміть 2 картки."] == page.xpath("//div[@class='admonition note']/p[2]/text()")
    assert ['Скільки "коштує" позика.'] == page.xpath("//meta[@name='description']/@content")
    assert ["guides/fees/#late-returns"] == built.read("uk").xpath("//article//a[.='тарифи']/@href")


def test_a_reworded_and_a_refused_block_are_english_and_marked(built):
    page = built.read("uk/guides/fees")

    marked = [span.text_content() for span in page.xpath("//article//p/span[@lang='en'][@class='english']")]
    assert ["You pay two coins.", "Run loan renew in time."] == marked
    assert 1 == len(page.find_class("page-notice"))
    assert page.xpath("//link[contains(@href, 'assets/apiglot/apiglot.css')]")
    assert "the guides refuse 1 translation at locales/uk/LC_MESSAGES/own_pages.po:" in built.log


def test_an_untranslated_guide_says_so(built):
    page = built.read("uk/guides/hours")

    assert "ще не перекладено" in page.xpath("//article/div[@lang='en']//p[@lang='uk']")[0].text_content()


def test_navigation_and_search_have_the_translations(built):
    links = {link.text_content().strip() for link in built.read("uk").find_class("md-nav__link")}
    (index,) = {
        "zensical": built.root.glob("site/uk/search.json"),
        "per-language": built.root.glob("site/uk/search/search_index.json"),
    }.get(built.way, built.root.glob("site/search/search_index.json"))
    indexed = json.dumps(json.loads(index.read_bytes()), ensure_ascii=False)

    assert {"Бібліотека", "Prices" if built.way == "zensical" else "Ціни"} <= links
    assert "Позики безплатні." in indexed
    assert "ще не перекладено" not in indexed


def test_nothing_withheld_reaches_a_catalog(built):
    catalogs = read_catalogs(built.root)

    assert "This awaits a translation." in catalogs
    assert "secret" not in catalogs


@pytest.mark.parametrize("built", ["per-language", "zensical"], indirect=True)
def test_a_post_keeps_its_url_and_its_excerpt_is_translated(built):
    post = built.read("uk/blog/2026/01/02/an-atlas")
    index = built.read("uk/blog")

    assert "Він надійшов." in post.text_content()
    assert "Він надійшов." in index.find_class("md-post--excerpt")[0].text_content()


@pytest.mark.ci_cases(built=["per-language", "suffix"])
def test_the_english_pages_keep_every_byte(built, tmp_path):
    shutil.copytree(built.root / "docs", tmp_path / "docs")
    lines = (built.root / "mkdocs.yml").read_text(encoding="utf-8").splitlines(keepends=True)
    write_files(tmp_path, {"mkdocs.yml": "".join(line for line in lines if "apiglot" not in line)})

    run(tmp_path, INSTALLED / ("zensical" if built.way == "zensical" else "mkdocs"), "build")

    pages = [path.relative_to(tmp_path) for path in tmp_path.glob("site/**/index.html") if "uk" not in path.parts]
    assert Path("site/guides/fees/index.html") in pages
    assert [] == [page for page in pages if (tmp_path / page).read_bytes() != (built.root / page).read_bytes()]


def test_a_translated_title_runs_no_macro_and_adds_no_tag(tmp_path):
    adopt(tmp_path)
    write_files(tmp_path, {"docs/guides/hours.md": "---\ntitle: Opening\n---\nText.\n"})
    apiglot(tmp_path, "sync")
    attack = "&#123;&#123; 'r' ~ 'an' }} <i onclick=x>"
    translate(tmp_path, {"Prices": attack, "Opening": attack, "What you pay.": '"onload="x'})
    follow(tmp_path, read_steps("per-language")[:1])

    run(tmp_path, "mkdocs", "build", "-f", "mkdocs.uk.yml")

    for name in ("fees", "hours"):
        page = read_page(tmp_path / "site", f"uk/guides/{name}")
        assert "ran " not in page.findtext(".//title")
        assert [] == page.xpath("//*[@onclick or @onload]")


def test_the_build_uses_its_own_configuration_and_pages(tmp_path):
    adopt(tmp_path)
    (tmp_path / "docs").rename(tmp_path / "staged")
    (tmp_path / "mkdocs.yml").rename(tmp_path / "base.yml")
    write_files(tmp_path, {"ci.yml": "INHERIT: base.yml\ndocs_dir: staged\ntheme: {language: uk}\n"})

    run(tmp_path, "mkdocs", "build", "--strict", "-f", "ci.yml")

    assert "Позики безплатні." in read_page(tmp_path / "site", "guides/fees").text_content()


def test_the_preview_follows_the_catalog_and_says_what_to_do(tmp_path):
    adopt(tmp_path)
    write_files(tmp_path, {"docs/guides/new.md": "# New\n", "uk.yml": "INHERIT: mkdocs.yml\ntheme: {language: uk}\n"})
    log = tmp_path / "log.txt"

    command = ("mkdocs", "serve", "--strict", "--livereload", "-f", "uk.yml", "-a", "127.0.0.1:{port}")
    with serving(*command, cwd=tmp_path, log=log) as url:
        wait_for_text(f"{url}guides/fees/", "Позики безплатні.")
        translate(tmp_path, {"Loans are free.": "Позики безкоштовні."})
        wait_for_text(f"{url}guides/fees/", "Позики безкоштовні.")

    printed = log.read_text(encoding="utf-8")
    assert "guides/new.md: is not in own_pages.po yet; run `apiglot sync`" in printed
    assert "code-different" in printed
