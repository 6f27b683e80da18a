"""The pages and anchors of the manual that releases have published.

`python -m tests.compat.manual` adds the present ones to manual.txt, and never removes any.
"""

from pathlib import Path

import lxml.html
import markdown
from mkdocs.utils.meta import get_data

DOCS = Path(__file__).parents[2] / "docs"
RECORD = Path(__file__).with_suffix(".txt")
"""Each line has the path of a page below docs/, and then its anchors."""
_EXTENSIONS = ("admonition", "attr_list", "def_list", "tables", "toc", "pymdownx.details", "pymdownx.superfences")


def list_anchors(page: str) -> set[str]:
    """Return the IDs on a Markdown page, including those that come from the words of a heading."""
    body, _ = get_data(page)
    html = markdown.markdown(body, extensions=_EXTENSIONS)
    return set(lxml.html.fromstring(html).xpath("//@id"))


def read_record() -> dict[str, set[str]]:
    """Return the released anchors of each released page."""
    rows = map(str.split, RECORD.read_text("utf-8").splitlines())
    return {path: set(anchors) for path, *anchors in rows}


def extend_record() -> None:
    """Add the manual's present pages and anchors to the record."""
    record = read_record()
    for page in DOCS.glob("*/guides/*.md"):
        anchors = record.setdefault(page.relative_to(DOCS).as_posix(), set())
        anchors.update(list_anchors(page.read_text("utf-8")))
    lines = [" ".join([path, *sorted(anchors)]) for path, anchors in sorted(record.items())]
    RECORD.write_text("\n".join(lines) + "\n", "utf-8")


if __name__ == "__main__":
    extend_record()
