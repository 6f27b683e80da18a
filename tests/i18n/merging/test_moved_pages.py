"""The texts that follow a move from one hand-written page to another."""

import pytest
from apiglot.i18n.extraction.guides.messages import SplitGuide, create_guide_messages, list_text_uses
from apiglot.i18n.merging.guides.moved_texts import find_moves
from apiglot.i18n.merging.predecessors import find_predecessors
from apiglot.i18n.po.entries import Catalog, PoEntry, is_guide_text

CALL = "Call us for help."


def extract(pages: dict[str, list[str]]):
    split = []
    for name, blocks in pages.items():
        markdown = "\n\n".join(blocks)
        split.append(SplitGuide(name, list_text_uses(name, markdown.encode(), markdown, {}), ("uk",)))
    return create_guide_messages(split)


@pytest.mark.parametrize(
    ("before", "now", "moved"),
    [
        pytest.param({"a.md": ["# Fees", "Free"]}, {"b.md": ["# Fees", "Free"]}, ["Fees", "Free"], id="renamed"),
        pytest.param({"a.md": ["# Fees", "Free", CALL]}, {"b.md": ["# Lockers", "Free", CALL]}, [CALL], id="unrelated"),
        pytest.param({"a.md": ["# Fees", "Free"]}, {"a.md": ["# Fees"], "b.md": ["Free"]}, [], id="a word alone"),
        pytest.param({"a.md": [CALL]}, {"a.md": [CALL], "b.md": [CALL]}, [], id="copied"),
        pytest.param(
            {"a.md": ["# Fees", "## Help", CALL]},
            {"a.md": ["# Fees"], "b.md": ["# About", "## Help", CALL]},
            ["Help", CALL],
            id="with its heading",
        ),
        pytest.param(
            {"a.md": ["# Fees", CALL, "- Phone", "- Chat", "Plans", "Free"]},
            {"a.md": ["# Fees", "Plans"], "b.md": [CALL, "- Phone", "- Chat", "Lockers", "Free"]},
            [CALL, "Phone", "Chat"],
            id="with its list",
        ),
    ],
)
def test_a_short_text_moves_only_with_its_page_or_its_sentence(before, now, moved):
    moves = find_moves(extract(before), extract(now))

    assert {("page: a.md", msgid): ("page: b.md", msgid) for msgid in moved} == moves.texts


@pytest.mark.parametrize("context", ["page", "page: size"])
def test_an_owners_context_is_not_that_of_a_page(context: str):
    assert not is_guide_text((context, "The number."))


def test_a_sentence_moves_although_its_relative_link_changes():
    old, new = "Read the [fees](fees.md).", "Read the [fees](../fees.md)."

    moves = find_moves(extract({"a.md": ["# A", old]}), extract({"a.md": ["# A"], "in/b.md": [new]}))

    assert {("page: a.md", old): ("page: in/b.md", new)} == moves.texts


def test_a_heading_that_all_pages_share_follows_each_renamed_page():
    def extract_folder(folder):
        return extract({f"{folder}/{n}.md": ["# Next steps", f"Turn key {n}."] for n in range(30)})

    moves = find_moves(extract_folder("old"), extract_folder("new"))

    assert {f"page: old/{n}.md": f"page: new/{n}.md" for n in range(30)} == moves.pages


def translate(pages: dict[str, list[str]], translations: dict[str, str]):
    """Return the entries of some pages, with one translation for all texts of each page."""
    entries = []
    for message in extract(pages):
        msgstr = translations.get(message.file, "")
        entries.append(PoEntry(msgctxt=message.msgctxt, msgid=message.msgid, msgstr=msgstr, references=(message.file,)))
    return entries


@pytest.mark.parametrize(
    ("translations", "now", "origins"),
    [
        pytest.param({"a.md": "Eins"}, {"c.md": [CALL]}, ["a.md"], id="one has a translation"),
        pytest.param({"b.md": "Eins"}, {"c.md": [CALL]}, ["b.md"], id="the other has one"),
        pytest.param({"a.md": "Eins", "b.md": "Eins"}, {"c.md": [CALL]}, ["a.md"], id="both have the same"),
        pytest.param({"a.md": "Eins", "b.md": "Zwei"}, {"c.md": [CALL]}, [], id="two translations"),
        pytest.param({"a.md": "Eins", "b.md": "Zwei"}, {"c.md": [CALL, "Page b."]}, ["b.md"] * 2, id="more evidence"),
        pytest.param({"a.md": "Eins"}, {"b.md": ["# B", CALL], "c.md": [CALL], "d.md": [CALL]}, [], id="two targets"),
    ],
)
def test_a_translation_that_two_pages_claim_equally_does_not_move(translations, now, origins):
    before = translate({"a.md": ["# A", CALL, "Page a."], "b.md": ["# B", CALL, "Page b."]}, translations)

    moves = find_moves(before, extract({"a.md": ["# A"], "b.md": ["# B"]} | now))

    assert [f"page: {name}" for name in origins] == [context for context, _ in moves.texts]


def test_the_relinked_blocks_of_a_renamed_page_are_paired_within_that_page():
    """A search through all pages would take quadratic time in a renamed folder."""
    blocks = ["# Fees", *(f"It costs {number} coins." for number in range(6))]
    old_links = ["See [the table](x/y/a.md).", "See [the table](z/a.md)."]
    new_links = ["See [the table](../x/y/a.md).", "See [the table](../z/a.md)."]
    pot = Catalog(domain="own_pages", entries=tuple(translate({"fees.md": blocks + old_links}, {})))
    messages = extract({"b/fees.md": blocks + new_links})

    moved = find_moves(pot.entries, messages).apply(pot)

    assert {("b/fees.md",)} == {entry.references for entry in moved.entries}
    assert old_links == [first.key[1] for first, *_ in find_predecessors(moved.entries, messages).values()]
