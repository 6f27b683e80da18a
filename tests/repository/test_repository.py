"""The repository itself: make, the documents beside it, the layers, the lock; nothing in it names one machine."""

import ast
import fnmatch
import re
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from graphlib import TopologicalSorter
from importlib.metadata import packages_distributions
from itertools import pairwise, product
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import grimp
import pytest
import yaml
from apiglot.cli import main
from markdown import markdown

from tests.support.git_commands import git
from tests.support.git_settings import list_checkout_files
from tests.support.markers import EXTENDED, is_in_second_half
from tests.support.programs import run_program
from tests.support.small_sources import write

ROOT = Path(__file__).parents[2]
DOCUMENTS = (
    "README.md",
    "TOUR.md",
    "ARCHITECTURE.md",
    "CONTRIBUTING.md",
    "CHANGELOG.md",
    "tools/MEASUREMENTS.md",
    "tools/RELEASING.md",
    ".github/SECURITY.md",
    "tests/README.md",
    "tools/README.md",
)
MACHINE_PATH = re.compile(r"(?<![\w.$}~/])/(?:work|root|opt)/\w|\.\./shared/(?:data|design|findings)\b")
NAMES_THE_DATA = {".ci/run"}
"""Only this script may look for the test data beside the repository."""


def text(name: str) -> str:
    return (ROOT / name).read_text(encoding="utf-8")


def project() -> dict[str, Any]:
    return tomllib.loads(text("pyproject.toml"))


def targets() -> set[str]:
    return set(re.findall(r"^([a-z-]+):", text("Makefile"), re.MULTILINE))


def committed() -> tuple[str, ...]:
    """Every file of the repository, also those that are not added yet."""
    return tuple(list_checkout_files(ROOT))


def read_committed() -> Iterator[tuple[str, bytes]]:
    """Yield the name and content of every file of the repository. The files in an archive take its place."""
    for name in committed():
        if name.endswith(".zip"):
            with ZipFile(ROOT / name) as archive:
                yield from ((f"{name}/{member}", archive.read(member)) for member in archive.namelist())
        else:
            yield name, (ROOT / name).read_bytes()


def layers() -> set[str]:
    contract = project()["tool"]["importlinter"]["contracts"][0]
    return {module for layer in contract["layers"] for module in layer.split(" | ")} - {"__main__"}


def normalised(requirement: str) -> str:
    return re.split(r"[\s\[<>=!~;]", requirement)[0].lower().replace("_", "-").replace(".", "-")


