"""Escape the markup that a translation has and its CommonMark source lacks, and undo that for a harvest.

The escapes are character references. Unlike backslashes, they also work inside HTML and after a URL.

This is a sanitizer whose allowlist is the source's own markup, with code, bold and safe links:

>>> source = SourceMarkup(["Set <b>it</b>."], ("en", "de"))
>>> escape_markup("Setze <b>die</b> <Zeit>.", source, starts_line=True, trusts_code=True)
'Setze <b>die</b> &lt;Zeit>.'

inserting.py renders the result to verify it. `has_certain_code` explains why backticks cannot always be trusted.
"""

import html
import re
from collections.abc import Iterator
from string import punctuation
from typing import Any

import pyromark

from apiglot.text.translated.rendered_markup import OPTIONS, SourceMarkup

# A code span, between two equally long runs of backticks.
_CODE = r"(?P<fence>`++)(?P<code>.+?)(?<!`)(?P=fence)(?!`)"
# A backslash before ASCII punctuation: `\*`.
_ESCAPE = r"(?P<escape>\\[!-/:-@\[-`{-~])"
_REFERENCE = r"(?P<reference>&#?\w{1,32};)"
# ` open`, ` width=5` or ` alt="A lamp"`.
_ATTRIBUTE = r"""\s+[A-Za-z_:][\w.:-]*(?:\s*=\s*(?:[^\s"'=<>`]+|'[^']*'|"[^"]*"))?"""
# The target of `[a](<b c>)` or `[a](/b_(c))`, and the title that may follow it.
_LINK_TARGET = r"<(?P<enclosed>[^<>]*)>|(?P<target>(?:[^\s()]|\([^\s()]*\))*)"
_LINK_TITLE = r""" +(?:"[^"]*"|'[^']*')"""
_WEB_HOST = r"(?i:(?:https?|ftp)://|www\.)[\w.:@-]*\w"  # `https://a.org`, `www.a.org`
_MAIL_ADDRESS = r"(?<![\w.+-])[A-Za-z0-9._+-]+@[\w-]+(?:\.[\w-]+)+"  # `me@a.org`
_URL_PATH = r"/[A-Za-z0-9/_.~*%+-]*"
# Anything that can be inline markup.
_TOKEN = re.compile(
    rf"{_ESCAPE}|{_CODE}|{_REFERENCE}"
    rf"|(?P<tag><[A-Za-z][A-Za-z0-9-]*(?:{_ATTRIBUTE})*\s*/?>|<!--[^<>]*-->)"  # `<b>`, `<!-- a -->`
    r"|</(?P<end_tag>[A-Za-z][A-Za-z0-9-]*)\s*>"  # `</b>`
    r"|<(?P<autolink>[^\s<>]*[:@][^\s<>]*)>"  # `<https://a.org>`, `<me@a.org>`
    rf"|(?<=\])\( *(?:{_LINK_TARGET})(?:{_LINK_TITLE})? *\)"  # The parentheses of `[a](/b "Title")`.
    # GitHub's dialect, which most renderers read, links an address without any markup.
    rf"|(?P<address>{_WEB_HOST}|{_MAIL_ADDRESS})(?:{_URL_PATH})?"
    # Markup that the text after the translation could complete: backticks, `<b`, `](` or a final backslash.
    r"|(?P<unfinished>`+|<(?=[A-Za-z/!?]|\Z)|(?<=\])\(|\\\Z)"
    # Characters that are markup only with a partner: `~struck~`, `![image](a.png)`.
    r"|(?P<paired>~|!(?=\[))"
)
_LINE_START = re.compile(
    r"(?:\d{1,9}(?=[.)](?:\s|\Z))"  # `1.`
    r"|\[(?:\\.|[^\]\\])*\](?=:)"  # `[1]:`
    r"|(?=>|~~~|\[[ xX]\] "  # a quotation, a fence or a task
    r"|(?:#{1,6}|[-+*])(?:\s|\Z)"  # a heading or a bullet
    r"|[-=*_:|\s]+\Z))."  # a rule, or the line below a heading or a table's header
)
"""Ends with the character that starts a block, which is the one to escape."""
# A link definition, such as `[1]: /guide`.
_DEFINITION = re.compile(r"\[[^\]]*\]: *\S+")
_STRUCK = re.compile(r"~[^\s~](?:.*[^\s~])?~")  # `~struck out~`
_TAG_OR_LINK = re.compile(r"<(?:[A-Za-z/!?]|[^\s<>]*@)|\]\(")
"""The start of a tag, or of a link's target."""
_NESTED_SIGNS = re.compile(r"[<>\[\]`\\]")
_CODE_SPAN = re.compile(rf"{_ESCAPE}|{_CODE}|`+", re.DOTALL)
# A backtick or backslash that Redoc reads as part of a URL, or a backtick after a tilde.
_SWALLOWED = re.compile(r"(?:://|www\.)[^\s<]*[`\\]|~`", re.IGNORECASE)
_OPENING_AND_CLOSING = ((r"\*", r"\*"), (r"(?<![^\W_])_", "_"), ("~", "~"), (r"\[", r"[\]`]"))
"""Signs that open something in prose, each with those that could close it inside code."""
# What `unescape_markup` undoes: `&#42;`, `<code>&lt;a&gt;</code>`. Escapes, code and tags match only to be skipped.
_ESCAPED = re.compile(rf"{_ESCAPE}|{_CODE}|<code>(?P<element>[^<>]*&[^<>]*)</code>|<[A-Za-z][^<>]*>|{_REFERENCE}")
_PLACEHOLDER = re.compile(r"\\<(?!(?i:script|style)>)\w+>")
"""An escaped tag that would do nothing even in a renderer that missed the backslash."""
# The start of `![a](b.png)`. The reference `![a][1]` has no URL.
_IMAGE = re.compile(r"!\[[^\[\]]*\](?:\( *<?(?P<url>(?:[^\s()<>]|\([^\s()]*\))*))?")
# `(POST /uploads)` or `</br>`.
_ENCLOSED = re.compile(r"\([^()<>\[\]`\\]*\)|<[^<>]*>")
# The colon of `[1]: /guide`, with the target as its group.
_DEFINED_TARGET = re.compile(r"(?<=\]):(?= *<?([^\s>]*))")
_FENCED = re.compile(r"```[\w+#.-]*\n(?:(?!```).)*\n```", re.DOTALL)
_NAMES = {"<": "&lt;", ">": "&gt;", "&": "&amp;"}


