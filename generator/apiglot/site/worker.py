# ruff: noqa: ARG002 - MkDocs hands each hook its arguments by name
"""What a process does that builds a locale: one MkDocs build, or, for the live preview, a build that stays alive.

In: the project, a locale, a folder to build into, or files that changed. Out: a BuiltLocale or a Rebuilt, or the error
that ended the build, in MkDocs' own words. The live preview keeps MkDocs' state of its last whole build, so that a page
costs one page.
"""

from __future__ import annotations

import contextlib
import functools
import gc
import logging
import os
import re
import time
from collections.abc import Callable, Iterable, Iterator
from html import unescape
from pathlib import Path
from typing import cast

import jinja2
import msgspec
import yaml
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import Abort, ConfigurationError
from mkdocs.plugins import BasePlugin
from mkdocs.structure.files import Files
from mkdocs.structure.nav import Navigation
from mkdocs.structure.pages import Page

from apiglot.config import load_config as project_config
from apiglot.errors import ApiglotError, ConfigError, RenderError
from apiglot.site.coverage import SRC_URI
from apiglot.site.plugin import ApiglotPlugin, NoSettings
from apiglot.site.private_api import read_page, write_page
from apiglot.site.records import SCHEMAS, BuiltLocale, Finding, PageAddress, Progress, Rebuilt, config_path, last_build
from apiglot.site.reuse import (
    fingerprint_inputs,
    fingerprint_outputs,
    fingerprint_settings,
    reuse_previous_build,
    was_modified,
)
from apiglot.site.root import theme_hashes

_NAMED_PAGE = re.compile(r"(?:Doc file|Error (?:reading|building) page) '([^']+)':?\s*(.*)", re.DOTALL)


def locale_config(project: Path, locale: str, site_dir: Path, **settings: str) -> MkDocsConfig:
    """The loaded configuration of a locale, to be built into the folder.

    Raises:
        ConfigError: the file is missing or is not a valid configuration.
    """
    path = config_path(project, locale)
    if not path.is_file():
        raise ConfigError("is missing; `apiglot update` writes it", where=path.name)
    try:
        config = load_config(str(path), site_dir=str(site_dir), strict=False, **settings)
    except (Abort, ConfigurationError, yaml.YAMLError) as error:
        if not (project / "mkdocs.yml").is_file():
            message = "is missing; `apiglot init` in another folder writes one to copy"
            raise ConfigError(message, where="mkdocs.yml") from error
        message = f"is not a valid MkDocs configuration: {_said() or error}; correct it there, or in mkdocs.yml"
        raise ConfigError(message, where=path.name) from error
    if "apiglot" not in config.plugins:
        message = "lacks the plugin that shows the reference; add `apiglot: {}` to `plugins`"
        raise ConfigError(message, where="mkdocs.yml")
    pages = f"{project_config(project).paths.docs}/{locale}"
    if Path(config.docs_dir).resolve() != (project / pages).resolve():
        raise ConfigError(f"`docs_dir` is not where the pages of {locale} are; write {pages}", where=path.name)
    return config


def _said() -> str:
    """What MkDocs said of an error that it ended with, where anybody listens."""
    listening = (each for each in logging.getLogger("mkdocs").handlers if isinstance(each, Findings))
    return next((found.message for each in listening for found in each.errors), "")


class Findings(logging.Handler):
    """Collects what MkDocs and its plugins warn of, each once, with its page."""

    def __init__(self, locale: str) -> None:
        super().__init__(logging.WARNING)
        self.locale = locale
        self.page = ""
        """The page that is being worked on; for messages that name none."""
        self.seen: dict[Finding, None] = {}
        self.errors: list[Finding] = []

    def emit(self, record: logging.LogRecord) -> None:
        """Takes one message."""
        text = record.getMessage()
        named = _NAMED_PAGE.match(text)
        page, message = named.groups() if named else (self.page, text)
        finding = Finding(message=" ".join(message.split()), page=page, locales=(self.locale,))
        if record.levelno >= logging.ERROR:
            self.errors.append(finding)
        else:
            self.seen[finding] = None

    def failure(self, error: Exception) -> RenderError:
        """The error that ended a build, in MkDocs' own words where it has any, with its page."""
        said = self.errors[0] if self.errors else Finding(message="", page=self.page)
        reason = str(error) or type(error).__name__
        message = said.message if reason in said.message or isinstance(error, Abort) else f"{said.message} {reason}"
        where = f"docs/{self.locale}/{said.page}" if said.page else f"mkdocs.{self.locale}.yml"
        return RenderError(f"the page cannot be built: {message}", where=where)


