"""Write translations into a hand-written page. Every other character of the page stays as it is.

`## Fees` becomes `## Тарифи { #fees }`. A translation can have only the tags, links and macros of its own block.
"""

import re
from collections.abc import Iterable, Mapping
from functools import cache, lru_cache
from html.parser import HTMLParser

from markdown import Markdown

from apiglot.text.page_blocks import BlockKind, PageBlock

_BLOCK_START = re.compile(r"\A(\d+(?=[.)] )|(?=[#>]|[-+*:] |---|===|!!!|\?\?\?|:::|///|~~~|\$\$))(.)")
"""Ends with a sign that would start a list, heading, quotation, admonition or directive, as in `1. Januar`."""
_CODE_OR_BAR = re.compile(r"(`+).+?\1|\{\{.*?\}\}|\\.|([|`])")
_DIRECTIVE = re.compile(r"\{\{.*?\}\}|\{%.*?%\}|\{[{%#!*]|[%#]\}|8<")
"""What mkdocs-macros and the extensions for includes read before Markdown does, and so also inside code."""
_FREE_TAGS = frozenset({"em", "/em", "strong", "/strong", "code", "/code", "br", "/br"})
_MARKUP = re.compile(r"[<\[{]|\A\W")
_HAS_ID = re.compile(r"[{: ](?:#|id=)")


def prepare_translation(translation: str, msgid: str, kind: BlockKind) -> str:
    """Return a translation as one line of Markdown, or "" if it adds a tag, link, attribute, macro or include."""
    text = re.sub(r"\s*\n\s*", " ", translation.replace("\r", "\n")).strip()
    if sorted(_DIRECTIVE.findall(text)) != sorted(_DIRECTIVE.findall(msgid)):
        return ""
    if kind == "cell":
        text = _CODE_OR_BAR.sub(lambda match: f"\\{match[2]}" if match[2] else match[0], text)
    if kind == "heading":
        text = re.sub(r"#\Z", "&#35;", text)
    if kind != "title":
        text = _BLOCK_START.sub(lambda match: f"{match[1]}&#{ord(match[2])};", text)
    # Either would take the place of the `]` or `|` that follows, or of a heading's anchor.
    if text.endswith("\\") or (kind == "heading" and text.endswith("}") and not msgid.endswith("}")):
        return ""
    if kind != "label" and not _MARKUP.search(text):
        return text
    tags = _list_tags(text, kind)
    return text if tags and tags <= _list_tags(msgid, kind) | _FREE_TAGS else ""


@lru_cache(maxsize=4096)
def _list_tags(text: str, kind: BlockKind) -> frozenset[str]:
    """Return the tags that a block renders to, with the attributes that a translation must keep."""
    # In a heading and a cell, a final attribute list applies to the block itself.
    templates = {"label": "[{}](#)", "heading": "# {}", "cell": "# {}", "term": "# {}", "title": "# {}"}
    html = _create_renderer().reset().convert(templates.get(kind, "{}").format(text))
    reader = _TagReader()
    reader.feed(html)
    reader.close()
    return frozenset(reader.tags)


class _TagReader(HTMLParser):
    """Reads `<a href="https://a.org" title="A">` as `a href=web`: a link may open a translation of its target."""

    def __init__(self) -> None:
        super().__init__()
        self.tags: set[str] = set()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        parts = [tag]
        for name, value in attrs:
            if name == "href" and str(value).startswith(("https://", "http://")):
                parts.append("href=web")
            elif name not in {"title", "alt"}:
                parts.append(f"{name}={value!r}")
        self.tags.add(" ".join(parts))

    def handle_endtag(self, tag: str) -> None:
        self.tags.add(f"/{tag}")

    def handle_comment(self, data: str) -> None:
        self.tags.add(f"<!--{data}")  # Hooks expand comments such as `<!-- md:version 1.0 -->`.


@cache
def _create_renderer() -> Markdown:
    return Markdown(extensions=["attr_list"])


def rewrite_page(markdown: str, texts: Iterable[tuple[PageBlock, str]], anchors: Mapping[int, str]) -> str:
    """Return a page with new texts, which are in page order. `anchors` has those of headings, by their `start`."""
    parts = []
    position = 0
    for block, text in texts:
        parts += [markdown[position : block.start], block.template.format(text)]
        if block.kind == "heading":
            parts.append(_format_attributes(block.attributes, anchors.get(block.start, "")))
        position = block.end
    return "".join([*parts, markdown[position:]])


def _format_attributes(attributes: str, anchor: str) -> str:
    if not anchor or _HAS_ID.search(attributes):
        return f" {attributes}".rstrip()
    # Without the space, mkdocs-macros would read `{#` as the start of a comment.
    return " ".join(filter(None, (" {", f"#{anchor}", attributes.strip("{:} "), "}")))
