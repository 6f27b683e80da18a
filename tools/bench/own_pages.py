"""The rows about pages that a project writes itself, and shows in every language with `page_fallback`."""

from collections.abc import Iterator

from apiglot.listing.translated_pages import compute_checksum, format_checksum_line

from tools.bench import scaled
from tools.bench.measure import BenchError, run
from tools.bench.project import LOCALES, PREVIOUS_VERSION, BenchProject, Workspace, copy_repository
from tools.bench.report import Figure, compare, compare_scaled

_SETTING = "page_fallback: true"
_GUIDES = 100
_EDITS = 5


def measure_fallback(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a cold build of this repository's site with one that leaves untranslated guides out of a language."""
    projects = [workspace.new_project(workspace.apiglot) for _ in range(2)]
    for project in projects:
        copy_repository(project.root)
    _turn_fallback_off(projects[1])

    pairs = [[_time_cold_build(project) for project in projects] for _ in range(rounds + 1)]
    # The first build compiles the templates.
    yield compare("This site with its untranslated guides in every language, relative to without", pairs[1:], 1.3)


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


def measure_guides_behind(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Compare the instructions of `check`, git included, with those of the previous release."""
    first, repeated = [], []
    for program in (workspace.apiglot, workspace.apiglot_previous):
        project = workspace.new_project(program)
        _commit_translated_guides(project)
        project.run("check")
        repeated.append(project.count_instructions("check") / 1e9)
        project.remove_build()
        first.append(project.count_instructions("check") / 1e9)
    name = f"Check of {_GUIDES} translated guides, of which {_GUIDES // 2} are behind"
    for case, billions in (("cold", first), ("repeated", repeated)):
        yield compare(f"{name}, {case}, instructions, relative to {PREVIOUS_VERSION}", [billions], 1.05, "billion")


def _commit_translated_guides(project: BenchProject) -> None:
    """Translate every guide, then edit half of the originals five times each, with a commit for each edit."""

    def git(*arguments: str) -> None:
        settings = ("-c", "user.name=Bench", "-c", "user.email=bench@example.org", "-c", "commit.gpgsign=false")
        run(("git", *settings, *arguments), project.root, project.log)

    project.run("init", ".", "--locales", "en,uk")
    docs = project.root / "docs"
    scaled.write_guides(docs, _GUIDES)
    originals = sorted(docs.glob("en/topic*/*.md"))
    for original in originals:
        text = original.read_text("utf-8").replace(".md)", ".md#step-1)")
        original.write_text(text, "utf-8")
        line = format_checksum_line(compute_checksum(text.encode()))
        translated = text.replace("## Step 1\n", "## Step 1 {#step-1}\n").replace("## Step", "## Крок")
        (docs / "uk" / original.relative_to(docs / "en")).write_text(f"---\n{line}\n---\n\n{translated}", "utf-8")
    project.run("sync")
    project.run("build")  # `check` keeps results only in an existing cache.
    git("init", "--quiet")
    git("add", "--all")
    git("commit", "--quiet", "--message", "Translate")
    for number, original in enumerate(originals[::2] * _EDITS):
        original.write_text(f"{original.read_text('utf-8')}\n\nNote {number}.", "utf-8")
        git("commit", "--quiet", "--all", "--message", "Edit")