@pytest.mark.maintainer
def test_make_alone_prints_each_target_with_its_purpose():
    printed = subprocess.run(["make"], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    listed = re.findall(r"^  make ([a-z-]+) +\S", printed, re.MULTILINE)

    assert targets() - {"help"} == set(listed)
    assert ["site", "serve", "diff", "test"] == listed[:4]


def test_make_clean_keeps_the_only_copy_of_an_edit(tmp_path):
    write(tmp_path, {".apiglot/cache/pages": "", ".apiglot/replaced/index.md": "", "site/index.html": ""})

    # An outer make would pass on its variables, and its VENV can be outside this folder.
    run_program("make", "--file", ROOT / "Makefile", "--include-dir", ROOT, "clean", cwd=tmp_path, MAKEFLAGS="")

    assert [tmp_path / ".apiglot/replaced/index.md"] == [path for path in tmp_path.rglob("*") if path.is_file()]


@pytest.mark.maintainer
@pytest.mark.parametrize("name", DOCUMENTS)
def test_make_has_the_targets_that_documents_name(name: str):
    named = set(re.findall(r"(?:`|^    )make ([a-z-]+)", text(name), re.MULTILINE))

    assert set() == named - targets()


@pytest.mark.maintainer
@pytest.mark.parametrize("name", DOCUMENTS)
def test_documents_name_commands_that_exist(name: str):
    named = set(re.findall(r"(?:`|^    |bin/)apiglot ([a-z]+)", text(name), re.MULTILINE))

    assert set() == named - set(main.commands)


def test_python_m_apiglot_is_the_command():
    command = [sys.executable, "-m", "apiglot", "--version"]
    printed = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout

    assert project()["project"]["version"] in printed


@pytest.mark.maintainer
def test_links_between_documents_lead_to_files():
    documents = [name for name in committed() if name in DOCUMENTS or (name.endswith(".md") and "/" not in name)]
    broken = {
        (name, target)
        for name in documents
        for target in re.findall(r"\]\(([^)\s#:]+)(?:#[^)]*)?\)", text(name))
        if not (ROOT / name).parent.joinpath(target).exists()
    }

    assert set(DOCUMENTS) <= set(documents)
    assert set() == broken


@pytest.mark.maintainer
def test_the_changelog_links_to_sections_that_exist():
    links = re.findall(r"\]\(([^)\s#:]+)#([^)]+)\)", text("CHANGELOG.md"))
    pages = {
        name: markdown(text(name), extensions=["attr_list", "pymdownx.superfences", "toc"]) for name in dict(links)
    }

    assert links
    assert [] == [f"{name}#{anchor}" for name, anchor in links if f'id="{anchor}"' not in pages[name]]


def test_the_map_names_each_module():
    """ARCHITECTURE.md has a line for each module and package of generator/apiglot/."""
    listing = text("ARCHITECTURE.md").split("    generator/apiglot/\n")[1].split("\n\n")[0]
    named = {name.rstrip("/").removesuffix(".py") for name in re.findall(r"^ {6}(\S+)", listing, re.MULTILINE)}

    assert layers() == named


@pytest.mark.maintainer
@pytest.mark.slow
def test_documents_and_docstrings_name_files_that_exist():
    files = [f"/{name}" for name in committed()]
    sources = {path: path.read_text(encoding="utf-8") for path in (ROOT / "generator").rglob("*.py")}
    named = [
        (document, name)
        for document in ("ARCHITECTURE.md", "CONTRIBUTING.md", "tests/README.md", "tools/README.md")
        for name in re.findall(
            r"`(?!build/)([\w./*-]+(?:\.(?:py|js|yaml|j2|md)|/))`", text(document).partition("## Test data")[0]
        )
    ]
    for path, source in sources.items():
        named += [
            (path.name, name) for name in re.findall(r"[\w/*]+\.py\b", ast.get_docstring(ast.parse(source)) or "")
        ]

    listing = "\n".join(files)
    # Matching a pattern against every file is slow, and few names have a wildcard.
    patterns = [(where, name) for where, name in named if f"/{name}" not in listing]

    assert named
    assert [] == [(where, name) for where, name in patterns if not fnmatch.filter(files, f"*/{name}*")]


def test_the_layers_cover_every_module_without_exemptions():
    contracts = project()["tool"]["importlinter"]["contracts"]

    assert contracts[0]["exhaustive"]
    assert [] == [each["name"] for each in contracts if "ignore_imports" in each]
    assert [] == [each["name"] for each in contracts if ":" in "".join(each.get("layers", ()))]


def test_layers_point_down():
    command = [Path(sys.executable).parent / "lint-imports", "--no-cache"]
    run = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)

    assert 0 == run.returncode, run.stdout


def test_no_modules_import_each_other_in_a_circle():
    graph = grimp.build_graph("apiglot", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}

    # A circle raises a CycleError that lists its modules.
    assert set(TopologicalSorter(imports).static_order()) == graph.modules


def test_the_lock_holds_each_dependency_with_hashes():
    settings = project()
    wanted = {normalised(each) for each in settings["project"]["dependencies"] + settings["dependency-groups"]["dev"]}
    lines = text("tools/requirements.lock").splitlines()
    pinned = {normalised(line) for line in lines if re.match(r"[\w.-]+==", line)}
    hashed = {
        normalised(line)
        for line, after in pairwise(lines)
        if re.match(r"[\w.-]+==.* \\$", line) and re.match(r"    --hash=sha256:[0-9a-f]{64}\b", after)
    }

    assert set() == wanted - pinned
    assert pinned == hashed
    assert pinned == {normalised(line) for line in lines if line and line[0] not in " #"}


