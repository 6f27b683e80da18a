"""The order and anchors of operations on kubernetes.io.

The site's headings have no explicit ids. Hugo derives them from the English text and numbers those that repeat, so the
anchor of the third "Response" depends on the order of the operations.
"""

from collections import Counter
from collections.abc import Iterable

from msgspec.structs import replace

from apiglot.document.nodes import OperationSection
from apiglot.document.structure.operations import DELETE_NOTES

_ORDER = (
    "create", "create-eviction", "patch", "replace", "delete", "delete-collection",
    "read", "list", "list-all-namespaces", "watch", "watch-list", "watch-list-all-namespaces",
    "patch-status", "read-status", "replace-status",
    "read-resize", "patch-resize", "replace-resize",
    "patch-ephemeralcontainers", "read-ephemeralcontainers", "replace-ephemeralcontainers",
    "read-dynamic", "patch-dynamic", "replace-dynamic",
    "create-connect-portforward", "create-connect-proxy", "create-connect-proxy-path",
    "delete-connect-proxy", "delete-connect-proxy-path",
    "get-connect-portforward", "get-connect-proxy", "get-connect-proxy-path",
    "head-connect-proxy", "head-connect-proxy-path", "replace-connect-proxy", "replace-connect-proxy-path",
    "read-scale", "replace-scale", "patch-scale", "read-log",
    "get-connect-exec", "create-connect-exec", "get-connect-attach", "create-connect-attach",
)  # fmt: skip
_RANKS = {anchor: rank for rank, anchor in enumerate(_ORDER)}


def sort_operations(operations: Iterable[OperationSection]) -> tuple[OperationSection, ...]:
    """Return a kind's operations in the site's order. Those that the site omits come last."""
    return tuple(sorted(operations, key=lambda operation: _RANKS.get(operation.anchor, len(_RANKS))))


def omit_delete_notes(operation: OperationSection) -> OperationSection:
    """Return an operation without the notes that correct Kubernetes' text, which the site's English pages lack."""
    notes = tuple(note for note in operation.notes if note not in DELETE_NOTES.values())
    return replace(operation, notes=notes, warnings=())


def map_operation_anchors(operations: Iterable[OperationSection]) -> dict[str, str]:
    """Map the anchor of each heading of a kind's sorted operations to the site's: `create` to `post-create`."""
    anchors = {}
    uses: Counter[str] = Counter()
    for operation in operations:
        anchors[operation.anchor] = f"{operation.method.lower()}-{operation.anchor}"
        labels = (group.label.msgid.lower().replace(" ", "-") for group in operation.groups)
        for heading in ("http-request", *labels, "response"):
            suffix = f"-{uses[heading]}" if uses[heading] else ""
            anchors[f"{operation.anchor}-{heading}"] = heading + suffix
            uses[heading] += 1
    return anchors
