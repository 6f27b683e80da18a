"""Look up the texts of the model that a place in a source became. Overlays and message contexts name those texts.

The relation is many to many: the model repeats a response for each operation that refers to it and a field for each
type that inherits it, and it stores equal types and parameters once.

This is a source map, inverted. In a traced import, each string remembers its file and key path, which `get_origins`
returns. So `components/schemas/Pet/properties/name/description` leads to the `TextPath` of the field `name` of Pet.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import chain

from msgspec.structs import replace

from apiglot.i18n.extraction.texts import (
    TextPath,
    find_untrimmed_descriptions,
    iter_api_texts,
    iter_descriptions,
    iter_parameter_texts,
    iter_parameter_use,
)
from apiglot.model.api import Api, Definition, Field, Operation, Parameter
from apiglot.model.types import Array, Map
from apiglot.sources.positions import Positions
from apiglot.text.origins import Origin, get_origins

_LocatedText = tuple[TextPath, Iterable[Origin]]
"""The path of a text in the model, and its positions in the sources."""


def index_texts(api: Api) -> dict[TextPath, str]:
    """Return every text of a model, with the boilerplate that pages omit."""
    return {described.path: described.text for described in iter_descriptions(api)} | find_untrimmed_descriptions(api)


def index_paths(
    positions: Positions, views: Iterable[Api], stored: Api, *, by_use: bool
) -> dict[Origin, list[TextPath]]:
    """Return the paths of the texts that each place became. A missing description has the place where it would be.

    Args:
        positions: The traced import.
        views: Its model, or views of that model, in which some texts have other paths.
        stored: The project's model, which has the keys of the parameters.
        by_use: Give a REST parameter its path in each operation instead of its key.
    """
    paths_by_origin: defaultdict[Origin, list[TextPath]] = defaultdict(list)
    for view in views:
        located = chain(
            _locate_texts(view),
            _locate_schema_descriptions(view),
            _locate_reason_phrases(view),
            _locate_parameters(positions, view, stored, by_use=by_use),
        )
        for path, origins in located:
            for origin in origins:
                paths_by_origin[origin].append(path)
    return {origin: list(dict.fromkeys(paths)) for origin, paths in paths_by_origin.items()}


def _locate_texts(api: Api) -> Iterator[_LocatedText]:
    """Locate the texts that messages are extracted from, except those of parameters."""
    untrimmed = find_untrimmed_descriptions(api)
    for described in iter_api_texts(replace(api, parameters=())):
        text = untrimmed.get(described.path, described.text)
        origins = get_origins(text)
        # Like a missing description, an empty one has a single place where an overlay's text can go.
        yield described.path, origins if text else origins[:1]


def _locate_schema_descriptions(api: Api) -> Iterator[_LocatedText]:
    """Locate the descriptions that an overlay can add to types, to fields and to their items."""
    # An inline object has the same place as its field. The field's path comes first.
    schemas: dict[TextPath, Field | Definition] = {}
    for definition in api.definitions():
        for field in definition.documented_fields:
            schemas[TextPath(owner=definition.name, field=field.name)] = field
    for definition in api.definitions():
        schemas[TextPath(owner=definition.name)] = definition

    for path, schema in schemas.items():
        if not schema.description:
            yield path, _locate_description(schema.name)
    for path, schema in schemas.items():
        yield from _locate_item_descriptions(path, schema)


def _locate_item_descriptions(path: TextPath, schema: Field | Definition) -> Iterator[_LocatedText]:
    """Locate each level of nested items. In a list of maps, the part `items.items` is `items/additionalProperties`."""
    type_ = schema.type
    keys = []
    while isinstance(type_, Array | Map):
        if isinstance(type_, Array):
            keys.append("items")
            type_ = type_.items
        else:
            keys.append("additionalProperties")
            type_ = type_.values
        part = ".".join(["items"] * len(keys))
        yield replace(path, part=part), _locate_description(schema.name, *keys)


def _locate_reason_phrases(api: Api) -> Iterator[_LocatedText]:
    """Locate the descriptions of responses that only repeat HTTP's phrase, such as "OK". They have no messages."""
    for operation in api.operations():
        for response in operation.responses:
            if response.is_reason:
                path = TextPath(owner=f"operations/{operation.id}", part=f"response.{response.code}")
                yield path, get_origins(response.description)


def _locate_parameters(positions: Positions, view: Api, stored: Api, *, by_use: bool) -> Iterator[_LocatedText]:
    """Locate the texts of parameters. The traced import may give them other keys than the `stored` model has."""
    stored_keys = _index_parameter_keys(stored)
    shown = {parameter.key: parameter for parameter in view.parameters}
    for operation in view.operations():
        traced_keys = positions.operations[operation.request].parameters
        traced_parameters = positions.parameters.get(operation.request, ())
        for traced_key, parameter in zip(traced_keys, traced_parameters, strict=False):
            if by_use and operation.is_rest:
                yield from _locate_parameter_use(parameter, shown.get(traced_key, parameter), operation)
            elif key := stored_keys.get((operation.request, parameter.location, parameter.name)):
                for described in iter_parameter_texts(replace(parameter, key=key)):
                    yield described.path, get_origins(described.text)
                if not parameter.description:
                    yield TextPath(owner=f"parameters/{key}"), _locate_description(parameter.name)


def _index_parameter_keys(api: Api) -> dict[tuple[str, str, str], str]:
    """Return the key of each parameter by request, location and name, such as `("GET /pets", "query", "limit")`."""
    parameters = {parameter.key: parameter for parameter in api.parameters}
    keys: dict[tuple[str, str, str], str] = {}
    for operation in api.operations():
        for key in operation.parameters:
            keys[operation.request, parameters[key].location, parameters[key].name] = key
    return keys


def _locate_parameter_use(traced: Parameter, shown: Parameter, operation: Operation) -> Iterator[_LocatedText]:
    """Locate a parameter's texts in one operation. Pages add those of inline alternatives, as the values of an enum."""
    texts = {path: described.text for described, path in iter_parameter_use(shown, operation)}
    texts |= {path: described.text for described, path in iter_parameter_use(traced, operation)}
    for path, text in texts.items():
        yield path, get_origins(text)


def _locate_description(name: str, *keys: str) -> list[Origin]:
    """Return the position of the `description` key of the part with a traced `name`, or of the schema at `keys`."""
    return [Origin(file, (*pointer, *keys, "description")) for file, pointer in get_origins(name)[:1]]
