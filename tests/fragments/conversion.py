"""Convert pages by both routes, for comparison."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from apiglot.fragments.conversion.page import FastPage, PageConverter, supports_config
from apiglot.site.locale.runner import load_locale_config
from lxml import html
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files, get_files, set_exclusions
from mkdocs.structure.pages import Page


@contextmanager
def inside(folder: Path) -> Iterator[None]:
    """Runs the block in a folder, as every build does."""
    before = Path.cwd()
    os.chdir(folder)
    try:
        yield
    finally:
        os.chdir(before)


def configured(project: Path, locale: str) -> MkDocsConfig:
    """The configuration of a locale."""
    return load_locale_config(project, locale, project / "site" / locale)


def found_files(config: MkDocsConfig) -> Files:
    files = get_files(config)
    set_exclusions(files, config)
    return files


def dom(markup: str) -> list[object]:
    """Return the elements, attributes and text of HTML, without the line breaks between blocks."""
    root = html.fragment_fromstring(markup, create_parent="div")
    nodes = []
    for element in root.iter():
        texts = [element.text or "", element.tail or ""]
        if next(element.iterancestors("pre"), None) is None:
            texts = [text.strip("\n") for text in texts]
        nodes.append((element.tag, dict(element.attrib), len(element), *texts))
    return nodes


def converted(page: Page) -> dict[str, Any]:
    """Return everything that MkDocs reads from a page after its conversion."""
    return {
        "dom": dom(page.content),
        "title": page.title,
        "toc": str(page.toc),
        "ids": page.present_anchor_ids,
        "links": {file.src_uri: links for file, links in page.links_to_anchors.items()},
    }


def assert_routes_agree(config: MkDocsConfig, only: str = "", *, without_fallback: bool = False) -> None:
    """Compare the pages whose path starts with `only`, optionally requiring that all take the fast route."""
    assert supports_config(config)
    files, converter = found_files(config), PageConverter(config)
    chosen = [file for file in files.documentation_pages() if file.src_uri.startswith(only)]
    assert chosen
    for file in chosen:
        slow, fast = Page(None, file, config), FastPage(None, file, config, converter)
        slow.read_source(config)
        fast.read_source(config)
        slow.render(config, files)
        if without_fallback:
            converter.convert(fast, files)
        else:
            fast.render(config, files)
        expected, actual = converted(slow), converted(fast)
        for expected_node, node in zip(expected["dom"][::-1], actual["dom"][::-1], strict=False):
            assert expected_node == node, (file.src_uri, expected_node, node)
        assert expected == actual, file.src_uri
