"""Save drafts during a run, without overwriting what a translator has saved meanwhile."""

from functools import partial

from apiglot.files.locking import write_project
from apiglot.files.plan import plan_files, retry_if_changed
from apiglot.files.writing import apply_plan
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.machine.batches import Task
from apiglot.i18n.merging.archive import MANAGED_FLAGS, add_to_archive
from apiglot.i18n.merging.provenance import may_be_persons_text
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.stored_entries import interpret_entries
from apiglot.i18n.po.updating import update_po
from apiglot.workspace.state import ProjectState

LOCK_TIMEOUT = 60.0


class DraftStore:
    """Collects the drafts of one locale, and writes them to its PO files. The project is locked only meanwhile."""

    def __init__(self, project: ProjectState, locale: str) -> None:
        self.saved: list[PoEntry] = []
        self.discarded = 0
        """The number of drafts whose entry someone changed during the run."""
        self._project = project
        self._locale = locale
        self._unsaved: dict[str, list[tuple[PoEntry, PoEntry]]] = {}
        """(original entry, draft), by domain."""

    def add(self, task: Task, draft: PoEntry) -> None:
        """Keep a draft for the next `save`."""
        self._unsaved.setdefault(task.catalog.domain, []).append((task.entry, draft))

    def save(self) -> None:
        """Write the new drafts. A person's text that one replaces moves to the archive."""
        for domain in list(self._unsaved):
            with write_project(self._project.root, LOCK_TIMEOUT):
                retry_if_changed(partial(self._save_domain, domain, self._unsaved[domain]))
            del self._unsaved[domain]

    def _save_domain(self, domain: str, answers: list[tuple[PoEntry, PoEntry]]) -> None:
        # Read the file again: a translator may have saved it since the run began.
        data, catalog = self._read(domain)
        current = {key: _translator_input(entry) for key, entry in catalog.by_key.items()}
        untouched = [(old, draft) for old, draft in answers if current.get(old.key) == _translator_input(old)]
        if outdated := [old for old, _ in untouched if may_be_persons_text(old)]:
            archive_data, archive = self._read(ARCHIVE)
            self._write(archive_data, add_to_archive(archive, outdated))
        if drafts := {draft.key: draft for _, draft in untouched}:
            filled = catalog.mapped(lambda entry: entry if entry.obsolete else drafts.get(entry.key, entry))
            self._write(data, filled)
        self.saved += drafts.values()
        self.discarded += len(answers) - len(untouched)

    def _read(self, domain: str) -> tuple[bytes | None, Catalog]:
        layout = self._project.languages.layout
        where = layout.po_path(self._locale, domain)
        if not (self._project.root / where).exists():
            return None, layout.po(self._locale, domain, ())
        data = (self._project.root / where).read_bytes()
        stored = interpret_entries(read_po(data, where, domain, self._locale))
        stored = self._project.languages.settle_english_copies(stored)
        return data, layout.po(self._locale, domain, stored.entries, stored)

    def _write(self, data: bytes | None, catalog: Catalog) -> None:
        existing = {} if data is None else {catalog.where: data}
        parsed_files = dict(self._project.languages.catalogs.contents)
        plan = plan_files({catalog.where: update_po(data, catalog)}, existing, taken_in=parsed_files)
        apply_plan(plan, self._project.root)


def _translator_input(entry: PoEntry) -> tuple[object, ...]:
    """Return the parts of an entry that a translator can edit."""
    return entry.forms, entry.notes, frozenset(entry.flags) - MANAGED_FLAGS
