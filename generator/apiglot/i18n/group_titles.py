"""The English titles of API groups, which pages show and catalogs translate."""

from __future__ import annotations

from apiglot.config import ConfigFile

_WELL_KNOWN = {
    "admissionregistration.k8s.io": "Admission registration",
    "apiextensions.k8s.io": "API extensions",
    "apiregistration.k8s.io": "API registration",
    "discovery.k8s.io": "Service discovery",
    "flowcontrol.apiserver.k8s.io": "Flow control",
    "internal.apiserver.k8s.io": "API server internals",
    "rbac.authorization.k8s.io": "RBAC",
    "resource.k8s.io": "Dynamic resource allocation",
    "storagemigration.k8s.io": "Storage migration",
}
"""The groups of Kubernetes whose names are not plain words."""


def group_title(group: str, folder: str, config: ConfigFile) -> str:
    """Return a group's configured or well-known title, or else its folder's name, capitalized if it is one word."""
    configured = next((each.title for each in config.groups if each.name == group), "")
    return configured or _WELL_KNOWN.get(group) or (folder[:1].upper() + folder[1:] if folder.isalnum() else folder)
