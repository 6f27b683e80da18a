"""Documents to a model: the one function that the pipeline calls.

In: files as bytes, selectors (`--only GROUP[/VERSION[/KIND]]`), options. Out: the model, and what was left out of it
and why. A selection keeps the selected pages and the common definitions to which they lead, transitively; types of
pages that are not kept stay references outside the model.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

import msgspec
from msgspec.structs import asdict

from apiglot.errors import SourceError
from apiglot.model.api import Api, Page, Resource, Source
from apiglot.model.order import used_types
from apiglot.model.record import Record
from apiglot.model.types import GroupVersionKind
from apiglot.sources.assembly import Parts, assembled
from apiglot.sources.crd import CustomResource, custom_resources
from apiglot.sources.documents import Document, Recognised, recognised
from apiglot.sources.olm import read_samples
from apiglot.sources.openapi import OpenApiReader, raw_schemas
from apiglot.sources.ownership import is_kind
from apiglot.sources.report import LeftOut, Notes, left_out_lines
from apiglot.sources.schema import ImportOptions, ReadOptions


class ImportResult(Record, frozen=True, kw_only=True):
    """A model and how it came about."""

    api: Api
    left_out: tuple[LeftOut, ...] = ()
    """Sorted by reason, thing and place."""
    documents: int = 0
    """The number of documents that were read."""
    unplaced: tuple[str, ...] = ()
    """Kinds that no path serves, where the documents serve none at all; sorted."""
    unmatched: tuple[str, ...] = ()
    """Selectors that no page fits, as they were given."""


def import_documents(
    documents: Iterable[Document], *, only: Iterable[Selector] = (), options: ImportOptions | None = None
) -> ImportResult:
    """The model that the documents describe, in whatever order they are given.

    Raises:
        SourceError: a document cannot be read, is beyond a limit, or contradicts another of the import.
        UnresolvedRefError: a `$ref` leads nowhere in the import, and `strict` is set.
    """
    options = options or ImportOptions()
    notes = Notes()
    found: list[Recognised] = []
    for document in sorted(documents, key=lambda document: (document.name, document.source)):
        notes.source = document.source
        with _left_out(document.name, options, notes, found=document.found):
            found.extend(recognised(document, options.limits, notes))
    if not found:
        seen = "".join(f"; left out: {line}" for line in left_out_lines(notes.left_out()))
        raise SourceError(f"nothing to import; give OpenAPI documents or CRDs{seen}")
    try:
        parts = _parts(found, options, notes)
    except RecursionError:
        raise SourceError("nested too deep; give the inner schemas a name", where=found[0].where) from None
    if not parts.definitions and not parts.operations:
        raise SourceError("neither definitions nor paths; give the whole document", where=found[0].where)
    whole = assembled(parts, options.parameters)
    selectors = tuple(only)
    api = selected(whole, selectors)
    kinds = (page.definitions[0] for page in whole.common if is_kind(page.definitions[0]))
    return ImportResult(
        api=api,
        documents=len(found),
        left_out=tuple(
            sorted((*notes.left_out(), *_not_selected(whole, api)), key=lambda item: (item.reason, item.what))
        ),
        unplaced=() if whole.resources else tuple(sorted(kind.short_name for kind in kinds)),
        unmatched=tuple(str(each) for each in selectors if not any(map(each.selects, whole.pages()))),
    )


@contextmanager
def _left_out(name: str, options: ImportOptions, notes: Notes, *, found: bool) -> Iterator[None]:
    """Notes a file that cannot be read where it was only found in a folder, and the import is not strict."""
    try:
        yield
    except SourceError as error:
        if options.strict or not found:
            raise
        notes.add("other-file", name, error.message)


def _parts(found: list[Recognised], options: ImportOptions, notes: Notes) -> Parts:
    """What the documents hold, the CRDs first: they state more than a server publishes of them."""
    apis = [document for document in found if document.format.startswith("openapi")]
    known = frozenset(name for document in apis for name in raw_schemas(document))
    read_options = ReadOptions(notes=notes, known=known, **asdict(options))
    parts = Parts(notes)
    for document in (each for each in found if each.format == "crd"):
        notes.source = document.source
        customs: tuple[CustomResource, ...] = ()
        with _left_out(document.where, options, notes, found=document.found):
            customs = custom_resources(document, read_options)
            parts.sources.setdefault(document.source, _source(document))
        for custom in customs:
            parts.add_custom_resource(custom, document)
    read: dict[str, Any] = {}
    for document in apis:
        notes.source = document.source
        if parts.sources.get(document.source, _source(document)).format == "crd":
            del parts.sources[document.source]  # a folder of both is known by the document that has a title and version
        parts.sources.setdefault(document.source, _source(document))
        schemas = raw_schemas(document)
        again = frozenset(name for name in schemas if name in read and read[name] == schemas[name])
        read = schemas | read
        contents = OpenApiReader(document, read_options).contents(again)
        for definitions in contents.definitions:
            parts.add_definitions(definitions, document)
        for operation in contents.operations:
            parts.add_operation(operation, document)
    for document in (each for each in found if each.format == "olm"):
        for gvk, sample in read_samples(document.data, document.where, notes):
            parts.samples[gvk].append(sample)
    for name, source in parts.sources.items():
        parts.sources[name] = msgspec.structs.replace(source, left_out=notes.list_omissions(name))
    return parts


def _source(document: Recognised) -> Source:
    assert document.format != "olm"
    info = document.data.get("info")
    info = info if isinstance(info, dict) else {}
    return Source(
        name=document.source,
        format=document.format,
        title=str(info.get("title") or ""),
        version="" if info.get("version") == "unversioned" else str(info.get("version") or ""),
    )


def _not_selected(whole: Api, api: Api) -> list[LeftOut]:
    counts = {
        "kinds": len(whole.resources) - len(api.resources),
        "common definitions": len(whole.common) - len(api.common),
        "operations of no kind": len(whole.discovery) - len(api.discovery),
    }
    return [
        LeftOut(reason="not-selected", what=what, explanation="--only names other pages", count=count)
        for what, count in counts.items()
        if count
    ]


class Selector(Record, frozen=True, kw_only=True):
    """A group, a version of it, or one kind."""

    group: str
    """The full name or its first segment; the core group is empty."""
    version: str = ""
    kind: str = ""

    def __str__(self) -> str:
        return "/".join(filter(None, (self.group or "core", self.version, self.kind)))

    def selects(self, page: Page) -> bool:
        """Whether it names a page; one without operations of its own, such as TokenRequest, by its kind alone."""
        if isinstance(page, Resource):
            return self._matches(page.gvk)
        return bool(self.kind) and any(map(self._matches, page.definitions[0].kinds))

    def _matches(self, gvk: GroupVersionKind) -> bool:
        return (
            self.group in (gvk.group, gvk.group.partition(".")[0])
            and self.version in ("", gvk.version)
            and self.kind in ("", gvk.kind)
        )


def parse_selector(text: str) -> Selector:
    """The selector that a user wrote: `storage.k8s.io/v1/CSIDriver`, `storage`, `core/v1`.

    Raises:
        ValueError: it has more than three parts, or an empty one after the first.
    """
    group, *rest = text.split("/")
    if len(rest) > 2 or "" in rest:  # noqa: PLR2004 - version and kind
        msg = f"{text!r} is not GROUP[/VERSION[/KIND]], such as storage.k8s.io/v1/CSIDriver"
        raise ValueError(msg)
    version, kind = [*rest, "", ""][:2]
    return Selector(group="" if group == "core" else group, version=version, kind=kind)


def selected(api: Api, only: Iterable[Selector]) -> Api:
    """The part of a model that the selectors name; all of it when there is none."""
    selectors = tuple(only)
    if not selectors:
        return api
    heads = {definition.name: common for common in api.common for definition in common.definitions}
    waiting = [page for page in api.pages() if any(each.selects(page) for each in selectors)]
    resources = tuple(page for page in waiting if isinstance(page, Resource))
    kept: set[str] = set()
    while waiting:
        page = waiting.pop()
        if page.definitions[0].name not in kept:
            kept.add(page.definitions[0].name)
            waiting += (heads[name] for name in _led_to(page) if name in heads)
    keys = {key for resource in resources for operation in resource.operations for key in operation.parameters}
    return msgspec.structs.replace(
        api,
        resources=resources,
        common=tuple(common for common in api.common if common.definitions[0].name in kept),
        discovery=(),
        parameters=tuple(parameter for parameter in api.parameters if parameter.key in keys),
    )


def _led_to(page: Page) -> Iterator[str]:
    """The types that the fields and the operations of a page name."""
    for definition in page.definitions:
        yield from used_types(definition)
    for operation in page.operations if isinstance(page, Resource) else ():
        yield from operation.used_types()
