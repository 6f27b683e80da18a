"""Plan the exports and the translated documents of `generate`. Nothing is written here."""

import posixpath
from collections.abc import Collection, Iterator, Mapping
from functools import cache, partial
from itertools import product
from pathlib import Path

from apiglot.commands.publishing.exports.destinations import find_destination
from apiglot.commands.publishing.exports.hand_edited import find_hand_edited, keep_front_matter, plan_removals
from apiglot.commands.publishing.exports.layouts import ExportLayout, lay_out_export
from apiglot.commands.publishing.exports.old_links import add_old_anchors, plan_old_links, refuse_to_overwrite_old_page
from apiglot.commands.publishing.unlisted_pages import (
    find_unlisted_exports,
)
from apiglot.config import Output
from apiglot.document.localize import Document, localize
from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page, plan_output, plan_single_file
from apiglot.files.plan import Plan, locate_errors_in, merge_plans, read_tree, refuse_to_overwrite
from apiglot.fragments.theme_strings import load_attributions
from apiglot.harvest.record import digest_page, read_harvested
from apiglot.workspace.docs_folders import is_in_sphinx_site
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState
from apiglot.writers.exports.export import SINGLE_FILE, export_files
from apiglot.writers.exports.sphinx import adapt_to_sphinx
from apiglot.writers.templates import create_environment

_OPERATIONS = "operations"
_INDEX_NAMES = ("index.md", "_index.md")
_HUGO_SETTINGS = ("hugo.*", "config.toml", "config/_default")


def plan_exports(
    project: ProjectState, locales: tuple[str, ...], outputs: tuple[Output, ...], *, replace_harvested: bool = False
) -> Iterator[tuple[str, Plan]]:
    """Yield the folder and the plan of each export in each of its locales, then those of the forwarding pages.

    With `replace_harvested`, the hand-edited pages that `harvest` has read give way to the export. If they have text
    that no catalog has, the locales folder comes first, with the changes that archive it.

    Raises:
        RenderError: a template fails.
        CatalogError: a catalog cannot be read.
        ConfigError: an export names a locale that the project does not have, or has one folder for several.
        OutputError: a generated page would overwrite a hand-written file.
    """
    for output in outputs:
        exported = set(locales).intersection(project.config.select_locales(output.locales))
        if "{locale}" not in output.folder and len(exported) > 1:
            raise ConfigError("has no {locale}; each language needs its own folder", where=output.folder)

    source_plans = []
    replaced_documents = {}
    if source_outputs := [output for output in outputs if output.format == "source"]:
        from apiglot.commands.publishing.documents.source_export import SourceExport  # noqa: PLC0415 - it loads the importers

        export = SourceExport(project, replace_harvested=replace_harvested)
        source_plans = list(export.plan(source_outputs, locales))
        replaced_documents = export.replacements

    page_outputs = tuple(output for output in outputs if output.format != "source")
    plans = list(_plan_each_export(project, locales, page_outputs, replace_harvested=replace_harvested))
    if replace_harvested or replaced_documents:
        from apiglot.commands.publishing.exports.archiving import plan_archiving  # noqa: PLC0415 - loads the harvester

        archives = []
        for locale in locales:
            exports = [plan for plan_locale, _folder, plan in plans if plan_locale == locale]
            archives.append(plan_archiving(project, locale, exports, replaced_documents.get(locale, ())))
        if archiving := merge_plans(*archives):
            yield project.config.paths.locales, archiving
    yield from source_plans
    yield from ((folder, plan) for _, folder, plan in plans)
    yield from plan_old_links(project, locales, page_outputs)


def _plan_each_export(
    project: ProjectState, locales: tuple[str, ...], outputs: tuple[Output, ...], *, replace_harvested: bool
) -> Iterator[tuple[str, str, Plan]]:
    """Yield the locale, the folder and the file changes of each export."""
    lay_out = cache(partial(lay_out_export, project))
    destinations = {}
    for locale, output in product(locales, outputs):
        if locale in project.config.select_locales(output.locales):
            destinations[locale, output] = find_destination(project.root, output, locale)

    for (locale, output), (folder, name) in destinations.items():
        root = project.root / folder
        files = render_export(project, build_document(project, locale), output, lay_out(output))
        if name:
            if not files:  # The API is empty.
                continue
            files = {name: files[SINGLE_FILE]}
        if output.format == "markdown" and is_in_sphinx_site(root, project):
            files = {path: adapt_to_sphinx(page) for path, page in files.items()}
        add_old_anchors(project, output, locale, files)
        for handwritten_index in find_hand_edited(root, lay_out(output).list_indexes()):
            del files[handwritten_index]
        harvested = read_harvested(project.root, project.config.paths.locales, locale)
        with locate_errors_in(folder):
            files = keep_front_matter(root, files)
            replaceable = _find_replaceable(root, files, harvested, replace_harvested=replace_harvested)
            if name:
                siblings = [other.name for other in destinations.values() if other.name and other.folder == folder]
                plan = _plan_named_file(project, root / name, files[name], siblings, replaceable)
            else:
                plan = _plan_folder(project, output, root, files, replaceable)
                if harvested and replace_harvested:
                    plan = merge_plans(plan, plan_removals(root, harvested, files))
        yield locale, folder, plan


