"""Other projects and folders of PO files are a standing source of translations."""

import json
import shutil

import pytest
from apiglot import Project

from tests.i18n.projects import DESCRIPTIONS, configure, edit_entry, invoke, read_entries, read_stats, render_page, run
from tests.support.small_sources import HENHOUSE, write

COLOUR, WATTS = DESCRIPTIONS["colour"], DESCRIPTIONS["watts"]
LIST = "A list of {kind} objects."


def write_po(file, texts, language="pt_BR"):
    file.parent.mkdir(parents=True, exist_ok=True)
    entries = {"": f"Language: {language}\\n", **texts}
    file.write_text("".join(f'msgid "{key}"\nmsgstr "{text}"\n\n' for key, text in entries.items()), encoding="utf-8")


@pytest.fixture
def team(lamps):
    """A second project, which `lamps` shares."""
    folder = shutil.copytree(lamps, lamps.parent / "team")
    edit_entry(folder, "pt-BR", COLOUR, msgstr="A cor da lâmpada.")
    configure(lamps, translations={"shared": ["../team"]})
    return folder


def test_pages_follow_the_shared_project_without_a_copy(lamps, team):
    assert "A cor da lâmpada." in render_page(lamps, "pt-BR")

    edit_entry(team, "pt-BR", COLOUR, msgstr="A tonalidade da lâmpada.")
    run(lamps, "update")

    assert "A tonalidade da lâmpada." in render_page(lamps, "pt-BR")
    entry = read_entries(lamps, "pt-BR")[COLOUR]
    assert not entry.has_text
    assert "shared catalog" in entry.comment


def test_shared_text_counts_as_translated_and_is_not_left_to_do(lamps, team):  # noqa: ARG001
    stats = read_stats(lamps, "pt-BR", "--next", "1000")

    assert stats["total"]["translated"] == 1
    assert COLOUR not in [message["msgid"] for message in stats["next"]]


def test_own_text_wins_over_shared_text_and_that_over_built_in_text(lamps, team):
    edit_entry(team, "uk", LIST, msgstr="Спільний перелік {kind}.")
    assert "Спільний перелік Lamp." in render_page(lamps, "uk")

    edit_entry(lamps, "uk", LIST, msgstr="Власний перелік {kind}.")

    assert "Власний перелік Lamp." in render_page(lamps, "uk")


def test_only_reviewed_entries_are_shared(lamps, team):
    edit_entry(team, "pt-BR", WATTS, msgstr="A potência.", flags=("fuzzy",))

    assert "A potência." not in render_page(lamps, "pt-BR")


@pytest.mark.parametrize(
    "file", ["pt_BR/LC_MESSAGES/api.po", "pt-BR/api.po", "pt_BR.po", "pt_BR.PO", "download/api-portuguese.po"]
)
def test_a_folder_is_read_in_any_common_layout(lamps, file):
    write_po(lamps.parent / "po" / file, {COLOUR.removesuffix("."): "A cor da lâmpada."})
    write_po(lamps.parent / "po/de.po", {WATTS: "Die Leistung."}, "de")
    configure(lamps, translations={"shared": ["../po"]})

    page = render_page(lamps, "pt-BR")

    assert "A cor da lâmpada." in page
    assert "Die Leistung." not in page


def test_the_first_source_wins(lamps, team):  # noqa: ARG001
    write_po(lamps.parent / "po/pt_BR.po", {COLOUR: "Outra cor.", WATTS: "A potência."})
    configure(lamps, translations={"shared": ["../team", "../po"]})

    page = render_page(lamps, "pt-BR")

    assert "A cor da lâmpada." in page
    assert "A potência." in page


@pytest.mark.parametrize(("source", "problem"), [("../missing", "does not exist"), ("model", "has no PO files")])
def test_a_wrong_path_is_an_error_and_not_an_english_page(lamps, source, problem):
    configure(lamps, translations={"shared": [source]})

    assert f"translations.shared: {source} {problem}" in run(lamps, "generate", code=3)


def test_a_broken_shared_catalog_is_named(lamps, team):
    (team / "locales/pt-BR/LC_MESSAGES/light.po").write_text('msgid "a\n')

    assert "../team/locales/pt-BR/LC_MESSAGES/light.po:1" in run(lamps, "generate", code=3)


def test_explain_notices_an_edit_of_a_shared_catalog(lamps, team):
    assert "A cor da lâmpada." in run(lamps, "explain", "Lamp.spec.colour", "--locale", "pt-BR")

    edit_entry(team, "pt-BR", COLOUR, msgstr="A tonalidade da lâmpada.")

    assert "A tonalidade" in run(lamps, "explain", "Lamp.spec.colour", "--locale", "pt-BR")


