"""Git and formatters change generated files all the time. No guard may take that for an edit."""

import json
import re
import shutil
import subprocess
from itertools import count
from pathlib import Path

import polib
import pytest
import yaml

from tests.commands.invoking import invoke
from tests.support.git_commands import git
from tests.support.outputs import EXPORTS, OUTPUTS
from tests.support.small_sources import LAMP, snapshot, write

pytestmark = pytest.mark.slow

PRETTIER = Path(__file__).parents[2] / "build/prettier/node_modules/.bin/prettier"
SOURCE = LAMP.replace("The power of the bulb.", "The power of bulb 0. See https://example.com/help/bulb-types#power")
CATALOG = "locales/uk/LC_MESSAGES/light.po"
HOST = """\
site_name: Host
markdown_extensions: [{apiglot.guest: {GUEST}}]
extra_css: [assets/apiglot/apiglot.css]
extra_javascript: [assets/apiglot/apiglot.js]
watch: [..]
"""
IGNORED = {
    "committed": "",
    "ignored": "/site/\n/out/\nreference/\n_partials/\n/*/docs/*/\n/*/docs/.apiglot-*\n",
    "ignored without the lists": "/site/\n/out/**/*.yaml\n/out/**/*.md\n/out/**/*.json\n**/reference/**/*.md\n",
}


def run_quietly(folder, command):
    result = invoke(folder, command)
    assert result.exit_code == 0, f"{command}: {result.output}"
    # After a conflict, the outputs of the other commands have their markers until those commands run.
    assert not re.search(r"(?i)\bwarning\b(?!: \S+ still has a merge conflict)", result.output), result.output


def read_work_tree(folder):
    return {path: content for path, content in snapshot(folder).items() if not path.startswith((".git/", ".apiglot/"))}


def run_prettier(folder, *options):
    if not PRETTIER.exists():
        pytest.skip("no Prettier; run `npm install --prefix build/prettier prettier@3`")
    subprocess.run([PRETTIER, "--write", *options, ".", "!site/**"], cwd=folder, check=True, capture_output=True)


def translate(folder, msgid, msgstr, name=CATALOG):
    catalog = polib.pofile(str(folder / name), wrapwidth=0)
    catalog.find(msgid).msgstr = msgstr
    catalog.save()


class Clone:
    """A work tree with every output. Its workflows leave outputs that this machine did not write last."""

    def __init__(self, folder, has_project, numbers):
        self.folder, self.has_project, self.numbers = folder, has_project, numbers

    def start(self, ignored):
        write(self.folder, {"lamp.yaml": SOURCE})
        self.git("init -qb main")
        if self.has_project:
            run_quietly(self.folder, "init . lamp.yaml --locales en,uk" + ("" if ignored else " --commit-pages"))
            for output in OUTPUTS:
                output.prepare(self.folder)
                if output.format:
                    output.configure(self.folder)
        guest = "project: .., locale: uk" if self.has_project else "sources: [../lamp.yaml]"
        write(self.folder, {"host/mkdocs.yml": HOST.replace("GUEST", guest), "host/docs/index.md": "# Host\n"})
        write(self.folder, {".gitignore": f"/.apiglot/\n/.apiglot.lock\n{ignored}"})
        self.edit_inputs()  # A language has an archive from its first translation on.
        self.regenerate(with_site=True)
        self.commit()

    def list_commands(self):
        if self.has_project:
            return ["import --update", *dict.fromkeys(output.command for output in OUTPUTS if not output.format)]
        # The other outputs need a project.
        commands = ["build", *(output.command for output in EXPORTS)]
        return [*(f"{each} lamp.yaml --locale uk" for each in commands), "stubs --config-file host/mkdocs.yml"]

    def regenerate(self, *, with_site=False):
        for command in self.list_commands():
            if with_site or not command.startswith("build"):
                run_quietly(self.folder, command)

    def check(self):
        if self.has_project:
            run_quietly(self.folder, "check")
        for command in self.list_commands():
            if command.startswith(("generate", "stubs")):
                run_quietly(self.folder, f"{command} --check")

    def git(self, command):
        return git(self.folder, *command.split())

    def commit(self):
        self.git("add -A")
        self.git("commit -qm Change")

    def edit_inputs(self):
        number = next(self.numbers)
        source = (self.folder / "lamp.yaml").read_text(encoding="utf-8")
        write(self.folder, {"lamp.yaml": re.sub(r"bulb \d+", f"bulb {number}", source)})
        if self.has_project:
            translate(self.folder, "A lamp gives light.", f"Лампа дає світло{'о' * number}.")

    def change(self, *, commit=True):
        self.edit_inputs()
        self.regenerate()
        if commit:
            self.commit()

    def clone(self, name, *options):
        git(self.folder.parent, "clone", "-q", *options, self.folder.as_uri(), name)
        return Clone(self.folder.with_name(name), self.has_project, self.numbers)

    def regenerate_twice(self):
        self.change(commit=False)

    def pull(self):
        colleague = self.clone("colleague")
        colleague.change()
        self.git("pull -q ../colleague main")

    def change_branch(self):
        self.git("checkout -qB other")
        self.change()
        self.git("checkout -q main")

    def squash(self):
        self.change_branch()
        self.regenerate()
        self.git("merge --squash other")

    def resolve_conflict(self):
        self.change_branch()
        self.change()
        with pytest.raises(subprocess.CalledProcessError):
            self.git("merge other")
        self.git("checkout --theirs lamp.yaml" + (" model locales" if self.has_project else ""))

    def pop_stash(self):
        self.change(commit=False)
        self.git("stash")
        self.regenerate()
        self.git("stash pop")

    def reset_softly(self):
        self.change()
        self.git("reset --soft HEAD~")

    def delete_state(self):
        self.change_branch()
        shutil.rmtree(self.folder / ".apiglot", ignore_errors=True)

    def clone_shallowly(self):
        self.edit_inputs()
        self.commit()
        self.folder = self.clone("shallow", "--depth=1").folder

    def format(self):
        run_prettier(self.folder, "--tab-width=4", "--single-quote")


