"""An operation whose summary is long or missing still has words as its title."""

import polib
import pytest
from apiglot.indexes.originals import OriginalCollector
from apiglot.project import Project
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState

from tests.rest.downloads import create_project, read_copy, translate, write_sources
from tests.rest.pages import OK, describe_api, json_body, render, text_of
from tests.support.command_line import run_apiglot
from tests.support.small_sources import HENHOUSE

DETAILS = "If you give a time of day, it is ignored, because every loan ends when the shed closes on that date."
LONG = f"Lend a tool. {DETAILS}"


def describe(**operation):
    return describe_api({"/loans": {"post": {"tags": ["Shop"], "responses": OK, **operation}}})


@pytest.mark.parametrize(
    ("operation", "title", "text"),
    [
        ({"summary": LONG}, "Lend a tool", LONG),
        ({"summary": "Lend a `tool`", "description": "For a day."}, "Lend a tool", "Lend a tool For a day."),
        ({"description": LONG, "operationId": "lend"}, "Lend a tool", LONG),
        ({"description": "Lend a tool."}, "Lend a tool", ""),
        ({"description": "## Usage\n\n> Be careful.\n\nLend a tool."}, "Lend a tool", "Usage Be careful. Lend a tool."),
        (
            {"summary": f"Lend it: {DETAILS}"},
            "Lend it: " + DETAILS.replace(" the shed closes on that date.", "…"),
            f"Lend it: {DETAILS}",
        ),
        ({"description": "Deprecated. Use B.", "operationId": "lend"}, "Lend", "Deprecated. Use B."),
        ({"description": "**Note:** Be quick.\n\nLend it."}, "POST /loans", "Note: Be quick. Lend it."),
        (
            {"externalDocs": {"url": "https://example.com/", "description": "Rules"}, "operationId": "lend"},
            "Lend",
            "More info: Rules",
        ),
        ({"description": "Note a loan."}, "Note a loan", ""),
        ({"description": "Deprecated tools are listed."}, "Deprecated tools are listed", ""),
        ({"operationId": "lendToolByID"}, "Lend tool by ID", ""),
        ({"operationId": "LoansController_lend-v2"}, "Lend v2", ""),
        ({"operationId": "ToolLoanService_LendTool"}, "Lend tool", ""),
        ({"operationId": "LoanController.lend"}, "Lend", ""),
        ({"operationId": "Shop_lendTool"}, "Lend tool", ""),
        ({"operationId": "shop_lend"}, "Shop lend", ""),
        ({"operationId": "lend_tool"}, "Lend tool", ""),
        ({"operationId": "Lend_Tool"}, "Lend tool", ""),
        ({"operationId": "ShopLend"}, "Shop lend", ""),
        ({"operationId": "Service_tool"}, "Service tool", ""),
        ({"operationId": "BookService_1"}, "Book service 1", ""),
        ({"operationId": "BookService_v2"}, "Book service v2", ""),
        ({"operationId": "5d41402abc4b2a76b9719d911017c592"}, "POST /loans", ""),
        ({}, "POST /loans", ""),
    ],
)
def test_the_title_comes_from_the_first_sentence_or_else_from_the_id(operation, title, text):
    page = render(describe(**operation), "operations/shop")

    assert text_of(page.get_element_by_id("post-loans")) == title
    paragraphs = page.xpath("//*[contains(@class, 'request')]/*[contains(@class, 'contract')]/*[not(@class='facts')]")
    assert " ".join(map(text_of, paragraphs)) == text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("operation", "translation"),
    [
        ({"summary": LONG}, "Позичити інструмент. Час доби не враховано."),
        ({"description": "Lend a tool."}, "Позичити інструмент."),
    ],
)
def test_the_title_is_the_start_of_the_translation_and_needs_no_message_of_its_own(tmp_path, operation, translation):
    create_project(tmp_path, describe(**operation | {"tags": ["Shop", "Shed"]}))
    (english,) = operation.values()

    translate(tmp_path, {english: translation})
    Project.load(tmp_path).generate()

    pages = tmp_path / "docs/uk/reference/operations"
    assert "## Позичити інструмент {" in (pages / "shop.md").read_text(encoding="utf-8")
    assert "[Позичити інструмент]" in (pages / "shed.md").read_text(encoding="utf-8")
    assert not any('msgid "Lend a tool"' in path.read_text(encoding="utf-8") for path in tmp_path.glob("locales/*.pot"))


