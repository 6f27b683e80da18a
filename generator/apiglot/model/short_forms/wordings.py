"""Let an operation have its own wording of a shared parameter: another key with the same name and location.

`fieldManager.patch` is such a wording of `fieldManager`: the same query parameter, with another description.
"""

from collections.abc import Iterable, Mapping, Sequence

from apiglot.model.api import Parameter
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.suggestions import suggest_name


def require_parameters(keys: Iterable[WrittenEntry], known: Mapping[str, Parameter]) -> None:
    """Raise a `ModelError` at the first key that is not that of a known parameter."""
    for key in keys:
        if key.value not in known:
            raise key.error(f"parameters.yaml has no parameter {key.value!r}{suggest_name(key.value, known)}")


def has_own_wording(own: Iterable[str], shared: Sequence[str], known: Mapping[str, Parameter]) -> bool:
    """Return whether one of the `own` keys is another wording of a `shared` one."""
    slots = {known[key].slot for key in shared if key in known}
    return any(key in known and key not in shared and known[key].slot in slots for key in own)


def merge_wordings(keys: Iterable[str], known: Mapping[str, Parameter]) -> list[str]:
    """Return one key for each name and location. The last wording takes the place of the first."""
    key_by_slot = {known[key].slot: key for key in keys}
    return list(key_by_slot.values())
