"""Match the alternatives of two unions. A type that is no union counts as its own only alternative.

An old alternative is kept if a new one accepts its values, and a new one is known if an old one describes its values.
From `oneOf(string, boolean)` to `oneOf(string, number)`, `boolean` is lost and `number` is unknown.
"""

from collections import defaultdict
from collections.abc import Callable
from itertools import product

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.changes.schemas.discriminators import find_selector, has_same_selecting_field
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.schemas.raw_rules import find_ambiguous_value, find_shared_value
from apiglot.changes.schemas.routing import Routing, route_requests
from apiglot.changes.schemas.selection import map_selected_types
from apiglot.changes.schemas.unions import (
    Alternative,
    FieldValue,
    expand_alternatives,
    is_split,
    iter_cases,
    list_alternatives,
    list_values,
)
from apiglot.model.types import IntOrString, Json, Object, OneOf, Ref

Compare = Callable[[Location], list[Change]]
"""Returns the differences between the two schemas of a location."""


def becomes_choice(location: Location) -> bool:
    """Return whether a single type becomes a union."""
    old, new = location.context.old, location.context.new
    return isinstance(new.type, OneOf) and not isinstance(old.type, OneOf | IntOrString)


def find_newly_ambiguous_request(location: Location) -> Json | None:
    """Return a request that an `anyOf` accepted, and that fits several alternatives of the `oneOf` in its place."""
    old, new = location.context.old, location.context.new
    if not (_is_any_of(old) and _refuses_overlaps(location)):
        return None
    return find_shared_value(old, list_alternatives(new))


def _is_any_of(union: SchemaNode) -> bool:
    return any(layer.any_of for layer in union.layers)


def _refuses_overlaps(location: Location) -> bool:
    """Return whether the new type refuses a request that fits several alternatives. A discriminator selects one."""
    union = location.context.new
    return location.direction in ("request", "both") and not (_is_any_of(union) or find_selector(union))


