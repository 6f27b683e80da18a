"""Inline Markdown to HTML.

CommonMark and Python-Markdown disagree on rare input: which characters a backslash escapes, emphasis next to
punctuation, spaces in code spans, encoding in URLs. Text goes to the native parser only if all its markup has a form on
which they agree. Other text goes to Python-Markdown, one line at a time, so one odd sentence does not slow down a page.

The patterns below form a grammar of that common subset, which is called portable. `See [Pod](pod.md) **now**` is
portable, and `_now_` is not. Possessive quantifiers (`++`) and atomic groups (`(?>...)`) prevent backtracking.
"""

import re
from functools import cache

import markdown
import pyromark

from apiglot.fragments.conversion.attributes import (
    ATTRIBUTE_LIST,
    UnsupportedSyntaxError,
    format_attributes,
    parse_attributes,
)
from apiglot.writers.deferred_links import START_TAG
from apiglot.writers.markdown import ORIGINAL_SLOT

_MARKUP = re.compile(r"[\\`*_\[<>&]")
_URL = r"[A-Za-z0-9._~:/?#@$+,;=%-]++"
_CODE = r"`[^`\s][^`\n]*+(?<![\s\\])`(?!`)"
"""A code span in single backticks, without a space at either end or a final backslash."""
_TEXT = (
    r"[^\\`*_\[\]<&!]++"  # Plain characters.
    r"|!(?!\[)"  # A `!` that starts no image.
    r"|\\[*_\[\]()#+.!-]"  # An escape that both parsers know.
    r"|\\(?=[A-Za-z0-9])"  # The backslash of `\d`.
    r"|(?<=[A-Za-z0-9])_++(?=[A-Za-z0-9])"  # The underscore of `page_size`.
    r"|&(?:lt|amp);"
    r"|&(?![#\w])"  # `a & b`
    r"|<(?=[ =] ?[\w ])"  # `a <= b`
)
"""Literal text: plain characters, or a special one that cannot start markup."""
_NO_BRACE = r"(?!\{)"
_NO_LATER_BRACE = r"(?![^`*\[]*\})"
"""No further `}` follows before the next code span, emphasis or link."""
_OPTIONAL_ATTRIBUTES = rf"(?:{ATTRIBUTE_LIST}{_NO_LATER_BRACE}|{_NO_BRACE})"
"""After an element: an attribute list such as `{.warn}`, or no opening brace at all."""
_LINK = (
    rf"\[(?>(?:{_CODE}{_NO_BRACE}|{_TEXT})+)\]\({_URL}\){_OPTIONAL_ATTRIBUTES}"  # `[Pod](pod.md)`
    rf"|<https?://{_URL}>{_NO_BRACE}"  # `<https://example.org>`
)
_SPAN = (
    rf"{_TEXT}|{_CODE}{_NO_BRACE}|{_LINK}"
    rf"|\[(?>(?:{_TEXT})*)\](?!\()"  # Brackets that are no link: `[0]`
    rf"|{ORIGINAL_SLOT}{_NO_BRACE}"  # The empty element for a translation's original.
)
_EMPHASIS = "|".join(
    rf"(?<![^ (]){mark}(?!\s)"  # The opening mark: at the start, or after a space or `(`.
    rf"(?>(?:{_SPAN})+)"
    rf"(?<![\s*]){mark}(?![^ \n{{.,:;)])"  # The closing mark: at the end, or before a space or punctuation.
    rf"{_OPTIONAL_ATTRIBUTES}"
    for mark in (r"\*", r"\*\*")
)
"""`*one*` or `**two**` around whole words, without further emphasis inside."""
_PORTABLE = re.compile(rf"{_SPAN}|{_EMPHASIS}")
"""One piece of text or markup that both parsers read in the same way."""
_LIST_AFTER_ELEMENT = re.compile(rf"</(a|em|strong)>({ATTRIBUTE_LIST})")
"""`</em>{.warn}`: CommonMark has no attribute lists, so it leaves them as text."""
_PLAIN_HTML = re.compile(
    r"&#?\w+;"  # `&lt;`
    r"|</?(?:del|em|ins|span|strong)>"  # `<del>`, `</span>`
    r'|<span (?:lang="[\w-]+"|(?:id|data-original)="[\w.~$-]+")>'  # `<span lang="en">`
    rf"|{START_TAG}|</a>"  # A link that gets its URL after the conversion.
)
"""Entities, and the tags of emphasis, a word diff or an original: raw HTML without URLs or anchors."""
_PREFIX = "x "
"""Put before a text so that neither parser takes its start for block syntax."""
_CONTENT = slice(len(f"<p>{_PREFIX}"), -len("</p>"))


def convert_inline(text: str) -> str:
    """Return the HTML for the content of one paragraph, heading, term or table cell.

    Raises:
        UnsupportedSyntaxError: The text contains raw HTML or an image, which MkDocs treats specially.
    """
    if not _MARKUP.search(text):
        return text
    # Anything that remains is outside the common subset.
    if _PORTABLE.sub("", text):
        return _convert_with_python_markdown(text)
    html = pyromark.html(_PREFIX + text).rstrip("\n")[_CONTENT]
    return _apply_attribute_lists(html) if ">{" in html else html


def _apply_attribute_lists(html: str) -> str:
    """Move each attribute list into the start tag of the element that it follows.

    >>> _apply_attribute_lists("<em>beta</em>{.warn}")
    '<em class="warn">beta</em>'
    """
    done = ""
    position = 0
    for match in _LIST_AFTER_ELEMENT.finditer(html):
        tag, attribute_list = match.groups()
        done += html[position : match.start()]
        position = match.end()
        # Portable markup never nests an element in one of the same name.
        before, _, element = done.rpartition(f"<{tag}")
        # Only a link has an attribute already: ` href="pod.md"`.
        href, _, content = element.partition(">")
        attributes = {"href": href.split('"')[1]} if href else {}
        attributes |= parse_attributes(attribute_list)
        done = f"{before}<{tag}{format_attributes(attributes)}>{content}</{tag}>"
    return done + html[position:]


def _convert_with_python_markdown(text: str) -> str:
    parser = _python_markdown().reset()
    html = parser.convert(_PREFIX + text)
    has_raw_html = not all(_PLAIN_HTML.fullmatch(str(block)) for block in parser.htmlStash.rawHtmlBlocks)
    if has_raw_html or "<img" in html or not html.startswith(f"<p>{_PREFIX}"):
        raise UnsupportedSyntaxError(text)
    return html[_CONTENT]


@cache
def _python_markdown() -> markdown.Markdown:
    # The tables extension makes `\|` an escape everywhere.
    return markdown.Markdown(extensions=["attr_list", "tables"])
