"""The live preview: a saved file shows in the browser by itself.

In: a site, and the function that regenerates docs/. Out: pages on loopback, rebuilt one by one as files change. Each
locale has a process that keeps MkDocs' state (worker.py); this one watches files and tells the browsers (preview.py).
"""

from __future__ import annotations

import contextlib
import gc
import os
import shutil
import threading
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, wait
from pathlib import Path
from typing import Protocol, runtime_checkable

import watchfiles

from apiglot.bundled import bundled_path
from apiglot.errors import ApiglotError
from apiglot.model.record import Record
from apiglot.output import counted
from apiglot.processes import Processes, result
from apiglot.site.build import WORKER
from apiglot.site.preview import Preview
from apiglot.site.records import STATE_DIR, BuiltLocale, Rebuilt, Site
from apiglot.site.root import write_root

Regenerate = Callable[[], Iterable[Path]]
"""Brings docs/ up to date and gives the files that it wrote or removed; raises ApiglotError when it cannot."""


@runtime_checkable
class Settling(Protocol):
    """A regeneration that leaves work for when nobody waits."""

    def settle(self) -> bool:
        """Does that work; whether the shares of translation are others than before."""


LOOPBACK = "127.0.0.1"
_QUIET_MS = 20
"""A change is taken when nothing more came for so long: editors save in several steps."""
_LONGEST_MS = 200
_IDLE_MS = 200


class Settings(Record, frozen=True, kw_only=True):
    """Where a preview listens and which locales it shows."""

    host: str = LOOPBACK
    port: int = 8000
    """0 takes a free one."""
    locales: tuple[str, ...] = ()
    """All of the site's when empty."""


def serve_site(
    site: Site,
    regenerate: Regenerate,
    settings: Settings | None = None,
    *,
    say: Callable[[str], None] = lambda _: None,
    stop: threading.Event | None = None,
) -> None:
    """Shows the site until `stop` is set or the person interrupts; `say` is given each line worth reading.

    Raises:
        OutputError: the port cannot be had, or the preview's folder cannot be written.
        ApiglotError: the first build fails; later ones are shown in the browser.
    """
    settings = settings or Settings()
    stop = stop or threading.Event()
    locales = tuple(locale for locale in site.locales if not settings.locales or locale in settings.locales)
    with contextlib.ExitStack() as stack:
        preview = Preview(settings.host, settings.port)
        stack.callback(preview.close)
        session = _Session(site, preview, regenerate, say)
        shutil.rmtree(session.folder, ignore_errors=True)
        session.folder.mkdir(parents=True)
        stack.callback(shutil.rmtree, session.folder, ignore_errors=True)
        session.processes = {locale: stack.enter_context(Processes(1, WORKER)) for locale in locales}
        changes = _changes(site, stop)
        # From here on nothing is missed, not even what is saved during the first build.
        next(changes, None)
        say(f"building {counted(len(locales), 'locale')}: {', '.join(locales)} ...")
        session.note(path.resolve() for path in regenerate())
        session.settle()
        session.rebuild_all()
        preview.tell()
        say(f"serving {preview.address}")
        resting = False
        for changed in changes:
            if changed:
                session.take(changed)
                resting = False
            elif not resting:
                session.rest()
                resting = True


