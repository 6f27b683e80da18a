"""The header of a page: its notices, and properties such as the scope and short names."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import (
    DefinitionPage,
    GroupPage,
    Link,
    Notice,
    Page,
    Phrase,
    Property,
    ResourcePage,
    Value,
    VersionLink,
)
from apiglot.document.texts import first_sentence
from apiglot.model.api import Link as WebLink
from apiglot.text.blocks import Block, Paragraph
from apiglot.text.description import parse_description
from apiglot.text.inference import infer_status


def add_header(page: Page) -> Page:
    """Return the page with its notices and non-empty properties."""
    notices = tuple(_list_notices(page)) if isinstance(page, ResourcePage) else ()
    properties = (*page.properties, *_list_properties(page))
    return replace(page, notices=notices, properties=tuple(row for row in properties if row.values))


def _list_notices(page: ResourcePage) -> Iterator[Notice]:
    preferred = None
    if page.canonical:  # The preferred version is another page, and is listed first.
        version = page.versions[0].version
        preferred = Value(
            text=phrases.SEE_VERSION.filled(version=version), link=Link(text=version, src_uri=page.canonical)
        )
    if page.deprecated or preferred:
        title = phrases.VERSION_IS_DEPRECATED if page.deprecated else phrases.VERSION_IS_NOT_PREFERRED
        yield Notice(title=title, warning=page.deprecated, blocks=_explain_deprecation(page), see_also=preferred)


def _explain_deprecation(page: ResourcePage) -> tuple[Block, ...]:
    """Return the warning, or else the paragraph of the description that deprecates the kind and names its successor."""
    if page.deprecation_warning:
        return page.deprecation_warning
    if not page.deprecated:
        return ()
    summary = first_sentence(page.blocks)
    for block in page.blocks:
        if isinstance(block, Paragraph) and block != summary and infer_status(block.text).deprecated:
            return (block,)
    return ()


def _list_properties(page: Page) -> Iterator[Property]:
    if isinstance(page, ResourcePage):
        yield from _list_resource_properties(page)
    elif isinstance(page, DefinitionPage):
        yield _code_property("group", phrases.GROUP, page.group_version)
        yield _code_property("package", phrases.PACKAGE, page.package)
        yield _code_property("import", phrases.GO_IMPORT, page.go_import)
        yield _further_reading(page)
    elif isinstance(page, GroupPage):
        yield _code_property("group", phrases.GROUP, page.group or "core")


def _list_resource_properties(page: ResourcePage) -> Iterator[Property]:
    yield _code_property("api-version", "apiVersion", page.gvk.api_version)
    yield replace(_code_property("import", phrases.GO_IMPORT, page.go_import), secondary=True)
    yield Property(id="scope", label=phrases.SCOPE, values=(Value(text=page.scope),))
    versions = tuple(_version_value(version, page) for version in page.versions)
    yield Property(id="versions", label=phrases.VERSIONS, values=versions)
    yield _code_property("storage-version", phrases.STORAGE_VERSION, page.storage_version)
    if page.conversion:
        yield Property(id="conversion", label=phrases.CONVERSION, values=(Value(text=page.conversion),))
    yield _code_property("unserved-versions", phrases.UNSERVED_VERSIONS, *page.unserved_versions)
    yield _code_property("short-names", phrases.SHORT_NAMES, *page.short_names)
    yield _code_property("categories", phrases.CATEGORIES, *page.categories)
    yield _code_property("selectable-fields", phrases.SELECTABLE_FIELDS, *page.selectable_fields)
    yield _code_property("subresources", phrases.SUBRESOURCES, *page.subresources)
    yield _further_reading(page)
    columns = tuple(Value(text=name) for name in page.column_names)
    yield Property(id="columns", label=phrases.COLUMNS, values=columns, separator=phrases.SEPARATOR, secondary=True)
    changes = tuple(Value(text=count, link=link) for count, link in page.changes)
    yield Property(id="changes", label=phrases.CHANGES_TITLE, values=changes, separator=phrases.SEPARATOR)


def _code_property(name: str, label: Phrase | str, *values: str) -> Property:
    return Property(id=name, label=label, values=tuple(Value(text=value, style="code") for value in values if value))


def _further_reading(page: ResourcePage | DefinitionPage) -> Property:
    return Property(id="further-reading", label=phrases.FURTHER_READING, values=tuple(map(_link_value, page.further)))


def _link_value(link: WebLink) -> Value:
    title = link.text
    return Value(text=title, link=Link(text=title, url=link.url), blocks=parse_description(title).blocks)


def _version_value(version: VersionLink, page: Page) -> Value:
    if version.src_uri == page.src_uri:
        return Value(text=version.version, style="strong", notes=(*version.marks, phrases.THIS_PAGE))
    return Value(text=version.version, link=Link(text=version.version, src_uri=version.src_uri), notes=version.marks)
