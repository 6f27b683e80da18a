"""A reworded title in `nav`, string of an override or title of the API keeps its translation."""

import json
import shutil

import polib
import pytest

from tests.commands.comparing.pages.lamps import commit, git
from tests.i18n.projects import configure, run
from tests.support.site_texts import TITLE, announce, create_site, edit, set_nav, translate
from tests.support.small_sources import snapshot

pytestmark = pytest.mark.slow

NAV = "[Getting started: index.md, Fees: fees.md, reference/operations/rides.md]"
BIKES = "{% trans n=2 %}{{ n }} free bike{% pluralize %}{{ n }} free bikes{% endtrans %}"
UI = "locales/uk/LC_MESSAGES/ui.po"
COMMON = "locales/uk/LC_MESSAGES/common.po"


@pytest.fixture(scope="module")
def translated(tmp_path_factory):
    announcement = "{{ _('We close in May.') }}" + BIKES
    project = create_site(tmp_path_factory.mktemp("bikes"), "en,uk", NAV, announcement)
    texts = {"Getting started": "Перші кроки", "Fees": "Тарифи", "We close in May.": "У травні зачинено."}
    translate(project, "uk", texts | {"%(n)s free bike": "%(n)s вільних"})
    configure(project, translations={"publish_drafts": True})
    run(project, "sync")
    git(project, "init", "-q")
    commit(project)
    return project


@pytest.fixture
def project(translated, tmp_path):
    return shutil.copytree(translated, tmp_path / "bikes")


def read_entry(project, msgid):
    entry = polib.pofile(str(project / UI)).find(msgid)
    return entry.msgstr or entry.msgstr_plural.get(2), entry.previous_msgid, entry.fuzzy


def list_changes(project):
    changes = json.loads(run(project, "diff", "HEAD", "--format", "json"))["page_diff"]["translations"]
    return [(change["state"], change["previous_english"], change["english"]) for change in changes]


def read_reference(project):
    return b"".join(snapshot(project / "docs/uk/reference").values()).decode()


def test_a_cosmetic_edit_stays_published_and_another_is_outdated(project):
    set_nav(project, NAV.replace("started", "Started").replace("Fees", "Prices"))
    announce(project, "{{ _('We close in June.') }}" + BIKES.replace("free", "Free"))

    run(project, "sync")

    assert read_entry(project, "Getting Started") == ("Перші кроки", None, False)
    assert read_entry(project, "%(n)s Free bike") == ("%(n)s вільних", None, False)
    assert read_entry(project, "Prices") == ("Тарифи", "Fees", True)
    assert read_entry(project, "We close in June.") == ("У травні зачинено.", "We close in May.", True)
    assert list_changes(project) == [
        ("outdated", "Fees", "Prices"),
        ("outdated", "We close in May.", "We close in June."),
    ]
    run(project, "check")
    run(project, "build", "--strict", "--locale", "uk")
    page = (project / "site/uk/fees/index.html").read_text(encoding="utf-8")
    assert all(text in page for text in ("Перші кроки", "Prices", "We close in June.", "2 вільних"))
    assert not any(text in page for text in ("Тарифи", "У травні"))


def test_a_title_that_is_reworded_and_translated_again_is_changed(project):
    set_nav(project, NAV.replace("Fees", "Prices"))
    run(project, "sync")
    edit(project / UI, "Тарифи", "Ціни")
    assert "fuzzy" in run(project, "diff", "HEAD")

    edit(project / UI, "#, fuzzy\n", "")

    assert list_changes(project) == [("changed", "Fees", "Prices")]


def test_reverting_the_edits_restores_the_translations(project):
    before = (project / UI).read_bytes()
    for title in ("Prices", "Costs", "Fees"):
        set_nav(project, NAV.replace("Fees", title))
        run(project, "sync")
        assert read_entry(project, title)[0] == "Тарифи"

    assert (project / UI).read_bytes() == before


def test_a_file_that_returns_after_the_rewording_keeps_its_translation(project):
    edit(project / UI, "Тарифи", "")
    taken = (project / UI).read_text(encoding="utf-8")
    set_nav(project, NAV.replace("Fees", "Prices"))
    run(project, "sync")
    (project / UI).write_text(taken.replace('"Fees"\nmsgstr ""', '"Fees"\nmsgstr "Оплата"'), encoding="utf-8")

    run(project, "sync")

    assert read_entry(project, "Prices") == ("Оплата", "Fees", True)


def test_a_returning_file_keeps_the_translations_that_its_translator_left_alone(project):
    taken = (project / UI).read_bytes()
    set_nav(project, NAV.replace("started", "Started").replace("Fees", "Prices"))
    run(project, "sync")
    merged = (project / UI).read_bytes()
    (project / UI).write_bytes(taken)

    run(project, "sync")

    assert (project / UI).read_bytes() == merged


@pytest.mark.parametrize("draft", [TITLE, "Міський прокат"])
def test_no_page_calls_the_api_a_draft(project, draft):
    before = read_reference(project)
    edit(project / COMMON, f'msgid "{TITLE}"\nmsgstr ""', f'#, fuzzy\nmsgid "{TITLE}"\nmsgstr "{draft}"')
    edit(project / COMMON, "#. info.title", "# Origin: draft by m. [model:22aae114:22aae114]\n#. info.title")

    run(project, "build", "--strict", "--locale", "uk")

    assert read_reference(project) == before
    page = (project / "site/uk/reference/operations/rides/index.html").read_text(encoding="utf-8")
    assert f"<bdi>{TITLE} 2</bdi>" in page


def test_pages_show_and_translate_the_new_name_of_a_renamed_api(project):
    edit(project / "bikes.json", TITLE, "Island bikes")
    run(project, "sync")
    translate(project, "uk", {"Island bikes": "Острівні велосипеди"})

    run(project, "build", "--strict", "--locale", "uk")

    page = (project / "site/uk/reference/operations/rides/index.html").read_text(encoding="utf-8")
    assert "<bdi>Острівні велосипеди 2</bdi>" in page
    assert TITLE not in page
    run(project, "check")
