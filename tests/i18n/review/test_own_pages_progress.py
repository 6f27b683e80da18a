"""`sync`, `stats`, `check` and the status page report the guides of `translations.pages` beside the reference."""

import shutil

import lxml.html
import pytest

from tests.i18n.guides import (
    FEES,
    UKRAINIAN,
    list_findings,
    make_guides,
    translate_entries,
    translate_text,
    write_translation,
)
from tests.i18n.projects import configure, edit_entry, read_entries, read_stats, run
from tests.support.small_sources import write

RETRY, WAITS = "You can safely retry a payment.", "A parcel waits for 3 days."


@pytest.fixture(scope="module")
def pristine(tmp_path_factory):
    return make_guides(tmp_path_factory.mktemp("progress"), "en,uk,ko")


@pytest.fixture
def project(pristine, tmp_path):
    return shutil.copytree(pristine, tmp_path / "project")


def translate_reference(project):
    for domain in ("light", "ui"):
        for msgid, entry in read_entries(project, "uk", domain).items():
            if not entry.has_text and "Has a built-in" not in entry.comment:
                edit_entry(project, "uk", msgid, domain, msgstr="Переклад.")


def test_sync_gives_both_shares_whether_or_not_it_changes_a_file(project):
    translate_entries(project, RETRY, WAITS)
    write(project, {"docs/en/guides/fees.md": f"{FEES}- Wait a while.\n"})

    changed, unchanged = run(project, "sync"), run(project, "sync")

    reference = read_stats(project, "uk")["total"]
    shares = f"uk: reference {100 * reference['translated_words'] // reference['words']}% translated, own pages 52%"
    assert f"{shares}; " in changed
    assert "own_pages.po (5)" in changed
    assert f"up to date; {shares}; " in unchanged


def test_a_finished_reference_does_not_hide_the_drafts_of_guides(project):
    translate_reference(project)
    translate_entries(project)
    edit_entry(project, "uk", RETRY, "own_pages", flags=("fuzzy",))

    assert "uk: reference 100% translated, own pages 70%; the rest needs review" in run(project, "sync")


def test_stats_counts_each_page_and_leaves_the_reference_as_it_was(project):
    write(project, {"docs/en/guides/maps.md": "# Maps\n"})
    run(project, "sync")
    translate_entries(project, RETRY, WAITS)

    stats, text = read_stats(project, "uk"), run(project, "stats", "--locale", "uk")
    configure(project, translations={})
    without = read_stats(project, "uk")

    total, pages = stats["own_pages"]["total"], stats["own_pages"]["pages"]
    assert (total["translated"], total["messages"], total["translated_words"], total["words"]) == (2, 7, 12, 21)
    assert {name: counts["translated"] for name, counts in pages.items()} == {"guides/fees.md": 2, "guides/maps.md": 0}
    assert {"name": "pages", "messages": 5, "words": 9} in stats["steps"]
    rows = [line.split() for line in text.partition("Your own pages in own_pages.po")[2].splitlines()]
    assert rows[2:4] == [
        ["all", "pages", "57", "%", "57", "%", "21", "0"],
        ["guides/fees.md", *["60", "%", "60", "%", "20", "0"]],
    ]
    assert without["own_pages"] is None
    assert [stats[key] for key in ("total", "domains")] == [without[key] for key in ("total", "domains")]


def test_stats_counts_what_the_site_shows(project):
    """A reworded paragraph is English even before `sync`, and so is a translation with a link of its own."""
    translate_entries(project)
    edit_entry(project, "uk", WAITS, "own_pages", msgstr="Посилка чекає [3 дні](days.md).")
    write(project, {"docs/en/guides/fees.md": FEES.replace("safely", "never")})

    total = read_stats(project, "uk")["own_pages"]["total"]

    assert (total["translated"], total["messages"]) == (4, 6)


def test_the_guides_come_before_a_review_that_may_never_end(project):
    translate_reference(project)

    lines = run(project, "stats", "--locale", "uk", "--next", "6").splitlines()

    assert [line.rpartition(": ")[2] for line in lines] == list(UKRAINIAN)


def test_a_page_with_a_file_of_its_own_is_not_counted(project):
    write(
        project,
        {"docs/en/guides/fees.md": f"{FEES}\n!!! note\n    Ask.\n", "docs/en/guides/maps.md": "!!! note\n    Look.\n"},
    )
    write_translation(project, translate_text(FEES))
    run(project, "sync")

    assert list(read_stats(project, "uk")["own_pages"]["pages"]) == ["guides/maps.md"]
    assert list(read_stats(project, "ko")["own_pages"]["pages"]) == ["guides/fees.md", "guides/maps.md"]


def test_a_finding_names_the_page_and_the_line(project):
    front_matter = "---\nhide: [toc]\ndescription: It costs 5 coins.\n---\n\n"
    write(project, {"docs/en/guides/fees.md": front_matter + FEES.replace("safely ", "safely\n")})
    run(project, "sync")
    edit_entry(project, "uk", WAITS, "own_pages", msgstr="Посилка чекає 4 дні.")
    edit_entry(project, "uk", "It costs 5 coins.", "own_pages", msgstr="Це коштує 6 монет.")

    paths = {finding["path"] for finding in list_findings(project, "number-different")}

    assert paths == {"docs/en/guides/fees.md:3", "docs/en/guides/fees.md:11"}
    assert "at docs/en/guides/fees.md:11\n" in run(project, "check", "--only", "catalogs", code=None)


def test_the_findings_of_a_page_are_ignored_by_its_path(project):
    edit_entry(project, "uk", WAITS, "own_pages", msgstr="Посилка чекає 4 дні.")
    ignore = {"id": "number-different", "path": "docs/en/guides/fees.md", "reason": "It waits longer there."}
    configure(project, checks={"ignore": [ignore]})

    assert not list_findings(project, "number-different")


@pytest.mark.slow
def test_the_status_page_has_the_guides_and_min_coverage_ignores_them(project):
    write(project, {"docs/en/guides/secret.md": "# The merger\n", "docs/en/guides/a b#c.md": "# Maps\n"})
    run(project, "sync")
    translate_reference(project)
    translate_entries(project, RETRY, WAITS)
    configure(project, locales=["en", {"code": "uk", "min_coverage": 100}, {"code": "ko", "min_coverage": 100}])
    # Until the next `sync`, the catalogs still have this page.
    with (project / "mkdocs.yml").open("a") as settings:
        settings.write("draft_docs: secret.md\n")

    run(project, "build", "--locale", "en", "--strict")

    html = (project / "site/en/coverage/index.html").read_text("utf-8")
    section = lxml.html.fromstring(html).xpath("//h2[@id='guides']/following::tr")
    rows = [[cell.text_content() for cell in row] for row in section]
    assert ["Українська", "57%", "57%"] in rows
    assert ["guides/fees.md", "60%", "60%"] in rows
    assert ["guides/a b#c.md", "0%", "0%"] in rows
    assert "secret" not in html
    offered = lxml.html.parse(project / "site/en/index.html").xpath("//a/@hreflang")
    assert "uk" in offered
    assert "ko" not in offered
