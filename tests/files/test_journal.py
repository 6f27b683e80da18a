"""A command's writes are all or nothing: on a full disk, after a signal, and after a kill at any point."""

import json
import multiprocessing
import os
import shutil
import signal
import subprocess
import sys
from itertools import count
from pathlib import Path

import polib
import pytest
from apiglot import Project, QueryError, RenderError
from apiglot.files.journal import PROJECT_JOURNAL
from apiglot.files.locking import write_project

from tests.support.git_commands import git
from tests.support.small_sources import snapshot, write

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX signals and limits")]

TRANSLATIONS = {
    "The door stays open.": "Дверцята лишаються відчиненими.",
    "The shape.": "Форма.",
    "The speed.": "Швидкість.",
}
CATALOGS = "locales/uk/LC_MESSAGES"
COMMAND = """
import os, resource, sys
from apiglot.cli import main

number, among, limit = int(sys.argv[1]), sys.argv[2], int(sys.argv[3])
def send_signal(event, arguments):
    global among
    if event in ("os.rename", "os.remove") and among in str(arguments):
        among = ""  # An impatient user sends it again and again.
        os.kill(os.getpid(), number)
if number:
    sys.addaudithook(send_signal)
if limit:
    resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))
main(sys.argv[4:])
"""
PLANS = """
import os, signal, sys
from pathlib import Path
from apiglot.files.writing import apply_plan
from apiglot.files.plan import plan_files, read_tree
from apiglot.files.locking import write_project

step = int(sys.argv[1])
def kill(event, arguments):
    global step
    if event in ("os.rename", "os.remove", "os.link", "os.mkdir", "os.rmdir", "os.truncate", "open"):
        step -= 1
        if step == 0:
            os.kill(os.getpid(), signal.SIGKILL)

def apply(files):
    old = read_tree(Path("files"))
    apply_plan(plan_files(files, old, remove=old, taken_in=old), Path(), "files")

def run():
    with write_project(Path()):
        apply({"a.po": "two", "b.po": "one", "new/c.po": "three"})
        apply({"a.po": "three", "b.po": "two one", "old/c.po": ""})
        if sys.argv[2] == "fail":
            sys.exit(0)

sys.addaudithook(kill)
run()
"""


def format_crd(group, kind, description):
    spec = {"type": "object", "properties": {kind.lower(): {"type": "string", "description": description}}}
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
    return json.dumps(
        {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": f"{kind.lower()}s.{group}.example.com"},
            "spec": {
                "group": f"{group}.example.com",
                "scope": "Namespaced",
                "names": {"kind": kind, "plural": f"{kind.lower()}s"},
                "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
            },
        }
    )


def write_sources(project, *, kiln, mould):
    files = {
        "kiln.json": format_crd(kiln, "Kiln", "The door stays open."),
        "mould.json": format_crd(mould, "Mould", "The shape."),
        "wheel.json": format_crd("arts", "Wheel", "The speed."),
    }
    write(project / "crds", files)


def translate(project, translations):
    for path in (project / CATALOGS).glob("*.po"):
        catalog = polib.pofile(str(path))
        entries = [entry for entry in catalog if entry.msgid in translations]
        for entry in entries:
            entry.msgstr = translations[entry.msgid]
        if entries:
            catalog.save()


def read_translations(project):
    catalogs = [polib.pofile(str(path)) for path in (project / CATALOGS).glob("*.po")]
    return {entry.msgid: entry.msgstr for catalog in catalogs for entry in catalog.translated_entries()}


def read_files(project):
    return {path: content for path, content in snapshot(project).items() if not path.startswith(".apiglot/")}


