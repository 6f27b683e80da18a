"""Find what a project may want to forbid: lost URLs, lost translations and edited pages."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from mkdocs.exceptions import PluginError
from mkdocs.utils.meta import get_data
from msgspec.structs import replace

from apiglot.changes.acknowledgements import Ack
from apiglot.changes.pages import PageDiff, Problem
from apiglot.commands.comparing.pages.editions import Edition
from apiglot.commands.comparing.pages.snapshots import Snapshot
from apiglot.config import PSEUDO_LOCALE, Diff
from apiglot.document.sitemap import folder_uri
from apiglot.site.locale.former_urls import resolve_former_urls


def find_lost_urls(base: Edition, revision: Edition, files: Snapshot) -> Iterator[Problem]:
    """Yield the URLs of pages and redirects that lead nowhere in the revision. A removed locale is one problem.

    Args:
        base: The old project.
        revision: The new project.
        files: The new side, in which a hand-written page may take over a URL.
    """
    locales = [locale for locale in base.config.locale_codes if locale != PSEUDO_LOCALE]
    kept = [locale for locale in locales if locale in revision.config.locale_codes]
    yield from (Problem(rule="url-removed", path=f"{each}/", locales=(each,)) for each in locales if each not in kept)
    lost = sorted(_list_urls(base) - _list_urls(revision))
    handwritten = set(_iter_handwritten_urls(files)) if lost else set()
    for url in lost:
        if without := tuple(locale for locale in kept if f"{locale}/{url}" not in handwritten):
            yield Problem(rule="url-removed", path=url, locales=without)


def list_other_problems(diff: PageDiff) -> Iterator[Problem]:
    """Yield a problem for each lost translation and each edited page."""
    for each in diff.translations:
        if each.state == "lost":
            path = ": ".join(filter(None, (each.locale, each.context, each.english)))
            yield Problem(rule="translation-lost", path=path, locales=(each.locale,))
    yield from (Problem(rule="page-edited", path=page.file, locales=(page.locale,)) for page in diff.edited)


def judge_problems(diff: PageDiff, policy: Diff, acks: tuple[Ack, ...]) -> PageDiff:
    """Give each problem the level that the policy sets, and the reason of the acknowledgement that covers it."""
    reasons = {ack.subject: ack.reason for ack in acks}
    problems = (
        replace(
            problem,
            level=policy.levels.get(problem.rule, problem.level),
            reason=next(filter(None, map(reasons.get, problem.subjects)), ""),
        )
        for problem in diff.problems
    )
    return replace(diff, problems=tuple(problems))


def drop_used(unused: tuple[Ack, ...], diff: PageDiff) -> tuple[Ack, ...]:
    """Return the acknowledgements that match no problem either."""
    subjects = {subject for problem in diff.problems for subject in problem.subjects}
    return tuple(ack for ack in unused if ack.subject not in subjects)


def _iter_handwritten_urls(files: Snapshot) -> Iterator[str]:
    """Yield the URL of each hand-written page, and those that its front matter redirects to it."""
    for path, content in files.handwritten.items():
        if path.endswith(".md"):
            yield folder_uri(path)
            # The build reports an invalid entry.
            with suppress(PluginError):
                yield from resolve_former_urls(path, get_data(content.decode("utf-8-sig", errors="replace"))[1])


def _list_urls(edition: Edition) -> set[str]:
    outline = edition.outline
    src_uris = (*(page.src_uri for page in outline.pages), *edition.adoption.pages)
    return set(map(folder_uri, src_uris)) | {redirect.uri for redirect in outline.redirects}
