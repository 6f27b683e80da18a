"""The blocks of a parsed description, and functions that visit or replace their texts."""

import re
from collections.abc import Callable, Iterable, Iterator
from typing import Any, Literal

from msgspec.structs import replace

from apiglot.record import Record
from apiglot.text.translated.summary import split_summary

TextState = Literal["", "translated", "draft", "fallback"]
TextOrigin = Literal["project", "shared", "built-in", ""]


class Paragraph(Record, frozen=True, kw_only=True, tag=True):
    """Running text."""

    text: str
    """One line of unescaped text, with inline code in backticks."""
    lang: str = ""
    """"" for the language of the page, "en" for English shown in its place."""
    context: str = ""
    """The msgctxt, if this occurrence is translated separately."""
    msgid: str = ""
    """The English source of a localized text."""
    state: TextState = ""
    """The translation state of a localized text; empty in English."""
    origin: TextOrigin = ""
    """Where the translation comes from; empty if the text is English."""
    level: int = 0
    """The level of a heading in a page's introduction; 0 for any other text."""
    anchor: str = ""
    """The anchor of such a heading."""
    quoted: bool = False
    """Whether a localized text is part of a block quote."""
    alert: str = ""
    """The kind of callout that such a quote is: `note`, `tip`, `important`, `warning` or `caution`."""
    starts_alert: bool = False
    """Whether it is the first paragraph of that callout, and so starts with its label."""
    part: Literal["", "first", "rest"] = ""
    """Set if a localized text is only the first sentence of its message, or only what follows that."""


class Item(Record, frozen=True, kw_only=True):
    """A list item."""

    text: str
    """Empty only if the item starts with code."""
    lang: str = ""
    context: str = ""
    msgid: str = ""
    state: TextState = ""
    origin: TextOrigin = ""
    blocks: tuple[Block, ...] = ()
    """The rest of the item, including nested lists."""


class ListBlock(Record, frozen=True, kw_only=True, tag=True):
    """A bulleted or numbered list."""

    ordered: bool = False
    start: int = 1
    """The number of the first entry of an ordered list."""
    letters: bool = False
    """Whether an ordered list counts a, b, c."""
    items: tuple[Item, ...]


class Table(Record, frozen=True, kw_only=True, tag=True):
    """A table whose rows have equal length; the first row is the header, which may be empty."""

    rows: tuple[tuple[Paragraph, ...], ...]

    @property
    def cells(self) -> tuple[Paragraph, ...]:
        """The cells that contain words, in reading order. Numbers and code are not translated."""
        return tuple(cell for row in self.rows for cell in row if has_words(cell.text))


class CodeBlock(Record, frozen=True, kw_only=True, tag=True):
    """Preformatted text, which is never translated."""

    text: str
    """The dedented lines, with tabs as four spaces and no final newline."""
    language: str = ""


class EnumValue(Record, frozen=True, kw_only=True):
    """One permitted value and what it means."""

    value: str
    text: str = ""
    """The value's description, if any. It often continues a sentence that the value starts: `means that ...`."""
    lang: str = ""
    context: str = ""
    msgid: str = ""
    state: TextState = ""
    origin: TextOrigin = ""
    blocks: tuple[Block, ...] = ()
    """The rest of a description that is longer than one paragraph."""
    name: str = ""
    """The name of the constant, in an integer enum."""

    @property
    def label(self) -> str:
        """The value as readers see it: `1 (Sailing)`."""
        return f"{self.value} ({self.name})" if self.name else self.value


class EnumTable(Record, frozen=True, kw_only=True, tag=True):
    """The values that a description lists under `Possible enum values:`."""

    values: tuple[EnumValue, ...]
    open: bool = False
    """Whether the description says that other values are allowed too."""


class Quote(Record, frozen=True, kw_only=True, tag=True):
    """A block quote with more than one paragraph."""

    blocks: tuple[Block, ...]


class Fold(Record, frozen=True, kw_only=True, tag=True):
    """Blocks that a reader opens by their summary."""

    summary: Paragraph
    blocks: tuple[Block, ...]


class Divider(Record, frozen=True, kw_only=True, tag=True):
    """A horizontal line."""


