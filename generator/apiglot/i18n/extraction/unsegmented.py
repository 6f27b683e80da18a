"""Unsegmented messages, for a translation that does not have the blocks of its source.

Usually each block of a description, such as a paragraph, is one message. If `harvest` finds two English paragraphs
translated as one, it cannot split the translation, and stores it under one message for all the blocks. Only the locales
with a text for that message list it, in place of the messages of its blocks. `add_unsegmented` has an example.

Places with the same description are told apart by the msgctxt of their first block.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from textwrap import dedent

from msgspec.structs import replace

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import COMMON, Described, TextPath, parse_reference
from apiglot.i18n.po.entries import UNSEGMENTED, Catalog, MessageKey, is_unsegmented
from apiglot.text.contexts import read_contexts

_HINT = "In Markdown. To translate it by paragraph instead, empty it and update."


def create_unsegmented_key(description: str, context: str) -> MessageKey:
    """Return the key of an unsegmented message, given the msgctxt of its first block.

    >>> create_unsegmented_key("The fare.", "")
    ('whole description', 'The fare.')
    >>> create_unsegmented_key("The fare.", "as in Ferry.fare")
    ('whole description as in Ferry.fare', 'The fare.')
    """
    msgctxt = f"{UNSEGMENTED} {context}" if context else UNSEGMENTED
    return msgctxt, trim_description(description)


def trim_description(description: str) -> str:
    """Return a description without its indentation and the empty lines around it."""
    text = str(description).replace("\r\n", "\n")
    return dedent(text).lstrip("\n").rstrip()


def extract_unsegmented(descriptions: Iterable[Described]) -> Iterator[Message]:
    """Yield the unsegmented message that each distinct description would have."""
    occurrences_by_key: dict[MessageKey, list[Described]] = {}
    for described in descriptions:
        contexts = read_contexts(described.text)
        first_context = contexts[0] if contexts else ""
        key = create_unsegmented_key(described.text, first_context)
        occurrences_by_key.setdefault(key, []).append(described)

    for key, occurrences in occurrences_by_key.items():
        comment = f"{occurrences[0].label}\n{_HINT}"
        paths = [_locate_unsegmented(occurrence.path) for occurrence in occurrences]
        yield _create_message(key, comment, paths)


def iter_recorded_unsegmented(pots: Iterable[Catalog]) -> Iterator[Message]:
    """Yield the unsegmented messages that the last update listed."""
    for pot in pots:
        for entry in pot.entries:
            if is_unsegmented(entry.key):
                paths = [parse_reference(reference) for reference in entry.references]
                yield _create_message(entry.key, entry.comment, paths)


def _create_message(key: MessageKey, comment: str, paths: Iterable[TextPath]) -> Message:
    msgctxt, msgid = key
    unique_paths = tuple(dict.fromkeys(paths))
    return Message(
        msgctxt=msgctxt, msgid=msgid, domain=COMMON, comment=comment, paths=unique_paths, file="model/api.yaml"
    )


def _locate_unsegmented(path: TextPath) -> TextPath:
    """Return the path of the unsegmented message that has a block.

    When a text changes, the new message at the same path inherits its translation. An unsegmented one has a path of
    its own, so that it never inherits from a block, or a block from it.

    >>> str(_locate_unsegmented(TextPath(owner="Ferry", field="fare", block=2)))
    'Ferry/fare/whole:1'
    """
    part = f"whole.{path.part}".rstrip(".")
    return replace(path, part=part, block=1)


def add_unsegmented(
    blocks: Iterable[Message],
    unsegmented: Iterable[Message],
    recorded: Sequence[Message],
    locales: Sequence[str],
    has_text: Callable[[str, MessageKey], bool],
) -> list[Message]:
    r"""Return the messages of blocks and the unsegmented ones, each for the locales that need it.

    Here German has an unsegmented translation, so only Ukrainian is asked to translate its two paragraphs:

    >>> fare = TextPath(owner="Ferry", field="fare")
    >>> first = Message(msgid="The fare.", domain=COMMON, paths=(fare.at(1),))
    >>> second = Message(msgid="In euros.", domain=COMMON, paths=(fare.at(2),))
    >>> both = _create_message((UNSEGMENTED, "The fare.\n\nIn euros."), "", [_locate_unsegmented(fare)])
    >>> def has_text(locale, key):
    ...     return locale == "de" and key == both.key
    >>> for message in add_unsegmented([first, second], [both], [], ["de", "uk"], has_text):
    ...     print(repr(message.msgid), message.locales)
    'The fare.' ('uk',)
    'In euros.' ('uk',)
    'The fare.\n\nIn euros.' ('de',)

    Args:
        blocks: The messages of the API.
        unsegmented: The result of `extract_unsegmented` for all its descriptions.
        recorded: The result of `iter_recorded_unsegmented`. The successor of one gets its translation as outdated.
        locales: The locales that have catalogs.
        has_text: Whether a locale has a text for a message.
    """
    translated = _select_translated(unsegmented, recorded, locales, has_text)
    locales_by_path: dict[TextPath, tuple[str, ...]] = {}
    for message in translated:
        for path in message.paths:
            locales_by_path[path] = message.locales or ()

    def is_covered(block: Message, locale: str) -> bool:
        """Return whether a locale translates every description that has the block as one message."""
        if not block.paths:
            return False
        paths = map(_locate_unsegmented, block.paths)
        return all(locale in locales_by_path.get(path, ()) for path in paths)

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
    return narrowed_blocks + translated


def _select_translated(
    unsegmented: Iterable[Message],
    recorded: Sequence[Message],
    locales: Sequence[str],
    has_text: Callable[[str, MessageKey], bool],
) -> list[Message]:
    """Return the unsegmented messages that some locale has a text for, each limited to those locales."""
    recorded_keys = {message.key for message in recorded}
    recorded_key_at: dict[TextPath, MessageKey] = {}
    for message in recorded:
        for path in message.paths:
            recorded_key_at[path] = message.key

    def is_translated(message: Message, locale: str) -> bool:
        keys = {message.key}
        if message.key not in recorded_keys:
            # If the source text has changed, its translation is still stored under the earlier key.
            keys.update(recorded_key_at[path] for path in message.paths if path in recorded_key_at)
        return any(has_text(locale, key) for key in keys)

    translated = []
    for message in unsegmented:
        translating_locales = tuple(locale for locale in locales if is_translated(message, locale))
        if translating_locales:
            translated.append(replace(message, locales=translating_locales))
    return translated
