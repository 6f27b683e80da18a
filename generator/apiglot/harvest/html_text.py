r"""Parse Markdown or HTML pages, and convert their elements to the plain syntax of descriptions.

>>> extract_text([parse_page("<p>One of:</p><ul><li><code>On</code></li></ul>")])
'One of:\n\n* `On`'
"""

import re
from collections.abc import Iterable, Iterator

from lxml import html
from lxml.html import HtmlElement, defs
from markdown_it import MarkdownIt

type Node = HtmlElement | str

# Translators indent freely, so indented text is not code, and `---` below a line does not make it a heading.
_MARKDOWN = MarkdownIt("commonmark").disable(["code", "lheading"]).enable("table")
# Hugo's `{{< ref "lamp" >}}` or `{{< glossary_tooltip text="Pod" >}}`. The next pattern finds the quoted text.
_SHORTCODE = re.compile(r"\{\{[<%]\s*(?P<name>[\w-]*)(?P<rest>[^{}]*)[%>]\}\}")
_SHORTCODE_TEXT = re.compile(r'(?:text=|^\s*)"([^"]*)"')
_TAG_START = re.compile(r"</?(?P<name>[A-Za-z][\w:.-]*)")
# Word processors write `<o:p>`. The names that are left out count as placeholders, as in `<address>:<port>`.
_HTML_TAGS = (defs.tags | {"main", "svg", "o:p"}) - {"label", "object", "map", "source", "address", "time"}
_SOURCE = "data-markdown"
_PARSER = html.HTMLParser(encoding="utf-8")
_BLOCKS = frozenset(
    {"p", "div", "section", "blockquote", "table", "tr", "dl", "dt", "dd", "h1", "h2", "h3", "h4", "h5"}
)
_INVISIBLE = frozenset({"script", "style", "head", "nav", "noscript"})
_EMPHASIS = {"em": "*", "strong": "**"}
_CJK = "\u2e80-\ua4cf\uf900-\ufaff\uff00-\uffef"
_CJK_PUNCTUATION = "\u3000-\u303f\uff00-\uff0f\uff1a-\uff20"
# Chinese and Japanese have no spaces between words, so the line break in `灯的\n功率` must not become one.
_CJK_LINE_BREAK = re.compile(
    rf"(?<=[{_CJK}])\s*\n\s*(?=[{_CJK}])"  # between two characters
    rf"|(?<=[{_CJK_PUNCTUATION}])\s*\n\s*"  # after punctuation
    rf"|\s*\n\s*(?=[{_CJK_PUNCTUATION}])"  # before punctuation
)
# The break before a bullet that was left as text: `One of:\n- On`. A full-width colon needs no line break.
_BEFORE_BULLET = re.compile(r"(?:\s*\n\s*|(?<=\uff1a)\s*)(?=[-*•] \S)")
_KEPT_BREAK = "\x00"
"""Stands for such a break while white space is collapsed."""


def is_html(text: str) -> bool:
    """Return whether a page is an HTML document rather than Markdown."""
    return bool(re.match(r"\s*(?:<\?xml|<!doctype|<html)", text, re.IGNORECASE))


def parse_page(text: str, *, keep_source: bool = False) -> HtmlElement:
    """Parse a page. A Hugo shortcode is replaced by its URL or text argument.

    With `keep_source`, `read_source` returns the Markdown of each top-level block.
    """
    text = _SHORTCODE.sub(_read_shortcode_text, text)
    if not is_html(text):
        text = _TAG_START.sub(_escape_placeholder, _convert_markdown(text, keep_source=keep_source))
    return html.document_fromstring(f"<div>{text}</div>".encode(), parser=_PARSER)


def _read_shortcode_text(shortcode: re.Match[str]) -> str:
    argument = _SHORTCODE_TEXT.search(shortcode["rest"])
    return argument[1] if argument else ""


def read_source(element: HtmlElement) -> str:
    """Return the Markdown of a block with the blank lines below it, or "" if the page has the block as HTML."""
    # The attributes of a fence go to its `<code>`.
    return "".join(element.xpath(f"@{_SOURCE} | self::pre/code/@{_SOURCE}"))


