"""Compare the media types of requests and responses, and pair the schemas that belong to the same one.

The successor of a media type is the one that serves its clients in the revision. For `image/png`, that is `image/png`
itself, or else `image/*`, or else `*/*`. "Pooled" media types are those of a whole operation, as in Swagger's
`produces`.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change, severity_order
from apiglot.changes.location import Location
from apiglot.changes.tables import Comparison
from apiglot.model.api import Api, Body, MediaType, Operation, Response
from apiglot.model.types import AnyType, iter_references

_INLINE_ROOT = re.compile(
    r"(?P<stem>operations\..+?\.(?:body|response\.[^.]+))"  # `operations.addPet.body`, `operations.getPet.response.200`
    r"(?:\.\d+)?"  # `.2` for the second schema of the payload
    r"(?=\.|\Z)"  # The name of a nested type goes on, as in `.owner`.
)
"""Matches the name of an inline payload, such as `operations.addPet.body.2`."""


class _InlineRoot(NamedTuple):
    """The outermost inline schema of one media type."""

    name: str
    stem: str
    """The name without its number, which all media types of the payload share: `operations.addPet.body`."""


def media_type_row(attribute: str) -> Comparison:
    """Return the row for `consumes` or `produces`, which pool the media types of a whole operation."""

    def compare(base: Operation, revision: Operation, location: Location) -> Iterator[Change]:
        old, new = getattr(base, attribute), getattr(revision, attribute)
        inner = location.extend(f" {attribute}")
        yield from (_report_removal(name, new, inner) for name in sorted(set(old) - set(new)))
        yield from inner.compare_sets("media-type", (), set(new) - set(old))

    return (attribute,), compare


def spell_out_media_types(operation: Operation, *, is_handwritten: bool) -> Operation:
    """Return an operation whose `content`, `consumes` and `produces` agree, as those of an import do.

    An author writes one or the other, and where both are written, the page shows `content`.
    """
    body = operation.body
    # An old import kept one schema of a body, which need not be that of each media type.
    if body and is_handwritten and operation.is_rest:
        body = fill_content(body, operation.consumes)
    if body and body.content:
        operation = replace(operation, body=body, consumes=_list_names([body]))
    if any(response.content for response in operation.responses):
        responses = tuple(fill_content(response, operation.produces) for response in operation.responses)
        operation = replace(operation, responses=responses, produces=_list_names(responses))
    return operation


def fill_content[PayloadT: (Body, Response)](payload: PayloadT, names: Iterable[str]) -> PayloadT:
    """Give a payload that has a type, but no `content`, the media types of its operation."""
    if payload.content or not payload.type:
        return payload
    return replace(payload, content=tuple(MediaType(name=name) for name in sorted(names)))


def _list_names(payloads: Iterable[Body | Response]) -> tuple[str, ...]:
    return tuple(sorted({media.name for payload in payloads for media in payload.content}))


def knows_each_response(operation: Operation) -> bool:
    """Return whether the media types are stored per response. Swagger 2 and older models only pool them."""
    return not operation.produces or any(response.content for response in operation.responses)


def compare_response_media_types(base: Operation, revision: Operation, location: Location) -> Iterator[Change]:
    """Yield the media types that a response lost or gained. Those of a removed response go with it."""
    old = _index_media_types(base)
    new = _index_media_types(revision)
    at_operation = location.extend(" produces")
    changes = list(at_operation.compare_sets("media-type", (), set(revision.produces) - set(base.produces)))
    for code in sorted(old.keys() & new.keys()):
        at_response = location.extend(f" response {code}")
        for name in sorted(old[code] - new[code]):
            # A media type that no response has any more is reported once, for the operation.
            place = at_response if name in revision.produces else at_operation
            changes.append(_report_removal(name, new[code], place))
        new_to_response_only = (new[code] - old[code]) & set(base.produces)
        changes += at_response.compare_sets("media-type", (), new_to_response_only)
    # Several responses can lose the same type. The most severe verdict comes last, and wins.
    changes.sort(key=severity_order, reverse=True)
    yield from {change.fingerprint: change for change in changes}.values()


def _index_media_types(operation: Operation) -> dict[str, set[str]]:
    return {response.code: {media.name for media in response.content} for response in operation.responses}


def _report_removal(name: str, remaining: Collection[str], location: Location) -> Change:
    is_range = "*" in name  # `image/*` does not say which types clients use.
    if find_successor(name, remaining) is not None:
        adjustment = "implied"
    elif is_range or not remaining:
        adjustment = "undecided"
    else:
        adjustment = ""
    return location.compare_optional("media-type", name, None, adjustment=adjustment)


def find_successor(name: str, offered: Collection[str]) -> str | None:
    """Return the offered media type or range that serves a media type best."""
    normalized = {_normalize(offer): offer for offer in offered}
    main_type, _, _ = name.partition("/")
    for candidate in (name, _normalize(name), f"{main_type}/*", "*/*"):
        if candidate in offered:
            return candidate
        if candidate in normalized:
            return normalized[candidate]
    return None


def _normalize(name: str) -> str:
    return name.lower().replace(" ", "").removesuffix(";charset=utf-8")


def pair_by_media_type[PayloadT: (Body, Response)](
    base: PayloadT, revision: PayloadT
) -> Iterator[tuple[str, PayloadT, PayloadT]]:
    """Yield a suffix for the path, and both payloads with one schema each. Only the first pair keeps their texts."""
    has_schema_per_type = any(media.type for media in (*base.content, *revision.content))
    both_list_media_types = base.content and revision.content
    if not (both_list_media_types and has_schema_per_type):
        yield "", base, revision
        return
    # Media types with the same two schemas are compared once, under the name of the first.
    names: dict[tuple[PayloadT, PayloadT], str] = {}
    for old, new in match_media_types(base, revision):
        names.setdefault((_narrow_to_media_type(base, old), _narrow_to_media_type(revision, new)), old.name)
    # Without a common media type there are no schemas to compare, but the texts can still differ.
    if not names:
        yield "", replace(base, type=AnyType(), facts=None), replace(revision, type=AnyType(), facts=None)
    for position, (before, after) in enumerate(names):
        suffix = f" ({names[before, after]})" if len(names) > 1 else ""
        if position == 0:
            yield suffix, before, after
        else:
            yield suffix, replace(before, description="", examples=()), replace(after, description="", examples=())


def match_media_types(base: Body | Response, revision: Body | Response) -> Iterator[tuple[MediaType, MediaType]]:
    """Yield each format of the base with the formats of the revision that take its place."""
    offered = {media.name: media for media in revision.content}
    for old in base.content:
        successor = find_successor(old.name, offered)
        if successor:
            yield old, offered[successor]
            continue
        # A range that became more specific is compared with each type that is left of it.
        for name, new in offered.items():
            if find_successor(name, [old.name]):
                yield old, new


def _narrow_to_media_type[PayloadT: (Body, Response)](payload: PayloadT, media: MediaType) -> PayloadT:
    """Return a payload with only the schema of one media type. One without a `type` shares the payload's schema."""
    owner = media if media.type else payload
    return replace(payload, type=owner.type or AnyType(), facts=owner.facts, content=())


