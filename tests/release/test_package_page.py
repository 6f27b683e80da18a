"""The package's page shows the README with links that work away from the repository."""

import lxml.html
import pytest
from hatchling.metadata.core import ProjectMetadata
from hatchling.plugin.manager import PluginManager
from markdown_it import MarkdownIt

from tools.release.__main__ import ROOT, main

URL = "https://github.com/example/apiglot"
MANUAL = "https://example.github.io/apiglot/"


def list_links(markdown):
    return lxml.html.fromstring(MarkdownIt().enable("table").render(markdown)).xpath("//@href | //@src")


@pytest.mark.maintainer
def test_each_link_leads_to_the_manual_or_to_a_file_of_the_tag(tree):
    main(["--version", "90.9.0", "--url", URL], tree)

    page = ProjectMetadata(str(tree), PluginManager()).core.readme

    links = dict(zip(list_links((tree / "README.md").read_text("utf-8")), list_links(page), strict=True))
    assert [] == [link for link in links.values() if not link.startswith("https://")]
    assert [] == [link for link in links if ":" not in link and not (ROOT / link.partition("#")[0]).exists()]
    assert "https://raw.githubusercontent.com/example/apiglot/v90.9.0/docs/page.png" == links["docs/page.png"]
    assert f"{URL}/blob/v90.9.0/LICENSE" == links["LICENSE"]
    assert f"{MANUAL}uk/guides/" == links["docs/uk/guides/index.md"]
    assert f"{MANUAL}en/guides/parameters/#partials" == links["docs/en/guides/parameters.md#partials"]
