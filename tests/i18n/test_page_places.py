"""The messages of a guide's short texts, names, addresses and conditions."""

import pytest
from apiglot.i18n.po.files import format_po
from apiglot.listing.translated_pages import match_pages

from tests.i18n.synced_guide import LAYOUT, SyncedGuide, extract

PRICES = "## Plans\n\n| Plan | Price |\n|-|-|\n| Basic | Free |\n| Pro | Paid |\n"
LOCKERS = "| Locker | State |\n|-|-|\n| `a1` | Free |\n"
SETUP = "Get the [installer](https://example.org/en/v1/setup)."


def list_open(before, now):
    """Translate a page wholly, edit it, and return the msgids that then need a translator."""
    guide = SyncedGuide(before)
    for entry in guide.entries:
        guide.translate(entry.msgid, f"Ж {entry.msgid}")
    guide.sync(now)
    return [entry.msgid for entry in guide.entries if not entry.translated]


def list_msgids(markdown):
    return [message.msgid for message in extract(markdown)]


@pytest.mark.parametrize(
    ("now", "msgids"),
    [
        pytest.param(PRICES.replace("Plans", "Fees"), ["Fees"], id="renamed heading"),
        pytest.param(PRICES.replace("Price", "Cost"), ["Cost", "Free", "Paid"], id="renamed column"),
        pytest.param(PRICES.replace("Price", "**Price**"), ["**Price**"], id="column in bold"),
        pytest.param(PRICES.replace("Basic", "Start"), ["Start"], id="renamed row"),
        pytest.param(PRICES.replace("\n\n", "\n\n### Today\n\n"), ["Today"], id="new heading"),
        pytest.param(PRICES + "| Trial | Free |\n", ["Trial"], id="new row"),
        pytest.param(PRICES.replace("Basic | Free |\n| Pro | Paid", "Pro | Paid |\n| Basic | Free"), [], id="sorted"),
        pytest.param(f"{PRICES}\n{LOCKERS}", ["Locker", "State", "Free"], id="new table"),
        pytest.param(f"## Plans\n\n{LOCKERS}", ["Locker", "State", "Free"], id="replaced table"),
        pytest.param(f"{PRICES}\n## Free\n", ["Free"], id="heading like a cell"),
        pytest.param(PRICES + "| `a1` | Free <!-- context: a locker --> |\n", ["Free"], id="other sense"),
    ],
)
def test_an_edit_asks_only_for_new_texts_and_new_places(now, msgids):
    assert list_open(PRICES, now) == msgids


@pytest.mark.parametrize(
    ("before", "now", "msgids"),
    [
        pytest.param("- Coins\n- Cards\n", "- Coins\n\n    Or notes\n\n- Cards\n", ["Or notes"], id="blank line"),
        pytest.param("[^1]: Coins\n", "[^1]: Coins\n[^2]: Cards\n", ["Cards"], id="second footnote"),
        pytest.param(PRICES, PRICES.replace("Price ", "Price\xa0"), [], id="no-break space in a column"),
        pytest.param("It takes 5 days.", "It takes 5\xa0days.", [], id="no-break space in a sentence"),
    ],
)
def test_layout_changes_no_place(before, now, msgids):
    assert list_open(before, now) == msgids


@pytest.mark.parametrize(("review", "shown"), [("approved", ["Вільно"]), ("corrected", []), ("withdrawn", [])])
def test_a_rejected_cell_does_not_return_with_the_old_name_of_its_column(review, shown):
    guide = SyncedGuide(PRICES)
    guide.translate("Free", "Вільно")
    guide.sync(PRICES.replace("Price", "Cost"))
    guide.translate("Free", "Безкоштовно" if review == "corrected" else "Вільно")
    if review == "withdrawn":
        guide.withdraw("Free")

    guide.sync(PRICES)

    assert guide.shown == shown


def test_a_cell_has_its_column_in_the_key_and_its_row_in_the_comment():
    entry = SyncedGuide(PRICES).find("Free")

    assert entry.msgctxt == "page: a.md, cell, column “Price”"
    assert entry.comment == "docs/en/a.md, cell, column “Price”, row “Basic”"


@pytest.mark.parametrize("start", ["", "- ", "## ", "> "])
@pytest.mark.parametrize("text", ["Free", "It is free."])
def test_a_context_separates_one_use_of_any_text(start, text):
    before = f"{start}{text}\n\nCall us.\n\n{start}{text}"

    assert list_open(before, f"{before} <!-- context: a locker -->") == [text]


def test_a_new_paragraph_changes_no_other_entry():
    before, now = (format_po(LAYOUT.pot("own_pages", extract(text))) for text in (PRICES, f"Read this.\n\n{PRICES}"))

    assert set(before.split("\n\n")) < set(now.split("\n\n"))


def test_a_repeated_sentence_keeps_its_translation_when_one_use_is_edited():
    page = "{}\n\nThe middle is here.\n\n{}\n\nThe end is here.\n"
    guide = SyncedGuide(page.format(SETUP, SETUP))
    guide.translate(SETUP, "Ось [програма](https://example.org/en/v1/setup).")

    guide.sync(page.format(SETUP, SETUP.replace("v1", "v2")))
    assert guide.shown == [f"Ось [програма](https://example.org/en/{version}/setup)." for version in ("v1", "v2")]

    guide.sync(page.format(SETUP, SETUP))
    guide.sync(page.format(SETUP, SETUP.replace("Get the", "Get the new")))
    assert guide.find(SETUP.replace("Get the", "Get the new")).previous == SETUP


