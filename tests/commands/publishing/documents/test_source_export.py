"""Translated OpenAPI documents come into the catalogs, and go out again with only their prose changed."""

import json
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import polib
import pytest
import yaml
from apiglot.changes.rules import TEXT_RULES
from click.testing import Result
from openapi_spec_validator.shortcuts import get_validator_cls

from tests.sources.build import crd_data
from tests.support.command_line import run_apiglot
from tests.support.guide_runner import Block, Reader, read_section

ENGLISH = """\
openapi: 3.0.3
info: {title: Lamp store, version: "1", description: Sells lamps.}
tags:
  - name: Lamps # shown in the sidebar
paths:
  /lamps/{id}:
    get:
      operationId: getLamp
      summary: Fetch one lamp
      tags: [Lamps, Shelves]
      x-page: {title: Lamp page, href: /en/lamps, note: Sells lamps.}
      x-codeSamples: [{lang: sh, label: With a shell, source: curl}]
      parameters:
        - {name: id, in: path, required: true, description: The number of the lamp., schema: {type: string}}
        - {name: color, in: query, description: The wanted color., schema: {type: string, enum: [red, blue]}}
      responses:
        "200":
          description: The lamp was found.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Lamp"}
              examples:
                small: {summary: A small lamp, value: {description: Sells lamps.}}
components:
  schemas:
    Lamp:
      title: A desk lamp
      type: object
      properties:
        description: {type: string, default: Sells lamps., description: The text on the box.}
        label: {type: string, description: The text on the box.}
        watts: {type: integer}
"""
WORDS = {
    "title: Lamp store": "title: Крамниця ламп",
    "description: Sells lamps.}\ntags": "description: Продає лампи.}\ntags",
    "Lamps": "Лампи",
    "Shelves": "Полиці",
    "Fetch one lamp": "Отримати одну лампу",
    "Lamp page": "Сторінка лампи",
    "/en/": "/uk/",
    "With a shell": "В оболонці",
    "The number of the lamp.": "Номер цієї лампи.",
    "The wanted color.": "Бажаний колір.",
    "The lamp was found.": "Лампу знайдено.",
    "A small lamp": "Мала лампа",
    "A desk lamp": "Настільна лампа",
    "The text on the box.": "Текст на коробці.",
}
SETTINGS = """\
locales: [en, uk, pl]
site: false
outputs: [{format: source, folder: "{locale}.yaml"}]
texts: {prose_keys: [x-page.title, x-page.href]}
"""
HARVEST = ("harvest", "--locale", "uk", "uk.yaml", "--source-pages", "en.yaml")
Run = Callable[..., Result]

pytestmark = pytest.mark.slow


def translate(text: str) -> str:
    for english, ukrainian in WORDS.items():
        text = text.replace(english, ukrainian)
    return text


def read(name: str) -> Any:
    return yaml.safe_load(Path(name).read_text(encoding="utf-8"))


def write(name: str, content: Any) -> None:
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")


def edit(name: str, old: str, new: str) -> None:
    text = Path(name).read_text(encoding="utf-8")
    assert old in text
    write(name, text.replace(old, new))


def operation(document: Any) -> Any:
    return document["paths"]["/lamps/{id}"]["get"]


def read_catalogs() -> dict[str, polib.POEntry]:
    files = Path("locales/uk/LC_MESSAGES").glob("*.po")
    return {entry.msgid: entry for file in files for entry in polib.pofile(str(file))}


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Run:
    """Runs a command in an empty folder, and checks its exit code."""
    monkeypatch.chdir(tmp_path)
    return run_apiglot


@pytest.fixture
def team(run: Run) -> Run:
    """A project beside an English document and its hand-kept Ukrainian translation."""
    write("en.yaml", ENGLISH)
    write("uk.yaml", translate(ENGLISH))
    write("apiglot.yml", SETTINGS)
    run("import", "en.yaml")
    return run


