r"""Replace the texts of a description in place. List markers, code, tables, HTML and indentation stay as written.

>>> replace_texts("## Title\n\n* one\n* two", ["Titel", "eins", None])
'## Titel\n\n* eins\n* two'
"""

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import islice
from typing import NamedTuple, Protocol

from apiglot.text.blocks import Paragraph, iter_translatable
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description
from apiglot.text.inline import mask_code_and_urls
from apiglot.text.lines import convert_markup, normalize_text
from apiglot.text.sentences import split_sentences
from apiglot.text.translated.positions import search_positions
from apiglot.text.wrapping import unwrap_cjk

# The marker with which the msgid of a heading or quotation starts: `## `, `> `.
_PREFIX = re.compile(r"#{1,6} +|(?:> ?)+")
_MARKUP_LINE = re.compile(r"\s*(?::{3,}.*|</?[A-Za-z][^<>]*>|\{[%{].*[%}]\})\s*")
"""A line that opens or closes a box, such as `:::note` or `<Note>`. It works only on a line of its own."""
# A bar that is not escaped: it follows an even number of backslashes.
_BAR = re.compile(r"(?<!\\)((?:\\\\)*)\|")
_HTML_CELL = re.compile(r"<(?:t[dh]|p)\b[^<>]*>\s*\Z", re.IGNORECASE)
_COMMENT = re.compile(r"<!--.*?-->", re.DOTALL)
# Markdown's two hard line breaks, each with the indentation and quote markers of the next line.
_TWO_SPACE_BREAK = re.compile(r"( {2,}\n[ >]*)")
_BACKSLASH_BREAK = re.compile(r"\\\r?\n[ >]*")
_MARKERS = re.compile(r"(?:[\s>]|[-+*] |\d+[.)] )*")
"""What can stand on a line before the start of a block."""


class Escape(Protocol):
    """Escapes one line of text."""

    def __call__(self, text: str, *, starts_line: bool) -> str:
        """Return what to write. `starts_line` says whether the first sign of the text could start a block."""


class _Span(NamedTuple):
    text: str
    is_cell: bool
    start: int
    end: int
    """Equal to `start` if the text was not found."""

    @property
    def is_missing(self) -> bool:
        return self.start == self.end


def replace_texts(description: str, texts: Sequence[str | None], escape: Escape | None = None) -> str:
    """Return a description with other texts.

    Args:
        description: As the source has it.
        texts: One for each text that `iter_texts` yields for its blocks. An unchanged one, or None, keeps its line
            breaks.
        escape: Is applied to each new text. Default: it is written as it is.
    """
    base, spans = _locate_texts(description)
    parts = []
    done = 0
    # The summary of a fold or the caption of a table can be written after what follows it on the page.
    in_source_order = sorted(zip(spans, texts, strict=True), key=lambda pair: pair[0].start)
    for span, text in in_source_order:
        if text is None or text == span.text or span.is_missing:
            continue
        replaced = base[span.start : span.end]
        head, line, tail = _fit_into_markup(text, span.text, replaced)
        if escape:
            line = escape(line, starts_line=_could_start_block(base, span.start, head))
        # A bar ends a Markdown cell. In an HTML cell it does not, and a backslash would be shown.
        if span.is_cell and not _starts_html_cell(base, span.start):
            line = _BAR.sub(r"\1\\|", line)
        if isinstance(description, CommonMark):
            line = _restore_backslash_breaks(line, replaced)
            line = _restore_two_space_breaks(line, replaced)
            # HTML comments are not part of the message, and would be lost with the replaced range.
            comments = [comment for comment in _COMMENT.findall(replaced) if comment not in span.text]
            tail = "".join(comments) + tail
        parts += [base[done : span.start], head, line, tail]
        done = span.end
    return "".join([*parts, base[done:]]) if parts else description


def _starts_html_cell(base: str, position: int) -> bool:
    """Return whether `<td>`, `<th>` or `<p>` comes right before a position."""
    return bool(_HTML_CELL.search(base[max(0, position - 200) : position]))


def _could_start_block(base: str, position: int, head: str) -> bool:
    """Return whether Markdown could read the text after `base[:position] + head` as a new block.

    It can if the line so far has only indentation and quote or list markers, such as `> 1. `.
    """
    line_start = base.rfind("\n", 0, position) + 1
    _, _, before = (base[line_start:position] + head).rpartition("\n")
    return bool(_MARKERS.fullmatch(before))


def list_spellings(description: str) -> tuple[str, ...]:
    """Return a description, and the one with converted tags and links if `replace_texts` starts from that."""
    base, _ = _locate_texts(description)
    return (description,) if base == description else (description, base)


