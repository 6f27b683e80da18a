"""`stats` orders the work by what readers see."""

from unittest.mock import ANY

from apiglot import Project
from apiglot.commands.publishing.coverage import plan_progress
from apiglot.document.phrases import FIELD_DETAILS
from apiglot.files.writing import apply_plan
from apiglot.i18n.po.files import format_po, read_po
from apiglot.listing.copy_labels import ON_STATUS_PAGE, ORIGINAL_CHANGED
from apiglot.site.coverage import find_hidden_locales
from msgspec.structs import replace

from tests.i18n.projects import (
    DESCRIPTIONS,
    configure,
    edit_entry,
    invoke,
    make_project,
    read_stats,
    render_page,
    run,
    write_crd,
)

UNCOUNTED = {"name": "unused", "messages": len((FIELD_DETAILS, ORIGINAL_CHANGED, *ON_STATUS_PAGE)), "words": ANY}
"""The optional title below a tree, and the labels that every site lists so that its first guide outdates no catalog."""


def test_a_new_language_starts_with_a_small_part_of_the_words(tmp_path):
    stats = read_stats(make_project(tmp_path, "en,pl"), "pl")
    words = {step["name"]: step["words"] for step in stats["steps"] if step != UNCOUNTED}

    assert list(words) == ["labels", "summaries", "fields", "theme", "operations"]
    assert sum(words.values()) == stats["total"]["words"]
    assert words["labels"] + words["summaries"] < stats["total"]["words"] / 4


def test_next_gives_the_lines_of_the_remaining_messages(lamps):
    edit_entry(lamps, "uk", DESCRIPTIONS["colour"], msgstr="Колір лампочки.")

    rows = [line.split(":") for line in run(lamps, "stats", "--locale", "uk", "--next", "2").splitlines()]

    lines = [(lamps / file).read_text(encoding="utf-8").split("\n")[int(line) - 1] for file, line, _ in rows]
    assert lines == ['msgid "Light"', f'msgid "{DESCRIPTIONS["delay"]}"']


def test_a_language_is_finished_without_the_labels_that_its_site_does_not_show(tmp_path, root):
    project = tmp_path / "project"
    invoke("init", project, "--locales", "en,vi")
    run(project, "import", root / "docs/en/guides/greenhouse.yaml")
    run(project, "update")
    configure(project, locales=[{"code": "en"}, {"code": "vi", "min_coverage": 100}])
    stats = read_stats(project, "vi", "--next", "9999")
    needed = {(each["msgctxt"], each["msgid"]) for each in stats["next"][: stats["total"]["messages"]]}

    def fill(entry):
        return replace(entry, msgstr=f"Dịch {entry.msgid_plural or entry.msgid}") if entry.key in needed else entry

    for file in project.glob("locales/vi/LC_MESSAGES/*.po"):
        file.write_bytes(format_po(read_po(file.read_bytes(), "", "").mapped(fill)).encode())
    apply_plan(plan_progress(Project.load(project)), project)

    stats = read_stats(project, "vi")
    assert stats["steps"] == [UNCOUNTED]
    assert stats["total"]["translated_words"] == stats["total"]["words"]
    assert find_hidden_locales(project) == frozenset()


def test_the_words_of_a_type_can_be_translated(lamps):
    crd = write_crd(lamps, {"colour": "The colours."})
    indent = "\n" + " " * 16
    items = f"type: array{indent}items: {{x-kubernetes-int-or-string: true}}"
    crd.write_text(crd.read_text().replace("type: string", items))
    run(lamps, "import", crd)
    run(lamps, "update")

    assert "`IntOrString (integer or string) array`" in render_page(lamps, "en")
    assert "`масив IntOrString (ціле число або рядок)`" in render_page(lamps, "uk")


def test_the_title_of_a_link_comes_after_the_summaries(lamps):
    link = "https://kubernetes.io/docs/concepts/lighting/"
    run(lamps, "import", write_crd(lamps, {"colour": f"The colour. More info: {link}"}), "--update")

    stats = read_stats(lamps, "pt-BR", "--next", "9999")

    position = next(number for number, each in enumerate(stats["next"]) if each["msgctxt"] == "kubernetes.io")
    assert position >= sum(step["messages"] for step in stats["steps"][:2])