@pytest.fixture
def adopted(team: Run) -> Run:
    team(*HARVEST, "--accept")
    team("generate", "--replace-harvested")
    return team


@pytest.mark.usefixtures("adopted")
def test_all_prose_comes_back_and_nothing_else_changes() -> None:
    expected = yaml.safe_load(translate(ENGLISH))
    expected["tags"] = [{"name": "Lamps", "x-displayName": "Лампи"}, {"name": "Shelves", "x-displayName": "Полиці"}]
    operation(expected)["tags"] = ["Lamps", "Shelves"]

    assert read("uk.yaml") == expected
    assert "# shown in the sidebar" in Path("uk.yaml").read_text(encoding="utf-8")
    assert Path("en.yaml").read_text(encoding="utf-8") == ENGLISH
    assert read("pl.yaml") == yaml.safe_load(ENGLISH.replace("/en/", "/pl/"))


def test_the_guide_leads_from_three_copies_to_guarded_documents(tmp_path: Path) -> None:
    def write_copy(locale: str, title: str, summary: str, description: str, *, has_room: bool = True) -> None:
        get: dict[str, Any] = {"summary": summary, "description": description, "responses": {}}
        if has_room:
            get["parameters"] = [{"name": "room", "in": "query", "schema": {"type": "string"}}]
        document = {"openapi": "3.0.3", "info": {"title": title}, "paths": {"/lamps": {"get": get}}}
        write(f"{tmp_path}/{locale}.json", json.dumps(document, indent=2, ensure_ascii=False) + "\n")

    def read_operation(locale: str) -> Any:
        return read(f"{tmp_path}/{locale}.json")["paths"]["/lamps"]["get"]

    write_copy("en", "Lamp store", "List the lamps", "Returns up to 50 lamps.")
    write_copy("zh", "灯具商店", "列出所有灯具", "最多返回 50 个灯具。")
    write_copy("ja", "ランプの店", "ランプを一覧表示する", "最大 50 個のランプを返します。", has_room=False)
    chinese, japanese = read_operation("zh"), read_operation("ja")
    reader = Reader(tmp_path, in_process=True)
    reader.commit()
    *edits, warning = read_section("translated-sources", "edits")

    for block in read_section("translated-sources", "adopt"):
        reader.follow(block)
    reader.run("apiglot check")
    assert read_operation("zh") == chinese
    assert read_operation("ja") == japanese | {"parameters": chinese["parameters"]}

    for block in read_section("translated-sources", "update") + edits:
        reader.follow(block)
    reader.run("apiglot check")
    assert read_operation("zh") == read_operation("en") | {"summary": "列出灯具"}

    # A committed edit whose English then changes looks like old output.
    edit(f"{tmp_path}/zh.json", "列出灯具", "全部灯具")
    reader.commit()
    edit(f"{tmp_path}/en.json", "List the lamps", "List all lamps")
    reader.follow(Block("console", "", f"$ apiglot sync\n...\n{warning.text}...\n"))


def test_the_guides_command_translates_crds(tmp_path: Path) -> None:
    write(f"{tmp_path}/crds/widget.json", crd_data({"type": "object", "description": BUILT_IN}))
    (commands,) = read_section("translated-sources", "crds")
    generate, apply = commands.text.splitlines()

    Reader(tmp_path, in_process=True).run(generate)

    assert BUILT_IN not in (tmp_path / apply.split()[-1] / "widget.json").read_text(encoding="utf-8")


SWAGGER = """\
swagger: "2.0"
info: {title: Lamp store, version: "1"}
x-shared: &problem
  description: |
    Something went wrong.
paths:
  /lamps:
    get:
      tags: [Lamps]
      responses: {"200": {description: The lamps.}, default: *problem}
"""


