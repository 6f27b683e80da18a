"""Keep the translated guides current through a release, which rewrites the pins in every language alike."""

from collections.abc import Iterator, Mapping
from pathlib import Path

from apiglot.listing.translated_pages import compute_checksum, format_checksum_line


def renew_checksums(root: Path, plan: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield the new text of each planned copy that agreed with its English before the plan changed both."""
    for name, text in plan.items():
        original = f"docs/en/guides/{Path(name).name}"
        if Path(name).match("docs/*/guides/*.md") and name != original and original in plan:
            old = format_checksum_line(compute_checksum((root / original).read_bytes()))
            new = format_checksum_line(compute_checksum(plan[original].encode()))
            yield name, text.replace(old, new, 1)