class _Session:
    """The processes that build, what they built, and what is wrong with it."""

    def __init__(self, site: Site, preview: Preview, regenerate: Regenerate, say: Callable[[str], None]) -> None:
        self.site = site
        self.project = site.project.resolve()
        self.docs = self.project / site.docs
        self.preview = preview
        self.folder = self.project / STATE_DIR / f"preview-{preview.port}"
        """Where the pages stand while the preview runs."""
        self.processes: dict[str, Processes] = {}
        """Of each locale, the one that keeps it built."""
        self.regenerate = regenerate
        self.say = say
        self.generation = 0
        self.seen: dict[Path, int] = {}
        self.failing: frozenset[Path] = frozenset()
        """Files that were saved when something turned out to be wrong, until one of them is saved and nothing is."""
        self.numbers_are_old = False
        """Whether the pages of coverage were built before the shares of translation changed."""

    def take(self, changes: frozenset[Path]) -> None:
        """Brings the preview up to date after files changed, and the browsers with it."""
        try:
            changed = {path for path in changes if path.is_relative_to(self.docs)}
            if any(self._is_source(path) for path in changes):
                changed.update(path.resolve() for path in self.regenerate())
            if any(self._is_setting(path) for path in changes):
                self.rebuild_all()
                self.preview.tell()
            elif fresh := tuple(path for path in sorted(changed) if self._is_news(path)):
                self._rebuild(fresh)
            elif changes & self.failing:
                # The pages are what they were: only the error has to go.
                self.preview.tell(pages=())
        except ApiglotError as error:
            self.failing |= changes
            self.say(str(error))
            self.preview.tell(error=str(error))
        else:
            self._mended(changes)

    def _mended(self, changes: frozenset[Path]) -> None:
        """Says that what was wrong is right again, once."""
        mended = sorted(changes & self.failing)
        if mended:
            self.failing = frozenset()
            self.say(f"mended: {', '.join(os.path.relpath(path, self.project) for path in mended)}")

    def settle(self) -> None:
        """Brings the shares of translation up to date; what is wrong there does not end the preview."""
        try:
            if isinstance(self.regenerate, Settling):
                self.numbers_are_old |= self.regenerate.settle()
        except ApiglotError as error:
            self.say(str(error))

    def rest(self) -> None:
        """Does what can wait until the browsers have their pages."""
        self.settle()
        # An error that is shown stays until it is mended.
        if self.numbers_are_old and not self.failing:
            self.numbers_are_old = False
            try:
                self._touched(dict.fromkeys(self.processes, ()), coverage=True)
            except ApiglotError as error:
                self.say(str(error))
        # What lives as long as the preview is no garbage; looking through it would take longer than rendering a page.
        gc.collect()
        gc.freeze()

    def note(self, paths: Iterable[Path]) -> None:
        """Takes note of files that the next build reads anyway."""
        for path in paths:
            self._is_news(path)

    def rebuild_all(self) -> None:
        """Builds every locale anew, side by side, and the pages at the root."""
        self.numbers_are_old = False
        rebuilt = self._whole(tuple(self.processes))
        root = self.folder / "root"
        root.mkdir(exist_ok=True)
        shown = tuple(
            BuiltLocale(locale=locale, language=locale, site_name=each.site_name) for locale, each in rebuilt.items()
        )
        write_root(root, shown, Site(project=self.project, locales=tuple(rebuilt), site_dir=root))
        self.preview.folders[""] = root

    def _rebuild(self, paths: tuple[Path, ...]) -> None:
        """Builds the pages that some files of docs/ concern, or, where that is not enough, whole locales."""
        inside = {
            locale: tuple(path.relative_to(self.docs).as_posix() for path in paths if path.is_relative_to(folder))
            for locale in self.processes
            for folder in [self.docs / locale]
        }
        self._touched({locale: names for locale, names in inside.items() if names})

    def _touched(self, paths: dict[str, tuple[str, ...]], *, coverage: bool = False) -> None:
        # With several locales no page goes first: an error in one would leave the waiting pages of another unbuilt.
        opened = self.preview.opened if len(paths) == 1 else {}
        rebuilt = self._results(
            {
                locale: self._ask(locale, _touched, names, coverage, opened.get(locale))
                for locale, names in paths.items()
            }
        )
        stale = tuple(locale for locale, each in rebuilt.items() if each.stale)
        if stale and not coverage:
            self._whole(stale)
            self.preview.tell()
        elif pages := tuple(f"/{locale}/{url}" for locale, each in rebuilt.items() for url in each.urls):
            self.preview.tell(pages=pages)
        if waiting := {locale: each.waiting for locale, each in rebuilt.items() if each.waiting}:
            self._touched(waiting)

    def _whole(self, locales: tuple[str, ...]) -> dict[str, Rebuilt]:
        """Builds locales into new folders, so that a browser never meets a half-built one."""
        self.generation += 1
        folders = {locale: self.folder / f"{locale}.{self.generation}" for locale in locales}
        rebuilt = self._results({locale: self._ask(locale, _whole, folders[locale]) for locale in locales})
        for locale in locales:
            previous = self.preview.folders.get(locale)
            self.preview.folders[locale] = folders[locale]
            if previous:
                shutil.rmtree(previous, ignore_errors=True)
        return rebuilt

    def _ask(self, locale: str, function: Callable[..., Rebuilt], *arguments: object) -> Future[Rebuilt]:
        address = f"{self.preview.address}{locale}/"
        return self.processes[locale].submit(function, (self.project, locale, address), *arguments)

    def _results(self, futures: dict[str, Future[Rebuilt]]) -> dict[str, Rebuilt]:
        """What the processes answer, their warnings said; all of them are done before the first error counts."""
        wait(futures.values())
        done = [future.result() for future in futures.values() if not future.exception()]
        for warning in sorted({warning for rebuilt in done for warning in rebuilt.warnings}):
            self.say(f"warning: {warning}")
        return {locale: result(future) for locale, future in futures.items()}

    def _is_source(self, path: Path) -> bool:
        theme = self.project / "templates" / "theme"
        named = any(path.is_relative_to(self.project / name) for name in self.site.sources)
        return (named or path.is_relative_to(bundled_path("templates"))) and not path.is_relative_to(theme)

    def _is_setting(self, path: Path) -> bool:
        theme = (self.project / "templates" / "theme", bundled_path("templates", "theme"))
        return path.name.startswith("mkdocs.") or any(path.is_relative_to(folder) for folder in theme)

    def _is_news(self, path: Path) -> bool:
        """Whether a file is other than when it was last built; what regenerate() wrote is seen twice."""
        try:
            now = path.stat().st_mtime_ns
        except FileNotFoundError:
            now = 0
        before, self.seen[path] = self.seen.get(path), now
        return before != now


