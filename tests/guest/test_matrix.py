"""Strict builds with real themes, plugins and site generators."""

import json
import os
import re
import shutil

import lxml.html
import pytest

from tests.guest.hosts import ENGLISH, HOSTS, UKRAINIAN, build_host, built_site, find_broken_links, read_page, run

pytestmark = pytest.mark.slow
each_host = pytest.mark.parametrize(
    "name", [pytest.param(name, marks=[pytest.mark.lowest] * host.is_lowest) for name, host in HOSTS.items()]
)
CI_HOSTS = ("bare", "material", "i18n", "zensical")
"""One host of each kind: without Material, with many plugins, translated, and another generator."""
LAMP = "reference/lights/lamp-v1"


def without_additions(path):
    """Return a page's markup without Apiglot's asset links and navigation entries."""
    page = lxml.html.document_fromstring(path.read_text(encoding="utf-8"))
    # mkdocs-static-i18n gives the 404 page the language links of whichever page it built last.
    for element in page.xpath("//*[@hreflang]") if path.name == "404.html" else ():
        element.set("href", "")
    ours = "a[contains(@href, 'reference/')]"
    for element in page.xpath(
        f"//*[contains(@href, 'assets/apiglot/') or contains(@src, 'assets/apiglot/')] | //li[.//{ours}]"
        f" | //p[@class='caption'][.='API reference'] | //p[.='API reference']/following-sibling::ul[.//{ours}]"
        " | //link[@rel='next' or @rel='prev']"
    ):
        element.drop_tree()
    # Material numbers the entries of its navigation.
    return re.sub(r"__nav_\d+", "__nav", lxml.html.tostring(page, encoding="unicode")).replace("<", " <").split()


@each_host
@pytest.mark.ci_cases(name=CI_HOSTS)
def test_the_hosts_own_files_are_unchanged(name, once, tmp_path):
    site, before = built_site(once, name), build_host(HOSTS[name], tmp_path, guest=False)
    files = [path.relative_to(before) for path in before.rglob("*") if path.is_file()]
    own = [path for path in files if not re.search(r"guides/tls|sitemap|search(_index)?\.json", path.as_posix())]
    assert {"index.html", "404.html"} <= set(map(str, own))
    for path in own:
        if path.suffix == ".html":
            assert without_additions(before / path) == without_additions(site / path), path
        else:
            assert (before / path).read_bytes() == (site / path).read_bytes(), path
    added = {path.relative_to(site) for path in site.rglob("*") if path.is_file()} - set(files)
    assert [] == [path for path in added if not {"reference", "apiglot", "old"} & set(path.parts)]


@each_host
@pytest.mark.ci_cases(name=HOSTS.keys() - {"readthedocs", "redirects-i18n"})
def test_the_reference_is_in_the_navigation_and_its_links_work(name, once):
    site = built_site(once, name)
    assert read_page(site, "").xpath(f"//a[starts-with(@href, '{LAMP}') or starts-with(@href, './{LAMP}')]")
    assert read_page(site, LAMP).xpath("//*[@role='treeitem'][@data-path='spec.tls']")
    assert [] == find_broken_links(site)


@each_host
def test_descriptions_are_untouched_by_the_hosts_extensions(name, once):
    (description,) = read_page(built_site(once, name), LAMP).xpath("//dt[a/code='label']/following-sibling::dd[1]")
    expected = 'A template, such as {{ .Name }} or x{app=web} -- "quoted" :smile: <name>.'
    assert expected == description.text_content().strip()


@each_host
def test_an_embedded_field_is_in_the_contents_and_the_search_index(name, once):
    site = built_site(once, name)
    contents = read_page(site, "guides/tls").xpath("//li/a[not(ancestor::*[@class='apiglot'])]/@href")
    assert {"#lampspectls", "#troubleshooting"} <= set(contents)
    index = json.loads(next(site.rglob("search*.json")).read_text(encoding="utf-8"))
    entries = index.get("docs") or index["items"]
    found = {re.split(r"/?#|\.html", entry["location"])[0] for entry in entries if ENGLISH in entry["text"]}
    assert {"guides/tls", LAMP} <= found
    assert [] == [entry["location"] for entry in entries if "Required only" in entry["text"]]


@pytest.mark.parametrize("name", ["redirects", "redirects-i18n"])
def test_mkdocs_redirects_can_target_a_generated_page(name, once):
    assert [f"../../{LAMP}/"] == read_page(built_site(once, name), "old/lamp").xpath("//link[@rel='canonical']/@href")


def test_awesome_nav_decides_the_position_and_title(once):
    entries = read_page(built_site(once, "material"), "").xpath("//nav[@data-md-level='0']/ul/li")
    assert ["Lights", "Resources", "Guides", "Client"] == [entry.text_content().split()[0] for entry in entries]


@pytest.mark.parametrize("name", ["i18n", "i18n-folders"])
@pytest.mark.parametrize("page", ["guides/tls", LAMP])
def test_each_language_gets_its_own_text(name, page, once):
    site = built_site(once, name)
    english, ukrainian = read_page(site, page), read_page(site, f"uk/{page}")
    assert UKRAINIAN not in english.text_content()
    assert UKRAINIAN in ukrainian.text_content()
    assert ENGLISH not in ukrainian.text_content()
    assert english.xpath("//a[@hreflang='uk']/@href")[0].endswith(f"uk/{page}/")
    assert f"uk/{page}/</loc>" in (site / "sitemap.xml").read_text(encoding="utf-8")


def test_zensical_rebuilds_after_a_source_changes_and_reports_an_unknown_kind(once, tmp_path):
    root = shutil.copytree(built_site(once, "zensical").parent, tmp_path / "copy")
    run(root, "zensical", "build")
    source = root / "crds/lights.yaml"
    source.write_text(source.read_text(encoding="utf-8").replace(ENGLISH, "A checksum."), encoding="utf-8")
    # Zensical compares whole seconds.
    os.utime(source, (0, source.stat().st_mtime + 2))
    run(root, "zensical", "build")
    assert "A checksum." in read_page(root / "site", LAMP).text_content()
    (root / "docs/typo.md").write_text("::: apiglot Lmap\n", encoding="utf-8")
    result = run(root, "zensical", "build", check=False)
    assert result.returncode
    assert "docs/typo.md:1: Lmap: Unknown kind. Did you mean 'Lamp'?" in result.stderr
