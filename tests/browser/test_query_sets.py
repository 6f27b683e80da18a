"""The scores of held-out queries are published, so the ranking must not have been tuned on any of them."""

import re
from pathlib import Path

import pytest

FOLDER = Path(__file__).parent
TABLES = sorted(path.relative_to(FOLDER) for path in FOLDER.rglob("*.tsv"))
HELD_OUT = [table for table in TABLES if table.parts[0].startswith("held_out")]
TUNING = [table for table in TABLES if table not in HELD_OUT]


def normalize(query: str) -> str:
    """Ignore case, articles, spaces and punctuation, as the search does."""
    return re.sub(r"\b(?:an?|the)\b|\W", "", query.casefold())


def read_queries(table: Path) -> set[str]:
    rows = [line.split("\t") for line in (FOLDER / table).read_text(encoding="utf-8").splitlines()]
    column = rows[0].index("query") if "query" in rows[0] else 1
    return {normalize(row[column]) for row in rows if row[column] != "query"}


@pytest.mark.parametrize("table", HELD_OUT, ids=str)
def test_held_out_queries_are_in_no_tuning_set(table: Path):
    held_out = read_queries(table)

    shared = {str(other): both for other in TUNING if (both := held_out & read_queries(other))}

    assert held_out
    assert shared == {}
