"""Warn of a `$ref` within the sources that has no target, which is usually a typo."""

from typing import TYPE_CHECKING

from apiglot.model.conventions import is_built_in
from apiglot.model.suggestions import suggest_name
from apiglot.output import limit_repeats
from apiglot.workspace.state import ProjectState

if TYPE_CHECKING:  # Most previews need no importer.
    from apiglot.sources import ImportResult
    from apiglot.sources.report import BrokenReference, LeftOut


def describe_broken_references(result: ImportResult, project: ProjectState) -> list[str]:
    """Return a warning with the place of each broken reference, without `warning: `."""
    defined = {definition.name for definition in (result.whole or result.api).definitions()}
    warnings = []
    for broken in _list_mistakes(result, project):
        problem = f"$ref {broken.ref!r} has no target"
        if broken.cause:
            problem += f": {broken.cause}"
        else:
            # If the name itself is defined, the typo is earlier in the pointer.
            suggestion = "" if broken.name in defined else suggest_name(broken.name, defined)
            problem += suggestion or "; correct it, or import the document that defines it too"
        warnings.append((f"{broken.where}: {problem}", "broken-reference"))
    return limit_repeats(warnings)


def list_other_omissions(result: ImportResult, project: ProjectState) -> list[LeftOut]:
    """Return what an import left out, except what `describe_broken_references` reports."""
    reported = {broken.where for broken in _list_mistakes(result, project)}
    return [item for item in result.left_out if item.reason != "dangling-ref" or item.where not in reported]


def may_have_broken_references(project: ProjectState) -> bool:
    """Return whether the last import left out a reference that may be a mistake."""
    omissions = (omission for source in project.imported.sources for omission in source.left_out)
    missing = (omission.what for omission in omissions if omission.reason == "dangling-ref")
    return any("://" not in name and not _is_documented_elsewhere(name, project) for name in missing)


def _list_mistakes(result: ImportResult, project: ProjectState) -> list[BrokenReference]:
    return [broken for broken in result.broken_references if not _is_documented_elsewhere(broken.name, project)]


def _is_documented_elsewhere(name: str, project: ProjectState) -> bool:
    """Return whether pages link a type that the sources lack: to another site, or to a hand-written definition."""
    if is_built_in(name) or name in project.config.links:
        return True
    handwritten = (page for page in project.imported.pages() if not page.source)
    return any(definition.name == name for page in handwritten for definition in page.definitions)
