"""Turn the links to paths into text, for a description that is published as CommonMark away from its site.

>>> unlink_paths("See [*paging*](guides/paging.md), [pets](#tag/Pets) and `[a](b.md)`.")
'See *paging* (`guides/paging.md`), [pets](#tag/Pets) and `[a](b.md)`.'
"""

import re
from collections.abc import Iterator
from typing import Any, NamedTuple

import pyromark

_NO_PATH = r"[\w+.-]+:|//|#"
"""The start of a URL with a scheme or a host, or of a place in the same document."""
_HTML_PATH = re.compile(rf"""\s(?:href|src)=(?:"(?!{_NO_PATH})[^"]*"|'(?!{_NO_PATH})[^']*')""".encode(), re.IGNORECASE)
"""` href="guides/paging.md"`"""


class _Edit(NamedTuple):
    """New text for a range of bytes."""

    start: int
    end: int
    text: bytes = b""


def unlink_paths(description: str) -> str:
    """Return a description in which each link or image with a path is its text and its target, as in other exports."""
    source = description.encode()
    parts: list[bytes] = []
    done = 0
    for edit in sorted(_iter_edits(description, source)):
        parts += (source[done : edit.start], edit.text)
        done = edit.end
    return b"".join((*parts, source[done:])).decode()


def _iter_edits(description: str, source: bytes) -> Iterator[_Edit]:
    events: Any = pyromark.events_with_range(description)
    # The target of each open link. An image can be inside a link.
    targets: list[str] = []
    # Where the markup of the previous event ends. Before the end of a link, that is the end of its text.
    position = 0
    for event, span in events:
        start, end = span["start"], span["end"]
        match event:
            case {"Start": {"Link": link} | {"Image": link} as tag}:
                is_path = link["link_type"] != "Email" and not re.match(_NO_PATH, link["dest_url"])
                targets.append(link["dest_url"] if is_path else "")
                end = start + len("[" if "Link" in tag else "![")
                if targets[-1]:
                    yield _Edit(start, end)
            case {"End": "Link" | "Image"}:
                if target := targets.pop():
                    yield _Edit(position, end, f" (`{target.replace('`', '%60')}`)".encode())
            case {"Html": _} | {"InlineHtml": _}:
                yield from (_Edit(*path.span()) for path in _HTML_PATH.finditer(source, start, end))
        position = end
