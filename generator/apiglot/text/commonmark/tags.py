"""Find the HTML tags of a description. Authors also write placeholders such as `<table>`, which are text."""

import html
import re
from collections.abc import Container
from typing import NamedTuple

# A name, and a value in one of three groups: `id="a"`, `id='a'`, `id=a`, `open`.
_ATTRIBUTE = r"""([A-Za-z_:][\w.:-]*)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'=<>`]+)))?"""
TAG = re.compile(rf"<(?P<slash>/?)(?P<name>[A-Za-z][A-Za-z0-9-]*)(?P<attributes>(?:\s+{_ATTRIBUTE}){{0,30}})\s*/?\s*>")
HEADINGS = frozenset({"h1", "h2", "h3", "h4", "h5", "h6"})
SEPARATORS = frozenset(
    "address article aside caption center col colgroup dd div dl dt figcaption figure footer header main nav p section "  # noqa: SIM905 - words in a row
    "tbody tfoot thead".split()
)
"""Elements that only start a new paragraph."""
CONTAINERS = frozenset({"blockquote", "details", "li", "ol", "summary", "table", "td", "th", "tr", "ul", *HEADINGS})
BLOCK_ELEMENTS = SEPARATORS | CONTAINERS | {"br", "hr", "pre"}
_NEVER_PLACEHOLDERS = frozenset({"br", "hr", "li", "ol", "td", "th", "tr", "ul", "wbr"})


class HtmlTag(NamedTuple):
    """An opening or closing tag."""

    name: str
    """In lower case."""
    is_closing: bool
    attributes: dict[str, str]

    def is_markup(self, closed: Container[str]) -> bool:
        """Return whether it cannot be a placeholder. `closed` has the names of the closing tags in its text."""
        has_values = any(self.attributes.values())
        return self.is_closing or has_values or self.name in closed or self.name in _NEVER_PLACEHOLDERS


def parse_tag(text: str) -> HtmlTag | None:
    """Return the tag that is the whole of a text, if it is one."""
    match = TAG.fullmatch(text)
    if match is None:
        return None
    pairs = re.findall(_ATTRIBUTE, match["attributes"])
    attributes = {name.lower(): html.unescape("".join(values)) for name, *values in pairs}
    return HtmlTag(match["name"].lower(), bool(match["slash"]), attributes)


def list_closed_elements(text: str) -> frozenset[str]:
    """Return the names of the closing tags in a text."""
    return frozenset(name.lower() for name in re.findall(r"</([A-Za-z][A-Za-z0-9-]*)\s*>", text))


def read_code(markup: str) -> str:
    """Return the content of a `pre` or `code` element. Unknown tags in it are part of the code."""
    lines = re.sub(r"(?i)<br\s*/?>\n?", "\n", markup)
    return html.unescape(re.sub(r"(?i)</?(?:a|b|code|em|i|samp|span|strong|tt|var)(?:\s[^<>]*)?>", "", lines))
