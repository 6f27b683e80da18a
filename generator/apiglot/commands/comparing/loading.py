"""Load the sides of a comparison from model directories, projects, source documents or git revisions."""

from __future__ import annotations

import contextlib
import re
import tempfile
from collections.abc import Iterator, Mapping
from pathlib import Path

from msgspec.structs import replace

from apiglot.commands.checking.model import check_sources
from apiglot.commands.comparing.baseline import resolve_range, warn_if_behind
from apiglot.commands.comparing.git import GitRevision
from apiglot.commands.importing.tracking import iter_unchecked_sources
from apiglot.config import FILE_NAME, ConfigFile, Paths, parse_config
from apiglot.errors import ApiglotError, CatalogError, ConfigError
from apiglot.file_plan import read_tree
from apiglot.i18n.catalogs import Catalogs, read_catalogs
from apiglot.i18n.migrations.msgids import migrate_catalogs
from apiglot.model.api import Api, Omission
from apiglot.model.files import load_model
from apiglot.model.overlay import apply_overlays, follow_renames, load_overlays
from apiglot.record import Record
from apiglot.sources import ImportOptions, import_documents
from apiglot.workspace.decoding import decode_yaml_files
from apiglot.workspace.source_files import read_documents
from apiglot.workspace.state import ProjectState

_NULL_COMMIT = re.compile(r"0{40}|0{64}")
"""GitHub reports this as the previous commit of a new branch."""
_UNCHECKED = "source-unchecked"


class Side(Record, frozen=True, kw_only=True):
    """The base or the revision of a comparison."""

    name: str
    """The argument that the user gave."""
    api: Api
    """The model with its overlays applied."""
    catalogs: Catalogs | None = None
    """The catalogs of a git revision."""
    texts: Mapping[str, str] = {}
    """The model files by path, for line numbers. Empty for a source document."""
    note: str = ""
    """A line for the user: why the side is treated as empty, or may mislead."""
    unread: tuple[Omission, ...] = ()
    """The sources whose current content may not be in the model."""
    imported: Api | None = None
    """The model without overlays. None if there are no overlays."""
    project: ProjectState | None = None
    """Set if the side is a project's folder."""
    commit: str = ""
    """Set if the side is a git revision that has a model."""


def load_sides(project: ProjectState | None, base: str, revision: str | None) -> tuple[Side, Side]:
    """Load both sides. The revision defaults to the project's current model, and `base` can be a range.

    Raises:
        ConfigError: A side does not exist.
        ModelError: A model is invalid or has a newer format.
        SourceError: A document cannot be imported.
    """
    if project is None:
        before = load_side(base, project)
        if revision is None:
            raise ConfigError("There is no project here to compare with. Give a REVISION too.", where=base)
        return before, load_side(revision, project)

    base, revision, name = resolve_range(project.root, base, revision)
    before = replace(load_side(base, project), name=name)
    after = _load_project(project.config.paths.model, project) if revision is None else load_side(revision, project)
    if _is_commit(base) and (revision is None or _is_commit(revision)) and not before.note:
        before = replace(before, note=warn_if_behind(project.root, base, revision))
    if revision is None or (_is_commit(revision) and GitRevision(project.root, revision).is_checked_out()):
        unread = tuple(_iter_unread_sources(project))
        warnings = (f"warning: {each.what}: {each.explanation}" for each in unread if each.reason != _UNCHECKED)
        after = replace(after, unread=unread, note=next(warnings, after.note))
    return before, after


def _is_commit(name: str) -> bool:
    """Return whether a side that could be loaded came from git."""
    return not Path(name).exists() and not _NULL_COMMIT.fullmatch(name)


def _iter_unread_sources(project: ProjectState) -> Iterator[Omission]:
    """Yield the sources whose current content may not be in the model. This runs a trial import."""
    try:
        if any(finding.check == "source-changed" for finding in check_sources(project)):
            explanation = "they have changes that were not compared; run `apiglot import` first"
            yield Omission(reason="source-changed", what="the sources", explanation=explanation)
    except ApiglotError as error:
        yield Omission(reason="source-broken", what="the sources", explanation=f"they cannot be imported: {error}")
    if not any(each.id == _UNCHECKED for each in project.config.checks.ignore):
        for name, reason in iter_unchecked_sources(project):
            yield Omission(reason=_UNCHECKED, what=f"changes to {name} since its import", explanation=reason)


