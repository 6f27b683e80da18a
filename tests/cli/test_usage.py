"""The command as a person meets it: help, usage, exit codes, quiet, colour."""

import os
import re
import signal
import socket
import subprocess
import sys
import threading
from pathlib import Path

import click
import pytest
from apiglot.cli import main
from apiglot.schema.cel_support import find_library_fault
from click.testing import CliRunner

from tests.support.programs import run_program

ROOT = Path(__file__).parents[2]
COMMANDS = sorted(main.commands)


def program(*words: str) -> list[str]:
    return [sys.executable, "-m", "apiglot", *words]


def test_the_commands_are_those_of_the_contract():
    assert [
        "adopt",
        "build",
        "check",
        "diff",
        "explain",
        "generate",
        "harvest",
        "history",
        "import",
        "init",
        "schemas",
        "serve",
        "stats",
        "stubs",
        "sync",
        "templates",
        "translate",
        "update",
    ] == COMMANDS


@pytest.mark.parametrize("name", COMMANDS)
def test_each_command_has_a_help_with_an_example(name: str):
    result = CliRunner().invoke(main, [name, "--help"])

    assert 0 == result.exit_code
    lines = result.output.splitlines()
    assert "  Example:" in lines
    assert any(line.startswith(f"    apiglot {name}") or f"| apiglot {name}" in line for line in lines), result.output
    assert "\\b" not in result.output


@pytest.mark.parametrize("name", COMMANDS)
def test_each_option_says_what_it_does(name: str):
    for parameter in main.commands[name].params:
        if isinstance(parameter, click.Option) and parameter.type.name != "choice":
            assert parameter.help, f"{name} {parameter.name}"


def test_the_version_is_the_packages_own():
    version, *notes = CliRunner().invoke(main, ["--version"]).output.splitlines()

    assert re.fullmatch(r"apiglot \d+\.\d+\.\d+", version)
    assert bool(find_library_fault()) == bool(notes)


def test_an_unknown_command_is_wrong_usage():
    assert 2 == CliRunner().invoke(main, ["frobnicate"]).exit_code


@pytest.mark.parametrize("port", ["-1", "65536", "99999"])
def test_a_port_that_is_none_is_wrong_usage(port: str):
    result = CliRunner().invoke(main, ["serve", "--port", port])

    assert 2 == result.exit_code
    assert "--port" in result.stderr


def test_help_of_check_says_which_code_means_what():
    text = " ".join(CliRunner().invoke(main, ["check", "--help"]).output.split())

    assert "Exits with 1 if it finds an error, and with 3 if a catalog cannot be read." in text


@pytest.mark.slow
@pytest.mark.parametrize("words", [("--help",), ("check", "--help"), ("stats",)])
def test_a_reader_that_has_gone_ends_the_run_in_silence(words: tuple[str, ...], sample: Path):
    reading, writing = os.pipe()
    os.close(reading)
    done = subprocess.run(
        [sys.executable, "-m", "apiglot", *words],
        cwd=sample,
        stdout=writing,
        stderr=subprocess.PIPE,
        text=True,
        check=False,
    )
    os.close(writing)

    assert (141, "") == (done.returncode, done.stderr)


