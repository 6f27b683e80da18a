"""Messages for whole descriptions, for a translation that does not have the blocks of its source.

Usually each block of a description, such as a paragraph, is one message. If `harvest` finds two English paragraphs
translated as one, it cannot split the translation, and stores it under a message for the whole description. Only the
locales with a text for that message list it, in place of the messages of its blocks. `add_wholes` has an example.

Places with the same description are told apart by the msgctxt of their first block.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from textwrap import dedent

from msgspec.structs import replace

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import COMMON, Described, TextPath, parse_reference
from apiglot.i18n.po.entries import WHOLE, Catalog, MessageKey, is_whole
from apiglot.text.contexts import read_contexts

_HINT = "In Markdown. To translate it by paragraph instead, empty it and update."


def create_whole_key(description: str, context: str) -> MessageKey:
    """Return the key of a whole description's message, given the msgctxt of its first block.

    >>> create_whole_key("The fare.", "")
    ('whole description', 'The fare.')
    >>> create_whole_key("The fare.", "as in Ferry.fare")
    ('whole description as in Ferry.fare', 'The fare.')
    """
    msgctxt = f"{WHOLE} {context}" if context else WHOLE
    return msgctxt, trim_description(description)


def trim_description(description: str) -> str:
    """Return a description without its indentation and the empty lines around it."""
    text = str(description).replace("\r\n", "\n")
    return dedent(text).lstrip("\n").rstrip()


def extract_wholes(descriptions: Iterable[Described]) -> Iterator[Message]:
    """Yield the message that each distinct description would have as a whole."""
    occurrences_by_key: dict[MessageKey, list[Described]] = {}
    for described in descriptions:
        contexts = read_contexts(described.text)
        first_context = contexts[0] if contexts else ""
        key = create_whole_key(described.text, first_context)
        occurrences_by_key.setdefault(key, []).append(described)

    for key, occurrences in occurrences_by_key.items():
        comment = f"{occurrences[0].label}\n{_HINT}"
        paths = [_locate_whole(occurrence.path) for occurrence in occurrences]
        yield _create_message(key, comment, paths)


def iter_recorded_wholes(pots: Iterable[Catalog]) -> Iterator[Message]:
    """Yield the whole descriptions that the last update listed."""
    for pot in pots:
        for entry in pot.entries:
            if is_whole(entry.key):
                paths = [parse_reference(reference) for reference in entry.references]
                yield _create_message(entry.key, entry.comment, paths)


def _create_message(key: MessageKey, comment: str, paths: Iterable[TextPath]) -> Message:
    msgctxt, msgid = key
    unique_paths = tuple(dict.fromkeys(paths))
    return Message(
        msgctxt=msgctxt, msgid=msgid, domain=COMMON, comment=comment, paths=unique_paths, file="model/api.yaml"
    )


def _locate_whole(path: TextPath) -> TextPath:
    """Return the path of the whole description that has a block.

    When a text changes, the new message at the same path inherits its translation. A whole description has a path of
    its own, so that it never inherits from a block, or a block from it.

    >>> str(_locate_whole(TextPath(owner="Ferry", field="fare", block=2)))
    'Ferry/fare/whole:1'
    """
    part = f"whole.{path.part}".rstrip(".")
    return replace(path, part=part, block=1)


def add_wholes(
    blocks: Iterable[Message],
    wholes: Iterable[Message],
    recorded: Sequence[Message],
    locales: Sequence[str],
    has_text: Callable[[str, MessageKey], bool],
) -> list[Message]:
    r"""Return the messages of blocks and of whole descriptions, each for the locales that need it.

    Here German has a text for a whole description, so only Ukrainian is asked to translate its two paragraphs:

    >>> fare = TextPath(owner="Ferry", field="fare")
    >>> first = Message(msgid="The fare.", domain=COMMON, paths=(fare.at(1),))
    >>> second = Message(msgid="In euros.", domain=COMMON, paths=(fare.at(2),))
    >>> whole = _create_message((WHOLE, "The fare.\n\nIn euros."), "", [_locate_whole(fare)])
    >>> def has_text(locale, key):
    ...     return locale == "de" and key == whole.key
    >>> for message in add_wholes([first, second], [whole], [], ["de", "uk"], has_text):
    ...     print(repr(message.msgid), message.locales)
    'The fare.' ('uk',)
    'In euros.' ('uk',)
    'The fare.\n\nIn euros.' ('de',)

    Args:
        blocks: The messages of the API.
        wholes: The result of `extract_wholes` for all its descriptions.
        recorded: The result of `iter_recorded_wholes`. The successor of one gets its translation as outdated.
        locales: The locales that have catalogs.
        has_text: Whether a locale has a text for a message.
    """
    translated_wholes = _select_translated_wholes(wholes, recorded, locales, has_text)
    locales_by_path: dict[TextPath, tuple[str, ...]] = {}
    for whole in translated_wholes:
        for path in whole.paths:
            locales_by_path[path] = whole.locales or ()

    def is_covered(block: Message, locale: str) -> bool:
        """Return whether a locale translates every description that has the block as a whole."""
        if not block.paths:
            return False
        whole_paths = map(_locate_whole, block.paths)
        return all(locale in locales_by_path.get(path, ()) for path in whole_paths)

    def is_needed(block: Message, locale: str) -> bool:
        if not block.concerns(locale):
            return False
        if is_covered(block, locale):
            # The block needs no translation, but one that it already has stays in the catalog.
            return has_text(locale, block.key)
        return True

    narrowed_blocks = []
    for block in blocks:
        needed_in = tuple(locale for locale in locales if is_needed(block, locale))
        narrowed_blocks.append(replace(block, locales=needed_in))
    return narrowed_blocks + translated_wholes


def _select_translated_wholes(
    wholes: Iterable[Message],
    recorded: Sequence[Message],
    locales: Sequence[str],
    has_text: Callable[[str, MessageKey], bool],
) -> list[Message]:
    """Return the whole descriptions that some locale has a text for, each limited to those locales."""
    recorded_keys = {message.key for message in recorded}
    recorded_key_at: dict[TextPath, MessageKey] = {}
    for message in recorded:
        for path in message.paths:
            recorded_key_at[path] = message.key

    def is_translated(whole: Message, locale: str) -> bool:
        keys = {whole.key}
        if whole.key not in recorded_keys:
            # If the source text has changed, its translation is still stored under the earlier key.
            keys.update(recorded_key_at[path] for path in whole.paths if path in recorded_key_at)
        return any(has_text(locale, key) for key in keys)

    translated = []
    for whole in wholes:
        translating_locales = tuple(locale for locale in locales if is_translated(whole, locale))
        if translating_locales:
            translated.append(replace(whole, locales=translating_locales))
    return translated
