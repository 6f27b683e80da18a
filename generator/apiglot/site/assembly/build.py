"""Build the locales of a site in parallel, then join and publish them.

One MkDocs build per locale gives each language its own search index, 404 page and translated theme.
"""

from __future__ import annotations

import contextlib
import os
import shutil
from collections.abc import Iterable, Iterator
from concurrent.futures import FIRST_COMPLETED, Future, wait
from pathlib import Path
from typing import Any

from apiglot.errors import ConfigError
from apiglot.processes import Processes, report_step, result
from apiglot.site.assembly.root import write_root
from apiglot.site.assembly.site_files import SiteFiles
from apiglot.site.assembly.staging import publish, staging
from apiglot.site.files import write_file
from apiglot.site.records import (
    SCHEMAS,
    BuildReport,
    BuildWarning,
    BuiltLocale,
    ProgressCallback,
    Site,
    SlowBuildError,
    read_build_record,
    write_build_record,
)

_POLL = 0.1
"""Seconds between progress updates."""
WORKER = "apiglot.site.locale.worker"


def start_workers(locales: tuple[str, ...]) -> Processes:
    """Start the worker processes, which import MkDocs while the caller generates the pages.

    There is one more worker than there are CPUs, so that three locales keep two CPUs busy until the end.
    """
    return Processes(_count_workers(locales), WORKER)


def _count_workers(locales: tuple[str, ...]) -> int:
    return min(len(locales), (os.cpu_count() or 1) + 1)


def _await_locales(
    processes: Processes, waiting: set[Future[BuiltLocale]], progress: ProgressCallback
) -> Iterator[BuiltLocale]:
    """Yield each locale as it finishes, unless its worker declines it. Report progress meanwhile."""
    while waiting:
        done, waiting = wait(waiting, timeout=_POLL, return_when=FIRST_COMPLETED)
        for step in processes.steps():
            progress(*step)
        for future in (each for each in done if not isinstance(each.exception(), SlowBuildError)):
            built = result(future)
            progress(built.locale, len(built.pages), len(built.pages))
            yield built


def _run_worker(project: Path, locale: str, folder: Path, **arguments: Any) -> BuiltLocale:
    from apiglot.site.locale.worker import build_locale  # noqa: PLC0415 - only the workers import MkDocs

    return build_locale(project, locale, folder, report_step, **arguments)


def _submit_locales(
    site: Site, locales: tuple[str, ...], processes: Processes, staged: Path
) -> set[Future[BuiltLocale]]:
    return {
        processes.submit(
            _run_worker,
            site.project.resolve(),
            locale,
            staged / locale,
            published=site.site_dir.resolve() / locale,
            indexes=site.indexes(locale) if site.indexes else None,
            options=site.options,
            only_if_quick=processes.count < _count_workers(locales),
        )
        for locale in locales
    }


def build_site(
    site: Site,
    *,
    only: tuple[str, ...] = (),
    strict: bool = False,
    progress: ProgressCallback | None = None,
    started: Processes | None = None,
) -> BuildReport:
    """Build a site from its Markdown pages and replace the previous one.

    Args:
        site: The site to build.
        only: The locales to build; the others keep their previous build. Default: all.
        strict: Keep the previous site if there is a warning.
        progress: Called with a locale, its finished pages and its total pages.
        started: Workers from `start_workers`, which the caller also closes. If they are fewer than the locales need,
            they only update the locales with few changes, and more are started for the rest.

    Raises:
        ConfigError: A locale's MkDocs configuration is missing or invalid.
        RenderError: A page cannot be built.
        OutputError: Another build is running, a folder cannot be written, or another file is in the way.
    """
    chosen = tuple(locale for locale in site.locales if not only or locale in only)
    _check_locales(site, only)
    project, site_dir = site.project.resolve(), site.site_dir.resolve()
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(staging(project, site_dir))
        processes = started or stack.enter_context(start_workers(chosen))
        staged = folder / "site"
        staged.mkdir()
        progress = progress or (lambda *_: None)
        building = _submit_locales(site, chosen, processes, staged)
        if site.schemas:
            # This process is otherwise idle while the workers build.
            for locale in chosen:
                for path, content in site.schemas(locale):
                    write_file(folder / SCHEMAS / locale / path, content)
        built = {each.locale: each for each in _await_locales(processes, building, progress)}
        if declined := tuple(locale for locale in chosen if locale not in built):
            processes = stack.enter_context(start_workers(declined))
            building = _submit_locales(site, declined, processes, staged)
            built |= {each.locale: each for each in _await_locales(processes, building, progress)}
        warnings = merge_warnings(finding for locale in chosen for finding in built[locale].findings)
        pages = sum(len(each.pages) for each in built.values())
        if strict and warnings:
            return BuildReport(published=False, pages=pages, warnings=warnings)
        for locale in chosen if site.schemas else ():
            target = staged / locale / SCHEMAS
            shutil.copytree(folder / SCHEMAS / locale, target, copy_function=os.replace, dirs_exist_ok=True)
        kept = tuple(
            _copy_skipped_locales(project, site_dir, staged, tuple(loc for loc in site.locales if loc not in built))
        )
        by_locale = built | {each.locale: each for each in kept}
        present = tuple(by_locale[locale] for locale in site.locales if locale in by_locale)
        notices = write_root(staged, present, site)
        publish(staged, site_dir)
    for locale in chosen:
        write_build_record(project, built[locale])
    details = tuple(dict.fromkeys(line for locale in chosen for line in built[locale].details))
    return BuildReport(published=True, pages=pages, warnings=warnings, notices=notices, details=details)


def merge_warnings(findings: Iterable[BuildWarning]) -> tuple[BuildWarning, ...]:
    """Merge the warnings that several locales share, and sort them by page and message."""
    locales: dict[tuple[str, str], tuple[str, ...]] = {}
    for finding in findings:
        key = (finding.page, finding.message)
        locales[key] = (*locales.get(key, ()), *finding.locales)
    return tuple(
        BuildWarning(page=page, message=message, locales=where) for (page, message), where in sorted(locales.items())
    )


def _check_locales(site: Site, only: tuple[str, ...]) -> None:
    for locale in only:
        if locale not in site.locales:
            raise ConfigError(f"no locale {locale!r}; the project has {', '.join(site.locales)}")


def _copy_skipped_locales(
    project: Path, site_dir: Path, staged: Path, locales: tuple[str, ...]
) -> Iterator[BuiltLocale]:
    """Copy the locales that this build skips from the previous site, and yield their records."""
    own = SiteFiles(site_dir, locales).own if locales else ()
    for locale in locales:
        built = read_build_record(project, locale)
        if built is not None and (site_dir / locale).is_dir():
            for path in (each for each in own if each.startswith(f"{locale}/")):
                (staged / path).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy2(site_dir / path, staged / path)
            yield built
