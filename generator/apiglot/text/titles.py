"""Make a heading from the first sentence of a description."""

from apiglot.text.blocks import Block, Paragraph, split_first_sentence
from apiglot.text.html_tags import is_only_block_tags
from apiglot.text.inline import has_only_images, parse_spans, plain_text

_MAX_HEADING_LENGTH = 100
_SHORTENED_LENGTH = 80


def find_opening_sentence(blocks: tuple[Block, ...]) -> Paragraph | None:
    """Return the first sentence of the first paragraph of prose, in a description or in its translation."""
    paragraphs = [block for block in blocks if isinstance(block, Paragraph) and _is_prose(block)]
    # A heading, such as "Usage", counts only if there is nothing else.
    paragraphs.sort(key=_is_heading)
    sentence, _ = split_first_sentence(tuple(paragraphs))
    return sentence


def format_title(sentence: Paragraph) -> str:
    """Return a sentence as plain text without its full stop. A long one is cut, if possible between words."""
    text = " ".join(plain_text(sentence.text).lstrip("# ").split()).rstrip(".。:")
    if len(text) <= _MAX_HEADING_LENGTH:
        return text
    start = text[:_SHORTENED_LENGTH]
    whole_words = start.rpartition(" ")[0]
    kept = whole_words if len(whole_words) > _SHORTENED_LENGTH // 2 else start
    return kept.rstrip(",;: ") + "…"


def is_only_title(blocks: tuple[Block, ...]) -> bool:
    """Return whether a description says nothing that its title does not, so that a page need not repeat it."""
    match blocks:
        case [Paragraph(text=text)] if fits_heading(text):
            _, rest = split_first_sentence(blocks)
            return not rest
    return False


def _is_prose(paragraph: Paragraph) -> bool:
    """Return whether a paragraph has words, and is no quote, callout, image or line of HTML tags."""
    text = paragraph.text
    if paragraph.quoted or text.startswith(">"):
        return False
    return any(map(str.isalpha, text)) and not (is_only_block_tags(text) or has_only_images(text))


def _is_heading(paragraph: Paragraph) -> bool:
    """Return whether a paragraph is a heading, which is bold text once its markup has been read."""
    return paragraph.text.startswith("#") or all(span.kind == "strong" for span in parse_spans(paragraph.text))


def fits_heading(text: str) -> bool:
    """Return whether a text is short enough for a heading, and has no markup."""
    is_plain = all(span.kind == "text" for span in parse_spans(text))
    return is_plain and len(plain_text(text)) <= _MAX_HEADING_LENGTH
