"""The guide's recipe for moving a project with several languages to Zensical."""

import pytest

from tests.guest.hosts import (
    ENGLISH,
    UKRAINIAN,
    find_broken_links,
    read_page,
    run,
    translate,
)
from tests.guest.zensical_recipe import LAMP, follow_recipe


@pytest.mark.slow
def test_the_recipe_builds_each_language_and_follows_the_catalogs(root, tmp_path):
    commands = follow_recipe(root, tmp_path)
    run(tmp_path, "sh", "-ec", commands)

    site = tmp_path / "site"
    for language, text, other in (("en", ENGLISH, UKRAINIAN), ("uk", UKRAINIAN, ENGLISH)):
        page = read_page(site, f"{language}/{LAMP}")
        assert language == page.get("lang")
        assert text in page.text_content()
        assert other not in page.text_content()
        assert page.xpath("//*[@role='treeitem'][@data-path='spec.tls']")
        assert ["/en/", "/uk/"] == page.xpath("//header//a[@hreflang]/@href")
        assert "fonts.g" not in (site / language / LAMP / "index.html").read_text(encoding="utf-8")
        assert f"/{language}/{LAMP}/</loc>" in (site / language / "sitemap.xml").read_text(encoding="utf-8")
        assert (site / language / "assets/apiglot/apiglot.css").is_file()
    assert ["0; url=en/"] == read_page(site, "").xpath("//meta/@content")
    assert [] == find_broken_links(site)
    assert [] == list(site.glob("*/_partials"))
    assert "{ .summary }" not in read_page(site, "en").text_content()
    assert read_page(site, "en/notes").xpath("//article[div[@class='admonition note'] and details and dl]")

    translate(tmp_path, "Контрольна сума.")
    run(tmp_path, "sh", "-ec", commands)

    assert "Контрольна сума." in read_page(site, f"uk/{LAMP}").text_content()
    assert ENGLISH in read_page(site, f"en/{LAMP}").text_content()


def test_each_recipe_clears_the_cache_in_which_a_preview_leaves_unchecked_translations(root):
    guides = "".join(path.read_text(encoding="utf-8") for path in root.glob("docs/*/guides/*.md"))
    commands = [line.split() for line in guides.splitlines() if line.lstrip().startswith("zensical build")]

    assert commands
    assert [] == [command for command in commands if "--clean" not in command]
