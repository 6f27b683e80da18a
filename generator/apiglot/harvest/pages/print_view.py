"""Read a print view of kubernetes.io that was copied from a browser as text.

Depending on the browser, table cells are separated by tabs, pipes, line breaks or nothing at all, and names may have
backticks. A line with just a type name starts a section; a line that starts with one of its fields starts a row.
Titles are translated, so they are recognized by their position.

This copy gives the descriptions of LampSpec and of its field `watts`:

    import "k8s.io/api/lights/v1"
    LampSpec
    Beschreibt eine Lampe.
    | Feld | Beschreibung |
    | watts integer | Die Leistung. |
"""

import re
from collections.abc import Iterable, Iterator
from itertools import pairwise, takewhile
from typing import NamedTuple

from apiglot.harvest.api_index import IMPORT, REQUEST, ApiIndex, PageText
from apiglot.i18n.extraction.texts import TextPath
from apiglot.model.api import Definition, Operation

# The heading of an operation or of a chapter: `get Read`, `2 - Buoy`.
_OTHER_HEADING = re.compile(r"`?(?:get|put|post|patch|delete|head|options)`? [A-Z][\w ]*|[\d.]+ - [A-Z]\w+")
# A row of the responses, which follow the parameters: `| 200 | OK |`, `200OKLantern`.
_STATUS = re.compile(r"(?:\| *)?[1-5]\d\d(?!\d)")
# A name of several words, such as `LampSpec`.
_TYPE_HEADING = re.compile(r"[A-Z]+[a-z0-9]+[A-Z][A-Za-z0-9]*")
_TABLE_RULE = re.compile(r"\|[-| :]+")
_TYPE = r"(?:string|integer|number|boolean|object|array|[A-Z][A-Za-z0-9]*)(?: (?:array|map))*"
# The first line of a row: `shade`, `| spec * LampSpec |`, `watts integer\tDie Leistung.` A star means required.
_FIELD_ROW = re.compile(
    r"(?:\| *)?`?(?P<name>[A-Za-z$][A-Za-z0-9_$-]*)`?(?: ?\\?\*)?"  # the name, with any bar, backticks and star
    rf"(?P<cells> +{_TYPE}(?: [^\t|]*)?[\t|].*| *[\t|].*)?"  # any further cells, with or without a type first
)
# What precedes the description in a row: tabs, a bar or a blank line, perhaps after a cell with the type.
_FIRST_CELL_END = re.compile(rf"(?:(?:\t|\| *){_TYPE} *)?(?:\t+|\| *\n?)|\n *\n")
# The same in a row without any separator: `watts\ninteger Die Leistung.`
_TYPE_THEN_TEXT = re.compile(rf"\n{_TYPE} ")
_MAX_TITLE_LENGTH = 60
_SENTENCE_ENDINGS = (".", "。", ":", ";", "!", "?", "|")


class _Section(NamedTuple):
    subject: Definition | Operation
    lines: list[str]


def read_print_view(text: str, index: ApiIndex) -> Iterator[PageText]:
    """Yield the descriptions in page order."""
    lines = (line.replace("\xa0", " ").rstrip(" ") for line in text.splitlines())
    for subject, body in _split_sections((line for line in lines if not _TABLE_RULE.fullmatch(line)), index):
        if isinstance(subject, Operation):
            yield from _read_parameters(subject, body, index)
        else:
            yield from _read_fields(subject, body, index)


def _split_sections(lines: Iterable[str], index: ApiIndex) -> list[_Section]:
    """Return the lines of each type and operation. The first type after an import line is the chapter's kind."""
    sections: list[_Section] = []
    go_import = kind = ""
    in_section = False
    for line in lines:
        name = line.strip().strip("`")
        subject: Definition | Operation | None = None
        if match := IMPORT.fullmatch(name):
            go_import = match[1]
            kind = ""
            in_section = False
            continue
        if request := REQUEST.fullmatch(name):
            subject = index.find_operation(request[1], request[2])
        elif go_import and name in index.short_names and not (in_section and _awaits_type(sections[-1])):
            subject = index.find_type(name, go_import, kind or name)
            in_section = False  # The rows of another group's namesake must not join the section above.
            # The summary above the import line has the same heading.
            is_first_in_chapter = not kind
            while is_first_in_chapter and sections and getattr(sections[-1].subject, "short_name", "") == name:
                sections.pop()
            kind = kind or name
        if subject is not None:
            sections.append(_Section(subject, []))
            in_section = True
        elif in_section and _ends_section(name, sections[-1]):
            in_section = False
        elif in_section:
            sections[-1].lines.append(line)
    return sections


def _awaits_type(section: _Section) -> bool:
    """Return whether the last line is a field name whose type follows on the next line."""
    row = _FIELD_ROW.fullmatch(section.lines[-1]) if section.lines else None
    return isinstance(section.subject, Definition) and row is not None and not row["cells"]


