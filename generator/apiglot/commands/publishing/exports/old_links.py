"""Plan the pages that forward the links of adopted pages to an export.

Each takes the place of the old page's file, which can be outside the export's folder. It therefore has the old URL in
any site generator, and the site's own links and sidebar entries still find it.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

from apiglot.commands.publishing.exports.layouts import ExportLayout, lay_out_export
from apiglot.config import Output
from apiglot.document.structure.forwarding import ForwardingPage, build_forwarding_pages
from apiglot.document.structure.sitemap import folder_uri
from apiglot.files.ownership import plan_output, read_record
from apiglot.files.plan import Plan, locate_errors_in, read_files, relative_path
from apiglot.workspace.docs_folders import find_docs_folder, is_in_sphinx_site
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState
from apiglot.writers.exports.forwarding import move_locations, render_export_forwarding
from apiglot.writers.pages.forwarding import is_forwarding_page
from apiglot.writers.templates import create_environment

_OTHER_SUFFIXES = (".rst", ".mdx", ".markdown")
"""A page with one of these has the same URL as the `.md` file beside it."""


class _OldLinks:
    """The adopted pages in the docs folder of one export."""

    def __init__(self, project: ProjectState, output: Output, folder: Path, layout: ExportLayout) -> None:
        self._project = project
        self._output = output
        self.docs = find_docs_folder(folder, project)
        self._locations = move_locations(layout.locations, folder.resolve().relative_to(self.docs).as_posix())
        files = (location.file.replace("_index.md", "index.md") for location in self._locations.values())
        self._urls = set(map(folder_uri, files))
        pages = build_forwarding_pages(project.adoption, project.visible, layout.outline, project.config)
        self.pages = [page for page in pages if page.has_anchors or folder_uri(page.src_uri) not in self._urls]

    def find_obstacle(self, page: ForwardingPage) -> str:
        """Return why a page cannot be forwarded, with the remedy, or "" if it can."""
        if folder_uri(page.src_uri) in self._urls:
            return "a page of the export has the same URL; export to another folder"
        content = read_files(self.docs, [page.src_uri]).get(page.src_uri)
        if content is not None and not is_forwarding_page(content):
            return "the old page is still there; delete it and export again"
        for old_file in map((self.docs / page.src_uri).with_suffix, _OTHER_SUFFIXES):
            if old_file.is_file():
                return f"the old page {old_file.name} is still there; delete it and export again"
        return ""

    def render(self, locale: str) -> dict[str, str]:
        """Return the forwarding pages that have no obstacle, by path relative to the docs folder."""
        document = build_document(self._project, locale)
        jinja = create_environment(self._project.template_folders, document.locale.translations)
        files = {}
        for page in self.pages if self._locations else ():
            if not self.find_obstacle(page):
                is_sphinx = is_in_sphinx_site((self.docs / page.src_uri).parent, self._project)
                files[page.src_uri] = render_export_forwarding(
                    page, self._output.format, document, jinja, self._locations, is_sphinx=is_sphinx
                )
        return files


def plan_old_links(
    project: ProjectState, locales: tuple[str, ...], outputs: tuple[Output, ...]
) -> Iterator[tuple[str, Plan]]:
    """Yield each docs folder that has an export and needs forwarding pages, with the changes to them.

    Raises:
        RenderError: The template fails.
    """
    for docs, (output, locale, folder) in _choose_exports(project, project.root, outputs, locales).items():
        if locale not in locales or not (project.adoption.pages or read_record(docs, "forwarding")):
            continue
        files = _OldLinks(project, output, folder, lay_out_export(project, output)).render(locale)
        name = str(docs) if Path(output.folder).is_absolute() else os.path.relpath(docs, project.root.resolve())
        with locate_errors_in(name):
            plan = plan_output(docs, "", "forwarding", files, recognize=tuple, has_marker=is_forwarding_page)
        yield name, plan


def find_unforwarded_pages(project: ProjectState, root: Path, outputs: tuple[Output, ...]) -> Iterator[str]:
    """Yield a warning for each adopted page that an export cannot forward. `outputs` are relative to `root`."""
    if not project.adoption.pages:
        return
    for output, _, folder in _choose_exports(project, root, outputs, project.config.locale_codes).values():
        links = _OldLinks(project, output, folder, lay_out_export(project, output))
        for page in links.pages:
            if obstacle := links.find_obstacle(page):
                yield f"{relative_path(links.docs / page.src_uri)}: its links are not forwarded, because {obstacle}"


def _choose_exports(
    project: ProjectState, root: Path, outputs: tuple[Output, ...], locales: tuple[str, ...]
) -> dict[Path, tuple[Output, str, Path]]:
    """Map each docs folder to the first export in it, with the locale and the folder of that export."""
    chosen: dict[Path, tuple[Output, str, Path]] = {}
    for output in (each for each in outputs if each.format != "source"):
        for locale in project.config.select_locales(output.locales):
            if "{locale}" not in output.folder and locale not in locales:
                continue
            folder = root / output.folder.replace("{locale}", locale)
            chosen.setdefault(find_docs_folder(folder, project), (output, locale, folder))
    return chosen
