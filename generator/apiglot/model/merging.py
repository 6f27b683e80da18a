"""Merge an import into a model that may also contain other sources and hand-written pages."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import count
from typing import NamedTuple, TypeVar

from msgspec.structs import replace

from apiglot.model.api import Api, CommonDefinition, Definition, Operation, Parameter, Resource
from apiglot.model.files import sort_model
from apiglot.model.overlay import EntryPath
from apiglot.model.paths import Stems, record_urls

_Page = TypeVar("_Page", Resource, CommonDefinition)


class MergedModel(NamedTuple):
    """The result of a merge."""

    api: Api
    imported: Api
    """The part of `api` that the import supplied, with its final parameter keys."""
    replaced_sources: frozenset[str]
    """The sources that were imported in full."""


def merge_import(
    current: Api, imported: Api, replaced_sources: frozenset[str], is_handwritten: Callable[[EntryPath], bool]
) -> MergedModel:
    """Return the model after an import.

    Args:
        current: The model before the import.
        imported: The model of the imported documents alone.
        replaced_sources: The sources that were imported in full, so that their other pages are removed. Empty for an
            import with `--only`.
        is_handwritten: Tells whether a user wrote an entry of the shared files. Such entries stay.
    """
    imported = set_since(imported, _collect_since(current))
    types = {definition.name for definition in imported.definitions()}
    kinds = {page.gvk for page in imported.resources}
    resources = [page for page in _keep_pages(current.resources, replaced_sources, types) if page.gvk not in kinds]
    operations = list(_keep_operations(current, imported, replaced_sources, is_handwritten))
    # A CRD does not describe its parameters, so its pages follow the document that does.
    crds = {source.name for source in current.sources if source.format == "crd"}
    in_use = _used_keys((page for page in resources if page.source not in crds), operations)
    own = {each.key for each in current.parameters if is_handwritten(("parameters", each.key))}
    imported = _rename_clashes(imported, {each.key: each for each in current.parameters if each.key in in_use | own})

    resources += imported.resources
    operations += imported.discovery
    common = (*_keep_pages(current.common, replaced_sources, types), *imported.common)
    keys = _used_keys(resources, operations) | own
    names = {each.source for part in (resources, common, operations) for each in part}
    sources = {each.name: each for each in current.sources if each.name in names | replaced_sources}
    parameters = {each.key: each for each in (*current.parameters, *imported.parameters) if each.key in keys}
    merged = Api(
        title=current.title or imported.title,
        groups=Stems(current).groups(),
        sources=tuple((sources | {each.name: each for each in imported.sources}).values()),
        resources=tuple(resources),
        common=common,
        discovery=tuple(operations),
        parameters=tuple(parameters.values()),
        releases=current.releases,
    )
    return MergedModel(record_urls(sort_model(merged), current), imported, replaced_sources)


def _keep_pages(pages: Iterable[_Page], replaced_sources: frozenset[str], imported: set[str]) -> Iterator[_Page]:
    """Yield the pages of other sources, without the types that the import defines."""
    for page in pages:
        if page.source not in replaced_sources and page.definitions[0].name not in imported:
            yield replace(page, definitions=tuple(each for each in page.definitions if each.name not in imported))


def _keep_operations(
    current: Api, imported: Api, replaced_sources: frozenset[str], is_handwritten: Callable[[EntryPath], bool]
) -> Iterator[Operation]:
    """Yield the operations without a kind that the import neither replaces nor removes."""
    requests = {operation.request for operation in imported.operations()}
    for operation in current.discovery:
        # Format 1 did not record the source of an operation, so it can be any.
        origins = {operation.source} if operation.source else {source.name for source in current.sources}
        removed = origins <= replaced_sources and not is_handwritten(("operations", operation.request))
        if not removed and operation.request not in requests:
            yield operation


def _used_keys(resources: Iterable[Resource], operations: Iterable[Operation]) -> set[str]:
    every = (*operations, *(operation for page in resources for operation in page.operations))
    return {key for operation in every for key in operation.parameters}


def _rename_clashes(imported: Api, reserved: Mapping[str, Parameter]) -> Api:
    """Number the imported parameters whose key already belongs to a different parameter: `limit.2`."""
    taken = {parameter.key for parameter in imported.parameters}
    keys: dict[str, str] = {}
    for parameter in imported.parameters:
        if reserved.get(parameter.key, parameter) != parameter:
            numbered = (replace(parameter, key=f"{parameter.key}.{number}") for number in count(2))
            free = next(each for each in numbered if each.key not in taken and reserved.get(each.key, each) == each)
            keys[parameter.key] = free.key
            taken.add(free.key)
    if not keys:
        return imported

    def rename(operation: Operation) -> Operation:
        return replace(operation, parameters=tuple(keys.get(key, key) for key in operation.parameters))

    return replace(
        imported,
        parameters=tuple(replace(each, key=keys.get(each.key, each.key)) for each in imported.parameters),
        resources=tuple(replace(page, operations=tuple(map(rename, page.operations))) for page in imported.resources),
        discovery=tuple(map(rename, imported.discovery)),
    )


def _collect_since(api: Api) -> dict[tuple[str, str], str]:
    types = {(owner.name, ""): owner.since for owner in api.definitions() if owner.since}
    return types | {
        (owner.name, each.name): each.since for owner in api.definitions() for each in owner.fields if each.since
    }


def set_since(api: Api, releases: Mapping[tuple[str, str], str]) -> Api:
    """Return the model with `since` set from a mapping of (type name, field name or "") to a release."""
    if not releases:
        return api

    def update(owner: Definition) -> Definition:
        fields = (replace(each, since=releases.get((owner.name, each.name)) or each.since) for each in owner.fields)
        return replace(owner, since=releases.get((owner.name, "")) or owner.since, fields=tuple(fields))

    return replace(
        api,
        resources=tuple(replace(page, definitions=tuple(map(update, page.definitions))) for page in api.resources),
        common=tuple(replace(page, definitions=tuple(map(update, page.definitions))) for page in api.common),
    )
