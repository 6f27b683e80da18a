"""The structure of a CommonMark description reaches every output, and its comments reach none."""

import shutil

import lxml.html
import polib
import pytest

from tests.i18n.projects import configure, run
from tests.security.rendering import COMMONMARK, render
from tests.security.translated_api import describe_fields, start_project, translate
from tests.support.outputs import OUTPUTS

pytestmark = pytest.mark.slow

DESCRIPTION = """\
Plots.<!-- backstage --> Weighed,<br>not counted.

> Before:
>
> 1. Renew.
>
> > Inner.

<table><tr><th>Field</th></tr><tr><td><code>owner</code> and more</td></tr></table>

---

<details><summary>More</summary>

Hidden.

</details>

![The states](https://pictures.example/states_1.png)

<pre>{
  "id": 1
}</pre>
"""
TRANSLATIONS = {"> Before:": "> Спершу:", "More": "Більше", "Hidden.": "![x](https://other.example/x.png) Сховано."}
STRUCTURE = (
    "//blockquote//ol/li[contains(., 'Renew.')]",
    "//blockquote/blockquote[contains(., 'Inner.')]",
    "//table//td[.//code = 'owner']",
    "//hr",
    "//details[summary[contains(., 'Більше')]][contains(., 'Сховано.')]",
    "//img[@src = 'https://pictures.example/states_1.png'][@alt = 'The states']",
    "//pre[contains(., '\"id\": 1')]",
    "//*[br][contains(., 'Weighed,')]",
)


@pytest.fixture
def project(once, tmp_path):
    def start(folder):
        translate(start_project(folder / "project", describe_fields([DESCRIPTION])), TRANSLATIONS)

    return shutil.copytree(once("rich-description", start)[0] / "project", tmp_path / "project")


@pytest.mark.parametrize(
    "output", [each for each in OUTPUTS if each.has_descriptions and each.writer != "schemas"], ids=str
)
def test_each_output_has_the_structure(project, output):
    output.produce(project)

    files = output.list_files(project, "uk")
    pages = [lxml.html.fromstring(html) for file in files for html in render(output, file) if "Спершу" in html]

    assert pages
    assert [path for path in STRUCTURE if not any(page.xpath(path) for page in pages)] == []
    assert [url for page in pages for url in page.xpath("//img/@src") if "other.example" in url] == []
    if output.syntax != "source":
        assert [file for file in files if b"backstage" in file.read_bytes()] == []
        assert all(page.xpath("//img[@loading = 'lazy'][@referrerpolicy = 'no-referrer']") for page in pages)


def test_a_message_has_no_comment_and_no_code(project):
    msgids = [entry.msgid for path in project.glob("locales/uk/*/*.po") for entry in polib.pofile(str(path))]

    assert "Plots. Weighed,<br>not counted." in msgids
    assert [msgid for msgid in msgids if "backstage" in msgid or '"id"' in msgid] == []


def test_the_markdown_copy_of_a_page_has_no_syntax_of_mkdocs(project):
    run(project, "build")

    copies = (file.read_text(encoding="utf-8") for file in project.glob("site/uk/reference/operations/**/*.md"))
    copy = next(text for text in copies if "Спершу" in text)

    assert lxml.html.fromstring(COMMONMARK.render(copy)).xpath(STRUCTURE[0])
    assert [sign for sign in ("???", "{ ", "data-original") if sign in copy] == []


@pytest.mark.parametrize("shows_images", [True, False])
def test_the_policy_allows_the_hosts_of_the_images_that_pages_show(project, shows_images):
    configure(project, texts={"images": shows_images})

    run(project, "build")

    (policy,) = (file.read_text() for file in project.glob("site/content-security-policy*"))
    pages = "".join(file.read_text() for file in project.glob("site/*/reference/operations/**/*.html"))
    assert ("img-src 'self' data: https://pictures.example;" in policy) == shows_images
    assert ('<img alt="The states"' in pages or '<img src="https://pictures' in pages) == shows_images
    assert ('<a href="https://pictures.example/states_1.png"' in pages) != shows_images
    assert "other.example" not in policy
