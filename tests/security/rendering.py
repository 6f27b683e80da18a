"""Render each output as the program that shows it would."""

import json
import re
from pathlib import Path

import lxml.html
from markdown_it import MarkdownIt

from tests.support.outputs import Output
from tests.writers.fixture import to_html

COMMONMARK = MarkdownIt("commonmark").enable(["table", "strikethrough"])
COMMONMARK.validateLink = lambda _: True


def list_values(value, key):
    """Return the strings under some key, at any depth."""
    members = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    found = []
    for name, member in members:
        found += [member] if name == key and isinstance(member, str) else list_values(member, key)
    return found


def render(output: Output, file: Path) -> list[str]:
    """Return the HTML that the consumer of an output makes of one of its files."""
    if output.syntax == "html":
        return [file.read_text(encoding="utf-8")] if file.suffix == ".html" else []
    text = file.read_text(encoding="utf-8")
    if str(output) == "hugo":  # Hugo resolves a link's shortcode before it reads the Markdown.
        text = re.sub(r'href="\{\{< ref "([^"]*)" >\}\}', r'href="\1', text)
    if output.syntax == "commonmark":
        return [COMMONMARK.render(text.split("---\n", 2)[2] if text.startswith("---\n") else text)]
    if output.syntax == "python-markdown":
        return [lxml.html.tostring(to_html(text, "site"), encoding="unicode")]
    key = "description" if output.syntax == "source" else "markdownDescription"
    return [COMMONMARK.render(value) for value in list_values(json.loads(text), key)]
