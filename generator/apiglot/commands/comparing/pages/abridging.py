"""Shorten the page of a new kind for a pull request comment.

The operations of all kinds share hundreds of lines of parameters, notes and commands. A reviewer needs only the table
of operations, and the texts that are new: descriptions of operations, bodies and responses, and each new parameter.
"""

from msgspec.structs import replace

from apiglot.document.nodes import Entry, OperationSection, Outline, ResourcePage
from apiglot.model.short_forms.implied import read_built_in_parameters


class KindAbridger:
    """Shortens pages one after another, so that only the first one with a new parameter describes it."""

    def __init__(self, base: Outline) -> None:
        self._known_partials = {*read_built_in_parameters(), *(partial.name for partial in base.partials)}

    def abridge(self, page: ResourcePage) -> ResourcePage:
        """Return the page without the parts of its operations that other kinds have too."""
        return replace(page, operations=tuple(map(self._abridge_operation, page.operations)))

    def _abridge_operation(self, operation: OperationSection) -> OperationSection:
        groups = []
        for group in operation.groups:
            if entries := tuple(filter(self._is_new, group.entries)):
                groups.append(replace(group, entries=entries))
                self._known_partials.update(entry.partial for entry in entries)
        has_own_text = operation.blocks or groups or any(row.blocks for row in operation.responses)
        # Without responses, an operation is only a row of the table.
        responses = operation.responses if has_own_text else ()
        return replace(operation, groups=tuple(groups), responses=responses, notes=(), commands=(), setup=None)

    def _is_new(self, entry: Entry) -> bool:
        if entry.whole:  # It only links to the operation that has the full description.
            return False
        if entry.partial:
            return entry.partial not in self._known_partials
        # The only other entry is the path parameter `name`, whose description Apiglot generates.
        return entry.name == "body" and bool(entry.details.blocks)
