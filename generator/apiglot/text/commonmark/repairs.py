r"""Rewrite markup that CommonMark would read against its author's intent, and keep each character's source position.

Two more repairs need the parsed text: `builder.py` splits folded lists, and `tags.py` keeps placeholders.

Each step of `repair` yields edits. Several serve Python docstrings, which frameworks publish as descriptions, and whose
indented prose would be a code block:

>>> repair("Add a kiln.\n\n    It must be new.").text
'Add a kiln.\n\nIt must be new.'
"""

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import NamedTuple

from apiglot.text.commonmark.events import iter_events
from apiglot.text.commonmark.slips import (
    Edit,
    close_fences,
    move_code_below_fences,
    protect_labels,
    protect_surplus_bars,
)
from apiglot.text.go.code import is_prose
from apiglot.text.lines import MARKER, mark_fenced_lines, normalize_text
from apiglot.text.sentinels import make_literal

_PROTECTED = str.maketrans({make_literal(sign): sign for sign in ">[|"})
# The `>` of `> 0 turns it on` or `- >= 5`, but not of the quoted list `> 1. Renew`.
_COMPARISON = re.compile(r" *(?:[-*+] +|\d+[.)] +)*(>) ?(?:=|\d++(?![.)] ))")
# The heading of a section in a Google-style docstring, such as `Args:`.
_SECTION = re.compile(
    r"(?:Args|Arguments|Attributes|(?:Keyword|Other) (?:Args|Arguments|Parameters)|Parameters|Params|Raises|Returns?"
    r"|Yields?|Notes?|Warnings?|Warns|See Also|References|Todo|Attention|Caution|Hint|Important|Tip):"
)
_ENTRY = re.compile(r"\*{0,2}[\w.\[\], |]+(?: \([^)]*\))?:(?: |$)")
"""The start of `limit (int): The size of a page.`"""
_SHORT_SENTENCE = re.compile(r"[A-Z][a-z]*(?: [\w,'-]+)+[.!?]|[^\x00-\x7f\u2500-\u259f][^={}]*")
"""`It is new.`, or a line in another script that is neither a drawing (`├── a`) nor code (`温度 = 1`)."""
_EXAMPLE = re.compile(r"\b(?:examples?|output|e\.g\.)[:;]\s*\Z", re.IGNORECASE)
"""Announces that the indented lines after it are literal, even if they are sentences."""
_COMMENT = re.compile(r"<!--(?!-?>)(.*?)-->", re.DOTALL)
_CODE_INDENTATION = 4


class Repaired(NamedTuple):
    """A rewritten description."""

    text: str
    offsets: Sequence[int]
    """The position in the source of each character."""

    def apply(self, edits: Iterable[Edit]) -> Repaired:
        """Return the text with some ranges replaced. They must be in order."""
        parts: list[str] = []
        offsets: list[int] = []
        done = 0
        for start, end, new in edits:
            parts += (self.text[done:start], new)
            offsets += self.offsets[done:start]
            # New characters get the position of the last one that they replace, or of the place of the insertion.
            origin = min(max(start, end - 1), len(self.text) - 1)
            offsets += [self.offsets[origin]] * len(new)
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
    def end(self) -> int:
        return self.start + len(self.text)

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
        move_code_below_fences,
        close_fences,
        _protect_comparisons,
        protect_labels,
        protect_surplus_bars,
        _inline_reference_links,
    ):
        result = result.apply(step(result.text))
    return result


def restore_protected(text: str) -> str:
    """Return a part of a repaired text with the signs that were hidden from the parser."""
    return text.translate(_PROTECTED)


def remove_comments(description: str) -> str:
    """Return a description without its HTML comments, for an output that shows its source."""
    return Repaired(description, range(len(description))).apply(_remove_comments(description)).text


def looks_like_prose(lines: Sequence[str], *, after: str) -> bool:
    """Return whether indented lines are sentences instead of code, given the text before them."""
    if _EXAMPLE.search(after):
        return False
    first = lines[0].strip()
    return is_prose(lines) or bool(_SHORT_SENTENCE.fullmatch(first) or _SECTION.fullmatch(first))


