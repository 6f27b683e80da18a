"""Find the manual edits that an import would drop, by comparing the model, its baseline and the import's result."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Literal, NamedTuple

from apiglot.model.overlays.baseline import Entries, ImportBaseline, digest_attributes
from apiglot.model.overlays.overlay import EntryPath


class ModelEdit(NamedTuple):
    """One difference between the model and what was imported."""

    stem: str
    """The model file, without the extension."""
    location: EntryPath
    action: Literal["changed", "added", "removed"]
    attribute: str = ""
    """The attribute that was changed."""
    certain: bool = True
    """False if the entry has no baseline, so that the source may have changed instead."""

    def describe(self, short_names: Mapping[str, str]) -> str:
        """Return a phrase for messages, such as `description of Lamp.spec.watts`."""
        owner, *field = self.location[1::2]
        name = ".".join((short_names.get(owner, owner), *field))
        if self.action == "changed":
            return f"{self.attribute} of {name}"
        return f"{self.action} {name}" if self.certain else name


class EditFinder:
    """Distinguishes imported entries of a model from those that a user wrote."""

    def __init__(self, entries: Entries, baseline: ImportBaseline, implied: Collection[EntryPath] = ()) -> None:
        """Take a model and its baseline. `implied` has the built-in parameters, which no file of the model defines."""
        self._implied = implied
        self.entries = entries
        self.baseline = baseline
        self._unrecorded = {name for section, name, *_ in entries if section == "sources"} - baseline.sources

    def is_handwritten(self, location: EntryPath) -> bool:
        """Return whether an entry of the model is known not to come from an import."""
        entry = self.entries[location]
        if entry.page and not entry.source:
            return True
        if location in self.baseline.digests or location in self._implied:
            return False
        if entry.page:
            return entry.page in self.baseline.digests or entry.source not in self._unrecorded
        return not self._unrecorded

    def find_dropped_edits(self, result: Entries) -> Iterator[ModelEdit]:
        """Yield each edit that is in the model but not in the result of an import."""
        for location, entry in self.entries.items():
            is_replaced = location not in result or result[location].attributes != entry.attributes
            if is_replaced and location not in self._implied:
                yield from self._compare(location, result)
        stems = {entry.stem for entry in self.entries.values()} - {"parameters", "api"}
        for location in sorted((result.keys() & self.baseline.digests.keys()) - self.entries.keys()):
            # Deleting a whole file is a way to start again. The fields of a removed type need no edits of their own.
            if result[location].stem in stems and (location == location[:2] or location[:2] in self.entries):
                yield ModelEdit(result[location].stem, location, "removed")

    def _compare(self, location: EntryPath, result: Entries) -> Iterator[ModelEdit]:
        entry = self.entries[location]
        handwritten = self.is_handwritten(location)
        recorded = {} if handwritten else self.baseline.digests.get(location, {})
        certain = handwritten or location in self.baseline.digests
        if location[0] == "sources" and not certain:
            return  # Format 1 stored only a title and a version here, and no page showed them.
        if location not in result and (handwritten or not certain):
            yield ModelEdit(entry.stem, location, "added", certain=certain)
            return
        current = digest_attributes(entry)
        incoming = digest_attributes(result[location]) if location in result else {}
        for attribute in sorted(current.keys() | recorded.keys()):
            if current.get(attribute) not in (recorded.get(attribute), incoming.get(attribute)):
                yield ModelEdit(entry.stem, location, "changed", attribute, certain)
