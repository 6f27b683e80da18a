"""Print a request as a curl command.

Text from the document is quoted or percent-encoded, so it cannot run a command or make curl read a file. A page also
carries the parts of its commands, which the browser joins for another server, credential or `Accept` header.

Values consist of "pieces": literals and environment variables. A DELETE whose path is `("/pets/", Variable("ID"))`
becomes `curl -X DELETE "https://example.com/pets/${ID:?}"`. Commands must work in any POSIX shell.
"""

import re
import shlex
from collections.abc import Iterable, Iterator
from itertools import zip_longest
from urllib.parse import quote, unquote

from apiglot.document.requests import (
    SERVER_VARIABLE,
    ExpectedResponse,
    FormPart,
    Pair,
    Pieces,
    Request,
    RequestBody,
    Variable,
)

_SPECIAL_IN_DOUBLE_QUOTES = re.compile(r'[$`"\\!]')
_SPECIAL_TO_CURL = re.compile(r'\A[\s@<"(]|;|\s\Z')
"""A value that curl's -F would read as a file, a nested body or an option, or would trim: `@a`, `(`, `a;type=b`."""
_CONTINUES_VARIABLE = re.compile(r"[\w:\[]")
"""A character that a shell may read as part of the variable before it: `_`, or in zsh `:` and `[`."""
_LOST_ON_PAGE = re.compile(r"[\x01-\x09\x0b-\x1f\x7f-\x9f\u2028\u2029\ufffe\uffff]|[^\S\n](?=\n)")
"""A code block has no control characters, and no spaces at the end of a line."""
_PRINTF_ESCAPES = str.maketrans({"\\": r"\\", "%": "%%", "'": r"\047", "!": r"\041", "\t": r"\t", "\r": r"\r"})


def format_command(request: Request) -> str:
    """Return the command that sends a request."""
    url = format_server(request.server, request) + format_target(request)
    start = f'{format_program(request)}"{url}"'
    body = list_body_options(request.body) if request.body else ()
    return " \\\n  ".join((start, *list_options(request), *body))


def format_program(request: Request) -> str:
    """Return the words before the URL, with a final space."""
    if request.method == "HEAD":
        return "curl --head "  # With `-X HEAD`, curl waits for a body.
    if request.method == "GET" and not request.body:
        return "curl "  # With a body, curl's default is POST.
    return f"curl -X {shlex.quote(request.method)} "


def format_server(server: Pieces, request: Request) -> str:
    """Return the start of a request's URL, escaped for double quotes."""
    return _expand(server, following=request.path[0] if request.path else "", is_guarded=request.writes)


def format_target(request: Request) -> str:
    """Return the path and the query without its appended variables, escaped for double quotes."""
    path = _expand(request.path, is_guarded=request.writes)
    in_url, _ = split_query(request)
    if not in_url:
        return path
    has_query = any(isinstance(piece, str) and "?" in piece for piece in request.path)
    return path + ("&" if has_query else "?") + _join_pairs(in_url, "&", is_guarded=request.writes)


def split_query(request: Request) -> tuple[tuple[Pair, ...], tuple[Pair, ...]]:
    """Return the query parameters that a command has in its URL, and those that curl encodes and appends."""
    appended_values = [(Variable(name),) for name in request.appended]
    in_url = tuple((name, value) for name, value in request.query if value not in appended_values)
    return in_url, tuple(pair for pair in request.query if pair not in in_url)


def list_options(request: Request) -> Iterator[str]:
    """Yield the options that precede those of the body."""
    _, appended = split_query(request)
    for index, (name, value) in enumerate(appended):
        # -G moves all data into the query. `--url-query` would also work beside a body, but needs curl 7.87.
        option = "--data-urlencode" if index else "-G --data-urlencode"
        yield f'{option} "{name}={_expand(value, is_guarded=request.writes)}"'
    if request.certificate:
        certificate, key = request.certificate
        yield f'--cert "${certificate.name}" --key "${key.name}"'
    if request.login:
        scheme, user, password = request.login
        option = "--digest -u" if scheme == "digest" else "-u"
        yield f'{option} "${user.name}:${password.name}"'
    for name, value in request.headers:
        yield format_accept(value, request.response) if name == "Accept" else format_header(name, value)
    if request.cookies:
        yield f'-b "{_join_pairs(request.cookies, "; ")}"'
    if request.response and "Accept" not in dict(request.headers):
        yield _format_output(request.response)


def format_accept(media_type: Pieces, response: ExpectedResponse | None) -> str:
    """Return the options that ask for a media type and receive it. The browser replaces them together."""
    header = format_header("Accept", media_type)
    return f"{header} {_format_output(response)}" if response else header


