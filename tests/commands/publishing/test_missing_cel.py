"""A machine without the CEL library takes no example from a committed file, and stops only where it would."""

import shutil
import subprocess
import sys
from textwrap import indent

import pytest
from apiglot.files.plan import read_tree

from tests.commands.comparing.ovens import format_crd
from tests.support.command_line import run_apiglot
from tests.support.hidden_libraries import hide_libraries
from tests.support.small_sources import write

pytestmark = [pytest.mark.slow, pytest.mark.cel]

CAUSE = "cel-expr-python is not installed"
PAGE = "docs/en/reference/bakery/oven-v1.md"
HEAT = "heat: {type: integer, description: The heat. Defaults to 5., x-kubernetes-validations: [rule: self <= 200]}"
RULE = "              x-kubernetes-validations: [rule: has(self.heat)]\n          required: [spec]\n"
SAMPLE = "apiVersion: bakery.example.org/v1\nkind: Oven\nmetadata: {name: a}\nspec: {heat: 900}\n"
SETTINGS = "locales: [en, pl]\nsources: {ovens: oven.yaml}\nchecks: {levels: {cel-missing: warning}}\n"
PREVIEW = """
from apiglot import Project
_, regenerate = Project.load(".")._create_preview(("en",))
regenerate()
"""


class Team:
    def __init__(self, root, environment):
        self.root, self.environment = root, environment

    def run_with_cel(self, *words):
        assert 0 == run_apiglot("--project", self.root, *words).exit_code
        shutil.rmtree(self.root / ".apiglot", ignore_errors=True)  # Another machine has no cache.

    def run(self, *words, code=0, start=("-m", "apiglot")):
        command = [sys.executable, *start, *words]
        result = subprocess.run(command, cwd=self.root, env=self.environment, capture_output=True, check=False)
        output = (result.stdout + result.stderr).decode()
        assert code == result.returncode, output
        return output

    def edit(self, path, old, new):
        assert old in self.read(path)
        write(self.root, {path: self.read(path).replace(old, new)})

    def read(self, path):
        return (self.root / path).read_text("utf-8")

    def read_files(self):
        return read_tree(self.root, "docs", "locales", "model", "out")


@pytest.fixture
def team(tmp_path, tmp_path_factory):
    run_apiglot("init", tmp_path, "--locales", "en,pl")
    write(tmp_path, {"oven.yaml": format_crd(HEAT, "secret") + RULE, "apiglot.yml": SETTINGS, ".gitignore": ""})
    return Team(tmp_path, hide_libraries(tmp_path_factory.mktemp("hide")))


def test_committed_pages_keep_their_examples_whatever_the_level(team):
    team.run_with_cel("sync")
    files = team.read_files()

    assert 1 == team.run("build", "--strict").count(CAUSE)
    assert "Generated from the schema" in team.read("site/en/reference/bakery/oven-v1/index.html")
    team.run(start=("-c", PREVIEW))
    team.edit("oven.yaml", "The heat.", "The warmth.")
    assert f"{PAGE}: would lose its example" in team.run("sync", code=3)
    assert f"{PAGE}: would lose its example" in team.run("generate", code=3)  # The cache is warm.
    assert files == team.read_files()


def test_a_host_site_is_told_once_and_passes(team):
    host = "site_name: Host\nplugins: [{apiglot: {sources: [../oven.yaml]}}]\n"
    write(team.root, {"host/mkdocs.yml": host, "host/docs/index.md": "# Home\n\n::: apiglot Oven\n"})

    assert 1 == team.run("build", "--strict", "-f", "host/mkdocs.yml", start=("-m", "mkdocs")).count(CAUSE)


def test_an_output_keeps_its_example(team):
    team.edit("apiglot.yml", "checks", "commit_pages: false\noutputs: [{format: hugo, folder: 'out/{locale}'}]\nchecks")
    team.run_with_cel("sync")

    assert "out/en/bakery/oven-v1.md: would lose its example" in team.run("sync", code=3)


def test_uncommitted_pages_change_no_catalog_and_no_badge(team):
    team.edit("apiglot.yml", "checks", "commit_pages: false\nchecks")
    team.run_with_cel("sync")
    catalogs, page = read_tree(team.root, "locales"), team.read(PAGE)

    assert 1 == team.run("sync").count(CAUSE)
    assert catalogs == read_tree(team.root, "locales")
    assert "Manifest skeleton" in team.read(PAGE)
    assert page.partition("{#example}")[2].partition("\n## ")[2] in team.read(PAGE)
    assert page.count("`5`") == team.read(PAGE).count("`5`") > 0


def test_pages_that_have_skeletons_already_are_written(team):
    team.run("sync")
    team.edit("oven.yaml", "The heat.", "The warmth.")

    assert 1 == team.run("sync").count(CAUSE)
    assert "The warmth." in team.read(PAGE)
    assert 1 == team.run("check").count(CAUSE)


def test_an_example_that_never_needed_a_rule_follows_its_schema(team):
    write(team.root, {"oven.yaml": format_crd(HEAT, "door") + "          required: [spec]\n"})
    team.run("sync")
    team.edit("oven.yaml", "door", "tray")

    assert 1 == team.run("sync").count(CAUSE)
    assert "\n  tray: " in team.read(PAGE)

    team.edit("oven.yaml", "          required:", "              required: [heat]\n          required:")
    assert "would lose its example" in team.run("sync", code=3)


def test_the_example_of_a_source_can_be_edited(team):
    team.edit("oven.yaml", "          required:", "          example: {spec: {heat: 100}}\n          required:")
    team.run_with_cel("sync")
    team.edit("oven.yaml", "heat: 100", "heat: 150")
    team.run("sync")

    assert "heat: 150" in team.read(PAGE)


def test_a_kept_page_does_not_publish_a_field_that_was_hidden_since(team):
    team.run_with_cel("sync")
    team.edit("apiglot.yml", "checks", "hide: ['*.Oven.spec.secret']\nchecks")

    assert "would lose its example" in team.run("build", code=3)
    assert not (team.root / "site").exists()


def test_an_unchecked_sample_can_be_edited_but_replaces_no_generated_example(team):
    write(team.root, {"sample.yaml": SAMPLE, "apiglot.yml": f"{SETTINGS}examples: [sample.yaml]\n"})
    team.run_with_cel("sync")
    assert "would lose its example" in team.run("sync", code=3)

    team.edit("sample.yaml", "900", "100")
    team.run_with_cel("sync")
    team.edit("sample.yaml", "100", "150")
    team.run("sync")

    assert "heat: 150" in team.read(PAGE)


@pytest.mark.parametrize(
    ("on_kind", "on_field"),
    [("example: |\n" + indent(SAMPLE, "  "), ""), ("", "900")],
)
def test_an_unchecked_example_in_a_model_file_fails(team, on_kind, on_field):
    field = "{name: heat, type: integer, validations: [rule: self <= 200]" + (on_field and f", example: {on_field}")
    kind = "group: bakery.example.org\nversion: v1\nkind: Oven\nplural: ovens\nscope: Cluster\noperations: standard\n"
    types = "- {name: Oven, fields: [{name: spec, type: OvenSpec}]}\n- {name: OvenSpec, fields: [" + field + "}]}\n"
    write(team.root, {"model/bakery/oven-v1.yaml": f"{kind}{on_kind}definitions:\n{types}"})
    write(team.root, {"apiglot.yml": "locales: [en, pl]\n"})

    assert "cel-missing" in team.run("check", "--only", "model", code=1)
    assert 1 == team.run("build", "--strict", code=1).count(CAUSE)
