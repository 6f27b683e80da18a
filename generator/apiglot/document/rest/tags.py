"""The titles, order and groups of the pages of REST operations, as the author of the document gave them.

An operation with `tags: [Pets, Admin]` is described on the page of Pets, and the page of Admin links to it.
"""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from apiglot.document.nodes import Link, LinkedOperation, OperationSection
from apiglot.document.structure.sitemap import ROOT, group_operations_by_page
from apiglot.model.api import Api, Operation, Tag
from apiglot.model.paths import iter_tag_stems


def list_tagged_operations(api: Api) -> dict[str, list[Operation]]:
    """Return the operations that each page lists, by `src_uri`.

    The operations that the page describes come first. Those that it only links to follow, as copies with the page's
    tag.
    """
    pages = {src_uri: list(operations) for src_uri, operations in group_operations_by_page(api).items()}
    for operation in api.standalone_operations:
        # Tags that differ only in spelling share a page.
        _main_tag, *other_tags = dict(iter_tag_stems(operation)).items()
        for stem, tag in other_tags:
            pages.setdefault(f"{ROOT}/{stem}.md", []).append(replace(operation, tag=tag))
    return pages


def link_operations(pages: Mapping[str, Iterable[OperationSection]]) -> dict[str, LinkedOperation]:
    """Return a link to each operation of some pages, by its method and path."""
    links = {}
    for src_uri, sections in pages.items():
        for section in sections:
            linked = link_operation(section, src_uri)
            links[linked.link.text] = linked
    return links


def link_operation(section: OperationSection, src_uri: str) -> LinkedOperation:
    """Return a link to an operation on a page, with what a list shows of it."""
    heading = OperationSection(
        anchor=section.anchor,
        title=section.title,
        summary=section.summary,
        title_source=section.title_source,
        method=section.method,
        path=section.path,
        badges=section.badges,
        deprecated=section.deprecated,
        is_webhook=section.is_webhook,
    )
    place = Link(text=f"{section.method} {section.path}", src_uri=src_uri, anchor=section.anchor)
    return LinkedOperation(link=place, operation=heading)


def _order_tags(api: Api) -> list[tuple[str, Tag]]:
    """Return the tags that list operations, each after the name of its source.

    Hand-written operations have a source without a name. If they join an imported tag, they come last, so that they
    follow its operations and do not move its page.
    """
    tags: list[tuple[str, Tag]] = []
    for source in api.sources:
        tags += [(source.name, tag) for tag in source.tags if tag.operations]
    imported_names = {tag.name for source_name, tag in tags if source_name}

    def joins_imported_tag(pair: tuple[str, Tag]) -> bool:
        source_name, tag = pair
        is_handwritten = not source_name
        return is_handwritten and tag.name in imported_names

    return sorted(tags, key=joins_imported_tag)


class Tags:
    """The titles, groups and order of tags. A model before format 3 does not record them, so names decide the order."""

    def __init__(self, api: Api) -> None:
        self._titles = {(source.name, tag.name): tag.title for source in api.sources for tag in source.tags}
        self._groups: dict[tuple[str, str], str] = {}
        for source in api.sources:
            for group in source.tag_groups:
                for name in group.tags:
                    self._groups.setdefault((source.name, name), group.name)

        ordered_tags = _order_tags(api)
        self._tag_ranks = {key: rank for rank, key in enumerate(self._groups)}
        for source_name, tag in ordered_tags:
            self._tag_ranks.setdefault((source_name, tag.name), len(self._tag_ranks))
        requests = [(tag.name, request) for _, tag in ordered_tags for request in tag.operations]
        self._operation_ranks = {key: rank for rank, key in enumerate(requests)}

    def find_title(self, operation: Operation) -> str:
        """Return the untranslated title of an operation's page."""
        return self._titles.get((operation.source, operation.tag)) or operation.tag

    def find_group(self, operation: Operation) -> str:
        """Return the untranslated heading above an operation's page, or ""."""
        return self._groups.get((operation.source, operation.tag), "")

    def rank_page(self, operations: Iterable[Operation]) -> int:
        """Return a sort key for the page with these operations. Grouped tags come first, in the order of the groups."""
        last = len(self._tag_ranks)
        return min(self._tag_ranks.get((operation.source, operation.tag), last) for operation in operations)

    def rank_operation(self, operation: Operation) -> int:
        """Return a sort key for an operation on its page."""
        return self._operation_ranks.get((operation.tag, operation.request), len(self._operation_ranks))
