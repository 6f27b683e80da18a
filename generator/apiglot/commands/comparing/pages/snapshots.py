"""The inputs of one side's pages, from a project's folder or from a git commit."""

from __future__ import annotations

import os
import re
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import cached_property
from itertools import takewhile
from pathlib import Path

from apiglot.changes.pages import Cause, Skipped
from apiglot.commands.comparing.git import GitRevision
from apiglot.commands.comparing.loading import Side
from apiglot.config import FILE_NAME, ConfigFile, load_config
from apiglot.errors import ConfigError
from apiglot.file_plan import is_generated_page, read_tree
from apiglot.i18n.shared_catalogs import list_shared_files
from apiglot.kubernetes.samples import Sample
from apiglot.model.overlay import FOLDER as OVERLAYS
from apiglot.site.records import CONFIG_FILE, config_path
from apiglot.workspace.samples import find_sample_files, read_samples
from apiglot.workspace.state import ProjectState, path_in_repository
from apiglot.writers.mkdocs import PARTIALS

OTHER_TEMPLATES = ("theme/", "root/", "formats/")
"""The subfolders of the templates that do not lay out reference pages."""
_GLOB = re.compile(r"[*?[]")


class Snapshot:
    """A project as one side has it. Files are read on first use.

    Attributes:
        name: The side's name in messages.
        commit: The id of the commit; empty for a folder.
        root: The project's folder, which is temporary for a commit.
        config: The side's own settings.
        imported: The model without its overlays.
        model_texts: The files of the model folder, including the overlays.
        shared: The absolute paths of the `translations.shared` setting.
        examples: Each entry of the `examples` setting, with the folder that it is relative to.
        skipped: Inputs that the commit lacks.
    """

    def __init__(self, side: Side, root: Path, config: ConfigFile) -> None:
        self.name = side.name
        self.commit = side.commit
        self.root = root
        self.config = config
        self.imported = side.imported or side.api
        self.model_texts = side.texts
        self.shared = tuple(str((root / source).resolve()) for source in config.translations.shared)
        self.examples = dict.fromkeys(config.examples, root)
        self.skipped: list[Skipped] = []

    def read_input(self, cause: Cause) -> object:
        """Return a value that is equal on both sides if the inputs of one kind are."""
        match cause:
            case "api":
                return self.imported
            case "overlay":
                return {path: text for path, text in self.model_texts.items() if path.startswith(OVERLAYS)}
            case "example":
                return self.samples
            case "translation":
                return self._locale_files, self._shared_files
            case "template":
                return self.page_templates, self.includes
            case "setting":
                return self.config

    def read_translation_input(self, locale: str) -> object:
        """Return the same as `read_input("translation")`, without the PO files of other locales."""
        files = self._locale_files.items()
        own = {path: data for path, data in files if path.startswith(f"{locale}/") or not path.endswith(".po")}
        return own, self._shared_files

    @cached_property
    def _locale_files(self) -> Mapping[str, bytes]:
        return read_tree(self.root / self.config.paths.locales)

    @cached_property
    def _shared_files(self) -> list[bytes]:
        return [file.read_bytes() for file in list_shared_files(self.root, self.shared)]

    @cached_property
    def samples(self) -> tuple[Sample, ...]:
        """The manifests of the `examples` setting."""
        found = (read_samples(root, [entry], self.config.source_root) for entry, root in self.examples.items())
        return tuple(dict.fromkeys(sample for files in found for sample in files.samples))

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
        """The files of the docs folder. A report must not quote a file to which a link there leads."""
        folder = self.root.resolve() / self.config.paths.docs
        files = read_tree(folder).items()
        return {path: content for path, content in files if (folder / path).resolve() == folder / path}

    @cached_property
    def generated(self) -> Mapping[str, bytes]:
        """The generated pages and partials in the docs folder."""
        files = self._docs.items()
        return {path: data for path, data in files if f"/{PARTIALS}/" in path or is_generated_page(path, data)}

    @cached_property
    def handwritten(self) -> Mapping[str, bytes]:
        """The other files in the docs folder, without hidden ones such as the lists of generated files."""
        files = self._docs.items()
        return {path: content for path, content in files if path not in self.generated and "/." not in f"/{path}"}

    @cached_property
    def includes(self) -> Mapping[str, bytes]:
        """The hand-written files that an override could include in a page."""
        return self.handwritten if any(b"8<" in text for text in self.page_templates.values()) else {}

    @cached_property
    def mkdocs_files(self) -> Mapping[str, bytes]:
        """mkdocs.yml, and the configuration of each locale that has one."""
        files = (self.root / name for name in _list_mkdocs_files(self.config))
        return {file.name: file.read_bytes() for file in files if file.is_file()}


