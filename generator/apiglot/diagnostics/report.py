"""Format findings as text, GitHub annotations or JSON. Only JSON and verbose text list every finding."""

import json
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import groupby

from msgspec.structs import replace

from apiglot.diagnostics.finding import Finding, finding_sort_key
from apiglot.diagnostics.registry import CATEGORIES, OUTDATED_ADVICE, SEVERITIES, Severity
from apiglot.output import MAX_ANNOTATIONS, format_annotation, format_count, format_file_counts

SCHEMA_VERSION = 1
_MAX_PER_CHECK = 10
_MAX_FINDINGS = 24
"""The budget of a short report. Every check still shows at least one finding."""
_MAX_FILES = 6
_CATEGORY_RANKS = {id_: rank for rank, ids in enumerate(CATEGORIES.values()) for id_ in ids}
_CATEGORY_RANKS |= dict.fromkeys(CATEGORIES["Meaning"], -1)
_NO_LOCALE = "all locales"


def count_by_locale(findings: Iterable[Finding]) -> dict[str, dict[Severity, int]]:
    """Count the findings by locale and severity; the key "" is for files without a locale."""
    counts: dict[str, Counter[Severity]] = {}
    for finding in findings:
        counts.setdefault(finding.locale, Counter())[finding.severity] += 1
    return {locale: {severity: count[severity] for severity in SEVERITIES} for locale, count in sorted(counts.items())}


def format_text(findings: Iterable[Finding], *, verbose: bool = False) -> str:
    """Return the findings grouped by locale and check, or an empty string if there are none."""
    ordered = sorted(findings, key=finding_sort_key)
    limit = _find_limit_per_check(ordered)
    lines: list[str] = []
    is_shortened = False
    for locale, group in groupby(ordered, key=lambda finding: finding.locale):
        of_locale = list(group)
        lines.append(locale or _NO_LOCALE)
        for of_check in _group_by_check(of_locale):
            if verbose:
                lines += _format_findings(of_check, limit=len(of_check))
            elif of_check[0].term:
                terms = _group_by_term(of_check)
                lines.append(_format_heading(of_check))
                lines += map(_format_advice, terms)
                is_shortened |= len(terms) < len(of_check)
            elif of_check[0].severity == "notice":
                lines += _summarize_notices(of_check)
                is_shortened |= len(of_check) > 1
            else:
                lines += _format_findings(of_check, limit)
                is_shortened |= len(of_check) > limit
        counts = count_by_locale(of_locale)[locale]
        lines += [f"  {_format_counts(counts)}", ""]
    if is_shortened:
        lines += ["`apiglot check --verbose` lists all of them", ""]
    return "\n".join(lines)


def _find_limit_per_check(findings: list[Finding]) -> int:
    """Divide the budget of a short report equally among the checks that have errors or warnings."""
    checks = {(finding.locale, finding.check) for finding in findings if finding.severity != "notice"}
    share = _MAX_FINDINGS // max(1, len(checks))
    return max(1, min(share, _MAX_PER_CHECK))


def _group_by_check(findings: list[Finding]) -> list[list[Finding]]:
    """Group sorted findings by severity and check. Of two groups with the same rank, the larger comes first."""
    groups = [list(group) for _, group in groupby(findings, key=lambda finding: (finding.severity, finding.check))]
    return sorted(groups, key=lambda group: (_rank(group[0]), -len(group)))


def _rank(finding: Finding) -> tuple[int, int]:
    """Order by severity, then by category, with changes of meaning first."""
    return SEVERITIES.index(finding.severity), _CATEGORY_RANKS.get(finding.check, 0)


def _group_by_term(findings: list[Finding]) -> list[Finding]:
    """Keep the first finding for each glossary term, with a count of the others. The most frequent come first."""
    groups: dict[tuple[str, str, str | int], list[Finding]] = {}
    for index, finding in enumerate(findings):
        # The index gives a finding without a term a group of its own.
        groups.setdefault((finding.locale, finding.check, finding.term or index), []).append(finding)
    kept = []
    for first, *rest in sorted(groups.values(), key=len, reverse=True):
        remark = f" (also in {format_count(len(rest), 'other message')})" if rest else ""
        kept.append(replace(first, advice=first.advice + remark))
    return kept


