"""The rows of the benchmark, each with its target. Times are CPU time of all processes unless stated."""

import shutil
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from tools.bench import scaled
from tools.bench.catalog_pages import measure_catalog_pages
from tools.bench.edits import find_edits
from tools.bench.guide_site import measure_guide_site
from tools.bench.large_rest import measure_github, measure_opening, measure_tag_opening
from tools.bench.measure import BenchError, run
from tools.bench.own_pages import measure_fallback, measure_guides_behind, measure_own_pages
from tools.bench.project import LOCALES, PREVIOUS_VERSION, REPOSITORY, BenchProject, Workspace, copy_repository
from tools.bench.report import Figure, compare, compare_scaled
from tools.bench.sizes import measure_sizes
from tools.bench.tags import measure_tag_search

_MIB = 1 << 20
_MODEL_FILE = "model/storage/volume-attachment-v1.yaml"
_MODEL_EDIT = ("The volume that should be attached.", "The volume to attach.")
_CRD_EDIT = ("The color of the light.", "The tint of the light.")
_PEER_CONFIG = """site_name: Peer
theme: {name: material}
plugins: [search, crd-viewer, macros: {modules: [mkdocs_crd_viewer.macros]}]
"""
_SOURCE_SETTINGS = """outputs: [{format: source, folder: "{locale}.json"}]
texts: {prose_keys: [x-mint.metadata.*, x-mint.href]}
"""


