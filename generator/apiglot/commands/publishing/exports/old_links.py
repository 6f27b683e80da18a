"""Plan the pages that forward the links of adopted pages to an export.

Each takes the place of the old page's file, which can be outside the export's folder. It therefore has the old URL in
any site generator, and the site's own links and sidebar entries still find it. If a page of the export has that URL
already, as an index has that of a Hugo `_index.md`, it carries the old anchors instead.

For example, the old `docs/api.md` has the same URL as the exported `docs/api/index.md`, which is then its "carrier".
"""

import os
from collections import defaultdict
from collections.abc import Iterator
from functools import cached_property
from itertools import chain
from pathlib import Path

from jinja2 import Environment

from apiglot.commands.publishing.exports.destinations import find_destination
from apiglot.commands.publishing.exports.hand_edited import KEEP_FRONT_MATTER, find_hand_edited, keep_front_matter
from apiglot.commands.publishing.exports.layouts import lay_out_export
from apiglot.config import Output
from apiglot.document.structure.forwarding import ForwardingPage, build_forwarding_pages
from apiglot.files.ownership import is_generated_page, plan_output, read_file_list
from apiglot.files.ownership.file_lists import file_list_name
from apiglot.files.plan import Plan, locate_errors_in, read_files, refuse_to_overwrite, relative_path
from apiglot.workspace.docs_folders import find_docs_folder, is_in_sphinx_site
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState
from apiglot.writers.exports.forwarding import move_locations, place_old_anchors, render_export_forwarding
from apiglot.writers.exports.hugo_layout import INDEX_FILE
from apiglot.writers.pages.forwarding import is_forwarding_page
from apiglot.writers.templates import create_environment

_OTHER_SUFFIXES = (".rst", ".mdx", ".markdown")
"""A page with one of these has the same URL as the `.md` file beside it."""


class _Export:
    """One export in one language, as the target of the adopted pages in its docs folder."""

    def __init__(self, project: ProjectState, output: Output, locale: str, root: Path) -> None:
        destination = find_destination(root, output, locale)
        folder = root / destination.folder
        self._project = project
        self._format = output.format
        self.is_absolute = Path(output.folder).is_absolute()
        self._is_one_file = output.format == "markdown" and output.by == "all"
        self.locale = locale
        self.folder = folder.resolve()
        self.docs = find_docs_folder(folder, project)
        layout = lay_out_export(project, output)
        folder_in_docs = self.folder.relative_to(self.docs).as_posix()
        self._locations = move_locations(layout.locations, folder_in_docs, destination.name)
        self.named_file = (self.folder / destination.name).relative_to(self.docs).as_posix() if destination.name else ""
        """The only file, relative to the docs folder, if the user has named it."""
        self._files_by_url = {_derive_url(location.file): location.file for location in self._locations.values()}
        pages = build_forwarding_pages(project.adoption, project.visible, layout.outline, project.config)
        # If an exported page has the old URL, only the old anchors need forwarding.
        forwarded = [page for page in pages if page.has_anchors or not self.find_carrier(page)]
        self.pages = forwarded if self._locations else []

    def find_carrier(self, page: ForwardingPage) -> str:
        """Return the exported file that has the URL of an old page, relative to the docs folder, or ""."""
        return self._files_by_url.get(_derive_url(page.src_uri), "")

    def find_obstacle(self, page: ForwardingPage) -> str:
        """Return why a page cannot be forwarded, with the remedy, or "" if it can."""
        carrier = self.find_carrier(page)
        is_replaceable = is_generated_page if carrier else is_forwarding_page
        content = read_files(self.docs, [page.src_uri]).get(page.src_uri)
        if content is not None and not is_replaceable(content):
            return f"the old page is still there; {_advise_replacing(page.src_uri, has_carrier=bool(carrier))}"
        for old_file in map((self.docs / page.src_uri).with_suffix, _OTHER_SUFFIXES):
            if old_file.is_file():
                return f"the old page {old_file.name} is still there; delete it and export again"
        if carrier and find_hand_edited(self.docs, [carrier]):
            return f"your page {carrier} has the same URL; {_advise_replacing(carrier, has_carrier=True)}"
        return ""

    def add_anchors(self, page: ForwardingPage, content: str) -> str:
        """Return the content of a page's carrier with the old anchors."""
        if self._is_one_file:
            content, page = place_old_anchors(content, page, self._locations)
        return f"{content}\n{self.render(page)}" if page.has_anchors else content

    def render(self, page: ForwardingPage) -> str:
        """Return a forwarding page, or the anchors to append to its carrier."""
        file = self.docs / page.src_uri
        return render_export_forwarding(
            page,
            self._format,
            build_document(self._project, self.locale).without_linked_pages(),
            self._jinja,
            self._locations,
            carrier=self.find_carrier(page),
            is_sphinx=is_in_sphinx_site(file.parent, self._project),
            has_children=file.name == INDEX_FILE and self._has_other_pages(file),
        )

    @cached_property
    def _jinja(self) -> Environment:
        return create_environment(self._project.template_folders, self._project.languages.translations(self.locale))

    def _has_other_pages(self, index: Path) -> bool:
        """Return whether the section of a Hugo index has the export, or pages that were not adopted."""
        adopted = {self.docs / src_uri for src_uri in self._project.adoption.pages}
        return self.folder.is_relative_to(index.parent) or not adopted.issuperset(index.parent.rglob("*.md"))


