"""What a reader types finds what they mean, in every locale, with the theme's own search box."""

import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from apiglot.indexes.search_files import FIRST_QUERY
from apiglot.site.assembly.build import build_site
from playwright.sync_api import Browser, Route, expect

from tests.browser.chromium import SUB_PATH, Opener, Tab, serving
from tests.browser.sample_site import LOCALES
from tests.browser.search_box import Results, ready, results
from tests.site.projects import new_project, with_address

DRIVER = "reference/storage/csi-driver-v1/"
FIELD = f"{DRIVER}#path=spec.attachRequired"
UK_FORMS = {
    "pod": "Цей под готовий.",
    "pods": "Тут працюють поди.",
    "of-pods": "Кількість подів зростає.",
    "event": "Це подія кластера.",
    "object": "Кожен обʼєкт має власника.",
    "labels": "Обʼєкти позначають мітками.",
    "label": "Кожна мітка має ключ.",
    "version": "Перелік підтримуваних версій.",
    "creating": "Створення триває хвилину.",
    "created": "Його створено вчора.",
}
EN_FORMS = {"long": f"{'hay ' * 90}needle{' hay' * 90}."}
KO_FORMS = {
    "pod-topic": "파드는 실행된다.",
    "pod-subject": "파드가 실행된다.",
    "pod-object": "그 파드를 삭제한다.",
    "claim": "퍼시스턴트볼륨클레임(PersistentVolumeClaim)을 만든다.",
    "node": "노드에서 읽는다.",
}
SCROLLED = """list => new Promise((done) => {
  list.scrollTo(0, position);
  requestAnimationFrame(() => requestAnimationFrame(done));
})"""
Word = Callable[[str, str], set[str]]
Searchable = Callable[[str], Tab]


@pytest.fixture(scope="module")
def searchable(browser: Browser, address: str) -> Iterator[Searchable]:
    """The home page of a locale with a search box that is ready; one tab a locale for all queries."""
    context = browser.new_context(viewport={"width": 1280, "height": 900})
    tabs: dict[str, Tab] = {}

    def home(locale: str) -> Tab:
        if locale not in tabs:
            tabs[locale] = Tab(context.new_page(), address)
            ready(tabs[locale].open(f"{locale}/"))
        return tabs[locale]

    yield home
    assert [] == [trouble for tab in tabs.values() for trouble in tab.troubles]
    context.close()


@pytest.fixture
def fresh(opened: Opener) -> Searchable:
    """The same in a new tab, for what leaves the page."""

    def home(locale: str) -> Tab:
        tab = opened(viewport={"width": 1280, "height": 900})
        ready(tab.open(f"{locale}/"))
        return tab

    return home


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("query", ["attachRequired", "attachrequired", "attach required", "attachReq"])
@pytest.mark.ci_each_value
def test_field_itself_comes_first_by_its_name_and_by_its_parts(searchable: Searchable, locale: str, query: str):
    tab = searchable(locale)
    found = results(tab.page, query)

    assert FIELD == found.best()
    assert DRIVER == found.hrefs(0)[0]


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("query", ["csidriver", "CSI driver", "CSIDriver", "csi-driver", "csidrivers"])
@pytest.mark.ci_each_value
def test_kind_comes_first_by_its_name_and_by_its_parts(searchable: Searchable, locale: str, query: str):
    found = results(searchable(locale).page, query)

    assert DRIVER == found.best()


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize(
    ("query", "place"),
    [
        ("VolumeError", "reference/storage/volume-attachment-v1/#VolumeError"),
        ("CSIDriverSpec.attachRequired", FIELD),
        ("shardSelector csidriver", f"{DRIVER}#list-query-shardSelector"),
        ("POST csinodes", "reference/storage/csi-node-v1/#create"),
        ("WaitForFirstConsumer", "reference/storage/storage-class-v1/#StorageClass-volumeBindingMode"),
        ("rsync", "guides/publishing/#static-host"),
        ("sc", "reference/storage/storage-class-v1/"),
        ("vac", "reference/storage/volume-attributes-class-v1/"),
        ("ObjectMeta", "reference/definitions/meta-object-meta-v1/"),
        ("atachRequired", FIELD),
    ],
)
@pytest.mark.ci_each_value
def test_everything_with_an_anchor_is_found(searchable: Searchable, locale: str, query: str, place: str):
    page = searchable(locale).page
    # Until the texts have arrived, the worker shows what the names match. A query without a match waits for them.
    results(page, "qqqqq")

    assert place == results(page, query).best()