def _normalize(text: str) -> Iterator[Edit]:
    """Yield the changes of `normalize_text` as edits, so that positions are kept."""
    if normalize_text(text) == text:
        return
    column = 0
    for match in re.finditer(r"\r\n|[ -~]+|.", text, re.DOTALL):
        new = " " * (_CODE_INDENTATION - column % _CODE_INDENTATION) if match[0] == "\t" else normalize_text(match[0])
        column = 0 if new == "\n" else column + len(new)
        if new != match[0]:
            yield match.start(), match.end(), new


def _dedent_docstring(text: str) -> Iterator[Edit]:
    """Remove the indentation that a docstring has from its function. The line of its opening quotes has none."""
    first, *others = _split_lines(text)
    lines = [first, *others] if first.indentation else others
    indented = [line for line in lines if line.text.strip()]
    margin = min((line.indentation for line in indented), default=0)
    if margin < _CODE_INDENTATION or MARKER.match(first.text):
        return
    # Quotes on a line of their own leave an empty first line, or a last line of spaces.
    has_bare_quotes = bool(others) and (not first.text or (others[-1].text.isspace()))
    # A colon can introduce real code, so then the first indented paragraph alone decides.
    is_announced = first.text.rstrip().endswith(":")
    paragraphs = text[indented[0].start :].split("\n\n")
    candidates = paragraphs[:1] if is_announced else paragraphs
    has_prose = any(looks_like_prose(paragraph.strip().split("\n"), after=first.text) for paragraph in candidates)
    # `_open_docstring_sections` needs the indentation below a first line such as `Args:`.
    starts_with_section = _SECTION.fullmatch(first.text.strip())
    if has_bare_quotes or (has_prose and not starts_with_section):
        yield from ((line.start, line.start + margin, "") for line in indented)


def _remove_comments(text: str) -> Iterator[Edit]:
    """Unlike the specification, also remove a comment that starts inside a line and has a blank line."""
    if "<!--" not in text:
        return
    # First blank out each `<!--` that opens no comment.
    masked = list(text)
    for name, _, start, end in iter_events(text):
        if name in ("Code", "CodeBlock"):
            masked[start:end] = text[start:end].replace("<!--", "    ")
        elif name in ("InlineHtml", "HtmlBlock"):
            # A second opening inside a comment is part of it.
            closed, mark, rest = text[start:end].rpartition("-->")
            masked[start:end] = _COMMENT.sub(lambda comment: f"<!--{' ' * len(comment[1])}-->", closed + mark) + rest
    # An unescaped comment: the empty `<!-->`, or one that is closed before the next `<!--`.
    for match in re.finditer(r"(?<!\\)<!--(?:-?>|(?:(?!<!--).)*?-->)", "".join(masked), re.DOTALL):
        # An empty line in place of a row would end its table.
        is_row = text.endswith("|\n", 0, match.start()) and text.startswith("\n|", match.end())
        end = match.end() + 1 if is_row else match.end()
        yield match.start(), end, ""


def _open_docstring_sections(text: str) -> Iterator[Edit]:
    """Turn the indented lines under `Args:` or `Note:` into prose, or into a list if they are several entries."""
    lines = _split_lines(text) if ":\n" in text else []
    fenced = _find_fenced_lines(lines)
    for index, heading in enumerate(lines):
        if heading in fenced or not _SECTION.fullmatch(heading.text.rstrip()):
            continue
        section = _take_indented(lines, index + 1)
        body = [line for line in section if line.text.strip()]
        if not body or not _starts_prose(body[0].text.strip(), after_blank=not section[0].text.strip()):
            continue
        # Blank lines before and after the section keep it from joining the neighbouring paragraphs.
        if index and lines[index - 1].text.strip():
            yield heading.start, heading.start, "\n"
        yield from _dedent_section(section, fenced)
        if body[-1] not in fenced:
            yield body[-1].end, body[-1].end, "\n"


