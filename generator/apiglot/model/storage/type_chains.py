"""Find types that are nested too deeply for the code that walks them, such as the generator of examples."""

from collections.abc import Iterable, Mapping

from apiglot.model.api import Definition
from apiglot.model.order import used_types
from apiglot.model.types import Object, iter_references

MAX_CHAIN = 200
"""The most hand-written types that may each contain the next."""
MAX_ALIAS_CHAIN = 320
"""The most imported types that may each be the next, a list of it or a choice with it. Python's stack sets this."""


def find_long_chain(definitions: Mapping[str, Definition]) -> str:
    """Return the name of a type that starts a chain of more than `MAX_CHAIN` of the definitions, or ""."""
    return _find_start({name: used_types(definition) for name, definition in definitions.items()}, MAX_CHAIN)


def find_long_alias_chain(definitions: Iterable[Definition]) -> str:
    """Return the name of a type that starts a chain of more than `MAX_ALIAS_CHAIN` aliases, or ""."""
    aliases = (definition for definition in definitions if not isinstance(definition.type, Object))
    return _find_start({alias.name: iter_references(alias.type) for alias in aliases}, MAX_ALIAS_CHAIN)


def _find_start(children: Mapping[str, Iterable[str]], limit: int) -> str:
    if len(children) <= limit:
        return ""
    references = {name: [child for child in used if child in children] for name, used in children.items()}
    lengths: dict[str, int] = {}
    # Depth-first search with an explicit stack. A type is visited again once its children have their lengths.
    pending = [(name, False) for name in reversed(references)]
    while pending:
        name, is_explored = pending.pop()
        if is_explored:
            lengths[name] = 1 + max((lengths[child] for child in references[name]), default=0)
        elif name not in lengths:
            lengths[name] = 0  # A reference back to a type of the current chain adds nothing to it.
            pending.append((name, True))
            pending += ((child, False) for child in references[name])
    longest = max(lengths, key=lambda name: lengths[name])
    return longest if lengths[longest] > limit else ""
