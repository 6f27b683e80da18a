"""The guides in `translations.pages` go through the same loop as the reference."""

import json
from contextlib import suppress
from subprocess import CalledProcessError

import pytest

from tests.i18n.catalog_guides import (
    create_guides,
    edit_guides,
    find_entry,
    list_shown,
    open_catalog,
    translate,
    write_guides,
)
from tests.i18n.projects import configure, po_file, run, run_in_thread
from tests.site.projects import contents, write_files
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

RETRY, TERMS = "You can safely retry.", "Read the [terms](https://example.org/terms)."
FEES = f"# Fees\n\n{RETRY}\n\n{TERMS}\n\n| Plan | Price |\n|---|---|\n| Basic | Free |\n"
UKRAINIAN = {
    "Fees": "Тарифи",
    RETRY: "Можна безпечно повторити.",
    TERMS: "Прочитайте [умови](https://example.org/terms).",
    "Plan": "План",
    "Price": "Ціна",
    "Basic": "Базовий",
    "Free": "Безкоштовно",
}


@pytest.fixture
def project(tmp_path):
    create_guides(tmp_path, {"fees.md": FEES})
    translate(tmp_path, UKRAINIAN)
    run(tmp_path, "sync")
    return tmp_path


def commit(project):
    git(project, "add", "--all")
    git(project, "commit", "--message", "Edit")


def list_findings(project, code=0):
    report = json.loads(run_apiglot("check", "--format", "json", cwd=project, exit_code=code).stdout)
    return [finding["check"] for finding in report["findings"] if finding["severity"] != "notice"]


def test_a_reworded_paragraph_is_outdated_until_its_author_accepts_it(project):
    reworded = "You can safely try again."
    write_guides(project, {"fees.md": FEES.replace(RETRY, reworded)})
    assert "catalog-stale" in list_findings(project, code=1)

    run(project, "sync")
    assert RETRY == find_entry(project, "fees.md", reworded).previous_msgid
    assert reworded not in list_shown(project, "fees.md")

    run(project, "update", "--accept", reworded)
    assert UKRAINIAN[RETRY] == list_shown(project, "fees.md")[reworded]


def test_one_correction_is_accepted_in_every_page_that_has_it(project):
    edit_guides(project, {"limits.md": f"# Limits\n\n{RETRY}\n"})
    translate(project, {RETRY: UKRAINIAN[RETRY]})
    reworded = "You can safely try again."
    edit_guides(project, {"fees.md": FEES.replace(RETRY, reworded), "limits.md": f"# Limits\n\n{reworded}\n"})

    run(project, "update", "--accept", reworded)

    assert [UKRAINIAN[RETRY]] * 2 == [list_shown(project, name)[reworded] for name in ("fees.md", "limits.md")]


def test_a_renamed_page_keeps_its_translations_and_a_copy_gets_hidden_drafts(project):
    configure(project, translations={"pages": ["guides/"], "publish_drafts": True})
    edit_guides(project, {"fees.md": None, "prices.md": FEES})
    assert UKRAINIAN == list_shown(project, "prices.md")
    assert [] == list(open_catalog(project, domain="archive"))

    edit_guides(project, {"copy.md": FEES})
    assert {} == list_shown(project, "copy.md")
    offer = find_entry(project, "copy.md", "Free")
    assert ("Безкоштовно", True) == (offer.msgstr, offer.fuzzy)


def test_a_word_does_not_follow_a_sentence_into_an_unrelated_page(project):
    lockers = f"# Lockers\n\n| Status |\n|---|\n| Free |\n\n{RETRY}\n"
    edit_guides(project, {"fees.md": None, "lockers.md": lockers})

    assert {RETRY: UKRAINIAN[RETRY]} == list_shown(project, "lockers.md")


def test_turning_the_setting_off_and_on_loses_no_translation(project):
    configure(project, translations={})
    run(project, "sync")
    assert not po_file(project, "uk", "own_pages").exists()

    configure(project, translations={"pages": ["docs/en/guides/"]})
    assert "docs/en/guides/ matches no page" in run(project, "sync")
    assert "setting-unused" in list_findings(project)

    configure(project, translations={"pages": ["guides/"]})
    run(project, "sync")
    assert UKRAINIAN == list_shown(project, "fees.md")


