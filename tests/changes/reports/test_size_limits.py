"""The comment and the job summary stay within GitHub's limits, and added pages share the room."""

from apiglot.changes.pages import AddedPage, AddedPassage, PageChange, PageDiff, TextRun
from apiglot.changes.reports.content import Report
from apiglot.changes.reports.markdown import COMMENT_LIMIT, render_github, render_markdown


def report_added_pages(**paragraphs):
    pages, texts = [], []
    for name, lines in paragraphs.items():
        pages.append(PageChange(locale="ko", src_uri=name, url=name, title=name, state="added", causes=("api",)))
        texts.append(AddedPage(locale="ko", src_uri=name, passages=tuple(AddedPassage((TextRun(x),)) for x in lines)))
    diff = PageDiff(locales=("ko",), pages=tuple(pages), added=tuple(texts))
    return Report(base="main", revision="model", changes=(), pages=diff)


def test_the_job_summary_is_measured_in_bytes():
    summary = render_github(report_added_pages(Lamp=["새로운안내문장입니다" * 9] * 6000)).summary

    assert 900_000 < len(summary.encode()) <= 1024 * 1024
    assert "lines of added pages" in summary


def test_a_long_added_page_leaves_room_for_the_next():
    comment = render_markdown(report_added_pages(Lamp=["A lamp gives light."] * 9000, Switch=["It is on or off."]))

    assert len(comment) <= COMMENT_LIMIT
    assert "\n    It is on or off.\n" in comment


def test_the_text_of_an_added_page_is_no_markup():
    comment = render_markdown(report_added_pages(Lamp=["</details>\n```\n::error::@team"]))

    block = comment.partition("<code>Lamp</code></summary>\n\n")[2].partition("\n\n")[0].splitlines()
    assert [line[:4] for line in block] == ["    "] * 3
    assert not block[2].lstrip().startswith("::")
