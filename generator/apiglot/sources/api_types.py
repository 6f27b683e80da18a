"""Decide which sources describe a Kubernetes API server, and record on each operation what kind of API it is in.

A path proves nothing, because ordinary APIs use `/apis/catalog/v2` too. Later stages read `Operation.is_rest`.
"""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from apiglot.model.api import GROUP_PATH, Definition, Operation, Source
from apiglot.sources.paths import choose_tag, is_discovery_path

_DISCOVERY_TYPES = (".APIGroup", ".APIGroupList", ".APIResourceList", ".APIVersions")


def find_kubernetes_sources(sources: Iterable[Source], operations: Iterable[Operation]) -> set[str]:
    """Return the names of the sources that serve kinds or discovery data, or that Kubernetes itself published.

    Args:
        sources: The sources of an import.
        operations: The operations of its OpenAPI documents. A CRD in the same folder says nothing about those.
    """
    names = {source.name for source in sources if source.title == "Kubernetes"}
    for operation in operations:
        if operation.kind or operation.action or _returns_discovery_data(operation):
            names.add(operation.source)
    return names


def _returns_discovery_data(operation: Operation) -> bool:
    has_discovery_type = any(name.endswith(_DISCOVERY_TYPES) for name in operation.used_types())
    return has_discovery_type and is_discovery_path(operation.path)


def find_independent_sources(
    sources: Mapping[str, Source], operations: Iterable[Operation], definitions: Mapping[str, Definition]
) -> set[str]:
    """Return the names of the sources whose objects are no kinds, even if they have `apiVersion` and `kind`.

    Such an API has a server of its own, and neither the extensions of Kubernetes nor its `ObjectMeta`.
    """
    operations = list(operations)
    names = {name for name, source in sources.items() if source.servers}
    names -= find_kubernetes_sources(sources.values(), operations)
    for operation in operations:
        used = (definitions[name] for name in operation.used_types() if name in definitions)
        if any(map(_has_object_meta, used)):
            names.discard(operation.source)
    return names


def _has_object_meta(definition: Definition) -> bool:
    return any(field.name == "metadata" and str(field.type).endswith("ObjectMeta") for field in definition.fields)


def classify_operation(operation: Operation, kubernetes_sources: set[str]) -> Operation:
    """Set the `tag` and `api_type` of an operation that is not on the page of a kind.

    An API server can have endpoints of its own beside its groups, which are REST operations.
    """
    is_api_server = operation.source in kubernetes_sources
    tag = choose_tag(operation, kubernetes=is_api_server)
    is_discovery_endpoint = not tag
    if is_discovery_endpoint:
        return replace(operation, tag="")
    is_kubernetes = operation.kind or (is_api_server and GROUP_PATH.match(operation.path))
    return replace(operation, tag=tag, api_type="kubernetes" if is_kubernetes else "rest")
