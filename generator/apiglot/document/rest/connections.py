"""List the servers and credentials among which a reader can choose for the commands of an operation."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import product
from math import prod

from apiglot.document.nodes import Connection, CredentialChoice, ServerChoice
from apiglot.document.rest.curl import CurlCommand
from apiglot.document.type_words import read_short_title
from apiglot.model.api import Parameter, Server
from apiglot.text.blocks import Paragraph
from apiglot.text.contexts import add_contexts
from apiglot.text.description import parse_description

_MAX_COMBINATIONS = 64
"""If the variables of a server have more combinations of values, each choice changes only one of them."""


def find_connection(command: CurlCommand, parameters: Sequence[Parameter]) -> Connection | None:
    """Return the choices for the commands of an operation, or None if they all give the same command."""
    credentials = tuple(_list_credentials(command, parameters))
    servers = tuple(_list_servers(command))
    if len({(each.target, each.options) for each in credentials}) == 1:
        credentials = credentials[:1]
    if len(servers) == len(credentials) == 1:
        return None
    return Connection(program=command.program, servers=servers, credentials=credentials)


def _list_credentials(command: CurlCommand, parameters: Sequence[Parameter]) -> Iterator[CredentialChoice]:
    for way in command.list_ways():
        target, options = command.build_start(parameters, way)
        yield CredentialChoice(schemes=tuple(scheme.name for scheme in way), target=target, options=options)


def _list_servers(command: CurlCommand) -> Iterator[ServerChoice]:
    seen = set()
    for server in command.list_servers():
        title = _read_title(server)
        for values in _list_values(server):
            url = command.format_server(server.url, values)
            if url not in seen:
                seen.add(url)
                yield ServerChoice(url=url, title=read_short_title(title), source_title=title)


def _list_values(server: Server) -> list[dict[str, str]]:
    """Return the values that the variables of a server can have together, starting with the defaults."""
    allowed = {each.name: tuple(dict.fromkeys((each.default, *each.enum))) for each in server.variables}
    if prod(map(len, allowed.values())) <= _MAX_COMBINATIONS:
        return [dict(zip(allowed, values, strict=True)) for values in product(*allowed.values())]
    defaults = {each.name: each.default for each in server.variables}
    combinations = [defaults]
    for name, (_, *others) in allowed.items():
        combinations += (defaults | {name: value} for value in others)
    return combinations


def _read_title(server: Server) -> str:
    """Return the description of a server, if it is short enough for a menu."""
    match parse_description(server.description).blocks:
        case [Paragraph(text=text, context=context)] if read_short_title(text) and "<br" not in text.lower():
            return add_contexts(text, (context,))
    return ""