def _advise_replacing(file: str, *, has_carrier: bool) -> str:
    """Say how to let an export replace a file. Deleting a Hugo index would cost its section the title and weight."""
    if Path(file).name != INDEX_FILE:
        return "delete it and export again"
    marks = "`generated_by: apiglot`" if has_carrier else "`generated_by: apiglot`, `forwards_anchors: true`"
    return f"to replace only its text, add {marks} and `{KEEP_FRONT_MATTER}` to its YAML front matter, and export again"


def refuse_to_overwrite_old_page(project: ProjectState, folder: Path, name: str) -> None:
    """Say how to go on if an adopted page still has the name of a single file. It can have text that nothing else has.

    Raises:
        OutputError: The page is still there.
    """
    src_uri = (folder.resolve() / name).relative_to(find_docs_folder(folder, project)).as_posix()
    if src_uri in project.adoption.pages:
        reason = "is the adopted page; delete it and export again, and the new file will have its anchors"
        refuse_to_overwrite(find_hand_edited(folder, [name]), reason)


def add_old_anchors(project: ProjectState, output: Output, locale: str, files: dict[str, str]) -> None:
    """Add the anchors of each adopted page to the export's file that has its URL, if any. This changes `files`."""
    if not project.adoption.pages:
        return
    export = _Export(project, output, locale, project.root)
    for page in export.pages:
        carrier = export.find_carrier(page)
        if carrier and not export.find_obstacle(page):
            path = (export.docs / carrier).relative_to(export.folder).as_posix()
            files[path] = export.add_anchors(page, files[path])


def plan_old_links(
    project: ProjectState, locales: tuple[str, ...], outputs: tuple[Output, ...]
) -> Iterator[tuple[str, Plan]]:
    """Yield each docs folder that has an export and needs forwarding pages, with the changes to them.

    Raises:
        RenderError: The template fails.
    """
    for docs, exports in _group_exports(project, project.root, outputs, locales).items():
        if all(export.locale not in locales for export in exports):
            continue
        files = {}
        for page, export in _pair_pages_with_exports(exports):
            needs_own_file = not export.find_carrier(page)
            if needs_own_file and not export.find_obstacle(page):
                files[page.src_uri] = _read_nearer_forwarding(page, export) or export.render(page)
        name = str(docs) if exports[0].is_absolute else os.path.relpath(docs, project.root.resolve())
        with locate_errors_in(name):
            files = keep_front_matter(docs, files)
            # A named file can take the place of a forwarding page, which must then not be removed.
            named_files = [export.named_file for export in exports]
            plan = plan_output(
                docs, "", "forwarding", files, recognize=lambda: (), has_marker=is_forwarding_page, given_up=named_files
            )
        yield name, plan


