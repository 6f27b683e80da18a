"""Find hand-written pages that another MkDocs site would publish, but that are in the wrong folder for Apiglot.

docs/about.md is outside the folders of the languages, so no build publishes it. docs/en/reference/cli.md is built on
its author's machine, but the .gitignore of a new project keeps it out of every commit.
"""

import os
import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from apiglot.commands.checking.site.files import LocaleFiles
from apiglot.commands.checking.site.host_files import check_host_files
from apiglot.commands.checking.site.includes import iter_included_paths
from apiglot.commands.checking.site.plugins import Effect
from apiglot.config import FILE_NAME
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.files.ownership import is_generated_page
from apiglot.git_process import read_git_output
from apiglot.indexes.urls import REFERENCE
from apiglot.listing.files import is_page, scan_folder
from apiglot.listing.settings import UNKNOWN
from apiglot.workspace.state import ProjectState

_TEMPLATE_INCLUDE = re.compile(r"""\{%-?\s*include[\w-]*\s+["']([^"'\n]+)""")
"""`{% include-markdown "../notes.md" %}`, or `{% include "notes.md" %}` for the macros plugin."""
_KEEP_URL = 'To keep its URL, see "Move an existing MkDocs site" in the manual'


def check_misplaced_pages(project: ProjectState, locales: Mapping[str, LocaleFiles]) -> Iterator[Finding]:
    """Warn about each such page, and misplaced host files. A site that only embeds the reference has its own layout."""
    source = locales.get(project.config.source_locale)
    if source and not source.plugins.is_host:
        yield from _check_unpublished_pages(project, source, locales)
        yield from _check_ignored_pages(project, locales)
        yield from check_host_files(project, locales)


def _check_unpublished_pages(
    project: ProjectState, source: LocaleFiles, locales: Mapping[str, LocaleFiles]
) -> Iterator[Finding]:
    docs = project.root / project.config.paths.docs
    settings = source.settings
    has_known_pages = UNKNOWN not in (settings.values.get(name) for name in ("exclude_docs", "draft_docs"))
    if docs == project.root or not has_known_pages:
        return
    pages = {path.name for path in docs.glob("*") if is_page(path.name) and path.is_file()}
    # A README there describes the folder to the visitors of the repository.
    names = sorted(filter(settings.is_published, pages - {"README.md"}))
    if not names:
        return
    used = set(map(os.path.realpath, _iter_used_files(project, locales)))
    for name in names:
        if os.path.realpath(docs / name) in used:
            continue
        problem = "is outside the folders of the languages, so it is not published"
        if plugin := source.plugins.find(Effect.PAGES, name):
            problem += f", unless {plugin} adds it"
        target = source.locate(f"{source.locale}/{name}")
        fix = f"merge it into {target}" if name in source.folder.names else f"move it to {target}"
        yield create_finding("page-unpublished", source.locate(name), f"{problem}; {fix}. {_KEEP_URL}")


def _iter_used_files(project: ProjectState, locales: Mapping[str, LocaleFiles]) -> Iterator[Path]:
    """Yield exported pages, the pages in subfolders, which can be symbolic links, and the files that pages include."""
    docs = project.root / project.config.paths.docs
    folder = scan_folder(docs, locales[project.config.source_locale].settings)
    includes: set[tuple[Path, str]] = set()
    for name in filter(is_page, folder.names):
        content = folder.read(name)
        if "/" in name or is_generated_page(content):
            yield docs / name
        text = content.decode("utf-8-sig", errors="replace").replace("\r\n", "\n")
        paths = (*iter_included_paths(text), *_TEMPLATE_INCLUDE.findall(text))
        includes.update(((docs / name).parent, path) for path in paths)
    for locale, files in locales.items():
        options = files.settings.index_entries("markdown_extensions").get("pymdownx.snippets")
        appended = options.get("auto_append") if isinstance(options, dict) else None
        if isinstance(appended, list):
            includes.update((docs / locale, str(path)) for path in appended)
    for page_folder, path in includes:
        if "\0" not in path:
            yield from (base / path for base in (project.root, docs, page_folder))


def _check_ignored_pages(project: ProjectState, locales: Mapping[str, LocaleFiles]) -> Iterator[Finding]:
    pages = []
    for locale, files in locales.items():
        for src_uri in sorted(files.listing.own - files.reference_pages):
            if src_uri.startswith(REFERENCE) and is_page(src_uri):
                pages.append(Path(files.locate(f"{locale}/{src_uri}")).as_posix())
    if not pages:
        return
    options = ("-z", "--others", "--ignored", "--exclude-standard")
    ignored = os.fsdecode(read_git_output(project.root, "ls-files", *options, "--", FILE_NAME, *pages)).split("\0")
    if FILE_NAME in ignored:
        return  # The whole project is outside git, as a trial in a build folder is.
    advice = f"is ignored by git, so other clones and CI lack it; move it out of {REFERENCE}, or `git add --force` it"
    yield from (create_finding("page-ignored", page, advice) for page in pages if page in ignored)
