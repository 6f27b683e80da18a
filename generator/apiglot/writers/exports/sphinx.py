"""Adapt a page of the Markdown export to Sphinx.

Sphinx applies smart quotes to everything but Markdown's own code and blocks of HTML. In `<code>` that curls quotes,
joins `--` and removes backslashes. Its themes also let a table grow past the screen.

So `<code>--all</code>` is rewritten as a Markdown code span, and the page gets a style.
"""

import html
import re

_STYLE = (
    "<style>table.docutils td, table.docutils th, code span.pre "
    "{ white-space: normal !important; overflow-wrap: anywhere } "
    "section { overflow-wrap: break-word } "
    "pre code.literal { all: unset !important }</style>"
)
_FENCE = re.compile(r"`{3,}(?!.*`)")
_HTML_BLOCK = re.compile(r"<(?:details|div|ol|pre|table|ul)\b")
_PARTS = re.compile(
    r"(?P<start><pre><code[^>]*>)(?P<block>[^<]*)"  # A code block on one line.
    r"|<code[^>]*>(?P<code>[^<]+)</code>"
    r"|<[^>]*>|\]\([^()]*\)|`[^`]*`"  # Tags, link targets and Markdown's code match only so that they stay.
    r"|(?P<prose>-(?=-\w)|&#92;)"  # The first hyphen of `--all`, or an escaped backslash.
)
# What smart quotes would change: quotes, backslashes, `--` and `...`.
_ALTERED = re.compile(r"[\"'`\\]|--|\.\.\.")
_WORD_BOUNDARY = re.compile(r"( |&#10;)")


def adapt_to_sphinx(page: str) -> str:
    """Return a page whose code survives smart quotes, and whose tables fit the screen."""
    front_matter, separator, body = page.partition("\n---\n") if page.startswith("---\n") else ("", "", page)
    lines = body.split("\n")
    open_fence = ""
    for number, line in enumerate(lines):
        if open_fence:
            if line == open_fence:
                open_fence = ""
        elif opening := _FENCE.match(line):
            open_fence = opening[0]
        elif not (line.startswith("#") or _HTML_BLOCK.match(line)):
            lines[number] = _protect_literals(line)
    body = "\n".join(lines).rstrip("\n")
    return f"{front_matter}{separator}{body}\n\n{_STYLE}\n"


def _protect_literals(line: str) -> str:
    """Rewrite the code, double hyphens and backslashes of a line so that smart quotes do not change them."""

    def format_code(markup: str) -> str:
        code = html.unescape(markup)
        longest_run = max(map(len, re.findall(r"`+", code)), default=0)
        ticks = "`" * (longest_run + 1)
        padding = " " if "`" in code else ""
        if line.startswith("|"):  # A row of a table.
            code = code.replace("|", r"\|")
        return f"{ticks}{padding}{code}{padding}{ticks}"

    def protect(part: re.Match[str]) -> str:
        if part["code"]:
            return format_code(part["code"])
        if part["start"]:
            # Markdown's inline code cannot hold a line break or an indentation.
            words = _WORD_BOUNDARY.split(part["block"])
            safe = (format_code(word) if _ALTERED.search(html.unescape(word)) else word for word in words)
            return part["start"] + "".join(safe)
        # An empty element splits `--` or a backslash from what follows, so smart quotes leave it alone.
        return f"{part[0]}<span></span>" if part["prose"] else part[0]

    return _PARTS.sub(protect, line)