@contextmanager
def open_snapshot(side: Side, project: ProjectState | None) -> Iterator[Snapshot | None]:
    """Yield the inputs of a side, or None if it is not a project.

    Args:
        side: A loaded side.
        project: The project in the working tree, whose repository has the commits.

    Raises:
        ConfigError: The settings of the commit are invalid, or git cannot read it.
    """
    if side.project:
        yield Snapshot(side, side.project.root, side.project.config)
    elif side.commit and project:
        with tempfile.TemporaryDirectory(prefix="apiglot-") as folder:
            yield _Checkout(side.commit, project.root, Path(folder)).extract(side)
    else:
        yield None


class _Checkout:
    """Copies parts of a commit into a folder, laid out like the repository so that `../` keeps its meaning."""

    def __init__(self, commit: str, project: Path, target: Path) -> None:
        below = Path(path_in_repository(project))
        self._project = project.resolve()
        self._top = Path(*self._project.parts[: len(self._project.parts) - len(below.parts)])
        self._revision = GitRevision(self._top, commit)
        self._target = target.resolve()
        self._root = self._target / below

    def extract(self, side: Side) -> Snapshot | None:
        self._root.mkdir(parents=True, exist_ok=True)
        self._copy(FILE_NAME)
        if not (self._root / FILE_NAME).is_file():
            return None
        try:
            config = load_config(self._root)
        except ConfigError as error:
            raise ConfigError(error.message, where=f"{side.name}:{error.where}", pointer=error.pointer) from None
        paths = config.paths
        self._copy(paths.locales, paths.templates, paths.docs, *_list_mkdocs_files(config))
        snapshot = Snapshot(side, self._root, config)
        snapshot.shared = tuple(self._locate_shared(snapshot))
        snapshot.examples = dict(self._locate_examples(snapshot))
        return snapshot

    def _locate_shared(self, snapshot: Snapshot) -> Iterator[str]:
        for source in snapshot.config.translations.shared:
            if self._copy_shared(source) and list_shared_files(self._root, [source]):
                yield str((self._root / source).resolve())
            else:
                exists = (self._project / source).exists()
                snapshot.skipped.append(_skip_untracked("shared-catalogs", source, snapshot.name, exists=exists))
                yield from [str((self._project / source).resolve())] if exists else []

    def _copy_shared(self, source: str) -> bool:
        """Copy a folder of catalogs, or only the settings and the catalogs of a project."""
        if not self._try_copy(f"{source}/{FILE_NAME}"):
            return False
        is_project = (self._root / source / FILE_NAME).is_file()
        return self._try_copy(f"{source}/{load_config(self._root / source).paths.locales}" if is_project else source)

    def _locate_examples(self, snapshot: Snapshot) -> Iterator[tuple[str, Path]]:
        for entry in snapshot.config.examples:
            folder = Path(*takewhile(lambda part: not _GLOB.search(part), Path(entry).parts))
            if self._try_copy(str(folder)) and find_sample_files(self._root, entry):
                yield entry, self._root
            else:
                exists = bool(find_sample_files(self._project, entry))
                snapshot.skipped.append(_skip_untracked("examples", entry, snapshot.name, exists=exists))
                yield from [(entry, self._project)] if exists else []

    def _try_copy(self, path: str) -> bool:
        """Copy a file or folder, unless it is outside the repository or in a submodule."""
        if Path(path).is_absolute() or not self._locate(path).is_relative_to(self._top):
            return False
        try:
            self._copy(path)
        except ConfigError:
            return False
        return True

    def _copy(self, *paths: str) -> None:
        """Copy files and folders, given relative to the project."""
        self._revision.write_files(
            self._target, *(self._locate(path).relative_to(self._top).as_posix() for path in paths)
        )

    def _locate(self, path: str) -> Path:
        return Path(os.path.normpath(self._project / path))


def _list_mkdocs_files(config: ConfigFile) -> list[str]:
    return [CONFIG_FILE, *(config_path(Path(), locale).name for locale in config.locale_codes)]


def _skip_untracked(reason: str, path: str, side: str, *, exists: bool) -> Skipped:
    outcome = "its current files are used for that side" if exists else "that side is rendered without it"
    return Skipped(reason=reason, what=path, explanation=f"not in the repository at {side}, so {outcome}")
