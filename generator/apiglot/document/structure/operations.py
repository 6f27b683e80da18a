"""Build the sections of operations.

A parameter that several operations share is described in full under Create or List. The others show its first sentence
and a link. Both forms are partials, and so is the unfolded one on the page of common parameters. A changed description
therefore changes at most three files per locale. REST operations fold nothing, so their parameters have one partial.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Mapping
from functools import lru_cache
from itertools import chain

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.anchors import anchor_id
from apiglot.document.contexts import attach_parameter_contexts
from apiglot.document.fields.badges import OPERATION_LABELS, label_badges
from apiglot.document.fields.details import build_details
from apiglot.document.fields.sections import TypeSections
from apiglot.document.nodes import (
    Details,
    Entry,
    OperationSection,
    ParameterGroup,
    Partial,
    Phrase,
    ResponseRow,
    Setup,
    WholeText,
)
from apiglot.document.rest.operations import RestSections
from apiglot.document.rest.payloads import NOT_DOCUMENTED, is_undescribed
from apiglot.document.rest.tags import Tags
from apiglot.document.structure.operation_titles import (
    parameter_anchor,
    response_anchor,
    title_operations,
    title_operations_by_path,
)
from apiglot.document.structure.shared_parameters import find_common_names
from apiglot.document.structure.sitemap import SiteMap
from apiglot.document.type_words import abbreviate
from apiglot.i18n.extraction.contexts import Contexts
from apiglot.i18n.extraction.texts import iter_parameter_texts
from apiglot.kubernetes.badges.deciding import BadgeResolver
from apiglot.kubernetes.commands import (
    CONNECTION_SETUP,
    kubectl_names,
    raw_commands,
    replaces_lists,
    replaces_object,
    resource_commands,
)
from apiglot.kubernetes.rbac import RbacRule, rbac_rule
from apiglot.model.api import Api, Body, Operation, Parameter, Resource, Response
from apiglot.model.paths import safe_name
from apiglot.model.views.boilerplate import trim_operation_description
from apiglot.model.views.withholding import is_withheld_body
from apiglot.schema.conversion import Side
from apiglot.text.blocks import iter_texts, split_first_sentence
from apiglot.text.contexts import read_contexts
from apiglot.text.description import parse_description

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
_EXTRA_PERMISSIONS = {
    "kubectl": phrases.RBAC_FOR_KUBECTL,
    "signer": phrases.RBAC_FOR_SIGNER,
    "escalation": phrases.RBAC_FOR_ESCALATION,
}
OPEN = "open"
"""The subfolder of the partials that has the unfolded descriptions of the parameters of kinds."""
_RELATIVE_LINK = re.compile(r"""(?:\]\(|\]:|\b(?:href|src)=)[\s<"']*+(?!https?:|mailto:)""")
_SETUP = Setup(title=phrases.SETUP_TITLE, text=phrases.SETUP_TEXT, script=CONNECTION_SETUP)


