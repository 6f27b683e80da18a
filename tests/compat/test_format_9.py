"""Each thing that 0.9.0 was the first to store keeps its meaning, and an upgrade disturbs no open work."""

import json

import polib
import pytest

from tests.compat.archives import read_interface, unpack
from tests.compat.editing import edit_entry, replace_text
from tests.compat.freeze import read_page
from tests.compat.project_0_7 import MODEL_WRITTEN
from tests.compat.project_0_9 import OUTDATED, POND_TRANSLATIONS, SEED_TRANSLATIONS
from tests.compat.upgrading import assert_urls_are_kept, commit, has_model_notice, list_reviewed, read_article, run
from tests.support.git_commands import git

pytestmark = pytest.mark.slow

FROZEN = "0.9.0/project"


@pytest.fixture(scope="module")
def frozen(tmp_path_factory):
    return unpack(FROZEN, tmp_path_factory.mktemp("frozen"))


@pytest.fixture(scope="module", params=[(), ("sync", "check")], ids=["as stored", "upgraded"])
def built(request, tmp_path_factory):
    project = unpack(FROZEN, tmp_path_factory.mktemp("garden") / "project")
    for command in (*request.param, "build --strict"):
        run(project, command)
    return project


@pytest.fixture
def repository(tmp_path):
    project = unpack(FROZEN, tmp_path / "project")
    git(project, "init", "-qb", "main")
    commit(project)
    return project


def test_urls_and_anchors_are_kept(built):
    assert_urls_are_kept(read_interface("0.9.0")["urls"], built / "site")


def test_the_meanings_of_an_enum_and_the_url_of_a_link_stay_translated(built):
    page = read_page(built / "site/uk/reference/garden/pond-v1/index.html")
    shown = page.text_content() + " ".join(page.xpath("//article//a/@href"))

    for text in POND_TRANSLATIONS.values():
        assert text in shown


def test_a_handwritten_rest_type_beside_a_kind_stays_translated(built):
    (translation,) = SEED_TRANSLATIONS.values()

    assert translation in read_article(built, "definitions/seed")


def test_an_approved_draft_has_no_notice_and_an_outdated_text_is_not_published(built):
    tide = read_article(built, "definitions/tide")

    assert MODEL_WRITTEN in tide
    assert not has_model_notice(tide)
    assert OUTDATED not in tide
    assert OUTDATED in (built / "locales/uk/LC_MESSAGES/common.po").read_text("utf-8")


def test_entries_keep_their_review_states(frozen, built):
    assert list_reviewed(frozen) == list_reviewed(built)


def test_the_pull_request_that_only_upgrades_passes(repository):
    run(repository, "sync")
    run(repository, "check")

    report = json.loads(run(repository, "diff main --format json"))

    assert [] == [change["path"] for change in report["changes"] if change["level"] != "info"]


def test_an_open_translation_branch_merges_after_the_upgrade_and_a_new_message(repository):
    translations = {"The depth in metres.": "Глибина в метрах.", "The age in years.": "Вік у роках."}
    git(repository, "checkout", "-qb", "translation")
    for msgid, msgstr in translations.items():
        edit_entry(repository, msgid, msgstr)
    # Poedit adds this field to the end of the header.
    catalog = polib.pofile(str(repository / "locales/uk/LC_MESSAGES/garden.po"), wrapwidth=0)
    catalog.metadata["X-Generator"] = "Poedit 3.6"
    catalog.save()
    commit(repository)
    git(repository, "checkout", "-q", "main")
    run(repository, "sync")
    commit(repository)
    replace_text(repository / "model/garden/pond-v1.yaml", "- name: Pond\n", "- name: Pond\n  description: A pond.\n")
    run(repository, "sync")
    commit(repository)

    git(repository, "merge", "--no-edit", "translation")

    run(repository, "check")
    stored = [entry for path in repository.glob("locales/uk/*/*.po") for entry in polib.pofile(str(path))]
    assert translations == {entry.msgid: entry.msgstr for entry in stored if entry.msgid in translations}
