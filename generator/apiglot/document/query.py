"""What `apiglot explain` answers: a kind, a type or a field, found by what a person types, and in which form.

In: the names and texts of a model in one locale (Reference), and a path such as `deploy.spec.replicas`. Out: an Answer,
or a QueryError that says what there is; and that answer as lines of styled texts, as Markdown and as JSON. Names are
matched without regard to upper and lower case.
"""

from __future__ import annotations

import re
from difflib import get_close_matches

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.briefs import Brief, TypeBrief
from apiglot.document.sitemap import group_versions
from apiglot.errors import QueryError
from apiglot.i18n.translations import Translations
from apiglot.model.api import Api, Resource
from apiglot.model.record import Record
from apiglot.model.types import GroupVersionKind
from apiglot.output import listed
from apiglot.pages.kubernetes import known_kind

_INDEX = re.compile(r"\[[^\]]*\]")
"""`containers[0].image`, `containers[*].image`, `containers[].image`."""
_PLACE = re.compile(r"\d+|[*$]")
"""`containers.0.image`, `containers.*.image`, `$.spec`."""
_SPACE = re.compile(r"(\S*)\s+")
_API_VERSION = re.compile(r"(?:[\w.-]+/)?v\d\w*", re.ASCII)
"""`apps/v1/deployment`, `v1/pod`."""
_MOST_NAMED = 60
_DEEPEST = 4
"""How many levels are searched for a field that stands elsewhere."""


class NamedKind(GroupVersionKind, frozen=True, kw_only=True):
    """One version of a kind, and what it is called."""

    plural: str
    short_names: tuple[str, ...] = ()
    definition: str
    """The full name of its type."""

    @property
    def names(self) -> tuple[str, ...]:
        """By which a person may call it, in lower case."""
        return (self.plural.lower(), self.kind.lower(), *map(str.lower, self.short_names))


class Reference(Record, frozen=True, kw_only=True):
    """A model in one locale, as far as `explain` needs it."""

    kinds: tuple[NamedKind, ...]
    """By group and name, the preferred version of each first."""
    types: dict[str, TypeBrief]
    """By full name."""
    labels: dict[str, str]
    """English -> the words of the locale around the texts."""


class Answer(Record, frozen=True, kw_only=True):
    """One kind, type or field, with the fields that it leads to."""

    kind: NamedKind | None = None
    """None for a type that was asked for by its own name."""
    start: str
    """The name of the kind or type."""
    path: tuple[str, ...] = ()
    """The fields from there on."""
    brief: Brief
    type: TypeBrief | None = None
    """What the field leads to; None where that has no fields, or the model does not hold it."""
    versions: tuple[str, ...] = ()
    """The other versions of the kind."""


def build_reference(api: Api, types: dict[str, TypeBrief], translations: Translations) -> Reference:
    """The reference of a model, as pages show it, with what `type_briefs` says of it."""
    labels = (phrases.FIELDS_LABEL, phrases.KNOWN_VALUES, phrases.VALUES_LABEL)
    return Reference(
        kinds=tuple(_known(resource) for family in group_versions(api) for resource in family),
        types=types,
        labels={label.msgid: translations.ui(label.msgid) for label in labels},
    )


def _known(resource: Resource) -> NamedKind:
    return NamedKind(
        group=resource.group,
        version=resource.version,
        kind=resource.kind,
        plural=resource.plural,
        short_names=resource.short_names or known_kind(resource).short,
        definition=resource.definitions[0].name,
    )


def resolve_query(reference: Reference, query: str, api_version: str = "") -> Answer:
    """What the reference has under a name or path.

    Raises:
        QueryError: nothing, or more than one thing; the text says what there is.
    """
    given, _, path = _SPACE.sub(_joined, query.strip(" :")).rpartition("/")
    if given and not _API_VERSION.fullmatch(given):
        given, path = "", f"{given}.{path}".replace("/", ".")
    names = [name for name in _INDEX.sub("", path).split(".") if name and not _PLACE.fullmatch(name)]
    if not names:
        raise QueryError("names nothing; write a kind, or a path such as deployment.spec.replicas", where=repr(query))
    start, fields = _kind(reference, names, api_version or given) or _type(reference, names)
    return _walked(reference, start, fields)


def _joined(word: re.Match[str]) -> str:
    """`apps/v1 Deployment`, `pod spec containers`."""
    return f"{word[1]}/" if _API_VERSION.fullmatch(word[1]) else f"{word[1]}."


