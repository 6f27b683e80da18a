"""`--accept` undoes no translator's correction, and publishes no older meaning, however git joins two branches."""

import random
import re
import shlex

import pytest

from tests.commands.merging.lamps import CORRECTION, MISTAKE, WAYS, Lamps
from tests.i18n.projects import edit_entry, po_file

SENTENCE = "It is checked every minute."
NEVER = "Включва светещите лампи. Не се проверява никога."
pytestmark = pytest.mark.slow
each_rejection = pytest.mark.parametrize("reject", [Lamps.correct, Lamps.withdraw])


def choose_ways(seed):
    """Parametrize a test with every way of joining, of which CI runs two."""
    in_ci = random.Random(seed).sample(WAYS, 2)
    ways = [pytest.param(way, marks=() if way in in_ci else pytest.mark.exhaustive) for way in WAYS]
    return pytest.mark.parametrize("way", ways)


@pytest.fixture(scope="module")
def template(tmp_path_factory):
    return Lamps(tmp_path_factory.mktemp("lamps")).start()


@pytest.fixture
def lamps(template, tmp_path):
    return template.copy(tmp_path / "clone")


@pytest.mark.ci_each_value
@pytest.mark.parametrize("way", WAYS)
@each_rejection
def test_a_rejection_outlives_a_rewording_on_another_branch(lamps, reject, way):
    lamps.diverge(lambda: reject(lamps), lambda: lamps.reword("evry", "every"), way)

    assert lamps.published is None
    lamps.accept(SENTENCE)
    assert lamps.published == (CORRECTION if reject is Lamps.correct else None)
    lamps.run("check")


def test_a_withdrawal_counts_beside_the_status_line_of_an_earlier_text(lamps):
    lamps.change("Includes", "Excludes")
    file = po_file(lamps.folder, "bg", "common")
    written = re.sub(r"(?m)^(#, fuzzy|#\| .*)\n", "", file.read_text("utf-8")).replace("Включва", "Изключва")
    file.write_text(written, "utf-8")
    lamps.commit()

    def withdraw():
        doubted = written.replace("# Became outdated", "# Doubtful: the opposite\n# Became outdated")
        file.write_text(doubted.replace('\nmsgid "Excludes', '\n#, fuzzy\nmsgid "Excludes'), "utf-8")
        lamps.commit()

    lamps.diverge(lambda: lamps.reword("evry", "every"), withdraw, "merge")

    assert lamps.published is None


@each_rejection
def test_a_rejection_outlives_an_acceptance_that_is_a_commit_of_its_own(lamps, reject):
    def reword_and_accept():
        lamps.change("evry", "every")
        lamps.accept(SENTENCE)

    lamps.diverge(lambda: reject(lamps), reword_and_accept, "rebase back")

    assert lamps.published in {None, CORRECTION}


@choose_ways(2)
@pytest.mark.parametrize("reject", [Lamps.correct, pytest.param(Lamps.withdraw, marks=pytest.mark.exhaustive)])
def test_a_rejection_outlives_the_loss_of_its_own_rewording(lamps, reject, way):
    def reword_and_reject():
        lamps.reword("evry", "each")
        reject(lamps)

    lamps.diverge(reword_and_reject, lambda: lamps.reword("evry", "every"), way, english="other")

    assert lamps.published in {None, CORRECTION}


@each_rejection
def test_a_picked_rejection_reaches_the_wording_that_this_branch_has(lamps, reject):
    lamps.git("checkout", "-qb", "other")
    lamps.reword("evry", "every")
    reject(lamps)
    lamps.git("checkout", "-q", "main")

    lamps.join(("cherry-pick", "other"))

    assert "evry" in lamps.entry.msgid
    assert lamps.published is None


def test_a_correction_is_what_returns_after_both_branches_have_archived_the_message(lamps):
    def correct_and_change():
        lamps.correct()
        lamps.change("evry", "no")

    lamps.diverge(lambda: lamps.change("evry", "one"), correct_and_change, "merge")
    lamps.change("one", "evry")

    assert lamps.published == CORRECTION


@each_rejection
def test_a_picked_text_does_not_return_after_the_other_branch_has_rejected_and_archived_it(lamps, reject):
    picked = "Включва някои лампи. Проверява се всяка минута."

    def reject_and_change():
        lamps.translate(picked)
        reject(lamps)
        lamps.change("evry", "no")

    lamps.diverge(lambda: lamps.translate(picked), reject_and_change, "squash")
    lamps.change("no minute", "evry minute")

    assert lamps.published is None
    assert reject is Lamps.withdraw or CORRECTION in lamps.entry.msgstr + lamps.entry.notes