Block = Paragraph | ListBlock | Table | CodeBlock | EnumTable | Quote | Fold | Divider

_CODE = re.compile(r"`[^`]*`")


def has_words(text: str) -> bool:
    """Return whether a text has a letter outside of code."""
    return any(map(str.isalpha, _CODE.sub("", text)))


def unwrap(block: Quote | Fold | Divider) -> tuple[Block, ...]:
    """Return the content of a block, for an output that cannot show the block itself."""
    if isinstance(block, Divider):
        return ()
    return (block.summary, *block.blocks) if isinstance(block, Fold) else block.blocks


def iter_translatable(blocks: tuple[Block, ...]) -> Iterator[tuple[str, Paragraph | Item | EnumValue]]:
    """Yield (label, node) for each translatable text in reading order.

    The label is `paragraph`, `list item`, `cell` or `value Retain`. The position is the block number in message paths.
    """
    for block in blocks:
        match block:
            case Paragraph():
                yield "paragraph", block
            case ListBlock():
                for item in block.items:
                    yield from _iter_entry("list item", item)
            case Table():
                yield from (("cell", cell) for cell in block.cells)
            case EnumTable():
                for value in block.values:
                    yield from _iter_entry(f"value {value.value}", value)
            case Quote() | Fold():
                yield from iter_translatable(unwrap(block))


def _iter_entry(label: str, entry: Item | EnumValue) -> Iterator[tuple[str, Paragraph | Item | EnumValue]]:
    if entry.text:
        yield label, entry
    yield from iter_translatable(entry.blocks)


def iter_texts(blocks: tuple[Block, ...]) -> Iterator[str]:
    """Yield every translatable text in reading order."""
    return (node.text for _, node in iter_translatable(blocks))


def with_contexts(blocks: tuple[Block, ...], contexts: Iterable[str]) -> tuple[Block, ...]:
    """Return the blocks with a msgctxt on each text, in the order of `iter_texts`."""
    remaining = iter(contexts)

    def attach(node: Paragraph | Item | EnumValue) -> Paragraph | Item | EnumValue:
        if not node.text and not isinstance(node, Paragraph):
            return node  # `iter_texts` skips an empty item or enum value.
        return replace(node, context=next(remaining, ""))

    return map_texts(blocks, attach)


def map_texts(blocks: tuple[Block, ...], change: Callable[[Any], Any]) -> tuple[Block, ...]:
    """Return the blocks with `change` applied to each paragraph, item, enum value and cell that contains words."""
    return tuple(_map_block(block, change) for block in blocks)


def _map_block(block: Block, change: Callable[[Any], Any]) -> Block:  # noqa: PLR0911 - one for each kind of block
    match block:
        case Paragraph():
            return change(block)  # type: ignore[no-any-return]
        case ListBlock():
            items = (replace(change(item), blocks=map_texts(item.blocks, change)) for item in block.items)
            return replace(block, items=tuple(items))
        case Table():
            rows = []
            for row in block.rows:
                rows.append(tuple(change(cell) if has_words(cell.text) else cell for cell in row))
            return Table(rows=tuple(rows))
        case EnumTable():
            values = (replace(change(value), blocks=map_texts(value.blocks, change)) for value in block.values)
            return replace(block, values=tuple(values))
        case Quote():
            return Quote(blocks=map_texts(block.blocks, change))
        case Fold():
            return Fold(summary=change(block.summary), blocks=map_texts(block.blocks, change))
    return block


def split_first_sentence(blocks: tuple[Block, ...]) -> tuple[Paragraph | None, tuple[Block, ...]]:
    """Return the first sentence, or what translates the first English one, and the remaining blocks."""
    if not blocks or not isinstance(blocks[0], Paragraph):
        return None, blocks
    first = blocks[0]
    sentence, rest = split_summary(first.text, first.msgid)
    if not rest:
        return first, blocks[1:]
    is_localized = bool(first.state)
    if not is_localized:
        return replace(first, text=sentence), (replace(first, text=rest, starts_alert=False), *blocks[1:])
    remainder = replace(first, text=rest, part="rest", starts_alert=False)
    return replace(first, text=sentence, part="first"), (remainder, *blocks[1:])