def measure_peer(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time the way from CRD files to an English site, for both tools as users install them."""
    crds, scripts = _require(workspace.data / "bench/external-secrets"), workspace.user_install
    peer = workspace.new_project((str(scripts / "mkdocs"),))
    shutil.copytree(crds, peer.root / "crds")
    (peer.root / "mkdocs.yml").write_text(_PEER_CONFIG)
    (peer.root / "docs").mkdir()
    for path in crds.glob("*.yaml"):
        (peer.root / "docs" / f"{path.stem}.md").write_text(f"{{{{ crd_viewer('crds/{path.name}') }}}}\n")
    apiglot = workspace.apiglot
    workspace.new_project(apiglot).run("build", crds)  # The first build compiles the templates.
    direct, compact, in_project = [], [], []
    for _ in range(rounds):
        theirs = peer.run("build", "--strict").cpu_seconds
        ours = workspace.new_project(apiglot).run("build", crds, "--strict").cpu_seconds
        ours_compact = workspace.new_project(apiglot).run("build", crds, "--strict", "--layout", "compact").cpu_seconds
        compact.append((ours_compact, theirs))
        project = workspace.new_project(apiglot)
        steps = (("init", ".", crds, "--locales", "en"), ("build", "--strict"))
        direct.append((ours, theirs))
        in_project.append((sum(project.run(*step).cpu_seconds for step in steps), theirs))
    yield compare("25 CRDs to a site, relative to mkdocs-crd-viewer", direct, 0.5)
    yield compare("25 CRDs to a site in the compact layout, relative to mkdocs-crd-viewer", compact, 0.5)
    yield compare("25 CRDs through a project, by the README's commands", in_project, 0.5)


def measure_peer_instructions(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Compare the instructions for building the same CRDs with those of the previous release."""
    crds = _require(workspace.data / "bench/external-secrets")
    projects = [workspace.new_project(program) for program in (workspace.apiglot, workspace.apiglot_previous)]
    yield _compare_instructions("25 CRDs to a site", projects, 1.02, crds)


def measure_rest(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time the way from Qdrant's OpenAPI document to HTML, for both tools as users install them."""
    document = _require(workspace.data / "rest-large/qdrant.json")
    redocly_1, redocly_2 = workspace.install_redocly("1.34"), workspace.install_redocly("2.83")
    workspace.new_project(workspace.apiglot).run("build", document)  # The first build compiles the templates.
    against_1, against_2 = [], []
    for _ in range(rounds):
        theirs_1 = workspace.new_project(redocly_1).run("build-docs", document).cpu_seconds
        ours = workspace.new_project(workspace.apiglot).run("build", document).cpu_seconds
        theirs_2 = workspace.new_project(redocly_2).run("build-docs", document).cpu_seconds
        against_1.append((ours, theirs_1))
        against_2.append((ours, theirs_2))
    yield compare("Qdrant to a site, relative to the Redocly CLI 1.34", against_1, None)
    yield compare("Qdrant to a site, relative to the Redocly CLI 2.83", against_2, None)


def measure_rest_instructions(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Compare the instructions for building Qdrant's OpenAPI document with those of the previous release."""
    document = _require(workspace.data / "rest-large/qdrant.json")
    projects = [workspace.new_project(program) for program in (workspace.apiglot, workspace.apiglot_previous)]
    yield _compare_instructions("Qdrant to a site", projects, 1.05, document)


def measure_source_export(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time the export of Dify's OpenAPI document in Chinese and Japanese, against a cold build of the same project."""
    folder = _require(workspace.data / "translated/dify/current")
    project = workspace.new_project(workspace.apiglot)
    shutil.copyfile(folder / "en.json", project.root / "en.json")
    project.run("init", ".", "--locales", "en,zh,ja")
    with (project.root / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write(_SOURCE_SETTINGS)
    project.run("import", "en.json")
    for locale in ("zh", "ja"):
        project.run("harvest", "--locale", locale, folder / f"{locale}.json", "--source-pages", "en.json", "--accept")
    pairs = []
    for number in range(rounds):
        project.remove_build()
        export = project.run("generate", "--format", "source", "--output", f"export-{number}/{{locale}}.json")
        project.remove_build()
        pairs.append((export.cpu_seconds, project.run("build").cpu_seconds))
    yield compare("Dify's document in two languages, relative to a cold build", pairs, None)


def measure_whole_api(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time the everyday commands on the whole API against its cold build."""
    project = workspace.whole_api
    _commit(project)
    updated = _commit_two_releases(workspace)
    # The release has breaking changes, and the benchmark takes any exit code but 0 for a failure.
    options = ("--format", "github", "--output", f"html={workspace.folder / 'diff.html'}", "--fail-on", "none")
    seconds: defaultdict[str, list[float]] = defaultdict(list)
    for number, edit in enumerate(find_edits(project.root, rounds)):
        project.run("generate")
        for each in (project, updated):
            each.remove_build()
        seconds["release diff"].append(updated.run("diff", "HEAD^1", *options).cpu_seconds)
        seconds["cold check"].append(project.run("check").cpu_seconds)
        project.remove_build()
        seconds["cold"].append(project.run("build").cpu_seconds)
        seconds["unchanged"].append(project.run("build").cpu_seconds)
        with edit.apply(f"Виправлений переклад, {number}."):
            seconds["edited"].append(project.run("build").cpu_seconds)
    for step, name, target in (
        ("unchanged", "Build with nothing changed", 0.1),
        ("edited", "Build after one message changed", 0.25),
        ("cold check", "Check without a cache", None),
        ("release diff", "Diff of a Kubernetes release", None),
    ):
        pairs = list(zip(seconds[step], seconds["cold"], strict=True))
        yield compare(f"{name}, relative to a cold build", pairs, target)


def measure_model_edit(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time the build of this repository's site after one sentence of its model changed, against its cold build."""
    pairs = []
    for number in range(rounds + 1):
        project = BenchProject(workspace.folder / f"model-edit-{number}", workspace.apiglot, workspace.log)
        copy_repository(project.root)
        cold = project.run("build").cpu_seconds
        _reword(project.root / _MODEL_FILE, *_MODEL_EDIT)
        pairs.append((project.run("build").cpu_seconds, cold))
    # The first build compiles the templates.
    yield compare("Build after one sentence of the model changed, relative to a cold build", pairs[1:], 0.5)


def count_sync_and_check(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Compare `sync` and `check` of the previous release's site after one sentence changed, in instructions."""
    projects = [_prepare_edited_site(workspace, program) for program in (workspace.apiglot, workspace.apiglot_previous)]
    for command in ("sync", "check"):
        yield _count_command(f"`{command}` after one sentence of the model changed", projects, 1.03, command)


def count_small_project(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Do the same for a project with one small CRD in two languages, where loading the program takes the most."""
    yield from _count_small_project(workspace, (workspace.apiglot, workspace.apiglot_previous), "", 1.02)


def count_small_project_on_next_python(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Do the same on Python 3.15, where the command loads its modules lazily."""
    yield from _count_small_project(workspace, workspace.on_next_python, " on Python 3.15", 1.02)


def _count_small_project(
    workspace: Workspace, programs: Sequence[tuple[str, ...]], suffix: str, target: float
) -> Iterator[Figure]:
    """The target is for `sync` and `check` together. Each of them, and a build with nothing changed, is reported."""
    counts = defaultdict(list)
    for project in map(workspace.new_project, programs):
        crd = Path(shutil.copy(REPOSITORY / "tests/specs/lamp.yaml", project.root))
        project.run("init", ".", crd.name, "--locales", "en,uk")
        _sync_and_check(project)
        _commit(project)
        _reword(crd, *_CRD_EDIT)
        for command in ("sync", "check"):
            counts[command].append(project.count_instructions(command))
        project.run("build")
        counts["build"].append(project.count_instructions("build"))
    both = [sync + check for sync, check in zip(counts["sync"], counts["check"], strict=True)]
    yield _compare_counts(f"`sync` and `check` of one CRD after one description changed{suffix}", both, target)
    for command, pair in counts.items():
        yield _compare_counts(f"`{command}` of one CRD{suffix}", pair, None)


def count_site_builds(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Compare the instructions of a plain `build` of the previous release's site with that release's."""
    projects = [workspace.new_project(program) for program in (workspace.apiglot, workspace.apiglot_previous)]
    for project in projects:
        copy_repository(project.root, workspace.previous_checkout)
        project.run("sync")
    yield _compare_instructions("This site, cold", projects, 1.02)
    yield _count_command("This site, with nothing changed", projects, 1.02, "build")


def _prepare_edited_site(workspace: Workspace, program: tuple[str, ...]) -> BenchProject:
    """Return a copy of the previous release's site, whose author has run both commands and then reworded a sentence."""
    project = workspace.new_project(program)
    copy_repository(project.root, workspace.previous_checkout)
    _sync_and_check(project)
    _reword(project.root / _MODEL_FILE, *_MODEL_EDIT)
    return project


def _sync_and_check(project: BenchProject) -> None:
    project.run("sync")
    project.run("check")


def _reword(file: Path, sentence: str, reworded: str) -> None:
    text = file.read_text("utf-8")
    if sentence not in text:
        raise BenchError(f"{file.name} no longer has {sentence!r}; choose another sentence in tools/bench/rows.py")
    file.write_text(text.replace(sentence, reworded), "utf-8")


def measure_whole_api_instructions(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Compare the instructions for a cold build of the whole API with those of the previous release."""
    yield _compare_instructions("Cold build", (workspace.whole_api, workspace.whole_api_previous), 1.02)


def _compare_instructions(name: str, projects: Sequence[BenchProject], target: float, *arguments: object) -> Figure:
    """Compare a cold build in the current project with one in the previous release's."""
    return _compare_counts(name, [_count_cold_build(project, *arguments) for project in projects], target)


def _count_cold_build(project: BenchProject, *arguments: object) -> int:
    project.run("build", *arguments)  # The first build compiles the templates.
    project.remove_build()
    return project.count_instructions("build", *arguments)


def _count_command(name: str, projects: Sequence[BenchProject], target: float, command: str) -> Figure:
    return _compare_counts(name, [project.count_instructions(command) for project in projects], target)


def _compare_counts(name: str, counts: Sequence[int], target: float | None) -> Figure:
    """Compare the current instructions with the previous release's. One count of each is enough."""
    billions = [count / 1e9 for count in counts]
    return compare(f"{name}, instructions, relative to {PREVIOUS_VERSION}", [billions], target, "billion")


def _commit_two_releases(workspace: Workspace) -> BenchProject:
    """Return a project whose last commit updates the whole API from Kubernetes 1.35 to 1.36."""
    project = workspace.start_kubernetes_project(workspace.apiglot)
    for release in ("1.35", "1.36"):
        document = _require(workspace.data / f"openapi/kubernetes-{release}-swagger.json")
        shutil.copyfile(document, project.root / "kubernetes.json")
        for step in (("import", "kubernetes.json"), ("update",), ("generate",)):
            project.run(*step)
        _commit(project)
    return project


def measure_crds(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare 200 CRDs with 20."""
    source = _require(workspace.data / "crds/cert-manager_certificates.yaml").read_text("utf-8")
    large, usual = ([scaled.write_crds(workspace.folder, count, source)] for count in (200, 20))
    yield _compare_builds("200 CRDs relative to 20", workspace, rounds, large, usual)


def measure_types(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a REST API of 1,000 types with one of 100."""
    large, usual = ([scaled.write_rest_api(workspace.folder, types=count, operations=20)] for count in (1000, 100))
    yield _compare_builds("1,000 REST types relative to 100", workspace, rounds, large, usual)


def measure_operations(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a REST API of 1,000 operations with one of 100."""
    large, usual = ([scaled.write_rest_api(workspace.folder, types=20, operations=count)] for count in (1000, 100))
    yield _compare_builds("1,000 operations relative to 100", workspace, rounds, large, usual)


def measure_written_openapi(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare the OpenAPI document of 1,000 hand-written operations with that of 100."""
    runs = []
    for _ in range(rounds):
        projects = [workspace.new_project(workspace.apiglot) for _ in range(2)]
        for project, count in zip(projects, (1000, 100), strict=True):
            scaled.write_rest_model(project.root, count)
        runs.append([project.run("generate", "--format", "source", "--output", "openapi.yaml") for project in projects])
    yield compare_scaled("OpenAPI of 1,000 hand-written operations relative to 100", runs)


def measure_locales(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a site of one CRD in 20 locales with the same in two."""
    crd = _require(workspace.data / "crds/cert-manager_certificates.yaml")
    large, usual = ([crd, *(f"--locale={code}" for code in scaled.LOCALES[: count - 1])] for count in (20, 2))
    yield _compare_builds("20 locales relative to 2", workspace, rounds, large, usual)


def measure_descriptions(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a description that has ten times the blocks, or ten times the nesting, with a usual one."""
    large, usual = ([scaled.write_long_description(workspace.folder, blocks)] for blocks in (2000, 200))
    yield _compare_builds("A description of 2,000 blocks relative to 200", workspace, rounds, large, usual)
    large, usual = ([scaled.write_deep_description(workspace.folder, depth)] for depth in (20, 2))
    yield _compare_builds("Lists of 20 levels relative to 2", workspace, rounds, large, usual)


def measure_diff_scale(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Measure `diff` of a CRD in which half of the enum values or CEL rules were replaced."""
    options = ("--fail-on", "none", "--output", "json=report.json")
    for subject, write, count in (("enum values", scaled.write_enums, 1000), ("CEL rules", scaled.write_rules, 100)):
        commands = [("diff", *write(workspace.folder, size), *options) for size in (10 * count, count)]
        name = f"Diff of {10 * count:,} {subject} relative to {count:,}"
        yield _compare_commands(name, workspace, rounds, commands)


def measure_size(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Measure the memory of one cold build of the whole API, and the size of its site."""
    project = workspace.whole_api
    project.remove_build()
    yield Figure("Peak memory of a build", project.measure_peak_memory("build") / _MIB, 700, "MiB", "all processes")
    sizes = measure_sizes(project.root / "site", LOCALES)
    yield Figure("Mean page, gzipped", sizes.mean_page_gzipped / 1000, 14, "kB", f"{sizes.pages} pages")
    yield Figure("Largest page, gzipped", sizes.largest_page_gzipped / 1000, 115, "kB", f"`{sizes.largest_page_url}`")
    yield Figure("Largest page, HTML", sizes.largest_page / 1000, 900, "kB", "without print views")
    later = f"{sizes.search_texts_gzipped / 1000:.0f} kB more on demand"
    yield Figure("First search query, gzipped", sizes.first_query_gzipped / 1000, 135, "kB", later)


def measure_tests(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time `make test` against `make test-full`, in a clone of the last commit."""
    # Otherwise it would inherit the ARGS of `make bench`.
    make = BenchProject(workspace.check_out("HEAD"), ("env", "MAKEFLAGS=", "ARGS=", "make"), workspace.log)
    make.run("test", "ARGS=--collect-only")  # Installs the tools and compiles the tests.
    pairs = [[make.run(target).cpu_seconds for target in ("test", "test-full")] for _ in range(rounds)]
    yield compare("`make test`, relative to `make test-full`", pairs, 0.4)


def _compare_builds(name: str, workspace: Workspace, rounds: int, *sides: Sequence[object]) -> Figure:
    """Compare two builds, given by their arguments. The first is 10 times as large."""
    return _compare_commands(name, workspace, rounds, [("build", *side) for side in sides])


def _compare_commands(name: str, workspace: Workspace, rounds: int, commands: Sequence[Sequence[object]]) -> Figure:
    """Compare the time, memory and written bytes of two commands, each in an empty folder."""
    projects = [[workspace.new_project(workspace.apiglot) for _ in commands] for _ in range(rounds)]
    runs = [[project.run(*command) for project, command in zip(pair, commands, strict=True)] for pair in projects]
    return compare_scaled(name, runs, [project.measure_files() for project in projects[0]])


def _commit(project: BenchProject) -> None:
    identity = ("-c", "user.name=Bench", "-c", "user.email=bench@example.org", "-c", "commit.gpgsign=false")
    for words in (("init", "--quiet"), ("add", "--all"), ("commit", "--quiet", "--message", "Change")):
        run(("git", *identity, *words), project.root, project.log)


def _require(path: Path) -> Path:
    if not path.exists():
        raise BenchError(f"{path} is missing; tests/README.md lists the data files")
    return path


ROWS: dict[str, Callable[[Workspace, int], Iterator[Figure]]] = {
    "peer": measure_peer,
    "peer-instructions": measure_peer_instructions,
    "rest": measure_rest,
    "rest-instructions": measure_rest_instructions,
    "github": measure_github,
    "source": measure_source_export,
    # Before `whole`, which makes only the current project a git repository.
    "whole-instructions": measure_whole_api_instructions,
    "whole": measure_whole_api,
    "model-edit": measure_model_edit,
    "sync-check-instructions": count_sync_and_check,
    "small-instructions": count_small_project,
    "next-python-instructions": count_small_project_on_next_python,
    "site-instructions": count_site_builds,
    "fallback": measure_fallback,
    "guides-behind": measure_guides_behind,
    "own-pages": measure_own_pages,
    "catalog-pages": measure_catalog_pages,
    "guide-site": measure_guide_site,
    "crds": measure_crds,
    "types": measure_types,
    "operations": measure_operations,
    "openapi": measure_written_openapi,
    "locales": measure_locales,
    "descriptions": measure_descriptions,
    "diff": measure_diff_scale,
    "tags": measure_tag_search,
    "size": measure_size,
    # After the rows that measure memory: this one makes the benchmark large, and a child reports its parent's peak.
    "opening": measure_opening,
    "long-tag": measure_tag_opening,
    "tests": measure_tests,
}
