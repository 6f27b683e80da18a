"""Write each sign of a translation as an entity, unless it is known to be harmless or is markup of the source text.

Nobody knows what a site's plugins will read: `<{{ empty }}img>`, `[[ secret ]]` or `@video(…)`. So this is a list of
what may stay. `1~3일` becomes `1&#126;3일`, which looks the same. page_markup.py has already compared links and tags.
"""

import re
from collections.abc import Iterable

from apiglot.text.page_msgids import CODE_SPAN
from apiglot.text.translated.page_markup import TOKEN, WEB_URL, WORDS

_SIGNS = r"!-/:-@\[-`{-~"
_ANY_SIGN = re.compile(f"[{_SIGNS}]")
_SENTENCE_SIGNS = (
    r"&#?\w+;|[-*_,;?'\")]"  # An entity, the marks of emphasis, and signs that open nothing.
    r"|(?<!www)\.|(?<!\()\(|(?<!/)/|(?<!!)!(?![\[{])"  # `www.a.org`, `((`, `//` and `![` may.
    r"|(?<![:%])[:%](?![\w:%/+-])|(?<![:%])[:%](?=[^\x00-\x7f])|(?<!\S)[=+>&](?!\S)"  # `Tip: 5% + 1`, but no `:smile:`
)
_PROSE = re.compile(rf"(?P<kept>{_SENTENCE_SIGNS})|[{_SIGNS}]")
_PLAIN_CODE = re.compile(r"(`+)(?:[\w\s.,;?'\"*=+-]|(?<![:/])[:/]|(?<!\()\(|\))+\1")
_FREE_PART = re.compile(rf"(?P<url>{WEB_URL})|(?<=[ =])(?<!href=)(?P<words>{WORDS})")
_SIGN_IN_URL = re.compile(r"[!$()*@\[\]^{|}]")
_FORMULA = re.compile(r"(?<![\w$\\])\$(?!\s)[^$`]+(?<!\s)\$(?!\d)|\\\([^`]+?\\\)", re.ASCII)
_PLAIN_FORMULA = re.compile(r"\$?[\w\s\\{}^=+*/.,()-]+\$?")
_GROUP = re.compile(r"\[\[.+?\]\]|<<.+?>>|\[[^\[\]`]*\]|\$?\{[^{}`]*\}")
"""`[[ product ]]`, `[price list]` or `{name}`. It stays only as a whole, or it would permit any other name."""
_WORD = re.compile(r"<?[-=]+>|<-+|[!#-&(-;=?-Z^_a-z|~]+")
"""Such as `:material-leaf:`, `++ctrl+c++`, `#123`, `@video(intro)` or `-->`."""
_WRAPPER = re.compile(r"\{(?:\+\+|--|==|~~|>>)|(?:\+\+|--|==|~~|<<)\}|~>|==|\^\^?|~~?|\+\+")
"""The marks that pymdownx puts around words, which a translation changes."""


def escape_signs(text: str, msgid: str, *, takes_attributes: bool) -> str:
    """Return a translation with entities. `takes_attributes` is for a block that may end with `{ .wide }`."""
    kept = _compile_kept(msgid, takes_attributes=takes_attributes)
    # Only these were compared with the source, so no token is looked for at any other place.
    tokens = {match.start(): match for match in TOKEN.finditer(text)}
    links = _find_links(tokens.values())
    parts: list[str] = []
    position = 0
    while sign := _ANY_SIGN.search(text, position):
        own = kept.search(text, position) if kept else None
        if own and own.start() <= sign.start() and own.start() not in links:
            start, end, written = own.start(), own.end(), own[0]
        else:
            start = sign.start()
            end, written = _spell_at(text, start, msgid, links, tokens.get(start))
        if written == "(" and any(part.endswith("]") for part in parts):
            written = "&#40;"  # An empty macro could join it to `[price list]`.
        parts += [text[position:start], written]
        position = end
    return "".join(parts) + text[position:]


def may_have_macro(text: str, msgid: str) -> bool:
    """Return whether a text that cannot have entities, such as a page's title, has its own pair of signs like `[[`."""
    return bool(re.search(rf"&#\d+;[{_SIGNS}]", escape_signs(text, msgid, takes_attributes=False)))


