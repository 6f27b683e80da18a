"""Enumerate the translatable texts of an API, each with its path and its catalog domain.

There is one domain for each group (`storage`) and for each page of the core group (`core-pod`). `core` has the texts
that core pages share. `common` has shared parameters, meta/v1, discovery and texts that several groups use. `ui` has
the UI strings, and `archive` the translations that are no longer used.

Each text is a `Described`. For the second paragraph about one field, it has:

    path    io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:2, its reference in the POT file
    place   the domain `storage`, and the model file
    label   storage/v1 CSIDriverSpec.attachRequired (boolean), paragraph 2: the comment for translators
"""

import re
from collections.abc import Iterator
from collections.abc import Set as AbstractSet
from typing import NamedTuple
from urllib.parse import unquote

from apiglot.i18n.extraction.generated_titles import has_generated_title, repeats_field_name, repeats_operation_id
from apiglot.model.api import (
    Api,
    Body,
    CommonDefinition,
    Definition,
    Example,
    Keywords,
    Operation,
    Page,
    Parameter,
    Resource,
    Response,
    Source,
)
from apiglot.model.order import sort_page_fields
from apiglot.model.paths import Stems, safe_segment, to_kebab_case
from apiglot.model.rest import find_rest_pages, is_only_rest_by_hand
from apiglot.model.types import Array, Map, Object, Ref, Type
from apiglot.model.views.boilerplate import trim_field_description, trim_operation_description
from apiglot.model.views.restoring import RenamedPage
from apiglot.model.views.syntax import find_commonmark_pages, list_rest_sources
from apiglot.record import Record

COMMON = "common"
CORE = "core"
UI = "ui"
ARCHIVE = "archive"
GUIDES_DOMAIN = "own_pages"
"""The domain of hand-written pages. It is not reserved, since a group of that name must keep its catalog. The two
then share the file, so tell their messages apart with `is_guide_text`."""
_RESERVED_DOMAINS = frozenset({COMMON, CORE, UI, ARCHIVE})
_MODEL = "model"
_APIMACHINERY = "io.k8s.apimachinery."
_FOLDERS = frozenset({"operations", "parameters", "sources"})
"""The starts of the owners that have a slash of their own: `operations/listPods`."""
_UNSAFE = re.compile(r"[\s/:%\x00-\x1f\x7f\u2066-\u2069]")
"""The characters to percent-encode in a reference: its separators, white space and control characters."""


class TextPath(Record, frozen=True, kw_only=True, order=True, gc=False):
    """The location of a text in the API. `str()` gives the POT reference, which gettext tools read as file:line."""

    owner: str
    """A definition's full name, `parameters/<key>`, `operations/<id>`; for a UI string its template."""
    field: str = ""
    """The field's name; empty for the owner's own text."""
    part: str = ""
    """`title`, `items`, `validation.1`, `column.Age`, `response.200`, `body`, `warning`; empty for the description."""
    block: int = 0
    """The position among the texts of the part, counted from 1; 0 for a UI string."""

    @property
    def field_name(self) -> str:
        """The name of the field, also in a path of a source, whose `part` ends like `.properties.image.description`."""
        _, found, rest = self.part.rpartition(".properties.")
        return rest.removesuffix(".description") if found else self.field

    def at(self, block: int) -> TextPath:
        """Return the path of one block of this text."""
        return TextPath(owner=self.owner, field=self.field, part=self.part, block=block)

    def __str__(self) -> str:
        is_ui_string = not self.block
        if is_ui_string:
            return self.owner
        folder, slash, rest = self.owner.partition("/")
        owner = f"{folder}/{_quote_segment(rest)}" if slash and folder in _FOLDERS else _quote_segment(self.owner)
        place = "/".join((owner, _quote_segment(self.field), _quote_segment(self.part))).rstrip("/")
        return f"{place}:{self.block}"


def parse_reference(reference: str) -> TextPath:
    """Parse a POT reference; the inverse of `str(path)`."""
    place, colon, block = reference.rpartition(":")
    if not colon or not block.isdecimal():
        return TextPath(owner=reference)
    owner, *names = map(unquote, place.split("/"))
    if owner in _FOLDERS and names:
        owner = f"{owner}/{names.pop(0)}"
    field = names[0] if names else ""
    part = names[1] if len(names) > 1 else ""
    return TextPath(owner=owner, field=field, part=part, block=int(block))


def _quote_segment(name: str) -> str:
    return _UNSAFE.sub(lambda match: "".join(f"%{byte:02X}" for byte in match[0].encode()), name)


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
        """Return the domain of a text that occurs in all of these places."""
        domains = {place.domain for place in places}
        if len(domains) == 1:
            return domains.pop()
        groups = {place.group for place in places}
        return CORE if groups == {CORE} else COMMON


