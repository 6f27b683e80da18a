"""The shortcuts of `sync` and `check` give the results of the work that they skip."""

import shutil
import subprocess
import sys
from unittest.mock import Mock

import pytest
from apiglot import Project
from apiglot.commands.publishing import label_recording
from apiglot.i18n.built_in import descriptions
from apiglot.i18n.built_in.passage_files import list_group_files

from tests.conftest import ROOT
from tests.i18n.projects import make_project


@pytest.mark.parametrize("language", ["uk", "ko"])
def test_the_built_in_models_translations_need_no_repairs(language, monkeypatch):
    repaired = {}
    for catalog in descriptions.read_built_in_catalogs((language,)).catalogs:
        if catalog.domain != "ui":
            repaired |= {entry.msgid: entry.msgstr for entry in catalog.by_key.values() if entry.translated}
    monkeypatch.delattr(descriptions, "read_built_in_catalogs")

    assert descriptions._read_model_wordings(language) == repaired  # noqa: SLF001


@pytest.mark.parametrize("language", ["uk", "ko"])
def test_a_file_of_passages_has_no_digest_on_its_first_line(language):
    files = list_group_files(descriptions.built_in_folder(language))

    assert {file.read_bytes()[:1] for file in files} == {b"#"}


def list_loaded_modules(project, *arguments):
    script = "import atexit, sys; atexit.register(lambda: print(*sys.modules)); from apiglot.cli import main; main()"
    command = [sys.executable, "-c", script, *arguments]
    result = subprocess.run(command, cwd=project, capture_output=True, text=True, check=False)
    return {name.removeprefix("apiglot.") for name in result.stdout.splitlines()[-1].split()}


@pytest.mark.slow
def test_a_repeated_sync_and_check_load_only_the_parts_that_have_work(tmp_path):
    for folder in ("model", "locales", "docs", "templates"):
        shutil.copytree(ROOT / folder, tmp_path / folder)
    for file in (ROOT / "apiglot.yml", *ROOT.glob("mkdocs*.yml")):
        shutil.copy(file, tmp_path)
    never_needed = {"commands.publishing.cache.site_data", "commands.importing.planning"}
    text_checks = {"i18n.checks.text_checks", "i18n.checks.formatting"}
    renderer = {"document.structure.outline", "commands.publishing.label_recording", "indexes.indexer"}

    by_sync = list_loaded_modules(tmp_path, "sync")
    by_first_check = list_loaded_modules(tmp_path, "check")
    by_second_check = list_loaded_modules(tmp_path, "check")

    assert renderer <= by_sync
    assert text_checks <= by_first_check
    assert by_sync & (never_needed | text_checks) == set()
    assert by_second_check & (never_needed | text_checks | renderer | {"pymdownx.snippets"}) == set()


@pytest.fixture
def render_with_labels(monkeypatch):
    spy = Mock(wraps=label_recording.render_with_labels)
    monkeypatch.setattr(label_recording, "render_with_labels", spy)
    return spy


@pytest.mark.parametrize("command", [Project.stats, Project.update_catalogs])
def test_the_labels_come_from_the_cached_pages_until_a_template_changes(command, tmp_path, render_with_labels):
    project = make_project(tmp_path, "en,pl")
    Project.load(project).import_and_update(if_present=True)
    render_with_labels.reset_mock()

    cached = command(Project.load(project))
    render_with_labels.assert_not_called()

    (project / "templates").mkdir(exist_ok=True)
    (project / "templates/unused.md.j2").write_bytes(b"")
    assert command(Project.load(project)) == cached
    render_with_labels.assert_called_once()


def test_sync_finds_the_labels_once_for_a_source_in_another_language(tmp_path, render_with_labels):
    project = make_project(tmp_path, "pl,en")
    render_with_labels.reset_mock()

    Project.load(project).import_and_update(if_present=True)

    assert Project.load(project).config.source_locale == "pl"
    render_with_labels.assert_called_once()