@pytest.mark.parametrize(
    ("source", "is_valid"),
    [
        (ENGLISH, True),
        (ENGLISH.replace("3.0.3", "3.1.0"), True),
        (SWAGGER, True),
        (ENGLISH.replace(', version: "1"', ""), False),
    ],
    ids=["3.0", "3.1", "2.0", "invalid"],
)
def test_an_independent_validator_gives_the_same_verdict(run: Run, source: str, *, is_valid: bool) -> None:
    write("api.yaml", source)
    run("generate", "api.yaml", "--locale", "xx", "--format", "source", "--output", "out/{locale}.yaml")

    assert read("out/xx.yaml")["info"]["title"] != "Lamp store"
    for document in (read("api.yaml"), read("out/xx.yaml")):
        assert get_validator_cls(document)(document).is_valid() == is_valid


def test_check_guards_the_documents(adopted: Run) -> None:
    adopted("check")
    edit("uk.yaml", "Мала лампа", "Інша лампа")
    assert "uk.yaml" in adopted("check", exit_code=1).output
    assert "was edited after it was generated" in adopted("generate", exit_code=3).output
    assert "Інша лампа" in Path("uk.yaml").read_text(encoding="utf-8")

    Path("uk.yaml").unlink()
    assert "hand-edited" not in adopted("generate").output
    adopted("check")


def test_a_hand_kept_document_is_replaced_only_after_its_harvest(team: Run) -> None:
    assert "run `apiglot harvest` on it" in team("generate", "--replace-harvested", exit_code=3).output
    team(*HARVEST, "--accept")
    assert "--replace-harvested" in team("generate", exit_code=3).output
    assert Path("uk.yaml").read_text(encoding="utf-8") == translate(ENGLISH)


def read_archive() -> dict[str, list[str]]:
    archive = polib.pofile("locales/uk/LC_MESSAGES/archive.po")
    return {entry.msgid: entry.msgstr.split("\n") for entry in archive}


def test_text_that_no_catalog_has_is_archived_before_the_replacement(team: Run) -> None:
    edit("uk.yaml", "getLamp", "get_lamp_uk # питали в підтримці")
    edit("uk.yaml", "note: Sells lamps.", "note: Не для друку")
    edit("uk.yaml", "value: {description: Sells lamps.}", "value: {description: лампи, ціна: 5}")
    edit("uk.yaml", "components:", "  /old:\n    get:\n      summary: | # не чіпати\n        Стара дія\ncomponents:")
    team(*HARVEST, "--accept")

    assert "archive.po" in team("generate", "--replace-harvested").output
    team("update")

    assert 'description: "лампи"' in Path("uk.yaml").read_text(encoding="utf-8")
    example = "GET /lamps/{id} responses.200.content.application/json.examples.small.value"
    assert read_archive() == {
        "uk.yaml": [
            "GET /lamps/{id} operationId: get_lamp_uk",
            "GET /lamps/{id} x-page.note: Не для друку",
            f"{example}.ціна: 5",
            "GET /old summary: Стара дія",
            "# питали в підтримці",
            "# не чіпати",
        ]
    }
    team("check")


@pytest.mark.parametrize("options", [(), ("--accept",)])
def test_nothing_is_archived_if_the_catalogs_have_everything(team: Run, options: tuple[str, ...]) -> None:
    edit("uk.yaml", "label: {type: string, description: Текст на", "label: {type: string, description: Напис на")
    team(*HARVEST, *options)
    assert "archive.po" not in team("generate", "--replace-harvested").output


def test_the_text_of_referenced_files_is_archived(run: Run) -> None:
    write_split("en", ENGLISH)
    write_split("uk", translate(ENGLISH))
    write("en/intro.md", "Sells lamps.\n\n```sh\n# List them all\ncurl\n```\n")
    write("uk/intro.md", "Продає лампи.\n\n```sh\n# Перелічити всі\ncurl\n```\n")
    write("uk/sample.sh", "curl # з ключем\n")
    write("apiglot.yml", SETTINGS.replace("{locale}.yaml", "{locale}"))
    run("import", "en/api.json")
    run("harvest", "--locale", "uk", "uk", "--source-pages", "en", "--accept")
    run("generate", "--replace-harvested")

    assert read_archive() == {"uk/sample.sh": ["curl # з ключем"]}
    assert "# Перелічити всі" in Path("uk/intro.md").read_text(encoding="utf-8")


