"""Queries as they reach the box: on the wrong keyboard layout, in the middle of a Korean syllable, or pasted."""

import re

import pytest
from apiglot.indexes.records import SearchEntry, SearchPage
from playwright.sync_api import expect

from tests.browser.search_box import ready
from tests.browser.search_worker import open_search

SHIP, OLD_SHIP, STARSHIP = "reference/sea/ship-v2/", "reference/sea/ship-v1/", "reference/space/ship-v1/"
DRIVER = "reference/storage/csi-driver-v1/"
FIELDS = {
    "anchorChain": "Довжина ланцюга.",
    "cargo": "Обʼєм трюму.",
    "lifeboat": "구명보트 개수.",
    "sail": "돛의 넓이.",
    "signal": "신호 깃발.",
    "kind": "The kind of this ship.",
    "namespace": "All of them.",
    "dock": "Where it stays.",
    "cart": "애차, 신.",  # The keys of `dock` and `tls`.
}
EXAMPLE = SearchEntry(kind="heading", name="Example", anchor="example", text="YAML")
GLOSSARY = "en,pos,term\ncargo,noun,화물칸\n"


def describe_ship(url, api_version, fields, lists=(), **more):
    children = tuple(SearchEntry(kind="field", name=name, anchor=f"Ship-{name}", text=FIELDS[name]) for name in fields)
    requests = {"Read": "GET /{name}", "Delete": "DELETE /{name}", "Read Log": "GET /{name}/log"} | dict(lists)
    operations = [
        SearchEntry(kind="operation", name=name, anchor=name.lower().replace(" ", "-"), text=request)
        for name, request in requests.items()
    ]
    return SearchPage(
        name="Ship",
        url=url,
        src_uri=url,
        version=api_version[-2:],
        aliases=("ships", "shp"),
        apis=(api_version,),
        entries=(SearchEntry(kind="type", name="Ship", anchor="Ship", children=children), *operations, EXAMPLE),
        **more,
    )


@pytest.fixture(scope="module")
def search(tmp_path_factory):
    pages = [
        describe_ship(
            SHIP,
            "sea.example.com/v2",
            FIELDS,
            {"List": "GET /fleet/of/all", "List All Namespaces": "GET /every/fleet/of/all"},
        ),
        describe_ship(OLD_SHIP, "sea.example.com/v1", ["kind"], older=True),
        describe_ship(STARSHIP, "space.example.com/v1", ["kind", "namespace"], {"List": "GET /fleet/of/all"}),
    ]
    with open_search(tmp_path_factory.mktemp("typing"), pages, GLOSSARY) as ask:
        yield ask


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("kfyw.u", "ланцюг"),
        ("J,`'v nh.ve", "Обʼєм трюму"),
        ("shp ljd;byf", "shp довжина"),
        ("фтсрщкСрфшт", "anchorChain"),
        ("іршзюсфкпщ", "ship.cargo"),
        ("дшауищ", "lifebo"),
        ("tlsgh rltqkf", "신호 깃발"),
        ("sjfqdl", "넓이"),
        ("ㅊㅁㄱ해", "cargo"),
        ("냐후미", "signal"),
    ],
)
def test_wrong_layout_gives_the_results_and_highlights_of_the_right_one(search, typed, meant):
    assert search(typed).groups == search(meant).groups != []


@pytest.mark.parametrize(
    ("states", "field"),
    [
        ("구 굼 구며 구명 구명ㅂ 구명보 구명봍 구명보트 구명보트ㄹ", "lifeboat"),
        ("너 널 넓 넓ㅇ 넓이", "sail"),
        ("화 홤 화무 화물 화물ㅋ 화물카 화물칸", "cargo"),
    ],
)
def test_results_stay_while_korean_is_composed(search, states, field):
    for state in states.split():
        assert search(state).url.endswith(field), state


@pytest.mark.parametrize("query", ["신호 ㄱ", "신호 기", "신호 깃ㅂ", "신호 깃바"])
def test_results_stay_while_a_second_korean_word_is_composed(search, query):
    assert search(query).url.endswith("signal")


@pytest.mark.parametrize(("query", "field"), [("dock", "dock"), ("애차", "cart"), ("singal", "signal")])
def test_known_words_and_typos_are_not_retyped(search, query, field):
    assert search(query).url.endswith(field)