def _summarize_notices(findings: list[Finding]) -> Iterator[str]:
    """Yield the translators' work by PO file, or else the first notice and the number of the others."""
    yield _format_heading(findings)
    first, *others = findings
    if others and first.check == "message-untranslated":
        files = format_file_counts(Counter(finding.file for finding in findings), _MAX_FILES)
        outdated = sum(OUTDATED_ADVICE in finding.advice for finding in findings)
        reminder = f"; {outdated} outdated (after a correction, also remove the fuzzy flag)" if outdated else ""
        yield _one_line(f"    {len(findings)} messages to translate or review in {files}{reminder}")
        return
    yield _format_advice(first)
    if others:
        yield f"    and {len(others)} more"


def _format_findings(findings: list[Finding], limit: int) -> Iterator[str]:
    yield _format_heading(findings)
    for number, finding in enumerate(findings[:limit]):
        yield _format_advice(finding)
        if finding.text:
            yield _one_line(f"        {finding.text}")
        if finding.path:
            yield _one_line(f"        at {finding.path}")
        # A shortened list shows only the first diff.
        if number == 0 or len(findings) <= limit:
            yield from (_one_line(f"        {line}") for line in finding.detail)
    if len(findings) > limit:
        yield f"    and {len(findings) - limit} more"


def _format_advice(finding: Finding) -> str:
    return _one_line(f"    {_format_location(finding)}: {finding.advice}")


def _format_heading(findings: list[Finding]) -> str:
    return f"  {findings[0].severity} {_format_name(findings[0])} ({len(findings)})"


def _format_name(finding: Finding) -> str:
    return finding.check if finding.name in {"", finding.check} else f"{finding.name} [{finding.check}]"


def _one_line(text: str) -> str:
    """Join lines, so that untrusted text cannot start a line of the report."""
    return " ".join(text.splitlines())


def format_github(findings: Iterable[Finding], below: str = "") -> str:
    """Return the first ten errors and warnings as annotations, and a notice with the counts of each locale.

    `below` is the path of the project within its repository, such as `website/api/`.
    """
    ordered = sorted(findings, key=finding_sort_key)
    # A team can have many held-back drafts, whose warnings would crowd out a new mistake.
    annotated = [finding for finding in ordered if finding.severity == "error" or not finding.is_about_draft]
    lines = []
    for severity in SEVERITIES[:2]:  # Errors and warnings.
        of_level = [finding for finding in annotated if finding.severity == severity]
        for finding in sorted(_group_by_term(of_level), key=_rank)[:MAX_ANNOTATIONS]:
            text = f"{finding.advice}\n{finding.text}" if finding.text else finding.advice
            title = _format_name(finding) + (f" ({finding.locale})" if finding.locale else "")
            lines.append(format_annotation(severity, text, file=below + finding.file, line=finding.line, title=title))
    for locale, counts in count_by_locale(ordered).items():
        lines.append(
            format_annotation("notice", f"{locale or _NO_LOCALE}: {_format_counts(counts)}", title="Translations")
        )
    return "\n".join(lines)


def format_json(findings: Iterable[Finding]) -> str:
    """Return `{schema_version, summary: {locale: {error, warning, notice}}, findings: [...]}`."""
    ordered = sorted(findings, key=finding_sort_key)
    document = {
        "schema_version": SCHEMA_VERSION,
        "summary": count_by_locale(ordered),
        "findings": [convert_finding(finding) for finding in ordered],
    }
    return json.dumps(document, ensure_ascii=False, indent=2)


def convert_finding(finding: Finding) -> dict[str, object]:
    """Return a finding as the JSON reports have it."""
    names = (name for name in Finding.__struct_fields__ if name not in {"page", "cause", "is_about_draft"})
    return {name: getattr(finding, name) for name in names}


def _format_location(finding: Finding) -> str:
    return f"{finding.file}:{finding.line}" if finding.line else finding.file


def _format_counts(counts: dict[Severity, int]) -> str:
    return ", ".join(format_count(counts[severity], severity) for severity in SEVERITIES)