def test_one_locale_leaves_the_files_of_the_others(adopted: Run) -> None:
    adopted("generate", "--locale", "pl")
    assert read("uk.yaml")["info"]["title"] == "Крамниця ламп"
    adopted("check")


def test_a_generated_document_is_not_harvested(adopted: Run) -> None:
    assert "skipped 1 page that Apiglot generated" in adopted(*HARVEST).output


def test_changed_english_is_exported_as_it_is(adopted: Run) -> None:
    edit("en.yaml", "The wanted color.", "The unwanted color.")
    edit("en.yaml", "Lamp page", "Old lamp page")
    adopted("import", "--update")

    exported = operation(read("uk.yaml"))
    assert exported["parameters"][1]["description"] == "The unwanted color."
    assert exported["x-page"]["title"] == "Old lamp page"
    assert read_catalogs()["Old lamp page"].previous_msgid == "Lamp page"


def test_any_change_since_the_original_makes_a_translation_outdated(team: Run) -> None:
    write("old.yaml", ENGLISH.replace("The wanted color.", "The wanted color?"))
    team("harvest", "--locale", "uk", "uk.yaml", "--source-pages", "old.yaml", "--accept")

    entry = read_catalogs()["The wanted color."]
    assert (entry.fuzzy, entry.previous_msgid) == (True, "The wanted color?")


@pytest.mark.parametrize(("paragraphs", "entries"), [(60, 60), (59, 1)])
def test_a_long_description_is_one_message_if_a_paragraph_is_missing(team: Run, paragraphs: int, entries: int) -> None:
    english = "\n\n".join(f"The lamp has {number} bulbs." for number in range(60))
    ukrainian = "\n\n".join(f"Лампа має {number} жарівок." for number in range(paragraphs))
    edit("en.yaml", "The wanted color.", json.dumps(english))
    edit("uk.yaml", "Бажаний колір.", json.dumps(ukrainian))
    team("import", "en.yaml")

    team(*HARVEST, "--accept")

    assert sum(entry.translated() for msgid, entry in read_catalogs().items() if "bulbs" in msgid) == entries


def test_without_the_original_the_text_is_unverified(team: Run) -> None:
    assert "the source text of 14 descriptions is unknown" in team(*HARVEST[:4], "--accept").output
    entry = read_catalogs()["The wanted color."]
    assert (entry.msgstr, entry.fuzzy) == ("Бажаний колір.", True)


def test_drafts_follow_the_setting_and_come_with_a_notice_and_credits(team: Run) -> None:
    team(*HARVEST, "--credit", "The lamp team")
    team("generate", "--replace-harvested")
    assert read("uk.yaml")["info"] == read("en.yaml")["info"]

    write("apiglot.yml", SETTINGS + "translations: {publish_drafts: true}\n")
    team("generate")
    text, notice, credit = read("uk.yaml")["info"]["description"].split("\n\n")
    assert text == "Продає лампи."
    assert "чернетки" in notice
    assert credit.endswith("The lamp team")


