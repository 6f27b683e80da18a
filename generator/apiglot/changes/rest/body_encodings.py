"""Compare how the bodies of a REST operation are written: the encoding of a form's fields, and the names in XML.

`xml` and `encoding` matter only in some media types, so the comparison starts at the bodies, not at the schemas.
A range such as `*/*` does not count as XML.

For example, `explode: false` on a form's list turns `tag=a&tag=b` into `tag=a,b`. The schema is the same, but old
clients break. A keyword that one side's import did not read is "unknown", and is not compared.
"""

from collections.abc import Iterator
from typing import NamedTuple

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.changes.models import Index, ModelPair
from apiglot.changes.rest.media_types import fill_content, find_successor, match_media_types
from apiglot.changes.rest.xml_names import XmlComparer
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.model.api import Body, Encoding, MediaType, Operation, Response, Source
from apiglot.model.media_types import SERIALIZATION_KEYWORDS, find_syntax, is_form
from apiglot.model.types import AnyType, Array, Map, Object, OneOf

_RULE = "serialization-changed"
_FORM_KEYWORDS = SERIALIZATION_KEYWORDS - {"xml"}
_EXPLODED = "form, exploded"
_NO_STYLE = ""


class _FormField(NamedTuple):
    node: SchemaNode
    encoding: Encoding


class EncodingComparer:
    """Compares the XML and the forms of the operations in two models."""

    def __init__(self, models: ModelPair) -> None:
        self._models = models
        self._xml = XmlComparer(models)

    def compare(
        self, base: Operation, revision: Operation, request: Location, response: Location, unknown: frozenset[str]
    ) -> Iterator[Change]:
        """Yield the changes to one operation. The locations carry the two directions."""
        knows_xml = "xml" not in unknown

        for old, new, payload_location in _pair_payloads(base, revision, request, response):
            for old_media, new_media in match_media_types(old, new):
                compares_xml = find_syntax(old_media.name) == "xml" and knows_xml
                compares_form = is_form(old_media.name) and unknown.isdisjoint(_FORM_KEYWORDS)
                if not (compares_xml or compares_form):
                    continue

                old_schema = _resolve(old, old_media, self._models.base)
                new_schema = _resolve(new, new_media, self._models.revision)
                location = payload_location.with_schemas(old_schema, new_schema)
                if compares_xml:
                    yield from self._xml.compare(location)
                elif isinstance(old, Body) and isinstance(new, Body):
                    old_form = _read_form(old, old_media, self._models.base.get_source(base), old_schema)
                    new_form = _read_form(new, new_media, self._models.revision.get_source(revision), new_schema)
                    yield from self._compare_forms(old_form, new_form, location, knows_xml=knows_xml)

    def _compare_forms(
        self, base: dict[str, _FormField], revision: dict[str, _FormField], form: Location, *, knows_xml: bool
    ) -> Iterator[Change]:
        for name in sorted(base.keys() & revision.keys()):
            old, new = base[name].encoding, revision[name].encoding
            # In Swagger 2, one encoding applies to all media types.
            media_type = old.media_type or new.media_type
            owner = form.extend(f" ({media_type})") if media_type else form
            location = owner.enter_field(name, base[name].node, revision[name].node)

            yield from _compare_encodings(old, new, location)
            if knows_xml and find_syntax(old.content_type) == find_syntax(new.content_type) == "xml":
                yield from self._xml.compare(location, name)


def _pair_payloads(
    base: Operation, revision: Operation, request: Location, response: Location
) -> Iterator[tuple[Body | Response, Body | Response, Location]]:
    if base.body and revision.body:
        old_body = fill_content(base.body, base.consumes)
        new_body = fill_content(revision.body, revision.consumes)
        yield old_body, new_body, request.extend(" body")
    new_responses = {new.code: new for new in revision.responses}
    for old in base.responses:
        if new := new_responses.get(old.code):
            location = response.extend(f" response {old.code}")
            yield fill_content(old, base.produces), fill_content(new, revision.produces), location


def _resolve(payload: Body | Response, media: MediaType, index: Index) -> SchemaNode:
    owner = media if media.type else payload
    return SchemaNode(owner.type or AnyType(), owner.facts, index.definitions)


