"""Convert the Markdown of the page templates to HTML, independently of the host's Markdown extensions."""

from collections.abc import Mapping
from pathlib import Path

from apiglot.fragments.conversion.standalone import convert_markdown
from apiglot.writers.pages.plain_markdown import strip_front_matter
from apiglot.writers.pages.snippets import Snippet, expand_snippets


def convert_page(source: str, partials: Mapping[str, str], docs: Path) -> str:
    """Return a page's HTML.

    Args:
        source: The output of a page template.
        partials: The generated files that it can include, by path.
        docs: The directory of other files that a template override includes.

    Raises:
        RenderError: An included file is missing.
    """

    def include(snippet: Snippet) -> str | None:
        return snippet.select(partials[snippet.path]) if snippet.path in partials else None

    return convert_markdown(expand_snippets(strip_front_matter(source), include), docs)
