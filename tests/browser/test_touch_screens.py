"""An iPhone zooms the page when a text field or a menu with text under 16 px gets the focus."""

import json

import pytest
import yaml

from tests.browser.chromium import serving
from tests.browser.page_types import RESOURCE
from tests.browser.rest_sites import serving_document
from tests.browser.screens import PHONE
from tests.guest.hosts import HOSTS, run, write_files
from tests.rest.ferry import describe_ferry

TOUCH = {"is_mobile": True, "has_touch": True}
FERRY = "reference/operations/ferry/"
FIELDS = "input:not([type=checkbox], [type=radio]), select, textarea"


def list_small_fields(page):
    fields = page.locator(FIELDS)
    assert fields.count()
    is_small = "(field) => parseFloat(getComputedStyle(field).fontSize) < 16"
    return fields.evaluate_all(f"(all) => all.filter({is_small}).map((field) => field.cloneNode().outerHTML)")


@pytest.mark.parametrize("viewport", [PHONE, {"width": 1180, "height": 820}], ids=["phone", "tablet"])
def test_the_fields_of_a_kinds_page_are_large_enough(opened, viewport):
    assert list_small_fields(opened(viewport=viewport, **TOUCH).open(f"en/{RESOURCE}")) == []


def test_the_fields_of_a_rest_site_are_large_enough(tabs, tmp_path):
    with serving_document(describe_ferry(), tmp_path) as address, tabs.lent(address, PHONE, **TOUCH) as tab:
        assert list_small_fields(tab.open(f"en/{FERRY}", "networkidle")) == []
        assert list_small_fields(tab.open_missing("en/gone/")) == []


def test_the_larger_menu_leaves_room_for_the_filter_of_a_body(tabs, tmp_path):
    seat = {"properties": {"deck": {"type": "string"}}}
    schema = {"required": ["seat0"], "properties": {f"seat{number}": seat for number in range(30)}}
    body = {"content": {"application/json": {"schema": schema}}}
    booking = {"tags": ["Ferry"], "requestBody": body, "responses": {"204": {"description": "Booked."}}}
    document = describe_ferry() | {"paths": {"/bookings": {"post": booking}}}

    with serving_document(document, tmp_path) as address, tabs.lent(address, PHONE, **TOUCH) as tab:
        page = tab.open(f"en/{FERRY}", "networkidle")

        assert page.locator(".body-tree input").first.bounding_box()["width"] >= 120
        assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]


def test_the_fields_in_a_host_site_are_large_enough(tabs, tmp_path):
    config = {"site_name": "Ferry", **HOSTS["bare"].config, "plugins": [{"apiglot": {"sources": ["api.json"]}}]}
    files = {"mkdocs.yml": yaml.safe_dump(config), "api.json": json.dumps(describe_ferry()), "docs/index.md": "# Ferry"}
    write_files(tmp_path, files)
    run(tmp_path, "mkdocs", "build", "--strict")

    with serving(tmp_path / "site") as address, tabs.lent(address, PHONE, **TOUCH) as tab:
        tab.expect_errors("'backdrop'")  # MkDocs' default theme sets up its search dialog even without the plugin.
        assert list_small_fields(tab.open(FERRY, "networkidle")) == []
