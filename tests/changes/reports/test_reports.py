"""The report in each format: what it says, and that nothing in an API's texts can act."""

import html.parser
import itertools
import json
import re
from collections import Counter
from collections.abc import Callable
from typing import Any

import lxml.html
import msgspec
import pytest
from apiglot.changes.change import Change, Counterexample, Level
from apiglot.changes.diff import find_changes
from apiglot.changes.notices import DiffNotice
from apiglot.changes.reports.content import FailOn, Report, count_levels, group_entries, reaches_threshold
from apiglot.changes.reports.html import render_html
from apiglot.changes.reports.json import render_json
from apiglot.changes.reports.markdown import MARKER, render_github, render_markdown
from apiglot.changes.reports.text import render_text, strip_styles
from apiglot.changes.verdicts.acknowledgements import apply_acknowledgements, parse_acks
from apiglot.model.types import Json
from apiglot.output import MAX_ANNOTATIONS

from tests.changes.samples import HOSTILE, hostile, report, where
from tests.sources.build import api, document

EMPTY = Report(base="main", revision="model")


def as_text(shown: Report) -> str:
    return "".join(f"{strip_styles(line)}\n" for line in render_text(shown, where))


def as_github(shown: Report) -> str:
    return "".join(f"{line}\n" for line in render_github(shown, where).annotations)


@pytest.mark.parametrize(
    ("name", "rendered"),
    [
        ("report.txt", as_text),
        ("report.md", lambda shown: render_markdown(shown, where)),
        ("report.github.txt", as_github),
        ("report.json", lambda shown: render_json(shown, where)),
    ],
)
def test_the_report_is_as_it_was_read(name: str, rendered: Callable[[Report], str], golden: Callable[[str, str], None]):
    golden(f"changes/{name}", rendered(report()))


def test_no_changes_are_said_in_every_format():
    assert "Passed: no errors\n\nmain to model: no changes\n" == as_text(EMPTY)
    assert "### Passed: no errors\n\n`main` → `model`: no changes" in render_markdown(EMPTY)
    assert () == render_github(EMPTY).annotations
    assert [] == json.loads(render_json(EMPTY))["changes"]


def test_styles_make_up_the_lines():
    styles = {span.style for line in render_text(report(), where) for span in line if span.text.strip()}

    assert {"error", "warning", "info", "note", "heading", "code", "faint", "removed", "added", ""} == styles


@pytest.mark.parametrize(
    ("level", "failing"),
    [
        ("error", {"error", "warning", "info"}),
        ("warning", {"warning", "info"}),
        ("info", {"info"}),
        ("note", set()),
        ("hidden", set()),
    ],
)
def test_a_run_fails_from_its_threshold_on(level: Level, failing: set[FailOn]):
    shown = Report(base="a", revision="b", changes=(Change(rule="field-removed", level=level),))
    thresholds: tuple[FailOn, ...] = ("error", "warning", "info", "none")

    assert failing == {threshold for threshold in thresholds if reaches_threshold(shown, threshold)}


def test_a_text_that_changed_alike_in_many_places_is_one_entry():
    places = [
        Change(
            rule="description-changed", level="note", type=f"a.{name}", field=name, path=f"a.{name}.{name}", base="x"
        )
        for name in ("b", "c", "d", "e", "f")
    ]

    (entry,) = group_entries(places)

    assert 4 == len(entry.also)
    assert {"error": 0, "warning": 0, "info": 0, "note": 1, "hidden": 0} == count_levels(places)


def test_a_growing_enum_is_one_entry_however_many_values_and_operations():
    def build(values):
        response = {"description": "OK", "content": {"a/json": {"schema": {"properties": {"code": {"enum": values}}}}}}
        paths = {f"/{name}": {"get": {"responses": {"200": response}}} for name in "abc"}
        return api(document({"openapi": "3.1.0", "paths": paths}))

    changes = tuple(find_changes(build(["old"]), build(["old", *"stuvwxyz"])))

    (line,) = (
        line for line in as_text(Report(base="a", revision="b", changes=changes)).split("\n") if "allows" in line
    )
    assert 24 == len(changes)
    assert '"s", "t", "u", "v", "w", "x" and 2 more' in line
    assert 3 == line.count(".code")


