"""Tell a translator why a guide does not show her text as she meant it, in a build and in the preview."""
# ruff: noqa: PLC0415 - a build without such pages, or in which nothing changed, needs none of the checks

from collections.abc import Iterable
from functools import partial
from typing import TYPE_CHECKING

from apiglot.cache import CachedResults
from apiglot.commands.checking.guides.entries import iter_published_blocks
from apiglot.diagnostics.finding import Finding
from apiglot.output import format_count
from apiglot.workspace.state import ProjectState

if TYPE_CHECKING:
    from apiglot.commands.publishing.cache.site_data import GeneratedSite


def describe_refused_blocks(
    project: ProjectState, generated: GeneratedSite | None, locales: Iterable[str]
) -> tuple[str, ...]:
    """Return the notice of a build that counts the refused translations and quotes the first, or no notice."""
    if not project.config.translations.pages:
        return ()
    lines: list[str] = []
    list_refused = partial(_list_refused_blocks, project)
    for locale in locales:
        lines += generated.check_catalogs("refused", locale, list_refused) if generated else list_refused(locale)
    if not lines:
        return ()
    others = "; `apiglot check` lists all, and the first is at" if len(lines) > 1 else " at"
    return (f"the guides refuse {format_count(len(lines), 'translation')}{others} {lines[0]}",)


def _list_refused_blocks(project: ProjectState, locale: str) -> list[str]:
    blocks = [entry for _, entry in iter_published_blocks(project, locale)]
    if not blocks:
        return []
    checks = project.languages.guide_checks(locale)
    refusals = [checks.find_refusal(entry) for entry in blocks]
    checks.save()
    return [_describe(refusal) for refusal in refusals if refusal]


def list_faulty_blocks(project: ProjectState, locale: str) -> list[str]:
    """Return a line for each translation that a page refuses, or shows with raw marks or without its link."""
    blocks = [entry for _, entry in iter_published_blocks(project, locale)]
    if not blocks:
        return []
    from apiglot.commands.checking.guides.lost_links import LostLinks
    from apiglot.commands.checking.settings import apply_check_settings

    checks = project.languages.guide_checks(locale)
    raw_marks = CachedResults(project.root, f"raw-marks-{locale}", list[Finding], checks.shared_inputs)
    findings = []
    for entry in blocks:
        if refusal := checks.find_refusal(entry):
            findings.append(refusal)
        else:
            texts = (entry.msgctxt, entry.msgid, entry.msgstr)
            findings += checks.apply_settings(raw_marks.recall(texts, partial(checks.find_raw_marks, entry)), entry)
    # The process of the locale asks for the refusals after each save.
    checks.save()
    raw_marks.save()
    if lost_links := list(LostLinks(project).check(locale)):
        findings += [each for each in apply_check_settings(project, lost_links) if each.check == "link-different"]
    return list(map(_describe, findings))


def _describe(finding: Finding) -> str:
    line = f"{finding.file}:{finding.line}: {finding.check}: {finding.advice.rstrip('.')}"
    if finding.severity == "error" and finding.check != "markup-added":
        line += f". The page shows the source text. If your text is right, add `# apiglot-ignore: {finding.check}`"
    return line
