"""Archive the text of hand-edited pages and documents before an export replaces them."""

from collections.abc import Iterable, Sequence

from apiglot.commands.publishing.exports.hand_edited import iter_replaced
from apiglot.files.plan import Plan, plan_files
from apiglot.harvest.document_leftovers import ReplacedDocument, collect_document_leftovers
from apiglot.harvest.leftovers import StoredText, collect_leftovers
from apiglot.harvest.pages.files import decode_page
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.archive import add_to_archive
from apiglot.i18n.po.updating import update_po
from apiglot.workspace.state import ProjectState


def plan_archiving(
    project: ProjectState, locale: str, exports: Iterable[Plan], documents: Sequence[ReplacedDocument]
) -> Plan:
    """Plan archiving the text that would be lost when `exports` replace hand-edited pages, or `documents` are replaced.

    The plan's paths are relative to the locales folder.

    Raises:
        CatalogError: A catalog cannot be read.
    """
    pages = [page for plan in exports for page in iter_replaced(plan)]
    if not pages and not documents:
        return Plan()
    languages = project.languages
    catalogs = languages.catalogs.readable()
    names: list[str] = []
    for definition in project.api.definitions():
        names += (definition.name, *(field.name for field in definition.fields))
    stored = StoredText(catalogs.of(locale), names)
    leftovers = [collect_leftovers(path, decode_page(content)[0], stored) for path, content in pages]
    if documents:
        leftovers += collect_document_leftovers(documents, list(catalogs.of(locale)))
    if not any(leftovers):
        return Plan()

    old = next((catalog for catalog in catalogs.of(locale) if catalog.domain == ARCHIVE), None)
    archive = languages.layout.po(locale, ARCHIVE, old.entries if old else (), old)
    content = dict(catalogs.contents).get(archive.where)
    path = archive.where.removeprefix(f"{languages.layout.folder}/")
    desired = {path: update_po(content, add_to_archive(archive, filter(None, leftovers)))}
    existing = {} if content is None else {path: content}
    return plan_files(desired, existing, taken_in=existing)
