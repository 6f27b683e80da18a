"""Remove text that readers and translators do not need from descriptions.

A page already shows the values of `apiVersion` and `kind`, the type of `metadata` and the title of an operation. Only
the known wordings of these are left out; whatever else an author writes stays whole.

The results are msgids: changing a pattern here needs a catalog migration.
"""

import re
from functools import cache
from typing import Any

import msgspec

from apiglot.model.api import Api, Definition, Field, Operation
from apiglot.model.short_forms.implied import API_VERSION, KIND
from apiglot.record import Record
from apiglot.text.contexts import add_contexts, read_contexts
from apiglot.text.description import strip_internal_notes

_TEXTS = frozenset({"title", "description", "message", "deprecation_warning"})
"""The attributes that contain prose."""
_USUAL_DESCRIPTIONS = {
    "apiVersion": (
        API_VERSION,
        (
            "APIVersion defines the versioned schema of this representation of an object. Servers should convert "
            "recognized schemas to the latest internal value, and may reject unrecognized values."
        ),
    ),
    "kind": (
        KIND,
        (
            "Kind is a string value representing the REST resource this object represents. Servers may infer this from "
            "the endpoint the client submits requests to. Cannot be updated. In CamelCase."
        ),
    ),
}
"""Our wording, and the one to recognize in Kubernetes' documents and in generated CRDs."""
_METADATA = re.compile(
    r"(?:^|(?<=\.\s)|(?<=\n\n))"  # The start of a sentence.
    r"(?:`?metadata`? (?:is|contains) )?(?:the |a )?"  # An optional "metadata is the".
    r"(?:(?:standard )?(?:object|list)(?:'s)? metadata|standard metadata of the (?:object|list))"
    r"(?:\.(?!\S)|;?(?=\s+More info:)|$)",  # Its end, with or without a full stop.
    re.IGNORECASE,
)
"""Matches a whole sentence such as "Standard object's metadata." or "metadata contains the list metadata."."""
_CONVENTIONS = re.compile(
    r"More info: <?https?://\S+/api-conventions\.md#(?:metadata|types-kinds|resources)>?\.?", re.IGNORECASE
)
_TITLES = (
    # As an API server words them.
    "(?:read|replace|partially update) (?:SUBRESOURCE of )?the specified KIND",
    "(?:create|delete collection of|delete) (?:SUBRESOURCE of )?(?:an? )?KIND",
    "(?:list|watch|list or watch) (?:SUBRESOURCE of )?objects of kind KIND",
    "watch changes to (?:SUBRESOURCE of )?an object of kind KIND",
    "watch individual changes to a list of (?:SUBRESOURCE of )?KIND",
    "connect [A-Z]+ requests to (?:SUBRESOURCE of )?KIND",
    # As our sets of operations word them.
    "(?:Create|Read|Replace|Update parts of|Delete|Watch the changes to) (?:the SUBRESOURCE of )?an? KIND",
    "(?:List or watch|Delete a collection of|Watch the individual changes to a list of) KIND objects",
    "(?:List or watch|Watch the individual changes to) the KIND objects of (?:a namespace|all namespaces)",
)
"""The sentences that only repeat the title of an operation, such as "read status of the specified Pod"."""


def strip_internal_texts(api: Api) -> Api:
    """Return the model without notes to the API's own developers, such as TODO lines."""
    parts = ("resources", "common", "standalone_operations", "parameters")
    return msgspec.structs.replace(api, **{part: _strip_internal(getattr(api, part)) for part in parts})


def _strip_internal(value: Any) -> Any:
    """Strip developer notes from every text in a record or a tuple of records."""
    if isinstance(value, tuple):
        return tuple(map(_strip_internal, value))
    if not isinstance(value, Record):
        return value
    stripped = {}
    for name in value.__struct_fields__:
        attribute = getattr(value, name)
        stripped[name] = strip_internal_notes(attribute) if name in _TEXTS else _strip_internal(attribute)
    return msgspec.structs.replace(value, **stripped)


def trim_field_description(field: Field, owner: Definition) -> str:
    """Return the description of a field without the sentences that every kind repeats."""
    is_single_kind = len(owner.kinds) == 1
    if not is_single_kind:
        return field.description
    if field.name in _USUAL_DESCRIPTIONS and _has_usual_description(field):
        return ""
    if field.name != "metadata":
        return field.description
    rest = _METADATA.sub("", field.description, count=1)
    return add_contexts(remove_conventions_link(rest), read_contexts(field.description))


def remove_conventions_link(description: str) -> str:
    """Remove the link to Kubernetes' API conventions that the standard fields end with."""
    return _CONVENTIONS.sub("", description).strip()


def _has_usual_description(field: Field) -> bool:
    text = remove_conventions_link(" ".join(field.description.split()))
    # controller-gen cuts descriptions off at its `maxDescLen`.
    opening = text.removesuffix("...")
    return any(usual.startswith(opening) for usual in _USUAL_DESCRIPTIONS[field.name])


def trim_operation_description(operation: Operation) -> str:
    """Return the description of a Kubernetes operation without a known first sentence that repeats its title."""
    description = operation.description
    if not operation.action:
        return description
    for pattern in _compile_titles():
        title = pattern.match(description)
        if title and _names_own_subject(title, operation):
            return add_contexts(description[title.end() :], read_contexts(description))
    return description


@cache
def _compile_titles() -> list[re.Pattern[str]]:
    patterns = []
    for title in _TITLES:
        words = title.replace("KIND", r"(?P<kind>[\w-]+)").replace("SUBRESOURCE", r"(?P<subresource>[\w-]+)")
        sentence_end = r"(?:\.?\s*$|\.\s+|\n\n+)"
        patterns.append(re.compile(words + sentence_end))
    return patterns


def _names_own_subject(title: re.Match[str], operation: Operation) -> bool:
    """Tell a title from an author's sentence of the same form, such as "Create a Backup." on a Database."""
    subresource = title.groupdict().get("subresource")
    if subresource and subresource not in operation.path.split("/"):
        return False
    kind = title["kind"]
    if operation.kind and kind == operation.kind.kind:
        return True
    # An operation on a subresource can have another kind, as in "read scale of the specified Deployment".
    return bool(subresource) or operation.kind is None