@pytest.mark.parametrize(
    ("levels", "reason", "fail_on", "verdict"),
    [
        (("error", "warning"), "", "error", "Failed: 1 API error"),
        (("error", "warning"), "", "warning", "Failed: 1 API error, 1 API warning"),
        (("error",), "", "none", "Passed: --fail-on is none, despite 1 API error"),
        (("warning",), "base-empty", "error", "Passed: no errors, but the base is empty"),
        ((), "policy-changed", "error", "Passed: no errors, but the policy changed"),
        ((), "not-checked", "error", "Failed: 1 input not checked"),
        ((), "not-checked", "none", "Passed: --fail-on is none, despite 1 input not checked"),
    ],
)
def test_every_format_starts_with_the_verdict_and_its_notices(levels, reason, fail_on, verdict):
    level = "error" if reason == "not-checked" else "note"
    notices = (DiffNotice(reason=reason, what=HOSTILE, explanation="so beware", detail=HOSTILE, level=level),)
    changes = tuple(change for each in levels for change in many_changes(each, 1))
    shown = Report(base="a", revision="b", changes=changes, notices=notices if reason else (), fail_on=fail_on)

    comment, page = render_markdown(shown), lxml.html.fromstring(render_html(shown)).body.text_content().strip()

    for text in (as_text(shown), comment.removeprefix(f"{MARKER}\n### "), page):
        assert text.startswith(f"{verdict}\n")
        assert bool(reason) == ("so beware" in text.partition("field-removed")[0])
    assert {"passed": verdict[0] == "P", "text": verdict, "fail_on": fail_on} == json.loads(render_json(shown))[
        "verdict"
    ]
    assert bool(reason) == ("so beware" in as_github(shown).partition("\n")[0])
    assert "@someone" not in outside_code(comment)


def test_fields_that_became_required_are_an_entry_each():
    changes = [
        Change(rule="field-became-required", level="error", type=f"a.{name}", field="spec") for name in ("b", "c")
    ]

    assert 2 == len(group_entries(changes))


def test_nothing_in_a_text_acts_on_a_terminal():
    lines = [strip_styles(line) for line in render_text(hostile())]

    assert all(line.isprintable() for line in lines)
    assert not any("\n" in line for line in lines)
    assert any("\\x1b[31mred\\x07" in line for line in lines)
    assert any("\\u{202e}" in line and "\\u{d800}" in line for line in lines)


FENCE = re.compile(r" *(`{3,})(diff|yaml)?$")


def outside_code(markdown: str) -> str:
    """What GitHub would read as markup: the text without fenced code and code spans."""
    lines, fence = [], ""
    for line in markdown.split("\n"):
        match = FENCE.match(line)
        if fence:
            fence = "" if match and len(match[1]) >= len(fence) and not match[2] else fence
        elif match:
            fence = match[1]
        else:
            lines.append(re.sub(r"(?<!`)(`+)(?!`)(.+?)(?<!`)\1(?!`)", "", line))
    assert not fence
    return "\n".join(lines)


class Elements(html.parser.HTMLParser):
    """Counts what opens and closes."""

    def __init__(self) -> None:
        super().__init__()
        self.seen: Counter[str] = Counter()
        self.comments: list[str] = []

    def handle_starttag(self, tag: str, _attrs: list[tuple[str, str | None]]) -> None:
        self.seen[tag] += 1

    def handle_endtag(self, tag: str) -> None:
        self.seen[f"/{tag}"] += 1

    def handle_comment(self, data: str) -> None:
        self.comments.append(data)


def test_nothing_in_a_text_forges_markdown():
    markup = outside_code(render_markdown(hostile(), lambda _: (HOSTILE, 1)))

    assert not re.search(r"@someone|\*\*bold|#1\b|<b>|^::", markup, re.MULTILINE)
    elements = Elements()
    elements.feed(markup)
    assert [" apiglot diff "] == elements.comments
    assert {"details", "/details", "summary", "/summary", "code", "/code"} == set(elements.seen)
    assert all(elements.seen[tag] == elements.seen[f"/{tag}"] for tag in ("details", "summary", "code"))


def test_nothing_in_a_text_adds_a_cell_to_a_table():
    rows = [line for line in render_markdown(hostile()).split("\n") if line.startswith("|")]

    assert {4} == {row.count("|") for row in rows}


def test_the_comment_of_a_small_change_fits_a_screen():
    text = Change(
        rule="description-changed",
        level="note",
        type="a.Widget",
        field="size",
        label="Widget.size",
        page="a.Widget",
        base="The size. It can be changed.",
        revision="The size. It can not be changed.",
    )
    whole = report()
    small = render_markdown(msgspec.structs.replace(whole, changes=(text,), acknowledged=(), unused=()))

    assert small.count("\n") < 60
    assert small.startswith(MARKER)
    assert "<code>It can <ins>not </ins>be changed.</code>" in small
    assert ["1 note"] == re.findall("<details open><summary>(.*?)<", small)


