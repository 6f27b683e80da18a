"""What other people's machines and repositories are like: encodings, line ends, folders, a preview that is at work."""

import json
import ntpath
import os
import re
import shutil
import subprocess
import sys
import threading
from pathlib import Path
from types import SimpleNamespace

import pytest
from apiglot.commands.starting.scaffold import NewProject, project_files
from apiglot.files import plan
from apiglot.files.locking import lock_project

from tests.commands.poedit import save_as_poedit_does
from tests.commands.projects import copied
from tests.support.command_line import Apiglot
from tests.support.git_commands import git

ROOT = Path(__file__).parents[2]


def run(folder: Path, *words: str, **environment: str) -> subprocess.CompletedProcess[bytes]:
    command = [sys.executable, "-m", "apiglot", *words]
    return subprocess.run(command, cwd=folder, env=os.environ | environment, capture_output=True, check=False)


def spoil(project: Path) -> None:
    """Puts a finding with letters of two scripts into the Ukrainian catalog."""
    path = project / "locales/uk/LC_MESSAGES/light.po"
    path.write_text(path.read_text(encoding="utf-8").replace("Переклад", "Пeреклад ʼ 번역", 1), encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("form", "encoding"), [("text", "cp949"), ("json", "cp1251"), ("json", "ascii"), ("github", "iso-8859-1")]
)
@pytest.mark.ci_cases(encoding=["cp949", "cp1251", "iso-8859-1"])
def test_a_report_is_utf_8_whatever_the_encoding_of_the_pipe(repository: Path, encoding: str, form: str):
    spoil(repository)
    done = run(repository, "check", "--only", "catalogs", "--format", form, PYTHONIOENCODING=encoding)

    assert (0, b"no errors\n") == (done.returncode, done.stderr)
    assert b"light.po" in done.stdout
    assert "реклад".encode() in done.stdout
    if form == "json":
        text = done.stdout.decode("utf-8")
        assert any("⟦Пeреклад⟧ ʼ 번역" in finding["text"] for finding in json.loads(text)["findings"])


def test_a_title_is_taken_as_it_was_typed_where_the_locale_has_no_letters_for_it(tmp_path: Path):
    plain = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}

    assert 0 == run(tmp_path, "init", "site", "--title", "Довідник", **plain).returncode
    assert "title: Довідник\n" in (tmp_path / "site/apiglot.yml").read_text(encoding="utf-8")


@pytest.mark.slow
def test_a_project_with_its_own_template_builds_in_a_folder_that_the_locale_cannot_spell(imported, tmp_path):
    project = imported.rename(tmp_path / "Довідник")
    plain = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}

    for command in (("templates", "--copy", "group.md.j2"), ("build", "--strict"), ("check",)):
        done = run(project, *command, **plain)
        assert 0 == done.returncode, done.stderr


def test_a_source_that_the_locale_cannot_spell_names_the_cause(project):
    shutil.copy(ROOT / "tests/specs/one-kind.json", project / "ліхтарі.json")

    done = run(project, "import", "ліхтарі.json", LC_ALL="C", PYTHONUTF8="0", PYTHONCOERCECLOCALE="0")

    assert (3, 1) == (done.returncode, done.stderr.count(b"\n"))
    assert b"not valid in the encoding ascii; set PYTHONUTF8=1" in done.stderr


def test_a_path_on_another_windows_drive_is_shown_whole(monkeypatch):
    monkeypatch.setattr(plan, "os", SimpleNamespace(path=ntpath))

    assert plan.relative_path("D:/crds", "C:/project").endswith("D:/crds")
    assert "crds" == plan.relative_path("C:/project/crds", "C:/project")


def test_a_checkout_with_windows_line_ends_is_what_was_committed(repository: Path, tmp_path: Path, apiglot: Apiglot):
    clone = tmp_path / "windows"
    git(repository, "rm", "-q", ".gitattributes")
    git(repository, "commit", "-q", "-m", "Leave line ends to git")
    git(tmp_path, "-c", "core.autocrlf=true", "clone", "-q", str(repository), str(clone))
    assert b"\r\n" in (clone / "apiglot.yml").read_bytes()

    result = apiglot("check", "--project", clone)

    assert 0 == result.exit_code
    assert "line endings are CRLF" in result.stdout
    assert ": up to date" in apiglot("generate", "--project", clone).stderr