def render_export(project: ProjectState, document: Document, output: Output, layout: ExportLayout) -> dict[str, str]:
    """Return the files of one export, in the language of a Document."""
    if layout.outline is not document.outline:
        document = localize(layout.outline, document.locale)
    document = document.without_linked_pages()
    jinja = create_environment(project.template_folders, document.locale.translations)
    attributions = load_attributions(document.locale.translations.locale, project.root)
    return export_files(
        output.format, document, output.by, jinja, locations=layout.locations, attributions=attributions
    )


def _plan_named_file(
    project: ProjectState, file: Path, content: str, siblings: Collection[str], replaceable: Collection[str]
) -> Plan:
    """Plan a single file whose name the user chose. `siblings` are the other such files of its folder."""
    if file.name not in replaceable:
        refuse_to_overwrite_old_page(project, file.parent, file.name)
    return plan_single_file(file.parent, file.name, content, siblings=siblings, taken_in=replaceable)


def _plan_folder(
    project: ProjectState, output: Output, root: Path, files: Mapping[str, str], replaceable: Collection[str]
) -> Plan:
    """Plan an export that has a folder of its own. `replaceable` has the hand-edited pages that may give way."""
    recognize = partial(_find_exported_pages, root)
    unlisted = partial(find_unlisted_exports, project, output, root, recognize)
    return plan_output(
        root,
        "",
        "export",
        files,
        recognize=recognize,
        find_unlisted=unlisted,
        has_marker=is_generated_page,
        taken_in=replaceable,
    )


def _find_replaceable(
    root: Path, files: Collection[str], harvested: Collection[str], *, replace_harvested: bool
) -> Collection[str]:
    """Return the hand-edited pages that `files` replace: only on request, and only if `harvested` has their digests.

    Raises:
        OutputError: In a locale with harvested pages, another hand-edited page is in the way.
    """
    if not harvested:
        return ()
    in_the_way = find_hand_edited(root, files)
    replaceable = {path for path, content in in_the_way.items() if digest_page(content) in harvested}
    refuse_to_overwrite(
        in_the_way.keys() - replaceable,
        "is hand-edited and was not harvested as it is now; run `apiglot harvest` on it, or move or delete it",
    )
    if not replace_harvested:
        refuse_to_overwrite(replaceable, "is hand-edited; to replace it, run `apiglot generate --replace-harvested`")
    return replaceable


def find_misplaced_exports(root: Path, outputs: tuple[Output, ...]) -> Iterator[str]:
    """Yield a warning for each export that is in a Hugo site, but in a layout that Hugo cannot publish."""
    for output in outputs:
        if output.format == "markdown" and output.by != "all" and _is_in_hugo_site((root / output.folder).resolve()):
            yield f"{output.folder}: Hugo drops pages or links of this format; use the format hugo, or a single file"


def _is_in_hugo_site(folder: Path) -> bool:
    sites = [path.parent for path in (folder, *folder.parents) if path.name == "content"]
    for site in sites:
        for pattern in _HUGO_SETTINGS:
            if any(site.glob(pattern)):
                return True
    return False


def _find_exported_pages(root: Path) -> list[str]:
    """Recognize an export by its layout: pages at the top and, if it has an index, in the folders of its groups."""
    pages = {path for path, content in read_tree(root, suffixes=(".md",)).items() if is_generated_page(content)}
    indexed_folders = {posixpath.dirname(path) for path in pages if posixpath.basename(path) in _INDEX_NAMES}
    if "" not in indexed_folders:  # The top has no index.
        return [path for path in pages if "/" not in path]

    # With `v2/apps/index.md` or `v2/operations/pets.md`, the folder `v2` is the top of another export.
    other_exports = {folder.partition("/")[0] for folder in indexed_folders if "/" in folder}
    other_exports |= {path.partition("/")[0] for path in pages if f"/{_OPERATIONS}/" in path}
    folders = {*indexed_folders, _OPERATIONS} - other_exports
    return [path for path in pages if "/" not in path or path.partition("/")[0] in folders]
