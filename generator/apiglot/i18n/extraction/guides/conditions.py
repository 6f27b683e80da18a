"""Find the texts of a guide that are inside `{% if %}`. They may be private, since only a build knows the condition."""

import re
from collections.abc import Iterable

from apiglot.i18n.extraction.guides.texts import GuideText

_CONDITION_TAG = re.compile(
    # The start of `{% if beta %}` or `{%- endif %}`, also with the other usual delimiters of mkdocs-macros.
    r"[{\[<(]%[-+]?\s*(?:(?P<start>if)|(?P<end>endif))\b"
    r"|\{%[-+]?\s*raw\b.*?\{%[-+]?\s*endraw\b|\{#.*?#\}",  # A sample or a comment, whose tags have no effect.
    re.DOTALL,
)


def find_conditions(markdown: str) -> list[range]:
    """Return the span from each `{% if %}` to its `{% endif %}`. mkdocs-macros reads these tags even in code."""
    starts, spans = [], []
    for tag in _CONDITION_TAG.finditer(markdown):
        if tag["start"]:
            starts.append(tag.start())
        elif tag["end"] and starts:
            spans.append(range(starts.pop(), tag.start()))
    return spans


def is_in_condition(text: GuideText, conditions: Iterable[range]) -> bool:
    """Return whether any part of a text is in one of the spans from `find_conditions`."""
    block = text.block
    return block is not None and any(span.start < block.end and block.start < span.stop for span in conditions)


def drop_conditional_texts(texts: Iterable[GuideText], markdown: str) -> list[GuideText]:
    """Return the texts of a page that a link or a report may quote."""
    conditions = find_conditions(markdown)
    return [text for text in texts if not is_in_condition(text, conditions)]