@pytest.mark.parametrize(
    ("first", "second", "titles"),
    [
        ({"operationId": "loans_list"}, {"operationId": "loans_create"}, ["Loans list", "Loans create"]),
        ({"operationId": "loans_list"}, {}, ["Loans list", "POST /loans"]),
        ({"operationId": "my_loans"}, {"operationId": "myLoans"}, ["GET /loans", "POST /loans"]),
        ({"operationId": "Shop_list"}, {"operationId": "LoanService_Lend"}, ["List", "Lend"]),
        ({"operationId": "Shop_all"}, {"operationId": "LoanService_All"}, ["Shop all", "Loan service all"]),
        ({"operationId": "Shop_lend"}, {"operationId": "lend"}, ["Shop lend", "Lend"]),
        ({"operationId": "Shop_manageLoans"}, {"summary": "Manage loans"}, ["Shop manage loans", "Manage loans"]),
        ({"summary": "Manage loans"}, {"operationId": "lend"}, ["Manage loans", "Lend"]),
        ({"summary": "Loans"}, {"summary": "Loans"}, ["Loans", "Loans"]),
        ({}, {"tags": ["Other"]}, ["Manage loans"]),
        ({}, {"tags": ["Other", "Shop"]}, ["GET /loans"]),
    ],
)
def test_a_derived_title_does_not_repeat_on_a_page(first, second, titles):
    shared = {"tags": ["Shop"], "description": "Manage loans.", "responses": OK}
    page = render(describe_api({"/loans": {"get": shared | first, "post": shared | second}}), "operations/shop")

    assert list(map(text_of, page.xpath("//*[@id='get-loans' or @id='post-loans']"))) == titles
    assert text_of(page).count("Manage loans") >= len(titles)


def read_page(project, name, locale="uk"):
    return (project / f"docs/{locale}/reference/{name}.md").read_text(encoding="utf-8")


def describe_loans(**post):
    shared = {"tags": ["Shop"], "description": "Manage loans.", "responses": OK}
    return describe_api({"/loans": {"get": shared | {"operationId": "loans_list"}, "post": shared | post}})


@pytest.mark.slow
def test_the_words_of_an_id_are_a_message_if_they_are_shown(tmp_path):
    document = describe_loans(operationId="loans_create", tags=["Shop", "Shed"])
    document["paths"]["/tools"] = {"get": {"operationId": "tools_list", "summary": "See the tools", "responses": OK}}
    create_project(tmp_path, document)

    translate(tmp_path, {"Loans create": "Створити позику", "Manage loans.": "Керує позиками."}).generate()

    assert "## Створити позику {#post-loans " in read_page(tmp_path, "operations/shop")
    assert "## Loans list {#get-loans " in read_page(tmp_path, "operations/shop")
    assert "[Створити позику]" in read_page(tmp_path, "operations/shed")
    entries = polib.pofile(str(tmp_path / "locales/common.pot"))
    assert [entry.msgid for entry in entries if entry.msgctxt] == ["Loans list", "Loans create"]


@pytest.mark.slow
def test_a_title_without_its_class_name_keeps_the_message_of_the_whole_id(tmp_path):
    document = describe_loans(operationId="LoansController_create", tags=["Shop", "Shed"])
    document["paths"]["/loans"]["get"] |= {"operationId": "LoansController_findAll", "tags": ["Shop", "Shed"]}
    create_project(tmp_path, document)

    translate(tmp_path, {"Loans controller create": "Створити позику"}).generate()

    assert "## Create {#post-loans " in read_page(tmp_path, "operations/shop", "en")
    assert "## Створити позику {#post-loans " in read_page(tmp_path, "operations/shop")
    assert "## Find all {#get-loans " in read_page(tmp_path, "operations/shop")
    assert "[Find all]" in read_page(tmp_path, "operations/shed")
    entries = polib.pofile(str(tmp_path / "locales/common.pot"))
    assert {entry.msgid for entry in entries if entry.msgctxt} == {
        "Loans controller find all",
        "Loans controller create",
    }


@pytest.mark.slow
def test_a_translation_that_keeps_the_class_name_on_purpose_is_shown_as_written(tmp_path):
    create_project(tmp_path, describe_loans(operationId="LoansController_create"))
    catalog = polib.pofile(str(tmp_path / "locales/uk/LC_MESSAGES/common.po"))
    entry = catalog.find("Loans controller create")
    entry.msgstr, entry.flags = entry.msgid, ["ignore-same"]
    catalog.save()

    Project.load(tmp_path).generate()

    assert "## Loans controller create {#post-loans " in read_page(tmp_path, "operations/shop")


