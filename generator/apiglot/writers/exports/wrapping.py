"""Let a style wrap long words. In a host's table, one unbreakable word can push every description out of view.

Nothing is put inside a word, where it would hide the word from `grep` and from the host's search.
"""

import html
import re

WRAPPING = ' style="overflow-wrap:anywhere"'
_MAX_WORD = 16
"""Two columns of this many monospaced letters fit the screen of a phone."""
_LONG_WORD = re.compile(rf"[!-~]{{{_MAX_WORD + 1}}}")
"""More printable ASCII characters in a row than fit, as in `terminationGracePeriodSeconds`."""
_NOT_PROSE = re.compile(r"<code[^<>]*>[^<]*|<[^<>]*>|\[|\]\([^()]*\)")
"""Code, which has its own style, tags, and the syntax of links."""


def has_long_word(text: str) -> bool:
    """Return whether a plain text has a word that is too wide for a table on a phone."""
    return bool(_LONG_WORD.search(text))


def wrap_long_words(markup: str) -> str:
    """Return the content of a table cell, in an element with a style if its prose has a long word."""
    prose = html.unescape(_NOT_PROSE.sub(" ", markup))
    return f"<span{WRAPPING}>{markup}</span>" if has_long_word(prose) else markup
