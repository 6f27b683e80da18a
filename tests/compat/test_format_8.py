"""Each thing that 0.8.0 was the first to store keeps its meaning."""

import json
import re
from contextlib import suppress
from subprocess import CalledProcessError

import pytest
from apiglot import Project

from tests.compat.archives import read_interface, unpack
from tests.compat.freeze import read_page
from tests.compat.project_0_7 import MODEL_WRITTEN
from tests.compat.project_0_8 import BERTH_TRANSLATIONS, BUOY_TRANSLATIONS, EXAMPLE, UNTRANSLATED
from tests.compat.upgrading import (
    assert_urls_are_kept,
    has_model_notice,
    list_reviewed,
    read_article,
    read_document,
    run,
)
from tests.support.git_commands import git

pytestmark = pytest.mark.slow

FROZEN = "0.8.0/project"


@pytest.fixture(scope="module")
def frozen(tmp_path_factory):
    return unpack(FROZEN, tmp_path_factory.mktemp("frozen"))


@pytest.fixture(scope="module", params=[(), ("sync", "check")], ids=["as stored", "upgraded"])
def built(request, tmp_path_factory):
    project = unpack(FROZEN, tmp_path_factory.mktemp("harbour") / "project")
    for command in (*request.param, "build --strict"):
        run(project, command)
    return project


def test_urls_and_anchors_are_kept(built):
    assert_urls_are_kept(read_interface("0.8.0")["urls"], built / "site")


def test_a_handwritten_kind_wins_over_its_source_and_rewords_one_parameter(built):
    buoy = read_article(built, "sea/buoy-v1")

    for text in (*BUOY_TRANSLATIONS.values(), "labelSelector"):
        assert text in buoy


def test_operations_have_what_all_share_unless_they_drop_it(built):
    berths, office = (read_article(built, f"operations/{tag}") for tag in ("berths", "office"))

    for text in (*BERTH_TRANSLATIONS.values(), "Bearer"):
        assert text in berths
        assert text not in office
    assert "https://harbour.example.com/hours" in office
    assert berths.index("/berths/free") < berths.index("/berths/taken")


def test_an_own_page_includes_the_partial_of_a_rest_parameter(built):
    assert "Selects one pier." in read_page(built / "site/en/piers/index.html").text_content()


def test_a_model_written_draft_is_published_with_a_notice(built):
    tide = read_article(built, "definitions/tide")

    assert MODEL_WRITTEN in tide
    assert has_model_notice(tide)


def test_entries_keep_their_review_states(frozen, built):
    assert list_reviewed(frozen) == list_reviewed(built)
    assert UNTRANSLATED in [entry.msgid for _, entry in Project.load(built).list_untranslated("uk")]


def test_a_harvested_example_stays_in_the_translated_document(built):
    assert EXAMPLE == read_document(built)["components"]["schemas"]["Tide"]["properties"]["remark"]["example"]


def test_a_review_that_began_before_the_upgrade_is_merged_whole(frozen, tmp_path):
    project = unpack(FROZEN, tmp_path / "project")

    def commit():
        git(project, "add", "-A")
        git(project, "commit", "-q", "--allow-empty", "-m", "Change")

    git(project, "init", "-qb", "main")
    commit()
    git(project, "checkout", "-qb", "review")
    for file in project.glob("locales/*/LC_MESSAGES/*.po"):
        file.write_bytes(file.read_bytes().replace(b"#, fuzzy\n", b""))
    commit()
    reviewed = list_reviewed(project)
    git(project, "checkout", "-q", "main")
    run(project, "sync")
    commit()

    # A flag conflicts with the removal of a mark from the line above it.
    with suppress(CalledProcessError):
        git(project, "merge", "--no-edit", "review")
    run(project, "sync")

    assert list_reviewed(frozen) < reviewed <= list_reviewed(project)
    for file in project.glob("locales/*/LC_MESSAGES/*.po"):
        assert not re.search(r'added-later|beside-removed|lines-\d|msgstr  |\n""\n', file.read_text("utf-8"))


def test_the_upgrade_is_no_change_of_the_api(frozen, built):
    report = json.loads(run(built, f"diff {frozen} --api-only --format json"))

    assert [] == report["changes"]
