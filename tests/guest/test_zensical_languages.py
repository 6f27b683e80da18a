"""The guide's recipe for moving a project with several languages to Zensical."""

import re
import shutil

import pytest

from tests.guest.hosts import CRDS, ENGLISH, UKRAINIAN, find_broken_links, read_page, run, translate, write_files

LAMP = "reference/lights/lamp-v1"


@pytest.mark.slow
def test_the_recipe_builds_each_language_and_follows_the_catalogs(root, tmp_path):
    guide = (root / "docs/en/guides/building.md").read_text(encoding="utf-8").partition("{#zensical}")[2]
    ukrainian, commands = re.findall(r"^```\w[^\n]*\n(.*?)^```", guide, re.DOTALL | re.MULTILINE)[:2]
    english = re.sub(r'^((?:docs_dir|site_dir|theme\.language) = .*)uk"', r'\1en"', ukrainian, flags=re.MULTILINE)
    run(tmp_path, "apiglot", "init", ".", CRDS, "--locales", "en,uk")
    run(tmp_path, "apiglot", "generate")
    translate(tmp_path, UKRAINIAN)

    settings = (tmp_path / "apiglot.yml").read_text(encoding="utf-8") + "site: false\n"
    write_files(tmp_path, {"apiglot.yml": settings, "zensical.en.toml": english, "zensical.uk.toml": ukrainian})
    for folder in tmp_path.glob("docs/*/reference"):
        shutil.rmtree(folder)
    run(tmp_path, "sh", "-ec", commands)

    site = tmp_path / "site"
    for language, text, other in (("en", ENGLISH, UKRAINIAN), ("uk", UKRAINIAN, ENGLISH)):
        page = read_page(site, f"{language}/{LAMP}")
        assert language == page.get("lang")
        assert text in page.text_content()
        assert other not in page.text_content()
        assert page.xpath("//*[@role='treeitem'][@data-path='spec.tls']")
        assert ["/en/", "/uk/"] == page.xpath("//header//a[@hreflang]/@href")
        assert (site / language / "assets/apiglot/apiglot.css").is_file()
    assert ["0; url=en/"] == read_page(site, "").xpath("//meta/@content")
    assert [] == find_broken_links(site)

    translate(tmp_path, "Контрольна сума.")
    run(tmp_path, "sh", "-ec", commands)

    assert "Контрольна сума." in read_page(site, f"uk/{LAMP}").text_content()
    assert ENGLISH in read_page(site, f"en/{LAMP}").text_content()
