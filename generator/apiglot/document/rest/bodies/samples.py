"""List the samples of a body: the author's examples, generated ones, or a skeleton that is labelled as such."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.document.rest.bodies.abridging import Abridger, find_excluded_fields
from apiglot.document.rest.bodies.alternatives import (
    BodyAlternative,
    identify_alternative,
    list_alternatives,
    name_type,
)
from apiglot.document.rest.bodies.author_examples import ExampleReader, list_schema_examples
from apiglot.document.rest.bodies.choices import MORE, BodySample, Choices, FormValue, find_side, is_success
from apiglot.document.rest.bodies.serializer import Serializer, Written
from apiglot.document.rest.bodies.shapes import FILE, Shape, ShapeFinder
from apiglot.document.rest.bodies.values import MAX_LINES, Composed, ValueComposer
from apiglot.model.api import Body, Definition, Facts, Field, MediaType, Operation, Response
from apiglot.model.media_types import rank_media_type
from apiglot.model.types import AnyType, Array, Type
from apiglot.schema.conversion import Converter, Side
from apiglot.schema.validation import ExampleBudget

_SIDES: tuple[Side, ...] = ("request", "response")
_MAX_ALTERNATIVES = 12
"""The number of generated samples of one media type."""


class BodySamples:
    """Builds the samples of one API. Keep one instance: it remembers converted types and finished samples."""

    def __init__(self, definitions: Mapping[str, Definition]) -> None:
        self._finder = ShapeFinder(definitions)
        self._converters = {side: Converter(definitions, side) for side in _SIDES}
        self._abridger = Abridger(self._finder, self._converters["response"])
        self._budget = ExampleBudget()
        self._composed: dict[tuple[Side, Type, int, Type | None], Composed | None] = {}
        self._choices: dict[tuple[int, int], tuple[Choices, Operation, Body | Response]] = {}

    def list_choices(self, operation: Operation, payload: Body | Response) -> Choices:
        """Return the samples that a reader can choose from, for the request body or one response of an operation."""
        # The records are kept, so that their ids stay unique.
        key = (id(operation), id(payload))
        if key not in self._choices:
            self._choices[key] = (self._find_choices(operation, payload), operation, payload)
        return self._choices[key][0]

    def build(
        self, operation: Operation, payload: Body | Response, media: MediaType | None = None
    ) -> BodySample | None:
        """Return the default sample of a body or of one of its formats, or None if there is no text to show."""
        samples = self.list_choices(operation, payload).samples
        offered = [each for each in samples if media is None or each.media_type == media.name]
        sample = _choose_default(offered, find_side(operation, payload))
        return sample if sample and sample.origin != "none" else None

    def find_accepted_type(self, operation: Operation) -> str:
        """Return the media type of the default success response, or "" if a client has no choice of media types."""
        successes = [self.list_choices(operation, each) for each in operation.responses if is_success(each, operation)]
        names = [each.default.media_type for each in successes if each.default]
        names += (sample.media_type for each in successes for sample in each.samples)
        concrete = [name for name in names if "*" not in name]
        return concrete[0] if concrete and len(set(names)) > 1 else ""

    def list_examples(self, operation: Operation, payload: Body | Response) -> list[BodySample]:
        """Return only the author's examples of a body, each with its verdict."""
        side = find_side(operation, payload)
        serializers = self._list_serializers(operation, payload)
        return [sample for serializer in serializers for sample in self._read_examples(payload, serializer, side)]

    def find_stated_value(self, type_: Type, facts: Facts) -> Any:
        """Return a valid value for a request that has no invented parts, or UNSET."""
        composed = ValueComposer(self._finder, self._converters["request"]).compose_parameter(type_, facts)
        return composed.value if composed and not composed.has_placeholders else UNSET

    def list_needed_fields(self, type_: Type, facts: Facts) -> list[Field]:
        """Return the fields that a request must set in the first alternative of an object, or else its first field."""
        for shape in self._finder.list_shapes(type_, facts)[:1]:
            fields = [field for field in shape.fields.values() if not self._converters["request"].is_absent(field)]
            return [field for field in fields if field.name in shape.required] or fields[:1]
        return []

    def list_blank_parts(self, operation: Operation, body: Body, media_type: str) -> tuple[FormValue, ...]:
        """Return the parts that a form needs, for a command whose values the reader supplies."""
        serializer = next(each for each in self._list_serializers(operation, body) if each.media.name == media_type)
        blank = {field.name: "" for field in self.list_needed_fields(serializer.type, serializer.facts)}
        written = serializer.write(serializer.add_files(blank), invented=blank)
        return written.parts if written else ()

    def is_file(self, type_: Type, facts: Facts) -> bool:
        """Return whether a value is a file or a list of files."""
        return self._finder.is_file(type_, facts)

    def _list_serializers(self, operation: Operation, payload: Body | Response) -> list[Serializer]:
        formats = {media.name: media for media in operation.list_content(payload)}
        # Swagger 2 may have an example in a format that `produces` does not list, or list no format at all.
        implied = [example.media_type for example in payload.examples if example.media_type]
        if not formats and (payload.type or payload.examples):
            implied = implied or ["application/json"]
        for name in implied:
            formats.setdefault(name, MediaType(name=name, type=payload.type, facts=payload.facts))
        encodings = payload.encoding if isinstance(payload, Body) else ()
        return [Serializer(self._finder, formats[name], encodings) for name in sorted(formats, key=rank_media_type)]

    def _find_choices(self, operation: Operation, payload: Body | Response) -> Choices:
        side = find_side(operation, payload)
        samples: list[BodySample] = []
        omitted = 0
        for serializer in self._list_serializers(operation, payload):
            alternatives = list_alternatives(self._finder, serializer.shapes)
            examples, uncovered = self._assign(self._read_examples(payload, serializer, side), alternatives, side)
            wanted: list[BodyAlternative | None] = [*uncovered[:_MAX_ALTERNATIVES]]
            if not alternatives and not any(example.is_valid for example in examples):
                wanted = [None]
            generated = list(filter(None, (self._generate(serializer, side, alternative) for alternative in wanted)))
            samples += examples + generated or [BodySample(media_type=serializer.media.name, origin="none", text="")]
            omitted = max(omitted, len(uncovered) - _MAX_ALTERNATIVES)
        return Choices(samples=tuple(samples), default=_choose_default(samples, side), omitted=omitted)

    def _read_examples(self, payload: Body | Response, serializer: Serializer, side: Side) -> list[BodySample]:
        """Return the examples of a format, then those of its schema. Those of a named type count if none is usable."""
        reader = ExampleReader(self._finder, self._converters[side], self._budget)
        stated = [example for example in payload.examples if example.media_type in (serializer.media.name, "")]
        samples = [reader.read(example, serializer) for example in (*stated, *list_schema_examples(serializer.facts))]
        named = self._converters[side].definitions.get(getattr(serializer.type, "name", ""))
        if named and not any(sample.is_valid and sample.is_sendable for sample in samples):
            samples += (reader.read(example, serializer, is_borrowed=True) for example in list_schema_examples(named))
        return samples

    def _assign(
        self, examples: list[BodySample], alternatives: list[BodyAlternative], side: Side
    ) -> tuple[list[BodySample], list[BodyAlternative]]:
        """Return the examples with their alternatives, and the alternatives that still need a sample."""
        converter = self._converters[side]
        assigned, uncovered = [], list(alternatives)
        for example in examples:
            has_data = isinstance(example.value, dict | list) or example.language == "json"
            found = identify_alternative(alternatives, example.value, converter, self._budget) if has_data else None
            if found in uncovered and example.is_valid:
                uncovered.remove(found)
            if found:
                name, title = (example.name, "") if example.name else (found.name, found.title)
                assigned.append(replace(example, name=name, title=title, alternative=found.definition))
            else:
                assigned.append(example)
        return assigned, uncovered

    def _generate(self, serializer: Serializer, side: Side, alternative: BodyAlternative | None) -> BodySample | None:
        shapes = alternative.shapes if alternative else serializer.shapes
        is_unknown = len(shapes) == 1 and isinstance(shapes[0].type, AnyType) and not shapes[0].fields
        if not shapes or is_unknown or shapes[0].type == FILE or serializer.syntax == "other":
            return None
        sample = BodySample(
            media_type=serializer.media.name,
            origin="skeleton",
            text="",
            name=alternative.name if alternative else "",
            title=alternative.title if alternative else "",
            alternative=alternative.definition if alternative else "",
        )
        composed = self._compose(serializer, side, alternative)
        if composed is None:
            if serializer.syntax != "json":
                return None
            return self._fill_skeleton(sample, shapes[0], side, is_item=bool(alternative and alternative.is_item))

        value = serializer.add_files(composed.value)
        top = next(iter(self._finder.list_item_shapes(shapes[0])), shapes[0])
        is_abridged = side == "response" and composed.is_shortened and MORE in str(value)
        written = serializer.write_abridged(value) if is_abridged else serializer.write(value, composed.invented_fields)
        if written is None and not serializer.has_lost_xml_names and (text := serializer.write_without_root(value)):
            written, sample = Written(text), replace(sample, has_unnamed_root=True)
        return written and replace(
            sample,
            origin="generated",
            text=written.text,
            parts=written.parts,
            language=serializer.language,
            value=value,
            has_placeholders=composed.has_placeholders,
            is_unchecked=composed.is_unchecked,
            is_shortened=composed.is_shortened and not is_abridged,
            is_abridged=is_abridged,
            has_exclusive_fields=side == "response" and bool(find_excluded_fields(top)),
        )

    def _compose(self, serializer: Serializer, side: Side, alternative: BodyAlternative | None) -> Composed | None:
        key = (side, serializer.type, id(serializer.facts), alternative.type if alternative else None)
        if key in self._composed:
            return self._composed[key]
        shapes = alternative.shapes if alternative else ()
        composed: Composed | None
        if side == "response":
            composed = self._abridger.compose_body(serializer.type, serializer.facts, next(iter(shapes), None))
        else:
            composer = ValueComposer(self._finder, self._converters[side])
            composed = composer.compose_body(serializer.type, serializer.facts, shapes)
        self._composed[key] = composed
        return composed

    def _fill_skeleton(self, sample: BodySample, shape: Shape, side: Side, *, is_item: bool) -> BodySample:
        is_list = is_item or isinstance(shape.type, Array)
        if is_list and not is_item:
            shape = next(iter(self._finder.list_item_shapes(shape)), shape)
        fields = [field for field in shape.fields.values() if not self._converters[side].is_absent(field)]
        shown = [field for index, field in enumerate(fields) if index < MAX_LINES or field.name in shape.required]
        rows = [f"  {json.dumps(field.name, ensure_ascii=False)}: <{self._name_types(field)}>" for field in shown]
        text = "{\n" + ",\n".join(rows) + "\n}" if rows else f"<{name_type(shape.type)}>"
        return replace(sample, text=f"[{text}]" if is_list else text, is_shortened=len(shown) < len(fields))

    def _name_types(self, field: Field) -> str:
        names = (name_type(shape.type) for shape in self._finder.list_shapes(field.type, field))
        return " | ".join(dict.fromkeys(names))


def _choose_default(samples: list[BodySample], side: Side) -> BodySample | None:
    """Return the sample that a panel opens with.

    An example that was written for a request comes first, even if it is stale. A generated request comes before a
    wrong example of its type. For a response, any example of the author comes first. A stale one keeps the preferred
    media type, because that also sets the `Accept` header of the command.
    """
    media_types = [sample.media_type for sample in samples]

    def rank(sample: BodySample) -> tuple[int, ...]:
        if side == "request":
            is_generated = sample.origin != "author"
            return not sample.is_sendable, is_generated, sample.is_borrowed, not sample.is_valid, not sample.text
        position = media_types.index(sample.media_type)
        return not sample.text, not sample.example, sample.has_unnamed_root, position, bool(sample.violation)

    return min(samples, key=rank, default=None)
