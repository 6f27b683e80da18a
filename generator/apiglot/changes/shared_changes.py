"""Merge and split the changes that several operations share. A report shows one change, but judges each operation.

A change to one operation has a path such as `GET /pets query limit`. A shared change has only the "part", `query
limit`, as its path, and lists the requests in `operations`.
"""

from collections.abc import Collection, Mapping

from msgspec.structs import replace

from apiglot.changes.change import Change, Owner

WHOLE_OPERATION = "operation"
"""The path of a change to several operations that is not about one of their parts."""


def assign_operations(change: Change, part: str, owners: Mapping[str, Owner]) -> Change:
    """Return a change with the path, kind and page that it has for the given operations.

    Args:
        change: The change.
        part: Its path inside each operation, such as `query limit`.
        owners: The kind and the page of each operation, by request.
    """
    requests = tuple(sorted(owners))
    is_shared = len(requests) > 1
    if is_shared:
        path = part or WHOLE_OPERATION
    else:
        path = f"{requests[0]} {part}".strip()
    gvks = {gvk for gvk, _ in owners.values()}
    pages = {page for _, page in owners.values()}
    return replace(
        change,
        path=path,
        label=path,
        gvk=gvks.pop() if len(gvks) == 1 else None,
        page=pages.pop() if len(pages) == 1 else "",
        used_by=len(requests),
        operations=requests,
        owners=tuple(owners[request] for request in requests) if is_shared else (),
    )


def split_by_operation(change: Change) -> list[Change]:
    """Split a shared change into one change per operation. Any other change is returned alone."""
    owners = zip(change.operations, change.owners, strict=False)
    singles = [assign_operations(change, get_part(change), {request: owner}) for request, owner in owners]
    return singles or [change]


def identify_parts(change: Change) -> set[tuple[str, str]]:
    """Return the rule and the path of a change in each of its operations, to find it in another comparison."""
    return {(part.rule, part.path) for part in split_by_operation(change)}


def select_operations(change: Change, requests: Collection[str]) -> Change:
    """Return a change for some of its operations only."""
    if not change.owners:
        return change
    owners = dict(zip(change.operations, change.owners, strict=True))
    return assign_operations(change, get_part(change), {request: owners[request] for request in requests})


def get_part(change: Change) -> str:
    """Return the path of a change inside its operations."""
    if len(change.operations) == 1:
        return change.path.removeprefix(change.operations[0]).strip()
    return "" if change.path == WHOLE_OPERATION else change.path
