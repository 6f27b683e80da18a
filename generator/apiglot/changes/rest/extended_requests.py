"""Judge a request's field as a request's alone, if the responses that inherit it do not change.

The response `Ticket` extends the request `TicketRequest`, which is therefore judged in both directions. If `deck`
becomes optional in `TicketRequest`, but `Ticket` now requires it itself, every response still has it.

A subtype lists its inherited fields, so its own comparison shows whether responses lose anything. It does not list a
parent's rules for the whole object, such as `minProperties`, so those keep both directions.
"""

from collections import defaultdict
from collections.abc import Iterator

from msgspec.structs import asdict

from apiglot.changes.change import Change
from apiglot.changes.models import Index, ModelPair
from apiglot.changes.schemas.structure import compare_definitions
from apiglot.model.api import Field
from apiglot.model.inheritance import combine_fields
from apiglot.model.types import iter_references

_NO_TYPE = ""
_REPLACED = ("type", "items", "pattern", "multiple_of")
"""The keywords for which a subtype's value takes the place of its parent's, although both apply."""


def excuse_kept_guarantees(changes: list[Change], models: ModelPair) -> Iterator[Change]:
    """Yield the changes to definitions, with a request's verdict for each field that responses still guarantee."""
    base, revision = models.base, models.revision
    risky = {(change.type, change.field) for change in changes if change.effect != "compatible"}
    shared = {(change.type, change.field) for change in changes if change.direction == "both"} & risky
    substitutes = _find_substitutes(base) if shared else {}

    def is_kept(name: str, substitute: str, field: str) -> bool:
        old, new = (_index_fields(substitute, index).get(field) for index in (base, revision))
        if old is None or new is None or (substitute, field) in risky:
            return False
        before, after = (_index_fields(name, index).get(field) for index in (base, revision))
        return before is None or _has_edited_keywords(old, before, after)

    excused = set()
    for name, field in shared:
        if name in substitutes and all(is_kept(name, substitute, field) for substitute in substitutes[name]):
            excused.add((name, field))

    yield from (change for change in changes if (change.type, change.field) not in excused)
    for name in sorted({name for name, _ in excused}):
        as_request = compare_definitions(base.definitions[name], revision.definitions[name], models, "request")
        yield from (change for change in as_request if (name, change.field) in excused)


def _find_substitutes(index: Index) -> dict[str, set[str]]:
    """Map each type to those that responses have in its place, including itself if they have it directly.

    `Ticket` substitutes for `TicketRequest`. If both declare the object `seat`, `Ticket.seat` does for
    `TicketRequest.seat`.
    """
    inherited = index.sent_types.names - index.find_received_values()
    pending = [(name, name) for name in index.received_types.names - inherited]
    seen = set(pending)
    substitutes = defaultdict(set)
    while pending:
        name, substitute = pending.pop()
        if name not in index.definitions:
            continue
        restated = _index_fields(substitute, index)
        for owner in index.subtypes.list_lineage(name):
            substitutes[owner.name].add(substitute)
            for field in owner.fields:
                pairs = set(_pair_types(field, restated.get(field.name))) - seen
                seen |= pairs
                pending += pairs
    return substitutes


def _pair_types(field: Field, restated: Field | None) -> Iterator[tuple[str, str]]:
    """Yield each type of an inherited field that the subtype replaces, with its replacement."""
    replacements = set(iter_references(restated.type)) if restated else set()
    for name in set(iter_references(field.type)) - replacements:
        yield from ((name, replacement) for replacement in replacements or [_NO_TYPE])


def _has_edited_keywords(restated: Field, before: Field, after: Field | None) -> bool:
    """Return whether a subtype's field had all that the edit of its parent's field can take away.

    Otherwise its own comparison cannot show the loss. A restated `type: string` replaces the parent's `string(uuid)`,
    and a hand-written copy of a field of `bases` has only the keywords that it states.
    """
    combined = combine_fields(before, restated)
    for key, value in asdict(before).items():
        is_edited = after is None or getattr(after, key) != value
        if is_edited and getattr(restated, key) != (value if key in _REPLACED else getattr(combined, key)):
            return False
    return True


def _index_fields(name: str, index: Index) -> dict[str, Field]:
    fields = index.definitions[name].fields if name in index.definitions else ()
    return {field.name: field for field in fields}
