"""No command loses a foreign byte or an edit, whichever of its paths they are at.

Each command first runs undisturbed, which shows the paths that it touches. It then runs again with a foreign file at
each of them. A refusal hides the files after it, so the refused ones are moved away until the command succeeds.
"""

import ast
import posixpath
import shutil
from pathlib import Path

import pytest
from apiglot.cli import main
from apiglot.files.ownership import read_file_list

from tests.commands.invoking import invoke
from tests.i18n.chat_server import serve_chat
from tests.support.git_commands import git
from tests.support.outputs import EXPORTS, OUTPUTS
from tests.support.small_sources import LAMP, snapshot, write

pytestmark = pytest.mark.slow

MINE = "Von Hand geschrieben"
APPLICATION_CATALOG = (
    f'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n\n#: app.py:1\nmsgid "{MINE}"\nmsgstr ""\n'
)
FOREIGN = {".po": APPLICATION_CATALOG, ".pot": APPLICATION_CATALOG, ".json": f'{{"mine": "{MINE}"}}\n'}
OLD_PAGE = """\
# API Reference

## Packages
- [light.example.com/v1](#lightexamplecomv1)

## light.example.com/v1

#### Lamp

| Field | Description | Default | Validation |
| --- | --- | --- | --- |
| `apiVersion` _string_ | `light.example.com/v1` | | |
| `spec` _[LampSettings](#lampsettings)_ |  |  |  |
"""
INPUTS = {
    "lamp.yaml": LAMP,
    "next/lamp.yaml": LAMP.replace("light.example", "glow.example").replace("The power of", "The strength of"),
    "uk/lamp.yaml": LAMP.replace("A lamp gives light.", "Лампа дає світло."),
    "old-api.md": OLD_PAGE,
}
WRITERS = {
    "init": ["init new lamp.yaml --locales en,uk --commit-pages"],
    "import": ["import next/lamp.yaml --source lamp --update"],
    "sync": ["sync"],
    "update": ["update --export-glossary"],
    "diff": [
        "diff lamp.yaml next/lamp.yaml --fail-on none --output html=report.html --output markdown=report.md",
        "diff next/lamp.yaml --fail-on none --record 1.0",
    ],
    "history": ["history next/lamp.yaml lamp.yaml"],
    "translate": ["translate --domain light --base-url {url} --model small"],
    "harvest": ["harvest --locale uk uk/lamp.yaml --source-pages lamp.yaml --credit Team --accept"],
    "templates": ["templates --copy parts/example.md.j2"],
    "adopt": ["adopt old-api.md"],
}
"""The commands that write something other than an output."""
READERS = {"check": "check", "stats": "stats", "explain": "explain lamp"}
PREVIEW = "serve"
"""It runs until it is interrupted, and writes the same plans as `build`."""
DISPOSABLE = ("site", "progress")
"""These outputs are rebuilt without looking for edits."""
SCRATCH_WRITERS = {
    "files/journal.py": "applies what files/writing.py has checked",
    "files/writing.py": "its own temporary files, and empty folders",
    "files/locking.py": "the lock",
    "files/state_folder.py": "the cache, and the copies of replaced outputs",
    "project/opening.py": "a temporary project",
    "commands/starting/planning.py": "the cache and the empty folders of a project that could not be created",
    "commands/translating/merge_driver.py": "the temporary file that git passes for the result",
    "commands/comparing/sides/": "temporary copies of revisions",
    "site/": "staging folders; assembly/staging.py publishes them by the site's file list",
}
"""The only modules that may call the file system to overwrite or remove something."""


def succeed(folder, command):
    result = invoke(folder, command)
    assert result.exit_code == 0, result.output


def read_files(folder):
    return {path: content for path, content in snapshot(folder).items() if not path.startswith(".git/")}


@pytest.fixture
def project(once, tmp_path):
    def start(folder):
        succeed(write(folder / "project", INPUTS), "init . lamp.yaml --locales en,uk")

    return shutil.copytree(once("writers", start)[0] / "project", tmp_path / "project")


