"""Each thing that 0.11.0 to 0.24.0 first stored keeps its meaning, and an upgrade disturbs no open work."""

import json
from functools import partial

import polib
import pytest
from apiglot.files.plan import read_tree
from apiglot.i18n.migrations.ui_strings import load_rewordings

from tests.compat.archives import read_interface, unpack
from tests.compat.freeze import read_page
from tests.compat.project_0_11 import INHERITED
from tests.compat.project_0_12 import SEAT, WELCOME
from tests.compat.project_0_13 import ANNOUNCEMENT, API_TITLE, HOST_FILES, NAV_TITLES
from tests.compat.project_0_14 import DESCRIPTION, OUTDATED_TITLE
from tests.compat.project_0_15 import LOWER_DECK
from tests.compat.project_0_16 import LOCKER
from tests.compat.project_0_17 import UMBRELLA
from tests.compat.project_0_18 import STAYS_ON
from tests.compat.project_0_19 import DOOR_NAME, DOUBT, DOUBTED
from tests.compat.project_0_20 import FRAME_NAME, LOOM_OVERLAY
from tests.compat.project_0_21 import CASK_SIZE, STACK_SIZE
from tests.compat.project_0_22 import HELD_BACK_DOOR, KOREAN_TIME, OVEN_WORDINGS, harvest_oven
from tests.compat.project_0_23 import FLOUR, LONG_ANSWER, OUTDATED_SUMMARY
from tests.compat.project_0_24 import MILK, OUTDATED_WEIGHT, RESTORED_LIMIT, REVERSED_WEIGHT, REVIEWED_FIELD
from tests.compat.upgrading import (
    assert_urls_are_kept,
    commit,
    follow_redirect,
    list_reviewed,
    read_article,
    read_text,
    run,
)
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

pytestmark = pytest.mark.slow

of_0_11 = pytest.mark.parametrize("release", ["0.11.0"])
of_0_12 = pytest.mark.parametrize("release", ["0.12.0"])
of_0_13 = pytest.mark.parametrize("release", ["0.13.0"])
of_0_14 = pytest.mark.parametrize("release", ["0.14.0"])
of_0_15 = pytest.mark.parametrize("release", ["0.15.0"])
of_0_16 = pytest.mark.parametrize("release", ["0.16.0"])
of_0_17 = pytest.mark.parametrize("release", ["0.17.0"])
of_0_18 = pytest.mark.parametrize("release", ["0.18.0"])
of_0_19 = pytest.mark.parametrize("release", ["0.19.0"])
of_0_20 = pytest.mark.parametrize("release", ["0.20.0"])
of_0_21 = pytest.mark.parametrize("release", ["0.21.0"])
of_0_22 = pytest.mark.parametrize("release", ["0.22.0"])
of_0_23 = pytest.mark.parametrize("release", ["0.23.0"])
of_0_24 = pytest.mark.parametrize("release", ["0.24.0"])


@pytest.fixture(params=[f"0.{minor}.0" for minor in range(11, 25)])
def release(request):
    return request.param


@pytest.fixture
def frozen(release, tmp_path):
    return unpack(f"{release}/project", tmp_path / "project")


@pytest.fixture(params=[(), ("sync", "check")], ids=["as stored", "upgraded"])
def built(request, release, once):
    def build(folder):
        project = unpack(f"{release}/project", folder / "project")
        for command in (*request.param, "build --strict"):
            run(project, command)

    folder, _ = once("-".join(["release", *release.split("."), *request.param]), build)
    return folder / "project"


def test_urls_and_anchors_are_kept(release, built):
    assert_urls_are_kept(read_interface(release)["urls"], built / "site")


@of_0_11
@pytest.mark.parametrize(("guide", "is_behind"), [("loans", False), ("fees", True)])
def test_a_recorded_checksum_still_tells_whether_a_page_is_behind(built, guide, is_behind):
    page = read_page(built / "site/uk/guides" / guide / "index.html")

    assert is_behind == bool(page.xpath(f"//article//a[contains(@href, 'en/guides/{guide}/')]"))


@of_0_11
def test_an_inherited_field_stays_translated(built):
    (description,) = INHERITED.values()

    assert description in read_article(built, "definitions/book")


