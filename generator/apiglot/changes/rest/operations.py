"""Compare operations with their parameters, bodies and responses.

Operations are paired by URL, and each pair is compared with relative paths such as `query limit`. Equal changes are
then merged, so a parameter that 30 operations lose is one change that lists all 30.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.changes.change import Change, severity_order
from apiglot.changes.location import Location
from apiglot.changes.models import Index, ModelPair, Part, get_keywords
from apiglot.changes.rest.access import compare_access
from apiglot.changes.rest.body_encodings import EncodingComparer
from apiglot.changes.rest.media_types import (
    compare_response_media_types,
    knows_each_response,
    match_media_types,
    media_type_row,
    pair_by_media_type,
    spell_out_media_types,
)
from apiglot.changes.rest.operation_ids import compare_ids, has_derived_id
from apiglot.changes.rest.operation_urls import PLACEHOLDER, match_operations
from apiglot.changes.rest.parameter_values import excuse_same_text
from apiglot.changes.rest.query_objects import ParameterKey, Parameters, find_query_objects
from apiglot.changes.rest.unread_parts import UnreadParts
from apiglot.changes.rules import generalize_variant
from apiglot.changes.schemas.constraints import compare_descriptions
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.schemas.structure import FIELD, SchemaComparer
from apiglot.changes.shared_changes import assign_operations
from apiglot.changes.tables import Comparison, compare_records, flag_row, value_row
from apiglot.model.api import Body, Field, Keywords, Operation, Parameter, Response
from apiglot.model.types import AnyType, Array, Map, Object, OneOf, Scalar, Type, unquote_scalar

_Input = Parameter | Body | Field


class _Occurrence(NamedTuple):
    """A change to one operation, with a path relative to that operation."""

    request: str
    change: Change


def compare_operations(models: ModelPair) -> Iterator[Change]:
    """Yield the changes to all operations. The same change to many operations is reported once."""
    new_requests = match_operations(models.base, models.revision)
    yield from _report_unmatched("operation-removed", models.base, matched=set(new_requests))
    yield from _report_unmatched("operation-added", models.revision, matched=set(new_requests.values()))

    encodings = EncodingComparer(models)
    occurrences: list[_Occurrence] = []
    for old_request, new_request in sorted(new_requests.items()):
        base, _ = models.base.operations[old_request]
        revision, location = models.revision.operations[new_request]
        changes = _compare_operation(base, revision, location, models, encodings)
        occurrences += (_Occurrence(new_request, change) for change in changes)
    yield from _merge_equal_changes(occurrences)


def _merge_equal_changes(occurrences: Iterable[_Occurrence]) -> tuple[Change, ...]:
    groups: defaultdict[tuple[object, ...], list[_Occurrence]] = defaultdict(list)
    for occurrence in occurrences:
        groups[_identify_difference(occurrence.change)].append(occurrence)
    return tuple(map(_merge_changes, groups.values()))


def _identify_difference(change: Change) -> tuple[object, ...]:
    """Return what the changes to several operations must have in common to be reported as one."""
    operands = (change.base, change.revision, change.contents)
    return change.rule, generalize_variant(change.variant), change.path, *operands, change.deprecated, change.sunset


def _report_unmatched(rule: str, index: Index, matched: set[str]) -> Iterator[Change]:
    for request in sorted(index.operations.keys() - matched):
        operation, location = index.operations[request]
        location = replace(location, path=request, label=request, used_by=1)
        change = replace(location.create_change(rule), operations=(request,))
        if rule == "operation-removed":
            change = replace(change, deprecated=operation.deprecated, sunset=operation.sunset)
        yield change


def _merge_changes(occurrences: list[_Occurrence]) -> Change:
    """Merge the same change to several operations. It gets the most severe of their verdicts."""
    worst = min((change for _, change in occurrences), key=severity_order)
    if worst.type:  # It is a change to a type, which the operations only led to.
        return worst
    if any(change.variant != worst.variant for _, change in occurrences):  # Only some unions have a discriminator.
        worst = replace(worst, variant=generalize_variant(worst.variant))
    owners = {request: (change.gvk, change.page) for request, change in occurrences}
    inner_occurrences = []
    for request, change in occurrences:
        inner_occurrences += [_Occurrence(request, difference) for difference in change.differences]
    merged = replace(worst, differences=_merge_equal_changes(inner_occurrences))
    return assign_operations(merged, worst.path.strip(), owners)


def _compare_operation(
    base: Operation, revision: Operation, location: Location, models: ModelPair, encodings: EncodingComparer
) -> Iterator[Change]:
    """Yield the changes to one operation, with paths relative to it."""
    if has_derived_id(base) and has_derived_id(revision):
        base = replace(base, id=revision.id)
    base = spell_out_media_types(base, is_handwritten=models.base.gaps.is_handwritten(base))
    revision = spell_out_media_types(revision, is_handwritten=models.revision.gaps.is_handwritten(revision))
    unread = UnreadParts(base, revision, models)
    base, revision = unread.blank_operations()

    # Media types are compared per response where possible. The row for `produces` must then find no difference.
    remaining = base
    if location.is_rest and knows_each_response(base) and knows_each_response(revision):
        yield from compare_response_media_types(base, revision, location)
        remaining = replace(base, produces=revision.produces)
    yield from compare_records(_join_texts(remaining), _join_texts(revision), location, OPERATION)

    request = response = location
    if location.is_rest:
        request = replace(location, direction="request")
        response = replace(location, direction="response")
    # The API sends a webhook's request, and the client sends its response.
    if base.webhook:
        request, response = response, request

    yield from compare_access(base, revision, request, models)
    yield from _compare_parameters(base, revision, request, models, unread)
    if base.body != revision.body:
        yield from _compare_bodies(base.body, revision.body, request, models)
    if base.responses != revision.responses:
        yield from _compare_responses(base, revision, response, models)
    yield from encodings.compare(base, revision, request, response, unread.keywords)


def _compare_parameters(
    base: Operation, revision: Operation, location: Location, models: ModelPair, unread: UnreadParts
) -> Iterator[Change]:
    old = _index_parameters(base, models.base, unread)
    new = _index_parameters(revision, models.revision, unread)
    # A webhook's query objects stay whole, because its receiver may rely on a required member.
    if old != new and not base.webhook:
        yield from _spread_query_objects(old, new, location, models)
    for key, parameter in (old | new).items():
        if old.get(key) == new.get(key):
            continue
        parameter_location = location.extend(f"{parameter.location} {parameter.name}")
        if key in old and key in new:
            yield from _compare_schemas(_align_default(old[key], new[key]), new[key], parameter_location, models)
        else:
            yield _compare_presence("parameter", old.get(key), new.get(key), parameter_location, models)


def _spread_query_objects(
    old: dict[ParameterKey, Parameter], new: dict[ParameterKey, Parameter], location: Location, models: ModelPair
) -> list[Change]:
    """If one side groups `page` and `size` in an object, put those two in its place in `old` or `new`.

    Returns:
        A note for each such object, and the changes that its own rules make.
    """
    base = Parameters(dict(old), models.base.definitions)
    revision = Parameters(dict(new), models.revision.definitions)
    changes: list[Change] = []
    for parameters, side, other in ((old, base, revision), (new, revision, base)):
        for members, rules in find_query_objects(side, other, is_revision=side is revision):
            del parameters[rules.slot]
            parameters.update(members)
            separate = ("separate parameters", Parameter(key="", name=rules.name, location="query", type=Object()))
            grouped = ("one object", rules)
            (old_form, before), (new_form, after) = (separate, grouped) if side is revision else (grouped, separate)
            at_object = location.extend(f"query {rules.name}")
            changes.append(at_object.create_change("serialization-changed", old_form, new_form, adjustment="respelled"))
            changes += _compare_schemas(before, after, at_object, models)
    return changes


def _join_texts(operation: Operation) -> Operation:
    """Move the summary into the description, so that the two are compared as one text."""
    texts = dict.fromkeys(filter(None, (operation.summary, operation.description)))
    return replace(operation, summary="", description="\n\n".join(texts))


def _index_parameters(operation: Operation, index: Index, unread: UnreadParts) -> dict[ParameterKey, Parameter]:
    """Key parameters as the server identifies them: path parameters by position, headers regardless of case."""
    placeholders = PLACEHOLDER.findall(operation.path)
    parameters: dict[ParameterKey, Parameter] = {}
    for key in operation.parameters:
        parameter = unread.blank_parameter(index.parameters[key])
        if parameter.location == "path" and parameter.name in placeholders:
            parameters["path", placeholders.index(parameter.name)] = parameter
        elif parameter.location == "header":
            parameters["header", parameter.name.lower()] = parameter
        else:
            parameters[parameter.location, parameter.name] = parameter
    return parameters


def _align_default(base: Parameter, revision: Parameter) -> Parameter:
    """Return the base with the revision's default if only quotes differ. `"false"` and `false` are sent alike."""
    old, new = base.default, revision.default
    if old is UNSET or new is UNSET:
        return base
    is_same_text = unquote_scalar(old) == new or old == unquote_scalar(new)
    return replace(base, default=new) if is_same_text else base


