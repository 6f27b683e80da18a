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
from tests.i18n.projects import edit_entry
from tests.support.command_line import run_apiglot
from tests.support.installed_commands import serving, wait_for_text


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


@pytest.mark.slow
def test_the_recipe_refuses_a_translation_that_a_preview_has_cached(root, tmp_path):
    commands = follow_recipe(root, tmp_path)
    model = tmp_path / "model/lights/lamp-v1.yaml"
    model.write_text(model.read_text(encoding="utf-8").replace(ENGLISH, "At most 30 bytes."), encoding="utf-8")
    run_apiglot("update", cwd=tmp_path)
    edit_entry(tmp_path, "uk", "At most 30 bytes.", "lights", msgstr="До 300 байтів.", flags=())
    run_apiglot("stubs", "-f", "zensical.uk.toml", cwd=tmp_path)
    with serving("zensical", "serve", "-f", "zensical.uk.toml", "-a", "127.0.0.1:{port}", cwd=tmp_path) as url:
        wait_for_text(f"{url}uk/{LAMP}/", "300 байтів")

    # The build of another language would clear the cache too.
    result = run(tmp_path, "sh", "-ec", commands.replace("in en uk", "in uk"), check=False)

    assert (1, True) == (result.returncode, "number-different" in result.stderr)
    assert not (tmp_path / "site/uk" / LAMP / "index.html").exists()
