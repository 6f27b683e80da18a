"""The notices of a comparison, and which of them fail the run."""

from pathlib import Path

import pytest
from apiglot.changes.change import Change
from apiglot.changes.notices import API_RULES, DiffNotice, report_base_fault, report_unchecked_api
from apiglot.changes.reports.content import Report
from apiglot.changes.verdicts.acknowledgements import Ack, fingerprint_subtree
from apiglot.commands.comparing.api.notices import (
    keep_api_notices,
    lacks_stable_version,
    list_notices,
    report_missing_pages,
    report_other_edits,
)
from apiglot.commands.comparing.sides.loading import Inputs, Side, create_empty_side
from apiglot.commands.comparing.sides.trees import Gap, Tree
from apiglot.config import ConfigFile, Diff
from apiglot.model.api import Api
from msgspec.structs import replace

from tests.changes.builders import api, of_field, operation

DOCUMENT = Side(name="api.yaml", api=Api())
UNREAD = report_unchecked_api("api.yaml", "it could not be read")
FAULT = report_base_fault("apiglot.yml", "unknown key")
NO_PAGES = DiffNotice(reason="not-checked", what="templates/", explanation="", rules=("url-removed", "page-edited"))


def project(gaps=None, **settings):
    """Return a side that has settings. `gaps` has the commit of each submodule that could not be read."""
    tree = Tree(Path(__file__).parent)
    tree.gaps = {folder: Gap(commit, frozenset({API_RULES})) for folder, commit in (gaps or {}).items()}
    inputs = Inputs(tree=tree, root=tree.top, config=ConfigFile(diff=Diff(**settings)))
    return Side(name="main", api=Api(), inputs=inputs)


def summarize(notices):
    return [(notice.reason, notice.what, notice.level) for notice in notices]


def test_an_unread_part_of_the_api_is_an_error_and_a_fault_in_the_base_is_not():
    notices = list_notices(DOCUMENT.add_notices(FAULT, UNREAD), DOCUMENT.add_notices(UNREAD), Diff(), [NO_PAGES])

    assert summarize(notices) == [
        ("not-checked", "api.yaml", "error"),
        ("not-checked", "templates/", "note"),
        ("base-fault", "apiglot.yml", "note"),
    ]


def test_an_unread_part_of_the_revision_alone_is_an_error():
    assert list_notices(DOCUMENT, DOCUMENT.add_notices(UNREAD), Diff(), []) == (replace(UNREAD, level="error"),)


@pytest.mark.parametrize(
    ("levels", "expected"),
    [
        ({"url-removed": "info", "page-edited": "warning"}, "warning"),
        ({"url-removed": "error"}, "error"),
        ({"url-removed": "hidden", "page-edited": "hidden"}, "note"),
        ({"translation-lost": "error"}, "note"),
    ],
    ids=str,
)
def test_a_notice_has_the_highest_level_of_the_rules_that_could_not_run(levels, expected):
    (notice,) = list_notices(DOCUMENT, DOCUMENT, Diff(levels=levels), [NO_PAGES])

    assert notice.level == expected


def test_only_the_base_is_reported_as_empty():
    empty = create_empty_side("main", "has no API")

    assert summarize(list_notices(empty, DOCUMENT, Diff(), [])) == [("base-empty", "main", "note")]
    assert list_notices(DOCUMENT, empty, Diff(), []) == ()


@pytest.mark.parametrize(
    ("old", "new", "is_reported"),
    [
        ({"api": "a"}, {"api": "a"}, False),
        ({"api": "a"}, {"api": "b"}, True),
        ({"api": "a"}, {}, True),
        ({}, {"api": "a"}, True),
    ],
    ids=str,
)
def test_an_unread_submodule_is_an_error_unless_its_commit_is_unchanged(old, new, is_reported):
    notices = list_notices(project(old), project(new), Diff(), [])

    assert summarize(notices) == ([("not-checked", "api/", "error")] if is_reported else [])


