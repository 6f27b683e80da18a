"""A project that is made from sources alone. See `Project.from_sources`."""

from __future__ import annotations

import shutil
import tempfile
import weakref
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from pathlib import Path
from typing import TYPE_CHECKING, Any

import yaml
from msgspec.structs import replace

from apiglot.config import FILE_NAME, Output, parse_config
from apiglot.errors import ConfigError
from apiglot.file_plan import File, Plan, apply_plan
from apiglot.project import Project

if TYPE_CHECKING:
    from apiglot.checks.runner import CheckPart
    from apiglot.i18n.checks.finding import Finding
    from apiglot.site.records import BuildReport


class MemoryProject(Project):
    """Keeps the model in memory until a step needs files, then writes it to a temporary directory."""

    def __init__(self, sources: Sequence[str | Path], settings: Mapping[str, object]) -> None:
        text = _resolve_settings(settings)
        root = Path(tempfile.mkdtemp(prefix="apiglot-"))
        weakref.finalize(self, shutil.rmtree, root, ignore_errors=True)
        (root / FILE_NAME).write_text(text, encoding="utf-8")
        super().__init__(root)
        result = self.import_sources(*sources, dry_run=True)
        self.notices = result.notices
        """Input that the import skipped."""
        self._unwritten: Plan | None = result.plan
        self._forget_model()
        self.model_files = {file.path: file.content for file in result.plan.added}
        self.imported = result.api

    def lock(self) -> AbstractContextManager[None]:
        """Write the project to its temporary directory, and lock that."""
        self._write_files()
        return super().lock()

    def reload(self) -> None:
        """Drop computed results. The sources are not read again."""
        self._write_files()
        super().reload()

    def generate(self, *, locales: Sequence[str] = (), output: Output | None = None) -> dict[str, Plan]:
        """Write the Markdown pages. `output` is relative to the working directory."""
        return super().generate(locales=locales, output=output and replace(output, folder=_absolute(output.folder)))

    def check(self, *, only: Sequence[CheckPart] = ()) -> tuple[Finding, ...]:
        """Check the model, its examples and the settings. There are no committed files that could be stale."""
        self._write_files()
        return super().check(only=("model",)) if not only or "model" in only else ()

    def build(self, *, site_dir: str | Path | None = None, **options: Any) -> BuildReport:
        """Build the site, by default into `site` in the working directory."""
        self._write_files()
        return super().build(site_dir=_absolute(site_dir or "site"), **options)

    def _write_files(self) -> None:
        from apiglot.site.scaffold import NewProject, project_files  # noqa: PLC0415 - loads the MkDocs theme

        if self._unwritten is None:
            return
        files = project_files(NewProject(locales=self.config.locale_codes, title=self.config.title))
        apply_plan(
            Plan(added=tuple(File(path=path, content=text.encode()) for path, text in files if path != FILE_NAME)),
            self.root,
        )
        apply_plan(self._unwritten, self.root, self.config.paths.model)
        self._unwritten = None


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
