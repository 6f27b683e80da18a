"""The guide's recipe for moving a project with several languages to Zensical."""

import re
import shutil
from urllib.parse import urlsplit

import pytest

from tests.guest.hosts import (
    CRDS,
    ENGLISH,
    UKRAINIAN,
    find_broken_links,
    read_page,
    run,
    run_apiglot,
    translate,
    write_files,
)
from tests.support.small_sources import use_full_layout

LAMP = "reference/lights/lamp-v1"
OWN_PAGE = "# Notes\n\n!!! note\n    Hot.\n\n??? tip\n    Wait.\n\nLumen\n:   A unit.\n"


def follow_recipe(root, tmp_path, site_url="https://example.org/"):
    """Create a project and move it to Zensical. Return the commands that build it."""
    guide = (root / "docs/en/guides/building.md").read_text(encoding="utf-8").partition("{#zensical}")[2]
    ukrainian, commands = re.findall(r"^```\w[^\n]*\n(.*?)^```", guide, re.DOTALL | re.MULTILINE)[:2]
    ukrainian = ukrainian.replace("https://example.org/", site_url)
    ukrainian = ukrainian.replace('link="/', f'link="{urlsplit(site_url).path}')
    english = re.sub(r'^((?:\w+_dir|site_url|theme\.language) = .*)uk(/?")', r"\1en\2", ukrainian, flags=re.MULTILINE)
    run_apiglot(tmp_path, "init", ".", CRDS, "--locales", "en,uk")
    use_full_layout(tmp_path)
    run_apiglot(tmp_path, "generate")
    write_files(tmp_path, {"docs/en/notes.md": OWN_PAGE})
    translate(tmp_path, UKRAINIAN)

    settings = (tmp_path / "apiglot.yml").read_text(encoding="utf-8") + "site: false\n"
    write_files(tmp_path, {"apiglot.yml": settings, "zensical.en.toml": english, "zensical.uk.toml": ukrainian})
    assert (tmp_path / "docs/en/_partials").is_dir()
    for pattern in re.findall(r"`(docs/\*/\w+)/`", guide):
        for folder in tmp_path.glob(pattern):
            shutil.rmtree(folder)
    return commands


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