def _convert_markdown(text: str, *, keep_source: bool) -> str:
    blocks = _MARKDOWN.parse(text)
    if keep_source:
        lines = text.split("\n")
        starts = [(block.map[0], block) for block in blocks if block.level == 0 and block.map]
        ends = [start for start, _ in starts[1:]] + [len(lines)]
        for (start, block), end in zip(starts, ends, strict=False):
            block.attrSet(_SOURCE, "\n".join(lines[start:end]) + "\n")
    for block in blocks:
        for token in block.children or ():
            if token.markup == "__":  # Part of a name such as __dot__, not bold text.
                token.type = "text"
                token.content = token.markup
    return str(_MARKDOWN.renderer.render(blocks, _MARKDOWN.options, {}))


def _escape_placeholder(tag: re.Match[str]) -> str:
    """Escape a placeholder such as `<name>`, which would disappear as an unknown element."""
    return tag[0] if tag["name"].lower() in _HTML_TAGS else tag[0].replace("<", "&lt;")


def iter_nodes(element: HtmlElement) -> Iterator[Node]:
    """Yield the children of an element and the texts between them."""
    yield element.text or ""
    for child in element:
        yield child
        yield child.tail or ""


def is_skipped(element: HtmlElement) -> bool:
    """Return whether an element is invisible, or is something that Apiglot's own exports add to a description."""
    is_comment = not isinstance(element.tag, str)
    return is_comment or element.tag in _INVISIBLE or element.get("class") == "facts"


def extract_text(nodes: Iterable[Node]) -> str:
    """Return the visible text: paragraphs, `* items`, and code in backticks."""
    text = "".join(map(_render, nodes))
    # Drop trailing spaces and a single leading one. A longer indentation belongs to a list or to code.
    text = re.sub(r" +$|(?<=\n) (?=\S)", "", text, flags=re.MULTILINE)
    text = re.sub(r"(?<=\S) {2,}", " ", text)
    return re.sub(r"\n{3,}", "\n\n", text).strip()


def extract_comments(element: HtmlElement) -> str:
    """Return the text of the comments in an element."""
    comments = (node.text or "" for node in element.iter() if not isinstance(node.tag, str))
    return "\n\n".join(extract_text([parse_page(text)]) for text in comments if text.strip())


def _render(node: Node) -> str:
    if isinstance(node, str):
        unwrapped = _CJK_LINE_BREAK.sub("", _BEFORE_BULLET.sub(_KEPT_BREAK, node))
        return re.sub(r"\s+", " ", unwrapped).replace(_KEPT_BREAK, "\n")
    if is_skipped(node):
        return ""
    tag = str(node.tag)
    text = "".join(map(_render, iter_nodes(node)))
    if tag == "br":
        text = "\n"
    elif tag == "pre":
        text = "\n\n```\n" + node.text_content().strip("\n") + "\n```\n\n"
    elif tag == "code":
        code = " ".join(node.text_content().split())
        text = f"`{code}`" if code else ""
    elif tag == "a":
        text = _render_link(text, node.get("href") or "")
    elif tag in _EMPHASIS:
        # Markdown reads two literal asterisks, as in "*" or "*/scale", as emphasis. Restore them.
        text = _EMPHASIS[tag] + text + _EMPHASIS[tag]
    elif tag == "li":
        # Indent the item's further lines, except blank ones and those with a bullet that was left as text.
        indented = re.sub(r"\n(?![-•] )(?=[^\n])", "\n  ", text.strip())
        # Markdown reads an item that is indented too far as part of the previous one.
        text = "\n* " + indented.replace("\n- ", "\n* ")
    elif tag in {"ul", "ol"} or tag in _BLOCKS:
        is_nested_list = tag in {"ul", "ol"} and node.getparent().tag == "li"
        text = f"{text}\n\n" if is_nested_list else f"\n\n{text}\n\n"
    return text


def _render_link(text: str, url: str) -> str:
    """Return a Markdown link, or only the text of a link within the reference."""
    if "://" in text or not url.startswith(("http://", "https://", "/")) or not text.strip():
        return text
    return f"[{text.strip()}]({url})"
