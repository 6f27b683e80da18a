"""Merge an import into a model that may also contain other sources and hand-written pages.

A new import of the source `lamps` replaces that source's pages, and removes those that it no longer has. All sources
share parameters.yaml, so an imported `limit` gets another key if the model still needs a different one.
"""

from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.model.api import Api, CommonDefinition, Definition, Operation, Parameter, Resource, Source
from apiglot.model.handwritten import omit_handwritten, select_handwritten
from apiglot.model.order import sort_for_reading
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.parameter_identity import match_parameters
from apiglot.model.parameter_keys import replace_keys, restore_keys
from apiglot.model.paths import Stems, record_urls
from apiglot.model.storage.files import sort_model


class MergedModel(NamedTuple):
    """The result of a merge."""

    api: Api
    imported: Api
    """The part of `api` that the import supplied, with its final parameter keys."""
    replaced_sources: frozenset[str]
    """The sources that were imported in full."""
    handwritten: Api
    """The part of `api` that the project has written itself."""
    replaced_parameters: frozenset[str]
    """The keys of the hand-written parameters that take the place of the source's."""


def merge_import(  # noqa: PLR0913 - only an import into a project has overlays
    current: Api,
    imported: Api,
    replaced_sources: frozenset[str],
    is_handwritten: Callable[[EntryPath], bool],
    alternative_keys: Mapping[str, Sequence[str]],
    *,
    marked_keys: Container[str] = (),
) -> MergedModel:
    """Return the model after an import. A hand-written part wins over an imported one, and that over a built-in one.

    Args:
        current: The model before the import.
        imported: The model of the imported documents alone.
        replaced_sources: The sources that were imported in full, so that their other pages are removed. Empty for an
            import with `--only`.
        is_handwritten: Tells whether a user wrote an entry of the shared files. Such entries stay.
        alternative_keys: See `ImportResult.alternative_keys`.
        marked_keys: The keys of the parameters that an overlay marks as internal.
    """
    handwritten = select_handwritten(current, is_handwritten)
    handwritten_keys = {parameter.key for parameter in handwritten.parameters}
    with_stored_keys = restore_keys(imported, current, handwritten, alternative_keys, marked_keys)
    replacement_keys = match_parameters(with_stored_keys, current, handwritten_keys)
    without_handwritten = omit_handwritten(with_stored_keys, handwritten)
    incoming = set_since(without_handwritten, _collect_since(current))
    kept = _keep_unreplaced(current, incoming, replaced_sources, is_handwritten)

    reserved = _find_reserved_parameters(kept, incoming, current, handwritten)
    with_final_keys = _choose_keys(incoming, replacement_keys, reserved)
    added = _keep_unchanged_operations(current, with_final_keys)

    resources = kept.resources + added.resources
    common = kept.common + added.common
    operations = kept.standalone_operations + added.standalone_operations
    needed_keys = _used_keys(resources, operations) | handwritten_keys
    needed_keys.update(key for _, key in current.group_additions)
    parameters = {parameter.key: parameter for parameter in (*current.parameters, *added.parameters)}
    needed_sources = set(replaced_sources)
    for entries in (resources, common, operations):
        needed_sources.update(entry.source for entry in entries)
    sources = _merge_sources(current, added, needed_sources)
    merged = Api(
        title=_choose_title(current, added, sources),
        groups=Stems(current).groups(),
        sources=sources,
        resources=resources,
        common=common,
        standalone_operations=operations,
        parameters=tuple(parameter for key, parameter in parameters.items() if key in needed_keys),
        former=imported.former,
        releases=current.releases,
        own_source=current.own_source,
        sorts_operations=current.sorts_operations,
        group_additions=current.group_additions,
        kinds_with_sets=current.kinds_with_sets,
        unserved_requests=current.unserved_requests,
    )
    api = record_urls(sort_model(merged), current)
    return MergedModel(api, added, replaced_sources, handwritten, frozenset(replacement_keys.values()))


def _keep_unreplaced(
    current: Api, imported: Api, replaced_sources: frozenset[str], is_handwritten: Callable[[EntryPath], bool]
) -> Api:
    """Return the current model without the pages, types and operations that the import replaces or removes."""
    imported_types = {definition.name for definition in imported.definitions()}
    imported_kinds = {page.gvk for page in imported.resources}
    resources = _keep_pages(current.resources, replaced_sources, imported_types)
    return replace(
        current,
        resources=tuple(page for page in resources if page.gvk not in imported_kinds),
        common=tuple(_keep_pages(current.common, replaced_sources, imported_types)),
        standalone_operations=tuple(_keep_operations(current, imported, replaced_sources, is_handwritten)),
    )


def _keep_pages[PageT: (Resource, CommonDefinition)](
    pages: Iterable[PageT], replaced_sources: frozenset[str], imported_types: set[str]
) -> Iterator[PageT]:
    """Yield the pages of other sources, without the types that the import defines."""
    for page in pages:
        if page.source in replaced_sources or page.definitions[0].name in imported_types:
            continue
        definitions = [definition for definition in page.definitions if definition.name not in imported_types]
        # The types below a removed one move, as they would when the file is read.
        yield replace(page, definitions=sort_for_reading(definitions))


def _keep_operations(
    current: Api, imported: Api, replaced_sources: frozenset[str], is_handwritten: Callable[[EntryPath], bool]
) -> Iterator[Operation]:
    """Yield the operations without a kind that the import neither replaces nor removes."""
    imported_requests = {operation.request for operation in imported.operations()}
    all_sources = {source.name for source in current.sources}
    for operation in current.standalone_operations:
        # Format 1 did not record the source of an operation, so it can be any.
        possible_sources = {operation.source} if operation.source else all_sources
        is_removed = possible_sources <= replaced_sources and not is_handwritten(("operations", operation.request))
        if not is_removed and operation.request not in imported_requests:
            yield operation


