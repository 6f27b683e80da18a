"""Find the values of a model file that its overlay replaces with others.

If the file has `default: 40` and the overlay patches it to 60, the result names the key in both. An overlay that
repeats 40 overrides nothing.
"""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from apiglot.model.api import BadgeOverrides
from apiglot.model.overlays.overlay import (
    ATTRIBUTE_BY_SECTION,
    Content,
    EntryPath,
    Overlay,
    Target,
    follow_field_path,
    index_targets,
)
from apiglot.model.overlays.patches import CHILDREN, entry_name, to_data
from apiglot.model.storage.yaml_reader import escape_pointer
from apiglot.model.types import Json


class Override(NamedTuple):
    """A key or an entry of a model file that an overlay changes. The file may have left it out."""

    path: EntryPath
    """Such as `("definitions", "com.example.v1.Lamp", "fields", "watts", "default")`."""
    pointer: str
    """The JSON Pointer of the overlay's key."""


def find_overrides(overlay: Overlay, content: Content) -> Iterator[Override]:
    """Yield what a valid overlay changes in the content of its model file."""
    yield from _compare_patch(overlay.file.patch, to_data(content), section="", path=())
    if overlay.file.example and _differs(getattr(content, "example", ""), overlay.file.example):
        yield Override(("example",), "/example")

    targets = index_targets(content)
    sections = to_data(overlay.file)
    for section, attribute in ATTRIBUTE_BY_SECTION.items():
        for key, value in sections.get(section, {}).items():
            pointer = f"/{section}/{escape_pointer(key)}"
            entries = targets.get(key) or follow_field_path(key, content)
            for path, target in entries.items():
                if section == "badges":
                    for below in _compare_badges(target, overlay.file.badges[key], replaces_all=key in targets):
                        yield Override((*path, *below), pointer)
                elif _differs(to_data(target).get(attribute), value):
                    yield Override((*path, attribute), pointer)


def list_overridden_keys(target: Target, badges: BadgeOverrides) -> list[str]:
    """Return the names of the badges that differ from the target's key of that name, such as `default`."""
    in_model = to_data(target)
    return [key for key, value in to_data(badges).items() if _differs(in_model.get(key), value)]


def _compare_badges(target: Target, badges: BadgeOverrides, *, replaces_all: bool) -> Iterator[EntryPath]:
    """Yield the key path of each value of a target that an overlay's badges override.

    An entry for a field replaces all of the field's own `badges`. One for a field path adds to them.
    """
    for key in list_overridden_keys(target, badges):
        yield (key,)
    in_overlay = to_data(badges)
    for key, value in to_data(target).get("badges", {}).items():
        is_replaced = replaces_all or key in in_overlay
        if is_replaced and in_overlay.get(key) != value:
            yield "badges", key


def _compare_patch(
    patch: Mapping[str, Any], in_model: Mapping[str, Any], section: str, path: EntryPath
) -> Iterator[Override]:
    for key, value in patch.items():
        if value is not None and key in CHILDREN.get(section, ()):
            entries = {entry_name(key, entry): entry for entry in in_model.get(key, ())}
            for name, changes in value.items():
                if changes is None:  # The patch removes the entry.
                    yield _locate_in_patch((*path, key, name))
                elif name in entries:
                    yield from _compare_patch(changes, entries[name], key, (*path, key, name))
        elif _differs(in_model.get(key), value):
            yield _locate_in_patch((*path, key))


def _locate_in_patch(path: EntryPath) -> Override:
    return Override(path, "/".join(("/patch", *map(escape_pointer, path))))


def _differs(in_model: Any, in_overlay: Any) -> bool:
    """Return whether the value in an overlay differs from the one in the model file."""
    if in_model is None:
        # The data of a record leaves out `required: false`, like every attribute at its default.
        return bool(in_overlay)
    if isinstance(in_model, str) and isinstance(in_overlay, str):
        return in_model.strip() != in_overlay.strip()
    # Records have tuples where a patch has lists.
    return Json(in_model) != Json(in_overlay)
