"""Make the Markdown copy of a page that a user wrote. Copies of generated pages come from the Document.

The text stays as written, except for MkDocs syntax: snippets are expanded, collapsible sections opened, definition
lists turned into lists, attribute lists removed, and links pointed to the site's URLs.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator

from apiglot.document.sitemap import folder_uri
from apiglot.indexes.urls import relative_url

Include = Callable[[str], str]
"""Returns the text of a snippet, given its path below docs/."""
_FENCE = re.compile(r"(`{3,}|~{3,})")
_SNIPPET = re.compile(r'(\s*)-{1,}8<-{1,} "([^":]+)(?::(\d*))?(?::(\d*))?"\s*$')
"""A line that includes a file, or a range of its lines."""
# In code, a semicolon keeps a line from being a snippet; the extension takes it off.
_NO_SNIPPET = re.compile(r"^(\s*);(?=;*-+8<-)")
_FOLD = re.compile(r'(?:\?\?\?\+?|!!!) [\w -]*?(?:"(.*)")?$')
_DEFINITION = ":   "
_LINK_TARGET = re.compile(r"(\[[^\]]+\]:\s+)(\S+)(.*)")
_ATTRIBUTE = r"(?:#[^\s{}]+|\.[\w-]+|[\w-]+=(?:\"[^\"]*\"|[^\s{}\"]+))"
_LIST = rf"\{{:?[ ]*{_ATTRIBUTE}(?:\s+{_ATTRIBUTE})*[ ]*\}}"
# Code spans come first, so that what looks like an attribute list or a link in code stays as it is. In prose, braces
# are an attribute list only right behind emphasis, code or a link.
_SPANS = (
    r"(?P<code>(?P<ticks>`+)(?!`).*?(?<!`)(?P=ticks)(?!`)(?P<behind>{0})?)|"
    r"(?P<attributes>{1})|"
    r"(?P<link>\]\()(?P<target>[^()\s]+)(?=\))"
)
_PROSE = re.compile(_SPANS.replace("{0}", _LIST).replace("{1}", rf"(?<=[*)>]){_LIST}"))
_MARKED = re.compile(_SPANS.replace("{0}", _LIST).replace("{1}", rf"[ ]?{_LIST}"))
_ALONE = re.compile(rf"\s*{_LIST}\s*")


def to_plain_markdown(markdown: str, src_uri: str, include: Include) -> str:
    """Return a page's Markdown without MkDocs syntax.

    Raises:
        OSError: A file that the page includes cannot be read.
    """
    lines = _collapse_blank_lines(_convert_lines(markdown.splitlines(), _LinkRewriter(src_uri), include))
    return "\n".join(lines).strip("\n") + "\n"


class _LinkRewriter:
    """Turns a link to a Markdown file into a link to its page."""

    def __init__(self, src_uri: str) -> None:
        self.folder = posixpath.dirname(src_uri)
        self.url = folder_uri(src_uri)

    def __call__(self, target: str) -> str:
        path, hash_, anchor = target.partition("#")
        if not path.endswith(".md") or ":" in path:
            return target
        url = folder_uri(posixpath.normpath(posixpath.join(self.folder, path)))
        return f"{relative_url(url, self.url)}{hash_}{anchor}"


def _convert_lines(lines: list[str], links: _LinkRewriter, include: Include) -> Iterator[str]:
    """Convert the lines at one level of indentation."""
    waiting = list(reversed(lines))
    term: str | None = None
    while waiting:
        line = waiting.pop()
        if snippet := _match_snippet(line):
            indent, name, first, last = snippet.groups()
            included = include(name).splitlines()[int(first or 1) - 1 : int(last) if last else None]
            waiting.extend(f"{indent}{each}" if each else "" for each in reversed(included))
            continue
        if line.startswith(_DEFINITION):
            body = [line[len(_DEFINITION) :], *_take_indented(waiting)]
            yield from _convert_definition(
                term or "", list(_collapse_blank_lines(_convert_lines(body, links, include))), links
            )
            term = None
            continue
        if term is not None:
            yield _convert_inline(term, links, term=True)
            term = None
        fence, fold = _match_fence(line), _FOLD.match(line) if line.startswith(("?", "!")) else None
        if fence:
            yield line
            yield from _take_code(waiting, fence)
        elif fold:
            if fold[1]:
                yield from (_convert_inline(fold[1], links), "")
            yield from _convert_lines(_take_indented(waiting), links, include)
            yield ""
        elif waiting and (waiting[-1].startswith(_DEFINITION) or _match_snippet(waiting[-1])) and line.strip():
            term = line
        else:
            yield _convert_inline(line, links)
    if term is not None:
        yield _convert_inline(term, links, term=True)


def _match_snippet(line: str) -> re.Match[str] | None:
    return _SNIPPET.match(line) if "8<-" in line else None


def _match_fence(line: str) -> str:
    """Return the fence that a line starts with, if any."""
    text = line.lstrip()
    found = _FENCE.match(text) if text.startswith(("`", "~")) else None
    return found[1] if found else ""


def _convert_definition(term: str, body: list[str], links: _LinkRewriter) -> Iterator[str]:
    """Turn a term and its definition into a list item, on one line if it is short and has no anchor."""
    head = _convert_inline(term, links, term=True)
    if "{#" not in term and len(body) == 1:
        yield f"- {head}: {body[0]}"
        return
    yield f"- {head}"
    yield ""
    yield from (f"    {line}" if line else "" for line in body)
    yield ""


def _take_indented(waiting: list[str]) -> list[str]:
    """Remove and return the next indented lines, dedented."""
    taken: list[str] = []
    while waiting and (not waiting[-1].strip() or waiting[-1].startswith("    ")):
        taken.append(waiting.pop()[4:])
    while taken and not taken[-1].strip():
        waiting.append(taken.pop())
    return taken


def _take_code(waiting: list[str], fence: str) -> Iterator[str]:
    while waiting:
        line = waiting.pop()
        yield _NO_SNIPPET.sub(r"\1", line)
        if line.strip() == fence:
            return


def _convert_inline(line: str, links: Callable[[str], str], *, term: bool = False) -> str:
    """Remove attribute lists and rewrite links, except in code spans."""

    def changed(match: re.Match[str]) -> str:
        if match["code"]:
            return match[0].removesuffix(match["behind"] or "")
        return f"]({links(match['target'])}" if match["link"] else ""

    if "{" not in line and "](" not in line and not line.startswith("["):
        return line.rstrip()
    named = _LINK_TARGET.fullmatch(line)
    if named:
        return f"{named[1]}{links(named[2])}{named[3]}"
    marked = term or line.startswith(("#", "|")) or _ALONE.fullmatch(line)
    return (_MARKED if marked else _PROSE).sub(changed, line).rstrip()


def _collapse_blank_lines(lines: Iterable[str]) -> Iterator[str]:
    """Collapse runs of blank lines outside code blocks."""
    blank, fence = False, ""
    for line in lines:
        marks = _match_fence(line)
        if marks and not fence:
            fence = marks
        elif fence and line.strip() == fence:
            fence = ""
        if fence or line.strip():
            yield line
            blank = False
        elif not blank:
            yield ""
            blank = True
