"""Compare committed files with the files that Apiglot would generate."""

import difflib
import re
from collections.abc import Iterator

from apiglot.commands.checking.locale_folders import find_foreign_catalogs
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.files.plan import Plan, read_tree
from apiglot.i18n.catalogs.model_written import MODEL_WRITTEN_FILE
from apiglot.i18n.po.updating import differ_only_in_bookkeeping, differ_only_in_hints
from apiglot.output import format_count
from apiglot.workspace.state import ProjectState

_DIFF_LINES = 12
_STRAY_PAGE = (
    "has `generated_by: apiglot`, but is neither generated nor listed; delete it, or remove that line to keep the page"
)


def report_drift(plan: Plan, project: ProjectState, folder: str, noun: str) -> Iterator[Finding]:
    """Report each file that a plan would add, change or remove, as `<noun>-missing`, `-stale` or `-orphaned`.

    Edited documents, and pages that are missing from their ownership list, are reported too.
    """
    for path, remedy in plan.edited:
        yield create_finding("document-edited", _relative_path(folder, path), remedy)
    for file in plan.added:
        yield create_finding(f"{noun}-missing", _relative_path(folder, file.path))
    for file in plan.changed:
        place = _relative_path(folder, file.path)
        before = (project.root / place).read_bytes()
        if place.endswith(".po") and differ_only_in_hints(before, file.content):
            continue
        if place.endswith(".pot") and differ_only_in_bookkeeping(before, file.content):
            continue
        if place.endswith(f"/{MODEL_WRITTEN_FILE}") and before.split() == file.content.split():
            continue
        line, detail = _first_difference(before, file.content)
        yield create_finding(f"{noun}-stale", place, line=line, detail=detail)
    for path in plan.removed:
        yield create_finding(f"{noun}-orphaned", _relative_path(folder, path))
    for path in plan.unlisted:
        yield create_finding("page-unlisted", _relative_path(folder, path))
    for path in plan.strays:
        yield create_finding("page-unlisted", _relative_path(folder, path), _STRAY_PAGE)


def check_line_endings(project: ProjectState) -> Iterator[Finding]:
    """Report CRLF line endings, once per project."""
    paths = project.config.paths
    locales = project.config.locale_codes if project.config.site else ()
    pages = [f"{paths.docs}/{locale}" for locale in locales]
    folders = (paths.model, paths.locales, *pages)
    files = read_tree(project.root, *folders, suffixes=(".yaml", ".po", ".pot", ".md"))
    windows_files = {path: content for path, content in files.items() if b"\r\n" in content}
    foreign = find_foreign_catalogs(project, windows_files) if windows_files else set()
    if affected := [path for path in windows_files if path not in foreign]:
        advice = "give them `text=auto eol=lf` in .gitattributes, then run `git add --renormalize .`"
        message = f"line endings are CRLF in {format_count(len(affected), 'file')}; {advice}"
        yield create_finding("lines-windows", affected[0], message)


def _relative_path(folder: str, path: str) -> str:
    return f"{folder}/{path}" if folder not in ("", ".") else path


def _first_difference(before: bytes, after: bytes) -> tuple[int, tuple[str, ...]]:
    """The first line that differs, and a short unified diff."""
    old, new = (data.decode(errors="replace").splitlines() for data in (before, after))
    lines = list(difflib.unified_diff(old, new, "committed", "generated", lineterm="", n=0))
    # The first hunk, such as `@@ -12,3 +12,4 @@`, follows two lines of file names.
    hunk = re.match(r"@@ -(\d+)", lines[2]) if lines else None
    first_line = int(hunk[1]) if hunk else 1
    shown = lines[:_DIFF_LINES]
    if omitted := lines[_DIFF_LINES:]:
        shown.append(f"... {format_count(len(omitted), 'more line')}")
    return first_line, tuple(shown)
