"""Either side of a diff can be a stranger's branch: its files run no code, read no secrets and add no markup."""

import re
import shutil

import lxml.html
import pytest
from markdown_it import MarkdownIt

from tests.commands.comparing.pages.lamps import (
    OFFSET,
    TIMER,
    commit,
    list_pages,
    override,
    read_diff,
    run,
    substitute,
    translate,
    write,
)
from tests.security.control_characters import COMMAND, acting
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
EXAMPLE = "{% if page.example %}"


@pytest.mark.parametrize("side", ["base", "revision"])
@pytest.mark.parametrize(
    "reach",
    ["cycler.__init__.__globals__", "md._document", "(md.text | attr('__globals__'))", "'{0.__globals__}'.format(_)"],
)
@pytest.mark.ci_each_value
def test_template_cannot_reach_python(lamps, side, reach):
    override(lamps, "resource.md.j2", EXAMPLE, f"{{{{ {reach} }}}}{EXAMPLE}")
    if side == "base":
        commit(lamps)
        (lamps / "templates/resource.md.j2").unlink()
    else:
        # A template that this process has compiled outside the sandbox must not be reused.
        run(lamps, "check", "--only", "pages")
    translate(lamps, "uk", OFFSET, "Секунди після заходу сонця.")

    diff = read_diff(lamps)

    (skipped,) = diff["not_compared"]
    assert re.search(r"templates/resource\.md\.j2:\d+: .*unsafe", skipped["explanation"])
    assert {("uk", TIMER, "changed", "translation")} == list_pages(diff)


@pytest.mark.parametrize(
    ("link", "line"),
    [
        ("templates/note.txt", "{% include 'note.txt' %}"),
        ("docs/en/note.txt", '--8<-- "en/note.txt"'),
        ("docs/en/note.txt", '--8<-- "../../../private.txt"'),
    ],
)
def test_template_cannot_quote_a_file_outside_the_project(lamps, tmp_path, link, line):
    write(tmp_path, "private.txt", "Private words")
    override(lamps, "resource.md.j2", EXAMPLE, f"\n{line}\n\n{EXAMPLE}")
    (lamps / link).symlink_to(tmp_path / "private.txt")

    result = run(lamps, "diff", "HEAD", "--format", "json")

    assert 0 == result.exit_code
    assert "Private words" not in result.stdout


def test_templates_folder_that_is_a_link_cannot_widen_what_a_template_reads(lamps):
    write(lamps.parent, "elsewhere/private.txt", "Private words")
    override(lamps, "resource.md.j2", EXAMPLE, f"\n{{% include 'private.txt' %}}\n\n{EXAMPLE}")
    (lamps / "templates/resource.md.j2").rename(lamps.parent / "elsewhere/resource.md.j2")
    shutil.rmtree(lamps / "templates")
    (lamps / "templates").symlink_to("../elsewhere")

    result = run(lamps, "diff", "HEAD", "--format", "json")

    assert "Private words" not in result.stdout
    assert "outside the templates folder" in result.stdout


def test_python_tag_in_mkdocs_yml_is_not_run(lamps, tmp_path):
    tag = f"extra_tag: !!python/object/apply:os.mkdir ['{tmp_path}/made']"
    substitute(
        lamps, "mkdocs.yml", "use_directory_urls", f"{tag}\nsite_url: https://example.org/api\nuse_directory_urls"
    )
    translate(lamps, "uk", OFFSET, "Секунди.")

    report = run(lamps, "diff", "HEAD", "--format", "html").stdout

    assert not (tmp_path / "made").exists()
    assert 'href="https://example.org/api/uk/reference/lights/sunset-timer-v1/#SunsetTimer.spec-offset"' in report


def test_reports_show_markup_in_a_translation_as_text(lamps):
    payload = (
        "<script>x()</script> </code> @someone [a](https://example.org/) `*` \x1b[31m \u202e ##[error]x\n::error::y"
    )
    translate(lamps, "uk", OFFSET, payload)
    git(lamps, "tag", "<b>old")

    reports = {form: run(lamps, "diff", "<b>old", "--format", form).stdout for form in ("text", "markdown", "html")}

    assert [] == [form for form, text in reports.items() if acting(text) or COMMAND.search(text)]
    comment = lxml.html.fromstring(MarkdownIt("commonmark").enable("table").render(reports["markdown"]))
    page = lxml.html.fromstring(reports["html"])
    for tree in (comment, page):
        assert "<script>x()</script>" in tree.text_content()
        assert [] == tree.xpath("//script | //b | //a[contains(@href, 'example.org')]")
    assert [] == comment.xpath("//text()[contains(., '@') and not(ancestor::code)]")
