"""`check` skips the texts that it has seen, and its findings are those of a run without a cache."""

import os
import random
import shutil
from functools import partial

import polib
import pytest
import yaml
from apiglot import Project
from apiglot.cache import read_entry, write_entry

from tests.site.projects import contents, write_files

SEED = int(os.environ.get("APIGLOT_BUILD_SEED", "1"))
CATALOG = "locales/uk/LC_MESSAGES/light.po"
GLOSSARY = "locales/uk/glossary.csv"
GUIDE = "docs/uk/guides/care.md"
ENGLISH_GUIDE = "docs/en/guides/care.md"
PARTIAL = "docs/uk/_partials/own/see.md"
TEXTS = {
    "watts": ("The power of the bulb.", "Потужність лампочки."),
    "glow": ("It is weak at night.", "`glow` вночі слабке."),
    "mode": ("Use Dim to save oil.", "Щоб заощадити олію, оберіть тьмяний режим."),
    "wick": ("The wick burns until stopAfter.", "Ґніт горить до кінця."),
    "shade": ("The shade covers the flame on all of its sides, and keeps the wind away.", "Абажур вкриває вогонь."),
}
"""The description and the translation of each field."""
SPARE = "Spare part {} lies in the drawer under the table, beside the box of matches."
LONG_SPARE = "Запасна частина {} лежить у шухляді під столом, поруч із коробкою сірників."
SHORT_SPARE = "Частина {} у шухляді столу."
SPARES = range(100, 130)
"""Enough translations to set the usual length."""
FILES = {
    "apiglot.yml": "locales: [en, uk]\nlayout: full\nchecks: {house_style: false}\n",
    GLOSSARY: "en,pos,term,stems,forbidden,unless,note\nbulb,noun,лампочка,лампочк,жарівк,,\n",
    ENGLISH_GUIDE: "# Care\n\nWash the bulb.\n",
    GUIDE: (
        "# Догляд\n\nПомийте жарівку.\n\n[Потужність](../reference/light/lamp-v1.md#Lamp.spec-watts)\n\n"
        '--8<-- "uk/_partials/own/see.md"\n'
    ),
    PARTIAL: "[Головна](../index.md)\n",
    "templates/parts/note.md.j2": '{{ _("Ask the lamp team.") }}\n',
}


def write_crd(path):
    descriptions = {name: english for name, (english, _) in TEXTS.items()}
    descriptions |= {f"spare{number}": SPARE.format(number) for number in SPARES}
    crd = yaml.safe_load(path.read_text("utf-8"))
    spec = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]
    spec["properties"] = {name: {"type": "string", "description": text} for name, text in descriptions.items()}
    spec["properties"]["mode"]["enum"] = ["Bright", "Dark"]
    path.write_text(yaml.safe_dump(crd), "utf-8")


def translate(project, translations):
    catalog = polib.pofile(str(project / CATALOG), wrapwidth=0)
    for msgid, msgstr in translations.items():
        catalog.find(msgid).msgstr = msgstr
    catalog.save()


def translate_spares(pattern, project):
    translate(project, {SPARE.format(number): pattern.format(number) for number in SPARES})


def sync(project):
    Project.load(project).import_and_update(if_present=True)


@pytest.fixture(scope="module")
def original(tmp_path_factory, root):
    folder = tmp_path_factory.mktemp("lamps") / "project"
    Project.create(folder, locales=("en", "uk"))
    write_files(folder, FILES)
    crd = shutil.copy(root / "tests/specs/lamp.yaml", folder / "lamp.yaml")
    write_crd(crd)
    Project.load(folder).import_and_update(crd)
    translate(folder, dict(TEXTS.values()))
    translate_spares(LONG_SPARE, folder)
    sync(folder)
    return folder


@pytest.fixture
def project(original, tmp_path):
    folder = copy_without_cache(original, tmp_path / "project")
    sync(folder)
    return folder


def copy_without_cache(project, copy):
    shutil.rmtree(copy, ignore_errors=True)
    return shutil.copytree(project, copy, ignore=shutil.ignore_patterns(".apiglot"))


def replace_text(path, old, new, project):
    text = (project / path).read_text("utf-8")
    assert old in text
    (project / path).write_text(text.replace(old, new), "utf-8")


def edit_source(old, new, project):
    replace_text("lamp.yaml", old, new, project)
    sync(project)


def exchange_fields(project):
    """The names of the API and the catalog stay the same, and only the paths of two messages change."""
    for old, new in (("glow:", "other:"), ("watts:", "glow:"), ("other:", "watts:")):
        replace_text("lamp.yaml", old, new, project)
    Project.load(project).import_sources()


def edit(path, old, new):
    return partial(replace_text, path, old, new)


