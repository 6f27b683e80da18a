r"""Convert a page from the Markdown of MkDocs to plain Markdown, for the copy that the site publishes beside it.

The text stays as written, except for MkDocs syntax: snippets are expanded, collapsible sections opened, definition
lists turned into lists, attribute lists removed, and links pointed to the site's URLs. Generated pages and users' pages
take the same route, so a copy follows every template override. writers/markdown.py escapes API text that resembles
this syntax.

>>> to_plain_markdown("## Lamp {#lamp}\n\nScope\n:   Cluster", "lamp.md", str)
'## Lamp\n\n- Scope: Cluster\n'
"""

import posixpath
import re
from collections import deque
from collections.abc import Callable
from functools import cache, lru_cache, partial
from typing import NamedTuple
from urllib.parse import quote, unquote

from apiglot.document.relative_paths import relate_path
from apiglot.document.structure.sitemap import folder_uri
from apiglot.text.translated.punctuation import ENGLISH_PUNCTUATION, Punctuation
from apiglot.writers.deferred_links import ATTRIBUTE, START_TAG, DeferredLink, read_deferred_link
from apiglot.writers.markdown import APART, remove_original_slots, unescape_snippet_line
from apiglot.writers.pages.snippets import Snippet, expand_snippets

_ATTRIBUTE = r"(?:#[^\s{}]+|\.[\w-]+|[\w-]+=(?:\"[^\"]*\"|[^\s{}\"]+))"
# An attribute list, such as `{#id .class lang=en}`.
_ATTRIBUTE_LIST = rf"\{{:?[ ]*{_ATTRIBUTE}(?:\s+{_ATTRIBUTE})*[ ]*\}}"
_ONLY_ATTRIBUTES = re.compile(_ATTRIBUTE_LIST)
_ONLY_ANCHORS = re.compile(r'(?:<span id="[^"]*"></span>)+')
# A code span, between two equally long runs of backticks.
_CODE = r"(?P<ticks>`+)(?!`).*?(?<!`)(?P=ticks)(?!`)"
# Escapes and code come first, so that what only looks like an attribute list or a link stays as it is.
_CELL_ATTRIBUTES = re.compile(rf"(?P<kept>\\.|{_CODE})| {_ATTRIBUTE_LIST}(?= \|)")
# An element with any attribute list after it, as in `*alpha*{.warn}`.
_SPANS = re.compile(
    r"(?P<escape>\\.)|(?:"
    rf"(?P<kept>{_CODE}|\*(?=\{{))"  # Code, or the end of emphasis.
    r"|\]\((?P<target><[^<>]+>|[^()\s]+)(?P<title> +(?:\"[^\"]*\"|'[^']*'))?\)"  # `](pod.md)`, `](<a b.png> "A")`
    r"|(?P<url><https?:[^<>\s]+>)"  # `<https://example.org>`
    rf")(?:{_ATTRIBUTE_LIST})?"
)
# A quick test for such a list.
_INLINE_ATTRIBUTES = re.compile(r"\{(?<=[`*)>]\{)")
_DEFERRED_LINK = re.compile(rf"(?P<kept>\\.|{_CODE})|{START_TAG}(?P<label>(?>`[^`]*`|.)*?)</a>")
_LINK_DEFINITION = re.compile(r"(\[(?!\^)[^\]]+\]:\s+)(<[^<>]+>|\S+)(.*)")  # `[pod]: pod.md "Title"`, but no footnote
# A quick test for a link that may name a file.
_RELATIVE_LINK = re.compile(r"\](?:\(|:\s+)(?!#|https?:)")
_TARGET = re.compile(r"<?(?P<path>[^?#>]*)(?P<rest>[^>]*)>?")  # `pod.md#spec`
_FENCE = re.compile(r"`{3,}(?!.*`)|~{3,}")
# The first line of a collapsible section or an admonition: `??? more "Title"`, `!!! note`.
_FOLD = re.compile(r'(?:\?\?\?\+?|!!!) [\w -]*?(?:"(.*)")?$')
_CONTINUED = "??? more continued-text "
"""Starts the collapsed end of a description, whose title is only a button."""
_FRONT_MATTER = re.compile(r"\A---\n.*?\n---\n", re.DOTALL)
_DEFINITION = ":   "
_INDENT = "    "
# The first characters that `_add_syntax` distinguishes.
_SYNTAX_STARTS = frozenset("`~:?!{<-#|")


