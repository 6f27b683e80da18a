"""Turn the author's examples of a body into samples. One that was written for the body is shown as written.

An example is either data, such as `{"a": "x"}`, or a string in the syntax of its media type, such as `a=x`. Data is
validated and then serialized. An invalid example is kept, with the violation that the page reports.
"""

import json
from contextlib import suppress
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.document.rest.bodies.adaptation import ExampleAdapter
from apiglot.document.rest.bodies.choices import BodySample
from apiglot.document.rest.bodies.serializer import Serializer
from apiglot.document.rest.bodies.shapes import FILE, ShapeFinder
from apiglot.model.api import Example, Keywords
from apiglot.model.types import AnyType, Scalar
from apiglot.schema.conversion import Converter
from apiglot.schema.validation import ExampleBudget
from apiglot.schema.verdicts import Violation
from apiglot.sources.reading.documents import check_depth


def list_schema_examples(keywords: Keywords) -> list[Example]:
    """Return the `example` and the `examples` of a schema."""
    if keywords.example is UNSET:
        return list(keywords.examples)
    return [Example(value=keywords.example), *keywords.examples]


class ExampleReader:
    """Reads the examples either of requests or of responses."""

    def __init__(self, finder: ShapeFinder, converter: Converter, budget: ExampleBudget) -> None:
        self._budget = budget
        self._converter = converter
        self._adapter = ExampleAdapter(finder, converter)

    def read(self, example: Example, serializer: Serializer, *, is_borrowed: bool = False) -> BodySample:
        """Return an example as a sample in one format of its body.

        An example that `is_borrowed` from a named type serves requests and responses alike. In a request it loses
        its read-only fields, and in a response its write-only ones.
        """
        sample = BodySample(
            media_type=serializer.media.name,
            origin="author",
            text="",
            name=example.name,
            example=example,
            is_borrowed=is_borrowed,
        )
        if example.value is UNSET:
            return sample
        value = _parse_embedded_json(example.value.value, serializer)
        if serializer.media.stream and isinstance(value, dict):
            value = [value]  # Authors often show a single item.
        if isinstance(value, str) and not _allows_json_scalar(serializer):
            return self._read_verbatim(sample, value, serializer)

        sent = self._adapter.remove_absent_fields(serializer.shapes, value) if is_borrowed else value
        if sent != value:
            sample = replace(sample, removed_fields="read-only" if self._converter.side == "request" else "write-only")
        sent = serializer.add_files(sent)
        # These formats have no types: `5` and `"5"` are sent alike.
        if serializer.syntax in ("form", "multipart", "xml", "text"):
            sent = self._read_as_text(sent, serializer)
        sample = replace(sample, violation=self._find_violation(sent, serializer))
        if written := serializer.write(sent):
            return replace(sample, text=written.text, parts=written.parts, language=serializer.language, value=sent)
        if text := serializer.write_without_root(sent):
            return replace(sample, text=text, language=serializer.language, value=sent, has_unnamed_root=True)
        # The media type cannot express the value, so the sample has no text.
        return replace(sample, origin="none", removed_fields="")

    def _read_as_text(self, value: Any, serializer: Serializer) -> Any:
        """Give the scalars of a value the types of the schema, if only their types make it wrong."""
        if self._find_violation(value, serializer) is None:
            return value
        converted = self._adapter.read_as_text(serializer.shapes, value)
        return value if self._find_violation(converted, serializer) else converted

    def _read_verbatim(self, sample: BodySample, text: str, serializer: Serializer) -> BodySample:
        """Return an example that is written in the syntax of its media type, which the schema seldom describes."""
        types = [shape.type for shape in serializer.shapes]
        if serializer.syntax != "text" and types == [FILE]:
            return replace(sample, text=text)  # It only stands for the file that the command sends.
        # The JSON of an object or list has been parsed before, so this text is a string where the schema wants none.
        is_bad_json = serializer.syntax == "json"
        is_checkable = is_bad_json or types == [Scalar("string")]
        violation = self._find_violation(text, serializer) if is_checkable else None
        language = "" if is_bad_json else serializer.language
        return replace(sample, text=text, language=language, value=text, violation=violation)

    def _find_violation(self, value: Any, serializer: Serializer) -> Violation | None:
        schema = self._converter.refer(serializer.type, serializer.keywords)
        violation = self._budget.find_violation(schema, value)
        if violation and serializer.syntax == "json-lines" and isinstance(value, list):
            # The schema may describe one line.
            for record in value:
                if violation := self._budget.find_violation(schema, record):
                    return violation
            return None
        return violation


def _allows_json_scalar(serializer: Serializer) -> bool:
    """Return whether a body can be a JSON scalar. A string is then data that needs quotes, not the body's text."""
    if serializer.syntax != "json":
        return False
    return any(isinstance(shape.type, Scalar | AnyType) and not shape.fields for shape in serializer.shapes)


def _parse_embedded_json(value: Any, serializer: Serializer) -> Any:
    """Many authors write the example of an object or list as a string of JSON."""
    is_scalar = all(isinstance(shape.type, Scalar) for shape in serializer.shapes)
    if isinstance(value, str) and serializer.syntax in ("json", "form", "multipart", "xml") and not is_scalar:
        with suppress(ValueError, RecursionError):
            parsed = json.loads(value)
            check_depth([parsed])
            if isinstance(parsed, dict | list):
                return parsed
    return value
