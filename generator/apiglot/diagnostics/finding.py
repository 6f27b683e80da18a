"""The record that every check returns."""

from typing import Any

from apiglot.diagnostics.registry import CHECKS, SEVERITIES, Severity
from apiglot.record import Record


class Finding(Record, frozen=True, kw_only=True):
    """One problem and its location. Use `create_finding`, which only accepts registered checks."""

    check: str
    """The stable id of the check."""
    name: str = ""
    """The display name of the check, which is usually its id."""
    severity: Severity
    locale: str = ""
    """Empty for a file that belongs to no locale."""
    file: str
    """Relative to the project."""
    line: int = 0
    """Counted from 1; 0 for the whole file."""
    path: str = ""
    """The path of the message: `io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:2`, or a page and its line."""
    page: str = ""
    """The hand-written page in `path`, for `checks.ignore`, which must outlast the line. Reports do not show it."""
    msgid: str = ""
    text: str = ""
    """An excerpt of the translation, with the problem between ⟦ and ⟧."""
    advice: str
    """The problem and its fix."""
    detail: tuple[str, ...] = ()
    """Additional lines, such as a short diff."""
    term: str = ""
    """The glossary term or phrase that the finding is about. Reports group findings by it."""
    cause: str = ""
    """Tells apart the findings of a check that replaced several, for `checks.ignore`. Reports do not show it."""
    is_about_draft: bool = False
    """Whether it concerns a translation that no page shows. Reports do not show this either."""

    @property
    def withholds(self) -> bool:
        """Whether no page may show the translation, so that it must not be accepted or published as a draft."""
        return self.severity == "error" or self.check == "markup-added"


def create_finding(check: str, file: str, advice: str = "", **fields: Any) -> Finding:
    """Create a finding. Its advice and severity default to those in the registry."""
    definition = CHECKS[check]
    fields.setdefault("severity", definition.severity)
    return Finding(check=check, name=definition.name or check, file=file, advice=advice or definition.message, **fields)


def finding_sort_key(finding: Finding) -> tuple[str, int, str, str, int, str, str]:
    """Order findings by locale, severity, check and location."""
    rank = SEVERITIES.index(finding.severity)
    return (finding.locale, rank, finding.check, finding.file, finding.line, finding.msgid, finding.advice)
