"""Turn the page of a very large tag into an index with a subpage for each operation.

The size of an operation depends on its samples, so this works on finished pages. The index keeps the tag's file and the
anchors of its operations, and content.js forwards them, as it does for the types of a split kind.

For example, `operations/pets.md#get-pets` moves to `operations/pets/get-pets.md`. overflow.py continues an operation
that is still too large on `get-pets~part-2.md`.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from hashlib import blake2b

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import (
    Details,
    Link,
    OperationPage,
    OperationSection,
    Page,
    Phrase,
    Redirect,
    Section,
    TagPage,
)
from apiglot.document.rest.overflow import divide_operation, link_topics
from apiglot.document.rest.page_sizes import SizeEstimator, measure_records
from apiglot.document.rest.tags import link_operation
from apiglot.document.structure.sitemap import folder_uri, locate_subpage
from apiglot.document.structure.splitting import FRAME_SIZE, make_slugs

_PUNCTUATION = re.compile(r"(?:-|~[2-7][0-9a-f])+")
"""Hyphens, and the escapes that an anchor has for characters such as `:`."""
_MAX_SLUG = 120
"""File systems limit the length of a name."""
_SIDEBAR_SIZE = 80_000
"""The list of a tag's operations beside each of them, at its longest."""
_RECORDS_ALLOWANCE = 80_000
"""The bytes of JSON for Python and JavaScript samples that do not count towards a page's size.

Pages of 0.6.0 had no such data. Splitting a tag because of it would break published links into an export.
"""


def name_operation_pages(anchors: Iterable[str]) -> dict[str, str]:
    """Return the URL segment of each operation of a tag, by its anchor. It does not depend on their order."""
    ordered = sorted(anchors)
    readable = (_PUNCTUATION.sub("-", anchor).strip("-") for anchor in ordered)
    slugs = {}
    for anchor, slug in zip(ordered, make_slugs(readable), strict=True):
        digest = blake2b(slug.encode(), digest_size=4).hexdigest()
        slugs[anchor] = slug if len(slug) <= _MAX_SLUG else f"{slug[:_MAX_SLUG]}~{digest}"
    return slugs


class TagSplitter:
    """Splits the large tags of one outline."""

    def __init__(
        self, partials: Mapping[str, Details], max_page_size: int, sizing: Mapping[str, tuple[OperationSection, ...]]
    ) -> None:
        """Take the shared descriptions of parameters, and the estimated bytes of HTML above which a tag is split."""
        self._sizes = SizeEstimator(partials)
        self._max_page_size = max_page_size
        self._sizing_operations = sizing
        """The operations whose size counts in place of a page's own, by its `src_uri`."""
        self._subpages: dict[tuple[str, str], str] = {}
        """The `src_uri` of each moved operation, by its former page and its anchor."""
        self.redirects: list[Redirect] = []
        """The subpages of tags that nearly need them, and so may have been published with them."""

    def split(self, pages: Iterable[Page]) -> tuple[Page, ...]:
        """Return the pages with their subpages, and with links that lead straight to the moved operations."""
        divided: list[Page] = []
        for page in pages:
            divided += self._split_page(page) if isinstance(page, TagPage) else [page]
        if not self._subpages:
            return tuple(divided)
        return tuple(map(self._relink_page, divided))

    def _split_page(self, page: TagPage) -> list[Page]:
        """Return a tag's page and its subpages, if any. Record their URLs in `_subpages` or `redirects`."""
        if not page.operations or not all(section.is_rest for section in page.operations):
            return [page]
        operations = self._sizing_operations.get(page.src_uri, page.operations)
        size = FRAME_SIZE + self._sizes.measure_introduction(page)
        size += sum(map(self._sizes.measure_operation, operations))
        size -= min(sum(map(measure_records, operations)), _RECORDS_ALLOWANCE)
        slugs = name_operation_pages(section.anchor for section in page.operations)
        src_uris = {anchor: locate_subpage(page.src_uri, slug) for anchor, slug in slugs.items()}
        if size <= self._max_page_size:
            # A tag near the limit may have been split in an earlier build, so keep those URLs working.
            if size > self._max_page_size * 3 // 4:
                self.redirects += (Redirect(uri=folder_uri(uri), target=page.src_uri) for uri in src_uris.values())
            return [page]

        self._subpages |= {(page.src_uri, anchor): src_uri for anchor, src_uri in src_uris.items()}
        links = tuple(link_operation(section, src_uris[section.anchor]) for section in page.operations)
        pages: list[Page] = [replace(page, template="operation_index.md.j2", operations=(), subpages=links)]
        for operation in page.operations:
            pages += self._build_subpages(operation, src_uris[operation.anchor], page)
        return pages

    def _build_subpages(self, operation: OperationSection, src_uri: str, tag: TagPage) -> Iterator[OperationPage]:
        limit = max(self._max_page_size - FRAME_SIZE - _SIDEBAR_SIZE, FRAME_SIZE)
        kept, further = divide_operation(operation, self._sizes, limit)
        first = OperationPage(
            src_uri=src_uri,
            template="operation_page.md.j2",
            title=str(operation.title),
            source=tag.source,
            tag=Link(text=tag.title, src_uri=tag.src_uri),
            subject=link_operation(operation, src_uri),
            belongs=phrases.SPLIT_BACK,
        )
        continued = []
        for number, topics in enumerate(further, 2):
            uri = f"{src_uri.removesuffix('.md')}~part-{number}.md"
            continued.append(replace(first, src_uri=uri, title=f"{first.title} ({number})", part=number, topics=topics))
        yield replace(first, operations=(kept,), moved=link_topics(continued))
        yield from continued

    def _relink_page(self, page: Page) -> Page:
        """Update a page's links to moved operations: the users of a type, callbacks, and other tags' operations."""
        if isinstance(page, TagPage):
            linked = tuple(replace(row, link=self._relink(row.link)) for row in page.linked)
            operations = map(self._relink_operation, page.operations)
            return replace(page, linked=linked, operations=tuple(operations))
        if sections := getattr(page, "sections", ()):
            return replace(page, sections=tuple(map(self._relink_section, sections)))
        return page

    def _relink_operation(self, operation: OperationSection) -> OperationSection:
        return replace(operation, facts=tuple(map(self._relink_fact, operation.facts)))

    def _relink_section(self, section: Section) -> Section:
        uses = (replace(group, links=tuple(map(self._relink, group.links))) for group in section.uses)
        return replace(section, uses=tuple(uses))

    def _relink_fact(self, fact: Phrase) -> Phrase:
        return replace(fact, link=self._relink(fact.link)) if fact.link else fact

    def _relink(self, link: Link) -> Link:
        return replace(link, src_uri=self._subpages.get((link.src_uri, link.anchor), link.src_uri))