class OperationSections:
    """Builds the operations of one API."""

    def __init__(
        self, api: Api, sitemap: SiteMap, badges: BadgeResolver, types: TypeSections, contexts: Contexts
    ) -> None:
        self._contexts = contexts
        self._badges = badges
        self._rest = RestSections(api, sitemap, badges, types)
        self._parameters = {parameter.key: parameter for parameter in api.parameters}
        self._sitemap = sitemap
        self._tags = Tags(api)
        self._names = kubectl_names(sitemap.families)
        shared = {each.key: each for each in api.parameters if not is_inline(each)}
        self._partials = {key: partial_name(parameter) for key, parameter in shared.items()}
        self._shared = {
            self._partials[key]: build_details(parameter, self._badges.for_parameter(parameter))
            for key, parameter in shared.items()
        }
        self._common_names = find_common_names(api)
        self._rest_keys = {key for each in api.discovery if each.is_rest for key in each.parameters}
        self._folded_keys = {key for each in api.operations() if not each.is_rest for key in each.parameters}
        self._open_entries: dict[str, Entry] = {}

    def build_partials(self, repeated: Container[str]) -> Iterator[Partial]:
        """Yield the partials of all parameters. `repeated` names those whose first sentence some page shows alone."""
        for key, name in self._partials.items():
            parameter = self._parameters[key]
            is_folded = key in self._folded_keys or key not in self._rest_keys
            if is_folded:
                yield Partial(name=name, entry=self.entry(parameter), repeated=name in repeated)
            if not is_folded or (key in self._folded_keys and self._is_common(parameter)):
                entry = replace(self.build_open_entry(parameter), partial="")
                yield Partial(name=self._name_open_partial(key), entry=entry)

    def build_open_entry(self, parameter: Parameter) -> Entry:
        """Return a parameter with its whole description, and with the partial that pages include for it, if any."""
        key = parameter.key
        if key not in self._open_entries:
            is_rest = key in self._rest_keys
            entry = self._build_rest_parameter(parameter, "") if is_rest else self.entry(parameter)
            # A partial is included from several folders, so it would lose a link to another page.
            is_included = self._is_common(parameter) and not (is_rest and _has_relative_link(parameter))
            partial = self._name_open_partial(key) if is_included else ""
            self._open_entries[key] = replace(entry, anchor=self._partials[key], partial=partial, is_open=True)
        return self._open_entries[key]

    def _name_open_partial(self, key: str) -> str:
        return f"{OPEN}/{self._partials[key]}" if key in self._folded_keys else self._partials[key]

    def _is_common(self, parameter: Parameter) -> bool:
        return parameter.location == "query" and parameter.name in self._common_names

    def build(self, resource: Resource) -> tuple[OperationSection, ...]:
        """Return a kind's operations in page order."""
        name = self._names[resource.gvk]
        return self._shorten_repeats(
            self._build_section(*each, resource_commands(each[0], resource, name), rbac_rule(each[0], resource))
            for each in title_operations(resource)
        )

    def discovery(self, operations: Iterable[Operation]) -> tuple[OperationSection, ...]:
        """Return operations that belong to no kind, in the author's order, or else sorted by path and method.

        Webhooks follow the operations that a reader calls.
        """
        titled = sorted(title_operations_by_path(operations), key=lambda each: self._tags.rank_operation(each[0]))
        titled.sort(key=lambda each: each[0].webhook)
        sections = tuple(self._build_section(*each, raw_commands(each[0])) for each in titled)
        # A REST operation is read on its own, so it repeats what others say.
        return sections if all(each.is_rest for each in sections) else self._shorten_repeats(sections)

    def _shorten_repeats(self, sections: Iterable[OperationSection]) -> tuple[OperationSection, ...]:
        """Put deprecated operations last, and replace repeated descriptions with links where that is shorter."""
        ordered = sorted(sections, key=lambda section: section.deprecated)
        full_texts: dict[tuple[object, ...], WholeText] = {}
        for section in sorted(ordered, key=_rank_for_full_text):
            # A summary would stay in English here.
            title = (
                phrases.OTHER_OPERATION.filled(method=section.method, path=section.path)
                if section.summary
                else section.title
            )
            for of in chain.from_iterable(group.entries for group in section.groups):
                full_texts.setdefault(self._description_key(of), WholeText(operation=title, anchor=of.anchor))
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
        shared = (self._parameters[key] for key in operation.parameters)
        parameters = [attach_parameter_contexts(parameter, operation, self._contexts) for parameter in shared]
        side: Side = "response" if operation.webhook else "request"
        for location, label in _GROUPS.items():
            rows = [row for row in parameters if row.location == location]
            if location == "path" and operation.is_rest:
                # The model has Kubernetes' order, in which `name` leads.
                rows.sort(key=lambda row: operation.path.find(f"{{{row.name}}}"))
            has_common = not (operation.webhook and operation.is_rest) and any(map(self._is_common, rows))
            if rows and operation.is_rest:
                entries = tuple(self._use_rest_parameter(row, parameter_anchor(anchor, row)) for row in rows)
                nested = (self._rest.fields.find_in_parameter(row, side, parameter_anchor(anchor, row)) for row in rows)
                fields = tuple(chain(*nested))
                yield ParameterGroup(
                    label=label, role="parameters", entries=entries, fields=fields, has_common=has_common
                )
            elif rows:
                entries = tuple(
                    self.entry(row, anchor=parameter_anchor(anchor, row), shared=not is_inline(row)) for row in rows
                )
                yield ParameterGroup(label=label, entries=entries, has_common=has_common)
        if operation.body and not operation.is_rest:
            body = self._build_body(operation.body, operation, f"{anchor}-body")
            yield ParameterGroup(label=phrases.BODY_PARAMETERS, entries=(body,))

    def _build_section(
        self, operation: Operation, phrase: Phrase, anchor: str, commands: tuple[str, ...], rule: RbacRule | None = None
    ) -> OperationSection:
        description = parse_description(trim_operation_description(operation))
        badges = label_badges(self._badges.for_operation(operation), OPERATION_LABELS)
        section = OperationSection(
            id=operation.id,
            is_rest=operation.is_rest,
            is_webhook=operation.webhook and operation.is_rest,
            anchor=anchor,
            title=phrase,
            rbac_verbs=rule.verbs if rule else (),
            rbac=_describe_rbac(rule) if rule else None,
            rbac_groups=rule.api_groups_yaml if rule else "",
            method=operation.method,
            path=operation.path,
            blocks=description.blocks,
            deprecated=any(badge.id == "deprecated" for badge in badges),
            badges=badges,
            groups=tuple(self._build_groups(operation, anchor)),
            responses=tuple(self._build_response(row, operation, anchor) for row in operation.responses),
            commands=commands,
            notes=tuple(_list_notes(operation, rule)) if operation.responses else (),
            setup=_SETUP if operation.responses and any("$CACERT" in each for each in commands) else None,
        )
        return self._rest.complete(section, operation)

    def entry(self, parameter: Parameter, *, anchor: str = "", shared: bool = False, is_rest: bool = False) -> Entry:
        """Return a parameter's entry. A shared one names its partial in place of the description."""
        partial = self._partials[parameter.key] if shared else ""
        details = self._shared[partial] if shared else build_details(parameter, self._badges.for_parameter(parameter))
        return Entry(
            anchor=anchor,
            name=parameter.name,
            type=self._sitemap.type_text(parameter.type, is_rest=is_rest),
            required=phrases.REQUIRED_PARAMETER if parameter.required else None,
            details=Details(badges=details.badges) if shared else details,
            partial=partial,
        )

    def _use_rest_parameter(self, parameter: Parameter, anchor: str) -> Entry:
        """Return a parameter in one operation. If `harvest` found a translation for this use, it has no partial."""
        if self._is_common(parameter) and not _has_own_contexts(parameter, self._parameters[parameter.key]):
            return replace(self.build_open_entry(parameter), anchor=anchor)
        return self._build_rest_parameter(parameter, anchor)

    def _build_rest_parameter(self, parameter: Parameter, anchor: str) -> Entry:
        entry = self.entry(parameter, anchor=anchor, is_rest=True)
        details = self._rest.examples.label(entry.details, parameter, is_text=True)
        return replace(entry, type=abbreviate(entry.type), details=details)

    def _build_body(self, body: Body, operation: Operation, anchor: str) -> Entry:
        blocks = parse_description(body.description).blocks
        types = tuple(each for each in operation.consumes if each != "*/*")
        media = (phrases.CONTENT_TYPES.filled(types=types),) if types else ()
        own = self._rest.describe_payload(body)
        return Entry(
            anchor=anchor,
            name="body",
            type=self._sitemap.type_text(body.type),
            required=phrases.REQUIRED_PARAMETER if body.required else None,
            details=replace(own, blocks=blocks + own.blocks, constraints=media + own.constraints),
            body_text=None if blocks else _BODIES.get(operation.action, phrases.BODY_OTHER),
        )

    def _build_response(self, response: Response, operation: Operation, anchor: str) -> ResponseRow:
        reason = response.description if response.is_reason else ""
        type_ = response.type
        if (
            type_
            and operation.is_rest
            and is_undescribed(type_, (each.name for each in operation.list_content(response)))
        ):
            type_ = None
        type_text = self._sitemap.type_text(type_, is_rest=operation.is_rest) if type_ else None
        return ResponseRow(
            anchor=response_anchor(anchor, response),
            code=response.code,
            reason=reason,
            blocks=() if reason else parse_description(response.description).blocks,
            type=NOT_DOCUMENTED if is_withheld_body(response.type, response.facts) else type_text,
        )


