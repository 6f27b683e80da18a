"""Collect the small inline types of a tag's operations, such as `post/bookings.body`, on one page.

The operations show their fields, so readers seldom need these types by themselves.
"""

import posixpath
import re
from collections import Counter

from msgspec.structs import replace

from apiglot.document.nodes import DefinitionPage, Section
from apiglot.model.api import Api, CommonDefinition
from apiglot.model.paths import Stems, operation_stem
from apiglot.model.rest import find_rest_pages
from apiglot.model.types import iter_references
from apiglot.record import Record

_INLINE = "operations."
"""The import names an inline type after its operation, with this prefix."""
_SMALL = 40
"""A type with more fields, counting those of its nested types, has a page of its own."""
_MAX_PAGE = 600
"""The most fields and types on a shared page."""


class SharedPage(Record, frozen=True, kw_only=True):
    """The page of a tag's inline types."""

    stem: str
    """Its path below the reference, without a suffix."""
    tag: str
    tag_title: str
    """The untranslated title of the tag's own page."""


def find_shared_pages(api: Api, stems: Stems) -> dict[str, SharedPage]:
    """Return the page of each small inline type, by its full name."""
    candidates = {page.definitions[0].name: page for page in find_rest_pages(api) if _can_share_page(page)}
    taken = {stems.of(page) for page in api.common} if candidates else set()
    parameters = {parameter.key: parameter for parameter in api.parameters}
    titles = {(source.name, tag.name): tag.title for source in api.sources for tag in source.tags}
    sizes: Counter[str] = Counter()
    by_stem: dict[str, SharedPage] = {}
    by_type = {}
    for operation in api.standalone_operations:
        if not operation.is_rest:
            continue
        stem = shared_page_stem(operation_stem(operation))
        parameter_types = (name for key in operation.parameters for name in iter_references(parameters[key].type))
        for name in (*operation.used_types(), *parameter_types):
            page = candidates.pop(name, None)  # The first tag that uses a type gets it.
            if page is None:
                continue
            # The type keeps its own page if another type has the path of the shared one, or if that is full.
            if stem in taken or sizes[stem] >= _MAX_PAGE:
                continue
            if stem not in by_stem:
                tag_title = titles.get((operation.source, operation.tag)) or operation.tag
                by_stem[stem] = SharedPage(stem=stem, tag=operation.tag, tag_title=tag_title)
            by_type[name] = by_stem[stem]
            sizes[stem] += _measure(page)
    return by_type


def shared_page_stem(operations_stem: str) -> str:
    """Return the stem of the shared page that goes with a page of operations."""
    return f"definitions/{posixpath.basename(operations_stem)}-inline-types"


def nest_sections(sections: tuple[Section, ...]) -> tuple[Section, ...]:
    """Return the sections of one type for a shared page. The first keeps the anchor that its page's title had."""
    first, *nested = sections
    # The automatic id of a title: `post/bookings.body` gives `postbookingsbody`.
    words = re.sub(r"[^a-z0-9_\s-]", "", first.title.lower()).strip()
    slug = re.sub(r"[-\s]+", "-", words)
    if slug and slug != first.anchor:
        first = replace(first, former_anchors=(*first.former_anchors, slug))
    nested = [replace(section, under=section.under or first.anchor) for section in nested]
    return (first, *nested)


def keep_title_anchor(page: DefinitionPage, former_title: str) -> DefinitionPage:
    """Return a shared page whose title keeps the automatic id of `former_title`, which has the name of its tag."""
    if page.title == former_title:
        return page
    from markdown.extensions.toc import slugify  # noqa: PLC0415 - most commands do not convert Markdown

    return replace(page, former_anchor=slugify(former_title, "-"))


def _can_share_page(page: CommonDefinition) -> bool:
    is_inline = page.definitions[0].name.startswith(_INLINE)
    return is_inline and _measure(page) <= _SMALL and not page.links


def _measure(page: CommonDefinition) -> int:
    return sum(1 + len(definition.fields) for definition in page.definitions)
