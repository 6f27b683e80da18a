"""Tell the types of REST APIs from those of Kubernetes, which follow other conventions."""

from __future__ import annotations

from apiglot.model.api import Api, CommonDefinition

_KUBERNETES_PACKAGES = ("io.k8s.", "k8s.io.")


def has_rest_content(api: Api) -> bool:
    """Return whether a model has a type or an operation of a REST API."""
    return bool(find_rest_pages(api)) or any(operation.is_rest for operation in api.standalone_operations)


def find_rest_pages(api: Api) -> tuple[CommonDefinition, ...]:
    """Return the pages of types of the APIs without Kubernetes kinds: OpenAPI documents, or a hand-written one."""
    sources = {source.name for source in api.sources if source.format != "crd"}
    if any(not operation.source and operation.is_rest for operation in api.standalone_operations):
        # A hand-written API has no source.
        sources.add("")
    sources -= {page.source for page in api.resources}
    sources -= {page.source for page in api.common if page.definitions[0].kinds}
    return tuple(
        page
        for page in api.common
        if page.source in sources and not page.definitions[0].name.startswith(_KUBERNETES_PACKAGES)
    )
