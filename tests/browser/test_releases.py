"""Kubernetes releases and feature gates in the field tree."""

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.field_tree import arrived, click_name, row
from tests.browser.screens import resize
from tests.browser.search_worker import ask_worker
from tests.kubernetes.stages.documents import kubernetes, save
from tests.support.command_line import run_apiglot

POD = "en/reference/core/pod-v1/"


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("releases")
    run_apiglot("build", save(folder, kubernetes(36)), "--site", folder / "site")
    with serving(folder / "site") as address:
        yield address


@pytest.fixture
def tab(tabs, site):
    with tabs.lent(site) as lent:
        yield lent
        assert [] == lent.troubles


def choose(page, label):
    page.get_by_label("Fields to show").select_option(label=label)


def test_off_by_default_is_visible_in_a_closed_row(tab):
    expect(row(tab.open(POD), "spec.schedulingGroup").locator(".term")).to_contain_text("off by default")


def test_release_hides_the_fields_that_it_lacks_or_has_off(tab):
    page = tab.open(f"{POD}#path=spec.securityContext")
    expect(row(page, "spec.securityContext.seLinuxChangePolicy")).to_be_visible()

    choose(page, "Usable in Kubernetes 1.32")
    expect(row(page, "spec.securityContext.appArmorProfile")).to_be_visible()
    for path in ("securityContext.seLinuxChangePolicy", "hostUsers", "hostnameOverride", "schedulingGroup"):
        expect(row(page, f"spec.{path}")).to_have_count(0)
    assert page.url.endswith("only=1.32")
    hint = page.get_by_text("Fields that this release lacks or has off by default are hidden.")
    expect(hint).to_be_visible()

    choose(page, "Usable in Kubernetes 1.33")
    expect(row(page, "spec.securityContext.seLinuxChangePolicy")).to_be_visible()
    expect(row(page, "spec.hostnameOverride")).to_have_count(0)

    choose(page, "All fields")
    expect(row(page, "spec.schedulingGroup")).to_be_visible()
    expect(hint).to_be_hidden()


def test_release_in_the_url_applies_to_rows_that_open_later_and_to_the_filter(tab):
    page = tab.open(f"{POD}#path=spec.containers.lifecycle&only=1.36")
    expect(row(page, "spec.containers.lifecycle.preStop")).to_be_visible()
    expect(row(page, "spec.containers.lifecycle.stopSignal")).to_have_count(0)

    page.get_by_label("Filter fields").fill("schedul")
    expect(page.locator(".found > [data-path='spec.schedulingGates']")).to_be_visible()
    expect(row(page, "spec.schedulingGroup")).to_have_count(0)
    choose(page, "All fields")
    expect(row(page, "spec.schedulingGroup")).to_be_visible()


def test_selected_field_names_its_gate_once(tab):
    page = tab.open(f"{POD}#path=spec.schedulingGroup")
    arrived(page, "spec.schedulingGroup")
    gates = page.locator(".fields-fragment .gates")

    expect(gates).to_have_text("Feature gate: GenericWorkload (off by default in Kubernetes 1.36)")
    expect(page.locator(".fields-fragment pre")).to_contain_text("podGroupName")
    click_name(page, "spec.hostname")
    expect(gates).to_have_count(0)


@pytest.mark.parametrize("width", [360, 520])
@pytest.mark.ci_cases(width=[360])
def test_chosen_release_is_readable_on_a_phone(tab, width):
    page = tab.open(f"{POD}#only=1.30")
    resize(page, {"width": width, "height": 760})
    menu = page.get_by_label("Fields to show")
    expect(menu).to_have_value("1.30")
    shown = menu.bounding_box()["width"]

    menu.evaluate("(menu) => Object.assign(menu.style, { flex: 'none', maxWidth: 'none' })")

    assert menu.bounding_box()["width"] <= shown + 1
    assert width == page.evaluate("document.documentElement.scrollWidth")


def test_search_result_says_off_by_default_once(tab):
    (answer,) = ask_worker(tab.open("en/"), ["podGroupName"])
    first = answer.rows[0]

    assert 1 == f"{first.title} {first.text}".count("off by default")
