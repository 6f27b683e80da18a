"""An option means the same in every command, and none is accepted and ignored."""

import ast
import inspect
import re
import shlex
from collections import defaultdict
from contextlib import chdir
from pathlib import Path

import click
import pytest
from apiglot.cli import main
from click.testing import CliRunner

from tests.support.command_line import run_line
from tools.reference_pages import SHARED_OPTIONS

COMMANDS = sorted(main.commands)
CRD = Path(__file__).parents[1] / "specs/lamp.yaml"
GLOBAL_OPTIONS = {"--project", "--quiet"}
USERS = {
    "--accept": "harvest update",
    "--check": "generate import stubs",
    "--config-file": "adopt stubs",
    "--format": "check diff explain generate harvest stats translate",
    "--layout": "adopt build generate",
    "--locale": "build explain generate harvest schemas serve stats translate update",
    "--only": "check import",
    "--output": "diff generate",
    "--settings": "build diff generate schemas",
    "--source-locale": "build diff generate schemas serve",
    "--strict": "build import",
    "--title": "build init serve",
    "--verbose": "build check harvest stats",
}
"""The commands that may have each shared option. Add one only if the option means the same there."""
ARGUMENTS = {
    "adopt": "page.md",
    "diff": "main",
    "harvest": "page.md --locale uk",
    "init": "other",
    "schemas": "out",
    "translate": "--locale uk --dry-run",
}


def invoke(command):
    return run_line(command, exit_code=None)


def list_options(name):
    return [option for option in main.commands[name].params if isinstance(option, click.Option) and not option.hidden]


def get_long_name(option):
    return max(option.opts, key=len)


@pytest.fixture
def project(tmp_path):
    with chdir(tmp_path):
        (tmp_path / "lamp.yaml").write_bytes(CRD.read_bytes())
        assert invoke("init . --locales en,uk --no-site").exit_code == 0
        with (tmp_path / "apiglot.yml").open("a") as settings:
            settings.write("sources: {lamps: lamp.yaml}\n")
        assert invoke("import").exit_code == 0
        yield tmp_path


def test_help_lists_each_command_once_under_its_task_with_its_whole_summary():
    text = CliRunner().invoke(main, ["--help"], terminal_width=78).stdout
    sections = text.partition("\nOptions:\n")[2].split("\n\n")[1:]
    listed = [re.findall(r"^  (\S+) ", section, re.MULTILINE) for section in sections]

    assert listed[0] == ["init", "sync", "serve", "build", "check", "diff"]
    assert sorted(name for names in listed for name in names) == COMMANDS
    assert "..." not in "".join(sections)
    assert sum(len(section.splitlines()[1:]) for section in sections) == len(COMMANDS), "a summary needs two lines"


def test_an_option_that_commands_share_has_one_documented_meaning():
    users = defaultdict(set)
    for name in COMMANDS:
        for option in list_options(name):
            users[get_long_name(option)].add(name)
    shared = {flag: names for flag, names in users.items() if len(names) > 1 and flag not in GLOBAL_OPTIONS}

    assert shared.keys() == USERS.keys() >= SHARED_OPTIONS.keys()
    for flag, names in shared.items():
        assert names <= set(USERS[flag].split()), flag


def test_a_short_option_stands_for_one_long_one():
    pairs = {
        (flag, get_long_name(option)) for name in COMMANDS for option in list_options(name) for flag in option.opts
    }

    assert len(pairs) == len(dict(pairs))


@pytest.mark.parametrize("name", COMMANDS)
def test_only_the_format_option_chooses_a_format(name):
    for option in list_options(name):
        choices = set(getattr(option.type, "choices", ()))
        assert bool(choices & {"text", "json", "markdown"}) == (get_long_name(option) == "--format")
        assert "plaintext" not in choices


@pytest.mark.parametrize("name", COMMANDS)
def test_a_command_reads_each_of_its_parameters(name):
    (function,) = ast.parse(inspect.getsource(inspect.unwrap(main.commands[name].callback))).body
    parameters = {node.arg for node in ast.walk(function.args) if isinstance(node, ast.arg)}
    names = {node.id for statement in function.body for node in ast.walk(statement) if isinstance(node, ast.Name)}

    assert parameters - names == set()


@pytest.mark.parametrize("name", COMMANDS)
def test_no_command_ignores_the_project_option(name, tmp_path):
    with chdir(tmp_path):
        result = invoke(f"{name} {ARGUMENTS.get(name, '')} --project elsewhere")

    assert "warning: --project has no effect" in result.stderr or (result.exit_code and "elsewhere" in result.stderr)


@pytest.mark.parametrize("command", ["--project docs init", "init --project docs", "init docs --project ./docs/"])
def test_init_creates_the_project_that_the_option_names(command, tmp_path):
    with chdir(tmp_path):
        result = invoke(f"{command} --no-site")

    assert (tmp_path / "docs/apiglot.yml").is_file()
    assert "warning" not in result.stderr


