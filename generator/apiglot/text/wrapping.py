r"""Join the wrapped lines of Chinese and Japanese, which have no spaces between words.

>>> unwrap_cjk("省略した場合は\n自動で決まります")
'省略した場合は自動で決まります'

Korean has spaces, and many authors put one beside a Latin word, so those line breaks stay.
"""

import re

from apiglot.text.inline import MASK, mask_code_and_urls

_CJK = (
    "\u3001-\u30ff"  # Punctuation and kana.
    "\u3100-\u312f\u31f0-\u31ff"  # Bopomofo, and small katakana.
    "\u3400-\u9fff\uf900-\ufaff\U00020000-\U0003ffff"  # Han.
    "\uff01-\uff9f"  # Full-width forms, and half-width katakana.
)
_SHARED_PUNCTUATION = "\u2014\u2018\u2019\u201c\u201d\u2026"
"""The dash, quotation marks and ellipsis that Chinese shares with English."""
# Two spaces before a line break are Markdown's hard break, which is no wrapping.
_BREAK = r" ?\r?\n[ \t]*"
_WRAP = rf"(?<=[{_CJK}]){_BREAK}(?=[{_CJK}{_SHARED_PUNCTUATION}])|(?<=[{_SHARED_PUNCTUATION}]){_BREAK}(?=[{_CJK}])"


def unwrap_cjk(text: str) -> str:
    """Remove each line break between two Chinese or Japanese characters."""
    if text.isascii() or "\n" not in text:
        return text
    masked = mask_code_and_urls(text) if "://" in text else text

    def join(line_break: re.Match[str]) -> str:
        # The next line would become part of a URL such as `https://ja.wikipedia.org/wiki/窯`.
        ends_url = masked[line_break.start() - 1] == MASK and masked[line_break.end()] != MASK
        return line_break[0] if ends_url else ""

    # The ranges take milliseconds to compile, so that waits for the first text that needs them.
    return re.sub(_WRAP, join, text)


def drop_cjk_spaces(text: str) -> str:
    """Return a line without spaces between Chinese or Japanese characters, to compare it however it was wrapped."""
    if text.isascii():
        return text
    return unwrap_cjk(text.replace(" ", "\n")).replace("\n", " ")
