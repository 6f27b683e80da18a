"""List the servers, credentials and bodies among which a reader can choose for the samples of an operation.

The server `https://{region}.example.com`, with the regions `eu` and `us`, gives two entries of the server menu. Each
alternative of `security` gives one entry of the credentials menu.
"""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import Connection, CredentialChoice, Entry, OperationSection, Sample, ServerChoice
from apiglot.document.requests import Request, RequestBody
from apiglot.document.rest import curl
from apiglot.document.rest.code_samples import name_language
from apiglot.document.rest.parameter_styles import clean_header
from apiglot.document.rest.request_builder import RequestBuilder
from apiglot.document.rest.variables import iter_variables
from apiglot.document.type_words import read_short_title
from apiglot.model.api import Server
from apiglot.text.blocks import Paragraph
from apiglot.text.contexts import add_contexts
from apiglot.text.description import parse_description


def build_connection(builder: RequestBuilder, request: Request, section: OperationSection, source: str) -> Connection:
    """Return the choices for the samples of an operation, given the request that its page starts with."""
    credentials = tuple(_list_credentials(builder))
    # Schemes that give the same request, such as OAuth and a bearer token, need no menu.
    if len({choice.request for choice in credentials}) == 1:
        credentials = credentials[:1]
    bodies = (request.body, *list_bodies(section.samples)) if request.body else ()
    accepted = _list_accepted(request, section)
    saved_or_streamed = []
    for media_type in accepted:
        if response := builder.responses.get(media_type):
            saved_or_streamed.append((media_type, response))
    unencoded = [_list_unencoded(choice.request) for choice in credentials]
    return Connection(
        source=source,
        program=curl.format_program(request),
        servers=tuple(_list_servers(builder, request)),
        credentials=credentials,
        bodies=tuple(dict.fromkeys(bodies)),
        accepted=accepted,
        responses=tuple(saved_or_streamed),
        languages=tuple(map(name_language, section.code_samples)),
        variable_examples=tuple(builder.list_variable_examples()),
        encoding_note=phrases.ENCODE_PATH_VALUES if any(iter_variables(request.path)) else None,
        query_note=phrases.ENCODE_QUERY_VALUES.filled(names=unencoded[0]) if unencoded[0] else None,
        has_unencoded_query=any(unencoded),
    )


def _list_unencoded(request: Request) -> tuple[str, ...]:
    """Return the variables of the query that the reader must encode for curl."""
    return tuple(name for name in iter_variables(request.query) if name not in request.appended)


def list_bodies(entries: Iterable[Entry]) -> tuple[RequestBody, ...]:
    """Return the distinct bodies that the commands of some samples send."""
    return tuple(dict.fromkeys(entry.sent for entry in entries if isinstance(entry, Sample) and entry.sent))


def _list_accepted(request: Request, section: OperationSection) -> tuple[str, ...]:
    """Return the media types of the responses, if the request asks for one of them."""
    accept_header = dict(request.headers).get("Accept")
    if accept_header is None:
        return ()
    media_types: list[str] = []
    for group in section.groups:
        if group.of_response and group.role == "examples":
            # The type of a sample is its media type.
            media_types += (clean_header(entry.type.parts[0].text) for entry in group.entries)
    requested_type = accept_header[0]
    return tuple(dict.fromkeys(media_types)) if requested_type in media_types else ()


def _list_credentials(builder: RequestBuilder) -> Iterator[CredentialChoice]:
    for schemes, request in builder.by_schemes.items():
        yield CredentialChoice(
            schemes=tuple(scheme.name for scheme in schemes),
            request=request,
            target=curl.format_target(request),
            options=tuple(curl.list_options(request)),
        )


def _list_servers(builder: RequestBuilder, request: Request) -> Iterator[ServerChoice]:
    # A command that writes has `${REGION:?}` in its URL, where the menu shows `$REGION`.
    unguarded = replace(request, writes=False)
    seen = set()
    for server, pieces in builder.iter_server_urls():
        if pieces not in seen:
            seen.add(pieces)
            title = _read_title(server)
            url = curl.format_server(pieces, request)
            menu_url = curl.format_server(pieces, unguarded)
            choice = ServerChoice(pieces=pieces, url=url, title=read_short_title(title), source_title=title)
            yield choice if menu_url == url else replace(choice, key=menu_url)


def _read_title(server: Server) -> str:
    """Return the description of a server, if it is short enough for a menu."""
    match parse_description(server.description).blocks:
        case [Paragraph(text=text, context=context)] if read_short_title(text) and "<br" not in text.lower():
            return add_contexts(text, (context,))
    return ""