def test_an_outdated_translation_returns_with_the_setting(project):
    edit_guides(project, {"fees.md": FEES.replace(RETRY, "You can never retry.")})
    outdated = str(find_entry(project, "fees.md", "You can never retry."))

    for translations in ({}, {"pages": ["guides/"]}):
        configure(project, translations=translations)
        run(project, "sync")

    assert UKRAINIAN[RETRY] in outdated
    assert outdated == str(find_entry(project, "fees.md", "You can never retry."))
    assert "You can never retry." not in list_shown(project, "fees.md")
    assert "catalog-stale" not in list_findings(project)


def test_check_accept_and_published_drafts_share_the_guard(project):
    configure(project, translations={"pages": ["guides/"], "publish_drafts": True})
    added = "Прочитайте [умови](https://example.org/terms){ target=_blank }."
    translate(project, {TERMS: added}, fuzzy=True)

    assert "markup-added" in run(project, "update", "--accept", "uk", "--doubtful", code=None)
    assert find_entry(project, "fees.md", TERMS).fuzzy
    assert TERMS not in list_shown(project, "fees.md")

    translate(project, {TERMS: added})
    run(project, "sync")
    assert "markup-added" in list_findings(project)
    assert TERMS not in list_shown(project, "fees.md")


@pytest.mark.parametrize(("msgid", "msgstr"), [("Wait 5 days.", "Чекайте 7 днів."), ("Set `a`.", "Задайте `b`.")])
def test_another_number_or_code_span_costs_its_block(project, msgid, msgstr):
    edit_guides(project, {"new.md": f"{msgid}\n"})
    translate(project, {msgid: msgstr})

    assert {} == list_shown(project, "new.md")
    assert "-different" in run(project, "check", "--only", "catalogs", code=1)


@pytest.mark.parametrize("address", ["https://example.org/uk/guides/fees/#fees", "docs/en/guides/fees.md"])
def test_a_url_or_a_file_selects_the_drafts_of_its_page(project, address):
    edit_guides(project, {"old/guides/fees.md": "Nothing is charged.\n"})
    translate(project, {RETRY: UKRAINIAN[RETRY], "Nothing is charged.": "Нічого не стягується."}, fuzzy=True)

    assert f"own_pages.po:{find_entry(project, 'fees.md', RETRY).linenum + 4}" in run(
        project, "update", "--review", address
    )
    run(project, "update", "--accept", address)

    assert ["Nothing is charged."] == [entry.msgid for entry in open_catalog(project).fuzzy_entries()]


def test_a_withheld_page_reaches_no_catalog_and_no_model(project, server):
    withheld = "You can safely retry after the merger."
    edit_guides(project, {"merger.md": f"{withheld}\n"})
    translate(project, {withheld: "Після злиття можна безпечно повторити."})
    write_files(project, {"mkdocs.en.yml": "draft_docs: merger.md\nexclude_docs: plans.md\n"})
    edit_guides(project, {"plans.md": "We buy a rival.\n", "new.md": "You can safely retry after an hour.\n"})

    options = ("--locale", "uk", "--domain", "own_pages", "--base-url", server.url, "--model", "tiny")
    run_in_thread(project, "translate", *options)

    assert find_entry(project, "new.md", "You can safely retry after an hour.").fuzzy
    assert "Markdown from a guide" in json.dumps(server.bodies)
    assert "merger" not in json.dumps(server.bodies)
    assert [] == [name for name, content in contents(project / "locales").items() if b"rival" in content]
    assert find_entry(project, "merger.md", withheld) is None


def test_pages_that_the_environment_withholds_stop_the_update(project):
    write_files(project, {"mkdocs.en.yml": "draft_docs: !ENV [DRAFTS, plans.md]\n"})
    write_guides(project, {"plans.md": "We buy a rival.\n"})
    before = contents(project / "locales")

    assert "only a build knows `draft_docs` in mkdocs.en.yml" in run(project, "sync", code=3)
    assert before == contents(project / "locales")
    assert "mkdocs-config-invalid" in list_findings(project, code=1)


def test_a_doubt_withdraws_a_translation_also_after_a_rename(project):
    translate(project, {RETRY: UKRAINIAN[RETRY]}, fuzzy=True, comment="Doubtful: it says the opposite")
    configure(project, translations={"pages": ["guides/"], "publish_drafts": True})
    edit_guides(project, {"fees.md": None, "prices.md": FEES})

    assert UKRAINIAN.keys() - {RETRY} == list_shown(project, "prices.md").keys()


