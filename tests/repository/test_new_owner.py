"""The checks and the tests pass after an owner has made the repository theirs. The site's tests still find mistakes."""

import os
import shutil
import subprocess
import sys

import pytest

from tests.support.git_commands import git
from tests.support.git_settings import list_checkout_files
from tests.support.owner_edits import make_repository_yours

pytestmark = [pytest.mark.exhaustive, pytest.mark.maintainer]
SITE_TESTS = "tests/repository/test_site.py"


def make(clone, *arguments):
    """Run make with the clone's code and templates, and the packages of this environment."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "PYTEST_"))}
    environment |= {"PYTHONPATH": str(clone / "generator"), "ARGS": ""}
    command = ["make", "--old-file=setup", f"VENV={sys.prefix}", *arguments]
    return subprocess.run(command, cwd=clone, env=environment, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def clone(root, tmp_path_factory):
    """An owner's repository, made from the working files so that it has uncommitted changes too."""
    folder = tmp_path_factory.mktemp("clone")
    for name in list_checkout_files(root):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(root / name, folder / name, follow_symlinks=False)
    git(folder, "init", "-q")
    git(folder, "add", "-A")
    git(folder, "commit", "-qm", "Start")

    make_repository_yours(folder)
    result = make(folder, "docs", "golden")

    assert 0 == result.returncode, result.stdout + result.stderr
    assert git(folder, "diff", "--stat", "tests/golden"), "the tests did not use the clone's templates"
    return folder


@pytest.mark.parametrize(
    "arguments",
    [
        pytest.param(["check"], id="check"),
        pytest.param(["test-full"], id="test"),
        pytest.param(["test-site"], id="site", marks=pytest.mark.browser),
    ],
)
def test_the_owners_edits_fail_nothing(clone, arguments):
    result = make(clone, *arguments)

    assert 0 == result.returncode, result.stdout + result.stderr


@pytest.mark.parametrize(
    ("path", "old", "new", "reported"),
    [
        ("docs/en/index.md", "<!-- kinds -->", "[Pods](nowhere.md)", "nowhere.md"),
        ("locales/ko/LC_MESSAGES/common.po", "{kind}의 이름", "{knid}의 이름", "placeholder"),
    ],
    ids=["link", "placeholder"],
)
def test_a_mistake_fails_the_tests_of_the_site(clone, path, old, new, reported):
    correct = (clone / path).read_text(encoding="utf-8")
    assert old in correct

    (clone / path).write_text(correct.replace(old, new), encoding="utf-8")
    result = make(clone, "test-all", f"ARGS=--exitfirst {SITE_TESTS}", "WORKERS=0")
    (clone / path).write_text(correct, encoding="utf-8")

    assert result.returncode
    assert reported in result.stdout
