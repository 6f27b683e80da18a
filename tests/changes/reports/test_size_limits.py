"""The comment and the job summary stay within GitHub's limits, and added pages share the room."""

import re
from itertools import pairwise

import pytest
from apiglot.changes.change import Change
from apiglot.changes.diff import find_changes
from apiglot.changes.pages import AddedPage, AddedPassage, PageChange, PageDiff, TextRun
from apiglot.changes.reports.content import Report
from apiglot.changes.reports.markdown import COMMENT_LIMIT, render_github, render_markdown
from msgspec.structs import replace

from tests.sources.build import api, v3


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


def list_changes(rule, level, count):
    names = [f"{rule}{number}" for number in range(count)]
    return [Change(rule=rule, level=level, type=name, page=name, path=name, label=name) for name in names]


IN_ORDER = {"operation-added": "info", "field-added": "info", "description-changed": "note", "definition-added": "info"}


@pytest.mark.parametrize("limit", range(1_000, 14_000, 1_000))
def test_room_goes_to_operations_fields_texts_types_and_pages_in_turn(limit):
    changes = [change for rule in sorted(IN_ORDER) for change in list_changes(rule, IN_ORDER[rule], 20)]
    report = replace(report_added_pages(Lamp=["It gives light."] * 20), changes=tuple(changes))

    comment = render_markdown(report, limit=limit)

    entries = (re.findall(rf"(?m)^- [^`]*`{rule}\d+`", comment) for rule in IN_ORDER)
    shown = [*map(len, entries), comment.count("It gives light.")]
    assert len(comment) <= limit
    assert all(earlier == 20 or not later for earlier, later in pairwise(shown))
    assert (shown[3] < 20) == bool(re.search(rf"Left out.* {20 - shown[3]} new types?, 1 added page\.", comment))


def test_many_new_fields_are_abridged_so_that_changed_texts_fit():
    changes = (*list_changes("field-added", "info", 100), *list_changes("description-changed", "note", 20))

    comment = render_markdown(Report(base="a", revision="b", changes=changes), limit=6_000)

    assert (100, 20) == (comment.count(" is new"), comment.count("The description of"))


def test_acknowledgements_that_do_not_fit_leave_their_room_to_new_operations():
    errors = [replace(change, type="a", base="string") for change in list_changes("field-removed", "error", 200)]
    report = Report(base="a", revision="b", changes=(*errors, *list_changes("operation-added", "info", 9)))

    comment = render_markdown(report, limit=5_000)

    assert 9 == comment.count("(`operation-added` ")
    assert "Left out to fit the size limit: 1 block of acknowledgements." in comment


def test_many_short_pages_are_all_shown_if_they_fit():
    comment = render_markdown(
        report_added_pages(**{f"Lamp{n}": ["It gives light."] for n in range(99)}, Z=["a"] * 99_000)
    )

    assert 99 == comment.count("It gives light.")


def build_recipes(count, description):
    limit = {"name": "limit", "in": "query", "description": description, "schema": {"type": "integer"}}
    paths = {"/buns": {"get": {"parameters": [limit]}}}
    for number in range(count):
        content = {"a/json": {"schema": {"$ref": f"#/components/schemas/Recipe{number}"}}}
        paths[f"/recipes/{number}"] = {"get": {"responses": {"200": {"description": "OK", "content": content}}}}
    return api(v3({f"Recipe{number}": {"type": "string"} for number in range(count)}, paths))


def test_a_large_release_names_every_new_operation_and_reworded_parameter():
    changes = find_changes(build_recipes(0, "The most items."), build_recipes(30, "The most items per shop."))

    comment = render_markdown(Report(base="a", revision="b", changes=tuple(changes)), limit=4_000)

    assert 30 == comment.count("(`operation-added` ")
    assert "The most items<ins> per shop</ins>." in comment
    assert re.search(r"Left out to fit the size limit: \d+ new types\.", comment)
