"""What all parts of the writer share: the names of components, and the list of what the document lacks."""

import re
from collections.abc import Iterable
from typing import Any

from apiglot.output import format_list

JsonObject = dict[str, Any]

_FORBIDDEN_IN_NAME = re.compile(r"[^a-zA-Z0-9._-]+")
"""OpenAPI allows only these characters in the name of a component, so `Page[Book]` becomes `Page_Book_`."""
_PLACES_NAMED = 5


class Limitations:
    """The facts of a model that OpenAPI 3.1 cannot express, each with its places."""

    def __init__(self) -> None:
        self._places: dict[str, dict[str, None]] = {}

    def add(self, consequence: str, place: str) -> None:
        """Record a place. `consequence` continues "the OpenAPI document", as in "omits `since`"."""
        self._places.setdefault(consequence, {})[place] = None

    def describe(self) -> tuple[str, ...]:
        """Return one line for each kind of limitation."""
        return tuple(
            f"the OpenAPI document {consequence}: {format_list(places, _PLACES_NAMED)}"
            for consequence, places in self._places.items()
        )


def name_components(names: Iterable[str]) -> dict[str, str]:
    """Return a valid and distinct component name for each name. A valid name stays as it is."""
    names = sorted(names)
    components = {name: name for name in names if name and not _FORBIDDEN_IN_NAME.search(name)}
    taken = set(components)
    for name in names:
        if name not in components:
            component = _FORBIDDEN_IN_NAME.sub("_", name) or "_"
            while component in taken:
                component += "_"
            taken.add(component)
            components[name] = component
    return components


def drop_empty(**members: Any) -> JsonObject:
    """Return an object with the members that state something. False and empty values are OpenAPI's defaults."""
    return {key: value for key, value in members.items() if value}
