"""Keep the HTML that Python-Markdown made of each page, so that only a changed page is converted again.

A conversion reads the page's Markdown, its snippets, the Markdown settings and the URLs of the files that it may link
to. It does not read the theme, or the title of another page. So it is reused even if page_reuse.py can keep no page.
"""

from collections.abc import Container, Iterable
from pathlib import Path
from typing import Any

from markdown import Markdown
from markdown.preprocessors import Preprocessor
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import AnchorLink

from apiglot.cache import digest_values, read_entry, write_entry
from apiglot.fragments.conversion.page import FastPage
from apiglot.mkdocs_helpers import get_toc
from apiglot.record import Record
from apiglot.site.locale.adapters.private_api import get_converted_title, replace_conversion, set_converted_title
from apiglot.site.locale.settings_key import describe_conversion_settings


class _Conversion(Record, frozen=True, kw_only=True):
    """What `Page.render` sets."""

    key: str
    content: str
    toc: list[Any]
    """The argument of `get_toc`."""
    title: str | None
    anchors: frozenset[str]
    links: dict[str, dict[str, str]]
    """MkDocs' `links_to_anchors`, by the `src_uri` of the target."""


class Conversions:
    """The converted pages of one locale: those of the last build, and those of this one."""

    # Set by `load`.
    _common: str
    """A digest of the inputs that all pages share."""
    _snippets: Preprocessor

    def __init__(self, project: Path, locale: str) -> None:
        self._project = project
        self._name = f"conversions-{locale}"
        self._previous: dict[str, _Conversion] = {}
        self._current: dict[str, _Conversion] = {}

    def load(self, files: Files, config: MkDocsConfig) -> None:
        """Read the last build's conversions. Call it once the files and the settings are final."""
        self._previous = read_entry(self._project, self._name, dict[str, _Conversion]) or {}
        targets = [(file.src_uri, file.url, file.inclusion.name) for file in files]
        self._common = digest_values(describe_conversion_settings(config), targets)
        parser = Markdown(extensions=["pymdownx.snippets"], extension_configs=config.mdx_configs)
        self._snippets = parser.preprocessors["snippet"]

    def take_over(self, page: Page) -> None:
        """Make a page that MkDocs has just read use its earlier conversion, if its inputs are the same."""
        # The fast route takes about as long as reading its result would.
        if not isinstance(page, FastPage):
            replace_conversion(page, self._convert)

    def get_key(self, page: Page) -> str:
        """Return a digest of all that the conversion of a page has read, or "" if it was not taken over."""
        conversion = self._current.get(page.file.src_uri)
        return conversion.key if conversion else ""

    def _compute_key(self, page: Page) -> str:
        markdown = page.markdown or ""
        # The extension itself reads the included and appended files, so none can be missed.
        expanded = self._snippets.run(markdown.split("\n"))
        # adapters/emphasis.py changes a setting for generated pages.
        generated_by = page.meta.get("generated_by")
        return digest_values(self._common, page.file.src_uri, generated_by, markdown, expanded)

    def _convert(self, page: Page, config: MkDocsConfig, files: Files) -> None:
        key = self._compute_key(page)
        conversion = self._previous.get(page.file.src_uri)
        if conversion and conversion.key == key:
            _restore(page, conversion, files)
        else:
            Page.render(page, config, files)
            conversion = _record(page, key)
        self._current[page.file.src_uri] = conversion

    def save(self, warned: Container[str]) -> None:
        """Store this build's conversions, except those of the `warned` pages: the next build must warn again."""
        conversions = {src_uri: conversion for src_uri, conversion in self._current.items() if src_uri not in warned}
        if conversions != self._previous:
            write_entry(self._project, self._name, conversions)


def _record(page: Page, key: str) -> _Conversion:
    """Copy the results from a page, because later steps of the build change them."""
    return _Conversion(
        key=key,
        content=page.content or "",
        toc=_list_toc_tokens(page.toc),
        title=get_converted_title(page),
        anchors=frozenset(page.present_anchor_ids or ()),
        links={target.src_uri: dict(links) for target, links in (page.links_to_anchors or {}).items()},
    )


def _restore(page: Page, conversion: _Conversion, files: Files) -> None:
    page.content = conversion.content
    page.toc = get_toc(conversion.toc)
    set_converted_title(page, conversion.title)
    page.present_anchor_ids = set(conversion.anchors)
    page.links_to_anchors = {files.src_uris[target]: dict(links) for target, links in conversion.links.items()}


def _list_toc_tokens(entries: Iterable[AnchorLink]) -> list[Any]:
    return [
        {"name": entry.title, "id": entry.id, "level": entry.level, "children": _list_toc_tokens(entry.children)}
        for entry in entries
    ]
