"""Export a Document for another docs site. Each format has a template below `formats/` and a file layout."""

from __future__ import annotations

import posixpath
import re
from collections import Counter
from collections.abc import Callable, Collection

from jinja2 import Environment

from apiglot.config import By, FormatName
from apiglot.document.localize import Document, Locale
from apiglot.document.nodes import DefinitionPage, DefinitionsPage, GroupPage, Page, ReferencePage
from apiglot.document.sitemap import ROOT
from apiglot.record import Record
from apiglot.writers.commonmark import CommonMarkPage, ExportLocation
from apiglot.writers.hugo import HugoPage
from apiglot.writers.templates import render_template

_INDEXES = (ReferencePage, GroupPage, DefinitionsPage)


def _locate_markdown_page(page: Page, by: By, _: Collection[str]) -> ExportLocation | None:
    """Use one file per kind, per group or for everything: `storage/csi-driver-v1.md`, `storage.md`, `reference.md`."""
    file = page.src_uri.removeprefix(f"{ROOT}/")
    if by == "kind":
        return ExportLocation(file=file)
    stem = file.removesuffix(".md").removesuffix("/index")
    group, _, rest = stem.partition("/")
    name = stem if by == "all" else rest or group
    location = ExportLocation(
        file="reference.md" if by == "all" else f"{group}.md", prefix=f"{name.replace('/', '-')}--"
    )
    return None if isinstance(page, _INDEXES) else location


def _locate_hugo_page(page: Page, _: By, taken: Collection[str]) -> ExportLocation:
    """Follow kubernetes.io: `storage/csi-driver-v1.md`, `definitions/label-selector-v1-meta.md`, `_index.md`."""
    file = page.src_uri.removeprefix(f"{ROOT}/")
    if isinstance(page, DefinitionPage):
        group = (page.group or "").partition(".")[0]
        words = [posixpath.basename(file).removesuffix(".md")]
        if page.version:
            name = words[0].removesuffix(f"-{page.version}").removeprefix(f"{group}-")
            words = [name, page.version, *([group] if group not in {"", "core"} else [])]
        named = f"definitions/{'-'.join(words)}.md"
        file = file if named in taken else named
    # With `index.md` in a folder, Hugo takes the other files there for attachments of that page.
    return ExportLocation(file=re.sub(r"(?:\A|(?<=/))index\.md\Z", "_index.md", file))


class Format(Record, frozen=True, kw_only=True):
    """An export format."""

    template: str
    page: type[CommonMarkPage]
    locate: Callable[[Page, By, Collection[str]], ExportLocation | None]
    """Chooses a page's file, given the files already in use. None leaves the page out."""


FORMATS: dict[FormatName, Format] = {
    "markdown": Format(template="formats/markdown.md.j2", page=CommonMarkPage, locate=_locate_markdown_page),
    "hugo": Format(template="formats/hugo.md.j2", page=HugoPage, locate=_locate_hugo_page),
}


def export_files(name: FormatName, document: Document, by: By, jinja: Environment) -> dict[str, str]:
    """Return the content of every exported file, by path relative to the output folder.

    Raises:
        RenderError: a template fails.
    """
    format_ = FORMATS[name]
    locations: dict[str, ExportLocation] = {}
    files: dict[str, list[Page]] = {}
    for page in document.pages:
        location = format_.locate(page, by, files)
        if location:
            locations[page.src_uri] = location
            files.setdefault(location.file, []).append(page)
    found = {}
    files_in_folder: Counter[str] = Counter()
    for file, pages in files.items():
        folder = file.rpartition("/")[0]
        files_in_folder[folder] += 1
        context = {
            "title": _file_title(pages, document.locale),
            "parts": [(page, format_.page(page, locations, document)) for page in pages],
            "has_built_in": document.shows_built_in(tuple(pages)),
            "whole": len(pages) == 1,
            "weight": 10 * files_in_folder[folder],
        }
        found[file] = render_template(jinja, format_.template, file, **context)
    return found


def _file_title(pages: list[Page], locale: Locale) -> str:
    if len(pages) == 1:
        return pages[0].title
    folders = {page.src_uri.split("/")[1] for page in pages}
    return folders.pop().capitalize() if len(folders) == 1 else locale.translations.ui("API reference")
