"""A guide's translation follows its text to another page, and so do the corrections and doubts of another branch."""

import shutil
from contextlib import suppress
from subprocess import CalledProcessError

import pytest

from tests.i18n.catalog_guides import create_guides, find_entry, list_shown, open_catalog, write_guides
from tests.i18n.projects import run
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
KEPT = "Parcels are kept for three days."
MISTAKE, CORRECTION = "Посилки гублять три дні.", "Посилки лежать три дні."


def link(address):
    return f"Read about the [fees]({address}) before you book."


def link_in_ukrainian(address, verb="Прочитайте"):
    return f"{verb} про [тарифи]({address}) перед бронюванням."


class Guides:
    """A project in git. A page is named without its suffix, and has a heading and three sentences of its own."""

    def __init__(self, folder):
        self.folder = folder

    def write(self, **pages):
        """Give pages these further blocks, or delete those with None. `sub_a` is page a in another folder."""
        files = {}
        for name, blocks in pages.items():
            title = name.removeprefix("sub_")
            own = [f"# Page {title}", *(f"Step {title}{number} is quick." for number in range(3))]
            files[self._path(name)] = None if blocks is None else "\n\n".join((*own, *blocks)) + "\n"
        write_guides(self.folder, files)
        run(self.folder, "sync")

    def _path(self, name):
        return name.replace("_", "/") + ".md"

    def translate(self, name, msgid, msgstr):
        """Approve a text in one page, or withdraw its translation with None."""
        key = self.entry(name, msgid).msgctxt, msgid
        catalog = open_catalog(self.folder)
        (entry,) = (entry for entry in catalog if (entry.msgctxt, entry.msgid) == key)
        if msgstr is None:
            entry.flags, entry.tcomment = ["fuzzy"], "Doubtful: wrong"
        else:
            entry.msgstr, entry.flags, entry.tcomment, entry.previous_msgid = msgstr, [], "", None
        catalog.save()

    def entry(self, name, msgid):
        return find_entry(self.folder, self._path(name), msgid)

    def shown(self, name, msgid):
        return list_shown(self.folder, self._path(name)).get(msgid)

    def commit(self):
        git(self.folder, "add", "--all")
        git(self.folder, "commit", "--allow-empty", "--message", "Edit")

    def fork(self, *edits):
        """Make these calls of `translate` on the translator's branch, and return to the writer's."""
        self.commit()
        git(self.folder, "switch", "--create", "translator")
        for edit in edits:
            self.translate(*edit)
        self.commit()
        git(self.folder, "switch", "main")

    def merge(self, code=0):
        self.commit()
        with suppress(CalledProcessError):
            git(self.folder, "merge", "--no-edit", "translator")
        output = run(self.folder, "sync", code=code)
        self.commit()
        return output

    def restore_english(self, revision):
        """Build an older release with today's translations."""
        self.commit()
        git(self.folder, "restore", "--source", revision, "docs")
        run(self.folder, "sync")


@pytest.fixture(scope="module")
def template(tmp_path_factory):
    folder = create_guides(tmp_path_factory.mktemp("guides"), {"fees.md": "# Fees\n"})
    git(folder, "init", "--initial-branch", "main")
    return folder


@pytest.fixture
def guides(template, tmp_path):
    return Guides(shutil.copytree(template, tmp_path / "clone"))


def test_a_withdrawal_stays_in_its_page_when_two_pages_are_relinked(guides):
    old, new = link("fees.md"), link("prices.md")
    guides.write(a=[old], b=[old])
    for name in "ab":
        guides.translate(name, old, link_in_ukrainian("fees.md"))
    guides.fork(("b", old, None))
    guides.write(a=[new], b=[new])
    guides.translate("a", new, link_in_ukrainian("prices.md", "Дізнайтеся"))

    guides.merge()

    assert (guides.shown("a", new), guides.shown("b", new)) == (link_in_ukrainian("prices.md", "Дізнайтеся"), None)


def test_a_correction_does_not_go_to_a_new_page_with_the_same_sentence(guides):
    old, new = link("fees.md"), link("prices.md")
    guides.write(d=[old])
    guides.translate("d", old, link_in_ukrainian("fees.md"))
    guides.fork(("d", old, link_in_ukrainian("fees.md", "Дізнайтеся")))
    guides.write(c=[new], d=[new])
    guides.translate("c", new, link_in_ukrainian("prices.md"))

    guides.merge()

    assert guides.shown("d", new) == link_in_ukrainian("prices.md", "Дізнайтеся")
    assert guides.shown("c", new) != guides.shown("d", new)


def test_a_word_that_was_translated_for_one_page_is_not_published_in_another(guides):
    guides.write(prices=["- Free"], seats=["- Free"])
    guides.translate("prices", "Free", "Безкоштовно")
    run(guides.folder, "sync")
    guides.fork(("seats", "Free", "Вільне"))
    guides.write(seats=[], plans=["- Free"])

    guides.merge()

    assert guides.shown("plans", "Free") is None


def test_rival_corrections_meet_although_a_deleted_page_had_the_sentence(guides):
    guides.write(a=[KEPT], old=[KEPT])
    for name in ("a", "old"):
        guides.translate(name, KEPT, MISTAKE)
    guides.write(old=None)
    guides.fork(("a", KEPT, CORRECTION))
    guides.write(a=None, sub_a=[KEPT])
    guides.translate("sub_a", KEPT, "Посилки зберігають три дні.")

    assert "both sides translated this message differently" in guides.merge(code=3)