def test_drift_is_reported_and_misaligns_nothing(team: Run) -> None:
    translation = yaml.safe_load(translate(ENGLISH))
    operation(translation)["operationId"] = "getLampUk"
    del operation(translation)["parameters"][0]
    operation(translation)["parameters"][0]["schema"]["enum"] = ["червоний", "blue"]
    write("uk.yaml", translation)

    (page,) = json.loads(team(*HARVEST, "--format", "json").stdout)["pages"]

    assert {each["label"]: each["why"] for each in page["drift"]} == {
        "GET /lamps/{id} operationId": '"getLampUk" instead of "getLamp"',
        "GET /lamps/{id} parameters.path id": "missing from the translation",
        "GET /lamps/{id} parameters.query color.schema.enum": '["червоний", "blue"] instead of ["red", "blue"]',
    }
    assert page["missing"] == ["GET /lamps/{id} parameters.path id.description"]
    entries = read_catalogs()
    assert (entries["The number of the lamp."].msgstr, entries["The wanted color."].msgstr) == ("", "Бажаний колір.")
    assert "differs from the original in more than prose, in 3 places" in team(*HARVEST).output


def test_alternatives_are_matched_by_their_content(run: Run) -> None:
    def write_api(name: str, texts: dict[str, str]) -> None:
        options = [{"type": "object", "properties": {key: {}}, "description": text} for key, text in texts.items()]
        write(name, {"swagger": "2.0", "info": {}, "paths": {}, "definitions": {"Payment": {"oneOf": options}}})

    write_api("en.yaml", {"card": "Paid by card.", "cash": "Paid in cash.", "gift": "Paid with a gift."})
    write_api("uk.yaml", {"gift": "Оплачено подарунком.", "card": "Оплачено карткою."})
    write("apiglot.yml", SETTINGS)
    run("import", "en.yaml")
    run(*HARVEST)

    found = {text: entry.msgstr for text, entry in read_catalogs().items() if text.startswith("Paid")}
    assert found == {
        "Paid by card.": "Оплачено карткою.",
        "Paid in cash.": "",
        "Paid with a gift.": "Оплачено подарунком.",
    }


def test_a_reference_to_another_schema_is_drift(team: Run) -> None:
    translation = yaml.safe_load(translate(ENGLISH).replace("schemas/Lamp", "schemas/Error"))
    translation["components"]["schemas"]["Error"] = {"title": "Опис помилки"}
    write("uk.yaml", translation)

    assert '"#/components/schemas/Error" instead of "#/components/schemas/Lamp"' in team(*HARVEST).output
    assert "Опис помилки" not in str(read_catalogs()["A desk lamp"])


def test_a_translated_title_of_an_alternative_is_no_api_change(run: Run) -> None:
    for name, title in (("en.json", "Card"), ("uk.json", "Картка")):
        inner = {"oneOf": [{"title": title, "type": "object", "properties": {"number": {}}}, {"type": "string"}]}
        outer = {"oneOf": [{"title": title, "type": "object", "properties": {"source": inner}}, {"type": "string"}]}
        write(name, {"openapi": "3.0.3", "info": {}, "paths": {}, "components": {"schemas": {"Payment": outer}}})

    changes = json.loads(run("diff", "en.json", "uk.json", "--format", "json").stdout)["changes"]

    assert {change["rule"] for change in changes} <= TEXT_RULES


def write_split(folder: str, text: str) -> None:
    document = yaml.safe_load(text)
    write(f"{folder}/schemas/Lamp.json", document.pop("components")["schemas"]["Lamp"])
    write(f"{folder}/intro.md", document["info"]["description"] + "\n")
    write(f"{folder}/sample.sh", "curl\n")
    document["info"]["description"] = {"$ref": "intro.md"}
    operation(document)["x-codeSamples"][0]["source"] = {"$ref": "sample.sh"}
    operation(document)["responses"]["200"]["content"]["application/json"]["schema"] = {"$ref": "schemas/Lamp.json"}
    write(f"{folder}/api.json", document)


