"""A value of a YAML file together with its place, so that an error names the line that the author wrote."""

from collections.abc import Callable
from typing import Any, NamedTuple

from apiglot.errors import ModelError
from apiglot.model.storage.yaml_reader import escape_pointer, parse_yaml
from apiglot.model.storage.yaml_records import ConversionError, convert_data, locate_error
from apiglot.record import Record


class WrittenEntry(NamedTuple):
    """Plain data, and where it was written."""

    value: Any
    text: str
    """The whole file."""
    where: str
    pointer: str = ""

    @classmethod
    def parse(cls, text: str, where: str) -> WrittenEntry:
        """Return the content of a whole file."""
        return cls(parse_yaml(text, where=where), text, where)

    def get(self, key: str) -> WrittenEntry:
        """Return the entry under a key. Its value is None if there is no such key."""
        return self._step(key, self.value.get(key) if isinstance(self.value, dict) else None)

    def as_mapping(self) -> dict[str, WrittenEntry]:
        """Return the entries of a mapping, which may be left out."""
        if not isinstance(self.value, dict | None):
            raise self.error("expected a mapping; write `name: value`, without a dash")
        return {key: self.get(key) for key in self.value or ()}

    def as_names(self) -> list[WrittenEntry]:
        """Return the items of a list of strings, which may be left out."""
        if not isinstance(self.value, list | None) or not all(isinstance(item, str) for item in self.value or ()):
            raise self.error("expected a list of names, such as [first, second]")
        return self.as_items()

    def as_items(self) -> list[WrittenEntry]:
        """Return the items of a value that is known to be a list, or to be left out."""
        return [self._step(index, item) for index, item in enumerate(self.value or ())]

    def without(self, *keys: str) -> WrittenEntry:
        """Return a mapping without some of its keys."""
        return self._replace(value={key: entry.value for key, entry in self.as_mapping().items() if key not in keys})

    def convert[RecordT: Record](self, type_: type[RecordT], resolve: Callable[[str], str] | None = None) -> RecordT:
        """Return the value as a record. `resolve` gives the full name for a short type name."""
        try:
            return convert_data(self.value, type_, resolve)
        except ConversionError as problem:
            raise self.error(problem.message, problem.pointer) from None

    def error(self, message: str, below: str = "") -> ModelError:
        """Return an error at this entry, or at a JSON Pointer below it."""
        return locate_error(message, self.text, self.pointer + below, where=self.where, error=ModelError)

    def _step(self, step: object, value: Any) -> WrittenEntry:
        return self._replace(value=value, pointer=f"{self.pointer}/{escape_pointer(step)}")
