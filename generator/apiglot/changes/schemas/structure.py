"""Compare definitions, fields and types by structure. Renaming, inlining or extracting a type has no effect.

This is structural typing. If a field's type goes from `User` to `Customer`, both are resolved and compared field by
field. The result is one `type-changed`. Its variant is `same-shape` if nothing differs; otherwise it has the verdict of
the most severe difference. Unlike types are compared as sets of values: `integer` to `number` is `widened`, and the
reverse is `narrowed`.
"""

from collections.abc import Iterable, Iterator
from itertools import chain, product
from typing import Any

from msgspec.structs import replace

from apiglot.changes.change import Change, Direction, Wording, severity_order
from apiglot.changes.location import Location
from apiglot.changes.models import ModelPair
from apiglot.changes.replacements import split_replacement
from apiglot.changes.rules import SUBTYPE_ADDED, TEXT_RULES, format_change
from apiglot.changes.schemas.constraints import KEYWORD_COMPARISONS, align_list_enums
from apiglot.changes.schemas.discriminators import compare_discriminators, map_values
from apiglot.changes.schemas.matching import AlternativeMatch, becomes_choice, find_newly_ambiguous_request
from apiglot.changes.schemas.nodes import INTEGER_LIMITS, SchemaNode
from apiglot.changes.schemas.raw_rules import doubt_unproven_breaks
from apiglot.changes.schemas.summaries import summarize_differences
from apiglot.changes.schemas.unions import extends_own_union, index_inherited_unions, is_split, list_field_owners
from apiglot.changes.tables import Comparison, compare_records, flag_row, normalize_type
from apiglot.changes.wording import format_type, reword_types
from apiglot.model.api import Definition, Field, Keywords
from apiglot.model.inheritance import list_parents
from apiglot.model.types import AnyType, Array, IntOrString, Map, Object, OneOf, Ref, Scalar, Type
from apiglot.schema.formats import matches_format
from apiglot.text.inference import infer_status

FIELD: tuple[Comparison, ...] = (
    flag_row("required", "field-became-required", "field-became-optional"),
    (("name", "type", "since"), None),
)
_IMPLIED_FORMATS = {"integer": "int64", "number": "double", "string": "password"}
"""For each scalar type, the format that allows all of its values."""
_IGNORED_KEYWORDS: tuple[Comparison, ...] = tuple((attributes, None) for attributes, _ in KEYWORD_COMPARISONS)
_AMBIGUOUS = "{value} fits several alternatives, and oneOf allows only one"
_LOST_LIMITS = ("bound-loosened", "enum-removed", "pattern-removed")
"""A choice has its limits in its alternatives, so it only seems to lose them."""
_MALFORMED_STRING = "% %"
"""No format that the API server knows accepts this string."""


def compare_definitions(
    base: Definition, revision: Definition, models: ModelPair, direction: Direction = ""
) -> Iterator[Change]:
    """Yield the changes to a definition that both models contain, by default in the directions of its uses."""
    location = models.locate_definition(base.name)
    if direction:
        location = replace(location, direction=direction)
    is_used = location.is_rest or location.used_by
    is_placeholder = base.name.startswith("operations.") and not base.fields and not is_used
    if is_placeholder:
        return  # It only heads the page of an operation's inline types. The operation reports the change.

    old, new = location.context.old, location.context.new
    comparer = SchemaComparer()
    if old.names != new.names and isinstance(old.type, Object) and isinstance(new.type, Object):
        # The parent types changed, so inherited fields and constraints count as the definition's own.
        field_names = old.fields.keys() | new.fields.keys()
        old_keywords = _with_own_texts(old.keywords, base)
        new_keywords = _with_own_texts(new.keywords, revision)
        yield from compare_records(old_keywords, new_keywords, location, KEYWORD_COMPARISONS)
        yield from models.compare_registrations(base, revision, location)
    else:
        field_names = {field.name for field in (*base.fields, *revision.fields)}
        rows = (
            (("kinds",), models.compare_registrations),
            (("name", "type", "bases", "heading", "label", "former_headings", "since", "fields"), None),
            (("pattern_fields",), None),  # They only present a raw rule, which is compared.
        )
        yield from comparer.compare_values(base, revision, location, rows)
    yield from comparer.compare_fields(field_names, location)
    if list_parents(base) != list_parents(revision):  # An edited parent reports its own changes.
        yield from comparer.compare_later_unions(location)


