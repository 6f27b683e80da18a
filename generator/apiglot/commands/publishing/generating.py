"""Plan the Markdown pages under docs/ and the exports for other sites. Nothing is written here."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from apiglot.config import Output
from apiglot.document.localize import Document
from apiglot.document.sitemap import ROOT
from apiglot.file_plan import Plan, is_generated_page, own_directories, plan_files, read_tree
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState
from apiglot.writers.export import export_files
from apiglot.writers.mkdocs import PARTIALS, MkDocsWriter
from apiglot.writers.templates import create_environment


def create_writer(project: ProjectState, document: Document) -> MkDocsWriter:
    """Return the writer of a Document's pages, which uses the project's template overrides."""
    return MkDocsWriter(document, create_environment(project.template_folders, document.locale.translations))


def render_pages(project: ProjectState, locale: str) -> dict[str, str]:
    """Return the Markdown of a locale's pages and partials, by path relative to docs/.

    Raises:
        RenderError: a template fails.
        CatalogError: a catalog cannot be read.
    """
    writer = create_writer(project, build_document(project, locale))
    return {f"{locale}/{path}": text for path, text in writer.render_all()}


def plan_exports(
    project: ProjectState, locales: tuple[str, ...], outputs: tuple[Output, ...]
) -> Iterator[tuple[str, Plan]]:
    """Yield the folder and the file changes of each export in each locale.

    Raises:
        RenderError: a template fails.
        CatalogError: a catalog cannot be read.
        OutputError: a generated page would overwrite a hand-written file.
    """
    for locale in locales:
        document = build_document(project, locale)
        jinja = create_environment(project.template_folders, document.locale.translations)
        for output in outputs:
            folder = output.folder.replace("{locale}", locale)
            files = export_files(output.format, document, output.by, jinja)
            existing = read_tree(project.root / folder, suffixes=(".md",))
            yield folder, plan_files(files, existing, is_generated_page)


def pages_plan(project: ProjectState, locales: tuple[str, ...]) -> Plan:
    """Plan the changes that `generate` makes to docs/. Only generated files are changed or removed.

    Raises:
        RenderError: a template fails.
        CatalogError: a catalog cannot be read.
        OutputError: a generated page would overwrite a hand-written file.
    """
    desired: dict[str, str] = {}
    for locale in locales:
        desired |= render_pages(project, locale)
    return plan_docs(project, locales, desired)


def plan_docs(project: ProjectState, locales: tuple[str, ...], desired: Mapping[str, str]) -> Plan:
    """Plan the changes that make `desired` the only generated pages of the given locales.

    Raises:
        OutputError: a generated page would overwrite a hand-written file.
    """
    folders = [f"{locale}/{folder}" for locale in locales for folder in (ROOT, PARTIALS)]
    existing = read_tree(project.root / project.config.paths.docs, *folders, suffixes=(".md",))
    partials = own_directories(*(f"{locale}/{PARTIALS}" for locale in locales))
    return plan_files(
        desired, existing, lambda path, content: partials(path, content) or is_generated_page(path, content)
    )
