"""The words that Apiglot adds to a page are messages: link titles, comments, type words and titles of operations."""

import json

import lxml.html
import pytest
import yaml
from apiglot import Project
from apiglot.i18n.po.files import format_po, read_po
from apiglot.workspace.documents import build_document
from msgspec.structs import replace

from tests.i18n.projects import configure, edit_entry, invoke, make_project, po_file, run, write_crd

pytestmark = pytest.mark.slow
URL = "https://example.com/docs/boiling-and-cooling#target-temperature"
TITLE = "boiling and cooling: target temperature"
LINKED = f"The heat. See {URL} for details."
PAGE = "reference/light/lamp-v1"


def make_lamp(folder, locale):
    project = make_project(folder, f"en,{locale}", {"heat": LINKED})
    crd = yaml.safe_load((project / "lamp.yaml").read_bytes())
    (version,) = crd["spec"]["versions"]
    version["subresources"] = {"scale": {"specReplicasPath": ".spec.count", "statusReplicasPath": ".status.count"}}
    spec = version["schema"]["openAPIV3Schema"]["properties"]["spec"]
    spec["properties"]["modes"] = {"type": "array", "items": {"type": "string"}}
    spec["properties"]["count"] = {"x-kubernetes-int-or-string": True}
    spec["required"] = ["count"]
    (project / "lamp.yaml").write_text(yaml.safe_dump(crd))
    run(project, "import", project / "lamp.yaml")
    run(project, "update")
    return project


def build_page(project, locale, page=PAGE):
    run(project, "build", "--locale", locale)
    return lxml.html.parse(project / "site" / locale / page / "index.html", lxml.html.HTMLParser(encoding="utf-8"))


def read_links(page):
    return {(link.text_content(), link.get("lang")) for link in page.xpath(f'//a[@href="{URL}"]')}


def test_a_link_title_is_marked_as_english_until_it_is_translated(tmp_path):
    project = make_lamp(tmp_path, "ko")
    edit_entry(project, "ko", LINKED, msgstr=f"온도이다. 자세한 내용은 {URL} 문서를 참고한다.")
    assert read_links(build_page(project, "ko")) == {(TITLE, "en")}

    catalog = po_file(project, "ko", "ui")
    entry = f'msgctxt "example.com"\nmsgid "{TITLE}"\nmsgstr "'
    catalog.write_text(catalog.read_text("utf-8").replace(entry, f"{entry}목표 온도"), "utf-8")

    assert read_links(build_page(project, "ko")) == {("목표 온도", None)}
    assert URL in run(project, "explain", "lamp.spec.heat", "--locale", "ko")


def test_an_export_shows_a_link_inside_bold_words(tmp_path):
    project = make_lamp(tmp_path, "uk")
    edit_entry(project, "uk", LINKED, msgstr=f"Тепло. **Докладніше: {URL}**")

    run(project, "generate", "--format", "markdown", "--locale", "uk", "--output", tmp_path / "export")

    pages = "".join(file.read_text("utf-8") for file in (tmp_path / "export").rglob("*.md"))
    assert f'<strong>Докладніше: <a href="{URL}" lang="en">{TITLE}</a></strong>' in pages


def test_comments_titles_and_type_words_are_translated(tmp_path):
    project = make_lamp(tmp_path, "uk")

    page = build_page(project, "uk")

    text = page.getroot().text_content()
    assert "modes:  # масив string" in text
    assert "count: 1  # ціле число або рядок" in text
    assert page.xpath('string(//*[@id="read-scale"])').startswith("Читання масштабу")
    assert "масив string" in run(project, "explain", "lamp.spec.modes", "--locale", "uk")
    answer = json.loads(run(project, "explain", "lamp.spec.modes", "--locale", "uk", "-o", "json"))
    assert answer["type"] == "string array"


def test_an_earlier_translation_of_a_title_still_applies(tmp_path):
    project = make_lamp(tmp_path, "nl")
    edit_entry(project, "nl", "Read {subresource}", "ui", msgstr="{subresource} lezen")

    assert build_page(project, "nl").xpath('string(//*[@id="read-scale"])').startswith("Scale lezen")


def test_check_asks_for_an_update_if_a_catalog_lacks_the_title_of_a_link(tmp_path):
    project = make_lamp(tmp_path, "de")
    file = po_file(project, "de", "ui")
    catalog = read_po(file.read_bytes(), "", "ui")
    kept = tuple(entry for entry in catalog.entries if entry.msgid != TITLE)
    file.write_text(format_po(replace(catalog, entries=kept)), encoding="utf-8")

    assert "catalog-stale" in run(project, "check", "--only", "catalogs", code=1)

    run(project, "update")
    run(project, "check", "--only", "catalogs")


def test_groups_follow_the_alphabet_of_the_reader_unless_the_project_orders_them(tmp_path):
    project = make_project(tmp_path, "en,uk")
    for group in ("air", "water"):
        source = project / f"{group}.yaml"
        source.write_text(write_crd(project, {"size": "The size."}).read_text().replace("light.", f"{group}."))
        run(project, "import", source)
    run(project, "update")

    def read_sidebar():
        links = build_page(project, "uk", "reference").xpath('//nav[contains(@class, "md-nav--primary")]//a')
        titles = dict.fromkeys(link.text_content().strip() for link in links)
        return [title for title in titles if title in {"Ясність", "Іній", "Повітря", "Світло"}]

    for english, title in {"Air": "Повітря", "Light": "Ясність", "Water": "Іній"}.items():
        edit_entry(project, "uk", english, "ui", msgstr=title)
    assert read_sidebar() == ["Іній", "Повітря", "Ясність"]

    edit_entry(project, "uk", "Water", "ui", msgstr="Світло")
    assert read_sidebar() == ["Повітря", "Світло", "Ясність"]

    configure(project, groups=[{"name": "light.example.com", "order": -1}])
    assert read_sidebar() == ["Ясність", "Повітря", "Світло"]
    assert [row.title for row in build_document(Project.load(project), "en").groups] == ["Light", "Air", "Water"]


def test_emphasis_works_before_a_korean_particle(tmp_path):
    texts = {
        "The **`floor`** parameter is optional.": "**`floor`**는 선택 사항이다.",
        "See the _guide_ first.": "먼저 _안내서_를 참고한다.",
    }
    operation = {"tags": ["Doors"], "description": "\n\n".join(texts), "responses": {"200": {"description": "OK"}}}
    api = {"openapi": "3.0.3", "info": {"title": "Doors", "version": "1"}, "paths": {"/doors": {"get": operation}}}
    project = tmp_path / "project"
    invoke("init", project, "--locales", "en,ko")
    (project / "api.yaml").write_text(yaml.safe_dump(api))
    run(project, "import", project / "api.yaml")
    run(project, "update")
    for english, korean in texts.items():
        edit_entry(project, "ko", english, "common", msgstr=korean)

    page = build_page(project, "ko", "reference/operations/doors")

    assert page.xpath('//p/strong[code="floor"]')[0].tail == "는 선택 사항이다."
    assert page.xpath('//p/em[.="안내서"]')[0].tail == "를 참고한다."
    assert "markup-raw" not in run(project, "check", "--only", "catalogs")
