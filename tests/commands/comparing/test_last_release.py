"""A change to what no release has is reported at a lower level."""

import json

import pytest
from apiglot import Project

from tests.commands.comparing.bakery import FIELDS, diff, read_report, write_crd
from tests.commands.comparing.ovens import (
    diff_branch,
    format_crd,
    format_rest,
    format_template,
    list_breaks,
    save_oven,
    start_branch,
)
from tests.commands.comparing.pages.lamps import commit, regenerate, substitute, write
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
STRICT, LOWERED = [("Oven.spec.dor", "error", "")], [("Oven.spec.dor", "info", "v1.0.0")]


def judge(*words):
    return list_breaks(diff_branch("crds", *words), "unreleased")


@pytest.fixture
def renamed(empty):
    """A branch that renames a field which was added after v1.0.0."""
    save_oven(empty, "heat", tag="v1.0.0")
    save_oven(empty, "heat", "dor")
    start_branch(empty)
    save_oven(empty, "heat", "door")
    return empty


@pytest.mark.usefixtures("renamed")
def test_field_that_the_last_release_lacks_does_not_fail_the_run():
    result = diff("main...", "crds", "--api-only")

    assert (0, LOWERED) == (result.exit_code, judge())
    assert result.stdout.startswith("Passed: 1 breaking change below error level (1 unreleased)\n")
    assert "was removed (it was string); not in v1.0.0" in result.stdout


def test_released_field_beside_it_still_fails(renamed):
    save_oven(renamed, "door")

    assert [*LOWERED, ("Oven.spec.heat", "error", "")] == judge()


def test_unreleased_field_that_becomes_required_breaks_the_release(renamed):
    write(renamed, "crds/oven.yaml", format_crd("heat", "dor") + "              required: [dor]\n")

    assert STRICT == judge()


@pytest.mark.parametrize(
    ("rule", "expected"), [("has(self.heat)", LOWERED), ("!has(self.dor) || has(self.heat)", STRICT)]
)
def test_a_new_rule_makes_a_field_count_as_released_only_if_it_names_it(empty, rule, expected):
    rules = f"              x-kubernetes-validations: [rule: '{rule}']\n"
    save_oven(empty, "heat", tag="v1.0.0")
    write(empty, "crds/oven.yaml", format_crd("heat", "dor: {type: string, default: a}") + rules)
    commit(empty)
    start_branch(empty)
    write(empty, "crds/oven.yaml", format_crd("heat", "dor: {type: integer, default: 1}") + rules)

    assert expected[0] in judge()


def test_unreleased_kind_and_enum_value_can_change(empty):
    save_oven(empty, "mode: {type: string, enum: [fan, grill]}", tag="v1.0.0")
    write(empty, "crds/mixer.yaml", format_crd("speed", kind="Mixer"))
    save_oven(empty, "mode: {type: string, enum: [fan, grill, steam]}")
    start_branch(empty)
    (empty / "crds/mixer.yaml").unlink()
    save_oven(empty, "mode: {type: string, enum: [fan, grill]}")

    assert [("Mixer", "info", "v1.0.0"), ("Oven.spec.mode", "info", "v1.0.0")] == judge()


def test_tag_on_a_release_branch_is_found(renamed):
    git(renamed, "switch", "-qc", "release-1.0", "v1.0.0")
    save_oven(renamed, "heat", "dor", "fix", tag="v1.0.1")
    git(renamed, "switch", "-q", "topic")

    assert STRICT == judge()


def test_release_branch_is_judged_by_its_own_releases(empty):
    save_oven(empty, "heat", tag="v1.0.0")
    save_oven(empty, "heat", "fan", tag="v2.0.0")
    git(empty, "switch", "-qc", "release-1.0", "v1.0.0")
    save_oven(empty, "heat", "dor", tag="v1.0.1")
    save_oven(empty, "heat", "dor", "fix")
    write(empty, "crds/oven.yaml", format_crd("heat", "fix"))

    assert STRICT == list_breaks(read_report("HEAD", "crds", "--api-only"), "unreleased")


@pytest.mark.parametrize("tag", ["operator-v0.5.0", "v1.1.0-rc.1"])
def test_any_series_of_tags_counts_and_so_does_a_pre_release(renamed, tag):
    git(renamed, "tag", tag, "main^{commit}")

    assert STRICT == judge()


def test_release_that_has_the_revision_is_not_the_last_one(renamed):
    git(renamed, "tag", "v1.1.0")

    assert LOWERED == judge()


def test_file_that_was_elsewhere_in_the_release_is_released(empty):
    write(empty, "crds/mixer.yaml", format_crd("speed", kind="Mixer"))
    write(empty, "old/oven.yaml", format_crd("heat", "dor"))
    commit(empty)
    git(empty, "tag", "v1.0.0")
    git(empty, "mv", "old/oven.yaml", "crds")
    start_branch(empty)
    save_oven(empty, "heat")

    assert STRICT == judge()