def test_a_new_project_keeps_its_line_ends_on_windows(new_project: Path, tmp_path: Path):
    project = copied(new_project, tmp_path)
    git(project, "init", "-q")
    git(project, "add", "-A")
    git(project, "commit", "-q", "-m", "Start")
    git(tmp_path, "-c", "core.autocrlf=true", "clone", "-q", str(project), "windows")

    assert b"\r\n" not in (tmp_path / "windows/apiglot.yml").read_bytes()


def test_a_command_waits_for_the_one_that_writes(imported: Path, apiglot: Apiglot, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr("apiglot.project.commands.LOCK_TIMEOUT", 60.0)
    begun, free = threading.Event(), threading.Event()

    def preview() -> None:
        with lock_project(imported):
            begun.set()
            free.wait()

    other = threading.Thread(target=preview)
    other.start()
    begun.wait()
    threading.Timer(0.2, free.set).start()

    assert 0 == apiglot("generate", "--project", imported).exit_code
    other.join()


def test_sources_in_the_repository_are_part_of_the_check(repository: Path, apiglot: Apiglot):
    with (repository / "apiglot.yml").open("a", encoding="utf-8") as file:
        file.write("sources: {lanterns: 'lanterns.js*'}\n")
    assert 0 == apiglot("check", "--project", repository).exit_code

    document = repository / "lanterns.json"
    document.write_text(document.read_text(encoding="utf-8").replace("colour", "color"), encoding="utf-8")
    result = apiglot("check", "--project", repository, "--only", "model")
    assert 1 == result.exit_code
    assert "run `apiglot sync`" in result.stdout

    document.unlink()
    assert 0 == apiglot("check", "--project", repository).exit_code


def test_annotations_name_files_from_the_top_of_the_repository(
    committed_project: Path, tmp_path: Path, apiglot: Apiglot
):
    project = copied(committed_project, tmp_path / "website/api")
    (project / "docs/en/_partials/pretty.md").unlink()
    git(tmp_path, "init", "-q")
    shutil.rmtree(project / ".git")

    result = apiglot("check", "--format", "github", "--project", project)

    assert "file=website/api/project/docs/en/_partials/pretty.md" in result.stdout


@pytest.fixture
def monorepo(committed_project: Path, tmp_path: Path, apiglot: Apiglot) -> Path:
    """A repository with a translated project in `web site/api`, its workflow and hooks, and a remote."""
    top = tmp_path / "monorepo"
    top.mkdir()
    git(top, "init", "-q", "-b", "main")
    project = top / "web site/api"
    assert 0 == apiglot("init", project, "--locales", "en,uk").exit_code
    shutil.copytree(committed_project, project, dirs_exist_ok=True, ignore=shutil.ignore_patterns(".git"))
    git(tmp_path, "init", "-q", "--bare", "-b", "main", "remote.git")
    git(top, "remote", "add", "origin", str(tmp_path / "remote.git"))
    git(top, "add", "-A")
    git(top, "commit", "-q", "-m", "Start")
    git(top, "push", "-q", "-u", "origin", "main")
    return top


@pytest.mark.slow
def test_the_hooks_bring_the_pages_along(monorepo: Path, tmp_path: Path):
    environment = os.environ | {
        "PATH": f"{command(tmp_path)}:{os.environ['PATH']}",
        "PRE_COMMIT_HOME": str(tmp_path / "home"),
    }
    # In a clone with a remote, `init` writes hooks that download Apiglot from there.
    files = dict(project_files(NewProject(locales=("en",), below="web site/api/")))
    (monorepo / ".pre-commit-config.yaml").write_text(files[".pre-commit-config.yaml"], encoding="utf-8")
    save_as_poedit_does(monorepo / "web site/api/locales/uk/LC_MESSAGES/light.po")
    git(monorepo, "add", "-A")
    run_hooks = [sys.executable, "-m", "pre_commit", "run", "--all-files"]

    first = subprocess.run(run_hooks, cwd=monorepo, env=environment, capture_output=True, text=True, check=False)
    git(monorepo, "add", "-A")
    second = subprocess.run(run_hooks, cwd=monorepo, env=environment, capture_output=True, text=True, check=False)

    assert (1, 0) == (first.returncode, second.returncode), first.stdout + second.stdout
    assert "files were modified by this hook" in first.stdout


OWN_SETTINGS = """\
site_name: An operator
theme: {name: material}
markdown_extensions: [{toc: {permalink: true}}]
plugins: [search]
"""


@pytest.mark.slow
def test_a_site_that_was_there_before_takes_the_reference_in(imported: Path, apiglot: Apiglot):
    settings = imported / "mkdocs.yml"
    settings.write_text(OWN_SETTINGS, encoding="utf-8")
    refused = apiglot("build", "--project", imported)
    assert 3 == refused.exit_code
    assert "mkdocs.yml: does not enable the Apiglot plugin; add `apiglot: {}` to `plugins`" in refused.stderr

    settings.write_text(OWN_SETTINGS.replace("[search]", "[search, apiglot]"), encoding="utf-8")
    assert 0 == apiglot("build", "--strict", "--project", imported).exit_code
    page = (imported / "site/en/reference/light/lantern-v1/index.html").read_text(encoding="utf-8")
    assert '<p class="summary">' in page
    assert "??? " not in page
    assert "assets/reference.css" in page
    assert 'hreflang="uk"' in page
    assert not (imported / "site/en/_partials").exists()


def test_pages_that_mkdocs_would_not_read_are_an_error(imported: Path, apiglot: Apiglot):
    with (imported / "apiglot.yml").open("a", encoding="utf-8") as file:
        file.write("paths: {docs: pages}\n")
    (imported / "mkdocs.uk.yml").write_text("INHERIT: mkdocs.yml\ndocs_dir: docs/uk\n")

    result = apiglot("build", "--project", imported)

    assert 3 == result.exit_code
    said = r"mkdocs\.(uk)\.yml: `docs_dir` must be the folder with the pages of \1; set it to pages/\1$"
    assert re.search(said, result.stderr, re.MULTILINE)


def command(folder: Path) -> Path:
    """A folder for PATH with the command in it, whatever environment the tests run in."""
    script = folder / "bin/apiglot"
    script.parent.mkdir()
    script.write_text(f'#!/bin/sh\nexec "{sys.executable}" -m apiglot "$@"\n')
    script.chmod(0o755)
    return script.parent


def test_a_template_that_ships_is_copied_to_be_changed(imported: Path, apiglot: Apiglot):
    name = "parts/example.md.j2"
    assert name in apiglot("templates").stdout.splitlines()
    assert 0 == apiglot("templates", "--copy", name, "--project", imported).exit_code
    assert (ROOT / "templates" / name).read_bytes() == (imported / "templates" / name).read_bytes()
    assert 0 == apiglot("check", "--project", imported).exit_code

    for wrong, said in ((name, "Already exists"), ("parts/exampel.md.j2", "did you mean parts/example.md.j2?")):
        refused = apiglot("templates", "--copy", wrong, "--project", imported)
        assert (3, True) == (refused.exit_code, said in refused.stderr)


def test_a_quiet_run_says_nothing(repository: Path, apiglot: Apiglot):
    (repository / "docs/en/_partials/pretty.md").unlink()
    result = apiglot("generate", "--quiet", "--project", repository)

    assert (0, "", "") == (result.exit_code, result.stdout, result.stderr)


def test_an_editors_form_is_no_list_of_differences(repository: Path, apiglot: Apiglot):
    catalog = repository / "locales/uk/LC_MESSAGES/light.po"
    catalog.write_text(catalog.read_text(encoding="utf-8").replace("#: model", "#. Poedit\n#: model"), encoding="utf-8")

    result = apiglot("check", "--project", repository, "--only", "catalogs")

    assert 0 == result.exit_code
    assert "Poedit" not in result.stdout


def test_an_error_of_writing_names_the_whole_path(repository: Path, apiglot: Apiglot):
    page = repository / "docs/en/reference/light/lantern-v1.md"
    page.unlink()
    page.mkdir()
    (page / "mine.txt").touch()

    assert "docs/en/reference/light/lantern-v1.md: " in apiglot("generate", "--project", repository).stderr
