"""The pages of the manual that releases have published.

`python -m tests.compat.manual` adds the present ones to manual.txt, and never removes any.
"""

from pathlib import Path

DOCS = Path(__file__).parents[2] / "docs"
RECORD = Path(__file__).with_suffix(".txt")
"""Each line has the path of a page below docs/."""


def read_record() -> list[str]:
    """Return the path of each released page."""
    return RECORD.read_text("utf-8").split()


def extend_record() -> None:
    """Add the manual's present pages to the record."""
    pages = {page.relative_to(DOCS).as_posix() for page in DOCS.glob("*/guides/*.md")}
    RECORD.write_text("\n".join(sorted(pages.union(read_record()))) + "\n", "utf-8")


if __name__ == "__main__":
    extend_record()