def test_a_project_in_memory_finds_them_from_the_working_directory(lamps, team, monkeypatch):
    monkeypatch.chdir(team.parent)
    settings = {"locales": ["en", "pt-BR"], "translations": {"shared": ["team"]}}

    project = Project.from_sources(lamps / "lamp.yaml", settings=settings)

    assert project.languages.translations("pt-BR").lookup(COLOUR).origin == "shared"


@pytest.mark.slow
def test_the_site_gets_shared_labels_and_credits_and_is_rebuilt_when_they_change(lamps, team):
    (team / "locales/pt-BR/attribution.yaml").write_text("- credit: The lamp team\n")
    page = lamps / "site/pt-BR/reference/light/lamp-v1/index.html"
    run(lamps, "build", "--locale", "pt-BR")

    edit_entry(team, "pt-BR", "Translation status", domain="ui", msgstr="Estado da tradução")
    run(lamps, "build", "--locale", "pt-BR")

    assert "Estado da tradução" in page.read_text(encoding="utf-8")
    assert "The lamp team" in page.read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("context", "english", "translation"),
    [("URL", "https://example.com/hens", "https://example.com/de/hens"), ("", "Body Weight", "Gewicht")],
)
def test_check_accepts_a_shared_url_or_optional_title(tmp_path, context, english, translation):
    domain = "ui" if context else "common"
    entry = (f'msgctxt "{context}"\n' if context else "") + f'msgid "{english}"\nmsgstr "{translation}"\n'
    write(
        tmp_path,
        {"api.yaml": HENHOUSE, f"words/de/LC_MESSAGES/{domain}.po": f'msgid ""\nmsgstr "Language: de\\n"\n\n{entry}'},
    )
    invoke("init", tmp_path, tmp_path / "api.yaml", "--locales", "en,de")
    configure(tmp_path, translations={"shared": ["words"]})
    run(tmp_path, "sync")

    assert "words/" not in run(tmp_path, "check", "--only", "catalogs")
    assert any(translation in page.read_text(encoding="utf-8") for page in tmp_path.glob("docs/de/**/*.md"))


def test_check_warns_about_a_shared_error_that_readers_see(lamps):
    delay = DESCRIPTIONS["delay"]
    texts = {LIST: "Uma lista de {tipo}.", delay: "O nó espera 60 segundos.", "It has 2 parts.": "Tem 3 partes."}
    write_po(lamps.parent / "po/pt_BR.po", texts)
    configure(lamps, translations={"shared": ["../po"]})
    run(lamps, "update")

    def list_findings():
        findings = Project.load(lamps).check(only=["catalogs"])
        return {(each.msgid, each.severity, each.line) for each in findings if each.file == "../po/pt_BR.po"}

    assert list_findings() == {(LIST, "warning", 4), (delay, "warning", 7)}

    edit_entry(lamps, "pt-BR", delay, msgstr="O nó espera 30 segundos.")

    assert list_findings() == {(LIST, "warning", 4)}


QUOTE = "> Handle the bulb\n> with gloves."
QUOTED_LINES = {"> Handle the bulb": "> Pegue a lâmpada", "> with gloves.": "> com luvas."}


@pytest.mark.parametrize("source", ["../old", "../old/pt_BR/LC_MESSAGES/light.po", "../loose"])
def test_quotes_of_an_older_format_are_joined_as_they_are_read(lamps, source):
    write_po(lamps.parent / "old/pt_BR/LC_MESSAGES/light.po", QUOTED_LINES)
    write_po(lamps.parent / "loose/pt_BR.po", QUOTED_LINES)
    (lamps.parent / "old/light.pot").write_text('msgid ""\nmsgstr "X-Apiglot-Catalog-Format: 2\\n"\n')
    describe_colour(lamps, QUOTE)
    configure(lamps, translations={"shared": [source]})

    assert "Pegue a lâmpada com luvas." in render_page(lamps, "pt-BR")


@pytest.mark.parametrize(("header", "is_migrated"), [("", True), ("X-Apiglot-Catalog-Format: 3", False)])
def test_only_catalogs_of_the_first_format_get_the_sentences_that_it_cut(lamps, header, is_migrated):
    write_po(lamps.parent / "old/pt_BR/LC_MESSAGES/light.po", {"The shade of the lamp.": "O tom da lâmpada."})
    (lamps.parent / "old/light.pot").write_text(f'msgid ""\nmsgstr "{header}\\n"\n')
    describe_colour(lamps, "The shade of the lamp. This field is immutable.")
    configure(lamps, translations={"shared": ["../old"]})

    assert is_migrated == ("O tom da lâmpada." in render_page(lamps, "pt-BR"))


def describe_colour(project, text):
    (project / "model/overlay/light").mkdir(parents=True)
    (project / "model/overlay/light/lamp-v1.yaml").write_text(json.dumps({"texts": {"Lamp.spec.colour": text}}))