def _kind(reference: Reference, names: list[str], api_version: str) -> tuple[Answer, list[str]] | None:
    """The kind that names begin with, and the names behind it; group and version may follow the first one."""
    found = [(_qualifier(kind, names[1:]), kind) for kind in reference.kinds if names[0].lower() in kind.names]
    if not found:
        return None
    if api_version:
        wanted = api_version.lower()
        exact = [each for each in found if each[1].api_version.lower() == wanted]
        if not (chosen := exact or [each for each in found if each[1].version.lower() == wanted]):
            there = ", ".join(kind.api_version for _, kind in found)
            raise QueryError(f"is not in {api_version}; it is in {there}", where=names[0])
        found = chosen
    closest = max(length for length, _ in found)
    kinds = tuple(kind for length, kind in found if length == closest)
    if len({kind.group for kind in kinds}) > 1:
        full = ", ".join(f"{kind.api_version}/{kind.plural}" for kind in kinds)
        raise QueryError(f"is ambiguous; write one of {full}", where=names[0])
    kind, type_ = kinds[0], reference.types[kinds[0].definition]
    same = (each for each in reference.kinds if (each.group, each.kind) == (kind.group, kind.kind))
    versions = tuple(each.api_version for each in same if each is not kind)
    start = Answer(kind=kind, start=kind.kind, brief=type_.itself, type=type_, versions=versions)
    return start, names[closest + 1 :]


def _qualifier(kind: NamedKind, names: list[str]) -> int:
    """How many of the names say the group and version of a kind: `.apps`, `.v1.apps`, `.v1`."""
    group = kind.group.lower().split(".") if kind.group else []
    for form in ([kind.version.lower(), *group], group, [kind.version.lower()]):
        if form and [name.lower() for name in names[: len(form)]] == form:
            return len(form)
    return 0


def _type(reference: Reference, names: list[str]) -> tuple[Answer, list[str]]:
    """The type that names begin with, by its full name or its heading, and the names behind it."""
    types = {name.lower(): brief for name, brief in reference.types.items()}
    for length in range(len(names), 1, -1):
        if brief := types.get(".".join(names[:length]).lower()):
            return Answer(start=brief.itself.name, brief=brief.itself, type=brief), names[length:]
    found = [name for name, brief in reference.types.items() if brief.itself.name.lower() == names[0].lower()]
    if len(found) > 1:
        raise QueryError(f"is ambiguous; write one of {', '.join(sorted(found))}", where=names[0])
    if found:
        brief = reference.types[found[0]]
        return Answer(start=brief.itself.name, brief=brief.itself, type=brief), names[1:]
    known = {name: kind.kind for kind in reversed(reference.kinds) for name in kind.names}
    meant = _spelled_like(names[0], known) or _begun(names[0], known)
    advice = f"did you mean {meant}?" if meant else "`apiglot explain` alone lists what there is"
    raise QueryError(f"is no kind of this model; {advice}", where=names[0])


def _walked(reference: Reference, start: Answer, names: list[str]) -> Answer:
    """The field to which names lead."""
    brief, type_, path = start.brief, start.type, start.path
    for name in names:
        here = ".".join((start.start, *path))
        if type_ is None or not type_.fields:
            missing = brief.target and brief.target not in reference.types
            reason = "which this model does not hold" if missing else "which has no fields"
            raise QueryError(f"is {brief.type or 'an object'}, {reason}", where=here)
        brief = _field(reference, type_, name, here)
        path = (*path, brief.name)
        type_ = _led_to(reference, brief)
    return replace(start, path=path, brief=brief, type=type_)


def _led_to(reference: Reference, brief: Brief) -> TypeBrief | None:
    """The type with fields to which a field leads; a type may be no more than another name for one."""
    seen: set[str] = set()
    found = reference.types.get(brief.target)
    while found and not found.fields and found.itself.target not in seen:
        seen.add(found.itself.target)
        found = reference.types.get(found.itself.target)
    return found if found and found.fields else None


def _field(reference: Reference, type_: TypeBrief, name: str, here: str) -> Brief:
    by_name = {field.name: field for field in type_.fields}
    if name in by_name:
        return by_name[name]
    alike = [field for field in type_.fields if field.name.lower() == name.lower()]
    if len(alike) == 1:
        return alike[0]
    known = {each.lower(): each for each in by_name}
    meant = _spelled_like(name, known) or _below(reference, type_, name) or _begun(name, known)
    advice = f"did you mean {meant}? It" if meant else "it"
    raise QueryError(f"has no field {name}; {advice} has {listed(by_name, _MOST_NAMED)}", where=here)


def _below(reference: Reference, type_: TypeBrief, name: str) -> str:
    """The shortest way to a field of that name from a type: `spec.replicas`, where only `replicas` was written."""
    level: list[tuple[str, TypeBrief]] = [("", type_)]
    for _ in range(_DEEPEST):
        for way, each in level:
            if found := next((field.name for field in each.fields if field.name.lower() == name.lower()), ""):
                return f"{way}{found}"
        level = [
            (f"{way}{field.name}.", below)
            for way, each in level
            for field in each.fields
            if (below := _led_to(reference, field))
        ]
    return ""


def _spelled_like(name: str, known: dict[str, str]) -> str:
    return next((known[each] for each in get_close_matches(name.lower(), known, n=1, cutoff=0.7)), "")


def _begun(name: str, known: dict[str, str]) -> str:
    """What begins with a name of two letters or more."""
    return next((known[each] for each in known if len(name) > 1 and each.startswith(name.lower())), "")
