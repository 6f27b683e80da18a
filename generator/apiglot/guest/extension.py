"""The Markdown extension that expands `::: apiglot` directives.

A directive is expanded after the host's inline extensions have run, so they cannot alter the API's text, and before
the table of contents is built. Headings become elements, which the host lists and gives permalinks. Everything between
them is raw HTML.

For `::: apiglot Lamp.spec`, `_FindDirectives` leaves a marker element, `_ExpandDirectives` replaces it with the HTML of
that field, and `_FinishPage` tidies up after the `toc` extension.
"""

import re
from contextlib import suppress
from html import unescape
from typing import Any
from xml.etree.ElementTree import Element, SubElement

from markdown import Extension, Markdown
from markdown.blockprocessors import BlockProcessor
from markdown.extensions.toc import slugify
from markdown.treeprocessors import Treeprocessor

from apiglot.errors import ApiglotError, ConfigError
from apiglot.guest.embedding import Embedder
from apiglot.guest.guides.processors import TranslateGuide
from apiglot.guest.hosts import OWN_HEADING, HostPage, find_host_page
from apiglot.guest.reference import GuestReference, load_reference
from apiglot.guest.renderer import Fragment
from apiglot.hosting.directive import DEEPEST_HEADING, DIRECTIVE, parse_options
from apiglot.hosting.settings import GuestSettings
from apiglot.writers.markdown import UNDER

_BEFORE_MKDOCSTRINGS = 76
"""mkdocstrings claims every `:::` line at priority 75."""
_BEFORE_INCLUDES = 100
"""Snippets, and the macros of Zensical, have priorities up to 35."""
# The `toc` extension has priority 5, and higher priorities run first.
_BEFORE_TOC = 5.5
_AFTER_TOC = 4.5
_MARKER = "apiglot-directive"
"""The tag of the temporary element that stands for a directive."""
_ANCHOR = "apiglot-anchor"
"""The tag of the temporary element that shows the ids of a fragment to MkDocs."""
_LEVELS = {f"h{level}": level for level in range(1, DEEPEST_HEADING + 1)}
_HEADING = re.compile(r"<h([1-6])((?: [^<>]*)?)>(.*?)</h\1>", re.DOTALL)
"""`<h2 id="a">Title</h2>`, with groups for the level, the attributes and the text."""
_FIELD_PATH = re.compile(r"[\w\[\]-]+(?:\.[\w\[\]-]+)+")
"""Matches `spec.ports[].name`."""
_CONTENTS_WIDTH = 24
"""The characters that fit a nested entry in Material's table of contents."""
_ATTRIBUTE = re.compile(r'([\w-]+)="([^"]*)"')


class ApiglotExtension(Extension):
    """Adds the directive to a parser."""

    def __init__(self, settings: GuestSettings, reference: GuestReference | None = None) -> None:
        """Take the settings, and the reference if the caller has loaded it."""
        super().__init__()
        self._settings = settings
        self._reference = reference

    def extendMarkdown(self, md: Markdown) -> None:  # noqa: N802 - overrides Python-Markdown's method
        """Register the processors."""
        md.parser.blockprocessors.register(_FindDirectives(md.parser), "apiglot", _BEFORE_MKDOCSTRINGS)
        md.treeprocessors.register(_ExpandDirectives(md, self._settings, self._reference), "apiglot", _BEFORE_TOC)
        md.treeprocessors.register(_FinishPage(md), "apiglot-finish", _AFTER_TOC)
        # The plugin translates pages itself, since the macros of MkDocs run before any extension.
        if self._reference is None and self._settings.project:
            md.preprocessors.register(TranslateGuide(md, self._settings), "apiglot-translate", _BEFORE_INCLUDES)
        else:  # A site that is also built with Zensical lists the extension beside the plugin.
            md.preprocessors.deregister("apiglot-translate", strict=False)


class _FindDirectives(BlockProcessor):
    """Replaces each directive with a marker element."""

    def test(self, parent: Element, block: str) -> bool:  # noqa: ARG002 - overrides Python-Markdown's method
        return DIRECTIVE.search(block) is not None

    def run(self, parent: Element, blocks: list[str]) -> None:
        block = blocks.pop(0)
        match = DIRECTIVE.search(block)
        assert match
        if before := block[: match.start()].strip("\n"):
            self.parser.parseBlocks(parent, [before])
        SubElement(parent, _MARKER, target=(match["target"] or "").strip(), options=match["options"])
        if after := block[match.end() :].strip("\n"):
            blocks.insert(0, after)


