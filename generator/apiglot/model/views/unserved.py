"""Leave out the operations that a set gives to a kind of Kubernetes, but that the API server does not offer.

`operations: standard` has List, but a TokenReview can only be created. Pages and the diff omit that List. The model
keeps it, since an overlay may name it, and since a page needs the partials of its parameters and its former anchors.
"""

from msgspec.structs import replace

from apiglot.model.api import Api, Resource


def omit_unserved_operations(api: Api) -> Api:
    """Return a model without the operations in its `unserved_requests`."""
    if not api.unserved_requests:
        return api

    def omit_from(resource: Resource) -> Resource:
        served = (operation for operation in resource.operations if operation.request not in api.unserved_requests)
        return replace(resource, operations=tuple(served))

    return replace(api, resources=tuple(map(omit_from, api.resources)))
