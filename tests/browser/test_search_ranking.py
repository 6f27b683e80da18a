"""The ranking rules, on a small API that is not Kubernetes and a language that is not built in."""

import pytest
from apiglot.indexes.records import SearchBadge, SearchEntry, SearchPage
from msgspec.structs import replace

from tests.browser.search_worker import ask_first, ask_worker, open_search, open_worker

FLEET, SHIP, GUIDE = "reference/sea/fleet-v1/", "reference/sea/ship-v1/", "guides/sailing/"
PIER, COMMON = "reference/sea/pier-v1/", "reference/query-parameters/"
ADVICE = "Events report Multi-Mooring error, berth busy or hull is at tide. Cast off first."
PAGE_SIZE = SearchEntry(
    kind="parameter",
    name="pageSize",
    anchor="list-query-pageSize",
    text="Splits a list.",
    rest="A stale token gives 410 Gone.",
)
TIDE_TABLE = SearchEntry(kind="parameter", name="tideTable", anchor="list-query-tideTable", text="Adds a forecast.")
CURSOR = SearchEntry(kind="heading", name="cursor", anchor="cursor")
ALPHA = (SearchBadge(name="alpha", warning=True),)
DEPRECATED = (SearchBadge(name="deprecated", warning=True),)
GLOSSARY = """\
en,pos,term,search_synonyms
Fleet,kind,,Flotte
power,noun,Leistung,Kraft
rope,noun,Seil,Tau
thrust,search,,Schub*;추진력
"""


def section(name, /, **fields):
    children = (SearchEntry(kind="field", name=key, anchor=f"{name}-{key}", **more) for key, more in fields.items())
    return SearchEntry(kind="type", name=name, anchor=name, children=tuple(children))


def of(name, **more):
    return {"type": f"{SHIP}#{name}", **more}


def kind(name, url, *entries):
    return SearchPage(name=name, url=url, src_uri=url, aliases=(f"{name.lower()}s",), entries=entries)


PAGES = [
    kind(
        "Fleet",
        FLEET,
        section("Fleet", template=of("ShipSpec"), dockyard={}),
        SearchEntry(kind="operation", name="Create Dock", anchor="create-dock", text="POST /fleets/{name}/dock"),
    ),
    kind(
        "Ship",
        SHIP,
        section("Ship", spec=of("ShipSpec"), status=of("Engine")),
        section(
            "ShipSpec",
            engine=of("Engine", badges=ALPHA),
            sail=of("Sail", badges=DEPRECATED),
            decks=of("Deck", shape="[]"),
            spareDecks=of("Deck", shape="[]"),
            tender=of("ShipSpec"),
        ),
        section("Sail", colour={}, cursor={"badges": ALPHA}),
        section("Deck", engine=of("Engine"), colour={}, **{"r&d+": {"text": "The laboratory."}}),
        section("Engine", power={"text": "The amount of thrust."}, starter={"text": "Ein Seil."}),
    ),
    *(
        replace(kind("Buoy", f"reference/sea/buoy-{version}/", section("Buoy", beacon={})), **more, version=version)
        for version, more in (("v2", {"apis": ("sea.io/v2",)}), ("v1", {"apis": ("sea.io/v1",), "older": True}))
    ),
    kind(
        "Pier",
        PIER,
        replace(
            section("Pier", mooringError={"text": "Set if a double hull is busy at this tide, or the berth is."}),
            text="A place for mooring.",
            rest=f"It is made of wood. {ADVICE} It has bollards.",
        ),
        SearchEntry(kind="operation", name="List", anchor="list", text="GET /piers", children=(PAGE_SIZE, TIDE_TABLE)),
    ),
    SearchPage(name="Common", url=COMMON, entries=(replace(PAGE_SIZE, kind="heading", anchor="pageSize"), CURSOR)),
    SearchPage(name="Options", url="reference/definitions/options/", entries=(section("Options", pageSize={}),)),
    SearchPage(name="BookCabin", url="reference/definitions/book-cabin/"),
    SearchPage(
        name="Voyages",
        url="reference/operations/voyages/",
        entries=(SearchEntry(kind="operation", name="Book one cabin", anchor="post-cabins", text="POST /cabins"),),
    ),
    SearchPage(
        name="Reference", url="reference/", entries=(SearchEntry(kind="heading", name="alpha", anchor="Badges-alpha"),)
    ),
    SearchPage(
        name="Thrust",
        url=GUIDE,
        entries=tuple(SearchEntry(kind="heading", name=name, anchor=name) for name in ("alpha", "knots")),
    ),
]


