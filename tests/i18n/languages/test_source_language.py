"""Projects whose API is not written in English."""

import json
import re
import shutil

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.languages.source_language import SourceLanguage
from apiglot.i18n.machine.memory import TranslationMemory
from apiglot.i18n.po.entries import PoEntry

from tests.i18n.chat_server import serve_chat
from tests.i18n.projects import (
    configure,
    edit_entry,
    invoke,
    make_project,
    po_file,
    read_entries,
    read_stats,
    render_page,
    run,
    run_in_thread,
    write_crd,
)
from tests.support.small_sources import rest_document

COLOUR = "Колір лампи."
DELAY = "Лампа чекає 30 секунд."
MODE = 'Режим лампи. Deprecated: use colour instead. Defaults to "auto".'
EMBEDDED = "Name of the container specified as a DNS_LABEL."
UKRAINIAN = {"colour": COLOUR, "delay": DELAY, "mode": MODE, "name": EMBEDDED}


@pytest.fixture
def project(tmp_path):
    project = make_project(tmp_path, "uk,en,de", UKRAINIAN)
    edit_entry(project, "en", COLOUR, msgstr="The colour of the lamp.")
    return project


@pytest.mark.parametrize(
    ("locale", "is_kubernetes", "text", "expected"),
    [
        ("uk", True, COLOUR, "uk"),
        ("uk", True, "Ім'я of the Pod", "uk"),
        ("uk", True, "PgBouncer", "uk"),
        ("uk", True, EMBEDDED, "en"),
        ("uk", True, "A field that no release of Kubernetes has, in 5 μs.", "en"),
        ("uk", False, EMBEDDED, "uk"),
        ("de", True, "Der Name, der in der Liste an erster Stelle steht.", "de"),
        ("de", True, "Optional.", "de"),
        ("de", True, "Sendet If-Not-Modified an den Server.", "de"),
        ("de", True, "Die Felder from und to grenzen den Zeitraum ein.", "de"),
        ("de", True, "Siehe Proof of Concept und Time to Live.", "de"),
        ("de", True, "Valid values:", "en"),
        ("de", True, "spec.hostPID", "en"),
        ("de", True, "Create a Lamp.", "en"),
        ("de", True, "Container image name.", "en"),
        ("de", True, "A field that no release of Kubernetes has.", "en"),
        ("en", True, COLOUR, "en"),
        ("en-US", True, EMBEDDED, "en-US"),
    ],
)
def test_each_text_has_a_source_language(locale, is_kubernetes, text, expected):
    assert SourceLanguage(locale=locale, is_kubernetes=is_kubernetes).of(text) == expected


@pytest.mark.parametrize(("text", "words"), [("one, two - three", 4), ("Колір лампи.", 2), ("請求書の ID です。", 4)])
def test_words_are_counted_without_spaces(text, words):
    assert count_words(text) == words


def test_a_locale_lists_only_the_texts_of_other_languages(project):
    assert set(read_entries(project, "en")) == {COLOUR, DELAY, MODE}
    assert not po_file(project, "en", "ui").exists()
    assert EMBEDDED in read_entries(project, "uk")
    assert COLOUR not in read_entries(project, "uk")
    assert {COLOUR, EMBEDDED} <= set(read_entries(project, "de"))

    stats = read_stats(project, "en")
    assert (stats["total"]["messages"], stats["total"]["translated"]) == (3, 1)


def test_pages_mark_each_fallback_with_its_own_language(project):
    english, ukrainian, german = (render_page(project, locale) for locale in ("en", "uk", "de"))

    assert "The colour of the lamp." in english
    assert "lang=uk" in english
    assert "lang=en" not in english
    assert COLOUR in ukrainian
    assert "Name of the container" not in ukrainian
    assert "lang=uk" not in ukrainian
    assert "lang=uk" in german


def test_only_english_texts_give_badges(tmp_path):
    english = 'The mode of the lamp. Deprecated: use colour instead. Defaults to "auto".'
    project = make_project(tmp_path, "uk,en", {"own": MODE, "embedded": english})

    def explain(field):
        return run(project, "explain", f"lamp.spec.{field}", "--locale", "en").replace("Deprecated: use", "").lower()

    assert "deprecated" in explain("embedded")
    assert "deprecated" not in explain("own")
    assert "default:" not in explain("own")


