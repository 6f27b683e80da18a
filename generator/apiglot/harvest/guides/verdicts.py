"""Say whether a translated file can be deleted.

A file is "whole" if the catalog publishes each of its texts as the file has it, and its rest equals the original's.
"""

from collections import Counter
from collections.abc import Mapping

from msgspec.structs import replace

from apiglot.harvest.guides.texts import TranslatedFile
from apiglot.harvest.results import PageReport
from apiglot.i18n.checks.guide_refusals import GuideChecks
from apiglot.i18n.po.entries import MessageKey, PoEntry
from apiglot.output import format_count, format_list

_KEEP = "keep it, since it has text that was not taken"
_LINES_SHOWN = 3


def report_skipped(path: str, reason: str) -> PageReport:
    """Return the report of a file that is no translation of a page in the catalog."""
    return PageReport(page=path, problem=reason, verdict=f"skipped: {reason}")


def report_mismatch(file: TranslatedFile, mismatch: str) -> PageReport:
    """Return the report of a file whose blocks cannot be paired."""
    missing = tuple(map(file.locate_original, file.today.texts))
    return PageReport(page=file.path, missing=missing, problem=mismatch, verdict=f"{_KEEP}: {mismatch}")


def add_verdict(
    file: TranslatedFile, report: PageReport, entries: Mapping[MessageKey, PoEntry], checks: GuideChecks
) -> PageReport:
    """Return a report with its verdict, going by the `entries` after the harvest."""
    losses = _list_losses(report, entries)
    work = _list_work(file, report, entries, checks)
    if not losses and not work:
        return replace(report, problem="", verdict=f"whole, so you can delete it{_note_anchors(file)}", is_whole=True)
    verdict = _KEEP if losses else "taken, but not whole"
    reasons = ", ".join((*losses, *work))
    cause = f"; {report.problem}" if report.problem else ""
    return replace(report, verdict=f"{verdict}: {reasons}{cause}")


def _list_losses(report: PageReport, entries: Mapping[MessageKey, PoEntry]) -> list[str]:
    """Describe what only the file has."""
    labels = []
    for outcome in report.texts:
        is_stored = all(entries[candidate.key].msgstr == candidate.msgstr for candidate in outcome.found)
        if outcome.state == "orphan" or not is_stored:
            labels.append(outcome.label)
    losses = []
    if labels:
        lines = format_list(list(dict.fromkeys(labels)), _LINES_SHOWN)
        losses.append(f"{format_count(len(labels), 'block')} not taken ({lines})")
    if report.drift:
        losses.append(f"{format_count(len(report.drift), 'difference')} outside prose")
    return losses


def _list_work(
    file: TranslatedFile, report: PageReport, entries: Mapping[MessageKey, PoEntry], checks: GuideChecks
) -> list[str]:
    """Describe why the page would not be wholly translated without the file."""
    keys = {file.locate_original(text): text.key for text in file.today.texts}
    paths = [*report.missing, *(outcome.path for outcome in report.texts if outcome.path)]
    jobs = Counter(_find_job(entries[keys[path]], checks) for path in paths)
    work = [f"{format_count(count, 'block')} {job}" for job, count in sorted(jobs.items()) if job]
    if file.is_behind:
        work.append("it is behind its original")
    return work


def _find_job(entry: PoEntry, checks: GuideChecks) -> str:
    """Return what an entry needs before pages show it, or ""."""
    if not entry.has_text:
        return "to translate"
    if not entry.is_published:
        return "to review"
    # A PO editor lets a reviewer approve a text that pages refuse.
    return "to correct" if checks.find_refusal(entry) else ""


def _note_anchors(file: TranslatedFile) -> str:
    """Count the headings whose automatic anchor changes. A link to the old one then opens the top of the page."""
    count = 0
    for source, text in zip(file.today.blocks, file.translation.blocks, strict=True):
        has_automatic_anchor = text.kind == "heading" and not text.anchor
        count += has_automatic_anchor and (bool(source.anchor) or source.wording != text.wording)
    return f"; {format_count(count, 'heading')} will get the anchor of the original" if count else ""