@pytest.fixture(scope="module")
def search(tmp_path_factory):
    with open_search(tmp_path_factory.mktemp("ranking"), PAGES, GLOSSARY) as ask:
        yield ask


@pytest.mark.parametrize(
    "query", ["fleet power", "power of fleets", "fleet.power", "boost fleet power", "Kraft Flotte"]
)
def test_result_opens_in_the_kind_that_the_query_names(search, query):
    assert search(query).url == f"{FLEET}#path=template.decks[].engine.power"


def test_stable_path_wins_over_shorter_ones_through_alpha_or_status(search):
    assert search("power").url == f"{SHIP}#path=spec.decks[].engine.power"


def test_words_of_the_query_choose_between_paths(search):
    assert search("fleet spare power").url == f"{FLEET}#path=template.spareDecks[].engine.power"


def test_path_through_a_deprecated_field_is_marked_and_ranks_lower(search):
    texts = [row.text for row in search("fleet colour").rows[:2]]

    assert texts == ["template.decks[].colour", "template.sail.colour sail: deprecated"]


@pytest.mark.parametrize("query", ["ship.spec.engine.power", "spec.engine.power"])
def test_alpha_path_typed_in_full_is_kept_and_marked(search, query):
    first = search(query).rows[0]

    assert first.url == f"{SHIP}#path=spec.engine.power"
    assert "engine: alpha" in first.text


def test_field_shows_its_own_warning(search):
    assert search("fleet sail").rows[0].title == "ShipSpec.sail deprecated"


def test_path_is_encoded_for_the_url(search):
    assert search("fleet laboratory").url == f"{FLEET}#path=template.decks[].r%26d%2B"


def test_subresource_wins_over_a_field_that_starts_with_its_name(search):
    assert search("dock fleet").url == f"{FLEET}#create-dock"


def test_word_is_found_inside_a_name_but_not_inside_a_word_of_prose(search):
    assert search("yard").url == f"{FLEET}#path=dockyard"
    assert search("orator").rows == []


def test_synonym_finds_text_that_uses_the_preferred_term(search):
    assert search("Tau").url == f"{SHIP}#Engine-starter"


def test_guide_follows_the_api_even_if_its_title_matches(search):
    answer = search("thrust")

    assert answer.url == f"{SHIP}#Engine-power"
    assert answer.rows[-1].url == GUIDE


@pytest.mark.parametrize("query", ["alpha", "knots"])
def test_guide_comes_first_for_a_badge_or_if_the_api_has_no_match(search, query):
    assert search(query).url == f"{GUIDE}#{query}"


@pytest.mark.parametrize(
    "query", ["how can I set the thrust of my engine", "Schubkraft engine", "engine 추진력을설정하기"]
)
def test_sentence_is_read_without_its_filler_words_and_through_everyday_words(search, query):
    first = search(query).rows[0]

    assert (first.title, first.missing) == ("Engine.power", [])


def test_partial_match_names_the_missing_words(search):
    first = search("engine thrust underwater").rows[0]

    assert (first.title, first.missing) == ("Engine.power", ["underwater"])


@pytest.mark.parametrize("query", ["buoy", "beacon", "buoy.beacon"])
def test_kind_is_one_result_with_its_group_and_other_versions(search, query):
    [rows] = search(query).groups

    assert all("buoy-v2" in row.url for row in rows)
    assert any(row.text.startswith("sea.io/v2, v1") for row in rows)


