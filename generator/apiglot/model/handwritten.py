"""Leave out of an import what the project has written by hand, and make the rest use the hand-written parts.

Suppose that a project has written the kind Lamp by hand, and imports a document with Lamp and Room. Only Room is added.
If Room uses a type of Lamp, it gets the hand-written one. The imported types that only Lamp used are dropped.
In names, `own` means hand-written.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping

from msgspec.structs import replace

from apiglot.model.api import Api, Body, CommonDefinition, Definition, Operation, Page, Resource, Response
from apiglot.model.order import claim_reachable, sort_for_reading, used_types
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.types import iter_references
from apiglot.model.views.retargeting import retarget_definition, retarget_type


def select_handwritten(api: Api, is_handwritten: Callable[[EntryPath], bool]) -> Api:
    """Return the pages without a source, and the entries of the shared files that `is_handwritten` selects."""
    operations = [
        operation for operation in api.standalone_operations if is_handwritten(("operations", operation.request))
    ]
    parameters = [parameter for parameter in api.parameters if is_handwritten(("parameters", parameter.key))]
    return Api(
        resources=tuple(page for page in api.resources if not page.source),
        common=tuple(page for page in api.common if not page.source),
        standalone_operations=tuple(operations),
        parameters=tuple(parameters),
        unserved_requests=api.unserved_requests,
    )


def match_types(imported: Api, handwritten: Api) -> dict[str, str]:
    """Map the name of each imported type that the project has written itself to the name that it has there.

    A type is matched by its full name. Within one kind, its place is enough, because the author of a short resource
    chooses the names: `LampSpec` is the `Lamp.spec` of a CRD, if it is the type of the field `spec`.
    """
    same_names = _collect_names(imported.pages()) & _collect_names(handwritten.pages())
    matches = {name: name for name in same_names}
    own_kinds = {page.gvk: page for page in handwritten.resources}
    own_types = {definition.name: definition for definition in handwritten.definitions()}
    for page in imported.resources:
        if page.gvk in own_kinds:
            for name, own_name in _pair_by_place(page, own_kinds[page.gvk].definitions[0], own_types):
                are_both_unmatched = name not in matches and own_name not in matches.values()
                if are_both_unmatched:
                    matches[name] = own_name
    return matches


def _pair_by_place(page: Resource, own_kind: Definition, own_types: Mapping[str, Definition]) -> list[tuple[str, str]]:
    """Return the names of the types on an imported page, each with that of the hand-written type at its field path."""
    unpaired = {definition.name: definition for definition in page.definitions[1:]}
    pairs = [(page.definitions[0], own_kind)]
    # Walk both kinds in parallel, breadth first: `pairs` grows during the loop.
    for definition, own in pairs:
        own_references = {field.name: list(iter_references(field.type)) for field in own.fields}
        for field in definition.fields:
            for name, own_name in zip(iter_references(field.type), own_references.get(field.name, ()), strict=False):
                if name in unpaired and own_name in own_types:
                    pairs.append((unpaired.pop(name), own_types[own_name]))
    names = [(definition.name, own.name) for definition, own in pairs]
    # No field leads to the list type.
    own_lists = {own.kinds: own.name for own in own_types.values() if own.kinds}
    for definition in unpaired.values():
        if definition.kinds in own_lists:
            names.append((definition.name, own_lists[definition.kinds]))
    return names


def omit_handwritten(imported: Api, handwritten: Api) -> Api:
    """Return an import without the hand-written kinds, types and operations, and without what only those use.

    A type that the import has on the page of a hand-written kind gets a page of its own if something else needs it.
    """
    matches = match_types(imported, handwritten)
    own_requests = {operation.request for operation in handwritten.operations()}
    if not matches and own_requests.isdisjoint(operation.request for operation in imported.operations()):
        return imported

    renamed = rename_types(imported, matches)
    own_names = _collect_names(handwritten.pages())
    omitted = [page for page in renamed.pages() if page.definitions[0].name in own_names]
    resources = []
    for page in _remove_types(renamed.resources, own_names):
        operations = _remove_operations(page.operations, own_requests)
        resources.append(replace(page, operations=operations))
    remaining = replace(
        renamed,
        resources=tuple(resources),
        common=tuple(_remove_types(renamed.common, own_names)),
        standalone_operations=_remove_operations(renamed.standalone_operations, own_requests),
    )
    remaining = _settle_dependencies(remaining, omitted, handwritten)
    used_keys = {key for operation in remaining.operations() for key in operation.parameters}
    return replace(
        remaining, parameters=tuple(parameter for parameter in remaining.parameters if parameter.key in used_keys)
    )


def rename_types(api: Api, new_names: Mapping[str, str]) -> Api:
    """Return a model in which some types of kinds have other names, also where they are used."""
    new_names = {old: new for old, new in new_names.items() if old != new}
    if not new_names:
        return api

    def update_payload[PayloadT: (Body, Response)](payload: PayloadT) -> PayloadT:
        return replace(payload, type=retarget_type(payload.type, new_names)) if payload.type else payload

    def update_operation(operation: Operation) -> Operation:
        body = update_payload(operation.body) if operation.body else None
        return replace(operation, body=body, responses=tuple(map(update_payload, operation.responses)))

    def update_definition(definition: Definition) -> Definition:
        definition = retarget_definition(definition, new_names)
        is_renamed = definition.name in new_names
        return replace(definition, name=new_names[definition.name], heading="") if is_renamed else definition

    def update_page[PageT: (Resource, CommonDefinition)](page: PageT) -> PageT:
        return replace(page, definitions=tuple(map(update_definition, page.definitions)))

    resources = []
    for page in map(update_page, api.resources):
        operations = tuple(map(update_operation, page.operations))
        resources.append(replace(page, operations=operations))
    common = tuple(map(update_page, api.common))
    standalone_operations = tuple(map(update_operation, api.standalone_operations))
    return replace(api, resources=tuple(resources), common=common, standalone_operations=standalone_operations)


def _collect_names(pages: Iterable[Page]) -> set[str]:
    names: set[str] = set()
    for page in pages:
        names.update(definition.name for definition in page.definitions)
    return names


def _remove_types[PageT: (Resource, CommonDefinition)](
    pages: Iterable[PageT], names: Collection[str]
) -> Iterator[PageT]:
    """Yield the pages without some types. A page goes with its first type."""
    for page in pages:
        if page.definitions[0].name in names:
            continue
        kept = [definition for definition in page.definitions if definition.name not in names]
        yield page if len(kept) == len(page.definitions) else replace(page, definitions=sort_for_reading(kept))


def _remove_operations(operations: Iterable[Operation], requests: Collection[str]) -> tuple[Operation, ...]:
    return tuple(operation for operation in operations if operation.request not in requests)


def _settle_dependencies(remaining: Api, omitted: Collection[Page], handwritten: Api) -> Api:
    """Add the types of omitted pages that are still needed, and remove the shared types that only omitted kinds use.

    This is mark-and-sweep garbage collection. The roots are the hand-written parts and the `remaining` import, except
    for the shared types that an omitted kind uses.
    """
    own_names = _collect_names(handwritten.pages())
    definitions = {definition.name: definition for definition in remaining.definitions()}
    for page in omitted:
        for definition in page.definitions:
            if definition.name not in own_names:
                definitions[definition.name] = definition

    omitted_kinds = Api(resources=tuple(page for page in omitted if isinstance(page, Resource)))
    used_by_omitted_kinds = _find_reachable(list_references(omitted_kinds), definitions)
    independent = tuple(page for page in remaining.common if page.definitions[0].name not in used_by_omitted_kinds)
    used_by_roots = list_references(replace(remaining, common=independent)) | list_references(handwritten)
    needed = _find_reachable(used_by_roots, definitions) | _collect_names(independent)

    common = [page for page in remaining.common if needed & _collect_names([page])]
    referenced = used_by_roots | list_references(Api(common=tuple(common)))
    for page in omitted:
        # These types are still in use, but have lost their page.
        stranded = {definition.name: definition for definition in page.definitions if definition.name in needed}
        common += _create_pages(page, stranded, referenced)
    return replace(remaining, common=tuple(common))


def list_references(api: Api) -> set[str]:
    """Return the names of the types that the types, operations and parameters of a model refer to."""
    names: set[str] = set()
    for definition in api.definitions():
        names.update(used_types(definition))
    for operation in api.operations():
        names.update(operation.used_types())
    for parameter in api.parameters:
        names.update(iter_references(parameter.type))
    return names


def _find_reachable(names: set[str], definitions: Mapping[str, Definition]) -> set[str]:
    starts = names & definitions.keys()
    return {*starts, *claim_reachable(starts, definitions, set(starts))}


def _create_pages(page: Page, types: Mapping[str, Definition], referenced: set[str]) -> Iterator[CommonDefinition]:
    """Yield a page for each of the types that is `referenced` from elsewhere. The others follow the type above them."""
    heads = sorted(referenced & types.keys())
    taken = set(heads)  # The types that have a page. `claim_reachable` adds to it.
    package = page.package if isinstance(page, CommonDefinition) else ""
    # A type can also be needed by one of another omitted page, which `referenced` does not know.
    for name in dict.fromkeys((*heads, *types)):
        if name in heads or name not in taken:
            taken.add(name)
            members = (name, *claim_reachable([name], types, taken))
            yield CommonDefinition(
                group=page.group,
                version=page.version,
                package=package,
                source=page.source,
                definitions=sort_for_reading(types[member] for member in members),
            )