def _ends_section(line: str, section: _Section) -> bool:
    """Return whether a line is a heading without a subject in the API, whose rows must not join this section."""
    if REQUEST.fullmatch(line) or _OTHER_HEADING.fullmatch(line):
        return True
    follows_blank_line = section.lines[-1:] == [""]
    return follows_blank_line and bool(_TYPE_HEADING.fullmatch(line))


def _find_field_rows(definition: Definition, lines: list[str]) -> dict[int, str]:
    """Map the first line of each row to its name. Rows of removed fields count, so they end the row above."""
    names = {field.name for field in definition.fields}
    rows = {}
    for number, (line, following) in enumerate(pairwise([*lines, ""])):
        # A type on a line of its own, such as `string`, looks like a field name.
        follows_bare_name = number - 1 in rows and not re.search(r"[\t|]", lines[number - 1])
        if follows_bare_name and re.match(rf"{_TYPE}\b", line):
            continue
        if row := _FIELD_ROW.fullmatch(line):
            has_type = row["cells"] or re.fullmatch(rf"{_TYPE}(?:\t.*)?", following)
            looks_like_field = has_type and row["name"][0].islower()
            if row["name"] in names or looks_like_field:
                rows[number] = row["name"]
    return rows


def _read_fields(definition: Definition, lines: list[str], index: ApiIndex) -> Iterator[PageText]:
    rows = _find_field_rows(definition, lines)
    intro = lines[: min(rows, default=len(lines))]
    filled_lines = [line for line in intro if line.strip()]
    if rows and filled_lines:
        # The last line above the fields is the header row. Some copies repeat it.
        header = filled_lines[-1].split()
        header_rows = [line for line in intro if line.split() == header]
        intro = _drop_titles(intro, count=len(header_rows))
    # A tab means a table that was not recognized. Its rows are reported as missing.
    intro = list(takewhile(lambda line: "\t" not in line.strip(), intro))
    yield PageText(label=definition.short_name, path=TextPath(owner=definition.name), text=_join_lines(intro))
    for start, end in pairwise([*rows, len(lines)]):
        name = rows[start]
        rest = lines[start + 1 : end]
        # The last row can be followed by the translated title of the next section.
        if end == len(lines):
            rest = _drop_titles(rest, count=1)
        row = "\n".join([lines[start], *rest]).strip("|\n")
        separator = _FIRST_CELL_END.search(row) or _TYPE_THEN_TEXT.search(row)
        field = index.find_field(definition, name)
        text = _join_lines([row[separator.end() :]]) if separator else ""
        yield PageText(label=f"{definition.short_name}.{name}", path=field.path if field else None, text=text)


def _read_parameters(operation: Operation, lines: list[str], index: ApiIndex) -> Iterator[PageText]:
    lines = list(takewhile(lambda line: not _STATUS.match(line), lines))
    names = [*index.parameter_names(operation), "body"]
    known = "|".join(map(re.escape, sorted(names, key=len, reverse=True)))
    # The name and the text of `| pretty | string | Text |`. Without separators, as in `prettystringText`, only a known
    # name can be told from its type.
    name_before_separator = r"[a-z][A-Za-z]*(?=`? *[\t|])"
    name_cell = rf"(?:\| *)?`?({name_before_separator}|{known})`?(?: ?\*)?"
    gap = r"\s*\|?\s*"
    pattern = re.compile(f"{name_cell}{gap}{_TYPE}{gap}(.*)")
    rows = {}
    for number, line in enumerate(lines):
        if match := pattern.match(line):
            rows[number] = match
    header = lines[min(rows) - 1] if rows else ""
    texts = dict.fromkeys(names, "")
    for start, end in pairwise([*rows, len(lines)]):
        rest = lines[start + 1 : end]
        # The last row of a table is followed by the title and the header row of the next one.
        if header in rest or end == len(lines):
            rest = _drop_titles(rest, count=2)
        name, first_line = rows[start].groups()
        texts[name] = _join_lines([first_line, *rest])
    for name, text in texts.items():
        yield PageText(label=f"{operation.request} {name}", path=index.find_parameter(name, operation), text=text)


def _drop_titles(lines: list[str], count: int) -> list[str]:
    """Remove up to `count` trailing titles: header rows, or short lines that do not end a sentence or cell."""
    kept = list(lines)
    for _ in range(count):
        while kept and not kept[-1].strip():
            kept.pop()
        if not kept:
            break
        last = kept[-1]
        is_header_row = last.startswith("|")
        is_title = len(last) < _MAX_TITLE_LENGTH and not last.endswith(_SENTENCE_ENDINGS)
        if is_header_row or is_title:
            kept.pop()
    return kept


def _join_lines(lines: Iterable[str]) -> str:
    """Join the lines of a cell. A browser does not wrap copied text, so each line is a paragraph or list item."""
    return re.sub(r"(?<=\S)\n(?=[^\s*•-])", "\n\n", "\n".join(lines).strip().removesuffix("|").strip())
