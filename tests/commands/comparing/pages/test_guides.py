"""The page diff of the guides that are translated in a PO file."""

import json
import shutil

import lxml.html
import pytest

from tests.commands.comparing.pages.lamps import commit, list_pages, list_words, run
from tests.i18n.catalog_guides import create_guides, edit_guides, open_catalog, translate, write_guides
from tests.support.git_commands import git
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

RETRY, REFUND, WAITS = "You can safely retry a payment.", "We refund lost parcels.", "A parcel waits for 3 days."
FEES = f"# Fees\n\n{RETRY}\n\n## Refunds\n\n{REFUND}\n\n{WAITS}\n\n```sh\npay --now\n```\n"
UKRAINIAN = {"Fees": "Тарифи", RETRY: "Платіж можна безпечно повторити.", WAITS: "Посилка чекає 3 дні."}
PAGE = "guides/fees.md"


@pytest.fixture(scope="module")
def pristine(tmp_path_factory):
    project = create_guides(tmp_path_factory.mktemp("guides"), {"fees.md": FEES}, ("en", "uk", "ko"))
    translate(project, UKRAINIAN)
    git(project, "init", "-q")
    commit(project)
    return project


@pytest.fixture
def project(pristine, tmp_path):
    return shutil.copytree(pristine, tmp_path / "project")


def print_report(project, report_format, exit_code=0):
    result = run(project, "diff", "HEAD", "--format", report_format)
    assert exit_code == result.exit_code, result.output
    return result.stdout


def read_report(project, exit_code=0):
    return json.loads(print_report(project, "json", exit_code))


def list_edits(diff, locale):
    return [list_words(passage) for passage in diff["passages"] if passage["locale"] == locale]


def count_work(report, locale):
    """Return the numbers of outdated, new and unused messages."""
    impacts = [impact for impact in report["translations"] if impact["locale"] == locale]
    return tuple(sum(impact[state]["messages"] for impact in impacts) for state in ("fuzzy", "new", "gone"))


@pytest.mark.parametrize("edit", [write_guides, edit_guides], ids=["before-sync", "after-sync"])
def test_reworded_new_and_removed_blocks_are_shown_and_counted(project, edit):
    reworded = FEES.replace("safely", "never").replace("We refund", "We never refund").replace(f"{WAITS}\n\n", "")
    edit(project, {"fees.md": f"{reworded}\nAsk at the desk.\n", "maps.md": "# Maps\n\nLockers are green.\n"})

    report = read_report(project)

    diff = report["page_diff"]
    pages = [(PAGE, "changed"), ("guides/maps.md", "added")]
    assert {(locale, *page, "guide") for locale in ("en", "uk", "ko") for page in pages} == list_pages(diff)
    english = [passage for passage in diff["passages"] if passage["locale"] == "en"]
    assert [(RETRY, RETRY.replace("safely", "never")), (REFUND, "We never refund lost parcels.")] == [
        (passage["before"], passage["after"]) for passage in english if "never" in passage["after"]
    ]
    assert any(WAITS in passage["before"] for passage in english)
    assert "Ask at the desk." == english[-1]["after"]
    assert ("Refunds", 13) == (english[-1]["places"][0]["label"], english[-1]["places"][0]["line"])
    assert list_edits(diff, "en") == list_edits(diff, "ko")
    outdated = next(change for change in diff["translations"] if change["previous_english"] == RETRY)
    assert ("uk", "outdated", ["guide"]) == (outdated["locale"], outdated["state"], outdated["causes"])
    assert ["Maps", "Lockers are green."] == diff["added"][0]["passages"]
    assert 5 == sum(count_work(report, "uk")[:2]) == count_work(report, "ko")[1]
    assert [] == diff["problems"] == diff["not_compared"]


def test_each_report_has_the_edit_of_an_untranslated_block_once(project):
    edit_guides(project, {"fees.md": FEES.replace("We refund", "We never refund")})

    assert 1 == print_report(project, "text").count("{+never +}")
    assert 1 == print_report(project, "markdown").count("<ins>never </ins>")
    (card,) = lxml.html.fromstring(print_report(project, "html")).xpath("//section[@id='pages']//article")
    assert ("en uk ko", "guide") == (card.get("data-locale"), card.get("data-causes"))


def test_the_comment_summarizes_a_long_guide(project):
    sections = "".join(f"## Zone {number}\n\n{'A courier comes every day. ' * 20}{number}\n\n" for number in range(40))
    write_guides(project, {"zones.md": f"# Zones\n\n{sections}"})

    comment = print_report(project, "markdown")

    assert len(comment) < 3000
    assert "76 more blocks" in comment
    assert "Zone 39" in print_report(project, "html")


