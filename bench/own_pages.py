"""The rows about pages that a project writes itself, and shows in every language with `page_fallback`."""

from __future__ import annotations

from collections.abc import Iterator

from bench import scaled
from bench.measure import BenchError
from bench.project import LOCALES, BenchProject, Workspace, copy_repository
from bench.report import Figure, compare, compare_scaled
from bench.sizes import measure_sizes

_SETTING = "page_fallback: true"


def measure_fallback(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a cold build of this repository's site with one that leaves untranslated guides out of a language."""
    projects = [workspace.new_project(workspace.apiglot) for _ in range(2)]
    for project in projects:
        copy_repository(project.root)
    _turn_fallback_off(projects[1])

    pairs = [[_time_cold_build(project) for project in projects] for _ in range(rounds + 1)]
    # The first build compiles the templates.
    yield compare("This site with its untranslated guides in every language, relative to without", pairs[1:], 1.3)
    sizes = [measure_sizes(project.root / "site", LOCALES[1:]).first_query_gzipped / 1000 for project in projects]
    detail = f"{sizes[1]:.0f} kB without them"
    yield Figure("First search query in this site's translations, gzipped", sizes[0], None, "kB", detail)


def _turn_fallback_off(project: BenchProject) -> None:
    settings = project.root / "apiglot.yml"
    text = settings.read_text("utf-8")
    if _SETTING not in text:
        raise BenchError(f"apiglot.yml no longer has {_SETTING!r}")
    settings.write_text(text.replace(_SETTING, "page_fallback: false"), "utf-8")


def _time_cold_build(project: BenchProject) -> float:
    project.remove_build()
    return project.run("build").cpu_seconds


def measure_own_pages(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a site of 500 guides with one of 50. A fifth of them are translated."""
    runs = []
    for _ in range(rounds):
        projects = [workspace.new_project(workspace.apiglot) for _ in range(2)]
        for project, count in zip(projects, (500, 50), strict=True):
            project.run("init", ".", "--locales", ",".join(LOCALES))
            scaled.write_guides(project.root / "docs", count)
        runs.append([project.run("build") for project in projects])
    yield compare_scaled("500 own pages relative to 50", runs, [project.measure_files() for project in projects])
