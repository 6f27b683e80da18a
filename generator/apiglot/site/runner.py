# ruff: noqa: ARG002 - MkDocs passes each hook its arguments by name
"""Run MkDocs inside this process: load a locale's configuration, follow the build, and collect its warnings."""

from __future__ import annotations

import contextlib
import logging
import os
import re
from collections.abc import Iterator
from html import unescape
from pathlib import Path
from typing import cast

import jinja2
import yaml
from mkdocs.config import load_config
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import Abort, ConfigurationError
from mkdocs.plugins import BasePlugin
from mkdocs.structure.files import Files
from mkdocs.structure.nav import Navigation
from mkdocs.structure.pages import Page

from apiglot.config import load_config as load_project_config
from apiglot.errors import ApiglotError, ConfigError, RenderError
from apiglot.site.plugin import ApiglotPlugin, NoSettings
from apiglot.site.records import BuildWarning, BuiltPage, ProgressCallback, config_path

_NAMED_PAGE = re.compile(r"(?:apiglot: )?(?:Doc file|Error (?:reading|building) page) '([^']+)':?\s*(.*)", re.DOTALL)


def load_locale_config(project: Path, locale: str, site_dir: Path, **settings: str) -> MkDocsConfig:
    """Load a locale's MkDocs configuration, to be built into `site_dir`.

    Raises:
        ConfigError: The file is missing or invalid.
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
        message = (
            f"is not a valid MkDocs configuration: {_first_logged_error() or error}; fix it there or in mkdocs.yml"
        )
        raise ConfigError(message, where=path.name) from error
    if "apiglot" not in config.plugins:
        message = "lacks the plugin that shows the reference; add `apiglot: {}` to `plugins`"
        raise ConfigError(message, where="mkdocs.yml")
    pages = f"{load_project_config(project).paths.docs}/{locale}"
    if Path(config.docs_dir).resolve() != (project / pages).resolve():
        raise ConfigError(f"`docs_dir` is not where the pages of {locale} are; write {pages}", where=path.name)
    return config


def get_plugin(config: MkDocsConfig) -> ApiglotPlugin:
    """Return our plugin from a configuration that `load_locale_config` accepted."""
    return cast("ApiglotPlugin", config.plugins["apiglot"])


def _first_logged_error() -> str:
    """Return the cause of an `Abort`, which MkDocs logs instead of putting it in the exception."""
    logs = (each for each in logging.getLogger("mkdocs").handlers if isinstance(each, BuildLog))
    return next((error.message for log in logs for error in log.errors), "")


class BuildLog(logging.Handler):
    """Collects the distinct warnings and errors of MkDocs and its plugins, each with its page."""

    def __init__(self, locale: str) -> None:
        super().__init__(logging.WARNING)
        self.locale = locale
        self.current_page = ""
        self.warnings: dict[BuildWarning, None] = {}
        self.errors: list[BuildWarning] = []

    def emit(self, record: logging.LogRecord) -> None:
        """Store one message."""
        text = record.getMessage()
        named = _NAMED_PAGE.match(text)
        page, message = named.groups() if named else (self.current_page, text)
        warning = BuildWarning(message=" ".join(message.split()), page=page, locales=(self.locale,))
        if record.levelno >= logging.ERROR:
            self.errors.append(warning)
        else:
            self.warnings[warning] = None

    def explain(self, error: Exception) -> RenderError:
        """Return the error that ended a build, with its page and MkDocs' own message."""
        logged = self.errors[0] if self.errors else BuildWarning(message="", page=self.current_page)
        reason = str(error) or type(error).__name__
        message = (
            logged.message if reason in logged.message or isinstance(error, Abort) else f"{logged.message} {reason}"
        )
        where = f"docs/{self.locale}/{logged.page}" if logged.page else f"mkdocs.{self.locale}.yml"
        return RenderError(f"the page cannot be built: {message}", where=where)


@contextlib.contextmanager
def capture_build(project: Path, locale: str) -> Iterator[BuildLog]:
    """Change to the project's directory, where snippets are resolved, and capture MkDocs' log during the block.

    Raises:
        ApiglotError: For any exception in the block.
    """
    os.chdir(project)
    # Material's notice about MkDocs 2 concerns Apiglot's maintainers, not its users.
    os.environ.setdefault("NO_MKDOCS_2_WARNING", "1")
    log = BuildLog(locale)
    logger = logging.getLogger("mkdocs")
    logger.addHandler(log)
    logger.propagate = False
    try:
        yield log
    except ApiglotError:
        raise
    except Exception as error:
        raise log.explain(error) from error
    finally:
        logger.removeHandler(log)


class BuildObserver(BasePlugin[NoSettings]):
    """A plugin that reports progress and keeps the state that is needed after a build."""

    def __init__(self, log: BuildLog, report: ProgressCallback | None = None) -> None:
        super().__init__()
        self._log = log
        self._report = report
        self.pages: dict[str, BuiltPage] = {}

    def on_nav(self, nav: Navigation, /, *, config: MkDocsConfig, files: Files) -> None:
        """Keep the navigation."""
        self.nav = nav

    def on_env(self, env: jinja2.Environment, /, *, config: MkDocsConfig, files: Files) -> None:
        """Keep the environment and the files."""
        self.env, self.files = env, files
        self._total = len(files.documentation_pages())

    def on_pre_page(self, page: Page, /, *, config: MkDocsConfig, files: Files) -> None:
        """Attribute the following messages to this page."""
        self._log.current_page = page.file.src_uri

    def on_post_page(self, output: str, /, *, page: Page, config: MkDocsConfig) -> None:
        """Record a finished page."""
        self._log.current_page = page.file.src_uri
        indexed = "canonical" not in page.meta and "noindex" not in str(page.meta.get("robots", ""))
        self.pages[page.url] = BuiltPage(url=page.url, title=unescape(str(page.title or "")), indexed=indexed)
        if self._report:
            self._report(self._log.locale, len(self.pages), self._total)
