"""Compare the reference pages of two sides, in every locale."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress

import yaml
from msgspec.structs import replace

from apiglot.changes.pages import EditedPage, PageChange, PageDiff, PageState, Skipped
from apiglot.commands.comparing.git import GitRevision
from apiglot.commands.comparing.loading import Side, load_git_revision
from apiglot.commands.comparing.pages.editions import Edition, Step, plan_steps
from apiglot.commands.comparing.pages.hand_edits import find_hand_edits, list_changed_files
from apiglot.commands.comparing.pages.locales import LocaleComparison, describe_page
from apiglot.commands.comparing.pages.problems import find_lost_urls, list_other_problems
from apiglot.commands.comparing.pages.reading import PageReader
from apiglot.commands.comparing.pages.skipped import list_skipped
from apiglot.commands.comparing.pages.snapshots import Snapshot, open_snapshot
from apiglot.commands.comparing.pages.translations import compare_translations, count_unpublished_drafts
from apiglot.config import PSEUDO_LOCALE, SOURCE_LANGUAGE
from apiglot.errors import ApiglotError, RenderError
from apiglot.output import format_count
from apiglot.site.records import CONFIG_FILE
from apiglot.workspace.state import ProjectState


def compare_pages(base: Side, revision: Side, project: ProjectState | None) -> PageDiff | None:
    """Return the page diff, or None unless both sides are projects.

    A side whose pages cannot be rendered is reported as not compared. It does not stop the API diff.

    Args:
        base: The old side.
        revision: The new side.
        project: The project in the working tree, if there is one.
    """
    try:
        with open_snapshot(base, project) as old, open_snapshot(revision, project) as new:
            if old is None or new is None:
                return None
            diff = _compare_snapshots(old, new)
            if project and base.commit and revision.project is project:
                diff = _add_committed_edits(diff, old, new, project)
    except ApiglotError as error:
        skipped = Skipped(reason="pages", what="all pages", explanation=f"a side cannot be rendered: {error}")
        return PageDiff(not_compared=(skipped,))
    return replace(diff, problems=(*diff.problems, *list_other_problems(diff)))


def _compare_snapshots(base: Snapshot, revision: Snapshot) -> PageDiff:
    steps = plan_steps(base, revision)
    diff = PageDiff(
        locales=tuple(dict.fromkeys((*_list_locales(revision), *_list_locales(base)))),
        problems=tuple(find_lost_urls(steps[0].edition, steps[-1].edition, revision)) if steps[1:] else (),
        not_compared=tuple(list_skipped(base, revision)),
        site_url=_read_site_url(revision),
    )
    try:
        return _compare_locales(diff, steps, (base, revision), use_overrides=True)
    except RenderError as error:
        explanation = f"both sides were rendered with the built-in templates, because an override fails: {error}"
        skipped = Skipped(reason="templates", what=f"{revision.config.paths.templates}/", explanation=explanation)
        diff = replace(diff, not_compared=(skipped, *diff.not_compared))
        return _compare_locales(diff, steps, (base, revision), use_overrides=False)


def _compare_locales(
    diff: PageDiff, steps: Sequence[Step], sides: tuple[Snapshot, Snapshot], *, use_overrides: bool
) -> PageDiff:
    base, revision = sides
    affects_all = any(step.causes != ("translation",) for step in steps[1:])
    for locale in diff.locales:
        if locale not in _list_locales(base):
            diff = replace(diff, pages=(*diff.pages, *_list_all_pages(steps[-1].edition, locale, "added")))
        elif locale not in _list_locales(revision):
            diff = replace(diff, pages=(*diff.pages, *_list_all_pages(steps[0].edition, locale, "removed")))
        elif affects_all or base.read_translation_input(locale) != revision.read_translation_input(locale):
            comparison = LocaleComparison(steps, locale, use_overrides=use_overrides)
            pages, passages = comparison.compare()
            diff = replace(diff, pages=(*diff.pages, *pages), passages=(*diff.passages, *passages))
            if locale != SOURCE_LANGUAGE:
                diff = _add_translations(diff, steps, comparison.readers)
    # Without the overrides, every committed page would look edited.
    return replace(diff, edited=tuple(_find_edits(base, revision, steps[-1].edition))) if use_overrides else diff


def _add_translations(diff: PageDiff, steps: Sequence[Step], readers: Sequence[PageReader]) -> PageDiff:
    base, revision = readers[0], readers[-1]
    diff = replace(diff, translations=(*diff.translations, *compare_translations(steps, readers)))
    if drafts := count_unpublished_drafts(base, revision):
        what = f"{format_count(drafts, 'draft')} in {revision.document.locale.folder}"
        skipped = Skipped(reason="drafts", what=what, explanation="new or changed, but not shown to readers")
        return replace(diff, not_compared=(*diff.not_compared, skipped))
    return diff


def _list_all_pages(edition: Edition, locale: str, state: PageState) -> Iterator[PageChange]:
    reader = PageReader(edition, locale, use_overrides=False)
    return (describe_page(reader, page.src_uri, state, ("setting",)) for page in edition.outline.pages)


def _find_edits(base: Snapshot, revision: Snapshot, edition: Edition) -> Iterator[EditedPage]:
    # Pages that the base does not commit are leftovers of a local build.
    if revision.config.site and revision.config.commit_pages and base.generated:
        changed = {path.partition("/")[0] for path in list_changed_files(base.generated, revision.generated)}
        for locale in filter(changed.__contains__, _list_locales(revision)):
            yield from find_hand_edits(base, revision, PageReader(edition, locale, use_overrides=True))


def _add_committed_edits(diff: PageDiff, base: Snapshot, working: Snapshot, project: ProjectState) -> PageDiff:
    """Add the edited pages of HEAD. A workflow that regenerates the pages first has erased them from its checkout."""
    with suppress(ApiglotError):
        if not _has_overwritten_pages(base, working):
            return diff
        with open_snapshot(load_git_revision("HEAD", project), project) as head:
            known = {page.file for page in diff.edited}
            found = _find_edits(base, head, plan_steps(head, head)[0].edition) if head else ()
            return replace(diff, edited=(*diff.edited, *(page for page in found if page.file not in known)))
    return diff


def _has_overwritten_pages(base: Snapshot, working: Snapshot) -> bool:
    """Return whether HEAD changes a generated file that the working tree has in yet another form."""
    head, docs = GitRevision(working.root, "HEAD"), working.config.paths.docs
    if head.commit == base.commit or not base.generated:
        return False
    files = {posixpath.relpath(path, docs): content for path, content in head.read_files(docs).items()}
    committed = {path: content for path, content in files.items() if path in working.generated}
    changed = list_changed_files(base.generated, committed)
    return not changed.keys().isdisjoint(list_changed_files(working.generated, committed))


def _list_locales(side: Snapshot) -> list[str]:
    return [locale for locale in side.config.locale_codes if locale != PSEUDO_LOCALE]


def _read_site_url(side: Snapshot) -> str:
    """Return the start of links to pages. MkDocs' own loader would run the Python tags of an untrusted file."""
    if not side.config.site:
        return ""
    with suppress(yaml.YAMLError, RecursionError):
        settings = yaml.compose(side.mkdocs_files.get(CONFIG_FILE, b""), yaml.SafeLoader)
        for key, value in settings.value if isinstance(settings, yaml.MappingNode) else ():
            if key.value == "site_url" and re.fullmatch(r"https?://\S+", str(value.value)):
                return f"{value.value.rstrip('/')}/"
    return f"./{side.config.paths.site}/"
