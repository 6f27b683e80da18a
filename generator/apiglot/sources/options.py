"""The settings of an import, and the state that its readers share."""

from __future__ import annotations

from collections.abc import Iterable

from apiglot.errors import UnresolvedRefError
from apiglot.model.api import Parameter
from apiglot.model.storage.limits import Limits
from apiglot.record import Record
from apiglot.sources.reading.position import Position
from apiglot.sources.report import Notes


class ImportOptions(Record, frozen=True, kw_only=True):
    """The project settings that affect an import."""

    limits: Limits = Limits()
    strict: bool = False
    """Fail on unresolved references, non-structural CRDs and unreadable files in a folder, instead of noting them."""
    drop_internal: bool = False
    """Remove notes to the API's developers from descriptions (`texts.drop_internal`)."""
    parameters: tuple[Parameter, ...] = ()
    """The parameters that are already in the model. CRDs share them by key."""
    trace: bool = False
    """Return the position of each part, in `ImportResult.positions`. Of two parts that conflict, the first stays."""


class ReadContext(ImportOptions, frozen=True, kw_only=True):
    """The options and notes of a running import."""

    notes: Notes

    def omit(self, reason: str, what: str, explanation: str, at: Position) -> None:
        """Note something that the import leaves out."""
        self.notes.add(reason, what, explanation, where=at.where, pointer=at.pointer)

    def omit_keys(self, keys: Iterable[str], at: Position) -> None:
        """Note keys of an OpenAPI object that pages do not show."""
        for key in keys:
            if key == "x-internal":
                self.notes.warn(
                    f"{at.where}#{at.pointer}: x-internal has no effect here, so this part is published; "
                    "mark an operation, parameter, body, response, schema, example, server or security scheme"
                )
            self.omit("operation-keyword", key, "not supported", at.child(key))

    def omit_reference(self, ref: str, name: str, at: Position, cause: str = "") -> None:
        """Note an unresolved reference, or raise a SourceError in a strict import.

        Without a `cause`, the target `name` is simply not defined.
        """
        if cause:
            if self.strict:
                raise at.error(f"$ref {ref!r}: {cause}")
            self.omit("dangling-ref", ref, cause, at)
        else:
            if self.strict:
                raise UnresolvedRefError(ref, where=at.where, pointer=at.pointer)
            self.omit("dangling-ref", name, "referenced by a $ref, but not defined", at)