def _with_own_texts(keywords: Keywords, definition: Definition) -> Keywords:
    return replace(
        keywords,
        title=definition.title,
        description=definition.description,
        example=definition.example,
        examples=definition.examples,
    )


class SchemaComparer:
    """Compares the schemas of a location. It remembers the pairs of types it has entered, which ends recursion."""

    def __init__(self, *, explains: bool = True) -> None:
        self._explains = explains
        """Whether a changed union gets a reason. Finding it takes another comparer, which must not do so in turn."""
        self._changes_by_pair: dict[object, list[Change]] = {}
        self._depth = 0
        """The number of named types that the comparison is inside."""

    def compare_fields(self, names: Iterable[str], owner: Location) -> Iterator[Change]:
        """Yield the changes to the named fields of an object. A field may exist on one side only."""
        old_fields, new_fields = owner.context.old.fields, owner.context.new.fields
        for name in sorted(names):
            base, revision = old_fields.get(name), new_fields.get(name)
            if base == revision:
                continue
            location = _locate_field(owner, name)
            if base and revision:
                yield from self.compare_values(base, revision, location, FIELD)
                # Inside a replaced type, the finding would change the verdict on that type.
                if self._depth == 0 and _is_newly_deprecated_in_text(base, revision, location):
                    yield location.create_change("deprecation-added")
            elif owners := list_field_owners(owner.context.new if base else owner.context.old, name):
                yield location.create_change(
                    "field-moved", base.type if base else "", revision.type if revision else ""
                )
                yield from self._compare_shared_field(name, owner, owners)
            elif base:
                change = location.compare_optional("field", base.type, None)
                sunset = location.context.old.keywords.sunset
                yield replace(change, deprecated=_is_deprecated(base, location), sunset=sunset)
            elif revision:
                variant = "required" if revision.required else ""
                yield location.compare_optional("field", None, revision.type, variant=variant)

    def _compare_shared_field(self, name: str, owner: Location, alternatives: list[SchemaNode]) -> list[Change]:
        """Compare a field that one side declares once with its copies in all alternatives of the other side."""
        old, new = owner.context.old, owner.context.new
        changes = []
        for alternative in alternatives:
            before, after = (old, alternative) if name in old.fields else (alternative, new)
            location = _locate_field(owner.with_schemas(before, after), name)
            changes.append(self.compare_values(before.fields[name], after.fields[name], location, FIELD))
        if is_split(old, new) or is_split(new, old):
            # The change of the type judges each alternative as a whole. Only a text that all of them changed is left.
            texts = [change for change in changes[0] if change.rule in TEXT_RULES]
            return [text for text in texts if all(text in others for others in changes)]
        return list({change.fingerprint: change for change in chain(*changes)}.values())

    def compare_later_unions(self, location: Location) -> Iterator[Change]:
        """Report the unions that come or go after a first parent, as in `allOf: [Base, CardOrCash]`.

        A schema has only the alternatives of its first parent, so no rule can judge these.
        """
        old, new = location.context.old, location.context.new
        if type(old.type) is not type(new.type):  # A type that becomes a union is compared by its alternatives.
            return
        old_unions, new_unions = index_inherited_unions(old, new), index_inherited_unions(new, old)
        lost = old_unions.keys() - new_unions.keys() - set(old.names)
        added = new_unions.keys() - old_unions.keys() - set(new.names)
        for before, after in product(sorted(lost), sorted(added)):
            pair = location.with_schemas(old_unions[before], new_unions[after])
            is_renamed = not self.compare_structure(pair) and not any(compare_discriminators(pair))
            if is_renamed:
                lost.discard(before)
                added.discard(after)
        if lost or added:
            yield location.extend(" bases").create_change(
                "unclassified", *(", ".join(sorted(names)) for names in (lost, added))
            )

    def compare_values(
        self, base: Any, revision: Any, location: Location, rows: tuple[Comparison, ...]
    ) -> list[Change]:
        """Return the changes to a value's type and constraints.

        A replaced type is one `type-changed`, which holds the differences inside it.

        Args:
            base: The old record: `Keywords`, or a subclass such as `Field` or `Definition`.
            revision: The new record, of the same class.
            location: Its context must hold the resolved schemas of the two records.
            rows: The comparisons for the attributes that the class adds to `Keywords`.
        """
        old, new = location.context.old, location.context.new
        old_type, new_type = _get_written_type(base, old), _get_written_type(revision, new)
        base, revision = align_list_enums(base, revision, location)
        in_records = doubt_unproven_breaks(
            compare_records(base, revision, location, (*KEYWORD_COMPARISONS, *rows)), location
        )
        in_discriminators = list(self._compare_nested_discriminators(base, revision, location))
        if normalize_type(old_type) == normalize_type(new_type):
            return [*in_records, *in_discriminators, *self._compare_exclusiveness(location, new_type)]

        # A constraint that only moved into or out of a named type is not a change. So a difference between the
        # records counts only if the resolved schemas have it too, or if it is not about a constraint.
        in_resolved = self.compare_structure(location)
        other_attributes = compare_records(base, revision, location, (*_IGNORED_KEYWORDS, *rows))
        confirmed = [*in_resolved, *doubt_unproven_breaks(other_attributes, location)]
        if in_records:
            # `compare_structure` leaves out notes.
            confirmed += [change for change in _compare_resolved_keywords(location) if change.level == "note"]
        reported = [change for change in in_records if change in confirmed or change.rule in TEXT_RULES]

        unreported = [change for change in in_resolved if change not in reported]
        summary = summarize_differences(location, str(old_type), str(new_type), unreported)
        is_outermost_type = self._depth == 0
        if summary.differences and is_outermost_type:
            # The remembered differences have the path of the first field with this type, so compare it afresh.
            comparer = SchemaComparer(explains=self._explains)
            at_this_path = [change for change in comparer.compare_structure(location) if change not in reported]
            fresh_summary = summarize_differences(location, base="", revision="", differences=at_this_path)
            summary = replace(summary, differences=fresh_summary.differences)
        return [*reported, *in_discriminators, summary]

    def _compare_exclusiveness(self, location: Location, written: Type) -> list[Change]:
        """Return the break from `anyOf` to `oneOf`, which the model writes as the same type."""
        match written:
            case Array(inner) | Map(inner):
                return self._compare_exclusiveness(location.enter_items(), inner)
            case OneOf() if (value := find_newly_ambiguous_request(location)) is not None:
                change = location.create_change("type-changed", written, written, variant="narrowed")
                wording = Wording(sentence="{label} changed from anyOf to oneOf", reason=_AMBIGUOUS.format(value=value))
                return [replace(change, wording=wording)]
        return []

    def _compare_nested_discriminators(
        self, base: Keywords | None, revision: Keywords | None, location: Location, lists: tuple[object, ...] = ()
    ) -> Iterator[Change]:
        """Yield the changes to the discriminator of a value or its items. A shared definition reports its own.

        `lists` has the types of the replaced lists and maps on the way, since a list can be its own item.
        """
        old, new = location.context.old, location.context.new
        has_discriminator = (base and base.discriminator) or (revision and revision.discriminator)
        if has_discriminator or old.names != new.names:
            yield from compare_discriminators(location)
            yield from self._compare_selected_types(location)

        old_type, new_type = _get_written_type(base, old), _get_written_type(revision, new)
        if isinstance(old_type, Array | Map) and isinstance(new_type, Array | Map):
            old_items = base.items if base else None
            new_items = revision.items if revision else None
            yield from self._compare_nested_discriminators(old_items, new_items, location.enter_items(), lists)
            return
        are_lists = isinstance(old.type, Array | Map) and isinstance(new.type, Array | Map)
        if are_lists and old.names != new.names and (old.type, new.type) not in lists:
            items, lists = location.enter_items(), (*lists, (old.type, new.type))
            yield from self._compare_nested_discriminators(old.keywords.items, new.keywords.items, items, lists)

    def _compare_selected_types(self, location: Location) -> Iterator[Change]:
        """Yield a change for each value of the discriminator that now selects another type."""
        old, new = location.context.old, location.context.new
        old_targets, new_targets = map_values(old), map_values(new)
        for value, old_target in old_targets.items():
            new_target = new_targets.get(value, old_target)
            if new_target == old_target:
                continue
            before = SchemaNode(Ref(old_target), None, old.definitions)
            after = SchemaNode(Ref(new_target), None, new.definitions)
            selected = location.with_schemas(before, after).extend(f" ({value})")
            differences = self.compare_structure(selected)
            yield summarize_differences(selected, str(before.declared_type), str(after.declared_type), differences)

    def compare_structure(self, location: Location) -> list[Change]:
        """Return the differences between two resolved schemas, except texts and changes of spelling."""
        differences = [*self._compare_types(location), *_compare_resolved_keywords(location)]
        if location.direction == "request" and becomes_choice(location):
            differences = [change for change in differences if change.rule not in _LOST_LIMITS]
        return doubt_unproven_breaks(filter(_is_structural, differences), location)

    def _compare_types(self, location: Location) -> list[Change]:
        old, new = location.context.old, location.context.new
        if not (old.names or new.names):
            return self._compare_resolved_types(location)
        if old.names == new.names and old.type == new.type:
            return []  # A shared definition reports its own changes.
        # Each pair of named types is compared once.
        key = (old.declared_type, new.declared_type, location.direction)
        if key not in self._changes_by_pair:
            self._changes_by_pair[key] = []  # A recursive type finds this when it reaches itself.
            self._depth += 1
            changes = self._compare_resolved_types(location)
            # `compare_definitions` covers a type that keeps its name.
            if old.names[:1] != new.names[:1]:
                changes = [*changes, *self.compare_later_unions(location)]
            self._changes_by_pair[key] = changes
            self._depth -= 1
        return self._changes_by_pair[key]

    def _compare_resolved_types(self, location: Location) -> list[Change]:
        old, new = location.context.old, location.context.new
        is_choice = isinstance(old.type, OneOf | IntOrString) or isinstance(new.type, OneOf | IntOrString)
        match old.type, new.type:
            case (Array(), Array()) | (Map(), Map()):
                return self._compare_types(location.enter_items())
            case Object(), Object():
                return list(self.compare_fields(old.fields.keys() | new.fields.keys(), location))
            case (Object(), _) | (_, Object()) if extends_own_union(old) or extends_own_union(new):
                return list(self.compare_fields(old.fields.keys() | new.fields.keys(), location))
            case _ if is_choice and AnyType() not in (old.type, new.type):
                changes = self._compare_alternatives(location)
                if type(old.type) is type(new.type):  # A choice can also have fields that all alternatives share.
                    changes += self.compare_fields(old.fields.keys() | new.fields.keys(), location)
                return changes

        is_crd = location.context.is_crd
        keeps_old_values = _includes(new, old, is_crd=is_crd) or self._fields_fit_map(location)
        adds_no_values = _includes(old, new, is_crd=is_crd)
        return _describe_relation(location, keeps_old_values=keeps_old_values, adds_no_values=adds_no_values)

    def _fields_fit_map(self, location: Location) -> bool:
        """Return whether an object of a CRD became a map whose value type accepts each of the old fields."""
        old, new = location.context.old, location.context.new
        if not (location.context.is_crd and old.prunes and isinstance(new.type, Map)):
            return False
        return all(self._is_compatible(location.with_schemas(old.get_child(name), new.item)) for name in old.fields)

    def _is_compatible(self, location: Location) -> bool:
        return all(change.effect == "compatible" for change in self.compare_structure(location))

    def _compare_alternatives(self, location: Location) -> list[Change]:
        """Compare two choices of types, and say why an alternative that resembles an old one does not replace it."""
        match = AlternativeMatch(location, self.compare_structure)
        keeps_old_values = not match.lost and match.ambiguous is None
        changes = _describe_relation(location, keeps_old_values=keeps_old_values, adds_no_values=not match.unknown)
        if match.adds_only_subtypes():
            changes = [replace(change, variant=SUBTYPE_ADDED) for change in changes]
        if not (changes and self._explains) or changes[0].effect == "compatible":
            return changes
        return [replace(changes[0], wording=Wording(reason=_explain_mismatch(match)))]


