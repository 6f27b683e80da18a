"""From an outline and one locale's translations to the files of a format.

In: an Outline, Translations, the template folders, and how much a file is to hold. Out: path relative to the locale's
folder -> text. A format is a template below `formats/`, which a project may override, and a record: which file holds
which pages, and who writes texts and links (writing.py).
"""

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
from apiglot.model.record import Record
from apiglot.writers.commonmark import CommonMarkPage, ExportLocation
from apiglot.writers.hugo import HugoPage
from apiglot.writers.templates import render_template

_INDEXES = (ReferencePage, GroupPage, DefinitionsPage)


def _plain_place(page: Page, by: By, _: Collection[str]) -> ExportLocation | None:
    """A file a kind, a group, or one for all: `storage/csi-driver-v1.md`, `storage.md`, `reference.md`."""
    file = page.src_uri.removeprefix(f"{ROOT}/")
    if by == "kind":
        return ExportLocation(file=file)
    stem = file.removesuffix(".md").removesuffix("/index")
    group, _, rest = stem.partition("/")
    name = stem if by == "all" else rest or group
    place = ExportLocation(file="reference.md" if by == "all" else f"{group}.md", prefix=f"{name.replace('/', '-')}--")
    return None if isinstance(page, _INDEXES) else place


def _hugo_place(page: Page, _: By, taken: Collection[str]) -> ExportLocation:
    """As kubernetes.io has it: `storage/csi-driver-v1.md`, `definitions/label-selector-v1-meta.md`, `_index.md`."""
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
    """How pages are written for one sort of site."""

    template: str
    page: type[CommonMarkPage]
    place: Callable[[Page, By, Collection[str]], ExportLocation | None]
    """Where a page stands beside the files that others have; None for one that is left out."""


FORMATS: dict[FormatName, Format] = {
    "markdown": Format(template="formats/markdown.md.j2", page=CommonMarkPage, place=_plain_place),
    "hugo": Format(template="formats/hugo.md.j2", page=HugoPage, place=_hugo_place),
}


def export_files(name: FormatName, document: Document, by: By, jinja: Environment) -> dict[str, str]:
    """Every file of a format in one locale.

    Raises:
        RenderError: a template fails.
    """
    format_ = FORMATS[name]
    places: dict[str, ExportLocation] = {}
    files: dict[str, list[Page]] = {}
    for page in document.pages:
        place = format_.place(page, by, files)
        if place:
            places[page.src_uri] = place
            files.setdefault(place.file, []).append(page)
    found = {}
    standing: Counter[str] = Counter()
    for file, pages in files.items():
        folder = file.rpartition("/")[0]
        standing[folder] += 1
        context = {
            "title": _title(pages, document.locale),
            "parts": [(page, format_.page(page, places, document)) for page in pages],
            "whole": len(pages) == 1,
            "weight": 10 * standing[folder],
        }
        found[file] = render_template(jinja, format_.template, file, **context)
    return found


def _title(pages: list[Page], locale: Locale) -> str:
    """The title of a page; of several, that of their group."""
    if len(pages) == 1:
        return pages[0].title
    folders = {page.src_uri.split("/")[1] for page in pages}
    return folders.pop().capitalize() if len(folders) == 1 else locale.translations.ui("API reference")
