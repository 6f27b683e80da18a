"""Format and escape untrusted text for reports.

A name in a document can contain terminal control codes, a GitHub workflow command or Markdown syntax. These functions
keep such text readable and prevent it from being interpreted.
"""

import codecs
import html
import io
import json
import re
import unicodedata
from collections import Counter
from collections.abc import Collection, Iterable
from typing import Literal, NamedTuple

_REPEATS_SHOWN = 5
# Bidirectional controls and tag characters reorder or hide the surrounding text.
_HIDING = re.compile("[\u061c\u200b\u200e\u200f\u2028\u2029\u202a-\u202e\u2060-\u2069\ufeff\U000e0000-\U000e007f]")
# GitHub's workflow commands: `::` at the start of a line, `##[` anywhere.
# A match ends with the character to escape: the first colon, or the second `#`.
_COMMAND = re.compile(r"^\s*:(?=:)|(?<=#)#(?=\[)", re.MULTILINE)
_BACKTICKS = re.compile(r"`+")
_MAX_LENGTH = 240


class StatusLine(NamedTuple):
    """A line for the user about what a command did."""

    text: str
    is_warning: bool = False
    """Whether --quiet still prints it."""


def create_warning(message: str) -> StatusLine:
    """Return a message as a status line that starts with `warning: `."""
    return StatusLine(f"warning: {message}", is_warning=True)


def configure_streams(*streams: object) -> None:
    """Make pipes and files UTF-8. A terminal keeps its encoding, and gets JSON escapes for what that lacks."""
    codecs.register_error("apiglot", _as_escapes)
    for stream in streams:
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding=None if stream.isatty() else "utf-8", errors="apiglot")


def _as_escapes(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeEncodeError):
        raise error
    return json.dumps(error.object[error.start : error.end])[1:-1], error.end


def format_count(number: int, word: str) -> str:
    """Return "1 error" or "2 errors"."""
    return f"{number} {word}" if number == 1 else f"{number} {word}s"


def format_outcomes(noun: str, counts: Iterable[tuple[int, str]]) -> str:
    """Return a text such as `2 files added, 1 changed`, without the counts that are zero."""
    parts: list[str] = []
    for count, outcome in counts:
        if count:
            amount = str(count) if parts else format_count(count, noun)  # Only the first part has the noun.
            parts.append(f"{amount} {outcome}")
    return ", ".join(parts)


def format_list(names: Collection[str], most: int) -> str:
    """Join up to `most` names: "a, b and 3 more"."""
    more = f" and {len(names) - most} more" if len(names) > most else ""
    return ", ".join([*names][:most]) + more


def format_file_counts(counts: Counter[str], most: int | None = None) -> str:
    """Name the files of one folder, the largest count first: "locales/uk: b.po (5), a.po (1)", or "locales/uk/a.po"."""
    first_file, *other_files = counts
    if not other_files:
        return first_file
    folder = first_file.rpartition("/")[0]
    names = [f"{path.removeprefix(f'{folder}/')} ({count})" for path, count in counts.most_common()]
    return f"{folder}: {format_list(names, most or len(names))}"


def is_displayable(letter: str) -> bool:
    """Return whether a character is ordinary text.

    Unlike `str.isprintable`, this accepts no-break spaces, and the joiners that Persian, Hindi and emoji need.
    """
    return letter.isprintable() or letter in "\u200c\u200d" or unicodedata.category(letter) == "Zs"


def escape_control_codes(text: str) -> str:
    """Escape unprintable characters other than newlines and tabs."""
    return "".join(letter if is_displayable(letter) or letter in "\n\t" else f"\\x{ord(letter):02x}" for letter in text)


def sanitize_text(text: str) -> str:
    """Escape terminal control codes and GitHub workflow commands."""
    return _escape_workflow_commands(escape_control_codes(text))


def _escape_workflow_commands(text: str) -> str:
    def escape_last_character(command: re.Match[str]) -> str:
        indentation, character = command[0][:-1], command[0][-1]
        return f"{indentation}\\x{ord(character):02x}"

    return _COMMAND.sub(escape_last_character, text)