def test_without_tags_the_diff_is_strict_and_says_why(renamed):
    git(renamed, "tag", "-d", "v1.0.0")

    assert STRICT == judge()
    assert "because no release tag was found. If one release has" in diff_branch()["advice"][0]
    assert [("Oven.spec.dor", "info", "main~2")] == judge("--released", "main~2")


def test_shallow_clone_may_lack_the_last_release(renamed, monkeypatch):
    git(renamed, "clone", "-q", "--depth=9", "--no-single-branch", renamed.as_uri(), "../clone")
    git(renamed.parent / "clone", "fetch", "-q", "--depth=2")
    monkeypatch.chdir(renamed.parent / "clone")

    report = read_report("HEAD^", "crds", "--api-only")

    assert (False, True) == (report["verdict"]["passed"], "this clone is shallow" in report["advice"][0])


def test_unreadable_release_lowers_nothing(renamed):
    git(renamed, "switch", "-qc", "release", "v1.0.0")
    write(renamed, "crds/mixer.yaml", format_crd("speed", kind="Mixer"))
    write(renamed, "crds/oven.yaml", format_crd("dor") + " : [")
    commit(renamed)
    git(renamed, "tag", "v1.0.1")
    git(renamed, "switch", "-q", "topic")

    assert (STRICT, True) == (judge(), "cannot be read at the last release, `v1.0.1`" in diff_branch()["advice"][0])
    assert [3, 3] == [diff("main...", "crds", "--released", name).exit_code for name in ("v1.0.1", "v9")]


def test_policy_keeps_the_level(renamed):
    write(renamed, "diff.yml", "diff: {unreleased: error}\n")

    assert STRICT == judge("--settings", "diff.yml")


def test_three_paths_need_no_git(renamed):
    write(renamed, "release.yaml", format_crd("heat"))
    write(renamed, "base.yaml", format_crd("heat", "dor"))

    assert 0 == diff("base.yaml", "crds", "--released", "release.yaml", "--api-only").exit_code


def test_unreleased_operation_and_parameter_can_be_removed(empty):
    old, new = ({"name": name, "in": "query", "schema": {"type": "string"}} for name in ("old", "new"))
    write(empty, "api/shop.json", format_rest("shop", parameters=[old]))
    commit(empty)
    git(empty, "tag", "v1.0.0")
    write(empty, "api/shop.json", format_rest("shop", parameters=[old, new]))
    write(empty, "api/staff.json", format_rest("staff"))
    start_branch(empty)
    write(empty, "api/shop.json", format_rest("shop"))
    (empty / "api/staff.json").unlink()

    marks = {label.split()[-1]: release for label, _, release in list_breaks(diff_branch("api"), "unreleased")}

    assert {"/staff": "v1.0.0", "new": "v1.0.0", "old": ""} == marks


def test_type_that_was_renamed_since_the_release_is_released(empty):
    def save(name, *fields):
        schema = {"$ref": f"#/components/schemas/{name}"}
        document = json.loads(
            format_rest("shop", responses={"200": {"content": {"application/json": {"schema": schema}}}})
        )
        document["components"] = {"schemas": {name: {"properties": {field: {"type": "string"} for field in fields}}}}
        write(empty, "api/shop.json", json.dumps(document))
        commit(empty)

    save("Cake", "size", "name")
    git(empty, "tag", "v1.0.0")
    save("Pastry", "size", "name")
    start_branch(empty)
    save("Pastry", "name")

    assert [("Pastry.size", "error")] == list_breaks(diff_branch("api"))


def test_project_is_judged_by_its_model_at_the_release(bakery):
    top = bakery("project")
    git(top, "tag", "v1.0.0")
    write_crd(top, "crds/oven.yaml", *FIELDS, "dor")
    regenerate(top / "api", is_imported=True)
    commit(top)
    substitute(top, "crds/oven.yaml", '"dor"', '"lid"')
    regenerate(top / "api", is_imported=True)

    changes = Project.load(top / "api").diff("main", api_only=True).changes

    assert [("info", "v1.0.0")] == [(each.level, each.unreleased) for each in changes if each.effect == "breaking"]


def tag_side_branch(top, start, tag, *fields):
    git(top, "switch", "-q", "--detach", start)
    write(top, "NEWS", tag)
    save_oven(top, *fields, tag=tag)
    git(top, "switch", "-q", "main")


def remove_dor(top):
    save_oven(top, "heat", "dor")
    start_branch(top)
    save_oven(top, "heat")


@pytest.mark.parametrize("newer", ["v1.1.0", "chart-4.0.0"])
def test_field_that_only_a_patch_of_an_older_release_has_is_released(empty, newer):
    save_oven(empty, "heat", tag="v1.0.0")
    write(empty, "README", "A bakery.")
    save_oven(empty, "heat", tag=newer)
    tag_side_branch(empty, "v1.0.0", "v1.0.1", "heat", "dor")
    remove_dor(empty)

    assert STRICT == judge()


def test_tag_of_another_series_does_not_replace_the_release(empty):
    save_oven(empty, "heat", "dor", tag="v1.0.0")
    save_oven(empty, "heat", tag="preview-7")
    remove_dor(empty)

    assert STRICT == judge()


