"""Parse PO text into entries, following the grammar that msgfmt accepts.

gettext reads tokens, not lines: a comment may follow a string, and an entry may fit on one line. polib and Babel read
lines, so they reject or misread such files and numeric escapes, and both accept unclosed strings.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from apiglot.errors import CatalogError
from apiglot.i18n.po.entries import PoEntry

_TOKEN = re.compile(
    r"""[ \t\f\v]*+(?:
        (?P<newline>\n+)
      | "(?P<string>[^"\\\n]*+(?>(?:\\[\s\S][^"\\\n]*+)*))"
      | (?P<keyword>msgctxt|msgid_plural|msgid|msgstr(?:[ \t]*\[[ \t]*[0-9]{1,3}[ \t]*\])?|domain)
      | (?P<prefix>\#~\|?|\#\|)
      | \#(?P<comment>.*)
      | (?P<continuation>\\\n)
      | (?P<invalid>.+)
    )""",
    re.VERBOSE,
)
_ESCAPE = re.compile(r"\\(?:([0-7]{1,3})|x([0-9a-fA-F]+)|([\s\S]))")
# Bytes wait as lone surrogates, which decoded text never contains, until their run is complete.
_BYTE_BASE = 0xDC00
_BYTES = re.compile(r"[\udc00-\udcff]+")
ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "f": "\f", "v": "\v", "\\": "\\", '"': '"'}
# Weblate's flags have quoted arguments, which may contain commas and spaces.
_FLAG = re.compile(r'(?:"(?>(?:[^"\\]|\\.)*)"|:\s*|[^,\s])+')
_FOLLOWS = {"msgctxt": {""}, "msgid": {"", "msgctxt"}, "msgid_plural": {"msgid"}, "msgstr": {"msgid"}}
_SYNTAX_ERROR = "not a PO file: syntax error on this line or just above; look for a missing quote or keyword"


@dataclass
class _PendingEntry:
    """The tokens of the entry being read."""

    strings: dict[str, str] = field(default_factory=dict)
    previous: dict[str, str] = field(default_factory=dict)
    comments: list[str] = field(default_factory=list)
    last_keyword: str = ""
    obsolete: bool = False
    lineno: int = 0
    padding: int = 0

    def accepts(self, keyword: str) -> bool:
        if keyword in _FOLLOWS:
            return self.last_keyword in _FOLLOWS[keyword]
        index = int(keyword[len("msgstr[") : -1])
        return self.last_keyword == (f"msgstr[{index - 1}]" if index else "msgid_plural")

    def add(self, keyword: str, text: str, lineno: int, *, obsolete: bool) -> None:
        self.strings[keyword], self.last_keyword = text, keyword
        if keyword in {"msgctxt", "msgid"}:
            self.obsolete, self.lineno = obsolete, lineno

    def build(self) -> PoEntry:
        notes, extracted, references, flags = [], [], [], []
        for comment in self.comments:
            match comment[:1]:
                case ".":
                    extracted.append(comment[1:].removeprefix(" "))
                case ":":
                    references += comment[1:].split()
                case "," | "!" | "=":
                    flags += _FLAG.findall(comment[1:])
                case _:
                    notes.append(comment.removeprefix(" "))
        forms = [text for keyword, text in self.strings.items() if keyword.startswith("msgstr")]
        return PoEntry(
            msgid=self.strings["msgid"],
            msgctxt=self.strings.get("msgctxt", ""),
            msgid_plural=self.strings.get("msgid_plural", ""),
            msgstr=forms[0],
            plurals=tuple(forms[1:]),
            flags=tuple(dict.fromkeys(flags)),
            previous=self.previous.get("msgid", ""),
            comment="\n".join(extracted),
            notes="\n".join(notes),
            references=tuple(references),
            obsolete=self.obsolete,
            lineno=0 if self.obsolete else self.lineno,
            padding=self.padding,
        )


def parse_entries(text: str, where: str, encoding: str = "utf-8") -> list[PoEntry]:
    """Return the entries of a PO text, including the header.

    Args:
        text: The file's content, with LF line endings.
        where: The file's name, for errors.
        encoding: The encoding of the bytes that numeric escapes denote.

    Raises:
        CatalogError: The syntax is invalid.
    """
    entries: list[_PendingEntry] = []
    pending = _PendingEntry()
    for keyword, values, prefix, lineno in _read_statements(text, where):
        if pending.last_keyword.startswith("msgstr") and not keyword.startswith("msgstr"):
            entries.append(pending)
            pending = _PendingEntry()
        if keyword == "#":
            pending.comments += values
        elif prefix.endswith("|"):
            pending.previous[keyword] = _join_strings(values, encoding, where, lineno)
        elif keyword != "domain":
            if not values or not pending.accepts(keyword):
                raise CatalogError(_SYNTAX_ERROR, where=where, lineno=lineno)
            pending.add(keyword, _join_strings(values, encoding, where, lineno), lineno, obsolete=bool(prefix))
            pending.padding = 0 if any(values) else len(values) - 1
    if pending.last_keyword.startswith("msgstr"):
        entries.append(pending)
    elif pending.last_keyword:
        raise CatalogError("msgid without msgstr; the file seems to be cut off", where=where, lineno=pending.lineno)
    elif entries:
        # A note at the end of the file has no entry of its own, and must not be lost when the file is rewritten.
        entries[-1].comments += [comment for comment in pending.comments if comment[:1] not in ".:,!="]
    return [entry.build() for entry in entries]


def _read_statements(text: str, where: str) -> list[tuple[str, list[str], str, int]]:
    """Return (keyword, strings, line prefix, line number) of each statement. A comment has the keyword `#`."""
    statements: list[tuple[str, list[str], str, int]] = []
    strings: list[str] | None = None
    prefix, keyword_prefix, lineno = "", "", 1
    for token in _TOKEN.finditer(text.rstrip(" \t\f\v")):
        kind = token.lastgroup or ""
        value = token[kind]
        if kind == "newline":
            prefix, lineno = "", lineno + len(value)
        elif kind == "keyword":
            strings, keyword_prefix = [], prefix
            statements.append(("".join(value.split()), strings, prefix, lineno))
        elif kind == "string" and strings is not None and prefix == keyword_prefix:
            strings.append(value)
            lineno += value.count("\n")
        elif kind == "comment":
            statements.append(("#", [value.rstrip()], "", lineno))
        elif kind == "prefix":
            prefix = value
        elif kind == "continuation":
            lineno += 1
        else:
            unclosed = kind == "invalid" and value.startswith('"')
            message = "not a PO file: a string is not closed; add the closing quote" if unclosed else _SYNTAX_ERROR
            raise CatalogError(message, where=where, lineno=lineno)
    return statements


def _join_strings(strings: list[str], encoding: str, where: str, lineno: int) -> str:
    """Unescape and concatenate adjacent strings."""
    text = "".join(strings)
    if "\\" not in text:
        return text
    # A numeric escape is a byte, and the bytes of one character may be in different strings.
    text = "".join(_ESCAPE.sub(_unescape, string) for string in strings)
    try:
        return _BYTES.sub(lambda run: bytes(ord(byte) - _BYTE_BASE for byte in run[0]).decode(encoding), text)
    except UnicodeDecodeError:
        message = f"a numeric escape is not valid {encoding}; type the character itself"
        raise CatalogError(message, where=where, lineno=lineno) from None


def _unescape(escape: re.Match[str]) -> str:
    octal, hexadecimal, character = escape.groups()
    if character:
        return "" if character == "\n" else ESCAPES.get(character, character)
    return chr(_BYTE_BASE + (int(octal, 8) if octal else int(hexadecimal, 16)) % 256)
