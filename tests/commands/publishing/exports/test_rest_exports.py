"""The export of a REST API has the index and the reading order of the site, and Hugo builds it."""

import posixpath
import re
from collections import Counter
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest
import yaml

from tests.commands.publishing.exports.engines import hugo, read
from tests.commands.publishing.exports.kilns import KILNS
from tests.support.small_sources import write

OPERATIONS = {"List the accounts", "Empty a shelf", "Start a firing"}
READING_ORDER = ["Kilns", "Shelves", "Firings", "Accounts"]


@pytest.fixture
def export(apiglot, tmp_path, monkeypatch):
    """Returns a function that exports to content/api, and returns the files."""
    monkeypatch.chdir(write(tmp_path, {"kilns.yaml": KILNS}))

    def run(*options: str, form: str = "markdown", source: str = "kilns.yaml") -> dict[str, str]:
        result = apiglot("generate", source, "--format", form, "--output", "content/api", *options)
        assert result.exit_code == 0, result.output
        folder = Path("content/api")
        return {path.relative_to(folder).as_posix(): path.read_text(encoding="utf-8") for path in folder.rglob("*.md")}

    return run


def test_links_lead_from_the_markdown_index_to_every_operation_and_page(export):
    files = export()
    reached = ["index.md"]
    for file in reached:
        for href in read(files[file]).xpath("//a/@href"):
            target = posixpath.normpath(posixpath.join(posixpath.dirname(file), unquote(urlsplit(href).path)))
            if target.endswith(".md") and target not in reached:
                reached.append(target)
    listed = [href for href in read(files["index.md"]).xpath("//a/@href") if href.startswith("operations/")]

    assert sorted(files) == sorted(reached)
    assert OPERATIONS == {title for file in listed for title in read(files[file]).xpath("//h3/text()")}


def test_the_index_has_the_entries_of_the_site(export):
    index = read(export()["index.md"])

    assert ["Kilns", "Accounts", "Shelves", "Firings", "Common definitions"] == index.xpath("//li/a[@href]/text()")
    assert ["Shelves", "Firings"] == index.xpath("//li[starts-with(., 'Workshop')]//a/text()")
    assert "kinds" not in index.text_content()


def test_the_list_of_types_leads_to_the_section_of_an_inline_type(export):
    files = export()

    links = [href.partition("#") for href in read(files["definitions/index.md"]).xpath("//a/@href") if "#" in href]

    assert len({anchor for _, _, anchor in links}) == 2
    assert all(f'id="{anchor}"' in files[f"definitions/{file}"] for file, _, anchor in links)


@pytest.mark.parametrize(("by", "file"), [("all", "reference.md"), ("group", "operations.md")])
def test_a_file_has_the_introduction_then_the_operations_then_the_types(export, by, file):
    page = read(export("--by", by)[file])

    titles = page.xpath("//h2/text()")

    assert READING_ORDER == titles[:4]
    assert (by == "all") == ("Firing" in titles[4:])
    assert titles == page.xpath("(//ul)[1]/li/a[1]/text()")


def test_a_single_file_has_the_kinds_before_their_shared_types(apiglot, sample, tmp_path):
    options = ("--output", tmp_path, "--locale", "en")

    result = apiglot("generate", "--project", sample, "--format", "markdown", "--single-file", *options)

    titles = read((tmp_path / "reference.md").read_text(encoding="utf-8")).xpath("//h2/text()")
    assert result.exit_code == 0
    assert titles.index("StorageClass v1") < titles.index("ObjectMeta")


def test_the_sidebar_of_hugo_has_the_operations_before_the_types(export):
    files = export(form="hugo")
    # `operations/` has no index, so Hugo takes its pages for children of the export's own section.
    children = [text for file, text in files.items() if file.startswith("operations/") or file.endswith("/_index.md")]

    pages = sorted((yaml.safe_load(text.split("---\n")[1]) for text in children), key=lambda page: page["weight"])

    assert [*READING_ORDER, "Common definitions"] == [page["title"] for page in pages]
    assert len({page["weight"] for page in pages}) == len(pages)


@pytest.mark.slow
def test_hugo_builds_clean_headings_and_working_links(export, tmp_path):
    export(form="hugo")

    pages = hugo(tmp_path)

    headings = {each.text_content(): each.get("id") for page in pages.values() for each in page.iter("h2", "h3", "h4")}
    assert [] == [title for title in headings if re.search(r"\{#|\{id=|~", title)]
    assert headings["Body of response 201"].endswith("-body-of-response-201")
    assert headings["Body of response 409"].endswith("-body-of-response-409")
    followed = []
    for file, page in pages.items():
        assert [] == [name for name, count in Counter(page.xpath("//@id")).items() if count > 1]
        for url in map(urlsplit, page.xpath("//a/@href")):
            target = pages[f"{url.path[1:]}index.html" if url.path else file]
            assert not url.fragment or unquote(url.fragment) in target.xpath("//@id"), (file, url)
            followed.append(url.fragment)
    assert any("~" in fragment for fragment in followed)
    assert {*READING_ORDER, "Common definitions"} == set(pages["api/index.html"].xpath("//a/text()"))