def load_side(name: str, project: ProjectState | None) -> Side:
    """Load a path, URL or git revision. Raises the same errors as `load_sides`."""
    path = Path(name)
    config = project.config if project else ConfigFile()
    if _is_model_directory(path):
        return _load_model(name, path, config)
    if (path / FILE_NAME).is_file():
        return _load_project(name, ProjectState(path))
    if path.exists() or "://" in name:
        documents = read_documents(name, config, project.root if project else Path.cwd())
        options = ImportOptions(limits=config.limits, strict=config.strict, drop_internal=config.texts.drop_internal)
        return Side(name=name, api=import_documents(documents, options=options).api)
    if project is None:
        raise ConfigError("No such file or directory. To compare with a git revision, run in a project.", where=name)
    return load_git_revision(name, project)


def _is_model_directory(path: Path) -> bool:
    """Tell a model from a source directory, whose OpenAPI document may also be called api.yaml."""
    files = (path / "api.yaml", path / "api.yml")
    return any(
        file.is_file() and not re.search(rb"(?m)^\W*(openapi|swagger|apiVersion)\W*:", file.read_bytes())
        for file in files
    )


def _load_project(name: str, project: ProjectState) -> Side:
    imported = project.imported if project.overlays else None
    return Side(name=name, api=project.api, texts=project.model_texts, imported=imported, project=project)


def _load_model(name: str, folder: Path, config: ConfigFile, current: ProjectState | None = None) -> Side:
    """Parse a model folder, unless its files are those of the `current` project, as in a translator's branch."""
    texts = decode_yaml_files(read_tree(folder, suffixes=(".yaml", ".yml")), name)
    with contextlib.suppress(ApiglotError):
        if current and texts == current.model_texts:
            return replace(_load_project(name, current), project=None)
    imported = load_model(texts, folder=name)
    overlays = follow_renames(imported, load_overlays(texts, folder=config.paths.model))
    return Side(name=name, api=apply_overlays(imported, overlays), texts=texts, imported=imported if overlays else None)


def load_git_revision(name: str, project: ProjectState) -> Side:
    """Load the model and the catalogs at a revision. Raises the same errors as `load_sides`."""
    if _NULL_COMMIT.fullmatch(name):
        note = f"{name} is not a commit and is treated as empty. To compare with a branch, name it: origin/main."
        return Side(name=name, api=Api(), note=note)
    revision = GitRevision(project.root, name, (".", project.config.source_root))
    paths = _read_paths(revision, project.config)
    with tempfile.TemporaryDirectory(prefix="apiglot-") as folder:
        root = Path(folder)
        revision.write_files(root, paths.model, paths.locales, required=(".yaml", ".yml", ".po"))
        side = _load_model(f"{name}:{paths.model}", root / paths.model, project.config, project)
        catalogs = read_catalogs(root, replace(project.languages.layout, folder=paths.locales))
    if not side.texts:
        return Side(name=name, api=Api(), note=f"{name} does not contain this project's model and is treated as empty")
    catalogs = migrate_catalogs(catalogs, lambda: project.visible_of(side.api).api, project.config.splits)
    # Name the revision, because the same catalog may be valid in the working tree.
    errors = tuple(CatalogError(error.message, where=f"{name}:{error.where}") for error in catalogs.errors)
    return replace(side, name=name, commit=revision.commit, catalogs=replace(catalogs, errors=errors))


def _read_paths(revision: GitRevision, config: ConfigFile) -> Paths:
    """Return the project's directories at a revision, or the current ones if its settings cannot be read."""
    with contextlib.suppress(KeyError, ConfigError, UnicodeError):
        return parse_config(revision.read_files(FILE_NAME)[FILE_NAME].decode("utf-8-sig")).paths
    return config.paths
