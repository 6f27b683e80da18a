"""Resolve a query such as `deploy.spec.replicas` to a kind, type or field. Names are case-insensitive."""

from __future__ import annotations

import re
from difflib import get_close_matches
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.briefs import Brief, TypeBrief
from apiglot.document.sitemap import group_versions
from apiglot.errors import QueryError
from apiglot.i18n.translations import Translations
from apiglot.kubernetes.kinds import known_kind
from apiglot.model.api import Api, Resource
from apiglot.model.types import GroupVersionKind
from apiglot.output import format_list
from apiglot.record import Record

_INDEX = re.compile(r"\[[^\]]*\]")
"""`containers[0].image`, `containers[*].image`, `containers[].image`."""
_INDEX_SEGMENT = re.compile(r"\d+|[*$]")
"""`containers.0.image`, `containers.*.image`, `$.spec`."""
_SPACE = re.compile(r"(\S*)\s+")
_API_VERSION = re.compile(r"(?:[\w.-]+/)?v\d\w*", re.ASCII)
"""`apps/v1/deployment`, `v1/pod`."""
_MAX_LISTED_FIELDS = 60
_MAX_SEARCH_DEPTH = 4
"""How many levels are searched for a field that was given without its parents."""


class NamedKind(GroupVersionKind, frozen=True, kw_only=True):
    """One version of a kind, with the names that a query can use."""

    plural: str
    short_names: tuple[str, ...] = ()
    definition: str
    """The full name of its type."""

    @property
    def names(self) -> tuple[str, ...]:
        """The plural, kind and short names, in lower case."""
        return (self.plural.lower(), self.kind.lower(), *map(str.lower, self.short_names))


class Reference(Record, frozen=True, kw_only=True):
    """The data that `explain` needs for one locale."""

    kinds: tuple[NamedKind, ...]
    """By group and name, the preferred version of each first."""
    types: dict[str, TypeBrief]
    """By full name."""
    labels: dict[str, str]
    """Translated UI strings, by msgid."""


class Answer(Record, frozen=True, kw_only=True):
    """The kind, type or field that a query refers to."""

    kind: NamedKind | None = None
    """None for a type that was asked for by its own name."""
    start: str
    """The name of the kind or type."""
    path: tuple[str, ...] = ()
    """The field path from there."""
    brief: Brief
    type: TypeBrief | None = None
    """The field's type; None if it has no fields or is not in the model."""
    versions: tuple[str, ...] = ()
    """The other versions of the kind."""


class FieldTree(NamedTuple):
    """A field with its nested fields, which are None if they were not expanded."""

    brief: Brief
    children: tuple[FieldTree, ...] | None


def build_reference(api: Api, types: dict[str, TypeBrief], translations: Translations) -> Reference:
    """Combine a model's kinds with the briefs of its types."""
    labels = (phrases.FIELDS_LABEL, phrases.KNOWN_VALUES, phrases.VALUES_LABEL, phrases.OBJECT)
    return Reference(
        kinds=tuple(_name_kind(resource) for family in group_versions(api) for resource in family),
        types=types,
        labels={label.msgid: translations.ui(label.msgid, label.context) for label in labels},
    )


def _name_kind(resource: Resource) -> NamedKind:
    return NamedKind(
        group=resource.group,
        version=resource.version,
        kind=resource.kind,
        plural=resource.plural,
        short_names=resource.short_names or known_kind(resource).short,
        definition=resource.definitions[0].name,
    )


