"""The outside of a translation: English left in it, its length, its last mark, stray spaces.

In: a message. Out: warnings, and an error for what gettext refuses; or the message with every mend that is certain:
marks, spaces and line ends at the edges, and what the spelling of its language has. Code and addresses are never
touched.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from http import HTTPStatus
from typing import Literal

import msgspec

from apiglot.config import language_of
from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import MASK, MaskedText, Pair, edited, english_words
from apiglot.i18n.checks.uk import mended
from apiglot.i18n.po import Entry
from apiglot.model.text_inline import NEVER_FINAL, SELDOM_FINAL

_RUN = re.compile(r"(?<![\w.-])[A-Za-z'’]++(?<=[a-z'’])(?:,? [A-Za-z'’]++(?<=[a-z'’]))+(?![\w-])")
_COMMON = frozenset(
    "a an and are as at be by can for from has have if in is it its may must not of "  # noqa: SIM905 - words in a row
    "on or that the this to use used was when which will with".split()
)
_LONGEST_RUN = 4
_BRACKETED = re.compile(r"\([^()]*\)|\"[^\"]*\"|“[^“”]*”|«[^«»]*»|'[^']*'")
_PLAIN = re.compile(r"(?<![\w.-])[A-Z]?[a-z]{2,}(?![\w.-])")
_PRODUCTS = frozenset(
    "Kubernetes Markdown Apiglot Linux Windows Docker Git Python kubectl kubelet etcd "  # noqa: SIM905 - words in a row
    "curl Ctrl Cmd Esc Enter Shift".split()
)
_REASONS = frozenset(status.phrase for status in HTTPStatus)
"""What an HTTP response says of itself is its own word: Unauthorized."""
_LATIN = frozenset(
    "en de fr es it pt nl pl cs sv da no nb nn fi tr id vi ro hu sk sl hr et lv lt ca "  # noqa: SIM905 - words in a row
    "eu gl".split()
)
_MANY = 3

_USUAL: dict[str, tuple[tuple[int, float, float], ...]] = {
    "uk": ((250, 0.75, 1.3), (150, 0.7, 1.45), (60, 0.6, 1.75)),
    "ko": ((250, 0.28, 0.8), (150, 0.26, 0.9), (60, 0.22, 1.1)),
}
"""From so many characters of English on, the least and the greatest share of them, as reviewed translations have it."""
_ANY_LENGTH = ((60, 0.4, 2.5),)

_CLOSERS = " \t\n\u00a0)]}\"'”’»`*_"
_MARKS = {".": "a full stop", "…": "a full stop", "!": "a full stop", "。": "a full stop"}
_MARKS |= {":": "a colon", "：": "a colon", "?": "a question mark", "？": "a question mark"}
_MARKS |= {",": "a comma", ";": "a comma", "、": "a comma"}
_NO_MARK = "no mark"

_INVISIBLE = re.compile("[\u200b\u2060\ufeff\u00ad]")
_DOUBLED = re.compile(r"(?<=\S)[ \u00a0]{2,}(?=\S)")


def shape_hits(pair: Pair, context: Context) -> Iterator[Hit]:
    """What the outside of a translation gives away."""
    yield from _english(pair, context)
    yield from _length(pair, context)
    wanted, found = _final_mark(pair.entry.msgid), _final_mark(pair.entry.msgstr)
    if wanted != found:
        yield hit("punctuation-different", wanted=wanted, found=found)
    msgstr = pair.entry.msgstr
    for edge in _uneven_edges(pair.entry.msgid, msgstr):
        yield hit("newline-different", edge=edge)
    if "  " in msgstr or msgstr != msgstr.strip() or not msgstr.isprintable():
        yield from _spaces(pair)


def _uneven_edges(msgid: str, msgstr: str) -> Iterator[Literal["begin", "end"]]:
    """The edges of a text at which it or its translation has a line end, and the other has none."""
    if msgid.startswith("\n") != msgstr.startswith("\n"):
        yield "begin"
    if msgid.endswith("\n") != msgstr.endswith("\n"):
        yield "end"


def _final_mark(text: str) -> str:
    """The mark that a text ends with, in words: closing brackets and quotes are skipped."""
    bare = text.rstrip(_CLOSERS)
    return _MARKS.get(bare[-1:], _NO_MARK)


def _english(pair: Pair, context: Context) -> Iterator[Hit]:
    if pair.entry.msgstr.strip() == pair.entry.msgid.strip():
        if pair.entry.msgid in _REASONS:
            return
        prose = (
            _BRACKETED.sub(" ", pair.english.prose)
            if len(english_words(pair.entry.msgid).words) > _MANY
            else pair.english.prose
        )
        words = [word for word in _PLAIN.findall(prose) if word not in context.names.kinds and word not in _PRODUCTS]
        if len(words) >= (_MANY if context.language in _LATIN else 1):
            yield hit("english-left", words=" ".join(words[:_LONGEST_RUN]))
        return
    if context.language in _LATIN:
        return
    prose = _BRACKETED.sub(lambda match: MASK * len(match[0]), pair.translation.prose)
    for match in _RUN.finditer(prose):
        words = match[0].replace(",", "").split()
        known = match[0].lower() in pair.entry.msgid.lower()
        common = _COMMON.intersection(map(str.lower, words))
        if known and len(words) >= _MANY and (common or len(words) >= _LONGEST_RUN):
            yield hit("english-left", *match.span(), words=match[0])


def _length(pair: Pair, context: Context) -> Iterator[Hit]:
    english = pair.english.length
    for least, shortest, longest in _USUAL.get(context.language, _ANY_LENGTH):
        if english >= least:
            share = pair.translation.length / english
            if not shortest <= share <= longest:
                yield hit("length-unusual", percent=round(share * 100))
            return


def _spaces(pair: Pair) -> Iterator[Hit]:
    msgid, msgstr = pair.entry.msgid, pair.entry.msgstr
    if msgstr.strip() != msgstr.strip("\n") and msgid.strip() == msgid:
        yield hit("space-stray", what="white space at the edge of the text")
    doubled = _DOUBLED.search(pair.translation.prose)
    if doubled and not _DOUBLED.search(msgid):
        yield hit("space-stray", *doubled.span(), what="a doubled space")
    invisible = _INVISIBLE.search(msgstr)
    if invisible and not _INVISIBLE.search(msgid):
        yield hit("space-stray", *invisible.span(), what=f"an invisible character (U+{ord(invisible[0]):04X})")


_LAST = re.compile(rf"[\w)\]»”`{MASK}]\Z")
_ABBREVIATIONS = tuple(f"{word}." for word in NEVER_FINAL | SELDOM_FINAL)


def fixed(entry: Entry, locale: str) -> Entry:
    """The entry with every mend that is certain, as `apiglot update --fix` makes them; a fuzzy one keeps its flag.

    It is mended until nothing is left to mend: an apostrophe makes one word of two, or shows that a space is doubled.
    """
    while entry.msgstr:
        msgstr = _trimmed(entry.msgstr, entry.msgid)
        if language_of(locale) == "uk":
            msgstr = mended(msgstr, entry.msgid)
        msgstr = _ended(msgstr, entry.msgid)
        if msgstr == entry.msgstr:
            break
        entry = msgspec.structs.replace(entry, msgstr=msgstr)
    return entry


def _trimmed(msgstr: str, msgid: str) -> str:
    if msgid == msgid.strip():
        msgstr = msgstr.strip()
    for edge in _uneven_edges(msgid, msgstr):
        if edge == "begin":
            msgstr = f"\n{msgstr}" if msgid.startswith("\n") else msgstr.lstrip("\n")
        else:
            msgstr = f"{msgstr}\n" if msgid.endswith("\n") else msgstr.rstrip("\n")
    for pattern, better in ((_INVISIBLE, ""), (_DOUBLED, " ")):
        if not pattern.search(msgid):
            msgstr = edited(msgstr, ((match, better) for match in pattern.finditer(MaskedText(msgstr).prose)))
    return msgstr


def _ended(msgstr: str, msgid: str) -> str:
    """The translation with a full stop where the English has one and the translation ends with a word."""
    ends_plainly = msgid.endswith(".") and not msgid.endswith("..") and not msgid.lower().endswith(_ABBREVIATIONS)
    if ends_plainly and _final_mark(msgstr) == "no mark" and _LAST.search(MaskedText(msgstr).prose):
        return f"{msgstr}."
    return msgstr