def _compare_presence(
    subject: str, base: _Input | None, revision: _Input | None, location: Location, models: ModelPair
) -> Change:
    """Report a parameter, body or header that only one side has."""
    variant = "required" if revision and revision.required else ""
    old_type = base.type if base else None
    new_type = revision.type if revision else None
    change = location.compare_optional(subject, old_type, new_type, variant=variant)
    if not isinstance(base, Keywords):  # Only a removed parameter or header can have been deprecated.
        return change
    resolved = SchemaNode(base.type, base, models.base.definitions)
    return replace(change, deprecated=base.deprecated, sunset=resolved.keywords.sunset)


def _compare_bodies(
    base: Body | None, revision: Body | None, location: Location, models: ModelPair
) -> Iterator[Change]:
    if not (base and revision):
        yield _compare_presence("body", base, revision, location, models)
        return
    if base.required != revision.required:
        yield location.create_change("body-became-required" if revision.required else "body-became-optional")
    for suffix, old, new in pair_by_media_type(base, revision):
        yield from _compare_schemas(old, new, location.extend(f" body{suffix}"), models)


def _compare_responses(base: Operation, revision: Operation, location: Location, models: ModelPair) -> Iterator[Change]:
    old = {response.code: response for response in base.responses}
    new = {response.code: response for response in revision.responses}
    for code in sorted(old.keys() | new.keys()):
        if code not in old:
            yield location.compare_optional("response", None, code)
        elif code not in new:
            loses_success = location.is_rest and code.startswith("2") and "2XX" not in new
            yield location.compare_optional("response", code, None, variant="success" if loses_success else "")
        else:
            response_location = location.extend(f" response {code}")
            yield from _compare_response_bodies(old[code], new[code], response_location, models)
            yield from _compare_headers(old[code], new[code], response_location.extend(" header "), models)


