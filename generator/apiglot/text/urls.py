"""Find where a bare URL ends, also if it has letters outside ASCII or touches a word, and derive its title.

>>> [re.match(BARE_URL, text)[0] for text in ("https://a.org/wiki/루멘 참고", "https://a.org/cronを参照")]
['https://a.org/wiki/루멘', 'https://a.org/cron']
"""

import re
from collections.abc import Collection

from apiglot.text.sentinels import URL_END

UNSPACED = "\u0e00-\u0e7f\u3005\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3"
"""Thai, Japanese, Chinese and Korean letters, which may touch a URL or a mark: `cronを参照`, `_안내서_를`."""
# Accents, and the ranges with the vowel signs of Arabic and Indic scripts, which `\w` does not match.
_COMBINING = "\u0300-\u036f\u064b-\u065f\u0900-\u0963\u0966-\u0dff"
# A letter outside ASCII, of a script that puts a space after a URL: `ü`.
_SPACED_LETTER = rf"(?:[^\W\x00-\x7f{UNSPACED}\uff00-\uffef]|[{_COMBINING}])"
# The whole Thai and kana blocks, with the signs that `\w` does not match.
_UNSPACED_SIGNS = "\u0e00-\u0e7f\u3040-\u30ff"
_LETTER = rf"(?:(?!を)(?:[^\W\x00-\x7f\uff00-\uffef]|[{_COMBINING}{_UNSPACED_SIGNS}]))"
"""A letter outside ASCII. を is only ever a particle. This avoids UNSPACED, each copy of which is slow to compile."""
# A Korean particle, which is attached to the URL before it: `docs/를`.
_PARTICLE = rf"(?:[을를은는이가와과의로에]|으로|에서)(?![{UNSPACED}])"

_IN_HOST = rf"(?:[A-Za-z0-9]|{_SPACED_LETTER})"
_HOST = (
    r"https?://"
    rf"(?:[{UNSPACED}]{{1,63}}\.)?"  # Only the first label can be in an unspaced script: `日本語.jp`.
    rf"(?![.-])(?:[.-]*+{_IN_HOST})+"  # `my-site.org`, without a dot or hyphen at either end.
    r"(?::[0-9]+)?"  # `:8080`
)
_ASCII = r"[A-Za-z0-9\-._~:/?#@!$&()*+,;=%]"
# Where a path can go on with letters outside ASCII. `_AFTER_LETTER` is what can follow from there.
_FIRST_LETTER = (
    rf"(?<=[/#=&_+-])(?!{_PARTICLE}){_LETTER}"  # wiki/루멘
    rf"|(?<=[A-Za-z0-9]){_SPACED_LETTER}"  # wiki/Müller
    r"|(?<=_\()[\w-]{1,100}\)"  # wiki/Lumen_(단위)
)
_AFTER_LETTER = (
    rf"{_LETTER}|[A-Za-z0-9\-_~:/?#@$&+=%]"
    r"|[.,](?=[A-Za-z0-9_])"  # 루멘.html
    r"|(?<=_)\([\w-]{1,100}\)"  # 루멘_(단위)
)
# A path from its first letter outside ASCII. It stops where another URL starts.
_NON_ASCII_END = rf"(?:{_FIRST_LETTER})(?:(?!https?://)(?:{_AFTER_LETTER}))*"

BARE_URL = rf"{_HOST}(?:[/?#]{_ASCII}*(?:{_NON_ASCII_END})?)?"
"""A regular expression for a URL in running text, which may include the sentence's punctuation."""
ENCLOSED_URL = rf"{_HOST}(?:[/?#](?:{_ASCII}|[^\x00-\x7f\s])*)?"
"""A regular expression for a URL in angle brackets."""

_ASCII_START = re.compile(r"[!-~]*")
_FINAL = frozenset(".,;:!?*_~(")
# The language in `/zh-cn/docs`. A translation may link to the same page in its own language.
_LANGUAGE_FOLDER = re.compile(r"/[a-z]{2}(?:-[A-Za-z]{2,4})?(?=/)")
# The wide ranges of these are slow to compile, and few texts need them, so `re` compiles them on first use.
_TOUCHING_WORD = rf"[{UNSPACED}]|[._-]\w"
_HAN_OR_KANA = "[\u3040-\u30ff\u3400-\u9fff]"
# Matches where a URL ends between ASCII and an unspaced letter, between CJK text and punctuation, or after a particle.
_UNCLEAR_END = rf"(?<=[!-~])(?!を)[{UNSPACED}]|(?<=[\u3040-\u9fff])[\u3001\u3002\uff0c]|(?<=[을를])|(?<=에서)"
_WEB_URL = re.compile(r"https?://\w[^\s<>\"`\\{}|\[\]\x00-\x1f]*")
"""Matches `https://example.org/uk/томи#csi`, but no character that could end the markup of a link."""

