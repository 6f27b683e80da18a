"""The whole site: one MkDocs build a locale, side by side, joined with a root page, in the place of the previous one.

In: a Site. Out: the site's folder and a BuildReport. A build that breaks or is killed leaves the previous site whole.
One build at a time holds the lock; whatever another one left behind when it was killed is put back or removed first.

A build a locale gives each language its own search index, 404 page and translated theme; with two processors it takes
half the time. The processes load MkDocs, which this one does not.
"""

from __future__ import annotations

import contextlib
import os
import shutil
from collections.abc import Iterable, Iterator
from concurrent.futures import FIRST_COMPLETED, Future, wait
from pathlib import Path

from apiglot.errors import ConfigError, OutputError
from apiglot.processes import Processes, report_step, result
from apiglot.site.records import (
    SCHEMAS,
    STATE_DIR,
    BuildReport,
    BuiltLocale,
    Finding,
    Progress,
    Site,
    config_path,
    last_build,
    record_build,
)
from apiglot.site.root import POLICY_FILE, write_file, write_root
from apiglot.tree import locked, output_error

_PREVIOUS = "former"
ROOT_FILES = frozenset({".nojekyll", "404.html", POLICY_FILE, "index.html", "sitemap.xml"})
"""What a build writes beside the locales."""
_POLL = 0.1
"""Seconds between two looks at how far the builds are."""
WORKER = "apiglot.site.worker"
"""The module that builds a locale; it loads MkDocs."""


def builders(locales: tuple[str, ...]) -> Processes:
    """Processes for some locales, which may be started long before there is anything to build.

    One more than processors: the last locale of three must not have one of two processors to itself.
    """
    return Processes(min(len(locales), (os.cpu_count() or 1) + 1), WORKER)


def _finished(processes: Processes, waiting: set[Future[BuiltLocale]], progress: Progress) -> Iterator[BuiltLocale]:
    """Each locale, as it is finished."""
    while waiting:
        done, waiting = wait(waiting, timeout=_POLL, return_when=FIRST_COMPLETED)
        for step in processes.steps():
            progress(*step)
        for future in done:
            built = result(future)
            progress(built.locale, len(built.pages), len(built.pages))
            yield built


def _build_locale(project: Path, locale: str, folder: Path, standing: Path) -> BuiltLocale:
    """What a process does."""
    from apiglot.site.worker import built_locale  # noqa: PLC0415 - the process that asks loads no MkDocs

    return built_locale(project, locale, folder, report_step, standing)


def build_site(
    site: Site,
    *,
    only: tuple[str, ...] = (),
    strict: bool = False,
    progress: Progress | None = None,
    started: Processes | None = None,
) -> BuildReport:
    """Builds the locales of a site (or only some of them, the others stay as they are) and replaces it.

    Strict: a warning leaves the previous site in place; the report has it. Started: processes for exactly the locales
    that are to be built, where the caller had time to start them; their end is the caller's, too.

    Raises:
        ConfigError: a locale has no configuration, or a wrong one.
        RenderError: a page cannot be built.
        OutputError: another build runs, or a folder cannot be written.
    """
    chosen = tuple(locale for locale in site.locales if not only or locale in only)
    _check_locales(site, chosen, only)
    project, site_dir = site.project.resolve(), site.site_dir.resolve()
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(staging(project, site_dir))
        processes = started or stack.enter_context(builders(chosen))
        staged = folder / "site"
        staged.mkdir()
        building = {
            processes.submit(_build_locale, project, locale, staged / locale, site_dir / locale) for locale in chosen
        }
        if site.schemas:
            # This process would only wait for the others.
            for locale in chosen:
                for path, content in site.schemas(locale):
                    write_file(folder / SCHEMAS / locale / path, content)
        built = {each.locale: each for each in _finished(processes, building, progress or (lambda *_: None))}
        warnings = merged(finding for locale in chosen for finding in built[locale].findings)
        pages = sum(len(each.pages) for each in built.values())
        if strict and warnings:
            return BuildReport(published=False, pages=pages, warnings=warnings)
        for locale in chosen if site.schemas else ():
            target = staged / locale / SCHEMAS
            shutil.copytree(folder / SCHEMAS / locale, target, copy_function=os.replace, dirs_exist_ok=True)
        kept = tuple(_kept(project, site_dir, staged, tuple(loc for loc in site.locales if loc not in built)))
        by_locale = built | {each.locale: each for each in kept}
        present = tuple(by_locale[locale] for locale in site.locales if locale in by_locale)
        notices = write_root(staged, present, site)
        publish(staged, site_dir)
    for locale in chosen:
        record_build(project, built[locale])
    return BuildReport(published=True, pages=pages, warnings=warnings, notices=notices)