def _list_alternatives(node: SchemaNode) -> list[SchemaNode]:
    if isinstance(node.type, OneOf):
        return [SchemaNode(option, None, node.definitions) for option in node.type.options]
    return [node]


def _read_form(body: Body, media: MediaType, source: Source, form: SchemaNode) -> dict[str, _FormField]:
    """Return the fields of a form and of its alternatives, each with its encoding."""
    stated = {encoding.field: encoding for encoding in body.encoding if encoding.media_type in (media.name, "")}
    # Imports up to 0.22.0 dropped `contentMediaType`, so a file without a type may have had one.
    may_lack_types = "contentMediaType" in {each.what for each in source.left_out} - {*source.misplaced_keywords}
    fields = {}
    for owner in (*_list_alternatives(form), form):
        for name in owner.fields:
            node = owner.get_child(name)
            # Swagger 2 joins items with commas by default, which models before format 4 do not store.
            is_joined = source.format == "openapi-v2" and isinstance(node.type, Array)
            unstated = Encoding(field=name, explode=False if is_joined else None)
            values = [each.item if isinstance(each.type, Array) else each for each in _list_alternatives(node)]
            may_lack_type = may_lack_types and any(value.format == "binary" for value in values)
            if stated.get(name, unstated).content_type or not may_lack_type:
                fields[name] = _FormField(node, stated.get(name, unstated))
    return fields


def _compare_encodings(old: Encoding, new: Encoding, location: Location) -> Iterator[Change]:
    """Compare two encodings for the kinds of value that both sides allow. A new type is reported by itself."""
    if old == new:
        return
    new_kinds = {type(node.type) for node in _list_alternatives(location.context.new)}
    for value in _list_alternatives(location.context.old):
        if type(value.type) not in new_kinds:
            continue
        if change := _compare_value_encodings(old, new, value, location):
            yield change


def _compare_value_encodings(old: Encoding, new: Encoding, value: SchemaNode, location: Location) -> Change | None:
    old_style, new_style = _format_style(old, value), _format_style(new, value)
    old_types, new_types = _list_content_types(old, value), _list_content_types(new, value)
    if old_style != new_style:
        # Editions of OpenAPI disagree on whether an object without a style is exploded or sent as JSON.
        may_be_same = {old_style, new_style} == {_NO_STYLE, _EXPLODED} and not (old.content_type or new.content_type)
        before = old_style or ", ".join(old_types)
        after = new_style or ", ".join(new_types)
        return location.create_change(_RULE, before, after, adjustment="undecided" if may_be_same else "")

    # An old client sends the old types in a request, and accepts only those in a response.
    sent, accepted = (new_types, old_types) if location.direction == "response" else (old_types, new_types)
    if all(find_successor(name, accepted) for name in sent):
        return None
    # Many servers ignore the content type of a part.
    return location.create_change(_RULE, ", ".join(old_types), ", ".join(new_types), adjustment="undecided")


def _format_style(encoding: Encoding, node: SchemaNode) -> str:
    """Return the style of a form's field, or `_NO_STYLE` if it is sent as one value in its content type."""
    has_style = encoding.style or encoding.explode is not None or encoding.allow_reserved
    is_object = isinstance(node.type, Map | Object)
    uses_style = isinstance(node.type, Array) or (is_object and has_style)
    if not uses_style:
        return _NO_STYLE

    style = encoding.style or "form"
    explodes_by_default = style == "form"
    is_exploded = explodes_by_default if encoding.explode is None else encoding.explode
    # Exploded items have no delimiter, and `deepObject` has one spelling.
    return _EXPLODED if is_exploded and style != "deepObject" else style


def _list_content_types(encoding: Encoding, node: SchemaNode) -> list[str]:
    """Return the content types of a form's field, or the one that OpenAPI assumes."""
    if encoding.content_type:
        return [name.strip() for name in encoding.content_type.split(",")]
    value = node.item if isinstance(node.type, Array) else node
    if isinstance(value.type, Array | Map | Object):
        return ["application/json"]
    is_binary = value.format == "binary" or value.type == AnyType()
    return ["application/octet-stream" if is_binary else "text/plain"]
