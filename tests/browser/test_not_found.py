"""A notice names what an address asks for and the site lacks. A right address never shows it."""

import json

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.field_tree import arrived
from tests.browser.places import switch_version
from tests.rest.bodies import STRING
from tests.rest.pages import OK, describe_api, json_body
from tests.sources.build import crd_data
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

WIDGET = "reference/example/widget-v1/"
POTS = "reference/operations/pots/"
BODY = "post-pots-body-fields"
EXAMPLE = "apiVersion: example.org/v1\nkind: Widget\nmetadata:\n  name: one\nspec:\n  extra:\n    unlisted: 1\n"
RECORD_NOTICES = """new MutationObserver(() => {
  const notice = document.querySelector(".not-found:not([hidden])");
  if (notice) sessionStorage.shown = notice.textContent;
}).observe(document, { attributeFilter: ["hidden"], subtree: true })"""
"""A notice counts even if it is shown only until the page sends the reader on."""


def describe_object(**fields):
    return {"type": "object", "properties": fields}


def describe_widget(*, is_large):
    text = STRING | {"description": "It is pruned in winter and picked in autumn. " * (70 if is_large else 1)}
    rows = {f"row{row}": describe_object(**{f"tree{row}x{tree}": text for tree in range(26)}) for row in range(5)}
    fields = {
        "labels": {"type": "object", "additionalProperties": STRING},
        "bins": {"type": "object", "additionalProperties": describe_object(size=STRING)},
        "ports": {"type": "array", "items": describe_object(name=STRING)},
        "free": {"type": "object", "x-kubernetes-preserve-unknown-fields": True},
        "extra": describe_object(known=STRING) | {"x-kubernetes-preserve-unknown-fields": True},
        "codes[]": STRING,
        **({"novelty": STRING} if is_large else {}),
    }
    return crd_data(describe_object(spec=describe_object(**rows, **fields)))


def describe_pots():
    lid = {
        "oneOf": [describe_object(knob=STRING) | {"title": "Flat"}, describe_object(hinge=STRING) | {"title": "Tall"}]
    }
    body = json_body(describe_object(name=STRING, lid=lid))
    responses = OK | {"409": {"description": "Clash.", **body}}
    return describe_api({"/pots": {"post": {"tags": ["Pots"], "requestBody": body, "responses": responses}}})


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    """Serve two versions as mike lays them out. In version 2, the kind has subpages and one more field."""
    folder = tmp_path_factory.mktemp("versions")
    for version in ("1", "2"):
        sources = {"crd.json": describe_widget(is_large=version == "2"), "api.json": describe_pots()}
        project = write(folder / version, {name: json.dumps(document) for name, document in sources.items()})
        run_apiglot("init", ".", *sources, "--locales", "en,uk", cwd=project)
        write(
            project, {"docs/en/guide.md": "# Guide\n\n## Planting\n", "docs/uk/guide.md": "# Посібник\n\n## Садіння\n"}
        )
        write(project, {"model/overlay/example/widget-v1.yaml": json.dumps({"example": EXAMPLE})})
        with (project / "mkdocs.yml").open("a", encoding="utf-8") as settings:
            settings.write("site_url: https://example.org/\n")
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("MIKE_DOCS_VERSION", version)
            run_apiglot("build", "--site", folder / "www" / version, cwd=project)
    releases = [{"version": version, "title": f"v{version}", "aliases": []} for version in ("2", "1")]
    write(folder / "www", {"versions.json": json.dumps(releases), "404.html": ""})
    with serving(folder / "www") as served:
        yield served


@pytest.fixture
def page(browser, address):
    with browser.new_context(base_url=address) as context:
        context.add_init_script(RECORD_NOTICES)
        yield context.new_page()


def visit_fragments(page, fragments):
    """Return the name that the notice gives for each fragment of the open page, where it gives one."""
    names = {}
    for fragment in fragments:
        page.evaluate(
            """(fragment) => new Promise((resolve) => {
              addEventListener("hashchange", () => setTimeout(resolve), { once: true });
              location.hash = fragment;
            })""",
            fragment,
        )
        if name := page.locator(".not-found:visible code").all_inner_texts():
            names[fragment] = name[0]
    return names


def open_with_all_fields(page, url):
    """Open a page, and let its tree load every type. Paths are then resolved at once."""
    page.goto(url)
    page.locator(".fields input").first.fill("e")
    expect(page.locator(".found")).to_be_visible()


def test_only_a_path_that_certainly_names_no_field_is_reported(page):
    absent = [
        "status",
        "spec.gone",
        "spec.gone.spec",
        "spec.ports[].gone",
        "spec.bins{}.gone",
        "spec.row0.tree0x0.gone",
    ]
    right = [".spec", "spec.ports[0].name", "spec.ports.name", "spec.bins{}.size", "spec.bins.my.key.size"]
    right += [
        "spec.labels.app.kubernetes.io/name",
        "spec.free.anything",
        "spec.codes[]",
        "metadata.name",
        "apiVersion",
        "spec&only=new",
    ]
    open_with_all_fields(page, f"1/en/{WIDGET}")

    assert visit_fragments(page, [f"path={path}" for path in absent + right]) == {
        f"path={path}": path for path in absent
    }