def _take_indented(lines: Sequence[_Line], start: int) -> Sequence[_Line]:
    """Return the indented and blank lines from an index on."""
    end = start
    while end < len(lines) and not lines[end].text[:1].strip():
        end += 1
    return lines[start:end]


def _starts_prose(line: str, *, after_blank: bool) -> bool:
    """Return whether a section's first line is prose. After an empty line, it may well be code."""
    if line.startswith(("{", "[", "<", "```")):
        return False
    if not after_blank:
        return True
    return bool(_ENTRY.match(line) or MARKER.match(line)) or looks_like_prose([line], after="")


def _dedent_section(lines: Sequence[_Line], fenced: Container[_Line]) -> Iterator[Edit]:
    """Remove a section's indentation, and give its entries bullets. Nested lists and code stay indented."""
    body = [line for line in lines if line.text.strip()]
    margin = min(line.indentation for line in body)
    outermost = [line for line in body if line not in fenced and line.indentation == margin]
    entries = {line for line in outermost if _ENTRY.match(line.text, margin)}
    is_list = len(entries) > 1 and body[0] in entries
    may_be_code = False
    for line in lines:
        if not line.text.strip():
            may_be_code = True
            continue
        # Indented code starts after a blank line, and ends at the first line with less indentation.
        if line.indentation < margin + _CODE_INDENTATION:
            may_be_code = False
        is_nested = may_be_code or line in fenced or MARKER.match(line.text)
        prefix = " " * (line.indentation - margin) if is_nested else ""
        if is_list:
            prefix = "- " if line in entries else "  " + prefix
        if line is body[0]:
            prefix = "\n" + prefix
        yield line.start, line.start + line.indentation, prefix


def _protect_comparisons(text: str) -> Iterator[Edit]:
    """`> 0` and `>= 5` are not quotations, unless they continue one."""
    is_quoted = False
    lines = _split_lines(text) if ">" in text else []
    fenced = _find_fenced_lines(lines)
    for line in lines:
        match = None if is_quoted or line in fenced else _COMPARISON.match(line.text)
        if match:
            yield line.start + match.start(1), line.start + match.end(1), make_literal(">")
        is_quoted = not match and line not in fenced and line.text.lstrip().startswith(">")


def _inline_reference_links(text: str) -> list[Edit]:
    """Rewrite `[it][1]` as `[it](URL)`, because a message is read and translated without the link's definition."""
    if "]:" not in text:
        return []
    edits = []
    for name, link, start, end in iter_events(text):
        if name not in ("Link", "Image") or link["link_type"] not in ("Reference", "Collapsed", "Shortcut"):
            continue
        # A bar would end a table cell.
        target = link["dest_url"].replace("|", "%7C")
        if re.search(r"[\s<>\\]", target) or target.count("(") != target.count(")"):
            target = f"<{re.sub(r'[<>]', '', target)}>"
        if link["link_type"] == "Reference":
            # The `[1]` of `[it][1]`.
            label = re.search(r"\[(?:[^\[\]\\]|\\.)*\]\Z", text[start:end], re.DOTALL)
            closing_bracket = start + label.start() - 1 if label else end - 1
            edits.append((closing_bracket, end, f"]({target})"))
        elif link["link_type"] == "Collapsed":
            # The parser's range of `[it][]` leaves out the empty brackets.
            edits.append((end - 1, end + len("[]"), f"]({target})"))
        else:
            edits.append((end - 1, end, f"]({target})"))
    return sorted(edits)


def _split_lines(text: str) -> list[_Line]:
    return [_Line(match.start(), match[0]) for match in re.finditer(r"^.*$", text, re.MULTILINE)]


def _find_fenced_lines(lines: Sequence[_Line]) -> set[_Line]:
    marked = mark_fenced_lines(line.text for line in lines)
    return {line for line, (_, is_fenced) in zip(lines, marked, strict=True) if is_fenced}