@pytest.mark.parametrize("query", ["book cabin", "book a cabin"])
def test_rest_operation_ranks_above_its_schema(search, query):
    assert search(query).url == "reference/operations/voyages/#post-cabins"


@pytest.mark.parametrize("query", ["Multi-Mooring error", "berth busy", '"hull is at tide"'])
def test_exact_phrase_comes_first_and_is_quoted_with_the_next_sentence(search, query):
    answer = search(query)

    assert (answer.url, answer.rows[0].missing) == (PIER, [])
    # Beside another unfolded row, the theme would show only the title of the page.
    [row] = answer.groups[0]
    assert row.text.endswith(f" · {ADVICE}")


def test_name_wins_over_a_phrase(search):
    assert search("mooring error").url == f"{PIER}#path=mooringError"


@pytest.mark.parametrize(("query", "text"), [("pier bollards", "It has bollards."), ("made from wood", "of wood.")])
def test_result_quotes_the_sentence_with_the_words_that_its_title_lacks(search, query, text):
    assert search(query).rows[0].text.endswith(text)


@pytest.mark.parametrize("query", ["pageSize", "page size", "pagesize", "410 Gone"])
def test_common_page_of_a_parameter_comes_before_its_copies(search, query):
    assert search(query).url == f"{COMMON}#pageSize"
    assert search(f"pier {query}").url == f"{PIER}#list-query-pageSize"


@pytest.mark.parametrize("query", ["pageSize", "splits", "page size syntax", "stale token forbidden", "410 Gone"])
def test_copy_of_a_common_parameter_is_not_offered_unless_the_query_names_its_kind(search, query):
    urls = [row.url for row in search(query).rows]

    assert f"{COMMON}#pageSize" in urls
    assert not any(url.startswith(PIER) for url in urls)


@pytest.mark.parametrize("query", ["tideTable", "forecast of the day"])
def test_parameter_that_the_common_page_lacks_is_found_in_its_kind(search, query):
    assert search(query).url == f"{PIER}#list-query-tideTable"


def test_common_parameter_wins_over_an_alpha_field_of_the_same_name(search):
    assert search("cursor").url == f"{COMMON}#cursor"


def test_untranslated_guides_leave_the_scores_of_the_reference_alone(search, tmp_path):
    guides = [SearchPage(name="Weather", url=f"guides/{n}/", text="A forecast.", older=True) for n in range(200)]
    query = "forecast that splits the day"

    def list_scores(answer):
        return [(row.url, row.score) for row in answer.rows if row.url.startswith("reference/")]

    with open_search(tmp_path, [*PAGES, *guides], GLOSSARY) as search_with_guides:
        assert list_scores(search_with_guides(query)) == list_scores(search(query)) != []


def test_a_first_query_is_corrected_only_if_the_descriptions_lack_it_too(browser, tmp_path):
    status = {"text": "The verdict.", "rest": "It is HullHealthy or HullBroken."}
    pages = [kind("Ship", SHIP, section("Ship", status=status), section("HullHealth", age={}))]

    with open_worker(browser, tmp_path, pages, GLOSSARY) as home_page:
        assert f"{SHIP}#Ship-status" in ask_first(home_page, "HullHealthy")
        assert f"{SHIP}#HullHealth" in ask_first(home_page, "HullHealtj")


def test_the_worker_in_a_browser_gives_the_answers_that_these_tests_get_from_node(search, browser, tmp_path):
    queries = ["ship", "fleet.template.decks", "Schub", "추진력", "enigne", "forecast that splits the day", "410 Gone"]

    with open_worker(browser, tmp_path, PAGES, GLOSSARY) as home_page:
        answers = ask_worker(home_page, queries)

    for query, answer in zip(queries, answers, strict=True):
        # Two versions of V8 may round a logarithm differently.
        assert answer.rows == [row._replace(score=pytest.approx(row.score)) for row in search(query).rows] != []
