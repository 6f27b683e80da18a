"""The samples of a body that a reader can choose from, and who sends that body."""

from typing import Any, Literal

from msgspec import UNSET

from apiglot.model.api import Body, Example, Operation, Response
from apiglot.record import Record
from apiglot.schema.conversion import Side
from apiglot.schema.verdicts import Violation

MORE = "…"
"""The name and the value of a last field that stands for those that an abridged sample leaves out."""


class FormValue(Record, frozen=True, kw_only=True):
    """One named value of a form."""

    name: str
    text: str
    content_type: str = ""
    """Its own media type in a multipart body. Empty for plain text."""
    encoded: str = ""
    """The text as a URL-encoded form has it, if delimiters or reserved characters stay as they are."""
    is_file: bool = False
    is_placeholder: bool = False
    """Whether it is a single invented value, which a command takes from a shell variable."""


class BodySample(Record, frozen=True, kw_only=True):
    """A body as a reader would send or receive it."""

    media_type: str
    origin: Literal["author", "generated", "skeleton", "none"]
    """A skeleton names the fields and their types, and is not a valid body. `none` has no text, as for a file."""
    text: str
    """The body in the syntax of its media type."""
    language: str = ""
    """The syntax of the text, for highlighting: `json`, `xml`, or empty."""
    name: str = ""
    """The name of the author's example, or the discriminator value or title of the alternative."""
    title: str = ""
    """The title of the alternative, if that is its name. It is translated."""
    alternative: str = ""
    """The full name of the type that the sample has, if the body has several alternatives."""
    example: Example | None = None
    """The author's example, for its description and URL."""
    violation: Violation | None = None
    """The proof that the author's example is wrong."""
    is_borrowed: bool = False
    """Whether the author's example is that of a named type, and was not written for this body."""
    parts: tuple[FormValue, ...] = ()
    """The named values of a form, which the text and the command are both written from."""
    value: Any = UNSET
    """The data that the schema was checked against. Unset without a text, for a skeleton and for a file."""
    has_placeholders: bool = False
    """Whether some values are invented, such as `"string"` or 0, and not taken from the document."""
    overwrites: bool = False
    """Whether it is generated for a PUT or PATCH, so that values which nobody chose would replace stored ones."""
    has_file_as_text: bool = False
    """Whether a request has a file among its fields, but a media type that cannot upload one."""
    is_unchecked: bool = False
    """Whether an invented value has a pattern that could not be evaluated."""
    is_shortened: bool = False
    """Whether optional fields were left out of a generated sample."""
    is_abridged: bool = False
    """Whether a generated sample has marks in place of some fields. Its value then has `MORE`."""
    has_exclusive_fields: bool = False
    """Whether a generated sample has top-level fields that exclude each other."""
    has_unnamed_root: bool = False
    """Whether the root element of an XML sample is a placeholder, because the document does not name it."""
    removed_fields: Literal["", "read-only", "write-only"] = ""
    """The kind of fields that were removed from a type's example, because its sender does not send them."""

    @property
    def problem(self) -> str:
        """Where and how the author's example breaks the schema, in no language: `$.days: type: integer`."""
        return f"{self.violation.location}: {self.violation.rule}" if self.violation else ""

    @property
    def is_valid(self) -> bool:
        """Whether the sample has data that is complete and not known to be wrong."""
        is_whole = self.value is not UNSET and not self.is_abridged
        return self.origin in ("author", "generated") and is_whole and self.violation is None

    @property
    def is_sendable(self) -> bool:
        """Whether a command can send the sample. The data of the body's own example is sent even if it is wrong."""
        is_written = self.origin == "author" and not self.is_borrowed and isinstance(self.value, dict | list)
        return (self.is_valid or is_written) and not self.has_unnamed_root


class Choices(Record, frozen=True, kw_only=True):
    """The samples of one body."""

    samples: tuple[BodySample, ...] = ()
    """Grouped by media type. In each group, the author's examples come first, then the other alternatives."""
    default: BodySample | None = None
    """The sample to show at the start. None if there is no body."""


def find_side(operation: Operation, payload: Body | Response) -> Side:
    """Return which fields a body has: those of a `request` if the reader sends it, else those of a `response`.

    The API sends the request of a webhook or callback, and the reader's server sends the response.
    """
    is_request = isinstance(payload, Body)
    is_from_reader = not is_request if operation.webhook else is_request
    return "request" if is_from_reader else "response"


def is_success(response: Response, operation: Operation) -> bool:
    """Return whether a response is what a correct request gets."""
    if response.code == "default":
        return len(operation.responses) <= 1
    return response.code.startswith(("1", "2", "3"))
