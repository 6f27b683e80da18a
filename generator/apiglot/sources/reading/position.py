"""Positions in source files, for error messages and notes."""

from collections.abc import Callable
from typing import Any, NamedTuple, cast

from apiglot.errors import SourceError
from apiglot.model.storage.yaml_reader import escape_pointer
from apiglot.sources.schemas.keywords import read_description, read_external_docs, read_flag
from apiglot.text.origins import get_origins, set_origins

_SHOWN_SEGMENTS = 12


class Position(NamedTuple):
    """A file and a JSON Pointer into it. The `read` methods raise a SourceError located there."""

    where: str
    pointer: str = ""

    def child(self, key: object) -> Position:
        """Return the position of a key or index below this one."""
        return Position(self.where, f"{self.pointer}/{escape_pointer(key)}")

    def shorten(self) -> Position:
        """Cut a pointer that is too long to help a reader."""
        segments = self.pointer.split("/")
        if len(segments) <= _SHOWN_SEGMENTS:
            return self
        return Position(self.where, "/".join((*segments[:_SHOWN_SEGMENTS], "...")))

    def error(self, message: str) -> SourceError:
        """Return an error at this position."""
        return SourceError(message, where=self.where, pointer=self.pointer)

    def require_mapping(self, value: Any) -> dict[str, Any]:
        """Return the value at this position, which must be a mapping."""
        if not isinstance(value, dict):
            raise self.error("must be a mapping")
        return value

    def read(self, data: dict[str, Any], key: str, convert: Callable[[Any], Any]) -> Any:
        """Convert the value of a key in the mapping at this position. A missing key gives None."""
        try:
            return convert(data[key]) if key in data else None
        except ValueError as error:
            raise self.child(key).error(f"{key} {error}") from None

    def read_mapping(self, data: dict[str, Any], key: str) -> dict[str, Any]:
        """Return an optional mapping."""
        value = data.get(key) or {}
        return value if isinstance(value, dict) else self.child(key).require_mapping(value)

    def read_items(self, data: dict[str, Any], key: str) -> list[tuple[dict[str, Any], Position]]:
        """Return each item of an optional list of mappings, with its position."""
        if (items := data.get(key)) is None:
            return []
        here = self.child(key)
        if not isinstance(items, list):
            raise here.error(f"{key} must be a list")
        positions = map(here.child, range(len(items)))
        return [(at.require_mapping(item), at) for item, at in zip(items, positions, strict=True)]

    def read_text(self, data: dict[str, Any], key: str = "description") -> str:
        """Return an optional text, normalized. A missing description has the position where it would be."""
        if key in data:
            return cast("str", self.read(data, key, read_description))
        if key != "description":
            return ""
        return set_origins("", (origin.child(key) for origin in get_origins(data)))

    def read_link(self, data: dict[str, Any]) -> str:
        """Return `externalDocs` as a sentence, or ""."""
        return self.read(data, "externalDocs", read_external_docs) or ""

    @staticmethod
    def is_set(data: dict[str, Any], key: str) -> bool:
        """Return whether an optional flag is true. Any other value counts as false."""
        try:
            return read_flag(data.get(key, False))
        except ValueError:
            return False