@pytest.mark.parametrize("translation", ["uk", "uk/api.json", "bundled.yaml"])
def test_a_document_in_several_files_keeps_its_layout(run: Run, translation: str) -> None:
    write_split("en", ENGLISH)
    write_split("old" if translation == "bundled.yaml" else "uk", translate(ENGLISH))
    write("bundled.yaml", translate(ENGLISH))
    write("apiglot.yml", SETTINGS.replace("{locale}.yaml", "{locale}"))
    run("import", "en/api.json")
    run("harvest", "--locale", "uk", translation, "--source-pages", "en", "--accept")
    run("generate", "--replace-harvested")

    assert read("uk/api.json")["info"]["description"] == {"$ref": "intro.md"}
    assert read("uk/intro.md") == "Продає лампи."
    assert read("uk/schemas/Lamp.json")["title"] == "Настільна лампа"
    assert read("pl/sample.sh") == "curl"
    run("check")


def test_the_documents_of_one_folder_keep_their_own_titles(run: Run) -> None:
    for name, title, translation in (("lamps", "Lamp store", "Крамниця ламп"), ("rugs", "Rug market", "Ринок килимів")):
        for folder, text in (("en", title), ("uk", translation)):
            paths = {f"/{name}": {"get": {"responses": {}}}}
            write(f"{folder}/{name}.json", {"openapi": "3.0.3", "info": {"title": text}, "paths": paths})
    write("apiglot.yml", SETTINGS.replace("{locale}.yaml", "{locale}"))
    run("import", "en")
    run("harvest", "--locale", "uk", "uk", "--source-pages", "en", "--accept")
    run("generate", "--replace-harvested")
    assert read("uk/lamps.json")["info"]["title"] == "Крамниця ламп"
    assert read("uk/rugs.json")["info"]["title"] == "Ринок килимів"

    edit("en/lamps.json", "Lamp store", "Shop")
    edit("en/rugs.json", "Rug market", "Bazaar")
    run("import", "--update")
    entries = read_catalogs()
    assert (entries["Shop"].previous_msgid, entries["Bazaar"].previous_msgid) == ("Lamp store", "Rug market")


def test_hand_kept_crds_are_harvested_and_replaced(run: Run) -> None:
    def write_crds(name: str, *texts: str) -> None:
        widget, gadget = (yaml.safe_dump(crd_data({"type": "object", "description": text})) for text in texts)
        write(name, f"{widget}---\n" + gadget.replace("Widget", "Gadget").replace("widget", "gadget"))

    write_crds("en/all.yaml", "A small thing.", "A clever thing.")
    write_crds("uk/all.yaml", "Маленька річ.", "Розумна річ.")
    write("apiglot.yml", SETTINGS.replace("{locale}.yaml", "{locale}"))
    run("import", "en")
    harvest = ("harvest", "--locale", "uk", "uk", "--source-pages", "en", "--accept")
    run(*harvest)
    run("generate", "--replace-harvested")

    generated = Path("uk/all.yaml").read_text(encoding="utf-8")
    assert "Маленька річ." in generated
    assert "Розумна річ." in generated
    assert "skipped 1 page that Apiglot generated" in run(*harvest).output


def test_overlays_and_message_contexts_apply_at_their_place(adopted: Run) -> None:
    (page,) = Path("model").rglob("lamp.yaml")
    write(f"model/overlay/{page.relative_to('model')}", "texts: {Lamp.watts: The power., Lamp.description: Its name.}")
    write("model/overlay/parameters.yaml", "texts: {color: The text on the box.}")
    write("apiglot.yml", SETTINGS + "message_contexts: [{path: Lamp/label, context: label}]\n")
    adopted("update")
    for file in Path("locales/uk/LC_MESSAGES").glob("*.po"):
        catalog = polib.pofile(str(file))
        if entry := catalog.find("The text on the box.", msgctxt="label"):
            entry.msgstr, entry.flags = "Напис на коробці.", []
            catalog.save()
    adopted("generate")

    fields = read("uk.yaml")["components"]["schemas"]["Lamp"]["properties"]
    assert [field["description"] for field in fields.values()] == ["Its name.", "Напис на коробці.", "The power."]
    assert operation(read("uk.yaml"))["parameters"][1]["description"] == "Текст на коробці."


