"""Write the curl command of a REST operation.

The body is the sample that the page shows, unless that is known to be wrong. Parameters come from the author's
examples, defaults and enums, and are otherwise shell variables. Text from the document is quoted or percent-encoded, so
it cannot run a command or make curl read a file.
"""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any
from urllib.parse import quote

from msgspec import UNSET

from apiglot.document.rest.bodies.choices import BodySample
from apiglot.document.rest.bodies.forms import RESERVED, format_plain
from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.document.rest.curl_forms import can_send_part, format_form_option, format_multipart_option
from apiglot.document.rest.shell_variables import ShellVariables
from apiglot.kubernetes.schema import NO_FACTS
from apiglot.model.api import Body, Field, Operation, Parameter, SecurityScheme, Server, ServerVariable, Source
from apiglot.model.media_types import find_syntax, is_form

_PLACEHOLDER = re.compile(r"\{([^{}]+)\}")
_DELIMITERS = {"spaceDelimited": "%20", "pipeDelimited": "%7C", "tabDelimited": "%09"}
_IPV6_HOST = re.compile(r"\A((?:https?:)?//)%5B([0-9A-Fa-f:.]+)%5D")
_BOUNDARY = re.compile(r"\s*--([\w'()+,./:=?-]+)\r?\n", re.ASCII)
_FOR_WILDCARD = {"json": "application/json", "text": "text/plain", "multipart": "multipart/form-data"}
_NEEDLESS_BRACES = re.compile(r"\$\{(\w+)\}(?![\w:\[])")
_MAX_ONE_LINE_BODY = 72

Way = tuple[SecurityScheme, ...]
"""The security schemes that authenticate a request together."""