@of_0_12
def test_a_narrowed_field_stays_narrowed_and_translated(built):
    parent, subtype = (read_article(built, f"definitions/{name}") for name in ("ticket", "reservation"))

    assert SEAT in subtype
    assert ("null" in parent, "null" in subtype) == (True, False)


@of_0_12
def test_a_borrowed_home_page_has_its_text_and_the_announcement(built):
    text = read_page(built / "site/uk/index.html").text_content()

    assert WELCOME in text
    assert "The night ferry is back." in text


@of_0_13
def test_nav_titles_and_the_string_of_an_override_stay_translated(built):
    page = read_page(built / "site/uk/fares/index.html")

    assert {"Home", *NAV_TITLES.values()} <= {text.strip() for text in page.xpath("//nav//text()")}
    assert ANNOUNCEMENT in page.text_content()


@of_0_13
def test_the_title_of_the_api_stays_translated(built):
    assert API_TITLE in read_article(built, "")


@of_0_13
def test_the_root_keeps_its_host_files_and_redirects(frozen, built):
    for name in HOST_FILES:
        assert (built / "site" / name).read_bytes() == (frozen / "docs" / name).read_bytes()
    assert "A ride costs two euros." in follow_redirect(built / "site/fares/index.html").text_content()


@of_0_14
def test_the_outdated_translation_of_a_nav_title_is_kept_but_not_published(built):
    entry = polib.pofile(str(built / "locales/uk/LC_MESSAGES/ui.po")).find("Summer season")

    assert (entry.msgstr, entry.fuzzy) == (OUTDATED_TITLE, True)
    assert OUTDATED_TITLE not in read_page(built / "site/uk/index.html").text_content()


@of_0_14
def test_a_type_with_a_dot_keeps_its_name_and_translation(built):
    article = read_article(built, "definitions/jsonld")

    assert "Pass.jsonld" in article
    assert DESCRIPTION in article


@of_0_15
def test_a_value_of_an_enum_keeps_its_name_and_translation(built):
    article = read_article(built, "definitions/berth")

    assert "Lower" in article
    assert LOWER_DECK in article


@of_0_16
def test_a_version_keeps_its_last_zero_and_a_type_its_translation(built):
    assert "1.10" in read_page(built / "site/uk/index.html").text_content()
    assert LOCKER in read_article(built, "definitions/locker")


@of_0_17
def test_a_project_that_fails_on_a_broken_page_keeps_its_translation(built):
    assert UMBRELLA in read_article(built, "definitions/umbrella")


@of_0_18
def test_a_text_stays_published_beside_its_outdated_copy(built):
    article = read_article(built, "definitions/sauna")

    assert (article.count(STAYS_ON), "It stays on all night." in article) == (1, True)


@of_0_19
def test_a_doubted_text_keeps_its_comment_and_stays_off_the_page(built):
    article = read_article(built, "definitions/kiln")

    assert (DOOR_NAME in article, DOUBTED in article) == (True, False)
    assert DOUBT in (built / "locales/uk/LC_MESSAGES/common.po").read_text(encoding="utf-8")


@of_0_19
def test_a_patch_and_a_badge_still_override_the_source(built):
    article = read_article(built, "definitions/kiln")

    assert ("254" in article, "300" in article, "47" in article) == (True, False, True)


@of_0_20
def test_patches_that_wait_for_a_review_still_follow_the_source(frozen, built):
    article = read_article(built, "definitions/loom")

    assert [word for word in ("200", "254", "wool", "linen", "nettle") if word in article] == ["200", "wool"]
    assert FRAME_NAME in article
    assert (built / LOOM_OVERLAY).read_bytes() == (frozen / LOOM_OVERLAY).read_bytes()


@of_0_21
def test_a_flag_and_a_comment_still_dismiss_an_error(built):
    article = read_article(built, "definitions/cask")

    assert (CASK_SIZE in article, STACK_SIZE in article) == (True, True)


@of_0_21
def test_a_patch_that_only_adds_still_gets_the_new_item_of_the_source(built):
    article = read_article(built, "definitions/cask")

    assert ("cherry" in article, "acacia" in article) == (True, True)


