"""A model-written entry is fuzzy, and published with a notice until a person removes the flag."""

import json
import re
import shutil
import subprocess

import polib
import pytest
from apiglot import Project
from apiglot.bundled import bundled_path
from apiglot.commands.translating.reviewing import publish_copies
from apiglot.i18n.merging.provenance import record_model_written
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.files import format_po, read_po
from apiglot.i18n.po.formats import FORMAT, PO_FORMAT_HEADER
from apiglot.i18n.review.built_in_review import make_copy
from msgspec.structs import replace

from tests.i18n.projects import edit_entry, read_entries
from tests.support.git_commands import git
from tests.support.small_sources import snapshot

MODEL = "model/kitchen/kettle-v1.yaml"
_, PO_FORMAT = PO_FORMAT_HEADER
CATALOG = "locales/uk/LC_MESSAGES/kitchen.po"
ENGLISH, UKRAINIAN = "A kettle boils water.", "Чайник кипʼятить воду."
DOUBT = "# Doubtful: it only warms the water\n"
KETTLE = f"""\
group: kitchen.example.com
version: v1
kind: Kettle
plural: kettles
scope: Cluster
definitions:
- name: com.example.kitchen.v1.Kettle
  description: {ENGLISH}
"""


@pytest.fixture
def kitchen(tmp_path):
    (tmp_path / MODEL).parent.mkdir(parents=True)
    (tmp_path / MODEL).write_text(KETTLE)
    (tmp_path / "model/api.yaml").write_text("format: 6\ntitle: Kitchen\n")
    (tmp_path / "apiglot.yml").write_text("locales: [en, uk]\n")
    Project.load(tmp_path).update_catalogs()
    catalog = read_po((tmp_path / CATALOG).read_bytes(), CATALOG, "kitchen", "uk")
    translated = catalog.mapped(lambda entry: record_model_written(replace(entry, msgstr=UKRAINIAN)))
    (tmp_path / CATALOG).write_text(format_po(translated), encoding="utf-8")
    Project.load(tmp_path).update_catalogs()
    git(tmp_path, "init", "-q")
    git(tmp_path, "add", "-A")
    git(tmp_path, "commit", "-qm", "Start")
    return tmp_path


def edit(file, old, new):
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new), encoding="utf-8")


def look_up(folder, english=ENGLISH):
    shown = Project.load(folder).languages.translations("uk").lookup(english)
    return shown.text, shown.origin


def count_reviewed(folder):
    return Project.load(folder).stats().coverage[0].total.reviewed


def read_table(apiglot, folder):
    """Return the filled cells of the report's row for Ukrainian."""
    lines = apiglot("--project", folder, "diff", "HEAD", "--format", "markdown").stdout.splitlines()
    start = next(number for number, line in enumerate(lines) if line.startswith("| translations"))
    head, row = ([cell.strip() for cell in lines[start + offset].split("|")[2:]] for offset in (0, 2))
    return {column: cell for column, cell in zip(head, row, strict=True) if cell not in {"", "0"}}


def test_an_update_keeps_the_text_published_and_unreviewed(kitchen):
    before = snapshot(kitchen / "locales")

    Project.load(kitchen).update_catalogs(fix=True)

    assert before == snapshot(kitchen / "locales")
    assert (UKRAINIAN, "built-in") == look_up(kitchen)
    assert 0 == count_reviewed(kitchen)


def test_gettext_counts_the_entry_as_work(kitchen):
    assert [ENGLISH] == [entry.msgid for entry in polib.pofile(str(kitchen / CATALOG)).fuzzy_entries()]


def test_stats_count_the_entry_as_a_fuzzy_draft(kitchen):
    total = Project.load(kitchen).stats().coverage[0].total

    assert (1, 1, total.translated_words) == (total.fuzzy, total.drafts, total.covered_words)


