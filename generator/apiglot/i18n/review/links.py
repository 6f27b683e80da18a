"""Fill in `translate_uri`, the URL at which a message can be edited.

For "A lamp", `/search/api/{locale}/?q={text}` becomes `/search/api/uk/?q=%22A%20lamp%22`.
"""

import re
from collections.abc import Iterable
from urllib.parse import quote

from apiglot.i18n.extraction.guides.places import is_optional
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN
from apiglot.i18n.po.entries import ALL_GUIDES, MessageKey
from apiglot.i18n.translations import PoPosition, Translations

_PLACEHOLDER = re.compile(r"\{(path|line|locale|domain|text)\}")
# Weblate's editor and search pages. Their `q` is a query language, in which a bare sentence is not a phrase.
_WEBLATE_QUERY = re.compile(
    r"(/(?:translate|search|zen|browse)/[^?]+/"  # The page.
    r"\?(?:[^#]*&)?q=[^&{]*?)"  # Any other parameters, and the start of the query.
    r'(%22|"|)\{text\}\2'  # The placeholder, with or without quotes.
)
"""Matches `/search/api/uk/?q=source:="{text}"`. The first group ends before the opening quote."""
_MAX_PHRASE = 200
_MAX_ENCODED_TEXT = 2000
"""Weblate's usual web servers refuse a request line of over 4 kB, and its sign-in page encodes a URL once more."""
_EXACT_OPERATOR = re.compile(r"(?<=:)(?:=|%3d)$|(?<=%3a)(?:=|%3d)$", re.IGNORECASE)
"""The `=` of Weblate's exact match, plain or percent-encoded: `source:=`, `source%3A%3D`."""


def translation_url(pattern: str, location: PoPosition, locale: str, msgid: str) -> str:
    """Return the URL of one message. In a Weblate query, `{text}` becomes a quoted phrase.

    Of a text that is too long for a URL, only the start is sent, and an exact query becomes a search for that start.
    """
    excerpt = _fit_into_url(msgid) if "{text}" in pattern else msgid
    is_shortened = excerpt != msgid

    def quote_phrase(query: re.Match[str]) -> str:
        prefix = query[1]
        text = excerpt
        if not _EXACT_OPERATOR.search(prefix):
            text = excerpt[:_MAX_PHRASE]
        elif is_shortened:
            prefix = _EXACT_OPERATOR.sub("", prefix)
        phrase = text.replace("\\", r"\\").replace('"', r"\"").replace("\n", r"\n")
        return prefix + quote(f'"{phrase}"', safe="")

    values = {
        "path": location.where,
        "line": str(location.lineno),
        "locale": locale,
        "domain": location.where.rpartition("/")[2].removesuffix(".po"),
        "text": excerpt,
    }

    def fill(placeholder: re.Match[str]) -> str:
        name = placeholder[1]
        return quote(values[name], safe="/" if name == "path" else "")

    pattern = _WEBLATE_QUERY.sub(quote_phrase, pattern)
    return _PLACEHOLDER.sub(fill, pattern)


def find_page_url(pattern: str, keys: Iterable[MessageKey], translations: Translations) -> str:
    """Return the URL of the first entry of a hand-written page that needs work, or else of its first entry.

    It is empty without a pattern, and for a page that `sync` has not added to the PO file yet.
    """
    first_url = ""
    for key in keys if pattern else ():
        context, msgid = key
        location = translations.location(msgid, context)
        # All pages share the title of `!!! note`, and an archived entry is not the one to edit.
        if context == ALL_GUIDES or location is None or not location.where.endswith(f"/{GUIDES_DOMAIN}.po"):
            continue
        if translations.origin(key) != "project" and not is_optional(key):
            return translation_url(pattern, location, translations.locale, msgid)
        first_url = first_url or translation_url(pattern, location, translations.locale, msgid)
    return first_url


def _fit_into_url(text: str) -> str:
    while len(quote(text, safe="")) > _MAX_ENCODED_TEXT:
        text = text[: len(text) * 9 // 10]
    return text