_PARAMETERS = TextPlace(domain=COMMON, file=f"{_MODEL}/parameters.yaml")


class TextPlaces:
    """The places of an API's pages; model files are named relative to the project."""

    def __init__(self, api: Api) -> None:
        self._stems = Stems(api)
        self.parameters = _PARAMETERS
        self.sources = TextPlace(domain=COMMON, file=f"{_MODEL}/api.yaml")
        self.discovery = TextPlace(domain=COMMON, file=f"{_MODEL}/discovery.yaml")

    def of(self, page: Page) -> TextPlace:
        """Return the place of the texts on a page."""
        file = f"{_MODEL}/{self._stems.of(page)}.yaml"
        if isinstance(page, RenamedPage):
            file = f"{_MODEL}/definitions/"  # The real file is named after a private type.
        name = page.definitions[0].name
        is_meta_type = isinstance(page, CommonDefinition) and name.startswith(_APIMACHINERY)
        if page.group is None or is_meta_type:
            return TextPlace(domain=COMMON, file=file)
        group = self._stems.group(page.group)
        if group == CORE:
            title = page.kind if isinstance(page, Resource) else name.rpartition(".")[2]
            return TextPlace(group=group, domain=f"{CORE}-{safe_segment(to_kebab_case(title))}", file=file)
        # A group such as common.example.com must not write into the common catalog.
        return TextPlace(group=group, domain=f"{group}~" if group in _RESERVED_DOMAINS else group, file=file)


class Described(NamedTuple):
    """One occurrence of a description, or of one of its blocks."""

    text: str
    path: TextPath
    place: TextPlace
    label: str
    """What it describes, for the translator: `storage/v1 CSIDriverSpec.attachRequired (boolean)`."""
    is_name: bool = False
    """Whether it is a title that only repeats a name."""
    identity: tuple[str, ...] = ()
    """If its path has a number, the names that stay when that changes: a server's URL, or an example's name."""


def iter_descriptions(api: Api) -> Iterator[Described]:
    """Yield every occurrence of a non-empty text, in page order."""
    return (described for described in iter_api_texts(api) if described.text)


def find_untrimmed_descriptions(api: Api) -> dict[TextPath, str]:
    """Return the full text of each description that `iter_descriptions` yields without its boilerplate."""
    descriptions = {}
    for owner in api.definitions():
        for field in owner.fields:
            if trim_field_description(field, owner) != field.description:
                descriptions[TextPath(owner=owner.name, field=field.name)] = field.description
    for operation in api.operations():
        if trim_operation_description(operation) != operation.description:
            descriptions[TextPath(owner=f"operations/{operation.id}")] = operation.description
    return descriptions


def collect_rest_owners(api: Api) -> set[str]:
    """Return the `owner` of each path whose text the authors of a REST API wrote."""
    sources = list_rest_sources(api)
    operations = [operation for operation in api.standalone_operations if operation.is_rest]
    owners = {f"sources/{name}" for name in sources}
    owners.update(f"operations/{operation.id}" for operation in operations)
    owners.update(f"parameters/{key}" for operation in operations for key in operation.parameters)
    for page in find_commonmark_pages(api, sources):
        owners.update(definition.name for definition in page.definitions)
    return owners


def iter_parameter_use(parameter: Parameter, operation: Operation) -> Iterator[tuple[Described, TextPath]]:
    """Yield each text of a parameter, with the path that it has in one of the operations that use it."""
    use = TextPath(owner=f"operations/{operation.id}", part=f"parameter.{parameter.location}.{parameter.name}")
    for described in iter_parameter_texts(parameter):
        if described.text:
            labelled = described._replace(label=f"{operation.request}, {described.label}")
            path = _append_part(use, described.path.part) if described.path.part else use
            yield labelled, path


def iter_parameter_uses(api: Api) -> Iterator[tuple[Described, TextPath]]:
    """Yield the results of `iter_parameter_use` for all REST operations, whose pages show each use in full."""
    parameters = {parameter.key: parameter for parameter in api.parameters}
    for operation in api.standalone_operations:
        if operation.is_rest:
            for key in operation.parameters:
                yield from iter_parameter_use(parameters[key], operation)


def is_tag_title(path: TextPath) -> bool:
    """Return whether a path is that of the title of a tag, or of a group of tags."""
    is_title = path.part.startswith("tag-group.") or (path.part.startswith("tag.") and path.part.endswith(".title"))
    return is_title and path.owner.startswith("sources/")


