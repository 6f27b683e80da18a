"""A page that a user renamed stays reachable at its former URL."""

import pytest
from apiglot.errors import RenderError
from apiglot.site.assembly.build import build_site

from tests.site.projects import new_project

pytestmark = pytest.mark.slow


def build(folder, former):
    page = f"---\nredirect_from: {former}\n---\n\n# Install\n"
    site = new_project(folder, {"guides/install.md": page, "guides/start.md": "# Start\n"}, ("en",))
    build_site(site)
    return site.site_dir / "en"


def test_former_urls_redirect_and_never_replace_a_page(tmp_path):
    site = build(tmp_path, "[setup.md, ../old/index.md, start.md]")

    assert 'url=../install/"' in (site / "guides/setup/index.html").read_text()
    assert 'url=../guides/install/"' in (site / "old/index.html").read_text()
    assert "# Install" in (site / "guides/setup/index.md").read_text()
    assert "# Start" in (site / "guides/start/index.md").read_text()
    assert "http-equiv" not in (site / "guides/start/index.html").read_text()


@pytest.mark.parametrize("former", ["../../outside.md", "/setup.md", "setup"])
def test_a_former_name_must_be_a_page_of_the_locale(tmp_path, former):
    with pytest.raises(RenderError, match="former file name") as error:
        build(tmp_path, former)

    assert "docs/en/guides/install.md" in str(error.value)
