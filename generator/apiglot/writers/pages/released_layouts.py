"""Methods of `md` whose layout is now in the macros of templates/parts/. Overrides of earlier releases call them."""

from __future__ import annotations

from typing import Any

from apiglot.compat.template_helpers import ReleasedHelpers
from apiglot.document.nodes import (
    Entry,
    GroupRow,
    KindRow,
    Link,
    MovedTypes,
    OperationSection,
    ResponseRow,
    Section,
    VersionLink,
)
from apiglot.document.phrases import SEPARATOR
from apiglot.writers import markdown


class ReleasedLayouts(ReleasedHelpers):
    """A base class of `PageMarkdown`, whose other methods these use."""

    def row_term(self: Any, row: KindRow | MovedTypes) -> str:
        """Format a row of an index page: the name, badges and versions of a kind or type."""
        if isinstance(row, MovedTypes):
            return f"{self.link(row.page)}: {self.moved(row)}"
        name = self.link(Link(text=row.title, src_uri=row.src_uri))
        versions = (self._row_version(version, row) for version in row.versions)
        badges = "" if row.versions else self.badges(row.badges)
        return " ".join(filter(None, (name, badges, *versions, self.attr(row.anchor))))

    def _row_version(self: Any, version: VersionLink, row: KindRow) -> str:
        uri = "" if version.src_uri == row.src_uri else self.uri(version.src_uri)
        return f"{markdown.code_span(version.version, uri)} {self.badges(version.badges)}".rstrip()

    def answers(self: Any, operation: OperationSection | tuple[ResponseRow, ...]) -> str:
        """Format responses on one line."""
        return SEPARATOR.join(self.responses(operation))

    def responses(self: Any, operation: OperationSection | tuple[ResponseRow, ...]) -> list[str]:
        """Format responses, grouping statuses with the same body: `200 OK, 201 Created: Deployment`."""
        return [self._answer(rows) for rows in self.response_groups(operation)]

    def field_names(self: Any, section: Section) -> str:
        """Format links to all fields of a type."""
        return " ".join(markdown.code_span(field.name, f"#{field.anchor}") for field in section.fields)

    def term(self: Any, entry: Entry, *classes: str) -> str:
        """Format the name, type, badges and anchor of a field or parameter."""
        parts = (
            markdown.code_span(entry.name, f"#{entry.anchor}"),
            self.type(entry.type),
            f"**{self.phrase(entry.required)}**" if entry.required else "",
            self.badges(entry.details.badges),
            self.attr(entry.anchor, *classes),
        )
        return " ".join(filter(None, parts))

    def moved(self: Any, moved: MovedTypes) -> str:
        """Format links to the types on a subpage, each with the anchor that the type would have here."""
        return " ".join(f"{self.link(link)}{self.attr(link.anchor)}" for link in moved.types)

    def group_term(self: Any, row: GroupRow) -> str:
        """Format a group on the index of the reference."""
        name = markdown.link(row.title, self.uri(row.src_uri))
        return " ".join(filter(None, (name, self.code(row.group) if row.group else "", self.attr(row.anchor))))

    def request(self: Any, operation: OperationSection) -> str:
        """Format an operation's method, path and RBAC verbs."""
        line = f"{self.code(operation.method)} {self.code(operation.path)}"
        rbac = self.rbac_rule(operation) if operation.deprecated else self.rbac_verbs(operation)
        return f"{line} *{rbac}*" if rbac else line

    def operation_link(self: Any, operation: OperationSection) -> str:
        """Format a link to an operation. If the operation has no section, the link carries its anchor."""
        link = markdown.link(self.title(operation.title), f"#{operation.anchor}")
        return link if operation.responses else f"{link}{self.attr(operation.anchor)}"

    def _answer(self: Any, rows: tuple[ResponseRow, ...]) -> str:
        codes = ", ".join(f"{markdown.link(row.status, f'#{row.anchor}')}{self.attr(row.anchor)}" for row in rows)
        details = " ".join(filter(None, (self.type(rows[0].type), self.inline(rows[0].blocks))))
        return f"{codes}: {details}" if details else codes
