"""Decide the badges of fields, types, parameters, operations and kinds.

Each source overrides the one before it: the description, the schema, built-in knowledge, an overlay.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import get_args

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.kubernetes.badges_context import CORRECTIONS, Context, Embedding, load_known_badges, root_context
from apiglot.kubernetes.badges_record import STAGES, Badge, BadgeName, Badges, Origin
from apiglot.kubernetes.badges_stages import (
    apply_tables,
    drop_overridden_status,
    generalize_disabled_gates,
    inherit_disabled_gates,
    mark_unconfirmed,
)
from apiglot.kubernetes.defaults import Subject, infer_default
from apiglot.kubernetes.stages.lookup import StageLookup
from apiglot.kubernetes.stages.maturity import list_unusable_releases
from apiglot.kubernetes.stages.release import BUILT_IN_PREFIXES, KUBERNETES_PREFIXES
from apiglot.kubernetes.stages.tables import format_release
from apiglot.model.api import Api, BadgeOverrides, Definition, Facts, Field, Operation, Parameter, Resource
from apiglot.model.boilerplate import trim_field_description
from apiglot.model.types import Json, Ref, iter_references
from apiglot.text.defaults import find_stated_default
from apiglot.text.inference import infer_status

__all__ = ["Badge", "BadgeResolver", "FieldPath"]

FieldPath = tuple[str, ...]

_ORDER: tuple[BadgeName, ...] = get_args(BadgeName)
_OF_KINDS = frozenset({"deprecated", "off-by-default", *STAGES})
_NOT_INFERRED: dict[Embedding, tuple[BadgeName, ...]] = {
    Embedding.NONE: (),
    Embedding.TEMPLATE: ("immutable", "read-only"),
    Embedding.BORROWED: ("immutable", "read-only", "default"),
}
_ZERO_VALUES = frozenset({'""', "0", "false"})
# CRD authors copy single fields of Container together with their comments.
_COPIED_FROM_POD = re.compile(r"(?=.*\b(?i:containers?|pod)\b).*\bCannot be updated\.", re.DOTALL)
_MAX_PATHS = 20_000
"""The most types that `path_overrides` visits for one kind. Shared types can make the number of paths exponential."""


class BadgeResolver:
    """The badges of one API.

    Args:
        api: The model with its overlays.
        infer: Whether descriptions are a source of badges.
        release: The `release` setting.
    """

    def __init__(self, api: Api, *, infer: bool = True, release: str = "") -> None:
        self._api = api
        self._infer = infer
        self._stages = StageLookup(api, release)
        self._definitions = {each.name: each for each in api.definitions()}
        self._roots = {resource.gvk: root_context(resource) for resource in api.resources}
        self._stated: dict[tuple[str, str], Badges] = {}
        self._general: dict[tuple[str, str], tuple[Badge, ...]] = {}
        self._children: dict[tuple[str, Context], list[tuple[str, str, Context]]] = {}
        self._differences: dict[tuple[str, Context], dict[str, tuple[Badge, ...]]] = {}

    def for_resource(self, resource: Resource) -> tuple[Badge, ...]:
        """Return the deprecation and the stage of a kind, and whether it is off by default."""
        definition = resource.definitions[0]
        badges = self._from_definition(definition)
        if resource.deprecated:
            _apply(badges, BadgeOverrides(deprecated=True), "schema")
        if match := re.fullmatch(r"v\d+(?:(alpha)|beta)\d*", resource.version):
            _apply(badges, BadgeOverrides(stage="alpha" if match[1] or "alpha" in badges else "beta"), "schema")
        return tuple(each for each in _finish(badges, definition.badges) if each.name in _OF_KINDS)

    def for_definition(self, definition: Definition) -> tuple[Badge, ...]:
        """Return the badges of a type."""
        badges = self._from_definition(definition)
        if badges:
            contexts = self._uses.get(definition.name, ())
            _drop_inferred(badges, max((context.embedding for context in contexts), default=Embedding.NONE))
        return _finish(badges, definition.badges)

    def for_parameter(self, parameter: Parameter) -> tuple[Badge, ...]:
        """Return the badges of a parameter."""
        badges = self._from_source(parameter)
        if self._stages.describes_kubernetes:
            mark_unconfirmed(badges)
        return _finish(badges, parameter.badges)

    def for_operation(self, operation: Operation) -> tuple[Badge, ...]:
        """Return the deprecation and the stage of an operation."""
        badges = self._from_description(operation.description)
        _drop_inferred(badges, Embedding.TEMPLATE)
        _apply(badges, BadgeOverrides(deprecated=operation.deprecated or None), "schema")
        return _finish(badges, operation.badges)

    def for_field(self, field: Field, owner: Definition) -> tuple[Badge, ...]:
        """Return the badges of a field in its type's section. Those that depend on the path are qualified."""
        key = (owner.name, field.name)
        if key not in self._general:
            self._general[key] = tuple(self._generalize(field, owner))
        return self._general[key]

    def overrides_since(self, owner: Definition, field_name: str = "") -> bool:
        """Return whether built-in knowledge replaces the model's `since`, which is late if a history skips releases."""
        return self._stages.knows_first_release(owner.name, field_name)

    def list_unusable_releases(self, field: Field, owner: Definition) -> tuple[str, ...]:
        """Return the Kubernetes releases that lack a field, or have it off by default."""
        placement = self._stages.place(owner.name, field.name, field.description)
        if placement is None:
            return ()
        unusable = set(list_unusable_releases(placement.subject, ignore_gates=_corrects_gates(field.badges)))
        # A kind that is off by default has no usable field.
        if owner.kinds and (kind := self._stages.place(owner.name)):
            unusable.update(list_unusable_releases(kind.subject, ignore_gates=_corrects_gates(owner.badges)))
        return tuple(map(format_release, sorted(unusable)))

    def stated_in_description(self, field: Field, owner: Definition) -> tuple[Badge, ...]:
        """Return the badges of `for_field` that the field's description states, even if another source does too."""
        stated = self._from_field(field, owner)
        return tuple(
            each
            for each in self.for_field(field, owner)
            if each.name in stated and stated[each.name].origin == "inferred"
        )

    def at_path(self, resource: Resource, path: Sequence[str]) -> tuple[Badge, ...]:
        """Return the badges of the field at a path of a kind; none if there is no such field."""
        if not path:
            return self.for_resource(resource)
        places = [(resource.definitions[0].name, self._roots[resource.gvk])]
        for step in path[:-1]:
            places = [(name, inner) for place in places for via, name, inner in self._expand(*place) if via == step]
        for name, context in places:
            owner = self._definitions[name]
            for field in owner.fields:
                if field.name == path[-1]:
                    return self._in_context(field, owner, context)
        return ()

    def path_overrides(self, resource: Resource) -> dict[FieldPath, tuple[Badge, ...]]:
        """Return the badges at each path of a kind where they differ from `for_field`.

        Recursive types are followed once. Beyond that, the qualified badges of `for_field` are still true.
        """
        found: dict[FieldPath, tuple[Badge, ...]] = {}
        root = (resource.definitions[0].name, self._roots[resource.gvk])
        queue: list[tuple[FieldPath, tuple[tuple[str, Context], ...]]] = [((), (root,))]
        for path, places in queue:
            for name, badges in self._find_differences(*places[-1]).items():
                found.setdefault((*path, name), badges)
            if len(queue) < _MAX_PATHS:
                queue.extend(
                    ((*path, via), (*places, (name, context)))
                    for via, name, context in self._expand(*places[-1])
                    if (name, context) not in places
                )
        return dict(sorted(found.items()))

    def _find_differences(self, name: str, context: Context) -> dict[str, tuple[Badge, ...]]:
        if (name, context) not in self._differences:
            owner = self._definitions[name]
            self._differences[name, context] = {
                field.name: exact
                for field in (owner.fields if len(self._uses[name]) > 1 else ())
                if (exact := self._in_context(field, owner, context)) != self.for_field(field, owner)
            }
        return self._differences[name, context]

    def _expand(self, name: str, context: Context) -> list[tuple[str, str, Context]]:
        """Return (field name, type name, context) for each type that the fields of a type lead to."""
        if (name, context) not in self._children:
            owner = self._definitions[name]
            self._children[name, context] = [
                (field.name, target.name, context.enter(field, target, self._find_disabling(field, owner, context)))
                for field in owner.fields
                for target in self._iter_targets(field)
            ]
        return self._children[name, context]

    def _find_disabling(self, field: Field, owner: Definition, context: Context) -> Badge | None:
        """Return the `off-by-default` badge of a field in a context."""
        if not context.disabled_by and "off-by-default" not in self._from_field(field, owner):
            return None
        badges = self._in_context(field, owner, context)
        return next((badge for badge in badges if badge.name == "off-by-default"), None)

    def _iter_targets(self, field: Field) -> Iterator[Definition]:
        """Yield the types of a field, also through named lists and aliases."""
        names = list(iter_references(field.type))
        for name in names:
            if target := self._definitions.get(name):
                yield target
                names.extend(each for each in iter_references(target.type) if each not in names)

    @cached_property
    def _uses(self) -> dict[str, dict[Context, set[str]]]:
        """For each type, the contexts in which it is used and the kinds that use it so."""
        uses: dict[str, dict[Context, set[str]]] = {}
        for resource in self._api.resources:
            pending = [(resource.definitions[0].name, self._roots[resource.gvk])]
            while pending:
                name, context = pending.pop()
                kinds = uses.setdefault(name, {}).setdefault(context, set())
                if resource.kind not in kinds:
                    kinds.add(resource.kind)
                    pending += (child[1:] for child in self._expand(name, context))
        return uses

    def _generalize(self, field: Field, owner: Definition) -> Iterator[Badge]:
        uses = self._uses.get(owner.name) or {Context(): set()}
        exact = {context: self._in_context(field, owner, context) for context in uses}
        if not any(exact.values()):
            return
        direct = [context for context in uses if not context.embedding]
        candidates = {badge.name: badge for context in (*uses, *direct) for badge in exact[context]}
        for badge in _finish(candidates):
            false = [
                context
                for context, badges in exact.items()
                if not any((each.name, each.value) == (badge.name, badge.value) for each in badges)
            ]
            if not false:
                yield badge
            elif badge.name == "off-by-default":
                yield from generalize_disabled_gates(exact.values())
            elif badge.name in _NOT_INFERRED[Embedding.BORROWED]:
                kinds = {kind for context in direct for kind in uses[context]}
                true_kinds = kinds.difference(*(uses[context] for context in false))
                if len(true_kinds) == 1 == len(kinds):
                    yield replace(badge, only_in=min(true_kinds))
                elif direct and badge.name != "default" and all(context.embedding for context in false):
                    yield replace(badge, outside_templates=True)
                elif true_kinds:
                    yield replace(badge, only_in=min(true_kinds))

    def _in_context(self, field: Field, owner: Definition, context: Context) -> tuple[Badge, ...]:
        stated, rules = self._from_field(field, owner), context.rules_for(field.name)
        if not (stated or rules or field.badges or context.disabled_by):
            return ()
        badges = dict(stated)
        inherit_disabled_gates(badges, context.disabled_by)
        _drop_inferred(badges, context.embedding)
        if context.custom and "immutable" in badges and _COPIED_FROM_POD.match(field.description):
            _drop_inferred(badges, Embedding.TEMPLATE)
        corrections = rules.corrections if rules else {}
        for overrides in corrections.get("built-in", ()):
            _apply(badges, overrides, "built-in")
        return _finish(badges, field.badges, *corrections.get("overlay", ()))

    def _from_field(self, field: Field, owner: Definition) -> Badges:
        key = (owner.name, field.name)
        if key not in self._stated:
            default = UNSET if self._has_go_zero_value(field, owner) else field.default
            shown = replace(field, description=trim_field_description(field, owner), default=default)
            badges = self._stated[key] = self._from_source(shown, owner.fields)
            apply_tables(badges, self._stages.place(*key, field.description), field.description)
            # The validation rules of a nested object are stored with its type.
            target = self._definitions.get(field.type.name) if isinstance(field.type, Ref) else None
            if target and _has_immutability_rule(target):
                _apply(badges, BadgeOverrides(immutable=True), "schema")
            if correction := load_known_badges().fields.get(".".join(key).removeprefix("io.k8s.api.")):
                _apply(badges, CORRECTIONS[correction], "built-in")
        return self._stated[key]

    def _has_go_zero_value(self, field: Field, owner: Definition) -> bool:
        """An import drops these, but a model that version 0.1.0 imported from OpenAPI v3 still has them."""
        if field.default is UNSET or str(field.default) not in _ZERO_VALUES or owner.name not in self._from_openapi_v3:
            return False
        is_custom_resource = bool(owner.kinds or owner.heading)
        is_built_in = owner.name.startswith(KUBERNETES_PREFIXES)
        is_unusable = field.required or (bool(field.enum) and field.default not in field.enum)
        return is_built_in or (is_unusable and not is_custom_resource)

    @cached_property
    def _from_openapi_v3(self) -> set[str]:
        sources = {source.name for source in self._api.sources if source.format == "openapi-v3"}
        return {each.name for page in self._api.pages() if page.source in sources for each in page.definitions}

    def _from_definition(self, definition: Definition) -> Badges:
        badges = self._from_source(definition)
        if definition.kinds and definition.name.startswith(BUILT_IN_PREFIXES) and "alpha" not in definition.name:
            # "This is an alpha type" is often copied along when a built-in kind graduates.
            badges.pop("alpha", None)
        apply_tables(badges, self._stages.place(definition.name), definition.description)
        if "since" in badges and self._stages.came_with_page(definition.name):
            del badges["since"]
        return badges

    def _from_source(self, subject: Subject, siblings: Sequence[Field] = ()) -> Badges:
        badges = self._from_description(subject.description)
        if subject.default is not UNSET:
            badges["default"] = Badge(name="default", origin="schema", value=subject.default)
        elif self._infer and find_stated_default(subject.description):
            value = infer_default(subject, self._definitions, [each.name for each in siblings])
            if value is not None:
                badges["default"] = Badge(name="default", origin="inferred", value=value)
        flags: dict[BadgeName, bool] = {
            "immutable": _has_immutability_rule(subject),
            "read-only": subject.read_only,
            "deprecated": subject.deprecated,
        }
        return badges | {name: Badge(name=name, origin="schema") for name, flag in flags.items() if flag}

    def _from_description(self, description: str) -> Badges:
        badges: Badges = {}
        if self._infer:
            status = infer_status(description)
            stated = BadgeOverrides(
                immutable=status.immutable,
                read_only=status.read_only,
                deprecated=status.deprecated,
                stage=status.stage or None,
                feature_gate=status.feature_gate or None,
            )
            _apply(badges, stated, "inferred")
        return badges


