"""Messages for whole descriptions, for a translation that does not have the blocks of its source.

`harvest` creates them. Only the locales with a text for one list it, in place of the messages of its blocks. Places
with the same description are told apart by the msgctxt of their first block.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from textwrap import dedent

from msgspec.structs import replace

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import COMMON, Described, Path, parse_reference
from apiglot.i18n.po.entries import WHOLE, Catalog, MessageKey, is_whole
from apiglot.text.contexts import read_contexts

_HINT = "In Markdown. To translate it by paragraph instead, empty it and update."


def create_whole_key(description: str, context: str) -> MessageKey:
    """Return the message of a whole description, given the msgctxt of its first block."""
    return f"{WHOLE} {context}" if context else WHOLE, trim_description(description)


def trim_description(description: str) -> str:
    """Return a description without its indentation and the empty lines around it."""
    return dedent(str(description).replace("\r\n", "\n")).lstrip("\n").rstrip()


def extract_wholes(descriptions: Iterable[Described]) -> Iterator[Message]:
    """Yield the message that each distinct description would have as a whole."""
    occurrences: dict[MessageKey, list[Described]] = {}
    for described in descriptions:
        context, *_ = read_contexts(described.text) or ("",)
        occurrences.setdefault(create_whole_key(described.text, context), []).append(described)
    for key, texts in occurrences.items():
        yield _create_message(key, f"{texts[0].label}\n{_HINT}", (_locate_whole(text.path) for text in texts))


def iter_recorded_wholes(pots: Iterable[Catalog]) -> Iterator[Message]:
    """Yield the whole descriptions that the last update listed."""
    for pot in pots:
        for entry in pot.entries:
            if is_whole(entry.key):
                yield _create_message(entry.key, entry.comment, map(parse_reference, entry.references))


def _create_message(key: MessageKey, comment: str, paths: Iterable[Path]) -> Message:
    places = tuple(dict.fromkeys(paths))
    return Message(msgctxt=key[0], msgid=key[1], domain=COMMON, comment=comment, paths=places, file="model/api.yaml")


def _locate_whole(path: Path) -> Path:
    """Return a path apart from those of the blocks, so that only a whole description succeeds another."""
    return replace(path, part=f"whole.{path.part}".rstrip("."), block=1)


def add_wholes(
    blocks: Iterable[Message],
    wholes: Iterable[Message],
    recorded: Sequence[Message],
    locales: Sequence[str],
    has_text: Callable[[str, MessageKey], bool],
) -> list[Message]:
    """Return the messages of blocks and of whole descriptions, each for the locales that need it.

    Args:
        blocks: The messages of the API.
        wholes: The result of `extract_wholes` for all its descriptions.
        recorded: The result of `iter_recorded_wholes`. The successor of one gets its translation as outdated.
        locales: The locales that have catalogs.
        has_text: Whether a locale has a text for a message.
    """
    earlier = {path: message.key for message in recorded for path in message.paths}
    known = {message.key for message in recorded}
    listed = []
    for whole in wholes:
        keys = {whole.key} if whole.key in known else {whole.key, *filter(None, map(earlier.get, whole.paths))}
        if translators := tuple(locale for locale in locales if any(has_text(locale, key) for key in keys)):
            listed.append(replace(whole, locales=translators))
    covered = {path: whole.locales or () for whole in listed for path in whole.paths}

    def is_needed(block: Message, locale: str) -> bool:
        is_covered = block.paths and all(locale in covered.get(_locate_whole(path), ()) for path in block.paths)
        return block.concerns(locale) and (not is_covered or has_text(locale, block.key))

    narrowed = [replace(block, locales=tuple(code for code in locales if is_needed(block, code))) for block in blocks]
    return narrowed + listed