def merged(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """The same finding of several locales as one, sorted by page and message."""
    locales: dict[tuple[str, str], tuple[str, ...]] = {}
    for finding in findings:
        key = (finding.page, finding.message)
        locales[key] = (*locales.get(key, ()), *finding.locales)
    return tuple(
        Finding(page=page, message=message, locales=where) for (page, message), where in sorted(locales.items())
    )


def _check_locales(site: Site, chosen: tuple[str, ...], only: tuple[str, ...]) -> None:
    for locale in only:
        if locale not in site.locales:
            raise ConfigError(f"no locale {locale!r}; the project has {', '.join(site.locales)}")
    for locale in chosen:
        path = config_path(site.project, locale)
        if not path.is_file():
            raise ConfigError(f"is missing, so {locale} has no site; `apiglot update` writes it", where=path.name)


def _kept(project: Path, site_dir: Path, staged: Path, locales: tuple[str, ...]) -> Iterator[BuiltLocale]:
    """The locales that this build leaves as they are, carried over from the previous site."""
    for locale in locales:
        built = last_build(project, locale)
        if built is not None and (site_dir / locale).is_dir():
            shutil.copytree(site_dir / locale, staged / locale)
            yield built


@contextlib.contextmanager
def staging(project: Path, site_dir: Path) -> Iterator[Path]:
    """An empty folder on the file system of the site, gone afterwards, whatever happens.

    Raises:
        OutputError: another build of this project runs, or the folders cannot be written.
    """
    state = project / STATE_DIR
    try:
        _refuse_foreign(project, site_dir)
        state.mkdir(exist_ok=True)
        _make_parent(site_dir)
        same = state.stat().st_dev == site_dir.parent.stat().st_dev
        parent = state if same else site_dir.parent
        with locked(state):
            _recover(parent, site_dir)
            # A name of its own: what a killed run left running may still write into its folder for a moment.
            folder = parent / f"{_staging_prefix(site_dir)}{os.getpid()}"
            folder.mkdir()
            try:
                yield folder
            finally:
                _recover(parent, site_dir)
    except OSError as error:
        raise output_error(error, project) from error


def _make_parent(site_dir: Path) -> None:
    """The folder in which the site is to stand, with room for it."""
    try:
        site_dir.parent.mkdir(parents=True, exist_ok=True)
        site_dir.mkdir()
        site_dir.rmdir()
    except FileExistsError:
        if not site_dir.is_dir():
            raise
    except OSError as error:
        message = f"cannot be made: {error.strerror}; choose another folder with --site"
        raise OutputError(message, where=str(site_dir)) from None


def publish(staged: Path, site_dir: Path) -> None:
    """Puts a finished site in the place of the previous one.

    There is an instant between two renames; a run that is killed right then leaves the previous site in the staging
    folder, and the next run puts it back.
    """
    previous = staged.parent / _PREVIOUS
    if site_dir.exists():
        site_dir.rename(previous)
    try:
        staged.rename(site_dir)
    except BaseException:
        if previous.exists():
            previous.rename(site_dir)
        raise


def _recover(parent: Path, site_dir: Path) -> None:
    """Removes staging folders, after the previous site in one went back if nothing stands in its place."""
    for folder in sorted(parent.glob(f"{_staging_prefix(site_dir)}*")):
        previous = folder / _PREVIOUS
        if previous.exists() and not site_dir.exists():
            previous.rename(site_dir)
        shutil.rmtree(folder, ignore_errors=True)


def _staging_prefix(site_dir: Path) -> str:
    return f".{site_dir.name}.staging-"


def _refuse_foreign(project: Path, site_dir: Path) -> None:
    """Building replaces the folder, so it must be one that a build made."""
    if site_dir == project or site_dir in project.parents:
        raise OutputError("the site would replace the project; choose another folder", where=str(site_dir))
    if site_dir.is_dir():
        for entry in sorted(site_dir.iterdir()):
            if entry.name not in ROOT_FILES and not (entry / "404.html").is_file():
                raise OutputError(
                    f"holds {entry.name}, which no build wrote; choose another folder, or empty this one",
                    where=str(site_dir),
                )
    elif site_dir.exists():
        raise OutputError("is a file; choose a folder", where=str(site_dir))
