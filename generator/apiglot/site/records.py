"""The request for a build and its results."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Callable, Iterable
from pathlib import Path

import msgspec

from apiglot.errors import ApiglotError, OutputError
from apiglot.file_plan import File, Plan, apply_plan
from apiglot.record import Record

CONFIG_FILE = "mkdocs.yml"
CONFIG_MISSING = "is missing; run `apiglot init` in an empty folder and copy the file from there"
STATE_DIR = ".apiglot"
"""A project's folder for disposable files, which git ignores."""
SCHEMAS = "schemas"
"""The folder of a locale's JSON Schemas, and the key in MkDocs' `extra` that says whether the build writes them."""
_RECORDS = f"{STATE_DIR}/built"

ProgressCallback = Callable[[str, int, int], None]
"""Called with a locale, its number of finished pages and its total."""


class WorkerNeededError(ApiglotError):
    """A locale was not built in the caller's process, because it needs one of its own."""


class MkDocsOptions(Record, frozen=True, kw_only=True):
    """Command-line options that apply to the MkDocs build of every locale."""

    config_file: str = CONFIG_FILE
    """The shared configuration, relative to the project. mike passes a temporary copy of mkdocs.yml."""
    site_url: str = ""
    """The URL above the locales. It overrides all configuration files."""
    use_directory_urls: bool | None = None


class Site(Record, frozen=True, kw_only=True):
    """A site to build, with one MkDocs build and one folder per locale."""

    project: Path
    """The directory that contains mkdocs.yml."""
    locales: tuple[str, ...]
    """The first is the default for visitors with another language."""
    site_dir: Path
    docs: str = "docs"
    """Relative to the project."""
    sources: tuple[str, ...] = ("apiglot.yml", "locales", "model", "templates")
    """The inputs of docs/, relative to the project. The live preview watches them."""
    redirects: tuple[tuple[str, str], ...] = ()
    """Pairs of source and target URL, relative to a locale."""
    root_redirects: tuple[str, ...] = ()
    """URLs that a site without locales had. Each redirects to the same URL in the first locale."""
    schemas: Callable[[str], Iterable[tuple[str, bytes]]] | None = None
    """Yields the path and content of each file in a locale's `schemas/`."""
    indexes: Callable[[str], bytes] | None = None
    """Returns a locale's encoded indexes."""
    reload_indexes: Callable[[str], bytes] | None = None
    """The same from the files as they are now, for a preview whose `regenerate` keeps no indexes."""
    untranslated: frozenset[tuple[str, str]] = frozenset()
    """The locale and URL of each wholly untranslated page. Sitemaps do not list these as alternates."""
    options: MkDocsOptions = MkDocsOptions()
    is_incremental: bool = True
    """False for a temporary project, whose cache no later build would find."""


class BuiltPage(Record, frozen=True, kw_only=True):
    """One page of a built locale."""

    url: str
    """Relative to the locale; empty for the home page."""
    title: str = ""
    indexed: bool = True
    """False if another page is canonical, or the page has `robots: noindex`."""
    former_urls: tuple[str, ...] = ()
    """The URLs that redirect to this page, from `redirect_from` in its front matter."""


class BuildWarning(Record, frozen=True, kw_only=True):
    """A warning from MkDocs or a plugin."""

    message: str
    page: str = ""
    """Relative to the locale's docs folder; empty if unknown."""
    locales: tuple[str, ...] = ()

    def __str__(self) -> str:
        location = f"{self.page}: " if self.page else ""
        return f"{location}{self.message} ({', '.join(self.locales)})"


class BuiltLocale(Record, frozen=True, kw_only=True, forbid_unknown_fields=False):
    """The result of building one locale. It is stored for later builds that skip the locale.

    The records of 0.2.0 have more fields, which are ignored.
    """

    locale: str
    language: str
    site_name: str
    site_url: str = ""
    """The absolute URL of the locale's home page, if the project sets one."""
    pages: tuple[BuiltPage, ...] = ()
    """Sorted by URL."""
    scripts: tuple[str, ...] = ()
    """The hashes of the theme's inline scripts."""
    findings: tuple[BuildWarning, ...] = ()
    details: tuple[str, ...] = ()
    """Messages for verbose output."""


class Rebuilt(Record, frozen=True, kw_only=True):
    """The result of one step of the live preview in one locale."""

    urls: tuple[str, ...] = ()
    """The pages that a partial build wrote, relative to the locale."""
    waiting: tuple[str, ...] = ()
    """The pages that were postponed in favour of the open one, relative to docs/."""
    stale: bool = False
    """Whether a full build is needed, for example because a page was added or renamed."""
    warnings: tuple[str, ...] = ()
    site_name: str = ""


class BuildReport(Record, frozen=True, kw_only=True):
    """The result of building a site."""

    published: bool
    """Whether the site was replaced. A strict build with warnings keeps the previous site."""
    pages: int
    warnings: tuple[BuildWarning, ...] = ()
    """Sorted by page and message. A warning that several locales share is listed once."""
    notices: tuple[str, ...] = ()
    details: tuple[str, ...] = ()
    """Messages for verbose output, such as the pages that took the slower Markdown conversion."""


def config_path(project: Path, locale: str) -> Path:
    """Return the path of a locale's optional overrides of mkdocs.yml."""
    return project / f"mkdocs.{locale}.yml"


def read_build_record(project: Path, locale: str) -> BuiltLocale | None:
    """Return the record of a locale's last published build, or None if it is missing or damaged."""
    try:
        return msgspec.convert(json.loads((project / _RECORDS / locale).read_bytes()), BuiltLocale)
    except (OSError, ValueError, msgspec.MsgspecError):
        return None


def write_build_record(project: Path, built: BuiltLocale) -> None:
    """Store the record of a published build. A failure only means that a build of other locales leaves this one out."""
    # Unlike msgspec, json can write a path that the locale's encoding could not decode.
    content = json.dumps(msgspec.to_builtins(built)).encode()
    with contextlib.suppress(OutputError):
        apply_plan(Plan(added=(File(path=built.locale, content=content),)), project / _RECORDS)