def resolve_query(reference: Reference, query: str, api_version: str = "") -> Answer:
    """Find a kind, type or field.

    Args:
        reference: The reference to search.
        query: A name, optionally followed by a field path.
        api_version: Selects a version of the kind. The default is the preferred one.

    Raises:
        QueryError: Nothing matches, or the name is ambiguous. The message lists the alternatives.
    """
    given, _, path = _SPACE.sub(_join_word, query.strip(" :")).rpartition("/")
    if given and not _API_VERSION.fullmatch(given):
        given, path = "", f"{given}.{path}".replace("/", ".")
    names = [name for name in _INDEX.sub("", path).split(".") if name and not _INDEX_SEGMENT.fullmatch(name)]
    if not names:
        raise QueryError(
            "The query is empty. Give a kind, or a path such as deployment.spec.replicas.", where=repr(query)
        )
    start, fields = _find_kind(reference, names, api_version or given) or _find_type(reference, names)
    return _follow_path(reference, start, fields)


def list_fields(reference: Reference, answer: Answer, *, recursive: bool = False) -> tuple[FieldTree, ...]:
    """Return the fields of an answer, each with the facts that hold at its path.

    With `recursive`, nested fields are included until a type contains itself.
    """
    overrides = _path_overrides(reference, answer)

    def expand(field: Brief, parent: tuple[str, ...], ancestors: tuple[str, ...]) -> FieldTree:
        path = (*parent, field.name)
        inner = reference.types.get(field.target) if recursive and field.target not in ancestors else None
        children = tuple(expand(each, path, (*ancestors, field.target)) for each in inner.fields) if inner else None
        return FieldTree(overrides.get(path, field), children)

    return tuple(expand(field, answer.path, ()) for field in answer.type.fields) if answer.type else ()


def _path_overrides(reference: Reference, answer: Answer) -> dict[tuple[str, ...], Brief]:
    return dict(reference.types[answer.kind.definition].at_paths) if answer.kind else {}


def _at_path(
    type_: TypeBrief | None, path: tuple[str, ...], overrides: dict[tuple[str, ...], Brief]
) -> TypeBrief | None:
    if type_ is None or not overrides:
        return type_
    return replace(type_, fields=tuple(overrides.get((*path, field.name), field) for field in type_.fields))


def _join_word(word: re.Match[str]) -> str:
    """Replace the space after a word in queries like `apps/v1 Deployment` and `pod spec containers`."""
    return f"{word[1]}/" if _API_VERSION.fullmatch(word[1]) else f"{word[1]}."


def _find_kind(reference: Reference, names: list[str], api_version: str) -> tuple[Answer, list[str]] | None:
    """Return the kind at the start of a query, and the remaining field names."""
    found = [(_count_qualifiers(kind, names[1:]), kind) for kind in reference.kinds if names[0].lower() in kind.names]
    if not found:
        return None
    if api_version:
        wanted = api_version.lower()
        exact = [each for each in found if each[1].api_version.lower() == wanted]
        if not (chosen := exact or [each for each in found if each[1].version.lower() == wanted]):
            available = ", ".join(kind.api_version for _, kind in found)
            raise QueryError(f"Not found in {api_version}. Available in: {available}.", where=names[0])
        found = chosen
    closest = max(length for length, _ in found)
    kinds = tuple(kind for length, kind in found if length == closest)
    if len({kind.group for kind in kinds}) > 1:
        full = ", ".join(f"{kind.api_version}/{kind.plural}" for kind in kinds)
        raise QueryError(f"The name is ambiguous. Use one of: {full}", where=names[0])
    kind, type_ = kinds[0], reference.types[kinds[0].definition]
    same = (each for each in reference.kinds if (each.group, each.kind) == (kind.group, kind.kind))
    versions = tuple(each.api_version for each in same if each is not kind)
    start = Answer(kind=kind, start=kind.kind, brief=type_.itself, type=type_, versions=versions)
    return start, names[closest + 1 :]


def _count_qualifiers(kind: NamedKind, names: list[str]) -> int:
    """Count the leading names that give the kind's group or version: `.apps`, `.v1.apps`, `.v1`."""
    group = kind.group.lower().split(".") if kind.group else []
    for form in ([kind.version.lower(), *group], group, [kind.version.lower()]):
        if form and [name.lower() for name in names[: len(form)]] == form:
            return len(form)
    return 0


