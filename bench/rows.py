"""The rows of the benchmark, each with its target. Times are CPU time of all processes unless stated."""

from __future__ import annotations

import shutil
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from bench import scaled
from bench.edits import find_edits
from bench.large_rest import measure_github, measure_opening
from bench.measure import BenchError, measure_peak_memory, run
from bench.project import LOCALES, PREVIOUS, BenchProject, Workspace
from bench.report import Figure, compare
from bench.sizes import measure_sizes
from bench.tags import measure_tag_search

_MIB = 1 << 20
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
    first, direct, compact, in_project = [], [], [], []
    for _ in range(rounds):
        apiglot = workspace.isolate_apiglot()
        ours_first = workspace.new_project(apiglot).run("build", crds, "--strict").cpu_seconds
        theirs = peer.run("build", "--strict").cpu_seconds
        ours = workspace.new_project(apiglot).run("build", crds, "--strict").cpu_seconds
        ours_compact = workspace.new_project(apiglot).run("build", crds, "--strict", "--layout", "compact").cpu_seconds
        compact.append((ours_compact, theirs))
        project = workspace.new_project(apiglot)
        steps = (("init", ".", crds, "--locales", "en"), ("build", "--strict"))
        first.append((ours_first, theirs))
        direct.append((ours, theirs))
        in_project.append((sum(project.run(*step).cpu_seconds for step in steps), theirs))
    yield compare("25 CRDs to a site, relative to mkdocs-crd-viewer", direct, 0.44)
    yield compare("25 CRDs to a site in the compact layout, relative to mkdocs-crd-viewer", compact, 0.35)
    yield compare("25 CRDs, first run on a machine", first, None)
    yield compare("25 CRDs through a project, by the README's commands", in_project, 0.5)