class AlternativeMatch:
    """The alternatives of a location that have no counterpart.

    Attributes:
        routing: Where a discriminator sends the old requests.
        lost: The old alternatives whose values are not all accepted any more.
        unknown: The new alternatives with values that no old one had.
        ambiguous: An old request that now fits several alternatives of a `oneOf`, and is refused for that.
    """

    def __init__(self, location: Location, compare: Compare) -> None:
        self._location = location
        self._compare = compare
        old, new = location.context.old, location.context.new
        self._old, self._new = expand_alternatives(old, other=new), expand_alternatives(new, other=old)
        self._split: list[Alternative] = list(self._old) if is_split(old, new) else []
        """The old alternatives whose values several new ones share."""
        self._subtypes: list[Alternative] = []
        """The new alternatives that are an old one with fewer values of an enum."""
        # A subtype with one more required field is safe to read, while its sibling keeps the old requests valid.
        self._sent = self._received = location
        if location.direction == "both" and is_split(old, new):
            self._sent = replace(location, direction="request")
            self._received = replace(location, direction="response")

        is_sent = location.direction in ("request", "both")
        self.routing = route_requests(old, new, self._accepts) if is_sent else Routing()
        is_refused = self.routing.refused or self.routing.unselected
        self.lost = [option for option in self._old if not self._is_kept(option) or is_refused]
        self.unknown = [option for option in self._new if self._old and not self._is_known(option)]
        if self.unknown and isinstance(new.type, Object) and route_requests(new, old, self._reads).keeps_subtypes:
            self.unknown = []  # A parent no longer lists its subtypes, but it has only those that clients know.
        self.ambiguous = None if self.lost else self._find_ambiguous_request()

    def adds_only_subtypes(self) -> bool:
        """Return whether a tagged union keeps its alternatives, and only new values select the added ones.

        That holds if `oneOf: [Cat, Dog]` gains Hen with `kind: hen`, since a client can skip the kinds that it does
        not know. It does not hold for Kitten with `kind: cat`, which the client would read as a Cat.
        """
        old, new = self._location.context.old, self._location.context.new
        has_grown = isinstance(old.type, OneOf) and self.unknown and not self.lost
        if not (has_grown and has_same_selecting_field(old, new)):
            return False
        old_targets, new_targets = map_selected_types(old), map_selected_types(new)
        if not old_targets.keys() <= new_targets.keys():
            return False
        added = set(new_targets.values()) - {new_targets[value] for value in old_targets}
        return {option.written.declared_type for option in self.unknown} <= set(map(Ref, added))

    def find_closest_pair(self) -> tuple[Alternative, Alternative, Location] | None:
        """Return the most similar old and new alternative of which one breaks clients, and the direction that does."""
        if self.routing.refused:
            return *self.routing.refused, self._sent
        shared = {option.written.declared_type for option in self._old}
        shared &= {option.written.declared_type for option in self._new}
        candidates = []
        if self._location.direction != "response":
            candidates += [(old, new, self._sent) for old, new in product(self.lost, self._new)]
        if self._location.direction != "request":
            candidates += [(old, new, self._received) for old, new in product(self._old, self.unknown)]

        distances = []
        for old, new, location in candidates:
            is_unchanged = not shared.isdisjoint((old.written.declared_type, new.written.declared_type))
            if not is_unchanged and _are_alike(old.whole, new.whole):
                differences = self._compare(location.with_schemas(old.whole, new.whole))
                distances.append((sum(change.effect != "compatible" for change in differences), (old, new, location)))
        return min(distances, key=lambda pair: pair[0])[1] if distances else None

    def _accepts(self, old: SchemaNode, new: SchemaNode) -> bool:
        return self._is_compatible(self._sent.with_schemas(old, new))

    def _reads(self, new: SchemaNode, old: SchemaNode) -> bool:
        return self._is_compatible(self._received.with_schemas(old, new))

    def _is_kept(self, old: Alternative) -> bool:
        if self.routing.keeps_subtypes:
            return True
        if any(old.whole.declared_type == new.whole.declared_type for new in self._new):
            return True
        if any(self._fits(old, new, self._sent) for new in self._new):
            return True
        # The values of an enum may be divided among the subtypes.
        accepted: defaultdict[str, set[FieldValue]] = defaultdict(set)
        for new in self._new:
            for name, values, case in iter_cases(old.whole, new.whole):
                if self._accepts(case, new.whole):
                    accepted[name] |= values
                    if self._sent is self._received:
                        self._subtypes.append(new)
        is_divided = any(values == list_values(old.whole, name) for name, values in accepted.items())
        if is_divided and old not in self._split:
            self._split.append(old)
        return is_divided

    def _is_known(self, new: Alternative) -> bool:
        if new in self._subtypes or any(old.whole.declared_type == new.whole.declared_type for old in self._old):
            return True
        return any(self._fits(old, new, self._received) for old in self._old)

    def _fits(self, old: Alternative, new: Alternative, location: Location) -> bool:
        # The limits of a single value may have moved into its alternative.
        schemas = [old.whole, location.context.old] if becomes_choice(location) else [old.whole]
        return any(self._is_compatible(location.with_schemas(schema, new.whole)) for schema in schemas)

    def _is_compatible(self, location: Location) -> bool:
        return all(change.effect == "compatible" for change in self._compare(location))

    def _find_ambiguous_request(self) -> Json | None:
        if not _refuses_overlaps(self._location):
            return None
        options = [option.whole for option in self._new]
        values = (find_ambiguous_value(old.whole, options) for old in self._split)
        return next((value for value in values if value is not None), find_newly_ambiguous_request(self._location))


def _are_alike(old: SchemaNode, new: SchemaNode) -> bool:
    """Return whether two schemas are both lists, both strings and so on, so that their differences say something."""
    return type(old.type) is type(new.type) and old.scalar == new.scalar