class _ExpandDirectives(Treeprocessor):
    """Replaces each marker with its fragment."""

    def __init__(self, md: Markdown, settings: GuestSettings, reference: GuestReference | None) -> None:
        super().__init__(md)
        self._settings = settings
        self._reference = reference

    def run(self, root: Element) -> None:
        if root.find(f".//{_MARKER}") is None:
            return
        host = find_host_page(self.md)
        try:
            self._expand_all(root, host)
        except ApiglotError as error:
            raise host.convert_error(error) from None

    def _expand_all(self, root: Element, host: HostPage) -> None:
        elements = list(root.iter())
        parents = {child: parent for parent in elements for child in parent}
        reference = self._reference or load_reference(self._settings, host.root)
        embedder = Embedder(reference, host, _find_taken_ids(elements))
        preceding_level = 0
        for element in elements:
            preceding_level = _LEVELS.get(element.tag, preceding_level)
            if element.tag != _MARKER:
                continue
            try:
                options = parse_options(element.attrib["options"])
                fragment = embedder.embed(element.attrib["target"], options)
            except ApiglotError as error:
                raise ConfigError(str(error), where=_locate_directive(element.attrib["target"], host)) from None
            self._insert(fragment, parents[element], element, options.heading_level or preceding_level + 1)

    def _insert(self, fragment: Fragment, parent: Element, marker: Element, level: int) -> None:
        """Replace a marker with a fragment, whose `h1` gets the given level."""
        # The stash returns a placeholder, which Python-Markdown replaces with the raw HTML at the end.
        store = self.md.htmlStash.store
        # Each heading gives four parts: the pattern's three groups, and the HTML up to the next heading.
        start, *parts = _HEADING.split(fragment.html)
        headings = []
        for offset in range(0, len(parts), 4):
            level_in_fragment, attributes, text, body = parts[offset : offset + 4]
            level_on_page = level + int(level_in_fragment) - 1
            tag = f"h{min(level_on_page, DEEPEST_HEADING)}"
            heading = Element(tag, {name: unescape(value) for name, value in _ATTRIBUTE.findall(attributes)})
            heading.set(OWN_HEADING, "")
            heading.text = store(text)
            heading.tail = store(body)
            headings.append(heading)
        # MkDocs validates links against the ids of elements, and does not look into this raw HTML.
        anchors = Element(_ANCHOR)
        anchors.extend(Element("a", id=name) for name in fragment.ids)
        anchors.tail = marker.tail
        position = list(parent).index(marker)
        _insert_text(parent, position, store(start))
        parent[position : position + 1] = [*headings, anchors]


class _FinishPage(Treeprocessor):
    """Removes the elements that announced anchors, and nests types in the table of contents."""

    def run(self, root: Element) -> None:
        parents = root.findall(f".//{_ANCHOR}/..")
        for parent in parents:
            for element in parent.findall(_ANCHOR):
                _insert_text(parent, list(parent).index(element), element.tail or "")
                parent.remove(element)
        has_fragments = bool(parents)
        if has_fragments:
            parent_ids = {}
            for heading in root.iterfind(f".//*[@{OWN_HEADING}]"):
                parent_ids[heading.get("id", "")] = heading.attrib.pop(UNDER, "")
            _nest_contents(getattr(self.md, "toc_tokens", []), parent_ids)


def _find_taken_ids(elements: list[Element]) -> set[str]:
    taken = set()
    for element in elements:
        if "id" in element.attrib:
            taken.add(element.attrib["id"])
        # The host's own headings get their ids later, and must get the same ones as without the directive.
        if element.tag in _LEVELS:
            taken.add(slugify("".join(element.itertext()), "-"))
    return taken


def _insert_text(parent: Element, position: int, text: str) -> None:
    """Add text directly before the child at a position."""
    if position:
        parent[position - 1].tail = (parent[position - 1].tail or "") + text
    else:
        parent.text = (parent.text or "") + text


def _nest_contents(siblings: list[dict[str, Any]], parent_ids: dict[str, str], title: str = "") -> None:
    """Move entries below their parents and drop the common part of their paths, which a sidebar has no room for.

    Below `Lamp.spec`, the entry `Lamp.spec.tls` becomes `tls`.

    Args:
        siblings: The entries of one level of the table of contents.
        parent_ids: Maps the id of each of Apiglot's headings to that of its parent, or to "".
        title: The name of the entry above the siblings.
    """
    by_id = {entry["id"]: entry for entry in siblings}
    full_names = {entry["id"]: entry["name"] for entry in siblings}
    for entry in tuple(siblings):
        _nest_contents(entry["children"], parent_ids, entry["name"])
        parent_id = parent_ids.get(entry["id"], "")
        is_apiglot_heading = entry["id"] in parent_ids
        if is_apiglot_heading:
            parent_name = full_names.get(parent_id, title)
            name = entry["name"].removeprefix(f"{parent_name}.").removeprefix(f"{title}.")
            # Unlike a field, an API group has dots in its name, but not in its anchor.
            if "." in entry["id"]:
                name = _keep_end_of_path(name)
            entry["name"] = entry["html"] = name
        parent = by_id.get(parent_id)
        if parent is not None and parent is not entry:
            parent["children"].append(entry)
            siblings.remove(entry)


def _keep_end_of_path(name: str) -> str:
    """Shorten a long field path from its start. A theme would cut off the end, which names the field.

    >>> _keep_end_of_path("controlPlane.deployment.strategy")
    '...deployment.strategy'
    """
    end = name
    while len(end) > _CONTENTS_WIDTH and _FIELD_PATH.fullmatch(end):
        end = end.partition(".")[2]
    # Browsers would break the line after the character "…".
    return name if end == name else f"...{end}"


def _locate_directive(target: str, host: HostPage) -> str:
    """Return the page's file, with the directive's line unless that is ambiguous or in an included file."""
    if host.source is None:
        return ""
    path = host.source.relative_to(host.root) if host.source.is_relative_to(host.root) else host.source
    name = path.as_posix()
    pattern = re.compile(rf"::: *apiglot\s*{re.escape(target)}\s*$")
    with suppress(OSError, UnicodeError):
        lines = host.source.read_text(encoding="utf-8-sig").split("\n")
        numbers = [number for number, line in enumerate(lines, 1) if pattern.search(line)]
        if len(numbers) == 1:
            return f"{name}:{numbers[0]}"
    return name
