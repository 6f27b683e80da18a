"""Rewrite what authors mean differently from the specification, and remember where each character came from.

Two more repairs need the parsed text: `structure.py` splits folded lists, and `tags.py` keeps placeholders.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from apiglot.text.code import is_prose
from apiglot.text.commonmark.events import iter_events
from apiglot.text.lines import MARKER, mark_fenced_lines, normalize_text
from apiglot.text.stand_ins import make_literal

COMPARISON = make_literal(">")
"""Takes the place of a `>` that starts no quotation."""
_COMPARISON = re.compile(r" *(?:[-*+] +|\d+[.)] +)*(>) ?(?:=|\d++(?![.)] ))")
_SECTION = re.compile(
    r"(?:Args|Arguments|Attributes|(?:Keyword|Other) (?:Args|Arguments|Parameters)|Parameters|Params|Raises|Returns?"
    r"|Yields?|Notes?|Warnings?|Warns|See Also|References|Todo|Attention|Caution|Hint|Important|Tip):"
)
_ENTRY = re.compile(r"\*{0,2}[\w.\[\], |]+(?: \([^)]*\))?:(?: |$)")
"""The start of `limit (int): The size of a page.`"""
_SHORT_SENTENCE = re.compile(r"[A-Z][a-z]*(?: [\w,'-]+)+[.!?]|[^\x00-\x7f].*")
_EXAMPLE = re.compile(r"\b(?:examples?|output|e\.g\.)[:;]\s*\Z", re.IGNORECASE)
"""Announces that the indented lines after it are literal, even if they are sentences."""
_CODE_INDENTATION = 4

_Edit = tuple[int, int, str]


class Repaired(NamedTuple):
    """A rewritten description."""

    text: str
    offsets: Sequence[int]
    """The position in the source of each character."""

    def apply(self, edits: Iterable[_Edit]) -> Repaired:
        """Return the text with some ranges replaced. They must be in order."""
        parts: list[str] = []
        offsets: list[int] = []
        done = 0
        for start, end, new in edits:
            parts += (self.text[done:start], new)
            offsets += self.offsets[done:start]
            offsets += [self.offsets[min(max(start, end - 1), len(self.text) - 1)]] * len(new)
            done = end
        if not parts:
            return self
        return Repaired("".join((*parts, self.text[done:])), [*offsets, *self.offsets[done:]])

    def locate(self, start: int, end: int) -> tuple[int, int]:
        """Return the range of the source that a range of the text stands for."""
        return (self.offsets[start], self.offsets[end - 1] + 1) if start < end else (0, 0)


class _Line(NamedTuple):
    start: int
    text: str

    @property
    def indentation(self) -> int:
        return len(self.text) - len(self.text.lstrip(" "))


def repair(description: str) -> Repaired:
    """Return a description as the parser should read it."""
    result = Repaired(description, range(len(description)))
    for step in (
        _normalize,
        _dedent_docstring,
        _remove_comments,
        _open_docstring_sections,
        _protect_comparisons,
        _inline_reference_links,
    ):
        result = result.apply(step(result.text))
    return result


def looks_like_prose(lines: Sequence[str], *, after: str) -> bool:
    """Return whether indented lines are sentences instead of code, given the text before them."""
    if _EXAMPLE.search(after):
        return False
    first = lines[0].strip()
    return is_prose(lines) or bool(_SHORT_SENTENCE.fullmatch(first) or _SECTION.fullmatch(first))


def _normalize(text: str) -> Iterator[_Edit]:
    if normalize_text(text) == text:
        return
    column = 0
    for match in re.finditer(r"\r\n|[ -~]+|.", text, re.DOTALL):
        new = " " * (_CODE_INDENTATION - column % _CODE_INDENTATION) if match[0] == "\t" else normalize_text(match[0])
        column = 0 if new == "\n" else column + len(new)
        if new != match[0]:
            yield match.start(), match.end(), new


def _dedent_docstring(text: str) -> Iterator[_Edit]:
    """A docstring keeps the indentation of its function, except in the line of its opening quotes."""
    first, *others = _split_lines(text)
    indented = [line for line in (first, *others) if line.text.strip() and (line is not first or line.indentation)]
    margin = min((line.indentation for line in indented), default=0)
    if margin < _CODE_INDENTATION or MARKER.match(first.text):
        return
    has_bare_quotes = bool(others) and (not first.text or (others[-1].text.isspace()))
    is_announced = first.text.rstrip().endswith(":")
    paragraphs = text[indented[0].start :].split("\n\n")
    candidates = paragraphs[:1] if is_announced else paragraphs
    has_prose = any(looks_like_prose(each.strip().split("\n"), after=first.text) for each in candidates)
    if has_bare_quotes or (has_prose and not _SECTION.fullmatch(first.text.strip())):
        yield from ((line.start, line.start + margin, "") for line in indented)


def _remove_comments(text: str) -> Iterator[_Edit]:
    """Unlike the specification, also remove a comment that starts inside a line and has a blank line."""
    if "<!--" not in text:
        return
    masked = list(text)
    for name, _, start, end in iter_events(text):
        if name in ("Code", "CodeBlock"):
            masked[start:end] = text[start:end].replace("<!--", "    ")
    for match in re.finditer(r"(?<!\\)<!--(?:-?>|(?:(?!<!--).)*?-->)", "".join(masked), re.DOTALL):
        yield match.start(), match.end(), ""


def _open_docstring_sections(text: str) -> Iterator[_Edit]:
    """The lines under `Args:` or `Note:` are prose, and a list if they are several entries."""
    lines = _list_unfenced_lines(text) if ":\n" in text else []
    for index, heading in enumerate(lines):
        if not _SECTION.fullmatch(heading.text.rstrip()):
            continue
        end = next((i for i in range(index + 1, len(lines)) if lines[i].text[:1].strip()), len(lines))
        body = [line for line in lines[index + 1 : end] if line.text.strip()]
        margin = min((line.indentation for line in body), default=0)
        if not body or body[0].text.lstrip().startswith(("{", "[", "<", "```")):
            continue
        entries = [line for line in body if line.indentation == margin and _ENTRY.match(line.text, margin)]
        is_list = len(entries) > 1 and entries[0] is body[0]
        if index and lines[index - 1].text.strip():
            yield heading.start, heading.start, "\n"
        for line in body:
            is_nested = MARKER.match(line.text) or line.text.lstrip().startswith(("```", "~~~"))
            kept = " " * (line.indentation - margin) if is_nested else ""
            mark = "- " if is_list and line in entries else "  " * is_list + kept
            yield line.start, line.start + line.indentation, "\n" * (line is body[0]) + mark
        yield body[-1].start + len(body[-1].text), body[-1].start + len(body[-1].text), "\n"


def _protect_comparisons(text: str) -> Iterator[_Edit]:
    """`> 0` and `>= 5` are not quotations, unless they continue one."""
    is_quoted = False
    for line in _list_unfenced_lines(text) if ">" in text else ():
        match = None if is_quoted else _COMPARISON.match(line.text)
        if match:
            yield line.start + match.start(1), line.start + match.end(1), COMPARISON
        is_quoted = not match and line.text.lstrip().startswith(">")


def _inline_reference_links(text: str) -> list[_Edit]:
    """A message is read and translated alone, without the definitions of its links."""
    edits = []
    for name, link, start, end in iter_events(text) if "]:" in text else ():
        if name not in ("Link", "Image") or link["link_type"] not in ("Reference", "Collapsed", "Shortcut"):
            continue
        target = link["dest_url"].replace("|", "%7C")
        if re.search(r"[\s<>\\]", target) or target.count("(") != target.count(")"):
            target = f"<{re.sub(r'[<>]', '', target)}>"
        if link["link_type"] == "Reference":
            label = re.search(r"\[(?:[^\[\]\\]|\\.)*\]\Z", text[start:end], re.DOTALL)
            edits.append((start + label.start() - 1 if label else end - 1, end, f"]({target})"))
        else:
            edits.append((end - 1, end + 2 * (link["link_type"] == "Collapsed"), f"]({target})"))
    return sorted(edits)


def _split_lines(text: str) -> list[_Line]:
    return [_Line(match.start(), match[0]) for match in re.finditer(r"^.*$", text, re.MULTILINE)]


def _list_unfenced_lines(text: str) -> list[_Line]:
    """Return the lines, with a placeholder for each line of a fenced block at the margin."""
    lines = _split_lines(text)
    fenced = (is_fenced for _, is_fenced in mark_fenced_lines(line.text for line in lines))
    return [line._replace(text="~") if is_fenced else line for line, is_fenced in zip(lines, fenced, strict=True)]
