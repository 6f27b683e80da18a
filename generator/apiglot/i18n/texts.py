"""Every text of an API that a reader sees, with its place: what messages.py splits into blocks.

In: an Api. Out: each text with its label for the translator, its Path and its domain. A Path says where in the API the
text stands; as a string it is the reference that a pot lists, which holds no white space and reads as file:line, so
that gettext's own tools keep it. Domains: one a group (`storage`), one a page in the core group (`core-pod`), `core`
for texts that several core pages share, `common` for shared parameters, meta/v1, discovery and whatever two groups use.
`ui` holds our own words, `archive` what is out of use.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from collections.abc import Set as AbstractSet
from typing import NamedTuple
from urllib.parse import unquote

from apiglot.model.api import Api, CommonDefinition, Definition, Facts, Operation, Page, Parameter, Resource
from apiglot.model.hiding import own_description, own_operation_description
from apiglot.model.paths import Stems, kebab, safe_segment
from apiglot.model.record import Record
from apiglot.model.types import Array, Map, Object, Ref, Type


class Described(NamedTuple):
    """One text as it stands in the model, or a block of it."""

    text: str
    path: Path
    place: TextPlace
    label: str
    """What it describes, for the translator: `storage/v1 CSIDriverSpec.attachRequired (boolean)`."""


def descriptions(api: Api) -> Iterator[Described]:
    """Every text of the API, the same one as often as it stands there, empty ones left out."""
    return (described for described in _all(api) if described.text)


def find_untrimmed_descriptions(api: Api) -> dict[Path, str]:
    """Return the full text of each description that `descriptions` yields without its boilerplate."""
    fields = {
        Path(owner=owner.name, field=field.name): field.description
        for owner in api.definitions()
        for field in owner.fields
        if own_description(field, owner) != field.description
    }
    return fields | {
        Path(owner=f"operations/{operation.id}"): operation.description
        for operation in api.operations()
        if own_operation_description(operation) != operation.description
    }


def _all(api: Api) -> Iterator[Described]:
    book = TextPlaces(api)
    for page in api.pages():
        place = book.of(page)
        prefix = "/".join(filter(None, ((page.group or "").partition(".")[0], page.version)))
        for definition in page.definitions:
            yield from _definition(definition, place, prefix)
        if isinstance(page, Resource):
            yield from _resource(page, place, f"{prefix} {page.kind}")
    for parameter in api.parameters:
        yield from _parameter(parameter, book.parameters)
    for resource in api.resources:
        place = book.of(resource)
        for operation in resource.operations:
            yield from _operation(operation, place)
    for operation in api.discovery:
        yield from _operation(operation, book.discovery)


def _definition(definition: Definition, place: TextPlace, prefix: str) -> Iterator[Described]:
    label = f"{prefix} {definition.short_name}".strip()
    yield Described(definition.description, Path(owner=definition.name), place, label)
    yield from _facts(definition, Path(owner=definition.name), place, label)
    for field in definition.fields:
        where = Path(owner=definition.name, field=field.name)
        name = f"{label}.{field.name} ({_type_label(field.type)})"
        yield Described(own_description(field, definition), where, place, name)
        yield from _facts(field, where, place, name)


def _resource(resource: Resource, place: TextPlace, label: str) -> Iterator[Described]:
    owner = resource.definitions[0].name
    warning = Path(owner=owner, part="warning")
    yield Described(resource.deprecation_warning, warning, place, f"{label}, deprecation warning")
    for column in resource.printer_columns:
        where = Path(owner=owner, part=f"column.{column.name}")
        yield Described(column.description, where, place, f"{label}, column {column.name} of kubectl get")


def _facts(facts: Facts, where: Path, place: TextPlace, label: str) -> Iterator[Described]:
    """Texts beside the description: the title, messages of validation rules, and what is said of each item."""
    yield Described(facts.title, _part(where, "title"), place, f"{label}, title")
    for number, validation in enumerate(facts.validations, 1):
        part = _part(where, f"validation.{number}")
        yield Described(validation.message, part, place, f"{label}, message of validation rule {number}")
    if facts.items is not None:
        part = _part(where, "items")
        yield Described(facts.items.description, part, place, f"{label}, each item")
        yield from _facts(facts.items, part, place, f"{label}, each item")


def _part(where: Path, part: str) -> Path:
    return Path(owner=where.owner, field=where.field, part=f"{where.part}.{part}" if where.part else part)


def _parameter(parameter: Parameter, place: TextPlace) -> Iterator[Described]:
    where = Path(owner=f"parameters/{parameter.key}")
    label = f"{parameter.location} parameter {parameter.name} ({_type_label(parameter.type)})"
    yield Described(parameter.description, where, place, label)
    yield from _facts(parameter, where, place, label)


def _operation(operation: Operation, place: TextPlace) -> Iterator[Described]:
    owner = f"operations/{operation.id}"
    label = operation.request
    yield Described(own_operation_description(operation), Path(owner=owner), place, label)
    if operation.body is not None:
        yield Described(operation.body.description, Path(owner=owner, part="body"), place, f"{label}, body")
    for response in operation.responses:
        if response.is_reason:
            continue
        where = Path(owner=owner, part=f"response.{response.code}")
        yield Described(response.description, where, place, f"{label}, response {response.code}")


def _type_label(type_: Type) -> str:
    match type_:
        case Ref(name):
            return name.rpartition(".")[2]
        case Array(items):
            return f"list of {_type_label(items)}"
        case Map(values):
            return f"map of {_type_label(values)}"
        case Object():
            return "object"
        case _:
            return str(type_)


COMMON = "common"
CORE = "core"
UI = "ui"
ARCHIVE = "archive"
_TAKEN = frozenset({COMMON, CORE, UI, ARCHIVE})
_MODEL = "model"
_APIMACHINERY = "io.k8s.apimachinery."


class TextPlace(Record, frozen=True, kw_only=True):
    """Where a text is defined."""

    group: str = ""
    """The group's folder, `storage`; empty for what belongs to no group."""
    domain: str
    """`storage`, `core-pod`, `common`."""
    file: str
    """The model file: `model/storage/csi-driver-v1.yaml`."""

    @staticmethod
    def shared_domain(places: AbstractSet[TextPlace]) -> str:
        """The domain of a text that stands in all of the places."""
        domains = {place.domain for place in places}
        if len(domains) == 1:
            return domains.pop()
        groups = {place.group for place in places}
        return CORE if groups == {CORE} else COMMON