def test_stats_count_the_texts_of_the_document_and_no_labels(adopted: Run) -> None:
    report = json.loads(adopted("stats", "--locale", "uk", "--locale", "pl", "--format", "json").stdout)

    assert [locale["total"]["messages"] for locale in report["locales"]] == [13, 13]


def commit() -> None:
    identity = ("-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false")
    for words in (("init", "-q"), ("add", "."), ("commit", "-qm", "Adopt")):
        subprocess.run(("git", *identity, *words), check=True)


def test_archived_text_is_no_new_draft_in_a_diff(team: Run) -> None:
    edit("uk.yaml", "note: Sells lamps.", "note: Не для друку")
    team(*HARVEST, "--accept")
    team("generate", "--replace-harvested")
    commit()
    edit("locales/uk/LC_MESSAGES/common.po", "Крамниця ламп", "Магазин ламп")

    output = team("diff", "HEAD").stdout

    assert "Магазин" in output
    assert "draft" not in output


def test_diff_reports_outdated_translations_and_no_pages(adopted: Run) -> None:
    commit()
    edit("en.yaml", "Lamp page", "Old lamp page")
    edit("en.yaml", "The wanted color.", "The unwanted color.")
    adopted("import", "--update")

    report = json.loads(adopted("diff", "HEAD", "--format", "json").stdout)

    assert "Old lamp page" in json.dumps(report["translations"])
    for form in ("text", "markdown", "html"):
        output = adopted("diff", "HEAD", "--format", form).stdout
        assert "Бажаний колір." in output
        assert "Сторінка лампи" in output
        assert "/reference/" not in output


def test_translators_need_no_source(adopted: Run) -> None:
    before = read_catalogs().keys()
    Path("en.yaml").unlink()
    adopted("update")

    assert read_catalogs().keys() == before
    assert not read_catalogs()["Lamp page"].obsolete
    assert "en.yaml does not exist" in adopted("generate", exit_code=3).output


def test_harvest_says_what_it_cannot_keep_without_the_output(team: Run) -> None:
    write("apiglot.yml", "locales: [en, uk]\nsite: false\n")
    for name, text in (("en.yaml", "No such lamp."), ("uk.yaml", "Такої лампи немає.")):
        document = read(name)
        document["components"]["responses"] = {"Unused": {"description": text}}
        write(name, document)
    assert "add an output with `format: source`" in team(*HARVEST).output


@pytest.mark.parametrize(
    ("source", "output", "problem"),
    [
        ("api", "api/{locale}", "among the sources"),
        ("api/api.json", "{locale}.json", "the sources have several"),
        ("one.yaml", "{locale}.json", "keeps its syntax"),
    ],
)
def test_an_output_must_fit_the_sources(run: Run, source: str, output: str, problem: str) -> None:
    write_split("api", ENGLISH)
    write("one.yaml", ENGLISH)
    result = run("generate", source, "--locale", "uk", "--format", "source", "--output", output, exit_code=3)
    assert problem in result.output


BUILT_IN = "Name of the referent."


@pytest.mark.parametrize(("fields", "is_too_large"), [(1, False), (3900, True)])
def test_a_crd_gets_built_in_text_without_a_project(run: Run, fields: int, *, is_too_large: bool) -> None:
    properties = {f"f{number}": {"type": "string", "description": BUILT_IN} for number in range(fields)}
    write("crd.json", crd_data({"type": "object", "properties": properties}))

    result = run("generate", "crd.json", "--locale", "uk", "--format", "source", "--output", "out/{locale}")

    schema = json.loads(Path("out/uk/crd.json").read_bytes())["spec"]["versions"][0]["schema"]["openAPIV3Schema"]
    assert not schema["properties"]["f0"]["description"].isascii()
    assert "модел" in schema["description"]
    assert ("kubectl apply --server-side" in result.output) == is_too_large
