"""Find the parts of a guide's source text that an extension or a plugin may read, and that a translation may repeat.

"Press ++ctrl+c++ in [[ product ]]." has two. Each is kept only as a whole: `[[` alone would permit `[[ secret ]]`.
Links, tags and `{{ macros }}` are left to markup.py.
"""

import re
from collections.abc import Iterator

from apiglot.text.literals import CODE_SPAN

_COMPARED = re.compile(rf"{CODE_SPAN}|(?<![${{\[])\{{\{{.*?\}}\}}+|\]\([^()]*\)|<[A-Za-z/!?][^<>]*>(?!>)")
"""Code, a macro, the target of a link, or a tag."""
_OPENING = re.compile(r"\$?(?P<signs>[(<\[{][!#%(<=@\[{|~]+|([#%@])\2)|\$(?P<bracket>[({\[])")
"""What mkdocs-macros may have as a delimiter: `[[`, `<%`, `((`, `@@`, `${` or `${{`."""
_MIRRORED = str.maketrans("(<[{", ")>]}")
_FORMULA = re.compile(
    r"(?<![\w$\\])\$(?![\s({])[^$`]+(?<!\s)\$(?!\d)"  # `$a + b$`, but not `$5 or $6`
    r"|(?<![\w$\\])\$[({][^$`]+(?<!\s)\$(?![\w({\[])"  # `$(x, y)$`, but not `${host}:${port}`
    r"|\\\([^`]+?\\\)",  # `\(a + b\)`
    re.ASCII,
)
_FORMULA_TEXT = r"(?:[\w\s\\{}^=+*/.,)-]|\((?!\()|(?<=\s)[<>](?=\s))"
_TRANSLATED_FORMULA = rf"(?<![$\\])\$[\w\\-]{_FORMULA_TEXT}*\$|\\\({_FORMULA_TEXT}+?\\\)"
r"""A formula can have words: `$2 \cdot \text{вага}$`."""
_KEYS = r"\+\+[\w\"' -]+(?:\+[\w\"' -]+)*\+\+"
"""`++ctrl+c++`, which German writes as `++"Strg"+c++`."""
_BRACKETED = re.compile(r"\[[^\[\]`]*\]|\{[^{}`]*\}")
"""`[price list]` or `{name}`."""
_ESCAPE = re.compile(r"\\[^`\[\]{}()]")
r"""`\~`, or the `\ ` that is left of a hard line break."""
_WORD = re.compile(r"<?[-=]+>|<-+|[!#-&(-;=?-Z^_a-z|~]+")
"""Such as `:material-leaf:`, `#123`, `@video(intro)` or `-->`."""
_CLOSED_WORD = re.compile(r":[a-z][\w+-]*:|\+\+\S+?\+\+|(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+", re.ASCII)
"""An icon, keys or an email address. Each has a clear end, so the signs around it may change: `:leaf:(잎)`."""
_PLAIN_WORD = re.compile(r"(?!www\.)(?:\w++[-.,'/]?)+")
"""`read-only` or `and/or`, whose signs stay anyway."""
_WRAPPER = re.compile(r"\{(?:\+\+|--|==|~~|>>)|(?:\+\+|--|==|~~|<<)\}|~>|==|\^\^?|~~?|\+\+")
"""The marks that pymdownx puts around words, which a translation changes."""


def compile_source_tokens(msgid: str, *, takes_attributes: bool) -> re.Pattern[str] | None:
    """Return a pattern for the tokens, or None. With `takes_attributes`, braces could become an attribute list."""
    prose = _COMPARED.sub(" ", msgid)
    macros = list(iter_macros(prose))
    # Part of a formula can look like a macro, as in `$x^{(i)}$`.
    formulas = _FORMULA.findall(prose)
    for token in (*formulas, *macros):
        prose = prose.replace(token, " ")

    tokens = {text: re.escape(text) for text in (*macros, *formulas, *_ESCAPE.findall(prose))}
    for text in _BRACKETED.findall(prose):
        if text.startswith("["):
            # Markdown ignores the case of a link's name, so German may write `[webhooks]` as `[Webhooks]`.
            tokens[text] = f"(?i:{re.escape(text)})"
        elif takes_attributes:
            tokens[text] = f"(?<=/){re.escape(text)}"  # In `/users/{id}` it is no attribute list.
        else:
            tokens[text] = re.escape(text)
    # The last sign of a word must not start another token, as the colon of `:leaf:` would in `:leaf:smile:`.
    for word in _iter_words_with_signs(_BRACKETED.sub(" ", prose)):
        tokens[word] = rf"(?<![A-Za-z0-9]){re.escape(word)}(?![A-Za-z0-9(]|\{{\{{)"
    for word in _CLOSED_WORD.findall(prose):
        tokens[word] = rf"{re.escape(word)}(?![A-Za-z0-9]|\{{\{{)"
    patterns = [tokens[text] for text in sorted(tokens, key=len, reverse=True)]

    if formulas:
        patterns.append(_TRANSLATED_FORMULA)
    if re.search(_KEYS, prose):
        patterns.append(_KEYS)
    patterns += map(re.escape, sorted(set(_WRAPPER.findall(prose)), key=lambda mark: (-len(mark), mark)))
    return re.compile("|".join(patterns)) if patterns else None


def iter_macros(text: str) -> Iterator[str]:
    """Yield each text between a delimiter and its mirror image, such as `[[ product ]]` or `<% if beta %>`."""
    position = 0
    while opening := _OPENING.search(text, position):
        closing = (opening["signs"] or opening["bracket"])[::-1].translate(_MIRRORED)
        end = text.find(closing, opening.end())
        if end < 0:
            position = opening.start() + 1  # In `([[ product ]])` the delimiter starts later.
        else:
            position = end + len(closing)
            yield text[opening.start() : position]


def _iter_words_with_signs(prose: str) -> Iterator[str]:
    """Yield the words that may be markup, without the punctuation and emphasis around them."""
    for written in _WORD.findall(prose):
        word = written.lstrip("(*_").rstrip(".,;!?*_")
        if "(" not in word:
            word = word.rstrip(")*_.")
        # Signs without a word, such as `@`, would permit any word after them. An arrow takes none.
        has_word_or_arrow = len(word) > 1 and re.search(r"[\w>]|<-", word)
        if has_word_or_arrow and not _PLAIN_WORD.fullmatch(word):
            yield word
