"""Report markup in a translation that a page would show as typed.

An unclosed `**guide` is an example. Both texts are parsed first, so any mark that is left did not work.
"""

import re
from collections.abc import Iterator

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.po.entries import is_guide_text
from apiglot.text.inline import show_prose
from apiglot.text.translated.emphasis import has_ambiguous_marks

_HINT = re.compile(r"[*_`\]<]")
_MARKS = (
    re.compile(r"`+"),
    re.compile(r"\*\*+"),
    # A single asterisk or underscore is a mark only at the edge of a word: not in `2 * 3`, `*.io` or `a_b`.
    re.compile(
        r"(?<![\w*])\*(?=[^\W\d])"  # `*word`
        r"|(?<=[^\W\d])\*(?![A-Za-z0-9*])"  # `word*`
    ),
    re.compile(
        r"(?<!\w)_+(?=[^\W\d_])"  # `_word`
        r"|(?<=[^\W\d_])_+(?![^\W\u3040-\ud7a3])"  # `word_`, which Chinese, Japanese or Korean may touch
    ),
    # A link that a space or a full-width bracket has broken. U+FFFC masks its URL.
    re.compile(r"\] ?[(\uff08](?=\ufffc)"),
    re.compile(r"</?(?:b|i|em|strong|code|tt)>"),
)
_BROKEN_LINK = re.compile(r"(?P<marks>\](?: \(| ?\uff08))(?P<target>[^\s()\uff09]+)")
"""The end of `[terms] (terms.md)`. A guide's links mostly lead to files, which are not masked as URLs are."""


def check_raw_markup(pair: Pair, _context: CheckContext) -> Iterator[Hit]:
    """Report the first kind of mark that the translation shows and the English does not."""
    if not _HINT.search(pair.entry.msgstr):
        return
    shown_source = show_prose(pair.source.shown)
    shown_translation = show_prose(pair.translation.shown)

    for pattern in _MARKS:
        match = pattern.search(shown_translation)
        if match is None:
            continue
        mark = match.group()
        # A character that the source shows as text may be repeated, or come to touch a word.
        if mark[0] not in shown_source:
            start = max(pair.entry.msgstr.find(mark), 0)
            yield hit("markup-raw", start, start + len(mark), mark=mark)
            return
    if is_guide_text(pair.key) and (link := _find_broken_page_link(pair)):
        yield hit("markup-raw", *link.span("marks"), mark=link["marks"])
    elif has_ambiguous_marks(pair.translation.shown):
        advice = "it is unclear which “*” is literal and which marks emphasis; put the literal one in quotes"
        yield hit("markup-raw", mark="*")._replace(advice=advice)


def _find_broken_page_link(pair: Pair) -> re.Match[str] | None:
    for link in _BROKEN_LINK.finditer(pair.entry.msgstr):
        if f"]({link['target']}" in pair.entry.msgid:
            return link
    return None
