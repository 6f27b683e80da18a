"""Take apart the label of a change to operations. A recorded release has only this text to say where a change is.

| Label                                 | request     | location   | code  | name    |
|---------------------------------------|-------------|------------|-------|---------|
| `GET /pets`                           | `GET /pets` |            |       |         |
| `GET /pets query limit`               | `GET /pets` | `query`    |       | `limit` |
| `query limit`, for several operations |             | `query`    |       | `limit` |
| `PUT /pets body.name`                 | `PUT /pets` | `body`     |       | `name`  |
| `GET /pets response 200 header etag`  | `GET /pets` | `header`   | `200` | `etag`  |
| `PUT /pets consumes`                  | `PUT /pets` | `consumes` |       |         |
"""

import re
from typing import NamedTuple

_PARAMETER_LOCATIONS = ("query", "header", "path", "cookie")
_PART_WORDS = "|".join((*_PARAMETER_LOCATIONS, "body", "response", "consumes", "produces", "security", "servers"))
_REQUEST = re.compile(rf"(?P<request>[A-Z][^a-z\s]* .+?)(?: (?P<part>(?:{_PART_WORDS})\b.*))?")
"""Matches `GET /pets` and `GET /pets query limit`. The name of a webhook, in place of the path, can have spaces."""
_PART = re.compile(rf"(?:response (?P<code>\w+)(?: (?P<header>header)(?= ))?|(?P<word>{_PART_WORDS})\b)(?P<rest>.*)")
"""Matches `query limit`, `body.name` and `response 200 header etag`."""
_OVERVIEW = "API "
"""Starts the label of an API's own description. Its title follows, and can have words such as "security"."""


class Label(NamedTuple):
    """The pieces of a label."""

    request: str
    """Empty if several operations share the change."""
    part: str
    """All that follows the request, except the keyword of a bound: `query limit`."""
    location: str = ""
    code: str = ""
    """The status code of a response or of its header."""
    name: str = ""
    """That of a parameter or header, or the path of a field in a body."""
    suffix: str = ""
    """What follows a body or response in place of a name: `[]` or ` (application/xml).id`."""

    @property
    def is_parameter(self) -> bool:
        """Whether it names a parameter, or something inside one."""
        return self.location in _PARAMETER_LOCATIONS and bool(self.name) and not self.code


def parse_label(label: str, rule: str = "") -> Label:
    """Return the pieces of a label. With a `rule` about a bound, `query limit maximum` loses its keyword."""
    if label.startswith(_OVERVIEW):
        return Label(request=label, part="")
    request, part = "", label
    if whole := _REQUEST.fullmatch(label):
        request, part = whole["request"], whole["part"] or ""
    if rule.startswith("bound-"):
        part = part.rpartition(" ")[0] or part
    match = _PART.fullmatch(part)
    if not match:
        return Label(request, part)
    location = match["header"] or match["word"] or "response"
    code, rest = match["code"] or "", match["rest"]
    if location in _PARAMETER_LOCATIONS or rest.startswith("."):
        return Label(request, part, location, code, name=rest[1:])  # Without the space or dot before it.
    return Label(request, part, location, code, suffix=rest)
