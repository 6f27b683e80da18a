"""Remove from recorded releases what today's overlays keep off the pages.

A release can be older than an overlay, or come from two source documents, which have none. If a patch now limits
`Oven.mode` to "bake", the record that it also accepts "steam" must not be shown.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from msgspec.structs import replace

from apiglot.model.api import Api, Page, Parameter, Release, ReleaseChange, Source
from apiglot.model.overlays.outdated import PatchedKey, iter_patched_keys
from apiglot.model.overlays.overlay import Content, Overlay, split_model
from apiglot.model.overlays.patches import to_data
from apiglot.model.types import Json
from apiglot.model.views.hiding import filter_changes
from apiglot.model.views.idioms import resolve_idioms
from apiglot.model.views.patched_parts import follow_patches
from apiglot.record import Record

_SOURCES = "api.yaml"
"""Stands for the servers and security schemes of all sources, which a change to any operation can name."""
_SOURCE_RULES = ("server-", "security-")
_KIND_RULES = ("short-name-", "category-", "printer-column-", "selectable-field-")
"""Only these changes name an item of a kind's own lists. A category such as `bakery` is also in the names of types."""
_NAME_KEYS = ("name", "code", "url", "scheme", "rule")
"""The keys that name an item of a list, such as a response, a server or a validation rule."""
_LABEL = re.compile(r"(?:(?P<request>[A-Z]+ \S+) ?)?\S*(?P<part>.*)")
"""Finds `GET /plots` and `debug` in `GET /plots query debug`. The label of a shared change lacks the request."""
_DOCUMENTED_VALUE = re.compile(r"\S+(?=: | \()")
"""The `"steam"` of `"steam": With water.` The diff compares the meanings of values as one description."""


class PatchedParts:
    """The types, fields, operations and list items of an imported model that its published form lacks.

    `documents` are other releases of the source. Their items count too, in the lists that a patch limits.
    """

    def __init__(self, imported: Api, published: Api, overlays: Sequence[Overlay], documents: Sequence[Api]) -> None:
        patches = (overlay.file.patch for overlay in overlays)
        old, new = _omit_equal_pages(imported, published), _omit_equal_pages(published, imported)
        before, after = _index_parts(old), _index_parts(new)
        # A patch still names a part that the source has dropped since.
        self._removed = (before.keys() - after.keys()).union(*map(_iter_null_entries, patches))
        self._lost_items: dict[str, set[str]] = {}
        for name, records in before.items():
            if records != after.get(name):
                self._lost_items[name] = _collect_items(records) - _collect_items(after.get(name, ()))
        self._published = published
        self._formerly_public: set[str] = set()
        for document in documents:
            self._add_document(document, imported, overlays)
        requests = {operation.request for operation in imported.operations()}
        self._lost_by_operations = {item for request in requests for item in self._lost_items.get(request, ())}

    def _add_document(self, document: Api, imported: Api, overlays: Sequence[Overlay]) -> None:
        """Add the parts that only another release of the source has, and that the patches would leave out.

        Once the source drops "steam", `enum: [bake]` omits nothing, but an old document still has that value.
        """
        parts, shown = _index_parts(document), _index_parts(self._published)
        for name, patched in _iter_limited_lists(imported, overlays):
            public = _collect_items(shown.get(name, ())).union(_iter_items(patched.value or ()), [""])
            items = set(_iter_items(_read_lists(parts.get(name, ()), patched)))
            self._lost_items.setdefault(name, set()).update(items - public)
        operations = []
        for operation in document.standalone_operations:
            if operation.request not in self._removed:
                lost = self._lost_items.get(operation.request, set())
                self._formerly_public |= _collect_items(parts[operation.request]) - lost
                responses = tuple(response for response in operation.responses if response.code not in lost)
                operations.append(replace(operation, responses=responses))
        # The inline types of an operation or a response are named after it.
        kept = follow_patches(document, replace(document, standalone_operations=tuple(operations)))
        self._removed |= {type_.name for type_ in document.definitions()} - {type_.name for type_ in kept.definitions()}

    def withhold(self, releases: Iterable[Release]) -> tuple[Release, ...]:
        """Return the releases without the changes that concern or name one of these parts."""
        kept = []
        for release in releases:
            changes = filter_changes(release.changes, self._removed.__contains__)
            kept.append(replace(release, changes=tuple(change for change in changes if not self._reveals(change))))
        return tuple(kept)

    def _reveals(self, change: ReleaseChange) -> bool:
        label = _LABEL.match("" if change.type else change.label)
        assert label
        if label["request"] in self._removed:
            return True
        values = f"{change.base} {change.revision}"
        if change.rule == "description-changed":  # A parameter can be named like an ordinary word of some prose.
            values = " ".join(_DOCUMENTED_VALUE.findall(values))
        text = f"{label['part']} {values}"
        owners = [label["request"] or f"{change.type}.{change.field}".rstrip(".")]
        if change.rule.startswith(_KIND_RULES):
            owners.append(change.kind)
        if change.rule.startswith(_SOURCE_RULES):
            owners.append(_SOURCES)
        if any(_find_items(self._lost_items.get(owner, ()), text) for owner in owners):
            return True
        if change.type or label["request"]:
            return False
        # A change that several operations share names none of them, so it stays if any of them has the item.
        return any(item not in self._published_items for item in _find_items(self._lost_by_operations, text))

    @cached_property
    def _published_items(self) -> set[str]:
        operations = tuple(self._published.operations())
        keys = {key for operation in operations for key in operation.parameters}
        parameters = (parameter for parameter in self._published.parameters if parameter.key in keys)
        return _collect_items((*operations, *parameters)) | self._formerly_public