@pytest.mark.parametrize("query", ["", " ", "z", "ї", "ㅋ", "/", "[];',.", "....", "tls", "zebra", "жирафа", "코끼리"])
def test_unknown_words_and_punctuation_find_nothing(search, query):
    assert search(query).groups == []


@pytest.mark.parametrize(
    ("query", "url"),
    [
        ("ships.sea.example.com", SHIP),
        ("ships.v1.sea.example.com", OLD_SHIP),
        ("ship.space.example.com/argo created", STARSHIP),
        ("kind: Ship", SHIP),
        ('"kind": "Ship",', SHIP),
        ("apiVersion: space.example.com/v1 kind: Ship metadata: name: argo", STARSHIP),
        ("sea.example.com/v1, Kind=Ship", OLD_SHIP),
        ("seav1.Ship", OLD_SHIP),
        ("com.example.space.v1.Ship", STARSHIP),
        ("kubectl get shp cargo -o json | jq .kind", f"{SHIP}#read"),
        ("$ kubectl -n dock describe ship/cargo-1", f"{SHIP}#read"),
        ("kubectl delete ships.space.example.com argo --context=dock", f"{STARSHIP}#delete"),
        ("kubectl delete ship argo", f"{SHIP}#delete"),
        ("kubectl get ship v1", f"{STARSHIP}#read"),
        ("kubectl get shp -o yaml", f"{SHIP}#list"),
        ("kubectl get ships.sea.example.com -l app=web", f"{SHIP}#list"),
        ("kubectl get ships.sea.example.com -A", f"{SHIP}#list-all-namespaces"),
        ("kubectl get ships.v1.sea.example.com", f"{OLD_SHIP}#read"),  # It has no list.
        ("kubectl get ships.space.example.com -A", f"{STARSHIP}#list"),
        ("kubectl get ships.space.example.com --all-namespaces=true", f"{STARSHIP}#list"),
        ("kubectl describe ships.space.example.com argo -A", f"{STARSHIP}#read"),
        ("kubectl delete shp example", f"{SHIP}#delete"),
        ("kubectl describe shp example-ship", f"{SHIP}#read"),
        ("kubectl describe ship ship-example", f"{SHIP}#read"),
        ("kubectl describe ship ship-yaml", f"{SHIP}#read"),
        ("kubectl get ship -n <namespace> <name>", f"{SHIP}#read"),
        ("kubectl -n <my.namespace> get ship/<name> > ship.yaml", f"{SHIP}#read"),
        ("kubectl get ship --context=<контекст> <ship|boat>", f"{SHIP}#read"),
        ("kubectl get ship -n <your namespace> > ships.txt", f"{SHIP}#list"),
        # These name something below the kind.
        ("kubectl get ship stays", f"{SHIP}#path=dock"),
        ("kubectl get ship anchor-chain", f"{SHIP}#path=anchorChain"),
        ("kubectl get ship logs", f"{SHIP}#read-log"),
        ("ships.sea.example.com/log", f"{SHIP}#read-log"),
        ("kubectl explain ship.cargo", f"{SHIP}#path=cargo"),
        ("ship.kind", f"{SHIP}#path=kind"),
    ],
)
def test_pasted_name_opens_its_kind_or_operation(search, query, url):
    assert search(query).url == url


def test_search_box_loads_the_texts_for_a_wrong_layout(opened):
    page = opened().open("uk/")

    page.locator(".md-search__input").fill("lhfqdth")

    expect(page.locator(".md-search-result mark").first).to_have_text(re.compile("драйвер", re.IGNORECASE))


def press(page, code, key):
    """Press a key of another layout. Playwright's own keyboard has only the US one."""
    session = page.context.new_cdp_session(page)
    session.send("Input.dispatchKeyEvent", {"type": "keyDown", "code": code, "key": key, "text": key[0]})
    session.detach()


@pytest.mark.parametrize(("code", "key"), [("Slash", "."), ("KeyS", "і"), ("KeyS", "ㄴ"), ("KeyS", "Process")])
@pytest.mark.ci_cases(key=[".", "і", "Process"])
def test_shortcut_opens_the_search_on_another_layout_and_then_types(opened, code, key):
    tab = opened()
    ready(tab.open(f"uk/{DRIVER}"))
    box = tab.page.locator(".md-search__input")

    press(tab.page, code, key)
    expect(box).to_be_focused()
    press(tab.page, code, key)

    expect(box).to_have_value(key[0])
    assert tab.path == f"uk/{DRIVER}"
