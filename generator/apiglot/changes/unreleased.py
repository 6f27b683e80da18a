"""Find the changes to fields, versions and operations that a release does not have.

Three models take part: the last release, the base and the revision. For a field `color`:

    release   base       revision
    absent    optional   absent      unreleased: no user of the release has the field
    absent    optional   required    not unreleased: the release's manifests are now refused
    optional  optional   absent      not unreleased

An "addition" is a part that the base has and the release lacks. A "harm" is an incompatible change from the release to
the revision. A change is unreleased if it lies inside an addition and causes no harm. So is a new rule on the
parent, such as `!has(self.color) || has(self.shade)`, if it names an addition and provably accepts the whole release.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from apiglot.changes.change import Change, is_at_or_below
from apiglot.changes.diff import find_changes
from apiglot.changes.models import Index, get_keywords, iter_response_parts, iter_used_names
from apiglot.changes.replacements import join_replacements
from apiglot.changes.rules import TEXT_RULES
from apiglot.kubernetes.cel.syntax import unescape_field
from apiglot.model.api import Api, Definition, Operation
from apiglot.model.types import iter_references, parse_type

_RAW_REFERENCE = re.compile(r"#/[^\"]*/([^\"/]+)")
"""Captures `Pet` in `"#/components/schemas/Pet"`."""
_LITERAL_SEGMENT = re.compile(r"/[^/{}]+(?=/|\Z)")
"""Matches `/pets`, but not `/{id}`."""
_NEW_RULES = ("validation-added", "validation-changed", "one-of-added", "schema-rule-added")
"""The changes that put a rule on an object, which may be about some of its fields only."""
_NO_OPERATION = ""
"""Stands for the operation of a change that has none, such as one to a field of a kind."""
_UNKNOWN_NAME = ""
"""See `Spelling.names`."""


class Spelling(NamedTuple):
    """The search terms for an addition, such as a new field's name. A document with none of them lacks the addition."""

    names: frozenset[str]
    """An empty string stands for an unknown name, which any document may contain."""
    kind: str = ""
    """The kind that contains the addition. CRDs of other kinds need not be searched."""
    is_top_level: bool = False
    """Whether it is a whole group, kind or operation, which a release may have in any file."""


class _Entrance(NamedTuple):
    """A field, operation or older type that refers to new types."""

    new_name: str | None
    """Its search term if it is an addition itself, and None if the release has it too."""
    new_types: set[str]