def _compile_kept(msgid: str, *, takes_attributes: bool) -> re.Pattern[str] | None:
    """Return a pattern for whatever an extension may read in the source's prose, apart from links, tags and macros."""
    prose = re.sub(rf"{CODE_SPAN}|\{{\{{.*?\}}\}}|\]\([^()]*\)|<[A-Za-z/!?][^<>]*>(?!>)", " ", msgid)
    groups = _FORMULA.findall(prose) + _GROUP.findall(prose) + re.findall(r"\\[^`\[\]{}()]", prose)
    patterns = [re.escape(group) for group in groups if not (takes_attributes and group.startswith("{"))]
    prose = _FORMULA.sub(" ", prose)
    for word in _WORD.findall(_GROUP.sub(" ", prose)):
        core = word.lstrip("(*_").rstrip(".,;!?*_")
        core = core if "(" in core else core.rstrip(")*_.")
        # A sign alone would permit any word after it.
        if _escape_prose(core) != core and (len(core) > 1 and re.search(r"[\w>]|<-", core)):
            patterns.append(rf"(?<![A-Za-z0-9]){re.escape(core)}(?![A-Za-z0-9(]|\{{\{{)")
    patterns.sort(key=len, reverse=True)
    patterns += map(re.escape, sorted(set(_WRAPPER.findall(prose)), key=len, reverse=True))
    return re.compile("|".join(patterns)) if patterns else None


def _find_links(tokens: Iterable[re.Match[str]]) -> set[int]:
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


def _spell_at(text: str, start: int, msgid: str, links: set[int], token: re.Match[str] | None) -> tuple[int, str]:
    """Return the end of the token or sign at `start`, and how to write it."""
    if token and (start in links or token.lastgroup in {"macro", "footnote", "tag", "attributes"}):
        return token.end(), _escape_free_parts(token[0], msgid)
    formula = _FORMULA.match(text, start)
    if formula and _FORMULA.search(msgid) and _PLAIN_FORMULA.fullmatch(formula[0]):
        return formula.end(), formula[0]  # It may have words: `$\text{вага}$`.
    if text.startswith("://", start) and re.search(r"(?<![(<\"'`])https?://", msgid):
        address = re.match(r"[\w:/?#&=.,;+~%-]+", text[start:], re.ASCII)
        if address and text.endswith(("http", "https"), 0, start):
            return start + address.end(), address[0]  # A web link may change its address, also a bare one.
    if token and token["escape"]:
        return token.end(), token[0] if token[0][1] in "*_|" else _escape_all(token[0][1])
    if token and token["code"]:
        return token.end(), _spell_code(token, msgid)
    sign = next(_PROSE.finditer(text, start))
    # A macro can be empty, and then joins the signs around it.
    is_kept = sign["kept"] and not (sign[0] in "!:%/(." and text.startswith("{{", sign.end()))
    return sign.end(), sign[0] if is_kept or len(sign[0]) > 1 else _escape_all(sign[0])


def _spell_code(span: re.Match[str], msgid: str) -> str:
    """Write a translator's own code as HTML if it has signs. Backticks stop no macro, and no HTML after a comment."""
    if span[0] in msgid or _PLAIN_CODE.fullmatch(span[0]):
        return span[0]
    return f"<code>{_escape_all(span[0].removeprefix(span['ticks']).removesuffix(span['ticks']).strip())}</code>"


def _escape_free_parts(token: str, msgid: str) -> str:
    """Escape a translator's own web address or `title` in a link or a tag."""

    def escape(part: re.Match[str]) -> str:
        if part[0] in msgid:
            return part[0]
        if part["url"]:
            return _SIGN_IN_URL.sub(lambda sign: _escape_all(sign[0]), part[0])
        return part[0][0] + _escape_prose(part[0][1:-1]) + part[0][-1]

    return token if token in msgid else _FREE_PART.sub(escape, token)


def _escape_prose(text: str) -> str:
    return _PROSE.sub(lambda sign: sign["kept"] or _escape_all(sign[0]), text)


def _escape_all(text: str) -> str:
    return _ANY_SIGN.sub(lambda sign: f"&#{ord(sign[0])};", text)
