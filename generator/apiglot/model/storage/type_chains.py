"""Find types that are nested too deeply for the code that walks them, such as the generator of examples."""

from __future__ import annotations

from collections.abc import Mapping

from apiglot.model.api import Definition
from apiglot.model.order import used_types

MAX_CHAIN = 200
"""The most hand-written types that may each contain the next."""


def find_long_chain(definitions: Mapping[str, Definition]) -> str:
    """Return the name of a type that starts a chain of more than `MAX_CHAIN` of the definitions, or ""."""
    if len(definitions) <= MAX_CHAIN:
        return ""
    references = {}
    for name, definition in definitions.items():
        references[name] = [child for child in used_types(definition) if child in definitions]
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
    return longest if lengths[longest] > MAX_CHAIN else ""