EDITS = {
    "translation": (edit(CATALOG, "Потужність лампочки.", "Потужність 40 лампочок."), "number-different"),
    "position of an entry": (edit(CATALOG, 'msgid ""\n', '# A note.\nmsgid ""\n'), "length-unusual"),
    "other translations": (partial(translate_spares, SHORT_SPARE), "length-unusual"),
    "path of a message": (exchange_fields, "code-different"),
    "enum of a field": (partial(edit_source, "- Dark", "- Dim"), "value-different"),
    "name in the API": (partial(edit_source, "spare100:", "stopAfter:"), "identifier-missing"),
    "glossary": (edit(GLOSSARY, "bulb,", "flame,noun,пломінь,пломін,вогон,,\nbulb,"), "term-forbidden"),
    "setting": (edit("apiglot.yml", "house_style: false", "house_style: true"), "term-missing"),
    "guide": (edit(GUIDE, "# Догляд", "# Догляд за жарівкою"), "term-forbidden"),
    "English guide": (edit(ENGLISH_GUIDE, "Wash the bulb.", "Wash it."), "term-forbidden"),
    "link": (edit(GUIDE, "lamp-v1.md", "lamp-v2.md"), "link-broken"),
    "anchor": (edit("docs/uk/reference/light/lamp-v1.md", "{#Lamp.spec-watts}", "{#other}"), "link-broken"),
    "partial": (edit(PARTIAL, "../index.md", "../none.md"), "link-broken"),
    "template": (edit("templates/parts/note.md.j2", "lamp team", "light team"), "catalog-stale"),
}
"""An edit of each input of the cached checks, and a check whose findings it changes."""


def select(findings, check):
    return [finding for finding in findings if finding.check == check]


@pytest.mark.slow
@pytest.mark.parametrize("name", EDITS)
def test_an_edit_of_any_input_changes_the_findings_as_it_does_without_a_cache(project, tmp_path, name):
    apply_edit, check = EDITS[name]
    before = Project.load(project).check()

    apply_edit(project)

    after = Project.load(project).check()
    assert Project.load(copy_without_cache(project, tmp_path / "cold")).check() == after
    assert select(before, check) != select(after, check)


@pytest.mark.fuzz
@pytest.mark.repeats("test_an_edit_of_any_input_changes_the_findings_as_it_does_without_a_cache")
def test_findings_are_the_same_without_a_cache_after_each_of_many_edits(project, tmp_path):
    chance = random.Random(SEED)
    Project.load(project).check()
    for name in chance.sample(sorted(EDITS.keys() - {"anchor"}), 8):
        apply_edit, _ = EDITS[name]
        apply_edit(project)
        if chance.random() < 0.5:
            sync(project)

        cold = copy_without_cache(project, tmp_path / "cold")
        assert Project.load(cold).check() == Project.load(project).check(), name


def mark_stored_results(project):
    """Give each stored result a problem, which only a text that is checked again can lose."""
    Project.load(project).check()
    hits, links = read_entry(project, "hits-uk", dict), read_entry(project, "links", dict)
    write_entry(project, "hits-uk", {key: [("english-left", "warning", "From the cache.", 0, 0)] for key in hits})
    write_entry(project, "links", {key: {**page, "targets": ["from-the-cache.md"]} for key, page in links.items()})


def test_only_edited_texts_are_checked_again(project):
    mark_stored_results(project)
    translate(project, {SPARE.format(100): SHORT_SPARE.format(100)})
    sync(project)

    findings = Project.load(project).check()

    reused = [finding for finding in findings if finding.advice == "From the cache."]
    translated = {entry.msgid for entry in polib.pofile(str(project / CATALOG)).translated_entries()}
    assert {SPARE.format(100)} == translated - {finding.msgid for finding in reused}
    assert GUIDE in {finding.file for finding in reused}
    pages = {f"docs/{path}" for path in contents(project / "docs") if path.endswith(".md") and "_partials" not in path}
    marked = {finding.file for finding in findings if finding.advice.startswith("from-the-cache.md")}
    assert {"docs/uk/reference/light/lamp-v1.md"} == pages - marked


def test_results_of_texts_that_are_gone_are_dropped(project):
    Project.load(project).check()
    stored = len(read_entry(project, "hits-uk", dict))
    translate(project, {"The power of the bulb.": "Сила лампочки."})

    Project.load(project).check()

    assert stored == len(read_entry(project, "hits-uk", dict))


def test_sync_and_check_take_the_labels_of_unchanged_templates_from_the_cache(project):
    labels = read_entry(project, "labels", dict)
    labels["messages"][0]["msgid"] = "From the cache."
    write_entry(project, "labels", labels)

    stale = [finding.file for finding in select(Project.load(project).check(), "catalog-stale")]
    sync(project)

    assert "locales/ui.pot" in stale
    assert "From the cache." in (project / "locales/ui.pot").read_text("utf-8")


def test_check_creates_no_cache(original, tmp_path):
    project = copy_without_cache(original, tmp_path / "clone")
    before = contents(project)

    Project.load(project).check()

    assert before == contents(project)
    assert not (project / ".apiglot").exists()
