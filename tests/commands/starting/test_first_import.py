"""`apiglot init DIR SOURCE...` starts a project in one step, and a build says when the model is behind."""

import json
import re
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
import yaml
from apiglot import Project

from tests.support.git_commands import git
from tests.support.pottery import KILN_CRD
from tests.support.small_sources import FAN, LAMP, rest_document, snapshot, write

pytestmark = pytest.mark.slow


@pytest.fixture
def operator(tmp_path, monkeypatch):
    """A git repository with three CRDs, as the working directory."""
    files = {"apis/pottery/crd/kiln.json": KILN_CRD, "apis/home/crd/lamp.yaml": LAMP, "apis/home/crd/fan.yaml": FAN}
    root = write(tmp_path / "operator", files)
    git(root, "init", "--quiet")
    monkeypatch.chdir(root)
    return root


def test_one_command_gives_a_small_project_that_passes_its_checks(apiglot, operator):
    result = apiglot("init", "api", "apis", "--locales", "en,de")
    checked = apiglot("--project", "api", "check")
    built = apiglot("--project", "api", "build", "--strict")

    assert "next: cd api && apiglot build" in result.output
    assert "0 errors, 0 warnings" in checked.output
    assert (built.exit_code, "warning" in built.output) == (0, False)
    assert (operator / "api/site/de/reference/pottery/kiln-v1/index.html").is_file()
    committed = git(operator, "ls-files", "--others", "--exclude-standard", ":!apis").split()
    assert {"api/locales/de/LC_MESSAGES/pottery.po", "api/locales/de/glossary.csv"} <= set(committed)
    assert len(committed) <= 36
    assert not [path for path in committed if "/reference/" in path]


@pytest.mark.parametrize(
    ("patterns", "sources"),
    [
        (["apis/*/crd"], {"apis": "../apis/*/crd"}),
        (["apis/**/*.yaml"], {"apis": "../apis/**/*.yaml"}),
        (["apis/home/crd", "apis/pottery/crd/"], {"crd": "../apis/home/crd", "pottery/crd": "../apis/pottery/crd"}),
        (["apis/home/crd/fan.yaml"] * 2, {"fan": "../apis/home/crd/fan.yaml"}),
    ],
)
@pytest.mark.usefixtures("operator")
def test_sources_are_listed_and_checked_without_a_warning(patterns, sources):
    project = Project.create("api", *patterns, locales=["en"])

    assert project.config.sources == sources
    assert [source.name for source in project.imported.sources] == list(sources)
    assert not project.check()


def test_the_settings_show_where_the_url_of_the_repository_goes(operator):
    Project.create("api", "apis", locales=["en"])
    settings = operator / "api/apiglot.yml"

    settings.write_text(settings.read_text(encoding="utf-8").replace("# repo_url:", "repo_url:"), encoding="utf-8")

    assert Project.load("api").config.repo_url == "https://github.com/example/lamps"


def test_committed_pages_are_written_at_once(operator):
    project = Project.create("api", "apis", locales=["en"], commit_pages=True)

    assert (operator / "api/docs/en/reference/pottery/kiln-v1.md").is_file()
    assert not project.check()


@pytest.mark.parametrize(
    ("source", "message"),
    [("nowhere", "no such file or folder"), ("broken.yaml", "broken.yaml"), (".", "contains the new project")],
)
def test_a_bad_source_leaves_nothing_behind(apiglot, operator, source, message):
    before = snapshot(write(operator, {"broken.yaml": "openapi: [3"}))

    result = apiglot("init", "api", source)

    assert (result.exit_code, message in result.output) == (3, True)
    assert snapshot(operator) == before
    assert not (operator / "api").exists()


def test_a_failure_after_the_import_leaves_no_folder(apiglot, operator):
    write(operator, {"api/locales/de/LC_MESSAGES/ui.po": "broken"})

    result = apiglot("init", "api", "apis", "--locales", "en,de")

    assert result.exit_code == 3
    assert [path.name for path in (operator / "api").iterdir()] == ["locales"]


def test_a_failed_write_leaves_no_new_folder(apiglot, operator):
    write(operator, {".github": "A file where the workflow needs a folder."})

    result = apiglot("init", "site/api", "apis", "--locales", "en")

    assert result.exit_code != 0
    assert not (operator / "site").exists()


def test_a_project_in_the_working_directory_needs_no_cd(apiglot, operator):  # noqa: ARG001 - the working directory
    assert "next: apiglot build" in apiglot("init", ".", "apis", "--locales", "en").output


def test_a_source_outside_the_repository_is_imported_but_not_listed(apiglot, operator):
    write(operator.parent, {"shop.json": rest_document("/carts")})

    result = apiglot("init", "api", "../shop.json", "--locales", "en")

    assert "../shop.json is not in the repository" in result.output
    config = Project.load("api").config
    assert (config.sources, config.title) == ({}, "Shop")