def find_unforwarded_pages(project: ProjectState, root: Path, outputs: tuple[Output, ...]) -> Iterator[str]:
    """Yield a warning for each adopted page that an export cannot forward. `outputs` are relative to `root`."""
    for docs, exports in _group_exports(project, root, outputs, project.config.locale_codes).items():
        for page, export in _pair_pages_with_exports(exports):
            if obstacle := export.find_obstacle(page):
                yield f"{relative_path(docs / page.src_uri)}: its links are not forwarded, because {obstacle}"


def _group_exports(
    project: ProjectState, root: Path, outputs: tuple[Output, ...], locales: tuple[str, ...]
) -> dict[Path, list[_Export]]:
    """Return the exports of each docs folder that has forwarding pages, or may need some."""
    exports = defaultdict(list)
    for output in outputs:
        if output.format == "source":
            continue
        for locale in project.config.select_locales(output.locales):
            # The exports of unselected locales compete for the old pages too, if they have their own folders.
            has_own_folder = "{locale}" in output.folder
            if locale not in locales and not has_own_folder:
                continue
            docs = find_docs_folder(root / find_destination(root, output, locale).folder, project)
            if project.adoption.pages or read_file_list(docs, "forwarding"):
                exports[docs].append(_Export(project, output, locale, root))
    return exports


def _pair_pages_with_exports(exports: list[_Export]) -> Iterator[tuple[ForwardingPage, _Export]]:
    """Pair each old page with the nearest export: `de/api.md` with `de/kinds`. Of equally near ones, the first wins."""
    for export in exports:
        for page in export.pages:
            url = export.docs / _derive_url(page.src_uri)
            if _choose_export(page, url, exports) is not export:
                continue
            if not _is_index_of_other_export(url, export) and not _is_other_named_file(page, export):
                yield page, export


def _choose_export(page: ForwardingPage, url: Path, exports: list[_Export]) -> _Export:
    carrying = [export for export in exports if export.find_carrier(page)]
    return max(carrying or exports, key=lambda export: _measure_nearness(url, export.folder))


def _is_index_of_other_export(url: Path, export: _Export) -> bool:
    """Return whether an old URL is now the index of another command's export, which carries its anchors."""
    indexes = read_files(url, ["index.md", INDEX_FILE]).values()
    has_index = any(is_generated_page(index) and not is_forwarding_page(index) for index in indexes)
    return has_index and not url.is_relative_to(export.folder)


def _is_other_named_file(page: ForwardingPage, export: _Export) -> bool:
    """Return whether an old page is now the single file of another command, as when each API group has its own."""
    file = export.docs / page.src_uri
    if page.src_uri == export.named_file or file.name not in (read_file_list(file.parent, "single-file") or ()):
        return False
    content = read_files(file.parent, [file.name]).get(file.name, b"")
    return is_generated_page(content) and not is_forwarding_page(content)


def _read_nearer_forwarding(page: ForwardingPage, export: _Export) -> str:
    """Return a forwarding page as it is if it leads to a nearer export, or else "".

    Without a project, each language can have a command of its own, which knows the other exports only from disk.
    """
    file = export.docs / page.src_uri
    content = read_files(export.docs, [page.src_uri]).get(page.src_uri, b"").decode(errors="replace")
    # For the page `docs/de/api.md` and an export in `docs/kinds`, any export below `docs/de` is nearer.
    shared_depth = _measure_nearness(file, export.folder)
    nearer_folder = Path(*file.parts[: shared_depth + 1])
    for file_list in chain(*(nearer_folder.rglob(file_list_name(writer)) for writer in ("export", "single-file"))):
        link = Path(os.path.relpath(file_list.parent, file.parent)).as_posix()
        is_in_that_export = link == "."
        # The page links to that export in Markdown, as in `(kinds/...)`, or in a quoted string.
        if is_in_that_export or f"({link}/" in content or f'"{link}/' in content:
            return content
    return ""


def _measure_nearness(first: Path, second: Path) -> int:
    """Return the number of leading components that two paths share."""
    return len(Path(os.path.commonpath([first, second])).parts)


def _derive_url(file: str) -> str:
    """Return `api` for `api.md`, `api/index.md` and Hugo's `api/_index.md`."""
    folder, _, name = file.rpartition("/")
    return folder if name in ("index.md", INDEX_FILE) else file.removesuffix(".md")
