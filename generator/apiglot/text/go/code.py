"""Recognize code in a description: fenced or indented blocks, unfenced JSON and YAML, and ASCII diagrams.

Each `find_` function returns the code that starts at a given line, or None. Indented sentences are not code, because
many authors indent related prose.
"""

import re
from collections.abc import Sequence

from apiglot.record import Record
from apiglot.text.lines import FENCE

# The `yaml` of a fence's first line.
_LANGUAGE = re.compile(r"[A-Za-z0-9_+#-]+")
# The end of `as follows: "sel": {`.
_JSON_START = re.compile(r'(?:"[^"]*": ?)?[{\[]$')
# JSON starts a line or follows punctuation.
_BEFORE_JSON = frozenset({"", ": ", ". ", ", "})
# What opens and closes JSON.
_BRACKET = re.compile(r"[{}\[\]]")
# `"a \" } b"`: brackets within it count for nothing.
_STRING = re.compile(r'"(?:[^"\\]|\\.)*"')
# `| zone1 | zone2 |`, `*-----*`: lines of a drawing.
_BARS = re.compile(r" *(?:\|.*|[-*•| ]+)")

# `fetch:`, `- name: "a"`, `min: 1`: a line of YAML with a key.
_YAML_KEY = re.compile(
    r"(?P<space> *(?:- +)*)"  # The indentation, including bullets.
    r"[\"']?[a-z$/][\w./$-]*(?<!\.)[\"']?:"  # The key, which does not end with a dot.
    r"(?P<value>(?: .*)?)$"
)
# `- a`, `# comment`, `}`: a line of YAML without one.
_KEYLESS_YAML = re.compile(r"(?P<space> *)(?:- |#|[}\]])(?P<value>.*)")
# `it is this one`: four unquoted words in a row are prose, not a YAML value.
_SENTENCE = re.compile(r"^[^\"'#{\[|>]*(?:[A-Za-z]+,? ){3,}[A-Za-z]+")
# `The`, `"Always"`, `If`: what a sentence begins with; and a word of one.
_FIRST_WORD = re.compile(r"[\"'`(*]*[A-Z][\w'\u2019-]*[\"'`),.:*]*")
_WORD = re.compile(r"[\"'(]?(?:[A-Za-z]?[a-z'\u2019-]+|[AI]|[0-9]+)[\"')]?[.,;:!?]?\)?")

_MIN_WORDS, _MIN_WORD_RATIO = 5, 0.7
_INDENTATION = 4
"""Spaces that make a line code wherever a paragraph could begin."""
_INDENTATION_AFTER_COLON = 2
"""Spaces that are enough after a colon."""
_MAX_LINES = 1_000
"""How many lines an opening bracket may be away from its closing one."""


class Code(Record, frozen=True, kw_only=True):
    """A run of code lines."""

    end: int
    """The index of the first line after it."""
    lines: tuple[str, ...]
    language: str = ""
    before: str = ""
    """The prose before the code on its first line, such as `as follows:`."""
    after: str = ""
    """The prose after the code on its last line."""
    consumed: tuple[str, ...] = ()
    """Its fences."""


def find_fenced_code(lines: Sequence[str], index: int) -> Code | None:
    """Return the fenced block that starts at line `index`, or None. Code may share a line with either fence."""
    match = FENCE.match(lines[index])
    if match is None:
        return None
    mark, info = match[1], match[2].strip()
    close = next((i for i in range(index + 1, len(lines)) if lines[i].rstrip().endswith(mark)), None)
    if close is None:
        return _find_unclosed_fence(lines, index, match)
    # Kubernetes joins lines, so anything but a single word after the fence is the first line of the code.
    language = info if _LANGUAGE.fullmatch(info) else ""
    first_code = [] if language else [info]
    closing_line = lines[close].rstrip()
    last_code = closing_line.rstrip(mark[0])
    return Code(
        end=close + 1,
        lines=(*first_code, *lines[index + 1 : close], last_code),
        language=language,
        consumed=(mark, language, closing_line.removeprefix(last_code)),
    )


def _find_unclosed_fence(lines: Sequence[str], index: int, fence: re.Match[str]) -> Code | None:
    """Find a block without a closing fence, which ends before the next paragraph of prose."""
    mark, info = fence[1], fence[2]
    if info and not _LANGUAGE.fullmatch(info):
        return None
    end = index + 1
    while end < len(lines):
        follows_blank = not lines[end - 1].strip()
        if follows_blank and is_prose(take_paragraph(lines, end)):
            break
        end += 1
    return Code(end=end, lines=tuple(lines[index + 1 : end]), language=info, consumed=(mark, info))


