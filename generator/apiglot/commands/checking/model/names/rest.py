"""Look up the names of a REST API: tags, OAuth flows and scopes, server variables and media types."""

import re
from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase

from apiglot.commands.checking.model.names.context import Context, Fault, Payload, advise
from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.model.api import Body, Encoding, Example, Operation, SecurityScheme, Server
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.suggestions import find_near_match, suggest_choice
from apiglot.workspace.state import ProjectState

_FLOWS = ("authorizationCode", "clientCredentials", "deviceAuthorization", "implicit", "password")
_VARIABLE = re.compile(r"\{([^{}]+)\}")
"""`{region}` in the URL of a server."""


def check_tag(operation: Operation, context: Context) -> Iterator[Fault]:
    """Look up the tag of an operation's page."""
    return _check_tag(operation.tag, (), context)


def check_other_tags(operation: Operation, context: Context) -> Iterator[Fault]:
    """Look up the further tags of an operation."""
    for name in operation.other_tags:
        yield from _check_tag(name, (name,), context)


def _check_tag(name: str, place: EntryPath, context: Context) -> Iterator[Fault]:
    """A tag need not be declared, so only one that nearly matches a declared tag is a mistake."""
    if name not in context.tags and (similar := find_near_match(name, context.tags)):
        effect = ", so it is not internal" if similar in _list_internal_tags(context.project) else ""
        yield place, f"the tag {name!r} is not listed under `tags`{effect}; did you mean {similar}?"


def list_declared_tags(project: ProjectState, file: WrittenFile) -> set[str]:
    """Return the tags that discovery.yaml or an imported document lists. The model also has those of operations."""
    if file.stem != "discovery" or not getattr(file.content, "operations", ()):
        return set()
    declared = {tag.name for source in project.imported.sources for tag in source.tags}
    for entry in file.entry.get("tags").as_items():
        declared.add(entry.get("name").value if isinstance(entry.value, dict) else entry.value)
    # A group that repeats the misspelling of an internal tag must not silence the warning.
    internal = _list_internal_tags(project)
    for group in file.entry.get("tag_groups").as_items():
        declared.update(name for name in group.get("tags").value or () if not find_near_match(name, internal))
    return declared


def _list_internal_tags(project: ProjectState) -> list[str]:
    source = project.imported.own_source
    return [tag.name for tag in source.tags if tag.internal] if source else []


def check_scopes(operation: Operation, context: Context) -> Iterator[Fault]:
    """Look up the scopes of an operation in the schemes that list theirs. Those of OpenID Connect are elsewhere."""
    for index, alternative in enumerate(operation.security):
        for position, credential in enumerate(alternative):
            known = _list_scopes(credential.scheme, context) if credential.scopes else ()
            for name in credential.scopes:
                if known and name not in known:
                    advice = advise(name, known, "add it to the `scopes` of a flow")
                    place = _locate_scope(operation, (str(index), str(position)), credential.scheme, name, context)
                    yield place, f"the security scheme {credential.scheme!r} has no scope {name!r}{advice}"


def _locate_scope(operation: Operation, indexes: EntryPath, scheme: str, name: str, context: Context) -> EntryPath:
    """Return the path of a scope in whichever form the file has: `{login: [write]}`, or with `scheme` and `scopes`."""
    alternative = indexes[:1]
    places = ((*alternative, scheme, name), (*alternative, "scopes", name), (*indexes, "scopes", name))
    security = ("operations", operation.request, "security")
    return next((place for place in places if context.file.states((*security, *place))), alternative)


def _list_scopes(scheme_name: str, context: Context) -> set[str]:
    scopes: set[str] = set()
    for source in context.project.api.sources:
        for scheme in source.security_schemes:
            if not source.name and scheme.name == scheme_name:
                scopes.update(scope.name for flow in scheme.flows for scope in flow.scopes)
    return scopes


def check_flows(scheme: SecurityScheme, _: Context) -> Iterator[Fault]:
    """Look up the flows of a scheme among those of OpenAPI."""
    for flow in scheme.flows:
        if flow.name not in _FLOWS:
            yield (flow.name, "name"), f"unknown OAuth flow {flow.name!r}{suggest_choice(flow.name, _FLOWS)}"


def check_server_url(server: Server, _: Context) -> Iterator[Fault]:
    """Look up the placeholders of a URL. A server without `variables` leaves them all to the reader."""
    for name in _list_undeclared_variables(server):
        advice = advise(name, [variable.name for variable in server.variables], "add it to `variables`")
        yield (), f"the server has no variable {name!r}{advice}"


def check_server_variables(server: Server, _: Context) -> Iterator[Fault]:
    """Look up each variable in the URL, and its default in its `enum`."""
    for variable in server.variables:
        name, default = variable.name, variable.default
        # A misspelled name also leaves a placeholder undeclared, and is reported only once.
        if f"{{{name}}}" not in server.url and not _list_undeclared_variables(server):
            yield (name, "name"), f"the URL has no {{{name}}}; add it, or remove the variable"
        if default and variable.enum and default not in variable.enum:
            advice = suggest_choice(default, variable.enum)
            yield (name, "default"), f"the `enum` of {name} has no value {default!r}{advice}"


def _list_undeclared_variables(server: Server) -> list[str]:
    declared = {variable.name for variable in server.variables}
    return [name for name in _VARIABLE.findall(server.url) if declared and name not in declared]


def check_server_defaults(operation: Operation, context: Context) -> Iterator[Fault]:
    """Look up the variables for which an operation has its own defaults."""
    known = set(_VARIABLE.findall(" ".join(operation.servers)))
    # A URL that misspells a declared variable has its own warning.
    source = context.project.imported.own_source
    for server in source.servers if source else ():
        if server.url in operation.servers:
            known.update(variable.name for variable in server.variables)
    for index, (name, _) in enumerate(operation.server_defaults):
        if known and name not in known:
            yield (str(index),), f"the server has no variable {name!r}{suggest_choice(name, known)}"


def check_example_formats(payload: Payload, _: Context) -> Iterator[Fault]:
    """Look up the media type of each example."""
    return _check_media_types(payload.record.examples, payload)


def check_encoding_formats(payload: Payload, _: Context) -> Iterator[Fault]:
    """Look up the media type to which each encoding applies."""
    return _check_media_types(getattr(payload.record, "encoding", ()), payload)


def _check_media_types(entries: Iterable[Example | Encoding], payload: Payload) -> Iterator[Fault]:
    known = [media.name for media in payload.operation.list_content(payload.record)]
    # Where no media type is stated, the examples imply theirs.
    if not known:
        return
    subject, key = ("body", "consumes") if isinstance(payload.record, Body) else ("response", "produces")
    remedy = f"use {' or '.join(known)}, or add it to `{'content' if payload.record.content else key}`"
    for index, entry in enumerate(entries):
        name = entry.media_type
        if name and not any(fnmatchcase(_strip_parameters(name), _strip_parameters(media)) for media in known):
            place = (getattr(entry, "name", "") or str(index), "media_type")
            yield place, f"the {subject} has no media type {name!r}{advise(name, known, remedy)}"


def _strip_parameters(media_type: str) -> str:
    return media_type.partition(";")[0].strip().lower()
