"""Helpers and macro signatures that template overrides written for earlier releases rely on.

This layer is below `apiglot.document` and `apiglot.writers`, so it cannot name their types.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

LEAD_ANCHOR = "shared-types"
"""The anchor of the empty section that an override of definition.md.j2 gets first on a page of several types."""
_SEPARATOR = " · "


class ReleasedHelpers:
    """Methods of `md` that the built-in templates no longer call."""

    def marks(self: Any, of: Any) -> Any:
        """Use `badges` instead."""
        return self.badges(of.badges)

    def facts(self: Any, phrases: Iterable[Any], names: Any = None) -> str:
        """Use `constraints` instead."""
        named_kind = self._names_kind(names) if names else ""
        return _SEPARATOR.join(part for part in (named_kind, self.constraints(phrases)) if part)

    def once(self: Any, rows: Any, group: Any) -> Any:
        """Use `parameters` instead."""
        return self.parameters(group, rows)

    def appears_in(self: Any, section: Any) -> Any:
        """Loop over `section.uses` instead."""
        return self.links(section.appears_in)

    def names(self: Any, names: Iterable[str]) -> str:
        """Loop over `page.properties` instead."""
        return _SEPARATOR.join(map(self.text, names))

    def versions(self: Any, page: Any) -> str:
        """Loop over `page.properties` instead."""
        return "".join(self.values(row) for row in page.properties if row.id == "versions")

    def web_links(self: Any, links: Iterable[Any]) -> str:
        """Loop over `page.properties` instead."""
        return ", ".join(self.link_to(link.text, link.url) for link in links)

    def change_links(self: Any, changes: Iterable[Any]) -> str:
        """Loop over `page.properties` instead."""
        return _SEPARATOR.join(self.link_to(self.title(count), self.href(link)) for count, link in changes)

    def response_code(self: Any, row: Any) -> str:
        """Use `answers` instead."""
        return f"{self.link_to(row.code, '#' + row.anchor)} {self.attr(row.anchor)}"

    def response_text(self: Any, row: Any) -> Any:
        """Use `answers` instead."""
        return self.name_cell(row.reason) if row.reason else self.cell(row.blocks)


class OperationResponses(tuple[Any, ...]):  # noqa: SLOT001 - a tuple subclass cannot have the slot it needs
    """The argument of the `responses` macro: the rows in the first release, the operation in the second."""

    operation: Any

    def __getattr__(self, name: str) -> Any:
        return getattr(self.operation, name)


def with_responses(operation: Any) -> OperationResponses:
    """Return a value that acts both as an operation and as the tuple of its responses."""
    both = OperationResponses(operation.responses)
    both.operation = operation
    return both


def _is_lead_section(value: Any) -> bool:
    return getattr(value, "anchor", None) == LEAD_ANCHOR and getattr(value, "definition", None) == ""


def call_macro(macro: Any, *arguments: Any) -> Any:
    """Call a Jinja macro, leaving out trailing arguments that an older override does not accept.

    An older `section` macro would give the empty lead section a heading, so it is not called for that one.
    """
    if any(map(_is_lead_section, arguments)):
        return ""
    return macro(*(arguments if macro.catch_varargs else arguments[: len(macro.arguments)]))
