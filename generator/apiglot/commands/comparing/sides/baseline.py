"""Choose the commit to compare with: the merge base for `BASE...REVISION`, and otherwise the one that was named."""

import re
from pathlib import Path
from typing import NamedTuple

from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.errors import ConfigError
from apiglot.output import format_count

_RANGE = re.compile(
    r"(?P<base>[^\s./]\S*?)"  # not `./api` or `/api`
    r"(?<![./\\])(?P<dots>\.\.\.?)"  # not the dots of `api/..`
    r"(?P<revision>[^\s./\\]\S*)?"  # not `/crds`
)
"""`main...`, `main...topic` or `v1.0..v1.1`, but not a path such as `api/../crds`."""


class ComparedRevisions(NamedTuple):
    """The two sides that the user's arguments stand for."""

    base: str
    revision: str | None
    """None for the working tree."""
    name: str
    """What the report calls the base."""


def resolve_range(root: Path, base: str, revision: str | None) -> ComparedRevisions:
    """Expand `A...B`, `A...` and `A..B` as `git diff` does, but with the working tree for a missing B.

    Raises:
        ConfigError: A revision is unknown or given twice, or the two have no common ancestor.
    """
    match = _RANGE.fullmatch(base)
    if not match or "://" in base or Path(base).exists():
        return ComparedRevisions(base, revision, base)
    if match["revision"] and revision:
        raise ConfigError(f"The range already names a revision. Leave out {revision}.", where=base)
    base = match["base"]
    revision = match["revision"] or revision
    if match["dots"] == "..":
        return ComparedRevisions(base, revision, base)
    ancestor = GitRevision(root, base).find_merge_base(GitRevision(root, revision or "HEAD"))
    return ComparedRevisions(ancestor, revision, f"{base} (merge base {ancestor[:7]})")


def warn_if_behind(root: Path, base: str, revision: str | None) -> str:
    """Return a warning if a base commit has history that the revision lacks. Both must be git revisions."""
    behind = GitRevision(root, base).count_commits_missing_from(revision or "HEAD")
    if not behind:
        return ""
    return (
        f"warning: {revision or 'this branch'} is {format_count(behind, 'commit')} behind {base}, whose own changes "
        f"appear here in reverse; to leave them out, run `apiglot diff {base}...{revision or ''}`"
    )