def test_init_still_needs_a_directory(tmp_path):
    with chdir(tmp_path):
        assert invoke("init").exit_code == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "option"),
    [
        ("check --only model --format github", "--verbose"),
        ("explain", "--recursive"),
        ("explain", "--api-version v1"),
        ("explain", "--format json"),
        ("explain", "--output json"),
        ("generate", "--by group"),
        ("generate", "--single-file"),
        ("generate --format hugo --output out/{locale}", "--by kind"),
        ("generate lamp.yaml --format markdown --output out", "--replace-harvested"),
        ("import", "--source other"),
        ("import lamp.yaml", "--source other"),
        ("import lamp.yaml --update", "--source other"),
        ("import lamp.yaml", "--if-present"),
        ("init other --no-site", "--no-commit-pages"),
        ("stats --next 1", "--verbose"),
    ],
)
@pytest.mark.usefixtures("project")
def test_an_option_without_effect_gets_a_warning_and_the_command_still_runs(command, option):
    result = invoke(f"--quiet {command} {option}")
    plain = invoke(f"--quiet {command}")

    assert re.search(f"^warning: .*{option.split()[0]} .*has no effect", result.stderr, re.MULTILINE)
    assert "has no effect" not in plain.stderr
    assert (result.exit_code, result.stdout) == (0, plain.stdout)


@pytest.mark.parametrize("command", ["explain lamp", "harvest lamp.yaml"])
@pytest.mark.usefixtures("project")
def test_a_command_for_one_locale_names_the_locales_that_it_ignores(command):
    invoke("update")

    result = invoke(f"{command} --locale en --locale uk")
    plain = invoke(f"{command} --locale uk --locale uk")

    assert "warning: --locale en has no effect" in result.stderr
    assert "has no effect" not in plain.stderr
    assert (result.exit_code, result.stdout) == (plain.exit_code, plain.stdout)


@pytest.mark.parametrize(
    ("options", "ignored", "page"),
    [
        ("--by group --single-file", ["--by group"], "reference.md"),
        ("--single-file --by group", ["--single-file"], "light.md"),
        ("--by kind --single-file --by=group", ["--single-file"], "light.md"),
        ("--single-file --by group --single-file", ["--by group"], "reference.md"),
        ("--by all --single-file", [], "reference.md"),
    ],
)
@pytest.mark.usefixtures("project")
def test_generate_uses_the_last_of_two_splits_and_names_the_other(options, ignored, page):
    result = invoke(f"generate --locale en --format markdown --output out {options}")

    assert re.findall("^warning: (.*) has no effect", result.stderr, re.MULTILINE) == ignored
    assert result.exit_code == 0
    assert Path("out", page).is_file()


@pytest.mark.parametrize(("locale", "reason"), [("en", "the source language"), ("xx", "the pseudo-locale")])
@pytest.mark.parametrize("command", ["stats", "update --fix", "translate --dry-run", "harvest lamp.yaml"])
@pytest.mark.usefixtures("project")
def test_a_locale_that_cannot_have_catalogs_is_not_said_to_be_missing(command, locale, reason):
    result = invoke(f"{command} --locale {locale}")

    assert result.exit_code == 3
    assert result.stderr == f"apiglot: {locale!r} is {reason} and has no catalogs; choose one of uk\n"


@pytest.mark.parametrize("name", COMMANDS)
def test_each_option_has_a_help_text(name):
    assert [get_long_name(option) for option in list_options(name) if not option.help] == []


@pytest.mark.parametrize(
    "command",
    [
        "explain lamp --recursive --format json",
        "generate --format markdown --output out/{locale} --by group",
        "import lamp.yaml --source lamps",
        f"import {CRD.with_name('crd-versions.yaml')} --source other",
        "import --if-present",
        "templates --copy parts/example.md.j2 --project .",
    ],
    ids=range(6),
)
@pytest.mark.usefixtures("project")
def test_an_option_with_an_effect_gets_no_warning(command):
    result = invoke(command)

    assert result.exit_code == 0
    assert "has no effect" not in result.stderr


@pytest.mark.parametrize(
    ("old", "new"), [("-o plaintext", "text"), ("--output json", "json"), ("-omarkdown", "markdown")]
)
@pytest.mark.usefixtures("project")
def test_explain_keeps_the_earlier_spelling_of_its_format(old, new):
    result = invoke(f"explain lamp {old}")

    assert (result.stdout, result.stderr) == (invoke(f"explain lamp --format {new}").stdout, "")
    assert "Lamp" in result.stdout


def test_help_of_explain_names_the_earlier_spellings():
    assert {"-o", "--output"} <= set(invoke("explain --help").stdout.split())


@pytest.mark.usefixtures("project")
def test_explain_refuses_two_different_formats():
    assert invoke("explain lamp --format json -o markdown").exit_code == 2


@pytest.mark.parametrize("command", USERS["--source-locale"].split())
def test_an_invalid_source_locale_is_a_usage_error(command, tmp_path):
    with chdir(tmp_path):
        result = invoke(f"{command} {shlex.quote(str(CRD))} --source-locale 'not a code'")

    assert result.exit_code == 2
    assert "Invalid value for --source-locale: " in result.stderr