@pytest.mark.skipif(sys.platform != "linux", reason="no /dev/shm")
def test_a_source_in_shared_memory_is_listed(apiglot):
    with TemporaryDirectory(dir="/dev/shm") as folder:
        write(Path(folder), {"shop.json": rest_document("/carts")})

        apiglot("init", folder, f"{folder}/shop.json", "--locales", "en")

        assert "shop.json" in Path(folder, "apiglot.yml").read_text("utf-8")


def test_a_glob_matches_folders_unless_it_matches_files(operator):
    write(operator, {"apis/home/crd/patches/kiln.json": KILN_CRD, "apis/empty/crd/README.md": ""})

    def list_kinds(pattern):
        return sorted(resource.kind for resource in Project.from_sources(pattern).api.resources)

    assert list_kinds("apis/[ep]*/crd") == ["Kiln"]
    assert list_kinds("apis/home/crd/*") == ["Fan", "Lamp"]


def test_files_of_a_listed_glob_stay_the_sources_that_they_were(operator):
    write(
        operator,
        {"rest/a/shop.json": rest_document("/carts"), "rest/b/bank.json": rest_document("/loans", title="Bank")},
    )
    project = Project.create("api", locales=["en"], site=False)
    project.import_sources("rest/*/*.json")
    # Release 0.4.0 recorded no paths for them.
    record = json.loads((operator / "api/model/.sources.json").read_text())
    for origin in record["sources"].values():
        del origin["paths"]
    settings = 'site: false\nlocales: [en]\nsources: {rest: "../rest/*/*.json"}\n'
    write(project.root, {"apiglot.yml": settings, "model/.sources.json": json.dumps(record)})
    project.reload()

    assert not project.check(only=["model"])
    assert not project.import_sources().plan
    assert not project.check(only=["model"])


def test_a_strict_build_refuses_sources_that_were_never_imported(apiglot, operator):
    write(Project.create("api", locales=["en"]).root, {"apiglot.yml": "sources: {crds: ../apis}\n"})

    result = apiglot("--project", "api", "build", "--strict")

    assert result.exit_code == 1
    assert "were never imported; run `apiglot sync`" in result.output
    assert not (operator / "api/site").exists()


def test_changed_sources_are_reported_until_they_are_imported(apiglot, operator):
    def is_reported(command):
        result = apiglot("--project", "api", *command.split())
        assert result.exit_code == 0, result.output
        return "the sources have changed since the last import" in result.output

    Project.create("api", "apis", locales=["en"])
    write(operator, {"apis/home/crd/fan.yaml": f"# Only a comment.\n{FAN}"})
    assert not is_reported("generate")

    write(operator, {"apis/pottery/crd/kiln.json": KILN_CRD.replace("hinge", "latch")})
    assert is_reported("build --strict")
    assert is_reported("generate")

    apiglot("--project", "api", "import", "--update")
    assert not is_reported("generate")


def test_a_change_to_a_referenced_file_is_reported(apiglot, operator):
    document = rest_document("/carts", components={"schemas": {"Cart": {"$ref": "cart.json"}}})
    write(operator, {"shop/api.json": document, "shop/cart.json": json.dumps({"type": "string"})})
    Project.create("api", "shop/api.json", locales=["en"])

    write(operator, {"shop/cart.json": json.dumps({"type": "integer"})})

    assert "the sources have changed" in apiglot("--project", "api", "generate").output


@pytest.mark.parametrize(
    ("arguments", "suggested"),
    [
        ("api apis", {"examples": ["../config/samples"]}),
        (". apis --no-site", {"examples": ["config/samples"]}),
        ("api rest.yaml", {"console": True}),
        ("api rest.yaml --no-site", {}),
        ("api rest.yaml apis", {"examples": ["../config/samples"], "console": True}),
        ("api", {"console": True}),
    ],
)
def test_the_settings_suggest_examples_and_the_console_in_comments(apiglot, operator, arguments, suggested):
    operation = "{/pots: {get: {responses: {'204': {description: Done.}}}}}"
    write(operator, {"rest.yaml": f"openapi: 3.0.3\ninfo: {{title: Pots, version: '1'}}\npaths: {operation}\n"})

    apiglot("init", *arguments.split(), "--locales", "en")

    text = (operator / arguments.split()[0] / "apiglot.yml").read_text("utf-8")
    comments = re.findall(r"(?m)^# (examples|console): (.*)", text)
    assert suggested == {name: yaml.safe_load(value) for name, value in comments}
    assert not suggested.keys() & yaml.safe_load(text).keys()
