"""Find the keys of a valid overlay that change no page, so that `check` can report them."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

import msgspec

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
from apiglot.model.unused_keys import BADGES_NEVER_SHOWN, explain_unused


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
        if not key.startswith("/"):  # A pointer into `patch` or `badges` is reported as outdated.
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
        elif value and (reason := explain_unused(key, after)):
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


def _check_sections(overlay: Overlay, patched: Content) -> Iterator[UnusedKey]:
    """Yield two kinds of overlay keys that have no effect.

    One is a `patch` value that another section, such as `texts`, replaces. The other is a badge that pages never show
    on its target.
    """
    targets = index_targets(patched)
    for section, replaced_key in ATTRIBUTE_BY_SECTION.items():
        for key in getattr(overlay.file, section):
            for path in targets.get(key, ()):
                if _get_patch(overlay, path).get(replaced_key) is not None:
                    pointer = "/".join(("/patch", *map(escape_pointer, path), replaced_key))
                    yield UnusedKey(pointer, f"the entry {key} of `{section}` replaces it")
    for key, badges in overlay.file.badges.items():
        for target in targets.get(key, {}).values():
            for badge in BADGES_NEVER_SHOWN.get(type(target), ()):
                if getattr(badges, badge):
                    yield UnusedKey(f"/badges/{escape_pointer(key)}/{badge}", "this entry cannot show that badge")


def _get_patch(overlay: Overlay, path: EntryPath) -> Mapping[str, Any]:
    patch: Mapping[str, Any] = overlay.file.patch
    for step in path:
        patch = patch.get(step) or {}
    return patch