@pytest.mark.parametrize("rejection", [None, CORRECTION], ids=["withdrawn", "corrected"])
def test_a_rejected_text_stays_in_neither_of_two_pages_that_could_claim_it(guides, rejection):
    guides.write(a=[KEPT], b=[], c=[])
    guides.translate("a", KEPT, MISTAKE)
    guides.fork(("a", KEPT, rejection))
    guides.write(a=[], b=[KEPT])
    guides.write(c=[KEPT])
    guides.translate("c", KEPT, MISTAKE)

    guides.merge()

    assert [guides.shown(name, KEPT) for name in "bc"] == [None, None]
    assert (rejection or "Doubtful: wrong") in guides.entry("b", KEPT).tcomment


def test_a_correction_follows_the_sentence_that_moved_and_not_its_deleted_twin(guides):
    guides.write(a=[KEPT], b=[KEPT], c=[])
    for name in "ab":
        guides.translate(name, KEPT, MISTAKE)
    guides.fork(("b", KEPT, CORRECTION))
    guides.write(a=[])
    guides.write(b=[], c=[KEPT])

    guides.merge()

    assert guides.shown("c", KEPT) == CORRECTION


@pytest.mark.parametrize("pages", ["a", "ab"])
def test_a_text_that_takes_the_place_of_an_empty_entry_is_no_rival_of_its_translation(guides, pages):
    guides.write(a=[KEPT], b=[KEPT])
    guides.translate("a", KEPT, MISTAKE)
    guides.translate("a", KEPT, None)
    guides.fork(*((name, KEPT, CORRECTION) for name in pages))
    guides.write(b=[])
    guides.write(a=[], b=[KEPT])

    guides.merge()

    assert guides.shown("b", KEPT) == CORRECTION


def test_a_first_translation_is_offered_after_a_move_that_changes_words_and_a_link(guides):
    old, new = link("../../shop/prices/fees.md"), link("#fees").replace("you book", "we ship")
    guides.write(a=[old], b=[])
    guides.fork(("a", old, link_in_ukrainian("../../shop/prices/fees.md")))
    guides.write(a=[], b=[new])

    guides.merge()

    assert (guides.shown("b", new), guides.entry("b", new).previous_msgid) == (None, old)


def test_a_withdrawal_reaches_an_accepted_copy_in_a_page_that_moved_to_another_folder(guides):
    typo, fixed = link("fees.md").replace("before", "befor"), link("fees.md")
    guides.write(a=[typo])
    guides.translate("a", typo, link_in_ukrainian("fees.md"))
    guides.fork(("a", typo, None))
    guides.write(a=[fixed])
    run(guides.folder, "update", "--accept", fixed)
    guides.write(a=None, sub_a=[link("../fees.md")])
    assert guides.shown("sub_a", link("../fees.md")) == link_in_ukrainian("../fees.md")

    guides.merge()

    assert guides.shown("sub_a", link("../fees.md")) is None


def test_a_split_page_keeps_two_sentences_that_differ_only_in_their_link(guides):
    addresses = {"b": "fees.md", "c": "prices.md"}
    guides.write(a=[link(address) for address in addresses.values()])
    for address in addresses.values():
        guides.translate("a", link(address), link_in_ukrainian(address))

    guides.write(a=[], **{name: [link(address)] for name, address in addresses.items()})

    for name, address in addresses.items():
        assert guides.shown(name, link(address)) == link_in_ukrainian(address)


def test_an_older_release_keeps_the_blocks_that_were_relinked_or_moved_and_then_edited(guides):
    old = link("fees.md")
    moved = "Ask the [desk](fees.md) for a spare key."
    guides.write(a=[old], b=[old], c=[moved], sub_d=[])
    for name in "ab":
        guides.translate(name, old, link_in_ukrainian("fees.md"))
    guides.translate("c", moved, "Попросіть запасний ключ на [стійці](fees.md).")
    guides.commit()
    relinked = moved.replace("fees", "../fees")
    guides.write(a=[link("prices.md")], b=[link("prices.md")], c=[], sub_d=[relinked])
    assert guides.shown("sub_d", relinked) == "Попросіть запасний ключ на [стійці](../fees.md)."
    guides.write(a=[link("prices.md").replace("book", "pay")], b=None, sub_d=[relinked.replace("key", "card")])

    guides.restore_english("HEAD~1")

    assert [guides.shown(name, old) for name in "ab"] == [link_in_ukrainian("fees.md")] * 2
    assert guides.shown("c", moved) == "Попросіть запасний ключ на [стійці](fees.md)."


def test_a_text_that_was_corrected_after_a_move_and_an_acceptance_does_not_return(guides):
    guides.write(a=[KEPT], b=[])
    guides.translate("a", KEPT, MISTAKE)
    guides.commit()
    guides.write(a=[], b=[KEPT])
    harmless = KEPT.replace("kept", "held")
    guides.write(b=[harmless])
    run(guides.folder, "update", "--accept", harmless)
    assert guides.shown("b", harmless) == MISTAKE
    guides.translate("b", harmless, CORRECTION)

    guides.restore_english("HEAD~1")

    assert guides.shown("a", KEPT) is None


def test_a_withdrawal_outlives_a_relinking_and_a_deletion(guides):
    guides.write(a=[link("fees.md")])
    guides.translate("a", link("fees.md"), link_in_ukrainian("fees.md"))
    guides.write(a=[link("prices.md")])
    guides.translate("a", link("prices.md"), None)
    guides.write(a=[])

    guides.write(a=[link("fees.md")])

    assert guides.shown("a", link("fees.md")) is None


def test_a_correction_reaches_a_page_that_was_renamed_and_then_deleted(guides):
    guides.write(a=[KEPT])
    guides.translate("a", KEPT, MISTAKE)
    guides.fork(("a", KEPT, CORRECTION))
    guides.write(a=None, sub_a=[KEPT])
    guides.write(sub_a=None)
    guides.merge()

    guides.write(sub_a=[KEPT])

    assert guides.shown("sub_a", KEPT) == CORRECTION
