"""Give the parameters that a project adds to a built-in group to the kinds that list their operations.

With `list: [<<built_in>>, room]` in operations.yaml, a kind with a set gets `room` when its set is expanded. An
imported kind has a plain list, so it gets `room` here, after its overlays. Its file stays as the import wrote it.
"""

from msgspec.structs import replace

from apiglot.model.api import Api, Operation, Resource
from apiglot.model.short_forms.wordings import merge_wordings

_GROUPS_BY_ACTION = {
    "list": ("list", "watch"),
    "watch": ("output", "list", "watch"),
    "watchlist": ("output", "list", "watch"),
    "post": ("write",),
    "put": ("write",),
    "patch": ("patch",),
    "delete": ("delete",),
    "deletecollection": ("list", "delete"),
}
"""The groups that standard.yaml gives each action. A watch takes those of a list across namespaces."""


def add_group_parameters(api: Api) -> Api:
    """Return the model with its `group_additions` in the operations of each kind that has no set."""
    if not api.group_additions:
        return api
    known = {parameter.key: parameter for parameter in api.parameters}

    def is_in_path(key: str) -> bool:
        return known[key].location == "path"

    def extend(operation: Operation, resource: Resource) -> Operation:
        groups = _list_groups(operation, resource)
        # An overlay may have removed the parameter.
        keys = [key for group, key in api.group_additions if group in groups and key in known]
        # If the source has a parameter of the same name, that one stays.
        slots = {known[key].slot for key in operation.parameters}
        parameters = list(operation.parameters)
        for key in merge_wordings(keys, known):
            if known[key].slot not in slots:
                # Kubernetes sorts the parameters at the end of the list, as a set does.
                earlier = (place for place, other in enumerate(parameters, 1) if other < key or is_in_path(other))
                parameters.insert(max(earlier, default=0), key)
        return replace(operation, parameters=tuple(parameters))

    resources = []
    for resource in api.resources:
        if resource.gvk in api.kinds_with_sets:
            resources.append(resource)
        else:
            operations = tuple(extend(operation, resource) for operation in resource.operations)
            resources.append(replace(resource, operations=operations))
    return replace(api, resources=tuple(resources))


def _list_groups(operation: Operation, resource: Resource) -> tuple[str, ...]:
    groups = _GROUPS_BY_ACTION.get(operation.action, ())
    spans_namespaces = resource.scope == "Namespaced" and "{namespace}" not in operation.path
    return ("output", *groups) if operation.action == "list" and spans_namespaces else groups
