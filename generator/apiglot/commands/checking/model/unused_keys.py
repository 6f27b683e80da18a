"""Report the keys of hand-written files that pages ignore, such as `since` on a kind.

The YAML is walked together with the records that it became, because only the YAML tells what the author wrote, and
where. Sets of operations have no records, so their keys are judged by name.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.model.api import Body, Definition, Field, Keywords, MediaType, Operation, Parameter, Resource, Response
from apiglot.model.short_forms.expansion import names_operation_set
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.files import OPERATION_SETS, index_files
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.model.types import Array, Map, Object, Scalar
from apiglot.model.unused_keys import BADGES_NEVER_SHOWN, ONLY_FOR_REST, REST_ONLY, explain_unused
from apiglot.model.views.handwritten import list_missing_fields
from apiglot.record import Record
from apiglot.workspace.state import ProjectState

_Unused = tuple[WrittenEntry, str]
"""A key, and what is wrong with it."""
_NEEDED = ("id", "kinds")
"""No page prints them, but they identify an operation and a kind's type."""
_REST_KEYS: dict[type, tuple[str, ...]] = {
    Operation: (*REST_ONLY, "tag"),
    Body: ("content", "encoding"),
    Response: ("content",),
}
_SERVER_MEDIA_TYPES = ("application/json", "application/yaml", "application/cbor", "application/vnd.kubernetes.", "*/*")
"""Every API server produces these. Stating them lets `check` compare an operation with its source."""
_ONLY_IN_BODIES = "only a body can be written in XML"


def check_unused_keys(project: ProjectState, files: list[WrittenFile]) -> Iterator[Finding]:
    """Report each key without effect, at its line."""
    definitions = {definition.name: definition for definition in project.imported.definitions()}
    unused: list[_Unused] = []
    for file in files:
        if not any(getattr(file.content, key, ()) for key in ("definitions", "operations", "parameters")):
            continue  # Parsing a file that only imports wrote would be slow.
        written = file.entry
        is_kind = isinstance(file.content, Resource)
        if is_kind and names_operation_set(written):
            unused += _check_set(written.get("operations"))
        unused += _check_record(written, file.content, definitions, in_kind=is_kind)
    if path := index_files(project.model_texts).get(OPERATION_SETS):
        written = WrittenEntry.parse(project.model_texts[path], f"{project.config.paths.model}/{path}")
        for operation_set in written.get("sets").as_mapping().values():
            unused += _check_set(operation_set)

    lines = {entry.text: YamlLines(entry.text) for entry, _ in unused}
    for entry, problem in unused:
        key = entry.pointer.rpartition("/")[2]
        line = lines[entry.text].find_nearest(entry.pointer)
        yield create_finding("key-unused", entry.where, f"{key} {problem}", line=line)


def _check_record(
    written: WrittenEntry, record: Record, definitions: Mapping[str, Definition], *, in_kind: bool
) -> Iterator[_Unused]:
    misplaced = list(_find_misplaced_choice_keys(written, record))
    yield from ((entry, "is on a list or map, but describes its items; move it under `items`") for entry in misplaced)
    for key, entry in written.as_mapping().items():
        if not entry.value or key in _NEEDED or entry in misplaced:
            continue
        reason_in_kind = _explain_unused_in_kind(key, entry, type(record)) if in_kind else ""
        if reason := reason_in_kind or _explain(key, record):
            yield entry, f"has no effect: {reason}"
        elif key == "badges":
            yield from _check_badges(entry, type(record))
        elif key == "bases" and isinstance(record, Definition):
            yield from _check_bases(entry, record, definitions)
        else:
            for child_entry, child in pair_children(entry, getattr(record, key, None)):
                yield from _check_record(child_entry, child, definitions, in_kind=in_kind)
                if key == "headers" and isinstance(child, Field):
                    yield from _check_header(child_entry, child)


def _check_bases(bases: WrittenEntry, child: Definition, definitions: Mapping[str, Definition]) -> Iterator[_Unused]:
    """Recommend `type` for the first parent. A type that lists all inherited fields is as an import writes it."""
    if isinstance(child.type, Object) and list_missing_fields(child, definitions):
        advice = f"name the first with `type: {child.bases[0]}`, and list only your own fields"
        yield bases, f"is for further parents; {advice}"