class TextPlaces:
    """The places of an API's pages; model files are named relative to the project."""

    def __init__(self, api: Api) -> None:
        self._stems = Stems(api)
        self.parameters = TextPlace(domain=COMMON, file=f"{_MODEL}/parameters.yaml")
        self.discovery = TextPlace(domain=COMMON, file=f"{_MODEL}/discovery.yaml")

    def of(self, page: Page) -> TextPlace:
        """The place of what a page says: of a kind, or of a type that no single kind owns."""
        file = f"{_MODEL}/{self._stems.of(page)}.yaml"
        name = page.definitions[0].name
        shared = isinstance(page, CommonDefinition) and name.startswith(_APIMACHINERY)
        if page.group is None or shared:
            return TextPlace(domain=COMMON, file=file)
        group = self._stems.group(page.group)
        if group == CORE:
            called = page.kind if isinstance(page, Resource) else name.rpartition(".")[2]
            return TextPlace(group=group, domain=f"{CORE}-{safe_segment(kebab(called))}", file=file)
        # A group such as common.example.com must not write into the common catalog.
        return TextPlace(group=group, domain=f"{group}~" if group in _TAKEN else group, file=file)


_FOLDERS = frozenset({"operations", "parameters"})
_UNSAFE = re.compile(r"[\s/:%\x00-\x1f\x7f\u2066-\u2069]")


class Path(Record, frozen=True, kw_only=True, order=True, gc=False):
    """Where in the API a text stands. `str()` is the reference that a pot lists; gettext reads it as file:line."""

    owner: str
    """A definition's full name, `parameters/<key>`, `operations/<id>`; for a word of the UI its template."""
    field: str = ""
    """The field's name; empty for the owner's own text."""
    part: str = ""
    """`title`, `items`, `validation.1`, `column.Age`, `response.200`, `body`, `warning`; empty for the description."""
    block: int = 0
    """The position among the texts of the part, counted from 1; 0 for a word of the UI, which stands in a file."""

    @property
    def stands_alone(self) -> bool:
        """Whether no marks stand beside the text, as they do beside the description of a type, field or parameter."""
        return bool(self.part) or self.owner.startswith("operations/")

    def at(self, block: int) -> Path:
        """The path of one of the blocks of this text."""
        return Path(owner=self.owner, field=self.field, part=self.part, block=block)

    def __str__(self) -> str:
        if not self.block:
            return self.owner
        folder, slash, rest = self.owner.partition("/")
        owner = f"{folder}/{_quoted(rest)}" if slash and folder in _FOLDERS else _quoted(self.owner)
        place = "/".join((owner, _quoted(self.field), _quoted(self.part))).rstrip("/")
        return f"{place}:{self.block}"


def path(reference: str) -> Path:
    """The path that a reference of a pot states: the reverse of `str`."""
    place, colon, block = reference.rpartition(":")
    if not colon or not block.isdecimal():
        return Path(owner=reference)
    owner, *names = map(unquote, place.split("/"))
    if owner in _FOLDERS and names:
        owner = f"{owner}/{names.pop(0)}"
    field, part, *_ = (*names, "", "")
    return Path(owner=owner, field=field, part=part, block=int(block))


def _quoted(name: str) -> str:
    return _UNSAFE.sub(lambda match: "".join(f"%{byte:02X}" for byte in match[0].encode()), name)
