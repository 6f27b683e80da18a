"""Recognize the syntax of a media type."""

from functools import lru_cache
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


def rank_media_type(media_type: str) -> tuple[bool, int, bool, int]:
    """A sort key by which `application/json` comes first, then other JSON, then forms, and a wildcard last."""
    is_standard = media_type.partition(";")[0].strip().lower() == "application/json"
    return "*" in media_type, _PREFERENCE.index(find_syntax(media_type)), not is_standard, len(media_type)
