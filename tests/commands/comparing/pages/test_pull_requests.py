"""The page diff of each kind of pull request, against real git."""

import json
import shutil

import pytest
from apiglot import Project

from tests.commands.comparing.pages.lamps import (
    BRIGHTNESS,
    LAMP,
    OFFSET,
    OLD_LAMP,
    TIMER,
    commit,
    configure,
    list_pages,
    list_translations,
    list_words,
    override,
    read_diff,
    regenerate,
    run,
    substitute,
    translate,
    write,
    write_catalog,
)
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
LOCALES = ("en", "uk", "ko")
MODEL = "model/lights/lamp-v1.yaml"
OVERLAY = "model/overlay/lights/lamp-v1.yaml"


def test_reports_nothing_if_nothing_changed(lamps):
    result = run(lamps, "diff", "HEAD")

    assert "Passed: no errors\n\nHEAD to the working tree: no changes\n" == result.stdout


@pytest.mark.parametrize("is_regenerated", [True, False])
def test_description_changes_pages_and_outdates_translations(lamps, is_regenerated):
    substitute(lamps, "lights.yaml", "output in percent", "output in lumens")
    Project.load(lamps).import_sources()
    if is_regenerated:
        regenerate(lamps)

    diff = read_diff(lamps)

    assert {(locale, LAMP, "changed", "api") for locale in LOCALES} == list_pages(diff)
    (english,) = (each for each in diff["passages"] if each["locale"] == "en")
    assert [("removed", "percent"), ("added", "lumens")] == list_words(english)
    assert [{"src_uri": LAMP, "anchor": "Lamp.spec-brightness", "label": "Lamp.spec > brightness"}] == english["places"]
    assert {(each, "outdated", "The light output in lumens.") for each in ("uk", "ko")} == list_translations(diff)
    assert {BRIGHTNESS} == {each["previous_english"] for each in diff["translations"]}
    assert [] == diff["edited"] == diff["problems"]


def test_added_translation_is_listed_with_its_english(lamps):
    translate(lamps, "ko", "The fuel.", "연료이다.")

    diff = read_diff(lamps)

    assert {("ko", OLD_LAMP, "changed", "translation")} == list_pages(diff)
    (change,) = diff["translations"]
    assert ("added", "The fuel.", None) == (change["state"], change["english"], change["before"])
    assert ("연료이다.", [OLD_LAMP]) == (change["after"]["text"], change["src_uris"])
    lines = (lamps / change["file"]).read_text(encoding="utf-8").splitlines()
    assert 'msgid "The fuel."' == lines[change["line"] - 1]


def test_deleted_translations_are_lost(lamps):
    translate(lamps, "uk", BRIGHTNESS, "")
    translate(lamps, "uk", OFFSET, "Хвилини після заходу сонця.", fuzzy=True)
    regenerate(lamps)
    commit(lamps)

    diff, result = read_diff(lamps, "HEAD^", "HEAD"), run(lamps, "diff", "HEAD^", "--fail-on", "info")

    assert {("uk", "lost", BRIGHTNESS), ("uk", "lost", OFFSET)} == list_translations(diff)
    assert {("uk", page, "changed", "translation") for page in (LAMP, TIMER)} == list_pages(diff)
    assert (1, 1) == (result.exit_code, result.stdout.count("[translation-lost "))
    assert "no API changes; 1 page error; 2 pages changed; 2 translations lost" in result.stdout


def test_template_that_removes_the_example_changes_every_language(lamps):
    override(lamps, "resource.md.j2", "{% if page.example %}", "{% if false %}")

    diff = read_diff(lamps)

    pages = (LAMP, OLD_LAMP, TIMER)
    assert {(locale, page, "changed", "template") for locale in LOCALES for page in pages} == list_pages(diff)
    assert {""} == {each["after"] for each in diff["passages"]}
    assert len(LOCALES) * len((LAMP, OLD_LAMP)) == sum("kind: Lamp" in each["before"] for each in diff["passages"])


def test_text_that_a_template_prints_last_is_not_named_after_the_section_above(lamps):
    def list_labels():
        return {place["label"] for passage in read_diff(lamps)["passages"] for place in passage["places"]}

    footer = "{% block footer %}"
    override(lamps, "resource.md.j2", footer, f"Ask us.\n\n{footer}")
    assert {"End of the page"} == list_labels()

    commit(lamps)
    override(lamps, "resource.md.j2", "Ask us.", "Call us.")
    assert {"End of the page"} == list_labels()

    override(lamps, "resource.md.j2", "Call us.", "")
    assert {"End of the page"} == list_labels()

    commit(lamps)
    override(lamps, "resource.md.j2", footer, f"## Support\n\nAsk us.\n\n{footer}")
    assert {"Support"} == list_labels()


