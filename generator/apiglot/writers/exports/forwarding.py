"""Write the page that forwards an adopted page's links to an export, with the links of the export's own format.

After `apiglot adopt`, this page takes the place of another generator's, so that a link such as `api/#lampspec` still
leads to its type.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Iterable
from typing import NamedTuple

from jinja2 import Environment
from msgspec.structs import replace

from apiglot.config import FormatName
from apiglot.document.localize import Document
from apiglot.document.nodes import Link
from apiglot.document.structure.forwarding import ForwardingPage
from apiglot.document.structure.sitemap import INDEX
from apiglot.model.storage.yaml_writer import format_scalar
from apiglot.writers.exports.commonmark import ExportLocation
from apiglot.writers.exports.export import FORMATS, Locations
from apiglot.writers.markdown import safe_uri
from apiglot.writers.templates import render_template

_OLD_PAGE = "old-page"
"""The key of the forwarding page among the locations. Its real `src_uri` could collide with an exported page's."""
_ANCHOR = re.compile(r'<a id="(?P<id>[^"]+)"></a>')
_TITLE = re.compile(r"^# .*", re.MULTILINE)


class _OldAnchor(NamedTuple):
    """An item of `links` in the templates."""

    name: str
    link: str = ""
    """The markup of the link to its new place. Empty if the reader stays on this page."""
    script_anchor: str = ""
    """The anchor that the script has to add to that link."""


def move_locations(locations: Locations, folder: str, name: str = "") -> Locations:
    """Prefix the files of an export with `folder`, so that they are relative to the docs folder.

    `name` replaces the usual name of a single file.
    """
    return {
        src_uri: replace(location, file=posixpath.normpath(posixpath.join(folder, name or location.file)))
        for src_uri, location in locations.items()
    }


def place_old_anchors(content: str, page: ForwardingPage, locations: Locations) -> tuple[str, ForwardingPage]:
    """Put each old anchor beside its target in a single file, where it needs no script. GitHub runs none.

    This works on the rendered file, so that it applies to overridden templates too.

    Returns:
        The file, and the page with the anchors that still need forwarding, because an override changed their targets.
    """
    positions: dict[str, int] = {}
    for element in _ANCHOR.finditer(content):
        positions.setdefault(element["id"], element.start())
    title = _TITLE.search(content)
    # The anchors of packages, and of types that the file lacks or that another site documents, lead to the top.
    at_top = list(page.missing)
    insertions: defaultdict[int, str] = defaultdict(str)
    forwarded = []
    for link in page.links:
        location = locations.get(link.src_uri)
        target = location.find_anchor(link.anchor) if location else ""
        if target in positions:
            if link.text not in positions:
                insertions[positions[target]] += _format_anchors([link.text])
        elif title and (link.url or not location or not link.anchor):
            at_top.append(link.text)
        else:
            forwarded.append(link)
    if title and at_top:
        insertions[title.end()] += f"\n\n{_format_anchors(name for name in at_top if name not in positions)}"

    for position in sorted(insertions, reverse=True):
        content = content[:position] + insertions[position] + content[position:]
    return content, replace(page, links=tuple(forwarded), missing=() if title else page.missing)


def _format_anchors(names: Iterable[str]) -> str:
    return "".join(f'<a id="{name}"></a>' for name in names)


def render_export_forwarding(  # noqa: PLR0913 - the last three are optional
    page: ForwardingPage,
    name: FormatName,
    document: Document,
    jinja: Environment,
    locations: Locations,
    *,
    carrier: str = "",
    is_sphinx: bool = False,
    has_children: bool = False,
) -> str:
    """Return the content of a forwarding page.

    Args:
        page: The old page.
        name: The format of the export.
        document: The exported reference.
        jinja: The templates of its language.
        locations: The export's files, relative to the docs folder.
        carrier: The exported file that has the old page's URL. The result is then the end of that file.
        is_sphinx: Leave the new anchors to the script, because MyST rejects a link to one that is not a heading's.
        has_children: The page is a Hugo section with other pages, which the sidebar would hide along with it.

    Raises:
        RenderError: The template fails.
    """
    # `md` needs a page, but only its location matters here: links are relative to it.
    old_page = replace(document.pages[0], src_uri=_OLD_PAGE)
    md = FORMATS[name].page(old_page, {**locations, _OLD_PAGE: ExportLocation(file=carrier or page.src_uri)}, document)
    # An export by group, or in a single file, has no index.
    start_page = INDEX if INDEX in locations else next(iter(locations))

    def forward(link: Link) -> _OldAnchor:
        if not link.url and link.src_uri not in locations:
            link = replace(link, src_uri=start_page, anchor="")
        if link.url or name == "hugo":
            return _OldAnchor(link.text, md.link(link))
        file, anchor = md.target(link) or ("", "")
        if is_sphinx:
            return _OldAnchor(link.text, f"[{md.text(link.text)}]({safe_uri(file)})", script_anchor=anchor)
        fragment = f"#{anchor}" if anchor else ""
        return _OldAnchor(link.text, f"[{md.text(link.text)}]({safe_uri(file)}{fragment})")

    is_appended_to_export = bool(carrier)
    if is_appended_to_export:
        links = []
        for link in page.links:
            target = locations.get(link.src_uri, locations[start_page])
            leads_to_top_of_carrier = target.file == carrier and not (link.url or link.anchor or target.is_shared_file)
            links.append(_OldAnchor(link.text) if leads_to_top_of_carrier else forward(link))
        links += [_OldAnchor(anchor) for anchor in page.missing]
        return render_template(jinja, "formats/old_anchors.md.j2", carrier, links=links)

    subject = page.subject
    if subject not in locations:
        subject = next((link.src_uri for link in page.links if link.src_uri in locations), start_page)
    index = forward(Link(text=document.locale.translations.ui("API reference"), src_uri=subject))
    return render_template(
        jinja,
        "formats/forwarding.md.j2",
        page.src_uri,
        format=name,
        has_children=has_children,
        md=md,
        index=index.link,
        links=[forward(link) for link in page.links],
        missing=page.missing,
        yaml=format_scalar,
    )
