"""Write each sign of a translation as an entity, unless it is known to be harmless or is markup of the source text.

Nobody knows what a site's plugins will read: `<{{ empty }}img>`, `[[ secret ]]` or `@video(…)`. So this is a list of
what may stay: sentence punctuation, emphasis, code, the address of a web link, and the source text's own tokens, which
source_tokens.py finds. `1~3일` becomes `1&#126;3일`, which looks the same. markup.py has compared links and tags.
"""

import re
from collections.abc import Iterable
from html import escape, unescape

from apiglot.text.guides.markup import TOKEN, WEB_URL, WORDS
from apiglot.text.guides.source_tokens import compile_source_tokens, iter_macros
from apiglot.text.literals import CODE_SPAN

_SIGN = r"[!-/:-@\[-`{-~]"
"""All of ASCII's punctuation."""
_ANY_SIGN = re.compile(_SIGN)
_BEFORE_MACRO = r"\{\{|\s+\{\{-"
"""A macro can be empty, and then joins the signs around it. `{{-` also removes the space before it."""
_SENTENCE_SIGN = (
    r"&#?\w+;"  # An entity.
    r"|[-*_'\")]"  # The marks of emphasis, and signs that open nothing.
    r"|(?<![,;?])[,;?]"  # Two of these could be a delimiter,
    rf"|(?:\((?![!%(,./:;?])"  # as could `((` or `(%`.
    r"|(?<!www)\."  # `www.a.org` could be a link,
    r"|(?<!/)/"  # and so could `//a.org`.
    r"|(?<!!)!(?![\[{])"  # `![` would start an image.
    r"|(?<![:%])[:%](?![A-Za-z0-9_:%/+(-])"  # `Tip: 5%`, but no `:smile:`
    rf")(?!{_BEFORE_MACRO})"
    r"|(?<!\S)[=+>&](?!\S)"  # `a + b`
)
_PROSE_SIGN = re.compile(rf"(?P<kept>{_SENTENCE_SIGN})|{_SIGN}")
_PLAIN_CODE = re.compile(rf"(`+)(?:[\w\s-]|[.,;?'\"*=+:/()](?!(?![`_-]){_SIGN}))+\1")
"""`` `kubectl get -o=json` ``. No two of its signs touch, as those of a delimiter do."""
_FREE_PART = re.compile(rf"(?P<url>{WEB_URL})|(?<=[ =])(?<!href=)(?P<words>{WORDS})")
"""What a translation may change in a link or a tag: a web address, and the words of a `title`."""
_SIGN_IN_URL = r"(?P<sign>[!$()*@\[\]^{|}]|(?<=(?P<first>[#%&+;=?~]))(?P=first))"
"""A sign that an address rarely needs, or the second of two equal ones."""
_BARE_ADDRESS = re.compile(r"(?:(?<=http)|(?<=https))://[\w:/?#&=.,;+~%-]+", re.ASCII)
_HAS_BARE_ADDRESS = re.compile(r"(?<![(<\"'`])https?://")
_SIGN_IN_TITLE = rf"(?P<sign>[&<>\"']|(?![.,)?!]){_SIGN}(?={_SIGN}))"
"""A sign that HTML reads, or one that could start a delimiter with the next."""


def escape_signs(text: str, msgid: str, *, takes_attributes: bool) -> str:
    """Return a translation with entities. `takes_attributes` is for a block that may end with `{ .wide }`."""
    if _escape_prose(text) == text:
        return text
    # Finding the tokens is slow, and most texts have only links and code.
    if _Speller(text, msgid, None).spell() == text:
        return text
    return _Speller(text, msgid, compile_source_tokens(msgid, takes_attributes=takes_attributes)).spell()