class CopyUrls(NamedTuple):
    """Where a site publishes a copy and the files that it links to. The URLs are encoded and relative to the locale."""

    folder: str
    """The URL of the folder that has the copy."""
    find: Callable[[str], str | None]
    """Returns the URL of a `src_uri`, or None if the site has no such file."""
    resolve: Callable[[DeferredLink], DeferredLink | None]
    """Returns where a deferred link leads, or None if its page is not published."""


def strip_front_matter(page: str) -> str:
    """Return a page without its YAML front matter."""
    return _FRONT_MATTER.sub("", page)


def to_plain_markdown(
    markdown: str,
    src_uri: str,
    include: Callable[[Snippet], str],
    punctuation: Punctuation = ENGLISH_PUNCTUATION,
    urls: CopyUrls | None = None,
) -> str:
    """Return a page's Markdown without MkDocs syntax.

    Args:
        markdown: The page, without its front matter.
        src_uri: Its path in the locale's folder.
        include: Returns the text of a snippet, with any snippets inside it expanded. Its errors are passed on.
        punctuation: That of the page's language.
        urls: Those of a site. Without them, only links to pages change, and each page has its usual URL.
    """
    urls = urls or CopyUrls(quote(folder_uri(src_uri)), find=lambda _: None, resolve=lambda link: link)
    return _Converter(_Links(src_uri, urls), include, punctuation).convert(markdown)