@pytest.mark.parametrize(
    ("locale", "words"), [("en", "delete collection"), ("uk", "видалення колекції"), ("ko", "컬렉션 삭제")]
)
def test_operation_is_found_by_its_title(searchable: Searchable, locale: str, words: str):
    assert f"{DRIVER}#delete-collection" == results(searchable(locale).page, f"{words} csidriver").best()


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("query", ["create csidriver", "Create CSIDrivers", "csidriver create"])
@pytest.mark.ci_each_value
def test_operation_is_found_by_its_english_title_in_every_locale(searchable: Searchable, locale: str, query: str):
    assert f"{DRIVER}#create" == results(searchable(locale).page, query).best()


@pytest.mark.parametrize(("locale", "word"), [("uk", "volume"), ("ko", "volume"), ("uk", "том"), ("ko", "볼륨")])
def test_english_term_and_the_locales_word_find_the_same_kind(searchable: Searchable, locale: str, word: str):
    pages = {href.partition("#")[0] for href in results(searchable(locale).page, word).all_hrefs()}

    assert {"reference/storage/volume-attachment-v1/", "reference/storage/volume-attributes-class-v1/"} <= pages


def test_results_are_grouped_by_page(searchable: Searchable):
    found = results(searchable("en").page, "volume")
    pages = [{href.partition("#")[0] for href in found.hrefs(group)} for group in range(found.groups.count())]

    assert all(len(page) == 1 for page in pages)
    assert len(pages) == len(set.union(*pages))
    assert all("#" not in found.hrefs(group)[0] for group in range(len(pages)))


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_query_without_an_answer_says_so_in_the_readers_language(searchable: Searchable, locale: str):
    tab = searchable(locale)
    found = results(tab.page, "qqqqqqqq")
    nothing = "JSON.parse(document.querySelector('#__config').textContent).translations['search.result.none']"

    assert 0 == found.groups.count()
    assert tab.page.evaluate(nothing) == tab.page.locator(".md-search-result__meta").inner_text()


def test_nothing_is_fetched_before_the_first_query(opened: Opener, project: Path):
    tab = opened()
    asked: list[str] = []
    tab.page.on("request", lambda request: asked.append(request.url.removeprefix(f"{tab.host}uk/")))
    ready(tab.open("uk/"))
    listed = json.loads((project / "site/uk" / FIRST_QUERY).read_text(encoding="utf-8"))
    before = [name for name in listed if name in asked]
    asked.clear()
    results(tab.page, "csidriver")

    assert ["assets/search/worker.js"] == before
    assert set(listed) == {*before, *asked}


def test_search_works_with_the_keyboard_alone(fresh: Searchable):
    tab = fresh("uk")
    tab.page.keyboard.press("/")
    tab.page.keyboard.type("attachReq")
    # Enter opens the best of what is shown, which may still be for the first letters.
    tab.page.locator(f".md-search-result__item:first-child [href*='{FIELD}']").first.wait_for()
    tab.page.keyboard.press("Enter")
    tab.page.wait_for_url(f"**/{FIELD}*")

    assert [] == tab.troubles


def test_text_that_no_key_typed_is_looked_for(fresh: Searchable):
    """Pasting with the mouse and dictating change the box without a key."""
    shown = fresh("en").page
    shown.locator(".md-search__input").focus()
    shown.keyboard.insert_text("csidriver")

    assert f"en/{DRIVER}" in shown.locator(".md-search-result__item a").first.evaluate("link => link.href")


