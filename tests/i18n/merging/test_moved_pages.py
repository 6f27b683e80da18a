"""The texts that follow a move from one hand-written page to another."""

import pytest
from apiglot.i18n.extraction.page_texts import SplitPage, create_page_messages, list_page_texts
from apiglot.i18n.merging.moved_pages import find_moves
from apiglot.i18n.po.entries import is_page_text

CALL = "Call us for help."


def extract(pages: dict[str, list[str]]):
    split = []
    for name, blocks in pages.items():
        markdown = "\n\n".join(blocks)
        split.append(SplitPage(name, list_page_texts(name, markdown.encode(), markdown, {}), ("uk",)))
    return create_page_messages(split)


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

    assert {("page: a.md", msgid): "page: b.md" for msgid in moved} == moves.texts


@pytest.mark.parametrize("context", ["page", "page: size"])
def test_an_owners_context_is_not_that_of_a_page(context: str):
    assert not is_page_text((context, "The number."))