def test_template_that_changes_only_markup_restyles_pages(lamps):
    override(lamps, "parts/example.md.j2", "md.title(example.title), 2", "md.title(example.title), 3")

    diff = read_diff(lamps)

    assert {("restyled", "template")} == {page[2:] for page in list_pages(diff)}
    assert [] == diff["passages"]


def test_file_that_an_override_includes_counts_as_a_template(lamps):
    override(lamps, "resource.md.j2", "{% if page.example %}", '\n--8<-- "en/note.txt"\n\n{% if page.example %}')
    write(lamps, "docs/en/note.txt", "Ask the lighting team.\n")
    commit(lamps)
    write(lamps, "docs/en/note.txt", "Ask the platform team.\n")

    passage = read_diff(lamps)["passages"][0]

    assert [("removed", "lighting"), ("added", "platform")] == list_words(passage)
    assert (["template"], 3) == (passage["causes"], len(passage["places"]))


def test_overlay_that_requires_a_field_is_the_cause(lamps):
    write(
        lamps, OVERLAY, "patch: {definitions: {org.example.lights.v1.Lamp.spec: {fields: {timer: {required: true}}}}}"
    )

    diff = read_diff(lamps)

    assert {(locale, LAMP, "changed", "overlay") for locale in LOCALES} == list_pages(diff)
    assert {"timer string required", "timer required string"} & {each["after"] for each in diff["passages"]}


def test_each_passage_has_its_own_cause(lamps):
    substitute(lamps, MODEL, "Skips verification.", "Skips every check.")
    write(lamps, OVERLAY, "texts: {Lamp.spec.timer: The timer.}")
    translate(lamps, "uk", BRIGHTNESS, "Сила світла у відсотках.")

    passages = read_diff(lamps)["passages"]

    causes = {each["after"]: each["causes"] for each in passages if each["locale"] == "uk"}
    assert ["api"] == causes["Skips every check."]
    assert ["overlay"] == next(found for text, found in causes.items() if text.startswith("The timer."))
    assert ["translation"] == causes["Сила світла у відсотках."]


def test_field_that_is_removed_with_its_overlay_is_compared(lamps):
    write(lamps, OVERLAY, "texts: {Lamp.spec.label: The label.}")
    commit(lamps)
    (lamps / OVERLAY).unlink()
    substitute(lamps, "lights.yaml", "  label:", "  caption:")
    Project.load(lamps).import_sources()

    diff = read_diff(lamps)

    assert [] == diff["not_compared"]
    assert ("en", LAMP, "changed", "api", "overlay") in list_pages(diff)


def test_shared_parameter_is_one_change_on_many_pages(lamps):
    translate(lamps, "uk", "The name of the actor", "Імʼя клієнта. Воно коротке.")
    commit(lamps)
    translate(lamps, "uk", "The name of the actor", "Назва клієнта. Вона коротка.")

    diff = read_diff(lamps)

    (passage,) = (each for each in diff["passages"] if each["partial"] == "fieldManager")
    assert [LAMP, OLD_LAMP, TIMER, "reference/query-parameters.md"] == [place["src_uri"] for place in passage["places"]]
    assert all(each["partial"] for each in diff["passages"])
    assert (
        "uk fieldManager, fieldManager.patch  (translation; a partial on 4 pages)" in run(lamps, "diff", "HEAD").stdout
    )


def test_example_outside_the_project_is_read_from_the_commit(lamps):
    manifest = "apiVersion: lights.example.org/v1\nkind: Lamp\nmetadata: {name: desk}\nspec: {brightness: 10}\n"
    write(lamps, "../samples/lamp.yaml", manifest)
    configure(lamps, "source_root: ..\nexamples: [../samples/*.yaml]")
    commit(lamps)
    write(lamps, "../samples/lamp.yaml", manifest.replace("10", "75"))

    diff = read_diff(lamps)

    assert {(locale, LAMP, "changed", "example") for locale in LOCALES} == list_pages(diff)
    assert [("removed", "10"), ("added", "75")] == list_words(diff["passages"][0])


@pytest.mark.parametrize("step", ["working tree", "committed", "regenerated by the workflow"])
def test_page_edited_by_hand_is_reported(lamps, step):
    base = git(lamps, "rev-parse", "HEAD").strip()
    substitute(lamps, f"docs/uk/{LAMP}", "у відсотках", "у ватах")
    if step != "working tree":
        commit(lamps)
    if step == "regenerated by the workflow":
        git(lamps, "checkout", base, "--", "docs")

    diff = read_diff(lamps, base)

    (edited,) = diff["edited"]
    assert f"docs/uk/{LAMP}" == edited["file"]
    assert [[("removed", "відсотках"), ("added", "ватах")]] == list(map(list_words, edited["passages"]))
    assert [] == diff["pages"]


