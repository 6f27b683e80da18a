"""A project that reads its sources directly and has no directory of its own."""
# ruff: noqa: PLC0415 - each method imports its own stage, so that only `build` pays for loading MkDocs

from __future__ import annotations

import shutil
import tempfile
import weakref
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from apiglot.config import FILE_NAME, Output, require_choice
from apiglot.errors import ConfigError, ModelError
from apiglot.files.plan import File, Plan, plan_files, read_files, read_tree
from apiglot.files.stamps import stamp_files
from apiglot.files.writing import apply_plan
from apiglot.i18n.extraction.contexts import Contexts
from apiglot.model.overlays.adoption import IN_MODEL, STANDALONE
from apiglot.model.storage.encoding import decode_unicode
from apiglot.model.views.syntax import list_rest_sources
from apiglot.project.on_disk import Project
from apiglot.workspace.state import ProjectState

if TYPE_CHECKING:
    from apiglot.commands.checking.runner import CheckPart
    from apiglot.commands.publishing.previewing import Regeneration
    from apiglot.i18n.checks.finding import Finding
    from apiglot.site.records import BuildReport, Site
    from apiglot.sources import InputFile


class MemoryProject(Project):
    """Keeps the model in memory until a step needs files, then writes it to a temporary directory."""

    reads_sources_directly = True

    def __init__(
        self, sources: Sequence[str | Path], settings: Mapping[str, object], adopted: str | Path = STANDALONE
    ) -> None:
        from apiglot.commands.importing.in_memory import import_in_memory, read_given_sources, resolve_settings

        text = resolve_settings(settings)
        root = Path(tempfile.mkdtemp(prefix="apiglot-"))
        weakref.finalize(self, shutil.rmtree, root, ignore_errors=True)
        (root / FILE_NAME).write_text(text, encoding="utf-8")
        super().__init__(root)
        self._sources, self._settings = tuple(map(str, sources)), settings
        self._adoption_name, self._adoption_file = str(adopted), Path(adopted).absolute()
        documents = read_given_sources(ProjectState(root), self._sources)
        self.imported, self.status_lines = import_in_memory(ProjectState(root), documents)
        """The model, and one line for each input that the import skipped."""
        self.notices = tuple(line.text for line in self.status_lines)
        self.overlays = ()
        self.contexts = Contexts(self.config.splits)
        # Standard input and pipes cannot be read again.
        rest_sources = list_rest_sources(self.imported)
        self._rest_documents = tuple(each for each in documents if each.source in rest_sources)
        self._is_model_written = False

    @property
    def adoption_file(self) -> Path:
        """The file that `adopt` writes, which outlives the temporary directory."""
        return self._adoption_file

    @property
    def adoption_name(self) -> str:
        """The name of that file in messages."""
        return self._adoption_name

    def read_adoption_text(self) -> str:
        """Return the text of that file, or "" if there is none."""
        file = self.adoption_file
        content = read_files(file.parent, [file.name]).get(file.name, b"")
        return decode_unicode(content, where=self.adoption_name, error=ModelError)

    @cached_property
    def model_files(self) -> Mapping[str, bytes]:
        """The model as files. `build` and `generate` do not need them, which saves writing the YAML."""
        self._write_model()
        return ProjectState(self.root).model_files

    def read_source_files(self) -> tuple[InputFile, ...]:
        """Read the files that were given, or else those of the `sources` setting."""
        from apiglot.workspace.source_files import read_sources

        if "-" in self._sources:
            raise ConfigError("has no file name to export; save it to a file first", where="<stdin>")
        return tuple(read_sources(self, self._sources, "")) if self._sources else super().read_source_files()

    def _read_imported_files(self, source: str) -> tuple[InputFile, ...]:
        return tuple(each for each in self._rest_documents if each.source == source)

    def _forget_model(self) -> None:
        self._write_model()
        super()._forget_model()

    @contextmanager
    def writing(self) -> Iterator[None]:
        """Keep the model in memory if the block that first wrote its files is undone."""
        unwritten = None if self._is_model_written else self.imported
        try:
            with super().writing():
                yield
        except BaseException:
            if unwritten is not None:
                self.imported, self.overlays, self._is_model_written = unwritten, (), False
                self.contexts = Contexts(self.config.splits)
            raise

    def generate(self, *, output: Output | None = None, **options: Any) -> dict[str, Plan]:
        """Write the Markdown pages. `output` is relative to the working directory."""
        return super().generate(
            output=output and replace(output, folder=str(Path(output.folder).absolute())), **options
        )

    def check(self, *, only: Sequence[CheckPart] = ()) -> tuple[Finding, ...]:
        """Check the model, its examples and the settings. There are no committed files that could be stale."""
        from apiglot.commands.checking.runner import PARTS

        for part in only:
            require_choice(part, PARTS, where="only", noun="group of checks")
        return super().check(only=("model",)) if not only or "model" in only else ()

    def build(self, *, site_dir: str | Path | None = None, **options: Any) -> BuildReport:
        """Build the site, by default into `site` in the working directory."""
        return super().build(site_dir=Path(site_dir or "site").absolute(), **options)

    def _create_preview(self, locales: tuple[str, ...]) -> tuple[Site, Regeneration]:
        from apiglot.commands.publishing.building import describe_site
        from apiglot.commands.publishing.previewing import Regeneration
        from apiglot.workspace.samples import sample_watch_paths

        self._write_model()
        patterns = (*(self._sources or self.config.sources.values()), *self.config.examples)
        patterns += (str(self.adoption_file),) if self.adoption_file.is_file() else ()
        watched = tuple(sample_watch_paths(Path.cwd(), patterns))
        imported, latest = stamp_files(watched), self

        def import_changes() -> None:
            nonlocal imported, latest
            if (current := stamp_files(watched)) != imported:
                latest = MemoryProject(self._sources, self._settings, self.adoption_name)
                files = latest.model_files
                folder = self.config.paths.model
                # This project has written them all, to a temporary directory of its own.
                existing = read_tree(self.root / folder)
                apply_plan(plan_files(files, existing, remove=existing, taken_in=existing), self.root, folder)
                imported = current

        site = replace(describe_site(self), sources=watched, reload_console=lambda: latest._load_console(locales))
        return site, Regeneration(self, locales, import_changes)

    def _write_model(self) -> None:
        from apiglot.workspace.model_writing import plan_model

        if not self._is_model_written:
            apply_plan(plan_model(ProjectState(self.root), self.imported), self.root, self.config.paths.model)
            self._is_model_written = True
            # The live preview reads the temporary directory like any project.
            if text := self.read_adoption_text():
                copy = File(path=IN_MODEL, content=text.encode())
                apply_plan(Plan(added=(copy,)), self.root, self.config.paths.model)

    def _scaffold_locales(self) -> None:
        from apiglot.commands.starting.scaffold import NewProject, project_files

        title = self.config.title if "title" in self._settings else self.imported.title
        files = project_files(NewProject(locales=self.config.locale_codes, title=title))
        missing = (File(path=path, content=text.encode()) for path, text in files if not (self.root / path).exists())
        apply_plan(Plan(added=tuple(missing)), self.root)
