"""The operations of a page: what stands in each section.

In: the operations of a resource (or of discovery) and the parameters by key. Out: OperationSections in the order of the
page. A text that operations share stands whole under Create or List, where people look for it; the others have its
first sentence and a link. Both are files under `_partials/`, so that a changed text changes one file a locale, or two.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from itertools import chain

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.anchors import anchor_id
from apiglot.document.details import build_details
from apiglot.document.nodes import (
    Badge,
    Details,
    Entry,
    OperationSection,
    ParameterGroup,
    Phrase,
    ResponseRow,
    WholeText,
)
from apiglot.document.operation_titles import (
    parameter_anchor,
    rbac_verb,
    response_anchor,
    title_operations,
    title_operations_by_path,
)
from apiglot.document.sitemap import SiteMap
from apiglot.model.api import Api, Body, Operation, Parameter, Resource, Response
from apiglot.model.hiding import own_operation_description
from apiglot.model.paths import safe_name
from apiglot.model.text import parse
from apiglot.model.text_blocks import split_first_sentence, texts
from apiglot.pages.commands import command_names, commands, raw_commands

_GROUPS = {
    "path": phrases.PATH_PARAMETERS,
    "query": phrases.QUERY_PARAMETERS,
    "header": phrases.HEADER_PARAMETERS,
    "cookie": phrases.COOKIE_PARAMETERS,
}
_BODIES = {
    "post": phrases.BODY_CREATE,
    "put": phrases.BODY_REPLACE,
    "patch": phrases.BODY_PATCH,
    "delete": phrases.BODY_DELETE,
    "deletecollection": phrases.BODY_DELETE,
}


class OperationSections:
    """Builds the sections of operations: what they need beside the operation itself."""

    def __init__(self, api: Api, places: SiteMap) -> None:
        self._parameters = {parameter.key: parameter for parameter in api.parameters}
        self._places = places
        self._names = command_names(places.families)
        shared = {each.key: each for each in api.parameters if not is_inline(each)}
        self._partials = {key: partial_name(parameter) for key, parameter in shared.items()}
        self._shared = {self._partials[key]: build_details(parameter) for key, parameter in shared.items()}

    def of(self, resource: Resource) -> tuple[OperationSection, ...]:
        """The operations of a kind, in the order of its page."""
        name = self._names[resource.gvk]
        return self._repeating(
            self._section(*each, commands(each[0], resource, name)) for each in title_operations(resource)
        )

    def discovery(self, operations: Iterable[Operation]) -> tuple[OperationSection, ...]:
        """Operations without a kind, by path and method."""
        return self._repeating(
            self._section(*each, raw_commands(each[0])) for each in title_operations_by_path(operations)
        )

    def _repeating(self, sections: Iterable[OperationSection]) -> tuple[OperationSection, ...]:
        """The operations of one page, those to avoid last.

        What several say stands whole where people look for it; elsewhere a link there is enough, if it is shorter.
        """
        ordered = sorted(sections, key=lambda section: section.deprecated)
        places: dict[tuple[object, ...], WholeText] = {}
        for section in sorted(ordered, key=_looked_for):
            for of in chain.from_iterable(group.entries for group in section.groups):
                places.setdefault(self._text(of), WholeText(operation=section.title, anchor=of.anchor))
        return tuple(self._linked(section, places) for section in ordered)

    def _text(self, of: Entry) -> tuple[object, ...]:
        """What tells the text of a parameter from others."""
        details = self._shared.get(of.partial, of.details)
        return replace(details, badges=()), of.body_text or of.name

    def _linked(self, section: OperationSection, places: Mapping[tuple[object, ...], WholeText]) -> OperationSection:
        def entry(of: Entry) -> Entry:
            whole = places[self._text(of)]
            details = self._shared.get(of.partial, of.details)
            return replace(of, whole=whole) if whole.anchor != of.anchor and _is_shorter(whole, details) else of

        groups = (replace(group, entries=tuple(map(entry, group.entries))) for group in section.groups)
        return replace(section, groups=tuple(groups))

    def _groups(self, operation: Operation, anchor: str) -> Iterator[ParameterGroup]:
        """What a request carries, by its place in it."""
        parameters = [self._parameters[key] for key in operation.parameters]
        for location, label in _GROUPS.items():
            rows = [row for row in parameters if row.location == location]
            if rows:
                entries = (
                    self.entry(row, anchor=parameter_anchor(anchor, row), shared=not is_inline(row)) for row in rows
                )
                yield ParameterGroup(label=label, entries=tuple(entries))
        if operation.body:
            body = self._body(operation.body, operation, f"{anchor}-body")
            yield ParameterGroup(label=phrases.BODY_PARAMETERS, entries=(body,))

    def _section(
        self, operation: Operation, phrase: Phrase, anchor: str, commands: tuple[str, ...]
    ) -> OperationSection:
        description = parse(own_operation_description(operation))
        return OperationSection(
            anchor=anchor,
            title=phrase,
            rbac_verb=rbac_verb(operation),
            method=operation.method,
            path=operation.path,
            blocks=description.blocks,
            deprecated=operation.deprecated or description.marks.deprecated,
            badges=(Badge(id="deprecated", label=phrases.DEPRECATED_OPERATION, warning=True),)
            if operation.deprecated or description.marks.deprecated
            else (),
            groups=tuple(self._groups(operation, anchor)),
            responses=tuple(self._response(row, anchor) for row in operation.responses),
            commands=commands,
        )

    def entry(self, parameter: Parameter, *, anchor: str = "", shared: bool = False) -> Entry:
        """One parameter; a shared one has the name of its partial in place of its text."""
        partial = self._partials[parameter.key] if shared else ""
        details = self._shared[partial] if shared else build_details(parameter)
        return Entry(
            anchor=anchor,
            name=parameter.name,
            type=self._places.type_text(parameter.type),
            required=phrases.REQUIRED_PARAMETER if parameter.required else None,
            details=Details(badges=details.badges) if shared else details,
            partial=partial,
        )

    def _body(self, body: Body, operation: Operation, anchor: str) -> Entry:
        blocks = parse(body.description).blocks
        types = tuple(each for each in operation.consumes if each != "*/*")
        return Entry(
            anchor=anchor,
            name="body",
            type=self._places.type_text(body.type),
            required=phrases.REQUIRED_PARAMETER if body.required else None,
            details=Details(blocks=blocks, constraints=(phrases.CONTENT_TYPES.filled(types=types),) if types else ()),
            body_text=None if blocks else _BODIES.get(operation.action, phrases.BODY_OTHER),
        )

    def _response(self, response: Response, anchor: str) -> ResponseRow:
        reason = response.description if response.is_reason else ""
        return ResponseRow(
            anchor=response_anchor(anchor, response),
            code=response.code,
            reason=reason,
            blocks=() if reason else parse(response.description).blocks,
            type=self._places.type_text(response.type) if response.type else None,
        )


def _looked_for(section: OperationSection) -> int:
    """Where people look for what several operations say: under Create; what is said of lists, under List."""
    return next((rank for rank, title in enumerate((phrases.CREATE, phrases.LIST)) if section.title == title), 2)


@lru_cache(maxsize=4_096)
def _is_shorter(whole: WholeText, details: Details) -> bool:
    """Whether a link to a text takes less HTML than what the text has beyond its first sentence, both in English."""
    blocks = (
        *split_first_sentence(details.blocks)[1],
        *details.item_blocks,
        *((details.values,) if details.values else ()),
    )
    facts = map(str, (*details.constraints, *details.item_constraints))
    rest = "".join(f"<p>{text}</p>\n" for text in (*texts(blocks), *facts, *(rule.code for rule in details.rules)))
    title = phrases.MORE_OF.filled(operation=str(whole.operation))
    return len(f'<a class="again" href="#{whole.anchor}">{title}</a>') < len(rest)


def is_inline(parameter: Parameter) -> bool:
    """Whether a parameter's text stands on the page: texts that differ in a kind's name alone share no partial."""
    return parameter.location == "path" and parameter.key.startswith(f"{parameter.name}.")


def partial_name(parameter: Parameter) -> str:
    """The file name of a parameter's partial, without suffix; safe on every file system."""
    return safe_name(anchor_id(parameter.key))
