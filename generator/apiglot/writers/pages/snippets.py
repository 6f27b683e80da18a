"""Partials: their folder, and the lines by which a page includes one, in the syntax of pymdownx.snippets."""

import re
from collections.abc import Callable
from typing import NamedTuple

PARTIALS = "_partials"
FIRST = "first"
"""The subfolder of the partials that contains only their first sentences."""
_SNIPPET_LINE = re.compile(
    r'^(?P<indent> *)(?P<directive>-+8<-+ "(?P<path>[^":\n]+)(?::(?P<first>\d*))?(?::(?P<last>\d*))?")(?P<end>\n|\Z)',
    re.MULTILINE,
)
"""`--8<-- "en/_partials/limit.md:1:3"`. The numbers of the first and the last line are optional, and count from 1."""
_PARTIAL_PATH = re.compile(rf"{PARTIALS}/[\w./~$-]+\.md")  # _partials/open/dryRun.md


class Snippet(NamedTuple):
    """A request for a file, or for a range of its lines."""

    directive: str
    """The line as written, without its indentation."""
    path: str
    lines: slice

    def select(self, text: str) -> str:
        """Return the requested lines of the file's text."""
        return "\n".join(text.split("\n")[self.lines])


def is_partial(path: str) -> bool:
    """Return whether a file of the docs folder is only included by pages. `html_partials/intro.md` is a page."""
    return PARTIALS in path.split("/")[:-1]


def find_partial_paths(source: str) -> set[str]:
    """Return the partials that a page names, in any form of include, relative to the folder of their locale."""
    return set(_PARTIAL_PATH.findall(source))


def expand_snippets(source: str, include: Callable[[Snippet], str | None]) -> str:
    """Replace each snippet line with the text that `include` returns, at the line's indentation.

    A line stays as it is if `include` returns None. Included text is not searched for further snippets.
    """
    expanded: dict[str, str] = {}

    def expand_once(line: re.Match[str]) -> str:
        # Every operation of a page includes the same parameters.
        if line[0] not in expanded:
            expanded[line[0]] = _expand(line, include)
        return expanded[line[0]]

    return _SNIPPET_LINE.sub(expand_once, source) if "8<-" in source else source


def _expand(line: re.Match[str], include: Callable[[Snippet], str | None]) -> str:
    first = int(line["first"] or 1)
    last = int(line["last"]) if line["last"] else None
    text = include(Snippet(line["directive"], line["path"], slice(max(first - 1, 0), last)))
    if text is None:
        return line[0]
    if indent := line["indent"]:
        text = "\n".join(indent + included if included else "" for included in text.split("\n"))
    return text + line["end"] if text else ""