def measure_compact_export(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare the Markdown export of CloudNativePG's CRDs in the compact layout with that in the full one."""
    export = ("generate", _require(workspace.data / "cnpg/crds"), "--format", "markdown", "--output", "api", "--layout")
    times, sizes = [], []
    for _ in range(rounds):
        projects = {layout: workspace.new_project(workspace.apiglot) for layout in ("compact", "full")}
        times.append([project.run(*export, layout).cpu_seconds for layout, project in projects.items()])
        sizes = [sum(path.stat().st_size for path in each.root.rglob("*.md")) / 1000 for each in projects.values()]
    yield compare("Compact Markdown export of 11 CRDs relative to the full one, time", times, None)
    yield compare("Compact Markdown export of 11 CRDs relative to the full one, size", [sizes], None, "kB")


def measure_rest(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time the way from Qdrant's OpenAPI document to HTML, for both tools as users install them."""
    document = _require(workspace.data / "rest-large/qdrant.json")
    redocly_1, redocly_2 = workspace.install_redocly("1.34"), workspace.install_redocly("2.83")
    first, against_1, against_2 = [], [], []
    for _ in range(rounds):
        apiglot = workspace.isolate_apiglot()
        ours_first = workspace.new_project(apiglot).run("build", document).cpu_seconds
        theirs_1 = workspace.new_project(redocly_1).run("build-docs", document).cpu_seconds
        ours = workspace.new_project(apiglot).run("build", document).cpu_seconds
        theirs_2 = workspace.new_project(redocly_2).run("build-docs", document).cpu_seconds
        first.append((ours_first, theirs_1))
        against_1.append((ours, theirs_1))
        against_2.append((ours, theirs_2))
    yield compare("Qdrant to a site, relative to the Redocly CLI 1.34", against_1, 0.56)
    yield compare("Qdrant, first run on a machine", first, None)
    yield compare("Qdrant, relative to the Redocly CLI 2.83", against_2, None)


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
    yield compare("Dify's document in two languages, relative to a cold build", pairs, 0.3)


def measure_whole_api(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time a cold build of the whole API against the previous release, and the everyday commands against that build."""
    project, previous = workspace.whole_api, workspace.whole_api_previous
    _commit(project)
    updated = _commit_two_releases(workspace)
    # The release has breaking changes, and the benchmark takes any exit code but 0 for a failure.
    gate = ("--format", "github", "--output", f"html={workspace.folder / 'diff.html'}", "--fail-on", "none")
    seconds: defaultdict[str, list[float]] = defaultdict(list)
    for number, edit in enumerate(find_edits(project.root, rounds)):
        project.run("generate")
        for each in (project, previous, updated):
            each.remove_build()
        seconds["release diff"].append(updated.run("diff", "HEAD^1", *gate).cpu_seconds)
        seconds["cold check"].append(project.run("check").cpu_seconds)
        project.remove_build()
        seconds["previous"].append(previous.run("build").cpu_seconds)
        seconds["cold"].append(project.run("build").cpu_seconds)
        seconds["unchanged"].append(project.run("build").cpu_seconds)
        seconds["check"].append(project.run("check").cpu_seconds)
        with edit.apply(f"Виправлений переклад, {number}."):
            seconds["diff"].append(project.run("diff", "HEAD").cpu_seconds)
            seconds["edited"].append(project.run("build").cpu_seconds)
    yield compare("Cold build, relative to 0.4.0", list(zip(seconds["cold"], seconds["previous"], strict=True)), 1.05)
    for step, name, target in (
        ("unchanged", "Build with nothing changed", 0.1),
        ("edited", "Build after one message changed", 0.25),
        ("check", "Check after a build", None),
        ("cold check", "Check without a cache", 0.37),
        ("diff", "Diff of one message", None),
        ("release diff", "Diff of a Kubernetes release", 1.09),
    ):
        pairs = list(zip(seconds[step], seconds["cold"], strict=True))
        yield compare(f"{name}, relative to a cold build", pairs, target)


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
    yield from _compare_builds("200 CRDs relative to 20", workspace, rounds, large, usual)


def measure_types(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a REST API of 1,000 types with one of 100."""
    large, usual = ([scaled.write_rest_api(workspace.folder, types=count, operations=20)] for count in (1000, 100))
    yield from _compare_builds("1,000 REST types relative to 100", workspace, rounds, large, usual)


def measure_operations(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a REST API of 1,000 operations with one of 100."""
    large, usual = ([scaled.write_rest_api(workspace.folder, types=20, operations=count)] for count in (1000, 100))
    yield from _compare_builds("1,000 operations relative to 100", workspace, rounds, large, usual)


def measure_locales(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a site of one CRD in 20 locales with the same in two."""
    crd = _require(workspace.data / "crds/cert-manager_certificates.yaml")
    large, usual = ([crd, *(f"--locale={code}" for code in scaled.LOCALES[: count - 1])] for count in (20, 2))
    yield from _compare_builds("20 locales relative to 2", workspace, rounds, large, usual)


def measure_diff_scale(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time `diff` of a CRD in which half of the enum values or CEL rules were replaced."""
    project = workspace.new_project(workspace.apiglot)
    for name, write, count in (("enum values", scaled.write_enums, 1000), ("CEL rules", scaled.write_rules, 100)):
        sides = [write(project.root, size) for size in (10 * count, count)]
        pairs = [
            [project.run("diff", *files, "--fail-on", "none").cpu_seconds for files in sides] for _ in range(rounds)
        ]
        yield compare(f"Diff of {10 * count:,} {name} relative to {count:,}", pairs, 10)


def measure_replaced_rules(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time `diff` of a CRD whose CEL rules were all replaced."""
    files = scaled.write_rules(workspace.folder, 300, share_half=False)
    projects = [workspace.new_project(program) for program in (workspace.apiglot, workspace.apiglot_before_page_diff)]
    pairs = [[each.run("diff", *files, "--fail-on", "none").cpu_seconds for each in projects] for _ in range(rounds)]
    yield compare("Diff of 300 replaced CEL rules, relative to 0.3.0", pairs, 1.1)


def measure_size(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Measure the memory of one cold build of the whole API, and the size of its site."""
    project = workspace.whole_api
    project.remove_build()
    if peak := measure_peak_memory((*project.program, "build"), project.root, project.log):
        yield Figure("Peak memory of a build", peak / _MIB, 700, "MiB", "all processes")
    sizes = measure_sizes(project.root / "site", LOCALES)
    yield Figure("Mean page, gzipped", sizes.mean_page_gzipped / 1000, 14, "kB", f"{sizes.pages} pages")
    yield Figure("Largest page, gzipped", sizes.largest_page_gzipped / 1000, 115, "kB", f"`{sizes.largest_page_url}`")
    yield Figure("Largest page, HTML", sizes.largest_page / 1000, 900, "kB", "without print views")
    later = f"{sizes.search_texts_gzipped / 1000:.0f} kB more on demand"
    yield Figure("First search query, gzipped", sizes.first_query_gzipped / 1000, 135, "kB", later)


def measure_tests(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time `make test` in a clone of the last commit, against one of the previous release."""
    clones = [BenchProject(workspace.check_out(commit), ("make",), workspace.log) for commit in ("HEAD", PREVIOUS)]
    for clone in clones:
        clone.run("setup")
    # Otherwise `make test` would inherit the ARGS of `make bench`.
    pairs = [[clone.run("test", "ARGS=").cpu_seconds for clone in clones] for _ in range(rounds)]
    yield compare("`make test`, relative to 0.4.0", pairs, 1.15)


def _compare_builds(name: str, workspace: Workspace, rounds: int, *sides: Sequence[object]) -> Iterator[Figure]:
    """Compare the time, memory and output of two builds, given by their arguments. The first is 10 times as large."""
    projects = [[workspace.new_project(workspace.apiglot) for _ in sides] for _ in range(rounds)]
    runs = [[project.run("build", *side) for project, side in zip(pair, sides, strict=True)] for pair in projects]
    yield compare(f"{name}, time", [[each.cpu_seconds for each in pair] for pair in runs], 10)
    yield compare(f"{name}, largest process", [[each.peak_bytes / _MIB for each in pair] for pair in runs], 10, "MiB")
    sizes = [sum(path.stat().st_size for path in each.root.glob("site/**/*.*")) / _MIB for each in projects[0]]
    yield compare(f"{name}, size of the site", [sizes], 10, "MiB")


def _commit(project: BenchProject) -> None:
    identity = ("-c", "user.name=Bench", "-c", "user.email=bench@example.org", "-c", "commit.gpgsign=false")
    for words in (("init", "--quiet"), ("add", "--all"), ("commit", "--quiet", "--message", "Change")):
        run(("git", *identity, *words), project.root, project.log)


def _require(path: Path) -> Path:
    if not path.exists():
        raise BenchError(f"{path} is missing; CONTRIBUTING.md lists the data files")
    return path


ROWS: dict[str, Callable[[Workspace, int], Iterator[Figure]]] = {
    "peer": measure_peer,
    "compact": measure_compact_export,
    "rest": measure_rest,
    "github": measure_github,
    "source": measure_source_export,
    "whole": measure_whole_api,
    "crds": measure_crds,
    "types": measure_types,
    "operations": measure_operations,
    "locales": measure_locales,
    "diff": measure_diff_scale,
    "cel": measure_replaced_rules,
    "tags": measure_tag_search,
    "size": measure_size,
    # After the rows that measure memory: this one makes the benchmark large, and a child reports its parent's peak.
    "opening": measure_opening,
    "tests": measure_tests,
}
