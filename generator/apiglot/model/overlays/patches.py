"""Patch model records: the `patch` key of an overlay.

A patch has the shape of the model file, except that `definitions`, `fields`, `operations` and the list in
parameters.yaml are mappings by name. Those merge entry by entry. Any other key is replaced whole, and null removes it.

`consumes` and `produces` list the media types of a whole operation. Since model format 3, each REST payload also has
its own `content`, which pages prefer. A patch can name either, and `align_media_types` updates the other.

This patch sets one keyword of a field and removes another, as a JSON Merge Patch would:

    definitions: {org.example.v1.Lamp: {fields: {watts: {maximum: 60, default: null}}}}
"""

from collections.abc import Mapping, Sequence
from itertools import zip_longest
from typing import Any

import msgspec
from msgspec.structs import replace

from apiglot.model.api import Body, MediaType, Operation, Response
from apiglot.model.storage.yaml_reader import escape_pointer
from apiglot.model.storage.yaml_records import ConversionError, convert_data
from apiglot.model.suggestions import suggest_name
from apiglot.model.types import Json
from apiglot.record import Record

IDENTITY = {
    "definitions": ("name",),
    "fields": ("name",),
    "operations": ("method", "path"),
    "parameters": ("key",),
    "sources": ("name",),
}
"""For each list of named entries, the keys whose values make up the name of an entry."""
_PAGE_IDENTITY = ("group", "version", "kind")
CHILDREN = {"": ("definitions", "operations", "parameters", "sources"), "definitions": ("fields",)}
"""The lists of named entries at the top of a file, and inside an entry of another list."""


def to_data(record: Record) -> dict[str, Any]:
    """Return a record as plain data with the keys of its YAML form. Attributes at their default are left out."""
    data: dict[str, Any] = msgspec.to_builtins(record, enc_hook=_encode)
    return data


def _encode(value: object) -> Any:
    return value.value if isinstance(value, Json) else str(value)


def entry_name(section: str, entry: Mapping[str, Any]) -> str:
    """Return the name of an entry in one of the `IDENTITY` lists: `watts`, `GET /lamps`."""
    return " ".join([entry[key] for key in IDENTITY[section]])


def _parse_entry_name(section: str, name: str) -> dict[str, str]:
    """Reverse `entry_name`: `GET /lamps` gives the method and the path. A missing part is empty."""
    keys = IDENTITY[section]
    values = name.split(" ", maxsplit=len(keys) - 1)
    return dict(zip_longest(keys, values, fillvalue=""))


def apply_patch[RecordT: Record](record: RecordT, patch: Mapping[str, Any]) -> RecordT:
    """Return the record of a model file with a patch applied.

    Raises:
        ConversionError: The patch is malformed or its result is invalid. The pointer is relative to the patch.
    """
    data = _patch_in_place(to_data(record), patch, section="", pointer="")
    try:
        return convert_data(data, type(record))
    except ConversionError as error:
        raise ConversionError(error.message, _name_steps(error.pointer, data)) from None


def list_marked_parameters(patch: Mapping[str, Any]) -> set[str]:
    """Return the keys of the parameters that a patch marks as internal."""
    entries = patch["parameters"].items() if isinstance(patch.get("parameters"), dict) else ()
    return {key for key, changes in entries if isinstance(changes, dict) and changes.get("internal")}


def _patch_in_place(data: dict[str, Any], patch: Any, section: str, pointer: str) -> dict[str, Any]:
    """Patch one entry in place. `section` names the list that it is in, and is "" for the file itself."""
    stated_enum = data.get("enum", ())
    for key, value in _require_mapping(patch, pointer).items():
        if key in IDENTITY.get(section, _PAGE_IDENTITY):
            raise ConversionError(f"a patch cannot change {key!r}; remove this key", f"{pointer}/{key}")
        if value is None:
            data.pop(key, None)
        elif key in CHILDREN.get(section, ()):
            data[key] = _merge_entries(data.get(key, ()), value, key, f"{pointer}/{key}")
        else:
            data[key] = value
    # Pages list each described value, so a value that the patch leaves out must lose its description.
    if data.get("values") and isinstance(patch.get("enum"), list) and "values" not in patch:
        omitted = [value for value in stated_enum if value not in patch["enum"]]
        data["values"] = [meaning for meaning in data["values"] if meaning["value"] not in omitted]
    return data


