"""The inputs of one side's pages, from a folder or from a git commit.

`read_input` groups them by cause, such as "api" or "template", so that editions.py can replace one group at a time.
Shared catalogs and examples that the commit lacks are taken from the working tree, and listed in `skipped`.
"""

import os
from collections.abc import Iterator, Mapping
from functools import cached_property
from pathlib import Path
from typing import Any

from apiglot.changes.notices import DiffNotice, report_base_fault
from apiglot.changes.pages import Cause, SkippedInput
from apiglot.commands.comparing.pages.guide_texts import Guides, read_guides
from apiglot.commands.comparing.sides.loading import Side, read_side_catalogs
from apiglot.commands.comparing.sides.site_config import read_site_config
from apiglot.commands.comparing.sides.trees import CommitTree, strip_glob
from apiglot.config import FILE_NAME, ConfigFile, load_config
from apiglot.errors import ApiglotError, ConfigError
from apiglot.files.ownership import is_generated_page
from apiglot.files.plan import read_tree
from apiglot.i18n.catalogs.shared import list_shared_files, read_shared_catalogs
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.site_texts import iter_recorded_site_texts
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN
from apiglot.kubernetes.examples.samples import SampleManifest
from apiglot.model.overlays.overlay import FOLDER as OVERLAYS
from apiglot.site.records import CONFIG_FILE, config_path
from apiglot.workspace.messages import list_targets
from apiglot.workspace.samples import find_sample_files, read_samples
from apiglot.writers.pages.snippets import is_partial

OTHER_TEMPLATES = ("theme/", "root/", "formats/")
"""The subfolders of the templates that do not lay out reference pages."""
_NO_FOLDER = Path(os.devnull)
"""The root of sources without a project. The `locales`, `templates` and `docs` beside them are not Apiglot's."""


