"""A project that is made from sources alone. See `Project.from_sources`."""

from __future__ import annotations

import shutil
import tempfile
import weakref
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

import yaml
from msgspec.structs import replace

from apiglot.config import FILE_NAME, Output, parse_config
from apiglot.errors import ConfigError
from apiglot.file_plan import File, Plan, apply_plan, plan_files, read_tree
from apiglot.model.api import Api
from apiglot.model.merging import merge_import
from apiglot.pipeline.import_summary import describe_import
from apiglot.pipeline.model_writing import plan_model
from apiglot.pipeline.project import ProjectState
from apiglot.pipeline.samples import sample_watch_paths
from apiglot.pipeline.source_files import read_sources
from apiglot.project import Project
from apiglot.sources import ImportOptions, import_documents

if TYPE_CHECKING:
    from apiglot.checks.runner import CheckPart
    from apiglot.i18n.checks.finding import Finding
    from apiglot.pipeline.previewing import Regeneration
    from apiglot.site.records import BuildReport, Site


class MemoryProject(Project):
    """Keeps the model in memory until a step needs files, then writes it to a temporary directory."""

    def __init__(self, sources: Sequence[str | Path], settings: Mapping[str, object]) -> None:
        text = _resolve_settings(settings)
        root = Path(tempfile.mkdtemp(prefix="apiglot-"))
        weakref.finalize(self, shutil.rmtree, root, ignore_errors=True)
        (root / FILE_NAME).write_text(text, encoding="utf-8")
        super().__init__(root)
        self._sources, self._settings = tuple(map(str, sources)), settings
        self.imported, self.notices = _import_sources(ProjectState(root), self._sources)
        """The model, and one line for each input that the import skipped."""
        self.overlays = ()
        self._is_model_written = False

    @cached_property
    def model_files(self) -> Mapping[str, bytes]:
        """The model as files. `build` and `generate` do not need them, which saves writing the YAML."""
        self._write_model()
        return ProjectState(self.root).model_files

    def _forget_model(self) -> None:
        self._write_model()
        super()._forget_model()

    def generate(self, *, locales: Sequence[str] = (), output: Output | None = None) -> dict[str, Plan]:
        """Write the Markdown pages. `output` is relative to the working directory."""
        return super().generate(locales=locales, output=output and replace(output, folder=_absolute(output.folder)))

    def check(self, *, only: Sequence[CheckPart] = ()) -> tuple[Finding, ...]:
        """Check the model, its examples and the settings. There are no committed files that could be stale."""
        return super().check(only=("model",)) if not only or "model" in only else ()

    def build(self, *, site_dir: str | Path | None = None, **options: Any) -> BuildReport:
        """Build the site, by default into `site` in the working directory."""
        return super().build(site_dir=_absolute(site_dir or "site"), **options)

    def _create_preview(self, locales: tuple[str, ...]) -> tuple[Site, Regeneration]:
        from apiglot.pipeline.building import describe_site  # noqa: PLC0415 - only a preview needs these
        from apiglot.pipeline.previewing import Regeneration  # noqa: PLC0415

        self._write_model()
        patterns = (*(self._sources or self.config.sources.values()), *self.config.examples)
        watched = tuple(sample_watch_paths(Path.cwd(), patterns))
        imported = _stat_files(watched)

        def import_changes() -> None:
            nonlocal imported
            if (current := _stat_files(watched)) != imported:
                files, folder = MemoryProject(self._sources, self._settings).model_files, self.config.paths.model
                apply_plan(plan_files(files, read_tree(self.root / folder), lambda *_: True), self.root, folder)
                imported = current

        return replace(describe_site(self), sources=watched), Regeneration(self, locales, import_changes)

    def _write_model(self) -> None:
        if not self._is_model_written:
            apply_plan(plan_model(ProjectState(self.root), self.imported), self.root, self.config.paths.model)
            self._is_model_written = True

    def _scaffold_locales(self) -> None:
        from apiglot.site.scaffold import NewProject, project_files  # noqa: PLC0415 - exports do not need a site

        title = self.config.title if "title" in self._settings else self.imported.title
        files = project_files(NewProject(locales=self.config.locale_codes, title=title))
        missing = (File(path=path, content=text.encode()) for path, text in files if not (self.root / path).exists())
        apply_plan(Plan(added=tuple(missing)), self.root)


def _import_sources(empty: ProjectState, sources: tuple[str, ...]) -> tuple[Api, tuple[str, ...]]:
    """Return the model and the notices of a first import, which has no files to plan and no edits to protect."""
    config, documents = empty.config, tuple(read_sources(empty, sources, ""))
    options = ImportOptions(limits=config.limits, strict=config.strict, drop_internal=config.texts.drop_internal)
    result, names = import_documents(documents, options=options), frozenset(each.source for each in documents)
    api = merge_import(empty.imported, result.api, names, lambda _: False).api
    return api, tuple(describe_import(empty, result, api, names))


def _stat_files(paths: Sequence[str]) -> dict[Path, int]:
    """Return the modification time of each file at or below the paths."""
    times = {}
    for file in (file for path in map(Path, paths) for file in (path, *path.rglob("*"))):
        with suppress(OSError):
            times[file] = file.stat().st_mtime_ns
    return times


def _absolute(path: str | Path) -> str:
    return str(Path(path).absolute())


def _resolve_settings(settings: Mapping[str, object]) -> str:
    """Validate the settings, and return them as YAML with absolute paths."""
    if "paths" in settings:
        raise ConfigError("`paths` needs a project directory; remove it, or use Project.load", where="settings")
    config = parse_config(yaml.safe_dump(dict(settings)), where="settings")
    paths = {
        "sources": {name: _absolute(path) for name, path in config.sources.items()},
        "examples": [_absolute(path) for path in config.examples],
        "outputs": [
            {"format": each.format, "by": each.by, "folder": _absolute(each.folder)} for each in config.outputs
        ],
    }
    return yaml.safe_dump({**settings, **paths})