@contextlib.contextmanager
def building(project: Path, locale: str) -> Iterator[Findings]:
    """What MkDocs says while the block builds a locale; it goes nowhere else. Changes the working folder.

    Raises:
        ApiglotError: whatever ended the block; a page that cannot be built is named.
    """
    os.chdir(project)
    # The theme's note on the next MkDocs is for those who choose an engine, not for those who build a site.
    os.environ.setdefault("NO_MKDOCS_2_WARNING", "1")
    findings = Findings(locale)
    logger = logging.getLogger("mkdocs")
    logger.addHandler(findings)
    logger.propagate = False
    try:
        yield findings
    except ApiglotError:
        raise
    except Exception as error:
        raise findings.failure(error) from error
    finally:
        logger.removeHandler(findings)


class Watcher(BasePlugin[NoSettings]):
    """Follows a build from inside: which page it is at, which pages there are."""

    nav: Navigation
    env: jinja2.Environment
    files: Files

    def __init__(self, findings: Findings, report: Progress | None = None) -> None:
        super().__init__()
        self.findings = findings
        self.report = report
        self.total = 0
        self.written = 0
        self.pages: list[PageAddress] = []

    def on_nav(self, nav: Navigation, /, *, config: MkDocsConfig, files: Files) -> Navigation:
        """Keeps the navigation."""
        self.nav = nav
        return nav

    def on_env(self, env: jinja2.Environment, /, *, config: MkDocsConfig, files: Files) -> jinja2.Environment:
        """Counts the pages once all are read, and keeps what a later page needs."""
        self.total = len(files.documentation_pages())
        self.env, self.files = env, files
        return env

    def on_pre_page(self, page: Page, /, *, config: MkDocsConfig, files: Files) -> Page:
        """Notes which page is being read."""
        self.findings.page = page.file.src_uri
        return page

    def on_post_page(self, output: str, /, *, page: Page, config: MkDocsConfig) -> str:
        """Notes a page that is done."""
        self.written += 1
        self.findings.page = page.file.src_uri
        indexed = "canonical" not in page.meta and "noindex" not in str(page.meta.get("robots", ""))
        self.pages.append(PageAddress(url=page.url, title=unescape(str(page.title or "")), indexed=indexed))
        if self.report:
            self.report(self.findings.locale, self.written, self.total)
        return output


def built_locale(
    project: Path, locale: str, site_dir: Path, report: Progress | None = None, standing: Path | None = None
) -> BuiltLocale:
    """Builds one locale and says what came of it. Changes the working folder.

    Standing: the folder of the locale in the site as it stands; where nothing has changed since, its files are taken.

    Raises:
        ConfigError: its configuration is missing or wrong.
        RenderError: a page cannot be built; `where` names it.
    """
    with building(project, locale) as findings:
        last = last_build(project, locale)
        config = locale_config(project, locale, site_dir)
        config.extra[SCHEMAS] = project_config(project).schemas
        started = time.time()
        settings = fingerprint_settings(config, b"")
        inputs = fingerprint_inputs(project, locale, config) if settings else {}
        unchanged = last and inputs and (settings, inputs) == (last.settings, last.inputs)
        if last and unchanged and standing and reuse_previous_build(last, standing, site_dir):
            return last
        watcher = Watcher(findings, report)
        config.plugins["apiglot.watcher"] = watcher
        config.plugins.on_startup(command="build", dirty=False)
        try:
            build(config)
        finally:
            config.plugins.on_shutdown()
    return BuiltLocale(
        locale=locale,
        language=str(config.theme["language"]) if "language" in config.theme else locale,
        site_name=unescape(str(config.site_name)),
        site_url=config.site_url or "",
        pages=tuple(sorted(watcher.pages, key=lambda page: page.url)),
        scripts=theme_hashes(site_dir, config.theme.dirs),
        findings=tuple(findings.seen),
        inputs={} if was_modified(inputs, started) else inputs,
        settings=settings,
        files=fingerprint_outputs(site_dir),
    )


