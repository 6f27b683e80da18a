"""The only place that writes Markdown: whatever a text holds, a reader sees its characters and nothing of it acts.

In: texts and blocks of model/text.py, names, addresses. Out: Markdown for exactly the extensions that mkdocs.yml turns
on: attr_list, def_list, tables, admonition, toc, superfences, details, snippets. It is readable where the text is
plain: a character is escaped only where it would do something, by a backslash where Python-Markdown knows one, else as
an entity.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache
from typing import Literal, NamedTuple

from msgspec.structs import replace

from apiglot.document.anchors import escape_id
from apiglot.document.localize import message_id
from apiglot.document.mentions import Mentions
from apiglot.document.nodes import Text
from apiglot.model.text_blocks import Block, CodeBlock, EnumTable, EnumValue, Item, ListBlock, Paragraph, Table
from apiglot.model.text_inline import Span, spans
from apiglot.model.text_lines import normalised

_RUNS = re.compile(r"`+")
_FENCES = re.compile(r"^ *(`{3,})", re.MULTILINE)
_TRAILING_HASHES = re.compile(r"#+$")
_SPACE = re.compile(r"[ \t\r\n]+")
_LANGUAGE = re.compile(r"[A-Za-z0-9+-]+")
_SCHEME = re.compile(r"[A-Za-z][A-Za-z0-9+.-]*:")
_UNSAFE_URI = re.compile(r"[\x00-\x20\x7f<>\"`\\^{|}]")
_ENTITY = re.compile(r"&(#?\w+)(;|$)")
_LAST_AMPERSAND = re.compile(r"&(?=#?\w+$)")
_PLAIN_VALUE = re.compile(r"[A-Za-z0-9_.:/-]+")
_PLAIN_YAML = re.compile(r"[A-Za-z][A-Za-z0-9_ .-]*(?<! )")
_RESERVED_YAML = frozenset({"y", "n", "yes", "no", "on", "off", "true", "false", "null"})
_UNPRINTABLE = re.compile(r"[^\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd\U00010000-\U0010ffff]")

APART = "<!-- -->"
"""Between two lists, which Markdown would make one, and before code at the start: a fence must begin a line."""
_MANY_ESCAPES, _MOST_ESCAPES = 4_000, 30_000
"""Markdown copies the whole text for each: so many in a text that is a quarter signs, so many in any."""
_MERGED = ({"1"}, {"1", "-"})
_ACTIVE = re.compile(
    r"(?P<backslash>\\(?=[\\`*_{}\[\]()>#+\-.!|]|$))"
    r"|(?P<kept>(?<=\s)\*+(?=\s)|(?<=[A-Za-z0-9])_+(?=[A-Za-z0-9]))"
    r"|(?P<escaped>[`*_]|\](?=\()|\[(?=TOC\])|!(?=\[))"
    r"|(?P<less><(?![\s\d=]))"
    r"|(?P<entity>&(?=#?\w+;))"
)
_SIGNS = re.compile(r"[\\`*_\[\]!<&]")
_MANY_BRACKETS = 40
"""Opening brackets in one text above which each is escaped: from each, Markdown looks for its end over all the text."""
_BRACKETS = re.compile(rf"(?P<escaped>\[)|{_ACTIVE.pattern.replace('escaped', 'escaped_too')}")
_FIRST_ACTIVE = re.compile(
    r"(?P<escaped>[#>]|[-+](?=\s|$)|-(?=[- ]*-[- ]*$)|!(?=!!)|\[(?=[^\]]*\]:))"
    r"|(?P<number>\d+)\.(?=\s|$)"
    r"|(?P<entity>:(?=\s|$)|\?(?=\?\?)|~(?=~~))"
)
# pymdownx.snippets reads raw lines, code too: a line that is nothing but its marker, and a section's marker anywhere.
_SNIPPET = re.compile(
    r"""(?P<space>[ \t]*)(?=;*(?:-+8<-+[ \t]+(?:"(?:\\"|[^"\n])+?"|'(?:\\'|[^'\n])+?')(?![ \t])|-+8<-+(?![ \t]))$)"""
)
_SECTION = re.compile(r";*-+8<-+[ \t]+\[[ \t]*(?:start|end)[ \t]*:[ \t]*[a-z][-_0-9a-z]*[ \t]*\]", re.IGNORECASE)
_SECTION_SPACE = re.compile(r"(8<-+)[ \t]+(?=\[)")


class Prose(NamedTuple):
    """Options for writing a description."""

    mentions: Mentions | None = None
    """Finds the kinds to link."""
    url: Callable[[str], str] = str
    """Maps the `src_uri` of a mentioned kind to its URL."""
    attributes: bool = True
    """Whether to write attribute lists, which plain Markdown does not have."""


_PROSE = Prose()


@lru_cache(maxsize=65_536)
def inline(text: str) -> str:
    """Return one text, translated or not, on one line; it may begin a block or stand within one."""
    return escaped_start(_inline(_one_line(text)))


def linked(text: str, prose: Prose) -> str:
    """Return a text like `inline`, with links to the kinds that it mentions."""
    if prose.mentions and prose.mentions.may_occur(text):
        return escaped_start(_inline(_one_line(text), _Around(prose=prose)))
    return inline(text)


def text_attr(text: Text, *classes: str, **values: str) -> str:
    """Return the attribute list with the language and message id of a text that still needs a translator."""
    if text.state in {"fallback", "draft"}:
        values[MESSAGE] = message_id(text.msgid, text.context)
    elif not (classes or values or text.lang):
        return ""
    return attr("", (*classes, "draft") if text.state == "draft" else classes, lang=text.lang, **values)


def embedded(text: Text, *, in_cell: bool = False, verbatim: bool = False) -> str:
    """Return a text for use inside another line, marked with its language. `verbatim` shows emphasis as typed."""
    around = _IN_CELL if in_cell else _IN_TEXT
    if verbatim:
        around = around._replace(emphasis="typed")
    return _shown(text.text, text_attr(text) if text.lang else "", around)


def fallback(text: str, lang: str) -> str:
    """Return a text inside another line; text in another language than the page's is marked as such."""
    return _shown(text, lang and attr(lang=lang), _IN_TEXT) if lang else inline(text)


def typed(text: str, lang: str) -> str:
    """Return a text that is no prose, such as a warning that kubectl prints: what would be bold there is as typed."""
    return _shown(text, lang and attr(lang=lang), _IN_TEXT._replace(emphasis="typed"))


def cell(text: str, lang: str = "") -> str:
    """Return a text for a cell of a table, which ends at a bar and takes an attribute list at its end."""
    return _shown(text, lang and attr(lang=lang), _IN_CELL)


def _shown(text: str, attributes: str, around: _Around) -> str:
    """Return a text for its place; emphasis holds its language, and what is emphasised within it stands plain."""
    if attributes and around.emphasis == "shown":
        around = around._replace(emphasis="plain")
    shown = escaped_start(_inline(_one_line(text), around))
    return f"*{shown}*{attributes}" if attributes else shown


@lru_cache(maxsize=65_536)
def code_span(text: str, href: str = "") -> str:
    """Return code on one line, linked if it has an address; nothing for code without a visible character."""
    content = _one_line(text)
    if not content:
        return ""
    code = _code(content)
    return f"[{code}]({safe_uri(href)})" if href else code


def link(text: str, uri: str) -> str:
    """Return a link; only relative addresses, http, https and mailto lead anywhere, others leave the text alone."""
    scheme = _SCHEME.match(uri)
    label = _inline(_one_line(text), _IN_LINK)
    if (scheme and scheme[0].lower() not in {"http:", "https:", "mailto:"}) or not label:
        return escaped_start(label)
    return f"[{label}]({safe_uri(uri)})"


MESSAGE = "data-message"
"""The attribute that contains the `message_id` of a fallback or draft text."""
UNDER = "data-under"
"""The attribute of a heading that names the one under which the contents of the page list it."""


def heading(text: str, level: int, anchor: str = "", under: str = "") -> str:
    """Return a heading, with the id that links to it use, and the one under which the contents list it."""
    content = _one_line(text)
    title = _TRAILING_HASHES.sub(r"\\\g<0>", _inline(content, _IN_HEADING))
    return f"{'#' * level} {title}" + (f" {attr(anchor, **{UNDER: under})}" if anchor else "")


def details_title(text: str, lang: str = "") -> str:
    """Return the quoted title of `??? more "title"`."""
    return f'"{fallback(text, lang)}"'


def fence(code: str, language: str = "", *, snippets: bool = True) -> str:
    """Return a block of code."""
    return "\n".join(_fence(CodeBlock(text=normalised(code).strip("\n"), language=language), snippets=snippets))


def blocks(of: Iterable[Block], prose: Prose = _PROSE) -> str:
    """Return the blocks of a description; enum values as a list `value`: meaning, the label above is the caller's."""
    return "\n".join(_lines(tuple(of), prose))


def attr(id: str = "", classes: Iterable[str] = (), **values: str) -> str:  # noqa: A002 - HTML's own word
    """Return an attribute list such as `{#id .class lang=en}`; empty values are left out."""
    words = [f"#{escape_id(id)}"] if id else []
    words += [f".{escape_id(name)}" for name in classes]
    words += [f"{key}={_attr_value(value)}" for key, value in values.items() if value]
    if not words:
        return ""
    return f"{{{' '.join(words)}}}" if id else f"{{ {' '.join(words)} }}"


def front_matter(values: Mapping[str, str]) -> str:
    """Return the YAML front matter of a page, in the order given, with its two `---` lines."""
    return "\n".join(("---", *(f"{_yaml(key)}: {_yaml(value)}" for key, value in values.items()), "---\n"))


class _Around(NamedTuple):
    """What the place of a text lets stand."""

    links: bool = True
    bars: bool = True
    """Bars end a cell of a table."""
    braces: bool = True
    """Braces begin the attribute list of a heading or a cell."""
    emphasis: Literal["shown", "plain", "typed"] = "shown"
    """Within emphasis, words that are bold stand plain; within a name, their marks are characters of it."""
    prose: Prose = _PROSE


_IN_TEXT, _IN_HEADING = _Around(), _Around(braces=False)
_IN_LINK = _Around(links=False, emphasis="typed")
_IN_CELL = _Around(bars=False, braces=False)


def _inline(text: str, around: _Around = _IN_TEXT) -> str:
    """Return a text as Markdown for its place; one that is signs rather than prose as code, which is read at once."""
    if len(text) > _MANY_ESCAPES and _is_signs(len(escaped(text)) - len(text), len(text)):
        return _code(text)
    parts: list[str] = []
    for span in spans(text):
        if span.kind == "code":
            parts.append(_code(span.text))
        elif span.kind == "link":
            shown = _link(span, around)
            if shown.startswith("[") and parts and parts[-1].endswith("!"):
                parts[-1] = f"{parts[-1][:-1]}\\!"
            parts.append(shown)
        elif span.kind != "text" and around.emphasis != "typed":
            mark = "" if around.emphasis == "plain" else "**" if span.kind == "strong" else "*"
            shown = _inline(span.text, around._replace(emphasis="plain"))
            parts.append(f"{mark}{shown}{mark}")
        else:
            shown = _link_mentions(span.typed or span.text, around)
            # Right behind code or a link, a brace would begin an attribute list.
            parts.append(f"\\{shown}" if parts and shown.startswith("{") else shown)
    return "".join(parts)


def _link_mentions(text: str, around: _Around) -> str:
    if around.prose.mentions is None or not around.links:
        return _literal(text, around)
    parts, done = [], 0
    for start, end, target in around.prose.mentions.find(text):
        # Next to these characters, a link would become an image or take an attribute list.
        if text[start - 1 : start] != "!" and text[end : end + 1] != "{":
            parts += [_literal(text[done:start], around), f"[{text[start:end]}]({around.prose.url(target.src_uri)})"]
            done = end
    return "".join((*parts, _literal(text[done:], around)))


def _is_signs(escapes: int, length: int) -> bool:
    return escapes > _MOST_ESCAPES or (escapes > _MANY_ESCAPES and escapes * 4 > length)


def _literal(text: str, around: _Around) -> str:
    shown = escaped(text)
    if not around.bars:
        shown = shown.replace("|", "\\|")
    return shown if around.braces else shown.replace(" {", " \\{")


def _link(span: Span, around: _Around) -> str:
    if span.text != span.href:
        label = _inline(span.text, around._replace(links=False))
        return f"[{label}]({safe_uri(span.href)})" if around.links else label
    shown = _literal(span.text, around)
    if not around.links:
        return shown
    if _ENTITY.search(span.href):
        return f"[{_LAST_AMPERSAND.sub('&amp;', shown)}]({safe_uri(span.href)})"
    return f"<{span.href}>"


def _code(content: str) -> str:
    runs = {len(run) for run in _RUNS.findall(content)}
    size = next(size for size in range(1, len(runs) + 2) if size not in runs)
    space = " " if content.startswith("`") or content.endswith("`") else ""
    return f"{'`' * size}{space}{unmarked(content)}{space}{'`' * size}"


def safe_uri(uri: str) -> str:
    """Return an address in which nothing ends a link or an attribute."""
    safe = _UNSAFE_URI.sub(lambda match: f"%{ord(match[0]):02X}", normalised(uri))
    safe = _ENTITY.sub(lambda match: f"%26{match[1].replace('#', '%23')}{match[2]}", safe)
    if safe.count("(") != safe.count(")") or ")" in safe.partition("(")[0]:
        safe = safe.replace("(", "%28").replace(")", "%29")
    return safe.replace("[", "%5B").replace("]", "%5D")


def _one_line(text: str) -> str:
    if "\n" in text or not text.isprintable():
        text = normalised(text)
    return _SPACE.sub(" ", text).strip(" ") if "  " in text or "\n" in text else text.strip(" ")


def _lines(of: tuple[Block, ...], prose: Prose) -> list[str]:
    """Return the lines of blocks, none indented, with blank lines between the blocks."""
    lines: list[str] = []
    before: Block | None = None
    for block in of:
        shown = _block(block, prose)
        if not shown:
            continue
        if lines:
            lines.append("")
            if {_mark(before), _mark(block)} in _MERGED:
                lines += [APART, ""]
        elif isinstance(block, CodeBlock):
            lines += [APART, ""]
        lines += shown
        before = block
    return lines


def _mark(block: Block | None) -> str:
    if isinstance(block, ListBlock):
        return "1" if block.ordered else "-"
    return "-" if isinstance(block, EnumTable) else ""


def _block(block: Block, prose: Prose) -> list[str]:
    if isinstance(block, Paragraph):
        return _text(block, prose)
    if isinstance(block, ListBlock):
        return _list(block, prose)
    if isinstance(block, Table):
        return _table(block, prose)
    if isinstance(block, EnumTable):
        return [line for value in block.values for line in _hung("- ", _value(value, prose))]
    return _fence(block, snippets=prose.attributes)


def _text(text: Text, prose: Prose, **values: str) -> list[str]:
    shown = linked(text.text, prose)
    attributes = text_attr(text, **values) if prose.attributes else ""
    if not shown:
        return []
    return [shown, attributes] if attributes else [shown]


def _list(block: ListBlock, prose: Prose) -> list[str]:
    loose = any(not isinstance(child, ListBlock) for item in block.items for child in item.blocks)
    if loose and block.ordered and block.start != 1:
        return _numbered(block, prose)
    lines: list[str] = []
    type_ = "a" if block.letters else ""
    for number, item in enumerate(block.items, block.start):
        value = str(number) if block.ordered and number == block.start != 1 else ""
        if lines and loose:
            lines.append("")
        mark = f"{number}. " if block.ordered else "- "
        lines += _hung(mark, _item(item, prose, loose=loose, type=type_, value=value))
    return lines


def _table(block: Table, prose: Prose) -> list[str]:
    around = _IN_CELL._replace(prose=prose)

    def write_cell(text: Paragraph) -> str:
        return _shown(text.text, text_attr(text) if text.lang and prose.attributes else "", around)

    rows = [f"| {' | '.join(map(write_cell, row))} |" for row in block.rows]
    return [rows[0], f"|{'---|' * len(block.rows[0])}", *rows[1:]]


def _numbered(block: ListBlock, prose: Prose) -> list[str]:
    """Return a list as paragraphs: only an entry without blocks of its own can be given a number."""
    lines: list[str] = []
    for number, item in enumerate(block.items, block.start):
        lines += ["", *_text(replace(item, text=f"{number}. {item.text}"), prose)]
        if item.blocks:
            lines += ["", *_lines(item.blocks, prose)]
    return lines[1:]


def _item(item: Item, prose: Prose, *, loose: bool, **values: str) -> list[str]:
    lines = _text(item, prose, **values)
    below = _lines(item.blocks, prose)
    if lines and below and loose:
        lines.append("")
    return lines + below


def _value(value: EnumValue, prose: Prose) -> list[str]:
    code = code_span(value.value or '""')
    if not value.text:
        return [code]
    text = _inline(_one_line(value.text), _Around(prose=prose))
    apart = " " if value.text[0].islower() else ": "
    shown = f"{code}{apart}{text}"
    attributes = text_attr(value) if prose.attributes else ""
    return [shown, attributes] if attributes else [shown]


def _fence(block: CodeBlock, *, snippets: bool = True) -> list[str]:
    code = block.text.expandtabs(4)
    if not code.strip():
        return []
    size = max((len(match[1]) for match in _FENCES.finditer(code)), default=2) + 1
    language = block.language if _LANGUAGE.fullmatch(block.language) else "text"
    lines = [unincluded(line.rstrip()) if snippets else line.rstrip() for line in code.split("\n")]
    return [f"{'`' * size}{language}", *lines, "`" * size]


def _hung(mark: str, lines: list[str]) -> list[str]:
    """Return lines with a list mark before the first and four spaces before the others."""
    return [f"{mark}{lines[0]}" if lines else mark.rstrip(), *(f"    {line}" if line else "" for line in lines[1:])]


def _attr_value(value: str) -> str:
    safe = _SPACE.sub(" ", normalised(value)).replace('"', "'").replace("{", "(").replace("}", ")")
    return safe if _PLAIN_VALUE.fullmatch(safe) else f'"{safe}"'


def _yaml(value: str) -> str:
    if _PLAIN_YAML.fullmatch(value) and value.lower() not in _RESERVED_YAML:
        return value
    quoted = json.dumps(value, ensure_ascii=False)
    return _UNPRINTABLE.sub(lambda match: json.dumps(match[0])[1:-1], quoted)


def escaped(text: str) -> str:
    """Return literal text from the middle of a line."""
    # Most texts hold no such sign, which is seen ten times as fast.
    if not _SIGNS.search(text):
        return text
    active = _BRACKETS if text.count("[") > _MANY_BRACKETS else _ACTIVE
    return active.sub(_escape, text)


def escaped_start(text: str) -> str:
    """Return escaped text that may begin a block, so that it begins nothing but a paragraph."""
    match = _FIRST_ACTIVE.match(text)
    if match is None:
        return text
    if match["number"]:
        return f"{match['number']}\\{text[match.end('number') :]}"
    first = f"\\{text[0]}" if match["escaped"] else f"&#{ord(text[0])};"
    return first + text[1:]


def unmarked(code: str) -> str:
    """Return code for the middle of a line, in which nothing marks a section of a snippet: its space does not break."""
    return _SECTION_SPACE.sub("\\1\u00a0", code) if "8<-" in code else code


def unincluded(line: str) -> str:
    """Return a line of a code block in which nothing is a snippet's marker; the extension takes the `;` off."""
    if "8<-" not in line:
        return line
    if match := _SNIPPET.match(line):
        return f"{match['space']};{line[match.end() :]}"
    if match := _SECTION.search(line):
        return f"{line[: match.start()]};{line[match.start() :]}"
    return line


def _escape(match: re.Match[str]) -> str:
    kind = match.lastgroup
    if kind in {"escaped", "escaped_too"}:
        return f"\\{match[0]}"
    if kind == "kept":
        return match[0]
    if kind == "less":
        return "&lt;"
    return "&amp;" if kind == "entity" else "\\\\"
