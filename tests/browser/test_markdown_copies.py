"""Programs get each page as Markdown, and a list of them."""

import re
from pathlib import Path

import pytest

from tests.browser.chromium import Opener
from tests.browser.page_types import PAGE_TYPES, PRINT, RESOURCE
from tests.browser.sample_site import LOCALES

LISTED = re.compile(r"^- \[[^\]]+\]\(([^)]+\.md)\)", re.MULTILINE)
NOISE = re.compile(r"(?<!`)\{ ?[.#][^}]*\}|--8<--|^\s*(?:\?\?\?|!!!|:   )|lang=en", re.MULTILINE)
CODE = re.compile(r"^```.*?^```|`[^`\n]*`", re.MULTILINE | re.DOTALL)


@pytest.fixture
def site_folder(project: Path, address: str) -> Path:
    assert address
    return project / "site"


@pytest.mark.parametrize("page", [each for each in PAGE_TYPES.values() if each != PRINT])
@pytest.mark.ci_cases(page=["", RESOURCE, PAGE_TYPES["guide"], PAGE_TYPES["coverage"]])
def test_page_leads_to_its_markdown(opened: Opener, page: str):
    tab = opened()
    link = tab.open(f"uk/{page}").locator("a[rel=alternate][type='text/markdown']")
    answer = tab.page.request.get(link.evaluate("link => link.href"))

    assert answer.ok
    assert answer.text().startswith("# ")


@pytest.mark.parametrize("locale", LOCALES)
def test_list_names_the_markdown_of_every_page(site_folder: Path, locale: str):
    listed = LISTED.findall((site_folder / locale / "llms.txt").read_text(encoding="utf-8"))
    copies = {
        path.relative_to(site_folder / locale).as_posix()
        for path in (site_folder / locale).rglob("index.md")
        # A renamed page leaves a redirect and a copy at its old URL.
        if "<article" in path.with_suffix(".html").read_text(encoding="utf-8")
    }

    # How much is translated is a matter of those who translate.
    assert copies - {"coverage/index.md"} == set(listed)
    assert len(listed) == len(set(listed))


@pytest.mark.parametrize("locale", LOCALES)
def test_list_names_the_schemas(site_folder: Path, locale: str):
    text = (site_folder / locale / "llms.txt").read_text(encoding="utf-8")

    assert "](schemas/all.json)" in text
    assert (site_folder / locale / "schemas" / "all.json").is_file()


@pytest.mark.parametrize("locale", LOCALES)
def test_markdown_is_plain(site_folder: Path, locale: str):
    noisy = {
        path.relative_to(site_folder).as_posix(): found
        for path in (site_folder / locale / "reference").rglob("index.md")
        if (found := NOISE.findall(CODE.sub("", path.read_text(encoding="utf-8"))))
    }

    assert {} == noisy


def test_markdown_holds_shared_texts_and_the_links_of_the_page(opened: Opener, site_folder: Path):
    text = (site_folder / "en" / RESOURCE / "index.md").read_text(encoding="utf-8")
    shown = opened().open(f"en/{RESOURCE}")
    # The copy has no field tree and no navigation.
    links = shown.locator(
        "article > :not(.page-links, .shortcuts) a:not(.headerlink, [href^='#path='], .fields-legend a, [href^='#_'])"
    ).evaluate_all("links => links.map(link => link.getAttribute('href'))")

    assert "The maximum number of items that a list call returns." in text
    assert [] == [href for href in links if f"({href})" not in text and f"<{href}>" not in text]
