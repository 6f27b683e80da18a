"""Tell whether an operator has changed its copy of a Kubernetes type, from what controller-gen writes for it.

`default: TCP` on a ContainerPort's `protocol` comes from Kubernetes' Go source, so that copy is unchanged. A
`maxLength` there is the operator's own. Descriptions are compared by checksum, so the tables need not contain them.
"""

import zlib
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

from apiglot.kubernetes.stages.embedded import list_constant_fields
from apiglot.kubernetes.stages.tables import KnownType, digest_opening, read_rows
from apiglot.model.api import Definition, Field, Keywords
from apiglot.model.types import Array, Json, Map, Object, Ref, Scalar, Type

ORIGINAL_FIELDS = Path(__file__).with_name("original_fields.tsv")
"""A row for each type, followed by an `OriginalField` for each of its fields. tools/original_fields.py writes it."""

_CONSTRAINTS = (
    "default", "enum", "minimum", "maximum", "multiple_of", "min_length", "max_length", "pattern", "min_items",
    "max_items", "unique_items", "min_properties", "max_properties", "validations", "required_sets", "other_rules",
)  # fmt: skip
_NONE = Keywords()
_NUMBER = r"(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))"
_QUANTITY = Keywords(pattern=f"^{_NUMBER}(([KMGTPE]i)|[numkMGTPE]|([eE]{_NUMBER}))?$")
_DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_QUALIFIED_NAME = Keywords(
    max_length=316, pattern=rf"^({_DNS_LABEL}(\.{_DNS_LABEL})*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
)
_MARKERS = {
    "AzureDiskVolumeSource.cachingMode": Keywords(default=Json("ReadWrite")),
    "AzureDiskVolumeSource.fsType": Keywords(default=Json("ext4")),
    "AzureDiskVolumeSource.kind": Keywords(default=Json("Shared")),
    "AzureDiskVolumeSource.readOnly": Keywords(default=Json(value=False)),
    "Condition.message": Keywords(default=Json(""), max_length=32768),
    "Condition.observedGeneration": Keywords(minimum=0),
    "Condition.reason": Keywords(min_length=1, max_length=1024, pattern="^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"),
    "Condition.status": Keywords(enum=(Json("True"), Json("False"), Json("Unknown"))),
    "Condition.type": _QUALIFIED_NAME,
    "ContainerPort.protocol": Keywords(default=Json("TCP")),
    "FileKeySelector.optional": Keywords(default=Json(value=False)),
    "GRPCAction.service": Keywords(default=Json("")),
    "IngressPortStatus.error": _QUALIFIED_NAME,
    "IngressPortStatus.protocol": Keywords(default=Json("TCP")),
    "ISCSIVolumeSource.iscsiInterface": Keywords(default=Json("default")),
    "PortStatus.error": _QUALIFIED_NAME,
    "PortStatus.protocol": Keywords(default=Json("TCP")),
    "RBDVolumeSource.keyring": Keywords(default=Json("/etc/ceph/keyring")),
    "RBDVolumeSource.pool": Keywords(default=Json("rbd")),
    "RBDVolumeSource.user": Keywords(default=Json("admin")),
    "ScaleIOVolumeSource.fsType": Keywords(default=Json("xfs")),
    "ScaleIOVolumeSource.storageMode": Keywords(default=Json("ThinProvisioned")),
    "ServicePort.protocol": Keywords(default=Json("TCP")),
}
"""The markers in Kubernetes' Go source, most of which its OpenAPI document omits."""
_REFERENT_NAME = Keywords(default=Json(""))
"""The marker of LocalObjectReference, which many types include."""
_REQUIRED_IN_GO = frozenset({"IngressPortStatus.error", "PortStatus.error"})


class OriginalField(NamedTuple):
    """What the OpenAPI documents of Kubernetes' recent releases say about a field."""

    shape: str
    """The start of its type, without formats: `integer`, `[]object`, or `{}string` for a map. Empty if that varies."""
    required: str
    """`always`, `sometimes` if releases differ, or empty."""
    texts: tuple[str, ...]
    """The `digest_words` of each description that it has had."""


_UNRECORDED = OriginalField("", "", ())


@cache
def load_original_fields() -> Mapping[str, Mapping[str, OriginalField]]:
    """Return the fields of Kubernetes' types, by the type's full name and the field's name."""
    types: dict[str, dict[str, OriginalField]] = {}
    for type_name, field, shape, required, texts in read_rows(ORIGINAL_FIELDS):
        # A row with a type's name starts that type. The rows after it are its fields.
        if type_name:
            fields = types[type_name] = {}
        else:
            fields[field] = OriginalField(shape, required, tuple(texts.split()))
    return types


def digest_words(words: Sequence[str]) -> str:
    """Return the number of words and their checksum: `12:9b68`."""
    return f"{len(words)}:{zlib.crc32(' '.join(words).encode(errors='replace')) & 0xFFFF:04x}"


def has_original_fields(copy: Definition, known: KnownType) -> bool:
    """Return whether a copy has the fields of the original, with no type, text or constraint of its own."""
    names = {field.name for field in copy.fields}
    # controller-gen writes only the fields of ObjectMeta that make sense in a template.
    is_complete = known.name.endswith(".ObjectMeta") or list_constant_fields(known.name) <= names
    return is_complete and all(_is_original(field, known) for field in copy.fields)


def adds_constraints(keywords: Keywords | None, original: Keywords = _NONE) -> bool:
    """Return whether a value, or an item of it, has a default or a constraint that the original lacks."""
    if keywords is None:
        return False
    for name in _CONSTRAINTS:
        value = getattr(keywords, name)
        is_set = value != getattr(_NONE, name)
        if is_set and value != getattr(original, name):
            return True
    return adds_constraints(keywords.items, original)


def _is_original(field: Field, known: KnownType) -> bool:
    """Return whether a field has Kubernetes' name, description, type, required flag and constraints."""
    if field.name not in known.fields:
        return False
    if field.description and digest_opening(field.description) not in known.openings[field.name]:
        return False
    key = f"{known.name.rpartition('.')[2]}.{field.name}"
    original = load_original_fields().get(known.name, {}).get(field.name, _UNRECORDED)
    if not _describe_shape(field.type).startswith(original.shape) or _continues_text(field.description, original):
        return False
    adds_required = field.required and not original.required
    drops_required = not field.required and original.required == "always"
    if (adds_required or drops_required) and key not in _REQUIRED_IN_GO:
        return False
    if known.targets.get(field.name, "").endswith(".Quantity"):
        markers = _QUANTITY
    elif field.name == "name":
        markers = _REFERENT_NAME
    else:
        markers = _MARKERS.get(key, _NONE)
    return not adds_constraints(field, markers)


def _describe_shape(type_: Type) -> str:
    match type_:
        case Scalar(name):
            return name
        case Array(inner):
            return f"[]{_describe_shape(inner)}"
        case Map(inner):
            return f"{{}}{_describe_shape(inner)}"
    return "object" if isinstance(type_, (Ref, Object)) else str(type_)


def _continues_text(description: str, original: OriginalField) -> bool:
    """Return whether a description is Kubernetes' full text with the operator's own words appended."""
    words = description.split()
    if digest_words(words) in original.texts:
        return False
    lengths = [int(digest.partition(":")[0]) for digest in original.texts]
    copied_count = max((length for length in lengths if digest_words(words[:length]) in original.texts), default=0)
    if not copied_count:
        return False
    first_added_word = words[copied_count]
    # Kubernetes' OpenAPI document leaves out these notes, and some versions of controller-gen keep them.
    return not first_added_word.startswith(("---", "TODO"))
