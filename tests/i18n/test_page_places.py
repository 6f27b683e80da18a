"""The messages of a guide's short texts, names and conditions."""

import pytest
from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.extraction.page_texts import SplitPage, create_page_messages, list_page_texts
from apiglot.i18n.merging.merge import merge_catalogs
from apiglot.i18n.po.entries import IN_CONDITION, Catalog, PoEntry
from apiglot.i18n.po.files import format_po
from apiglot.i18n.translations import Translations
from msgspec.structs import replace

LAYOUT = Layout(locales=("uk",))
PRICES = "## Plans\n\n| Plan | Price |\n|-|-|\n| Basic | Free |\n| Pro | Paid |\n"
LOCKERS = "| Locker | State |\n|-|-|\n| `a1` | Free |\n"


def extract(markdown):
    page = SplitPage("docs/en/a.md", list_page_texts("a.md", markdown.encode(), markdown, {}), ("uk",))
    return create_page_messages([page])


def list_open(before, now):
    """Translate a page wholly, edit it, and return the msgids that then need a translator."""
    first = merge_catalogs((), (), extract(before), LAYOUT)
    translated = [catalog.mapped(lambda entry: replace(entry, msgstr=f"Ж {entry.msgid}")) for catalog in first.catalogs]
    catalog = merge_catalogs(first.pots, translated, extract(now), LAYOUT).catalogs[0]
    return [entry.msgid for entry in catalog.entries if not entry.translated]


@pytest.mark.parametrize(
    ("now", "msgids"),
    [
        pytest.param(PRICES.replace("Plans", "Fees"), ["Fees"], id="renamed heading"),
        pytest.param(PRICES.replace("Price", "Cost"), ["Cost", "Free", "Paid"], id="renamed column"),
        pytest.param(PRICES.replace("Basic", "Start"), ["Start"], id="renamed row"),
        pytest.param(PRICES.replace("\n\n", "\n\n### Today\n\n"), ["Today"], id="new heading"),
        pytest.param(PRICES + "| Trial | Free |\n", ["Trial"], id="new row"),
        pytest.param(PRICES.replace("Basic | Free |\n| Pro | Paid", "Pro | Paid |\n| Basic | Free"), [], id="sorted"),
        pytest.param(f"{PRICES}\n{LOCKERS}", ["Locker", "State", "Free"], id="new table"),
        pytest.param(f"## Plans\n\n{LOCKERS}", ["Locker", "State", "Free"], id="replaced table"),
        pytest.param(f"{PRICES}\n## Free\n", ["Free"], id="heading like a cell"),
    ],
)
def test_an_edit_asks_only_for_new_texts_and_new_places(now, msgids):
    assert list_open(PRICES, now) == msgids


def test_a_new_paragraph_changes_no_other_entry():
    before, now = (format_po(LAYOUT.pot("own_pages", extract(text))) for text in (PRICES, f"Read this.\n\n{PRICES}"))

    assert set(before.split("\n\n")) < set(now.split("\n\n"))


def test_an_item_that_is_spelled_like_a_name_is_optional():
    page = "- fee_total\n- WebSocket\n- up-to-date\n- e.g.\n- false\n"

    assert [message.msgid for message in extract(page) if not message.is_optional] == ["up-to-date", "e.g."]


@pytest.mark.parametrize("text", ["**[Fees](fees.md)**", "Yes<br>No", "Fees[^fee_note]", ":material-check:Yes"])
def test_markup_makes_no_name(text):
    assert [message.is_optional for message in extract(f"- {text}")] == [False]


def test_an_entry_of_format_11_serves_every_place_before_and_after_an_update():
    entry = PoEntry(msgctxt="page: a.md", msgid="Free", msgstr="Вільно")
    old = Catalog(domain="own_pages", locale="uk", entries=(entry,))
    messages = extract(f"{PRICES}\n{LOCKERS}")

    for catalogs in ([old], merge_catalogs((), [old], messages, LAYOUT).catalogs):
        texts = [Translations("uk", catalogs).lookup(message.msgid, message.msgctxt).text for message in messages]
        assert texts.count("Вільно") == 2


def test_no_other_entry_quotes_a_condition():
    secret, item = extract("{% if beta %}\n## Merger\n{% endif %}\n\n- Free\n")

    assert IN_CONDITION in secret.comment
    assert "Merger" not in item.msgctxt + item.comment