def _corrects_gates(overlay: BadgeOverrides | None) -> bool:
    return overlay is not None and (overlay.stage == "stable" or overlay.feature_gate is not None)


def _has_immutability_rule(facts: Facts) -> bool:
    return any("".join(each.rule.split()) in {"self==oldSelf", "oldSelf==self"} for each in facts.validations)


def _drop_inferred(badges: Badges, embedding: Embedding) -> None:
    for name in _NOT_INFERRED[embedding]:
        if name in badges and badges[name].origin == "inferred":
            del badges[name]


def _apply(badges: Badges, overrides: BadgeOverrides, origin: Origin) -> None:
    """Add and remove badges; those that the overrides do not mention stay."""
    changes: list[tuple[BadgeName, bool | None, Json | None]] = [
        ("immutable", overrides.immutable, None),
        ("read-only", overrides.read_only, None),
        ("deprecated", overrides.deprecated, None),
    ]
    if overrides.default is not UNSET:
        changes.append(("default", overrides.default.value is not None, overrides.default))
    if overrides.stage:
        changes += ((stage, stage == overrides.stage, None) for stage in STAGES)
    if overrides.feature_gate is not None:
        changes.append(("feature-gate", bool(overrides.feature_gate), Json(overrides.feature_gate)))
    for name, present, value in changes:
        if present:
            badges[name] = Badge(name=name, origin=origin, value=value)
        elif present is not None:
            badges.pop(name, None)


def _finish(badges: Badges, *overlays: BadgeOverrides | None) -> tuple[Badge, ...]:
    """Apply the corrections of overlays and return the badges in display order."""
    for overrides in filter(None, overlays):
        drop_overridden_status(badges, overrides)
        _apply(badges, overrides, "overlay")
    return tuple(badges[name] for name in _ORDER if name in badges)
