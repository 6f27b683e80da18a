"""Apply `checks.ignore` and `checks.levels` of apiglot.yml to findings."""

from collections.abc import Collection, Iterable, Mapping
from fnmatch import fnmatchcase

from msgspec.structs import replace

from apiglot.compat.check_ids import MERGED_CHECKS, MOVED_PATHS
from apiglot.config import FILE_NAME, Ignore
from apiglot.diagnostics.finding import Finding, create_finding, finding_sort_key
from apiglot.diagnostics.registry import CHECKS, GLOSSARY_GAP_CHECKS, IDS_BY_NAME, Severity
from apiglot.model.suggestions import find_similar_name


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


def apply_levels(findings: Iterable[Finding], levels: Mapping[str, Severity]) -> tuple[Finding, ...]:
    """Return the findings with the severities of `checks.levels`, plus one for each unknown check, in report order."""
    unknown = levels.keys() - IDS_BY_NAME.keys()
    result = [
        create_finding("ignore-wrong", FILE_NAME, describe_unknown_check(name, "checks.levels")) for name in unknown
    ]
    # `sentence-missing` wins over `length-unusual`, which selects it too.
    narrowest_first = sorted(levels, key=lambda name: len(IDS_BY_NAME.get(name, ())))
    for finding in findings:
        matching = (levels[name] for name in narrowest_first if _selects(name, finding))
        result.append(replace(finding, severity=next(matching, finding.severity)))
    return tuple(sorted(result, key=finding_sort_key))


def _selects(name: str, finding: Finding) -> bool:
    """Return whether the name or id that a user wrote stands for the check of a finding."""
    if finding.check not in IDS_BY_NAME.get(name, ()):
        return False
    # The id of a check that was merged into another must not select more than it used to.
    if merged := MERGED_CHECKS.get(name):
        return finding.file.endswith(merged.file_suffixes) and merged.cause in {"", finding.cause}
    return True


def _matches(ignore: Ignore, finding: Finding, paths: tuple[str, ...]) -> bool:
    if not _selects(ignore.id, finding):
        return False
    current = (finding.file, finding.path, finding.page, *paths)
    if finding.check in GLOSSARY_GAP_CHECKS:
        # Without a glossary, the finding names the language's folder. Earlier releases named the absent file.
        current += (f"{finding.file}/glossary.csv",)
    released = (MOVED_PATHS[path] for path in current if path in MOVED_PATHS)
    return any(fnmatchcase(path, ignore.path) for path in (*current, *released) if path)