class ReleaseComparison:
    """What the base of a comparison has gained since a release."""

    def __init__(self, release: Api, base: Api, revision: Api) -> None:
        self._release_api = release
        self._revision_api = revision
        self._release = Index(release)
        self._base = Index(base)
        self._revision = Index(revision)
        self._since_release = join_replacements(find_changes(release, base, search=False))
        self._new_kinds = {change.gvk for change in self._select("kind-added")}
        self._new_versions = {change.gvk for change in self._select("version-added")}
        self._new_groups = {change.path for change in self._select("group-added")}
        self._new_types = {change.type for change in self._select("definition-added")}
        self._new_operations = {change.path for change in self._select("operation-added")}
        self._new_enum_values = self._select("enum-value-added")
        places = self._select("field-added", "parameter-added", "response-added", "body-added")
        # Shortest path first, so that the outermost addition is found first.
        self._new_parts = sorted(places, key=lambda place: len(_get_relative_path(place)))

    def is_same_api(self) -> bool:
        """Return whether the base still has at least half of the release's kinds, operations or else types."""
        released_kinds = {(gvk.group, gvk.kind) for gvk in self._release.resources}
        base_kinds = {(gvk.group, gvk.kind) for gvk in self._base.resources}
        if released_kinds:
            total, lost = len(released_kinds), len(released_kinds - base_kinds)
        elif self._release.operations:
            total, lost = len(self._release.operations), len(self._select("operation-removed"))
        else:
            total, lost = len(self._release.definitions), len(self._select("definition-removed"))
        return total > 0 and 2 * lost <= total

    def find_unreleased(self, changes: Iterable[Change]) -> dict[Change, Spelling]:
        """Return the changes that cannot affect the users of the release, each with the addition that contains it.

        Such a change is inside a part that was added after the release, and that part must still be compatible with the
        release. A new field that becomes required is therefore not among them.
        """
        unreleased = {}
        for change in changes:
            if change.effect == "compatible":
                continue
            spelling = self._find_addition(change)
            if spelling is None:
                if constrained := self._find_constrained_additions(change):
                    unreleased[change] = constrained
                continue
            harms = (harm for harm in self._harms if self._may_cause(change, harm))
            if all(_is_unrelated_rule(harm, spelling) for harm in harms):
                unreleased[change] = spelling
        return unreleased

    def _select(self, *rules: str) -> list[Change]:
        return [change for change in self._since_release if change.rule in rules]

    def _find_addition(self, change: Change) -> Spelling | None:
        """Return the search terms of the outermost addition that contains a change, or None if there is none."""
        kind = change.gvk.kind if change.gvk else ""
        if change.path in self._new_groups:
            return Spelling(frozenset({change.path}), is_top_level=True)
        if change.gvk in self._new_kinds:
            return Spelling(frozenset({kind}), is_top_level=True)
        if change.gvk and change.gvk in self._new_versions:
            return Spelling(frozenset({change.gvk.version}), kind)

        operations = change.operations or (_NO_OPERATION,)
        names = [self._name_addition(change, operation) for operation in operations]
        # A shared change must be inside an addition in every one of its operations.
        if None not in names:
            is_top_level = not self._new_operations.isdisjoint(change.operations)
            return Spelling(frozenset(name or _UNKNOWN_NAME for name in names), kind, is_top_level)
        if change.type in self._new_types:
            return Spelling(self._name_ways_to_type(change), kind)
        return None

    def _find_constrained_additions(self, change: Change) -> Spelling | None:
        """Return the search terms of the additions that a rule names, if it refuses nothing that the release allows."""
        if change.rule not in _NEW_RULES or change.operations:
            return None
        rule = _get_rule_text(change)
        # The same rule, as the comparison of the release with the revision judges it.
        verdicts = [
            other.effect
            for other in self._until_revision
            if other.rule in _NEW_RULES and other.path == change.path and _get_rule_text(other) == rule
        ]
        if set(verdicts) != {"compatible"}:
            return None

        names: set[str] = set()
        has_addition = False
        types = _find_reachable([change.type], self._base)
        for other in self._since_release:
            if other.type not in types or other.rule in (*TEXT_RULES, "definition-added"):
                continue
            if other.rule == "enum-value-added" and (not other.field or _mentions(rule, other.field)):
                has_addition = True
                names.add(_name_value(other.revision))
            elif other.field and _mentions(rule, other.field):
                has_addition |= other.rule == "field-added"
                # The rule may take back another edit, such as a higher limit, which no search of a tag can find.
                names.add(other.field if other.rule == "field-added" else _UNKNOWN_NAME)
        return Spelling(frozenset(names), change.gvk.kind if change.gvk else "") if has_addition else None

    def _name_addition(self, change: Change, operation: str) -> str | None:
        """Return the name of the new operation, field or value that a change is in, for one of its operations.

        None means that it is in no addition. An addition without a searchable name gives `_UNKNOWN_NAME`.
        """
        if operation in self._new_operations:
            return _name_operation(operation)
        path = _get_relative_path(change)
        for place in self._new_parts:
            if _is_in_operation(place, operation) and is_at_or_below(path, _get_relative_path(place)):
                return _name_part(place)
        if change.rule != "enum-value-removed":
            return None
        for addition in self._new_enum_values:
            is_same_value = path == _get_relative_path(addition) and change.base == addition.revision
            if is_same_value and _is_in_operation(addition, operation):
                return _name_value(change.base)
        return None

    def _name_ways_to_type(self, change: Change) -> frozenset[str]:
        """Return the search terms for a change in a new type, which another release may have under another name.

        Besides the type's name, they are the new fields and operations that lead to it. If an older one leads to it,
        the changed field is a term too.
        """
        names = {change.type.rpartition(".")[2]}
        for new_name, types in self._entrances:
            if change.type in _find_reachable(types, self._base):
                names.add(change.field if new_name is None else new_name)
        return frozenset(names)

    @cached_property
    def _entrances(self) -> list[_Entrance]:
        entrances: list[_Entrance] = []

        def add(new_name: str | None, used_types: Iterable[str]) -> None:
            if new_types := self._new_types.intersection(used_types):
                entrances.append(_Entrance(new_name, new_types))

        new_fields = {(place.type, place.field) for place in self._new_parts}
        for name, definition in self._base.definitions.items():
            if name not in self._new_types:
                add(None, _iter_own_references(definition))
                for field in definition.documented_fields:
                    new_name = field.name if (name, field.name) in new_fields else None
                    add(new_name, iter_used_names(field.type, field))
        for request, (operation, _) in self._base.operations.items():
            new_name = _name_operation(request) if request in self._new_operations else None
            add(new_name, _iter_operation_references(operation, self._base))
        return entrances

    @cached_property
    def _until_revision(self) -> Sequence[Change]:
        return join_replacements(find_changes(self._release_api, self._revision_api, search=False))

    @cached_property
    def _harms(self) -> Sequence[Change]:
        """The differences between the release and the revision that may break clients."""
        return [change for change in self._until_revision if change.effect != "compatible"]

    def _may_cause(self, change: Change, harm: Change) -> bool:
        """Return whether a change may be the reason for a difference that breaks the release."""
        if harm.rule == "version-mismatch-added" and _is_at_mismatch(change, harm):
            return True
        if not change.operations:
            return is_at_or_below(change.path, harm.path) or self._leads_to_type(harm, change)
        if harm.rule == "operation-removed":
            return self._has_moved(harm.path, change.operations)
        shares_operation = not set(harm.operations).isdisjoint(change.operations)
        return shares_operation and is_at_or_below(_get_relative_path(change), _get_relative_path(harm))

    def _leads_to_type(self, harm: Change, change: Change) -> bool:
        """Return whether the release's users meet a changed type under another name, or as a parent type."""
        if harm.type != change.type and harm.type in self._revision.definitions:
            are_different_fields = harm.field and change.field and harm.field != change.field
            lineage = [owner.name for owner in self._revision.subtypes.list_lineage(harm.type)]
            if not are_different_fields and change.type in (*lineage, *self._revision.get_node(harm.type).names):
                return True
        if harm.rule == "type-changed" and harm.revision:
            named = set(iter_references(parse_type(harm.revision)))
        else:
            named = set(_RAW_REFERENCE.findall(harm.revision))
        return change.type in _find_reachable(named, self._revision)

    def _has_moved(self, released: str, requests: Collection[str]) -> bool:
        """Return whether an operation of the release is one of the base's at another URL."""
        ids = {operation.id for request, (operation, _) in self._base.operations.items() if request in requests}
        released_operation, _ = self._release.operations[released]
        return released_operation.id in ids


