"""Read an entry of the build cache if its inputs are the same, or else compute and store it.

Each entry has two digests. If `model` differs, the entry is useless. If only `key` differs, as after an edit of a PO
file, the entry is outdated, but its unchanged parts can be reused.
"""

import os
from collections.abc import Callable
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from apiglot.cache import InputFiles, digest, digest_values, read_entry, write_entry
from apiglot.commands.publishing.cache.models import dump_parsed_model, restore_parsed_model
from apiglot.document.linked_pages import list_linked_paths
from apiglot.i18n.po.entries import MessageKey
from apiglot.record import Record
from apiglot.site.records import MIKE_VERSION
from apiglot.workspace.languages import ProjectLanguages
from apiglot.workspace.linked_pages import find_linked_pages
from apiglot.workspace.state import path_in_repository

if TYPE_CHECKING:
    from apiglot.workspace.state import ProjectState


class CacheEntry(Record, frozen=True, kw_only=True):
    """The digests that every entry has."""

    model: str = ""
    """A digest of the inputs of all locales: settings, model, examples and templates."""
    key: str = ""
    """A digest of the entry's other inputs, such as the catalogs of its locale."""
    links: tuple[str, ...] = ()
    """The paths that the model's descriptions link to. They are stored, so that the model need not be parsed."""
    linked_pages: str = ""
    """A digest of the hand-written pages at those paths. If it differs, the entry is useless."""


class _Model(CacheEntry, frozen=True, kw_only=True):
    parsed: bytes
    built_in: dict[str, dict[MessageKey, str]]
    """The built-in translations of the model's messages, by locale."""


class CacheEntries:
    """The build cache, as one command uses it."""

    def __init__(self, project: ProjectState, *, is_read_only: bool = False) -> None:
        """With `is_read_only`, use the cache but do not update it."""
        self.is_read_only = is_read_only
        # A project that reads its sources directly lives in a temporary directory.
        self.is_enabled = not project.reads_sources_directly
        self._project = project
        self._is_model_loaded = False
        self._files: InputFiles | None = None
        self._linked_pages: dict[tuple[str, ...], str] = {(): ""}
        """The results of `_describe_linked_pages`."""

    def load_model(self) -> None:
        """Set the project's model, outline and built-in translations from the cache, storing them there if needed."""
        project = self._project
        # Without translations, whatever outdates the pages also outdates this entry.
        if self._is_model_loaded or not self.is_enabled or not project.languages.targets:
            return
        entry = self.read(_Model, "model")
        self._is_model_loaded = True
        languages = project.languages
        if entry is None:
            if self.is_read_only:
                return
            built_in = {code: languages.built_in(code) for code in languages.targets}
            entry = self._store("model", _Model(parsed=dump_parsed_model(project), built_in=built_in))
        # Page keys omit an attribute that is its default object, but not a restored copy of that default. Restoring a
        # new entry too gives this build the same keys as the next.
        restore_parsed_model(project, entry.parsed)
        languages.supply_built_in(entry.built_in)

    def load[AnyEntryT: CacheEntry](
        self,
        kind: type[AnyEntryT],
        name: str,
        locales: tuple[str, ...],
        compute: Callable[[AnyEntryT | None], AnyEntryT],
        setting: str = "",
    ) -> AnyEntryT:
        """Return an entry from the cache, or else compute and store it.

        Args:
            kind: The entry's class.
            name: The entry's name.
            locales: The locales whose catalogs the entry depends on.
            compute: Gets the outdated entry if that was made from the same model.
            setting: Any further input.
        """
        if not self.is_enabled:
            return compute(None)
        previous = self.read(kind, name)
        key = digest_values(self._describe_catalogs(locales), setting)
        if previous and previous.key == key:
            return previous
        self.load_model()
        links = previous.links if previous else list_linked_paths(self._project.outline.commonmark)
        linked_pages = self._describe_linked_pages(links)
        return self._store(name, replace(compute(previous), key=key, links=links, linked_pages=linked_pages))

    def read[AnyEntryT: CacheEntry](self, kind: type[AnyEntryT], name: str) -> AnyEntryT | None:
        """Return a stored entry if it was made from the current model, even with other catalogs."""
        model_key = self._model_key
        entry = read_entry(self._project.root, name, kind)
        if entry is None or entry.model != model_key:
            return None
        return entry if entry.linked_pages == self._describe_linked_pages(entry.links) else None

    def _describe_linked_pages(self, links: tuple[str, ...]) -> str:
        if links not in self._linked_pages:
            root, config = self._project.root, self._project.config
            self._linked_pages[links] = digest_values(
                [find_linked_pages(root, config, links, code).files for code in config.locale_codes]
            )
        return self._linked_pages[links]

    def _store[AnyEntryT: CacheEntry](self, name: str, entry: AnyEntryT) -> AnyEntryT:
        entry = replace(entry, model=self._model_key)
        if not (self.is_read_only or self.track_files().were_modified()):
            write_entry(self._project.root, name, entry)
        return entry

    @cached_property
    def _model_key(self) -> str:
        project = self._project
        model = [(path, digest(content)) for path, content in project.model_files.items()]
        templates = self._select_digests(project.root / project.config.paths.templates)
        # Links to PO files start at the top of the repository, and have no line in a published version.
        links = path_in_repository(project.root) if project.config.repo_url else "", bool(os.environ.get(MIKE_VERSION))
        return digest_values(msgspec.to_builtins((project.config, project.samples)), model, templates, links)

    def _describe_catalogs(self, locales: tuple[str, ...]) -> list[tuple[str, str]]:
        """Return the digests of the files, without the PO files of the locales other than the given ones."""
        folder = self._project.root / self._project.config.paths.locales
        skipped: set[str] = set()
        for locale in self._project.languages.targets:
            if locale not in locales:
                skipped.update(self._select_digests(folder / locale / "LC_MESSAGES"))
        return [(path, content) for path, content in self.track_files().digests.items() if path not in skipped]

    def _select_digests(self, folder: Path) -> dict[str, str]:
        prefix = f"{folder}{os.sep}"
        return {path: content for path, content in self.track_files().digests.items() if path.startswith(prefix)}

    def track_files(self, *, rereads_catalogs: bool = True) -> InputFiles:
        """Return the digests of the templates and catalogs. The first call computes them, and renews `languages`."""
        if self._files is None:
            root, config = self._project.root, self._project.config
            files = InputFiles()
            for folder in (config.paths.templates, config.paths.locales):
                files.add(files.list_folder(root / folder))
            files.add_shared_catalogs(root, config.translations.shared)
            self._files = files
            if rereads_catalogs and not self.is_read_only:
                # An entry must be made from the files that its key describes, and not from an earlier reading.
                self._project.languages = ProjectLanguages(self._project)
        return self._files