@pytest.mark.parametrize("way", ["merge", "merge back"])
def test_an_archived_correction_returns_although_another_archived_message_has_its_text(lamps, way):
    twin = "Covers each lit lamp. It is checked evry minute."
    lamps.change("  fields:\n", f"  fields:\n  - name: twin\n    type: string\n    description: {twin}\n")

    def correct_both_and_change():
        edit_entry(lamps.folder, "bg", twin, "common", msgstr=CORRECTION, flags=(), previous="", notes="")
        lamps.correct()
        lamps.change("evry", "no")

    lamps.diverge(correct_both_and_change, lambda: lamps.translate(lamps.entry.msgid), way)
    lamps.change("no minute", "evry minute")

    assert lamps.published == CORRECTION


@each_rejection
def test_a_rejection_outlives_the_rebase_of_an_edit_and_its_revert(lamps, reject):
    def change_and_revert():
        lamps.change("evry", "no")
        lamps.change("no minute", "evry minute")

    lamps.diverge(change_and_revert, lambda: reject(lamps), "rebase")

    assert lamps.published == (CORRECTION if reject is Lamps.correct else None)


@each_rejection
def test_a_rejection_outlives_a_return_to_the_earlier_english(lamps, reject):
    lamps.reword("evry", "every")
    reject(lamps)
    lamps.run("check")  # The translator has run no command.

    lamps.change("every", "evry")

    assert lamps.published is None
    assert (lamps.entry.msgstr == CORRECTION) if reject is Lamps.correct else lamps.entry.is_withdrawn


@choose_ways(4)
def test_a_merge_of_two_edits_is_not_the_edit_of_either_author(lamps, way):
    lamps.diverge(lambda: lamps.change("Includes", "Excludes"), lambda: lamps.reword("evry", "every"), way)

    lamps.accept(SENTENCE)
    lamps.accept(f"Excludes the lamps that are lit. {SENTENCE}")

    assert lamps.published is None


def test_that_holds_for_a_field_that_one_branch_has_renamed(lamps):
    def rename_and_change():
        lamps.change("name: part", "name: piece")
        lamps.change("Includes", "Excludes")
        lamps.translate("Изключва светещите лампи. Проверява се всяка минута.")

    lamps.diverge(rename_and_change, lambda: lamps.change("evry", "no"), "merge")

    assert "may predate the last edit" in lamps.accept("It is checked no minute.")
    assert lamps.published is None
    assert "merge" not in (lamps.folder / "locales/common.pot").read_text()


def test_a_rewording_that_is_rebased_onto_another_meaning_does_not_get_its_translation(lamps):
    def change_and_translate():
        lamps.change("evry", "no")
        lamps.translate(NEVER)

    lamps.translate("")
    lamps.diverge(change_and_translate, lambda: lamps.change("evry", "every"), "rebase back", english="other")

    lamps.accept(SENTENCE)

    assert lamps.published is None


@pytest.mark.ci_cases(way=["merge"])
@pytest.mark.parametrize("way", ["merge", "merge back", "squash"])
def test_two_edits_that_end_in_one_text_are_not_the_edit_of_either_author(lamps, way):
    def change_translate_and_change_back():
        lamps.change("evry", "no")
        lamps.translate(NEVER)
        lamps.change("no minute", "every minute")

    lamps.translate("")
    lamps.diverge(lambda: lamps.change("evry", "every"), change_translate_and_change_back, way)

    assert "may predate the last edit" in lamps.accept(SENTENCE)
    assert (lamps.published, lamps.entry.msgstr) == (None, NEVER)


@choose_ways(5)
def test_a_merge_does_not_make_another_writers_edit_the_authors(lamps, way):
    lamps.reword("evry", "every")
    lamps.diverge(lamps.correct, lambda: lamps.change("Includes", "Excludes"), way)

    lamps.accept(SENTENCE)

    assert lamps.published is None


def test_a_late_acceptance_shows_the_change_that_it_did_not_quote(lamps):
    lamps.reword("evry", "every")
    lamps.change("Includes", "Excludes")

    output = lamps.accept(SENTENCE)

    assert lamps.published is None
    assert "“Includes the lamps that are lit.” became “Excludes the lamps that are lit.”" in output
    assert f"add --accept 'Excludes the lamps that are lit. {SENTENCE}'" in output


@choose_ways(8)
def test_a_translation_that_both_branches_only_accepted_stays_published(lamps, way):
    lamps.diverge(lambda: lamps.reword("evry", "each"), lambda: lamps.reword("evry", "every"), way)

    assert lamps.published == MISTAKE


def test_the_advice_works_for_a_sentence_that_selects_nothing_by_itself(lamps):
    lamps.change("It is checked evry minute.", "It is checked evry minute. Mandatory.")
    lamps.translate(f"{MISTAKE} Задължително.")
    lamps.change("evry minute. Mandatory.", "every minute. Required.")

    advice = lamps.accept(SENTENCE).partition("the same, add ")[2].splitlines()[0]
    lamps.run("update", "--accept", SENTENCE, *shlex.split(advice))

    assert lamps.published == f"{MISTAKE} Задължително."