def _find_type(reference: Reference, names: list[str]) -> tuple[Answer, list[str]]:
    """Return the type at the start of a query, by full or short name, and the remaining field names."""
    types = {name.lower(): brief for name, brief in reference.types.items()}
    for length in range(len(names), 1, -1):
        if brief := types.get(".".join(names[:length]).lower()):
            return Answer(start=brief.itself.name, brief=brief.itself, type=brief), names[length:]
    found = [name for name, brief in reference.types.items() if brief.itself.name.lower() == names[0].lower()]
    if len(found) > 1:
        raise QueryError(f"The name is ambiguous. Use one of: {', '.join(sorted(found))}", where=names[0])
    if found:
        brief = reference.types[found[0]]
        return Answer(start=brief.itself.name, brief=brief.itself, type=brief), names[1:]
    known = {name: kind.kind for kind in reversed(reference.kinds) for name in kind.names}
    suggestion = _find_similar(names[0], known) or _find_by_prefix(names[0], known)
    advice = f"Did you mean {suggestion!r}?" if suggestion else "Run `apiglot explain` to list the kinds."
    raise QueryError(f"Unknown kind. {advice}", where=names[0])


def _follow_path(reference: Reference, start: Answer, names: list[str]) -> Answer:
    overrides = _path_overrides(reference, start)
    brief, type_, path = start.brief, _at_path(start.type, (), overrides), start.path
    for name in names:
        here = ".".join((start.start, *path))
        if type_ is None or not type_.fields:
            missing = brief.target and brief.target not in reference.types
            reason = "which is not in the model" if missing else "which has no fields"
            raise QueryError(f"Its type is {brief.type or 'object'}, {reason}.", where=here)
        brief = _find_field(reference, type_, name, here)
        path = (*path, brief.name)
        type_ = _at_path(_resolve_type(reference, brief), path, overrides)
    return replace(start, path=path, brief=brief, type=type_)


def _resolve_type(reference: Reference, brief: Brief) -> TypeBrief | None:
    """Return a field's type if it has fields, following aliases."""
    seen: set[str] = set()
    found = reference.types.get(brief.target)
    while found and not found.fields and found.itself.target not in seen:
        seen.add(found.itself.target)
        found = reference.types.get(found.itself.target)
    return found if found and found.fields else None


def _find_field(reference: Reference, type_: TypeBrief, name: str, here: str) -> Brief:
    by_name = {field.name: field for field in type_.fields}
    if name in by_name:
        return by_name[name]
    matches = [field for field in type_.fields if field.name.lower() == name.lower()]
    if len(matches) == 1:
        return matches[0]
    known = {each.lower(): each for each in by_name}
    suggestion = (
        _find_similar(name, known) or _find_nested_field(reference, type_, name) or _find_by_prefix(name, known)
    )
    advice = f" Did you mean {suggestion!r}?" if suggestion else ""
    raise QueryError(f"Unknown field {name!r}.{advice} Fields: {format_list(by_name, _MAX_LISTED_FIELDS)}", where=here)


def _find_nested_field(reference: Reference, type_: TypeBrief, name: str) -> str:
    """Return the shortest path to a field: `spec.replicas` for `replicas`."""
    level: list[tuple[str, TypeBrief]] = [("", type_)]
    for _ in range(_MAX_SEARCH_DEPTH):
        for prefix, each in level:
            if found := next((field.name for field in each.fields if field.name.lower() == name.lower()), ""):
                return f"{prefix}{found}"
        level = [
            (f"{prefix}{field.name}.", below)
            for prefix, each in level
            for field in each.fields
            if (below := _resolve_type(reference, field))
        ]
    return ""


def _find_similar(name: str, known: dict[str, str]) -> str:
    return next((known[each] for each in get_close_matches(name.lower(), known, n=1, cutoff=0.7)), "")


def _find_by_prefix(name: str, known: dict[str, str]) -> str:
    return next((known[each] for each in known if len(name) > 1 and each.startswith(name.lower())), "")
