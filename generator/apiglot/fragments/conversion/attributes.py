"""Attribute lists (`{#id .class key=value}`), as Python-Markdown's attr_list extension reads them."""

import re
from functools import lru_cache

_INNER_UNDERSCORES = r"(?<=[A-Za-z0-9])_++(?=[A-Za-z0-9])"
_WORD = rf"(?>(?:[A-Za-z0-9.$~:/-]++|{_INNER_UNDERSCORES})+)"
"""An id, class or bare value such as `Pod-page_size`. An underscore at a word's edge could be emphasis."""
# Python-Markdown converts inline markup first, so a value that contains any is left to it.
_QUOTED_VALUE = r'"[^"\n{}\\`*_\[\]<>&]*"'
_ATTRIBUTE = rf"(?:[#.]{_WORD}|[a-z][a-z-]*=(?:{_WORD}|{_QUOTED_VALUE}))"
"""`#id`, `.class`, `lang=en` or `title="Two words"`."""
ATTRIBUTE_LIST = rf"\{{ ?{_ATTRIBUTE}(?: {_ATTRIBUTE})* ?\}}"
"""A regular expression, without groups, for the attribute lists that the fast route accepts."""
_ATTRIBUTES = re.compile(_ATTRIBUTE)
_LIST = re.compile(ATTRIBUTE_LIST)


class UnsupportedSyntaxError(Exception):
    """The page uses syntax that only Python-Markdown can be trusted to convert."""


def parse_attributes(source: str) -> dict[str, str]:
    """Return the HTML attributes that a list matching ATTRIBUTE_LIST sets."""
    attributes: dict[str, str] = {}
    for item in _ATTRIBUTES.findall(source):
        if item[0] == "#":
            attributes["id"] = item[1:]
        elif item[0] == ".":
            attributes["class"] = f"{attributes.get('class', '')} {item[1:]}".lstrip()
        else:
            name, _, value = item.partition("=")
            attributes[name] = value.strip('"')
    return attributes


def format_attributes(attributes: dict[str, str]) -> str:
    """Return already escaped attributes for a start tag, sorted as Python-Markdown sorts them."""
    return "".join([f' {name}="{value}"' for name, value in sorted(attributes.items())])


def split_attributes(text: str, separator: str) -> tuple[str, str]:
    """Split a block's text from the attribute list that ends it.

    Args:
        text: The Markdown of a paragraph, heading, term or table cell.
        separator: What precedes the list: a newline in a paragraph, a space elsewhere.

    Returns:
        The text and the attributes as HTML, which are empty if there is no list.

    Raises:
        UnsupportedSyntaxError: The text ends with braces that may or may not be an attribute list.
    """
    if not text.endswith("}"):
        return text, ""
    before, found, rest = text.rpartition(separator + "{")
    if not found:
        return text, ""
    return before.rstrip(separator), _convert_list("{" + rest)


@lru_cache(maxsize=1024)
def _convert_list(source: str) -> str:
    if not _LIST.fullmatch(source):
        raise UnsupportedSyntaxError(source)
    return format_attributes(parse_attributes(source))