def iter_api_texts(api: Api) -> Iterator[Described]:
    """Yield every place for a text, whether or not it has one."""
    places = TextPlaces(api)
    for page in _sort_for_catalogs(api):
        place = places.of(page)
        short_group = (page.group or "").partition(".")[0]
        prefix = "/".join(filter(None, (short_group, page.version)))  # `storage/v1`, or `v1` in the core group.
        for definition in page.definitions:
            yield from _iter_definition_texts(definition, place, prefix)
        if isinstance(page, Resource):
            yield from _iter_resource_texts(page, place, f"{prefix} {page.kind}")
        yield from _iter_link_texts(page, place, prefix)
    for parameter in api.parameters:
        yield from iter_parameter_texts(parameter)
    for resource in api.resources:
        place = places.of(resource)
        for operation in resource.operations:
            yield from _iter_operation_texts(operation, place)
    for operation in api.standalone_operations:
        yield from _iter_operation_texts(operation, places.discovery)
    for source in api.sources:
        place = places.sources if source.name else places.discovery
        yield from _iter_source_texts(source, api.standalone_operations, place)


def _sort_for_catalogs(api: Api) -> Iterator[Page]:
    """Yield the model's pages with hand-written fields sorted, so that PO entries do not move on an upgrade.

    The site keeps the author's order. Imported pages, and a hand-written REST API without kinds, are not sorted.
    """
    unsorted_ids = {id(page) for page in find_rest_pages(api)} if is_only_rest_by_hand(api) else set()
    for page in api.pages():
        yield page if page.source or id(page) in unsorted_ids else sort_page_fields(page)


def _iter_source_texts(source: Source, operations: tuple[Operation, ...], place: TextPlace) -> Iterator[Described]:
    """Yield the texts about a whole source document: its overview, tags, servers and security schemes."""
    source_title = source.title or source.name or "API"

    def describe(text: str, part: str, identity: tuple[str, ...] = ()) -> Described:
        path = TextPath(owner=f"sources/{source.name}", part=part)
        return Described(text, path, place, f"{source_title}, {part or 'overview'}", identity=identity)

    yield describe(source.description, part="")
    for tag in source.tags:
        yield describe(tag.description, f"tag.{tag.name}")
    for number, server in enumerate(source.servers, 1):
        yield describe(server.description, f"server.{number}", identity=(server.url,))
        for variable in server.variables:
            yield describe(variable.description, f"server.{number}.{variable.name}", identity=(server.url,))
    for scheme in source.security_schemes:
        yield describe(scheme.description, f"security.{scheme.name}")
        for flow in scheme.flows:
            for scope in flow.scopes:
                yield describe(scope.description, f"security.{scheme.name}.{flow.name}.{scope.name}")

    # The titles of the pages of REST operations, and the headings above them.
    titles = {tag.name: tag.title for tag in source.tags}
    for name in _list_used_tags(source, operations):
        yield describe(titles.get(name) or name, f"tag.{name}.title")
    for group in source.tag_groups:
        yield describe(group.name, f"tag-group.{group.name}")


def _list_used_tags(source: Source, operations: tuple[Operation, ...]) -> list[str]:
    tags: list[str] = []
    for operation in operations:
        if operation.is_rest and operation.source == source.name:
            tags += operation.tags
    return list(dict.fromkeys(tags))


def _iter_example_texts(
    examples: tuple[Example, ...], where: TextPath, place: TextPlace, label: str
) -> Iterator[Described]:
    for number, example in enumerate(examples, 1):
        path = _append_part(where, f"example.{number}")
        identity = (example.media_type, example.name)
        yield Described(example.description, path, place, f"{label}, example", identity=identity)


def _iter_payload_texts(payload: Body | Response, where: TextPath, place: TextPlace, label: str) -> Iterator[Described]:
    operation_id = where.owner.removeprefix("operations/")
    schemas: dict[str, Keywords] = {"schema": payload.facts} if payload.facts else {}
    schemas.update((f"schema.{media.name}", media.facts) for media in payload.content if media.facts)
    if isinstance(payload, Response):
        schemas.update((f"header.{header.name}", header) for header in payload.headers)
    is_http_reason = isinstance(payload, Response) and payload.is_reason
    if not is_http_reason:
        yield Described(payload.description, where, place, label)
    for name, schema in schemas.items():
        yield Described(schema.description, _append_part(where, name), place, f"{label}, {name}")
        repeats_header = name.startswith("header.") and repeats_field_name(schema.title, name.removeprefix("header."))
        is_name = repeats_header or repeats_operation_id(schema.title, operation_id)
        yield from _iter_schema_texts(schema, _append_part(where, name), place, f"{label}, {name}", is_name=is_name)
    yield from _iter_example_texts(payload.examples, where, place, label)


