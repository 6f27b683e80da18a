"""Tell whether an operator has changed its copy of a Kubernetes type, from what controller-gen writes for it."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from pathlib import Path

from apiglot.kubernetes.stages.embedded import list_constant_fields
from apiglot.kubernetes.stages.tables import KnownType, digest_opening, read_rows
from apiglot.model.api import Definition, Facts, Field
from apiglot.model.types import Json

REQUIRED_FIELDS = Path(__file__).with_name("required_fields.tsv")
"""The fields that each type requires in some release. tools/required_fields.py writes it."""

_CONSTRAINTS = (
    "default", "enum", "minimum", "maximum", "multiple_of", "min_length", "max_length", "pattern", "min_items",
    "max_items", "unique_items", "min_properties", "max_properties", "validations", "required_sets", "other_rules",
)  # fmt: skip
_NONE = Facts()
_NUMBER = r"(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))"
_QUANTITY = Facts(pattern=f"^{_NUMBER}(([KMGTPE]i)|[numkMGTPE]|([eE]{_NUMBER}))?$")
_DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_QUALIFIED_NAME = Facts(
    max_length=316, pattern=rf"^({_DNS_LABEL}(\.{_DNS_LABEL})*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
)
_MARKERS = {
    "AzureDiskVolumeSource.cachingMode": Facts(default=Json("ReadWrite")),
    "AzureDiskVolumeSource.fsType": Facts(default=Json("ext4")),
    "AzureDiskVolumeSource.kind": Facts(default=Json("Shared")),
    "AzureDiskVolumeSource.readOnly": Facts(default=Json(value=False)),
    "Condition.message": Facts(max_length=32768),
    "Condition.observedGeneration": Facts(minimum=0),
    "Condition.reason": Facts(min_length=1, max_length=1024, pattern="^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"),
    "Condition.status": Facts(enum=(Json("True"), Json("False"), Json("Unknown"))),
    "Condition.type": _QUALIFIED_NAME,
    "ContainerPort.protocol": Facts(default=Json("TCP")),
    "FileKeySelector.optional": Facts(default=Json(value=False)),
    "GRPCAction.service": Facts(default=Json("")),
    "IngressPortStatus.error": _QUALIFIED_NAME,
    "IngressPortStatus.protocol": Facts(default=Json("TCP")),
    "ISCSIVolumeSource.iscsiInterface": Facts(default=Json("default")),
    "PortStatus.error": _QUALIFIED_NAME,
    "PortStatus.protocol": Facts(default=Json("TCP")),
    "RBDVolumeSource.keyring": Facts(default=Json("/etc/ceph/keyring")),
    "RBDVolumeSource.pool": Facts(default=Json("rbd")),
    "RBDVolumeSource.user": Facts(default=Json("admin")),
    "ScaleIOVolumeSource.fsType": Facts(default=Json("xfs")),
    "ScaleIOVolumeSource.storageMode": Facts(default=Json("ThinProvisioned")),
    "ServicePort.protocol": Facts(default=Json("TCP")),
}
"""The markers in Kubernetes' Go source, most of which its OpenAPI document omits."""
_REFERENT_NAME = Facts(default=Json(""))
"""The marker of LocalObjectReference, which many types include."""
_REQUIRED_IN_GO = frozenset({"IngressPortStatus.error", "PortStatus.error"})


@cache
def load_required_fields() -> Mapping[str, frozenset[str]]:
    """Return the required fields of Kubernetes' types, by the type's full name."""
    return {name: frozenset(fields.split()) for name, fields in read_rows(REQUIRED_FIELDS)}


def has_original_fields(copy: Definition, known: KnownType) -> bool:
    """Return whether a copy has the fields of the original, with no description or constraint of its own."""
    names = {field.name for field in copy.fields}
    # controller-gen writes only the fields of ObjectMeta that make sense in a template.
    is_complete = known.name.endswith(".ObjectMeta") or list_constant_fields(known.name) <= names
    return is_complete and all(_is_original(field, known) for field in copy.fields)


def adds_constraints(facts: Facts | None, original: Facts = _NONE) -> bool:
    """Return whether a value, or an item of it, has a default or a constraint that the original lacks."""
    if facts is None:
        return False
    if any(getattr(facts, name) not in (getattr(_NONE, name), getattr(original, name)) for name in _CONSTRAINTS):
        return True
    return adds_constraints(facts.items, original)


def _is_original(field: Field, known: KnownType) -> bool:
    if field.name not in known.fields:
        return False
    if field.description and digest_opening(field.description) not in known.openings[field.name]:
        return False
    key = f"{known.name.rpartition('.')[2]}.{field.name}"
    if field.required and field.name not in load_required_fields().get(known.name, ()) and key not in _REQUIRED_IN_GO:
        return False
    if known.targets.get(field.name, "").endswith(".Quantity"):
        return not adds_constraints(field, _QUANTITY)
    return not adds_constraints(field, _REFERENT_NAME if field.name == "name" else _MARKERS.get(key, _NONE))
