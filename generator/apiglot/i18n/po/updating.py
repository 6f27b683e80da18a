"""Update a PO file with the smallest change, so that Git can merge it with the edits of other tools.

The file keeps the line wrapping that gettext, Poedit or Weblate gave it.

An entry whose content is unchanged is copied from the old file, character for character. Only the others are formatted,
and their new strings are wrapped if most long strings of the file are.
"""

import re
import unicodedata
from collections.abc import Callable

from msgspec.structs import replace

from apiglot.errors import CatalogError
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.archive import MANAGED_FLAGS
from apiglot.i18n.po.archive_slots import join_in_slots
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.files import WIDTH, format_entry, format_po, format_string, header_entry, quote, read_po
from apiglot.i18n.po.formats import FORMAT_HEADER, read_format
from apiglot.i18n.po.headers import header_problems
from apiglot.i18n.po.stored_entries import interpret_entry, prepare_entries
from apiglot.i18n.po.syntax import parse_entries

_STRING = re.compile(r'^(msgctxt|msgid|msgid_plural|msgstr(?:\[\d+\])?) (".*"(?:\n".*")*)$', re.MULTILINE)
"""A keyword and its string, with any continuation lines: `msgstr[0] "door"`."""
_WRAPPED = re.compile(rb'^msg\S+ ""\n".+(?<!\\n)"$|^(?:msg\S+ )?".+(?<!\\n)"\n".+"', re.MULTILINE)
"""A string that goes on in the next line, but not after a line break of its text: `msgid ""`, then `"The door "`."""
_PIECE = re.compile(r"[^ \n]*(?:\n| +\n?)|[^ \n]+")
"""A word with the spaces or the line break after it."""
_MAY_BE_WIDE = re.compile(r"[^\x00-\u10ff]")
"""Any character from Hangul upwards."""
_POT_BOOKKEEPING = re.compile(rf'^(?:#\| |"{FORMAT_HEADER[0]}: ).*\n'.encode(), re.MULTILINE)
"""A line of a POT file that describes no message: `#| msgid "The door."`, or the number of the format."""

_Content = tuple[object, ...]
"""A key that is equal for two entries if they differ only in their layout."""


def update_po(existing: bytes | None, catalog: Catalog) -> bytes:
    """Return the new content of a PO file. `existing` is None if the file is new.

    If no message changed, and the file records the current format, that is the existing content. Otherwise the header
    and every unchanged entry keep their text. The other entries follow the file's line wrapping.

    Raises:
        CatalogError: The existing content cannot be parsed.
    """
    if catalog.domain == ARCHIVE:
        return _update_archive(existing, prepare_entries(catalog, stored=None))
    if existing is None:
        return format_po(prepare_entries(catalog, stored=None)).encode()
    old = read_po(existing, catalog.where, catalog.domain, catalog.locale)
    new = prepare_entries(catalog, old, is_wrapped=is_wrapped(existing))
    if _is_canonical(existing, new) or _is_current(old, new):
        return existing
    return "\n".join(format_entries(existing, old, new)).encode()


def _update_archive(existing: bytes | None, catalog: Catalog) -> bytes:
    """Return an archive with its numbered lines. One that another tool has saved gets them with its next change."""
    if existing:
        old = read_po(existing, catalog.where, catalog.domain, catalog.locale).mapped(_drop_comment)
        # A file in canonical form has no numbered lines yet, and no other tool's layout to keep.
        if _is_current(old, catalog) and not _is_canonical(existing, old):
            return existing
        header, *texts = format_entries(existing, old, catalog.mapped(_drop_comment))
    else:
        header = format_entry(header_entry(catalog))
        texts = [format_entry(_drop_comment(entry)) for entry in catalog.entries]
    return join_in_slots(header, zip(catalog.entries, texts, strict=True)).encode()


def _drop_comment(entry: PoEntry) -> PoEntry:
    """Remove the extracted comment. In an archive, it holds the numbered lines of archive_slots.py."""
    return replace(entry, comment="")


def _is_canonical(content: bytes, catalog: Catalog) -> bool:
    """Return whether a file is the `format_po` of a catalog. The first difference spares formatting the rest."""
    position = 0
    for entry in (header_entry(catalog), *catalog.entries):
        text = (f"\n{format_entry(entry)}" if position else format_entry(entry)).encode()
        if not content.startswith(text, position):
            return False
        position += len(text)
    return position == len(content)


def _is_current(old: Catalog, new: Catalog) -> bool:
    has_same_head = old.notes == new.notes and read_format(old) == read_format(new) and not _needs_new_header(old)
    if not has_same_head or {entry.key for entry in old.entries} != {entry.key for entry in new.entries}:
        return False
    return set(map(_content_key, old.entries)) == set(map(_content_key, new.entries))


def format_entries(existing: bytes, old: Catalog, new: Catalog) -> list[str]:
    """Return the text of the header and of each entry of `new`, in the layout of the file whose catalog is `old`."""
    entries = (header_entry(new), *new.entries)
    if _needs_new_header(old):
        # The file may be in another encoding, in which case only its ASCII strings are recognised.
        wrapping = Wrapping(existing.decode("utf-8-sig", errors="replace").replace("\r\n", "\n"))
        return [format_entry(entry, wrapping.format_string) for entry in entries]
    texts, format_like_file = _learn_layout(existing, old)
    return [texts.get(_content_key(entry)) or format_entry(entry, format_like_file) for entry in entries]