def _keep_unchanged_operations(current: Api, imported: Api) -> Api:
    """Add no `api_type` to a stored operation that is right without it, so that an upgrade does not fail `check`."""
    stored = {operation.request: operation for operation in current.standalone_operations if not operation.api_type}
    operations = []
    for operation in imported.standalone_operations:
        old = stored.get(operation.request)
        if old and old.is_rest == operation.is_rest and old == replace(operation, api_type=""):
            operations.append(old)
        else:
            operations.append(operation)
    return replace(imported, standalone_operations=tuple(operations))


def _merge_sources(current: Api, imported: Api, needed: set[str]) -> tuple[Source, ...]:
    sources = {source.name: source for source in current.sources if source.name in needed}
    for source in imported.sources:
        sources[source.name] = source
    return tuple(sources.values())


def _choose_title(current: Api, imported: Api, sources: Sequence[Source]) -> str:
    """Return the API's title. It follows the source that it came from, and stays if someone has written another."""
    if not current.title:
        return imported.title
    new_titles = {source.name: source.title for source in sources}
    origin = next((source for source in current.sources if source.title == current.title), None)
    if origin is None or current.title in new_titles.values():
        return current.title
    # A source is gone once the import has taken over all its content under another name.
    return new_titles.get(origin.name, imported.title) or current.title


def _find_reserved_parameters(kept: Api, imported: Api, current: Api, handwritten: Api) -> dict[str, Parameter]:
    """Return, by key, the parameters that an import must not change: a user wrote them, or a kept page uses them."""
    # A CRD does not describe its parameters, so its pages follow the document that does.
    crd_sources = {source.name for source in kept.sources if source.format == "crd"}
    earlier_imports = [page for page in kept.resources if page.source]
    resources = [page for page in earlier_imports if page.source not in crd_sources]
    operations = [
        operation for operation in kept.standalone_operations if operation not in handwritten.standalone_operations
    ]
    keys = _used_keys(resources, operations) | {parameter.key for parameter in handwritten.parameters}
    # A hand-written page follows the import too, in the built-in or imported parameters that it borrows. Such a key is
    # reserved only if the import does not have the same parameter under it.
    borrowed = _used_keys(handwritten.resources, handwritten.standalone_operations) - keys
    matches = match_parameters(imported, current, borrowed)
    keys |= {key for key in borrowed if matches.get(key) != key}
    return {parameter.key: parameter for parameter in kept.parameters if parameter.key in keys}


def _used_keys(resources: Iterable[Resource], operations: Iterable[Operation]) -> set[str]:
    """Return the keys of the parameters that some kinds and some other operations use."""
    all_operations = list(operations)
    for page in resources:
        all_operations += page.operations
    keys: set[str] = set()
    for operation in all_operations:
        keys.update(operation.parameters)
    return keys


def _choose_keys(imported: Api, replacement_keys: Mapping[str, str], reserved: Mapping[str, Parameter]) -> Api:
    """Return an import that uses the project's own parameters, and numbers its others where they clash: `limit.2`.

    Args:
        imported: The model of the imported documents.
        replacement_keys: The key of the hand-written parameter for each imported one that has one.
        reserved: The parameters that the import must not change, by key.
    """
    others = [parameter for parameter in imported.parameters if parameter.key not in replacement_keys]
    taken = {parameter.key for parameter in others}
    new_keys = dict(replacement_keys)
    for parameter in others:
        if _clashes(parameter, reserved):
            new_key = _find_free_key(parameter, taken, reserved)
            new_keys[parameter.key] = new_key
            taken.add(new_key)
    if not new_keys:
        return imported
    renamed = replace_keys(imported, lambda _, key: new_keys.get(key, key))
    handwritten_keys = set(replacement_keys.values())
    return replace(renamed, parameters=tuple(new for new in renamed.parameters if new.key not in handwritten_keys))


def _clashes(parameter: Parameter, reserved: Mapping[str, Parameter]) -> bool:
    return parameter.key in reserved and reserved[parameter.key] != parameter


def _find_free_key(parameter: Parameter, taken: set[str], reserved: Mapping[str, Parameter]) -> str:
    """Return the first numbered key that is unused, or that an earlier import gave to the same parameter."""
    number = 2
    while True:
        key = f"{parameter.key}.{number}"
        if key not in taken and not _clashes(replace(parameter, key=key), reserved):
            return key
        number += 1


def _collect_since(api: Api) -> dict[tuple[str, str], str]:
    """Return the first release of each type and field that has one, in the form that `set_since` takes."""
    releases = {}
    for definition in api.definitions():
        if definition.since:
            releases[definition.name, ""] = definition.since
        for field in definition.fields:
            if field.since:
                releases[definition.name, field.name] = field.since
    return releases


def set_since(api: Api, releases: Mapping[tuple[str, str], str]) -> Api:
    """Return the model with `since` set from a mapping of (type name, field name or "") to a release.

    Types and fields that the mapping lacks keep their value.
    """
    if not releases:
        return api

    def update_definition(definition: Definition) -> Definition:
        fields = []
        for field in definition.fields:
            since = releases.get((definition.name, field.name)) or field.since
            fields.append(replace(field, since=since))
        since = releases.get((definition.name, "")) or definition.since
        return replace(definition, since=since, fields=tuple(fields))

    def update_page[PageT: (Resource, CommonDefinition)](page: PageT) -> PageT:
        return replace(page, definitions=tuple(map(update_definition, page.definitions)))

    return replace(api, resources=tuple(map(update_page, api.resources)), common=tuple(map(update_page, api.common)))