def find_touched_paths(project, command):
    """Return one path of each kind that a command adds, changes or removes."""
    trial = shutil.copytree(project, project.with_name("trial"))
    succeed(trial, command)
    before, after = read_files(project), read_files(trial)

    # A file that the last build listed is no foreign one, but an edit of a disposable output.
    built = {f"site/{path}" for path in read_file_list(project / "site", "site") or ()}

    by_kind = {}
    for path in sorted((before.keys() | after.keys()) - built):
        if before.get(path) != after.get(path) and ".apiglot/cache/" not in path:
            folder, name = posixpath.split(path)
            is_page = path.startswith("site/") or "/.schema/" in path or path.endswith(".md")
            kind = (folder.split("/")[0], "_partials" in folder, Path(name).suffix or name) if is_page else path
            by_kind.setdefault(str(kind), path)
    assert by_kind
    return list(by_kind.values())


def assert_keeps_foreign_files(project, command):
    before = read_files(project)
    foreign = {path: FOREIGN.get(Path(path).suffix, f"mine: {MINE}\n") for path in find_touched_paths(project, command)}
    write(project, foreign)

    while True:
        result = invoke(project, command)
        assert {path: (project / path).read_text(encoding="utf-8") for path in foreign} == foreign
        if result.exit_code == 0:
            return
        refused = [path for path in foreign if posixpath.basename(path) in result.stderr]
        if "Already contains a project" in result.stderr:
            refused = [path for path in foreign if path.endswith("/apiglot.yml")]
        assert refused, result.output
        path = max(refused, key=lambda path: (path in result.stderr, path.partition("/")[2] in result.stderr))
        del foreign[path]
        (project / path).unlink()
        if path in before:
            (project / path).write_bytes(before[path])


def test_every_command_is_listed():
    with_output = {output.command.split()[0] for output in OUTPUTS}

    assert set(main.list_commands(None)) == {*WRITERS, *with_output, *READERS, PREVIEW}


@pytest.mark.parametrize("command", READERS.values())
def test_a_reading_command_writes_only_to_the_cache(project, command):
    before = read_files(project)

    invoke(project, command)

    changed = read_files(project).items() ^ before.items()
    assert [path for path, _ in changed if not path.startswith(".apiglot/cache/")] == []


@pytest.mark.parametrize("command", [command for commands in WRITERS.values() for command in commands])
def test_a_command_keeps_the_foreign_files_at_its_paths(project, command):
    if command == "sync":
        write(project, {"lamp.yaml": INPUTS["next/lamp.yaml"]})
    with serve_chat() as server:
        assert_keeps_foreign_files(project, command.format(url=server.url))


@pytest.mark.parametrize("arguments", ["lamp.yaml", "next/lamp.yaml", "next/lamp.yaml --fail-on none"])
def test_diff_replaces_its_own_reports(project, arguments):
    reports = [f"--output {name}=report.{name}" for name in ("text", "markdown", "json", "html")]
    command = f"diff lamp.yaml {arguments} {' '.join(reports)}"

    first, second = invoke(project, command), invoke(project, f"{command} --api-only")

    assert second.exit_code == first.exit_code < 2, second.output


@pytest.mark.parametrize("output", OUTPUTS, ids=str)
def test_an_output_keeps_the_foreign_files_at_its_paths(project, output):
    output.prepare(project)
    if output.command == "build":
        # A folder without a site is refused as a whole.
        succeed(project, "build --locale en")

    assert_keeps_foreign_files(project, output.command)


def edit_files(files):
    """Add a different line to each file, and return those lines."""
    lines = [f"# {MINE} {number}." for number in range(len(files))]
    for file, line in zip(files, lines, strict=True):
        file.write_text(f"{file.read_text(encoding='utf-8')}\n{line}\n", encoding="utf-8")
    return lines


def assert_are_kept(project, lines):
    everything = b"".join(read_files(project).values()).decode(errors="replace")
    assert lines
    assert [line for line in lines if line not in everything] == []


