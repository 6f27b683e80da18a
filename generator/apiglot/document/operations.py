"""Build the sections of operations.

A parameter that several operations share is described in full under Create or List. The others show its first sentence
and a link. Both forms are partials, so a changed description changes at most two files per locale.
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
    """Builds the operations of one API."""

    def __init__(self, api: Api, sitemap: SiteMap) -> None:
        self._parameters = {parameter.key: parameter for parameter in api.parameters}
        self._sitemap = sitemap
        self._names = command_names(sitemap.families)
        shared = {each.key: each for each in api.parameters if not is_inline(each)}
        self._partials = {key: partial_name(parameter) for key, parameter in shared.items()}
        self._shared = {self._partials[key]: build_details(parameter) for key, parameter in shared.items()}

    def of(self, resource: Resource) -> tuple[OperationSection, ...]:
        """Return a kind's operations in page order."""
        name = self._names[resource.gvk]
        return self._shorten_repeats(
            self._build_section(*each, commands(each[0], resource, name)) for each in title_operations(resource)
        )

    def discovery(self, operations: Iterable[Operation]) -> tuple[OperationSection, ...]:
        """Return operations that belong to no kind, sorted by path and method."""
        return self._shorten_repeats(
            self._build_section(*each, raw_commands(each[0])) for each in title_operations_by_path(operations)
        )

    def _shorten_repeats(self, sections: Iterable[OperationSection]) -> tuple[OperationSection, ...]:
        """Put deprecated operations last, and replace repeated descriptions with links where that is shorter."""
        ordered = sorted(sections, key=lambda section: section.deprecated)
        full_texts: dict[tuple[object, ...], WholeText] = {}
        for section in sorted(ordered, key=_rank_for_full_text):
            for of in chain.from_iterable(group.entries for group in section.groups):
                full_texts.setdefault(self._description_key(of), WholeText(operation=section.title, anchor=of.anchor))
        return tuple(self._link_repeats(section, full_texts) for section in ordered)

    def _description_key(self, of: Entry) -> tuple[object, ...]:
        details = self._shared.get(of.partial, of.details)
        return replace(details, badges=()), of.body_text or of.name

    def _link_repeats(
        self, section: OperationSection, full_texts: Mapping[tuple[object, ...], WholeText]
    ) -> OperationSection:
        def entry(of: Entry) -> Entry:
            whole = full_texts[self._description_key(of)]
            details = self._shared.get(of.partial, of.details)
            return replace(of, whole=whole) if whole.anchor != of.anchor and _link_saves_space(whole, details) else of

        groups = (replace(group, entries=tuple(map(entry, group.entries))) for group in section.groups)
        return replace(section, groups=tuple(groups))

    def _build_groups(self, operation: Operation, anchor: str) -> Iterator[ParameterGroup]:
        parameters = [self._parameters[key] for key in operation.parameters]
        for location, label in _GROUPS.items():
            rows = [row for row in parameters if row.location == location]
            if rows:
                entries = (
                    self.entry(row, anchor=parameter_anchor(anchor, row), shared=not is_inline(row)) for row in rows
                )
                yield ParameterGroup(label=label, entries=tuple(entries))
        if operation.body:
            body = self._build_body(operation.body, operation, f"{anchor}-body")
            yield ParameterGroup(label=phrases.BODY_PARAMETERS, entries=(body,))

    def _build_section(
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
            groups=tuple(self._build_groups(operation, anchor)),
            responses=tuple(self._build_response(row, anchor) for row in operation.responses),
            commands=commands,
        )

    def entry(self, parameter: Parameter, *, anchor: str = "", shared: bool = False) -> Entry:
        """Return a parameter's entry. A shared one names its partial in place of the description."""
        partial = self._partials[parameter.key] if shared else ""
        details = self._shared[partial] if shared else build_details(parameter)
        return Entry(
            anchor=anchor,
            name=parameter.name,
            type=self._sitemap.type_text(parameter.type),
            required=phrases.REQUIRED_PARAMETER if parameter.required else None,
            details=Details(badges=details.badges) if shared else details,
            partial=partial,
        )

    def _build_body(self, body: Body, operation: Operation, anchor: str) -> Entry:
        blocks = parse(body.description).blocks
        types = tuple(each for each in operation.consumes if each != "*/*")
        return Entry(
            anchor=anchor,
            name="body",
            type=self._sitemap.type_text(body.type),
            required=phrases.REQUIRED_PARAMETER if body.required else None,
            details=Details(blocks=blocks, constraints=(phrases.CONTENT_TYPES.filled(types=types),) if types else ()),
            body_text=None if blocks else _BODIES.get(operation.action, phrases.BODY_OTHER),
        )

    def _build_response(self, response: Response, anchor: str) -> ResponseRow:
        reason = response.description if response.is_reason else ""
        return ResponseRow(
            anchor=response_anchor(anchor, response),
            code=response.code,
            reason=reason,
            blocks=() if reason else parse(response.description).blocks,
            type=self._sitemap.type_text(response.type) if response.type else None,
        )


def _rank_for_full_text(section: OperationSection) -> int:
    """Prefer Create, then List, where readers look first."""
    return next((rank for rank, title in enumerate((phrases.CREATE, phrases.LIST)) if section.title == title), 2)


@lru_cache(maxsize=4_096)
def _link_saves_space(whole: WholeText, details: Details) -> bool:
    """Return whether a link needs less HTML than the rest of the description, measured in English."""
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
    """Return whether a parameter has no partial, because its description names a particular kind."""
    return parameter.location == "path" and parameter.key.startswith(f"{parameter.name}.")


def partial_name(parameter: Parameter) -> str:
    """Return the file name of a parameter's partial, without a suffix."""
    return safe_name(anchor_id(parameter.key))
