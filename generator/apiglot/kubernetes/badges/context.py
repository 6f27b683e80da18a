"""The context in which a type is used, as far as it affects badges.

"Cannot be updated" on `Container.env` is about a Pod. It is false where a Deployment or a custom resource embeds the
same type. A context records whether a path has entered such a template, and which path rules can still apply. Many
paths share one context, so the contexts of a recursive or heavily reused type stay few.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from functools import cache
from pathlib import Path
from typing import Literal, NamedTuple

import msgspec

from apiglot.kubernetes.badges.record import BadgeFact, Origin
from apiglot.kubernetes.stages.release import BUILT_IN_PREFIXES
from apiglot.model.api import BadgeOverrides, Definition, Field, Resource
from apiglot.model.types import Json
from apiglot.record import Record

_CORE_SHAPES = (
    {"containers", "restartPolicy"},
    {"image", "terminationMessagePath"},
    {"claims", "limits", "requests"},
    {"name", "resourceClaimName", "resourceClaimTemplateName"},
    {"backoffLimit", "completions", "template"},
    {"clusterIP", "healthCheckNodePort"},
)
"""Fields that identify a built-in type, such as PodSpec or Container, after a CRD generator has inlined it."""


class Embedding(IntEnum):
    """How far the statements in a type's descriptions apply at a path."""

    NONE = 0
    """The type is part of the object itself: all of them apply."""
    TEMPLATE = 1
    """It describes an object to be created later: "immutable" and "read-only" are about that object."""
    BORROWED = 2
    """A custom resource reuses a built-in type: its controller also chooses the defaults."""


@dataclass(eq=False)
class PathRules:
    """A trie of one kind's badge corrections, keyed by field name: `spec.selector` is two levels down."""

    corrections: dict[Origin, list[BadgeOverrides]] = field(default_factory=dict)
    children: dict[str, PathRules] = field(default_factory=dict)

    def add(self, path: str, origin: Origin, overrides: BadgeOverrides) -> None:
        """Add a correction at a dotted path."""
        node = self
        for name in path.split("."):
            node = node.children.setdefault(name, PathRules())
        node.corrections.setdefault(origin, []).append(overrides)


class BadgeContext(NamedTuple):
    """The place where a type is used."""

    custom: bool = False
    """Whether the kind is not one of Kubernetes' own."""
    embedding: Embedding = Embedding.NONE
    rules: PathRules | None = None
    is_root: bool = False
    disabled_by: BadgeFact | None = None
    """The `off-by-default` badge of the field above."""

    def rules_for(self, name: str) -> PathRules | None:
        """Return the badge corrections for a field and its nested fields, or None if it has none."""
        return self.rules.children.get(name) if self.rules else None

    def enter(self, via: Field, target: Definition, disabled_by: BadgeFact | None) -> BadgeContext:
        """Return the context of the type that a field leads to."""
        embedding = self.embedding
        is_nested_metadata = via.name == "metadata" and not self.is_root
        if self.custom and embedding < Embedding.BORROWED and _is_built_in_type(via, target):
            embedding = Embedding.BORROWED
        elif embedding is Embedding.NONE and (is_nested_metadata or _is_template(via, target)):
            embedding = Embedding.TEMPLATE
        return BadgeContext(self.custom, embedding, self.rules_for(via.name), disabled_by=disabled_by)


def _is_template(via: Field, target: Definition) -> bool:
    """Return whether a field holds an object to be created later, such as a Deployment's `template`."""
    names = {member.name for member in target.fields}
    if "spec" in names and "metadata" in names:
        return True
    return "template" in via.name.lower() and ("spec" in names or "containers" in names)


def _is_built_in_type(via: Field, target: Definition) -> bool:
    names = {member.name for member in target.fields}
    if target.name.startswith(BUILT_IN_PREFIXES) or any(shape <= names for shape in _CORE_SHAPES):
        return True
    lists_containers = via.name.lower().endswith(("containers", "sidecars"))
    return lists_containers and ("image" in names or "env" in names)


class _KindRules(Record, frozen=True, kw_only=True):
    immutable: dict[str, list[str]] = msgspec.field(default_factory=dict)
    """Field names, by the dotted path of their parent; that is empty at the top level."""
    mutable: tuple[str, ...] = ()
    no_default: tuple[str, ...] = ()


class KnownBadges(Record, frozen=True, kw_only=True):
    """The contents of badges.yaml."""

    fields: Mapping[str, Literal["mutable", "no_default"]]
    kinds: Mapping[str, _KindRules]


CORRECTIONS = {"mutable": BadgeOverrides(immutable=False), "no_default": BadgeOverrides(default=Json(None))}


@cache
def load_known_badges() -> KnownBadges:
    """Return the behaviour of built-in kinds that their descriptions omit or misstate."""
    return msgspec.yaml.decode(Path(__file__).with_name("badges.yaml").read_bytes(), type=KnownBadges)


def root_context(resource: Resource) -> BadgeContext:
    """Return the context of a kind's top-level fields."""
    rules = PathRules()
    custom = not resource.definitions[0].name.startswith(BUILT_IN_PREFIXES)
    known = None if custom else load_known_badges().kinds.get(f"{resource.gvk.api_version} {resource.kind}")
    if known:
        for parent, names in known.immutable.items():
            for name in names:
                rules.add(f"{parent}.{name}".lstrip("."), "built-in", BadgeOverrides(immutable=True))
        for path in known.mutable:
            rules.add(path, "built-in", CORRECTIONS["mutable"])
        for path in known.no_default:
            rules.add(path, "built-in", CORRECTIONS["no_default"])
    for path, overrides in resource.path_badges:
        rules.add(path, "overlay", overrides)
    return BadgeContext(custom, rules=rules, is_root=True)