@pytest.mark.parametrize("removed_first", [False, True])
@pytest.mark.parametrize("correction", ["Телефонуйте", ""], ids=["corrected", "withdrawn"])
@pytest.mark.parametrize(("first", "second"), [("Call us", "Call us."), ("Call us.", "Call us")])
def test_a_rejected_translation_does_not_return_with_a_full_stop(first, second, correction, removed_first):
    guide = SyncedGuide(f"# Help\n\n- {first}\n")
    guide.translate(first, "Пишіть")
    guide.sync(f"# Help\n\n- {second}\n")
    assert guide.shown == ["Пишіть"]

    if correction:
        guide.translate(second, correction)
    else:
        guide.withdraw(second)
    if removed_first:
        guide.sync("# Help\n")
    guide.sync(f"# Help\n\n- {first}\n")

    assert guide.shown == ([correction] if correction and not removed_first else [])


def test_an_item_that_is_spelled_like_a_name_is_optional():
    page = "- fee_total\n\n- WebSocket\n- up-to-date\n- e.g.\n- false\n\n[tls.crt](a.md)\n\n| Flag |\n|-|\n| --all |\n"

    assert [message.msgid for message in extract(page) if not message.is_optional] == ["up-to-date", "e.g.", "Flag"]
    assert SyncedGuide("").sync(page).locales[0].untranslated == ("up-to-date", "e.g.", "Flag")


@pytest.mark.parametrize(
    "markdown",
    ["# QuickStart", "# GitHub-Anmeldung", "...becomes:", "- **[Fees](fees.md)**", "- Yes<br>No", "- Fees[^fee_note]"],
)
def test_prose_that_looks_like_a_name_needs_a_translation(markdown):
    assert [message.is_optional for message in extract(markdown)] == [False]


def test_an_optional_text_can_be_translated():
    guide = SyncedGuide("- first-come-first-served\n")
    guide.translate("first-come-first-served", "у порядку черги")

    guide.sync(guide.markdown)

    assert guide.shown == ["у порядку черги"]


@pytest.mark.parametrize(
    ("markdown", "msgids"),
    [
        ('![A lamp](lamp.png "The wiring"){ width=50 }', ["A lamp", "The wiring"]),
        ("[Fees](fees.md 'All prices')", ["Fees", "All prices"]),
        ('![](lamp.png "The wiring")', ["The wiring"]),
        ('[:material-cash:](fees.md "All prices")', ["All prices"]),
        ('[![A lamp](lamp.png "The wiring")](big.png)', ["A lamp", "The wiring"]),
        ('See [fees](fees.md "All prices") now.', ['See [fees](fees.md "All prices") now.']),
        ("---\nnav_sections:\n  First steps: [a.md]\n  Operations: [b.md]\n---\n", ["First steps", "Operations"]),
    ],
)
def test_tooltips_and_sections_are_messages(markdown, msgids):
    assert list_msgids(markdown) == msgids


def test_a_translation_with_its_own_address_is_outdated_until_the_old_address_returns():
    translation = "Ось [програма](https://example.org/uk/v1/setup)."
    guide = SyncedGuide(SETUP)
    guide.translate(SETUP, translation)

    guide.sync(SETUP.replace("v1", "v2"))
    assert [(entry.state, entry.msgstr) for entry in guide.entries] == [("outdated", translation)]

    guide.sync(SETUP)
    assert guide.shown == [translation]


@pytest.mark.parametrize(
    "markdown",
    [
        "{% if staff %}\nSecret.\n{% else %}\n\nSecret too.\n{% endif %}",
        "{%- if staff -%}\n{% if beta %}\n{% endif %}\n\n- Secret\n\n{%+ endif %}",
        "{% if staff %}\n\nSecret.\n\n```\n{% raw %}{% if a %}{% endraw %}\n```\n\n{% endif %}",
        "{% if staff %}\n\n{# {% endif %} #}\n\nSecret.\n\n{% endif %}",
        "{% if staff %}\n| Plan | Price |\n|-|-|\n| Secret | Free |\n{% endif %}\n\n" + PRICES,
        "[% if staff %]\n\nSecret.\n\n[% endif %]",
        "Pay here. <% if staff %>Secret.<% endif %>",
    ],
)
def test_a_text_inside_a_condition_is_marked_and_no_other_entry_quotes_it(markdown):
    messages = extract(f"{markdown}\n\nCall us.\n")
    public = [message for message in messages if not message.is_conditional]

    assert any("Secret" in message.msgid for message in messages)
    assert public[-1].msgid == "Call us."
    assert [message for message in public if "Secret" in message.msgid + message.msgctxt + message.comment] == []


@pytest.mark.parametrize(
    "comment",
    [
        "{# Secret #}",
        "{#TODO Secret#}",
        "{#- Secret -#}",
        "{#TODO Secret\n\nSecret too\n#}",
        "Pay here. {#TODO Secret {name}#}",
        "Pay {# Secret\n\nSecret too #} here.",
    ],
)
def test_a_comment_is_no_message(comment):
    assert [msgid for msgid in list_msgids(f"{comment}\n\nCall us.\n") if "Secret" in msgid] == []


@pytest.mark.parametrize(
    ("patterns", "pages"),
    [
        (["*.md", "!internal/"], {"index.md", "howto/fees.md"}),
        (["*", "!/internal"], {"index.md", "howto/fees.md", "howto/internal/staff.md"}),
        (["howto/**/*.md", "!internal/"], {"howto/fees.md"}),
        (["howto/", "!howto/internal/"], {"howto/fees.md"}),
        (["*.md", "!internal/", "staff.md"], {"index.md", "howto/fees.md", "howto/internal/staff.md"}),
        (["!staff.md", "howto/"], {"howto/fees.md"}),
    ],
)
def test_a_pattern_excludes_a_folder_whichever_comes_before_it(patterns, pages):
    names = ["index.md", "internal/plans.md", "howto/fees.md", "howto/internal/staff.md"]

    assert match_pages(patterns, names) == pages