def test_every_changed_setting_of_the_policy_is_reported():
    base = project(stability="stable", unreleased="error", levels={"field-removed": "error", "field-added": "note"})
    policy = Diff(embedded="note", levels={"field-added": "note", "type-changed": "hidden"})

    notices = list_notices(base, DOCUMENT, policy, [])

    assert {notice.reason for notice in notices} == {"policy-changed"}
    assert {notice.what: notice.explanation.partition(";")[0] for notice in notices} == {
        "diff.stability": "changed from stable to by-version",
        "diff.unreleased": "changed from error to info",
        "diff.embedded": "changed from warning to note",
        "diff.levels.field-removed": "changed from error to its default",
        "diff.levels.type-changed": "changed from its default to hidden",
    }


def test_enforced_page_rules_are_not_checked_if_a_side_has_no_pages():
    policy = Diff(levels={"url-removed": "error", "page-edited": "hidden"})

    for sides in ((project(), DOCUMENT), (DOCUMENT.add_notices(FAULT), project())):
        notices = list_notices(DOCUMENT, DOCUMENT, policy, report_missing_pages(*sides, policy))

        assert summarize(notices) == [("not-checked", "api.yaml", "error")]
        assert notices[0].rules == ("url-removed",)


def test_missing_pages_do_not_matter_without_page_rules_or_with_an_empty_base():
    empty = create_empty_side("main", "has no API")

    assert report_missing_pages(DOCUMENT, project(), Diff()) == []
    assert report_missing_pages(empty, project(), Diff(levels={"url-removed": "error"})) == []


def test_a_run_without_the_page_diff_drops_only_the_notices_about_pages():
    assert keep_api_notices([UNREAD, NO_PAGES, FAULT]) == (UNREAD, FAULT)


@pytest.mark.parametrize(
    ("ack", "fail_on", "is_reported"),
    [
        (Ack(subtree="a.B", reason="Known."), "warning", True),
        (Ack(subtree="a.B", reason="Known."), "error", False),
        (Ack(subtree="a.C", reason="Known."), "warning", False),
        (Ack(fingerprint="0a1b2c3d4e5f", reason="Known."), "warning", False),
    ],
)
def test_an_unused_entry_of_a_subtree_with_failing_changes_is_told_its_fingerprint(ack, fail_on, is_reported):
    changes = (Change(rule="field-removed", level="warning", path="a.B.c"),)

    notices = list(report_other_edits(Report(base="a", revision="b", changes=changes, unused=(ack,)), fail_on))

    assert summarize(notices) == ([("other-edit", "a.B", "note")] if is_reported else [])
    assert all(fingerprint_subtree("a.B", changes) in notice.explanation for notice in notices)


@pytest.mark.parametrize(
    ("versions", "stability", "fail_on", "expected"),
    [
        (["v1alpha1"], "by-version", "error", True),
        (["v1alpha1"], "stable", "error", False),
        (["v1alpha1"], "by-version", "none", False),
        (["v1alpha1", "v1beta1"], "by-version", "warning", False),
        (["v1alpha1", "v1"], "by-version", "error", False),
        ([], "by-version", "error", False),
    ],
    ids=str,
)
def test_a_diff_that_no_removed_field_could_fail_is_recognized(versions, stability, fail_on, expected):
    assert lacks_stable_version(map(of_field, versions), Diff(stability=stability), fail_on) == expected


@pytest.mark.parametrize(("version", "expected"), [("v1", False), ("v1beta1", True)])
def test_the_version_of_a_path_without_a_kind_counts_too(version, expected):
    model = api(standalone_operations=(operation(f"/apis/example.com/{version}/"),))

    assert lacks_stable_version([model], Diff(), "error") == expected


def test_a_changed_policy_does_not_displace_a_notice_that_fails_the_run():
    notices = list_notices(project(), DOCUMENT.add_notices(UNREAD), Diff(stability="stable"), [])

    assert summarize(notices) == [("not-checked", "api.yaml", "error"), ("policy-changed", "diff.stability", "note")]
