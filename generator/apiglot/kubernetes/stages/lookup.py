"""Connect the types and fields of one model with the tables.

To "place" a field is to find the Kubernetes field that it stands for. `io.k8s.api.core.v1.PodSpec.hostUsers` is found
by its name. In a CRD, it is found through the recognized copy of PodSpec that has it, or else by its own name together
with the feature gate in its description.
"""

from functools import cached_property
from typing import NamedTuple

from apiglot.kubernetes.stages.embedded import find_copied_field, find_embedded_types
from apiglot.kubernetes.stages.maturity import Subject, find_lifetime, find_maturity, find_own_first_release
from apiglot.kubernetes.stages.release import (
    KUBERNETES_PREFIXES,
    find_oldest_possible_release,
    find_releases,
    iter_definitions,
)
from apiglot.kubernetes.stages.tables import load_tables
from apiglot.model.api import Api
from apiglot.text.inference import infer_status


class Placement(NamedTuple):
    """The upstream Kubernetes type or field that a part of a model corresponds to, and its release."""

    subject: Subject
    release: int | None = None
    """The release, or else the oldest one that it can be. None for a type that another API embeds."""
    is_covered: bool = False
    """Whether the release is certain and within the tables."""

    @property
    def is_embedded(self) -> bool:
        """Whether it is part of another API, and so belongs to no release of Kubernetes."""
        return self.release is None


class StageLookup:
    """Places the types and fields of a model.

    Args:
        api: The model.
        setting: The `release` setting.
    """

    def __init__(self, api: Api, setting: str = "") -> None:
        self._api = api
        self._releases = find_releases(api, setting)
        self._pages = {definition.name: page for page in api.pages() for definition in page.definitions}

    @property
    def describes_kubernetes(self) -> bool:
        """Whether any source of the model is Kubernetes' own."""
        return bool(self._releases)

    def place(self, type_name: str, field: str = "", description: str = "") -> Placement | None:
        """Return the placement of a type or of one of its fields, or None if it is not Kubernetes' own."""
        if type_name.startswith(KUBERNETES_PREFIXES):
            return self._place_named(Subject(type_name, field))
        if original := self._embedded.get(type_name):
            # A CRD gives an inline type the description of its field, and the field is placed already.
            return Placement(Subject(original, field)) if field else None
        if not field or type_name not in self._custom_types:
            return None
        gates = infer_status(description).feature_gate
        copied = find_copied_field(field, gates) if gates else None
        return Placement(copied) if copied else None

    def knows_first_release(self, type_name: str, field: str = "") -> bool:
        """Return whether the tables date a type or field of Kubernetes' own API."""
        placement = self.place(type_name, field)
        if placement is None or placement.is_embedded:
            return False
        lifetime = find_lifetime(placement.subject)
        return bool(lifetime and lifetime.first)

    def came_with_page(self, type_name: str) -> bool:
        """Return whether a nested type is at least as old as the kind or type that heads its page."""
        if type_name not in self._pages:
            return False
        head = self._pages[type_name].definitions[0].name
        return head != type_name and find_own_first_release(Subject(head)) >= find_own_first_release(Subject(type_name))

    def is_behind_gate(self, type_name: str, field: str, description: str) -> bool:
        """Return whether a field needs a feature gate: by the tables, or else by its description.

        It does not if that gate is stable, or if a CRD names a gate of Kubernetes: a server stores every field of a
        custom resource, whatever its gates are.
        """
        gates = infer_status(description).feature_gate
        if not gates and not type_name.startswith(KUBERNETES_PREFIXES):
            return False
        placement = self.place(type_name, field, description)
        if placement is None:
            return not names_kubernetes_gate(gates)
        if placement.release is None:
            return False  # Another API, such as a CRD, embeds the field.
        release = placement.release if placement.is_covered else load_tables().releases[-1]
        maturity = find_maturity(placement.subject, release)
        return bool(maturity and maturity.gates)

    def _place_named(self, subject: Subject) -> Placement:
        page = self._pages.get(subject.type)
        if page is None or page.source not in self._releases:
            return Placement(subject)
        release = self._releases[page.source]
        if release is None:  # The source is Kubernetes, but its release is unknown.
            return Placement(subject, self._oldest_possible[page.source])
        return Placement(subject, release, is_covered=release in load_tables().releases)

    @cached_property
    def _oldest_possible(self) -> dict[str, int]:
        return {name: find_oldest_possible_release(iter_definitions(self._api, [name])) for name in self._releases}

    @cached_property
    def _custom_types(self) -> set[str]:
        names = {definition.name for resource in self._api.resources for definition in resource.definitions}
        return {name for name in names if not name.startswith(KUBERNETES_PREFIXES)}

    @cached_property
    def _embedded(self) -> dict[str, str]:
        custom = {type_.name: type_ for type_ in self._api.definitions() if type_.name in self._custom_types}
        return find_embedded_types(custom)


def names_kubernetes_gate(gates: str) -> bool:
    """Return whether one of the gates that a description names is in the tables."""
    return any(gate in load_tables().gates for gate in gates.split(", "))
