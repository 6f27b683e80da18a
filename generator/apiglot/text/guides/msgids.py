"""Turn the Markdown of one block of a guide into its msgid. These rules are part of the stored format.

`See the [fees].` becomes `See the [fees](fees.md).` The msgid has the URL, since a translated `[fees]` would find no
definition. It has no HTML comments, which are a writer's notes and must not be translated into visible text.
"""

import re
from collections.abc import Mapping
from functools import lru_cache

from apiglot.text.literals import CODE_SPAN

LinkDefinitions = Mapping[str, tuple[str, str | None]]
"""The URL and title of each `[fees]: fees.md` of a page, by its name in lower case."""

_LINE_BREAK = re.compile(r"[ \t]*\n[ \t]*")
_COMMENT = re.compile(rf"{CODE_SPAN}|<!--.*?-->")
_SPACES = re.compile(rf"{CODE_SPAN}|[ \t]{{2,}}|\t")
_STATEMENT = re.compile(rf"{CODE_SPAN}|\{{%|\{{#(?:\s|.*#\}})")
"""The start of `{% if beta %}`, `{# a note #}` or `{#TODO#}`."""
_CONTINUES_STATEMENT = re.compile(r"(?:(?!\{%).)*\{%[-+]?\s*(?:end|else|elif)")
"""Matches a text whose first statement is like `{% endif %}`."""
_REFERENCE = re.compile(
    rf"{CODE_SPAN}|(?<!\\)\[(?P<text>(?:[^\[\]`]|`[^`]*`|\[[^\[\]]*\])+)\]"
    r"(?: ?\[(?!\^)(?P<id>[^\[\]]*)\]|(?!\(|\[[^^]))"
)
"""`[the fees][fees]`, `[fees][]` or `[fees]`. The text can have an image: `[![a map]][a map]`."""
_NOT_WORDS = re.compile(
    rf"{CODE_SPAN}"
    r"|\]\([^()]*\)|\]\[[^\[\]]*\]|\[\^[^\[\]]*\]"  # `](fees.md)`, `][lamps.Lamp]` of autorefs, or `[^fees]`
    r"|<[^<>]*>|\{[^{}]*\}+"  # A tag, a macro or an attribute list.
    r"|:[a-z][\w+-]*:|\+\+\S+\+\+|&#?\w+;|\w+://\S+"  # `:material-check:`, `++ctrl+c++`, an entity or a URL.
)
_SCRIPT = re.compile(rf"{CODE_SPAN}|<(?P<script>script|style)\b", re.IGNORECASE)
_TARGET = re.compile(r"\]\([^()]*\)|\]\[[^\[\]]*\]|\[\^[^\[\]]*\]")
"""`](fees.md)`, `][fees]` or `[^fees]`"""
_TAG = re.compile(r"<!--.*?-->|</?[a-zA-Z][^<>]*>|:[a-z][\w+-]*:(?![^\sA-Z])")
"""A comment, a tag or an icon. It separates words, as in `Yes<br>No`."""
_MARKS = re.compile(r"\{[:#. ][^{}]*\}(?!\})|[\[\]*`\\“”]")
"""What a label leaves out: attribute lists, the marks of inline Markdown, and its own quotes."""
_MAX_LABEL = 80
_NAME = re.compile(
    r"(?=[!-~]+\Z)(?:"  # One word in ASCII, such as
    r"true|false|null"
    r"|[-/.$@]+[a-zA-Z].*"  # `--verbose` or `/tmp`
    r"|.*[^\W_][_=][^\W_].*"  # `calls_total`
    r"|.*[a-z]{2}(?:[A-Z]|[.:][a-zA-Z]{2}).*"  # `stringList` or `tls.crt`, but not `e.g.`
    r"|(?!.*-(?:to|of|by|in|on|as|and|the|for)-)[a-z]+(?:-[a-z\d]+){2,}"  # `max-lamp-count`, but not `up-to-date`
    r"|[a-z]+\d.*"  # `ipv4`, but not `2nd`
    r")"
)


@lru_cache(maxsize=1024)
def create_label(text: str) -> str:
    """Return a heading or a cell as the name of a place: `Fees` for `[**Fees**](fees.md)`."""
    line = _LINE_BREAK.sub(" ", text)
    if "{" in line and _has_conditional_text(line):
        return ""  # It may be private.
    words = _MARKS.sub("", _TAG.sub(" ", _TARGET.sub("", line))).split()
    return " ".join(words)[:_MAX_LABEL].rstrip()


def is_name(msgid: str) -> bool:
    """Return whether a block is spelled as only a name or a value can be, such as `calls_total` or `false`."""
    if " " in msgid or "`" in msgid:
        return False  # Beside a code span, a word is its label.
    # The target in `[Fees](fees.md)` is not what readers see.
    return bool(_NAME.fullmatch(create_label(msgid)))


def create_msgid(text: str, definitions: LinkDefinitions) -> str:
    """Return a block on one line, or "" if it has nothing to translate."""
    line = _LINE_BREAK.sub(" ", text)
    if "{" in line and _has_conditional_text(line):
        return ""  # A translation could move text out of the condition or comment.
    if "<!--" in line:
        line = _COMMENT.sub(lambda match: match["code"] or "", line)
    line = _SPACES.sub(lambda match: match["code"] or " ", line).strip(" ")
    if definitions:
        line = _inline_links(line, definitions)
    return line if has_prose(line) else ""


def _has_conditional_text(line: str) -> bool:
    """Return whether a statement of mkdocs-macros may enclose prose. One that stays inside a code span does not."""
    return any(not match["code"] or _CONTINUES_STATEMENT.match(match["code"]) for match in _STATEMENT.finditer(line))


def list_comments(text: str) -> tuple[str, str]:
    """Return the HTML comment that starts a block, and its others. A hook may expand `<!-- md:version 1.0 -->`."""
    before, after = "", ""
    if "<!--" in text:
        for match in _COMMENT.finditer(_LINE_BREAK.sub(" ", text)):
            if match["code"]:
                continue
            if match.start() == 0:
                before = f"{match[0]} "
            else:
                after += f" {match[0]}"
    return before, after


def has_prose(text: str) -> bool:
    """Return whether inline Markdown has a letter that readers see as text, and no script."""
    if "<" in text and any(match["script"] for match in _SCRIPT.finditer(text)):
        return False
    return any(map(str.isalpha, _NOT_WORDS.sub("", text)))


def _inline_links(line: str, definitions: LinkDefinitions) -> str:
    def inline(match: re.Match[str]) -> str:
        name = (match["id"] or match["text"] or "").lower()
        if name not in definitions:
            return match[0]
        text = _inline_links(match["text"], definitions)
        url, title = definitions[name]
        # In an inline link, a bracket or a quote would end the URL.
        target = f"<{url}>" if re.search(r"[()'\"]", url) else url
        return f'[{text}]({target} "{title}")' if title else f"[{text}]({target})"

    return _REFERENCE.sub(inline, line)
