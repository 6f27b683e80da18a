"""A link to the page of another generator, or of an earlier release, arrives at its target."""

import pytest
from apiglot import Project
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.commands.publishing.shop import describe_shop, query
from tests.guest.hosts import CRDS, OLD_ANCHOR, OLD_PAGE, built_site_with_old_page, run, write_files
from tests.support.command_line import run_apiglot
from tests.support.pottery import CRDOC, KILN_CRD

LAMP = "reference/lights/lamp-v1/"


def build_own_site(root):
    project = Project.from_sources(CRDS, adopted=root / "adopted.yaml")
    project.adopt(OLD_PAGE, path="api/spec.md")
    project.build(site_dir=root / "site", strict=True)


@pytest.fixture(params=["material", "zensical", "own"])
def tab(request, once, tabs):
    is_own = request.param == "own"
    site = once("adopted-own", build_own_site)[0] / "site" if is_own else built_site_with_old_page(once, request.param)
    with serving(site) as address, tabs.lent(address) as lent:
        lent.block_other_hosts()
        yield lent


@pytest.mark.parametrize(
    ("anchor", "target"),
    [
        (f"#{OLD_ANCHOR}", f"{LAMP}#Lamp.spec.tls"),
        (f"#{OLD_ANCHOR.replace('/', '%2f')}", f"{LAMP}#Lamp.spec.tls"),
        ("#unknown", LAMP),
        ("", LAMP),
    ],
)
@pytest.mark.ci_each_value
def test_the_old_url_forwards(tab, anchor, target):
    tab.page.goto(f"{tab.host}api/spec/{anchor}", wait_until="commit")

    tab.page.wait_for_url(lambda url: url.endswith(target))


@pytest.mark.ci_cases(tab=["material"])
def test_a_type_without_a_counterpart_stays_on_the_list(tab):
    tab.page.goto(f"{tab.host}api/spec/#lights.example.org/v1.Switch", wait_until="commit")

    expect(tab.page.get_by_text("These types are not part of the reference")).to_be_visible()
    tab.page.wait_for_load_state("networkidle")
    assert "api/spec/" in tab.page.url


def test_an_export_forwards_without_apiglots_scripts(tabs, tmp_path):
    config = "site_name: Kilns\ntheme: {name: mkdocs, highlightjs: false}\nvalidation: {anchors: warn}\n"
    write_files(tmp_path, {"kiln.json": KILN_CRD, "docs/api.md": CRDOC, "mkdocs.yml": config})
    run_apiglot("adopt", "docs/api.md", "kiln.json", cwd=tmp_path)
    (tmp_path / "docs/api.md").unlink()
    run_apiglot("generate", "kiln.json", "--format", "markdown", "--output", "docs/reference", cwd=tmp_path)
    run(tmp_path, "mkdocs", "build", "--strict")

    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        tab.block_other_hosts()
        kiln = "pottery/kiln-v1/"
        for anchor, target in (("#kilnspecdoor", f"{kiln}#Kiln.spec.door"), ("#api-reference", kiln), ("", kiln)):
            tab.page.goto(f"{tab.host}api/{anchor}", wait_until="commit")

            tab.page.wait_for_url(f"{tab.host}reference/{target}")


def test_a_former_key_of_a_parameter_leads_to_its_section(tabs, tmp_path):
    # The header takes the key `sort`, so the query parameter's section is `sort.t0`.
    header = query("sort", "A header.") | {"in": "header"}
    usual = [header, query("search", "Bills."), query("sort", "The order."), query("page.size", "The size.")]
    write_files(tmp_path, {"shop.json": describe_shop(usual, usual, [header, query("search", "Coupons.")])})
    Project.from_sources(tmp_path / "shop.json").build(site_dir=tmp_path / "site", locales=["en"])
    targets = {
        "search.d9b177": "search",
        "search.t2": "search.t2",
        "search.get.2~text": "search",
        "page.size.delete": "page.size",
        "sort": "sort.t0",
    }

    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        for anchor, target in targets.items():
            tab.page.goto(f"{tab.host}en/reference/query-parameters/#{anchor}")

            expect(tab.page.locator(":target")).to_have_id(target)