def test_number_of_results_is_announced_and_true(fresh: Searchable):
    shown = fresh("en").page
    found = results(shown, "name")
    said = int(shown.get_by_role("status").inner_text().removesuffix(" matching documents"))
    # The theme adds some results whenever the end of the list comes into view.
    while (there := found.groups.count()) < said:
        for position in ("0", "list.scrollHeight"):
            shown.locator(".md-search__scrollwrap").evaluate(SCROLLED.replace("position", position))
        expect(found.groups.nth(there)).to_be_attached()

    assert said > 10
    assert said == there


def test_path_is_one_result_with_the_kinds_in_which_it_holds(searchable: Searchable):
    found = results(searchable("en").page, "metadata.ownerReferences[].uid")
    field, *kinds = found.hrefs(0)

    assert "reference/definitions/meta-owner-reference-v1/#OwnerReference-uid" == field == found.best()
    assert f"{DRIVER}#path=metadata.ownerReferences[].uid" in kinds
    assert 1 == found.groups.count()


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_missing_page_proposes_the_nearest_and_has_a_search(opened: Opener, locale: str):
    tab = opened()
    shown = tab.open_missing(f"{locale}/reference/storage/csi-drivr-v1/")

    assert f"{tab.host}{locale}/{DRIVER}" == shown.locator("[data-nearest] a:visible").first.evaluate(
        "link => link.href"
    )
    shown.get_by_role("searchbox").fill("attachRequired")
    shown.keyboard.press("Enter")
    shown.wait_for_selector(".md-search-result__item")
    assert FIELD in Results(shown).all_hrefs()


@pytest.mark.parametrize(
    ("missing", "nearest"),
    [
        ("reference/stroage/csi-driver-v1/", DRIVER),
        ("reference/storage/csi-driver-v1beta1/", DRIVER),
        ("reference/CSIDriver.html", DRIVER),
        ("reference/storage/csi-driver-v1%/", DRIVER),
        ("reference/defniitions/", "reference/definitions/"),
        ("reference/quux/", None),
    ],
)
def test_missing_page_proposes_by_address_in_any_language(opened: Opener, missing: str, nearest: str | None):
    tab = opened()
    tab.expect_errors("404")
    links = tab.open(f"uk/{missing}", "networkidle").locator("[data-nearest] a:visible")

    if nearest:
        expect(links.first).to_have_js_property("href", f"{tab.host}uk/{nearest}")
    else:
        expect(links).to_have_count(0)


def test_arrow_keys_lead_through_the_results_and_escape_closes_them(fresh: Searchable):
    shown = fresh("ko").page
    shown.keyboard.press("/")
    # The results of a partly typed query would be replaced, and lose the focus.
    results(shown, "csidriver").groups.first.wait_for()
    shown.keyboard.press("ArrowDown")

    assert shown.evaluate("document.activeElement.href").endswith(f"ko/{DRIVER}")
    shown.keyboard.press("Escape")
    assert not shown.locator("#__search").is_checked()


def test_rest_of_what_is_typed_is_suggested(fresh: Searchable):
    shown = fresh("en").page
    shown.keyboard.press("/")
    shown.keyboard.type("attachReq")

    # Until the results are there, the box may repeat what was typed.
    expect(shown.locator(".md-search__suggest")).to_have_text("attachRequired")


def test_worker_runs_under_a_strict_content_policy(opened: Opener):
    tab = opened()

    def strict(route: Route) -> None:
        response = route.fetch()
        policy = "default-src 'none'; script-src 'self'; connect-src 'self'"
        route.fulfill(response=response, headers={**response.headers, "content-security-policy": policy})

    tab.page.route("**/assets/search/worker.js", strict)
    ready(tab.open("en/"))

    assert DRIVER == results(tab.page, "csidriver").best()
    assert [] == tab.troubles


def test_long_text_is_shown_around_the_word_that_was_looked_for(browser: Browser, forms_address: str):
    tab = Tab(browser.new_page(), forms_address)
    ready(tab.open("en/"))
    row = results(tab.page, "needle").groups.first.locator("article").last

    assert "needle" == row.locator("mark").inner_text()
    assert re.search(r"… (hay )+needle( hay)+ …$", row.inner_text())
    assert 200 > len(row.inner_text())
    tab.page.close()


