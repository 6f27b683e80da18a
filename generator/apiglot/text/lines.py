"""Prepare a description for the parser.

Tabs and control characters are normalized. HTML lists, line breaks and reference links become Markdown. A list that
the OpenAPI generator joined into one line (` - a - b`) gets one item per line again.

>>> list(split_joined_lists(["One of: - All: each stage - None: no stage"]))
['One of:', '- All: each stage', '- None: no stage']

The difficulty is to tell a bullet from a dash or a minus. In the functions that do so, a place is the offset of a
possible bullet with its two spaces, so `place - 1` is the character before it, and its item starts at
`place + _BULLET_WIDTH`.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from apiglot.text.sentences import split_sentence_for_msgid
from apiglot.text.wrapping import unwrap_cjk

MARKER = re.compile(r"(?P<indent> *)(?P<mark>[-*+•]|[0-9]{1,2}[.)]|[a-z]\)) +(?=\S)(?![-*•| ]+$)")
"""A list marker and its indentation. A line of nothing but markers is a diagram."""
# An opening fence and the rest of its line: `~~~yaml`. One that is closed in the middle of that line is inline code.
FENCE = re.compile(r" *(`{3,}|~{3,})(?!.*\1.*\S)(.*)$")

# CRLF, and Unicode's other line ends.
_LINE_END = re.compile(r"\r\n?|[\v\f\x85\u2028\u2029]")
# `\x00`, half of a surrogate pair.
_CONTROL = re.compile(r"[\x00-\x08\x0e-\x1f\x7f-\x84\x86-\x9f\ud800-\udfff\ufffe\uffff]")
# A quick test for tabs and for the two patterns above.
_IRREGULAR = re.compile(r"[\x00-\x09\x0b-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff\ufffe\uffff]")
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
# Either side of `10 - 1` or `f(x) - g(y)`, whose dash is no bullet.
_OPERAND = re.compile(r"[\w)\]]+\)$|\d+$")
# `... - b If both are set, a wins`: the text after the last entry.
_RESUMED = re.compile(r"""(?<=[\w)\]"'`]) (?=(?:If|When|This|The|These|Note|Apart) )""")
# `Maximum: ` or `Set it to `: the number after these is a value, and starts no further item.
_NOT_AFTER_VALUE_LEAD = r"(?<![:=] )(?<!\b(?:to|is|be|of) )(?<!\b(?:than|most) )(?<!\bleast )(?<!\b(?:e\.g|i\.e)\. )"
_CERTAIN_COUNT = 3
"""The number of items from which a count inside a line is a list, whatever precedes each number."""
_MAX_ITEM_LINES = 100
"""The number of lines that are searched for the second item of a numbered list."""
_BULLET_WIDTH = len(" - ")
_MIN_ITEM_WORDS = 3
"""The minimum length of an item when only a capital letter signals the next one."""
_WORD_COUNT_WINDOW = 400

# Code and tables keep their markup.
_CODE_OR_TABLE = (
    r"(?P<code>(?:^|(?<=\n)) *(?:```|~~~).*?(?:\n *(?:```|~~~)|$(?!\n))"  # A fenced block, which may be unclosed.
    r"|`[^`\n]+`"  # A code span.
    r"|(?:^|(?<=\n)) *\|[^\n]*)"  # A table row.
)
# The `p` of a `<p>` at the start of a line, or after a tag or a sentence. In `<host>:<p>`, it is a port.
_PARAGRAPH_START = r"(?:(?<=[\n>]<)|(?<=[.:!?)] <)|(?<=\A<))p"
# `<br />`, `<ul>`, `</li>`, `<p>`.
_TAG = re.compile(
    rf"{_CODE_OR_TABLE}|(?P<tag><(?:br ?/?|/?[uo]l|/?li|/p|{_PARAGRAPH_START})>)[ \n]*",
    re.DOTALL | re.IGNORECASE,
)
_TAG_HINT = re.compile(r"<(?:br|li|p)\b", re.IGNORECASE)
# `[App Role]: https://host/x "Title"`, a line of its own.
_DEFINITION = re.compile(r"^ {0,3}\[([^\[\]\n]+)\]: *<?(https?://[^\s<>]+)>?(?: +[\"'(][^\n]*)?$\n?", re.MULTILINE)
# `[text][x]`, `[x][]`, `[x]`.
_REFERENCE = re.compile(rf"{_CODE_OR_TABLE}|\[(?P<text>[^\[\]]+)\](?:\[(?P<name>[^\[\]]*)\])?(?![(\[:])", re.DOTALL)