def escape_markup(text: str, source: SourceMarkup, *, starts_line: bool, trusts_code: bool) -> str:
    """Return one line of a translation, in which only the markup of its source works.

    Args:
        text: The translation of a paragraph, list item, heading or cell.
        source: The description that it goes into.
        starts_line: Whether its first sign could start a block.
        trusts_code: Whether backticks and backslashes are enough to keep a tag or a link from working.
    """
    escaped = _escape_tokens(text, source, trusts_code=trusts_code)
    marker = _LINE_START.match(escaped) if starts_line else None
    if marker and not _is_source_definition(escaped, source):
        escaped = _escape_at(escaped, marker.end() - 1, source)
    return escaped if source.has_any("em") else _escape_emphasis(escaped, source)


def escape_description(text: str, source: SourceMarkup, *, trusts_code: bool) -> str:
    """Return a translation with its own blocks and emphasis, in which foreign HTML and unsafe links are text."""

    def escape_definition(colon: re.Match[str]) -> str:
        # Without a colon, or an escape that could hide one, a target has no scheme.
        is_safe = re.fullmatch(r"[^:&\\]+", colon[1]) or source.allows_link(colon[1])
        return ":" if is_safe else _encode(":", source)

    inert_lines = _find_inert_code(text, source, trusts_code=trusts_code)
    lines = text.split("\n")
    for number, line in enumerate(lines):
        if number not in inert_lines:
            # A final backslash is a line break, which an unsegmented description may have.
            body = line.rstrip("\\")
            escaped = _escape_tokens(body, source, trusts_code=trusts_code, is_unsegmented=True)
            lines[number] = _DEFINED_TARGET.sub(escape_definition, escaped) + line[len(body) :]
    return "\n".join(lines)


def _find_inert_code(text: str, source: SourceMarkup, *, trusts_code: bool) -> set[int]:
    """Return the lines of the code blocks that every renderer shows as code, or that are harmless as prose."""
    inert_lines = set()
    for first_line, block in _iter_code_blocks(text):
        is_certain_code = trusts_code and _FENCED.fullmatch(block)
        is_copied = block in source.text
        for number, line in enumerate(block.split("\n"), first_line):
            if is_certain_code or is_copied or _is_harmless_as_prose(line):
                inert_lines.add(number)
    return inert_lines