def test_markup_in_texts_is_shown_and_not_run(forms: Word):
    assert {"uk#markup"} == {f"uk{href.removeprefix('guides/forms/')}" for href in forms("uk", "onerror")}


@pytest.fixture(scope="module")
def forms_address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """A site with one page of sentences a locale, each under an anchor that names the form in it."""
    site = new_project(tmp_path_factory.mktemp("forms"), {}, locales=("en", "uk", "ko"))
    for locale, sentences in (("en", EN_FORMS), ("uk", UK_FORMS), ("ko", KO_FORMS)):
        page = site.project / "docs" / locale / "guides/forms.md"
        page.parent.mkdir(exist_ok=True)
        sections = "".join(f"## {n} {{#{anchor}}}\n\n{text}\n\n" for n, (anchor, text) in enumerate(sentences.items()))
        markup = '## 99 {#markup}\n\n`<img src=x onerror="document.title=1">`\n'
        page.write_text(f"# Forms\n\n{sections}{markup}", encoding="utf-8")
    with_address(site, f"https://example.org{SUB_PATH}/")
    assert build_site(site).published
    with serving(site.site_dir) as address:
        yield address


def test_missing_page_of_a_locale_with_a_host_of_its_own_does_so_too(browser: Browser, forms_address: str):
    tab = Tab(browser.new_page(), forms_address)
    tab.page.route(
        "**/uk/guides/form/", lambda route: route.fulfill(response=route.fetch(url=f"{forms_address}uk/404.html"))
    )
    shown = tab.open("uk/guides/form/")

    assert f"{tab.host}uk/guides/forms/" == shown.locator("[data-nearest] a").first.evaluate("link => link.href")
    ready(shown)
    assert anchors("object") <= results(shown, "обʼєкт").all_hrefs()
    assert [] == tab.troubles
    tab.page.close()


@pytest.fixture(scope="module")
def forms(browser: Browser, forms_address: str) -> Iterator[Word]:
    """The addresses that a word finds in the sentences of a locale."""
    context = browser.new_context(viewport={"width": 1280, "height": 900})
    tab = Tab(context.new_page(), forms_address)

    def addresses(locale: str, word: str) -> set[str]:
        if not tab.path.startswith(f"{locale}/"):
            ready(tab.open(f"{locale}/"))
        return {href for href in results(tab.page, word).all_hrefs() if "#" in href}

    yield addresses
    assert [] == tab.troubles
    context.close()


def anchors(*names: str) -> set[str]:
    return {f"guides/forms/#{name}" for name in names}


@pytest.mark.parametrize("query", ["обʼєкт", "об'єкт", "об’єкт", "Обʼєкта"])
def test_every_apostrophe_finds_the_same(forms: Word, query: str):
    assert anchors("object", "labels") == forms("uk", query)


@pytest.mark.parametrize("query", ["подів", "поди", "подом"])
def test_every_form_of_a_ukrainian_word_finds_the_others(forms: Word, query: str):
    assert anchors("pod", "pods", "of-pods") == forms("uk", query)


def test_words_that_share_a_stem_in_the_glossary_are_kept_apart(forms: Word):
    assert anchors("event") == forms("uk", "подіями")


@pytest.mark.parametrize(
    ("query", "names"),
    [
        ("мітка", ("label", "labels")),
        ("міток", ("label", "labels")),
        ("версія", ("version",)),
        ("версії", ("version",)),
        ("створити", ("creating", "created")),
    ],
)
def test_ukrainian_forms_are_found_by_rule_too(forms: Word, query: str, names: tuple[str, ...]):
    assert anchors(*names) == forms("uk", query)


@pytest.mark.parametrize("query", ["파드", "파드를", "파드에서"])
def test_korean_word_is_found_under_any_particle(forms: Word, query: str):
    assert anchors("pod-topic", "pod-subject", "pod-object") == forms("ko", query)


@pytest.mark.parametrize(
    "query", ["PersistentVolumeClaim", "볼륨", "클레임", "퍼시스턴트 볼륨", "persistent volume claim"]
)
def test_korean_compound_is_found_by_its_parts_and_its_gloss(forms: Word, query: str):
    assert anchors("claim") == forms("ko", query)