def normalize_text(description: str) -> str:
    """Return a description with LF line ends, spaces for tabs, and without control characters."""
    if _IRREGULAR.search(description):
        description = _CONTROL.sub("", _LINE_END.sub("\n", description)).expandtabs(4)
    return description


def split_internal_lines(lines: Iterable[str]) -> tuple[list[str], list[str]]:
    """Return the lines meant for readers, and those left out: after `---`, `+marker` and TODO lines."""
    kept: list[str] = []
    dropped: list[str] = []
    is_below_rule = False
    for line, fenced in mark_fenced_lines(lines):
        if line.rstrip() == "---" and not fenced:
            is_below_rule = True
        if is_below_rule or (not fenced and _INTERNAL.match(line.strip())):
            dropped.append(line)
        else:
            kept.append(line)
    return kept, [line for line in dropped if line.strip()]


class Markup(NamedTuple):
    """A description after `convert_markup`."""

    text: str
    consumed: tuple[str, ...] = ()
    """The removed tags and link definitions."""
    added_markers: tuple[str, ...] = ()
    """The list markers that replace them."""


def convert_markup(text: str) -> Markup:
    """Replace HTML block tags and reference links with the Markdown that the parser reads."""
    consumed: list[str] = []
    added_markers: list[str] = []
    if "]: " in text and _DEFINITION.search(text):
        text = _inline_reference_links(text, consumed)
    if not _TAG_HINT.search(text):
        return Markup(text, tuple(consumed))
    open_lists: list[str] = []
    parts: list[str] = []
    in_item = False
    end = 0
    for match in _TAG.finditer(text):
        before = text[end : match.start()]
        parts.append(unwrap_cjk(before).replace("\n", " ") if in_item else before)
        end = match.end()
        if match["code"]:
            parts.append(match["code"])
            continue
        tag = match["tag"].lower().strip("<>/ ")
        closes = match["tag"].startswith("</")
        consumed.append(match["tag"])
        if tag in {"ul", "ol"}:
            open_lists = open_lists[:-1] if closes else [*open_lists, tag]
        in_item = tag == "li" and not closes
        if in_item:
            marker = "1." if open_lists and open_lists[-1] == "ol" else "-"
            indentation = "   " * (len(open_lists) - 1)
            added_markers.append(marker)
            parts.append(f"\n{indentation}{marker} ")
        elif tag != "li":
            parts.append("\n" if open_lists else "\n\n")
    parts.append(text[end:])
    return Markup("".join(parts), tuple(consumed), tuple(added_markers))


def _inline_reference_links(text: str, consumed: list[str]) -> str:
    """Turn reference links into inline links. An unused definition becomes a link of its own.

    The labels of the removed definitions are appended to `consumed`.
    """
    targets = {_normalize_label(match[1]): match[2] for match in _DEFINITION.finditer(text)}
    used: set[str] = set()

    def replace_reference(match: re.Match[str]) -> str:
        name = _normalize_label(match["name"] or match["text"] or "")
        if match["code"] or name not in targets:
            return match[0]
        used.add(name)
        return f"[{match['text']}]({targets[name]})"

    def replace_definition(match: re.Match[str]) -> str:
        name = _normalize_label(match[1])
        consumed.append(f"[{match[1]}]:" if name in used else "")
        return "" if name in used else f"[{match[1]}]({match[2]})\n"

    prose = _REFERENCE.sub(replace_reference, text)
    return _DEFINITION.sub(replace_definition, prose)


def _normalize_label(text: str) -> str:
    return " ".join(text.split()).casefold()


def split_joined_lists(lines: Sequence[str]) -> Iterator[str]:
    """Yield the lines, with one list item on each."""
    for index, (line, fenced) in enumerate(mark_fenced_lines(lines)):
        if fenced or not _HINT.search(line) or _is_indented_code(line):
            yield line
        else:
            next_line = lines[index + 1] if index + 1 < len(lines) else ""
            below = lines[index + 1 : index + 1 + _MAX_ITEM_LINES]
            yield from _split_bullets(line, next_line) or _split_numbered_items(line, below) or _TERM_BEGINS.split(line)


def _is_indented_code(line: str) -> bool:
    return line.startswith("    ") and not MARKER.match(line)


def mark_fenced_lines(lines: Iterable[str]) -> Iterator[tuple[str, bool]]:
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