@lru_cache(maxsize=32_768, typed=True)
def _locate_texts(description: str) -> tuple[str, tuple[_Span, ...]]:
    """Return the text to edit, and the position of each message in it."""
    parsed = parse_description(description)
    nodes = list(iter_translatable(parsed.blocks))

    def create_spans(positions: Iterable[tuple[int, int]]) -> tuple[_Span, ...]:
        spans = []
        for (label, node), (start, end) in zip(nodes, positions, strict=True):
            spans.append(_Span(node.text, is_cell=label == "cell", start=start, end=end))
        return tuple(spans)

    if parsed.positions is not None:  # The parser has recorded them, so no search is needed.
        return description, create_spans(parsed.positions)
    if parsed.blocks == (Paragraph(text=description),):
        return description, create_spans([(0, len(description))])
    spans = create_spans(search_positions(description, parsed.blocks))
    non_blank = (span for span in spans if span.text.strip("> "))
    are_all_located = all(span.start < span.end for span in non_blank)
    if are_all_located:
        return description, spans
    # The messages of a Go comment have reference links written as inline links.
    converted = convert_markup(normalize_text(description)).text
    return converted, create_spans(search_positions(converted, parsed.blocks))


def _restore_backslash_breaks(line: str, original: str) -> str:
    r"""Break the line again in `one\ two`. The message joined the lines, and a renderer would show that backslash."""
    line_break = _BACKSLASH_BREAK.search(original)
    if line_break is None:
        return line
    parts: list[str] = []
    done = 0
    for match in re.finditer(r"(?<=[^\s\\])\\ (?=\S)", mask_code_and_urls(line)):
        # A line that starts with a sign or a digit could start a block.
        parts += (line[done : match.start()], line_break[0] if line[match.end()].isalpha() else "<br>")
        done = match.end()
    return "".join(parts) + line[done:]


def _restore_two_space_breaks(line: str, original: str) -> str:
    """Put the hard line breaks between the original's sentences into a translation that has as many sentences."""
    if "  \n" not in original:
        return line
    pieces = _TWO_SPACE_BREAK.split(original)
    texts, line_breaks = pieces[::2], pieces[1::2]
    sentence_counts = [len(split_sentences(text)) for text in texts]
    sentences = split_sentences(line)
    if sum(sentence_counts) != len(sentences):
        return line

    parts: list[str] = []
    rest = line
    remaining_sentences = iter(sentences)
    for count, line_break in zip(sentence_counts, line_breaks, strict=False):
        for sentence in islice(remaining_sentences, count):
            space, _, rest = rest.partition(sentence)
            parts += (space, sentence)
        # A line that starts with a sign or a digit could start a block.
        if rest.lstrip()[:1].isalpha():
            parts.append(line_break)
            rest = rest.lstrip()
    return "".join(parts) + rest


def _fit_into_markup(translation: str, msgid: str, original: str) -> tuple[str, str, str]:
    """Return a translation as one line, between the markup that gives it the role of the text that it replaces.

    `original` is the msgid's range of the source. For the heading `## Title`, both `Titel` and `# Titel`
    give `("## ", "Titel", "")`.
    """
    text = re.sub(r"\s*\n\s*", " ", unwrap_cjk(normalize_text(translation)).strip())
    head, tail = "", ""
    if prefix := _PREFIX.match(msgid):
        translated_prefix = _PREFIX.match(text)
        # Drop the translator's marker if it is of the same kind, `#` or `>`.
        if translated_prefix and text[0] == msgid[0]:
            text = text[translated_prefix.end() :].lstrip()
        # The markers of a quotation, and of an underlined or HTML heading, are outside the replaced span.
        if msgid.startswith("#") and original.startswith("#"):
            head = prefix[0]

    # The message has `<Note> text </Note>` on one line. Give such markup its own lines again.
    lines = original.split("\n")
    while len(lines) > 1 and _MARKUP_LINE.fullmatch(lines[0]) and text.startswith(lines[0].strip()):
        line = lines.pop(0)
        text = text.removeprefix(line.strip()).lstrip()
        head += f"{line}\n"
    while len(lines) > 1 and _MARKUP_LINE.fullmatch(lines[-1]) and text.endswith(lines[-1].strip()):
        line = lines.pop()
        text = text.removesuffix(line.strip()).rstrip()
        tail = f"\n{line}{tail}"
    indentation = lines[0][: len(lines[0]) - len(lines[0].lstrip())]
    return head + indentation, text, tail
