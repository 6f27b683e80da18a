"""The page diff quotes every text of the hostile project, and none of them becomes markup or a command."""

import shutil

import lxml.html
import pytest
from markdown_it import MarkdownIt

from tests.security.control_characters import COMMAND, acting
from tests.security.hostile import diff_in_formats

pytestmark = pytest.mark.slow


def test_reports_of_lost_translations_contain_only_our_markup(hostile, tmp_path):
    other = shutil.copytree(hostile, tmp_path / "other", ignore=shutil.ignore_patterns("site", "*.po"))

    reports = diff_in_formats(tmp_path, "text", ("markdown", "html"), hostile, other, "--fail-on", "none")

    assert [] == [form for form, text in reports.items() if acting(text) or COMMAND.search(text)]
    page = lxml.html.fromstring(reports["html"])
    assert "pwned" in page.text_content()
    assert [] == page.xpath("//script | //img | //iframe | //svg | //body//style | //@*[starts-with(name(), 'on')]")
    assert [] == [url for url in page.xpath("//@href") if not url.startswith(("#", "https://"))]
    comment = lxml.html.fromstring(MarkdownIt("commonmark").enable("table").render(reports["markdown"]))
    assert [] == comment.xpath("//a | //img | //script | //text()[contains(., 'pwned') and not(ancestor::code)]")
