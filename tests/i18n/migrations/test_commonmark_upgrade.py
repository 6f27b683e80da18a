"""REST projects that were translated with 0.5.0, which had no CommonMark parser, publish every reviewed sentence."""

import html
import json
import re
import shutil

import polib
import pytest
from apiglot import Project

from tests.i18n.migrations.old_release import unpack_release

pytestmark = pytest.mark.slow

RELEASE = "ab4d462d"
MARKUP = re.compile(r"<!--.*?-->|<[^<>]*>|\]\([^)]*\)|https?://\S+|&#?\w+;")
JAPANESE = re.compile(r"[ぁ-んァ-ヶー一-龯]+")


def open_catalogs(folder, locale):
    files = sorted(folder.glob(f"locales/{locale}/LC_MESSAGES/*.po"))
    return [polib.pofile(str(file)) for file in files if file.stem not in ("ui", "archive")]


def list_entries(folder, locale):
    return [entry for catalog in open_catalogs(folder, locale) for entry in catalog]


def read_pages(folder, locale):
    return html.unescape("".join(file.read_text(encoding="utf-8") for file in folder.glob(f"docs/{locale}/**/*.md")))


def list_waiting(folder, locale):
    return {entry.msgid for entry in list_entries(folder, locale) if not entry.translated()}


def open_before_and_after_update(folder):
    yield Project.load(folder)
    Project.load(folder).update_catalogs()
    yield Project.load(folder)


@pytest.mark.repeats("test_a_document_that_is_full_of_html")
def test_a_teams_harvested_translations(root, data, tmp_path):
    folder, documents = tmp_path / "project", data / "translated/dify/current"
    run = unpack_release(root, RELEASE, "apiglot", folder)
    shutil.copy(documents / "en.json", folder)
    run("init", ".", "en.json", "--locales", "en,zh,ja")
    words, waiting = {}, {}
    for locale in ("zh", "ja"):
        run("harvest", documents / f"{locale}.json", "--locale", locale, "--source-pages", "en.json", "--accept")
        reviewed = " ".join(MARKUP.sub(" ", each.msgstr) for each in list_entries(folder, locale) if each.translated())
        words[locale], waiting[locale] = set(JAPANESE.findall(reviewed)), list_waiting(folder, locale)
    run("generate")
    before = {locale: read_pages(folder, locale) for locale in words}

    for project in open_before_and_after_update(folder):
        project.generate()
        for locale, reviewed in words.items():
            pages = read_pages(folder, locale)
            assert len(reviewed) > 1000
            assert [word for word in reviewed if word not in pages and word in before[locale]] == []

    # That release had no message for the title.
    title = json.loads((documents / "en.json").read_text(encoding="utf-8"))["info"]["title"]
    assert [list_waiting(folder, locale) - waiting[locale] for locale in words] == [{title}, {title}]


def test_a_document_that_is_full_of_html(root, data, tmp_path):
    folder = tmp_path / "project"
    run = unpack_release(root, RELEASE, "apiglot", folder)
    run("init", ".", shutil.copy(data / "translated/freee-invoice.ja.yaml", folder), "--locales", "ja,de")
    markers = {}
    for catalog in open_catalogs(folder, "de"):
        for entry in catalog:
            entry.msgstr = JAPANESE.sub(lambda word: markers.setdefault(word[0], f"Ü{len(markers)}ü"), entry.msgid)
        catalog.save()
    prose = " ".join(MARKUP.sub(" ", entry.msgstr) for entry in list_entries(folder, "de"))
    reviewed = set(re.findall(r"Ü\d+ü", prose))

    for project in open_before_and_after_update(folder):
        project.generate(locales=["de"])
        assert len(reviewed) > 300
        assert reviewed - set(re.findall(r"Ü\d+ü", read_pages(folder, "de"))) == set()

    # That release had no message for the title.
    assert [msgid for msgid in list_waiting(folder, "de") if JAPANESE.search(msgid)] == ["freee請求書 API"]
