"""The console sends what the page's curl sample sends, for every example and media type, or it refuses."""

import json
from collections import Counter

import pytest
from apiglot.project import Project

from tests.browser.chromium import serving
from tests.browser.console import REFUSED, Form, standing_in, visiting
from tests.browser.request_shapes import VALUES, describe_shapes
from tests.support.data_folder import require_data
from tests.support.small_sources import write

MENUS = ("Example", "Media type")
FORBIDDEN = f"{REFUSED}. A browser does not let a page send this, so use a sample: "
BODY_OF_GET = f"{REFUSED}. A browser cannot send a body with GET. Empty it, or use a sample."


@pytest.fixture(scope="module")
def api(tmp_path_factory):
    with standing_in(tmp_path_factory.mktemp("api")) as receiver:
        yield receiver


def build(source, site, api):
    Project.from_sources(source, settings={"console": True, "servers": [f"{api.url}/v1"]}).build(site_dir=site)
    return site


@pytest.fixture(scope="module")
def shapes(tmp_path_factory, api):
    folder = tmp_path_factory.mktemp("shapes")
    write(folder / "api", {name: json.dumps(document) for name, document in describe_shapes().items()})
    return build(folder / "api", folder / "site", api)


def iter_choices(form, menus=MENUS):
    """Choose each combination in the visible menus of a form's panel, and yield its description."""
    if not menus:
        yield ""
        return
    menu = form.menu(menus[0])
    if not menu.count():
        yield from iter_choices(form, menus[1:])
        return
    for index, name in enumerate(menu.locator("option").all_text_contents()):
        menu.select_option(index=index)
        for others in iter_choices(form, menus[1:]):
            yield f", {name}{others}"


def use_stand_in(form):
    """Type the stand-in's URL for an operation that has a server of its own."""
    if form.api.url in form.box.locator(".line").text_content():
        return
    if (menu := form.menu("Server")).count():
        menu.select_option(index=menu.locator("option").count() - 1)
    form.panel.locator(".server-url input").fill(form.api.url)


def assert_equal(sent, sampled, case):
    """The form asks for the declared media type even if there is no choice, and curl then accepts any."""
    if sampled.headers["accept"] == "*/*":
        sent = sent._replace(headers=sent.headers | {"accept": "*/*"})
    assert sent == sampled, case


def compare_with_samples(tabs, site, api):
    """Send every request of a site untouched and then edited. Return the number of cases, and the refusals by case."""
    count, refusals = 0, {}
    with serving(site) as address, visiting(tabs, address) as tab:
        for data in sorted(site.glob("en/**/console.json")):
            page = tab.open(f"{data.parent.relative_to(site).as_posix()}/")
            for button in page.locator("button.try").all():
                form = Form(button, api)
                use_stand_in(form)
                for choices in iter_choices(form):
                    case = button.get_attribute("value") + choices
                    variables = form.fill()
                    untouched = form.send()
                    form.fill(retypes=True)
                    assert form.send() == untouched, case
                    count += 1
                    if isinstance(untouched, str):
                        refusals[case] = untouched
                    else:
                        assert_equal(untouched, form.run_sample(variables), case)
    print(f"{count} cases, {len(refusals)} refused")  # noqa: T201 - `pytest -s` shows the figures
    return count, refusals


def test_each_shape_is_sent_as_in_the_sample_unless_a_browser_cannot_send_it(tabs, shapes, api):
    count, refusals = compare_with_samples(tabs, shapes, api)

    assert count > 45
    assert Counter(refusals.values()) == {f"{FORBIDDEN}Date": 1, f"{FORBIDDEN}Cookie deck": 1, BODY_OF_GET: 3}


def test_an_optional_value_that_a_reader_types_is_sent_like_a_required_one(tabs, shapes, api):
    with serving(shapes) as address, visiting(tabs, address) as tab:
        page = tab.open("en/reference/operations/values/")
        samples = {}
        for name in VALUES:
            form = Form.open(page, f"Shape {name}", api)
            samples[name] = form.read_values(), form.run_sample({})

        tab.open("en/reference/operations/twins/")
        for name, (values, expected) in samples.items():
            form = Form.open(page, f"Shape {name}", api)
            assert set(form.read_values()) <= {"note"}
            form.fill(typed=values)
            assert form.send() == expected._replace(path=f"/v1/twins/{name}"), name


@pytest.mark.data
@pytest.mark.parametrize(
    ("name", "least"), [("petstore.yaml", 29), ("museum.yaml", 9), ("starter", 13), ("workshop.yaml", 51)]
)
@pytest.mark.repeats("test_each_shape_is_sent_as_in_the_sample_unless_a_browser_cannot_send_it")
def test_each_operation_of_a_real_document_is_sent_as_in_its_sample(tabs, api, tmp_path, name, least):
    source = require_data(f"rest/{name}")
    site = build(source / "openapi.yaml" if source.is_dir() else source, tmp_path / "site", api)

    count, refusals = compare_with_samples(tabs, site, api)

    assert refusals == {}
    assert count >= least
