"""The originals of a page's translations, as the browser gets them. They contain no markup."""

from typing import Literal

from apiglot.config import ENGLISH
from apiglot.record import Record


class StyledPart(Record, frozen=True, kw_only=True):
    """A part of a text that is not plain."""

    tag: Literal["code", "strong", "em", "a"]
    text: str
    url: str = ""


Runs = tuple[str | StyledPart, ...]


class Correction(Record, frozen=True, kw_only=True):
    """Where a translation is corrected: at a URL, or in an issue that quotes the message."""

    url: str = ""
    source: str = ""
    """The msgid, as the catalogs spell it."""
    translation: str = ""


class Original(Record, frozen=True, kw_only=True):
    """The source of one translated text."""

    id: str
    """The id of its message."""
    first: Runs
    """The first sentence, which a page can show on its own."""
    rest: Runs = ()
    correction: Correction | None = None
    lang: str = ENGLISH


class IssueForm(Record, frozen=True, kw_only=True):
    """The page on which a repository takes a new issue, and the query parameters that fill it in."""

    url: str
    title: str
    body: str


class PageOriginals(Record, frozen=True, kw_only=True):
    """The originals of all translations on a page."""

    texts: tuple[Original, ...]
    issue_form: IssueForm | None = None
    locale: str = ENGLISH
    """The project's source locale if any of the texts is written in it, or else `en`."""
