"""What a reader should see of Go's `[Kiln]`, decided without the code that links it."""

import re
from collections.abc import Callable

from apiglot.model.api import Api

_BRACKETED = re.compile(r"(?<= )\[([A-Z][A-Za-z0-9]*)\](?![(\[])")


def make_bracket_remover(api: Api, suffix: str = "") -> Callable[[str], str]:
    """Return a function that takes the brackets off the names of the API's types, and puts `suffix` after each."""
    names = {definition.short_name for definition in api.definitions()}
    return lambda text: _BRACKETED.sub(lambda match: match[1] + suffix if match[1] in names else match[0], text)