def _compare_resolved_keywords(location: Location) -> Iterator[Change]:
    old, new = location.context.old, location.context.new
    base, revision = align_list_enums(old.inline_keywords(), new.inline_keywords(), location)
    return compare_records(base, revision, location, KEYWORD_COMPARISONS)


def _explain_mismatch(match: AlternativeMatch) -> str:
    """Return the most severe difference between the closest alternatives: `Sliced.grams was removed`."""
    if match.ambiguous is not None:
        return _AMBIGUOUS.format(value=match.ambiguous)
    if match.routing.unselected:
        return match.routing.unselected
    pair = match.find_closest_pair()
    if pair is None:
        return ""
    old, new, location = pair
    definitions = old.whole.definitions, new.whole.definitions
    label = format_type(new.written.declared_type, new.written.definitions)
    # Remembered differences have the label of the first place with these types, so compare them afresh.
    location = replace(location.with_schemas(old.whole, new.whole), label=label, field="")
    differences = SchemaComparer(explains=False).compare_structure(location)
    parts = [part for difference in differences for part in split_replacement(difference)]
    return format_change(reword_types(min(parts, key=severity_order), *definitions)) if parts else ""


def _locate_field(owner: Location, name: str) -> Location:
    """Return the location of a field. If only one side has the field, its schema stands for both."""
    old, new = owner.context.old, owner.context.new
    before = old.get_child(name) if name in old.fields else new.get_child(name)
    after = new.get_child(name) if name in new.fields else before
    owner_name = old.names[-1] if old.names else ""
    location = owner.enter_field(name, before, after)
    if owner.stages.is_behind_gate(owner_name, name, before.keywords.description):
        return replace(location, stage=owner.stage + 1)
    return location


