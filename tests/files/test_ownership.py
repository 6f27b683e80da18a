"""A writer replaces and removes only the files in its file list."""

import pytest
from apiglot.errors import FileChangedError, OutputError
from apiglot.files.ownership import plan_output, read_file_list
from apiglot.files.plan import File, Plan, plan_files, plan_new_files, retry_if_changed
from apiglot.files.writing import apply_plan

from tests.support.small_sources import snapshot, write


def plan(root, files, folder="", writer="schemas", recognize=tuple, **more):
    return plan_output(root, folder, writer, files, recognize=recognize, **more)


def plan_all(desired, existing):
    return plan_files(desired, existing, remove=existing, taken_in=existing)


def publish(root, files, **more):
    apply_plan(plan(root, files, **more), root)


def test_only_recorded_files_are_removed(tmp_path):
    publish(tmp_path, {"a": "1", "old/b": "1"})
    write(tmp_path, {"mine": "1"})

    publish(tmp_path, {"a": "2"})

    assert {path.name for path in tmp_path.iterdir()} == {".apiglot-schemas", "a", "mine"}
    assert read_file_list(tmp_path, "schemas") == {"a"}


def test_a_removed_path_is_free_for_the_user(tmp_path):
    publish(tmp_path, {"a": "1", "b": "1"})
    publish(tmp_path, {"b": "1"})
    write(tmp_path, {"a": "mine"})

    assert not plan(tmp_path, {"b": "1"}, recognize=lambda: ["a"])


def test_a_file_can_change_the_case_of_its_name(tmp_path):
    publish(tmp_path, {"Limit": "1"})

    publish(tmp_path, {"limit": "2"})

    assert snapshot(tmp_path).keys() == {".apiglot-schemas", "limit"}


def test_every_file_in_the_way_is_named(tmp_path):
    write(tmp_path, {"a": "mine", "b": "mine"})

    with pytest.raises(OutputError, match=r"^a: already exists .*\(also b\)"):
        plan(tmp_path, {"a": "1", "b": "1"})


def test_a_file_behind_a_linked_folder_is_not_overwritten(tmp_path):
    write(tmp_path, {"real/a": "mine"})
    (tmp_path / "link").symlink_to("real")

    with pytest.raises(OutputError, match="already exists"):
        plan(tmp_path, {"link/a": "1"})


def test_a_missing_file_list_is_no_change_and_is_written(tmp_path):
    write(tmp_path, {"a": "1"})

    found = plan(tmp_path, {"a": "1"})
    apply_plan(found, tmp_path)

    assert not found
    assert read_file_list(tmp_path, "schemas") == {"a"}


def test_a_recorded_file_without_its_marker_belongs_to_the_user(tmp_path):
    publish(tmp_path, {"a": "generated"})
    write(tmp_path, {"a": "mine"})

    assert not plan(tmp_path, {}, has_marker=lambda content: content == b"generated")


@pytest.mark.parametrize(("first", "second"), [("", "inner"), ("inner", "")])
def test_a_writer_does_not_take_the_files_of_a_file_list_above_or_below(tmp_path, first, second):
    publish(tmp_path, {"inner/a": "1"}, folder=first)

    with pytest.raises(OutputError, match="another output"):
        plan(tmp_path, {"inner/a": "2"}, folder=second, has_marker=lambda _: True)
    assert not plan(tmp_path, {}, folder=second, recognize=lambda: ["inner/a"])


def test_a_file_list_survives_a_merge_conflict_and_crlf_but_cannot_leave_its_folder(tmp_path):
    publish(tmp_path, {"a": "1"})
    file_list = tmp_path / ".apiglot-schemas"
    lines = b"<<<<<<< HEAD\n./b\n=======\n./c\n>>>>>>> other\n./../outside\n.//etc/passwd\n"
    file_list.write_bytes((file_list.read_bytes() + lines).replace(b"\n", b"\r\n"))

    assert read_file_list(tmp_path, "schemas") == {"a", "b", "c"}


def test_a_file_list_in_a_newer_format_asks_for_an_upgrade(tmp_path):
    publish(tmp_path, {"a": "1"})
    file_list = tmp_path / ".apiglot-schemas"
    file_list.write_text(file_list.read_text().replace("Format 1", "Format 2"))

    with pytest.raises(OutputError, match="upgrade Apiglot"):
        plan(tmp_path, {})


