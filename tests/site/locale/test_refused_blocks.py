"""An error in the translation of a guide costs only that block, and the build and the preview say why."""

from contextlib import closing

import pytest
from apiglot import Project
from apiglot.commands.publishing.coverage import measure_coverage

from tests.i18n.catalog_guides import create_guides, list_shown, read_built_page, translate
from tests.i18n.projects import configure, po_file, run
from tests.site.assembly.preview import Watched
from tests.site.locale.respelled_guides import find_article

HEAT, SAVE, CALL, TERMS = "Keep it below 104 °F.", "Click `Save` now.", "Call us.", "Read the [terms](care.md)."
GUIDES = {"care.md": f"# Care\n\n{HEAT}\n\n{SAVE}\n\n{CALL}\n\n{TERMS}\n"}
COOL = "Тримайте нижче 40 °C."
UKRAINIAN = {"Care": "Догляд", HEAT: COOL, SAVE: "Натисніть `Зберегти`.", CALL: "Телефонуйте."}


@pytest.fixture
def project(tmp_path):
    translate(create_guides(tmp_path, GUIDES), UKRAINIAN)
    return tmp_path


def locate(project, msgid):
    line = po_file(project, "uk", "own_pages").read_text("utf-8").splitlines().index(f'msgid "{msgid}"') + 1
    return f"locales/uk/LC_MESSAGES/own_pages.po:{line}"


def list_english(project):
    article = find_article(read_built_page(project, "uk/guides/care"))
    return [mark.text_content() for mark in article.xpath(".//span[@lang='en']")]


@pytest.mark.slow
def test_a_build_shows_the_block_in_english_and_says_so_each_time(project):
    notice = f"the guides refuse 2 translations; `apiglot check` lists all, and the first is at {locate(project, HEAT)}"

    for _ in range(2):
        assert f"notice: {notice}: number-different: " in run(project, "build", "--strict")
        assert [HEAT, "Click Save now.", "Read the terms."] == list_english(project)
    assert "40" not in (project / "site/uk/guides/care/index.md").read_text("utf-8")
    assert "number-different" in run(project, "check", "--only", "catalogs", code=1)

    translate(project, {HEAT: COOL, SAVE: UKRAINIAN[SAVE]}, comment="apiglot-ignore: number-different, code-different")
    assert "refuse" not in run(project, "build", "--strict")
    assert ["Read the terms."] == list_english(project)


@pytest.mark.slow
def test_an_entry_that_the_pot_file_lacks_is_checked_too(project):
    pot = project / "locales/own_pages.pot"
    entries = pot.read_text("utf-8").split("\n\n")
    pot.write_text("\n\n".join(entry for entry in entries if HEAT not in entry), "utf-8")
    run(project, "build", "--locale", "uk")

    assert HEAT in list_english(project)


def test_a_refused_translation_does_not_count(project):
    assert 2 == measure_coverage(Project.load(project))[0].own_pages.total.translated


@pytest.mark.parametrize(
    "checks",
    [
        {"levels": {"number-different": "warning"}},
        {"ignore": [{"id": "number-different", "path": "docs/en/guides/care.md", "reason": "Metric."}]},
        {"ignore": [{"id": "number-different", "path": "docs/en/guides/care.md:*", "reason": "Metric."}]},
        {"ignore": [{"id": "number-different", "path": "locales/uk/*", "reason": "Metric."}]},
    ],
)
def test_the_settings_can_accept_an_error(project, checks):
    configure(project, checks=checks)

    assert {"Care", HEAT, CALL} == list_shown(project, "care.md").keys()


def test_a_word_that_became_code_replaces_no_dropped_code(tmp_path):
    english = "Set Replicas, and click `Save`."
    project = create_guides(tmp_path, {"care.md": f"{english}\n"})
    translate(project, {english: "Задайте `replicas` і натисніть «Зберегти»."})

    assert english in list_shown(project, "care.md")
    run(project, "check", "--only", "catalogs")


def test_nothing_accepts_added_markup(project):
    configure(project, checks={"levels": {"markup-added": "notice"}})
    translate(project, {CALL: "<b>Телефонуйте.</b>"}, comment="apiglot-ignore: markup-added")

    assert CALL not in list_shown(project, "care.md")


@pytest.mark.slow
def test_a_raised_check_costs_only_its_block_too(project):
    glossary = "en,term,forbidden\ncall,телефонувати,дзвоніть\n"
    (project / "locales/uk/glossary.csv").write_text(glossary, "utf-8")
    configure(project, checks={"levels": {"term-forbidden": "error"}})
    translate(project, {CALL: "Дзвоніть нам."})

    assert "refuse 3 translations" in run(project, "build", "--locale", "uk")
    assert CALL in list_english(project)


@pytest.mark.slow
def test_the_preview_names_each_fault_with_the_newest_first(tmp_path):
    project = create_guides(tmp_path, GUIDES)
    faults = [
        (HEAT, COOL, "number-different"),
        (CALL, "<b>Телефонуйте.", "markup-added"),
        (SAVE, "Натисніть `Save.", "markup-raw"),
        (TERMS, "Прочитайте [умови] (care.md).", "markup-raw"),
    ]
    preview = Project.load(project)._create_preview(("en", "uk"))  # noqa: SLF001 - `serve` would not return

    with closing(Watched(*preview)) as watched:
        for number, (msgid, text, check) in enumerate(faults, 1):
            translate(project, {msgid: text})
            while len(lines := watched.next_event()["error"].splitlines()) < number:
                pass
            assert lines[0].startswith(f"{locate(project, msgid)}: {check}: ")
            watched.heard(f"warning: {lines[0]}")

        translate(project, {msgid: "" for msgid, _, _ in faults})
        while watched.next_event()["error"]:
            pass
