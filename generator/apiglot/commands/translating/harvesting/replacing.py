"""Empty the outdated and held-back entries for which a harvest has a verified text, and keep what they had."""

from collections.abc import Mapping, Sequence

from apiglot.harvest.results import Candidate
from apiglot.harvest.storing import gives_way
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.archive import add_to_archive
from apiglot.i18n.merging.provenance import restore_original
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.workspace.languages import ProjectLanguages


def make_way(
    languages: ProjectLanguages,
    locale: str,
    catalogs: Sequence[Catalog],
    candidates: Mapping[MessageKey, Sequence[Candidate]],
) -> tuple[Catalog, ...]:
    """Return the catalogs of all locales, in which the entries of one that give way to a candidate are empty.

    A text for earlier English goes to the archive. That holds no message that is in use, so a comment quotes any other.
    """
    own = {catalog.domain: catalog for catalog in catalogs if catalog.locale == locale}
    archive = own.pop(ARCHIVE, None) or languages.layout.po(locale, ARCHIVE, (), None)
    in_use = {key: entry for catalog in own.values() for key, entry in catalog.by_key.items()}
    context = languages.check_context(locale)
    to_archive = []

    def empty(entry: PoEntry) -> PoEntry:
        if entry.obsolete or entry.key not in candidates:
            return entry
        best = candidates[entry.key][0]
        if not gives_way(entry, best, context):
            return entry
        original = restore_original(entry)
        record = in_use.get(original.key) or archive.by_key.get(original.key)
        if record and record.is_withdrawn:
            return entry  # Someone doubted the text before it became outdated.
        emptied = entry.without_text().without_alternatives(best.msgstr)
        if original.key in in_use:
            return emptied.with_alternatives(*entry.forms)
        if record is None or record.forms != entry.forms:
            to_archive.append(original)
        return emptied

    changed = {catalog.where: catalog.mapped(empty) for catalog in own.values()}
    if to_archive:
        changed[archive.where] = add_to_archive(archive, to_archive)
    return tuple(({catalog.where: catalog for catalog in catalogs} | changed).values())