@pytest.mark.usefixtures("all_labels")
def test_a_review_of_the_labels_adds_those_that_the_pages_show(kitchen):
    Project.load(kitchen).update_catalogs(review=["ui"])

    labels = read_entries(kitchen, "uk", "ui")
    assert "draft" == labels["Fields"].state
    assert "Try it" not in labels
    assert not Project.load(kitchen).update_catalogs().plan


@pytest.mark.parametrize(("text", "outcome"), [(UKRAINIAN, "approved"), ("Чайник гріє воду.", "corrected")])
def test_the_review_of_an_unpublished_draft_is_reported(kitchen, apiglot, text, outcome):
    edit(kitchen / CATALOG, ", model-written.", " by tiny.")
    git(kitchen, "commit", "-qam", "Withdraw")

    edit_entry(kitchen, "uk", ENGLISH, "kitchen", msgstr=text, flags=())

    assert {outcome: "1"} == read_table(apiglot, kitchen)


def test_a_correction_stays_on_its_page_and_counts_once_the_flag_is_removed(kitchen, apiglot):
    edit(kitchen / CATALOG, "кипʼятить", "гріє")
    for _ in range(2):
        assert (("Чайник гріє воду.", "built-in"), 0) == (look_up(kitchen), count_reviewed(kitchen))
        Project.load(kitchen).update_catalogs()

    edit(kitchen / CATALOG, "#, fuzzy\n", "")

    assert (("Чайник гріє воду.", "project"), 1) == (look_up(kitchen), count_reviewed(kitchen))
    assert {"corrected": "1"} == read_table(apiglot, kitchen)
    assert 0 == apiglot("--project", kitchen, "check", "--only", "catalogs").exit_code


def test_deleting_the_comments_approves_nothing_and_withdraws_nothing(kitchen, apiglot):
    file = kitchen / CATALOG
    file.write_text(re.sub(r"(?m)^# .*\n", "", file.read_text(encoding="utf-8")), encoding="utf-8")

    assert (UKRAINIAN, "built-in") == look_up(kitchen)
    assert 0 == apiglot("--project", kitchen, "check", "--only", "catalogs").exit_code


def test_a_withdrawn_draft_stays_unpublished_when_a_platform_drops_the_comments(kitchen):
    file = kitchen / CATALOG
    edit(file, "\n#. ", f"\n{DOUBT}#. ")
    Project.load(kitchen).update_catalogs()

    file.write_text(re.sub(r"(?m)^# .*\n", "", file.read_text(encoding="utf-8")), encoding="utf-8")

    for _ in range(2):
        assert (ENGLISH, "") == look_up(kitchen)
        Project.load(kitchen).update_catalogs()
    assert UKRAINIAN in file.read_text(encoding="utf-8")


def test_a_draft_is_listed_again_when_its_doubt_ends(kitchen):
    listing = kitchen / "locales/uk/model-written.txt"
    listed = listing.read_bytes()

    for old, new in (("\n#. ", f"\n{DOUBT}#. "), (DOUBT, "")):
        edit(kitchen / CATALOG, old, new)
        Project.load(kitchen).update_catalogs()

    assert (listed, (UKRAINIAN, "built-in")) == (listing.read_bytes(), look_up(kitchen))


def test_an_outdated_entry_is_left_out_and_listed_before_the_unreviewed_ones(kitchen, apiglot):
    edit(
        kitchen / MODEL, ENGLISH, f"{ENGLISH}\n  fields:\n  - {{name: lid, type: string, description: The lid is on.}}"
    )
    Project.load(kitchen).update_catalogs()
    draft = record_model_written(PoEntry(msgid="The lid is on.", msgstr="Кришка на місці."))
    edit_entry(kitchen, "uk", draft.msgid, "kitchen", msgstr=draft.msgstr, flags=draft.flags, notes=draft.notes)
    edit(kitchen / MODEL, "is on", "is off")

    synced = apiglot("--project", kitchen, "sync").stderr
    listed = apiglot("--project", kitchen, "update", "--review", "Kettle").stderr
    first, *_ = apiglot("--project", kitchen, "stats", "--next", "5").stdout.splitlines()

    assert ("The lid is off.", "") == look_up(kitchen, "The lid is off.")
    assert re.search(rf"uk: 1 outdated translation to update.*\n  {CATALOG}:\d+: The lid is off.\n", synced)
    assert (synced.count("outdated"), synced.count("draft")) == (1, 0)
    assert listed.index("The lid is off.") < listed.index(ENGLISH)
    assert first.endswith("The lid is off.")


