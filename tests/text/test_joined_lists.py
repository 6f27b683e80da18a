import pytest
from apiglot.text.blocks import Block, Item, ListBlock, Paragraph, iter_texts
from apiglot.text.description import parse_description


def blocks(description: str) -> tuple[Block, ...]:
    return parse_description(description).blocks


def paragraph(text: str) -> Paragraph:
    return Paragraph(text=text)


def bullets(*items: str | Item) -> ListBlock:
    return ListBlock(items=tuple(Item(text=item) if isinstance(item, str) else item for item in items))


def numbers(*items: str | Item, start: int = 1) -> ListBlock:
    return ListBlock(ordered=True, start=start, items=bullets(*items).items)


@pytest.mark.parametrize(
    ("description", "lead", "items"),
    [
        (
            "binds together: * a name, for an identity * a principal * a set",
            "binds together:",
            ["a name, for an identity", "a principal", "a set"],
        ),
        ("Valid values are: - All: all stages", "Valid values are:", ["All: all stages"]),
        ("One: - First, long. - Second, too.", "One:", ["First, long.", "Second, too."]),
        ("must be unset: - spec.hostPID - spec.hostIPC", "must be unset:", ["spec.hostPID", "spec.hostIPC"]),
        (
            "Valid: - id: a 24 characters hex string - uri: an URI (a - b)",
            "Valid:",
            ["id: a 24 characters hex string", "uri: an URI (a - b)"],
        ),
        ('Formatted: - `exact: - "v"` for a - `regex: x`', "Formatted:", ['`exact: - "v"` for a', "`regex: x`"]),
        ("Rules: - the sum a - b is 1 - 2.", "Rules:", ["the sum a - b is 1 - 2."]),
    ],
)
def test_a_joined_list_has_its_entries_again(description: str, lead: str, items: list[str]):
    assert (paragraph(lead), bullets(*items)) == blocks(description)


def test_a_joined_line_of_terms_is_split_at_terms_only():
    assert (bullets("'o' - the object - or null.", "'p' - its parameter (such as 'x')", "'q' - last"),) == blocks(
        "- 'o' - the object - or null. - 'p' - its parameter (such as 'x') - 'q' - last"
    )


def test_joined_numbers_are_entries():
    assert (paragraph("Three steps:"), numbers("Add it.", "Remove it.", "Count v1.2 twice")) == blocks(
        "Three steps: 1. Add it. 2. Remove it. 3. Count v1.2 twice"
    )


def test_what_follows_a_joined_list_of_sentences_is_a_paragraph():
    assert (paragraph("Rules:"), bullets("At most 20.", "Same action."), paragraph("When given, set it.")) == blocks(
        "Rules: - At most 20. - Same action. When given, set it."
    )


@pytest.mark.parametrize(
    "text", ["the product a * b", "handled - allowed are Ignore or Fail", "- None - Workloads are admitted"]
)
def test_a_dash_or_star_within_a_sentence_splits_nothing(text: str):
    assert [text.removeprefix("- ")] == list(iter_texts(blocks(text)))


@pytest.mark.parametrize(
    "description",
    [
        "How many run. Default: 1. Set it to 0 to let\nthe kiln cool.",
        "Give a count (e.g. 1) or a share.\nIt excludes burners.",
        "The burners (minimum: 1) that run\nat once.",
        "The burners (minimum: 1) and shelves (maximum: 2) in use.",
        "Minimum: 1. Maximum: 2. Other values fail.",
        "Default: 1. Set it to 2. Both then run.",
        "Write `step: 1. fire 2. cool` there.",
        "Give a count (e.g.\n1) or a share.",
        "How many run. Default:\n1. Set it to 0 to stop.",
        "How many run. Minimum value:\n0. Larger ones are slow.",
    ],
)
def test_a_number_inside_a_sentence_starts_no_list(description: str):
    assert blocks(description) == (paragraph(description.replace("\n", " ")),)


def test_the_second_item_of_another_list_makes_no_list_of_a_sentence():
    found = blocks("Default: 1. Set it to 0\nto stop.\n\nSteps:\n1. Fire\n2. Cool")

    assert found == (paragraph("Default: 1. Set it to 0 to stop."), paragraph("Steps:"), numbers("Fire", "Cool"))


def test_a_first_item_inside_a_line_is_split_if_the_second_follows():
    assert blocks("Steps: 1. Fire the\n   kiln.\n2. Cool it.") == (
        paragraph("Steps:"),
        numbers("Fire the kiln.", "Cool it."),
    )
    assert list(iter_texts(blocks("Steps: 1. Fire:\n   1. Load\n   2. Light\n2. Cool"))) == [
        "Steps:", "Fire:", "Load", "Light", "Cool",
    ]  # fmt: skip


def test_a_default_can_be_a_list():
    assert blocks("Default:\n1. Fire\n2. Cool") == (paragraph("Default:"), numbers("Fire", "Cool"))


def test_an_item_can_end_with_a_word_that_precedes_values():
    found = blocks("Order: 1. The kiln that it is bound to 2. The room that it belongs to 3. Any kiln")

    assert found == (
        paragraph("Order:"),
        numbers("The kiln that it is bound to", "The room that it belongs to", "Any kiln"),
    )
