"""Write the curl command of a REST operation.

Values come from the author's examples, defaults and enums. Any other value is a shell variable and is never invented.
Text from the document is quoted or percent-encoded, so it cannot run a command or make curl read a file.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from urllib.parse import quote

from msgspec import UNSET

from apiglot.model.api import Body, Definition, Facts, Field, Operation, Parameter, SecurityScheme, Source
from apiglot.model.types import Array, Json, OneOf, Ref, Scalar, Type

_PLACEHOLDER = re.compile(r"\{([^{}]+)\}")
_SHELL_VARIABLES = frozenset(
    {"APISERVER", "DISPLAY", "EDITOR", "GROUPS", "HOME", "HOST", "HOSTNAME", "LANG", "LANGUAGE", "LINES", "MAIL",
     "PATH", "PWD", "RANDOM", "SECONDS", "SHELL", "TERM", "TZ", "UID", "USER", "USERNAME"}
)  # fmt: skip
"""Usually set already, so a command would silently send the wrong value."""
_FORM, _MULTIPART = "application/x-www-form-urlencoded", "multipart/form-data"
_FILE = Scalar("string", "binary")
_DELIMITERS = {"spaceDelimited": "%20", "pipeDelimited": "%7C", "tabDelimited": "%09"}
_MAX_VALUES = 200
"""Bounds the search for example values in recursive or very large types."""


class CurlCommand:
    """Builds the command for one operation."""

    def __init__(self, operation: Operation, source: Source | None, definitions: Mapping[str, Definition]) -> None:
        self._operation = operation
        self._source = source or Source(name="", format="openapi-v3")
        self._definitions = definitions
        self._budget = _MAX_VALUES
        self._query: list[str] = []
        self._cookies: list[str] = []
        self._options: list[str] = []

    def build(self, parameters: Iterable[Parameter]) -> str:
        """Return the command with the first server, the first way to authenticate, and all required inputs."""
        operation = self._operation
        schemes = {scheme.name: scheme for scheme in self._source.security_schemes}
        for credential in next(filter(None, operation.security), ()):
            if credential.scheme in schemes:
                self._authenticate(schemes[credential.scheme])
        in_path = {}
        for parameter in parameters:
            if parameter.location == "path":
                in_path[parameter.name] = self._format_segment(parameter)
            elif parameter.required:
                self._add_parameter(parameter)
        if self._cookies:
            self._options.append(f'-b "{"; ".join(self._cookies)}"')
        if operation.body and operation.method != "HEAD":
            self._add_body(operation.body)
        url = self._format_server() + _fill(operation.path, in_path)
        if self._query:
            url += ("&" if "?" in url else "?") + "&".join(self._query)
        implied = {"HEAD": "--head "} | ({} if operation.body else {"GET": ""})
        method = implied.get(operation.method, f"-X {shlex.quote(operation.method)} ")
        return re.sub(r"\$\{(\w+)\}(?![\w:\[])", r"$\1", f'curl {method}"{url}"') + "".join(
            f" \\\n  {each}" for each in self._options
        )

    def _format_server(self) -> str:
        url = next(iter(self._operation.servers), "")
        variables = next((server.variables for server in self._source.servers if server.url == url), ())
        url = _fill(url, {each.name: quote(each.default, safe=":/") for each in variables if each.default}).rstrip("/")
        if url.startswith(("http://", "https://", "$")):
            return url
        return f"https:{url}" if url.startswith("//") else f"$APISERVER/{url.lstrip('./')}".rstrip("/")

    def _authenticate(self, scheme: SecurityScheme) -> None:
        if scheme.type == "apiKey":
            name, value = _encode(scheme.parameter), _variable(scheme.parameter)
            if scheme.location == "header":
                self._options.append(f'-H "{name}: {value}"')
            else:
                (self._query if scheme.location == "query" else self._cookies).append(f"{name}={value}")
        elif scheme.type == "mutualTLS":
            self._options.append('--cert "$CLIENT_CERT" --key "$CLIENT_KEY"')
        elif scheme.scheme in ("basic", "digest"):
            self._options.append(f'{"--digest " if scheme.scheme == "digest" else ""}-u "$API_USER:$API_PASSWORD"')
        else:
            self._options.append(f'-H "Authorization: {_encode(scheme.scheme.capitalize() or "Bearer")} $TOKEN"')

    def _add_header(self, name: str, value: str) -> None:
        header = f"{_encode(name)}: {' '.join(value.split())}"
        self._options.append(f"-H {shlex.quote(header)}" if re.search(r'[$`"\\!]', header) else f'-H "{header}"')

    def _format_segment(self, parameter: Parameter) -> str:
        value, (style, explode) = self._find_value(parameter.type, parameter), parameter.serialization
        prefix = {"label": ".", "matrix": f";{_encode(parameter.name)}="}.get(style, "")
        if value is UNSET or isinstance(value, dict):
            return prefix + _variable(parameter.name, braces=True)
        return prefix + (prefix if prefix and explode else ",").join(map(_encode, _as_list(value)))

    def _add_parameter(self, parameter: Parameter) -> None:
        value, (style, explode) = self._find_value(parameter.type, parameter), parameter.serialization
        if "/" in style and value is not UNSET:
            value = Json(value).text if "json" in style else _text(value)
        if parameter.location != "header":
            pairs = self._serialize(parameter, value, style, explode=explode)
            (self._query if parameter.location == "query" else self._cookies).extend(pairs)
        elif value is UNSET or isinstance(value, dict):
            self._options.append(f'-H "{_encode(parameter.name)}: {_variable(parameter.name)}"')
        else:
            self._add_header(parameter.name, ",".join(map(_text, _as_list(value))))

    def _serialize(self, parameter: Parameter, value: Any, style: str, *, explode: bool) -> Iterator[str]:
        name, fields = _encode(parameter.name), self._list_fields(parameter.type)
        if (explode or style == "deepObject") and "/" not in style and (isinstance(value, dict) or fields):
            for key, item in (value if isinstance(value, dict) and value else self._fill_fields(fields)).items():
                label = f"{name}%5B{_encode(key)}%5D" if style == "deepObject" else _encode(key)
                yield from (f"{label}={_variable(key) if each is UNSET else _encode(each)}" for each in _as_list(item))
        elif value is UNSET:
            yield f"{name}={_variable(parameter.name)}"
        else:
            items = [part for pair in value.items() for part in pair] if isinstance(value, dict) else _as_list(value)
            yield f"{name}=" + (f"&{name}=" if explode else _DELIMITERS.get(style, ",")).join(map(_encode, items))

    def _add_body(self, body: Body) -> None:
        media = _prefer(self._operation.consumes or ("application/json",))
        examples = (
            each.value.value for each in body.examples if each.value is not UNSET and each.media_type in (media, "")
        )
        value = next(examples, UNSET)
        if value is UNSET:
            value = self._find_value(body.type, body.facts or Facts())
        fields = self._list_fields(body.type)
        if media.startswith((_FORM, _MULTIPART)) and (fields or isinstance(value, dict)):
            files = {field.name for field in fields if field.type in (_FILE, Array(_FILE))}
            values = value if isinstance(value, dict) and value else self._fill_fields(fields)
            values |= {field.name: UNSET for field in fields if field.required and field.name in files}
            self._options += _format_form(values, files, multipart=media.startswith(_MULTIPART))
            return
        if "*" in media:
            media = "application/octet-stream" if body.type == _FILE else "application/json"
        self._add_header("Content-Type", media)
        if value is not UNSET and ("json" in media or (isinstance(value, str) and body.type != _FILE)):
            is_serialized = isinstance(value, str) and ("json" not in media or not isinstance(body.type, Scalar))
            self._options.append(f"--data-raw {shlex.quote(value if is_serialized else Json(value).text)}")
        else:
            extension = next((each for each in ("json", "xml", "yaml", "csv") if each in media), "bin")
            self._options.append(f"--data-binary @body.{extension}")

    def _list_fields(self, type_: Type) -> list[Field]:
        """Return the writable fields of an object, taking the first of any alternatives."""
        fields: dict[str, Field] = {}
        for owner in self._follow(type_):
            fields = {field.name: field for field in owner.fields} | fields
        return [field for field in fields.values() if not field.read_only]

    def _follow(self, type_: Type) -> list[Definition]:
        found: dict[str, Definition] = {}
        while True:
            if isinstance(type_, OneOf):
                type_ = type_.options[0]
            elif isinstance(type_, Ref) and type_.name in self._definitions and type_.name not in found:
                found[type_.name] = self._definitions[type_.name]
                type_ = found[type_.name].type
            else:
                return list(found.values())

    def _fill_fields(self, fields: list[Field]) -> dict[str, Any]:
        """Return a value or UNSET for each required field, or for the first field if none is required."""
        chosen = [field for field in fields if field.required] or fields[:1]
        return {field.name: self._find_value(field.type, field) for field in chosen}

    def _find_value(self, type_: Type, facts: Facts) -> Any:
        """Return a value that the document itself provides, or UNSET."""
        self._budget -= 1
        owners = self._follow(type_)
        for each in (facts, *owners):
            for value in (each.example, *(example.value for example in each.examples), each.default, *each.enum):
                if value is not UNSET and value.value is not None:
                    return value.value
        if self._budget < 0 or any(owner.required_sets for owner in owners):
            return UNSET
        if owners:
            fields, type_, facts = self._list_fields(type_), owners[-1].type, owners[-1]
            if values := self._fill_fields(fields):
                return UNSET if any(value is UNSET for value in values.values()) else values
        if isinstance(type_, Array) and (facts.min_items or 1) == 1:
            item = self._find_value(type_.items, facts.items or Facts())
            return UNSET if item is UNSET else [item]
        return UNSET


def _format_form(values: Mapping[str, Any], files: set[str], *, multipart: bool) -> Iterator[str]:
    option = "--form-string" if multipart else "--data-urlencode"
    for key, value in values.items():
        name = quote(key, safe="[]")
        if multipart and key in files:
            yield f'-F "{name}=@{_variable(key)}"'
        elif value is UNSET:
            yield f'{option} "{name}={_variable(key)}"'
        else:
            yield from (f"{option} {shlex.quote(f'{name}={_text(item)}')}" for item in _as_list(value))


def _prefer(media_types: tuple[str, ...]) -> str:
    """Choose JSON, then a form."""
    return min(media_types, key=lambda each: ("*" in each, "json" not in each, "form" not in each, len(each)))


def _fill(template: str, values: Mapping[str, str]) -> str:
    """Escape a URL template for double quotes, and replace its placeholders with values or variables."""
    return "".join(
        values.get(part, _variable(part, braces=True))
        if index % 2
        else quote(part, safe="/:@%?&=;,+*()$").replace("$", "\\$")
        for index, part in enumerate(_PLACEHOLDER.split(template))
    )


def _variable(name: str, *, braces: bool = False) -> str:
    word = "_".join(re.findall(r"[A-Z0-9]+", re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name).upper()))
    if word in _SHELL_VARIABLES or not word[:1].isalpha():
        word = f"API_{word or 'VALUE'}"
    return f"${{{word}}}" if braces else f"${word}"


def _as_list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _text(value: Any) -> str:
    return value if isinstance(value, str) else Json(value).text


def _encode(value: Any) -> str:
    return quote(_text(value), safe="")