def _learn_layout(existing: bytes, old: Catalog) -> tuple[dict[_Content, str], Callable[[str, str], list[str]]]:
    """Return the text of a file's entries by their content, and a function that wraps a string as the file does."""
    if _is_canonical(existing, old):
        # No other tool has saved the file, so there is nothing to keep.
        return {}, format_string
    text = existing.decode("utf-8-sig").replace("\r\n", "\n")
    return _split_entries(text), Wrapping(text).format_string


def is_wrapped(content: bytes, *, with_header: bool = False) -> bool:
    """Return whether a tool has wrapped a message or a translation of a file, or with `with_header` its header."""
    text = content.replace(b"\r\n", b"\n")
    _, _, entries = text.partition(b"\n\n")
    return _WRAPPED.search(text if with_header else entries) is not None


def differ_only_in_hints(before: bytes, after: bytes) -> bool:
    """Return whether two versions of a PO file differ only in the header, hints for editors and status lines."""

    def strip_hints(stored: PoEntry) -> tuple[object, ...]:
        entry = interpret_entry(stored)
        bare = entry.as_reviewed()
        flags = tuple(flag for flag in bare.flags if flag not in MANAGED_FLAGS)
        return entry.state, _content_key(replace(bare, flags=flags, comment="", references=()))

    old = {strip_hints(entry) for entry in read_po(before, "", "").entries}
    new = {strip_hints(entry) for entry in read_po(after, "", "").entries}
    return old == new


def differ_only_in_bookkeeping(before: bytes, after: bytes) -> bool:
    """Return whether two versions of a POT file differ only in the number of the format and in previous msgids.

    An upgrade changes the number. A previous msgid ends when a translator corrects an entry, and they run no command.
    """
    return _POT_BOOKKEEPING.sub(b"", before) == _POT_BOOKKEEPING.sub(b"", after)


def _needs_new_header(catalog: Catalog) -> bool:
    fields = dict(catalog.header)
    lacks_rule = "Plural-Forms" not in fields and any(entry.msgid_plural for entry in catalog.entries)
    return lacks_rule or "Content-Type" not in fields or any(header_problems(catalog))


def _content_key(entry: PoEntry) -> _Content:
    """Return an entry's content, ignoring line wrapping and the fuzzy flag of the header."""
    is_header = not entry.msgid
    if is_header:
        entry = entry.as_reviewed()
    comment = "".join(entry.comment.split())
    references = "".join("".join(entry.references).split())
    state = (frozenset(entry.flags), entry.previous, entry.notes, entry.obsolete)
    return (entry.key, entry.msgid_plural, entry.forms, *state, comment, references)


def _split_entries(text: str) -> dict[_Content, str]:
    """Map the content of each entry that blank lines set apart to its text."""
    texts = {}
    for paragraph in text.split("\n\n"):
        try:
            (entry,) = parse_entries(paragraph, where="")
        except CatalogError, ValueError:
            # The paragraph is not exactly one entry.
            continue
        # A comment after the last string would become part of the next entry.
        if paragraph.rstrip().endswith('"'):
            texts[_content_key(entry)] = paragraph.strip("\n") + "\n"
    return texts


class Wrapping:
    """How one file wraps its strings."""

    def __init__(self, text: str) -> None:
        """Learn from the text of a PO file."""
        self._lines: dict[tuple[str, str], list[str]] = {}
        wrapped = unwrapped = 0
        for match in _STRING.finditer(text):
            keyword, quoted = match.groups()
            value = _parse_string(quoted)
            lines = match[0].split("\n")
            if not value:
                continue
            # A short string looks the same in both styles, and counts for neither.
            if lines != format_string(keyword, value):
                self._lines[keyword, value] = lines
                if is_wrapped(match[0].encode(errors="replace"), with_header=True):
                    wrapped += 1
            elif _would_wrap(keyword, value, lines):
                self._lines[keyword, value] = lines
                unwrapped += 1
        self._is_wrapped = wrapped > unwrapped

    def format_string(self, keyword: str, text: str) -> list[str]:
        """Return the lines that a string has in the file. A new string is wrapped if most of the others are."""
        if lines := self._lines.get((keyword, text)):
            return list(lines)  # The caller appends to it.
        return _wrap(keyword, text) if self._is_wrapped else format_string(keyword, text)


def _parse_string(quoted: str) -> str:
    content = quoted[1:-1]
    if '"' not in content and "\\" not in content:
        return content  # Most strings are one line without an escape, and the parser is slow to start.
    try:
        return parse_entries(f'msgid {quoted}\nmsgstr ""\n', "")[0].msgid
    except CatalogError:
        return ""


def _would_wrap(keyword: str, text: str, canonical_lines: list[str]) -> bool:
    """Return whether wrapping changes a string's lines. For a single line, its width tells."""
    if len(canonical_lines) == 1:
        return _width(canonical_lines[0]) > WIDTH
    return canonical_lines != _wrap(keyword, text)


def _wrap(keyword: str, text: str) -> list[str]:
    """Break a string after spaces. gettext also breaks in some other places, such as after a hyphen."""
    line = f"{keyword} {quote(text)}"
    if _width(line) <= WIDTH and "\n" not in text[:-1]:
        return [line]
    lines = [""]
    for piece in _PIECE.findall(text):
        current = lines[-1]
        is_full = bool(current) and _width(quote(current + piece)) > WIDTH
        if is_full or current.endswith("\n"):
            lines.append("")
        lines[-1] += piece
    return [f'{keyword} ""', *map(quote, lines)]


def _width(text: str) -> int:
    """Return the columns that a text takes. A wide East Asian character takes two."""
    if text.isascii():
        return len(text)
    wide = [
        character for character in _MAY_BE_WIDE.findall(text) if unicodedata.east_asian_width(character) in {"W", "F"}
    ]
    return len(text) + len(wide)