def _compare_response_bodies(
    base: Response, revision: Response, owner: Location, models: ModelPair
) -> Iterator[Change]:
    # Swagger 2 has no media types per response.
    keeps_media_type = any(match_media_types(base, revision)) if base.content else bool(revision.content)
    for suffix, old, new in pair_by_media_type(base, revision):
        location = owner.extend(suffix)
        was_file = old.type and SchemaNode(old.type, None, models.base.definitions).format == "binary"
        # OpenAPI 3.1 describes a file by its media type alone: `image/png: {}`.
        if was_file and keeps_media_type and new.type in (None, AnyType()):
            yield location.create_change("type-changed", old.type, new.type or "", variant="same-shape")
            yield from _compare_schemas(old, replace(new, type=old.type), location, models)
        else:
            yield from _compare_schemas(old, new, location, models)


def _compare_headers(base: Response, revision: Response, location: Location, models: ModelPair) -> Iterator[Change]:
    old = {header.name.lower(): header for header in base.headers}
    new = {header.name.lower(): header for header in revision.headers}
    for name in sorted(old.keys() | new.keys()):
        if name in old and name in new:
            yield from _compare_schemas(old[name], new[name], location.extend(name), models)
        else:
            yield _compare_presence("field", old.get(name), new.get(name), location.extend(name), models)