def test_model_edited_by_hand_fails_check_and_is_still_compared(lamps):
    substitute(lamps, MODEL, "output in percent", "output in lumens")

    assert 1 == run(lamps, "check").exit_code
    assert ("en", LAMP, "changed", "api") in list_pages(read_diff(lamps))


def test_forgotten_import_fails_check_and_is_named_by_diff(lamps):
    substitute(lamps, "lights.yaml", "output in percent", "output in lumens")

    assert 1 == run(lamps, "check").exit_code
    assert "run `apiglot sync` first" in run(lamps, "diff", "HEAD").stdout
    assert [] == read_diff(lamps)["pages"]


def test_pages_need_not_be_committed(lamps):
    git(
        lamps,
        "rm",
        "-rq",
        "--cached",
        *(f"docs/{each}/{name}" for each in LOCALES for name in ("reference", "_partials")),
    )
    git(lamps, "commit", "-qm", "Stop committing pages")
    translate(lamps, "ko", OFFSET, "일몰 뒤 경과한 시간(분)이다.")

    diff = read_diff(lamps)

    assert [[("removed", "후"), ("added", "뒤")]] == list(map(list_words, diff["passages"]))
    assert [] == diff["edited"]


def test_two_project_folders_are_compared_without_git(lamps, tmp_path):
    other = shutil.copytree(lamps, tmp_path / "other")
    translate(other, "uk", OFFSET, "Секунди після заходу сонця.")

    assert {("uk", TIMER, "changed", "translation")} == list_pages(read_diff(lamps, lamps, other))


def test_source_document_has_no_page_diff(lamps):
    assert "page_diff" not in json.loads(run(lamps, "diff", lamps / "lights.yaml", "--format", "json").stdout)


def test_deleted_translation_that_a_built_in_one_replaces_is_changed(lamps):
    translate(lamps, "uk", "The name of the actor", "Імʼя клієнта.")
    commit(lamps)
    translate(lamps, "uk", "The name of the actor", "")

    diff = read_diff(lamps)

    (change,) = diff["translations"]
    assert ("changed", "project", "built-in") == (
        change["state"],
        change["before"]["origin"],
        change["after"]["origin"],
    )
    assert ["translation-lost"] == [problem["rule"] for problem in diff["problems"]]
    assert 1 == run(lamps, "diff", "HEAD").exit_code


@pytest.mark.parametrize("successor", ["the same words", "a shared text", "an unreviewed text's fallback"])
def test_a_replaced_translation_is_not_lost_unless_a_review_is(lamps, successor):
    configure(lamps, "translations: {shared: [../common], publish_drafts: true}")
    write_catalog(lamps / "../common/uk.po", {"The fuel.": "Пальне."})
    english = "The fuel." if successor == "a shared text" else "The name of the actor"
    if successor == "the same words":
        run(lamps, "update", "--review", "parameters", "--accept", "parameters")
    else:
        translate(lamps, "uk", english, "Наші слова.", fuzzy=successor != "a shared text")
    commit(lamps)
    translate(lamps, "uk", english, "")

    diff = read_diff(lamps)

    assert (["changed"], []) == ([change["state"] for change in diff["translations"]], diff["problems"])


def test_an_upgrade_that_rewords_a_label_does_not_report_its_translation_as_replaced(lamps):
    former = "In Kubernetes: on by default from {on}"
    write(lamps, "locales/ui.pot", f'{(lamps / "locales/ui.pot").read_text("utf-8")}\nmsgid "{former}"\nmsgstr ""\n')
    write_catalog(lamps / "locales/uk/LC_MESSAGES/ui.po", {former: "Діє з {on}"})
    commit(lamps)
    run(lamps, "sync")

    diff = read_diff(lamps)

    assert [] == [change for change in diff["translations"] if change["after"]["origin"] != "project"]
    assert [] == diff["problems"]


def test_shared_catalog_in_the_repository_is_read_from_the_commit(lamps):
    write_catalog(lamps / "../common/ko.po", {"The fuel.": "연료이다.", OFFSET: "일몰 후의 분이다."})
    configure(lamps, "translations: {shared: [../common]}")
    commit(lamps)
    write_catalog(lamps / "../common/ko.po", {"The fuel.": "기름이다.", OFFSET: "일몰 후의 분이다."})
    translate(lamps, "ko", OFFSET, "")

    diff = read_diff(lamps)

    assert {("ko", "changed", "The fuel."), ("ko", "changed", OFFSET)} == list_translations(diff)
    assert {("ko", page, "changed", "translation") for page in (OLD_LAMP, TIMER)} == list_pages(diff)
    assert [] == diff["not_compared"]


