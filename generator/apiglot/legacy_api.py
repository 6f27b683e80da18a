"""The API of the first release, which was imported as `generator`.

Its functions took the catalogs as a separate `Languages` argument. `remembered` was a cache; it is accepted and unused.
"""
# ruff: noqa: ARG001

from __future__ import annotations

from collections.abc import Iterable, Iterator
from copy import copy
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import msgspec

from apiglot.commands.checking.runner import PARTS
from apiglot.compat.python_api import resolve_alias
from apiglot.errors import ApiglotError
from apiglot.model.api import Api
from apiglot.project import Project as CurrentProject
from apiglot.workspace.languages import ProjectLanguages

__all__ = [
    "ApiglotError",
    "ImportRequest",
    "Languages",
    "NewProject",
    "Project",
    "apply",
    "build_site",
    "compared",
    "covered",
    "find_project",
    "findings",
    "import_documents",
    "locked",
    "new_project",
    "pages_plan",
    "planned_import",
    "planned_update",
    "progress_plan",
    "serve_site",
    "sides",
    "site",
]

ImportRequest = resolve_alias("ImportRequest")
NewProject = resolve_alias("NewProject")
apply = resolve_alias("apply")
build_site = resolve_alias("build_site")
find_project = resolve_alias("find_project")
new_project = resolve_alias("new_project")
serve_site = resolve_alias("serve_site")
locked = resolve_alias("locked")


class Project(CurrentProject):
    """A project on disk."""

    @property
    def splits(self) -> dict[str, str]:
        """The message contexts, by field path."""
        return self.config.splits


class Languages(ProjectLanguages):
    """The catalogs of a project, read on first use."""

    def __init__(self, project: CurrentProject) -> None:
        super().__init__(project)
        self.project = project
        self.ships = project.is_sample
        self.splits = project.config.splits


class _Extended:
    """A result with the attributes that it had in the first release."""

    def __init__(self, result: object, /, **attributes: object) -> None:
        self._result = result
        vars(self).update(attributes)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._result, name)


def _bind(project: CurrentProject | None, languages: Languages | None) -> CurrentProject | None:
    """Return the project with these catalogs, which may be newer than the ones it has read."""
    if project and languages:
        project = copy(project)
        project.languages = languages
    return project


def planned_update(project: Project, languages: Languages, options: Any = None) -> Any:
    """Plan the update of the catalogs."""
    return resolve_alias("planned_update")(_bind(project, languages), options)


def pages_plan(project: Project, languages: Languages, locales: tuple[str, ...], remembered: object = None) -> Any:
    """Plan the Markdown pages."""
    return resolve_alias("pages_plan")(_bind(project, languages), locales)


def progress_plan(project: Project, languages: Languages, remembered: object = None) -> Any:
    """Plan the coverage data of the site."""
    return resolve_alias("progress_plan")(_bind(project, languages))


def findings(project: Project, languages: Languages, parts: tuple[str, ...] = PARTS) -> Any:
    """Run the checks."""
    return resolve_alias("findings")(_bind(project, languages), parts)


def site(project: Project, languages: Languages, site_dir: Path | None = None, remembered: object = None) -> Any:
    """Describe the site, for `build_site` and `serve_site`."""
    return resolve_alias("site")(_bind(project, languages), site_dir)


def sides(project: Project | None, languages: Languages | None, base: str, revision: str | None) -> Any:
    """Load the two sides of a diff."""
    return resolve_alias("sides")(_bind(project, languages), base, revision)


def compared(base: Any, revision: Any, languages: Languages | None, acks: tuple[Any, ...] = ()) -> Any:
    """Compare the two sides of a diff."""
    return resolve_alias("compared")(base, revision, _bind(languages.project, languages) if languages else None, acks)


def covered(project: Project, languages: Languages) -> tuple[Any, ...]:
    """Return the translation coverage of each locale."""
    return tuple(
        _Extended(
            stats,
            total=_add_share(stats.total),
            domains=tuple(_Extended(part, coverage=_add_share(part.coverage)) for part in stats.domains),
            kinds=tuple(_Extended(part, coverage=_add_share(part.coverage)) for part in stats.kinds),
        )
        for stats in resolve_alias("covered")(_bind(project, languages))
    )


def _add_share(coverage: Any) -> _Extended:
    share = coverage.translated_words / coverage.words if coverage.words else 1.0
    return _Extended(coverage, share=share, complete=coverage.translated == coverage.messages)


def import_documents(documents: Iterable[Any], *, only: Iterable[Any] = (), options: Any = None) -> Any:
    """Convert source documents to a model."""
    result = resolve_alias("import_documents")(documents, only=only, options=options)
    return _Extended(result, report=_count_imported(result))


def planned_import(project: Project, request: Any) -> Any:
    """Plan an import."""
    planned = resolve_alias("planned_import")(project, request)
    known = {*project.config.sources, *(source.name for source in project.imported.sources)}
    imported = {source.name: source.format for source in planned.result.api.sources}
    new = tuple(name for name in imported if name not in known)
    kept = tuple(
        (source.name, sum(page.source == source.name for page in planned.api.pages()))
        for source in planned.api.sources
        if source.name not in imported and source.format in {imported[name] for name in new}
    )
    return _Extended(planned, report=_count_imported(planned.result), new=new, kept=kept)


def _count_imported(result: Any) -> SimpleNamespace:
    api: Api = result.api
    definitions = list(api.definitions())
    return SimpleNamespace(
        documents=result.documents,
        groups=len({resource.group for resource in api.resources}),
        kinds=len(api.resources),
        definitions=len(definitions),
        fields=sum(len(definition.fields) for definition in definitions),
        operations=len(list(api.operations())),
        parameters=len(api.parameters),
        texts=len(set(_iter_descriptions(api))),
        left_out=result.left_out,
        unmatched=result.unmatched,
    )


def _iter_descriptions(node: object) -> Iterator[str]:
    if isinstance(node, msgspec.Struct):
        if description := getattr(node, "description", ""):
            yield description
        node = msgspec.structs.astuple(node)
    if isinstance(node, tuple):
        for child in node:
            yield from _iter_descriptions(child)