@pytest.mark.slow
def test_the_original_of_a_translated_title_lacks_the_class_name_too(tmp_path):
    document = describe_loans(operationId="LoansController_create")
    document["paths"]["/loans"]["get"]["operationId"] = "loans_list"
    create_project(tmp_path, document)
    translate(tmp_path, {"Loans controller create": "Створити позику", "Loans list": "Список позик"})
    uk = build_document(ProjectState(tmp_path), "uk")

    originals = OriginalCollector(uk, None).collect(uk.page("reference/operations/shop.md"))

    assert {original.first for original in originals.texts} == {("Create",), ("Loans list",)}


@pytest.mark.slow
@pytest.mark.parametrize("operation_id", ["lend", "shop", "authentication"], ids=["new", "tag", "label"])
def test_a_title_from_an_id_leaves_the_other_entries_as_they_are(tmp_path, operation_id):
    create_project(tmp_path, describe_loans())
    before = {path: path.read_text(encoding="utf-8").split("\n\n") for path in tmp_path.glob("locales/uk/*/*.po")}

    write_sources(tmp_path, {"api.yaml": describe_loans(operationId=operation_id)})
    run_apiglot("sync", "--project", tmp_path)

    title = f'msgctxt "operation title"\nmsgid "{operation_id.title()}"'
    after = {path: path.read_text(encoding="utf-8").split("\n\n") for path in before}
    assert {path: [entry for entry in after[path] if title not in entry] for path in after} == before
    assert sum(title in entry for entries in after.values() for entry in entries) == 1


@pytest.mark.slow
def test_the_page_of_inline_types_has_the_title_of_its_tag_and_keeps_its_anchor(tmp_path):
    document = describe(requestBody=json_body({"type": "object", "properties": {"days": {"type": "integer"}}}))
    create_project(tmp_path, document | {"tags": [{"name": "Shop", "x-displayName": "Tool shop"}]})

    translate(tmp_path, {"Tool shop": "Крамниця"}).generate()

    name = "definitions/shop-inline-types"
    assert "\n# Вбудовані типи: Крамниця {#shop}\n" in read_page(tmp_path, name)
    assert "\n# Inline types: Tool shop {#inline-types-shop}\n" in read_page(tmp_path, name, "en")


@pytest.mark.slow
@pytest.mark.parametrize("title", ["Hen", "Body Weight", "Home Nest", "Page Size", "X-Total", "Response List Hens"])
def test_a_title_that_repeats_a_name_is_shown_only_as_a_translation(tmp_path, title):
    create_project(tmp_path, HENHOUSE)
    with (tmp_path / "locales/uk/LC_MESSAGES/common.po").open("a", encoding="utf-8") as catalog:
        catalog.write(f'\nmsgid "{title}"\nmsgstr "Переклад"\n')

    run_apiglot("sync", "--project", tmp_path)

    en, uk = (
        "".join(page.read_text("utf-8") for page in tmp_path.glob(f"docs/{code}/**/*.md")) for code in ("en", "uk")
    )
    assert "Переклад" in uk
    assert "**What the children call it**" in en
    assert f"**{title}**" not in en
    assert "Row No" not in en + uk


@pytest.mark.slow
def test_the_download_takes_the_text_of_a_link_from_the_message_of_the_pages(tmp_path):
    create_project(tmp_path, HENHOUSE)
    texts = {
        "More info: [How hens are kept](https://example.com/hens)": "Див. [Як тримати курей](https://example.com/uk).",
        "More info: [The handbook of the farm](https://example.com/handbook)": "Див. https://example.com/handbook",
    }

    copy = read_copy(translate(tmp_path, texts), "uk")

    assert copy["tags"][0]["externalDocs"] == {"description": "Як тримати курей", "url": "https://example.com/hens"}
    assert copy["externalDocs"]["description"] == "The handbook of the farm."


@pytest.mark.slow
def test_the_download_translates_a_link_with_brackets_and_a_relative_url(tmp_path):
    create_project(tmp_path, describe() | {"externalDocs": {"url": "/rules", "description": "Rules [beta]"}})

    project = translate(tmp_path, {"More info: [Rules [beta]](/rules)": "Див. [Правила [бета]](/rules)"})

    assert read_copy(project, "uk")["externalDocs"]["description"] == "Правила [бета]"
