"""The GitHub annotations of the page diff. A loss gets one at any level, because a passing run shows nothing else."""

from collections.abc import Iterator
from typing import NamedTuple

from apiglot.changes.pages import PageDiff, PageProblem, TranslationChange
from apiglot.changes.reports.page_summary import list_problems, name_languages, name_problem
from apiglot.output import AnnotationLevel, format_annotation, format_count, sanitize_value, truncate_middle

_MAX_ERRORS_AND_WARNINGS = 5
"""GitHub shows ten annotations of a level, and API changes need some."""
_MAX_NOTICES = 4
"""For each kind of loss."""
_LOST = "translation-lost"
_EDITED = "page-edited"
_REPLACED = "Translation removed; readers see a built-in or shared one"


class _Loss(NamedTuple):
    text: str
    file: str = ""
    line: int = 0


def list_page_annotations(diff: PageDiff | None) -> Iterator[tuple[AnnotationLevel, str]]:
    """Yield the level and the annotation of the first few errors and warnings, then those of the other losses."""
    if diff is None:
        return
    lost = {change.problem_path: change for change in diff.translations if change.is_loss}
    for problem in list_problems(diff)[:_MAX_ERRORS_AND_WARNINGS]:
        if problem.level in {"error", "warning"} and not problem.is_accepted:
            level: AnnotationLevel = "error" if problem.level == "error" else "warning"
            text, file, line = _locate(_describe(problem), lost.get(problem.path), diff)
            yield level, format_annotation(level, text, file=sanitize_value(file), line=line, title=problem.rule)

    minor = [problem for problem in diff.open_problems if problem.level not in {"error", "warning"}]
    translations = []
    pages = []
    for problem in minor:
        if problem.rule == _LOST:
            translations.append(_locate(_describe(problem), lost.get(problem.path), diff))
        elif problem.rule == _EDITED:
            pages.append(_Loss(_describe(problem), diff.project_path + problem.path))
    for change in diff.translations:
        if _is_replaced_by_inherited(change) and not (change.is_loss or change.doubts):
            translations.append(_locate(f"{_REPLACED}: {_shorten(change.problem_path)}", change, diff))
    noun = "lost or withdrawn" if any(problem.is_withdrawn for problem in minor) else "lost"
    yield from _annotate_losses(translations, _LOST, f"{noun} translation")
    yield from _annotate_losses(pages, _EDITED, "edited page")


def _is_replaced_by_inherited(change: TranslationChange) -> bool:
    """Return whether the project's translation was removed, and a built-in or shared one now shows in its place."""
    before, after = change.before, change.after
    has_new_source_text = bool(change.previous_english)
    if before is None or after is None or has_new_source_text:
        return False
    return before.origin == "project" and after.origin != "project" and before.text != after.text


def _annotate_losses(losses: list[_Loss], rule: str, noun: str) -> Iterator[tuple[AnnotationLevel, str]]:
    """Yield a notice for each of the first losses, and one that counts the others."""
    named = losses if len(losses) <= _MAX_NOTICES else losses[: _MAX_NOTICES - 1]
    for text, file, line in named:
        yield "notice", format_annotation("notice", text, file=sanitize_value(file), line=line, title=rule)
    if rest := len(losses) - len(named):
        text = f"{format_count(rest, f'more {noun}')}; the HTML report lists them all"
        yield "notice", format_annotation("notice", text, title=rule)


def _locate(text: str, change: TranslationChange | None, diff: PageDiff) -> _Loss:
    if change and change.doubts:
        text += f" (reason: {sanitize_value(' '.join(change.doubts))})"
    return _Loss(text, diff.project_path + change.file, change.line) if change and change.file else _Loss(text)


def _describe(problem: PageProblem) -> str:
    return f"{name_problem(problem)}: {_shorten(problem.path + name_languages(problem))}"


def _shorten(subject: str) -> str:
    return truncate_middle(sanitize_value(subject))