def test_the_lock_names_no_index():
    assert [] == re.findall(r"https?:|file:|--(?:extra-)?index|--find-links| @ ", text("tools/requirements.lock"))


def test_make_names_no_index():
    assert [] == re.findall(r"pypi|--(?:default-|extra-)?index\b|--find-links", text("Makefile"))


@pytest.mark.maintainer
@pytest.mark.slow
def test_no_file_names_the_paths_of_one_machine():
    found = {
        (name, match.group())
        for name, content in read_committed()
        for match in MACHINE_PATH.finditer(content.decode("utf-8", errors="replace"))
        if name not in NAMES_THE_DATA
    }

    assert set() == found


def list_ci_parts() -> dict[str, str]:
    """Return the marker expression of each part of CI."""
    printed = subprocess.run(["bash", ROOT / ".ci/run", "--list"], capture_output=True, text=True, check=True).stdout
    return {part: markers for part, _, markers in (line.partition(" ") for line in printed.splitlines())}


def test_every_test_is_in_exactly_one_part_of_ci():
    expressions = [compile(markers, part, "eval") for part, markers in list_ci_parts().items() if markers]
    names = (*EXTENDED, "disk", "everyday", "second_half")

    for presence in product((False, True), repeat=len(names)):
        markers = dict(zip(names, presence, strict=True), extended=any(presence[: len(EXTENDED)]))

        assert 1 == sum(eval(expression, {}, markers) for expression in expressions), markers  # noqa: S307


def test_the_first_part_of_ci_is_make_test():
    (markers,) = re.findall(r'^test: .*\n\t.* -m "(.*?)"', text("Makefile"), re.MULTILINE)

    assert markers == list_ci_parts()["quick"]


def test_the_workflow_has_a_job_for_each_part_of_ci():
    jobs = yaml.safe_load(text(".github/workflows/ci.yml"))["jobs"]
    parts = jobs["part"]["strategy"]["matrix"]["part"]
    weekly = yaml.safe_load(text(".github/workflows/newest.yml"))["jobs"]["exhaustive"]["steps"]

    assert list(list_ci_parts()) == [*parts, "maintainer", "exhaustive"]
    assert f"parts=({' '.join(parts)} maintainer)" in text(".ci/run")
    assert "bash .ci/run maintainer" == jobs["maintainer"]["steps"][-2]["run"]
    assert "bash .ci/run exhaustive" == weekly[-2]["run"]


@pytest.mark.parametrize(("workflow", "job"), [("ci", "part"), ("ci", "maintainer"), ("newest", "exhaustive")])
def test_a_job_keeps_the_cpu_times_of_its_tests_even_if_it_fails(workflow, job):
    upload = yaml.safe_load(text(f".github/workflows/{workflow}.yml"))["jobs"][job]["steps"][-1]

    assert upload["uses"].startswith("actions/upload-artifact@")
    assert upload["if"].startswith("always()")
    assert f"\ncpu_times={upload['with']['path']}\n" in text(".ci/run")


def test_the_two_slow_parts_have_whole_files_and_about_half_of_them_each():
    paths = [path.relative_to(ROOT).as_posix() for path in ROOT.glob("tests/**/test_*.py")]
    second = {path for path in paths if is_in_second_half(f"{path}::test_one")}

    assert second == {path for path in paths if is_in_second_half(f"{path}::test_two[a::b]")}
    assert 0.4 < len(second) / len(paths) < 0.6


def test_the_parts_get_the_whole_history_and_one_download_of_the_data():
    workflow = text(".github/workflows/ci.yml")
    jobs = yaml.safe_load(workflow)["jobs"]

    assert 0 == jobs["part"]["steps"][0]["with"]["fetch-depth"]
    assert 1 == workflow.count("make data")
    assert "make data" in [step.get("run") for step in jobs[jobs["part"]["needs"]]["steps"]]


def test_the_required_check_needs_the_doc_diff_of_the_reusable_workflow():
    jobs = yaml.safe_load(text(".github/workflows/ci.yml"))["jobs"]

    assert "./.github/workflows/docs.yml" == jobs["docs"]["uses"]
    assert jobs.keys() - {"test", "maintainer"} == set(jobs["test"]["needs"])
    assert f"--ack {jobs['docs']['with']['ack']} " in text("Makefile")