@pytest.mark.parametrize(
    ("flags", "text", "expected"),
    [
        ("", UKRAINIAN, (UKRAINIAN, "built-in")),
        ("", "Чайник гріє воду.", ("Чайник гріє воду.", "project")),
        ("#, fuzzy\n", UKRAINIAN, (ENGLISH, "")),
    ],
    ids=["as written", "corrected", "flagged"],
)
def test_an_entry_of_format_7_keeps_its_state(kitchen, flags, text, expected):
    (stored,) = polib.pofile(str(kitchen / CATALOG))
    provenance = "Written for English {}; text {}, model-written.".format(*re.findall(r":(\w{8})", stored.tcomment))
    changes = {stored.tcomment: provenance, "#, fuzzy\n": flags, UKRAINIAN: text}
    for old, new in (*changes.items(), (f"Format: {PO_FORMAT}", "Format: 7")):
        edit(kitchen / CATALOG, old, new)
    (kitchen / "locales/uk/model-written.txt").unlink()

    for _ in range(2):
        assert expected == look_up(kitchen)
        Project.load(kitchen).update_catalogs()

    (stored,) = polib.pofile(str(kitchen / CATALOG))
    assert (text, expected[1] != "project") == (stored.msgstr, stored.fuzzy)


@pytest.mark.parametrize(("number", "origin"), [(6, "built-in"), (7, "built-in"), (PO_FORMAT, "project")])
def test_a_missing_flag_approves_nothing_in_a_stale_file_of_an_earlier_format(kitchen, number, origin):
    file = kitchen / CATALOG
    file.write_text(re.sub(r"(?m)^#.*\n", "", file.read_text(encoding="utf-8")), encoding="utf-8")
    edit(file, f"Format: {PO_FORMAT}", f"Format: {number}")

    for _ in range(2):
        assert (UKRAINIAN, origin) == look_up(kitchen)
        Project.load(kitchen).update_catalogs()


@pytest.mark.gettext
@pytest.mark.skipif(not shutil.which("msgmerge"), reason="needs GNU gettext")
@pytest.mark.parametrize("english", [ENGLISH, "A kettle boils no water."])
def test_a_draft_that_msgmerge_gives_to_other_english_is_not_published(kitchen, english):
    edit(kitchen / MODEL, ENGLISH, english)
    Project.load(kitchen).update_catalogs()
    git(kitchen, "restore", CATALOG)
    subprocess.run(["msgmerge", "-q", "-o", CATALOG, CATALOG, "locales/kitchen.pot"], cwd=kitchen, check=True)

    for _ in range(2):
        assert ((UKRAINIAN, "built-in") if english == ENGLISH else (english, "")) == look_up(kitchen, english)
        Project.load(kitchen).update_catalogs()


@pytest.mark.parametrize(
    "selector", ["Kettle", UKRAINIAN, "term:water", "https://example.com/uk/reference/kitchen/kettle-v1/#Kettle"]
)
def test_review_lists_the_entry_and_accept_approves_it(kitchen, apiglot, selector):
    listed = apiglot("--project", kitchen, "update", "--locale", "uk", "--review", selector).stderr
    assert "1 draft to review" in listed
    assert f"{CATALOG}:" in listed
    assert (UKRAINIAN, "built-in") == look_up(kitchen)

    apiglot("--project", kitchen, "update", "--locale", "uk", "--accept", selector)

    assert (UKRAINIAN, "project") == look_up(kitchen)
    assert {"approved": "1"} == read_table(apiglot, kitchen)


