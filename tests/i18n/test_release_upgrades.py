"""Translations survive each release of Kubernetes. Run with `-s` to see the figures."""
# ruff: noqa: T201

import re
from collections import Counter
from itertools import pairwise

import pytest
from apiglot import Project
from apiglot.i18n.built_in.passage_files import PassageFolder
from apiglot.i18n.built_in.passages import find_translation
from apiglot.i18n.extraction.texts import ARCHIVE, UI
from apiglot.i18n.merging.merge import merge_catalogs
from apiglot.i18n.merging.sentence_drafts import SentenceMemory, add_sentence_drafts
from apiglot.i18n.po.entries import PoEntry
from apiglot.i18n.po.files import format_po
from msgspec.structs import replace

from tests.i18n.builders import LAYOUT
from tests.i18n.projects import configure, invoke, run
from tests.sources.real import kubernetes_releases
from tests.support.data_folder import require_data
from tools.built_in import store_entries

VERSION = re.compile(r"\.v\d+(?:(?:alpha|beta)\d+)?\.")


def list_entries(project):
    catalogs = Project.load(project).languages.catalogs
    files = [catalog for catalog in catalogs.catalogs if catalog.domain not in {UI, ARCHIVE}]
    paths = {entry.key: entry.references for pot in catalogs.pots for entry in pot.entries}
    return [replace(entry, references=paths[entry.key]) for catalog in files for entry in catalog.entries]


def index_fields(entries):
    """Map each description, in any version of its kind, to the English of its paragraphs."""
    fields = {}
    for entry in entries:
        for reference in entry.references:
            fields.setdefault(VERSION.sub(".", reference.rpartition(":")[0]), set()).add(entry.msgid)
    return fields


def review_everything(project, document):
    """Let the built-in text stand in for a team's work, and then turn it off."""
    texts = Project.from_sources(document, settings={"locales": ["en", "uk"]}).languages.built_in("uk")
    languages = Project.load(project).languages
    for catalog in languages.catalogs.catalogs:
        if catalog.domain not in {UI, ARCHIVE}:
            reviewed = catalog.mapped(
                lambda entry: entry if entry.translated else replace(entry.as_reviewed(), msgstr=texts[entry.key])
            )
            (project / catalog.where).write_text(format_po(reviewed), encoding="utf-8")


def format_words(words):
    return ", ".join(f"{words[state]} {label}" for state, label in LABELS.items())


LABELS = {
    "translated": "kept",
    "outdated": "outdated",
    "draft": "drafted in full",
    "incomplete": "drafted in part",
    "untranslated": "new",
}


def count_words(entries):
    words = Counter()
    for entry in entries:
        words[entry.state] += len(entry.msgid.split())
    return words


@pytest.mark.slow
@pytest.mark.usefixtures("data")
@pytest.mark.repeats(
    "test_regrouped_paragraphs_keep_their_translations_as_outdated",
    "test_the_most_similar_version_supplies_the_outdated_translation",
)
def test_a_reviewed_translation_survives_every_release(tmp_path):
    releases = {release: require_data(path) for release, path in kubernetes_releases().items()}
    project = tmp_path / "project"
    invoke("init", project, "--locales", "en,uk", "--no-site")
    configure(project, translations={"built_in": False})
    run(project, "import", releases["1.32"], "--update")

    for (_, old_document), (release, document) in pairwise(releases.items()):
        review_everything(project, old_document)
        old_entries = list_entries(project)

        run(project, "import", document, "--update")

        entries = list_entries(project)
        before, now = index_fields(old_entries), index_fields(entries)
        for field, text in list_converged_texts(old_entries, entries):
            before[field].discard(text)
        print(f"\n{release}, words: {format_words(count_words(entries))}")
        assert len(Project.load(project).api.sources) == 1
        assert [entry.comment for entry in entries if has_lost_translation(entry, entries, before, now)] == []


def list_converged_texts(old_entries, entries):
    """Yield the field and old text of each paragraph whose successor has the translation of another API version.

    In 1.35, two versions' different limits of `sharedCounters` became one message, which has room for one translation.
    """
    old_texts = {reference: entry.msgid for entry in old_entries for reference in entry.references}
    paragraphs = {(VERSION.sub(".", reference), text) for reference, text in old_texts.items()}
    successors = {}
    for entry in entries:
        for reference in entry.references:
            successors.setdefault(reference.rpartition(":")[0], []).append(entry)

    for reference, text in old_texts.items():
        place = reference.rpartition(":")[0]
        for successor in successors.get(place, ()):
            if successor.previous != text and (VERSION.sub(".", reference), successor.previous) in paragraphs:
                yield VERSION.sub(".", place), text


def has_lost_translation(entry, entries, before, now):
    """A paragraph that was added to a description has no old translation, but the paragraphs that were there do."""
    if entry.state in {"translated", "outdated"}:
        return False
    for field in index_fields([entry]).keys() & before.keys():
        continued = {text for other in entries if other.msgid in now[field] for text in other.previous.split("\n\n")}
        spelled = {text.casefold().replace("`", "").rstrip(".") for text in now[field] | continued}
        for text in before[field]:
            # A paragraph also continues if it has only gained an opening, as in "os specifies the OS".
            old = text.casefold().replace("`", "").rstrip(".")
            if not any(new == old or new.endswith(f" {old}") for new in spelled):
                return True
    return False


@pytest.mark.slow
@pytest.mark.usefixtures("data")
@pytest.mark.parametrize(("release", "share"), [("1.37", 0.89), ("1.38", 0.75)])  # 1.38 reworded a fifth of the words.
@pytest.mark.repeats("test_built_in_sentences_are_reused_from_the_middle_of_a_passage")
def test_most_of_a_release_has_a_starting_point_without_its_own_built_in_text(tmp_path, release, share):
    documents = [require_data(path) for name, path in kubernetes_releases().items() if name <= release]
    settings = {"locales": ["en", "uk"]}
    *earlier, newest = (Project.from_sources(document, settings=settings).languages for document in documents)
    known = {key[1]: text for languages in earlier for key, text in languages.built_in("uk").items()}
    store_entries(
        tmp_path, (PoEntry(msgid=english, msgstr=text, references=("all", "all")) for english, text in known.items())
    )
    passages = PassageFolder(tmp_path)
    published = {message.key for message in newest.api_messages if find_translation(message.msgid, passages.find)}

    def find_earlier_text(_, key, old_key):
        return "" if key in published else find_translation(old_key[1], passages.find)

    before = merge_catalogs((), (), earlier[-1].api_messages, LAYOUT)
    after = merge_catalogs(before.pots, before.catalogs, newest.api_messages, LAYOUT, find_earlier_text)
    memory = SentenceMemory((), passages.find_sentence)
    entries = [entry for each in after.catalogs for entry in add_sentence_drafts(each, memory, published).entries]

    words = count_words(replace(entry, msgstr="-") if entry.key in published else entry for entry in entries)
    total = words.total()
    started = total - words["untranslated"]
    print(f"\npublished: {words['translated'] / total:.1%}; with a starting point: {started / total:.1%}")
    print(f"words: {format_words(words)}")
    assert words["translated"] / total > share
    assert started / total > 0.93
