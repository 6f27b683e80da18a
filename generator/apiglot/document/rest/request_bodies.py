"""Turn the sample of a body into the content that a command sends.

A JSON sample is sent as text, and a form field by field. A sample that cannot be sent, such as a skeleton, is replaced
by a file that the reader supplies: `body.json`.
"""

import json
import re
from collections.abc import Iterable

from apiglot.document.requests import FormPart, Pair, RequestBody, Variable
from apiglot.document.rest.bodies.choices import BodySample, FormValue
from apiglot.document.rest.bodies.forms import encode_name
from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.document.rest.parameter_styles import clean_header, percent_encode
from apiglot.document.rest.variables import VariableNames
from apiglot.kubernetes.schema import NO_KEYWORDS
from apiglot.model.api import Body, Operation
from apiglot.model.media_types import find_syntax, is_form

_BOUNDARY = re.compile(r"\s*--([\w'()+,./:=?-]+)\r?\n", re.ASCII)
"""The first line of a multipart body, such as "--boundary"."""
_FOR_WILDCARD = {"json": "application/json", "text": "text/plain", "multipart": "multipart/form-data"}
"""The media type to send for a range such as `text/*`, by its syntax."""
_MAX_ONE_LINE_BODY = 72
_FILE_EXTENSIONS = ("ndjson", "json", "xml", "yaml", "csv")


class RequestBodyBuilder:
    """Builds the request bodies of one operation."""

    def __init__(self, operation: Operation, samples: BodySamples, variables: VariableNames) -> None:
        self._operation = operation
        self._samples = samples
        self._variables = variables

    def build(self, body: Body, sample: BodySample) -> RequestBody:
        """Return a body as the parts of a form, or else as text, or else as a file that the reader supplies."""
        if is_form(sample.media_type) and (form := self._build_form(body, sample)):
            return form
        content_type = self._choose_content_type(body, sample)
        if find_syntax(content_type) == "multipart" and "boundary=" not in content_type:
            boundary = _BOUNDARY.match(sample.text)
            if boundary is None:
                # The reader must name the parts. The client then adds the boundary.
                part_name = self._variables.name("form", "part name")
                file = self._variables.name("form", "part file")
                return _build_multipart(content_type, [FormPart(name=part_name, value=file, is_file=True)])
            content_type += f'; boundary="{boundary[1]}"'
        # An argument cannot hold a NUL, and the lines of a multipart body end with CR LF.
        if sample.is_sendable and "\0" not in sample.text and find_syntax(content_type) != "multipart":
            return RequestBody(content_type=content_type, text=_format_body(sample), is_json=sample.language == "json")
        return RequestBody(content_type=content_type, file=f"body.{_choose_extension(content_type)}")

    def _choose_content_type(self, body: Body, sample: BodySample) -> str:
        """Return the sample's media type. A request cannot name a range, so `text/*` becomes `text/plain`."""
        media_type = clean_header(sample.media_type)
        if "*" not in media_type:
            return media_type
        guessed = _FOR_WILDCARD.get(find_syntax(media_type))
        if guessed and not self._samples.is_file(body.type, NO_KEYWORDS):
            return guessed
        return "application/octet-stream"

    def _build_form(self, body: Body, sample: BodySample) -> RequestBody | None:
        """Return a body with each part of a form, if a command can name them all."""
        is_multipart = find_syntax(sample.media_type) == "multipart"
        parts = sample.parts
        if not sample.is_sendable or (is_multipart and not parts):
            # Name the needed fields instead, and let the reader supply their values.
            parts = self._samples.list_blank_parts(self._operation, body, sample.media_type)
        if not parts or any("\0" in part.name + part.text for part in parts):
            return None
        if not is_multipart:
            return RequestBody(fields=tuple(map(self._build_field, parts)))
        # curl takes a part as `name=value`, and splits it at the first `=`.
        if any(not part.name or "=" in part.name for part in parts):
            return None
        return _build_multipart(clean_header(sample.media_type), map(self._build_part, parts))

    def _build_field(self, part: FormValue) -> Pair:
        value: str | Variable
        if part.is_placeholder:
            value = self._variables.name("form", part.name)
        else:
            value = part.encoded or percent_encode(part.text)
        return encode_name(part.name), (value,)

    def _build_part(self, part: FormValue) -> FormPart:
        # curl.py sends a variable with `--form-string`, which cannot set a content type.
        is_variable = part.is_file or (part.is_placeholder and not part.content_type)
        value = self._variables.name("form", part.name) if is_variable else part.text
        return FormPart(name=part.name, value=value, content_type=part.content_type, is_file=part.is_file)


def _build_multipart(media_type: str, parts: Iterable[FormPart]) -> RequestBody:
    # A client sets `multipart/form-data` by itself.
    is_ordinary = media_type.lower().startswith(("multipart/form-data", "multipart/*"))
    return RequestBody(content_type="" if is_ordinary else media_type, parts=tuple(parts))


def _choose_extension(media_type: str) -> str:
    for extension in _FILE_EXTENSIONS:
        if extension in media_type:
            return extension
    return "bin"


def _format_body(sample: BodySample) -> str:
    """Put short JSON on one line."""
    one_line = json.dumps(sample.value, ensure_ascii=False)
    return one_line if sample.language == "json" and len(one_line) <= _MAX_ONE_LINE_BODY else sample.text
