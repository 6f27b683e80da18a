"""Add a Kubernetes release to the tables in generator/apiglot/kubernetes/stages/.

The facts come from a checkout of kubernetes/kubernetes: its OpenAPI documents, its list of feature gates, and the
`+featureGate` tags of its Go types. Whatever needs a person's judgement is returned as a note.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import click
import yaml
from apiglot.kubernetes.stages.release import KUBERNETES_PREFIXES, parse_release
from apiglot.kubernetes.stages.tables import (
    FEATURE_GATES,
    FIELD_GATES,
    FIELDS,
    MARKERS,
    UNDATED,
    KnownType,
    Lifetime,
    Marker,
    Tables,
    digest_opening,
    format_release,
    read_release,
    read_rows,
)
from apiglot.model.types import stability
from apiglot.text.inference import infer_status

DOCUMENT = "api/openapi-spec/swagger.json"
V3_DOCUMENTS = "api/openapi-spec/v3"
"""Only these have defaults."""
GATE_LIST = "test/compatibility_lifecycle/reference/versioned_feature_list.yaml"
GO_MODULES = "staging/src/k8s.io"
HEADERS = {
    FIELDS: ("type", "field", "target", "first", "last", "first_at_path", "openings"),
    FIELD_GATES: ("type", "field", "gates", "from", "applies_to", "source"),
    FEATURE_GATES: ("gate", "release", "stage", "default", "source"),
    MARKERS: ("type", "field", "marker", "value", "since"),
}
_STAGES = {"Alpha": "alpha", "Beta": "beta", "GA": "stable", "Deprecated": "deprecated"}
_GO_STRUCT = re.compile(r"^type (\w+) struct \{\n(.*?)^\}", re.MULTILINE | re.DOTALL)
_GO_GATE = re.compile(r"\s*// *\+featureGate=([\w,]+)")
_GO_MEMBER = re.compile(r'\s*(?P<first>[\w.*]+)\s[^`]*`[^`]*json:"(?P<name>[^",]*)')

Schemas = Mapping[str, Mapping[str, Any]]
Row = Sequence[str]


def add_fields(types: Mapping[str, KnownType], schemas: Schemas, release: int) -> dict[str, KnownType]:
    """Return the types after a release whose document has these schemas."""

    def extend(lifetime: Lifetime | None) -> Lifetime:
        return lifetime._replace(last=release) if lifetime else Lifetime(release, release, release)

    updated = dict(types)
    for name, schema in schemas.items():
        known = types.get(name) or KnownType(name, extend(None), {}, {}, {})
        fields, targets, openings = dict(known.fields), dict(known.targets), dict(known.openings)
        for field, value in schema.get("properties", {}).items():
            fields[field] = extend(fields.get(field))
            if target := _find_target(value):
                targets[field] = target
            if description := value.get("description"):
                openings[field] = sorted({*openings.get(field, ()), digest_opening(description)})
        updated[name] = KnownType(name, extend(known.lifetime), fields, targets, openings)
    return updated


def date_replacements(old: Mapping[str, KnownType], types: dict[str, KnownType]) -> None:
    """Give each new type that takes the place of an old one the old one's `first_at_path`, also in their common fields.

    In 1.29, the `resources` of a volume claim became VolumeResourceRequirements, but `limits` was not new there.
    """

    def backdate(lifetime: Lifetime, release: int) -> Lifetime:
        return lifetime._replace(first_at_path=min(lifetime.first_at_path, release))

    def follow(before: KnownType, after: KnownType, since: int) -> None:
        for field, target in before.targets.items():
            new = types.get(after.targets.get(field, ""))
            if new is None or new.name in old or target not in old or (target, new.name) in followed:
                continue
            followed.add((target, new.name))
            first = max(since, before.fields[field].first_at_path)
            for name in new.fields.keys() & old[target].fields.keys():
                new.fields[name] = backdate(new.fields[name], max(first, old[target].fields[name].first_at_path))
            types[new.name] = new._replace(lifetime=backdate(new.lifetime, first))
            follow(old[target], new, first)

    followed: set[tuple[str, str]] = set()
    for name, known in old.items():
        follow(known, types[name], UNDATED)


def _find_target(schema: Any) -> str:
    if not isinstance(schema, dict):
        return ""
    if "$ref" in schema:
        return str(schema["$ref"]).rpartition("/")[2]
    return _find_target(schema.get("items") or schema.get("additionalProperties"))


def list_field_rows(types: Mapping[str, KnownType], newest: int) -> Iterator[Row]:
    """Yield the rows of fields.tsv."""

    def format_lifetime(lifetime: Lifetime) -> tuple[str, str, str]:
        first, last, at_path = lifetime
        return (
            "" if first == UNDATED else format_release(first),
            "" if last == newest else format_release(last),
            "" if at_path == first else "old" if at_path == UNDATED else format_release(at_path),
        )

    for name, known in sorted(types.items()):
        yield (name, "", "", *format_lifetime(known.lifetime))
        package = name.rpartition(".")[0]
        for field, lifetime in sorted(known.fields.items()):
            target = known.targets.get(field, "").removeprefix(f"{package}.")
            yield ("", field, target, *format_lifetime(lifetime), " ".join(known.openings.get(field, ())))


def list_markers(schemas: Schemas) -> Iterator[Marker]:
    """Yield the markers in the schemas of a document."""
    for name, schema in schemas.items():
        if not name.startswith(KUBERNETES_PREFIXES) or stability(name.split(".")[-2]):
            continue
        fields, required = schema.get("properties", {}), schema.get("required", ())
        # A generator also makes the types atomic that inline LocalObjectReference, whose name has this default.
        has_reference = "name" not in required and fields.get("name", {}).get("default") == ""
        if has_reference or schema.get("x-kubernetes-map-type") == "atomic":
            yield Marker(name, "", "map-type", "atomic")
        for field, value in fields.items():
            if field in required:
                yield Marker(name, field, "required", "")
            # The document gives Go's zero value to structs and required fields, but a generator does not.
            default = value.get("default", {})
            if default or (default != {} and field not in required):
                yield Marker(name, field, "default", json.dumps(default))
            if (list_type := value.get("x-kubernetes-list-type", "atomic")) != "atomic":
                keys = ", ".join(sorted(value.get("x-kubernetes-list-map-keys", ())))
                yield Marker(name, field, "list-type", f"{list_type} ({keys})" if keys else list_type)
            if value.get("x-kubernetes-map-type") == "atomic":
                yield Marker(name, field, "map-type", "atomic")


def read_gate_tags(folder: Path) -> dict[tuple[str, str], str]:
    """Return the tagged gates of each (struct, JSON name) of a Go package, also through embedded structs."""
    tags: dict[tuple[str, str], str] = {}
    embedded: list[tuple[str, str]] = []
    for path in sorted(folder.glob("*types*.go")):
        for struct, body in _GO_STRUCT.findall(path.read_text(encoding="utf-8")):
            gates: list[str] = []
            for line in body.splitlines():
                if tag := _GO_GATE.match(line):
                    gates.append(tag[1])
                elif member := _GO_MEMBER.match(line):
                    if not member["name"]:
                        embedded.append((struct, member["first"].lstrip("*")))
                    elif gates:
                        # A comma within a tag means all of its gates; several tags mean any of them.
                        tags[struct, member["name"]] = "|".join(gates)
                    gates = []
    for struct, inner in embedded:
        tags |= {(struct, field): gates for (owner, field), gates in tags.items() if owner == inner}
    return tags


class Refresh:
    """Works out the tables with one more release."""

    def __init__(self, checkout: Path, release: int, folder: Path) -> None:
        self._checkout, self._release, self._folder = checkout, release, folder
        self._old = Tables(folder)
        definitions = json.loads((checkout / DOCUMENT).read_bytes())["definitions"]
        self._schemas = {name: schema for name, schema in definitions.items() if name.startswith(KUBERNETES_PREFIXES)}
        listed = yaml.safe_load((checkout / GATE_LIST).read_bytes())
        self._listed = {gate["name"]: gate["versionedSpecs"] for gate in listed}
        self.notes: list[str] = []
        """What a person has to review."""

    def build_tables(self) -> dict[str, list[Row]]:
        """Return the rows of each table."""
        types = add_fields(self._old.types, self._schemas, self._release)
        if not any(lifetime.first == self._release for known in types.values() for lifetime in known.fields.values()):
            raise click.ClickException(f"{DOCUMENT} has no new field; check out the tag of the release.")
        if self._release in self._old.releases and not self._has_recorded_fields():
            raise click.ClickException(
                f"{DOCUMENT} has other fields than the tables have for this release; check its tag."
            )
        date_replacements(self._old.types, types)
        field_gates: list[Row] = [*read_rows(self._folder / FIELD_GATES), *self._find_new_conditions(types)]
        field_gates.sort(key=lambda row: (row[0], row[1], read_release(row[3])))
        needed = {gate for row in field_gates for gate in re.split("[,|]", row[2])}
        states = [row for gate in sorted(needed | self._old.gates.keys()) for row in self._list_states(gate)]
        self._note_removed_gates(field_gates, states)
        return {
            FIELDS: list(list_field_rows(types, self._release)),
            FIELD_GATES: field_gates,
            FEATURE_GATES: states,
            MARKERS: list(self._list_marker_rows()),
        }

    def _list_marker_rows(self) -> Iterator[Row]:
        found = set(list_markers(self._schemas))
        for path in (self._checkout / V3_DOCUMENTS).glob("*.json"):
            found.update(list_markers(json.loads(path.read_bytes()).get("components", {}).get("schemas", {})))

        for marker in sorted(found - self._old.markers.keys()):
            if marker.kind == "default":
                self.notes.append(f"{marker.type}.{marker.field} has a new default; add it to kubernetes/originals.py")
        markers = {marker: self._date_new_marker(marker) for marker in found} | self._old.markers
        for marker, since in sorted(markers.items()):
            yield (*marker, "" if since == UNDATED else format_release(since))

    def _date_new_marker(self, marker: Marker) -> int:
        """A marker that arrives together with its field changes nothing, so it needs no release."""
        known = self._old.types.get(marker.type)
        return self._release if known and marker.field in ("", *known.fields) else UNDATED

    def _has_recorded_fields(self) -> bool:
        recorded = {name: known.list_fields(self._release) for name, known in self._old.types.items()}
        return all(recorded.get(name) == set(schema.get("properties", ())) for name, schema in self._schemas.items())

    def _note_removed_gates(self, field_gates: Iterable[Row], states: Iterable[Row]) -> None:
        """A gate can be merged into another one, which no tag then names. Its fields would look stable."""
        removed = {
            gate for gate, start, stage, *_ in states if (read_release(start), stage) == (self._release, "removed")
        }
        conditions = {(name, field): gates for name, field, gates, *_ in field_gates}
        for (name, field), gates in conditions.items():
            exists = field in self._schemas.get(name, {}).get("properties", ())
            if exists and removed.intersection(re.split("[,|]", gates)):
                advice = f"if another gate replaces it, add a row to {FIELD_GATES}"
                self.notes.append(f"{name}.{field} outlives its gate {gates}; {advice}")

    def _find_new_conditions(self, types: Mapping[str, KnownType]) -> Iterator[Row]:
        packages = {name.rpartition(".")[0] for name in self._schemas}
        tags = {package: read_gate_tags(self._find_go_package(package)) for package in packages}
        stored = read_rows(self._folder / FIELD_GATES)
        reviewed = {(row[0], row[1]) for row in stored if read_release(row[3]) == self._release}
        for name, schema in sorted(self._schemas.items()):
            package, _, struct = name.rpartition(".")
            for field, value in (("", schema), *schema.get("properties", {}).items()):
                tagged, description = tags[package].get((struct, field), ""), value.get("description", "")
                if (name, field) not in reviewed and (
                    row := self._find_new_condition(types[name], field, tagged, description)
                ):
                    yield row

    def _find_go_package(self, package: str) -> Path:
        return self._checkout.joinpath(GO_MODULES, *package.removeprefix("io.k8s.").split("."))

    def _find_new_condition(self, known: KnownType, field: str, tagged: str, description: str) -> Row | None:
        name = known.name
        is_new = known.fields.get(field, known.lifetime).first == self._release
        label = f"{name}.{field}".rstrip(".")
        # Descriptions go stale, so they count only for what is new.
        gates = tagged or (infer_status(description).feature_gate.replace(", ", ",") if is_new else "")
        previous = self._old.conditions.get((name, field), [(UNDATED, "")])[-1][1]
        if not gates:
            # The fields of a new type are covered by the field that leads to it.
            is_kind = not field and "spec" in self._schemas[name].get("properties", {})
            if is_new and (known.lifetime.first < self._release or is_kind):
                self.notes.append(f"{label} is new and names no gate; if it has one, add it to {FIELD_GATES}")
            return None
        if gates == previous:
            return None
        if unlisted := [gate for gate in re.split("[,|]", gates) if gate not in self._listed]:
            if not previous:
                self.notes.append(f"{label} names {', '.join(unlisted)}, which is not in the list of gates")
            return None
        if previous:
            # Tags can be wrong, and earlier rows may correct them.
            self.notes.append(f"{label} is tagged {gates}, but {FIELD_GATES} has {previous}; add a row if it changed")
            return None
        source = "tag" if tagged else "description"
        if not tagged:
            self.notes.append(f"{label} got {gates} from its description; check that all of it is gated")
        elif "," in tagged:
            self.notes.append(f"{label} is recorded as needing all of {gates}; write | if its description says either")
        return (name, field, gates, format_release(self._release), "field" if field else "type", source)

    def _list_states(self, gate: str) -> Iterator[Row]:
        """Yield the rows of a gate. The list decides from its first entry on; it may have dropped older ones."""
        states: dict[int, Row] = {}
        for spec in self._listed.get(gate, ()):
            release = read_release(str(spec["version"]))
            # A second entry for one release holds only for a cluster with a higher minimum compatibility version.
            if release <= self._release and release not in states:
                stage, default = _STAGES[spec["preRelease"]], str(spec["default"]).lower()
                states[release] = (gate, format_release(release), stage, default, "list")
        start = min(states, default=self._release + 1)
        stored = [row for row in read_rows(self._folder / FEATURE_GATES) if row[0] == gate]
        yield from (row for row in stored if read_release(row[1]) < start)
        # A stored row that the list confirms keeps its source.
        confirmed = {tuple(row[:4]): row for row in stored}
        yield from (confirmed.get(tuple(row[:4]), row) for _, row in sorted(states.items()))
        if not states and stored and stored[-1][2] not in ("stable", "removed"):
            self.notes.append(f"{gate} left the list before it was stable; it is recorded as removed")
            yield (gate, format_release(self._release), "removed", "", "list")


def write_table(path: Path, rows: Iterable[Row]) -> None:
    """Write one table with its header."""
    lines = ("\t".join(row).rstrip("\t") + "\n" for row in (HEADERS[path.name], *rows))
    path.write_text("".join(lines), encoding="utf-8", newline="\n")


def add_release(checkout: Path, release: str, folder: Path) -> list[str]:
    """Write the tables with the next release, or with their newest one again, and return what is left to review."""
    newest, number = Tables(folder).releases[-1], parse_release(release)
    if number is None or number not in (newest, newest + 1):
        raise click.ClickException(
            f"The tables end at {format_release(newest)}; add {format_release(newest + 1)} next."
        )
    for path in (DOCUMENT, GATE_LIST, f"{GO_MODULES}/api"):
        if not (checkout / path).exists():
            raise click.ClickException(f"{checkout / path} is missing; name a checkout of kubernetes/kubernetes.")
    try:
        refresh = Refresh(checkout, number, folder)
        tables = refresh.build_tables()
    except (KeyError, TypeError, ValueError, yaml.YAMLError) as error:
        message = f"{DOCUMENT} or {GATE_LIST} has an unexpected form ({error!r}); adapt tools/feature_gates.py."
        raise click.ClickException(message) from None
    for name, rows in tables.items():
        write_table(folder / name, rows)
    return refresh.notes