def test_a_key_of_the_example_is_right_even_if_the_schema_only_preserves_it(page):
    page.goto(f"1/en/{WIDGET}")
    page.locator(".fields-example").get_by_role("link", name="unlisted").click()

    expect(page.locator("[aria-selected][data-path='spec.extra']")).to_be_visible()
    assert page.evaluate("sessionStorage.shown") is None


def test_a_body_knows_its_alternatives_its_hidden_statuses_and_its_filtered_rows(page):
    open_with_all_fields(page, f"1/en/{POTS}")
    absent = {f"path=lid.gone&tree={BODY}": "lid.gone", "path=name&tree=gone-body": "gone-body", "gone": "gone"}
    right = [f"path=lid.hinge&tree={BODY}", f"filter=hinge&tree={BODY}", f"{BODY}-name", "post-pots-response-409"]

    assert visit_fragments(page, [*absent, *right]) == absent


def test_every_anchor_of_a_page_and_those_of_the_browser_and_the_theme_are_right(page):
    page.goto(f"1/uk/{POTS}")
    anchors = page.evaluate(
        """async () => {
          const built = new DOMParser().parseFromString(await (await fetch(location)).text(), "text/html");
          return [...built.querySelectorAll("article [id]")].map(({ id }) => id);
        }"""
    )
    assert f"{BODY}-name" in anchors

    assert visit_fragments(page, [*anchors, "top", "Top", "__codelineno-0-1:3", "__consent", "/route", "a=b"]) == {}


def test_only_a_name_is_shown(page):
    page.goto(f"1/en/{WIDGET}")
    texts = ["Call 555 0100", "Call+555+0100", "<b>bold</b>", "https://example.org/", "a" * 300, "%E0%A4%A"]

    fragments = [prefix + text for text in texts for prefix in ("", "path=", "missing=")]
    assert visit_fragments(page, [*fragments, "Widget-розмір"]) == {"Widget-розмір": "Widget-розмір"}


@pytest.mark.parametrize(
    ("url", "target"),
    [
        (f"2/en/{WIDGET}#Widget.spec.row0-tree0x3", "[id='Widget.spec.row0-tree0x3']:target"),
        (f"2/uk/{WIDGET}#path=spec.row4.tree4x3", "[aria-selected][data-path='spec.row4.tree4x3']"),
        (f"1/en/{POTS}#path=lid.hinge&tree={BODY}", "[aria-selected][data-path$=hinge]"),
        (f"1/en/{WIDGET}#:~:text=pruned", "h1"),
        ("1/uk/guide/#planting", "h1"),
    ],
    ids=["moved", "loading", "body", "text", "own page"],
)
def test_a_right_address_shows_no_notice_on_its_way(page, url, target):
    page.goto(url, wait_until="commit")
    expect(page.locator(target)).to_be_attached()
    page.wait_for_load_state()

    assert page.evaluate("sessionStorage.shown") is None


def test_the_anchor_of_a_page_that_instant_navigation_is_about_to_show_is_not_checked(page):
    page.goto(f"1/en/{WIDGET}")
    page.evaluate("history.pushState(null, '', '../../operations/pots/')")

    assert visit_fragments(page, ["post-pots", "path=lid"]) == {}


def test_a_type_that_fails_to_load_is_not_called_absent(page):
    page.route("**/tree.json", lambda route: route.abort())
    page.goto(f"2/en/{WIDGET}#path=spec.row4.tree4x3")

    arrived(page, "spec.row4")
    assert page.evaluate("sessionStorage.shown") is None


def test_a_stale_bookmark_is_named_until_the_reader_goes_on(page):
    page.goto(f"1/uk/{WIDGET}#Widget.spec-gone")
    notice = page.locator(".not-found")
    expect(notice).to_be_in_viewport(ratio=1)
    expect(notice).to_have_text("Не знайдено: Widget.spec-gone")

    page.keyboard.press("Escape")
    expect(notice).to_be_hidden()


def test_a_field_that_another_version_lacks_is_named(page):
    page.goto(f"2/en/{WIDGET}#path=spec.novelty")
    arrived(page, "spec.novelty")

    switch_version(page, "v1")

    expect(page.locator(".not-found:visible")).to_have_text("Not found: spec.novelty")


@pytest.mark.parametrize("anchor", ["", "#Widget.spec.row0-tree0x3"])
def test_a_subpage_leads_to_the_page_of_its_kind_in_a_version_without_subpages(page, anchor):
    page.goto(f"2/en/{WIDGET}row0/{anchor}")

    switch_version(page, "v1")

    page.wait_for_url(f"**/1/en/{WIDGET}{anchor or '#Widget.spec.row0'}")
    expect(page.locator(":target")).to_be_in_viewport()
    assert page.evaluate("sessionStorage.shown") is None