def find_inline_renames(base: Api, revision: Api) -> dict[str, str]:
    """Return new names for the base's inline schemas, which the importer numbers in the order of their media types."""
    counterparts = {operation.request: operation for operation in revision.standalone_operations}
    renames: dict[str, str] = {}
    for old in base.standalone_operations:
        if old.request not in counterparts:
            continue
        for before, after in _pair_payloads(old, counterparts[old.request]):
            if before.content and after.content:
                renames |= _align_roots(_list_inline_roots(before), _list_inline_roots(after))
    return renames


def _pair_payloads(old: Operation, new: Operation) -> Iterator[tuple[Body | Response, Body | Response]]:
    if old.body and new.body:
        yield old.body, new.body
    new_responses = {response.code: response for response in new.responses}
    for response in old.responses:
        if response.code in new_responses:
            yield response, new_responses[response.code]


def _list_inline_roots(payload: Body | Response) -> dict[str, _InlineRoot]:
    """Return the inline schemas of a payload by media type."""
    types = {media.name: media.type or payload.type or AnyType() for media in payload.content}
    roots = {}
    for media_type, type_ in types.items():
        for reference in iter_references(type_):
            if match := _INLINE_ROOT.match(reference):
                roots[media_type] = _InlineRoot(match[0], match["stem"])
    return roots


def _align_roots(old: dict[str, _InlineRoot], new: dict[str, _InlineRoot]) -> dict[str, str]:
    """Map the old name of each inline schema to the name that the same media type has in the revision.

    If an XML body gains a JSON schema, which sorts first, `operations.addPet.body` becomes `operations.addPet.body.2`.
    """
    roots = {*old.values(), *new.values()}
    stems = {root.stem for root in roots}
    differ_only_in_number = len(stems) == 1 and len(roots) > 1
    if not differ_only_in_number:
        return {}
    stem = stems.pop()

    renames: dict[str, str] = {}
    for media in sorted(old.keys() & new.keys()):
        if old[media].name not in renames and new[media].name not in renames.values():
            renames[old[media].name] = new[media].name
    # A schema without a partner gets a number that neither side uses, so that it is compared with nothing.
    unpaired = [root.name for root in old.values() if root.name not in renames]
    for number, name in enumerate(unpaired, start=len(old) + len(new) + 1):
        renames[name] = f"{stem}.{number}"
    if all(before == after for before, after in renames.items()):
        return {}
    # Renaming goes by prefix. Headers belong to no media type, so they are mapped to themselves.
    renames[f"{stem}.headers"] = f"{stem}.headers"
    return renames
