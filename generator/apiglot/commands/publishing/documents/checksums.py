"""The passages of a translated document, and the file of their checksums.

A passage is a comment or a parsed value; in a longer text, it is one paragraph, list item or table cell. Layout is
therefore no change, and git merges the checksums of two regenerated copies as it merges the copies.
"""

import re
import zlib
from codecs import BOM_UTF8
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple

import yaml

from apiglot.errors import OutputError, SourceError
from apiglot.files.conflicts import split_sides
from apiglot.model.storage.limits import Limits, LimitUsage
from apiglot.sources.prose.rewriting import iter_comments
from apiglot.sources.reading.documents import InputFile, parse_values

FORMAT = 2
"""Format 1 had the checksum of each line."""
DATA_SUFFIXES = (".json", ".yaml", ".yml")
_HEADER = f"# Apiglot detects edits of the document by these checksums of its values. Commit it. Format {FORMAT}\n"
_FORMAT = re.compile(rb"^# Apiglot .* Format (\d{1,9})\s*$", re.MULTILINE)
_CHECKSUM = re.compile(rb"\b[0-9a-f]{8}\b")
_BOUNDARY = re.compile(
    r"""
    ^[ \t>]* (?: [-*+] | \d+[.)] ) [ ]    # the marker of a list item
    | ^\#+[ ] (.*)                        # a heading, whose text `split` keeps
    | ^(?:```|~~~)                        # a code fence
    | ^[-*_=:|> \t\r]*$                   # a blank line or a rule
    | \|                                  # the border of a table cell
    """,
    re.MULTILINE | re.VERBOSE,
)


class EditableText(NamedTuple):
    """The smallest part of a document that can be edited."""

    keys: tuple[str, ...]
    """Empty for a comment. A list item has its `name` as its key, since an index changes with other items."""
    number: int
    """Its position in the value."""
    text: str
    value: str
    """The whole value that has it."""

    @property
    def checksum(self) -> int:
        """Covers the keys and the text, apart from the wrapping, escapes and emphasis marks that formatters choose."""
        words = self.text.replace("\\", "").replace("_", "*").split()
        return zlib.crc32("\0".join((*self.keys, *words)).encode(errors="replace"))


def list_passages(name: str, content: bytes, limits: Limits) -> list[EditableText]:
    """Return the passages of a file. After a merge conflict, they are those of both sides."""
    passages: list[EditableText] = []
    for side in dict.fromkeys(split_sides(content)):
        for keys, value in list_values(name, side, limits, yaml_1_2=True):
            whole = str(value)
            for number, text in enumerate(split_passages(whole)):
                passages.append(EditableText(keys, number, text, whole))
    return passages


def split_passages(text: str) -> list[str]:
    """Split one value. This is part of the stored format."""
    return [part.strip() for part in _BOUNDARY.split(text) if part and not part.isspace()]


def list_values(name: str, content: bytes, limits: Limits, *, yaml_1_2: bool | None) -> list[tuple[Any, Any]]:
    """Return the scalars and comments of a file, each after its keys. Any other file than JSON or YAML is one text."""
    text = content.decode("utf-8-sig", errors="replace")
    if name.lower().endswith(DATA_SUFFIXES):
        with suppress(SourceError, yaml.YAMLError):
            parsed = parse_values(
                InputFile(name=name, source="", data=content), limits, LimitUsage(), yaml_1_2=yaml_1_2
            )
            comments = () if name.lower().endswith(".json") else iter_comments(text)
            keyless_comments = [((), comment.strip()) for comment in comments]
            documents = [value for value, _ in parsed]
            return [*keyless_comments, *_iter_scalars(documents, ())]
    return [((), text)]


def _iter_scalars(value: Any, keys: tuple[str, ...]) -> Iterator[tuple[tuple[str, ...], Any]]:
    if value and isinstance(value, dict):
        for key, item in value.items():
            yield from _iter_scalars(item, (*keys, str(key)))
    elif value and isinstance(value, list):
        for item in value:
            name = item.get("name") if isinstance(item, dict) else ""
            yield keys, ""  # Marks where an item starts.
            yield from _iter_scalars(item, (*keys, name if isinstance(name, str) else ""))
    else:
        yield keys, value


def name_checksums(path: str) -> str:
    """Return the path of a document's checksums. Both are relative to the folder of its file list."""
    return f".apiglot-checksums/{path}.txt"


def format_checksums(passages: Iterable[EditableText]) -> bytes:
    """Return the content of a checksum file. Its blank lines let git merge changes of neighbouring passages."""
    return (_HEADER + "".join(f"\n{passage.checksum:08x}\n" for passage in passages)).encode()


def read_format(content: bytes, where: str) -> int:
    """Return the format of a checksum file, or 0 if it has no header.

    Raises:
        OutputError: The format is newer.
    """
    number = max(map(int, _FORMAT.findall(content.removeprefix(BOM_UTF8))), default=0)
    if number > FORMAT:
        raise OutputError("was written by a newer release; upgrade Apiglot", where=where)
    return number


def parse_checksums(content: bytes) -> set[int]:
    """Return the checksums in a checksum file, or in a diff of it."""
    return {int(checksum, 16) for checksum in _CHECKSUM.findall(content)}


def has_recorded_lines(content: bytes, checksums: set[int]) -> bool:
    """Return whether all lines of a document are among some checksums of format 1."""
    lines = [line for side in split_sides(content.removeprefix(BOM_UTF8)) for line in side.rstrip().split(b"\n")]
    return all(zlib.crc32(line.rstrip()) in checksums for line in lines)
