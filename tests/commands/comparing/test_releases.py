"""`apiglot diff BASE --record RELEASE`: what a release changed stays in the model and shows on the pages."""

import json
from pathlib import Path
from typing import Any

import pytest
from apiglot.files.plan import read_tree

from tests.support.command_line import Apiglot


@pytest.fixture
def released(imported: Path, spec: dict[str, Any], apiglot: Apiglot) -> Path:
    """A project whose second release has a new field `wick`, and no field `oil` any more."""
    old = imported / "old.json"
    old.write_text(json.dumps(spec))
    properties = spec["definitions"]["org.example.light.v1.LanternSpec"]["properties"]
    del properties["oil"]
    spec["definitions"]["org.example.light.v1.LanternSpec"].pop("required", None)
    properties["wick"] = {"type": "string", "description": "The wick of the lantern."}
    (imported / "lanterns.json").write_text(json.dumps(spec))
    for words in (
        ("import", imported / "lanterns.json", "--source", "lanterns"),
        ("diff", old, "--record", "2.0", "--fail-on", "none"),
        ("update",),
        ("generate",),
    ):
        result = apiglot("--project", imported, *words)
        assert 0 == result.exit_code, result.stderr
    return imported


def pages(project: Path) -> str:
    return "\n".join(path.read_text() for path in sorted((project / "docs/en").rglob("*.md")))


def test_a_new_field_says_since_when(released: Path):
    assert "added in `2.0`" in pages(released)


def test_a_removed_field_is_named_where_it_was(released: Path):
    text = pages(released)
    assert "Removed in" in text
    assert "`oil`" in text


def test_the_page_of_changes_links_each_entry_to_its_field(released: Path):
    text = (released / "docs/en/reference/changes.md").read_text()

    assert "## 2.0" in text
    assert "#LanternSpec-wick)" in text
    assert "*breaking*" in text


def test_the_page_is_there_in_each_locale_and_the_project_is_clean(released: Path, apiglot: Apiglot):
    assert (released / "docs/uk/reference/changes.md").is_file()
    assert 0 == apiglot("--project", released, "check").exit_code


def test_a_later_import_keeps_what_was_recorded(released: Path, apiglot: Apiglot):
    before = read_tree(released / "model")

    assert 0 == apiglot("--project", released, "import", released / "lanterns.json", "--source", "lanterns").exit_code
    assert before == read_tree(released / "model")


def test_recording_again_replaces_the_release(released: Path, apiglot: Apiglot):
    before = read_tree(released / "model")

    apiglot("--project", released, "diff", released / "old.json", "--record", "2.0", "--fail-on", "none")

    assert before == read_tree(released / "model")


def test_a_comparison_of_two_others_cannot_be_recorded(released: Path, apiglot: Apiglot):
    old = released / "old.json"

    assert 2 == apiglot("--project", released, "diff", old, old, "--record", "2.0").exit_code


def test_recording_says_what_was_written_and_comes_next_and_is_no_failure(released: Path, apiglot: Apiglot):
    result = apiglot("--project", released, "diff", released / "old.json", "--record", "2.0")

    assert 0 == result.exit_code
    assert "recorded 2 changes as 2.0 in model/changes.yaml; next: apiglot sync" == result.stderr.splitlines()[-1]


def test_a_level_that_is_asked_for_is_kept_to_when_recording(released: Path, apiglot: Apiglot):
    words = ("diff", released / "old.json", "--record", "2.0", "--fail-on", "error")

    assert 1 == apiglot("--project", released, *words).exit_code


def test_the_same_differences_are_recorded_under_one_name(released: Path, apiglot: Apiglot):
    before = read_tree(released / "model")

    result = apiglot("--project", released, "diff", released / "old.json", "--record", "2.1")

    assert 3 == result.exit_code
    assert "these changes are already recorded as release 2.0" in result.stderr
    assert before == read_tree(released / "model")


def test_a_release_that_changed_nothing_says_so(released: Path, apiglot: Apiglot):
    assert 0 == apiglot("--project", released, "diff", released / "lanterns.json", "--record", "2.1").exit_code
    assert 0 == apiglot("--project", released, "generate").exit_code

    newest = (released / "docs/en/reference/changes.md").read_text().split("## ")[1]
    assert "Nothing in the API changed." in newest


def test_the_wrong_name_of_a_release_is_put_right_by_recording_again(released: Path, apiglot: Apiglot):
    (released / "model/changes.yaml").unlink()

    assert 0 == apiglot("--project", released, "diff", released / "old.json", "--record", "3.0").exit_code
    model = "".join(path.read_text() for path in (released / "model").rglob("*.yaml"))
    assert "since: '3.0'" in model
    assert "2.0" not in model


@pytest.mark.slow
@pytest.mark.repeats("test_a_field_that_came_and_went_is_listed_twice_and_linked_to_what_is_left")
def test_a_release_that_is_taken_back_leaves_no_broken_link(data: Path, tmp_path: Path, apiglot: Apiglot):
    """The whole API from 1.35 to 1.36 and back: fields, types and kinds come and go while pages stay."""
    project = tmp_path / "kubernetes"
    older, newer = (data / f"openapi/kubernetes-{version}-swagger.json" for version in ("1.35", "1.36"))
    for words in (
        ("init", project, "--locales", "en"),
        ("--project", project, "import", newer, "--source", "kubernetes"),
        ("--project", project, "diff", older, "--record", "1.36"),
        ("--project", project, "import", older, "--source", "kubernetes"),
        ("--project", project, "diff", newer, "--record", "1.35 again"),
        ("--project", project, "generate"),
        ("--project", project, "check", "--only", "links"),
    ):
        result = apiglot(*words)
        assert 0 == result.exit_code, (words, result.stderr, result.stdout[-2000:])