class _Speller:
    """Goes through a translation from one sign to the next."""

    def __init__(self, text: str, msgid: str, source_tokens: re.Pattern[str] | None) -> None:
        self._text = text
        self._msgid = msgid
        self._source_tokens = source_tokens
        # Only these were compared with the source, so no link or tag is looked for at any other place.
        self._markup = {match.start(): match for match in TOKEN.finditer(text)}
        self._link_parts = _find_link_parts(self._markup.values())

    def spell(self) -> str:
        text = self._text
        parts: list[str] = []
        position = 0
        follows_bracket = False
        while sign := _ANY_SIGN.search(text, position):
            if own := self._find_source_token(position, sign.start()):
                start, end, written = own.start(), own.end(), own[0]
            else:
                start = sign.start()
                end, written = self._spell_at(start)
            if written == "(" and follows_bracket:
                written = _escape_all(written)  # An empty macro between them would make a link of `[price list]`.
            follows_bracket = follows_bracket or written.endswith("]")
            parts += [text[position:start], written]
            position = end
        return "".join(parts) + text[position:]

    def _find_source_token(self, position: int, sign: int) -> re.Match[str] | None:
        """Return the token of the source text that has the next sign. It can start with a word, as `issue#12` does."""
        if self._source_tokens is None:
            return None
        token = self._source_tokens.search(self._text, position)
        if token is None or token.start() > sign or token.start() in self._link_parts:
            return None
        return token

    def _spell_at(self, start: int) -> tuple[int, str]:
        """Return the end of the markup or sign at `start`, and how to write it."""
        if markup := self._markup.get(start):
            if start in self._link_parts or markup.lastgroup in {"macro", "footnote", "tag", "attributes"}:
                return markup.end(), self._escape_free_parts(markup[0])
            if markup["escape"]:
                escaped = markup[0][1]
                return markup.end(), markup[0] if escaped in "*_|" else _escape_all(escaped)
            if markup["code"]:
                return markup.end(), self._spell_code(markup)

        # A web link may change its address, also a bare one.
        address = _BARE_ADDRESS.match(self._text, start)
        if address and _HAS_BARE_ADDRESS.search(self._msgid):
            return address.end(), _escape_url(address[0], self._msgid)
        sign = next(_PROSE_SIGN.finditer(self._text, start))
        return sign.end(), _spell_sign(sign)

    def _spell_code(self, span: re.Match[str]) -> str:
        """Write a translator's own code as HTML if it has signs. Backticks stop no macro, nor HTML after a comment."""
        is_copied = any(source[0] == span[0] for source in re.finditer(CODE_SPAN, self._msgid))
        if is_copied or _PLAIN_CODE.fullmatch(span[0]):
            return span[0]
        code = span[0].removeprefix(span["ticks"]).removesuffix(span["ticks"]).strip()
        return f"<code>{_escape_all(code)}</code>"

    def _escape_free_parts(self, markup: str) -> str:
        """Escape a translator's own web address or `title` in a link or a tag."""

        def escape_part(part: re.Match[str]) -> str:
            if part[0] in self._msgid:
                return part[0]
            if part["url"]:
                return _escape_url(part[0], self._msgid)
            quote, words = part[0][0], part[0][1:-1]
            return quote + _escape_prose(words) + quote

        return markup if markup in self._msgid else _FREE_PART.sub(escape_part, markup)


def _find_link_parts(tokens: Iterable[re.Match[str]]) -> set[int]:
    """Return the position of each `[` or `![` that has a target, and of that target."""
    starts: set[int] = set()
    openings = []
    for match in tokens:
        if match.lastgroup == "opening":
            openings.append(match)
        elif match.lastgroup in {"closing", "reference", "target"} and openings:
            opening = openings.pop()
            if match.lastgroup != "closing":
                starts |= {opening.start(), match.start()}
    return starts


def escape_title(title: str, msgid: str) -> str:
    """Return the HTML of a title in the front matter. It is no Markdown, but mkdocs-macros runs it too."""
    pattern = "|".join((*map(re.escape, iter_macros(msgid)), _SIGN_IN_TITLE))
    # The theme shows `&lbrace;` as a brace, so the text is judged as it is shown.
    return re.sub(pattern, lambda match: _escape_all(match[0]) if match["sign"] else escape(match[0]), unescape(title))


def _escape_prose(text: str) -> str:
    return _PROSE_SIGN.sub(_spell_sign, text)


def _spell_sign(sign: re.Match[str]) -> str:
    return sign["kept"] or _escape_all(sign[0])


def _escape_url(url: str, msgid: str) -> str:
    """Escape a translator's own address. It keeps the macros of the source's: `https://a.org/uk/{{version}}/`."""
    macros = iter_macros(" ".join(re.findall(WEB_URL, msgid)))
    pattern = "|".join((*map(re.escape, macros), _SIGN_IN_URL))
    return re.sub(pattern, lambda match: _escape_all(match[0]) if match["sign"] else match[0], url)


def _escape_all(text: str) -> str:
    return _ANY_SIGN.sub(lambda sign: f"&#{ord(sign[0])};", text)
