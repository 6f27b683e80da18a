"""Measure what a visitor downloads."""

import gzip
import json
from dataclasses import dataclass
from pathlib import Path
from statistics import mean

_GZIP_LEVEL = 6
"""zlib's default."""


@dataclass(frozen=True)
class Sizes:
    """Sizes in bytes. The search figures are those of the largest locale."""

    pages: int
    mean_page_gzipped: float
    largest_page: int
    largest_page_gzipped: int
    largest_page_url: str
    first_query_gzipped: int
    search_texts_gzipped: int


def measure_sizes(site: Path, locales: tuple[str, ...]) -> Sizes:
    """Measure a built site. Print views and redirects do not count as pages."""
    folders = [site / locale for locale in locales]
    pages = {
        path: _gzipped_size(path)
        for folder in folders
        for path in sorted(folder.rglob("*.html"))
        if "print" not in path.relative_to(site).parts and b"<article" in path.read_bytes()
    }
    largest = max(pages, key=pages.__getitem__)
    return Sizes(
        pages=len(pages),
        mean_page_gzipped=mean(pages.values()),
        largest_page=max(path.stat().st_size for path in pages),
        largest_page_gzipped=pages[largest],
        largest_page_url=f"{largest.parent.relative_to(site).as_posix()}/",
        first_query_gzipped=max(map(_first_query_size, folders)),
        search_texts_gzipped=max(_gzipped_size(folder / "search/texts.json") for folder in folders),
    )


def _first_query_size(folder: Path) -> int:
    return sum(_gzipped_size(folder / name) for name in json.loads((folder / "search/first-query.json").read_bytes()))


def _gzipped_size(path: Path) -> int:
    return len(gzip.compress(path.read_bytes(), _GZIP_LEVEL))
