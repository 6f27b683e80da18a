"""Find the source positions of the parts that a model does not publish. withholding.py removes them from a copy."""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from msgspec import UnsetType
from msgspec.structs import replace

from apiglot.model.api import Api, Keywords
from apiglot.model.types import Json
from apiglot.model.views.pruning import list_payloads
from apiglot.model.views.withholding import Withheld, iter_parts
from apiglot.sources.positions import Positions
from apiglot.sources.prose.enum_values import EnumValues
from apiglot.text.origins import Origin, get_origins

PartPath = tuple[str, ...]
"""Names a part in any form of a model, such as `("GET /lamps", "200")` or `("type", "Lamp", "watts")`."""


class Unpublished(NamedTuple):
    """The model's decision, by position in the sources."""

    parts: set[Origin]
    """The objects to remove, such as operations, responses and fields."""
    statements: set[Origin]
    """The rules, list keys, columns, selectors and scale paths that name one of those fields, and unused scopes."""
    types: set[Origin]
    """The types that `hide` names. Their schemas are removed, but the fields that refer to them stay."""
    exempt: set[Origin]
    """The types and security schemes that are published despite a mark."""
    values: Mapping[Json, Json | UnsetType]
    """The examples that have unpublished fields, each with its replacement."""
    enums: Mapping[Origin, list[EnumValues]]
    """The enum values of the published parts at each position, if a patch removes any."""


def locate_unpublished(
    positions: Positions,
    internal: Withheld,
    hidden: Withheld,
    patched: set[PartPath],
    enums: dict[PartPath, EnumValues],
) -> Unpublished:
    """Return the positions of what `x-internal`, and then `hide`, removed from a traced model, and of `patched` parts.

    A position stays if a published part has it too, such as a parameter that is hidden in only one of its operations.
    """
    public = hidden.api
    type_names = list(dict.fromkeys(definition.name for definition in public.definitions()))
    hidden_types = [positions.types[name].name for name in hidden.types]
    exempt = [name for name in type_names if positions.types[name].internal]
    for source in public.sources:
        exempt += (scheme.name for scheme in source.security_schemes)

    values = hidden.values | internal.values
    # An example that `x-internal` has filtered may be filtered again by `hide`.
    for original, filtered in internal.values.items():
        if isinstance(filtered, Json) and filtered in hidden.values:
            values[original] = hidden.values[filtered]
    origins = _index_parts(positions.api)
    for request, parameters in positions.parameters.items():
        origins |= {(request, each.location, each.name): get_origins(each.name) for each in parameters}
    published = _index_parts(public).keys() - patched
    parts = _locate_removed_parts(origins, published, patched)
    located_enums: dict[Origin, list[EnumValues]] = {}
    for path in published.intersection(enums):
        for origin in origins.get(path, ()):
            located_enums.setdefault(origin, []).append(enums[path])
    return Unpublished(
        parts=parts,
        statements=_locate_statements(positions.api) - _locate_statements(public),
        types=_locate(hidden_types) - _locate(type_names),
        exempt=_locate(exempt) - parts,
        values=values,
        enums=located_enums,
    )


def find_patched_parts(imported: Api, patched: Api, shown: Api, *, with_removals: bool) -> set[PartPath]:
    """Return the parts that a patch marks or removes. `imported` and `shown` lack the internal parts."""
    # A patch can rename a parameter, but cannot change its key.
    parameters = (*patched.parameters, *imported.parameters)
    before, after, published = (_index_parts(replace(api, parameters=parameters)) for api in (imported, patched, shown))
    marked = (before.keys() & after.keys()) - published.keys()
    if not with_removals:
        return marked
    # A copy lacks what a patch adds. So it keeps the whole of a corrected server or inline type, and of a part whose
    # role a new one has taken, such as a response 200 that the patch has changed to 201.
    dropped = before.keys() - after.keys()
    outermost = {path for path in dropped if path[:-1] not in dropped and not _is_declaration(path)}
    taken_roles = set(map(_name_role, after.keys() - before.keys()))
    # Beside a successful response that stays, a dropped one is not needed, and may be private.
    taken_roles -= {_name_role(path) for path in before.keys() & published.keys() if _is_success(path)}
    return marked | {path for path in outermost if _name_role(path) not in taken_roles}


def compare_enums(imported: Api, patched: Api) -> dict[PartPath, EnumValues]:
    """Return the enum values of each part, or nothing if the patches remove no value."""
    before, after = _index_enums(imported, imported), _index_enums(patched, imported)
    enums = {}
    for path, stated in before.items():
        # A copy can keep a part that the patch has replaced. But a dropped type may be one constant of a `oneOf`.
        enums[path] = EnumValues(stated, shown=after.get(path, set() if _is_declaration(path) else stated))
    return enums if any(stated - shown for stated, shown in enums.values()) else {}