def _iter_code_blocks(text: str) -> Iterator[tuple[int, str]]:
    """Yield the index of the first line of each code block, and its whole lines."""
    data = text.encode()  # The parser counts bytes.
    events: Any = pyromark.events_with_range(text, options=OPTIONS)
    for event, span in events:
        if event == {"End": "CodeBlock"}:
            line_start = data.rfind(b"\n", 0, span["start"]) + 1
            block = data[line_start : span["end"]].decode().rstrip("\n")
            yield data.count(b"\n", 0, line_start), block


def _is_harmless_as_prose(line: str) -> bool:
    """Return whether a line has no tag, link or link definition."""
    return not _TAG_OR_LINK.search(line) and "]:" not in line


def _escape_tokens(text: str, source: SourceMarkup, *, trusts_code: bool, is_unsegmented: bool = False) -> str:
    parts = []
    position = 0
    while token := _TOKEN.search(text, position):
        parts.append(text[position : token.start()])
        # An unsegmented description is written as Markdown, so its `&nbsp;` and `~~struck~~` are intended.
        if is_unsegmented and (token["reference"] or token[0] == "~"):
            replacement, position = token[0], token.end()
        else:
            replacement, position = _escape_token(token, source, trusts_code=trusts_code)
        parts.append(replacement)
    return "".join([*parts, text[position:]])


def _escape_token(token: re.Match[str], source: SourceMarkup, *, trusts_code: bool) -> tuple[str, int]:
    """Return what to write for a token, or for its first sign, and where to go on reading."""
    typed = token[0]
    if not trusts_code and token["code"] and _has_active_code(token["code"], source):
        return _write_code_element(token["code"], source), token.end()
    if not trusts_code and typed == "\\<" and not _starts_source_placeholder(token, source):
        return _encode("<", source), token.end()
    is_harmless = token["escape"] or token["code"] or _is_break_or_code_tag(token)
    if is_harmless or _is_allowed(token, source) or _is_copied_broken_markup(token, source):
        return typed, token.end()
    if token["unfinished"]:
        return _encode(typed, source), token.end()

    # One escape disables the token. What follows it is read again, because it can hold further tokens.
    position = _find_address_separator(typed) if token["address"] else 0
    return typed[:position] + _encode(typed[position], source), token.start() + position + 1


def _has_active_code(code: str, source: SourceMarkup) -> bool:
    r"""Return whether code has a tag or a link, other than a placeholder of the source such as `\<name>`."""
    added = _PLACEHOLDER.sub(lambda tag: " " if tag[0] in source.text else tag[0], code)
    return bool(_TAG_OR_LINK.search(added))


def _starts_source_placeholder(token: re.Match[str], source: SourceMarkup) -> bool:
    placeholder = _PLACEHOLDER.match(token.string, token.start())
    return placeholder is not None and placeholder[0] in source.text


def _find_address_separator(address: str) -> int:
    """Return the position of the character without which a renderer does not link an address."""
    if "://" in address:
        return address.index("://")
    return address.index("." if address.lower().startswith("www.") else "@")


def _is_break_or_code_tag(token: re.Match[str]) -> bool:
    """Return whether a tag only spells a line break or a code span, which any translation may have."""
    if token[0] in {"<code>", "</code>"}:
        return token.string.count("<code>") == token.string.count("</code>")
    return token[0] in {"<br>", "<br/>", "<br />"}


def _is_copied_broken_markup(token: re.Match[str], source: SourceMarkup) -> bool:
    """Return whether the source's prose has the same broken link or tag, such as `](POST /uploads)` or `</br>`."""
    copy = _ENCLOSED.match(token.string, token.start())
    if copy is None or copy.end() < token.end():
        return False
    markup = "]" + copy[0] if copy[0].startswith("(") else copy[0]
    source_prose = _CODE_SPAN.sub(" ", source.text)
    return markup in source_prose


def _is_allowed(token: re.Match[str], source: SourceMarkup) -> bool:
    """Return whether a token can stay: the source has such markup, it is a safe link, or it has no effect."""
    typed = token[0]
    if token["reference"]:
        return typed in source.text or html.unescape(typed) == typed
    if token["address"]:
        is_safe = source.allows_link(typed if "://" in typed else f"https://{typed}")
        whole_address = rf"(?<![\w.-]){re.escape(token['address'])}(?!\.?[\w-])"
        return is_safe or bool(re.search(whole_address, source.text))
    if typed == "!":
        image = _IMAGE.match(token.string, token.start())
        url = image["url"] if image else None
        return source.has_image(html.unescape(url)) if url else source.has_any("img")
    if typed == "~":
        return source.has_any("del") or not _STRUCK.search(token.string)
    if token["end_tag"]:
        name = token["end_tag"].lower()
        return source.has_any(name) and f"<{name}" in source.text.lower()
    return not token["unfinished"] and _is_source_tag_or_link(token, source)


