"""Settings that were renamed. Both names are accepted, and both attributes get the value."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, TypeVar

from msgspec import Struct
from msgspec.structs import replace

_Settings = TypeVar("_Settings", bound=Struct)
_RENAMED = {"names": "object_references", "split": "message_contexts", "offered_from": "min_coverage"}


def find_conflicting_names(settings: object, pointer: str = "") -> Iterator[tuple[str, str]]:
    """Yield (JSON pointer, message) for each setting that is given under both of its names."""
    for old, new in _RENAMED.items():
        if getattr(settings, new, None) and getattr(settings, old):
            yield f"{pointer}/{old}", f"`{old}` is the earlier name of `{new}`; merge the two under `{new}`"
    for index, locale in enumerate(getattr(settings, "locales", ())):
        yield from find_conflicting_names(locale, f"/locales/{index}")


def merge_renamed_settings(settings: _Settings) -> _Settings:
    """Return the settings with each renamed value under both of its names."""
    values: dict[str, Any] = {}
    for old, new in _RENAMED.items():
        if hasattr(settings, new):
            values[old] = values[new] = getattr(settings, new) or getattr(settings, old)
    if locales := getattr(settings, "locales", ()):
        values["locales"] = tuple(
            locale if isinstance(locale, str) else merge_renamed_settings(locale) for locale in locales
        )
    return replace(settings, **values)