@of_0_22
def test_a_split_message_keeps_each_wording_in_every_language(built):
    ukrainian = read_article(built, "demo/oven-v1")
    korean = read_page(built / "site/ko/reference/demo/oven-v1/index.html").find(".//article").text_content()

    assert all(wording in ukrainian for wording in OVEN_WORDINGS)
    assert (korean.count(KOREAN_TIME) >= 2, "The time of the last change." in korean) == (True, False)


@of_0_22
def test_a_held_back_draft_stays_off_the_page(built):
    assert HELD_BACK_DOOR not in read_article(built, "demo/oven-v1")


@of_0_22
def test_a_recorded_release_is_still_shown(built):
    assert "spelt" in read_article(built, "changes")


@of_0_22
def test_the_same_harvest_leaves_a_split_message_alone(frozen):
    def read_translations():
        catalogs = map(polib.pofile, map(str, sorted(frozen.glob("locales/*/*/demo.po"))))
        return [(entry.msgctxt, entry.msgid, entry.msgstr, entry.fuzzy) for catalog in catalogs for entry in catalog]

    before = read_translations(), read_tree(frozen / "model")

    harvest_oven(frozen, partial(run, frozen))

    assert before == (read_translations(), read_tree(frozen / "model"))


@of_0_23
def test_a_filler_in_a_wrapped_file_is_no_translation(built):
    pages = sorted(built.glob("site/ko/reference/operations/**/index.html"))
    korean = " ".join(read_page(page).find(".//article").text_content() for page in pages)

    assert ("Weigh a loaf" in korean, LONG_ANSWER in korean) == (True, True)


@of_0_23
def test_an_outdated_translation_stays_off_the_pages(built):
    ukrainian = read_text(built / "site/uk", "*.html")

    assert (FLOUR in ukrainian, OUTDATED_SUMMARY in ukrainian) == (True, False)


@of_0_23
def test_a_recorded_description_is_still_shown(built):
    assert "baked from" in read_article(built, "changes")


@of_0_23
def test_the_same_harvest_leaves_its_record_alone(frozen):
    record = frozen / "locales/uk/harvested-places.txt"
    before = record.read_bytes()

    harvest_oven(frozen, partial(run, frozen))

    assert before == record.read_bytes()


@of_0_24
def test_a_restored_translation_stays_published_and_an_outdated_one_hidden(built):
    ukrainian = read_text(built / "site/uk/reference", "*.html")

    assert (RESTORED_LIMIT in ukrainian, OUTDATED_WEIGHT in ukrainian) == (True, False)


@of_0_24
def test_a_recorded_paragraph_is_still_translated(built):
    assert MILK.partition(".")[0] in read_article(built, "changes")


@of_0_24
def test_a_hand_written_kind_of_kubernetes_keeps_its_translation_but_not_its_false_operations(built):
    article = read_article(built, "authentication/token-review-v1")

    assert REVIEWED_FIELD in article
    assert ("POST" in article, "GET" in article) == (True, False)


@of_0_24
def test_the_recorded_edit_can_still_be_accepted(frozen):
    run_apiglot("update", "--accept", REVERSED_WEIGHT, cwd=frozen)

    assert (REVERSED_WEIGHT, OUTDATED_WEIGHT) in list_reviewed(frozen)


def test_no_page_is_rewritten(frozen, built):
    assert read_tree(frozen / "docs").items() <= read_tree(built / "docs").items()


def test_catalog_entries_are_neither_rewritten_nor_moved(frozen, built):
    # An untranslated label leaves the catalog when a release rewords it.
    reworded = {rewording.old for rewording in load_rewordings()}
    for path in frozen.glob("locales/*/*/*.po"):
        stored = [str(entry) for entry in polib.pofile(str(path)) if entry.msgstr or entry.msgid not in reworded]
        current = map(str, polib.pofile(str(built / path.relative_to(frozen))))

        assert stored == [entry for entry in current if entry in stored], path


def test_the_pull_request_that_only_upgrades_passes(release, tmp_path):
    project = unpack(f"{release}/project", tmp_path / "project")
    git(project, "init", "-qb", "main")
    commit(project)
    for command in ("update --if-translated", "generate", "check"):
        run(project, command)

    assert [] == json.loads(run(project, "diff main --format json"))["changes"]
