"""Decide whether a description of a translated document has the blocks of its source. Nothing is cut or joined."""

import re
from collections.abc import Sequence

from apiglot.harvest.blocks import count_sentences, split_blocks
from apiglot.harvest.matching import BlockMatch
from apiglot.i18n.merging.block_pairs import pair_blocks
from apiglot.text.translated.escaping import unescape_markup
from apiglot.text.translated.inserting import Syntax, insert_translations, insert_unsegmented
from apiglot.text.translated.rendered_markup import renders_alike

_NAME = re.compile(r"\w+", re.ASCII)
_MAX_STRETCH, _SMOOTHING = 1.6, 20
"""How much longer or shorter than expected a block may be, with this many bytes added to both lengths."""


def has_same_blocks(source: str, translation: str, syntax: Syntax, languages: tuple[str, str]) -> bool:
    """Return whether each block of a translation can be stored for the block of the source at its position.

    The test is a round trip: put into the source, the translated blocks must render like the translation itself.
    """
    originals, texts = _list_texts(source), _list_texts(translation)
    if len(originals) != len(texts) or suggests_shift(source, translation):
        return False
    if syntax == "commonmark":
        texts = [unescape_markup(text, source) for text in texts]
    elif len(texts) == 1:
        return True
    # This compares all that has no message too: code, numbers in cells, line breaks and the levels of headings.
    exported = insert_translations(source, tuple(texts), syntax, languages).text
    if renders_alike(exported, translation):
        return True
    # The export escapes markup that the source lacks. If it does so in an unsegmented message too, blocks lose nothing.
    return renders_alike(exported, insert_unsegmented(source, translation, syntax, languages).text)


def suggests_shift(source: str, translation: str) -> bool:
    r"""Return whether equally many blocks seem not to translate each other by position.

    That happens if a translation reorders paragraphs, or lacks one and has another.

    >>> suggests_shift("Use TCP.\n\nUse UDP.", "Nimm UDP.\n\nNimm TCP.")
    True
    """
    originals, texts = _list_texts(source), _list_texts(translation)
    if len(texts) <= 1:
        return False
    is_reordered = _has_moved_name(originals, texts) or _has_moved_sentences(originals, texts)
    return is_reordered or _has_odd_length(originals, texts)


def _has_moved_name(originals: list[str], translations: list[str]) -> bool:
    """Return whether an ASCII word is in equally many blocks on both sides, but not in the same ones."""
    original_names = [set(_NAME.findall(text)) for text in originals]
    translated_names = [set(_NAME.findall(text)) for text in translations]
    for name in set[str]().union(*original_names):
        in_originals = [name in names for names in original_names]
        in_translations = [name in names for names in translated_names]
        if _is_reordered(in_originals, in_translations):
            return True
    return False


def _has_moved_sentences(originals: list[str], translations: list[str]) -> bool:
    return _is_reordered(list(map(count_sentences, originals)), list(map(count_sentences, translations)))


def _is_reordered(before: Sequence[int], after: Sequence[int]) -> bool:
    return before != after and sorted(before) == sorted(after)


def _has_odd_length(originals: list[str], translations: list[str]) -> bool:
    """Return whether a block is much longer or shorter than the ratio of the whole texts predicts."""
    original_lengths = [len(text.encode()) for text in originals]
    translated_lengths = [len(text.encode()) for text in translations]
    scale = sum(translated_lengths) / sum(original_lengths)
    for original, translated in zip(original_lengths, translated_lengths, strict=True):
        ratio = (translated + _SMOOTHING) / (original * scale + _SMOOTHING)
        if max(ratio, 1 / ratio) > _MAX_STRETCH:
            return True
    return False


def match_by_position(translation: str, original: str, current: str) -> list[BlockMatch]:
    """Return a match for each block of `current`. The translation has the blocks of `original`, if that is known."""
    texts = _list_texts(translation)
    # `pair_blocks` takes the keys of messages: (msgctxt, msgid).
    old_keys = [("", msgid) for msgid in _list_texts(original or current)]
    new_keys = [("", msgid) for msgid in _list_texts(current)]
    matches = []
    if old_keys == new_keys:
        for (_, msgid), text in zip(new_keys, texts, strict=True):
            matches.append(BlockMatch(msgid, text, source=msgid if original else "", doubt=""))
        return matches

    # The source has changed. Each current block gets the translations of the old blocks that it came from.
    translations = dict(zip(old_keys, texts, strict=True))
    predecessors = {key: replaced for replaced, key in pair_blocks(old_keys, new_keys)}
    for key in new_keys:
        _, msgid = key
        origins = [key] if key in translations else predecessors.get(key, [])
        text = " ".join(translations[old_key] for old_key in origins)
        source = " ".join(old_msgid for _, old_msgid in origins)
        matches.append(BlockMatch(msgid, text, source, doubt=""))
    return matches


def _list_texts(description: str) -> list[str]:
    return [block.text for block in split_blocks(description)]
