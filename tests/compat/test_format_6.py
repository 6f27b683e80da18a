"""Each thing that 0.6.0 was the first to store keeps its meaning."""

import json

import polib
import pytest
import yaml
from apiglot import Project

from tests.compat.archives import read_interface, unpack
from tests.compat.editing import replace_text
from tests.compat.freeze import FRAMES, HIVE_TRANSLATIONS, LABEL, OPTIONAL_TITLE, read_page
from tests.compat.upgrading import STEPS, assert_urls_are_kept, list_reviewed, read_text, run
from tests.support.git_commands import git

pytestmark = pytest.mark.slow

FROZEN = "0.6.0/project"
DOCUMENT = "translated/uk/api.yaml"


@pytest.fixture(scope="module")
def frozen(tmp_path_factory):
    return unpack(FROZEN, tmp_path_factory.mktemp("frozen"))


@pytest.fixture(scope="module", params=[(), STEPS], ids=["as stored", "upgraded"])
def built(request, tmp_path_factory):
    project = unpack(FROZEN, tmp_path_factory.mktemp("hives") / "project")
    for command in (*request.param, "build --strict"):
        run(project, command)
    return project


@pytest.fixture
def project(tmp_path):
    return unpack(FROZEN, tmp_path / "project")


def read_articles(project, locale):
    pages = map(read_page, project.glob(f"site/{locale}/reference/**/index.html"))
    return "".join(text for page in pages for text in page.xpath("//article//text()"))


def test_urls_and_anchors_are_kept(built):
    assert_urls_are_kept(read_interface("0.6.0")["urls"], built / "site")


def test_reviewed_text_is_published_and_a_draft_is_not(frozen, built):
    pages = read_articles(built, "uk")

    for text in ("Додає вулик на пасіку, поруч з іншими.", "Підніміть дах.", "Новий вулик.", *FRAMES.values()):
        assert text in pages
    assert "Вентилятор" not in pages
    assert LABEL in read_articles(built, "eo")
    # Only the exported document had the hidden parameter, so an update archives its translation.
    archive = polib.pofile(str(built / "locales/uk/LC_MESSAGES/archive.po"))
    archived = {(entry.msgid, entry.msgstr) for entry in archive if entry.msgid == "A hidden switch."}
    assert list_reviewed(frozen) <= list_reviewed(built) | archived


def test_internal_and_hidden_parts_stay_unpublished(built):
    pages = read_articles(built, "en")

    assert "secret" not in pages.lower()
    assert "A hidden switch." not in pages


def test_harvested_translations_keep_their_places(built):
    fields = yaml.safe_load((built / DOCUMENT).read_bytes())["components"]["schemas"]["Hive"]["properties"]

    assert FRAMES == {name: fields[name]["description"] for name in FRAMES}
    assert OPTIONAL_TITLE == fields["queen_age"]["title"]


def test_a_revised_draft_keeps_the_text_that_it_replaced(built):
    draft = polib.pofile(str(built / "locales/uk/LC_MESSAGES/common.po")).find("The fan runs quietly.")

    assert (True, "Вентилятор працює тихо.") == (draft.fuzzy, draft.msgstr)
    assert HIVE_TRANSLATIONS[draft.previous_msgid] in draft.tcomment


def test_dots_are_work_but_a_deleted_draft_and_an_optional_title_are_not(frozen, built):
    work = {
        (locale, entry.msgid) for locale in ("uk", "eo") for _, entry in Project.load(built).list_untranslated(locale)
    }

    assert 'msgid "The wall is thick."\nmsgstr "..."' in read_text(frozen / "locales/eo", "*.po")
    assert ("eo", "The wall is thick.") in work
    assert work.isdisjoint({("uk", "The color of the glaze."), ("eo", "Queen Age")})


def test_the_upgrade_is_no_change_of_the_api(frozen, built):
    report = json.loads(run(built, f"diff {frozen} --api-only --format json"))

    assert [] == report["changes"]


def test_checksums_let_an_outdated_document_be_replaced(project):
    replace_text(project / "api.yaml", "is flat", "is sloped")

    run(project, "import --update")

    assert "The floor is sloped." in (project / DOCUMENT).read_text(encoding="utf-8")


@pytest.mark.parametrize("obeys_hide", [False, True], ids=["same layout", "new layout"])
def test_checksums_reveal_an_edit_which_harvest_keeps(project, obeys_hide):
    """These checksums are of lines. If `hide` changes the layout, only the commit has the version that they fit."""
    if obeys_hide:
        git(project, "init", "--quiet")
        git(project, "add", "--all")
        git(project, "commit", "--quiet", "--message", "Translate")
    else:
        replace_text(project / "apiglot.yml", "hide: [POST /hives debug]", "")
    replace_text(project / DOCUMENT, "Дно пласке.", "Дно рівне.")

    assert "document-edited" in run(project, "check", exit_code=1)
    for command in (f"harvest --locale uk {DOCUMENT} --accept", "generate"):
        run(project, command)

    assert ("The floor is flat.", "Дно рівне.") in list_reviewed(project)
    assert "Дно рівне." in (project / DOCUMENT).read_text(encoding="utf-8")


def test_an_edit_that_checksums_cannot_prove_is_archived(project):
    replace_text(project / DOCUMENT, "Дно пласке.", "Дно рівне.")

    run(project, "generate")

    assert "Дно рівне." in read_text(project / "locales/uk", "archive.po")
