"""Say when an import leaves an operation without the overlay of one of its parameters.

An overlay names a parameter by its key. If a source gives `limit` a maximum in `GET /tarts` alone, that parameter gets
the key `limit.tarts`, and the overlay stays with the other operations. Only the author knows if it still fits.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator

from apiglot.model.api import Api
from apiglot.model.overlays.overlay import ATTRIBUTE_BY_SECTION, Overlay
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


def _list_sections(overlay: Overlay, key: str) -> set[str]:
    """Return the sections of the overlay that have an entry for a parameter."""
    sections = {section for section in ATTRIBUTE_BY_SECTION if key in getattr(overlay.file, section)}
    if key in (overlay.file.patch.get("parameters") or ()):
        sections.add("patch")
    return sections
