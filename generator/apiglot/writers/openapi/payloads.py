"""Write the data that an operation sends and receives: parameters, bodies, responses, headers and examples."""

import re
from collections.abc import Sequence

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.model.api import Body, Encoding, Example, Field, MediaType, Operation, Parameter, Response
from apiglot.model.media_types import is_form
from apiglot.writers.openapi.output import JsonObject, Limitations, drop_empty
from apiglot.writers.openapi.schemas import SchemaWriter, apply_badges

_QUERY_STYLES = ("form", "spaceDelimited", "pipeDelimited", "deepObject")
_STYLES = {"path": ("matrix", "label", "simple"), "query": _QUERY_STYLES, "header": ("simple",), "cookie": ("form",)}
_IGNORED_HEADERS = ("accept", "content-type", "authorization")
"""OpenAPI tells tools to ignore these as parameters."""
_STATUS = re.compile(r"[1-5](?:[0-9]{2}|XX)|default")
_JSON = "application/json"


class PayloadWriter:
    """Writes the parts of the operations in one document."""

    def __init__(self, schemas: SchemaWriter, limitations: Limitations) -> None:
        self._schemas = schemas
        self._limitations = limitations

    def write_parameter(self, parameter: Parameter) -> JsonObject:
        """Return a parameter object."""
        place = f"the parameter {parameter.key}"
        written: JsonObject = {"name": parameter.name, "in": parameter.location}
        written |= self._write_value(parameter, place)
        if parameter.location == "path":
            written["required"] = True  # OpenAPI allows nothing else.
        if parameter.location == "header" and parameter.name.lower() in _IGNORED_HEADERS:
            advice = "use `security`, `consumes` or `produces`"
            self._limitations.add(f"has a header parameter that OpenAPI's tools ignore ({advice})", parameter.name)

        is_media_type = "/" in parameter.style
        if is_media_type:
            keys = [key for key in ("schema", "example", "examples") if key in written]
            written["content"] = {parameter.style: {key: written.pop(key) for key in keys}}
            return written
        return written | self._write_serialization(parameter, parameter.location, place)

    def _write_serialization(self, value: Parameter | Encoding, location: str, place: str) -> JsonObject:
        written = drop_empty(allowReserved=value.allow_reserved and location == "query")
        if value.style in _STYLES[location]:
            written["style"] = value.style
        elif value.style:
            self._limitations.add(f"omits the style {value.style}, which OpenAPI 3.1 lacks in a {location}", place)
        if value.explode is not None:
            written["explode"] = value.explode
        elif value.style == "deepObject":
            written["explode"] = True  # OpenAPI's default is false, for which it does not define this style.
        return written

    def _write_value(self, value: Parameter | Field, place: str) -> JsonObject:
        """Return the keys that a parameter and a header share. They have some keywords outside of their schema."""
        value = apply_badges(value)
        written = drop_empty(description=value.description, required=value.required, deprecated=value.deprecated)
        inner = replace(value, description="", deprecated=False, examples=())
        if value.badges:
            inner = replace(inner, badges=replace(value.badges, deprecated=None))
        written["schema"] = self._schemas.write(value.type, inner, place)
        return written | self._write_examples(value.examples, place)

    def write_body(self, body: Body, operation: Operation) -> JsonObject:
        """Return a `requestBody`."""
        content = self._write_content(body, operation, f"the body of {operation.request}")
        return drop_empty(description=body.description, required=body.required) | {"content": content}

    def write_responses(self, operation: Operation) -> JsonObject:
        """Return the responses of an operation, by status code."""
        responses = {}
        for response in operation.responses:
            place = f"the response {response.code} of {operation.request}"
            code = response.code.replace("xx", "XX")
            if not _STATUS.fullmatch(code):
                self._limitations.add("omits a response whose code is not like 200, 4XX or default", place)
                continue
            headers = {header.name: self._write_value(header, place) for header in response.headers}
            content = self._write_content(response, operation, place)
            # OpenAPI 3.1 requires a description.
            responses[code] = {"description": response.description} | drop_empty(headers=headers, content=content)
        return responses

    def _write_content(self, payload: Body | Response, operation: Operation, place: str) -> JsonObject:
        formats = {media.name: media for media in operation.list_content(payload)}
        # These two rules are those of the samples on the pages.
        implied = [example.media_type for example in payload.examples if example.media_type]
        if not formats and not implied and (payload.type or payload.examples):
            self._limitations.add(f"assumes {_JSON} where neither `consumes` nor `produces` names a media type", place)
            implied = [_JSON]
        for name in implied:
            formats.setdefault(name, MediaType(name=name, type=payload.type, facts=payload.facts))

        content = {}
        for name, media in formats.items():
            examples = [example for example in payload.examples if example.media_type in ("", name)]
            content[name] = self._write_format(media, place) | self._write_examples(examples, place)
            if isinstance(payload, Body) and is_form(name):
                content[name] |= drop_empty(encoding=self._write_encodings(payload, media, place))
        return content

    def _write_format(self, media: MediaType, place: str) -> JsonObject:
        if media.type is None:
            return {}
        schema = self._schemas.write(media.type, media.facts, place)
        if media.stream:
            self._limitations.add("describes a stream as an array, because `itemSchema` needs OpenAPI 3.2", place)
        # A reference implies the name of its component as the root element.
        if media.xml_root and media.xml_root != schema.get("$ref", "").rpartition("/")[2]:
            schema.setdefault("xml", {}).setdefault("name", media.xml_root)
        return {"schema": schema}

    def _write_encodings(self, body: Body, media: MediaType, place: str) -> JsonObject:
        written = {}
        for encoding in body.encoding:
            is_hidden = self._schemas.is_hidden_field(media.type or body.type, media.facts, encoding.field)
            if is_hidden or encoding.media_type not in ("", media.name):
                continue
            serialization = self._write_serialization(encoding, "query", place)  # A form has the styles of a query.
            written[encoding.field] = drop_empty(contentType=encoding.content_type) | serialization
        return written

    def _write_examples(self, examples: Sequence[Example], place: str) -> JsonObject:
        """Return `example` for a single bare value, and otherwise `examples`."""
        names = {example.name for example in examples}
        written: JsonObject = {}
        for number, example in enumerate(examples, 1):
            name = example.name
            if not name or name in written:
                name = f"{name or 'example'}{number}"
                while name in names:
                    name += "_"
            written[name] = self._write_example(example, place)
        if len(examples) == 1 and not examples[0].name:
            (only,) = written.values()
            if only.keys() == {"value"}:
                return {"example": only["value"]}
        return drop_empty(examples=written)

    def _write_example(self, example: Example, place: str) -> JsonObject:
        forms: JsonObject = {}
        if example.value is not UNSET and self._schemas.can_write(example.value, place):
            forms["value"] = example.value.value
        if example.serialized:
            forms.setdefault("value", example.serialized)
        if example.url and not forms:
            forms["externalValue"] = example.url
        if (example.value is not UNSET) + bool(example.serialized) + bool(example.url) > 1:
            self._limitations.add("has only the first of an example's `value`, `serialized` and `url`", place)
        return drop_empty(description=example.description) | forms