def test_a_comment_keeps_within_its_limit_and_says_what_is_missing():
    many = tuple(
        Change(rule="field-removed", level="error", type=f"a.{n}", page=f"a.{n}", label="x" * 200) for n in range(500)
    )

    comment = render_markdown(Report(base="a", revision="b", changes=many))

    assert len(comment) < 61_000
    assert re.search(r"Left out to fit the size limit: \d+ errors", comment)


def many_changes(level, count, rule="field-removed", **more):
    return tuple(
        Change(rule=rule, level=level, type=f"a.T{n}", page=f"a.T{n}", path=f"{level}{n}", label=f"{level}{n}", **more)
        for n in range(count)
    )


def test_errors_come_first_and_open_however_many_there_are():
    changes = many_changes("info", 40) + many_changes("warning", 40) + many_changes("error", 40)

    titles = re.findall(
        r"<details( open)?><summary>(\d+ \w+)", render_markdown(Report(base="a", revision="b", changes=changes))
    )

    assert [(" open", "40 errors"), ("", "40 warnings"), ("", "40 infos")] == titles


@pytest.mark.parametrize("limit", range(1_000, 12_000, 700))
def test_nothing_is_cut_for_something_less_important(limit):
    example = Counterexample(manifest=Json({"kind": "x" * 99}), outcome="refused")
    changes = many_changes("info", 20) + many_changes("warning", 20) + many_changes("error", 20, counterexample=example)

    comment = render_markdown(Report(base="a", revision="b", changes=changes), limit=limit)

    shown = [comment.count(text) for text in ("- `error", "- `warning", "# Valid before", "- `info")]
    assert len(comment) <= limit
    assert all(earlier == 20 or not later for earlier, later in itertools.pairwise(shown))
    assert ("Left out" in comment) == (shown != [20] * 4 or "acknowledgements:" not in comment)


@pytest.mark.parametrize("level", ["error", "warning", "info"])
def test_the_change_comes_before_advice_and_tables(level):
    comment = render_markdown(Report(base="a", revision="b", changes=many_changes(level, 1), lacks_stable_version=True))

    assert comment.index(f"- `{level}") < comment.index("\n\nThis API has no stable") < comment.index("| level |")


def test_notes_without_effect_are_a_count():
    comment = render_markdown(Report(base="a", revision="b", changes=many_changes("note", 29, "list-type-stated")))

    assert "Not listed: 29 notes without any effect." in comment
    assert ["Counts"] == re.findall("<summary>(.*?)<", comment)


@pytest.mark.parametrize("fail_on", ["error", "warning"])
@pytest.mark.parametrize("render", [as_text, render_markdown])
def test_one_paste_acknowledges_every_member_of_a_group(render, fail_on):
    grouped = many_changes("error", 9, field="size", base="string")
    changes = (*grouped, *many_changes("warning", 2), Change(rule="field-removed", level="error", path=HOSTILE))
    shown = Report(base="a", revision="b", changes=changes, fail_on=fail_on)

    block = re.search(r"(?m)^acknowledgements:\n(?:  .*\n)+", render(shown))[0]

    result = apply_acknowledgements(changes, parse_acks(block, where="pasted"))
    assert not reaches_threshold(Report(base="a", revision="b", changes=result.remaining), fail_on)
    assert (2 if fail_on == "error" else 0, ()) == (len(result.remaining), result.unused)


@pytest.mark.parametrize(
    ("base", "revision", "expected"),
    [
        ('oneOf(ref("Usage"), operations.get.usage.option2)', '[]ref("Usage")', "Usage or inline schema to []Usage"),
        ("oneOf(A.b.option1, A.b.option2)", "string", "2 inline schemas to string"),
    ],
)
def test_a_report_has_no_internal_names(base, revision, expected):
    name = "operations.get.option1"
    place = {"type": name, "page": name, "path": f"{name}.usage", "label": "get.option1.usage", "field": "usage"}
    change = Change(rule="type-changed", level="error", base=base, revision=revision, **place)

    text = render_markdown(Report(base="a", revision="b", changes=(change,))).replace("`", "")

    assert f"The type of get (alternative 1).usage changed from {expected}" in text
    assert not re.search(r"option\d|operations\.|ref\(|oneOf", text)


