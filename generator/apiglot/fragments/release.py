"""State the release on a generated page.

It is added at build time: in the committed Markdown, each release would change every page.
"""

import re
from html import escape

from apiglot.writers import markdown

_MARKDOWN_TITLE = re.compile(r"\A# .*\n")


def add_release(html: str, release: str) -> str:
    """Return a page or a fragment with the release before its title. Without a release or a title, it is unchanged."""
    content_start = max(html.find("<article"), 0)  # A fragment has no article.
    title = html.find("<h1", content_start)
    if not release or title < 0:
        return html
    return f'{html[:title]}<p class="release"><bdi>{escape(release)}</bdi></p>\n{html[title:]}'


def add_release_to_markdown(text: str, release: str) -> str:
    """Return plain Markdown with the release below its title, or else at its start."""
    if not release:
        return text
    line = f"*{markdown.inline(release)}*\n"
    title = _MARKDOWN_TITLE.match(text)
    return f"{title[0]}\n{line}{text[title.end() :]}" if title else f"{line}\n{text}"
