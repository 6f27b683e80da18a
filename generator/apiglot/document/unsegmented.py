"""Find the descriptions on a page that a locale translates as one message, and the blocks that take their place.

Usually each paragraph is a message. If an adopted translation has three paragraphs where its source has two, they
cannot be paired, so the description is one unsegmented message. Pages have only blocks, so this module searches them
for the run of blocks that equals such a message's source.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from apiglot.document.rest.links import mark_headings
from apiglot.i18n.po.entries import UNSEGMENTED, MessageKey
from apiglot.i18n.translations import Localized, Translations
from apiglot.text.blocks import Block, Paragraph, iter_texts, iter_translatable
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description

_Blocks = tuple[Block, ...]


class UnsegmentedTranslations:
    """The published translations of unsegmented messages in one locale.

    Attributes:
        by_opening: The blocks and the translation of each, longest first, by the msgctxt and text of its first block.
    """

    def __init__(self, translations: Translations) -> None:
        self.by_opening: dict[MessageKey, list[tuple[_Blocks, Localized]]] = {}
        for translation in sorted(translations.list_unsegmented(), key=lambda translation: -len(translation.source)):
            msgctxt, _ = translation.key
            context = msgctxt.removeprefix(UNSEGMENTED).lstrip()
            # A msgid does not say which parser reads its description.
            as_commonmark = parse_description(CommonMark(translation.source)).blocks
            as_go_comment = parse_description(str(translation.source)).blocks
            for blocks in dict.fromkeys((as_commonmark, as_go_comment)):
                first_text = next(iter_texts(blocks), "")
                self.by_opening.setdefault((context, first_text), []).append((blocks, translation))

    def split(self, blocks: _Blocks) -> Iterator[tuple[_Blocks, Localized | None]]:
        """Yield the blocks of each unsegmented translation, and the source's blocks between them with None.

        A page can show a description together with others, or with examples.
        """
        done = 0
        for start in range(len(blocks)):
            if start < done:
                continue  # The block is part of the previous match.
            if match := self._match(blocks[start:]):
                source, translation = match
                yield blocks[done:start], None
                yield _parse_translation(translation.text, source), translation
                done = start + len(source)
        yield blocks[done:], None

    def _match(self, blocks: _Blocks) -> tuple[_Blocks, Localized] | None:
        """Return the blocks at the start that are translated as one message, with that translation."""
        for source, translation in self.by_opening.get(_find_opening(blocks), ()):
            start = blocks[: len(source)]
            if source and _list_content(start) == _list_content(source):
                return start, translation
        return None


def _find_opening(blocks: _Blocks) -> MessageKey:
    for _, text in iter_translatable(blocks):
        return text.context, text.text
    return "", ""


def _list_content(blocks: _Blocks) -> list[object]:
    """Return a key that compares blocks by type and text, without the anchors and contexts that a page adds."""
    content: list[object] = []
    for block in blocks:
        texts = list(iter_texts((block,)))
        # A block without translatable text, such as code, is compared as it is.
        content.append((type(block), texts or block))
    return content


def list_anchors(blocks: _Blocks) -> list[str]:
    """Return the anchors of the headings in a page's introduction."""
    return [block.anchor for block in blocks if isinstance(block, Paragraph) and block.anchor]


def _parse_translation(translation: str, source: _Blocks) -> _Blocks:
    """Return the blocks of a translation. Its headings get the anchors of the source, if that has equally many."""
    blocks = parse_description(CommonMark(translation)).blocks
    anchors = list_anchors(source)
    if not anchors:
        return blocks
    blocks = mark_headings(blocks)
    if len(list_anchors(blocks)) != len(anchors):
        return blocks
    anchored = list(blocks)
    for index, block in enumerate(blocks):
        if isinstance(block, Paragraph) and block.anchor:
            anchored[index] = replace(block, anchor=anchors.pop(0))
    return tuple(anchored)
