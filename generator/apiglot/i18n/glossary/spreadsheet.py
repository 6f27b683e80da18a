"""Read a table from a CSV file in the dialects that spreadsheet programs save."""

import csv
import io
import re
import unicodedata
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from apiglot.errors import CatalogError
from apiglot.model.storage.encoding import decode_unicode

_DELIMITERS = ",;\t|"
_SEP_LINE = re.compile(r'"?sep=(.)', re.IGNORECASE)
"""Excel's optional first line, which names the delimiter: `sep=;`."""
_WORKBOOK_SIGNATURES = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
"""The first bytes of a ZIP file (.xlsx, .ods) and of an .xls file."""
_MIN_ROW_DELIMITERS = 4
"""A line inside a quoted cell needs at least this many delimiters to be taken for a row of its own."""


class Table(NamedTuple):
    """The content of a CSV file."""

    header_line: int
    columns: list[str]
    """The names in the header, in lower case and with underscores: `search_synonyms`."""
    rows: list[tuple[int, dict[str, str]]]
    """The line number of each row below the header, and its cells by column. A cell keeps its line breaks."""


def read_table(data: bytes | str, required: Sequence[str], where: str) -> Table:
    """Read the content of a CSV file.

    The header is the first line that has the `required` columns. It also determines the delimiter.

    Raises:
        CatalogError: the encoding is unknown, the header is missing, a quote is unclosed or a row is too long.
    """
    if isinstance(data, bytes) and data.startswith(_WORKBOOK_SIGNATURES):
        raise CatalogError('this is a spreadsheet workbook, not a CSV file; save it as "CSV UTF-8"', where=where)
    text = decode_unicode(data, where=where, error=CatalogError) if isinstance(data, bytes) else data
    text = unicodedata.normalize("NFC", text.rstrip("\x1a"))  # 0x1A is the end-of-file mark of DOS.
    lines = list(io.StringIO(text, newline=None))
    header_line, delimiter, columns = _find_header(lines, required, where)
    if repeated := [name for name in required if columns.count(name) > 1]:
        raise CatalogError(f"the column {repeated[0]!r} appears twice; remove one", where=where, lineno=header_line)
    return Table(header_line, columns, list(_read_rows(lines, header_line, delimiter, columns, where)))


def _read_rows(
    lines: list[str], header_line: int, delimiter: str, columns: list[str], where: str
) -> Iterator[tuple[int, dict[str, str]]]:
    reader = csv.reader(lines[header_line:], delimiter=delimiter, skipinitialspace=True)
    # A quoted cell can span lines, so a row is `lines[start:end]`.
    start = header_line
    try:
        for raw_cells in reader:
            end = header_line + reader.line_num
            if _has_unclosed_quote(lines[start:end], delimiter, len(columns)):
                message = 'a quote in this row is never closed; close it, and write a quote inside a cell as ""'
                raise CatalogError(message, where=where, lineno=start + 1)
            cells = [_trim_lines(cell) if cell else "" for cell in raw_cells]
            if any(cells[len(columns) :]):
                message = f"too many cells; put quotes around a cell that contains {delimiter!r}"
                raise CatalogError(message, where=where, lineno=start + 1)
            if any(cells) and not _repeats_header(cells, columns):
                yield start + 1, dict(zip(columns, cells, strict=False))
            start = end
    except csv.Error as error:
        raise CatalogError(f"{error}; look for an unclosed quote", where=where, lineno=start + 1) from None


def _trim_lines(cell: str) -> str:
    """Return a cell with single spaces, and without empty lines."""
    lines = cell.splitlines()
    if len(lines) <= 1:  # Every command reads thousands of such cells.
        return " ".join(cell.split())
    trimmed = (" ".join(line.split()) for line in lines)
    return "\n".join(filter(None, trimmed))


def _find_header(lines: list[str], required: Sequence[str], where: str) -> tuple[int, str, list[str]]:
    """Return the header's line number, delimiter and columns. An error names a column that the best line lacks."""
    declared = _SEP_LINE.match(lines[0]) if lines else None
    declared_delimiter = declared[1].strip('" ') if declared else ""
    delimiters = declared_delimiter + _DELIMITERS
    fewest_missing = list(required)
    for lineno, line in enumerate(lines, 1):
        for delimiter in delimiters:
            readable_part = line[: csv.field_size_limit()]  # A longer cell would raise `csv.Error`.
            cells = next(csv.reader([readable_part], delimiter=delimiter, skipinitialspace=True))
            columns = [_normalize_name(cell) for cell in cells]
            missing_here = [name for name in required if name not in columns]
            if not missing_here:
                return lineno, delimiter, columns
            fewest_missing = min(fewest_missing, missing_here, key=len)
    message = f"the file lacks the column {fewest_missing[0]!r}; add a header row with at least {','.join(required)}"
    raise CatalogError(message, where=where)


def _repeats_header(cells: list[str], columns: list[str]) -> bool:
    if len(cells) != len(columns):
        return False
    return all(_normalize_name(cell) == column for cell, column in zip(cells, columns, strict=True))


def _normalize_name(cell: str) -> str:
    return "_".join(cell.lower().replace("-", " ").split())


def _has_unclosed_quote(lines: list[str], delimiter: str, width: int) -> bool:
    """Return whether a quoted cell in the lines of one row runs on into other rows or to the end of the file."""
    if '"' not in lines[0]:
        return False
    try:
        cells = next(csv.reader(lines, delimiter=delimiter, skipinitialspace=True, strict=True))
    except csv.Error:
        # Text after a closing quote on the same line (`"a" b`) loses nothing.
        return len(lines) > 1 or lines[0].count('"') % 2 == 1
    if len(lines) == 1:
        return False
    # A stray quote at the end of a later row closes the cell, and the result is valid CSV.
    # Count the delimiters, except those of prose (`a, b`) and of a list of forms (`;gen=`).
    cell_break = re.compile(rf"{re.escape(delimiter)}(?! |\w+=)")
    inner_lines = (line for cell in cells for line in cell.split("\n")[1:])
    delimiters_per_row = max(width - 1, _MIN_ROW_DELIMITERS)
    return any(len(cell_break.findall(line)) >= delimiters_per_row for line in inner_lines)