class _Converter:
    """Converts one page, line by line."""

    def __init__(self, links: _Links, include: Callable[[Snippet], str], punctuation: Punctuation) -> None:
        self._punctuation = punctuation
        self._links = links
        self._include = include
        self._lines: list[str] = []
        self._folds: list[int] = []
        """The indentation of the content of each open collapsible section."""
        self._joinable_terms: set[int] = set()
        """The positions of the terms that may share a line with their definition."""
        self._fence = ""
        """The marker that opened the current code block, or "" outside one."""
        self._is_included = False
        """Whether the current lines come from a snippet."""
        self._expand_snippet = cache(partial(expand_snippets, include=include))

    def convert(self, markdown: str) -> str:
        self._add_lines(markdown)
        # Backwards, because joining removes lines.
        for position in sorted(self._joinable_terms, reverse=True):
            self._join_definition(position)
        return "\n".join(self._lines).strip("\n") + "\n"

    def _add_lines(self, markdown: str) -> None:
        lines, folds = self._lines, self._folds
        pending = deque(remove_original_slots(markdown).split("\n"))
        while pending:
            line = pending.popleft()
            text = line.lstrip(" ")
            if self._fence:
                self._add_code(line, text)
            elif text.startswith(">"):
                pending.appendleft(line)
                self._add_quote(pending, len(line) - len(text))
            elif not text:
                if lines and lines[-1]:  # Several blank lines become one.
                    lines.append("")
            elif folds or text[0] in _SYNTAX_STARTS:
                self._add_syntax(len(line) - len(text), text.rstrip())
            else:
                lines.append(self._convert_text(line.rstrip()))

    def _add_code(self, line: str, text: str) -> None:
        dedent = min(len(_INDENT) * len(self._folds), len(line) - len(text))
        self._lines.append(line[dedent:] if self._is_included else unescape_snippet_line(line[dedent:]))
        if text.rstrip() == self._fence:
            self._fence = ""

    def _add_quote(self, pending: deque[str], indent: int) -> None:
        """Take the lines of a block quote, and convert its content like a page."""
        marker = " " * indent + ">"
        content = []
        while pending and pending[0].startswith(marker):
            content.append(pending.popleft().removeprefix(marker).removeprefix(" "))
        margin = self._leave_folds(indent)
        converted = _Converter(self._links, self._include, self._punctuation).convert("\n".join(content))
        self._lines += (f"{margin}> {line}".rstrip() for line in converted.splitlines())

    def _leave_folds(self, indent: int) -> str:
        """Close the collapsible sections that end before a line, and return the margin that the line keeps."""
        while self._folds and indent < self._folds[-1]:
            self._folds.pop()
        return " " * (indent - len(_INDENT) * len(self._folds))

    def _add_syntax(self, indent: int, text: str) -> None:
        """Convert a line that may be MkDocs syntax, or that is inside a collapsible section."""
        margin = self._leave_folds(indent)
        follows_text = bool(self._lines and self._lines[-1])
        # Comparing the first character is faster than trying each pattern.
        first = text[:1]
        # The padding lets an empty definition match, whose trailing spaces were stripped.
        if first == ":" and follows_text and f"{text}   ".startswith(_DEFINITION):
            self._start_definition(margin)
            body = text[len(_DEFINITION) :].lstrip()
            if body not in {"", APART}:
                self._add_syntax(indent + len(_INDENT), body)
        elif first in "`~" and (fence := _FENCE.match(text)):
            self._fence = fence[0]
            self._lines.append(margin + text)
        elif first in "?!" and (fold := _FOLD.match(text)):
            self._open_fold(fold, indent, margin)
        elif first in "{<" and _is_invisible(text, follows_text=follows_text):
            return
        elif first == "#":
            self._lines.append(margin + self._convert_text(_strip_attributes(text)))
        elif first == "|" and follows_text and self._lines[-1].endswith("|"):  # A table row below the header.
            self._lines.append(margin + self._convert_text(_strip_cell_attributes(text)))
        elif first == "-" and "8<-" in text and not self._is_included:
            self._add_snippet(indent, margin, text)
        else:
            self._lines.append(margin + self._convert_text(text))

    def _open_fold(self, header: re.Match[str], indent: int, margin: str) -> None:
        """Start a collapsible section or an admonition. Its title becomes a paragraph."""
        self._folds.append(indent + len(_INDENT))
        title = header[1]
        if title and not header[0].startswith(_CONTINUED):
            self._lines += [margin + self._convert_text(title), ""]

    def _start_definition(self, margin: str) -> None:
        """Turn the previous line, which is the term, into a list item."""
        term = self._lines.pop().lstrip()
        # A term with an anchor or a link, such as a field, keeps its own line.
        if "{#" not in term and "{ #" not in term and "](" not in term:
            self._joinable_terms.add(len(self._lines))
        self._lines += [f"{margin}- {_strip_attributes(term)}", ""]

    def _join_definition(self, position: int) -> None:
        """Join a term with a one-line definition. A term with a longer one is removed from `_joinable_terms`."""
        # A short entry has four lines: the term, a blank, the definition and a blank.
        next_entry = position + 4
        term, _, *following = self._lines[position : next_entry + 1]
        definition, *rest = following or [""]
        next_text = next((line for line in rest if line), "")
        definition_margin = " " * term.index("-") + _INDENT
        is_one_line = definition.startswith(definition_margin) and not next_text.startswith(definition_margin)
        if not is_one_line:
            self._joinable_terms.remove(position)
            return
        # Consecutive joined terms form a tight list, so the blank line between them goes too.
        end = next_entry if next_entry in self._joinable_terms else next_entry - 1
        self._lines[position:end] = [self._punctuation.label(term, definition.lstrip())]

    def _add_snippet(self, indent: int, margin: str, text: str) -> None:
        """Add the text that a line includes, or the line itself if it only resembles a snippet."""
        line = " " * indent + text
        expanded = self._expand_snippet(line)
        if expanded == line:
            self._lines.append(margin + self._convert_text(text))
            return
        self._is_included = True
        self._add_lines(expanded)
        self._is_included = False

    def _convert_text(self, line: str) -> str:
        """Remove inline attribute lists, and rewrite links."""
        if ".md" in line or _RELATIVE_LINK.search(line):
            return self._links.rewrite(line)
        return _strip_span_attributes(line) if "{" in line and _INLINE_ATTRIBUTES.search(line) else line


