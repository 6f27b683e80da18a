"""Find the pictures that the README and the guides show."""

from pathlib import Path
from typing import NamedTuple

import lxml.html
from markdown import markdown

from tests.support.guide_runner import ROOT

SIZE_LIMIT = 300_000


class Picture(NamedTuple):
    """One use of a picture."""

    path: Path
    alt_text: str


def list_shown_pictures() -> list[Picture]:
    """Return the pictures of the README and of the guides in every language, whether written in Markdown or HTML."""
    pictures = []
    for document in (ROOT / "README.md", *sorted(ROOT.glob("docs/*/guides/*.md"))):
        text = document.read_text(encoding="utf-8")
        if "![" not in text and "<img" not in text:
            continue
        page = lxml.html.fromstring(markdown(text, extensions=["pymdownx.superfences"]))
        for image in page.iter("img"):
            path = document.parent / image.attrib["src"]
            pictures.append(Picture(path.resolve(), image.get("alt", "")))
    return pictures
