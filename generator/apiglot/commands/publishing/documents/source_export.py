"""Plan the files of a `source` output: each OpenAPI document and CRD in each language. Nothing is written here.

The output `api.{locale}.yaml` puts one file per language into a shared folder. `api/{locale}` gives each language a
folder with all files of the sources. An "orphan" is the document of a language that the output no longer has.

A hand-written REST API is one more file, `openapi.yaml`. An output that names one file has it only without sources.
"""

import os
import posixpath
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.commands.publishing.documents.edits import DocumentFolder
from apiglot.commands.publishing.documents.source_rendering import SourceRenderer
from apiglot.config import FILE_NAME, Output
from apiglot.errors import ConfigError
from apiglot.files.plan import Plan, locate_errors_in, relative_path
from apiglot.harvest.document_leftovers import ReplacedDocument
from apiglot.output import format_count, format_list
from apiglot.sources.prose.files import SourceFile
from apiglot.sources.prose.rewriting import is_json
from apiglot.workspace.document_outputs import WrittenDocument, iter_written_documents
from apiglot.workspace.languages import ProjectLanguages
from apiglot.workspace.state import ProjectState
from apiglot.workspace.written_prose import FILE_NAME as WRITTEN_NAME

_MAX_NAMES_SHOWN = 5


class _Copy(NamedTuple):
    """One file of the sources in one language."""

    locale: str
    file: SourceFile