def _find_misplaced_choice_keys(written: WrittenEntry, record: Record) -> Iterator[WrittenEntry]:
    """Yield `any_of` and `discriminator` beside a list or map, such as `[]oneOf(Cat, Dog)`, at any depth of `items`."""
    keywords = written if isinstance(record, Keywords) else written.get("facts")
    type_ = getattr(record, "type", None)
    while isinstance(type_, Array | Map) and isinstance(keywords.value, dict):
        yield from (keywords.get(key) for key in ("any_of", "discriminator") if keywords.get(key).value)
        keywords = keywords.get("items")
        type_ = type_.items if isinstance(type_, Array) else type_.values


def _explain(key: str, record: Record) -> str:
    if isinstance(record, Operation) and key == "produces" and not record.is_rest:
        return ""  # `_explain_unused_in_kind` looks at the value.
    if isinstance(record, Parameter) and key == "xml":
        return _ONLY_IN_BODIES
    if isinstance(record, Parameter) and key == "allow_reserved" and record.location == "query":
        return ""  # The OpenAPI document states it, even if no sample shows it.
    if isinstance(record, MediaType) and key == "facts" and not record.type:
        return "it needs `type`"
    return explain_unused(key, record)


def _explain_unused_in_kind(key: str, entry: WrittenEntry, owner: type) -> str:
    if key == "xml":
        return "an API server does not use XML"
    if (
        key == "produces"
        and isinstance(entry.value, list)
        and all(str(name).startswith(_SERVER_MEDIA_TYPES) for name in entry.value)
    ):
        return ""
    return ONLY_FOR_REST if key in _REST_KEYS.get(owner, ()) else ""


def _check_badges(badges: WrittenEntry, owner: type) -> Iterator[_Unused]:
    # The schema of a body or of a list's items is neither required nor optional.
    never_shown = ("required",) if owner is Keywords else BADGES_NEVER_SHOWN.get(owner, ())
    for name in never_shown:
        if badges.get(name).value:
            yield badges.get(name), "has no effect: this entry cannot show that badge"


def _check_header(written: WrittenEntry, header: Field) -> Iterator[_Unused]:
    if header.xml:
        yield written.get("xml"), f"has no effect: {_ONLY_IN_BODIES}"
    # The short form `enum: [{value: a, description: ...}]` is for types and fields.
    if isinstance(header.type, Scalar) and any(isinstance(member.value, dict) for member in header.enum):
        yield written.get("enum"), "of a header takes plain values; give their meanings under `values`"


def pair_children(entry: WrittenEntry, value: Any) -> Iterator[tuple[WrittenEntry, Record]]:
    """Yield each mapping under a key with its record. A shared file's imported entries have none here."""
    if isinstance(entry.value, dict) and isinstance(value, Record):
        yield entry, value
    elif isinstance(entry.value, list) and isinstance(value, tuple):
        # Reading sorts some lists, and adds implied entries.
        records = {_name_record(record): record for record in value}
        if entry.pointer == "/definitions":  # A file can name a type without its package.
            records = {name.rpartition(".")[2]: record for name, record in records.items()} | records
        for item in entry.as_items():
            if record := records.get(_read_name(item)):
                yield item, record


def _name_record(record: object) -> str:
    """Return the name of a list item, or "" if its keys cannot be unused."""
    match record:
        case Parameter():
            return record.key
        case Definition() | Field() | MediaType():
            return record.name
        case Operation():
            return record.request
        case Response():
            return record.code
    return ""


def _read_name(item: WrittenEntry) -> str:
    if item.get("path").value:
        return f"{item.get('method').value} {item.get('path').value}"
    return str(item.get("key").value or item.get("name").value or item.get("code").value)


def _check_set(operation_set: WrittenEntry) -> Iterator[_Unused]:
    changed, added = operation_set.get("change").as_mapping(), operation_set.get("add").as_mapping()
    for operation in (operation_set.get("all"), *changed.values(), *added.values()):
        yield from _check_badges(operation.get("badges"), Operation)
        parts: list[tuple[WrittenEntry, type]] = [(operation, Operation), (operation.get("body"), Body)]
        if isinstance(operation.get("responses").value, list):
            parts += ((response, Response) for response in operation.get("responses").as_items())
        for part, owner in parts:
            # A set that no kind uses has not been validated.
            for key, entry in (part.as_mapping() if isinstance(part.value, dict) else {}).items():
                if entry.value and key not in _NEEDED and (reason := _explain_unused_in_kind(key, entry, owner)):
                    yield entry, f"has no effect: {reason}"