def _index_enums(api: Api, imported: Api) -> dict[PartPath, set[Json]]:
    """Return the values that pages list for each part. A parameter keeps the name that it has in `imported`."""
    enums: dict[PartPath, set[Json]] = {}
    for definition in api.definitions():
        path = "type", definition.name
        enums[path] = set(_iter_values(definition))
        enums |= {(*path, field.name): set(_iter_values(field)) for field in definition.documented_fields}
    parameters = {parameter.key: parameter for parameter in api.parameters}
    names = {each.key: (each.location, each.name) for each in (*api.parameters, *imported.parameters)}
    for operation in api.operations():
        request = operation.request
        enums |= {(request, *names[key]): set(_iter_values(parameters[key])) for key in operation.parameters}
        for payload in list_payloads(operation):
            code = getattr(payload, "code", "body")
            enums[request, code] = set(_iter_values(payload.facts, *(media.facts for media in payload.content)))
        for response in operation.responses:
            enums |= {(request, response.code, header.name): set(_iter_values(header)) for header in response.headers}
    return enums


def _iter_values(*parts: Keywords | None) -> Iterator[Json]:
    for keywords in filter(None, parts):
        yield from (*keywords.enum, *(meaning.value for meaning in keywords.values), *_iter_values(keywords.items))


def _name_role(path: PartPath) -> PartPath:
    """Return one name for all security schemes of a source, and one for all successful responses of an operation."""
    return path[:-1] if _is_success(path) or path[0] == "scheme" else path


def _is_success(path: PartPath) -> bool:
    return re.fullmatch("[23]..|default", " ".join(path[1:])) is not None


def _locate_removed_parts(
    parts: Mapping[PartPath, Iterable[Origin]], published: set[PartPath], patched: set[PartPath]
) -> set[Origin]:
    """Return the positions that only removed parts have."""
    # A field and its inline type have one position, so the two are judged apart.
    kept: set[tuple[Origin, bool]] = set()
    removed: set[tuple[Origin, bool]] = set()
    for path, origins in parts.items():
        owners = {path[:end] for end in range(1, len(path))}.intersection(parts)
        if not owners <= published:
            continue  # It goes with its owner, unless a public `$ref` leads to it.
        places = {(origin, _is_declaration(path)) for origin in origins}
        if path in published:
            kept |= places
        elif path in patched or not _is_declaration(path):
            removed |= places
    return {origin for origin, _ in removed - kept}


def _is_declaration(path: PartPath) -> bool:
    """Return whether a part is a type, server or tag. Unless an overlay marks it, the document decides if it stays."""
    return path[0] in ("server", "tag") or path[:-1] == ("type",)


def _index_parts(api: Api) -> dict[PartPath, Iterable[Origin]]:
    """Return the parts of a model, with their positions if it is traced."""
    parts: dict[PartPath, Iterable[Origin]] = {}
    for source in api.sources:
        parts |= {("scheme", source.name, scheme.name): get_origins(scheme.name) for scheme in source.security_schemes}
        parts |= {("server", source.name, server.url): _locate_owners([server.url]) for server in source.servers}
        parts |= {("tag", source.name, tag.name): _locate_owners([tag.name]) for tag in source.tags}
    for definition in api.definitions():
        path = "type", definition.name
        parts[path] = get_origins(definition.name)
        parts |= {(*path, field.name): get_origins(field.name) for field in definition.documented_fields}
    parameters = {parameter.key: parameter for parameter in api.parameters}
    for operation in api.operations():
        request, origins = operation.request, get_origins(operation.id)
        parts[request,] = origins
        # Equal parameters share one record, so only `Positions.parameters` has their positions.
        parts |= {(request, parameters[key].location, parameters[key].name): () for key in operation.parameters}
        if operation.body:
            # In Swagger 2, the body is a parameter, which only its description locates.
            own = {origin.child("requestBody") for origin in origins}
            parts[request, "body"] = own | _locate_owners([operation.body.description])
        for response in operation.responses:
            parts[request, response.code] = get_origins(response.code)
            parts |= {(request, response.code, header.name): get_origins(header.name) for header in response.headers}
    return parts


def _locate_statements(api: Api) -> set[Origin]:
    """Return the positions of OAuth scopes, and of what `remove_mentions` can remove."""
    flows = [flow for source in api.sources for scheme in source.security_schemes for flow in scheme.flows]
    scopes = _locate(scope.name for flow in flows for scope in flow.scopes)
    texts: list[str] = []
    for part in iter_parts(api):
        if isinstance(part, Keywords):
            texts += (*part.list_map_keys, *(validation.rule for validation in part.validations))
    for kind in api.resources:
        texts += (*kind.selectable_fields, *(column.json_path for column in kind.printer_columns))
        if kind.scale_subresource:
            texts.append(kind.scale_subresource.spec_replicas_path)
    return scopes | _locate_owners(texts)


def _locate(names: Iterable[str]) -> set[Origin]:
    """Return the source positions that names carry as traced strings; see `text/origins.py`."""
    return {origin for name in names for origin in get_origins(name)}


def _locate_owners(texts: Iterable[str]) -> set[Origin]:
    """Return the positions of the objects and lists that contain some traced strings."""
    return {Origin(file, pointer[:-1]) for file, pointer in _locate(texts)}
