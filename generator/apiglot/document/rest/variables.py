"""Name the environment variables of a request, so that no two inputs share one."""

import re
from collections.abc import Iterator, Sequence
from itertools import count

from msgspec.structs import astuple

from apiglot.document.requests import Variable
from apiglot.model.api import SecurityScheme
from apiglot.record import Record

_ALREADY_SET = frozenset(
    {"APISERVER", "DISPLAY", "EDITOR", "GROUPS", "HOME", "HOST", "HOSTNAME", "LANG", "LANGUAGE", "LINES", "MAIL",
     "PATH", "PWD", "RANDOM", "SECONDS", "SHELL", "TERM", "TZ", "UID", "USER", "USERNAME"}
)  # fmt: skip
"""Usually set already, so a command would silently send the wrong value."""
_LOGIN = re.compile(r"(?:API_)?(?:USER(?:_?NAME)?|LOGIN|LOGNAME|PASSWORD)")
"""Matches `USERNAME` and `API_USER`. In `DELETE /users/$API_USERNAME`, a reader would put their own login."""


class VariableNames:
    """The variables of one operation.

    The variables of every credential of the API are reserved, even if this operation uses none: a reader who has set
    `$TOKEN` for another operation must not send it as the path parameter `token`.
    """

    def __init__(self, schemes: Sequence[SecurityScheme]) -> None:
        self._names: dict[tuple[str, str], str] = {}
        self._taken = {"TOKEN", "CLIENT_CERT", "CLIENT_KEY"}
        if any(scheme.scheme in ("basic", "digest") for scheme in schemes):
            self._taken |= {"API_USER", "API_PASSWORD"}
        for scheme in schemes:
            if scheme.type == "apiKey":
                self.name(scheme.location, scheme.parameter)

    def name(self, location: str, name: str) -> Variable:
        """Return the variable for an input: `$ID`, or `$QUERY_ID` if another input has that one."""
        if (location, name) not in self._names:
            free = next(candidate for candidate in _iter_candidates(location, name) if candidate not in self._taken)
            self._names[location, name] = free
            self._taken.add(free)
        return Variable(self._names[location, name])


def iter_variables(part: object) -> Iterator[str]:
    """Yield the name of each variable in a request, or in a part or tuple of them, as often as it occurs."""
    if isinstance(part, Variable):
        yield part.name
    elif isinstance(part, Record):
        yield from iter_variables(astuple(part))
    elif isinstance(part, tuple):
        for item in part:
            yield from iter_variables(item)


def _iter_candidates(location: str, name: str) -> Iterator[str]:
    """Yield `ID`, `QUERY_ID`, `QUERY_ID_2` and so on. The path parameter `username` starts at `PATH_USERNAME`."""
    plain = _to_identifier(name)
    if not (location == "path" and _LOGIN.fullmatch(plain)):
        yield plain
    qualified = _to_identifier(f"{location} {name}")
    yield qualified
    for number in count(2):
        yield f"{qualified}_{number}"


def _to_identifier(name: str) -> str:
    """Return `PET_ID` for `petId`. A reserved or invalid name gets a prefix: `API_USER`, `API_2FA`."""
    snake_case = re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name)
    identifier = "_".join(re.findall(r"[A-Z0-9]+", snake_case.upper()))
    if not identifier:
        return "API_VALUE"
    if identifier in _ALREADY_SET or identifier[0].isdigit():
        return f"API_{identifier}"
    return identifier