def _compare_schemas(base: Part, revision: Part, location: Location, models: ModelPair) -> Iterator[Change]:
    """Yield the changes to the type, constraints and texts of a part that both sides have."""
    old_keywords, new_keywords = _collect_keywords(base), _collect_keywords(revision)
    if not (base.type and revision.type):
        if base.type:
            yield location.create_change("type-changed", base.type, "")
        elif revision.type:
            yield location.create_change("type-changed", "", revision.type, variant="compatible")
        if old_keywords.description != new_keywords.description:
            yield from compare_descriptions(old_keywords, new_keywords, location)
        return

    old = SchemaNode(base.type, old_keywords, models.base.definitions)
    new = SchemaNode(revision.type, new_keywords, models.revision.definitions)
    rows = FIELD if isinstance(base, Field) else PARAMETER
    location = location.with_schemas(old, new)
    changes = SchemaComparer().compare_values(old_keywords, new_keywords, location, rows)
    if isinstance(revision, Parameter) and location.direction == "request":
        changes = excuse_same_text(changes, revision, location)
    yield from changes


def _collect_keywords(part: Part) -> Keywords:
    """Return the constraints of a part, with the description and examples that a body or response has beside them."""
    keywords = get_keywords(part)
    if isinstance(part, Body | Response):
        return replace(keywords, description=part.description, examples=part.examples + keywords.examples)
    return keywords


def _compare_serialization(base: Parameter, revision: Parameter, location: Location) -> Iterator[Change]:
    """Report a new `style` or `explode`. `explode` only changes how collections are written."""
    old_style, _ = base.serialization
    new_style, _ = revision.serialization
    is_identical = base.serialization == revision.serialization
    was_collection = _can_explode(location.context.old, old_style)
    # `explode` has no effect on a list that became a single value, and `type-changed` already reports that.
    is_moot = old_style == new_style and was_collection and isinstance(location.context.new.type, Scalar)
    is_equivalent = is_identical or is_moot or (old_style == new_style and not was_collection)
    change = location.create_change(
        "serialization-changed",
        _format_serialization(base),
        _format_serialization(revision),
        adjustment="equivalent" if is_equivalent else "",
    )
    # Stating a default changes nothing, but a row that yields nothing would be reported as `unclassified`.
    yield replace(change, level="hidden") if is_identical or is_moot else change


def _can_explode(schema: SchemaNode, style: str) -> bool:
    """Return whether a parameter is a collection, or a union of which `explode` affects an alternative."""
    if not isinstance(schema.type, OneOf):
        return isinstance(schema.type, Array | Map | Object)
    # In the `simple` style of paths and headers, a list is `1,2` either way.
    affected = (Map, Object) if style == "simple" else (Array, Map, Object)
    types: list[Type] = [schema.type]
    for type_ in types:  # The list grows during the loop.
        if isinstance(type_, OneOf):
            options = {SchemaNode(option, None, schema.definitions).type for option in type_.options}
            types += options.difference(types)
    return any(isinstance(type_, affected) for type_ in types)


def _format_serialization(parameter: Parameter) -> str:
    style, explode = parameter.serialization
    return f"{style}, exploded" if explode else style


PARAMETER: tuple[Comparison, ...] = (
    flag_row("required", "parameter-became-required", "parameter-became-optional"),
    (("style", "explode"), _compare_serialization),
    (("type",), None),  # `SchemaComparer` compares it.
    (("key", "name", "location", "allow_reserved"), None),  # Ignored once two parameters are paired.
)
"""The attributes that a parameter adds to `Keywords`."""

OPERATION: tuple[Comparison, ...] = (
    (("id",), compare_ids),
    value_row("action", "operation-action-changed"),
    value_row("kind", "operation-kind-changed"),
    (("description",), compare_descriptions),
    flag_row("deprecated", "deprecation-added", "deprecation-removed"),
    value_row("sunset", "sunset-changed"),
    media_type_row("consumes"),
    media_type_row("produces"),
    (("servers", "server_defaults", "security"), None),  # `compare_access` compares these.
    (("parameters", "body", "responses"), None),  # `_compare_operation` compares these.
    (("method", "path"), None),  # `match_operations` pairs operations by these.
    # These describe the page or the import, not the API.
    (("code_samples", "internal", "tag", "other_tags", "badges", "source", "api_type", "unread_parameters"), None),
)
"""How each attribute of an operation is compared."""
