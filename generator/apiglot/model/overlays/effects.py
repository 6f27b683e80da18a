"""Find the keys of a valid overlay that change no page, so that `check` can report them.

`exclusive_minimum: true` on a field without a `minimum` is such a key, and so is `servers` on an operation of a kind.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

import msgspec

from apiglot.model.api import CommonDefinition, Definition, Field, Operation, Parameter, Resource, Source
from apiglot.model.overlays.overlay import (
    ATTRIBUTE_BY_SECTION,
    Content,
    EntryPath,
    Overlay,
    index_targets,
    patch_content,
)
from apiglot.model.overlays.patches import CHILDREN, IDENTITY
from apiglot.model.storage.yaml_reader import escape_pointer
from apiglot.model.suggestions import suggest_name
from apiglot.model.types import Scalar

_NEVER_SHOWN: dict[type, tuple[str, ...]] = {
    CommonDefinition: ("source",),
    Definition: ("kinds",),
    Resource: ("source", "since"),
    Source: ("format", "left_out", "misplaced_keywords", "keeps_zero_defaults"),
}
_REST_ONLY = (
    "id", "webhook", "servers", "server_defaults", "security", "produces", "source", "other_tags", "api_type",
    "unread_parameters", "code_samples",
)  # fmt: skip
_KUBERNETES_ONLY = ("action", "kind")
_BADGES_NEVER_SHOWN: dict[type, tuple[str, ...]] = {Definition: ("required",), Operation: ("required", "feature_gate")}


class UnusedKey(NamedTuple):
    """A key of an overlay, by its JSON Pointer, and why it has no effect."""

    pointer: str
    reason: str


def find_unused_keys(overlay: Overlay, imported: Content) -> Iterator[UnusedKey]:
    """Yield the keys of a valid overlay that have no effect. `imported` is the content of its model file."""
    patched = patch_content(overlay, imported)
    yield from _check_patch(overlay.file.patch, imported, patched, section="", pointer="/patch")
    yield from _check_sections(overlay, patched)
    for key in sorted(overlay.file.based_on.keys() - overlay.file.texts.keys()):
        yield UnusedKey(f"/based_on/{escape_pointer(key)}", "`texts` has no entry of this name")
    if overlay.file.example and overlay.file.patch.get("example"):
        yield UnusedKey("/patch/example", "the overlay's `example` replaces it")


def _check_patch(patch: Mapping[str, Any], before: Any, after: Any, section: str, pointer: str) -> Iterator[UnusedKey]:
    """Check the patch of one record. `before` is None if the patch adds the record."""
    known_keys = [field.encode_name for field in msgspec.structs.fields(after)]
    for key, value in patch.items():
        below = f"{pointer}/{escape_pointer(key)}"
        if key not in known_keys:  # In a valid overlay, its value can only be null.
            yield UnusedKey(below, f"there is no such key to remove{suggest_name(key, known_keys)}")
        elif value is None:
            continue  # Null removes the key.
        elif key in CHILDREN.get(section, ()):
            yield from _check_entries(value, _index_entries(before, key), _index_entries(after, key), key, below)
        elif before is None:
            continue  # A new record needs some keys, whether or not a page shows them.
        elif value and (reason := _explain_unused(key, after)):
            yield UnusedKey(below, reason)


def _check_entries(
    patch: Mapping[str, Any], before: Mapping[str, Any], after: Mapping[str, Any], section: str, pointer: str
) -> Iterator[UnusedKey]:
    for name, changes in patch.items():
        below = f"{pointer}/{escape_pointer(name)}"
        is_removal = changes is None
        if is_removal and name not in before:
            yield UnusedKey(below, f"there is no such entry to remove{suggest_name(name, before)}")
        elif not is_removal and name in after:
            yield from _check_patch(changes, before.get(name), after[name], section, below)


def _index_entries(record: Any, section: str) -> dict[str, Any]:
    """Return the entries of one of a record's lists, by the names that a patch gives them."""
    entries = {}
    for entry in getattr(record, section, ()):
        entries[" ".join(getattr(entry, key) for key in IDENTITY[section])] = entry
    return entries


def _explain_unused(key: str, record: Any) -> str:
    """Return why no page shows a key of a patched record, or "" if one does."""
    if key == "sunset" or key in _NEVER_SHOWN.get(type(record), ()):
        return "no page shows it"
    if isinstance(record, Operation):
        return _explain_unused_in_operation(key, record)
    if isinstance(record, Resource) and key == "deprecation_warning" and not record.deprecated:
        return "it needs `deprecated: true`"
    if isinstance(record, Field | Definition | Parameter) and (companion := _find_missing_companion(key, record)):
        return f"it needs {companion}"
    return ""


def _find_missing_companion(key: str, keywords: Field | Definition | Parameter) -> str:
    """Return the keyword that a key depends on, such as `minimum`, or "" if none is missing."""
    if key == "exclusive_minimum" and keywords.minimum is None:
        return "`minimum`"
    if key == "exclusive_maximum" and keywords.maximum is None:
        return "`maximum`"
    if key == "list_map_keys" and keywords.list_type != "map":
        return "`list_type: map`"
    if key == "any_of" and "oneOf(" not in str(keywords.type):
        return "a type with `oneOf(...)`"
    if key == "allow_reserved" and isinstance(keywords.type, Scalar):
        has_value = keywords.example or keywords.examples or keywords.default or keywords.enum
        return "" if has_value else "an `example` for the curl command"
    return ""


def _explain_unused_in_operation(key: str, operation: Operation) -> str:
    if not operation.is_rest:
        return "pages show it only for a REST operation" if key in _REST_ONLY and operation.kind else ""
    if key in _KUBERNETES_ONLY:
        return "pages use it only for a Kubernetes operation"
    if key == "server_defaults" and not any("{" in url for url in operation.servers):
        return "it needs a server with variables"
    if key == "consumes" and operation.body is None:
        return "it needs `body`"
    if key in {"consumes", "produces"} and _is_overridden_by_content(key, operation):
        return "the `content` in the same patch replaces it"
    return ""


def _is_overridden_by_content(key: str, operation: Operation) -> bool:
    """Return whether `consumes` or `produces` lists a media type that the payloads do not show."""
    shown: set[str] = set()
    if key == "produces":
        for response in operation.responses:
            shown.update(media.name for media in operation.list_content(response))
    elif operation.body:
        shown.update(media.name for media in operation.list_content(operation.body))
    return bool(shown) and not shown.issuperset(getattr(operation, key))


def _check_sections(overlay: Overlay, patched: Content) -> Iterator[UnusedKey]:
    """Find badges that their target cannot have, and keys of the patch that another section replaces."""
    targets = index_targets(patched)
    for section, replaced_key in ATTRIBUTE_BY_SECTION.items():
        for key in getattr(overlay.file, section):
            for path in targets.get(key, ()):
                if _get_patch(overlay, path).get(replaced_key) is not None:
                    pointer = "/".join(("/patch", *map(escape_pointer, path), replaced_key))
                    yield UnusedKey(pointer, f"the entry {key} of `{section}` replaces it")
    for key, badges in overlay.file.badges.items():
        for target in targets.get(key, {}).values():
            for badge in _BADGES_NEVER_SHOWN.get(type(target), ()):
                if getattr(badges, badge):
                    yield UnusedKey(f"/badges/{escape_pointer(key)}/{badge}", "this entry cannot show that badge")


def _get_patch(overlay: Overlay, path: EntryPath) -> Mapping[str, Any]:
    patch: Mapping[str, Any] = overlay.file.patch
    for step in path:
        patch = patch.get(step) or {}
    return patch