def sanitize_line(text: str) -> str:
    """Sanitize text and join it into one line."""
    return sanitize_text(" ".join(text.splitlines()))


def sanitize_json(text: str) -> str:
    """Sanitize JSON text without changing its value."""
    printable = "".join(
        letter if letter.isprintable() or letter == "\n" else json.dumps(letter)[1:-1] for letter in text
    )
    return printable.replace("##[", "#\\u0023[")


def sanitize_value(text: str) -> str:
    """Collapse whitespace, and escape control codes, invisible characters and workflow commands."""
    return _escape_workflow_commands(reveal_hidden_characters(" ".join(text.split())))


def reveal_hidden_characters(line: str) -> str:
    """Escape control codes, and the characters that hide or reorder text."""
    return line if line.isascii() and line.isprintable() else "".join(map(_escape_character, line))


def _escape_character(letter: str) -> str:
    if unicodedata.category(letter) in {"Cc", "Cs"} or _HIDING.match(letter):
        code = ord(letter)
        return f"\\x{code:02x}" if code <= 0xFF else f"\\u{{{code:x}}}"  # noqa: PLR2004 - the last byte
    return letter


def truncate_middle(text: str, length: int = _MAX_LENGTH) -> str:
    """Shorten text to `length` characters by replacing its middle with an ellipsis."""
    if len(text) <= length:
        return text
    head = length * 2 // 3
    tail = length - head - len(" … ")
    return f"{text[:head]} … {text[-tail:]}"


def code_span(text: str) -> str:
    """Return text as a Markdown code span. In tables, use `html_code`."""
    line = sanitize_value(text)
    if not line:
        return "` `"
    longest_run = max(_BACKTICKS.findall(line), key=len, default="")
    fence = longest_run + "`"
    space = " " if line[0] == "`" or line[-1] == "`" else ""
    return f"{fence}{space}{line}{space}{fence}"


def html_code(text: str) -> str:
    """Return text as an HTML code element that is safe inside Markdown tables."""
    # A pipe would end the table cell. Characters such as backticks, stars and underscores would start markup,
    # and `www.` a link.
    line = html.escape(sanitize_value(text), quote=False)
    # Email addresses become links after character references are decoded, so only an element keeps them text.
    line = re.sub(r"(?<=[\w.+-])@", "<wbr>@", line)
    return "<code>" + re.sub(r"[|`*_~\\\[\]@#:]|(?<=www)\.", lambda match: f"&#{ord(match[0])};", line) + "</code>"


AnnotationLevel = Literal["error", "warning", "notice"]
MAX_ANNOTATIONS = 10
"""GitHub shows this many annotations of each level for a step. Callers stop there, and say how many they omit."""


def format_annotation(level: AnnotationLevel, text: str, *, file: str = "", line: int = 0, title: str = "") -> str:
    """Return an escaped GitHub annotation, `::error title=T,file=F,line=N::text`, without a line end."""
    properties = {"title": title, "file": file, "line": str(line) if line and file else ""}
    stated = ",".join(f"{name}={_escape_property(value)}" for name, value in properties.items() if value)
    command = f"{level} {stated}" if stated else level
    return f"::{command}::{_escape_data(text)}"


def _escape_data(text: str) -> str:
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A")


def _escape_property(text: str) -> str:
    return _escape_data(text).replace(":", "%3A").replace(",", "%2C")


def limit_repeats(warnings: Iterable[tuple[str, str]], advice: str = "") -> list[str]:
    """Return the first few warnings of each kind, and a line that counts the others.

    Args:
        warnings: Each message with its kind. Messages without a kind are all kept.
        advice: Says how to see the others.
    """
    by_kind: dict[str, list[str]] = {}
    for message, kind in warnings:
        by_kind.setdefault(kind or message, []).append(message)
    lines = []
    for messages in by_kind.values():
        lines += messages[:_REPEATS_SHOWN]
        if others := messages[_REPEATS_SHOWN:]:
            count = f"{len(others)} more like the above, {len(messages)} in all"
            lines.append(f"{count}; {advice}" if advice else count)
    return lines
