"""The rows for REST APIs with large tags."""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path
from statistics import median

import lxml.html
import yaml

from tools.bench.browser import time_opening
from tools.bench.measure import BenchError
from tools.bench.project import PREVIOUS_VERSION, Workspace
from tools.bench.report import Figure, compare
from tools.bench.scaled import write_settings_api
from tools.bench.sizes import measure_sizes

_MIB = 1 << 20
_TAG_SIZE = 36
_REDOC_PAGE = """<!doctype html>
<meta charset="utf-8">
<redoc spec-url="api.json" disable-telemetry="true"></redoc>
<script type="module" src="redoc.standalone.js"></script>
"""


def measure_github(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare the memory for building GitHub's API with that of the previous release, and find the largest page."""
    peaks = []
    for _ in range(rounds):
        projects = [workspace.new_project(each) for each in (workspace.apiglot, workspace.apiglot_previous)]
        peaks.append([project.measure_peak_memory("build", workspace.github_api) / _MIB for project in projects])
        sizes = measure_sizes(projects[0].root / "site", ("en",))
        for project in projects:
            project.remove_build()
    yield compare(f"GitHub's API to a site, peak memory, relative to {PREVIOUS_VERSION}", peaks, 1.05, "MiB")
    peak = median(current for current, _ in peaks)
    yield Figure("Peak memory of a build of GitHub's API", peak, None, "MiB", "all processes")
    yield Figure("Largest page of GitHub's API, HTML", sizes.largest_page / 1000, 900, "kB", f"{sizes.pages} pages")


def measure_opening(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare the browser's CPU time for opening an operation of the largest tag with that in Redoc 3."""
    openai = workspace.data / "rest-large/openai.yaml"
    for name, document in (("OpenAI's API", openai), ("GitHub's API", workspace.github_api)):
        project = workspace.new_project(workspace.apiglot)
        project.run("build", document)
        pairs = compare_opening(project.root / "site", document, workspace.redoc, rounds)
        yield compare(f"Browser CPU to open an operation of {name}, relative to Redoc 3", pairs, 0.2)


def measure_tag_opening(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare the browser's CPU time for opening a tag that has one long page with that of the previous release."""
    sites = []
    for program in (workspace.apiglot, workspace.apiglot_previous):
        project = workspace.new_project(program)
        project.run("build", write_settings_api(project.root, _TAG_SIZE))
        sites.append(project.root / "site")
    pairs = [
        [time_opening(site, "en/reference/operations/settings/", "Set 1") for site in sites] for _ in range(rounds)
    ]
    yield compare(f"Browser CPU to open a tag of {_TAG_SIZE} operations, relative to {PREVIOUS_VERSION}", pairs, 1.1)


def compare_opening(site: Path, document: Path, redoc: Path, rounds: int) -> list[tuple[float, float]]:
    """Return the seconds for the same operation on a built site and in Redoc, which is added to that site."""
    url, title, redoc_fragment = _choose_operation(site)
    # Redoc cannot parse OpenAI's YAML. JSON is also faster for it.
    content = document.read_bytes()
    api = json.loads(content) if document.suffix == ".json" else yaml.load(content, yaml.CSafeLoader)
    (site / "api.json").write_text(json.dumps(api, default=str))
    shutil.copy(redoc, site)
    (site / "redoc.html").write_text(_REDOC_PAGE)
    urls = (url, f"redoc.html#{redoc_fragment}")
    return [(time_opening(site, urls[0], title), time_opening(site, urls[1], title)) for _ in range(rounds)]


def _choose_operation(site: Path) -> tuple[str, str, str]:
    """Return the URL, the title and Redoc's fragment of the operation of median size in the tag with the most HTML."""
    # Webhooks are not requests, and Redoc has other URLs for them.
    folders = (each for each in site.glob("en/reference/operations/*") if each.name not in {"print", "webhooks"})
    tags = [list(folder.glob("*/index.html")) for folder in folders]
    pages = max(tags, key=lambda paths: sum(path.stat().st_size for path in paths), default=[])
    if not pages:
        raise BenchError(f"{site} has no tag with subpages")
    path = sorted(pages, key=lambda each: each.stat().st_size)[len(pages) // 2]
    page = lxml.html.parse(path)
    title = page.xpath("string(//h1/text())").strip()
    operation_id = page.xpath("string(//p[@class='facts'][starts-with(., 'Operation ID')]/code)")
    return f"{path.parent.relative_to(site).as_posix()}/", title, f"/{path.parent.parent.name}/{operation_id.lower()}"