class CurlCommand:
    """Builds the commands of one operation."""

    def __init__(self, operation: Operation, source: Source | None, samples: BodySamples) -> None:
        self._operation = operation
        self._source = source or Source(name="", format="openapi-v3")
        self._samples = samples
        self._variables = ShellVariables(self._source.security_schemes)
        self._query: list[str] = []
        self._cookies: list[str] = []
        self._options: list[str] = []
        self._sent: set[tuple[str, str]] = set()
        """The location and name of the inputs that the command already has."""

    def build(self, parameters: Iterable[Parameter], sample: BodySample | None = None) -> str:
        """Return the command with the first server, one way to authenticate, and all required inputs.

        Args:
            parameters: The parameters of the operation.
            sample: The choice of the request body to send. None stands for the default one.
        """
        target, _ = self.build_start(parameters, self.list_ways()[0])
        if (body := self._body) and (sample := sample or self._samples.list_choices(self._operation, body).default):
            self._add_body(body, sample)
        server = self.list_servers()[0]
        base = self.format_server(server.url, {each.name: each.default for each in server.variables})
        return " \\\n  ".join((f'{self.program}"{base}{target}"', *self._options))

    @property
    def program(self) -> str:
        """The words before the URL, with a final space."""
        method = self._operation.method
        implied = {"HEAD": "--head "} | ({} if self._operation.body else {"GET": ""})
        return "curl " + implied.get(method, f"-X {shlex.quote(method)} ")

    @property
    def _body(self) -> Body | None:
        return None if self._operation.method == "HEAD" else self._operation.body

    def build_start(self, parameters: Iterable[Parameter], way: Way) -> tuple[str, tuple[str, ...]]:
        """Start a command, and return its path with the query, and the options that precede those of the body."""
        self._variables = ShellVariables(self._source.security_schemes)
        self._query, self._cookies, self._options, self._sent = [], [], [], set()
        operation = self._operation
        for scheme in way:
            self._authenticate(scheme)
        if self._body:
            self._sent.add(("header", "content-type"))
        in_path = {}
        for parameter in parameters:
            if parameter.location == "path":
                in_path[parameter.name] = self._format_segment(parameter)
            elif parameter.required and _identify(parameter.location, parameter.name) not in self._sent:
                self._add_parameter(parameter)
                self._sent.add(_identify(parameter.location, parameter.name))
        if ("header", "accept") not in self._sent and (accepted := self._samples.find_accepted_type(operation)):
            self._add_header("Accept", accepted)
        if self._cookies:
            self._options.append(f'-b "{"; ".join(self._cookies)}"')
        target = self._fill(operation.path, "path", in_path)
        if self._query:
            target += ("&" if "?" in target else "?") + "&".join(self._query)
        return _NEEDLESS_BRACES.sub(r"$\1", target), tuple(self._options)

    def list_servers(self) -> list[Server]:
        """Return the servers of the operation. If it has none, the result has one with an empty URL."""
        first, *others = map(self._find_server, self._operation.servers or ("",))
        if defaults := self._operation.server_defaults:
            first = self._find_own_server(first.url, defaults)
        return [first, *others]

    def _find_server(self, url: str) -> Server:
        return next((server for server in self._source.servers if server.url == url), Server(url=url))

    def _find_own_server(self, url: str, defaults: Sequence[tuple[str, str]]) -> Server:
        """Return the server that has the operation's defaults, among several with the same URL."""
        for server in self._source.servers:
            if server.url == url and [(each.name, each.default) for each in server.variables] == list(defaults):
                return server
        return Server(url=url, variables=tuple(ServerVariable(name=name, default=value) for name, value in defaults))

    def format_server(self, template: str, values: Mapping[str, str]) -> str:
        """Return the start of the URL, escaped for double quotes. A variable without a value is one of the shell."""
        quoted = {name: quote(value, safe=":/") for name, value in values.items() if value}
        url = _IPV6_HOST.sub(r"\1[\2]", self._fill(template, "server", quoted)).rstrip("/")
        if self._operation.path.startswith("/"):
            url = _NEEDLESS_BRACES.sub(r"$\1", url)
        if url.startswith(("http://", "https://", "$")):
            return url
        return f"https:{url}" if url.startswith("//") else f"$APISERVER/{url.lstrip('./')}".rstrip("/")

    def _fill(self, template: str, location: str, values: Mapping[str, str]) -> str:
        """Escape a URL template for double quotes, and replace its placeholders with values or variables."""
        parts = []
        for index, part in enumerate(_PLACEHOLDER.split(template)):
            if index % 2 == 0:
                parts.append(quote(part, safe="/:@%?&=;,+*()$").replace("$", "\\$"))
            else:
                parts.append(values[part] if part in values else self._variables.name_in_braces(location, part))
        return "".join(parts)

    def list_ways(self) -> list[Way]:
        """Return the ways to authenticate. Those without credentials in the URL lead, and an empty one is last."""
        known = {scheme.name: scheme for scheme in self._source.security_schemes}
        found = dict.fromkeys(
            tuple(known[each.scheme] for each in credentials if each.scheme in known)
            for credentials in self._operation.security
        )
        ways = sorted(filter(None, found), key=lambda way: any(each.location == "query" for each in way))
        is_optional = not all(self._operation.security)
        return [*ways, ()] if is_optional or not ways else ways

    def _authenticate(self, scheme: SecurityScheme) -> None:
        if scheme.type == "mutualTLS":
            self._options.append('--cert "$CLIENT_CERT" --key "$CLIENT_KEY"')
            return
        is_key = scheme.type == "apiKey"
        sent = _identify(scheme.location, scheme.parameter) if is_key else ("header", "authorization")
        if sent in self._sent:
            return
        self._sent.add(sent)
        if is_key:
            name, value = _encode(scheme.parameter), self._variables.name(scheme.location, scheme.parameter)
            if scheme.location == "header":
                self._options.append(f'-H "{name}: {value}"')
            else:
                (self._query if scheme.location == "query" else self._cookies).append(f"{name}={value}")
        elif scheme.scheme in ("basic", "digest"):
            self._options.append(f'{"--digest " if scheme.scheme == "digest" else ""}-u "$API_USER:$API_PASSWORD"')
        else:
            self._options.append(f'-H "Authorization: {_encode(scheme.scheme.capitalize() or "Bearer")} $TOKEN"')

    def _add_header(self, name: str, value: str) -> None:
        header = f"{_encode(name)}: {' '.join(value.split())}"
        self._options.append(f"-H {shlex.quote(header)}" if re.search(r'[$`"\\!]', header) else f'-H "{header}"')

    def _find_value(self, of: Parameter | Field) -> Any:
        return self._samples.find_stated_value(of.type, of)

    def _format_segment(self, parameter: Parameter) -> str:
        value, (style, explode) = self._find_value(parameter), parameter.serialization
        prefix = {"label": ".", "matrix": f";{_encode(parameter.name)}="}.get(style, "")
        if value is UNSET:
            return prefix + self._variables.name_in_braces("path", parameter.name)
        if isinstance(value, dict) and explode:
            pairs = (f"{_encode(key)}={_encode(item)}" for key, item in value.items())
            return prefix[:1] + (prefix[:1] or ",").join(pairs)
        return prefix + (prefix if prefix and explode else ",").join(map(_encode, _flatten(value)))

    def _add_parameter(self, parameter: Parameter) -> None:
        value, (style, explode) = self._find_value(parameter), parameter.serialization
        if "/" in style and value is not UNSET:
            value = json.dumps(value, ensure_ascii=False) if "json" in style else format_plain(value)
        if parameter.location != "header":
            pairs = self._serialize(parameter, value, style, explode=explode)
            (self._query if parameter.location == "query" else self._cookies).extend(pairs)
        elif value is UNSET:
            self._options.append(f'-H "{_encode(parameter.name)}: {self._variables.name("header", parameter.name)}"')
        elif isinstance(value, dict) and explode:
            self._add_header(parameter.name, ",".join(f"{key}={format_plain(item)}" for key, item in value.items()))
        else:
            self._add_header(parameter.name, ",".join(map(format_plain, _flatten(value))))

    def _serialize(self, parameter: Parameter, value: Any, style: str, *, explode: bool) -> Iterator[str]:
        name, safe = _encode(parameter.name), RESERVED if parameter.allow_reserved else ""
        if (explode or style == "deepObject") and "/" not in style:
            fields = self._samples.list_needed_fields(parameter.type, parameter)
            entries = value if isinstance(value, dict) else {each.name: self._find_value(each) for each in fields}
            if entries:
                for key, item in entries.items():
                    label = f"{name}%5B{_encode(key)}%5D" if style == "deepObject" else _encode(key)
                    yield from (f"{label}={self._format_item(parameter, key, each, safe)}" for each in _as_list(item))
                return
        items = (self._format_item(parameter, parameter.name, each, safe) for each in _flatten(value))
        yield f"{name}=" + (f"&{name}=" if explode else _DELIMITERS.get(style, ",")).join(items)

    def _format_item(self, parameter: Parameter, name: str, value: Any, safe: str) -> str:
        if value is not UNSET:
            # A cookie is not percent-decoded by every server, and `=` ends many encoded values.
            return _encode(value, "=" if parameter.location == "cookie" else safe)
        # A field of an object must not take the variable of a parameter with the same name.
        return self._variables.name(parameter.location if name == parameter.name else parameter.name, name)

    def _add_body(self, body: Body, sample: BodySample) -> None:
        if is_form(sample.media_type) and self._add_form(body, sample):
            return
        name = sample.media_type
        if "*" in name:
            # A request must name one media type.
            guessed = _FOR_WILDCARD.get(find_syntax(name))
            name = guessed if guessed and not self._samples.is_file(body.type, NO_FACTS) else "application/octet-stream"
        if find_syntax(name) == "multipart" and "boundary=" not in name:
            boundary = _BOUNDARY.match(sample.text)
            if boundary is None:
                self._add_unknown_part(name)
                return
            name += f'; boundary="{boundary[1]}"'
        self._add_header("Content-Type", name)
        # An argument cannot hold a NUL, and the lines of a multipart body end with CR LF.
        if sample.is_sendable and "\0" not in sample.text and find_syntax(name) != "multipart":
            self._options.append(f"--data-raw {shlex.quote(_format_body(sample))}")
        else:
            extension = next((each for each in ("ndjson", "json", "xml", "yaml", "csv") if each in name), "bin")
            self._options.append(f"--data-binary @body.{extension}")

    def _add_form(self, body: Body, sample: BodySample) -> bool:
        """Add an option for each part of a form, and return whether that was possible."""
        is_multipart = find_syntax(sample.media_type) == "multipart"
        parts = sample.parts
        if not sample.is_sendable or (is_multipart and not parts):
            parts = self._samples.list_blank_parts(self._operation, body, sample.media_type)
        if not parts or any("\0" in part.name + part.text for part in parts):
            return False
        if not is_multipart:
            self._options += (format_form_option(part, self._variables) for part in parts)
            return True
        if not all(map(can_send_part, parts)):
            return False
        self._name_multipart_type(sample.media_type)
        self._options += (format_multipart_option(part, self._variables) for part in parts)
        return True

    def _add_unknown_part(self, media_type: str) -> None:
        """Send a multipart body whose parts the reader must name. curl then adds the boundary."""
        self._name_multipart_type(media_type)
        name, file = (self._variables.name("form", each) for each in ("part name", "part file"))
        self._options.append(f'-F "{name}=@{file}"')

    def _name_multipart_type(self, media_type: str) -> None:
        if not media_type.lower().startswith(("multipart/form-data", "multipart/*")):
            self._add_header("Content-Type", media_type)


def _identify(location: str, name: str) -> tuple[str, str]:
    return location, name.lower() if location == "header" else name


def _format_body(sample: BodySample) -> str:
    """Put short JSON on one line."""
    one_line = json.dumps(sample.value, ensure_ascii=False)
    return one_line if sample.language == "json" and len(one_line) <= _MAX_ONE_LINE_BODY else sample.text


def _as_list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _flatten(value: Any) -> list[Any]:
    """Return the items of a list, or the keys and values of an object in turn."""
    return [part for pair in value.items() for part in pair] if isinstance(value, dict) else _as_list(value)


def _encode(value: Any, safe: str = "") -> str:
    return quote(format_plain(value), safe=safe)
