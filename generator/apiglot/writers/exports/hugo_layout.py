"""Choose the file of each page in a Hugo export, and its place in the sidebar."""

import posixpath
from collections import Counter
from collections.abc import Collection, Iterable, Mapping

import msgspec
from msgspec.structs import replace

from apiglot.document.nodes import DefinitionPage, Link, Outline, Page, ResourcePage, SplitPage
from apiglot.document.structure.sitemap import ROOT, find_parent
from apiglot.writers.exports.commonmark import ExportLocation
from apiglot.writers.exports.context import shorten_paths

INDEX_FILE = "_index.md"
_WEIGHT_STEP = 10


class HugoLocation(ExportLocation, frozen=True, kw_only=True):
    """The location of a page in a Hugo site."""

    weight: int = 0
    link_title: str = ""
    """The title in the sidebar, if it is not that of the page."""
    is_hidden: bool = False
    """Whether the sidebar and the section's list of pages omit it."""
    api_version: str = ""
    """The `apiVersion` by which the site looks the page up, if it is not the one that the page shows."""
    aliases: tuple[str, ...] = ()
    """The page's URLs in earlier exports, relative to the folder above its own URL."""
    anchors: dict[str, str] = msgspec.field(default_factory=dict)
    """The site's anchor for each heading that has another one in the Document. The page has both."""
    moved: tuple[tuple[Link, tuple[str, ...]], ...] = ()
    """The types that earlier exports had on this page: a link to each, and the anchors that it had here."""


def locate_hugo_pages(outline: Outline, navigation: Mapping[str, str]) -> dict[str, HugoLocation]:
    """Return the location of each page by its `src_uri`.

    Args:
        outline: The pages.
        navigation: The `src_uri` of every page in reading order, with its sidebar title if that is not its own.
    """
    files = name_files(outline)
    locations = {}
    for page in outline.pages:
        title = navigation.get(page.src_uri) or name_version(page)
        if isinstance(page, SplitPage):
            title = shorten_paths(title)
        locations[page.src_uri] = HugoLocation(file=files[page.src_uri], link_title=title)
    reading_order = list(navigation) or list(locations)
    return assign_weights(locations, reading_order)


def name_files(outline: Outline) -> dict[str, str]:
    """Return the file of each page: `storage/csi-driver-v1.md`, `definitions/label-selector-v1-meta.md`."""
    files: dict[str, str] = {}
    taken: set[str] = set()
    for page in outline.pages:
        files[page.src_uri] = _name_file(page, taken)
        taken.add(files[page.src_uri])
    # A page with subpages is a section, which has the same URL.
    for parent in {find_parent(page) for page in outline.pages} - {""}:
        files[parent] = f"{files[parent].removesuffix('.md')}/{INDEX_FILE}"
    return files


def _name_file(page: Page, taken: Collection[str]) -> str:
    file = page.src_uri.removeprefix(f"{ROOT}/")
    if isinstance(page, DefinitionPage):
        preferred = f"definitions/{_name_definition(page)}.md"
        if preferred not in taken:
            file = preferred
    # With `index.md` in a folder, Hugo takes the other files there for attachments of that page.
    if posixpath.basename(file) == "index.md":
        return file.removesuffix("index.md") + INDEX_FILE
    return file


def _name_definition(page: DefinitionPage) -> str:
    """Return a type's name, version and group, as in `label-selector-v1-meta`. The core group is left out."""
    name = posixpath.basename(page.src_uri).removesuffix(".md")
    if not page.version:
        return name
    group, _, _ = (page.group or "").partition(".")
    # The page's own name can have them already.
    name = name.removesuffix(f"-{page.version}").removeprefix(f"{group}-")
    return f"{name}-{page.version}" if group in {"", "core"} else f"{name}-{page.version}-{group}"


def name_version(page: Page) -> str:
    """Return the sidebar title of a kind in a version that is not the preferred one, and "" for any other page."""
    return f"{page.title} {page.gvk.version}" if isinstance(page, ResourcePage) and page.canonical else ""


def assign_weights(locations: Mapping[str, HugoLocation], order: Iterable[str]) -> dict[str, HugoLocation]:
    """Number the children of each section in the given order of `src_uri`."""
    children: Counter[str] = Counter()
    sections = {page_url(each.file) for each in locations.values() if posixpath.basename(each.file) == INDEX_FILE}
    weighted = {}
    for src_uri in order:
        location = locations[src_uri]
        # The root index has no siblings. The pages directly below it are counted under "".
        section = "/" if location.file == INDEX_FILE else posixpath.dirname(page_url(location.file))
        # `operations/` has no index, so Hugo lists its pages in the section above, beside `definitions/`.
        if section not in sections:
            section = posixpath.dirname(section)
        children[section] += 1
        weighted[src_uri] = replace(location, weight=_WEIGHT_STEP * children[section])
    return weighted


def page_url(file: str) -> str:
    """Return the URL of a file, relative to the export and without a final slash."""
    return posixpath.dirname(file) if posixpath.basename(file) == INDEX_FILE else file.removesuffix(".md")