def _has_relative_link(parameter: Parameter) -> bool:
    return any(_RELATIVE_LINK.search(each.text) for each in iter_parameter_texts(parameter))


def _has_own_contexts(used: Parameter, shared: Parameter) -> bool:
    if used is shared:
        return False
    texts = zip(iter_parameter_texts(used), iter_parameter_texts(shared), strict=True)
    return any(read_contexts(own.text) != read_contexts(other.text) for own, other in texts)


def _list_notes(operation: Operation, rule: RbacRule | None) -> Iterator[Phrase]:
    for extra in rule.extras if rule else ():
        yield _EXTRA_PERMISSIONS[extra.reason].filled(verbs=extra.verbs, resource=extra.resource)
    if replaces_lists(operation):
        yield phrases.REPLACES_LISTS
    if replaces_object(operation):
        yield phrases.START_FROM_READ.filled(field="metadata.resourceVersion")


def _describe_rbac(rule: RbacRule) -> Phrase:
    phrase = phrases.RBAC_RULE_WATCHABLE if rule.watchable else phrases.RBAC_RULE
    return phrase.filled(verbs=rule.verbs, resource=rule.resource)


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
    rest = "".join(f"<p>{text}</p>\n" for text in (*iter_texts(blocks), *facts, *(rule.code for rule in details.rules)))
    title = phrases.MORE_OF.filled(operation=str(whole.operation))
    return len(f'<a class="again" href="#{whole.anchor}">{title}</a>') < len(rest)


def is_inline(parameter: Parameter) -> bool:
    """Return whether a parameter has no partial, because its description names a particular kind."""
    return parameter.location == "path" and parameter.key.startswith(f"{parameter.name}.")


def partial_name(parameter: Parameter) -> str:
    """Return the file name of a parameter's partial, without a suffix."""
    return safe_name(anchor_id(parameter.key))
