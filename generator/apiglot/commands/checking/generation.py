"""The checks of settings and examples that `generate` runs. Without a project, they take the place of `check`."""

from msgspec.structs import replace

from apiglot.commands.checking.console import check_console_setting
from apiglot.commands.checking.model.examples import add_missing_cel, check_examples
from apiglot.commands.checking.model.rest_examples import format_warning
from apiglot.commands.checking.settings import find_unused_settings
from apiglot.config import FILE_NAME
from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.suppression import apply_ignores, apply_levels
from apiglot.files.plan import relative_path
from apiglot.workspace.state import ProjectState


def check_settings_and_examples(project: ProjectState, settings_file: str) -> list[Finding]:
    """Return the findings that `checks.ignore` does not suppress. `settings_file` is the name to report."""
    about_settings = (*find_unused_settings(project), *check_console_setting(project))
    findings = add_missing_cel(project, (*about_settings, *check_examples(project)))
    if project.reads_sources_directly:
        findings = [replace(finding, file=_name_file(finding.file, project, settings_file)) for finding in findings]
    remaining = set(apply_ignores(findings, project.config.checks.ignore, {}, ()))
    return [finding for finding in findings if finding in remaining]


def list_unshown_examples(project: ProjectState) -> list[str]:
    """Return a line for each example that no page shows, such as a sample that needs a hidden field."""
    findings = check_settings_and_examples(project, "" if project.reads_sources_directly else FILE_NAME)
    return [format_warning(finding) for finding in findings if finding.check == "example-unused"]


def describe_missing_cel(project: ProjectState) -> tuple[str, str]:
    """Return the severity and the advice of the project's `cel-missing` finding, or two empty strings."""
    findings = apply_levels(check_settings_and_examples(project, FILE_NAME), project.config.checks.levels)
    return next(((each.severity, each.advice) for each in findings if each.check == "cel-missing"), ("", ""))


def _name_file(file: str, project: ProjectState, settings_file: str) -> str:
    """Return the user's name for a path that is relative to a temporary project, or "" for a file of its model."""
    if file == FILE_NAME:
        return settings_file
    if not file or file.startswith(f"{project.config.paths.model}/"):
        return ""
    return relative_path(project.root.resolve() / file)