_NAMELESS = frozenset({"", "README.md", "index.html"})
_ACRONYM = re.compile(r"\b(?:api|crd|dns|tls|rbac|csi|json|http|rfc\d+)\b")
# A title that is fit to show, such as `runtime class`, unlike `0f3a9c`.
_READABLE_TITLE = re.compile(r"(?=.*[A-Za-z]{3})[\w .:()+-]{3,70}")


def is_web_url(text: str) -> bool:
    """Return whether a text is one HTTP or HTTPS URL and nothing else."""
    return _WEB_URL.fullmatch(text) is not None


def strip_url_punctuation(address: str) -> str:
    """Remove the sentence's punctuation from the end of a URL. Balanced parentheses stay."""
    end = len(address)
    unopened = address.count(")") - address.count("(")
    while address[end - 1] in _FINAL or (address[end - 1] == ")" and unopened > 0):
        end -= 1
        if address[end] == ")":
            unopened -= 1
        elif address[end] == "(":
            unopened += 1
    return address[:end]


def derive_link_title(address: str) -> str:
    """Derive a title such as `API conventions: resources` from a URL; return the URL if it has no English words."""
    _, _, after_scheme = address.partition("://")
    location, _, section = after_scheme.partition("#")
    _host, *segments = location.partition("?")[0].split("/")
    names = [segment for segment in segments if segment not in _NAMELESS]
    if not names or not address.isascii():
        return address
    # `585-runtime-class`: the number is that of a proposal.
    last = re.sub(r"^\d{3,}-(?=[a-z])|\.(?:md|html?)$", "", names[-1])
    # A number needs its folder: `issues 108255`.
    page = " ".join(names[-2:]) if last.isdigit() and len(names) > 1 else last
    # `resources-1`: the anchor of a repeated heading.
    section = re.sub(r"-\d$", "", section)
    title = page if section in {"", page} else f"{page}: {section}"
    title = re.sub(r"(?<=\w)[-_]+(?=\w)", " ", title)
    title = _ACRONYM.sub(lambda match: match[0].upper(), title)
    return title if _READABLE_TITLE.fullmatch(title) else address


def end_known_urls(translation: str, source_urls: Collection[str]) -> str:
    """Mark the end of each URL that the source has too, if the next word would otherwise become part of it.

    If the source has `https://a.org/docs/`, then `URL_END` goes before the verb in `https://a.org/docs/입니다`.
    """
    known = {_LANGUAGE_FOLDER.sub("", url) for url in source_urls}

    def mark_end(match: re.Match[str]) -> str:
        url = match[0]
        is_in_markup = translation.endswith(("<", "](", '="'), 0, match.start())
        if url.isascii() or is_in_markup:
            return url
        ascii_url = _ASCII_START.findall(url)[0].rstrip("._-")
        word = url.removeprefix(ascii_url)
        # Chinese and Japanese have no spaces, so one that follows shows where the URL ends.
        next_character = translation[match.end() : match.end() + 1]
        if re.match(_HAN_OR_KANA, word) and not next_character.strip():
            return url
        is_in_source = _LANGUAGE_FOLDER.sub("", ascii_url) in known
        if is_in_source and re.match(_TOUCHING_WORD, word):
            return f"{ascii_url}{URL_END}{word}"
        return url

    return re.sub(BARE_URL, mark_end, translation)


def has_unclear_end(url: str, text: str) -> bool:
    """Return whether a text leaves open which letters belong to a bare URL: `wiki/Pod网络`, `wiki/루멘을`."""
    # In `<URL>` and `[a](URL)`, the markup shows the end.
    occurrences = re.finditer(rf"(?<!<)(?<!\]\(){re.escape(url)}", text)
    return any(re.compile(_UNCLEAR_END).match(text, match.end()) for match in occurrences)
