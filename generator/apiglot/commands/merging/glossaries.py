"""Merge a glossary that was empty, and that `sync` filled with its first terms on both branches."""

from collections.abc import Sequence

from apiglot.files.conflicts import Conflict
from apiglot.files.plan import relative_path
from apiglot.workspace.state import ProjectState

_SEEDED_END = b",,,"
"""A row that Apiglot wrote has a term and its part of speech, but no translation."""


def merge_seeded_glossaries(project: ProjectState, conflicts: Sequence[Conflict]) -> dict[str, bytes]:
    """Return the new content of glossaries, by path. One that people wrote in on both sides is left to them."""
    layout = project.languages.layout
    paths = {relative_path(project.root / layout.glossary_path(locale), project.root) for locale in layout.locales}
    files = {}
    for conflict in conflicts:
        was_empty = len((conflict.base or b"").splitlines()) <= 1  # At most a header.
        if conflict.path not in paths or not was_empty:
            continue
        is_untouched_conflict = conflict.marker_line and not conflict.has_typed_lines
        if not is_untouched_conflict:
            continue
        # The side that people wrote in, if any, comes first.
        sides = sorted((side.splitlines() for side in conflict.sides), key=_is_seeded)
        kept = sides[0]
        seeded = sides[-1]
        has_same_header = kept[:1] == seeded[:1]
        if _is_seeded(seeded) and has_same_header:
            terms = {row.partition(b",")[0] for row in kept}
            added = [row for row in seeded if row.partition(b",")[0] not in terms]
            files[conflict.path] = b"".join(row + b"\n" for row in (*kept, *added))
    return files


def _is_seeded(rows: Sequence[bytes]) -> bool:
    return all(row.endswith(_SEEDED_END) for row in rows[1:])