@pytest.mark.parametrize("saved", ["added", "changed", "removed"])
def test_a_plan_changes_nothing_if_one_of_its_files_was_saved_meanwhile(tmp_path, saved):
    write(tmp_path, {"changed": "old", "removed": "old", "before": "old"})
    desired = {"a/new": "new", "added": "new", "before": "new", "changed": "new"}
    found = plan_all(desired, snapshot(tmp_path))
    expected = snapshot(write(tmp_path, {saved: "saved"}))

    with pytest.raises(FileChangedError, match=f"^{saved}: changed while Apiglot was running"):
        apply_plan(found, tmp_path)

    assert snapshot(tmp_path) == expected


def test_a_file_that_appears_meanwhile_does_not_enter_the_file_list(tmp_path):
    publish(tmp_path, {"a": "1"})
    found = plan(tmp_path, {"a": "1", "b": "1"})
    write(tmp_path, {"b": "mine"})

    with pytest.raises(FileChangedError):
        apply_plan(found, tmp_path)

    assert read_file_list(tmp_path, "schemas") == {"a"}


def test_a_plan_can_be_applied_twice(tmp_path):
    found = plan_all({"a": "new"}, snapshot(write(tmp_path, {"a": "old", "b": "old"})))

    apply_plan(found, tmp_path)
    apply_plan(found, tmp_path)

    assert snapshot(tmp_path) == {"a": b"new"}


def test_retries_end_with_the_error(tmp_path):
    write(tmp_path, {"a": "mine"})

    with pytest.raises(FileChangedError):
        retry_if_changed(lambda: apply_plan(plan_new_files({"a": "new"}), tmp_path))


@pytest.mark.parametrize(
    "unproved",
    [
        Plan(changed=(File(path="mine.po", content=b"new"),)),
        Plan(added=(File(path="mine.po", content=b"new"),)),
        Plan(removed=("mine.po",)),
        Plan(first=(File(path="mine.po", content=b"new"),)),
        Plan(last=(File(path="mine.po", content=b""),)),
        Plan(removed=("mine.po",), taken_in=("mine.po",)),
    ],
    ids=["changed", "added", "removed", "first", "last", "taken in without reading"],
)
def test_no_part_of_a_plan_touches_a_file_without_proof(tmp_path, unproved):
    before = snapshot(write(tmp_path, {"mine.po": "mine"}))

    with pytest.raises(OutputError, match=r"^mine\.po: already exists and was not generated by Apiglot"):
        apply_plan(unproved, tmp_path)

    assert snapshot(tmp_path) == before


def test_a_foreign_file_that_shares_only_some_lines_with_ours_is_kept(tmp_path):
    before = snapshot(write(tmp_path, {"mine": "one\nmy own\nthree\n"}))

    with pytest.raises(OutputError, match="was not generated by Apiglot"):
        apply_plan(plan_files({"mine": "one\ntwo\nthree\n"}, before), tmp_path)

    assert snapshot(tmp_path) == before


def test_lines_may_be_added_to_any_file(tmp_path):
    write(tmp_path, {"mine": "one\nthree\n"})

    apply_plan(plan_files({"mine": "one\ntwo\nthree\n"}, snapshot(tmp_path)), tmp_path)

    assert snapshot(tmp_path) == {"mine": b"one\ntwo\nthree\n"}


def test_a_listed_page_that_lost_its_signature_is_not_removed(tmp_path):
    publish(tmp_path, {"a.md": "---\ngenerated_by: apiglot\n---\n"}, writer="pages")
    before = snapshot(write(tmp_path, {"a.md": "mine"}))

    with pytest.raises(OutputError, match="was not generated by Apiglot"):
        apply_plan(Plan(removed=("a.md",)), tmp_path)

    assert snapshot(tmp_path) == before


def test_a_file_that_was_given_up_only_leaves_the_file_list(tmp_path):
    publish(tmp_path, {"a": "1", "b": "1"})

    publish(tmp_path, {"b": "1"}, given_up=["a"])

    assert (tmp_path / "a").read_text() == "1"
    assert read_file_list(tmp_path, "schemas") == {"b"}


def test_an_unlisted_file_that_may_be_a_copy_is_reported_and_not_removed(tmp_path):
    write(tmp_path, {"ours": "generated", "copy": "generated"})

    found = plan(tmp_path, {}, has_marker=lambda _: True, find_unlisted=lambda _: {"ours": True, "copy": False})

    assert (found.removed, found.strays) == (("ours",), ("copy",))
