"""Validate the examples of the types, fields, parameters and headers of a REST API.

`example: "ten"` on an integer field gets the note "The example does not match the schema". An example is reported only
if every reading of it fails: as written, as text that a server parses, and as JSON inside a string.
"""

import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.document.nodes import Details
from apiglot.document.rest.bodies.adaptation import ExampleAdapter
from apiglot.document.rest.bodies.author_examples import list_schema_examples
from apiglot.document.rest.bodies.labels import label_wrong_example
from apiglot.document.rest.bodies.shapes import FILE, ShapeFinder
from apiglot.model.api import Definition, Example, Field, Keywords, Parameter
from apiglot.model.types import Array, Map, Scalar, Type
from apiglot.schema.conversion import Converter
from apiglot.schema.validation import ExampleBudget
from apiglot.schema.verdicts import Violation


class ValueExamples:
    """Finds the invalid examples of one API: those that fit neither a request nor a response."""

    def __init__(self, definitions: Mapping[str, Definition]) -> None:
        self._finder = ShapeFinder(definitions)
        self._converters = (Converter(definitions, "request"), Converter(definitions, "response"))
        self._budget = ExampleBudget()

    def find_wrong(
        self, of: Definition | Field | Parameter, *, is_text: bool = False
    ) -> Iterator[tuple[Example, Violation]]:
        """Yield each wrong example of a value or of its items, with the proof.

        Args:
            of: The type, field, parameter or header.
            is_text: Whether the value is sent as text, so that `5` equals `"5"` and a list can be written `a,b`.
        """
        type_: Type = of.type
        keywords: Keywords = of
        # Check the value itself, then its items, and so on through nested lists and maps.
        while True:
            for example in list_schema_examples(keywords):
                if example.value is UNSET:
                    continue
                if violation := self._check(type_, keywords, example.value.value, is_text=is_text):
                    yield example, violation
            if keywords.items is None or not isinstance(type_, Array | Map):
                return
            type_ = type_.items if isinstance(type_, Array) else type_.values
            keywords = keywords.items

    def label(self, details: Details, of: Definition | Field | Parameter, *, is_text: bool = False) -> Details:
        """Add a note to the details of a value for each of its wrong examples."""
        labels = dict.fromkeys(label_wrong_example(violation) for _, violation in self.find_wrong(of, is_text=is_text))
        return replace(details, constraints=(*details.constraints, *labels)) if labels else details

    def _check(self, type_: Type, keywords: Keywords, value: Any, *, is_text: bool) -> Violation | None:
        shapes = self._finder.list_shapes(type_, keywords)
        is_scalar = all(isinstance(shape.type, Scalar) for shape in shapes)
        if any(shape.type == FILE for shape in shapes):
            return None
        # In a text format, a scalar may be the serialized form of an object or list, which cannot be checked.
        is_serialized = is_text and not is_scalar and not isinstance(value, dict | list)
        if is_serialized:
            return None
        readings = [value]
        if is_text:
            readings.append(ExampleAdapter(self._finder, self._converters[0]).read_as_text(shapes, value))
        if isinstance(value, str) and value.lstrip().startswith(("{", "[")) and not is_scalar:
            with suppress(ValueError, RecursionError):
                readings.append(json.loads(value))

        violation = None
        for reading in readings:
            for converter in self._converters:
                violation = self._budget.find_violation(converter.refer(type_, keywords), reading)
                if violation is None:
                    return None
        return violation