def _is_invisible(line: str, *, follows_text: bool) -> bool:
    """Return whether a line has only the attribute list of the paragraph above it, or only empty anchors."""
    if follows_text and _ONLY_ATTRIBUTES.fullmatch(line):
        return True
    return _ONLY_ANCHORS.fullmatch(line) is not None


class _Links:
    """Points the links of one page to the URLs of the files that they name."""

    def __init__(self, src_uri: str, urls: CopyUrls) -> None:
        self._source_folder = posixpath.dirname(src_uri)
        self._urls = urls
        self._found: dict[str, str] = {}

    def rewrite(self, line: str) -> str:
        """Return a line with its links rewritten, and without inline attribute lists."""
        if ATTRIBUTE in line:
            line = _DEFERRED_LINK.sub(lambda link: link["kept"] or self._convert_deferred_link(link), line)
        if definition := _LINK_DEFINITION.fullmatch(line):
            label, target, title = definition.groups()
            return f"{label}{self._recall_url(target)}{title}"
        return _convert_spans(line, self._recall_url)

    def _convert_deferred_link(self, match: re.Match[str]) -> str:
        """Return a Markdown link that leads up to the top of the site, and from there to the page."""
        link = self._urls.resolve(read_deferred_link(match))
        if link is None:
            return match["label"]
        to_top = "../" * (self._urls.folder.count("/") + 1)
        return f"[{match['label']}]({to_top}{link.locale}/{quote(folder_uri(link.src_uri))}{link.fragment})"

    def _recall_url(self, target: str) -> str:
        if target not in self._found:
            self._found[target] = self._find_url(target)
        return self._found[target]

    def _find_url(self, target: str) -> str:
        """As in MkDocs, a target that names no file, such as `../fees/`, is a URL already."""
        parts = _TARGET.fullmatch(target)
        if not parts or not parts["path"] or ":" in parts["path"]:
            return target
        src_uri = posixpath.normpath(posixpath.join(self._source_folder, unquote(parts["path"])))
        url = self._urls.find(src_uri)
        if url is None and src_uri.endswith(".md"):
            url = quote(folder_uri(src_uri)) or "./"
        if url is None:
            return target
        slash = "/" if url.endswith("/") else ""
        return relate_path(f"/{url}", f"/{self._urls.folder}") + slash + parts["rest"]


def _convert_spans(line: str, find_url: Callable[[str], str]) -> str:
    def convert(span: re.Match[str]) -> str:
        if span["target"]:
            return f"]({find_url(span['target'])}{span['title'] or ''})"
        return span["escape"] or span["kept"] or span["url"]

    return _SPANS.sub(convert, line)


@lru_cache(maxsize=1024)
def _strip_span_attributes(line: str) -> str:
    return _convert_spans(line, find_url=str)


@lru_cache(maxsize=1024)
def _strip_attributes(line: str) -> str:
    """Remove the attribute list that ends a heading or a term."""
    text, _, attributes = line.rpartition(" {")
    return text if text and _ONLY_ATTRIBUTES.fullmatch(f"{{{attributes}") else line


def _strip_cell_attributes(row: str) -> str:
    return _CELL_ATTRIBUTES.sub(lambda match: match["kept"] or "", row) if " {" in row else row