@pytest.mark.slow
def test_a_site_calls_only_english_text_english(project):
    run(project, "build", "--locale", "uk", "--locale", "en")
    english, ukrainian = (project / "site" / locale / "reference/light/lamp-v1" for locale in ("en", "uk"))
    page = (english / "index.html").read_text(encoding="utf-8")

    assert "shown in the original language" in page
    assert 'hreflang="uk" title="Original text"' in page
    assert "in English" not in page
    assert "English original" not in page
    assert "Довідник API" not in page
    assert [text["lang"] for text in json.loads((english / "originals.json").read_bytes())["texts"]] == ["uk"]
    assert "Англійський оригінал" in (ukrainian / "index.html").read_text(encoding="utf-8")


def test_exports_show_the_source_of_a_draft_in_its_language(project):
    edit_entry(project, "en", DELAY, msgstr="The lamp waits 30 seconds.", flags=("fuzzy",))
    configure(project, translations={"publish_drafts": True})

    run(project, "generate", "--format", "markdown", "--output", project / "md/{locale}", "--single-file")
    run(project, "generate", "--format", "source", "--output", project / "crd/{locale}.yaml")

    markdown = "".join(file.read_text(encoding="utf-8") for file in (project / "md").rglob("*") if file.is_file())
    assert f'Original text</summary><span lang="uk">{DELAY}' in markdown
    assert "The colour of the lamp." in (project / "crd/en.yaml").read_text(encoding="utf-8")
    assert EMBEDDED not in (project / "crd/uk.yaml").read_text(encoding="utf-8")


def test_an_outdated_entry_does_not_speak_of_english(project):
    run(project, "import", write_crd(project, UKRAINIAN | {"colour": "Колір світла лампи."}), "--update")
    stored = po_file(project, "en").read_text(encoding="utf-8")

    assert "# Became outdated when the source text changed." in stored
    assert "English" not in stored
    run(project, "update")
    assert po_file(project, "en").read_text(encoding="utf-8") == stored

    run(project, "import", write_crd(project, UKRAINIAN), "--update")
    assert read_entries(project, "en")[COLOUR].translated


def test_a_copy_of_the_source_is_untranslated(project):
    edit_entry(project, "en", DELAY, msgstr=DELAY)

    assert read_stats(project, "en")["total"]["translated"] == 1
    assert "this is the Ukrainian, so it counts as untranslated" in run(project, "check", "--only", "catalogs")


@pytest.mark.parametrize(
    ("msgid", "msgstr", "expected"),
    [
        ("30秒待ちます。", "Waits 60 seconds.", [("number-different", "error")]),
        ("セグメント２ID", "Segment 3 ID", [("number-different", "error")]),
        ("セグメント２ID", "Segment 2 ID", []),
        ("最大3件です。", "At most three.", []),
        ("`name` は必須です。", "`title` is required.", [("code-different", "error")]),
        ("[説明](https://example.com/ja/a)を参照。", "See the [guide](https://example.com/en/a).", []),
        (
            "[説明](https://example.com/a)を参照。",
            "See the [guide](https://example.com/b).",
            [("link-different", "warning")],
        ),
        ("省略不可。空にできません", "It must not be omitted. It is never empty. Not at all.", []),
    ],
)
def test_checks_of_literals_work_for_any_pair(msgid, msgstr, expected):
    context = CheckContext(locale="en", source=SourceLanguage(locale="ja"))

    findings = check_translation(PoEntry(msgid=msgid, msgstr=msgstr), context)

    assert [(finding.check, finding.severity) for finding in findings] == expected
    assert not any("English" in finding.advice for finding in findings)


@pytest.mark.slow
def test_machine_translation_names_the_source_and_rejects_a_copy(project):
    (project / "locales/en/glossary.csv").write_text("en,term\nлампа,lamp\n", encoding="utf-8")
    with serve_chat() as server:
        server.translate = lambda task: "The lamp waits 30 seconds." if task["text"] == DELAY else task["text"]
        options = ("--locale", "en", "--base-url", server.url, "--model", "test")
        output = run_in_thread(project, "translate", *options, code=1)

    assert "from Ukrainian into English" in server.all_chats[0][0]["content"]
    assert {task["text"] for task in server.tasks} == {DELAY, MODE}
    assert {"term": "лампа", "use": "lamp"} in server.requests[0]["glossary"]
    assert "the text is still Ukrainian" in output
    assert read_entries(project, "en")[DELAY].state == "draft"


def test_reordering_the_locales_discards_nothing(project):
    before = po_file(project, "en").read_bytes()
    configure(project, locales=["en", "uk", "de"])

    assert "the catalogs translate from Ukrainian; put uk first again" in run(project, "update", code=3)
    assert po_file(project, "en").read_bytes() == before


