"""Notices: the limits of a comparison and the changes to its policy, which reports show with the verdict."""

from typing import Literal

from apiglot.changes.change import Level
from apiglot.git_process import format_full_fetch
from apiglot.record import Record

NoticeReason = Literal[
    "not-checked", "base-fault", "base-empty", "policy-changed", "moved", "broad-acknowledgement", "other-edit"
]
NOTICE_TITLES: dict[NoticeReason, str] = {
    "not-checked": "Not checked",
    "base-fault": "Faulty in the base",
    "base-empty": "Empty base",
    "policy-changed": "Policy changed",
    "moved": "Moved",
    "broad-acknowledgement": "Broad acknowledgement",
    "other-edit": "Acknowledged for another edit",
}
"""In the order of a report."""
API_RULES = "api"
"""Stands for all rules that compare the API, in `DiffNotice.rules`."""


class DiffNotice(Record, frozen=True, kw_only=True):
    """A limit of the comparison, or a change to its policy."""

    reason: NoticeReason
    what: str
    """A file, a revision or a setting."""
    explanation: str
    """The consequence and the fix. It is Apiglot's own text, so reports do not escape it."""
    detail: str = ""
    """An error message or a value, which may quote the compared files."""
    fingerprint: str = ""
    """The change that was not checked, if an acknowledgement of it resolves the notice."""
    rules: tuple[str, ...] = ()
    """The rules that could not run, if the revision's author can fix the cause."""
    level: Level = "note"
    """The highest level of those rules. It fails a run as a change of that level would."""


def report_base_fault(file: str, message: str) -> DiffNotice:
    """Return the notice for an input of the base that has an error. It never fails a run."""
    return DiffNotice(reason="base-fault", what=file, explanation="changes to it were not compared", detail=message)


def report_unchecked_api(what: str, explanation: str, detail: str = "") -> DiffNotice:
    """Return the notice for a part of the API that could not be compared. It fails a run."""
    return DiffNotice(reason="not-checked", what=what, explanation=explanation, detail=detail, rules=(API_RULES,))


def report_empty_base(name: str, cause: str) -> DiffNotice:
    """Return the notice for a base without an API. Reports do not escape `cause`, so it must be Apiglot's own text."""
    explanation = f"{cause} and is treated as empty, so everything counts as new"
    return DiffNotice(reason="base-empty", what=name, explanation=explanation)


def report_unread_submodule(folder: str, rules: tuple[str, ...]) -> DiffNotice:
    """Return the notice for a submodule whose commit changed, and that is not in the clone on both sides."""
    explanation = (
        "this submodule changed, but the clone lacks one of its commits; "
        "run `git submodule update --init --recursive`, "
        f"and then in the submodule `{format_full_fetch()}`, without `--unshallow` if it is not shallow"
    )
    return DiffNotice(reason="not-checked", what=f"{folder}/", explanation=explanation, rules=rules)