@pytest.mark.parametrize("is_clone", [False, True], ids=["same folder", "new clone"])
@pytest.mark.parametrize("output", [output for output in OUTPUTS if output.name not in DISPOSABLE], ids=str)
@pytest.mark.ci_each_value
def test_an_edit_of_an_output_is_kept(project, output, is_clone):
    output.produce(project)
    if is_clone:
        shutil.rmtree(project / ".apiglot")
        git(project, "init", "-q")
        git(project, "add", "--force", ".")
        git(project, "commit", "-qm", "Start")
    lines = edit_files(output.list_files(project, "uk"))
    write(project, {"lamp.yaml": INPUTS["next/lamp.yaml"]})
    succeed(project, "import")

    output.run(project)

    assert_are_kept(project, lines)


def test_the_hook_keeps_the_edits_of_every_export(project, caplog):
    for output in EXPORTS:
        output.configure(project)
    succeed(project, "import --update")
    lines = edit_files([file for output in EXPORTS for file in output.list_files(project, "uk")])

    assert invoke(project, "import --if-present --update").exit_code == 3
    assert_are_kept(project, lines)
    assert caplog.text == ""

    succeed(project, "harvest --locale uk out/source/uk out/api.uk.yaml")
    succeed(project, "import --if-present --update")
    assert_are_kept(project, lines)
    assert caplog.text == ""


def test_only_a_version_that_apiglot_did_not_write_is_kept_in_the_state_folder(project):
    command = "generate --format markdown --output out/{locale}"
    succeed(project, command)
    earlier_copy = write(project, {"out/uk/.edited-index.md.0123abcd": MINE}) / "out/uk/.edited-index.md.0123abcd"
    edit_files([project / "out/uk/index.md"])
    edited = (project / "out/uk/index.md").read_bytes()
    write(project, {"lamp.yaml": INPUTS["next/lamp.yaml"]})
    succeed(project, "import")

    succeed(project, command)

    ((path, content),) = snapshot(project / ".apiglot/replaced/out").items()
    assert (path.rpartition(".")[0], content) == ("uk/index.md", edited)
    assert list(project.rglob(".edited-*")) == [earlier_copy]


def iter_destructive_calls(module):
    names = {"write_text", "write_bytes", "unlink", "rmtree", "rename", "copyfile", "copytree", "move", "truncate"}
    for node in ast.walk(ast.parse(module.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Attribute) and node.attr in names and "succession" not in ast.unparse(node):
            yield ast.unparse(node)
        elif isinstance(node, ast.Call) and ast.unparse(node.func).endswith(("open", "os.replace", "os.remove")):
            modes = [each.value for each in node.args if isinstance(each, ast.Constant)]
            if {"w", "wb", "w+", "r+", "r+b"} & set(modes) or ast.unparse(node.func) in ("os.replace", "os.remove"):
                yield ast.unparse(node)


def test_no_module_goes_around_the_check(root):
    package = root / "generator/apiglot"
    modules = {module.relative_to(package).as_posix(): module for module in package.rglob("*.py")}
    others = {name: module for name, module in modules.items() if not name.startswith(tuple(SCRATCH_WRITERS))}

    assert [(name, call) for name, module in others.items() for call in iter_destructive_calls(module)] == []


def test_only_the_modules_that_parse_a_file_claim_to_have_taken_it_in(root):
    package = root / "generator/apiglot"
    modules = [module for module in package.rglob("*.py") if "taken_in=" in module.read_text(encoding="utf-8")]
    # Several packages have a planning.py.
    claiming = {f"{each.parent.name}/{each.name}" if each.stem == "planning" else each.name for each in modules}

    assert claiming - {"plan.py", "outputs.py"} == {
        *("catalog_merge.py", "draft_store.py", "archiving.py"),  # Apiglot's catalogs
        *("model_writing.py", "opening.py", "adopting.py", "harvesting.py"),  # YAML that keeps its comments
        *("separating.py", "own_files.py"),  # the same
        "merging/planning.py",  # the files of a merge conflict, which are parsed and whose versions git has
        *("exports/planning.py", "hand_edited.py", "edits.py"),  # harvested pages, whose other text is archived
    }
