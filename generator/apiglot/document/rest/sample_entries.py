"""Turn the samples of a REST body into entries that know their command and the fields that go with them.

The author's examples keep anchors by their position, such as `post-pets-body-example-2`. Other samples get
`post-pets-body-sample`. A "leftover" is an example that no sample shows, such as an object given for `text/csv`.
Leftovers come last, and have no command.
"""

from collections.abc import Callable, Mapping, Sequence

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.anchors import claim_anchor
from apiglot.document.fields.details import example_blocks
from apiglot.document.nodes import Details, Entry, Link, Sample, TypeText
from apiglot.document.requests import Request
from apiglot.document.rest.bodies.choices import BodySample, Choices
from apiglot.document.rest.bodies.labels import list_labels
from apiglot.document.rest.body_fields import AlternativeFields
from apiglot.document.rest.curl import format_command
from apiglot.model.api import Example
from apiglot.model.media_types import find_syntax
from apiglot.record import Record
from apiglot.text.blocks import Block, CodeBlock
from apiglot.text.description import parse_description
from apiglot.text.lines import normalize_text

RequestFactory = Callable[[BodySample], Request] | None
"""Returns the request that sends a sample. None if the reader does not send the body."""


class ShownBody(Record, frozen=True, kw_only=True):
    """One schema of a body, as the page shows it."""

    media_types: tuple[str, ...]
    alternatives: tuple[AlternativeFields, ...]
    inherits_discriminator: bool


def show_example(example: Example, anchor: str, number: int) -> Entry:
    """Return an example as the author wrote it, unchecked."""
    return Entry(
        anchor=f"{anchor}-example-{number}",
        name=example.name or "example",
        type=TypeText(parts=(Link(text=example.media_type),)),
        details=Details(blocks=tuple(example_blocks(example))),
        body_text=None if example.description or example.name else phrases.EXAMPLE_TITLE,
    )


