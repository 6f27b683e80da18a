"""An error code answers a query that spells or begins it, or whose words nothing else has."""

import pytest
from apiglot.indexes.records import SearchEntry, SearchInput, SearchPage

from tests.browser.search_worker import open_search

CODES = {
    "401": ["missing_token", "Authorization"],
    "402": ["card_declined", "card_expired", "card_stolen", "CardBlocked", "plan_quota_exceeded"],
    "403": ["Forbidden", "E1042", "*"],
    "409": ["order_name_taken", "not_ready", "out_of_stock"],
    "413": ["photo_too_large", "PayloadSizeUnknown", "invalid_coupon_format"],
    "429": ["rate_limit_exceeded"],
}
FIELDS = {"expiry": "When the card expires.", "name": ""}
SECTIONS = {
    "Authentication": "Send a bearer token for authorization.",
    "Throttling": "The rate limit is ten a minute.",
    "Error out_of_stock": "Order less.",
}
GUIDE = dict.fromkeys(["card_declined", "card_stolen (402)", "Card blocked", "parcel_not_ready"], "Ask the customer.")
GUIDE["Discounts"] = "A coupon has the format ABC."


def list_headings(texts):
    return tuple(SearchEntry(kind="heading", name=name, anchor=name, text=text) for name, text in texts.items())


@pytest.fixture(scope="module")
def search(tmp_path_factory):
    inputs = [SearchInput(name=name, anchor=name, text=text) for name, text in FIELDS.items()]
    for status, codes in CODES.items():
        inputs += [SearchInput(name=code, anchor=status, text="", of_response=True, is_code=True) for code in codes]
    create = SearchEntry(kind="operation", name="Create order", anchor="add", text="POST /orders", inputs=tuple(inputs))
    pages = [
        SearchPage(name="Orders", url="reference/operations/orders/", entries=(create,)),
        SearchPage(name="Shop", url="reference/operations/about-shop/", entries=list_headings(SECTIONS)),
        SearchPage(name="Troubleshooting", url="troubleshooting/", entries=list_headings(GUIDE)),
    ]
    with open_search(tmp_path_factory.mktemp("codes"), pages, "en,term\n") as ask:
        yield ask


@pytest.mark.parametrize(
    ("query", "anchor"),
    [
        ("token", "Authentication"),
        ("bearer token", "Authentication"),
        ("authorization", "Authentication"),
        ("rate limit", "Throttling"),
        ("rate-limit", "Throttling"),
        ("card expiry", "expiry"),
        ("order name", "name"),
        ("429 rate limit", "Throttling"),
        ("coupon", "Discounts"),
        ("coupon format", "Discounts"),
    ],
)
def test_some_words_of_a_code_lead_to_their_topic(search, query, anchor):
    assert search(query).url.endswith(f"#{anchor}")


@pytest.mark.parametrize(
    ("query", "status"),
    [
        ("missing token", "401"),
        ("401 missing token", "401"),
        ("rate limit exceeded error", "429"),
        ("MISSING_TOKEN", "401"),
        ('"code": "missing_token"', "401"),
        ("why do I get rate_limit_exceeded?", "429"),
        ("rate_limit", "429"),
        ("rate_limit_ex", "429"),
        ("forbidden", "403"),
        ("forbid", "403"),
        ("e1042", "403"),
        ("not_ready", "409"),
        ("quota_exceeded", "402"),
        ("quota exceeded", "402"),
        ("402 quota exceeded error", "402"),
        ("too large", "413"),
        ("photos_too_large", "413"),
        ("size unknown", "413"),
    ],
)
def test_a_code_or_a_part_that_nothing_else_has_leads_to_its_status(search, query, status):
    assert search(query).url.endswith(f"#{status}")


@pytest.mark.parametrize(
    ("query", "heading"),
    [
        ("card_declined", "card_declined"),
        ("card declined", "card_declined"),
        ("card_decl", "card_declined"),
        ("402 card_declined", "card_declined"),
        ("card_stolen", "card_stolen (402)"),
        ("CardBlocked", "Card blocked"),
        ("out_of_stock", "Error out_of_stock"),
    ],
)
def test_a_heading_for_a_code_comes_before_its_status(search, query, heading):
    answer = search(query)

    assert answer.url.endswith(f"#{heading}")
    assert "Create order" in answer.titles(2)


@pytest.mark.parametrize("query", ["/", "*", "-", "?!", "\u0301"])
def test_a_query_without_a_word_finds_no_code(search, query):
    assert not search(query).groups
