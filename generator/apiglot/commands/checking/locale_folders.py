"""Find translations in the locales folder that Apiglot does not read."""

from collections.abc import Iterator, Mapping

from apiglot.config import FILE_NAME, is_locale_code
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.files.plan import read_tree
from apiglot.i18n.catalogs.own_catalogs import CatalogFile, select_own_files
from apiglot.i18n.catalogs.shared import list_shared_files
from apiglot.i18n.checks.unread_copies import check_unread_copies
from apiglot.i18n.migrations.repository_copies import BUILT_IN_FOLDER, is_repository_copy
from apiglot.i18n.po.entries import MessageKey
from apiglot.i18n.po.headers import primary_language
from apiglot.workspace.state import ProjectState

_ANY_LOCALE = "und"
"""The code of BCP 47 for an undetermined language."""


def check_locale_folders(project: ProjectState) -> Iterator[Finding]:
    """Report the folders of unlisted locales, and PO files and glossaries in the wrong place."""
    yield from check_unread_copies(project.languages.catalogs)
    layout = project.languages.layout
    reported = set()
    for path in _list_own_files(project):
        folder, _, rest = path.partition("/")
        is_in_folder = bool(rest)
        if is_in_folder and folder not in layout.locales:
            if folder not in reported:
                reported.add(folder)
                yield _report_folder(project, folder)
            continue
        locale = folder if is_in_folder else "<locale>"
        stem, _, suffix = path.rpartition("/")[2].rpartition(".")
        expected = layout.glossary_path(locale) if suffix.lower() == "csv" else layout.po_path(locale, stem)
        where = f"{layout.folder}/{path}"
        if where != expected:
            yield create_finding("locale-unread", where, f"this file is not read; move its content to {expected}")


def _list_own_files(project: ProjectState) -> Iterator[str]:
    """Yield Apiglot's PO files and glossaries in the locales folder, except the built-in and shared catalogs."""
    name = project.languages.layout.folder
    folder = project.root / name
    shared = {file.resolve() for file in list_shared_files(project.root, project.config.translations.shared)}
    files = read_tree(folder, suffixes=(".po", "glossary.csv"), any_case=True)
    foreign = find_foreign_catalogs(project, {f"{name}/{path}": files[path] for path in files})
    for path in files:
        is_built_in = path.startswith(f"{BUILT_IN_FOLDER}/") and is_repository_copy(folder)
        is_foreign = f"{name}/{path}" in foreign
        if not (is_built_in or is_foreign) and (folder / path).resolve() not in shared:
            yield path


def find_foreign_catalogs(project: ProjectState, files: Mapping[str, bytes]) -> set[str]:
    """Return the POT and PO files of other programs: the known ones, and those among `files` that were not read yet."""
    catalogs = project.languages.catalogs
    known = {*catalogs.foreign, *dict(catalogs.contents)}
    unread = []
    for path, content in files.items():
        is_catalog = path.lower().endswith((".po", ".pot"))
        if is_catalog and path not in known:
            locale = "" if path.endswith(".pot") else _ANY_LOCALE
            unread.append(CatalogFile(path, locale, content))

    def find_keys(domain: str) -> list[MessageKey]:
        pots = [pot for pot in catalogs.pots if pot.domain == domain]
        return [key for pot in pots for key in pot.by_key]

    apiglot_files = select_own_files(unread, find_keys)
    return {*catalogs.foreign, *(file.where for file in unread if file not in apiglot_files)}


def _report_folder(project: ProjectState, folder: str) -> Finding:
    """Return the finding for a folder that is not that of a listed locale."""
    layout = project.languages.layout
    where = f"{layout.folder}/{folder}"
    if _is_removed_language(project, folder):
        advice = f"{FILE_NAME} does not list {folder!r}, so these translations are kept but not used"
        advice += "; add it to `locales` to publish them, or delete the folder"
        return create_finding("locale-unread", where, advice, severity="notice")
    return create_finding("locale-unread", where, _advise(folder, layout.locales))


def _is_removed_language(project: ProjectState, folder: str) -> bool:
    """Tell a language that was once in `locales` from a misnamed folder, or from one that a translator has added."""
    layout = project.languages.layout
    # `sync` gives each language a glossary. A translation tool adds only PO files.
    if not is_locale_code(folder) or not (project.root / layout.glossary_path(folder)).is_file():
        return False
    for locale in layout.locales:
        if primary_language(locale) != primary_language(folder):
            continue
        # After `pt` became `pt-BR`, the translations are still needed.
        entries = (entry for catalog in project.languages.catalogs.of(locale) for entry in catalog.entries)
        if not any(entry.translated for entry in entries):
            return False
    return True


def _advise(folder: str, locales: tuple[str, ...]) -> str:
    spelling = folder.lower().replace("_", "-")
    similar = [locale for locale in locales if locale.lower().replace("_", "-") == spelling]
    similar += [locale for locale in locales if primary_language(locale) == primary_language(folder)]
    fix = (
        f"move its translations to the {similar[0]!r} folder"
        if similar
        else "add it to `locales`, or delete the folder"
    )
    return f"this folder is not read, because {FILE_NAME} does not translate into {folder!r}; {fix}"
