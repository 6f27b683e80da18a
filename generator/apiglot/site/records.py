"""What a build is asked for and what it reports.

In: nothing. Out: the records that the modules of this package hand to each other and to the caller. What is known of a
locale that stands in the site is kept in `.apiglot/built/`, for builds that leave the locale as it is.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable
from pathlib import Path

import msgspec

from apiglot.errors import OutputError
from apiglot.model.record import Record
from apiglot.tree import File, Plan, apply

STATE_DIR = ".apiglot"
"""Folder of a project that holds what can be thrown away; git ignores it."""
_BUILT = f"{STATE_DIR}/built"
Progress = Callable[[str, int, int], None]
"""Called with a locale, the number of its pages that are written, and the number of all of them."""


SCHEMAS = "schemas"
"""The folder of a locale's JSON Schemas, beside its pages; in MkDocs' `extra`, whether a build writes them."""


class Site(Record, frozen=True, kw_only=True):
    """A site to build: one MkDocs configuration and one folder a locale."""

    project: Path
    """The project's folder; each build runs in it, with its `mkdocs.<locale>.yml`."""
    locales: tuple[str, ...]
    """Every locale of the site; the first one is for visitors whose language is none of them."""
    site_dir: Path
    docs: str = "docs"
    """The folder with one folder a locale, relative to the project."""
    sources: tuple[str, ...] = ("apiglot.yml", "locales", "model", "templates")
    """What docs/ is generated from, relative to the project; the live preview watches it."""
    redirects: tuple[tuple[str, str], ...] = ()
    """(from, to), both relative to a locale: `reference/storage/csi-driver/`, `reference/storage/csi-driver-v1/`."""
    schemas: Callable[[str], Iterable[tuple[str, bytes]]] | None = None
    """(path, content) of the files that stand beside the pages of a locale, under `schemas/`; None for none."""
    untranslated: frozenset[tuple[str, str]] = frozenset()
    """(locale, page address) of pages whose main text is not translated at all: no alternate leads to them."""


class PageAddress(Record, frozen=True, kw_only=True):
    """One page of a built locale."""

    url: str
    """Relative to the locale: `reference/storage/csi-driver-v1/`; empty for the home page."""
    title: str = ""
    """As the navigation has it."""
    indexed: bool = True
    """False where another page is the canonical one, or the page asks not to be indexed."""


class Finding(Record, frozen=True, kw_only=True):
    """Something that a build had to say about a page."""

    message: str
    page: str = ""
    """Relative to the locale's docs folder; empty where the page is not known."""
    locales: tuple[str, ...] = ()

    def __str__(self) -> str:
        place = f"{self.page}: " if self.page else ""
        return f"{place}{self.message} ({', '.join(self.locales)})"


class BuiltLocale(Record, frozen=True, kw_only=True):
    """What is known of a locale after its build, and kept for a build that leaves it out."""

    locale: str
    language: str
    """As HTML's `lang` has it."""
    site_name: str
    site_url: str = ""
    """Absolute address of the locale's home page, with a slash at its end; empty when the project has none."""
    pages: tuple[PageAddress, ...] = ()
    """Sorted by address."""
    scripts: tuple[str, ...] = ()
    """Hashes of the scripts that stand in its pages, sorted."""
    findings: tuple[Finding, ...] = ()
    inputs: dict[str, str] = msgspec.field(default_factory=dict)
    """Each file and folder that the build read, with a digest; empty where it may have looked at something else."""
    settings: str = ""
    """A digest of the rest that it looked at."""
    files: dict[str, str] = msgspec.field(default_factory=dict)
    """What it wrote, relative to the locale's folder, each with its digest."""


class Rebuilt(Record, frozen=True, kw_only=True):
    """What the live preview built anew of one locale."""

    urls: tuple[str, ...] = ()
    """Relative to the locale; the pages that are new, when not all are."""
    waiting: tuple[str, ...] = ()
    """Relative to docs/; the pages that are still to be built, because the open one went first."""
    stale: bool = False
    """The change is more than pages of their own (a new page, a new title): all of them are to be built."""
    warnings: tuple[str, ...] = ()
    site_name: str = ""


class BuildReport(Record, frozen=True, kw_only=True):
    """What a build did."""

    published: bool
    """Whether the site was replaced; a strict build with warnings leaves the previous one."""
    pages: int
    warnings: tuple[Finding, ...] = ()
    """Each once, with the locales that it concerns; sorted by page and message."""
    notices: tuple[str, ...] = ()


def config_path(project: Path, locale: str) -> Path:
    """The MkDocs configuration of a locale."""
    return project / f"mkdocs.{locale}.yml"


def last_build(project: Path, locale: str) -> BuiltLocale | None:
    """What is known of the build whose files stand in the site; None where nothing is."""
    try:
        return msgspec.json.decode((project / _BUILT / locale).read_bytes(), type=BuiltLocale)
    except (OSError, msgspec.MsgspecError):
        return None


def record_build(project: Path, built: BuiltLocale) -> None:
    """Keeps what is known of a locale that stands in the site now; where that cannot be done, it is built again."""
    with contextlib.suppress(OutputError):
        apply(Plan(added=(File(path=built.locale, content=msgspec.json.encode(built)),)), project / _BUILT)
