"""Suppress the findings that `checks.ignore` in apiglot.yml names."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from fnmatch import fnmatchcase

from apiglot.compat.check_ids import MERGED_CHECKS, MOVED_PATHS
from apiglot.config import FILE_NAME, Ignore
from apiglot.diagnostics.finding import Finding, create_finding, finding_sort_key
from apiglot.diagnostics.registry import CHECKS, IDS_BY_NAME
from apiglot.model.suggestions import find_similar_name

_ABOUT_GLOSSARY = frozenset({"reading-missing", "term-unlisted"})


def describe_unknown_check(name: str, place: str) -> str:
    """Return the message for a name that no check has. `place` is the setting or comment that has the name."""
    similar = find_similar_name(name, IDS_BY_NAME)
    return f"unknown check {name!r} in {place}; " + (f"did you mean {similar!r}?" if similar else "correct the id")


def apply_ignores(
    findings: Iterable[Finding],
    ignores: tuple[Ignore, ...],
    paths: Mapping[str, tuple[str, ...]],
    ids: Collection[str],
) -> tuple[Finding, ...]:
    """Return the findings that are not ignored, plus one for each invalid or unused ignore, in report order.

    Args:
        findings: The findings of a run.
        ignores: The entries of `checks.ignore`.
        paths: Every path of each msgid; an ignore may match any of them.
        ids: The checks that ran. Only their ignores can be reported as unused.
    """
    valid = [ignore for ignore in ignores if ignore.reason.strip()]
    used: set[Ignore] = set()
    remaining = []
    for finding in findings:
        matching = [ignore for ignore in valid if _matches(ignore, finding, paths.get(finding.msgid, ()))]
        used.update(matching)
        if not matching:
            remaining.append(finding)
    for ignore in ignores:
        has_run = any(id_ in ids for id_ in IDS_BY_NAME.get(ignore.id, ()))
        if ignore.id not in IDS_BY_NAME:
            remaining.append(
                create_finding("ignore-wrong", FILE_NAME, describe_unknown_check(ignore.id, "checks.ignore"))
            )
        elif has_run and ignore not in valid:
            message = f"the entry for {ignore.id} at {ignore.path} has no reason; add one, or remove the entry"
            remaining.append(create_finding("ignore-wrong", FILE_NAME, message))
        elif has_run and ignore not in used:
            message = CHECKS["ignore-unused"].message.format(path=ignore.path, check=ignore.id)
            remaining.append(create_finding("ignore-unused", FILE_NAME, message))
    return tuple(sorted(remaining, key=finding_sort_key))


def _matches(ignore: Ignore, finding: Finding, paths: tuple[str, ...]) -> bool:
    if finding.check not in IDS_BY_NAME.get(ignore.id, ()):
        return False
    # The id of a check that was merged into another must not hide more than it used to.
    merged = MERGED_CHECKS.get(ignore.id)
    if merged and not finding.file.endswith(merged.file_suffixes):
        return False
    if merged and merged.cause and merged.cause != finding.cause:
        return False
    current = (finding.file, finding.path, *paths)
    if finding.check in _ABOUT_GLOSSARY:
        # Without a glossary, the finding names the language's folder. Earlier releases named the absent file.
        current += (f"{finding.file}/glossary.csv",)
    released = (MOVED_PATHS[path] for path in current if path in MOVED_PATHS)
    return any(fnmatchcase(path, ignore.path) for path in (*current, *released) if path)
