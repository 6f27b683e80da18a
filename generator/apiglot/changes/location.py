"""A location in the API, which creates the changes found there and gives them their verdict.

A comparison passes a `Location` down as it walks two schemas: `Lamp`, then `Lamp.bulbs`, then `Lamp.bulbs[]`. An
adjustment, such as `implied` or `response-only`, replaces the usual level of a rule; rules.yaml lists them.
"""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.changes.change import Change, Direction
from apiglot.changes.rules import classify, get_rule
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.verdicts.effects import SurroundingSchemas, judge_change
from apiglot.kubernetes.stages.lookup import StageLookup
from apiglot.model.api import Api
from apiglot.model.types import AnyType, GroupVersionKind, Json
from apiglot.record import Record

WRITE_ONLY = Json({"writeOnly": True})
_UNKNOWN = SchemaNode(AnyType(), None, {})
_NO_STAGES = StageLookup(Api())


class Location(Record, frozen=True, kw_only=True):
    """A location that exists in one or both models. Undocumented attributes are those of `Change`."""

    type: str = ""
    field: str = ""
    path: str = ""
    label: str = ""
    gvk: GroupVersionKind | None = None
    page: str = ""
    stage: int = 0
    used_by: int = 0
    direction: Direction = ""
    enums_unpublished: bool = False
    """One side comes from a Kubernetes document without any enums, so a missing enum means nothing."""
    is_unused: bool = False
    """The value is never sent: it is read-only in a request, or write-only in a response."""
    context: SurroundingSchemas = SurroundingSchemas(_UNKNOWN, _UNKNOWN)
    stages: StageLookup = _NO_STAGES
    """Knows which fields of the base are behind a feature gate."""

    @property
    def is_rest(self) -> bool:
        """Whether the value is judged as part of a REST API. Only such a value has a direction."""
        return bool(self.direction)

    def create_change(
        self, rule: str, base: object = "", revision: object = "", *, variant: str = "", adjustment: str = ""
    ) -> Change:
        """Create a change at this location, and judge it in context unless an adjustment is given."""
        change = Change(
            rule=rule,
            level="error",
            type=self.type,
            field=self.field,
            path=self.path,
            label=self.label,
            base=str(base),
            revision=str(revision),
            used_by=self.used_by,
            gvk=self.gvk,
            page=self.page,
            variant=variant,
            stage=self.stage,
            direction=self.direction,
        )
        adjustment = adjustment or judge_change(change, self.context)
        # In a REST API, the direction of the value overrides any verdict but "this changes nothing".
        if adjustment not in ("equivalent", "implied"):
            adjustment = get_rule(rule).get_case(variant).adjust_for(self.direction) or adjustment
        change = classify(change, adjustment)
        if self.is_unused and change.effect != "compatible":
            return classify(change, "implied")
        return change

    def compare_optional(
        self, subject: str, base: object | None, revision: object | None, *, variant: str = "", adjustment: str = ""
    ) -> Change:
        """Create `<subject>-added`, `-removed` or `-changed`, depending on which value is None."""
        if base is None:
            verb = "added"
        elif revision is None:
            verb = "removed"
        else:
            verb = "changed"
        old = "" if base is None else base
        new = "" if revision is None else revision
        return self.create_change(f"{subject}-{verb}", old, new, variant=variant, adjustment=adjustment)

    def compare_sets(
        self, subject: str, base: Iterable[object], revision: Iterable[object], *, variant: str = ""
    ) -> Iterator[Change]:
        """Yield `<subject>-removed` and `<subject>-added` for the values on one side only."""
        old, new = set(base), set(revision)
        for value in sorted(old - new, key=str):
            yield self.compare_optional(subject, value, None)
        for value in sorted(new - old, key=str):
            yield self.compare_optional(subject, None, value, variant=variant)

    def extend(self, suffix: str) -> Location:
        """Return this location with a longer path and label."""
        return replace(self, path=self.path + suffix, label=self.label + suffix)

    def with_schemas(self, old: SchemaNode, new: SchemaNode) -> Location:
        """Return this location with the schemas of its value."""
        return replace(self, context=self.context._replace(old=old, new=new))

    def enter_items(self) -> Location:
        """Return the location of the list items or map values."""
        parent = self.context
        context = SurroundingSchemas(parent.old.item, parent.new.item, parent.is_crd, parent)
        return replace(self.extend("[]"), context=context)

    def enter_field(self, name: str, old: SchemaNode, new: SchemaNode) -> Location:
        """Return the location of a field. A REST field travels in one direction if it is read-only or write-only."""
        direction = self.direction
        if self.is_rest and old.keywords.read_only and new.keywords.read_only:
            direction = "response"
        elif self.is_rest and WRITE_ONLY in old.keywords.other_rules and WRITE_ONLY in new.keywords.other_rules:
            direction = "request"
        context = SurroundingSchemas(old, new, self.context.is_crd, self.context, name)
        opposes_parent = {self.direction, direction} == {"request", "response"}
        is_unused = self.is_unused or opposes_parent
        return replace(self.extend(f".{name}"), field=name, direction=direction, is_unused=is_unused, context=context)