def _format_output(response: ExpectedResponse) -> str:
    # Without --fail, the message of an error would be saved as the file.
    return "--no-buffer" if response.is_stream else f"--fail -o {response.file}"


def format_header(name: str, value: Pieces) -> str:
    """Return the option that sends a header."""
    match value:
        case ("",):
            return f'-H "{name};"'  # With a colon, curl would leave the header out.
        case (str(text),):
            return f"-H {_quote_pieces(f'{name}: {text}')}"
    return f"-H {_quote_pieces(f'{name}: ', *value)}"


def list_body_options(body: RequestBody) -> Iterator[str]:
    """Yield the options that send a body."""
    if body.content_type:
        yield format_header("Content-Type", (body.content_type,))
    if body.fields:
        yield from (_format_field(name, value) for name, value in body.fields)
    elif body.parts:
        yield from map(_format_part, body.parts)
    elif body.file:
        yield f"--data-binary @{body.file}"
    else:
        yield f"--data-raw {_quote(body.text)}"


def _format_field(name: str, value: Pieces) -> str:
    """Return the option for one field of a URL-encoded form. curl encodes the value, but not the name."""
    (encoded,) = value
    if isinstance(encoded, Variable):
        return f"--data-urlencode {_quote_pieces(f'{name}=', encoded)}"
    text = unquote(encoded)
    if quote(text, safe="") == encoded:
        return f"--data-urlencode {_quote(f'{name}={text}')}"
    # curl would also encode the delimiters that must stay, such as the comma of `a=x,y`.
    return f"--data-raw {_quote(f'{name}={encoded}')}"


def _format_part(part: FormPart) -> str:
    """Return the option for one part of a multipart body.

    `--form-string` sends its value literally. Only `-F` can upload a file or set a content type, but it interprets the
    value, which may then need curl's own double quotes inside those of the shell.
    """
    content_type = f";type={part.content_type}" if part.content_type else ""
    if part.is_file:
        # Without curl's own quotes, a comma or a semicolon would end the name of the file.
        return "-F " + _quote_pieces(part.name, '=@\\"', part.value, f'\\"{content_type}')
    if isinstance(part.name, Variable) or isinstance(part.value, Variable):
        return f"--form-string {_quote_pieces(part.name, '=', part.value)}"
    text = part.value
    if content_type and _SPECIAL_TO_CURL.search(text):
        text = '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'
    option = "-F " if content_type else "--form-string "
    return option + _quote(f"{part.name}={text}{content_type}")


def _join_pairs(pairs: Iterable[Pair], separator: str, *, is_guarded: bool = False) -> str:
    return separator.join(f"{name}={_expand(value, is_guarded=is_guarded)}" for name, value in pairs)


def _expand(pieces: Pieces, following: str | Variable = "", *, is_guarded: bool = False) -> str:
    """Join pieces for double quotes. Their literals have no special character but `$`.

    With `is_guarded`, the shell refuses an unset or empty variable. curl itself refuses a URL without its server.
    `following` is the piece that comes after the result, which decides whether a last variable needs braces.
    """
    words = []
    for piece, after in zip_longest(pieces, pieces[1:], fillvalue=following):
        if isinstance(piece, str):
            words.append(piece.replace("$", "\\$"))
        elif is_guarded and piece != SERVER_VARIABLE:
            words.append(f"${{{piece.name}:?}}")
        elif isinstance(after, str) and _CONTINUES_VARIABLE.match(after):
            words.append(f"${{{piece.name}}}")
        else:
            words.append(f"${piece.name}")
    return "".join(words)


def _quote_pieces(first: str | Variable, *others: str | Variable) -> str:
    """Return one shell word in which only variables are expanded. Only the first piece may be arbitrary text."""
    if isinstance(first, str) and (_SPECIAL_IN_DOUBLE_QUOTES.search(first) or not first.isprintable()):
        return _quote(first) + (f'"{_expand(others)}"' if others else "")
    return f'"{_expand((first, *others))}"'


def _quote(text: str) -> str:
    """Return text as one shell word, with escapes for the characters that a page would lose."""
    if not _LOST_ON_PAGE.search(text):
        return shlex.quote(text)
    # printf decodes the escapes, because not every sh has $'...'. `!` needs one too: an interactive Bash may expand it.
    escaped = _LOST_ON_PAGE.sub(_escape_bytes, text.translate(_PRINTF_ESCAPES))
    # A command substitution drops final line breaks, so they follow it in quotes.
    lines = escaped.rstrip("\n")
    final_breaks = escaped.removeprefix(lines)
    substitution = f"\"$(printf -- '{lines}')\""
    return f"{substitution}'{final_breaks}'" if final_breaks else substitution


def _escape_bytes(character: re.Match[str]) -> str:
    return "".join(f"\\{byte:03o}" for byte in character[0].encode())
