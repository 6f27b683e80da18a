"""Remove the HTML tags that only style their text. They stay in the msgid, so this changes no message.

Descriptions also have placeholders such as `<name>`. A tag therefore counts only if it is closed, or cannot be one.
Tags that carry meaning, such as `<del>`, stay visible.

>>> strip_harmless_tags("<span>Press <kbd>q</kbd></span> in <name>")
'Press <code>q</code> in <name>'
"""

import re
from typing import NamedTuple

_WRAPPERS = "nobr|span|u|ins|small|big|font|mark|abbr|acronym|cite|dfn|time|center|div|p|bdi|label|details|summary"
_AS_CODE = "kbd|samp|var"
_FORMATTING = "b|strong|i|em|code|tt"
_ATTRIBUTES = r"""(?:\s+[\w:-]+(?:=(?:"[^"<>]*"|'[^'<>]*'|[\w#%.-]+))?){0,10}\s*"""
_CODE = r"(?<!`)(?P<fence>`+)(?!`).{1,1000}?(?<!`)(?P=fence)(?!`)|<(?P<literal>code|tt)>[^<>]*</(?P=literal)>"
# A known tag, such as `<span class="a">` or `</b>`. Code matches too, without a `name`, so that its tags are skipped.
_TAG = re.compile(
    rf"{_CODE}|(?<!\\)<(?P<slash>/?)(?P<name>{_WRAPPERS}|{_AS_CODE}|{_FORMATTING}|h[1-6]|su[bp]|w?br|a|q)"
    rf"(?P<attributes>{_ATTRIBUTES})/?>",
    re.DOTALL | re.IGNORECASE,
)
_BLOCK_TAGS = re.compile(rf"(?:\s*</?(?:div|center|details){_ATTRIBUTES}>)+\s*", re.IGNORECASE)
_BEFORE_SUMMARY = re.compile(rf"\A<details{_ATTRIBUTES}>\s*(?=<summary\b)", re.IGNORECASE)
"""Starts a box that a later paragraph closes."""
_HREF = re.compile(r"""\bhref=(["'])([^"'\s]+)\1""", re.IGNORECASE)
_PLAIN_SCRIPT = "0123456789+-"
# The Unicode forms of `_PLAIN_SCRIPT`, and the prefix for any other content, as in `2^n`.
_SCRIPTS = {"sup": ("⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻", "^"), "sub": ("₀₁₂₃₄₅₆₇₈₉₊₋", "_")}
_INLINE_SUPERSCRIPTS = frozenset({"st", "nd", "rd", "th", "®", "™", "©", "*", "†"})
"""Superscripts that mean the same on the line."""
_HEADINGS = frozenset({"h1", "h2", "h3", "h4", "h5", "h6"})
_SURROUNDINGS = dict.fromkeys(("div", "p", "summary", *_HEADINGS), ("", " ")) | {"q": ("“", "”")}
"""What stands in place of the two tags."""


class _StartTag(NamedTuple):
    name: str
    attributes: str
    position: int
    """Its index among the pieces of the result. Its end tag replaces all pieces from there on."""


def strip_harmless_tags(text: str, *, keeps_mail_links: bool = False) -> str:
    """Return a text without styling tags, and with formatting tags in the form that `parse_spans` reads."""
    pieces: list[str] = []
    opened: list[_StartTag] = []
    end = 0
    for tag in _TAG.finditer(text):
        if not tag["name"]:
            continue
        pieces += (text[end : tag.start()], tag[0])
        end = tag.end()
        name = tag["name"].lower()
        if name in {"br", "wbr"}:
            pieces[-1] = " " if name == "br" else ""
        elif not tag["slash"]:
            opened.append(_StartTag(name, tag["attributes"], len(pieces) - 1))
        elif opened and opened[-1].name == name:
            _, attributes, position = opened.pop()
            if keeps_mail_links and name == "a" and "mailto:" in attributes:
                continue
            content = "".join(pieces[position + 1 : -1])
            replacement = _rewrite_element(name, attributes, content)
            if replacement is not None:
                pieces[position:] = [replacement]
    stripped = "".join((*pieces, text[end:]))
    if box := _BEFORE_SUMMARY.match(text):
        stripped = stripped.removeprefix(box[0])
    return text if stripped == text else stripped.strip()


def is_only_block_tags(text: str) -> bool:
    """Return whether a paragraph only opens or closes a box around other paragraphs, as `<div class="note">` does."""
    return bool(_BLOCK_TAGS.fullmatch(text))


def _rewrite_element(name: str, attributes: str, content: str) -> str | None:
    """Return what an element shows, or None if it stays as typed."""
    if name in _SCRIPTS:
        return _write_script(content, *_SCRIPTS[name])
    if name == "a":
        return _rewrite_anchor(attributes, content)
    if name in _HEADINGS and content.strip() and "<" not in content:
        return f"<b>{content}</b> "
    if name in _AS_CODE.split("|"):
        return f"<code>{content}</code>"
    if name in _FORMATTING.split("|"):
        # `parse_spans` reads these tags only without attributes.
        return f"<{name}>{content}</{name}>" if attributes else None
    before, after = _SURROUNDINGS.get(name, ("", ""))
    return f"{before}{content}{after}"


def _rewrite_anchor(attributes: str, content: str) -> str | None:
    """Reduce a web link to its `href`, and spell out a mail address. Any other link stays as typed."""
    target = _HREF.search(attributes)
    if target is None:
        has_unreadable_target = "href" in attributes.lower()
        return None if has_unreadable_target else content
    _, url = target.groups()
    if url.startswith("mailto:"):
        address = url.removeprefix("mailto:")
        return content if content == address else f"{content} (<code>{address}</code>)"
    return f'<a href="{url}">{content}</a>' if url.startswith(("http://", "https://")) else None


def _write_script(content: str, digits: str, sign: str) -> str:
    """Write a superscript or subscript so that it keeps its meaning: `10<sup>9</sup>` is not 109."""
    if set(content) <= set(_PLAIN_SCRIPT):
        return content.translate(str.maketrans(_PLAIN_SCRIPT, digits))
    if content in _INLINE_SUPERSCRIPTS:
        return content
    return f"{sign}{content}" if content.isalnum() else f"{sign}({content})"