def _merge_entries(entries: Any, patch: Any, section: str, pointer: str) -> list[dict[str, Any]]:
    by_name = {entry_name(section, entry): entry for entry in entries}
    for name, changes in _require_mapping(patch, pointer).items():
        below = f"{pointer}/{escape_pointer(name)}"
        if changes is None:
            by_name.pop(name, None)
            continue
        if name not in by_name:
            # An unknown name adds an entry only if it comes with this key. Otherwise it is reported as a mistake.
            needed = "id" if section == "operations" else "type"
            if needed not in _require_mapping(changes, below):
                advice = suggest_name(name, by_name) or f"; remove it, or give it the key {needed!r} to add it"
                raise ConversionError(f"{name!r} is not among the {section}{advice}", below)
            by_name[name] = _parse_entry_name(section, name)
        _patch_in_place(by_name[name], changes, section, below)
    removes_first_type = section == "definitions" and entries and entry_name(section, entries[0]) not in by_name
    if removes_first_type:
        raise ConversionError("a patch cannot remove the type that names the page; use `hide` in apiglot.yml", pointer)
    return list(by_name.values())


def _require_mapping(value: Any, pointer: str) -> Mapping[str, Any]:
    if not isinstance(value, Mapping):
        raise ConversionError("expected a mapping; a patch lists its entries by name", pointer)
    return value


def _name_steps(pointer: str, data: Any) -> str:
    """Replace the list indexes of a pointer into patched data with the names that the patch uses.

    `/definitions/0/fields/2/type` becomes `/definitions/org.example.v1.Lamp/fields/watts/type`.
    """
    steps = pointer.split("/")
    section = ""
    # After the empty first step, the name of a list alternates with an index.
    for index in range(2, len(steps), 2):
        if steps[index - 1] not in CHILDREN.get(section, ()):
            break
        section = steps[index - 1]
        data = data[section][int(steps[index])]
        steps[index] = escape_pointer(entry_name(section, data))
    return "/".join(steps)


def align_media_types(operation: Operation, patch: Mapping[str, Any]) -> Operation:
    """Return a patched operation whose payloads and lists of media types agree, unless its patch sets both."""
    body, responses = operation.body, operation.responses
    if body and body.content:
        if "consumes" in patch and "body" not in patch:
            operation = replace(operation, body=_set_formats(body, operation.consumes))
        elif "body" in patch and "consumes" not in patch:
            operation = replace(operation, consumes=_list_formats([body]))
    if response_formats := _list_formats(responses):
        if "produces" in patch and "responses" not in patch:
            operation = replace(operation, responses=_spread_formats(responses, operation.produces))
        elif "responses" in patch and "produces" not in patch and _all_state_formats(responses):
            operation = replace(operation, produces=response_formats)
    return operation


def _list_formats(payloads: Sequence[Body | Response]) -> tuple[str, ...]:
    return tuple(sorted({media.name for payload in payloads for media in payload.content}))


def _all_state_formats(responses: Sequence[Response]) -> bool:
    """A response that has a type but no `content` relies on `produces`."""
    return all(response.content or not response.type for response in responses)


def _spread_formats(responses: Sequence[Response], produces: Sequence[str]) -> tuple[Response, ...]:
    """Give each response with a body the new formats, and those of its own that are still produced."""
    previously_produced = _list_formats(responses)
    changed = []
    for response in responses:
        if not response.content:
            changed.append(response)
            continue
        old_names = _list_formats([response])
        names = [name for name in produces if name in old_names or name not in previously_produced]
        # A response that would lose all its formats gets those of the operation.
        changed.append(_set_formats(response, names or produces))
    return tuple(changed)


def _set_formats[PayloadT: (Body, Response)](payload: PayloadT, names: Sequence[str]) -> PayloadT:
    """Return a payload with exactly these formats. A new one takes over the examples of those that are gone."""
    known = {media.name: media for media in payload.content}
    content = tuple(known.get(name) or MediaType(name=name) for name in sorted(set(names)))
    successor = next((name for name in names if name not in known), "")
    examples = []
    for example in payload.examples:
        is_orphaned = example.media_type in known and example.media_type not in names
        examples.append(replace(example, media_type=successor) if is_orphaned and successor else example)
    return replace(payload, content=content, examples=tuple(examples))