class Snapshot:
    """A project as one side has it. Files are read on first use.

    Attributes:
        name: The side's name in messages.
        commit: The id of the commit; empty for a folder.
        inputs: The side's tree, settings and host.
        root: The project's folder, which is temporary for a commit.
        config: The side's own settings.
        imported: The model without its overlays.
        model_texts: The files of the model folder, including the overlays.
        catalogs: The content of the locales folder.
        shared: The absolute paths of the `translations.shared` setting.
        examples: Each entry of the `examples` setting, with the folder that it is relative to.
        site_settings: The content of mkdocs.yml, if the project has its own site.
        skipped: Inputs that the side lacks.
    """

    def __init__(self, side: Side) -> None:
        assert side.inputs
        self.name = side.name
        self.commit = side.commit
        self.inputs = side.inputs
        self.root = side.inputs.root if side.inputs.is_project else _NO_FOLDER
        self.config = side.inputs.config
        self.imported = side.imported_api
        self.model_texts = side.texts
        self.catalogs = read_side_catalogs(side)
        self.skipped: list[SkippedInput] = []
        self.site_settings: Mapping[str, Any] = {}
        self._site_error: ConfigError | None = None
        if side.inputs.is_project:
            self._fetch_project_files()
            self._load_site_settings()
        self.shared = tuple(self._fetch_or_skip_shared())
        self.examples = dict(self._fetch_or_skip_examples())

    def read_input(self, cause: Cause) -> object:  # noqa: PLR0911 - one for each cause
        """Return a value that is equal on both sides if the inputs of one kind are."""
        match cause:
            case "api":
                return self.imported
            case "overlay":
                return {path: text for path, text in self.model_texts.items() if path.startswith(OVERLAYS)}
            case "example":
                return self.samples
            case "guide":
                return self.recorded_page_texts, self.guides.pages if self.guides else None
            case "translation":
                return self._locale_files, self._shared_files
            case "template":
                return self.page_templates, self.includes
            case "setting":
                return self.config

    def read_translation_input(self, locale: str) -> object:
        """Return the same as `read_input("translation")`, without the PO files of other locales."""
        files = self._locale_files.items()
        relevant = {path: data for path, data in files if path.startswith(f"{locale}/") or not path.endswith(".po")}
        return relevant, self._shared_files

    def replace_faulty_inputs(self, revision: Snapshot) -> list[DiffNotice]:
        """Use the revision's shared catalogs and MkDocs settings if this side's cannot be read. Return the notices."""
        notices = []
        try:
            for locale in list_targets(self.config):
                read_shared_catalogs(self.inputs.tree.top, self.shared, locale)
        except ApiglotError as error:
            self.shared = revision.shared
            notices.append(report_base_fault(error.where, error.message))
        if self._site_error and not revision._site_error:
            self.site_settings = revision.site_settings
            notices.append(report_base_fault(self._site_error.where, self._site_error.message))
        return notices

    @cached_property
    def guides(self) -> Guides | None:
        """The pages that `translations.pages` names, or None if they cannot be told. Open the side's site first."""
        return read_guides(self.inputs)

    @cached_property
    def recorded_page_texts(self) -> tuple[Message, ...]:
        """The messages that the last `sync` found in those pages. Only their translations can count as lost."""
        if not self.config.translations.pages:
            return ()
        return tuple(iter_recorded_site_texts(self.catalogs.pots, self.catalogs.catalogs, GUIDES_DOMAIN))

    @cached_property
    def _locale_files(self) -> Mapping[str, bytes]:
        return read_tree(self.root / self.config.paths.locales)

    @cached_property
    def _shared_files(self) -> list[bytes]:
        return [file.read_bytes() for file in list_shared_files(self.root, self.shared)]

    @cached_property
    def samples(self) -> tuple[SampleManifest, ...]:
        """The manifests of the `examples` setting."""
        samples: list[SampleManifest] = []
        for entry, root in self.examples.items():
            samples += read_samples(root, [entry], self.config.source_root).samples
        return tuple(dict.fromkeys(samples))

    @cached_property
    def templates(self) -> Mapping[str, bytes]:
        """The files of the templates folder."""
        return read_tree(self.root / self.config.paths.templates)

    @cached_property
    def page_templates(self) -> Mapping[str, bytes]:
        """The project's overrides of the templates of reference pages."""
        templates = self.templates.items()
        return {path: text for path, text in templates if not path.startswith(OTHER_TEMPLATES) and path != ".gitkeep"}

    @cached_property
    def _docs(self) -> Mapping[str, bytes]:
        """The files of the docs folder. A link there counts as empty, so that no report quotes its target."""
        folder = self.root / self.config.paths.docs
        files = read_tree(folder).items()
        return {path: b"" if self.inputs.tree.is_link(folder / path) else content for path, content in files}

    @cached_property
    def generated(self) -> Mapping[str, bytes]:
        """The generated pages and partials in the docs folder."""
        files = self._docs.items()
        return {path: data for path, data in files if is_partial(path) or is_generated_page(data)}

    @cached_property
    def handwritten(self) -> Mapping[str, bytes]:
        """The other files in the docs folder, without hidden ones such as the lists of generated files."""
        files = self._docs.items()
        return {path: content for path, content in files if path not in self.generated and not _is_hidden(path)}

    @cached_property
    def includes(self) -> Mapping[str, bytes]:
        """The hand-written files that an override could include in a page."""
        has_include_marker = any(b"8<" in text for text in self.page_templates.values())  # `--8<--`
        return self.handwritten if has_include_marker else {}

    @cached_property
    def mkdocs_files(self) -> Mapping[str, bytes]:
        """mkdocs.yml, and the configuration of each locale that has one."""
        files = (self.root / name for name in _list_mkdocs_files(self.config))
        return {file.name: file.read_bytes() for file in files if file.is_file()}

    def _fetch_project_files(self) -> None:
        tree, paths = self.inputs.tree, self.config.paths
        for name in (paths.templates, *_list_mkdocs_files(self.config)):
            tree.fetch(self.root / name)
        tree.fetch(self.root / paths.docs)
        for locale in self.config.locale_codes:
            tree.require(self.root / paths.docs / locale, ["url-removed"])

    def _load_site_settings(self) -> None:
        try:
            self.site_settings = read_site_config(self.inputs.tree, self.root / CONFIG_FILE) if self.config.site else {}
        except ConfigError as error:
            self._site_error = error  # It becomes a notice for a base. For a revision, the build reports it.

    def _fetch_or_skip_shared(self) -> Iterator[str]:
        """Yield the path of each shared source. One that the side lacks is added to `skipped`."""
        for source in self.config.translations.shared:
            path = self.inputs.root / source
            self._fetch_shared(path)
            if self._is_in_tree(path) and _has_catalogs(path):
                yield str(path.resolve())
                continue
            current = self._locate_working(self.inputs.root) / source
            exists = _has_catalogs(current)
            self.skipped.append(_skip_untracked("shared-catalogs", source, self.name, exists=exists))
            if exists:
                yield str(current.resolve())

    def _fetch_shared(self, path: Path) -> None:
        """Fetch a folder of catalogs, or only the settings and the catalogs of a project."""
        tree = self.inputs.tree
        is_project = tree.read(path / FILE_NAME) is not None
        if is_project:
            try:
                path /= load_config(path).paths.locales
            except ConfigError:
                return
        tree.fetch(path, ["translation-lost"])

    def _fetch_or_skip_examples(self) -> Iterator[tuple[str, Path]]:
        """Yield each entry of `examples` with its root. One that the side lacks is added to `skipped`."""
        root = self.inputs.root
        for entry in self.config.examples:
            self.inputs.tree.fetch(root / strip_glob(entry))
            if self._is_in_tree(root / entry) and find_sample_files(root, entry):
                yield entry, root
                continue
            exists = bool(find_sample_files(self._locate_working(root), entry))
            self.skipped.append(_skip_untracked("examples", entry, self.name, exists=exists))
            if exists:
                yield entry, self._locate_working(root)

    def _is_in_tree(self, path: Path) -> bool:
        """Return whether a path gives this side's files. A commit has none outside the repository."""
        return not isinstance(self.inputs.tree, CommitTree) or self.inputs.tree.contains(path)

    def _locate_working(self, path: Path) -> Path:
        tree = self.inputs.tree
        return tree.locate_working(path) if isinstance(tree, CommitTree) else path


def _is_hidden(path: str) -> bool:
    return path.startswith(".") or "/." in path


def _has_catalogs(path: Path) -> bool:
    try:
        return bool(list_shared_files(path.parent, [path.name]))
    except ConfigError:
        return True  # Reading them reports the invalid settings.


def _list_mkdocs_files(config: ConfigFile) -> list[str]:
    return [CONFIG_FILE, *(config_path(Path(), locale).name for locale in config.locale_codes)]


def _skip_untracked(reason: str, path: str, side: str, *, exists: bool) -> SkippedInput:
    outcome = "its current files are used for that side" if exists else "that side is rendered without it"
    return SkippedInput(reason=reason, what=path, explanation=f"not in the repository at {side}, so {outcome}")
