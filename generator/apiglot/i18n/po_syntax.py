"""Parse PO text into entries, following the grammar that msgfmt accepts.

gettext reads tokens, not lines: a comment may follow a string, and an entry may fit on one line. polib and Babel read
lines, so they reject or misread such files and numeric escapes, and both accept unclosed strings.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from apiglot.errors import CatalogError
from apiglot.i18n.entries import Entry

_TOKEN = re.compile(
    r"""[ \t\f\v]*+(?:
        (?P<newline>\n+)
      | "(?P<string>[^"\\\n]*+(?:\\[\s\S][^"\\\n]*+)*+)"
      | (?P<keyword>msgctxt|msgid_plural|msgid|msgstr(?:[ \t]*\[[ \t]*[0-9]{1,3}[ \t]*\])?|domain)
      | (?P<prefix>\#~\|?|\#\|)
      | \#(?P<comment>.*)
      | (?P<continuation>\\\n)
      | (?P<invalid>.+)
    )""",
    re.VERBOSE,
)
_ESCAPE = re.compile(r"((?:\\[0-7]{1,3}|\\x[0-9a-fA-F]+)+)|\\([\s\S])")
ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "f": "\f", "v": "\v", "\\": "\\", '"': '"'}
# Weblate's flags have quoted arguments, which may contain commas and spaces.
_FLAG = re.compile(r'(?:"(?:[^"\\]|\\.)*+"|:\s*|[^,\s])+')
_FOLLOWS = {"msgctxt": {""}, "msgid": {"", "msgctxt"}, "msgid_plural": {"msgid"}, "msgstr": {"msgid"}}
_SYNTAX_ERROR = "not a PO file: its syntax breaks here or just above; look for a missing quote or keyword"


@dataclass
class _PendingEntry:
    """The tokens of the entry being read."""

    strings: dict[str, list[str]] = field(default_factory=dict)
    previous: dict[str, list[str]] = field(default_factory=dict)
    comments: list[str] = field(default_factory=list)
    last_keyword: str = ""
    obsolete: bool = False
    lineno: int = 0

    def accepts(self, keyword: str) -> bool:
        if keyword in _FOLLOWS:
            return self.last_keyword in _FOLLOWS[keyword]
        index = int(keyword[len("msgstr[") : -1])
        return self.last_keyword == (f"msgstr[{index - 1}]" if index else "msgid_plural")

    def build(self) -> Entry:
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
        forms = ["".join(parts) for keyword, parts in self.strings.items() if keyword.startswith("msgstr")]
        return Entry(
            msgid="".join(self.strings["msgid"]),
            msgctxt="".join(self.strings.get("msgctxt", ())),
            msgid_plural="".join(self.strings.get("msgid_plural", ())),
            msgstr=forms[0],
            plurals=tuple(forms[1:]),
            flags=tuple(dict.fromkeys(flags)),
            previous="".join(self.previous.get("msgid", ())),
            comment="\n".join(extracted),
            notes="\n".join(notes),
            references=tuple(references),
            obsolete=self.obsolete,
            lineno=0 if self.obsolete else self.lineno,
        )


def parse_entries(text: str, where: str, encoding: str = "utf-8") -> list[Entry]:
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
    for keyword, values, prefix, lineno in _read_statements(text, where, encoding):
        if pending.last_keyword.startswith("msgstr") and not keyword.startswith("msgstr"):
            entries.append(pending)
            pending = _PendingEntry()
        if keyword == "#":
            pending.comments += values
        elif prefix.endswith("|"):
            pending.previous[keyword] = values
        elif keyword != "domain":
            if not values or not pending.accepts(keyword):
                raise CatalogError(_SYNTAX_ERROR, where=where, lineno=lineno)
            pending.strings[keyword], pending.last_keyword = values, keyword
            if keyword in {"msgctxt", "msgid"}:
                pending.obsolete, pending.lineno = bool(prefix), lineno
    if pending.last_keyword.startswith("msgstr"):
        entries.append(pending)
    elif pending.last_keyword:
        raise CatalogError("msgid without msgstr; the file seems to be cut off", where=where, lineno=pending.lineno)
    elif entries:
        # A note at the end of the file has no entry of its own, and must not be lost when the file is rewritten.
        entries[-1].comments += [comment for comment in pending.comments if comment[:1] not in ".:,!="]
    return [entry.build() for entry in entries]


def _read_statements(text: str, where: str, encoding: str) -> list[tuple[str, list[str], str, int]]:
    """Return (keyword, strings, line prefix, line number) of each statement. A comment has the keyword `#`."""
    statements: list[tuple[str, list[str], str, int]] = []
    strings: list[str] | None = None
    prefix, keyword_prefix, lineno = "", "", 1
    for token in _TOKEN.finditer(text):
        kind = token.lastgroup or ""
        value = token[kind]
        if kind == "newline":
            prefix, lineno = "", lineno + len(value)
        elif kind == "keyword":
            strings, keyword_prefix = [], prefix
            statements.append(("".join(value.split()), strings, prefix, lineno))
        elif kind == "string" and strings is not None and prefix == keyword_prefix:
            try:
                strings.append(_unescape(value, encoding) if "\\" in value else value)
            except UnicodeDecodeError:
                message = f"a numeric escape is not valid {encoding}; type the character itself"
                raise CatalogError(message, where=where, lineno=lineno) from None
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


def _unescape(text: str, encoding: str) -> str:
    def decode(escape: re.Match[str]) -> str:
        if not escape[1]:
            return "" if escape[2] == "\n" else ESCAPES.get(escape[2], escape[2])
        numbers = (int(code[1:], 16) if code[0] == "x" else int(code, 8) for code in escape[1].split("\\")[1:])
        return bytes(number & 0xFF for number in numbers).decode(encoding)

    return _ESCAPE.sub(decode, text)
