"""The rows of the benchmark, each with its target. Times are CPU time of all processes unless stated."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

from bench.edits import find_edits
from bench.measure import BenchError, Run, measure_peak_memory, run
from bench.preview import serve, time_edit
from bench.project import CURRENT, LOCALES, BenchProject, Workspace
from bench.report import Figure, compare
from bench.sizes import measure_sizes

_MIB = 1 << 20
_PREVIEW_EDITS = 3
"""Per round. They are quick, and the time depends on the size of the page."""
_PEER_CONFIG = """site_name: Peer
theme: {name: material}
plugins: [search, crd-viewer, macros: {modules: [mkdocs_crd_viewer.macros]}]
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
    pairs = []
    for _ in range(rounds):
        ours = _build_from_files(workspace.new_project((str(scripts / "apiglot"),)), crds)
        pairs.append((ours.cpu_seconds, peer.run("build", "--strict").cpu_seconds))
    yield compare("25 CRDs to a site, relative to mkdocs-crd-viewer", pairs, 0.5)


def measure_scale(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare 200 CRDs with 20: copies of cert-manager's Certificate, ten kinds per group."""
    source = _require(workspace.data / "crds/cert-manager_certificates.yaml").read_text("utf-8")
    folders = {count: workspace.folder / f"{count}-crds" for count in (200, 20)}
    for count, folder in folders.items():
        folder.mkdir()
        for number in range(count):
            # The number also goes into most descriptions, so that caches cannot make the copies free.
            text = source.replace("ertificate", f"ertificate{number}x").replace(" the ", f" the {number} ")
            (folder / f"{number}.yaml").write_text(text.replace("cert-manager.io", f"group{number // 10}.io"), "utf-8")
    runs = [
        [_build_from_files(workspace.new_project(CURRENT), each) for each in folders.values()] for _ in range(rounds)
    ]
    yield compare("200 CRDs relative to 20, time", [[each.cpu_seconds for each in pair] for pair in runs], 10)
    peaks = [[each.peak_bytes / _MIB for each in pair] for pair in runs]
    yield compare("200 CRDs relative to 20, largest process", peaks, 10, "MiB")


def measure_check(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time `check` on the whole API."""
    yield compare(
        "Check, relative to the baseline", _alternate(workspace, rounds, lambda each, _: each.run("check")), 0.8
    )


def measure_cold(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time a build of the whole API without a previous site or cache."""

    def build(project: BenchProject, _: int) -> Run:
        project.remove_build()
        return project.run("build")

    yield compare("Cold build, relative to the baseline", _alternate(workspace, rounds, build), 0.5)


def measure_edit(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time a build of the whole API after one Ukrainian message has changed."""

    def build(project: BenchProject, number: int) -> Run:
        if not (project.root / "site").is_dir():
            project.run("build")
        with find_edits(project.root, rounds)[number].apply(f"Виправлений переклад, {number}."):
            return project.run("build")

    yield compare("Build after one edit, relative to the baseline", _alternate(workspace, rounds, build), 0.6)


def measure_diff(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time `diff` of the whole API after one Ukrainian message has changed, against a cold build."""
    project = workspace.whole_api
    project.run("generate")
    identity = ("-c", "user.name=Bench", "-c", "user.email=bench@example.org", "-c", "commit.gpgsign=false")
    for words in (("init", "--quiet"), ("add", "--all"), ("commit", "--quiet", "--message", "Base")):
        run(("git", *identity, *words), project.root, project.log)
    pairs = []
    for number, edit in enumerate(find_edits(project.root, rounds)):
        with edit.apply(f"Виправлений переклад, {number}."):
            diff = project.run("diff", "HEAD")
        project.remove_build()
        pairs.append((diff.cpu_seconds, project.run("build").cpu_seconds))
    yield compare("Diff of one message, relative to a cold build", pairs, 0.25)


def measure_preview(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Measure the wall time from saving a PO file until the preview serves the new text, on the same pages."""
    projects = (workspace.whole_api, workspace.whole_api_baseline)
    with ExitStack() as stack:
        servers = [stack.enter_context(serve(project)) for project in projects]
        ours = find_edits(projects[0].root, rounds * _PREVIEW_EDITS)
        theirs = [find_edits(projects[1].root, 1, edit.page)[0] for edit in ours]
        pairs = [list(map(time_edit, servers, edits)) for edits in zip(ours, theirs, strict=True)]
    yield compare("Preview, relative to the baseline", pairs, 0.3)


def measure_size(workspace: Workspace, _: int) -> Iterator[Figure]:
    """Measure the memory of one cold build of the whole API, and the size of its site."""
    project = workspace.whole_api
    project.remove_build()
    if peak := measure_peak_memory((*project.program, "build"), project.root, project.log):
        yield Figure("Peak memory of a build", peak / _MIB, 700, "MiB", "all processes")
    sizes = measure_sizes(project.root / "site", LOCALES)
    yield Figure("Mean page, gzipped", sizes.mean_page_gzipped / 1000, 13, "kB", f"{sizes.pages} pages")
    yield Figure("Largest page, gzipped", sizes.largest_page_gzipped / 1000, 110, "kB", f"`{sizes.largest_page_url}`")
    yield Figure("Largest page, HTML", sizes.largest_page / 1000, 800, "kB", "without print views")
    later = f"{sizes.search_texts_gzipped / 1000:.0f} kB more on demand"
    yield Figure("First search query, gzipped", sizes.first_query_gzipped / 1000, 130, "kB", later)


def _alternate(workspace: Workspace, rounds: int, step: Callable[[BenchProject, int], Run]) -> list[list[float]]:
    projects = (workspace.whole_api, workspace.whole_api_baseline)
    return [[step(project, number).cpu_seconds for project in projects] for number in range(rounds)]


def _build_from_files(project: BenchProject, crds: Path) -> Run:
    return project.run("build", crds, "--strict")


def _require(path: Path) -> Path:
    if not path.exists():
        raise BenchError(f"{path} is missing; CONTRIBUTING.md lists the data files")
    return path


ROWS: dict[str, Callable[[Workspace, int], Iterator[Figure]]] = {
    "peer": measure_peer,
    "scale": measure_scale,
    # Before `edit`, which leaves the generated pages out of date.
    "check": measure_check,
    "cold": measure_cold,
    "edit": measure_edit,
    "diff": measure_diff,
    "preview": measure_preview,
    "size": measure_size,
}
