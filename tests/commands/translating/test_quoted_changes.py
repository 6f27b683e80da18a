"""An author vouches only for the sentences that she quotes."""

import shlex

import pytest
from apiglot.commands.translating.quoted_changes import describe_unquoted

OLD = "Bees may enter. The door opens evry day. It closes at night."


@pytest.mark.parametrize(
    ("new", "quotes"),
    [
        ("Bees may enter. The door opens every day. It closes at night.", ["The door opens every day."]),
        ("Bees may enter. The door opens every day. It closes at night.", ["opens every day"]),
        ("bees may enter. The door opens every day. It closes at night", ["The door opens every day."]),
        ("Bees can enter. The door opens every day. It closes at night.", ["Bees can enter.", "opens every day"]),
        (
            "Bees can enter. The door opens every day. It closes at night.",
            ["Bees can enter. The door opens every day."],
        ),
        ("Bees may enter. It closes at night.", ["Bees may enter. It closes at night."]),
        (f"{OLD} See [the `door` guide](https://example.com/door).", ["See the door guide."]),
    ],
)
def test_quotes_that_cover_every_change_are_enough(new, quotes):
    assert describe_unquoted(OLD, new, quotes) == ""


@pytest.mark.parametrize(
    ("new", "quote", "change"),
    [
        ("Bees mustn't enter. The door opens every day. It closes at night.", "every day", "became “Bees mustn't"),
        ("The door opens every day. It closes at night.", "The door opens every day.", "“Bees may enter. The door"),
        ("Bees may enter. The door opens evry day.", "Bees may enter.", "“It closes at night.” was removed"),
        (f"{OLD} Wasps too.", "It closes at night.", "“Wasps too.” was added"),
        ("Bees may enter. The door opens every day. It closes every day.", "every day", "became “It closes every"),
        ("Bees may enter. The door opens every day. It closes at night.", "Бджоли можуть увійти.", "evry day.” became"),
    ],
)
def test_an_unquoted_change_is_shown_with_the_options_that_cover_it(new, quote, change):
    description = describe_unquoted(OLD, new, [quote])

    assert change in description
    options = shlex.split(description.rpartition("the same, add ")[2])
    assert set(options[::2]) == {"--accept"}
    assert describe_unquoted(OLD, new, [quote, *options[1::2]]) == ""