def _iter_definition_texts(definition: Definition, place: TextPlace, prefix: str) -> Iterator[Described]:
    label = f"{prefix} {definition.short_name}".strip()
    yield Described(definition.description, TextPath(owner=definition.name), place, label)
    is_name = has_generated_title(definition)
    yield from _iter_schema_texts(definition, TextPath(owner=definition.name), place, label, is_name=is_name)
    for field in definition.documented_fields:
        where = TextPath(owner=definition.name, field=field.name)
        field_label = f"{label}.{field.name} ({_type_label(field.type)})"
        yield Described(trim_field_description(field, definition), where, place, field_label)
        yield from _iter_schema_texts(field, where, place, field_label, is_name=has_generated_title(field))


def _iter_resource_texts(resource: Resource, place: TextPlace, label: str) -> Iterator[Described]:
    owner = resource.definitions[0].name
    warning = TextPath(owner=owner, part="warning")
    yield Described(resource.deprecation_warning, warning, place, f"{label}, deprecation warning")
    for column in resource.printer_columns:
        where = TextPath(owner=owner, part=f"column.{column.name}")
        yield Described(column.description, where, place, f"{label}, column {column.name} of kubectl get")


def _iter_link_texts(page: Page, place: TextPlace, prefix: str) -> Iterator[Described]:
    for number, link in enumerate(page.links, 1):
        owner = page.definitions[0]
        label = f"{prefix} {owner.short_name}, title of the link to {link.url}".strip()
        yield Described(
            link.text, TextPath(owner=owner.name, part=f"link.{number}"), place, label, identity=(link.url,)
        )


def _iter_schema_texts(
    keywords: Keywords, where: TextPath, place: TextPlace, label: str, *, is_name: bool = False
) -> Iterator[Described]:
    """Yield the texts of a schema other than its description. `is_name` says that the title only repeats a name."""
    yield Described(keywords.title, _append_part(where, "title"), place, f"{label}, title", is_name)
    for number, validation in enumerate(keywords.validations, 1):
        part = _append_part(where, f"validation.{number}")
        yield Described(validation.message, part, place, f"{label}, message of validation rule {number}")
    yield from _iter_example_texts(keywords.examples, where, place, label)
    for enum_value in keywords.meanings:
        name = enum_value.value.text.strip('"')
        part = _append_part(where, f"value.{name}")
        yield Described(enum_value.title, _append_part(part, "title"), place, f"{label}, title of the value {name}")
        yield Described(enum_value.description, part, place, f"{label}, value {name}")
    if keywords.items is not None:
        part = _append_part(where, "items")
        yield Described(keywords.items.description, part, place, f"{label}, each item")
        yield from _iter_schema_texts(keywords.items, part, place, f"{label}, each item")


def _append_part(where: TextPath, part: str) -> TextPath:
    return TextPath(owner=where.owner, field=where.field, part=f"{where.part}.{part}" if where.part else part)


def iter_parameter_texts(parameter: Parameter) -> Iterator[Described]:
    """Yield the texts of a parameter, including the empty ones."""
    where = TextPath(owner=f"parameters/{parameter.key}")
    place = _PARAMETERS
    label = f"{parameter.location} parameter {parameter.name} ({_type_label(parameter.type)})"
    yield Described(parameter.description, where, place, label)
    is_name = has_generated_title(parameter)
    yield from _iter_schema_texts(parameter, where, place, label, is_name=is_name)


def _iter_operation_texts(operation: Operation, place: TextPlace) -> Iterator[Described]:
    owner = f"operations/{operation.id}"
    label = operation.request
    yield Described(operation.summary, TextPath(owner=owner, part="summary"), place, f"{label}, heading")
    yield Described(trim_operation_description(operation), TextPath(owner=owner), place, label)
    code_samples = operation.code_samples if operation.is_rest else ()
    for number, sample in enumerate(code_samples, 1):
        where = TextPath(owner=owner, part=f"code-sample.{number}")
        yield Described(sample.label, where, place, f"{label}, tab of a code sample", identity=(sample.language,))
    if operation.body is not None:
        yield from _iter_payload_texts(operation.body, TextPath(owner=owner, part="body"), place, f"{label}, body")
    for response in operation.responses:
        where = TextPath(owner=owner, part=f"response.{response.code}")
        yield from _iter_payload_texts(response, where, place, f"{label}, response {response.code}")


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