def test_an_interrupted_run_has_the_code_of_one(tmp_path: Path):
    CliRunner().invoke(main, ["init", str(tmp_path / "x")])
    words = program("--project", str(tmp_path / "x"), "import", "-")
    with subprocess.Popen(words, cwd=ROOT, stdin=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        assert process.stdin
        # More than a pipe holds: when it is written, the run is reading.
        process.stdin.write(b" " * 1_000_000)
        process.stdin.flush()
        process.send_signal(signal.SIGINT)
        # A signal that comes between two reads waits for the end of the last one.
        _, said = process.communicate()

    assert (130, b"") == (process.returncode, said)


@pytest.mark.slow
@pytest.mark.parametrize("options", [(), ("--quiet",)], ids=["plain", "quiet"])
def test_a_preview_names_the_port_that_it_chose_and_ends_in_silence(tmp_path: Path, options: tuple[str, ...]):
    CliRunner().invoke(main, ["init", str(tmp_path / "x"), "--locales", "en"])
    words = program("--project", str(tmp_path / "x"), "serve", "--port", "0", *options)
    with subprocess.Popen(words, cwd=ROOT, stderr=subprocess.PIPE, text=True) as process:
        assert process.stderr
        assert any(line.startswith("serving ") for line in iter(process.stderr.readline, ""))
        process.send_signal(signal.SIGINT)

        assert "" == process.stderr.read()


@pytest.mark.slow
def test_a_terminated_preview_cleans_up_and_ends_in_silence(tmp_path: Path):
    CliRunner().invoke(main, ["init", str(tmp_path), "--locales", "en"])
    words = program("--project", str(tmp_path), "serve", "--port", "0")
    with subprocess.Popen(words, cwd=ROOT, stderr=subprocess.PIPE, text=True) as process:
        assert process.stderr
        assert any(line.startswith("serving ") for line in iter(process.stderr.readline, ""))
        process.terminate()

        assert "" == process.stderr.read()
    assert [] == list(tmp_path.glob(".apiglot/preview-*"))


@pytest.mark.slow
def test_a_quiet_preview_prints_only_warnings_and_errors(tmp_path: Path):
    CliRunner().invoke(main, ["init", str(tmp_path), "--locales", "en"])
    (tmp_path / "docs/en/notes.md").write_text("[Gone](gone.md)\n", encoding="utf-8")
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = str(probe.getsockname()[1])
    words = program("--project", str(tmp_path), "serve", "--quiet", "--port", port)
    with subprocess.Popen(words, cwd=ROOT, stderr=subprocess.PIPE, text=True) as process:
        assert process.stderr
        watchdog = threading.Timer(60, process.send_signal, [signal.SIGINT])
        watchdog.start()
        warning = process.stderr.readline()
        (tmp_path / "model/stray.yaml").write_text("{}", encoding="utf-8")
        error = next((line for line in process.stderr if not line.startswith("warning: ")), "")
        watchdog.cancel()
        process.send_signal(signal.SIGINT)

    assert re.match("warning: .*gone.md", warning)
    assert error.startswith("model/stray.yaml: ")


def test_outside_of_a_project_a_command_says_how_to_get_one(tmp_path: Path):
    done = run_program(*program("generate"), cwd=tmp_path, exit_code=3)

    assert "apiglot init" in done.stderr
    assert 1 == len(done.stderr.strip().splitlines())


def test_python_m_generator_is_the_command(root: Path):
    assert "Usage:" in run_program(*program("--help"), cwd=root).stdout


def test_a_locale_that_is_none_is_wrong_usage(tmp_path: Path):
    result = CliRunner().invoke(main, ["init", str(tmp_path / "x"), "--locales", "en,../up"])

    assert 2 == result.exit_code
    assert not (tmp_path / "x").exists()


def test_init_never_overwrites_a_file(tmp_path: Path):
    (tmp_path / "mkdocs.yml").write_text("site_name: ours\n")

    assert 0 == CliRunner().invoke(main, ["init", str(tmp_path)]).exit_code
    assert "site_name: ours\n" == (tmp_path / "mkdocs.yml").read_text()


def test_init_in_a_project_is_refused(tmp_path: Path):
    CliRunner().invoke(main, ["init", str(tmp_path)])

    result = CliRunner().invoke(main, ["init", str(tmp_path)])

    assert 3 == result.exit_code
    assert "Already contains a project" in result.stderr


def test_quiet_says_nothing_but_reports(tmp_path: Path):
    result = CliRunner().invoke(main, ["--quiet", "init", str(tmp_path / "x")])

    assert "" == result.output


def test_shell_completion_works():
    done = subprocess.run(
        [sys.executable, "-m", "apiglot"],
        env={"_APIGLOT_COMPLETE": "bash_complete", "COMP_WORDS": "apiglot gen", "COMP_CWORD": "1", "PATH": "/usr/bin"},
        capture_output=True,
        text=True,
        check=False,
        cwd=Path(__file__).parents[2],
    )
    assert "generate" in done.stdout