def test_a_file_of_the_language_wins_and_a_new_language_needs_one_sync(project):
    write_files(project, {"docs/uk/guides/fees.md": "# Тарифи\n"})
    configure(project, locales=["en", "uk", "de"], translations={"pages": ["*.md"]})
    run(project, "sync")
    after_one = contents(project / "locales")
    run(project, "sync")

    assert after_one == contents(project / "locales")
    assert not po_file(project, "uk", "own_pages").exists()
    assert list(UKRAINIAN) == [entry.msgid for entry in open_catalog(project, "de")]


def test_a_group_called_own_pages_shares_the_file(project):
    kind = "group: own_pages\nversion: v1\nkind: Leaflet\nplural: leaflets\nscope: Cluster\n"
    kind += "definitions: [{name: Leaflet, description: A printed page.}]\n"
    write_files(project, {"model/own_pages/leaflet-v1.yaml": kind})
    run(project, "sync")
    translate(project, {"A printed page.": "Друкована сторінка."})
    assert UKRAINIAN == list_shown(project, "fees.md")

    configure(project, translations={})
    run(project, "sync")

    assert ["Друкована сторінка."] == [entry.msgstr for entry in open_catalog(project).translated_entries()]


def test_the_diff_names_the_outdated_paragraph_of_a_renamed_page(project):
    git(project, "init")
    commit(project)
    edit_guides(project, {"fees.md": None, "prices.md": FEES.replace(RETRY, "You can never safely retry.")})

    report = json.loads(run_apiglot("diff", "HEAD", "--format", "json", cwd=project).stdout)

    (change,) = report["page_diff"]["translations"]
    assert ("outdated", RETRY) == (change["state"], change["previous_english"])
    assert ["guides/prices.md"] == change["src_uris"]


def test_a_correction_outlives_the_accepted_rewording_of_a_paragraph_that_moved_to_another_page(project):
    old, new = "Lockers keep a parcel for one whole week.", "Lockers hold a parcel for one whole week."
    edit_guides(project, {"lockers.md": f"# Lockers\n\n{old}\n"})
    translate(project, {old: "Поштомати гублять посилку цілий тиждень."})
    git(project, "init", "--initial-branch", "main")
    commit(project)
    git(project, "switch", "--create", "translator")
    translate(project, {old: "Поштомати зберігають посилку цілий тиждень."})
    commit(project)
    git(project, "switch", "main")
    edit_guides(project, {"lockers.md": "# Lockers\n", "storage.md": f"# Storage\n\n{new}\n"})
    run(project, "update", "--accept", new)
    assert new in list_shown(project, "storage.md")
    commit(project)

    with suppress(CalledProcessError):
        git(project, "merge", "translator")
    run(project, "sync")

    assert new not in list_shown(project, "storage.md")
    assert "зберігають" in find_entry(project, "storage.md", new).msgstr


def test_a_merge_brings_a_correction_to_a_page_that_was_renamed_meanwhile(project):
    git(project, "init", "--initial-branch", "main")
    commit(project)
    git(project, "switch", "--create", "translator")
    translate(project, {"Free": "Безплатно"})
    commit(project)
    git(project, "switch", "main")
    edit_guides(project, {"fees.md": None, "prices.md": FEES})
    commit(project)

    with suppress(CalledProcessError):  # Whether git sees a conflict depends on the lines around the entry.
        git(project, "merge", "translator")
    run(project, "sync")

    assert UKRAINIAN | {"Free": "Безплатно"} == list_shown(project, "prices.md")


def test_a_correction_outlives_a_move_a_rewording_and_its_reversal(project):
    git(project, "init", "--initial-branch", "main")
    commit(project)
    git(project, "switch", "--create", "translator")
    translate(project, {RETRY: "Повторювати безпечно."})
    commit(project)
    git(project, "switch", "main")
    edit_guides(project, {"fees.md": FEES.replace(RETRY, ""), "retries.md": f"# Retries\n\n{RETRY}\n"})
    edit_guides(project, {"retries.md": "# Retries\n\nYou can never retry.\n"})
    commit(project)

    with suppress(CalledProcessError):
        git(project, "merge", "translator")
    run(project, "sync")
    edit_guides(project, {"retries.md": f"# Retries\n\n{RETRY}\n"})

    assert {RETRY: "Повторювати безпечно."} == list_shown(project, "retries.md")
