"""A site that embeds the reference keeps the URL and the anchors of its old API page."""

import pytest

from tests.guest.hosts import (
    HOSTS,
    OLD_ANCHOR,
    adopt_old_page,
    built_site_with_old_page,
    read_page,
    run,
    write_files,
    write_host,
)
from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", ["material", "i18n", "i18n-folders", "flat", "zensical"])
@pytest.mark.ci_cases(name=["material", "i18n", "flat", "zensical"])
def test_links_to_the_old_page_pass_a_strict_build(name, once):
    site = built_site_with_old_page(once, name)

    for prefix in ("", "uk/") if HOSTS[name].translated else ("",):
        page = read_page(site, f"{prefix}api/spec")
        (link,) = page.xpath(f"//a[@id='{OLD_ANCHOR}']/following-sibling::a/@href")
        assert link.endswith("#Lamp.spec.tls")
        folder = site / prefix / ("api" if name == "flat" else "api/spec")
        assert (folder / link.partition("#")[0]).resolve().is_relative_to((site / prefix / "reference").resolve())
        assert "Appears on" not in page.text_content()
    assert "Go type: TLSConfig" in read_page(site, "reference/lights/lamp-v1").text_content()


@pytest.mark.parametrize("name", ["bare", "i18n"])
def test_the_old_page_can_be_deleted(name, tmp_path):
    adopt_old_page(HOSTS[name], tmp_path).unlink()

    run(tmp_path, "mkdocs", "build", "--strict")

    assert read_page(tmp_path / "site", "api/spec").get_element_by_id(OLD_ANCHOR) is not None


def test_an_outdated_path_is_logged_and_passes_a_strict_build(tmp_path):
    adopt_old_page(HOSTS["bare"], tmp_path)
    file = tmp_path / "apiglot-adopted.yaml"
    file.write_text(file.read_text().replace("spec.tls", "spec.ssl"))

    result = run(tmp_path, "mkdocs", "build", "--strict")

    assert "apiglot-adopted.yaml: the API has no lights.example.org/v1/Lamp.spec.ssl; correct" in result.stderr


def test_an_old_page_at_the_url_of_the_reference_needs_another_path(tmp_path):
    adopt_old_page(HOSTS["bare"], tmp_path).unlink()
    file = tmp_path / "apiglot-adopted.yaml"
    file.write_text(file.read_text().replace("api/spec.md", "reference.md"))

    result = run(tmp_path, "mkdocs", "build", check=False)

    assert "reference.md: the adopted page has the same URL as a page of the reference; set the" in result.stderr


@pytest.mark.parametrize("name", ["bare", "zensical", "export"])
def test_a_link_into_a_hand_written_page_passes_a_strict_build(name, tmp_path):
    host = HOSTS.get(name, HOSTS["bare"])
    write_host(host, tmp_path, guest=name != "export")
    old = {"docs/old.md": "# Lamp\n\n## Wiring\n\n## Cleaning\n", "docs/all.md": "# All\n\n## Terms\n"}
    write_files(tmp_path, old | {"docs/index.md": "[Wiring](old.md#wiring), [terms](all.md#terms)\n"})
    run_apiglot("adopt", *old, "crds", cwd=tmp_path)
    for page in old:
        (tmp_path / page).unlink()
    if name == "zensical":
        run_apiglot("stubs", cwd=tmp_path)
    elif name == "export":
        run_apiglot("generate", "crds", "--format", "markdown", "--output", "docs/reference", cwd=tmp_path)

    run(tmp_path, host.program, "build", "--strict", "-f", "mkdocs.yml")

    marks = read_page(tmp_path / "site", "old").xpath("//a[@data-apiglot-forward]")
    assert [mark.get("id") for mark in marks] == [None, "lamp", "wiring"]
    assert {mark.getnext().get("href") for mark in marks} == {"../reference/lights/lamp-v1/"}