def test_new_sources_can_change_the_source_language(tmp_path):
    project = make_project(tmp_path, "en,uk")
    edit_entry(project, "uk", "The colour of the bulb.", msgstr=COLOUR)
    assert "X-Source-Language" not in po_file(project, "uk").read_text(encoding="utf-8")

    configure(project, locales=["uk", "en"])
    run(project, "import", write_crd(project, {"colour": COLOUR}), "--update")

    assert COLOUR in read_entries(project, "en")
    assert "The colour of the bulb." in read_entries(project, "uk", "archive")
    assert "X-Source-Language: uk" in (project / "locales/light.pot").read_text(encoding="utf-8")


def test_a_command_without_a_project_hints_at_the_source_language(tmp_path):
    source = tmp_path / "api.json"
    tags = [{"name": "invoices", "description": "請求書"}]
    source.write_text(rest_document("/invoices", tags=tags, servers=[{"url": "/", "description": "本番のサーバー"}]))
    command = ("generate", source, "--format", "markdown", "--output")

    assert "seem to be in Japanese" in invoke(*command, tmp_path / "guessed")
    assert "hint" not in invoke(*command, tmp_path / "stated", "--source-locale", "ja")
    assert "目次" in "".join(file.read_text(encoding="utf-8") for file in (tmp_path / "stated").rglob("*.md"))


@pytest.mark.slow
@pytest.mark.repeats(
    "test_harvest_expects_no_translation_of_english_into_english", "test_all_prose_comes_back_and_nothing_else_changes"
)
def test_a_translated_document_is_harvested_into_english(tmp_path, data):
    documents = data / "translated/dify/current"
    source = tmp_path / "api.json"
    source.write_bytes((documents / "ja.json").read_bytes())
    invoke("init", tmp_path, source, "--locales", "ja,en", "--no-site")

    run(tmp_path, "harvest", "--locale", "en", documents / "en.json", "--source-pages", documents / "ja.json")

    entries = read_entries(tmp_path, "en", "common").values()
    assert sum(entry.state == "draft" for entry in entries) > 0.9 * len(entries)
    findings = json.loads(run(tmp_path, "--quiet", "check", "--only", "catalogs", "--format", "json"))["findings"]
    assert len([finding for finding in findings if finding["severity"] != "notice"]) <= 5


def test_the_source_locale_counts_its_own_text_as_complete(tmp_path):
    source = write_crd(tmp_path, {"colour": "Die Farbe der Lampe."})

    def count_descriptions():
        """Leave out the labels, since the built-in German ones may lag."""
        catalogs = [counts for name, counts in read_stats(tmp_path, "de")["domains"].items() if name != "ui"]
        return sum(counts["messages"] for counts in catalogs), sum(counts["translated"] for counts in catalogs)

    invoke("init", tmp_path, source, "--locales", "de,en")
    assert count_descriptions() == (1, 1)

    run(tmp_path, "import", write_crd(tmp_path, {"colour": "Die Farbe der Lampe.", "name": EMBEDDED}), "--update")
    assert count_descriptions() == (2, 1)


def test_the_descriptions_that_apiglot_adds_are_in_the_source_language(tmp_path):
    source = write_crd(tmp_path, {"colour": "Die Farbe der Lampe."})

    invoke("generate", source, "--source-locale", "de", "--format", "markdown", "--output", tmp_path / "out")

    page = (tmp_path / "out/light/lamp-v1.md").read_text(encoding="utf-8")
    assert "werden Änderungen nicht gespeichert" in page
    assert "Valid values" not in page


@pytest.mark.parametrize(
    ("locale", "text", "bold"),
    [
        ("zh", "**警告：**Archive 将被删除。", "警告："),
        ("ja", "これは**必須**です。", "必須"),
        ("ko", "**「이름」**을 지정합니다.", "「이름」"),
        ("zh", "结果是 2**3 和 2**4，匹配 **/a 或 **/b。", ""),
    ],
)
def test_bold_source_text_needs_no_spaces(tmp_path, locale, text, bold):
    source = write_crd(tmp_path, {"colour": text})

    invoke("generate", source, "--source-locale", locale, "--format", "markdown", "--output", tmp_path / "out")

    page = (tmp_path / "out/light/lamp-v1.md").read_text(encoding="utf-8")
    assert re.findall("<strong>([^<]*[^ -~][^<]*)</strong>", page.partition("-colour")[2].partition("\n")[0]) == (
        [bold] if bold else []
    )


