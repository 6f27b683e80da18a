"""Keep the emphasis of a translation where Markdown's rules, which expect spaces between words, would lose it."""

from __future__ import annotations

import re

from apiglot.text.inline import parse_spans

_UNSPACED = "\u0e00-\u0e7f\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3"
"""Thai, Japanese, Chinese and Korean letters, which may touch a mark: `_안내서_를`."""
_WORD_CHARACTER = rf"[^\W{_UNSPACED}]"
_PAIRED_MARKS = re.compile(
    r"`[^`]*`|https?://[!-~]+"
    rf"|(?<!{_WORD_CHARACTER})(?<![*\\/])(?P<mark>\*\*|__|\*|_)(?![\s*_.,/])"
    r"(?P<words>(?:`[^`<>]*`|[^`<>*]){1,1000}?)"
    rf"(?<![\s\\_])(?P=mark)(?!{_WORD_CHARACTER})(?![*/])"
)
"""Code and URLs are matched so that the marks in them are skipped."""


def has_emphasis(text: str) -> bool:
    """Return whether a page shows some words of a text in bold or italics."""
    return any(span.kind in {"strong", "emphasis"} for span in parse_spans(text))


def has_paired_marks(text: str) -> bool:
    """Return whether a text would have emphasis if it were Markdown."""
    return any(match["mark"] for match in _PAIRED_MARKS.finditer(text))


def restore_emphasis(translation: str, english: str) -> str:
    """Rewrite the paired marks that `parse_spans` would show as typed, for an English text that has emphasis."""
    understood = [span.typed for span in parse_spans(translation) if span.kind in {"strong", "emphasis"}]
    literal = [span.text for span in parse_spans(english) if span.kind == "text"]

    def rewrite(match: re.Match[str]) -> str:
        if not match["mark"] or any(match[0] in text for text in (*understood, *literal)):
            return match[0]
        tag = "i" if len(match["mark"]) == 1 else "b"
        return f"<{tag}>{match['words']}</{tag}>"

    return _PAIRED_MARKS.sub(rewrite, translation)
