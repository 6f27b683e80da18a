"""Convert the Markdown of the page templates to HTML without an MkDocs build."""

import re
from contextlib import suppress
from pathlib import Path

from markdown import Markdown

from apiglot.errors import RenderError
from apiglot.fragments.conversion.attributes import UnsupportedSyntaxError
from apiglot.fragments.conversion.blocks import convert_blocks

_SNIPPETS = "pymdownx.snippets"
EXTENSIONS = ("admonition", "attr_list", "def_list", "tables", "pymdownx.details", "pymdownx.superfences")
_BLANK_LINE = re.compile(r"^ +$", re.MULTILINE)
_NEEDS_PREPROCESSING = re.compile("8<-|[\t\r\0\x02\x03]")
"""A snippet marker, `--8<--`, or a control character. Only Python-Markdown handles those."""


def convert_markdown(source: str, docs: Path | None = None) -> str:
    """Return the HTML of a page.

    Args:
        source: Markdown without front matter.
        docs: The directory of the files that it may include. Without one, no file is read.

    Raises:
        RenderError: An included file is missing.
    """
    if not _NEEDS_PREPROCESSING.search(source):
        with suppress(UnsupportedSyntaxError):
            return convert_blocks(_BLANK_LINE.sub("", f"\n{source}\n"))
    # It loads an HTTP client, which is slow.
    from pymdownx.snippets import SnippetMissingError  # type: ignore[import-untyped]  # noqa: PLC0415

    options = {_SNIPPETS: {"base_path": [str(docs)], "check_paths": True}} if docs else {}
    extensions = (*EXTENSIONS, _SNIPPETS) if docs else EXTENSIONS
    try:
        return Markdown(extensions=extensions, extension_configs=options).convert(source)
    except SnippetMissingError as error:
        raise RenderError(f"{error}; fix the template") from None
