"""The everyday commands load none of the optional parts that a project does not use."""

import subprocess
import sys
import tomllib

import pytest

from tests.i18n.guides import FEES, make_guides, translate_text, write_translation
from tests.model.short_forms.lamp import LAMP, PAGE
from tests.support.command_line import run_apiglot
from tests.support.paths import ROOT
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

SCRIPT = """
import sys
from apiglot.cli import main

for command in ("sync", "check", "stats", "diff ."):
    try:
        main(command.split())
    except SystemExit as end:
        assert not end.code, command
print(*sys.modules)
"""
CONTRACTS = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["tool"]["importlinter"]["contracts"]
OPTIONAL, IMPORTER = (set(each["protected_modules"]) for each in CONTRACTS if each["type"] == "protected")


def list_loaded_modules(folder):
    run = subprocess.run([sys.executable, "-c", SCRIPT], cwd=folder, capture_output=True, text=True, check=False)
    assert run.returncode == 0, run.stderr
    return set(run.stdout.splitlines()[-1].split())


def test_a_project_with_a_crd_loads_at_most_the_importer(tmp_path):
    run_apiglot("init", tmp_path, ROOT / "tests/guest/lights.yaml", "--locales", "en,uk")

    loaded = list_loaded_modules(tmp_path)

    assert "apiglot.commands.checking.runner" in loaded
    assert loaded & OPTIONAL == set()
    assert (
        loaded & {"apiglot.text.guides.msgids", "apiglot.text.guides.blocks", "apiglot.workspace.guides.messages"}
        == set()
    )


def test_a_hand_written_project_loads_no_optional_part(tmp_path):
    run_apiglot("init", tmp_path, "--locales", "en,uk")
    write(tmp_path, {f"model/{PAGE}": LAMP})

    loaded = list_loaded_modules(tmp_path)

    assert "A lamp lights a room." in (tmp_path / "locales/light.pot").read_text("utf-8")
    assert loaded & (OPTIONAL | IMPORTER) == set()


def test_guides_in_a_po_file_load_no_optional_part_even_after_a_harvest(tmp_path):
    project = make_guides(tmp_path)
    write_translation(project, translate_text(FEES))
    run_apiglot("harvest", "--locale", "uk", "docs/uk/guides", cwd=project)

    loaded = list_loaded_modules(project)

    assert "apiglot.workspace.guides.messages" in loaded
    assert loaded & OPTIONAL == set()
