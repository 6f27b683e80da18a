"""Convert YAML to records, with the file, line and JSON Pointer of any error.

msgspec does the conversion. Most of this module rewords its errors for the author of the file:

    Expected `str`, got `int` - at `$.fields[0].name`

becomes the pointer `/fields/0/name` and "expected text, found a whole number; put it in quotes".
"""

import re
from collections.abc import Callable, Iterable
from functools import partial
from itertools import takewhile
from typing import Any

import msgspec

from apiglot.errors import ApiglotError, ModelError
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.model.storage.yaml_reader import escape_pointer, parse_yaml
from apiglot.model.suggestions import suggest_spelling
from apiglot.model.types import Json, Type, parse_short_type, parse_type
from apiglot.record import Record

# The parts of msgspec's messages. A step of a place is `.name`, `[0]`, or `[...]` for some value of a mapping.
_PLACE = re.compile(r" - at `(?:key in )?\$(.*)`\Z", re.DOTALL)
_STEP = re.compile(r"\[(\d+|\.\.\.)\]|\.([^.\[]+)")
_UNKNOWN = re.compile(r"Object contains unknown field `(.*)`\Z", re.DOTALL)
_MISSING = re.compile(r"Object missing required field `(.*)`\Z", re.DOTALL)
_NOT_ONE_OF = re.compile(r"Invalid enum value (.*)\Z", re.DOTALL)
_EXPECTED = re.compile(r"Expected `(.*)`, got `(.*)`\Z")

_JSON_NAMES = {
    "str": "text",
    "int": "a whole number",
    "float": "a number",
    "bool": "true or false",
    "null": "nothing",
    "array": "a list",
    "object": "a mapping",
}
_QUOTABLE = {"a whole number", "a number", "true or false"}
_OWN_TYPE = "an object needs its own type: put the fields in an entry of `definitions`, and give its name as `type`"
_FOREIGN_KEYS = (
    ("additionalProperties", "go_type", "write a map as its type, as in `type: 'map[string]string'`"),
    ("subresources", "plural", "write `status_subresource: true`, or `scale_subresource` with its paths"),
    ("apiVersion", "plural", "write its two parts as `group` and `version`"),
    ("properties", "pattern_fields", "list them under `fields`, each with a `name`"),
    ("properties", "go_type", _OWN_TYPE),
    ("properties", "facts", _OWN_TYPE),
    ("fields", "go_type", _OWN_TYPE),
    ("fields", "facts", _OWN_TYPE),
    ("required", "pattern_fields", "put `required: true` on each of those fields"),
    ("type", "go_type", "the type of the items goes into that of the list, as in `type: '[]string'`"),
    ("format", "go_type", "the format goes into the type, as in `type: string(date-time)`"),
    ("writeOnly", "go_type", "did you mean write_only?"),
    ("immutable", "badges", "write `badges: {immutable: true}`"),
    ("stage", "badges", "it is a badge, as in `badges: {stage: beta}`"),
    ("feature_gate", "badges", "write `badges: {feature_gate: NAME}`"),
    ("schema", "type", "write the `type` here, as in `type: '[]string'` or `type: Book`"),
    ("example", "facts", "write `examples: [{value: ...}]`"),
    ("status", "headers", "did you mean code?"),
    ("operationId", "webhook", "did you mean id?"),
    ("requestBody", "webhook", "did you mean body?"),
    ("tags", "webhook", "write the tag of its page as `tag`, and any further ones as `other_tags`"),
    ("info", "security_schemes", "write `title`, `version` and its other keys at the top of the file"),
)
"""Advice for the keys that authors know from JSON Schema, OpenAPI, manifests and pages, but that a record lacks.

The advice fits only some records, so its second item is a key that only those have. The first row that fits wins.
"""


def parse_record[RecordT: Record](
    text: str, type_: type[RecordT], *, where: str, error: type[ApiglotError] = ModelError
) -> RecordT:
    """Parse a YAML text into a record.

    Raises:
        ApiglotError: Of the class `error`, with the file, line and pointer.
    """
    try:
        data = parse_yaml(text, where=where, error=error)
        return convert_data(data, type_)
    except ConversionError as problem:
        raise locate_error(problem.message, text, problem.pointer, where=where, error=error) from None


class ConversionError(ValueError):
    """Plain data does not match a record."""

    def __init__(self, message: str, pointer: str) -> None:
        super().__init__(message, pointer)
        self.message = message
        self.pointer = pointer


def convert_data[RecordT: Record](
    data: Any, type_: type[RecordT], resolve: Callable[[str], str] | None = None
) -> RecordT:
    """Convert plain data to a record. `resolve` allows short type names, and gives their full names.

    Raises:
        ConversionError: The data does not match the record.
    """
    decode = partial(_decode_custom_type, resolve=resolve) if resolve else _decode_custom_type
    try:
        return msgspec.convert(data, type_, dec_hook=decode)
    except msgspec.ValidationError as problem:
        pointer, message = _explain_error(str(problem), type_, data)
    except RecursionError:
        pointer = ""
        message = "nested too deeply; reduce the nesting"
    raise ConversionError(message, pointer) from None


def convert_if_valid[RecordT: Record](data: Any, type_: type[RecordT]) -> RecordT | None:
    """Convert plain data to a record, or return None. Explaining an error would take longer than the conversion."""
    try:
        return msgspec.convert(data, type_, dec_hook=_decode_custom_type)
    except msgspec.ValidationError, RecursionError:
        return None


