"""Keep the translation of a block of a guide from adding markup. Such a page is not escaped later.

For "Read the [terms](terms.md).", the translation "Lies die [AGB](agb.md)." has a link that its source lacks, so
`find_markup_difference` refuses it. It may change emphasis, code, the words of a `title`, and the address of a web
link. signs.py escapes every other sign that could be markup.

The texts are scanned and not rendered, because the result must hold with any extension and plugin of the site.
"""

import re
from collections import Counter
from typing import NamedTuple

from apiglot.text.literals import CODE_SPAN

_MAY_HAVE_MARKUP = re.compile(r"[][{}<%]")
_CONTROL = re.compile(r"[\x00-\x08\x0e-\x1b\x7f-\x84\x86-\x9f\u2063]")
"""Python-Markdown deletes U+0002 and U+0003, and plugin_markdown.py U+2063. That would join `<` and `script>`."""
_DIRECTIVE = re.compile(r"\{\{.*?\}\}+|\{[{%#!*]|[%#]\}|8<")
"""What mkdocs-macros and the extensions for includes read before Markdown does, and so also inside code."""
_KEYWORD = r"(?:end)?(?:if|for|set|with|raw|filter|macro|call|block|autoescape)|elif|else|include|import|from"
_STATEMENT = re.compile(rf"[\[<(]%[-+]?\s*(?:{_KEYWORD})\b.*?%[\]>)]")
"""`[% if beta %]`, with other delimiters for mkdocs-macros, but not `CPU (%) and memory (%)`.

Without it, the page would fail or show hidden text.
"""
TOKEN = re.compile(
    r"(?=[][\\`{!<])(?:"  # This spares trying each alternative at each letter.
    r"(?P<escape>\\[\\`*_{}\[\]()>#+.!|-])"
    rf"|{CODE_SPAN}"
    r"|(?P<macro>\{\{.*?\}\}+)"  # `{{ version }}`, or `{{{ version }}}` with other delimiters.
    r"|(?P<footnote>\[\^[^\]]*\])"  # `[^fees]`
    r"|(?P<opening>!?\[)"
    r"|(?P<target>\]\((?:<[^<>]*>|[^()]|\([^()]*\))*\)?)"  # `](fees.md "Fees")`
    r"|(?P<reference>\]\[(?!\^)[^\[\]]*\])"  # `][lamps.Lamp]`, which a plugin resolves.
    r"|(?P<closing>\])"
    r"|(?P<tag><[A-Za-z/!?][^<>]*>|<[^\s<>@]+@[^\s<>]+>)"  # `<kbd>`, `<https://a.org>` or `<2@a.org>`
    r"|(?P<attributes>(?<=[)\]}*_`>:=^~+$])\{[^{}]*\})"  # `{ .button }`, directly after an inline element.
    r"|(?P<stray>[`{\\]|<(?=[A-Za-z/!?])))"
)
WORDS = r"""(?:"[^"<>`\[\]{}\\]*"|'[^'"<>`\[\]{}\\]*')"""
"""Quoted text without a sign that Markdown would read."""
WEB_URL = r"""https?://(?:[^\s()<>"'`\\]|\([^\s()<>"'`\\]*\))+"""
_WEB_TARGET = re.compile(rf"\]\({WEB_URL}\)|\]\(<{WEB_URL}>\)|<{WEB_URL}>")
_WEB_HREF = re.compile(rf"""(?<=\shref=)(["']){WEB_URL}\1""")
_LINK_TITLE = re.compile(rf" +{WORDS}(?=\)\Z)")
_WORDED_ATTRIBUTE = re.compile(rf"(?<=[\s{{])(title|alt)={WORDS}")
_ANCHOR = re.compile(r"\A\[\^|\A\{.*(?<=[{:\s])#|\A[<{].*\b(?:id|name)=")
"""Markup that other links lead to: `[^fees]`, `{ #fees }` or `<a id="fees">`. A strict build fails without it."""
_ELEMENT = re.compile(r"<(?P<end>/?)(?P<name>[A-Za-z][\w-]*)(?:\s[^<>]*)?(?<!/)>")
_FREE_TAG = re.compile(r"</?(?:em|strong|code)>|<br ?/?>")
_VOID_ELEMENTS = frozenset({"br", "hr", "img", "input", "wbr"})


