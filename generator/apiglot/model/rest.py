"""Tell the types of REST APIs from those of Kubernetes, which follow other conventions.

An imported type is what its document is. A hand-written one is a REST type unless a kind reaches it: beside the kind
Lamp, `Socket` belongs to Kubernetes if a field of `LampSpec` has that type, and to the REST API otherwise.
"""

from msgspec.structs import replace

from apiglot.model.api import Api, CommonDefinition, Operation
from apiglot.model.import_gaps import ImportGaps
from apiglot.model.order import used_types
from apiglot.model.types import iter_references

_KUBERNETES_PACKAGES = ("io.k8s.", "k8s.io.")


def has_rest_content(api: Api) -> bool:
    """Return whether a model has a type or an operation of a REST API."""
    return bool(find_rest_pages(api)) or any(operation.is_rest for operation in api.standalone_operations)


def find_rest_pages(api: Api) -> tuple[CommonDefinition, ...]:
    """Return the pages of REST types: those of OpenAPI documents without kinds, and the hand-written ones."""
    documents = {source.name for source in api.sources if source.name and source.format != "crd"}
    documents -= {page.source for page in api.resources}
    documents -= {page.source for page in api.common if page.definitions[0].kinds}
    types_of_kinds = _find_types_of_kinds(api)

    def is_rest(page: CommonDefinition) -> bool:
        if page.source:
            return page.source in documents
        return page.definitions[0].name not in types_of_kinds

    return tuple(page for page in api.common if not _is_kubernetes_type(page) and is_rest(page))


def list_handwritten_operations(api: Api) -> tuple[Operation, ...]:
    """Return the operations of the hand-written REST API. Model format 1 gave imported ones no source either."""
    unattributed = [operation for operation in api.standalone_operations if operation.is_rest and not operation.source]
    return tuple(filter(ImportGaps(api).is_handwritten, unattributed)) if unattributed else ()


def record_types_of_kinds(api: Api) -> Api:
    """Return a whole model that records which types its kinds reach, so that hiding a kind makes no REST type."""
    names = _find_types_of_kinds(api)
    return replace(api, types_of_kinds=tuple(sorted(names))) if names else api


def is_only_rest_by_hand(api: Api) -> bool:
    """Return whether a model has hand-written REST operations, and no hand-written kind.

    Up to 0.9.0, only such a model had hand-written REST types. The catalogs of other models depend on that.
    """
    has_operations = any(operation.is_rest and not operation.source for operation in api.standalone_operations)
    return has_operations and all(page.source for page in api.resources)


def _is_kubernetes_type(page: CommonDefinition) -> bool:
    """A REST API can embed types such as ObjectMeta."""
    return page.definitions[0].name.startswith(_KUBERNETES_PACKAGES)


def _find_types_of_kinds(api: Api) -> set[str]:
    """Return the name of the first type of each hand-written shared page that a kind reaches."""
    candidates = [page for page in api.common if not page.source and not _is_kubernetes_type(page)]
    if not candidates:
        return set()

    reached = _find_reachable(api, _list_kubernetes_roots(api))
    names = set(api.types_of_kinds)
    for page in candidates:
        if any(definition.name in reached for definition in page.definitions):
            names.add(page.definitions[0].name)
    return names


def _list_kubernetes_roots(api: Api) -> list[str]:
    """Return the types on the pages of kinds, and those of the other operations of an API server."""
    roots = [definition.name for page in api.resources for definition in page.definitions]
    # A kind without paths of its own, such as Scale, is on a shared page.
    roots += (page.definitions[0].name for page in api.common if page.definitions[0].kinds)
    operations = [operation for page in api.resources for operation in page.operations]
    operations += (operation for operation in api.standalone_operations if not operation.is_rest)
    keys: set[str] = set()
    for operation in operations:
        roots += operation.used_types()
        keys.update(operation.parameters)
    for parameter in api.parameters:
        if parameter.key in keys:
            roots += iter_references(parameter.type)
    return roots


def _find_reachable(api: Api, roots: list[str]) -> set[str]:
    definitions = {definition.name: definition for definition in api.definitions()}
    reached: set[str] = set()
    pending = list(roots)
    while pending:
        name = pending.pop()
        if name in definitions and name not in reached:
            reached.add(name)
            pending += (*used_types(definitions[name]), *definitions[name].bases)
    return reached
