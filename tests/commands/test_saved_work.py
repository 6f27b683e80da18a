"""The shortcuts of `sync` and `check` give the results of the work that they skip."""

import re
import shutil
from unittest.mock import Mock

import pytest
from apiglot import Project
from apiglot.commands.publishing import label_recording
from apiglot.errors import CatalogError
from apiglot.i18n.built_in import descriptions
from apiglot.i18n.built_in.passage_files import list_group_files
from apiglot.i18n.checks.pair import to_ascii_digits
from apiglot.i18n.extraction.messages import PATTERNS, match_pattern
from apiglot.i18n.po import entries
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.updating import WIDTH, Wrapping
from apiglot.project import commands
from apiglot.text import sentinels
from apiglot.text.sentences import split_sentences

from tests.commands.loaded_modules import list_loaded_modules
from tests.i18n.projects import DESCRIPTIONS, edit_entry, make_project, run, write_crd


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


@pytest.mark.slow
def test_a_repeated_sync_and_check_load_only_the_parts_that_have_work(sample, tmp_path):
    shutil.copytree(sample, tmp_path, ignore=shutil.ignore_patterns(".apiglot"), dirs_exist_ok=True)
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


@pytest.mark.slow
@pytest.mark.parametrize("is_translated", [False, True])
def test_a_build_loads_the_checks_of_translations_only_for_new_ones(tmp_path, is_translated):
    project = make_project(tmp_path, "en,de", {"colour": "The colour."})
    if is_translated:
        edit_entry(project, "de", "The colour.", msgstr="Die Farbe.")

    first, second = (list_loaded_modules(project, "build") for _ in range(2))

    assert is_translated == ("i18n.checks.text_checks" in first)
    assert second & {"i18n.checks.locale", "commands.checking.rejected_translations"} == set()


@pytest.mark.slow
def test_a_repeated_sync_of_a_project_without_guides_does_not_load_mkdocs(tmp_path):
    project = make_project(tmp_path, "en,uk")
    Project.load(project).import_and_update(if_present=True)
    assert Project.load(project).config.page_fallback

    assert "mkdocs" not in list_loaded_modules(project, "sync")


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


def test_an_update_sees_the_model_that_was_imported_while_it_waited_for_the_lock(tmp_path, monkeypatch):
    project = make_project(tmp_path, "en,pl")
    write_project = commands.write_project

    def wait_for_import(*arguments):
        monkeypatch.setattr(commands, "write_project", write_project)
        run(project, "import", "--update", write_crd(project, DESCRIPTIONS | {"shade": "The shade of the lamp."}))
        return write_project(*arguments)

    monkeypatch.setattr(commands, "write_project", wait_for_import)
    Project.load(project).update_catalogs()

    assert any(b"The shade of the lamp." in file.read_bytes() for file in project.glob("locales/pl/*/*.po"))


@pytest.mark.parametrize("remark", ["", "Ask Olha.\n"])
@pytest.mark.parametrize(
    ("note", "state"),
    [
        (entries.OUTDATED, "outdated"),
        (entries.MAYBE_OUTDATED, "outdated"),
        (entries.DOUBTFUL, "doubtful"),
        (entries.INCOMPLETE, "incomplete"),
        (entries.PROPOSED_FROM, "unverified"),
        (f"Not {entries.DOUBTFUL}", "draft"),
    ],
)
def test_a_status_counts_at_the_start_of_any_comment_line(remark, note, state):
    assert entries.PoEntry(msgid="Lamp", msgstr="Lampa", flags=("fuzzy",), notes=remark + note).state == state


@pytest.mark.parametrize(("before", "lineno"), [(b"", 1), (b"\n", 2), (b"#\r\n#\r", 3)])
def test_a_conflict_marker_is_reported_at_its_line(before, lineno):
    with pytest.raises(CatalogError, match="conflict markers") as raised:
        read_po(before + b"<<<<<<< HEAD", "ui.po", "ui", "pl")

    assert raised.value.lineno == lineno


@pytest.mark.parametrize(
    ("text", "is_too_wide"), [("a" * (WIDTH - len('msgstr ""')), False), ("가" * (WIDTH // 2), True)]
)
def test_only_a_line_that_is_too_wide_counts_against_wrapping(text, is_too_wide):
    wrapping = Wrapping(f'msgid ""\n"A "\n"lamp"\nmsgstr "{text}"\n')

    assert (len(wrapping.format_string("msgid", "word " * WIDTH)) == 1) == is_too_wide


def test_every_shared_wording_with_an_article_also_matches_with_an():
    wordings = [msgid for msgid in PATTERNS if re.search(r"\b[aA] \{kind\}", msgid) and msgid.count("{") == 1]

    assert wordings
    for msgid in wordings:
        assert match_pattern(msgid.replace(" {kind}", "n Ingress")) == (msgid, {"kind": "Ingress"})


@pytest.mark.parametrize("first", ["Use `a. B` now.", "Use **a. B** now.", "Wait…", "Why?", "Stop!", "「はい。」"])
def test_each_stop_and_mask_works_alone(first):
    assert split_sentences(f"{first} Next") == [first, "Next"]


@pytest.mark.parametrize(("text", "expected"), [("\u0665", "5"), ("1\uff0e5", "1.5"), ("5\uff05", "5%")])
def test_a_local_digit_or_sign_is_converted_alone(text, expected):
    assert to_ascii_digits(text) == expected


def test_each_sentinel_is_restored_alone():
    for code in sentinels._AS_TYPED:  # noqa: SLF001
        assert sentinels.restore_signs(chr(code)).isascii()
