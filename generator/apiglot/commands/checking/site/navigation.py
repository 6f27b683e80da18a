"""Find the entries of `nav` in mkdocs.yml that a strict build would not find, and a `nav` without the reference."""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path, PurePosixPath

from apiglot.commands.checking.site.files import EXCLUDED, LocaleFiles, report_missing
from apiglot.commands.checking.site.plugins import Effect
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.errors import ConfigError
from apiglot.files.plan import relative_path
from apiglot.indexes.urls import REFERENCE
from apiglot.listing.settings import UNKNOWN
from apiglot.model.storage.encoding import decode_unicode
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.workspace.state import ProjectState

_EXTERNAL = re.compile(r"[A-Za-z][A-Za-z0-9+.-]*:|//")
"""The start of `https://host/` or `//host/`."""
_PLUGIN_SYNTAX = re.compile(r"^\.\.\.|^!|\*")
"""An entry that a plugin expands: `...`, `!include api/mkdocs.yml` or `*/*.md`."""


def check_nav(project: ProjectState, files: LocaleFiles) -> Iterator[Finding]:
    """Report the faults of a locale's `nav`."""
    entries = dict.fromkeys(_iter_entries(files.settings.values.get("nav"), set()))
    known = [entry for entry in entries if isinstance(entry, str)]
    yield from _check_entries(project, files, known)
    if known and UNKNOWN not in entries:
        yield from _check_reference(project, files, known)


def _check_reference(project: ProjectState, files: LocaleFiles, entries: list[str]) -> Iterator[Finding]:
    """Report a `nav` that has no page of the reference, unless `not_in_nav` says that this is intended."""
    if files.plugins.is_host or files.plugins.find(Effect.NAV_ADDITIONS):
        return
    if any(_may_list_reference(entry, files) for entry in entries):
        return
    pages = [src_uri for src_uri in files.reference_pages if not files.settings.is_unlisted(src_uri)]
    if not pages:
        return
    index = f"{REFERENCE}index.md"
    problem = "`nav` lists no page of the reference, so the sidebar and llms.txt lack it"
    advice = f"{problem}; add {index if index in pages else min(pages)}, or remove `nav`"
    file = files.settings.files["nav"]
    line = _read_lines(file).find("/nav")
    yield create_finding("nav-without-reference", relative_path(file, project.root), advice, line=line)


def _may_list_reference(entry: str, files: LocaleFiles) -> bool:
    if _PLUGIN_SYNTAX.search(entry):
        return True
    site_url = files.settings.values.get("site_url")
    path = entry.removeprefix(site_url) if isinstance(site_url, str) else entry
    if _EXTERNAL.match(path):
        return False
    src_uri = str(PurePosixPath(path.lstrip("/")))
    if files.listing.has_file(src_uri):
        return src_uri in files.reference_pages
    return f"/{REFERENCE}" in f"/{src_uri}/"  # A URL, such as `/en/reference/`.


def _check_entries(project: ProjectState, files: LocaleFiles, entries: list[str]) -> Iterator[Finding]:
    """Report the pages that a locale lacks, unless `validation` tolerates that."""
    settings = files.settings
    if settings.find_level("nav", "not_found", default="warn") != "warn":
        return
    looks_up_absolute = settings.find_level("nav", "absolute_links", default="info") == "relative_to_docs"
    read_lines = cache(_read_lines)
    for entry in entries:
        if _EXTERNAL.match(entry) or (entry.startswith("/") and not looks_up_absolute):
            continue
        path = str(PurePosixPath(files.locale, entry.lstrip("/")))
        if files.has_file(path) or files.will_be_generated(path):
            continue
        file = settings.files["nav"]
        where, line = relative_path(file, project.root), read_lines(file).find_value("nav", entry)
        if not files.is_excluded(path):
            problem = f"`nav` lists {entry}, but {files.locate(path)} is missing"
            fix = files.suggest_fix(path) or "add the page, or correct the entry"
            # Many plugins give `nav` a syntax of their own, such as `...` or `guides/*.md`.
            plugin = files.plugins.find(Effect.NAV_SYNTAX, entry.lstrip("/"))
            yield report_missing(where, line, problem, fix, unless=plugin)
        elif not files.is_borrowing:  # That build drops the entry.
            advice = f"`nav` lists {entry}, which is not published; remove the entry, or publish the page"
            yield create_finding(EXCLUDED, where, advice, line=line)


def _iter_entries(nav: object, seen: set[int]) -> Iterator[object]:
    """Yield the paths and URLs at any depth. A YAML alias can repeat a section, so `seen` has those that were read."""
    if isinstance(nav, str) or nav is UNKNOWN:
        yield nav
    elif isinstance(nav, list | dict) and id(nav) not in seen:
        seen.add(id(nav))
        for child in nav.values() if isinstance(nav, dict) else nav:
            yield from _iter_entries(child, seen)


def _read_lines(file: Path) -> YamlLines:
    return YamlLines(decode_unicode(file.read_bytes(), where=file.name, error=ConfigError))
