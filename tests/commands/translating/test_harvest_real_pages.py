"""Every real page: nearly all of its texts are taken or reported, and none stands under a wrong message."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import polib
import pytest

from tests.harvest.localized import Document, letters, loaded, pair_texts, rows
from tests.support.command_line import Apiglot
from tests.support.data_folder import require_data

PAGES = {
    "uk": ("uk", "print-view-storage-uk.txt"),
    "ko": ("print-view-csi-driver-ko.txt",),
    "zh-cn": ("zh-cn",),
}
APART = re.compile(r"\{(?:kind|item|method|subresource)\}|(?<=[.:]) |(?<=。)")
"""Placeholders stand for names on a page; of its sentences some may be marks in the model."""
TAKEN_OR_TOLD = 95
"""Percent of the texts of a page."""


@pytest.fixture(scope="module")
def kubernetes(data: Path, apiglot: Apiglot, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """All of Kubernetes 1.36 in three languages, with what the pages have; tests only read it."""
    pages = {locale: [require_data(f"localized/{name}") for name in names] for locale, names in PAGES.items()}
    folder = tmp_path_factory.mktemp("kubernetes") / "project"
    document = data / "openapi" / "kubernetes-1.36-swagger.json"
    for words in (("init", folder, "--locales", "en,uk,ko,zh-cn"), ("--project", folder, "import", document)):
        assert 0 == apiglot(*words).exit_code
    for locale, paths in pages.items():
        done = apiglot("--project", folder, "harvest", "--locale", locale, "--format", "json", *paths)
        assert 0 == done.exit_code, done.output
        (folder / f"{locale}.json").write_text(done.stdout, encoding="utf-8")
    return folder


@pytest.fixture(scope="module")
def documents(data: Path) -> tuple[Document, ...]:
    """The English of two releases: pages describe the newer one, or an older one."""
    return tuple(Document(data / "openapi" / f"kubernetes-1.{minor}-swagger.json") for minor in (36, 35))


def report(project: Path, locale: str) -> dict[str, Any]:
    found: dict[str, Any] = json.loads((project / f"{locale}.json").read_text(encoding="utf-8"))
    return found


def proposals(project: Path, locale: str) -> Iterator[polib.POEntry]:
    for path in sorted((project / "locales" / locale / "LC_MESSAGES").glob("*.po")):
        yield from (
            entry
            for entry in polib.pofile(str(path))
            if entry.fuzzy and not re.search("Doubtful:|Became outdated", entry.tcomment)
        )


def pieces(text: str) -> tuple[str, ...]:
    """What a page must hold of a text, in letters."""
    return tuple(filter(None, map(letters, APART.split(text))))


def page(locale: str, name: str) -> tuple[str, str]:
    """The text of a page, and how the full names of its types begin."""
    path = require_data(f"localized/{name}" if name.endswith(".txt") else f"localized/{locale}/{name}")
    text = path.read_text(encoding="utf-8")
    host, *rest = re.findall(r'import:? "([^"]+)"', text)[0].split("/")
    return text, ".".join([*reversed(host.split(".")), *rest, ""])


@pytest.mark.parametrize("locale", PAGES)
@pytest.mark.repeats("test_every_text_comes_back_to_its_message", "test_most_unchanged_words_are_taken")
def test_no_translation_stands_under_a_wrong_message(kubernetes: Path, documents: tuple[Document, ...], locale: str):
    english: dict[str, list[tuple[str, str]]] = {}
    checked, wrong = 0, []
    for entry in proposals(kubernetes, locale):
        (source,) = re.findall(r"^Proposed from (.*) as a draft\.", entry.tcomment, re.MULTILINE)
        if source not in english:
            text, package = page(locale, source)
            found = [
                (letters(row.text), [letters(each.english(row, package)) for each in documents]) for row in rows(text)
            ]
            english[source] = [(translation, text) for translation, texts in found for text in texts]
        checked += 1
        if not any(
            all(piece in translation for piece in pieces(entry.msgstr))
            and all(piece in text for piece in pieces(entry.msgid))
            for translation, text in english[source]
        ):
            wrong.append((source, entry.msgid, entry.msgstr))

    assert [] == wrong
    assert checked > {"uk": 190, "ko": 20, "zh-cn": 40}[locale]


@pytest.mark.parametrize("locale", PAGES)
@pytest.mark.repeats("test_the_report_says_what_became_of_each_text", "test_most_unchanged_words_are_taken")
def test_nearly_every_text_of_a_page_is_imported_or_reported(
    kubernetes: Path, documents: tuple[Document, ...], locale: str
):
    for told in report(kubernetes, locale)["pages"]:
        text, package = page(locale, told["page"])
        standing = {
            ("", row.name) if "/" in row.subject else (row.subject, row.name)
            for row in rows(text)
            # The title of a request is no text of ours: it says again what the operation is called.
            if letters(row.text)
            and (row.name or "/" not in row.subject)
            and any(document.english(row, package) for document in documents)
        }

        assert told["summary"]["texts"] >= len(standing) * TAKEN_OR_TOLD / 100, told["page"]
        assert [] == [each for each in told["texts"] if each["state"] in {"doubtful", "orphan"} and not each["why"]]


def test_a_translated_definition_is_taken_by_its_tree(data: Path, apiglot: Apiglot, tmp_path: Path):
    folder, project = data / "localized" / "deckhouse", tmp_path / "project"
    definitions = [folder / "virtualdisks.yaml", folder / "virtualmachineoperations.yaml"]
    assert 0 == apiglot("init", project, "--locales", "en,ru").exit_code
    assert 0 == apiglot("--project", project, "import", *definitions).exit_code
    done = apiglot("--project", project, "harvest", "--locale", "ru", "--format", "json", folder)

    pairs = [
        (letters(english), letters(translation))
        for path in definitions
        for english, translation in pair_texts(loaded(path), loaded(path.with_name(f"doc-ru-{path.name}")))
    ]
    found = list(proposals(project, "ru"))
    assert len(found) > 90
    assert [] == [
        (entry.msgid, entry.msgstr)
        for entry in found
        if not any(
            letters(entry.msgid) in english and letters(entry.msgstr) in translation for english, translation in pairs
        )
    ]
    assert json.loads(done.stdout)["summary"]["texts"] >= sum(bool(translation) for _, translation in pairs)


@pytest.mark.repeats("test_cells_end_where_names_and_types_do", "test_the_share_counts_fields_that_a_print_view_lacks")
def test_both_print_views_speak_of_the_same_places(kubernetes: Path):
    """The Korean one shows one kind of the six, in another way of copying tables."""
    (korean,) = report(kubernetes, "ko")["pages"]
    ukrainian = next(each for each in report(kubernetes, "uk")["pages"] if each["page"].startswith("print-view"))

    places = {text["path"] for text in ukrainian["texts"]}
    assert {text["path"] for text in korean["texts"]} <= places
    assert 0 == korean["summary"]["orphan"] + ukrainian["summary"]["orphan"]
