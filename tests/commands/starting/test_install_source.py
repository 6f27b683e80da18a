"""`init` pins the Apiglot that runs it, in a form that a runner and a contributor can install."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from apiglot.bundled import PACKAGE_DIR
from apiglot.commands.starting.install_source import InstallSource, find_install_source, format_install_source
from apiglot.commands.starting.scaffold import NewProject, project_files

from tests.support.git_commands import git

REMOTE = "https://example.org/team/apiglot"
MANUAL = "https://example.org/manual/en/guides/"
COMMIT = {"vcs_info": {"vcs": "git", "commit_id": "1234"}}


@pytest.fixture
def record(tmp_path, monkeypatch):
    """Put an installer's record of Apiglot before the real one. An origin of None stands for an index."""

    def write(origin, *, is_published=False):
        folder = tmp_path / "packages/apiglot-1.2.0.dist-info"
        folder.mkdir(parents=True)
        urls = f"Project-URL: Repository, {REMOTE}\nProject-URL: Documentation, {MANUAL}\n" if is_published else ""
        (folder / "METADATA").write_text(f"Metadata-Version: 2.4\nName: apiglot\nVersion: 1.2.0\n{urls}")
        if origin is not None:
            (folder / "direct_url.json").write_text(json.dumps(origin))
        monkeypatch.syspath_prepend(folder.parent)

    return write


@pytest.fixture
def clone(tmp_path, record):
    """The clone that Apiglot was installed from. Its commit has been pushed."""
    folder = tmp_path / "clones/my apiglot"
    (folder / "generator").mkdir(parents=True)
    (folder / "generator/apiglot").symlink_to(PACKAGE_DIR)
    (folder / "README.md").write_text("Apiglot")
    git(folder, "init", "-q")
    git(folder, "add", "README.md")
    git(folder, "commit", "-qm", "Start")
    git(folder, "remote", "add", "origin", REMOTE)
    git(folder, "update-ref", "refs/remotes/origin/main", "HEAD")
    record({"url": folder.as_uri(), "dir_info": {}})
    return folder


def pin(clone, url=REMOTE):
    return f"git+{url}@{git(clone, 'rev-parse', 'HEAD').strip()}"


def read_pins(project):
    """Return the package of the workflow, then those that the hooks give to pip."""
    workflow = yaml.safe_load((project / ".github/workflows/apiglot.yml").read_text())
    hooks = yaml.safe_load((project / ".pre-commit-config.yaml").read_text())["repos"][0]["hooks"]
    dependencies = [package for hook in hooks for package in hook.get("additional_dependencies", ())]
    return [workflow["env"]["APIGLOT_PACKAGE"], *dependencies]


@pytest.mark.parametrize(
    ("origin", "expected"),
    [
        ({"url": REMOTE} | COMMIT, f"git+{REMOTE}@1234"),
        ({"url": "ssh://git@github.com/team/apiglot"} | COMMIT, "git+https://github.com/team/apiglot@1234"),
        ({"url": "ssh://git@example.org/apiglot"} | COMMIT, ""),
        ({"url": "file:///repository/apiglot"} | COMMIT, ""),
        ({"url": "https://example.org/a.whl"}, "https://example.org/a.whl"),
        ({"url": "https://example.org/a.whl?token=1"}, ""),
        ({"url": "https://user:secret@example.org/a.whl"}, ""),
        ({"url": "file:///repository/my%20tools/a.whl"}, "./my tools/a.whl"),
        ({"url": "file:///downloads/a.whl"}, ""),
    ],
)
def test_only_a_source_that_a_runner_can_use_is_recorded(origin, expected):
    assert expected == format_install_source(origin, Path("/repository"))


@pytest.mark.parametrize(
    ("remote", "expected"),
    [
        ("https://user:secret@example.org:8443/team/apiglot.git", "https://example.org:8443/team/apiglot.git"),
        ("https://secret@example.org/team/apiglot/?token=secret", REMOTE),
        ("https://user:sec/ret@example.org/team/apiglot", ""),
        ("git@github.com:team/apiglot.git", "https://github.com/team/apiglot.git"),
        ("ssh://git@gitlab.com:22/a/b/apiglot", "https://gitlab.com/a/b/apiglot"),
        ("git@office:team/apiglot.git", ""),
        ("/srv/git/apiglot.git", ""),
        ("../apiglot", ""),
    ],
)
def test_a_clone_is_pinned_by_its_remote_and_commit_without_credentials(clone, tmp_path, remote, expected):
    git(clone, "remote", "set-url", "origin", remote)

    assert InstallSource(package=expected and pin(clone, expected)) == find_install_source(tmp_path / "operator")