def _split_bullets(line: str, next_line: str) -> list[str]:
    """Split a line of joined bullets; return no lines if it has none."""
    if marker := MARKER.match(line):
        return _split_bulleted_item(line, marker, next_line)

    masked = _mask_code_and_parentheses(line)
    for mark in ("-", "*"):
        places = _find_possible_bullets(masked, mark)
        begin = _find_list_start(masked, places, next_line) if places else None
        if begin is not None:
            others = _find_item_starts(masked, places, begin, starts_inside_line=True)
            lead = line[:begin].rstrip()
            return _split_at_items(line, [begin, *others], lead, mark, next_line)
    return []


def _split_bulleted_item(line: str, marker: re.Match[str], next_line: str) -> list[str]:
    """Split a line that starts with a marker at the further bullets of that kind."""
    mark = marker["mark"]
    if mark not in "-*•":
        return []
    masked = _mask_code_and_parentheses(line)
    begin = marker.end() - _BULLET_WIDTH
    others = _find_item_starts(masked, _find_possible_bullets(masked, mark), begin, starts_inside_line=False)
    return _split_at_items(line, [begin, *others], lead="", mark=mark, next_line=next_line) if others else []


def _find_possible_bullets(masked: str, mark: str) -> list[int]:
    return [match.start() for match in re.finditer(rf" [{mark}] (?=\S)", masked)]


def _mask_code_and_parentheses(line: str) -> str:
    """Blank out code spans and parentheses, keeping all offsets."""
    masked = _CODE.sub(lambda match: f"`{'x' * (len(match[0]) - 2)}`", line)
    return _BRACKETED.sub(lambda match: f"({'x' * (len(match[0]) - 2)})", masked)


def _find_list_start(masked: str, places: list[int], next_line: str) -> int | None:
    """Return where a joined list starts: after a colon, or after a full stop if more items follow."""
    for place in places:
        if masked[place - 1] == ":":
            return place
    has_several_stars = len(places) > 1 and masked.startswith(" * ", places[0])
    if has_several_stars and _INTRODUCED.search(masked, 0, places[0]):
        return places[0]
    # One dash after a sentence is a bullet only if the list goes on, in this line or in the next.
    after_stop = [place for place in places if masked[place - 1] in ".;|"]
    if not after_stop:
        return None
    continued = bool(next_line.strip()) and (next_line.startswith("  ") or bool(MARKER.match(next_line)))
    return after_stop[0] if len(after_stop) > 1 or continued else None


def _find_item_starts(masked: str, places: list[int], begin: int, *, starts_inside_line: bool) -> list[int]:
    """Return the offsets of further items, judged by the form of the first.

    If the list starts inside the line, a bullet needs less evidence.
    """
    places = [place for place in places if place > begin]
    first = masked[begin + _BULLET_WIDTH :]
    # If the first item starts with a term, as in `All: each stage`, only another term starts an item.
    if _QUOTED.match(first):
        quoted = [place for place in places if _QUOTED.match(masked, place + _BULLET_WIDTH)]
        if quoted:
            return quoted
    if _LABEL.match(first):
        return [place for place in places if _LABEL.match(masked, place + _BULLET_WIDTH)]
    has_punctuation = any(masked[place - 1] in ".;," for place in places)
    # Items without punctuation, as in `must be unset: - spec.hostPID - spec.hostIPC`.
    if starts_inside_line and not has_punctuation:
        return [place for place in places if not _is_subtraction(masked, place)]
    # Otherwise an item follows punctuation, or starts with a capital or a digit. A dash after a word or two, as in
    # `- None - Workloads are admitted`, is no bullet.
    bullets = []
    item_start = begin + _BULLET_WIDTH
    for place in places:
        # Counting all words up to each candidate would take quadratic time.
        is_very_long = place > item_start + _WORD_COUNT_WINDOW
        has_enough_words = is_very_long or len(masked[item_start:place].split()) >= _MIN_ITEM_WORDS
        initial = masked[place + _BULLET_WIDTH]
        starts_sentence = initial.isupper() or initial.isdigit()
        if masked[place - 1] in ".;," or (has_enough_words and starts_sentence):
            bullets.append(place)
            item_start = place + _BULLET_WIDTH
    return bullets


def _is_subtraction(masked: str, place: int) -> bool:
    """Return whether a possible bullet is an operator, as in `10 - 1` or `a - b`."""
    before = masked[max(0, place - 40) : place].rsplit(" ", 1)[-1]
    item_start = place + _BULLET_WIDTH
    after = masked[item_start : item_start + 40].split(" ", 1)[0].rstrip(".,;")
    are_variables = len(before) == 1 and len(after) == 1
    return are_variables or bool(_OPERAND.search(before) and _OPERAND.search(after))