def _is_unrelated_rule(harm: Change, addition: Spelling) -> bool:
    """Return whether a harm is a validation rule that does not name an addition, and so does not depend on it."""
    if not harm.rule.startswith(("validation-", "one-of-", "schema-rule-")):
        return False
    rule = _get_rule_text(harm)
    if _UNKNOWN_NAME in addition.names or _RAW_REFERENCE.search(rule):  # Either could hide the name.
        return False
    return not any(_mentions(rule, name) for name in addition.names)


def _get_rule_text(change: Change) -> str:
    return unescape_field(change.revision_expression) or change.revision


def _mentions(rule: str, name: str) -> bool:
    return bool(re.search(rf"(?<!\w){re.escape(name)}(?!\w)", rule))


def _name_value(value: str) -> str:
    """Return the search term for a value in JSON. Numbers, booleans and null have several spellings."""
    return value.strip('"') if value.startswith('"') else _UNKNOWN_NAME


def _get_relative_path(change: Change) -> str:
    """Return the path of a change. Within an operation it is relative, so it is the same however many have it."""
    if not change.operations:
        return change.path
    if change.rule.startswith("body-") and change.rule.endswith(("added", "removed", "required", "optional")):
        return "body"
    if change.rule in ("response-added", "response-removed"):
        return f"response {change.base or change.revision}"
    return change.path.removeprefix(change.operations[0]).strip() or "operation"


def _name_part(addition: Change) -> str:
    """Return the name of a new field, parameter, header or response. A body has none."""
    if addition.rule == "body-added":
        return _UNKNOWN_NAME
    if addition.rule == "parameter-added":
        _, _, name = _get_relative_path(addition).partition(" ")  # `query limit`. The name may have spaces.
        return name
    return addition.field or _get_relative_path(addition).split()[-1]  # `404` in `response 404`.


def _is_in_operation(change: Change, operation: str) -> bool:
    if operation == _NO_OPERATION:
        return not change.operations
    return operation in change.operations


def _name_operation(request: str) -> str:
    """Return the last literal segment of the path: `/pets` for `GET /shop/pets/{id}`."""
    segments: list[str] = _LITERAL_SEGMENT.findall(request)
    return segments[-1] if segments else _UNKNOWN_NAME


def _is_at_mismatch(change: Change, mismatch: Change) -> bool:
    """Return whether a change is at a field that the `version-mismatch-added` of another version lists."""
    version, other = change.gvk, mismatch.gvk
    if not version or not other:
        return False
    is_same_kind = (version.group, version.kind) == (other.group, other.kind)
    if not is_same_kind or version == other:
        return False
    # The mismatch lists paths such as `.spec.ports[].name`, whose label is `Lamp.spec.ports.name`.
    labels = (version.kind + path.replace("[]", "").rstrip(".") for path in mismatch.revision.split(", "))
    return any(is_at_or_below(change.label, label) for label in labels)


def _find_reachable(names: Iterable[str], index: Index) -> set[str]:
    """Return some definitions, and those that they refer to directly or not."""
    pending = list(names)
    reached: set[str] = set()
    while pending:
        definition = index.definitions.get(pending.pop())
        if definition and definition.name not in reached:
            reached.add(definition.name)
            pending += _iter_own_references(definition)
            for field in definition.documented_fields:
                pending += iter_used_names(field.type, field)
    return reached


def _iter_own_references(definition: Definition) -> Iterator[str]:
    yield from definition.bases
    yield from iter_used_names(definition.type, definition)


def _iter_operation_references(operation: Operation, index: Index) -> Iterator[str]:
    for part in (*index.iter_request_parts(operation), *iter_response_parts(operation)):
        yield from iter_used_names(part.type, get_keywords(part))