WORKFLOWS = (
    Clone.regenerate_twice,
    Clone.pull,
    Clone.change_branch,
    Clone.squash,
    Clone.resolve_conflict,
    Clone.pop_stash,
    Clone.reset_softly,
    Clone.delete_state,
    Clone.clone_shallowly,
    Clone.format,
)
WITHOUT_STATE = (Clone.pull, Clone.delete_state)
"""The two ways to meet outputs of which this machine has no record: a colleague wrote them, or the record is gone."""


@pytest.mark.prettier
@pytest.mark.parametrize(
    ("storage", "has_project", "workflows"),
    [
        pytest.param("committed", True, WORKFLOWS, id="committed-project"),
        pytest.param("ignored", False, WITHOUT_STATE, id="ignored-no project-without state"),
        pytest.param("ignored without the lists", True, WITHOUT_STATE, id="ignored without the lists-project"),
        pytest.param("committed", False, WORKFLOWS, id="committed-no project", marks=pytest.mark.exhaustive),
        pytest.param("ignored", True, WORKFLOWS, id="ignored-project", marks=pytest.mark.exhaustive),
        pytest.param("ignored", False, WORKFLOWS, id="ignored-no project", marks=pytest.mark.exhaustive),
        pytest.param(
            "ignored without the lists",
            False,
            WITHOUT_STATE,
            id="ignored without the lists-no project",
            marks=pytest.mark.exhaustive,
        ),
    ],
)
def test_ordinary_work_raises_no_alarm(tmp_path, caplog, storage, has_project, workflows):
    clone = Clone(tmp_path / "work", has_project, count(1))
    clone.start(IGNORED[storage])
    paths = {path for path in read_work_tree(clone.folder) if not path.startswith("site/")}

    for workflow in workflows:
        print(workflow.__name__)  # noqa: T201 - shown on failure
        workflow(clone)
        clone.edit_inputs()
        # A build is slow, and the other workflows touch neither an ignored site nor its cache.
        with_site = storage == "committed" or workflow in (Clone.pull, Clone.delete_state, Clone.clone_shallowly)

        clone.regenerate(with_site=with_site)
        files = read_work_tree(clone.folder)
        clone.regenerate(with_site=with_site)

        assert read_work_tree(clone.folder) == files
        assert {path for path in files if not path.startswith("site/") or ".edited-" in path} == paths
        assert [record.message for record in caplog.records if record.levelname == "WARNING"] == []
        clone.check()
        clone.commit()


FERRY = """\
openapi: 3.0.3
info: {title: Ferry, version: '1', description: {$ref: intro.md}}
paths:
  /trips:
    get:
      tags: [Trips]
      summary: List the trips
      description: The trips of today, in the order of their departure. See https://example.com/help/time-tables#today
      responses: {'200': {description: The trips were found.}}
"""
INTRODUCTION = (
    "# Ferry\nSails *every* day,\nand on __most__ nights.\n* Cars\n* Bicycles\n\n|Deck|Use|\n|-|-|\n|1|Cars|\n"
)


@pytest.mark.prettier
@pytest.mark.parametrize("name", ["api.yaml", "api.json"])
def test_formatted_models_and_documents_pass_the_check_and_stay_formatted(tmp_path, name):
    source = FERRY if name == "api.yaml" else json.dumps(yaml.safe_load(FERRY))
    outputs = 'outputs: [{format: source, folder: "out/{locale}"}]'
    settings = f"locales: [en, de]\nsite: false\nsources: {{api: spec/{name}}}\n{outputs}\n"
    write(tmp_path, {f"spec/{name}": source, "spec/intro.md": INTRODUCTION, "apiglot.yml": settings})
    run_quietly(tmp_path, "import --update")
    run_prettier(tmp_path, "--prose-wrap=always", "--print-width=50", "!spec/**")
    formatted = read_work_tree(tmp_path)

    run_quietly(tmp_path, "check")
    run_quietly(tmp_path, "import --update")
    assert read_work_tree(tmp_path) == formatted

    shutil.rmtree(tmp_path / ".apiglot")
    for msgid, msgstr in {"List the trips": "Fahrten auflisten", "Bicycles": "Räder"}.items():
        translate(tmp_path, msgid, msgstr, "locales/de/LC_MESSAGES/common.po")
    run_quietly(tmp_path, "generate")
    assert "Räder" in (tmp_path / "out/de/intro.md").read_text(encoding="utf-8")


@pytest.mark.parametrize("source", [SOURCE, FERRY], ids=["CRD", "REST"])
@pytest.mark.parametrize("output", [None, *EXPORTS], ids=str)
@pytest.mark.ci_each_value
def test_check_passes_after_an_update_without_a_site(tmp_path, output, source):
    write(tmp_path, {"api.yaml": source.replace("{$ref: intro.md}", "Sails.")})
    run_quietly(tmp_path, "init . api.yaml --locales en,uk,de,it --no-site")
    if output:
        output.configure(tmp_path)

    for command in ("import --update", "check", "update", "check"):
        run_quietly(tmp_path, command)
