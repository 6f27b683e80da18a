"""Walk the plain data of a hand-written file along its record's types, before it is converted.

msgspec stops at the first mistake. A first draft with `writeOnly` in one file and `example` in another would need a run
for each, so the unknown keys are found here, all at once.
"""

from collections.abc import Iterator
from functools import cache

from msgspec import inspect as info

from apiglot.errors import ModelError
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.model.storage.yaml_records import explain_unknown_key
from apiglot.record import Record

_inspect = cache(info.type_info)


def iter_written_records(entry: WrittenEntry, record: type[Record]) -> Iterator[tuple[WrittenEntry, info.StructType]]:
    """Yield each mapping that stands for a record, with that record's type, in the order of the file.

    A value of another shape is skipped: it is a short form, or a mistake that the conversion reports.
    """
    waiting: list[tuple[WrittenEntry, info.Type]] = [(entry, _inspect(record))]
    while waiting:
        entry, type_ = waiting.pop()
        children: list[tuple[WrittenEntry, info.Type]] = []
        match type_, entry.value:
            case info.UnionType(types=options), _:
                children = [(entry, option) for option in options]
            case info.VarTupleType(item_type=item_type), list():
                children = [(item, item_type) for item in entry.as_items()]
            case info.DictType(value_type=value_type), dict():
                children = [(value, value_type) for value in entry.as_mapping().values()]
            case info.StructType(fields=fields) as struct, dict():
                yield entry, struct
                types = {field.encode_name: field.type for field in fields}
                children = [(entry.get(key), types[key]) for key in entry.value if key in types]
        waiting += reversed(children)


def find_unknown_keys(file: WrittenEntry, record: type[Record]) -> list[ModelError]:
    """Return an error for each key that the file's records lack, sorted by line."""
    unknown: list[tuple[str, str]] = []
    for entry, struct in iter_written_records(file, record):
        allowed = {field.encode_name for field in struct.fields}
        for key in entry.value:
            if key not in allowed:
                unknown.append((entry.get(key).pointer, explain_unknown_key(str(key), sorted(allowed))))

    find_line = YamlLines(file.text).find_nearest
    unknown.sort(key=lambda fault: find_line(fault[0]))
    return [
        ModelError(message, where=f"{file.where}:{find_line(pointer)}", pointer=pointer) for pointer, message in unknown
    ]
