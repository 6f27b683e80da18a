"""The guide "Make this site yours" gives a complete site in a copy of this repository."""

import shutil
from pathlib import Path
from urllib.parse import unquote, urlsplit

import lxml.html
import pytest
from apiglot import Project
from apiglot.listing.translated_pages import compute_checksum, read_checksum, read_front_matter

from tests.support.guide_runner import ROOT, Reader
from tests.support.own_site import LOGO, make_site_yours, read_steps
from tools.pictures.sites import copy_sample

LOCALES = ("en", "uk", "ko")
pytestmark = [pytest.mark.slow, pytest.mark.maintainer]


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("own")
    copy_sample(folder)
    make_site_yours(folder)
    reader = Reader(folder, in_process=True)
    for block in read_steps("publish"):
        reader.follow(block)
    return folder


def list_dead_urls(site: Path) -> list[str]:
    """Return the links, images, style sheets and scripts of a site's pages whose file does not exist."""
    dead = []
    for page in site.rglob("*.html"):
        for url in map(urlsplit, set(lxml.html.parse(page).xpath("//@href | //@src"))):
            folder = site if url.path.startswith("/") else page.parent
            target = folder / unquote(url.path).lstrip("/")
            is_local = url.path and not url.scheme and not url.netloc
            if is_local and not (target.is_file() or (target / "index.html").is_file()):
                dead.append(f"{page.relative_to(site)}: {url.path}")
    return dead


def test_no_language_has_the_manual_a_dead_link_or_a_missing_file(project: Path):
    assert [] == list(project.glob("site/*/guides"))
    assert [] == list_dead_urls(project / "site")
    assert [] == [finding for finding in Project.load(project).check(only=["links"]) if finding.severity != "notice"]


@pytest.mark.parametrize("locale", LOCALES)
def test_each_language_has_the_title_the_logo_and_the_style_sheets(project: Path, locale: str):
    site = project / "site" / locale
    home = lxml.html.parse(site / "index.html")

    assert "Acme" in home.findtext(".//title")
    assert "Kubernetes" not in home.xpath("string(//header)")
    assert ["assets/logo.svg"] == home.xpath("//header//img/@src")
    assert LOGO.read_bytes() == (site / "assets/logo.svg").read_bytes()
    assert ["assets/site.css", "assets/columns.css"] == home.xpath("//link[@rel='stylesheet']/@href")[-2:]


def test_a_new_project_takes_this_sites_sheet_for_two_columns(tmp_path: Path):
    reader = Reader(tmp_path, in_process=True)
    reader.run(f"apiglot init . '{ROOT}/docs/en/guides/greenhouse.yaml' --locales en")
    (tmp_path / "docs/en/assets").mkdir(exist_ok=True)
    shutil.copy(ROOT / "docs/en/assets/columns.css", tmp_path / "docs/en/assets")

    for block in read_steps("columns"):
        reader.follow(block)
    reader.run("apiglot build --strict")

    home = lxml.html.parse(tmp_path / "site/en/index.html")
    assert "assets/columns.css" == home.xpath("//link[@rel='stylesheet']/@href")[-1]
    assert (tmp_path / "site/en/assets/columns.css").is_file()


@pytest.mark.parametrize("locale", LOCALES[1:])
def test_each_translated_home_page_is_known_to_be_current(project: Path, locale: str):
    english, translation = ((project / "docs" / code / "index.md").read_bytes() for code in ("en", locale))

    assert compute_checksum(english) == read_checksum(read_front_matter(translation))


def test_a_language_translates_the_titles_of_the_nav(project: Path, tmp_path: Path):
    reader = Reader(shutil.copytree(project, tmp_path / "copy", ignore=shutil.ignore_patterns("site")), in_process=True)
    for block in read_steps("nav"):
        reader.follow(block)

    reader.run("apiglot build --strict --locale uk")

    page = lxml.html.parse(reader.folder / "site/uk/reference/storage/csi-driver-v1/index.html")
    labels = page.xpath("//nav[contains(@class, 'md-nav--primary')]//*[@class='md-ellipsis']/text()")
    assert {"Сховище", "CSIDriver"} <= {label.strip() for label in labels}


@pytest.mark.repeats("test_the_announcement_bar_is_added_to_the_frame")
def test_the_recipes_take_effect(project: Path, tmp_path: Path):
    reader = Reader(shutil.copytree(project, tmp_path / "copy", ignore=shutil.ignore_patterns("site")), in_process=True)
    for block in read_steps("recipes"):
        reader.follow(block)

    reader.run("apiglot build --strict --locale uk")

    home = lxml.html.parse(reader.folder / "site/uk/index.html")
    driver = lxml.html.parse(reader.folder / "site/uk/reference/storage/csi-driver-v1/index.html")
    assert "Version 2 is out." == home.xpath("normalize-space(//aside)")
    assert home.xpath("//article//a[@href='reference/storage/csi-driver-v1/']")
    assert ["https://github.com/acme/storage/edit/main/docs/uk/index.md"] == home.xpath("//a[@rel='edit']/@href")
    assert {"Container Storage Interface"} == set(driver.xpath("//abbr/@title"))