def find_json(lines: Sequence[str], index: int) -> Code | None:
    """Find unfenced JSON, from an opening bracket at the end of a line to its closing bracket."""
    body = lines[index].strip()
    match = _JSON_START.search(body)
    if match is None:
        return None
    before = body[: match.start()]
    if before[-2:] not in _BEFORE_JSON:
        return None
    depth = 1
    for end in range(index + 1, min(index + _MAX_LINES, len(lines))):
        line = lines[end]
        without_strings = _STRING.sub(lambda string: "x" * len(string[0]), line)
        for bracket in _BRACKET.finditer(without_strings):
            depth += 1 if bracket[0] in "{[" else -1
            if depth == 0:
                return Code(
                    end=end + 1,
                    lines=(body[match.start() :], *lines[index + 1 : end], line[: bracket.end()]),
                    before=before.strip(),
                    after=line[bracket.end() :].strip(),
                )
    return None


def find_diagram(lines: Sequence[str], index: int) -> Code | None:
    """Find an ASCII diagram, which runs to the next blank line."""
    following = lines[index + 1] if index + 1 < len(lines) else ""
    if not following.lstrip().startswith("|") or not _BARS.fullmatch(lines[index]):
        return None
    diagram = take_paragraph(lines, index)
    return Code(end=index + len(diagram), lines=tuple(diagram))


def find_indented_code(lines: Sequence[str], index: int, *, after_colon: bool) -> Code | None:
    """Find indented lines. Less indentation is enough after a colon."""
    indentation = " " * (_INDENTATION_AFTER_COLON if after_colon else _INDENTATION)
    if not lines[index].startswith(indentation):
        return None
    end = index
    for i in range(index, len(lines)):
        if lines[i].startswith(indentation):
            end = i + 1
        elif lines[i].strip():
            break
    return Code(end=end, lines=tuple(lines[index:end]))


def find_yaml(lines: Sequence[str], index: int) -> Code | None:
    """Find unfenced YAML: nested keys or an `apiVersion`. Blank lines may separate its keys."""
    first = _YAML_KEY.match(lines[index])
    if first is None or _SENTENCE.search(first["value"]):
        return None
    margin = len(first["space"])
    end = index
    is_yaml = False
    for i in range(index, min(index + _MAX_LINES, len(lines))):
        line = lines[i]
        if not line.strip():
            continue
        entry = _YAML_KEY.match(line) or _KEYLESS_YAML.match(line)
        if entry is None or len(entry["space"]) < margin or _SENTENCE.search(entry["value"]):
            break
        # Prose has colons too, as in `status: ready`, so keys alone prove nothing.
        if line.strip().startswith("apiVersion: ") or (i > index and _is_nested_key(lines[i - 1], line)):
            is_yaml = True
        end = i + 1
    return Code(end=end, lines=tuple(lines[index:end]), language="yaml") if is_yaml else None


def _is_nested_key(previous_line: str, line: str) -> bool:
    """Return whether a line has a key that is indented below a key without a value."""
    parent, child = _YAML_KEY.match(previous_line), _YAML_KEY.match(line)
    if parent is None or child is None:
        return False
    return not parent["value"].strip() and len(child["space"]) > len(parent["space"])


def is_prose(lines: Sequence[str]) -> bool:
    """Return whether the lines start like a sentence and consist mostly of words."""
    tokens = " ".join(lines).split()
    if len(tokens) < _MIN_WORDS or not _FIRST_WORD.match(tokens[0]):
        return False
    words = list(filter(_WORD.fullmatch, tokens))
    return len(words) >= len(tokens) * _MIN_WORD_RATIO


def take_paragraph(lines: Sequence[str], index: int) -> Sequence[str]:
    """Return the lines up to the next blank one."""
    end = next((i for i in range(index, len(lines)) if not lines[i].strip()), len(lines))
    return lines[index:end]


def join_code_lines(lines: Sequence[str]) -> str:
    """Join lines, dropping their common indentation and leading and trailing blank lines."""
    return "\n".join(line.rstrip() for line in dedent_lines(lines)).strip("\n")


def dedent_lines(lines: Sequence[str]) -> list[str]:
    """Remove the common indentation."""
    margin = min((len(line) - len(line.lstrip(" ")) for line in lines if line.strip()), default=0)
    return [line[margin:] for line in lines]
