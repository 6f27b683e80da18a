"""The guides that 0.25.0 stored in own_pages.po keep their translations, drafts, doubts and comments."""

import json
import re
import shutil

import polib
import pytest
from apiglot.files.plan import read_tree

from tests.compat.archives import read_interface, unpack
from tests.compat.editing import edit_entry
from tests.compat.freeze import read_page
from tests.compat.project_0_25 import (
    ARCHIVED,
    BLOCKS,
    CATALOG,
    COMMENT,
    DOUBT,
    DOUBTED,
    DRAFTS,
    FRONT_MATTER,
    GUIDES,
    INPUTS,
    OUTDATED,
    RESTORED,
    REVERSED,
    REWORDED,
)
from tests.compat.upgrading import assert_urls_are_kept, commit, read_article, read_text, run
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

pytestmark = pytest.mark.slow

FROZEN = "0.25.0/project"
RESTORED_PARAGRAPH, RESTORED_DESCRIPTION = RESTORED.values()
CORRECTED_PARAGRAPH = "Ідучи, здайте ключ на стійку."


@pytest.fixture(scope="module")
def frozen(tmp_path_factory):
    return unpack(FROZEN, tmp_path_factory.mktemp("frozen"))


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory):
    project = unpack(FROZEN, tmp_path_factory.mktemp("upgraded") / "project")
    run(project, "sync")
    return project


@pytest.fixture(scope="module", params=["as stored", "upgraded"])
def built(request, upgraded, tmp_path_factory):
    project = tmp_path_factory.mktemp("built") / "project"
    if request.param == "upgraded":
        shutil.copytree(upgraded, project)
    else:
        unpack(FROZEN, project)
    run(project, "build --strict")
    return project


@pytest.fixture
def project(upgraded, tmp_path):
    return shutil.copytree(upgraded, tmp_path / "project")


@pytest.fixture(scope="module")
def reverted(upgraded, tmp_path_factory):
    """After the upgrade, a translator corrects the restored paragraph. Then the guides get their first English back."""
    project = shutil.copytree(upgraded, tmp_path_factory.mktemp("reverted") / "project")
    edit_entry(project, REWORDED[0], CORRECTED_PARAGRAPH)
    shutil.copytree(INPUTS / "project" / GUIDES, project / GUIDES, dirs_exist_ok=True)
    for command in ("sync", "check", "build --strict"):
        run(project, command)
    return project


def strip_markup(translation):
    """Return the words of a translation, without an alert's marker or a link's address."""
    translation = re.sub(r"^\[!\w+\] ", "", translation)
    return re.sub(r"\[(.*?)\]\(.*?\)", r"\1", translation)


def read_guide(project, name):
    return read_page(project / "site/uk/guides" / name / "index.html")


def list_texts(element, path):
    return [block.text_content().strip().removesuffix("¶") for block in element.xpath(path)]


def list_blocks(project):
    """Return the text of each heading, paragraph, list item and cell of the guides in the PO file."""
    path = "//article//*[self::h1 or self::h2 or self::p or self::li or self::th or self::td]"
    return [*list_texts(read_guide(project, "renting"), path), *list_texts(read_guide(project, "rules"), path)]


def list_states(project, translation):
    """Return the fuzzy flag and the comments of the entries that have a translation. A migration can split an entry."""
    states = set()
    for entry in polib.pofile(str(project / CATALOG)):
        # Format 11 cut final braces off the msgid.
        if strip_markup(entry.msgstr).removesuffix(" {name}") == strip_markup(translation):
            states.add((entry.fuzzy, entry.tcomment))
    return states


def test_urls_and_anchors_are_kept(built):
    assert_urls_are_kept(read_interface("0.25.0")["urls"], built / "site")


@pytest.mark.parametrize("msgid", [msgid for msgid in BLOCKS if msgid != "Set the name to"])
def test_an_approved_block_stays_published(built, msgid):
    assert strip_markup(BLOCKS[msgid]) in list_blocks(built)


def test_a_paragraph_that_ends_in_braces_stays_published_with_them(built):
    assert "Укажіть назву {name}" in list_blocks(built)


def test_a_translated_alert_keeps_its_box(built):
    boxes = list_texts(read_guide(built, "renting"), "//article/div[@class='admonition note']")

    assert [box for box in boxes if "Зала зачиняється опівночі." in box and "[!" not in box]


