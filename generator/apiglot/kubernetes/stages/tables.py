"""Read the tables beside this module. README.md there describes their columns."""

import zlib
from collections.abc import Iterator
from functools import cache, cached_property
from pathlib import Path
from typing import NamedTuple

FOLDER = Path(__file__).parent
FIELDS, FIELD_GATES, FEATURE_GATES = "fields.tsv", "field-gates.tsv", "feature-gates.tsv"
MARKERS = "markers.tsv"
OLDEST_RELEASE = 28
"""The first release that the tables describe in full. Here, a release is its minor number: 28 is Kubernetes 1.28."""
UNDATED = 0
"""Stands for a release that is too old to be recorded."""
_OPENING_WORDS = 6


class Lifetime(NamedTuple):
    """The releases that have a type or a field."""

    first: int
    last: int
    first_at_path: int
    """When manifests could first have it. This is before `first` if its type replaced another one."""

    def includes(self, release: int) -> bool:
        """Return whether a release has the type or field under this name."""
        return self.first <= release <= self.last


class KnownType(NamedTuple):
    """A type of Kubernetes, with the fields of all its releases."""

    name: str
    lifetime: Lifetime
    fields: dict[str, Lifetime]
    targets: dict[str, str]
    """The full name of the type that a field refers to, by the field's name."""
    openings: dict[str, list[str]]
    """The `digest_opening` of each description that a field has had, by the field's name."""

    def list_fields(self, release: int) -> set[str]:
        """Return the names of its fields in one release."""
        return {name for name, lifetime in self.fields.items() if lifetime.includes(release)}


class Marker(NamedTuple):
    """A fact that a CRD generator copies from a Go type."""

    type: str
    field: str
    """Empty if it holds wherever the type is used."""
    kind: str
    """`required`, `default`, `list-type` or `map-type`."""
    value: str = ""


class GateState(NamedTuple):
    """The state of a feature gate, from one release until its next state."""

    gate: str
    release: int
    stage: str
    """`alpha`, `beta`, `stable`, `deprecated` or `removed`."""
    is_on: bool


def format_release(release: int) -> str:
    """Return the name of a release, such as `1.36`."""
    return f"1.{release}"


def read_release(cell: str) -> int:
    """Return the release in a cell of a table."""
    return int(cell.removeprefix("1.")) if cell.startswith("1.") else UNDATED


def digest_opening(description: str) -> str:
    """Return a short checksum of the first words of a description, which survive when a CRD generator trims it."""
    opening = " ".join(description.lower().split()[:_OPENING_WORDS])
    return f"{zlib.crc32(opening.encode(errors='replace')) & 0xFFFF:04x}"


def read_rows(path: Path) -> Iterator[list[str]]:
    """Yield the rows below the header of a table. Empty cells at the end of a line may be left out."""
    header, *lines = path.read_text(encoding="utf-8").splitlines()
    width = header.count("\t") + 1
    for line in lines:
        cells = line.split("\t")
        yield cells + [""] * (width - len(cells))


class Tables:
    """The tables of one folder, each read on first use."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    @cached_property
    def types(self) -> dict[str, KnownType]:
        """Every type of the covered releases, by its full name."""
        rows = list(read_rows(self._folder / FIELDS))
        newest = max(map(read_release, {first for _, _, _, first, *_ in rows}))
        types: dict[str, KnownType] = {}
        for type_name, field, target, first, last, first_at_path, openings in rows:
            lifetime = Lifetime(
                first=read_release(first),
                last=read_release(last) or newest,  # The cell is empty until a release removes it.
                first_at_path=read_release(first_at_path or first),
            )
            # A row with a type's name starts that type. The rows after it are its fields.
            if type_name:
                owner = types[type_name] = KnownType(type_name, lifetime, fields={}, targets={}, openings={})
                package = type_name.rpartition(".")[0]
                continue
            owner.fields[field] = lifetime
            owner.openings[field] = openings.split()
            if target:
                owner.targets[field] = target if "." in target else f"{package}.{target}"
        return types

    @cached_property
    def releases(self) -> range:
        """The releases that the tables cover."""
        return range(OLDEST_RELEASE, max(known.lifetime.last for known in self.types.values()) + 1)

    @cached_property
    def gates(self) -> dict[str, list[GateState]]:
        """The states of each feature gate, oldest first."""
        gates: dict[str, list[GateState]] = {}
        for gate, release, stage, default, _ in read_rows(self._folder / FEATURE_GATES):
            gates.setdefault(gate, []).append(GateState(gate, read_release(release), stage, default == "true"))
        return gates

    @cached_property
    def conditions(self) -> dict[tuple[str, str], list[tuple[int, str]]]:
        """The gates of each (type, field) from a release on, oldest first. An empty field means the whole type."""
        conditions: dict[tuple[str, str], list[tuple[int, str]]] = {}
        for type_name, field, gates, release, applies_to, _ in read_rows(self._folder / FIELD_GATES):
            # A gate of one value or behaviour says nothing about the stage of the field.
            if applies_to != "part":
                conditions.setdefault((type_name, field), []).append((read_release(release), gates))
        return conditions

    @cached_property
    def markers(self) -> dict[Marker, int]:
        """Each marker that a release has had, with the release that added it to an existing field, or `UNDATED`."""
        return {Marker(*marker): read_release(since) for *marker, since in read_rows(self._folder / MARKERS)}


@cache
def load_tables() -> Tables:
    """Return the built-in tables."""
    return Tables(FOLDER)
