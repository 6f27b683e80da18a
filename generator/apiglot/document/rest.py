"""Add the facts of REST APIs to operations: summary, authentication, servers, response headers and examples."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import asdict, replace

from apiglot.document import phrases
from apiglot.document.anchors import anchor_id
from apiglot.document.bodies.samples import BodySamples
from apiglot.document.curl import CurlCommand
from apiglot.document.details import build_details
from apiglot.document.examples import example_blocks
from apiglot.document.nodes import Details, Entry, Link, OperationSection, ParameterGroup, Phrase, TypeText
from apiglot.document.operation_titles import response_anchor
from apiglot.document.overview import locate_overviews, scheme_anchor
from apiglot.document.sitemap import SiteMap
from apiglot.kubernetes.badges import BadgeResolver
from apiglot.kubernetes.commands import commands_with_query
from apiglot.model.api import Api, Body, Definition, Example, Field, Operation, Response
from apiglot.model.types import AnyType
from apiglot.text.blocks import Paragraph
from apiglot.text.description import parse_description
from apiglot.text.inline import plain_text

_MAX_HEADING_LENGTH = 100
_NO_OWNER = Definition(name="")


class RestSections:
    """Completes the operation sections of one API."""

    def __init__(self, api: Api, sitemap: SiteMap, badges: BadgeResolver) -> None:
        self._sitemap = sitemap
        self._badges = badges
        self._sources = {source.name: source for source in api.sources}
        self._overviews = locate_overviews(api)
        self._parameters = {parameter.key: parameter for parameter in api.parameters}
        self._samples = BodySamples({definition.name: definition for definition in api.definitions()})

    def complete(self, section: OperationSection, operation: Operation) -> OperationSection:
        """Return a section with the operation's summary, examples and response headers, and its REST command."""
        if groups := tuple(self._build_groups(operation, section.anchor)):
            section = replace(section, groups=section.groups + groups)
        match summary := parse_description(operation.summary).blocks:
            case [Paragraph(text=text)] if text == plain_text(text) and len(text) <= _MAX_HEADING_LENGTH:
                section = replace(section, summary=summary, title=phrases.VERBATIM.filled(text=text))
            case [_, *_]:
                section = replace(section, blocks=summary + section.blocks)
        parameters = [self._parameters[key] for key in operation.parameters]
        if not operation.is_rest:
            query = [each.name for each in parameters if each.required and each.location == "query"]
            return replace(section, commands=commands_with_query(operation, query)) if query else section
        source = self._sources.get(operation.source)
        command = CurlCommand(operation, source, self._samples).build(parameters)
        return replace(
            section,
            facts=tuple(self._list_facts(operation)),
            commands=() if operation.webhook else (command,),
            notes=(),
            setup=None,
        )

    def describe_payload(self, payload: Body | Response) -> Details:
        """Return the constraints and schema description of a whole request or response body."""
        if payload.facts is None:
            return Details()
        return self._describe(Field(name="body", type=payload.type or AnyType(), **asdict(payload.facts)))

    def _describe(self, field: Field) -> Details:
        return build_details(field, self._badges.for_field(field, _NO_OWNER))

    def _list_facts(self, operation: Operation) -> Iterator[Phrase]:
        if operation.webhook:
            yield phrases.WEBHOOK
        if operation.id != f"{operation.method.lower()}{operation.path}":
            yield phrases.OPERATION_ID.filled(id=operation.id)
        if operation.servers:
            yield phrases.BASE_URL.filled(urls=operation.servers)
        if operation.produces:
            yield phrases.RESPONSE_TYPES.filled(types=operation.produces)
        yield from self._describe_security(operation)

    def _describe_security(self, operation: Operation) -> Iterator[Phrase]:
        source = self._sources.get(operation.source)
        defined = {scheme.name for scheme in source.security_schemes} if source else set()
        alternatives = list(filter(None, operation.security))
        for index, credentials in enumerate(alternatives):
            for position, credential in enumerate(credentials):
                name = credential.scheme
                phrase = phrases.AND_SCHEME if position else phrases.OR_SCHEME if index else phrases.AUTHENTICATED_BY
                link = (
                    Link(text=name, src_uri=self._overviews[operation.source], anchor=scheme_anchor(name))
                    if name in defined
                    else None
                )
                yield replace(phrase.filled(scheme=name), link=link)
                if credential.scopes:
                    yield phrases.WITH_SCOPES.filled(scopes=credential.scopes)
        if alternatives and not all(operation.security):
            yield phrases.OPTIONAL_AUTHENTICATION

    def _build_groups(self, operation: Operation, anchor: str) -> Iterator[ParameterGroup]:
        if operation.body and operation.body.examples:
            yield ParameterGroup(
                label=phrases.REQUEST_EXAMPLES, entries=_build_examples(operation.body.examples, f"{anchor}-body")
            )
        for response in operation.responses:
            if response.facts or response.headers or response.examples:
                yield from self._build_response_groups(response, response_anchor(anchor, response))

    def _build_response_groups(self, response: Response, anchor: str) -> Iterator[ParameterGroup]:
        headers = tuple(
            Entry(
                anchor=f"{anchor}-header-{anchor_id(header.name)}",
                name=header.name,
                type=self._sitemap.type_text(header.type),
                required=phrases.REQUIRED_PARAMETER if header.required else None,
                details=self._describe(header),
            )
            for header in response.headers
        )
        type_ = self._sitemap.type_text(response.type or AnyType())
        body = Entry(anchor=f"{anchor}-body", name="body", type=type_, details=self.describe_payload(response))
        for label, entries in (
            (phrases.RESPONSE_HEADERS, headers),
            (phrases.RESPONSE_BODY, (body,) if response.facts else ()),
            (phrases.RESPONSE_EXAMPLES, _build_examples(response.examples, anchor)),
        ):
            if entries:
                yield ParameterGroup(label=label.filled(code=response.code), entries=entries, of_response=True)


def _build_examples(examples: tuple[Example, ...], anchor: str) -> tuple[Entry, ...]:
    return tuple(
        Entry(
            anchor=f"{anchor}-example-{number}",
            name=example.name or "example",
            type=TypeText(parts=(Link(text=example.media_type),)),
            details=Details(blocks=tuple(example_blocks(example))),
            body_text=None if example.description else phrases.EXAMPLE_TITLE,
        )
        for number, example in enumerate(examples, 1)
    )
