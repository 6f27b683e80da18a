"""Compare the `operationId`. An operation without one has an ID that the import made up, such as `get/pets`."""

from collections.abc import Iterator

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.model.api import Operation


def has_derived_id(operation: Operation) -> bool:
    """Return whether the importer made up the id from the method and the path."""
    return operation.id == f"{operation.method.lower()}{operation.path}"


def compare_ids(base: Operation, revision: Operation, location: Location) -> Iterator[Change]:
    """Report a changed ID. A made-up one stays an operand, because fingerprints have it, but no sentence shows it."""
    variant = ""
    if has_derived_id(base):
        variant = "first-stated"
    elif has_derived_id(revision):
        variant = "withdrawn"
    yield location.create_change("operation-id-changed", base.id, revision.id, variant=variant)
