"""Check ids of earlier releases that were merged into other checks."""

from typing import NamedTuple


class MergedCheck(NamedTuple):
    """The current findings that a former id selects. It must not hide more than it used to."""

    ids: tuple[str, ...]
    file_suffixes: tuple[str, ...]
    cause: str = ""
    """If set, the `cause` that a finding must have."""


MERGED_CHECKS = {
    "catalog-uncanonical": MergedCheck(("catalog-stale",), (".po",)),
    "pot-outdated": MergedCheck(("catalog-stale", "catalog-missing", "catalog-orphaned"), (".pot",)),
    "message-duplicate": MergedCheck(("catalog-broken",), (".po", ".pot"), "duplicate"),
}

MOVED_PATHS = dict.fromkeys(
    ("generator/apiglot/fragments/theme_strings.py", "templates/coverage.md.j2", "templates/parts/coverage.md.j2"),
    "generator/apiglot/site/words.py",
)
"""The current and the released source of UI strings. An entry of `checks.ignore` may name either."""