def _is_source_tag_or_link(token: re.Match[str], source: SourceMarkup) -> bool:
    typed = token[0]
    # A renderer that does not see the tag or the link would read what is inside it.
    if _NESTED_SIGNS.search(typed[1:-1]) and typed not in source.text:
        return False
    if token["tag"]:
        return source.has_tag(typed)
    target = html.unescape(token["autolink"] or token["enclosed"] or token["target"] or "")
    if token["autolink"] and not re.match(r"[A-Za-z]{2,}:", target):
        # Anything but a mail address would be a tag.
        return bool(re.fullmatch(r"[\w.+-]+@[\w.-]+", target, re.ASCII)) and source.has_target(f"mailto:{target}")
    return source.has_target(target)


def _is_source_definition(text: str, source: SourceMarkup) -> bool:
    definition = _DEFINITION.match(text)
    return definition is not None and definition[0] in _DEFINITION.findall(source.text)


def _escape_emphasis(text: str, source: SourceMarkup) -> str:
    """Escape the signs that would pair up as emphasis, as those of `Kund*innen und Nutzer*innen` do."""
    # Escaping one pair can let other marks pair up, so parse again until none is left.
    while "*" in text or "_" in text:
        events: Any = pyromark.events_with_range(text)
        marks = set()
        for event, span in events:
            if event == {"Start": "Emphasis"}:
                marks |= {span["start"], span["end"] - 1}
        if not marks:
            break
        data = bytearray(text.encode())
        for position in sorted(marks, reverse=True):
            data[position : position + 1] = _encode(chr(data[position]), source).encode()
        text = data.decode()
    return text


def _write_code_element(code: str, source: SourceMarkup) -> str:
    """Return a code span as `<code>` with all punctuation escaped, which no renderer can misread."""
    # CommonMark strips one space from each end of a padded code span.
    content = code[1:-1] if code[0] == code[-1] == " " else code
    escaped = "".join(_encode(sign, source) if sign in punctuation else sign for sign in content)
    return f"<code>{escaped}</code>"


def _escape_at(text: str, position: int, source: SourceMarkup) -> str:
    return text[:position] + _encode(text[position], source) + text[position + 1 :]


def _encode(signs: str, source: SourceMarkup) -> str:
    """Return references that the source does not have, so that a harvest can tell them from the translator's."""
    references = []
    for sign in signs:
        decimal = f"&#{ord(sign)};"
        preferred = _NAMES.get(sign, decimal)
        spellings = (preferred, decimal, f"&#x{ord(sign):x};")
        unused = [spelling for spelling in spellings if spelling not in source.text]
        references.append(unused[0] if unused else preferred)
    return "".join(references)


def has_certain_code(description: str) -> bool:
    """Return whether all renderers agree on the code spans and backslashes that keep tags and links from working.

    Redoc's parser departs from CommonMark: a URL or a tilde swallows a backtick, and emphasis or a link can end inside
    code.
    """
    events: Any = pyromark.events(description, options=OPTIONS)
    for event in events:
        match event:
            case {"Html": _} | {"InlineHtml": _} | {"Start": {"CodeBlock": "Indented"}}:
                return False
    for paragraph in filter(_TAG_OR_LINK.search, description.split("\n\n")):
        code = " ".join(span["code"] or "" for span in _CODE_SPAN.finditer(paragraph))
        prose = _CODE_SPAN.sub(" ", paragraph)
        can_be_cut = any(
            re.search(opening, prose) and re.search(closing, code) for opening, closing in _OPENING_AND_CLOSING
        )
        if can_be_cut or _SWALLOWED.search(paragraph):
            return False
    return True


def unescape_markup(text: str, source: str) -> str:
    """Undo `escape_markup` for a text of a translated document. `source` is the original description."""

    def resolve(token: re.Match[str]) -> str:
        if token["element"] and "<code>" not in source:
            return _write_code_span(html.unescape(token["element"]))
        if token["element"]:
            return f"<code>{unescape_markup(token['element'], source)}</code>"
        is_added_reference = token["reference"] and token[0] not in source
        return html.unescape(token[0]) if is_added_reference else token[0]

    return _ESCAPED.sub(resolve, text)


def _write_code_span(code: str) -> str:
    longest_run = max(re.findall("`+", code), key=len, default="")
    fence = longest_run + "`"
    padding = " " if "`" in (code[0], code[-1]) else ""
    return f"{fence}{padding}{code}{padding}{fence}"
