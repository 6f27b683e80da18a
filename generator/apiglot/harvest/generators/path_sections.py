"""Read a page of crdoc, and find its sections in the model.

crdoc reads CRDs, so it knows no Go types. It names each object by its path: `Lamp.spec.timers[index]`.
"""

import re
from collections.abc import Iterable

from lxml.html import HtmlElement
from msgspec.structs import replace

from apiglot.harvest.generators.headings import HEADINGS, PACKAGE, iter_headings, list_api_versions, parse_old_page
from apiglot.model.field_paths import FieldPath, FieldPathResolver
from apiglot.model.types import GroupVersionKind
from apiglot.record import Record

# A heading such as `Lamp` or `Lamp.spec.timers[index]`.
_PATH = re.compile(r"(?P<kind>[A-Z]\w*)(?P<fields>(?:\.\S+)?)")
_ITEM = re.compile(r"\[(?:index|key)\]")


class PathSection(Record, frozen=True, kw_only=True):
    """A heading of the page."""

    anchors: tuple[str, ...]
    title: str
    kind: GroupVersionKind | None = None
    """The kind that it is under, if any."""
    words: tuple[str, ...] = ()
    """The path below the kind, split at every dot, although the name of a field can have one."""
    is_type: bool = False
    """False for any other heading, which has the path of the type that it is under."""
    described: tuple[str, ...] = ()
    """The names of the type's fields that have a description."""


def read_path_sections(text: str) -> tuple[PathSection, ...]:
    """Return the headings of a page, or nothing unless it names objects by their path."""
    root = parse_old_page(text)
    headings = list(iter_headings(root))
    api_versions = list_api_versions(root)
    kinds = _find_kinds(title for _, title, _ in headings)
    if not kinds:
        return ()
    sections: list[PathSection] = []
    package = ""
    current_type = PathSection(anchors=(), title="")
    for element, title, anchors in headings:
        path = _PATH.fullmatch(title)
        is_lone_word = path and not path["fields"]
        api_version = _find_api_version(element, api_versions) if is_lone_word else ""
        if PACKAGE.fullmatch(title):
            package = title
            current_type = PathSection(anchors=(), title="")
        package = api_version or package
        # A lone word can be any heading. It is a kind if a path starts with it, or if its table has an `apiVersion`.
        if path and package and (api_version or path["kind"] in kinds):
            group, _, version = package.partition("/")
            kind = GroupVersionKind(group=group, version=version, kind=path["kind"])
            words = tuple(_ITEM.sub("", path["fields"]).split(".")[1:])
            current_type = PathSection(anchors=anchors, title=title, kind=kind, words=words, is_type=True)
            sections.append(replace(current_type, described=_list_described_fields(element)))
        else:
            sections.append(replace(current_type, anchors=anchors, title=title, is_type=False))
    return tuple(sections) if any(section.words for section in sections) else ()


def _find_kinds(titles: Iterable[str]) -> set[str]:
    """Return the words that are a whole title and also start a path: `Lamp`, if there is a `Lamp.spec`."""
    lone_words = set()
    path_roots = set()
    for title in titles:
        path = _PATH.fullmatch(title)
        if path and path["fields"]:
            path_roots.add(path["kind"])
        elif path:
            lone_words.add(path["kind"])
    return lone_words & path_roots


def match_path(section: PathSection, resolver: FieldPathResolver) -> tuple[FieldPath | None, bool]:
    """Return the longest part of a section's path that the model has, and whether that is all of it."""
    kind = resolver.find_kind(section.kind) if section.kind else None
    if kind is None:
        return None, False
    path, pending = FieldPath(kind=kind), []
    # The name of a field can have dots, so words are collected until they name one.
    for word in section.words:
        pending.append(word)
        child = path.child(".".join(pending))
        if resolver.resolve(child):
            path, pending = child, []
    return path, not pending


def _list_described_fields(heading: HtmlElement) -> tuple[str, ...]:
    """Read the table below a heading. Its third column starts with the description, before any constraints."""
    tables = heading.xpath("following::table[1]")
    rows = tables[0].xpath(".//tr[td[3][normalize-space(node()[1])]]") if tables else ()
    return tuple(row[0].text_content().strip() for row in rows)


def _find_api_version(heading: HtmlElement, api_versions: dict[HtmlElement, str]) -> str:
    """Return the `apiVersion` in the table below a heading. Only the table of a kind has one."""
    for element in heading.itersiblings(*HEADINGS, "table", "div"):
        if element.tag in HEADINGS:
            break
        for table in element.iter("table"):
            return api_versions.get(table, "")
    return ""
