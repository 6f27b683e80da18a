"""Explain why pages ignore a key that the model accepts, whether an overlay or a hand-written file has it.

`exclusive_minimum: true` on a field without a `minimum` is such a key, and so is `servers` on an operation of a kind.
"""

from typing import Any

from apiglot.model.api import CommonDefinition, Definition, Field, Operation, Parameter, Resource, Source
from apiglot.model.types import Scalar

ONLY_FOR_REST = "pages show it only for a REST operation"
_NEVER_SHOWN: dict[type, tuple[str, ...]] = {
    CommonDefinition: ("source",),
    Definition: ("kinds",),
    Resource: ("source", "since"),
    Source: ("format", "left_out", "misplaced_keywords", "keeps_zero_defaults"),
}
REST_ONLY = (
    "id", "webhook", "servers", "server_defaults", "security", "produces", "source", "other_tags", "api_type",
    "unread_parameters", "code_samples",
)  # fmt: skip
_KUBERNETES_ONLY = ("action", "kind")
BADGES_NEVER_SHOWN: dict[type, tuple[str, ...]] = {Definition: ("required",), Operation: ("required", "feature_gate")}


def explain_unused(key: str, record: Any) -> str:
    """Return why no page shows a key of a record, or "" if one does."""
    if key in _NEVER_SHOWN.get(type(record), ()):
        return "no page shows it"
    if isinstance(record, Operation):
        return _explain_unused_in_operation(key, record)
    if isinstance(record, Resource) and key == "deprecation_warning" and not record.deprecated:
        return "it needs `deprecated: true`"
    if isinstance(record, Field | Definition | Parameter) and (companion := _find_missing_companion(key, record)):
        return f"it needs {companion}"
    return ""


def _find_missing_companion(key: str, keywords: Field | Definition | Parameter) -> str:
    """Return the keyword that a key depends on, such as `minimum`, or "" if none is missing."""
    if key == "exclusive_minimum" and keywords.minimum is None:
        return "`minimum`"
    if key == "exclusive_maximum" and keywords.maximum is None:
        return "`maximum`"
    if key == "list_map_keys" and keywords.list_type != "map":
        return "`list_type: map`"
    if key == "any_of" and "oneOf(" not in str(keywords.type):
        return "a type with `oneOf(...)`"
    if key == "allow_reserved" and isinstance(keywords.type, Scalar):
        has_value = keywords.example or keywords.examples or keywords.default or keywords.enum
        return "" if has_value else "an `example` for the curl command"
    return ""


def _explain_unused_in_operation(key: str, operation: Operation) -> str:
    if not operation.is_rest:
        return ONLY_FOR_REST if key in REST_ONLY and operation.kind else ""
    if key in _KUBERNETES_ONLY:
        return "pages use it only for a Kubernetes operation"
    if key == "server_defaults" and not any("{" in url for url in operation.servers):
        return "it needs a server with variables"
    if key == "consumes" and operation.body is None:
        return "it needs `body`"
    if key in {"consumes", "produces"} and _is_overridden_by_content(key, operation):
        return "`content` replaces it"
    return ""


def _is_overridden_by_content(key: str, operation: Operation) -> bool:
    """Return whether the `content` of the body or responses omits a media type of `consumes` or `produces`."""
    shown: set[str] = set()
    if key == "produces":
        for response in operation.responses:
            shown.update(media.name for media in operation.list_content(response))
    elif operation.body:
        shown.update(media.name for media in operation.list_content(operation.body))
    return bool(shown) and not shown.issuperset(getattr(operation, key))