def _is_deprecated(field: Field, location: Location) -> bool:
    """Return whether a field is deprecated. Kubernetes has no flag for that, so there the description counts."""
    is_kubernetes = location.gvk or location.used_by
    return field.deprecated or bool(is_kubernetes and infer_status(field.description).deprecated)


def _is_newly_deprecated_in_text(base: Field, revision: Field, location: Location) -> bool:
    """Return whether only its new description deprecates a field. A badge overrules the description."""
    has_badge = any(field.badges and field.badges.deprecated is not None for field in (base, revision))
    if has_badge or revision.deprecated:  # The flag is compared with the other keywords.
        return False
    return _is_deprecated(revision, location) and not _is_deprecated(base, location)


def _get_written_type(record: Keywords | None, node: SchemaNode) -> Type:
    """Return the type of a field or definition. Plain `Keywords` have none, so their node supplies it."""
    return getattr(record, "type", node.declared_type)


def _is_structural(change: Change) -> bool:
    return change.level not in ("note", "hidden") and change.variant != "same-shape"


def _includes(outer: SchemaNode, inner: SchemaNode, *, is_crd: bool) -> bool:
    """Return whether the type `outer` allows every value of the type `inner`."""
    if outer.type in (inner.type, AnyType()):
        return True
    if isinstance(inner.type, Map | Object):
        # An object without fields accepts any properties, except in a CRD, where the server may prune them all.
        is_free_form = isinstance(outer.type, Object) and not outer.fields and not (is_crd and outer.prunes)
        return is_free_form or outer.type == Map(AnyType())
    is_same_scalar = inner.scalar and outer.scalar == inner.scalar
    if not is_same_scalar:
        is_integer_in_number = inner.scalar == "integer" and outer.scalar == "number"
        # A `number` with `multipleOf: 1` has only integer values.
        is_whole_number = inner.scalar == "number" and isinstance(inner.keywords.multiple_of, int) and not is_crd
        return is_integer_in_number or (is_whole_number and outer.type == Scalar("integer"))
    if outer.format in ("", _IMPLIED_FORMATS.get(outer.scalar)):
        return True
    return _includes_format(outer.format, inner, is_crd=is_crd)


