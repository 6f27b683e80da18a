"""Recognize the syntax of a media type, whether it is text, and the extension of its files.

The console's script gets TEXT_TYPE, EXTENSIONS and SHORT_SUBTYPE too, so the patterns must also be JavaScript's.
"""

import re
from functools import lru_cache
from itertools import chain
from typing import Literal

Syntax = Literal["json", "form", "multipart", "xml", "yaml", "json-lines", "text", "other"]

SERIALIZATION_KEYWORDS = frozenset({"collectionFormat", "encoding", "xml"})
"""The keywords that say how a value is written in a form or in XML."""
_PREFERENCE: tuple[Syntax, ...] = ("json", "multipart", "form", "xml", "yaml", "json-lines", "text", "other")
_ENDINGS: dict[Syntax, tuple[str, ...]] = {
    "json": ("/json", "+json", "*/*", "application/*"),
    "form": ("/x-www-form-urlencoded",),
    "xml": ("/xml", "+xml"),
    "yaml": ("/yaml", "/x-yaml", "+yaml"),
    "json-lines": ("ndjson", "jsonl", "jsonlines"),
    "text": ("text/plain", "text/*"),
}
_TEXT_WORDS = "graphql|javascript|json|jwt|pem|sql|text|toml|xml|yaml"
_TEXT_ENDINGS = "|".join(re.escape(ending) for ending in chain(*_ENDINGS.values()))
TEXT_TYPE = re.compile(
    r"^(?!image/|multipart/)(?:"
    r"[^/]*$"  # A name such as `string`, which is no media type.
    rf"|(?:.*[/.+-])?(?:{_TEXT_WORDS})(?:[/.+-]|$)"  # `application/x-amz-json-1.1`
    rf"|.*(?:{_TEXT_ENDINGS})$)"  # `application/x-ndjson`
)
EXTENSIONS = {
    "application/gzip": "gz",
    "application/x-gzip": "gz",
    "application/vnd.ms-excel": "xls",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": "xlsx",
    "application/vnd.openxmlformats-officedocument.wordprocessingml.document": "docx",
    "audio/mpeg": "mp3",
    "image/svg+xml": "svg",
    "text/plain": "txt",
}
"""The common extensions that are not the subtype itself. Python's own table depends on its version and the system."""
SHORT_SUBTYPE = re.compile(r"[a-z]+/(?:x-)?([a-z0-9]{2,4})")
"""A media type whose subtype can serve as an extension: `image/png`, `application/x-tar`."""


@lru_cache(maxsize=256)
def find_syntax(media_type: str) -> Syntax:
    """Return the syntax of a media type. JSON stands in for `*/*`."""
    name = media_type.partition(";")[0].strip().lower()
    if name.startswith("multipart/"):
        return "multipart"
    for syntax, endings in _ENDINGS.items():
        if name.endswith(endings):
            return syntax
    return "other"


def is_form(media_type: str) -> bool:
    """Return whether a body consists of named values."""
    return find_syntax(media_type) in ("form", "multipart")


def is_text(name: str) -> bool:
    """Return whether a media type, in lower case and without parameters, can be printed."""
    return bool(TEXT_TYPE.match(name))


def choose_extension(name: str) -> str:
    """Return the extension for a file of a media type, which is in lower case and has no parameters."""
    subtype = SHORT_SUBTYPE.fullmatch(name)
    return EXTENSIONS.get(name, subtype[1] if subtype else "bin")


def rank_media_type(media_type: str) -> tuple[bool, int, bool, int]:
    """A sort key by which `application/json` comes first, then other JSON, then forms, and a wildcard last."""
    is_standard = media_type.partition(";")[0].strip().lower() == "application/json"
    return "*" in media_type, _PREFERENCE.index(find_syntax(media_type)), not is_standard, len(media_type)
