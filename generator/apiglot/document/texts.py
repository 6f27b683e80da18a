"""Parts of localized descriptions that several writers need."""

from itertools import dropwhile

from apiglot.config import ENGLISH, language_of
from apiglot.document import phrases
from apiglot.document.localize import message_id
from apiglot.document.nodes import Phrase, Text
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.i18n.languages.source_language import SourceLanguage
from apiglot.text.blocks import Block, Paragraph, iter_translatable, split_first_sentence
from apiglot.text.inline import has_only_images, plain_text


def first_sentence(blocks: tuple[Block, ...], default: str = "") -> Paragraph:
    """Return the first sentence of a description, or `default` if it does not start with a paragraph."""
    sentence, _ = split_first_sentence(blocks[:1])
    return sentence or Paragraph(text=default)


def describe_page(blocks: tuple[Block, ...]) -> str:
    """Return the plain first sentence of a page, for its metadata. A logo or a badge before it says nothing."""
    after_images = tuple(dropwhile(_has_only_images, blocks))
    return plain_text(first_sentence(after_images).text)


def _has_only_images(block: Block) -> bool:
    return isinstance(block, Paragraph) and has_only_images(block.text)


def source_of(text: Text, source: SourceLanguage) -> Paragraph:
    """Return the original of a translated text."""
    return Paragraph(text=text.msgid.replace("\n", " "), lang=language_tag(source.of(text.msgid)))


def is_translation(text: Text) -> bool:
    """Return whether a text is shown in the language of its locale, reviewed or not."""
    return text.state in {"translated", "draft"}


def original_id(text: Text) -> str:
    """Return the id of a translation's message, with the part of it that the text shows; "" if it is untranslated."""
    if not is_translation(text):
        return ""
    message = message_id(text.msgid, text.context)
    return f"{message}-{text.part}" if isinstance(text, Paragraph) and text.part else message


def draft_sources(blocks: tuple[Block, ...], source: SourceLanguage) -> list[Paragraph]:
    """Return the originals of the draft translations in a description."""
    drafts = (text for _, text in iter_translatable(blocks) if text.state == "draft")
    return list(dict.fromkeys(source_of(text, source) for text in drafts))


def title_draft_sources(originals: list[Paragraph]) -> Phrase:
    """Return the title of the section that shows the result of `draft_sources`."""
    is_english = all(language_of(original.lang) == ENGLISH for original in originals)
    return phrases.DRAFT_SOURCE if is_english else phrases.DRAFT_ORIGINAL