class _Markup(NamedTuple):
    tokens: dict[str, str]
    """Each link target, tag and attribute list as it is written, by the part of it that a translation must keep."""
    open_elements: Counter[str]
    """For each HTML element, its start tags less its end tags."""


def join_lines(translation: str) -> str:
    """Return a msgstr on one line, since a line break could start another block, and without control characters."""
    lines = _CONTROL.sub("", translation).splitlines()
    return " ".join(filter(None, map(str.strip, lines)))


def find_markup_difference(translation: str, msgid: str) -> str:
    """Return why a page cannot show a translation, such as `has “<b>”, which the source text lacks`, or ""."""
    text = join_lines(translation)
    if not text:
        return "has no visible text"
    if not _MAY_HAVE_MARKUP.search(text + msgid):
        return ""
    return _compare_markup(text, msgid)


def _compare_markup(text: str, msgid: str) -> str:
    if (statements := _STATEMENT.findall(msgid)) and statements != _STATEMENT.findall(text):
        return f"does not have “{'”, “'.join(statements)}” as the source text does"
    directives, source_directives = _collect_directives(text), _collect_directives(msgid)
    markup, source = _read_markup(text), _read_markup(msgid)

    added = sorted(directives - source_directives)
    for token, written in markup.tokens.items():
        # `[Preise][price list]` translates `[price list]`, whose definition is in an included file.
        is_named = token.startswith("][") and token[1:].lower() in msgid.lower()
        if token not in source.tokens and not is_named:
            added.append(written)
    if added:
        return f"has “{added[0]}”, which the source text lacks"
    missing = sorted(source_directives - directives)
    missing += [source.tokens[token] for token in filter(_ANCHOR.match, source.tokens) if token not in markup.tokens]
    if missing:
        return f"lacks the “{missing[0]}” of the source text"
    for name in sorted({*markup.open_elements, *source.open_elements}):
        # A translation may leave out a tag that nothing closes, such as the placeholder `<name>`.
        if markup.open_elements[name] not in {0, source.open_elements[name]}:
            return f"has an unpaired “<{name}>” or “</{name}>”"
    return ""


def _collect_directives(text: str) -> set[str]:
    """Return the directives of a text. A code span with one is one too, since only there is its value inert."""
    directives = set(_DIRECTIVE.findall(text))
    if directives:
        directives.update(span[0] for span in re.finditer(CODE_SPAN, text) if re.search(r"\{[{%]|\{#\s", span[0]))
    return directives


def _read_markup(text: str) -> _Markup:
    markup = _Markup({}, Counter())
    openings: list[re.Match[str]] = []
    for match in TOKEN.finditer(text):
        written = match[0]
        match match.lastgroup:
            case "opening":
                openings.append(match)
            case "closing" | "reference" | "target":
                opening = openings.pop() if openings else None
                if token := _describe_link(opening, match):
                    markup.tokens[token] = text[opening.start() : match.end()] if opening else written
            case "tag" | "attributes" | "footnote" | "macro":
                if not _FREE_TAG.fullmatch(written):
                    markup.tokens[_drop_free_parts(written)] = written
                element = _ELEMENT.fullmatch(written)
                if element and element["name"] not in _VOID_ELEMENTS:
                    markup.open_elements[element["name"]] += -1 if element["end"] else 1
    return markup


def _describe_link(opening: re.Match[str] | None, closing: re.Match[str]) -> str:
    """Return the part of a link or an image that a translation must keep, or "" for plain brackets."""
    if closing.lastgroup == "closing":
        return ""
    target = _LINK_TITLE.sub("", closing[0])
    if opening is None or opening[0] == "![":
        return f"![{target}"  # A reader's browser loads an image unasked, so its address stays.
    if target == "][]":
        return closing.string[opening.start() : closing.end()]  # In `[Lamp][]`, the text is also the target.
    return _drop_free_parts(target)


def _drop_free_parts(token: str) -> str:
    if _WEB_TARGET.fullmatch(token):
        return "web link"  # It may open a translation of its target. `link-different` reports any other change.
    return _WORDED_ATTRIBUTE.sub(r"\1=", _WEB_HREF.sub("web", token))
