"""Recognize the titles that Pydantic and FastAPI make from names. They say nothing that needs a translation.

Such a title is an optional message, and pages show it only in a language that has a translation of it.
Only the generators' own spellings count. "First name" for `first_name` is an author's, and may be the label of a form.
"""

import re

from apiglot.model.api import Definition, Field, Parameter

_MODE = re.compile(r"-(?:Input|Output)$")
"""Ends the name of a model that has one schema for requests and another for responses."""
_NOT_IN_NAME = re.compile(r"[^A-Za-z0-9._-]")
_PAYLOAD = re.compile(r"(?:Response|Streamitem)(?: (?:\d\w\w|Default))? (?P<operation>.+)")
"""Matches `Response Get Bike` and `Response 404 Get Bike`."""


def has_generated_title(subject: Definition | Field | Parameter) -> bool:
    """Return whether the title of a type, field or parameter only repeats its name."""
    title = str(subject.title)
    if not title:
        return False
    if not isinstance(subject, Definition):
        return repeats_field_name(title, subject.name)
    has_own_heading = bool(subject.heading)
    if not has_own_heading:
        return repeats_type_name(title, subject.name) or repeats_type_name(title, subject.short_name)
    # An inline alternative is named after its title, and not the other way round.
    last_segment = subject.heading.rpartition(".")[2]
    return title != last_segment and repeats_field_name(title, last_segment)


def repeats_field_name(title: str, name: str) -> bool:
    """Return whether a title is the name of its field, parameter or header: "Station Id" for `station_id`."""
    if not title or not name:
        return False
    spellings = (name.split(), _capitalize(name), _capitalize(name.replace("-", "_")))
    return title.split() in spellings


def repeats_type_name(title: str, name: str) -> bool:
    """Return whether a title is the name of its schema, as `Page[Bike]` is for `Page_Bike_`.

    If two models have one name, their schemas have the module too: `app__v1__Bike`.
    """
    name = _MODE.sub("", name)
    if str(title) == name:
        return True
    # The name of a class has a space only between type arguments: `Pair[Bike, Dock]`.
    if " " in title.replace(", ", ","):
        return False
    title_as_name = _NOT_IN_NAME.sub("_", title)
    return f"__{name}".endswith(f"__{title_as_name}")


def repeats_operation_id(title: str, operation_id: str) -> bool:
    """Return whether the title of a response's schema is its operation: "Response 404 Get Bike" for `get_bike`."""
    match = _PAYLOAD.fullmatch(title)
    return match is not None and match["operation"].split() == _capitalize(operation_id)


def _capitalize(name: str) -> list[str]:
    return name.title().replace("_", " ").split()