class LiveLocale:
    """One locale of a live preview: MkDocs' state, alive between changes."""

    config: MkDocsConfig
    watcher: Watcher
    unchecked: list[Page]
    """Pages whose links are checked once no other page waits: that one may bring the anchor."""

    def __init__(self, project: Path, locale: str, address: str) -> None:
        """Take where the project is and under which address the locale will be served."""
        self.project = project
        self.locale = locale
        self.address = address
        self.broken = True
        """Whether some pages may be older than their sources: before the first build, and after one that failed."""

    def whole(self, folder: Path) -> Rebuilt:
        """Builds all pages into a new folder.

        Raises:
            ApiglotError: that cannot be done; the next build is a whole one, too.
        """
        return self._attempted(lambda findings: self._whole(folder, findings))

    def touched(self, paths: Iterable[str] = (), *, coverage: bool = False, opened: str | None = None) -> Rebuilt:
        """Builds the pages that some files concern.

        paths: relative to docs/: `uk/reference/storage/csi-driver-v1.md`, `uk/_partials/continue.md`.
        coverage: whether the page of coverage is wanted, too: its numbers are others.
        opened: the address of a page that somebody looks at. If it is among them, the others are left for the next
            call: a shared parameter stands on seventy pages, and a translator waits for one of them.

        Raises:
            ApiglotError: that cannot be done; the next build is a whole one.
        """
        if self.broken:
            return Rebuilt(stale=True)
        return self._attempted(lambda _: self._touched(paths, coverage, opened))

    def _attempted(self, attempt: Callable[[Findings], Rebuilt]) -> Rebuilt:
        self.broken = True
        with building(self.project, self.locale) as findings:
            rebuilt = attempt(findings)
        self.broken = False
        return msgspec.structs.replace(rebuilt, warnings=tuple(str(finding) for finding in findings.seen))

    def _whole(self, folder: Path, findings: Findings) -> Rebuilt:
        config = locale_config(self.project, self.locale, folder, site_url=self.address)
        watcher = Watcher(findings)
        config.plugins["apiglot.watcher"] = watcher
        config.extra["live"] = True
        build(config)
        self.config, self.watcher, self.unchecked = config, watcher, []
        # What lives as long as the preview is no garbage; looking through it would take longer than a page.
        gc.collect()
        gc.freeze()
        return Rebuilt(site_name=unescape(str(config.site_name)))

    def _touched(self, paths: Iterable[str], coverage: bool, opened: str | None) -> Rebuilt:  # noqa: FBT001
        files, nav, env = self.watcher.files, self.watcher.nav, self.watcher.env
        uris = self._uris(paths, files)
        if uris is None:
            return Rebuilt(stale=True)
        cast("ApiglotPlugin", self.config.plugins["apiglot"]).refresh(self.config)
        numbers = files.get_file_from_path(SRC_URI)
        if coverage and numbers and numbers.generated_by:
            uris.add(SRC_URI)
        pages = [file.page for uri in sorted(uris) if (file := files.get_file_from_path(uri)) and file.page]
        waiting: tuple[str, ...] = ()
        if first := [page for page in pages if page.url == opened]:
            waiting = tuple(f"{self.locale}/{page.file.src_uri}" for page in pages if page.url != opened)
            pages = first
        for page in pages:
            before = _shown_elsewhere(page)
            read_page(page, self.config, files)
            if before != _shown_elsewhere(page):
                return Rebuilt(stale=True)
        for page in pages:
            write_page(page, self.config, files, nav, env)
        self.unchecked += pages
        while self.unchecked and not waiting:
            self.unchecked.pop(0).validate_anchor_links(files=files, log_level=self.config.validation.links.anchors)
        return Rebuilt(urls=tuple(page.url for page in pages), waiting=waiting)

    def _uris(self, paths: Iterable[str], files: Files) -> set[str] | None:
        """The pages that the files concern; None when that takes more than pages that are there already."""
        uris: set[str] = set()
        docs = Path(self.config.docs_dir)
        for path in paths:
            uri = path.removeprefix(f"{self.locale}/")
            if "_partials" in Path(uri).parts:
                line = f'--8<-- "{path}'
                uris.update(
                    file.src_uri
                    for file in files.documentation_pages()
                    if file.page and line in (file.page.markdown or "")
                )
            elif uri.endswith(".md") and files.get_file_from_path(uri) and (docs / uri).is_file():
                uris.add(uri)
            else:
                return None
        return uris


def _shown_elsewhere(page: Page) -> object:
    """What other pages may show of a page, in their navigation; its description stands in its own head alone."""
    return page.title, {**page.meta, "description": None}


@functools.cache
def live_locale(project: Path, locale: str, address: str) -> LiveLocale:
    """The locale that this process keeps built."""
    return LiveLocale(project, locale, address)
