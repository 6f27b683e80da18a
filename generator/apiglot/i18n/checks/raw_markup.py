"""Report markup in a translation that a page would show as typed."""

from __future__ import annotations

import re
from collections.abc import Iterator

from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import Pair
from apiglot.text.emphasis import has_emphasis, has_paired_marks, restore_emphasis
from apiglot.text.inline import iter_leaf_spans

_HINT = re.compile(r"[*_`\]<]")
_MARKS = (
    re.compile(r"`+"),
    re.compile(r"\*\*+"),
    # A single asterisk or underscore is a mark only at the edge of a word: not in `2 * 3`, `*.io` or `a_b`.
    re.compile(r"(?<![\w*])\*(?=[^\W\d])|(?<=[^\W\d])\*(?![A-Za-z0-9*])"),
    re.compile(r"(?<!\w)_+(?=[^\W\d_])|(?<=[^\W\d_])_+(?![^\W\u3040-\ud7a3])"),
    re.compile(r"\] ?[(\uff08](?=\ufffc)"),
    re.compile(r"</?(?:b|i|em|strong|code|tt)>"),
)
_SPAN = "\ufffc"


def check_raw_markup(pair: Pair, _context: Context) -> Iterator[Hit]:
    """Report the first kind of mark that the translation shows more often than the English."""
    english, translation = pair.entry.msgid, pair.entry.msgstr
    if not _HINT.search(translation):
        return
    wanted = _show_text(english)
    if has_emphasis(english) or has_paired_marks(english):
        # If the English is Markdown, its own paired marks are emphasis too.
        wanted, translation = _show_text(restore_emphasis(english, "")), restore_emphasis(translation, "")
    shown = _show_text(translation)

    for pattern in _MARKS:
        marks = pattern.findall(shown)
        # A sign that the English shows as text may be repeated, or come to touch a word.
        if marks and marks[0][0] not in wanted:
            start = max(pair.entry.msgstr.find(marks[0]), 0)
            yield hit("markup-raw", start, start + len(marks[0]), mark=marks[0])
            return


def _show_text(text: str) -> str:
    """Return what a page shows of a text, with one character for each link and code span."""
    return "".join(span.text if span.kind == "text" else _SPAN for span in iter_leaf_spans(text))
