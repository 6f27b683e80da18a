"""Compare hand-written subtypes with the fields that pages show, and report an edit of a parent once.

If `Parcel.weight` gets a maximum, so does `Letter.weight`. Only `Parcel` was edited, so only it has the finding.
An imported subtype stores its inherited fields, and keeps its own findings.
A parent is judged in the directions of its subtypes or, if a kind uses it, as a part of that kind.

In the examples below, `Letter` has `type: Parcel` and `bases: [Insured]`. `Parcel` is its first parent, and `Insured`
is a further ancestor.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from apiglot.changes.change import EFFECTS, LEVELS, Change
from apiglot.changes.rules import classify
from apiglot.changes.verdicts.causes import hide_as_implied
from apiglot.model.api import Api, Definition
from apiglot.model.inheritance import collect_field_names, list_ancestors, list_parents
from apiglot.model.views.handwritten import update_written_types
from apiglot.model.views.object_rules import inherit_object_rules
from apiglot.schema.refinements import resolve_subtypes

_Definitions = Mapping[str, Definition]


class Inheritance:
    """The hand-written subtypes of two models, as their authors declared them."""

    def __init__(self, base: Api, revision: Api) -> None:
        self._base, self._revision = base, revision
        self._old = {definition.name: definition for definition in base.definitions()}
        self._new = {definition.name: definition for definition in revision.definitions()}
        self._subtypes = _find_written_subtypes(base) & _find_written_subtypes(revision)

    def resolve(self) -> tuple[Api, Api]:
        """Return the base and the revision, with the inherited and refined fields of each subtype."""
        return _resolve(self._base, self._old, self._new), _resolve(self._revision, self._new, self._old)

    def drop_copies(self, changes: Iterable[Change]) -> Iterator[Change]:
        """Yield the changes, except those that a subtype only inherits from its first parent.

        A new maximum of `Parcel.weight` also changes `Letter.weight`, and that second change is dropped. A change that
        `Letter` inherits from `Insured` stays, because requests and responses may use the two types differently.
        """
        changes = list(changes)
        changed = {(change.type, change.field) for change in changes}
        for change in changes:
            if change.type not in self._subtypes or not self._is_inherited(change):
                yield change
                continue
            further = _list_further_ancestors(self._new[change.type], self._new)
            is_from_further = any((ancestor.name, change.field) in changed for ancestor in further)
            if is_from_further or self._becomes_refinement(change):
                yield change  # `hide_repeats` decides, once the verdicts are final.

    def hide_repeats(self, changes: list[Change]) -> list[Change]:
        """Return the changes, with a subtype's change hidden if an ancestor has it with at least the same severity.

        If `Insured.value` and `Letter.value` both have a breaking change, only that of `Insured` is reported. It gets
        the counterexample of `Letter` if it has none, because the search for counterexamples does not follow `bases`.
        """
        positions = defaultdict(list)
        for position, change in enumerate(changes):
            positions[change.type, change.field].append(position)

        result = list(changes)
        for position, change in enumerate(changes):
            if change.type not in self._subtypes or not change.field or change.cause:
                continue
            farthest_first = reversed(list_ancestors(self._new[change.type], self._new))
            for origin in (found for owner in farthest_first for found in positions[owner.name, change.field]):
                cause = _take_stage(result[origin], change)
                if not cause.cause and self._follows_from(change, cause) and _is_as_severe(cause, change):
                    result[position] = hide_as_implied(change, cause)
                    if cause.rule == change.rule and not cause.counterexample:
                        cause = replace(cause, counterexample=change.counterexample)
                    result[origin] = cause
                    break
        return result

    def _follows_from(self, change: Change, cause: Change) -> bool:
        """Return whether an ancestor's change, `cause`, explains a subtype's `change`.

        It does if only the ancestor was edited, or if both were edited with the same result, such as `maximum: 20`.
        """
        return self._is_inherited(change) or _describe_result(change) == _describe_result(cause)

    def _is_inherited(self, change: Change) -> bool:
        """Return whether a subtype's change comes only from its ancestors.

        That is true if `Parcel.weight` was edited. It is false if `Letter` edited its own `weight`, or its parents.
        """
        old, new = self._old[change.type], self._new[change.type]
        if self._old.keys() & list_parents(old) != self._new.keys() & list_parents(new):
            return False
        if not change.field:
            return old == new
        is_declared_alike = _get_declaration(old, change.field) == _get_declaration(new, change.field)
        inherited = _collect_inherited_names(old, self._old) | _collect_inherited_names(new, self._new)
        return is_declared_alike and change.field in inherited

    def _becomes_refinement(self, change: Change) -> bool:
        """Return whether a changed field was the subtype's own in the base, and no ancestor had it.

        If `Parcel` gains a `stamp` with a maximum, and `Letter` had a `stamp` already, `Parcel` only gets a new field.
        The tighter limit is a change of `Letter` alone, so it must not be dropped.
        """
        old = self._old[change.type]
        return change.field in {field.name for field in old.fields} - _collect_inherited_names(old, self._old)


def _resolve(api: Api, written: _Definitions, other: _Definitions) -> Api:
    """Return one side with its subtypes' inherited fields. `written` has its types, and `other` the other side's."""

    def keep_own_rules(resolved: Definition) -> Definition:
        """Return a subtype with its resolved fields, and the object rules of the bases that only this side has.

        An edited rule of `Insured` is reported for `Insured` alone. If `Letter` gains or loses that base, it gains or
        loses the rule, which is reported for `Letter`.
        """
        child = replace(written[resolved.name], fields=resolved.fields)
        counterpart = other.get(child.name, child)
        if child.bases == counterpart.bases:
            return child
        kept = {ancestor.name for ancestor in list_ancestors(counterpart, other)}
        further = _list_further_ancestors(child, written)
        return inherit_object_rules(child, [ancestor for ancestor in further if ancestor.name not in kept])

    if not _find_written_subtypes(api):
        return api
    return update_written_types(resolve_subtypes(api, for_diff=True), keep_own_rules)


def _find_written_subtypes(api: Api) -> set[str]:
    written = (definition for page in api.pages() if not page.source for definition in page.definitions)
    return {definition.name for definition in written if list_parents(definition)}


def _list_further_ancestors(child: Definition, definitions: _Definitions) -> list[Definition]:
    """Return the ancestors that a type has only through its own `bases`: `Insured` and its parents, for `Letter`."""
    first = {ancestor.name for ancestor in list_ancestors(replace(child, bases=()), definitions)}
    return [ancestor for ancestor in list_ancestors(child, definitions) if ancestor.name not in first]


def _collect_inherited_names(child: Definition, definitions: _Definitions) -> set[str]:
    return collect_field_names(replace(child, fields=()), definitions)


def _get_declaration(child: Definition, name: str) -> tuple[object, ...]:
    """Return everything in a subtype's own definition that affects one field.

    Besides the field's entry, these are the parents, whose order decides which one supplies the field, and the raw
    rules, which can require it.
    """
    return list_parents(child), child.other_rules, [field for field in child.fields if field.name == name]


def _describe_result(change: Change) -> tuple[str, str, str]:
    """Return a key that is equal for two changes with the same result, whichever types they belong to.

    A maximum that goes from 30 to 20 in `Parcel`, and from 25 to 20 in `Letter`, has one key. So the old value counts
    only if there is no new one.
    """
    return change.path.removeprefix(change.type), change.rule, change.revision or change.base


def _take_stage(cause: Change, change: Change) -> Change:
    """Return an ancestor's change, classified with the subtype's stage if that is more stable.

    A break in an alpha `Insured` has a low level. If a stable `Letter` inherits it, it gets the level of a stable API,
    and can then be reported in place of the change of `Letter`.
    """
    if cause.level == "hidden" or change.stage >= cause.stage or _is_as_severe(cause, change):
        return cause
    return classify(replace(cause, stage=change.stage), cause.adjustment)


def _is_as_severe(cause: Change, change: Change) -> bool:
    """Return whether an ancestor's change, `cause`, has at least the effect and the level of a subtype's `change`."""
    # An unused subtype is judged without knowing whether clients send or receive it, so a used ancestor's verdict wins.
    if _is_used(cause) and not _is_used(change):
        return True
    has_effect = EFFECTS.index(cause.effect) <= EFFECTS.index(change.effect)
    return has_effect and LEVELS.index(cause.level) <= LEVELS.index(change.level)


def _is_used(change: Change) -> bool:
    return bool(change.direction or change.used_by)