def test_the_front_matter_stays_translated(built):
    page = read_guide(built, "renting")
    title, description = FRONT_MATTER.values()

    assert page.findtext(".//title") == f"{title} - Locker API"
    assert page.xpath("//meta[@name='description']/@content") == [description]


def test_a_word_stays_translated_in_two_columns_and_a_heading(built):
    page = read_guide(built, "renting")

    assert list_texts(page, "//article//tbody/tr[1]/td") == ["Мала", "Вільно", "Вільно", "мала шафка"]
    assert list_texts(page, "//h2[@id='free']") == ["Вільно"]


def test_a_relative_link_keeps_its_address(built):
    assert read_guide(built, "renting").xpath("//article//a[text()='правила']/@href") == ["../rules/#keys"]


def test_restored_translations_stay_published(built):
    assert RESTORED_PARAGRAPH in list_blocks(built)
    assert RESTORED_DESCRIPTION in read_article(built, "definitions/locker")


def test_drafts_doubted_and_outdated_translations_stay_hidden(built):
    published = read_text(built / "site/uk", "*.html")

    assert [text for text in (DRAFTS | DOUBTED | OUTDATED).values() if text in published] == []


def test_a_harvested_file_is_still_published(built):
    assert list_texts(read_guide(built, "hours"), "//article/h1") == ["Години роботи"]


def test_each_translation_keeps_its_flag_and_comments(frozen, upgraded):
    translations = [entry.msgstr for entry in polib.pofile(str(frozen / CATALOG)) if entry.msgstr]

    stored = {text: list_states(frozen, text) for text in translations}
    current = {text: list_states(upgraded, text) for text in translations}

    assert {(True, ""), (True, DOUBT), (False, COMMENT)} <= set().union(*stored.values())
    assert current == stored


def test_the_upgrade_rewrites_no_page_and_no_catalog_of_the_reference(frozen, upgraded):
    assert read_tree(frozen / "docs").items() <= read_tree(upgraded / "docs").items()
    for name in ("locales/uk/LC_MESSAGES/common.po", "locales/uk/harvested-pages.txt"):
        assert (upgraded / name).read_bytes() == (frozen / name).read_bytes()


def test_check_passes_and_a_second_sync_changes_nothing(upgraded, project):
    run(project, "check")
    run(project, "sync")

    for folder in ("locales", "model", "docs"):
        assert read_tree(project / folder) == read_tree(upgraded / folder)


def test_the_outdated_paragraph_can_still_be_accepted(project):
    (translation,) = OUTDATED.values()

    run_apiglot("update", "--accept", REVERSED, "--doubtful", cwd=project)  # It lacks the new negation.

    assert list_states(project, translation) == {(False, "")}


@pytest.mark.parametrize("msgid", ARCHIVED | OUTDATED)
def test_an_archived_translation_is_published_when_its_english_returns(reverted, msgid):
    assert strip_markup((ARCHIVED | OUTDATED)[msgid]) in list_blocks(reverted)


def test_an_archived_doubt_and_comment_return_with_their_cells(reverted):
    assert list_states(reverted, DOUBTED["Broken"]) == {(True, DOUBT)}
    assert list_states(reverted, ARCHIVED["Weekly"]) == {(False, COMMENT)}


def test_the_correction_of_a_restored_paragraph_outlives_the_return_of_its_english(reverted):
    assert RESTORED_PARAGRAPH not in list_blocks(reverted)
    assert list_states(reverted, CORRECTED_PARAGRAPH)


def test_before_the_first_sync_check_only_asks_for_it(frozen, tmp_path):
    project = shutil.copytree(frozen, tmp_path / "project")

    findings = json.loads(run(project, "check --format json"))["findings"]

    about_catalogs = [finding for finding in findings if finding["file"].startswith("locales/")]
    assert {finding["check"] for finding in about_catalogs} == {"catalog-stale", "message-untranslated"}


def test_the_pull_request_that_only_upgrades_passes(tmp_path):
    project = unpack(FROZEN, tmp_path / "project")
    git(project, "init", "-qb", "main")
    commit(project)
    for command in ("update --if-translated", "generate", "check"):
        run(project, command)

    assert json.loads(run(project, "diff main --format json"))["changes"] == []
