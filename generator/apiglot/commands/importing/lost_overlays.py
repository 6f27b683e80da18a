"""Say when an import leaves an operation without the overlay of one of its parameters, or outdates a patch.

An overlay names a parameter by its key. If a source gives `limit` a maximum in `GET /tarts` alone, that parameter gets
the key `limit.tarts`, and the overlay stays with the other operations. Only the author knows if it still fits.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from apiglot.model.api import Api
from apiglot.model.overlays.baseline import Entries, ImportBaseline
from apiglot.model.overlays.overlay import ATTRIBUTE_BY_SECTION, EntryPath, Overlay
from apiglot.model.overlays.patches import CHILDREN
from apiglot.model.parameter_keys import find_changed_keys
from apiglot.output import format_list

_MAX_LISTED = 3


def describe_lost_overlays(before: Api, after: Api, shown: Api, overlays: Iterable[Overlay]) -> Iterator[str]:
    """Yield a line for each new key whose operations had an overlay under their old key.

    Args:
        before: The model before the import, without overlays.
        after: The model after the import, without overlays.
        shown: `after` with its overlays, whose patches can choose the parameters of an operation.
        overlays: The overlays after the import.
    """
    overlay = next((overlay for overlay in overlays if overlay.page == "parameters"), None)
    if overlay is None:
        return
    shown_uses = {(operation.request, key) for operation in shown.operations() for key in operation.parameters}
    requests_by_keys: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    for (request, new_key), old_key in find_changed_keys(before, after).items():
        if (request, new_key) in shown_uses and _list_sections(overlay, old_key) - _list_sections(overlay, new_key):
            requests_by_keys[old_key, new_key].append(request)
    for (old_key, new_key), requests in requests_by_keys.items():
        yield (
            f"review: {overlay.where}: {old_key} no longer applies to {format_list(requests, _MAX_LISTED)}, where the "
            f"source changed the parameter; to keep it there, add an entry for {new_key}"
        )


def describe_outdated_patches(
    old: ImportBaseline, new: ImportBaseline, after: Entries, overlays: Iterable[Overlay]
) -> Iterator[str]:
    """Yield a line for each patched entry that the source has added or removed, or changed in a patched key.

    It compares two baselines, because the model also has manual edits and hand-written parts.
    """
    pages = {entry.stem: entry.page for entry in after.values() if entry.page}
    for overlay in overlays:
        start, patch = f"review: {overlay.where}: the source", overlay.file.patch
        for location, keys in ((pages.get(overlay.page, ()), set(patch)), *_iter_patched(patch, "", parent=())):
            was, now, entry = old.digests.get(location), new.digests.get(location), after.get(location)
            name = ".".join(location[1::2])
            if was is not None and now is not None:
                watched = {*keys, "enum"} if "values" in keys else keys  # Pages list a described value as valid.
                if changed := sorted(key for key in watched if was.get(key) != now.get(key)):
                    yield f"{start} changed the {', '.join(changed)} of {name}, which the patch overrides"
            elif was is not None and entry is None:
                has_lost_parent = bool(location[:-2]) and location[:-2] not in after
                if keys & {"type", "id"} and not has_lost_parent:  # Otherwise, the patch is now an error.
                    yield f"{start} no longer has {name}, but the patch keeps it"
            elif now is not None and entry is not None:
                is_recorded = entry.page in old.digests if entry.page else entry.source in old.sources
                if is_recorded:  # Otherwise, no earlier import says what the source had.
                    yield f"{start} now has {name}, which the patch overrides"


def _iter_patched(patch: Mapping[str, Any], section: str, parent: EntryPath) -> Iterator[tuple[EntryPath, set[str]]]:
    """Yield the location of each entry that a patch changes or adds, with the keys that it sets."""
    for child in CHILDREN.get(section, ()):
        if isinstance(patch.get(child), dict):
            for name, changes in patch[child].items():
                if isinstance(changes, dict):
                    yield (*parent, child, name), set(changes)
                    yield from _iter_patched(changes, child, (*parent, child, name))


def _list_sections(overlay: Overlay, key: str) -> set[str]:
    """Return the sections of the overlay that have an entry for a parameter."""
    sections = {section for section in ATTRIBUTE_BY_SECTION if key in getattr(overlay.file, section)}
    if key in (overlay.file.patch.get("parameters") or ()):
        sections.add("patch")
    return sections