class SampleEntries:
    """Builds the entries for the samples of one request or response."""

    def __init__(
        self, anchor: str, bodies: Sequence[ShownBody], examples: Sequence[Example], build_request: RequestFactory
    ) -> None:
        """Take the anchor of the body, its schemas, and the author's examples in the order of their anchors."""
        self._anchor = anchor
        self._bodies = bodies
        self._examples = examples
        self._build_request = build_request
        self._taken: set[str] = set()

    def build(self, choices: Choices, *, has_every_format: bool = False) -> tuple[Sample, ...]:
        """Return an entry for each sample that has something to show, and for each example that is no sample.

        Args:
            choices: The samples.
            has_every_format: Whether a media type without a sample gets an entry too, so that a reader can ask for it.
        """
        # By number. Each example that a sample shows is removed, so that only the leftovers remain.
        unshown = dict(enumerate(self._examples, 1))
        entries: list[Sample] = []
        replacing = []
        for sample in choices.samples:
            if _is_leftover(sample):
                continue
            entry = self._show_sample(sample, is_default=sample is choices.default)
            if entry.details.blocks:
                if number := _find_example_number(sample, unshown):
                    del unshown[number]
                    entry = replace(entry, anchor=f"{self._anchor}-example-{number}")
                # 0.12.0 could refuse such an example and add a generated sample, whose anchor must stay.
                if sample.example and sample.is_valid and self._bodies[entry.body - 1].inherits_discriminator:
                    replacing.append(len(entries))
                entries.append(entry)
            elif entry.command:
                entries.append(entry)
            elif self._needs_empty_entry(sample, choices, has_every_format=has_every_format):
                entries.append(replace(entry, details=Details(constraints=(phrases.NO_SAMPLE,))))
        entries += (self._show_leftover(example, number) for number, example in unshown.items())

        if entries and not any(entry.is_default for entry in entries):
            index = _choose_default_index(entries, choices)
            entries[index] = replace(entries[index], is_default=True)
        entries = [replace(entry, anchor=entry.anchor or self._claim_anchor()) for entry in entries]
        for index in replacing:
            entries[index] = replace(entries[index], former_anchor=self._claim_anchor())
        return tuple(entries)

    def _show_sample(self, sample: BodySample, *, is_default: bool) -> Sample:
        body_number = self._find_body(sample.media_type)
        alternatives = self._bodies[body_number - 1].alternatives
        alternative = next((option for option in alternatives if option.type_name == sample.alternative), None)
        name, title = sample.name, sample.title
        if alternative and not sample.example:
            # A generated sample has the same name as the list of its alternative's fields.
            name, title = alternative.name, alternative.title

        blocks: list[Block] = []
        if sample.example:
            blocks += parse_description(sample.example.description).blocks
            if sample.example.url:
                blocks.append(CodeBlock(text=sample.example.url))
        text = normalize_text(sample.text).strip("\n")
        code = CodeBlock(text=text, language=sample.language) if text.strip() else None
        if code:
            blocks.append(code)

        request = self._build_request(sample) if self._build_request else None
        sent = request.body if request else None
        return Sample(
            anchor="",  # `build` assigns it.
            name=name or "example",
            title=title,
            type=TypeText(parts=(Link(text=sample.media_type),)),
            details=Details(blocks=tuple(blocks), constraints=list_labels(sample)),
            body=body_number,
            option=alternative.number if alternative else 0,
            code=code,
            command=format_command(request) if request else "",
            sent=sent,
            file_name=sent.file if sent else "",
            is_default=is_default,
            is_wrong=bool(sample.problem),
            overwrites=sample.overwrites,
        )

    def _show_leftover(self, example: Example, number: int) -> Sample:
        entry = show_example(example, self._anchor, number)
        # An object or a list is displayed as JSON, which can mislead under another media type.
        is_structured = example.value is not UNSET and example.value.text[0] in "[{"
        if is_structured and example.media_type:
            syntax = find_syntax(example.media_type)
            is_json = syntax == "json" or "json" in example.media_type
            if syntax == "xml":
                # XML cannot express the value, and as JSON it would pass for the body.
                blocks = tuple(example_blocks(replace(example, value=UNSET)))
                entry = replace(entry, details=Details(blocks=blocks, constraints=(phrases.NO_SAMPLE,)))
            elif not is_json:
                entry = replace(entry, details=replace(entry.details, constraints=(phrases.DATA_AS_JSON,)))
        body = self._find_body(example.media_type)
        return Sample(anchor=entry.anchor, name=entry.name, type=entry.type, details=entry.details, body=body)

    def _find_body(self, media_type: str) -> int:
        """Return the number of the schema that a media type has, counted from 1. The default is the first."""
        for number, body in enumerate(self._bodies, 1):
            if media_type in body.media_types:
                return number
        return 1

    def _is_only_way_to_fields(self, sample: BodySample, choices: Choices) -> bool:
        """Return whether the menu of media types needs a sample without text, to lead to the schema of that type."""
        body = self._find_body(sample.media_type)
        siblings = [other for other in choices.samples if self._find_body(other.media_type) == body]
        return len(self._bodies) > 1 and sample is siblings[0] and not any(other.text for other in siblings)

    def _needs_empty_entry(self, sample: BodySample, choices: Choices, *, has_every_format: bool) -> bool:
        """Return whether the menu of media types needs a sample that has neither text nor a command."""
        if self._is_only_way_to_fields(sample, choices):
            return True
        return has_every_format and _is_only_entry(sample, choices)

    def _claim_anchor(self) -> str:
        return claim_anchor(self._taken, f"{self._anchor}-sample")


def _is_leftover(sample: BodySample) -> bool:
    """Return whether a sample is an author's example whose data cannot be written in its media type."""
    return sample.example is not None and sample.origin == "none" and find_syntax(sample.media_type) == "other"


def _find_example_number(sample: BodySample, examples: Mapping[int, Example]) -> int | None:
    """Return the number of the author's example that a sample shows, if it is among `examples`."""
    shown = sample.example
    if shown is None:
        return None
    for number, example in examples.items():
        is_same = (example.name, example.value, example.url) == (shown.name, shown.value, shown.url)
        fits_media_type = not example.media_type or example.media_type == sample.media_type
        if is_same and fits_media_type:
            return number
    return None


def _choose_default_index(entries: Sequence[Sample], choices: Choices) -> int:
    """Choose the entry to open if the default sample has none. The command asks for that sample's media type."""
    wanted = choices.default.media_type if choices.default else ""
    for index, entry in enumerate(entries):
        media_type = entry.type.parts[0].text  # A sample has its media type where a field has its type.
        if media_type == wanted:
            return index
    return 0


def _is_only_entry(sample: BodySample, choices: Choices) -> bool:
    """Return whether a sample without text has to stand for its media type."""
    siblings = [other for other in choices.samples if other.media_type == sample.media_type]
    return sample is siblings[0] and not any(other.text or other.example for other in siblings)