def _includes_format(name: str, inner: SchemaNode, *, is_crd: bool) -> bool:
    """Return whether every value of a scalar schema has the format `name`."""
    if inner.scalar == "integer" and name in INTEGER_LIMITS:
        limit = INTEGER_LIMITS[name]
        listed = [value for value in inner.list_all_values() if isinstance(value, int)]
        extremes = listed or inner.value_range
        return all(-limit <= value < limit for value in extremes)
    if not is_crd:
        return False
    if inner.scalar != "string":
        return name != "float"  # `float` has a smaller range than `number`.

    # The API server ignores unknown formats, so only those accept the malformed string.
    is_synonym = name.replace("-", "") == inner.format.replace("-", "")
    values = inner.list_all_values() or [_MALFORMED_STRING]
    return is_synonym or all(matches_format(name, str(value)) for value in values)


def _describe_relation(location: Location, *, keeps_old_values: bool, adds_no_values: bool) -> list[Change]:
    """Return the `type-changed` for two types, or nothing if they allow the same values."""
    if keeps_old_values and adds_no_values:
        return []
    if keeps_old_values:
        variant = "widened"
    elif adds_no_values:
        variant = "narrowed"
    else:
        variant = ""
    old, new = location.context.old, location.context.new
    return [location.create_change("type-changed", old.type, new.type, variant=variant)]