def test_a_rewording_is_reported_as_work_until_it_is_translated(kitchen, apiglot):
    edit(kitchen / MODEL, "boils", "heats")
    Project.load(kitchen).update_catalogs()
    assert {"outdated": "1", "to translate": "1 (4 words)"} == read_table(apiglot, kitchen)

    edit(kitchen / CATALOG, "#, fuzzy\n", "")

    assert (UKRAINIAN, "project") == look_up(kitchen, "A kettle heats water.")
    assert {"changed": "1"} == read_table(apiglot, kitchen)


@pytest.mark.parametrize("detour", ["A kettle heats water.", "A Kettle boils water", "''"])
def test_a_change_of_the_english_and_its_reversal_approve_nothing(kitchen, detour):
    for old, new in ((ENGLISH, detour), (detour, ENGLISH)):
        edit(kitchen / MODEL, old, new)
        Project.load(kitchen).update_catalogs()
        assert 0 == count_reviewed(kitchen)

    assert (UKRAINIAN, "built-in") == look_up(kitchen)


@pytest.mark.parametrize(("addition", "count"), [("", 0), ("{{ _('Operations') }}", 0), ("{{ _('Ask me.') }}", 1)])
def test_only_a_new_label_of_a_template_is_work(kitchen, apiglot, addition, count):
    (kitchen / "templates").mkdir()
    template = bundled_path("templates", "resource.md.j2").read_text(encoding="utf-8")
    (kitchen / "templates/resource.md.j2").write_text(f"{template}\n{addition}\n", encoding="utf-8")

    report = json.loads(apiglot("--project", kitchen, "diff", "HEAD", "--format", "json").stdout)

    assert count == sum(impact["new"]["messages"] for impact in report["translations"])


@pytest.mark.slow
def test_a_copy_of_the_repository_in_format_6_stays_translated_and_labelled(tmp_path):
    for name in ("model", "locales"):
        shutil.copytree(bundled_path(name), tmp_path / name)
    (tmp_path / "apiglot.yml").write_text("locales: [en, uk]\n")
    for file in tmp_path.glob("locales/uk/*/*.po"):
        edit(file, f"Format: {FORMAT if file.stem == 'archive' else PO_FORMAT}", "Format: 6")
    edit(tmp_path / "locales/uk/LC_MESSAGES/storage.po", '"Специфікація драйвера CSI."', '"Опис драйвера CSI."')

    for _ in range(2):
        (total,) = (each.total for each in Project.load(tmp_path).stats().coverage)
        assert (100, 1) == (total.percent, total.reviewed)
        Project.load(tmp_path).update_catalogs()


def test_a_translation_that_is_kept_after_a_correction_stays_model_written(kitchen):
    before, corrected = look_up(kitchen), "A kettle boils the water."
    edit(kitchen / MODEL, ENGLISH, corrected)

    Project.load(kitchen).update_catalogs(accept=[corrected])

    assert (look_up(kitchen, corrected), count_reviewed(kitchen)) == (before, 0)


def test_repeating_the_command_for_a_correction_approves_nothing(kitchen, apiglot):
    corrected = "A kettle boils the water."
    edit(kitchen / MODEL, ENGLISH, corrected)
    apiglot("--project", kitchen, "update", "--accept", corrected)
    before = (kitchen / CATALOG).read_bytes()

    repeated = apiglot("--project", kitchen, "update", "--accept", corrected)

    assert before == (kitchen / CATALOG).read_bytes()
    assert "add --locale" in repeated.stderr

    apiglot("--project", kitchen, "update", "--accept", corrected, "--accept", "uk")

    assert 1 == count_reviewed(kitchen)


def test_a_drafted_label_keeps_the_exemption_of_the_built_in_one():
    copy = make_copy(PoEntry(msgctxt="subresource", msgid="Attach"), "запущеного контейнера")

    (draft,) = publish_copies(Catalog(domain="ui", locale="uk", entries=(copy,)), {("uk", copy.key)}).entries

    assert draft.is_published_draft
    assert draft.has_note("apiglot-ignore: term-missing")
