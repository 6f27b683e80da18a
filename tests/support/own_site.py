"""Follow the guide "Make this site yours" in a copy of this repository's site, for its test and its pictures."""

import re
import shutil
from pathlib import Path

import yaml
from apiglot.listing.translated_pages import compute_checksum, format_checksum_line

from tests.support.guide_runner import ROOT, Block, Reader, parse_blocks

COLUMNS = ROOT / "docs/en/assets/columns.css"
LOGO = ROOT / "tools/pictures/logo.svg"
_GUIDE = ROOT / "docs/en/guides/own-site.md"
_TITLE = re.compile(r"(?m)^(title:|#) .*")
"""`title: Lamps` or `# Lamps`."""


def read_steps(*anchors: str) -> list[Block]:
    """Return the code blocks of some sections of the guide."""
    guide = _GUIDE.read_text(encoding="utf-8")
    sections = (guide.split(f"{{#{anchor}}}\n")[1].partition("\n## ")[0] for anchor in anchors)
    return [block for section in sections for block in parse_blocks(section)]


def make_site_yours(project: Path) -> None:
    """Make the edits that come before "Check and publish", including those that the guide gives in prose."""
    reader = Reader(project)
    for block in read_steps("title", "logo", "colours", "manual"):
        reader.follow(block)
    shutil.copy(LOGO, project / "docs/en/assets/logo.svg")

    settings = yaml.safe_load((project / "apiglot.yml").read_text(encoding="utf-8"))
    _, *targets = settings["locales"]
    titles = {"en": settings["title"]} | {locale["code"]: locale["title"] for locale in targets}
    remove_guides_from_home_pages(project, titles)


def remove_guides_from_home_pages(project: Path, titles: dict[str, str]) -> None:
    """Delete the last section of each home page, give it a title, and record the checksum of the English."""
    for locale, title in titles.items():
        home = project / "docs" / locale / "index.md"
        without_guides, _, _ = home.read_text(encoding="utf-8").rpartition("\n## ")
        text = _TITLE.sub(rf"\1 {title}", without_guides)
        line = format_checksum_line(compute_checksum((project / "docs/en/index.md").read_bytes()))
        home.write_text(re.sub(r"translated_from: \w+", line, text), encoding="utf-8")