@pytest.mark.parametrize(
    ("paths", "scope"),
    [
        ("locales/ko/LC_MESSAGES/storage.po", "content"),
        ("model/light/lamp-v1.yaml docs/uk/reference/index.md docs/pl/index.md apiglot.yml", "content"),
        ("docs/en/howto/trying.md docs/uk/howto/guides/trying.md docs/en/trying.md", "content"),
        ("kubernetes-1.38.json model/.sources.json", "content"),
        ("tests/specs/kubernetes-1.38.json", "program"),
        ("model/api.yaml generator/apiglot/model/api.py", "program"),
        ("generator/apiglot/bundled/locales/ui.pot", "program"),
        ("templates/resource.md.j2", "program"),
        ("docs/en/guides/tutorial.md", "program"),
    ],
)
def test_only_a_change_of_content_skips_the_tests_of_the_program(tmp_path, paths, scope):
    git(tmp_path, "init", "-q")
    git(tmp_path, "commit", "-qm", "Start", "--allow-empty")
    for path in paths.split():
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).touch()
    git(tmp_path, "add", "-A")
    git(tmp_path, "commit", "-qm", "Change")

    # GitHub gives forty zeros as the base of a branch's first push.
    for base, expected in (("HEAD^1", scope), ("", "program"), ("unknown", "program"), ("0" * 40, "program")):
        assert f"{expected}\n" == subprocess.check_output(["bash", ROOT / ".ci/scope", base], cwd=tmp_path, text=True)


@pytest.mark.slow
def test_the_job_of_the_site_fails_without_a_browser(tmp_path):
    job = yaml.safe_load(text(".github/workflows/ci.yml"))["jobs"]["site"]
    program, target = job["steps"][-1]["run"].split()
    arguments = f"ARGS=-m browser --exitfirst -p no:cacheprovider --basetemp {tmp_path / 'inner'}"
    command = [shutil.which(program), target, "--old-file=setup", f"VENV={sys.prefix}", arguments]

    result = run_program(*command, cwd=ROOT, exit_code=2, CI="true", PATH=str(tmp_path))

    assert "skipped, which CI does not allow" in result.stdout


def test_a_push_is_compared_with_the_previous_one_and_replaces_no_other_run():
    workflow = yaml.safe_load(text(".github/workflows/ci.yml"))
    checkout, scope = workflow["jobs"]["scope"]["steps"]

    assert 0 == checkout["with"]["fetch-depth"]
    assert scope["env"]["BASE"].endswith("|| github.event.before }}")
    assert "github.event_name == 'push' && github.run_id" in workflow["concurrency"]["group"]


def test_ci_refuses_an_unknown_part():
    run = subprocess.run(["bash", ROOT / ".ci/run", "brwoser"], capture_output=True, text=True, check=False)

    assert 2 == run.returncode
    assert "Unknown part 'brwoser'" in run.stderr


def test_ci_runs_only_targets_that_make_has():
    subprocess.run(["bash", "-n", ROOT / ".ci/run"], check=True)
    called = set(re.findall(r"^ *(?:time )?make ([a-z-]+)(?!\S)", text(".ci/run"), re.MULTILINE))

    assert "test" in called
    assert called <= targets()


@pytest.mark.slow
def test_the_declared_dependencies_are_the_imported_ones():
    nodes = [node for path in (ROOT / "generator").rglob("*.py") for node in ast.walk(ast.parse(path.read_bytes()))]
    modules = {alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names}
    modules |= {node.module for node in nodes if isinstance(node, ast.ImportFrom)}
    external = {name.partition(".")[0] for name in modules} - sys.stdlib_module_names - {"apiglot"}
    distributions = packages_distributions()
    settings = project()["project"]
    declared = {
        normalised(each)
        for group in (settings["dependencies"], *settings["optional-dependencies"].values())
        for each in group
    }
    loaded_by_name = {"google-re2", "mkdocs-material", "pymdown-extensions"}

    assert {normalised(distributions[name][0]) for name in external} | loaded_by_name == declared