def test_no_report_quotes_a_text_inside_a_condition(project):
    hidden = "{% if internal %}\n\n## Zebra plan\n\nZebra is the code name.\n\n{% endif %}\n"
    reworded = FEES.replace(WAITS, "{% if internal %}\n\nA parcel waits for 3 Zebra days.\n\n{% endif %}")
    write_guides(project, {"fees.md": f"{reworded}\n{hidden}", "plans.md": hidden})

    reports = [print_report(project, report_format) for report_format in ("markdown", "html", "json")]

    assert not any("Zebra" in report for report in reports)
    (skipped,) = json.loads(reports[-1])["page_diff"]["not_compared"]
    assert "fees.md" in skipped["what"]
    assert "conditions" in skipped["explanation"]


def test_the_implied_title_of_a_new_note_is_neither_work_nor_an_unreviewed_translation(project):
    edit_guides(project, {"fees.md": f"{FEES}\n!!! note\n    Ask at the desk.\n"})

    summary = print_report(project, "text")

    assert "uk: 1 (4 words) to translate" in summary
    assert "unreviewed" not in summary
    assert "outside the page diff" not in summary


def test_equal_words_in_two_new_guides_count_until_each_is_translated(project):
    edit_guides(project, {"a.md": "# Next steps\n", "b.md": "# Next steps\n"})
    catalog = open_catalog(project)
    catalog.find("Next steps").msgstr = "Що далі"
    catalog.save()

    report = read_report(project)

    assert [(0, 1, 0), (0, 2, 0)] == [count_work(report, "uk"), count_work(report, "ko")]


def test_a_correction_changes_the_page_of_its_language_only(project):
    translate(project, {WAITS: "Посилка лежить 3 дні."})

    diff = read_report(project)["page_diff"]

    assert {("uk", PAGE, "changed", "translation")} == list_pages(diff)
    assert [[("removed", "чекає"), ("added", "лежить")]] == list_edits(diff, "uk")


def test_a_refused_translation_has_its_text_and_its_reason(project):
    translate(project, {RETRY: f"<b>{UKRAINIAN[RETRY]}", REFUND: "Ми повертаємо <i>кошти."})

    diff = read_report(project)["page_diff"]

    (lost,) = diff["translations"]
    assert ("lost", f"<b>{UKRAINIAN[RETRY]}", None) == (lost["state"], lost["refused"], lost["after"])
    assert ["markup-added"] == [finding["name"] for finding in lost["findings"]]
    (never_shown,) = diff["not_compared"]
    assert "refused" == never_shown["reason"]
    assert "markup-added" in never_shown["explanation"]


def test_a_deleted_translation_still_fails(project):
    translate(project, {RETRY: ""})

    (problem,) = read_report(project, exit_code=1)["page_diff"]["problems"]

    assert ("translation-lost", "error") == (problem["rule"], problem["level"])


def test_a_renamed_guide_shows_only_its_edits_and_asks_for_sync(project):
    renamed = "---\nredirect_from: [fees.md]\n---\n" + FEES.replace("We refund", "We never refund")
    write_guides(project, {"fees.md": None, "prices.md": renamed})
    before_sync = read_report(project)
    run(project, "sync")

    report = read_report(project)

    assert ["unsynced"] == [skipped["reason"] for skipped in before_sync["page_diff"]["not_compared"]]
    diff = report["page_diff"]
    assert [[("added", "never")]] == list_edits(diff, "en") == list_edits(diff, "uk")
    assert "uk/guides/prices/" in [page["redirect"] for page in diff["pages"]]
    assert [] == diff["added"] == diff["not_compared"]
    assert (0, 1, 1) == count_work(report, "uk") == count_work(before_sync, "uk")


def test_a_changed_code_sample_is_named_and_a_language_with_its_own_file_is_unchanged(project):
    write(project, {"docs/ko/guides/fees.md": "# 요금\n"})
    run(project, "sync")
    commit(project)
    write_guides(project, {"fees.md": FEES.replace("--now", "--later")})

    diff = read_report(project)["page_diff"]

    assert {("en", PAGE, "changed", "guide"), ("uk", PAGE, "changed", "guide")} == list_pages(diff)
    (skipped,) = [skipped for skipped in diff["not_compared"] if skipped["reason"] == "handwritten"]
    assert "docs/en/guides/fees.md" == skipped["what"]
    assert "code samples" in skipped["explanation"]


def test_no_report_quotes_the_target_of_a_linked_guide(project, tmp_path):
    write(tmp_path, {"notes.md": "# Notes\n\nThe merger is in May.\n"})
    (project / "docs/en/guides/notes.md").symlink_to(tmp_path / "notes.md")

    assert "merger" not in print_report(project, "json")