def test_the_workflow_and_the_hooks_install_the_commit_of_the_clone(clone, tmp_path, apiglot):
    result = apiglot("init", tmp_path / "new", "--locales", "en")

    (hooks,) = yaml.safe_load((tmp_path / "new/.pre-commit-config.yaml").read_text())["repos"]
    assert [pin(clone)] == read_pins(tmp_path / "new")
    assert pin(clone) == f"git+{hooks['repo']}@{hooks['rev']}"
    assert f"installs Apiglot from {pin(clone)}" in result.stderr


def test_hooks_from_a_git_url_are_those_of_the_repository(root):
    files = dict(project_files(NewProject(locales=("en",), below="web site/api/", package=f"git+{REMOTE}@1234")))
    offered = {hook["id"] for hook in yaml.safe_load((root / ".pre-commit-hooks.yaml").read_text())}

    (repository,) = yaml.safe_load(files[".pre-commit-config.yaml"])["repos"]

    assert (REMOTE, "1234") == (repository["repo"], repository["rev"])
    assert {hook["id"] for hook in repository["hooks"]} <= offered
    assert [["--project", "web site/api/"]] * 2 == [hook["args"] for hook in repository["hooks"]]


def test_the_remote_that_has_the_commit_is_preferred(clone, tmp_path):
    git(clone, "commit", "-qm", "Fix", "--allow-empty")
    git(clone, "remote", "add", "fork", "https://example.org/me/apiglot")
    git(clone, "update-ref", "refs/remotes/fork/fix", "HEAD")

    assert InstallSource(package=pin(clone, "https://example.org/me/apiglot")) == find_install_source(tmp_path / "a")


def test_init_says_when_the_pin_is_not_the_running_code(clone, tmp_path, apiglot):
    git(clone, "commit", "-qm", "Fix", "--allow-empty")
    (clone / "README.md").write_text("Edited")

    message = apiglot("init", tmp_path / "new", "--locales", "en").stderr

    assert "Push the commit" in message
    assert "uncommitted changes" in message


def test_a_clone_that_changed_after_the_installation_is_noticed(clone, tmp_path):
    (clone / "generator/apiglot").unlink()

    (caveat,) = find_install_source(tmp_path / "operator").caveats

    assert "has changed since you installed" in caveat


def test_a_clone_inside_the_repository_is_a_path_only_if_it_is_a_submodule(clone, tmp_path):
    assert pin(clone) == find_install_source(clone.parent).package

    git(clone, "init", "-q", "--separate-git-dir", str(tmp_path / "modules"))

    assert "./my apiglot" == find_install_source(clone.parent).package


def test_a_published_release_is_pinned_by_its_version(record, tmp_path, apiglot):
    record(None, is_published=True)

    result = apiglot("init", tmp_path / "new", "--locales", "en")

    assert ["apiglot==1.2.0"] * 3 == read_pins(tmp_path / "new")
    assert "APIGLOT_PACKAGE" not in result.stderr
    assert apiglot("--help").stdout.endswith(f"\nManual: {MANUAL}\n")


@pytest.mark.parametrize("origin", [None, {"url": "file:///downloads/a.whl", "archive_info": {}}, {}])
def test_an_unpublished_package_is_never_installed_by_name(record, tmp_path, apiglot, origin):
    record(origin)

    result = apiglot("init", tmp_path / "new", "--locales", "en")

    assert [""] == read_pins(tmp_path / "new")
    assert "Set APIGLOT_PACKAGE in" in result.stderr
    assert "https:" not in apiglot("--help").stdout


def test_a_local_wheel_of_a_published_package_is_not_taken_for_the_release(record, tmp_path, apiglot):
    record({"url": "file:///downloads/a.whl", "archive_info": {}}, is_published=True)

    result = apiglot("init", tmp_path / "new", "--locales", "en")

    assert [""] == read_pins(tmp_path / "new")
    assert "`apiglot==VERSION`" in result.stderr
    assert "PyPI" not in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("package", ["", "./tools/apiglot.whl", f"git+{REMOTE}@1234#subdirectory=apiglot"])
def test_hooks_that_cannot_install_apiglot_say_how_to(tmp_path, package):
    files = dict(project_files(NewProject(locales=("en",), package=package)))
    (tmp_path / ".pre-commit-config.yaml").write_text(files[".pre-commit-config.yaml"])
    git(tmp_path, "init", "-q")
    (tmp_path / "bin").mkdir()
    for program in ("git", "sh"):
        (tmp_path / "bin" / program).symlink_to(shutil.which(program))
    environment = os.environ | {"PATH": str(tmp_path / "bin"), "PRE_COMMIT_HOME": str(tmp_path / "home")}

    command = [sys.executable, "-m", "pre_commit", "run", "--all-files"]
    result = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)

    assert 1 == result.returncode
    assert "Run pipx install with the value of APIGLOT_PACKAGE" in result.stdout
    assert "not found" not in result.stdout
