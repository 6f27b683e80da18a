"""Serialize records for the build cache.

The format is pickle, because it keeps the classes of nodes and shares their repeated parts. The reader admits only
records, so the data cannot run code.
"""

from __future__ import annotations

import io
import pickle
import sys
from typing import Any, TypeVar

from apiglot.record import Record

_OTHER_NAMES = frozenset(
    {
        ("apiglot.i18n.extraction.texts", "Path"),
        ("apiglot.model.types", "Json"),
        ("apiglot.model.types", "parse_type"),
        ("apiglot.text.commonmark", "CommonMark"),
        ("apiglot.text.contexts", "Contextual"),
        ("apiglot.text.contexts", "ContextualCommonMark"),
        ("msgspec._core", "UNSET"),
        ("msgspec._utils", "rebuild"),
    }
)
"""What the records contain besides records, and what msgspec builds them with."""
_AnyRecord = TypeVar("_AnyRecord", bound=Record)


class _RecordReader(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        found = getattr(sys.modules.get(module), name, None)
        is_record = isinstance(found, type) and issubclass(found, Record)
        if found is None or not (is_record or (module, name) in _OTHER_NAMES):
            raise pickle.UnpicklingError(name)
        return found


def pickle_record(record: Record) -> bytes:
    """Return a record as bytes, or no bytes if it is nested too deeply."""
    try:
        return pickle.dumps(record)
    except RecursionError:
        return b""


def unpickle_record(data: bytes, kind: type[_AnyRecord]) -> _AnyRecord | None:
    """Return the record that `pickle_record` wrote, or None if the data is unusable."""
    try:
        record = _RecordReader(io.BytesIO(data)).load()
    except (pickle.UnpicklingError, EOFError):
        return None
    return record if isinstance(record, kind) else None
