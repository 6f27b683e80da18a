"""Find the entries of overlays that stop applying because an import gives their part another name.

An overlay names a parameter by its key. If a source gives `limit` a maximum in `GET /tarts` alone, that parameter gets
the key `limit.tarts`, and the overlay stays with the other operations. Only the author knows if it still fits.

The entry `debugMode: null` removes a field. A rename in the source would publish that field, so the import stops.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from apiglot.model.api import Api
from apiglot.model.overlays.baseline import Entries
from apiglot.model.overlays.overlay import ATTRIBUTE_BY_SECTION, EntryPath, Overlay
from apiglot.model.overlays.patches import CHILDREN
from apiglot.model.parameter_keys import find_changed_keys
from apiglot.model.storage.yaml_reader import join_pointer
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


def refuse_renamed_removals(before: Entries, after: Entries, overlay: Overlay) -> None:
    """Raise a ModelError if an import drops an entry that a patch removes, and adds a public one beside it."""
    removed = set(_iter_removals(overlay.file.patch))
    dropped = (before.keys() & removed).difference(after)
    if not dropped:
        return
    added = after.keys() - before.keys() - removed
    public = [new for new in added if not after[new].attributes.get("internal")]
    for old in sorted(dropped):
        siblings = (new for new in public if new[:-1] == old[:-1] and after[new].page == before[old].page)
        if names := sorted(new[-1] for new in siblings):
            problem = f"the source no longer has {old[-1]}, and adds {format_list(names, _MAX_LISTED)}"
            advice = "if that is a rename, rename this entry to keep the part unpublished; otherwise delete this entry"
            raise overlay.error(f"{problem}; {advice}", join_pointer(("patch", *old)))


def _iter_removals(patch: Mapping[str, Any], location: EntryPath = ()) -> Iterator[EntryPath]:
    """Yield the location of each entry that a patch sets to null."""
    for section in CHILDREN.get(location[-2] if location else "", ()):
        if isinstance(patch.get(section), dict):
            for name, changes in patch[section].items():
                if changes is None:
                    yield *location, section, name
                elif isinstance(changes, dict):
                    yield from _iter_removals(changes, (*location, section, name))


def _list_sections(overlay: Overlay, key: str) -> set[str]:
    """Return the sections of the overlay that have an entry for a parameter."""
    sections = {section for section in ATTRIBUTE_BY_SECTION if key in getattr(overlay.file, section)}
    if key in (overlay.file.patch.get("parameters") or ()):
        sections.add("patch")
    return sections
