"""Find the Go types of an old page in the model, by walking the fields of both from each kind.

A CRD has no names of Go types. If the page says that `Lamp.spec` is a `LampSpec`, whose field `timer` is a `Timer`, a
breadth-first search from the kind Lamp finds `Timer` at `spec.timer`. A mention is a link from one type to another.
"""

from collections import defaultdict, deque
from collections.abc import Iterator
from functools import partial
from typing import Literal

from msgspec.structs import replace

from apiglot.harvest.generators.go_types import GoType, Mention
from apiglot.model.api import Api, Definition
from apiglot.model.field_paths import FieldPath, FieldPathResolver
from apiglot.model.types import GroupVersionKind
from apiglot.record import Record

Role = Literal["own", "key", "part", "successor"]


class GoTypeMatch(Record, frozen=True, kw_only=True):
    """One place at which the model has a Go type."""

    path: FieldPath
    role: Role
    """`own`: the value at the path has this type. `key`: the keys of the map there have it. `part`: the type is
    embedded there, or names the collection. `successor`: the model lacks the type's version, and the path is in the
    kind's preferred version."""


def match_go_types(types: tuple[GoType, ...], api: Api) -> dict[str, list[GoTypeMatch]]:
    """Return the places of each type that a kind reaches, by full name. The best target for a link is first."""
    return _Matcher(types, api).match_all()


class _Matcher:
    def __init__(self, types: tuple[GoType, ...], api: Api) -> None:
        self._types = types
        self._resolver = FieldPathResolver(api)
        self._by_anchor: dict[str, GoType] = {}
        for go_type in types:
            self._by_anchor |= dict.fromkeys(go_type.anchors, go_type)
        self._by_slug = {(go_type.package, go_type.name.lower()): go_type for go_type in types}
        self._inlined: defaultdict[str, list[GoType]] = defaultdict(list)
        """The structs that each type embeds, by its full name."""
        for go_type in types:
            for mention in go_type.appears_in:
                owner = self._follow(mention, go_type)
                if owner and self._is_inlined(go_type, owner):
                    self._inlined[owner.full_name].append(go_type)

    def match_all(self) -> dict[str, list[GoTypeMatch]]:
        matches: defaultdict[str, list[GoTypeMatch]] = defaultdict(list)
        for root in self._types:
            for go_type, match in self._walk_kind(root):
                matches[go_type.full_name].append(match)

        ranked = {}
        for go_type in self._types:
            if go_type.full_name in matches:
                ranked[go_type.full_name] = sorted(matches[go_type.full_name], key=partial(_rank, go_type))
        return ranked

    def _walk_kind(self, root: GoType) -> Iterator[tuple[GoType, GoTypeMatch]]:
        """Yield the types that a kind contains, or nothing if the type is not a kind."""
        group, _, version = root.package.partition("/")
        wanted = GroupVersionKind(group=group, version=version, kind=root.name)
        kind = self._resolver.find_kind(wanted)
        if kind is None:
            return
        pending = deque([(root, GoTypeMatch(path=FieldPath(kind=kind), role="own"))])
        seen: set[tuple[str, str, str]] = set()
        while pending:
            go_type, match = pending.popleft()
            place = self._resolver.resolve(match.path)
            assert place
            # Types can be recursive, so a field is visited once, whichever path leads to it.
            key = (go_type.full_name, place.owner.name, place.field.name if place.field else "")
            if key in seen:
                continue
            if place.field and not _has_same_shape(go_type, place.target):
                continue
            seen.add(key)
            model_lacks_version = kind != wanted
            if model_lacks_version:
                match = replace(match, role="successor")
            elif go_type.is_collection:
                match = replace(match, role="part")
            yield go_type, match
            pending += self._iter_contained(go_type, match.path, place.target)

    def _iter_contained(
        self, owner: GoType, path: FieldPath, definition: Definition | None
    ) -> Iterator[tuple[GoType, GoTypeMatch]]:
        """Yield the types one step from `owner`: its underlying type, its embedded structs and those of its fields."""

        def mentioned(mentions: tuple[Mention, ...], at: FieldPath, role: Role) -> Iterator[tuple[GoType, GoTypeMatch]]:
            for mention in mentions:
                if go_type := self._follow(mention, owner):
                    yield go_type, GoTypeMatch(path=at, role="key" if mention.is_key else role)

        yield from mentioned(owner.underlying, path, "own" if owner.is_collection else "part")
        yield from ((inlined, GoTypeMatch(path=path, role="part")) for inlined in self._inlined[owner.full_name])
        model_fields = {field.name for field in definition.fields} if definition else set()
        for name, mentions in owner.fields:
            if name in model_fields:
                yield from mentioned(mentions, path.child(name), "own")
            elif not _is_json_name(name):
                # gen-crd-api-reference-docs lists an embedded struct as a field, under its Go name.
                for embedded, match in mentioned(mentions, path, "part"):
                    if any(field in model_fields for field, _ in embedded.fields):
                        yield embedded, match

    def _follow(self, mention: Mention, owner: GoType) -> GoType | None:
        """Prefer the owner's package: crd-ref-docs links all versions of a type to the same anchor."""
        return self._by_slug.get((owner.package, mention.anchor)) or self._by_anchor.get(mention.anchor)

    def _is_inlined(self, inner: GoType, owner: GoType) -> bool:
        """Return whether a type is embedded. crd-ref-docs then copies its fields, and only links back to the owner."""
        for _, mentions in owner.fields:
            if any(self._follow(mention, owner) is inner for mention in mentions):
                return False
        inner_names = {name for name, _ in inner.fields}
        owner_names = {name for name, _ in owner.fields}
        return bool(inner_names) and inner_names <= owner_names


def _is_json_name(name: str) -> bool:
    """Tell a field such as `timer` from an embedded struct such as `Timer`."""
    return name[:1].islower()


def _has_same_shape(go_type: GoType, definition: Definition | None) -> bool:
    """Reject a field whose type was replaced after the page was generated."""
    model_fields = {field.name for field in definition.fields} if definition else set()
    page_fields = {name for name, _ in go_type.fields if _is_json_name(name)}
    if not model_fields or go_type.is_collection:
        return True  # A struct can have a schema without properties.
    # The model has an object here. A struct must share a field with it, and an enum cannot be it.
    return bool(page_fields & model_fields) if page_fields else not go_type.values


def _rank(go_type: GoType, match: GoTypeMatch) -> tuple[bool, bool, bool, int, bool, int, str]:
    """Prefer the type's own version and package, then a short path, then the kind that the type is named after."""
    kind = match.path.kind
    return (
        match.role == "successor",
        match.role != "own",
        kind.api_version != go_type.package,
        len(match.path.fields),
        not go_type.name.startswith(kind.kind),
        len(kind.kind),
        str(match.path),
    )