def test_shared_catalog_outside_the_repository_serves_both_sides(lamps):
    write_catalog(lamps / "../../common/ko.po", {"The fuel.": "연료이다."})
    configure(lamps, "translations: {shared: [../../common]}")
    commit(lamps)
    translate(lamps, "uk", OFFSET, "Секунди після заходу сонця.")

    diff = read_diff(lamps)

    assert {("uk", TIMER, "changed", "translation")} == list_pages(diff)
    assert [("shared-catalogs", "../../common")] == [(each["reason"], each["what"]) for each in diff["not_compared"]]


def test_shared_catalog_in_a_submodule_is_read_from_its_commit(lamps):
    common = lamps.parent / "common"
    write_catalog(common / "ko.po", {"The fuel.": "연료이다."})
    git(common, "init", "-q")
    commit(common)
    configure(lamps, "translations: {shared: [../common]}")
    commit(lamps)
    write_catalog(common / "ko.po", {"The fuel.": "기름이다."})

    diff = read_diff(lamps)

    assert {("ko", OLD_LAMP, "changed", "translation")} == list_pages(diff)
    assert [] == diff["not_compared"]


def test_new_text_that_a_shared_catalog_covers_is_not_counted_as_untranslated(lamps):
    write_catalog(lamps / "../common/ko.po", {"The light output in lumens.": "루멘 단위의 광량이다."})
    configure(lamps, "translations: {shared: [../common]}")
    commit(lamps)
    substitute(lamps, MODEL, "output in percent", "output in lumens")

    impacts = Project.load(lamps).diff("HEAD").translations

    assert {("uk", 1, 0, 0), ("ko", 0, 0, 1)} == {
        (each.locale, each.fuzzy.messages, each.new.messages, each.gone.messages) for each in impacts
    }


def test_ui_string_changes_every_page_that_uses_it(lamps):
    write_catalog(lamps / "locales/uk/LC_MESSAGES/ui.po", {"Fields": "Властивості"})

    diff = read_diff(lamps)

    assert {("uk", "changed", "Fields")} == list_translations(diff)
    assert {("uk", page, "changed", "translation") for page in (LAMP, OLD_LAMP, TIMER)} <= list_pages(diff)
    assert {"uk"} == {page["locale"] for page in diff["pages"]}


def test_link_target_is_part_of_a_passage(lamps):
    translate(lamps, "uk", OFFSET, "Хвилини після [заходу](https://example.org/dusk).")
    commit(lamps)
    translate(lamps, "uk", OFFSET, "Хвилини після [заходу](https://example.com/dusk).")

    assert [[("removed", "org"), ("added", "com")]] == list(map(list_words, read_diff(lamps)["passages"]))


def test_names_what_it_cannot_compare(lamps):
    write(lamps, "templates/theme/main.html", "")
    write(lamps, "docs/uk/guide.md", "# Guide\n")
    substitute(lamps, "mkdocs.yml", "font: false", "font: {text: Inter}")
    configure(lamps, "repo_url: https://example.org/lights")
    translate(lamps, "ko", "The fuel.", "연료이다.", fuzzy=True)

    found = {each["reason"]: each["what"] for each in read_diff(lamps)["not_compared"]}

    assert {
        "theme": "templates/theme/main.html",
        "handwritten": "docs/uk/guide.md",
        "mkdocs-config": "mkdocs.yml",
        "site-settings": "repo_url",
        "drafts": "1 draft in ko",
    } == found


def test_base_with_invalid_settings_is_rendered_with_those_of_the_revision(lamps):
    configure(lamps, "bogus: 1")
    commit(lamps)
    substitute(lamps, "apiglot.yml", "bogus: 1", "")
    translate(lamps, "uk", OFFSET, "Хвилини.", fuzzy=True)

    result = run(lamps, "diff", "HEAD")

    assert 0 == result.exit_code
    assert "Faulty in the base: api/apiglot.yml" in result.stdout
    assert "1 translation lost" in result.stdout


def test_kinds_on_the_home_page_are_compared(lamps):
    translate(lamps, "uk", "A Lamp lights", "Lamp освітлює залу.")
    configure(lamps, "release: '2.0'")

    diff = read_diff(lamps)

    home = {(each["url"], *each["causes"]) for each in diff["pages"] if each["src_uri"] == "index.md"}
    assert {("en/", "setting"), ("uk/", "translation", "setting"), ("ko/", "setting")} == home
    passages = (each for each in diff["passages"] if each["places"][0]["src_uri"] == "index.md")
    assert [("removed", "одну кімнату"), ("added", "залу")] in map(list_words, passages)