def test_bold_that_a_translation_leaves_open_is_found():
    entry = PoEntry(msgid="**警告：**Archive 将被删除。", msgstr="**Warning: the Archive is deleted.")

    findings = check_translation(entry, CheckContext(locale="en", source=SourceLanguage(locale="zh")))

    assert "markup-raw" in [finding.check for finding in findings]


def test_untranslated_headings_have_their_language(tmp_path):
    operation = {"summary": "請求書の一覧", "tags": ["請求書"], "responses": {"204": {"description": "No Content"}}}
    document = {"openapi": "3.1.0", "info": {"title": "A", "version": "1"}, "paths": {"/a": {"get": operation}}}
    (tmp_path / "api.json").write_text(json.dumps(document))
    invoke("init", tmp_path, tmp_path / "api.json", "--locales", "ja,en")

    def list_marked(locale):
        run(tmp_path, "generate")
        pages = (tmp_path / "docs" / locale / "reference/operations").glob("*.md")
        lines = [line for page in pages for line in page.read_text(encoding="utf-8").splitlines()]
        return [line.split()[0] for line in lines if "lang=ja" in line]

    assert list_marked("en") == ["#", "|", "##"]
    assert list_marked("ja") == []

    edit_entry(tmp_path, "en", "請求書", domain="common", msgstr="Invoices")
    edit_entry(tmp_path, "en", "請求書の一覧", domain="common", msgstr="List invoices")
    assert list_marked("en") == []


def test_diff_takes_the_source_language_of_documents(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    old = write_crd(tmp_path, {"mode": "Режим лампи."}).rename(tmp_path / "old.yaml")
    new = write_crd(tmp_path, {"mode": MODE})

    report = invoke("diff", old, new, "--source-locale", "uk")

    assert "  uk: 1 page changed\n" in report
    assert "\n  en" not in report


def test_diff_without_a_project_hints_at_the_source_language(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    old = write_crd(tmp_path, {"mode": "Режим лампи."}).rename(tmp_path / "old.yaml")
    new = write_crd(tmp_path, {"mode": COLOUR})

    assert "seem to be in Ukrainian" in invoke("diff", old, new)
    assert "hint:" not in invoke("diff", old, new, "--source-locale", "uk")


def test_diff_takes_no_source_language_in_a_project(project):
    assert "--source-locale: This is for sources without a project" in run(
        project, "diff", project, "--source-locale", "uk", code=3
    )


def test_embedded_english_does_not_hide_the_hint(tmp_path):
    embedded = {"name": EMBEDDED, "image": "Container image name.", "secret": "Name of the referent."}
    source = write_crd(tmp_path, {"colour": COLOUR, "delay": DELAY} | embedded)

    assert "seem to be in Ukrainian" in invoke("generate", source, "--format", "markdown", "--output", tmp_path / "out")


def test_harvest_expects_no_translation_of_english_into_english(project, tmp_path_factory):
    english = {"colour": "The colour.", "delay": "The lamp waits 30 seconds.", "name": EMBEDDED}
    translation = write_crd(tmp_path_factory.mktemp("translation"), english)

    summary = json.loads(run(project, "--quiet", "harvest", "--locale", "en", translation, "--format", "json"))[
        "summary"
    ]

    # `name` is in English in both documents. That is right here, so it does not count as untranslated.
    assert summary["english"] == 0
    assert summary["expected"] == len(english)


def test_a_text_that_is_spelled_like_a_label_is_translated_from_the_source_language():
    entry = PoEntry(msgid="Name")
    context = CheckContext(locale="en", source=SourceLanguage(locale="de"), paths={entry.key: ("templates/a.md.j2",)})

    assert context.find_source_locale(entry) == "de"


def test_similar_texts_are_found_without_spaces():
    memory = TranslationMemory()
    memory.add("請求書の一覧を取得します。", "Lists the invoices.")
    memory.add("事業所を削除する", "Delete a company")

    assert [match.msgid for match in memory.find_similar("見積書の一覧を取得します。")] == [
        "請求書の一覧を取得します。"
    ]


def test_diff_reports_no_loss_of_a_copy_of_the_source_text(project, tmp_path):
    edit_entry(project, "en", DELAY, msgstr=DELAY)
    base = shutil.copytree(project, tmp_path / "base")
    edit_entry(project, "en", COLOUR, msgstr="The colour.")

    report = run(project, "diff", base)

    assert "en: 1 corrected" in report
    assert "lost" not in report


def test_stats_count_the_text_of_the_authors_as_reviewed(project):
    assert [read_stats(project, locale)["total"]["reviewed"] for locale in ("uk", "en")] == [3, 1]