def _split_at_items(line: str, splits: list[int], lead: str, mark: str, next_line: str) -> list[str]:
    """Return the introduction, the items, and after a blank line any text that follows the list."""
    items = [line[place + _BULLET_WIDTH : end].strip() for place, end in pairwise([*splits, len(line)])]
    rest = ""
    # The next paragraph may have been joined too: `- At most 20. - Same action. When given, set it.`
    starts_with_term = _LABEL.match(items[0]) or _QUOTED.match(items[0])
    if len(items) > 1 and not next_line.strip() and not starts_with_term:
        items[-1], rest = _split_last_item(items)
    lines = []
    if lead:
        lines = _split_bullets(lead, next_line="") or [lead]
    lines += [f"{_indentation(line)}{mark} {item}" for item in items]
    return [*lines, "", _indentation(line) + rest] if rest else lines


def _split_last_item(items: list[str]) -> tuple[str, str]:
    """Separate the last item from the text after it, if every other item is a single sentence."""
    for other in items[:-1]:
        _, further_sentences = split_sentence_for_msgid(other)
        if further_sentences:
            return items[-1], ""
    item, rest = split_sentence_for_msgid(items[-1])
    # If items have no full stops, a word such as `If` or `The` shows where the last one ends.
    if not items[0].endswith(".") and (match := _RESUMED.search(item)):
        return items[-1][: match.start()], items[-1][match.end() :]
    return item, rest


def _split_numbered_items(line: str, below: Sequence[str]) -> list[str]:
    """Split a line of joined numbered items, given the lines below it; return no lines if it has none."""
    next_line = below[0] if below else ""
    marker = MARKER.match(line)
    masked = _mask_code_and_parentheses(line)
    starts: list[int] = []
    if marker and not marker["mark"][0].isdigit():
        return []
    if marker:
        number, delimiter = int(marker["mark"][:-1]), marker["mark"][-1]
        starts.append(len(marker["indent"]))
    else:
        # The `1.` of `Three steps: 1. Add it. 2. Remove it.` Only the next number in turn starts another item.
        begin = re.search(r"(?<=[:.] )1([.)]) +(?=[^\W\d])", masked)
        if begin is None:
            return []
        number, delimiter = 1, begin[1]
        starts.append(begin.start())
    while next_item := _find_item(masked, number + 1, delimiter, starts[-1]):
        starts.append(next_item.start())
        number += 1
    # The `1.` of `Default: 1. Set it to 0.` is no item, because no second one follows.
    if len(starts) == 1 and (marker or not next_line.strip() or not _has_second_item(below, delimiter)):
        return []
    lead = line[: starts[0]].rstrip()
    entries = [_indentation(line) + line[start:stop].strip() for start, stop in pairwise([*starts, len(line)])]
    rest = ""
    if len(entries) > 1 and not next_line.strip():
        entries[-1], rest = _split_last_item(entries)
    lines = [lead, *entries] if lead else entries
    return [*lines, "", _indentation(line) + rest] if rest else lines


def _find_item(masked: str, number: int, delimiter: str, start: int) -> re.Match[str] | None:
    """Return the first place after `start` at which a marker such as `2.` starts an item inside a line."""
    # With a third number, the count is no coincidence, even if an item ends as "the node that it is bound to" does.
    has_third_item = number >= _CERTAIN_COUNT or f" {_CERTAIN_COUNT}{delimiter} " in masked[start:]
    lead = "" if has_third_item else _NOT_AFTER_VALUE_LEAD
    return re.compile(rf"(?<= ){lead}{number}\{delimiter} +(?=\D)").search(masked, start)


def _has_second_item(lines: Iterable[str], delimiter: str) -> bool:
    """Return whether a line starts with a `2.` that does not belong to a list with a `1.` of its own."""
    other_indent = None
    for marker in filter(None, map(MARKER.match, lines)):
        if marker["mark"] == f"1{delimiter}" and other_indent is None:
            other_indent = marker["indent"]
        # The other list can be nested in the first item, and then has more indentation.
        is_in_other_list = other_indent is not None and len(marker["indent"]) >= len(other_indent)
        if marker["mark"] == f"2{delimiter}" and not is_in_other_list:
            return True
    return False


def _indentation(line: str) -> str:
    return line[: len(line) - len(line.lstrip(" "))]