COMMAND = re.compile(r"::(error|warning|notice) ([^:]*)::(.*)\Z")


def read(line: str) -> tuple[str, dict[str, str], str]:
    """A workflow command as GitHub's runner reads it."""
    match = COMMAND.match(line)
    assert match
    properties = dict(each.split("=", 1) for each in match[2].split(","))

    def unescaped(text: str) -> str:
        for escape, letter in (("%0D", "\r"), ("%0A", "\n"), ("%3A", ":"), ("%2C", ","), ("%25", "%")):
            text = text.replace(escape, letter)
        return text

    return match[1], {name: unescaped(value) for name, value in properties.items()}, unescaped(match[3])


def test_an_annotation_is_read_back_as_it_was_meant():
    place = ("model/a,b:c%.yaml", 12)
    change = Change(rule="field-removed", level="error", type="a.B", page="a.B", label="B.c", base="100%: a,b")

    (line,) = render_github(Report(base="a", revision="b", changes=(change,)), lambda _: place).annotations

    assert (
        "error",
        {"title": "field-removed", "file": "model/a,b:c%.yaml", "line": "12"},
        "a.B: B.c was removed (it was 100%: a,b)",
    ) == read(line)


def test_nothing_in_a_text_is_a_command():
    lines = render_github(hostile(), lambda _: (HOSTILE, 1)).annotations

    assert lines
    assert all(line.isprintable() and {"title", "file", "line"} == set(read(line)[1]) for line in lines)


def test_ten_annotations_of_a_level_are_written_and_the_summary_has_them_all():
    levels: tuple[Level, ...] = ("note", "info", "warning", "error")
    many = tuple(
        Change(rule="title-changed", level=level, type=f"a.T{n}", page=f"a.T{n}", label=f"{level}{n}")
        for level in levels
        for n in range(12)
    )

    shown = render_github(Report(base="a", revision="b", changes=many))
    commands = [read(line)[0] for line in shown.annotations]

    assert MAX_ANNOTATIONS == 10
    assert ["error"] * 10 + ["warning"] * 10 + ["notice"] * 10 == commands
    assert all(f"`{change.label}`" in shown.summary for change in many)


def test_the_json_report_keeps_every_change():
    whole = report()

    read_back = json.loads(render_json(whole, where))

    assert [change.fingerprint for change in whole.changes] == [each["fingerprint"] for each in read_back["changes"]]
    assert 1 == read_back["schema_version"]


def test_the_summary_of_the_json_report_adds_up_with_its_changes():
    wide = Change(rule="field-removed", level="error", type="a.Wide", field="size", label="Wide.size", base="string")
    alike = msgspec.structs.replace(wide, type="a.Tall", label="Tall.size")
    hidden = msgspec.structs.replace(wide, level="hidden")
    whole = json.loads(render_json(Report(base="a", revision="b", changes=(wide, alike, hidden))))

    levels = Counter(change["level"] for change in whole["changes"])
    assert {"error": 2, "hidden": 1} == levels == {each: whole["summary"][each] for each in levels}
    assert {"error": 1, "warning": 0, "info": 0, "note": 0} == whole["summary"]["entries"]


def test_the_keys_of_the_json_report_are_the_promised_ones():
    whole: dict[str, Any] = json.loads(render_json(report(), where))
    promised = {
        *("rule", "level", "type", "field", "path", "label", "base", "revision", "used_by", "gvk", "variant"),
        *("graduated_to", "graduated_from", "cause", "operations", "file", "line", "fingerprint"),
        *("effect", "direction", "adjustment", "detail", "stage", "counterexample"),
        *("unreleased", "embedded", "group", "lowered_from", "deprecated", "deprecated_since", "sunset", "unstable"),
        "by_overlay",
    }

    assert {
        *("schema_version", "base", "revision", "summary", "changes", "acknowledged", "unused_acknowledgements"),
        *("translations", "not_compared", "verdict", "notices", "advice"),
    } == whole.keys()
    assert all(promised == change.keys() for change in (*whole["changes"], whole["acknowledged"][0]["change"]))


def test_without_a_project_the_translations_are_left_out():
    assert "translations" not in json.loads(render_json(EMPTY))
    assert "Translations" not in as_text(EMPTY) + render_markdown(EMPTY)


def test_the_json_report_of_a_hostile_text_can_be_read():
    texts = [change["revision"] for change in json.loads(render_json(hostile()))["changes"]]

    assert HOSTILE.replace("\ud800", "?") in texts
