"""A description as lines that the parser can read: normalised, with plain marks, and one entry of a list a line.

In: the string of a document. Out: lines without tabs and control characters. Markup that spans lines is as the marks
that the parser knows: `- a` for `<li>a</li>`, a blank line for `<br>`, `[x](https://host/)` for `[x]` where a line says
`[x]: https://host/`; and a list whose entries were pasted into one line (` - a - b`) has one line an entry again.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from apiglot.text.inline import split_sentence

MARKER = re.compile(r"( *)([-*+•]|[0-9]{1,2}[.)]|[a-z]\)) +(?=\S)(?![-*•| ]+$)")
"""An entry of a list: indentation, mark. A line of marks only is a drawing."""
FENCE = re.compile(r" *(`{3,}|~{3,})(?!.*\1.*\S)(.*)$")

# CRLF, and Unicode's other line ends.
_LINE_END = re.compile(r"\r\n?|[\v\f\x85\u2028\u2029]")
# `\x00`, half of a surrogate pair.
_CONTROL = re.compile(r"[\x00-\x08\x0e-\x1f\x7f-\x84\x86-\x9f\ud800-\udfff\ufffe\uffff]")
# What makes a description need the two above, or holds a tab.
_IRREGULAR = re.compile(r"[^\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
# `+optional`, `+kubebuilder:default=1`, `TODO(somebody): rename`.
_INTERNAL = re.compile(r"\+[a-z][\w.:-]*(?:=.*)?$|TODO\b")
# `one of: - a - b`, `steps: 1. a 2. b`: a line that may hold a list.
_HINT = re.compile(r"\S (?:[-*] |[0-9]{1,2}[.)] +)\S")

# ``a - b`` within backticks is code, and no list.
_CODE = re.compile(r"(`+)[^`]+\1")
# `(a - b)`
_BRACKETED = re.compile(r"\([^()]*\)")
# The entry `'All' - all stages`.
_QUOTED = re.compile(r"""(['"`])[^'"`]+['"`] - """)
# Between `ends here.` and `"Retain" - keeps the volume`.
_TERM_BEGINS = re.compile(r"""(?<=[.)\]]) (?=(?:'[^'\s]+'|"[^"\s]+"|`[^`\s]+`) - )""")
# The entry `All: all stages`, `spec.name (optional): its name`.
_LABEL = re.compile(r"""[`"']*[\w./-]+[`"']*(?: \([^)]*\))?: """)
# `the values are * a * b`: bullets without a colon before them.
_INTRODUCED = re.compile(r"\b(?:to|are|is|be|of)$")
# `10 - 1`, `f(x) - g(y)`: a minus, no bullet.
_SUM = re.compile(r"[\w)\]]+\)$|\d+$")
# `... - b If both are set, a wins`: the text after the last entry.
_RESUMED = re.compile(r"""(?<=[\w)\]"'`]) (?=(?:If|When|This|The|These|Note|Apart) )""")
_WORDS = 3
_FAR = 400
"""Words that an entry has at least where nothing but a capital tells that the next one begins."""

# Code and tables keep their markup.
_KEPT = r"(?P<code>(?:^|(?<=\n)) *(?:```|~~~).*?(?:\n *(?:```|~~~)|$(?!\n))|`[^`\n]+`|(?:^|(?<=\n)) *\|[^\n]*)"
# `<br />`, `<li>`; `<p>` only where a paragraph may begin: `<host>:<p>` is a port.
_TAG = re.compile(
    rf"{_KEPT}|(?P<tag><(?:br ?/?|/?[uo]l|/?li|/p|(?:(?<=[\n>]<)|(?<=[.:!?)] <)|(?<=\A<))p)>)[ \n]*",
    re.DOTALL | re.IGNORECASE,
)
_TAG_HINT = re.compile(r"<(?:br|li|p)\b", re.IGNORECASE)
# `[App Role]: https://host/x "Title"`, a line of its own.
_DEFINITION = re.compile(r"^ {0,3}\[([^\[\]\n]+)\]: *<?(https?://[^\s<>]+)>?(?: +[\"'(][^\n]*)?$\n?", re.MULTILINE)
# `[text][x]`, `[x][]`, `[x]`.
_REFERENCE = re.compile(rf"{_KEPT}|\[(?P<text>[^\[\]]+)\](?:\[(?P<name>[^\[\]]*)\])?(?![(\[:])", re.DOTALL)


def normalize_text(description: str) -> str:
    """Return a description with LF line ends, spaces for tabs, and without control characters."""
    if _IRREGULAR.search(description):
        description = _CONTROL.sub("", _LINE_END.sub("\n", description)).expandtabs(4)
    return description


def split_internal_lines(lines: Iterable[str]) -> tuple[list[str], list[str]]:
    """Return the lines meant for readers, and those left out: after `---`, `+marker` and TODO lines."""
    kept: list[str] = []
    dropped: list[str] = []
    ended = False
    for line, fenced in _with_fences(lines):
        ended = ended or (line.rstrip() == "---" and not fenced)
        internal = ended or (not fenced and _INTERNAL.match(line.strip()))
        (dropped if internal else kept).append(line)
    return kept, [line for line in dropped if line.strip()]


class Markup(NamedTuple):
    """A description, and what came of its markup."""

    text: str
    taken: tuple[str, ...] = ()
    """Tags and definitions that are gone."""
    given: tuple[str, ...] = ()
    """Marks of lists that stand in their place."""


def convert_markup(text: str) -> Markup:
    """Return a description with plain marks in place of tags and of links whose target stands apart."""
    taken: list[str] = []
    given: list[str] = []
    if "]: " in text and _DEFINITION.search(text):
        text = _linked(text, taken)
    if not _TAG_HINT.search(text):
        return Markup(text, tuple(taken))
    numbered: list[bool] = []
    parts: list[str] = []
    in_item = False
    end = 0
    for match in _TAG.finditer(text):
        before = text[end : match.start()]
        parts.append(" ".join(before.split("\n")) if in_item else before)
        end = match.end()
        if match["code"]:
            parts.append(match["code"])
            continue
        tag = match["tag"].lower().strip("<>/ ")
        closes = match["tag"].startswith("</")
        taken.append(match["tag"])
        if tag in {"ul", "ol"}:
            numbered = numbered[:-1] if closes else [*numbered, tag == "ol"]
        in_item = tag == "li" and not closes
        if in_item:
            given.append("1." if numbered and numbered[-1] else "-")
            parts.append(f"\n{'   ' * (len(numbered) - 1)}{given[-1]} ")
        elif tag != "li":
            parts.append("\n" if numbered else "\n\n")
    parts.append(text[end:])
    return Markup("".join(parts), tuple(taken), tuple(given))


def _linked(text: str, taken: list[str]) -> str:
    """Return a text with its targets where they are named; one that nothing names is a link of its own."""
    targets = {_name(match[1]): match[2] for match in _DEFINITION.finditer(text)}
    used: set[str] = set()

    def link(match: re.Match[str]) -> str:
        name = _name(match["name"] or match["text"] or "")
        if match["code"] or name not in targets:
            return match[0]
        used.add(name)
        return f"[{match['text']}]({targets[name]})"

    def left(match: re.Match[str]) -> str:
        name = _name(match[1])
        taken.append(f"[{match[1]}]:" if name in used else "")
        return "" if name in used else f"[{match[1]}]({match[2]})\n"

    prose = _REFERENCE.sub(link, text)
    return _DEFINITION.sub(left, prose)


def _name(text: str) -> str:
    return " ".join(text.split()).casefold()


def split_joined_lists(lines: Sequence[str]) -> Iterator[str]:
    """Yield lines with one entry of a list each."""
    for index, (line, fenced) in enumerate(_with_fences(lines)):
        if fenced or not _HINT.search(line) or (line.startswith("    ") and not MARKER.match(line)):
            yield line
        else:
            following = lines[index + 1] if index + 1 < len(lines) else ""
            yield from _entries(line, following) or _numbered(line, following) or _TERM_BEGINS.split(line)


def _with_fences(lines: Iterable[str]) -> Iterator[tuple[str, bool]]:
    """Yield lines, each with whether it is part of a fenced block."""
    fence = ""
    for line in lines:
        if fence:
            yield line, True
            fence = "" if line.rstrip().endswith(fence) else fence
        else:
            match = FENCE.match(line)
            fence = match[1] if match else ""
            yield line, bool(fence)


def _entries(line: str, following: str) -> list[str]:
    """Return the lines that a line with pasted bullets stands for; none if it has none."""
    marked = MARKER.match(line)
    if marked and marked[2] not in "-*•":
        return []
    masked = _masked(line)
    for mark in (marked[2],) if marked else ("-", "*"):
        places = [match.start() for match in re.finditer(rf" [{mark}] (?=\S)", masked)]
        if not places:
            continue
        begin = marked.end() - 3 if marked else _first(masked, places, following)
        if begin is None:
            continue
        splits = [begin, *_splits(masked, [place for place in places if place > begin], begin, loose=not marked)]
        if marked and len(splits) == 1:
            return []
        lead = "" if marked else line[:begin].rstrip()
        return _cut(line, splits, (lead, f"{_indentation(line)}{mark} "), following)
    return []


def _masked(line: str) -> str:
    """Return a line with code and brackets blanked out, as long as before."""
    masked = _CODE.sub(lambda match: f"`{'x' * (len(match[0]) - 2)}`", line)
    return _BRACKETED.sub(lambda match: f"({'x' * (len(match[0]) - 2)})", masked)


def _first(masked: str, places: list[int], following: str) -> int | None:
    """Return where a pasted list begins: after a colon, or after a full stop where more entries follow."""
    after_colon = next((place for place in places if masked[place - 1] == ":"), None)
    if after_colon is not None:
        return after_colon
    if len(places) > 1 and masked[places[0] + 1] == "*" and _INTRODUCED.search(masked, 0, places[0]):
        return places[0]
    strong = [place for place in places if masked[place - 1] in ".;|"]
    continued = bool(following.strip()) and (following.startswith("  ") or bool(MARKER.match(following)))
    return strong[0] if len(strong) > 1 or (strong and continued) else None


def _splits(masked: str, places: list[int], begin: int, *, loose: bool) -> list[int]:
    """Return at which places another entry begins, judged by how the first one looks."""
    first = masked[begin + 3 :]
    for shape in (_QUOTED, _LABEL):
        if shape.match(first):
            alike = [place for place in places if shape.match(masked, place + 3)]
            if alike or shape is _LABEL:
                return alike
    any_final = any(masked[place - 1] in ".;," for place in places)
    if loose and not any_final:
        return [place for place in places if not _is_sum(masked, place)]
    found: list[int] = []
    for place in places:
        start = (found or [begin])[-1] + 3
        # So far is enough to count a few words; to the place itself, many entries would be read over and over.
        words = masked[start : min(place, start + _FAR)].split()
        capital = masked[place + 3].isupper() or masked[place + 3].isdigit()
        if masked[place - 1] in ".;," or ((len(words) >= _WORDS or place > start + _FAR) and capital):
            found.append(place)
    return found


def _is_sum(masked: str, place: int) -> bool:
    before = masked[max(0, place - 40) : place].rsplit(" ", 1)[-1]
    after = masked[place + 3 : place + 43].split(" ", 1)[0].rstrip(".,;")
    return bool(_SUM.search(before) and _SUM.search(after)) or (len(before) == 1 and len(after) == 1)


def _cut(line: str, splits: list[int], before: tuple[str, str], following: str) -> list[str]:
    """Return the lead of a line, its entries with their mark, and after a blank line what follows the last entry."""
    lead, mark = before
    ends = [*splits[1:], len(line)]
    items = [line[place + 3 : end].strip() for place, end in zip(splits, ends, strict=True)]
    rest = ""
    if len(items) > 1 and not following.strip() and not _LABEL.match(items[0]) and not _QUOTED.match(items[0]):
        items[-1], rest = _last(items)
    lines = (_entries(lead, "") or [lead]) if lead else []
    lines += [mark + item for item in items]
    return [*lines, "", _indentation(line) + rest] if rest else lines


def _last(items: list[str]) -> tuple[str, str]:
    """Return the last entry and the text after it: entries of one sentence are followed by no second one."""
    if any(split_sentence(item)[1] for item in items[:-1]):
        return items[-1], ""
    item, rest = split_sentence(items[-1])
    if not items[0].endswith(".") and (match := _RESUMED.search(item)):
        return items[-1][: match.start()], items[-1][match.end() :]
    return item, rest


def _numbered(line: str, following: str) -> list[str]:
    """Return the lines that a line with pasted numbers stands for; none if it has none."""
    marked = MARKER.match(line)
    starts: list[int] = []
    if marked and not marked[2][0].isdigit():
        return []
    if marked:
        number, end = int(marked[2][:-1]), marked[2][-1]
        starts.append(len(marked[1]))
    else:
        begin = re.search(r"(?<=[:.] )1([.)]) +(?=[^\W\d])", line)
        if begin is None:
            return []
        number, end = 1, begin[1]
        starts.append(begin.start())
    while found := re.compile(rf"(?<= ){number + 1}\{end} +(?=\D)").search(line, starts[-1]):
        starts.append(found.start())
        number += 1
    if len(starts) == 1 and (marked or not following.strip()):
        return []
    lead = line[: starts[0]].rstrip()
    ends = [*starts[1:], len(line)]
    entries = [_indentation(line) + line[start:stop].strip() for start, stop in zip(starts, ends, strict=True)]
    rest = ""
    if len(entries) > 1 and not following.strip():
        entries[-1], rest = _last(entries)
    lines = [lead, *entries] if lead else entries
    return [*lines, "", _indentation(line) + rest] if rest else lines


def _indentation(line: str) -> str:
    return line[: len(line) - len(line.lstrip(" "))]