def _whole(live: tuple[Path, str, str], folder: Path) -> Rebuilt:
    """What a process does: it builds all pages of its locale."""
    from apiglot.site.worker import live_locale  # noqa: PLC0415 - the process that serves loads no MkDocs

    return live_locale(*live).whole(folder)


def _touched(live: tuple[Path, str, str], paths: tuple[str, ...], coverage: bool, opened: str | None) -> Rebuilt:  # noqa: FBT001
    """What a process does: it builds the pages of its locale that some files concern."""
    from apiglot.site.worker import live_locale  # noqa: PLC0415 - as above

    return live_locale(*live).touched(paths, coverage=coverage, opened=opened)


def _changes(site: Site, stop: threading.Event) -> Iterator[frozenset[Path]]:
    """The files that changed, again and again; nothing at all, at first and when it was quiet for a while."""
    project = site.project.resolve()
    names = [*site.sources, site.docs, *(path.name for path in project.glob("mkdocs*.yml"))]
    watched = {path for name in names if (path := project / name).exists()} | {bundled_path("templates").resolve()}
    # The interrupt is caught here: watchfiles would say that it did.
    with contextlib.suppress(KeyboardInterrupt):
        for changes in watchfiles.watch(
            *watched,
            step=_QUIET_MS,
            debounce=_LONGEST_MS,
            stop_event=stop,
            rust_timeout=_IDLE_MS,
            yield_on_timeout=True,
            raise_interrupt=True,
        ):
            yield frozenset(Path(path) for _, path in changes if not path.endswith(".apiglot-tmp"))
