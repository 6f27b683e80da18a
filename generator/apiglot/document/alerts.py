"""Show GitHub's alerts, such as `> [!WARNING]`, as callouts.

The marker of an alert stays a message, so that a translator can choose the label. It is read only after translation.

The paragraphs `> [!TIP]` and `> Book early.` become one callout, `<b>Tip:</b> Book early.` Alerts are found in the
untranslated blocks, and the translated blocks at the same positions are changed.
"""

import re
from collections.abc import Callable, Iterator, Sequence

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import Phrase
from apiglot.text.blocks import Block, Fold, ListBlock, Paragraph, Quote
from apiglot.text.inline import plain_text
from apiglot.text.sentinels import make_literal

_ALERT = re.compile(rf"> ?\[!({'|'.join(phrases.ALERTS)})\](?: |$)", re.IGNORECASE)
"""The start of `> [!TIP] Book early.`, for the five kinds that GitHub has."""
_MARKER = re.compile(r"\A(?:> ?)?\[!([^\[\]]*)\] ?")
"""A marker with any word, which a translator may have changed: `> [!Порада]`."""
_QUOTE_SIGN = re.compile(r"\A> ?(?!=)")
"""The start of `> Text`, but not of the comparison `>= 1`."""
_NOT_PROSE = re.compile(r">\s*(?:$|[-*+] |\d+[.)] |```|~~~|#|\|)")
"""An empty quoted line, or one such as `> - One` or `> # Title`, which is a block without blank lines around it."""

Labeller = Callable[[Phrase, str], str]
"""Translates the word that starts a callout, given the language of its paragraph; "" is that of the page."""


def has_alert(text: str) -> bool:
    """Return whether an untranslated paragraph starts an alert."""
    return bool(_ALERT.match(text))


def is_marker(text: str) -> bool:
    """Return whether an untranslated paragraph is only the marker of an alert."""
    return bool(_ALERT.fullmatch(text))


def mark_alerts(sources: Sequence[Block], blocks: Sequence[Block], label: Labeller) -> list[Block | None]:
    """Return the blocks with each alert's paragraphs marked, and with None in place of its marker.

    Args:
        sources: The untranslated blocks.
        blocks: The translation of each.
        label: Translates the word that starts a callout.
    """
    marked: list[Block | None] = list(blocks)
    for index, (source, block) in enumerate(zip(sources, blocks, strict=True)):
        if isinstance(source, ListBlock) and isinstance(block, ListBlock):
            items = []
            for source_item, item in zip(source.items, block.items, strict=True):
                items.append(replace(item, blocks=_mark_nested(source_item.blocks, item.blocks, label)))
            marked[index] = replace(block, items=tuple(items))
        elif isinstance(source, Quote | Fold) and isinstance(block, Quote | Fold):
            marked[index] = replace(block, blocks=_mark_nested(source.blocks, block.blocks, label))
        elif isinstance(source, Paragraph) and has_alert(source.text):
            end = _find_end(sources, index)
            marked[index:end] = _mark_alert(sources[index:end], blocks[index:end], label)
    return marked


def _mark_nested(sources: Sequence[Block], blocks: Sequence[Block], label: Labeller) -> tuple[Block, ...]:
    return tuple(block for block in mark_alerts(sources, blocks, label) if block)


def _find_end(sources: Sequence[Block], start: int) -> int:
    """Return the position after the alert that starts at `start`."""
    previous = ""
    has_code = False
    for index, source in enumerate(sources[start:], start):
        if not isinstance(source, Paragraph) or not source.text.startswith(">"):
            return index
        if index > start:
            if has_alert(source.text):
                return index
            # Within one quote, an empty quoted line separates two paragraphs. Lines of code need none.
            starts_another_quote = _is_prose(previous) and _is_prose(source.text) and not has_code
            if starts_another_quote:
                return index
        if "```" in source.text:
            has_code = True
        previous = source.text
    return len(sources)


def _is_prose(text: str) -> bool:
    return not is_marker(text) and not _NOT_PROSE.match(text)


def _mark_alert(sources: Sequence[Block], blocks: Sequence[Block], label: Labeller) -> Iterator[Block | None]:
    """Yield the paragraphs of one alert. The first that has words starts with the alert's label."""
    source_texts = [block.text for block in sources if isinstance(block, Paragraph)]
    _, _, after_bracket = source_texts[0].partition("[!")
    kind = after_bracket.partition("]")[0].lower()
    is_marker_alone = is_marker(source_texts[0])

    marker, *others = (block for block in blocks if isinstance(block, Paragraph))
    translators_label = _read_translators_label(marker.text, is_marker_alone=is_marker_alone)
    after_marker = "" if is_marker_alone else _MARKER.sub("", marker.text)
    paragraphs = [replace(marker, text=after_marker), *others]
    texts = [_QUOTE_SIGN.sub("", paragraph.text) for paragraph in paragraphs]

    first_with_text = next((index for index, text in enumerate(texts) if text), 0)
    prose_follows_marker = first_with_text > 0 and not _NOT_PROSE.match(source_texts[first_with_text])
    if not is_marker_alone or prose_follows_marker:
        label_index = first_with_text
    else:
        # A list, code or nothing follows. The label is a paragraph of its own, in the language of the page.
        label_index = 0
        paragraphs[0] = Paragraph(text="")

    for index, (paragraph, text) in enumerate(zip(paragraphs, texts, strict=True)):
        if index == label_index:
            # A paragraph that is marked with its source language must not start in another one.
            word = translators_label or label(phrases.ALERTS[kind], paragraph.lang)
            labelled = f"<b>{make_literal(word)}</b> {text}".rstrip()
            yield replace(paragraph, text=labelled, quoted=True, alert=kind, starts_alert=True)
        else:
            # None drops an empty paragraph, and keeps the others aligned with their sources.
            yield replace(paragraph, text=text, quoted=True, alert=kind) if text else None


def _read_translators_label(marker: str, *, is_marker_alone: bool) -> str:
    """Return the word that a translator wrote in place of a marker, with a colon, or "".

    `> [!Порада]` gives `Порада:`. The unchanged `> [!TIP]` gives "", so that the built-in label is used.
    """
    if match := _MARKER.match(marker):
        word = match[1]
    elif is_marker_alone:
        word = plain_text(marker)  # The translator has dropped the brackets: `> Порада`.
    else:
        return ""
    word = word.strip("> :")
    return "" if not word or word.lower() in phrases.ALERTS else f"{word}:"