@pytest.mark.parametrize("tag", ["v1.1.0+build.5", "v1.1.0-2", "bakery@1.1.0", "1.1.0.Final", "V1.1"])
def test_release_with_another_spelling_counts(renamed, tag):
    git(renamed, "tag", tag, "main")

    assert STRICT == judge()


def test_pull_request_cannot_tag_its_own_release(empty):
    save_oven(empty, "heat", "dor", tag="v1.0.0")
    save_oven(empty, "heat", "dor", "fan")
    tag_side_branch(empty, "main", "v1.1.0", "heat", "fan")
    write(empty, "README", "A bakery.")
    start_branch(empty)
    git(empty, "merge", "-q", "--no-edit", "v1.1.0")

    assert STRICT == judge()


def test_pull_request_cannot_add_a_folder_for_the_named_release(renamed):
    git(renamed, "tag", "v1.1.0", "main")
    write(renamed, "v1.1.0/oven.yaml", format_crd("heat"))

    assert STRICT == judge("--released", "v1.1.0")


@pytest.mark.parametrize("former", [format_template("heat", "dor"), format_crd("heat", "dor")])
def test_kind_that_the_release_shipped_from_another_file_is_released(empty, former):
    write(empty, "crds/mixer.yaml", format_crd("speed", kind="Mixer"))
    write(empty, "chart/templates/oven.yaml", former)
    commit(empty)
    git(empty, "tag", "v1.0.0")
    remove_dor(empty)

    assert STRICT == judge()


def test_project_that_was_imported_after_the_tag_is_judged_by_its_sources(bakery):
    top = bakery("project")
    write_crd(top, "crds/oven.yaml", *FIELDS, "dor")
    commit(top)
    git(top, "tag", "v1.0.0")
    regenerate(top / "api", is_imported=True)
    commit(top)
    substitute(top, "crds/oven.yaml", '"dor"', '"lid"')
    regenerate(top / "api", is_imported=True)

    changes = Project.load(top / "api").diff("main", api_only=True).changes

    assert [("error", "")] == [(each.level, each.unreleased) for each in changes if each.effect == "breaking"]


def test_default_in_an_unreleased_storage_version_reaches_the_released_one(empty):
    def save(field):
        old = format_crd("heat").replace("storage: true", "storage: false")
        write(empty, "crds/oven.yaml", old + format_crd(field, version="v2").partition("versions:\n")[2])

    save_oven(empty, "heat", tag="v1.0.0")
    save("heat")
    start_branch(empty)
    save("heat: {type: string, default: low}")

    assert ("Oven.spec.heat", "error", "") in judge()


RELEASED_FIELDS = ("heat", "mode: {type: string, enum: [fan]}")
NEW_FIELDS = ("heat", "mode: {type: string, enum: [fan, steam]}", "water: {type: integer}")


def add_rule(top, rule, fields=NEW_FIELDS):
    start_branch(top)
    write(top, "crds/oven.yaml", format_crd(*fields) + f"              {rule}\n")
    return [level for _, level, _ in judge()]


@pytest.mark.cel
@pytest.mark.parametrize(
    ("rule", "level"),
    [
        (
            """x-kubernetes-validations: [rule: "!has(self.water) || (has(self.mode) && self.mode == 'steam')"]""",
            "info",
        ),
        ("""x-kubernetes-validations: [rule: "!has(self.mode) || self.mode != 'steam' || has(self.heat)"]""", "info"),
        ("not: {required: [water, heat]}", "info"),
        ("x-kubernetes-validations: [rule: 'has(self.water) || has(self.heat)']", "error"),
        ("""x-kubernetes-validations: [rule: "!has(self.mode) || self.mode == 'steam'"]""", "error"),
    ],
)
def test_rule_about_unreleased_fields_passes_unless_it_refuses_a_released_manifest(empty, rule, level):
    save_oven(empty, *RELEASED_FIELDS, tag="v1.0.0")
    save_oven(empty, *NEW_FIELDS)

    assert [level] == add_rule(empty, rule)


@pytest.mark.cel
def test_rule_about_an_unreleased_field_with_a_default_fails(empty):
    fields = ("heat", "water: {type: integer, default: 1}")
    save_oven(empty, "heat", tag="v1.0.0")
    save_oven(empty, *fields)

    assert ["error"] == add_rule(
        empty, "x-kubernetes-validations: [rule: '!has(self.water) || has(self.heat)']", fields
    )


@pytest.mark.cel
def test_rule_about_a_field_that_was_backported_fails(empty):
    save_oven(empty, *RELEASED_FIELDS, tag="v1.0.0")
    save_oven(empty, *RELEASED_FIELDS, "light", tag="v1.1.0")
    git(empty, "switch", "-qc", "release-1.0", "v1.0.0")
    save_oven(empty, *RELEASED_FIELDS, "water: {type: integer}", tag="v1.0.1")
    git(empty, "switch", "-q", "main")
    fields = (*NEW_FIELDS, "light")
    save_oven(empty, *fields)

    assert ["error"] == add_rule(
        empty, "x-kubernetes-validations: [rule: '!has(self.water) || has(self.heat)']", fields
    )
