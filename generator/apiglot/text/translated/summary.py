"""Find the summary of a translation: the sentences that translate the first sentence of its source."""

import re
import unicodedata
from functools import lru_cache

from apiglot.text.html_tags import strip_harmless_tags
from apiglot.text.inline import iter_leaf_spans, mask_markup
from apiglot.text.sentences import split_sentence, split_sentences

# A bare URL, or one with a title from `titled_url`: `[volumes](<https://host/volumes>){lang=en}`.
_LINK = re.compile(r"\[[^\[\]]*\]\(<[^<>]*>\)(?:\{lang=[a-z]*\})?|https?://\S*[^\s.]")
_MIN_SHARE = 0.6
"""A sentence with less than this share of the expected length translates only a part of the source sentence."""


@lru_cache(maxsize=16_384)
def split_summary(text: str, original: str = "") -> tuple[str, str]:
    """Return the summary of a text and what follows it. `original` is the source of a translated text.

    The summary is the first sentence, unless the translator made several of it: "Mode is optional: the mode bits"
    must not be summarized as "Mode is optional."
    """
    summary, rest = _find_summary(strip_harmless_tags(text) if "<" in text else text, original)
    # A part can read differently on its own: in "Matches *a*. Or *b*.", only the first word makes `*b*` a pattern.
    if not rest or _list_characters(summary, rest) != _list_characters(text):
        return text, ""
    return summary, rest


def _find_summary(text: str, msgid: str) -> tuple[str, str]:
    summary, rest = _split_outside_markup(text)
    is_translated = msgid not in {"", text}
    if not rest or not is_translated:
        return summary, rest

    first, *later_source_sentences = split_sentences(msgid) or [msgid]
    if len(split_sentences(rest)) <= len(later_source_sentences):
        return summary, rest

    # The summary should be the same share of the translation as the first sentence is of the source.
    expected_length = _measure(text) * _measure(first) / _measure(msgid)
    # Only a sentence that the rest of the source does not account for can belong to the first one.
    while len(split_sentences(rest)) > len(later_source_sentences):
        if later_source_sentences and _measure(summary) >= _MIN_SHARE * expected_length:
            break
        _, remainder = _split_outside_markup(rest)
        longer = text[: len(text) - len(remainder)].rstrip()
        # Stop if another sentence brings it no closer to that length.
        excess = _measure(longer) - expected_length
        shortfall = expected_length - _measure(summary)
        if excess >= shortfall:
            break
        summary, rest = longer, remainder
    return summary, rest


def _split_outside_markup(text: str) -> tuple[str, str]:
    """Split off the first sentence. A full stop in a link, code or emphasis does not end it."""
    sentence, rest = split_sentence(mask_markup(text))
    return text[: len(sentence)], text[len(text) - len(rest) :]


def _list_characters(*texts: str) -> str:
    """Return the characters that a reader gets of some texts, with the URLs of links and without white space."""
    spans = (span for text in texts for span in iter_leaf_spans(text))
    shown = "".join(span.href or span.text for span in spans)
    return "".join(shown.split())


def _measure(text: str) -> int:
    """Return a length that is comparable between scripts. It is never 0, and links do not count."""
    words = _LINK.sub("", text)
    wide = 0 if words.isascii() else sum(unicodedata.east_asian_width(letter) == "W" for letter in words)
    return 1 + len(words) + wide
