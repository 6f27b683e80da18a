"""Split a guide into its texts, and the rest.

`- Retry once.` has the text "Retry once.", and its rest is the line `- ␣`.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from apiglot.i18n.extraction.guides.lines import Position, find_first_line
from apiglot.i18n.extraction.guides.texts import NAV_SECTIONS, read_guide_texts
from apiglot.i18n.po.entries import MessageKey
from apiglot.record import Record
from apiglot.text.guides.blocks import BlockKind, GuideBlock
from apiglot.text.literals import find_literals

BLOCK = "␣"
"""Stands for a block in the rest of a page."""
_WRAP = "\0"
"""Stands for a line break inside a block, so that the later lines keep their numbers."""
_ID = re.compile(r"(?<=[{: ])#([^\s}]+)")
"""`#fees` in `{ #fees .wide }`"""
_COMMENT = re.compile(r"<!--.*?-->", re.DOTALL)


class FileText(NamedTuple):
    """A block, or a text of the front matter."""

    key: MessageKey
    kind: BlockKind
    position: Position
    anchor: str = ""
    """The id that a heading spells out."""

    @property
    def wording(self) -> str:
        """The text as a msgid or msgstr has it."""
        return self.key[1]

    @property
    def label(self) -> str:
        """Its place in a report: `line 12`."""
        return f"line {self.position.line}"


class Line(NamedTuple):
    """A line that is not blank, without its blocks."""

    number: int
    text: str


class SplitFile(Record, frozen=True, kw_only=True):
    """An original or a translation."""

    meta_texts: Mapping[str, FileText]
    """The title and the description, by their key in the front matter."""
    blocks: tuple[FileText, ...]
    other_meta: Mapping[str, Any]
    rest: tuple[Line, ...]
    """Code, HTML, comments and directives, and the marks around the blocks."""

    @property
    def texts(self) -> tuple[FileText, ...]:
        """All texts, in the order of their messages."""
        return (*self.meta_texts.values(), *self.blocks)


class TranslatedFile(Record, frozen=True, kw_only=True):
    """A language's own file of a page, with its original. Paths are relative to the project."""

    path: str
    original_path: str
    translation: SplitFile
    today: SplitFile
    """The original as it is now."""
    recorded: SplitFile | None
    """The original whose checksum the file records; None if it records none, or if git lacks that revision."""
    is_behind: bool = False

    @property
    def original(self) -> SplitFile:
        """The original to pair the file with."""
        return self.recorded or self.today

    def locate_original(self, text: FileText) -> str:
        """Return `docs/en/fees.md:12:3` for a text of today's original. The column tells the cells of a row apart."""
        return f"{self.original_path}:{text.position.line}:{text.position.column}"


def split_texts(src_uri: str, content: bytes, markdown: str, meta: Mapping[str, Any]) -> SplitFile:
    """Split a file, of which MkDocs has read `markdown` and `meta`. `src_uri` is that of the original."""
    meta_texts, texts, blocks = {}, [], []
    for text in read_guide_texts(src_uri, content, markdown, meta):
        if block := text.block:
            texts.append(FileText(text.key, block.kind, text.position, anchor="".join(_ID.findall(block.attributes))))
            blocks.append(block)
        else:
            meta_texts[text.meta_key] = FileText(text.key, "title", text.position)

    other_meta = {str(name): value for name, value in meta.items() if name not in meta_texts}
    if isinstance(sections := other_meta.get(NAV_SECTIONS), dict):
        other_meta[NAV_SECTIONS] = list(sections.values())  # Its keys are among the texts.
    return SplitFile(
        meta_texts=meta_texts,
        blocks=tuple(texts),
        other_meta=other_meta,
        rest=tuple(_iter_rest(markdown, blocks, find_first_line(content, markdown))),
    )


def _iter_rest(markdown: str, blocks: Sequence[GuideBlock], first_line: int) -> Iterator[Line]:
    parts, position = [], 0
    for block in blocks:
        written = markdown[block.start : block.end]
        # A msgid has no comments, so a translator's note inside a paragraph belongs to the rest.
        literals = find_literals(written, ("code",), also=_COMMENT)
        comments = [" ".join(literal.text.split()) for literal in literals if literal.kind != "code"]
        parts += [markdown[position : block.start], block.template.format(BLOCK), *comments]
        parts += [_WRAP * written.count("\n"), _ID.sub("", block.attributes).strip("{:} ")]
        position = block.end
    parts.append(markdown[position:])

    number = first_line
    for line in "".join(parts).split("\n"):
        if line.strip():
            yield Line(number, line.replace(_WRAP, "").rstrip())
        number += 1 + line.count(_WRAP)