class SourceExport:
    """Plans the `source` outputs of a project.

    Attributes:
        replacements: The files whose own text must be archived for the plans so far, by locale.
    """

    def __init__(self, project: ProjectState, *, replace_harvested: bool = False) -> None:
        """Read the sources.

        Raises:
            ConfigError: The files of a source are unknown or missing.
            SourceError: A file cannot be read.
        """
        self.replacements: dict[str, list[ReplacedDocument]] = {}
        self._project = project
        self._replace_harvested = replace_harvested
        if project.config.exports_sources:
            self._languages = project.languages
        else:
            # Without a `source` output in the settings, the messages lack the texts that only the sources have.
            self._languages = ProjectLanguages(project, with_source_texts=True)
        self._renderer = SourceRenderer(project, self._languages)
        self._rewriters = self._renderer.rewriters

    def plan(self, outputs: Sequence[Output], locales: Sequence[str]) -> Iterator[tuple[str, Plan]]:
        """Yield each folder of some outputs with its changes. With a file name, languages share a folder.

        Raises:
            ConfigError: An output does not fit the sources.
            OutputError: A file would overwrite one that Apiglot did not write.
        """
        folders: dict[str, dict[str, _Copy]] = {}  # By folder, then by file name.
        shared_folders = set()
        for output in outputs:
            for locale in self._project.config.select_locales(output.locales):
                if locale in locales:
                    folder, names = self._name_files(output, locale)
                    folder = Path(folder).as_posix()
                    folders.setdefault(folder, {}).update({name: _Copy(locale, file) for file, name in names.items()})
                    if output.is_file:
                        shared_folders.add(folder)

        orphans = self._find_orphans(outputs)
        for document in orphans:
            folders.setdefault(document.folder, {})
            if document.output.is_file:
                shared_folders.add(document.folder)

        warnings = list(self._warn_of_omissions())
        has_written = any(self._renderer.is_written(copy.file) for files in folders.values() for copy in files.values())
        if self._renderer.written and has_written:
            warnings += self._renderer.written.limitations
        for folder, files in folders.items():
            removed = {document.name: document.locale for document in orphans if document.folder == folder}
            if files or removed:
                with locate_errors_in(folder):
                    plan = self._plan_folder(folder, files, removed, is_shared=folder in shared_folders)
                yield folder, replace(plan, warnings=(*warnings, *plan.warnings))
                warnings = []  # Only the first folder reports them.

    def _find_orphans(self, outputs: Sequence[Output]) -> list[WrittenDocument]:
        """Return the documents of the languages that the project has dropped from some of its outputs."""
        config = self._project.config
        if self._project.reads_sources_directly:
            return []  # Its languages are those of one command.
        written = list(iter_written_documents(self._project))
        current = set()
        for document in written:
            if document.locale in config.select_locales(document.output.locales):
                current.add((document.folder, document.name))
        selected = [document for document in written if document.output in outputs]
        return [document for document in selected if (document.folder, document.name) not in current]

    def _name_files(self, output: Output, locale: str) -> tuple[str, dict[SourceFile, str]]:
        """Return the folder of an output in one locale, and the path of each file in it."""
        destination = output.folder.replace("{locale}", locale)
        relative_paths = self._relative_paths
        written = self._renderer.written
        if output.is_file:
            folder, name = posixpath.split(Path(destination).as_posix())
            if written and not relative_paths:
                return folder or ".", {written.file: name}
            self._require_one_file(output)
            names = dict.fromkeys(relative_paths, name)
        else:
            folder, names = destination, relative_paths

        root = (self._project.root / folder).resolve()
        # As in `en/openapi.json` and `zh/openapi.json`, the source itself can be the file of its language.
        is_source_locale = locale == self._project.config.source_locale
        if is_source_locale and names and all(root / name == file.path for file, name in names.items()):
            return folder or ".", {}
        source_paths = {file.path for file in names}
        for file, name in names.items():
            # The next import would read a new file in the folder of a source.
            is_inside = file.document.folder and root.is_relative_to(file.document.folder)
            if is_inside or root / name in source_paths:
                message = f"would write {name} among the sources; choose a place outside of them"
                raise ConfigError(message, where=output.folder)
        if written and not output.is_file:
            name = WRITTEN_NAME
            while name in names.values():
                name = f"model-{name}"
            names = names | {written.file: name}
        return folder or ".", names

    @cached_property
    def _relative_paths(self) -> dict[SourceFile, str]:
        """The path of each file below the folder that holds all of them, so that references stay valid."""
        folders = [file.path.parent for file in self._rewriters]
        folders += [file.document.folder for file in self._rewriters if file.document.folder]
        top = os.path.commonpath(folders) if folders else ""
        return {file: relative_path(file.path, top) for file in self._rewriters}

    def _require_one_file(self, output: Output) -> None:
        if len(self._rewriters) > 1:
            names = format_list(list(self._relative_paths.values()), _MAX_NAMES_SHOWN)
            message = f"names one file, but the sources have several ({names}); use a folder with {{locale}}"
            raise ConfigError(message, where=output.folder)
        (file,) = self._rewriters
        if output.folder.lower().endswith(".json") and not is_json(file):
            message = f"names a JSON file, but {file.document.name} is YAML, and keeps its syntax; end it with .yaml"
            raise ConfigError(message, where=output.folder)

    def _plan_folder(
        self,
        folder: str,
        files: Mapping[str, _Copy],
        orphans: Mapping[str, str],
        *,
        is_shared: bool,
    ) -> Plan:
        """Plan the given files and the removal of the orphans, each with its locale. This adds to `replacements`.

        In a folder that languages share, other recorded files stay, since they may be those of another export.
        """
        documents = DocumentFolder(self._project, folder)
        desired = {}
        for name, (locale, file) in files.items():
            desired[name] = self._renderer.render(file, locale, name)
            documents.write(name, desired[name], locale, file)

        root = (self._project.root / folder).resolve()
        source_paths = {file.path for file in self._rewriters}
        # A generated file that has since become a source must not be removed.
        given_up = {name for name in documents.recorded if root / name in source_paths}
        for name in sorted(documents.recorded - files.keys() - given_up):
            if name in orphans:
                documents.remove(name, orphans[name])
            elif is_shared:
                documents.keep(name)
            else:
                # A folder that is not shared has the files of one locale.
                folder_locale = next(iter(files.values())).locale
                documents.remove(name, folder_locale)
        plan = documents.plan(given_up=given_up, replace_harvested=self._replace_harvested)
        for locale, replacement in documents.replacements:
            self.replacements.setdefault(locale, []).append(replacement)

        return replace(plan, warnings=(*plan.warnings, *self._warn_of_copies(files, desired)))

    def _warn_of_copies(self, files: Mapping[str, _Copy], contents: Mapping[str, bytes]) -> Iterator[str]:
        translations = {self._renderer.translate(file, locale): locale for locale, file in files.values()}
        for translation, locale in translations.items():
            for file, warning in translation.iter_warnings():
                yield f"{self._relative_paths.get(file, WRITTEN_NAME)} in {locale}: {warning}"
        for name, copy in files.items():
            # A file with internal parts loses its comments on purpose.
            if self._renderer.is_written(copy.file) or self._renderer.withheld.get(copy.file):
                continue
            if lost := self._rewriters[copy.file].count_lost_comments(contents[name]):
                yield f"{name} lacks {format_count(lost, 'comment')} of its source, whose YAML is unusual"

    def _warn_of_omissions(self) -> Iterator[str]:
        if self._renderer.sources is None:
            return
        if paths := self._renderer.sources.list_unplaced_corrections():
            names = format_list([str(path.at(1)).removesuffix(":1") for path in paths], _MAX_NAMES_SHOWN)
            yield f"the sources have no place for some texts of the overlays ({names}); write those into the sources"
        has_catalogs_for_them = self._project.config.exports_sources or self._project.reads_sources_directly
        if has_catalogs_for_them:
            return
        titles = {title.key for title in self._project.languages.api_titles}
        if count := sum(message.key not in titles for message in self._languages.source_messages):
            yield (
                f"texts that only the sources have are not in the catalogs ({count}); "
                f"add this export to `outputs` in {FILE_NAME}, and run `apiglot sync`"
            )
