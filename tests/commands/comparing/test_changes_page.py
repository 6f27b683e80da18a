"""*What changed* of a REST API, from two documents to the page: translated paragraphs, labels and links."""

import json
import re

import polib
import pytest
import yaml
from apiglot.project import Project

from tests.commands.privacy.projects import configure
from tests.compat.archives import NEWEST, read_file
from tests.support.command_line import run_apiglot
from tests.support.site_texts import edit, translate
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

OK = {"200": {"description": "OK"}}
OLD_NOTE = "A note for the courier. It has up to 200 characters.\n\nIt is optional."
NEW_NOTE = "A note for the courier. It has up to 200 bytes.\n\nIt is optional."
TRANSLATIONS = {
    "A note for the courier. It has up to 200 bytes.": "Примітка для курʼєра. До 200 байтів.",
    "It is optional.": "Її можна не задавати.",
}


@pytest.fixture(autouse=True)
def top(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return tmp_path


def format_api(paths=None, **fields):
    content = {"application/json": {"schema": {"$ref": "#/components/schemas/Order"}}}
    paths = {"/orders": {"responses": {"200": {"description": "OK", "content": content}}}, **(paths or {})}
    operations = {path: {"get": {"tags": ["shop"], "responses": OK, **operation}} for path, operation in paths.items()}
    schemas = {"Order": {"properties": {"id": {"type": "string"}, **fields}}}
    info = {"title": "Shop", "version": "1"}
    return json.dumps({"openapi": "3.0.3", "info": info, "paths": operations, "components": {"schemas": schemas}})


def with_note(description, **keywords):
    return format_api(note={"type": "string", "description": description, **keywords})


def record(top, old, new, translations=None):
    write(top, {"old.json": old, "api.json": new})
    run_apiglot("init", ".", "api.json", "--locales", "en,uk")
    run_apiglot("diff", "old.json", "--api-only", "--record", "1.1")
    if translations:
        translate(top, "uk", translations)


def read_page(top, locale="uk"):
    run_apiglot("sync")
    return (top / f"docs/{locale}/reference/changes.md").read_text(encoding="utf-8")


def list_links(top):
    """Return the anchor of each entry's link by its label, after checking that the target has that anchor."""
    links = {}
    for label, file, anchor in re.findall(r"\[`([^`]+)`\]\(([^#)]+)#([^)]+)\)", read_page(top, "en")):
        assert re.search(rf'[#"]{re.escape(anchor)}[ }}"]', (top / "docs/en/reference" / file).read_text()), anchor
        links[label] = anchor
    return links


def test_a_changed_paragraph_is_translated_and_only_its_changed_sentence_is_compared(top):
    record(top, with_note(OLD_NOTE), with_note(NEW_NOTE), TRANSLATIONS)

    english, ukrainian = read_page(top, "en"), read_page(top)

    assert "Примітка для курʼєра. До 200 байтів." in ukrainian
    assert "Її можна не задавати." not in ukrainian
    for page in (english, ukrainian):
        assert "It has up to 200 <del>characters.</del> <ins>bytes.</ins>" in page
        assert "courier" not in page
    assert "characters" not in (top / "locales/uk/LC_MESSAGES/common.po").read_text(encoding="utf-8")


def test_a_later_edit_of_the_paragraph_does_not_appear_under_the_release(top):
    record(top, with_note(OLD_NOTE), with_note(NEW_NOTE), TRANSLATIONS)
    edit(top / "api.json", "courier", "driver")
    run_apiglot("sync")
    catalog = polib.pofile(str(top / "locales/uk/LC_MESSAGES/common.po"), wrapwidth=0)
    entry = catalog.find("A note for the driver. It has up to 200 bytes.")
    entry.msgstr, entry.flags, entry.previous_msgid = "Примітка для водія. До 200 байтів.", [], None
    catalog.save()

    page = read_page(top)

    assert "водія" in (top / "docs/uk/reference/definitions/order.md").read_text(encoding="utf-8")
    assert "Примітка" not in page
    assert "Змінені описи показано мовою оригіналу." in page


def test_an_untranslated_entry_beside_a_translated_one_says_so(top):
    def api(note, tip):
        return format_api(note={"type": "string", "description": note}, tip={"type": "string", "description": tip})

    record(top, api(OLD_NOTE, "A tip."), api(NEW_NOTE, "A large tip."), TRANSLATIONS)
    ukrainian = read_page(top)
    run_apiglot("generate", "--format", "markdown", "--output", "out/{locale}")

    for page in (ukrainian, (top / "out/uk/changes.md").read_text(encoding="utf-8")):
        (labelled,) = re.findall("Лише мовою оригіналу: (.*)", page)
        assert "A <ins>large</ins> tip." in labelled
    for folder in ("docs/en/reference", "out/en"):
        assert "original language" not in (top / folder / "changes.md").read_text(encoding="utf-8")


def test_a_language_without_built_in_labels_can_translate_those_around_a_reworded_text(top):
    record(top, with_note(OLD_NOTE), with_note(NEW_NOTE))
    edit(top / "apiglot.yml", "[en, uk]", "[en, pl]")

    run_apiglot("sync")

    offered = {entry.msgid for entry in polib.pofile(str(top / "locales/pl/LC_MESSAGES/ui.po"))}
    assert "Changed descriptions are shown in their original language." in offered
    assert {"Change in the original", "Only in the original language"} <= offered


@pytest.mark.parametrize("is_published", [False, True])
def test_a_draft_is_shown_only_if_drafts_are_published_and_then_with_its_label(top, is_published):
    record(top, with_note(OLD_NOTE), with_note(NEW_NOTE), TRANSLATIONS)
    edit(top / "locales/uk/LC_MESSAGES/common.po", 'msgid "A note for', '#, fuzzy\nmsgid "A note for')
    configure(top, translations={"publish_drafts": is_published})

    page = read_page(top)

    assert is_published == ("Примітка" in page) == (".draft" in page)


def test_of_a_list_only_the_changed_item_is_shown(top):
    old, new = (f"How it ships:\n\n- by {way}\n- on foot" for way in ("cart", "van"))
    record(top, with_note(old), with_note(new), {"by van": "фургоном", "on foot": "пішки"})

    page = read_page(top)

    assert ("- фургоном" in page, "пішки" in page) == (True, False)


def test_the_changed_meaning_of_a_value_is_translated(top):
    def api(meaning):
        return with_note("A note.", enum=["brief", "full"], **{"x-enum-descriptions": [meaning, "All of it."]})

    record(top, api("One word."), api("One line."), {"One line.": "Один рядок."})

    assert re.search(r"brief.*Один рядок\.", read_page(top))


def test_a_record_of_single_sentences_stays_as_it_is_and_shows_no_translation_of_other_sentences(top):
    record(top, with_note(OLD_NOTE), with_note(NEW_NOTE), TRANSLATIONS)
    edit(top / "model/changes.yaml", "A note for the courier. ", "")
    before = (top / "model/changes.yaml").read_bytes()

    page = read_page(top)

    assert "<del>characters.</del> <ins>bytes.</ins>" in page
    assert "Примітка" not in page
    assert 'id="release-1.1-texts"' in page
    assert before == (top / "model/changes.yaml").read_bytes()


def test_a_type_is_spelled_in_the_language_of_the_page(top):
    record(top, format_api(), format_api(tags={"type": "array", "items": {"type": "string"}}))

    assert "`масив string`" in read_page(top)


def test_each_part_of_an_operation_links_to_its_row_under_a_readable_label(top):
    def api(maximum, text, *codes):
        limit = {"name": "limit", "in": "query", "schema": {"type": "integer", "maximum": maximum}}
        trace = {"name": "X-Trace", "in": "header", "description": text, "schema": {"type": "string"}}
        headers = {"ETag": {"description": text, "schema": {"type": "string"}}}
        responses = {"200": {"description": "OK", "headers": headers}} | {code: {"description": "No"} for code in codes}
        return format_api({"/carts": {"parameters": [limit, trace], "responses": responses}})

    record(top, api(1000, "Old."), api(100, "New.", "404"), {"New.": "Нове."})

    assert list_links(top) == {
        "limit (query, GET /carts)": "get-carts-query-limit",
        "X-Trace (header, GET /carts)": "get-carts-header-X-Trace",
        "ETag (Headers of response 200, GET /carts)": "get-carts-response-200-header-ETag",
        "GET /carts": "get-carts-response-404",
    }
    assert read_page(top).count("Нове.") == 2


@pytest.mark.parametrize("form", ["markdown", "hugo"])
def test_an_export_has_the_translation_and_links_a_parameter_to_its_operation(top, form):
    def api(text):
        limit = {"name": "limit", "in": "query", "description": text, "schema": {"type": "integer"}}
        return format_api({"/carts": {"parameters": [limit]}})

    record(top, api("Old."), api("New."), {"New.": "Нове."})
    run_apiglot("generate", "--format", form, "--output", "out/{locale}")

    page = (top / "out/uk/changes.md").read_text(encoding="utf-8")

    assert re.search(r'shop(\.md)?#get-carts[)"].*Нове\.', page)
    assert 'id="release-1.1-texts"' in page


@pytest.mark.parametrize("is_copied", [False, True], ids=["built-in", "copied"])
def test_the_heading_of_an_inline_type_leaves_its_anchor_in_every_output(top, is_copied):
    def api(*names):
        schema = {"properties": {name: {"type": "string"} for name in names}}
        response = {"description": "OK", "content": {"application/json": {"schema": schema}}}
        return format_api({"/carts": {"operationId": "list", "responses": {"200": response}}})

    record(top, api("id"), api("id", "note"))
    for template in ("parts/release.md.j2", "formats/shared.md.j2") if is_copied else ():
        write(top, {f"templates/{template}": read_file(f"{NEWEST}/templates/{template}")})
    pages = [read_page(top, "en")]
    for form in ("markdown", "hugo"):
        run_apiglot("generate", "--format", form, "--output", form + "/{locale}")
        pages.append((top / form / "en/changes.md").read_text(encoding="utf-8"))

    for page in pages:
        assert re.search(r'id="release-1.1-operations.list.response.200"></\w+>\n\n(<a .*\n\n)?### Operations', page)
        assert "note (Response 200, GET /carts)" in page
    # An export's rows have no anchors, so it links to the operation: plain Markdown by the slug of its heading.
    anchors = [re.search(r"shop(?:\.md)?#([\w-]+)", page)[1] for page in pages]
    assert anchors == ["get-carts-response-200-body-fields-note", "list", "get-carts"]


def test_entries_have_the_same_anchors_in_every_language_and_in_exports(top):
    record(top, with_note(OLD_NOTE), with_note(NEW_NOTE, maxLength=200), TRANSLATIONS)
    run_apiglot("generate", "--format", "markdown", "--output", "out/{locale}")
    pages = [read_page(top, "en"), read_page(top), (top / "out/uk/changes.md").read_text(encoding="utf-8")]

    english, ukrainian, exported = (re.findall(r"release-1\.1-[0-9a-f]{8}", page) for page in pages)

    assert 2 == len(set(english))
    assert english == ukrainian == exported
    assert ["Зміна в оригіналі: " in page for page in pages] == [False, True, True]


@pytest.mark.parametrize("has_legend", [True, False])
def test_the_page_links_to_the_legend_even_if_an_override_leaves_that_out(top, has_legend):
    record(
        top, with_note("", enum=["a"]), format_api(note={"type": "string", "enum": ["a", "b"]}, id={"type": "integer"})
    )
    if not has_legend:
        write(top, {"templates/parts/legend.md.j2": "{% macro legend(md, rows) %}{% endmacro %}"})

    page = read_page(top, "en")
    index = (top / "docs/en/reference/index.md").read_text(encoding="utf-8")

    assert "[Badge legend](index.md#Badges)" in page
    assert "[*breaking*{ .warn .breaking }](index.md#Badges-breaking)" in page
    assert "[*may break*{ .warn }](index.md#Badges-may-break)" in page
    for anchor in ("Badges", "Badges-breaking", "Badges-may-break"):
        assert 1 == index.count(f"{{#{anchor}}}") + index.count(f'id="{anchor}"')
    assert "by kind" not in page + index
    assert has_legend == ("Check yours before you upgrade." in index)


def test_a_project_keeps_its_translation_of_the_introduction_that_spoke_of_kinds(top):
    record(top, with_note(OLD_NOTE), with_note(NEW_NOTE))
    header = 'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\nX-Apiglot-Catalog-Format: 9\\n"\n\n'
    entry = 'msgid "What each release added, changed and removed, by kind."\nmsgstr "Новини кожного випуску."\n'
    write(top, {"locales/uk/LC_MESSAGES/ui.po": header + entry})

    assert "Новини кожного випуску." in read_page(top)


def test_an_entry_follows_its_operation_when_a_path_variable_is_renamed(top):
    def api(name):
        variable = {"name": name, "in": "path", "required": True, "schema": {"type": "string"}}
        return format_api({f"/carts/{{{name}}}": {"parameters": [variable]}})

    record(top, format_api(), api("id"))
    write(top, {"api.json": api("cartId")})

    assert list_links(top) == {"GET /carts/{id}": "get-carts-cartId"}


def format_carts(count, code):
    responses = {code: {"description": "Done"}}
    return format_api({f"/carts{n}": {"responses": responses} for n in range(count)})


def test_a_change_that_a_few_operations_share_names_each_of_them(top):
    record(top, format_carts(2, "200"), format_carts(2, "203"))

    assert set(list_links(top)) == {"GET /carts0", "GET /carts1"}


def test_a_change_that_many_operations_share_has_their_number(top):
    record(top, format_carts(11, "200"), format_carts(11, "203"))

    assert "The response `200` of `11 operations` was removed\n" in read_page(top, "en")
    assert "`11 операцій`: відповідь `200` вилучено\n" in read_page(top)


def test_changes_that_were_recorded_as_shared_entries_are_not_recorded_again_under_another_name(top):
    record(top, format_carts(2, "200"), format_carts(2, "203"))
    file = top / "model/changes.yaml"
    stored = yaml.safe_load(file.read_text())
    (release,) = stored["releases"]
    of_first = [change for change in release["changes"] if change["label"] == "GET /carts0"]
    release["changes"] = [change | {"label": "operation", "used_by": 2} for change in of_first]
    file.write_text(yaml.safe_dump(stored))

    result = run_apiglot("diff", "old.json", "--api-only", "--record", "1.2", exit_code=3)

    assert "already recorded as release 1.1" in result.output


def test_a_private_name_in_an_unchanged_sentence_takes_no_entry_along(top):
    def api(tons, mention="`zqOverride` turns it off. "):
        brake = {"type": "string", "description": f"The brake. {mention}It holds {tons} tons."}
        return format_api(brake=brake, zqOverride={"type": "boolean"})

    record(top, api(5), api(9))
    write(top, {"api.json": api(9, mention="")})
    configure(top, hide=["Order.zqOverride"])

    page = read_page(top, "en")

    assert "It holds <del>5</del> <ins>9</ins> tons." in page
    assert "zqOverride" not in page + repr(Project(top).visible.api.releases)
