"""Write translations into a guide. Every other character of the page stays as it is.

`## Fees` becomes `## Тарифи { #fees }`, so that links to the heading work in every language.
"""

import re
from collections.abc import Iterable, Mapping

from apiglot.text.guides.blocks import GuideBlock
from apiglot.text.guides.marks import LIST_MARKER
from apiglot.text.guides.markup import TOKEN, join_lines
from apiglot.text.guides.signs import escape_signs
from apiglot.text.literals import CODE_SPAN
from apiglot.text.translated.emphasis import spell_touching_emphasis

_BLOCK_START = re.compile(
    r"\A(?P<macros>(?:\{\{.*?\}\}+\s*)*)"  # They can be empty.
    r"(?P<before>(?:\d+|[A-Za-z]|[ivxlcdm]+|[IVXLCDM]+)(?=[.)](?: |\Z))"  # `1. Januar`, or `z. B.` with fancylists
    r"|\*?\[[^\]]*\] ?(?=:)"  # `[Hinweis]: gratis`, which would define a link or an abbreviation.
    r"|\*?(?=\[[^\]]*\Z)"  # The start of such a definition, which the line after a hard break could end.
    r"|(?=[-=*_+:| ]+\Z)"  # A rule, or the line below a heading or a table's header.
    r"|(?=[#>]|[-+*:] |---|===|!!!|\?\?\?|:::|///|~~~|\$\$))"
    r"(?P<sign>.)"
)
"""Ends with a sign that would start a list, heading, quotation, admonition or directive."""
_BAR = re.compile(rf"\\.|{CODE_SPAN}|\{{\{{.*?\}}\}}|(?P<sign>\|)")
"""Captures a `|` that would end a cell."""
_BRACKET = re.compile(rf"\\.|{CODE_SPAN}|\{{\{{.*?\}}\}}|(?P<sign>[\[\]])")
"""Captures a bracket that could end the text of a link."""
_TOOLTIP_END = re.compile(r"""\{\{.*?\}\}+|(?P<sign>["'()|])""")
"""Captures a sign that could end a tooltip, its link or its cell."""
_FINAL_HASH = re.compile(r"(?<!\\)#\Z")
"""The end of `Client für C#`, which would be the closing mark of a heading."""
_LOOSE_UNDERSCORE = re.compile(r"(?<![^\W_])_")
"""Finds one in `the-__init__-method`, where Markdown would see emphasis before it reads the attribute list."""
_HARD_BREAK = re.compile(r"(?<!\\)\\\n[ \t>]*")
"""A backslash at the end of a line, which pymdownx.escapeall can read, with the margin of the next line."""
_HARD_BREAK_OR_MARKER = re.compile(f"{_HARD_BREAK.pattern}|{LIST_MARKER.pattern}")
_AFTER_HTML = re.compile(r"<!--.*--> *")
"""A comment that starts a line, and so is no part of the paragraph after it."""
_HAS_ID = re.compile(r"[{: ](?:#|id=)")
"""The id in `{ #fees }` or `{: id=fees }`."""


def format_translation(translation: str, block: GuideBlock, markdown: str) -> str:
    """Return the Markdown for a translation that markup.py accepts. It stays inside its block of the page."""
    text = join_lines(translation)
    if block.kind not in {"image", "tooltip"}:  # These become attributes, which would show a tag.
        text = spell_touching_emphasis(text, block.msgid, TOKEN)
    text = escape_signs(text, block.msgid, takes_attributes=block.kind in {"heading", "cell", "term"})
    text = _keep_outer_space(text, block.msgid)
    match block.kind:
        case "title" | "tab":
            return text  # No block can start inside its quotes.
        case "tooltip":
            return _TOOLTIP_END.sub(_escape_as_entity, text)
        case "link" | "image":
            # Either can be alone in a cell.
            return _BAR.sub(_escape_as_entity, _BRACKET.sub(_escape_sign, text))
        case "cell":
            text = _BAR.sub(_escape_sign, text)
        case "heading":
            text = _FINAL_HASH.sub("&#35;", text)
    return _break_lines(text, block.read(markdown))


def _keep_outer_space(text: str, msgid: str) -> str:
    """Pad a translation that has moved `{{- name -}}` to an end, where it would remove the space between blocks."""
    if text.startswith("{{-") and not msgid.startswith("{{-"):
        text = f"&#32;{text}"
    if text.endswith("-}}") and not msgid.endswith("-}}"):
        text = f"{text}&#32;"
    return text


def _break_lines(text: str, written: str) -> str:
    """Restore the line breaks that the site may read in the source text, which a msgid has as spaces.

    The site decides, for both texts alike, whether `a. Plug it in` is a list, and a final backslash a line break.
    """
    starts = [match[0] for match in _HARD_BREAK.finditer(written)]
    result = ""
    first_marker = LIST_MARKER.match(written)
    if first_marker and text.startswith(f"{first_marker[0].strip()} "):
        result, text = first_marker[0], text.removeprefix(first_marker[0].strip()).lstrip(" ")
        starts = [match[0] for match in _HARD_BREAK_OR_MARKER.finditer(written, first_marker.end())]
    for start in starts:
        in_one_line = "\\ " if start.startswith("\\") else f" {start.split()[-1].lstrip('>')} "
        line, found, rest = text.partition(in_one_line)
        if found:
            result += _escape_block_start(line) + start
            text = rest.lstrip(" ")
    return result + _escape_block_start(text)


def _escape_block_start(line: str) -> str:
    # A backslash does not escape all of these signs.
    return _BLOCK_START.sub(lambda match: f"{match['macros']}{match['before']}&#{ord(match['sign'])};", line)


def _escape_sign(match: re.Match[str]) -> str:
    return f"\\{match['sign']}" if match["sign"] else match[0]


def _escape_as_entity(match: re.Match[str]) -> str:
    return f"&#{ord(match['sign'])};" if match["sign"] else match[0]


def rewrite_guide(markdown: str, texts: Iterable[tuple[GuideBlock, str]], anchors: Mapping[int, str]) -> str:
    """Return a page with new texts, which are in page order. `anchors` has those of headings, by their `start`."""
    parts = []
    position = 0
    for block, text in texts:
        # A block in the source language has its comments in their places.
        before, after = ("", "") if "<!--" in re.sub(CODE_SPAN, "", text) else block.comments
        if "&" in text and _AFTER_HTML.fullmatch(markdown, markdown.rfind("\n", 0, block.start) + 1, block.start):
            before = "\n"  # Python-Markdown loses each entity on the rest of that line.
        parts += [markdown[position : block.start], before, block.template.format(text), after]
        if block.kind == "heading":
            parts.append(_format_attributes(block.attributes, anchors.get(block.start, "")))
        position = block.end
    parts.append(markdown[position:])
    return "".join(parts)


def _format_attributes(attributes: str, anchor: str) -> str:
    """Return the attribute list of a heading, after a space. An id that the author wrote stays."""
    if not anchor or _HAS_ID.search(attributes):
        return f" {attributes}".rstrip()
    if _LOOSE_UNDERSCORE.search(anchor):
        anchor = anchor.replace("_", r"\_")
    others = attributes.strip("{:} ")
    # pymdownx.magiclink would turn the start of `#401-errors` into a link to an issue.
    name = f"id={anchor}" if anchor[:1].isdigit() else f"#{anchor}"
    # Without the space, mkdocs-macros would read `{#` as the start of a comment.
    return f" {{ {name} {others} }}" if others else f" {{ {name} }}"
