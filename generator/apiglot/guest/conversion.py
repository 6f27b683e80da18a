"""Convert the Markdown of the page templates to HTML, independently of the host's Markdown extensions."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from markdown import Markdown
from pymdownx.snippets import SnippetMissingError  # type: ignore[import-untyped]

from apiglot.errors import RenderError
from apiglot.fragments.conversion.attributes import UnsupportedSyntaxError
from apiglot.fragments.conversion.blocks import convert_blocks
from apiglot.writers.plain_markdown import strip_front_matter
from apiglot.writers.snippets import Snippet, expand_snippets

_SNIPPETS = "pymdownx.snippets"
_EXTENSIONS = ("admonition", "attr_list", "def_list", "tables", "pymdownx.details", _SNIPPETS, "pymdownx.superfences")
_BLANK_LINE = re.compile(r"^ +$", re.MULTILINE)
_NEEDS_PREPROCESSING = re.compile("8<-|[\t\r\0\x02\x03]")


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

    source = expand_snippets(strip_front_matter(source), include)
    if not _NEEDS_PREPROCESSING.search(source):
        with suppress(UnsupportedSyntaxError):
            return convert_blocks(_BLANK_LINE.sub("", f"\n{source}\n"))
    options = {_SNIPPETS: {"base_path": [str(docs)], "check_paths": True}}
    try:
        return Markdown(extensions=_EXTENSIONS, extension_configs=options).convert(source)
    except SnippetMissingError as error:
        raise RenderError(f"{error}; fix the template") from None