def run(project, command, *, send=0, among="", limit=0):
    """Run a command that gets a signal just before it renames or removes a file with `among` in its path."""
    arguments = [str(each) for each in (int(send), among, limit, *command.split())]
    environment = os.environ | {"PYTHONDONTWRITEBYTECODE": "1"}
    return subprocess.run(
        [sys.executable, "-c", COMMAND, *arguments],
        cwd=project,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    """A translated project whose next release swaps two kinds between two catalogs."""
    folder = tmp_path_factory.mktemp("journal") / "project"
    Project.create(folder, locales=["en", "uk"])
    write_sources(folder, kiln="arts", mould="clay")
    Project.load(folder).import_and_update(folder / "crds")
    translate(folder, TRANSLATIONS)
    Project.load(folder).import_and_update()
    write_sources(folder, kiln="clay", mould="arts")
    return folder


@pytest.fixture
def project(original, tmp_path):
    return shutil.copytree(original, tmp_path / "project")


@pytest.mark.parametrize("command", ["update", "import --update"])
def test_a_full_disk_changes_no_file(project, command):
    translate(project, {"The door stays open.": "Дверцята. " * 9000})
    if command == "update":
        Project.load(project).import_sources()
    before = read_files(project)

    result = run(project, command, limit=100_000)

    assert result.returncode == 3
    assert "clay.po: the disk is full; the existing files are intact" in result.stderr
    assert read_files(project) == before


@pytest.mark.parametrize(
    ("number", "among", "status"),
    [(signal.SIGINT, "clay.po", 130), (signal.SIGINT, "docs/uk", 130), (signal.SIGTERM, "docs/uk", -signal.SIGTERM)],
)
@pytest.mark.usefixtures("interruptible")
def test_a_signal_undoes_all_steps_of_a_command(project, number, among, status):
    before = read_files(project)

    result = run(project, "import --update", send=number, among=among)

    assert (result.returncode, result.stderr) == (status, "")
    assert read_files(project) == before


def test_an_error_in_the_last_step_undoes_the_first_ones(project):
    write(project, {"templates/resource.md.j2": "{% broken"})
    before, opened = read_files(project), Project.load(project)

    with pytest.raises(RenderError):
        opened.import_and_update()

    assert read_files(project) == before
    assert opened.imported == Project.load(project).imported


def test_a_project_in_memory_keeps_its_model_when_its_files_are_undone(original):
    project = Project.from_sources(original / "crds", settings={"locales": ["en", "uk"]})

    def update_and_fail():
        with project.writing():
            project.update_catalogs()
            project.explain("nothing")

    with pytest.raises(QueryError):
        update_and_fail()

    assert project.update_catalogs().plan.added
    assert len(project.imported.resources) == 3


def kill_between_the_catalogs(project):
    result = run(project, "import --update", send=signal.SIGKILL, among=".clay.po.")
    assert result.returncode == -signal.SIGKILL
    assert "Дверцята" not in (project / CATALOGS / "arts.po").read_text() + (project / CATALOGS / "clay.po").read_text()
    assert TRANSLATIONS.items() <= read_translations(project).items()


def test_after_a_kill_even_a_reading_command_restores_the_project(project):
    before = read_files(project)
    kill_between_the_catalogs(project)

    result = run(project, "stats")

    assert result.returncode == 0
    assert "an earlier command was killed, and its changes are now undone" in result.stderr
    assert read_files(project) == before


@pytest.mark.parametrize("origin", ["a colleague", "the killed command"])
def test_recovery_leaves_committed_files_alone(project, origin):
    git(project, "init", "-qb", "main")
    commit(project)
    git(project, "checkout", "-qb", "colleague")
    Project.load(project).import_and_update()
    commit(project)
    git(project, "checkout", "-q", "main")
    kill_between_the_catalogs(project)
    if origin == "a colleague":
        git(project, "reset", "-q", "--hard")
        git(project, "clean", "-fdq")
        git(project, "merge", "-q", "colleague")
    else:
        commit(project)
    assert (project / PROJECT_JOURNAL).is_dir()

    assert run(project, "stats").returncode == 0

    assert git(project, "status", "--short") == ""
    assert TRANSLATIONS.items() <= read_translations(project).items()


def commit(project):
    git(project, "add", ".")
    git(project, "commit", "-qm", "Change")


@pytest.mark.parametrize("accident", ["edit", "edited copy", "lost journal"])
def test_the_next_update_merges_what_a_kill_left_if_it_cannot_be_undone(project, accident):
    kill_between_the_catalogs(project)
    expected = dict(TRANSLATIONS)
    if accident != "lost journal":
        (edited,) = (project / CATALOGS).glob("arts.po" if accident == "edit" else "clay.before-*.po")
        shutil.move(shutil.copy(edited, project / "saved"), edited)  # As an editor does, which breaks a hard link.
        with edited.open("a") as catalog:
            catalog.write('\nmsgid "A later text."\nmsgstr "Пізніший текст."\n')
        expected["A later text."] = "Пізніший текст."
    else:
        shutil.rmtree(project / PROJECT_JOURNAL)

    Project.load(project).import_and_update()

    assert expected.items() <= read_translations(project).items()
    assert not list(project.rglob("*.before-*"))
    assert "Дверцята" in (project / "docs/uk/reference/clay/kiln-v1.md").read_text()


def test_the_warning_about_an_old_version_leads_to_sync(project):
    kill_between_the_catalogs(project)
    with (project / CATALOGS / "arts.po").open("a") as catalog:
        catalog.write('\nmsgid "A later text."\nmsgstr "Пізніший текст."\n')

    assert "`apiglot sync` merges the two" in run(project, "stats").stderr
    assert run(project, "sync").returncode == 0

    assert run(project, "check").returncode == 0
    assert (TRANSLATIONS | {"A later text.": "Пізніший текст."}).items() <= read_translations(project).items()
    assert not list(project.rglob("*.before-*"))


def test_a_journal_from_a_checkout_changes_nothing(project):
    kill_between_the_catalogs(project)
    (project / ".apiglot.lock").unlink()
    os.utime(project / PROJECT_JOURNAL / "stamp", (1, 1))
    before = {path: content for path, content in read_files(project).items() if not path.startswith(PROJECT_JOURNAL)}

    assert Project.load(project).recovery_notices == ()
    assert read_files(project) == before


def fork_plans(folder: Path, step: int, ending: str) -> bool:
    """Apply two plans in a child process, and return whether it was killed. Forking saves starting Python anew."""
    # The test's own process is too large to fork quickly.
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(["apiglot.files.locking", "apiglot.files.writing"])
    program = f"import os, sys; os.chdir({str(folder)!r}); sys.argv = ['', '{step}', '{ending}']\n{PLANS}"
    child = context.Process(target=exec, args=(program, {}))
    child.start()
    child.join()
    assert child.exitcode in (0, -signal.SIGKILL)
    return child.exitcode != 0


@pytest.mark.parametrize("ending", ["succeed", "fail"])
@pytest.mark.usefixtures("real_workers")
def test_a_kill_at_any_point_hides_no_text_and_leaves_all_or_nothing(tmp_path, ending):
    old = {"files/a.po": "one", "files/b.po": "two", "files/old/c.po": "three"}
    new = {"files/a.po": "three", "files/b.po": "two one", "files/old/c.po": ""}
    outcomes = []
    for step in count(1):
        folder = write(tmp_path / str(step), old)
        was_killed = fork_plans(folder, step, ending)
        visible = " ".join(path.read_text() for path in folder.glob("files/**/*.po"))
        assert set(visible.split()) == {"one", "two", "three"}, step

        with write_project(folder):
            pass
        outcomes.append({path: content.decode() for path, content in snapshot(folder).items()})
        assert outcomes[-1] in (old, new), step
        assert not (folder / "files/new").exists(), step
        if not was_killed:
            break

    assert len(outcomes) > 50
    assert outcomes[-1] == (new if ending == "succeed" else old)


def test_a_project_that_cannot_be_finished_leaves_no_file(original, tmp_path):
    outcome = run(tmp_path, f"init new {original / 'crds'} --locales en,uk", limit=20_000)

    assert "the disk is full" in outcome.stderr
    assert not list(tmp_path.iterdir())