def _find_items(items: Iterable[str], text: str) -> list[str]:
    """Return the items that a text has as whole words. The diff spells the name of a header in lowercase."""
    return [item for item in items if re.search(rf"(?<![\w-]){re.escape(item)}(?![\w-])", text, re.IGNORECASE)]


def _iter_limited_lists(imported: Api, overlays: Iterable[Overlay]) -> Iterator[tuple[str, PatchedKey]]:
    """Yield the name of each part in which a patch may omit items, with the patched key."""
    contents = split_model(imported)
    for overlay in overlays:
        content = contents[overlay.page]
        for patched in iter_patched_keys(overlay.file.patch, to_data(content)):
            if patched.may_omit_items(overlay.file.based_on.get(patched.pointer, Json(patched.stated)).value):
                yield from ((name, patched) for name in _name_owners(patched, content, imported))


def _name_owners(patched: PatchedKey, content: Content, api: Api) -> list[str]:
    """Return the names of the parts that have a patched key, as in `_index_parts`."""
    match patched.location:
        case ("sources", _):
            return [_SOURCES]
        case ("parameters", key):
            return [operation.request for operation in api.operations() if key in operation.parameters]
    return [".".join(patched.location[1::2]) or str(getattr(content, "gvk", ""))]


def _read_lists(records: Iterable[Record], patched: PatchedKey) -> list[Any]:
    """Return a part's values of a patched key. Parameters are found by name, since a document has its own keys."""
    if patched.key == "parameters":
        return [record.name for record in records if isinstance(record, Parameter)]
    name = (patched.entry or {}).get("name")
    owners = (record for record in records if not isinstance(record, Parameter) or record.name == name)
    key = "enum" if patched.key == "type" else patched.key  # A `oneOf` of constants.
    return [to_data(record).get(key, ()) for record in owners]


def _omit_equal_pages(api: Api, other: Api) -> Api:
    """Return a model without the pages that another has too, so that a small patch of a large API costs little."""
    pages: tuple[Page, ...] = (*api.resources, *api.common)
    other_pages: tuple[Page, ...] = (*other.resources, *other.common)
    others = {page.definitions[0].name: page for page in other_pages}
    equal = {id(page) for page in pages if page == others.get(page.definitions[0].name)}
    # The page of an inline type can have the constants of a parameter, and a kind's page only names its parameters.
    common = tuple(page for page in api.common if id(page) not in equal or page.definitions[0].heading)
    resources = tuple(page for page in api.resources if id(page) not in equal)
    return replace(api, common=common, resources=resources if api.parameters == other.parameters else api.resources)


def _index_parts(api: Api) -> dict[str, tuple[Record, ...]]:
    """Return the records of each kind, type, field and operation, by the name that a recorded change has for it."""
    api = resolve_idioms(api, moves_enums=False)  # As for the diff, a `oneOf` of constants is an `enum`.
    parameters = {parameter.key: parameter for parameter in api.parameters}
    parts: dict[str, tuple[Record, ...]] = {}
    parts[_SOURCES] = tuple(
        Source(name="", format=source.format, servers=source.servers, security_schemes=source.security_schemes)
        for source in api.sources
    )
    for resource in api.resources:
        parts[str(resource.gvk)] = (replace(resource, definitions=(), operations=()),)
    for definition in api.definitions():
        parts |= {f"{definition.name}.{field.name}": (field,) for field in definition.fields}
    for definition in api.definitions():  # An inline type has the name of its field.
        parts[definition.name] = (*parts.get(definition.name, ()), replace(definition, fields=()))
    for operation in api.operations():
        parts[operation.request] = (operation, *map(parameters.__getitem__, operation.parameters))
    return parts


def _collect_items(records: Iterable[Record]) -> set[str]:
    return set(_iter_items([to_data(record) for record in records])) - {""}


def _iter_items(value: Any) -> Iterator[str]:
    """Yield the items of every list in some data, such as the values of an `enum` and the names of headers."""
    if isinstance(value, dict):
        yield from (str(value[key]) for key in _NAME_KEYS if key in value)
        for member in value.values():
            if isinstance(member, dict | list | tuple):
                yield from _iter_items(member)
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _iter_items(item)
    else:
        yield str(value)


def _iter_null_entries(patch: Mapping[str, Any]) -> Iterator[str]:
    """Yield the full name of each type, field and operation that a patch removes."""
    for section in ("definitions", "operations"):
        for name, changes in (patch.get(section) or {}).items():
            if changes is None:
                yield name
            else:
                yield from (f"{name}.{key}" for key, field in (changes.get("fields") or {}).items() if field is None)