def locate_error[ErrorT: ApiglotError](
    message: str, text: str, pointer: str, *, where: str, error: type[ErrorT]
) -> ErrorT:
    """Return an error at the line of a JSON Pointer, or of its closest existing ancestor."""
    return error(message, where=f"{where}:{YamlLines(text).find_nearest(pointer)}", pointer=pointer)


def _decode_custom_type(type_: type, value: Any, resolve: Callable[[str], str] | None = None) -> Any:
    """Build the types that msgspec does not know."""
    if type_ is Json:
        return Json(value, keep_order=True)
    if type_ is Type and isinstance(value, str):
        return parse_short_type(value, resolve) if resolve else parse_type(value)
    raise ValueError(f"{value!r} is not a type; use string, integer(int32), []string or a definition's full name")


def _find_failing_key(data: Any, section: str, type_: type[Record]) -> str:
    """Return the key of the first invalid entry in a top-level mapping."""
    for key, value in data[section].items():
        try:
            msgspec.convert({section: {key: value}}, type_, dec_hook=_decode_custom_type)
        except msgspec.ValidationError as problem:
            # An error without a place is about the other sections, which this trial leaves out.
            if _PLACE.search(str(problem)):
                return str(key)
    return "..."


def _explain_error(message: str, type_: type[Record], data: Any) -> tuple[str, str]:
    """Translate a msgspec error into a pointer and a message for users."""
    steps = []
    if place := _PLACE.search(message):
        steps = [index or name for index, name in _STEP.findall(place[1])]
        message = message[: place.start()]

    # msgspec does not say which key of a mapping it means. At the top level we can find out; below, the pointer ends.
    match steps:
        case [section, "...", *below]:
            steps = [section, _find_failing_key(data, section, type_), *below]
    known_steps = takewhile(lambda step: step != "...", steps)
    pointer = "".join(f"/{escape_pointer(step)}" for step in known_steps)

    if unknown := _UNKNOWN.match(message):
        key = unknown[1]
        return f"{pointer}/{escape_pointer(key)}", explain_unknown_key(key, sorted(_keys_at(type_, steps)))
    if missing := _MISSING.match(message):
        return pointer, f"the key {missing[1]!r} is missing; add it"
    if wrong := _NOT_ONE_OF.match(message):
        return pointer, f"{wrong[1]} is not one of {', '.join(_literals_at(type_, steps))}"
    if expected := _EXPECTED.match(message):
        return pointer, _explain_wrong_type(expected[1], expected[2], _literals_at(type_, steps))
    return pointer, message


def _explain_wrong_type(wanted_types: str, found_type: str, allowed_words: list[str]) -> str:
    """Return the message for a value of the wrong type, given msgspec's names of the types."""
    wanted = _describe_types(wanted_types)
    found = _describe_types(found_type)
    wants_text = wanted.startswith("text")
    if wants_text and allowed_words:
        return f"expected one of {', '.join(allowed_words)}; found {found}"
    if wants_text and found in _QUOTABLE:
        return f"expected {wanted}, found {found}; put it in quotes"
    if wants_text and (sign := {"array": "[", "null": "#"}.get(found_type)):  # `pattern: [a-z]`, `title: # of items`
        return f"expected {wanted}, found {found}; if a text starts with {sign}, put the whole text in quotes"
    return f"expected {wanted}, found {found}"


def explain_unknown_key(key: str, allowed: list[str]) -> str:
    """Return the message for a key that is not among those of its record, with advice."""
    return f"unknown key {key!r}{_advise_on_key(key, allowed)}"


def _advise_on_key(key: str, allowed: list[str]) -> str:
    for foreign_key, identifying_key, advice in _FOREIGN_KEYS:
        if key == foreign_key and identifying_key in allowed:
            return f"; {advice}"
    if spelling := suggest_spelling(key, allowed):
        return spelling
    # In `{description: Red, green or blue.}`, YAML reads the words after the comma as another key.
    if " " in key or key.endswith("."):
        return "; inside {...}, quote a text that has a comma"
    return f"; remove it, or use one of {', '.join(allowed)}"


def _describe_types(types: str) -> str:
    """Reword msgspec's types: `str | null` becomes "text or nothing"."""
    return " or ".join(_JSON_NAMES.get(part, part) for part in types.split(" | "))


def _keys_at(type_: type[Record], steps: Iterable[str]) -> list[str]:
    """Return the keys that are allowed at a path in a record."""
    keys: list[str] = []
    for option in _types_at(type_, steps):
        keys += [field.encode_name for field in getattr(option, "fields", ())]
    return keys


def _literals_at(type_: type[Record], steps: Iterable[str]) -> list[str]:
    """Return the values that are allowed at a path in a record."""
    words: list[str] = []
    for option in _types_at(type_, steps):
        words += map(str, getattr(option, "values", ()))
    return sorted(words)


def _types_at(type_: type[Record], steps: Iterable[str]) -> list[msgspec.inspect.Type]:
    """Return the types that are allowed at a path in a record. There are several if the path leads to a union."""
    options = [msgspec.inspect.type_info(type_)]
    for step in steps:
        children: list[msgspec.inspect.Type] = []
        for option in options:
            match option:
                case msgspec.inspect.StructType(fields=fields):
                    children += [field.type for field in fields if field.encode_name == step]
                case msgspec.inspect.VarTupleType(item_type=item) | msgspec.inspect.DictType(value_type=item):
                    children.append(item)
                case msgspec.inspect.TupleType(item_types=items):
                    children.append(items[int(step)])

        options = []
        for child in children:
            if isinstance(child, msgspec.inspect.UnionType):
                options += child.types
            else:
                options.append(child)
    return options
