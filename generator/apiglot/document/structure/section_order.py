"""The order of the sections on the pages of a custom kind, which follows its manifest."""

from __future__ import annotations

from collections.abc import Mapping

from apiglot.document.nodes import Section
from apiglot.kubernetes.schema import is_built_in
from apiglot.model.api import Definition
from apiglot.model.order import used_types


def sort_sections(sections: tuple[Section, ...], definitions: Mapping[str, Definition]) -> tuple[Section, ...]:
    """Return the sections of a kind's page or subpage depth first, with the spec before the other fields.

    The first section stays first, and unused ones stay at the end. A built-in kind keeps the order of kubernetes.io.
    """
    first, *others = sections
    if is_built_in(first.definition):
        return sections

    remaining = {section.definition: section for section in others}
    specs = [entry.target for entry in first.fields if entry.name == "spec"]
    stack = [*specs, *used_types(definitions[first.definition]), *remaining][::-1]
    ordered = [first]
    while stack:
        name = stack.pop()
        if name in remaining:
            ordered.append(remaining.pop(name))
            stack += reversed(used_types(definitions[name])) if name in definitions else ()
    return tuple(ordered)
