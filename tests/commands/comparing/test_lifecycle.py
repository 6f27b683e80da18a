"""Reports say what was deprecated, and a policy can accept announced removals and unstable operations."""

import json
from datetime import UTC, datetime, timedelta

import pytest
import yaml
from apiglot import Project

from tests.commands.comparing.bakery import diff, list_notices, read_report
from tests.commands.comparing.farm import check_edit, get, list_errors, save_api, write_api
from tests.commands.comparing.ovens import diff_branch, format_crd, list_breaks, save_oven, start_branch
from tests.commands.comparing.pages.lamps import commit, configure, write

pytestmark = pytest.mark.slow
PAST = {"deprecated": True, "x-sunset": "2020-01-01"}
TEXT = {"type": "string"}


def with_operation(marks):
    return {"/fields": get()} | ({} if marks is None else {"/harvests": get(**marks)})


def with_parameter(marks):
    return {
        "/fields": get(parameters=[] if marks is None else [{"name": "age", "in": "query", "schema": TEXT, **marks}])
    }


def with_field(marks):
    return {"/fields": get(schema={"properties": {"size": TEXT} | ({} if marks is None else {"age": TEXT | marks})})}


def check_with(top, policy):
    write(top, "diff.yml", f"diff: {policy}\n")
    return check_edit("--settings", "diff.yml")


@pytest.mark.parametrize("build", [with_operation, with_parameter, with_field])
def test_deprecated_removal_is_named_and_still_fails_by_default(empty, build):
    save_api(empty, build(PAST))
    write_api(empty, build(None))

    report = check_edit()

    assert [("error", True, "2020-01-01")] == [each[1:] for each in list_breaks(report, "deprecated", "sunset")]
    assert [] == report["not_compared"]
    for form in ("text", "markdown", "github", "html"):
        assert "; deprecated; its sunset date is " in diff("HEAD", "api.json", "--api-only", "--format", form).stdout


@pytest.mark.parametrize("build", [with_operation, with_parameter, with_field])
@pytest.mark.parametrize(
    ("marks", "passes"),
    [
        ({"deprecated": True}, True),
        (PAST | {"x-sunset": "2020-01-01T12:00:00Z"}, True),
        (PAST | {"x-sunset": "2999-01-01"}, False),
        (PAST | {"x-sunset": ["next", "spring"]}, False),
        ({"x-sunset": "2020-01-01"}, False),
        ({"description": "Deprecated: use size."}, False),
    ],
)
@pytest.mark.ci_each_value
def test_policy_accepts_a_removal_only_when_it_is_due(empty, build, marks, passes):
    save_api(empty, build(marks))
    write_api(empty, build(None))

    verdict = check_with(empty, "{deprecated: info}")["verdict"]

    assert (passes, passes) == (verdict["passed"], "below error level (1 deprecated)" in verdict["text"])


def test_sunset_later_in_the_day_is_not_due(empty):
    soon = datetime.now(UTC) + timedelta(minutes=10)
    save_api(empty, with_operation(PAST | {"x-sunset": soon.isoformat()}))
    write_api(empty, with_operation(None))

    assert [("operation-removed", "GET /harvests")] == list_errors(check_with(empty, "{deprecated: info}"))


@pytest.mark.parametrize("build", [with_parameter, with_field])
def test_sunset_behind_a_reference_counts(empty, build):
    reference = {"$ref": "#/components/schemas/Age"}
    marks = {"schema": reference} if build is with_parameter else {"allOf": [reference]}
    components = {"schemas": {"Age": TEXT | {"x-sunset": "2999-01-01"}}}
    save_api(empty, build(marks | {"deprecated": True}), components=components)
    write_api(empty, build(None), components=components)

    assert not check_with(empty, "{deprecated: info}")["verdict"]["passed"]


def test_parameter_is_due_only_where_it_was_deprecated(empty):
    save_api(empty, {"/barns": with_parameter({})["/fields"], **with_parameter(PAST)})
    write_api(empty, {"/barns": get(), "/fields": get()})

    assert [("parameter-removed", "GET /barns")] == list_errors(check_with(empty, "{deprecated: info}"))


def test_field_of_a_crd_is_deprecated_by_its_description(empty):
    save_oven(empty, "heat", "door", 'fuel: {type: string, description: "Deprecated: use heat."}')
    start_branch(empty)
    save_oven(empty, "heat")
    write(empty, "diff.yml", "diff: {deprecated: warning}\n")

    breaks = list_breaks(diff_branch("crds", "--settings", "diff.yml"))

    assert [("Oven.spec.door", "error"), ("Oven.spec.fuel", "warning")] == breaks


@pytest.mark.parametrize(
    ("kept", "failing"), [(["v2", "v3"], []), (["v3"], ["v2"]), (["v1", "v3"], ["v2"]), ([], ["v2", "v3"])]
)
def test_only_the_deprecated_version_of_a_kind_may_go(empty, kept, failing):
    def write_versions(*names):
        crd = yaml.safe_load(format_crd("heat"))
        (usual,) = crd["spec"]["versions"]
        versions = [usual | {"name": name, "storage": name == "v3", "deprecated": name == "v1"} for name in names]
        crd["spec"]["versions"] = versions
        write(empty, "crds/oven.yaml", json.dumps(crd) if names else format_crd("heat", kind="Stove"))

    write(empty, "crds/mixer.yaml", format_crd("speed", kind="Mixer"))
    write_versions("v1", "v2", "v3")
    start_branch(empty)
    write_versions(*kept)
    write(empty, "diff.yml", "diff: {deprecated: info}\n")

    changes = diff_branch("crds", "--settings", "diff.yml")["changes"]

    errors = [change["path"] for change in changes if change["level"] == "error"]
    assert [f"bakery.example.org/{version} Oven" for version in failing] == errors


@pytest.mark.parametrize(("marks", "rules"), [(None, ["operation-removed"]), (PAST, [])])
def test_date_that_a_model_skipped_is_neither_absent_nor_new(empty, marks, rules):
    write_api(empty, with_operation({"deprecated": True, "x-later": "2999-01-01"}))
    Project.create(empty, locales=("en",)).import_sources(empty / "api.json")
    configure(empty, "diff: {deprecated: info}")
    header = empty / "model/api.yaml"
    header.write_text(header.read_text().replace("x-later", "x-sunset"))
    commit(empty)
    write_api(empty, with_operation(marks))
    header.write_text(header.read_text().replace("x-sunset", "x-later"))
    Project.load(empty).import_sources(empty / "api.json")

    changes = read_report("HEAD", "--api-only")["changes"]

    assert [(rule, "error") for rule in rules] == [(change["rule"], change["level"]) for change in changes]


@pytest.mark.parametrize("build", [with_operation, with_parameter, with_field])
def test_recorded_release_dates_the_deprecation(empty, build):
    def import_api(marks):
        write_api(empty, build(marks))
        Project.load(empty).import_sources(empty / "api.json")

    Project.create(empty, locales=("en",))
    import_api({})
    commit(empty)
    import_api({"deprecated": True})
    project = Project.load(empty)
    project.record_release("1.4", project.diff("HEAD", api_only=True))
    commit(empty)
    import_api(None)

    assert "; deprecated since 1.4" in diff("HEAD", "--api-only").stdout


def test_only_operations_that_the_base_tags_are_unstable(empty):
    beta = {"tags": ["farm", "beta"]}
    save_api(empty, {"/api/a": get(**beta), "/api/b": get(), "/api/c": get(), "/api/d": get(**beta)})
    write_api(empty, {"/a": get("204"), "/b": get("204"), "/c": get("204", **beta)}, servers=[{"url": "/api"}])

    report = check_with(empty, "{unstable_tags: [beta], stability: stable}")

    assert [("response-removed", "GET /b", "GET /c")] == list_errors(report)
    assert {("GET /a", "info", True), ("GET /api/d", "info", True)} < set(list_breaks(report, "unstable"))


def test_type_is_unstable_only_if_no_stable_operation_can_have_it(empty):
    def refer(name):
        return {"$ref": f"#/components/schemas/{name}"}

    def write_types(*fields):
        properties = {"properties": dict.fromkeys(fields, TEXT)}
        schemas = {"Own": properties, "Shared": properties, "Unused": properties}
        schemas["Pet"] = {"properties": {"kind": TEXT}, "discriminator": {"propertyName": "kind"}}
        schemas["Cat"] = {"allOf": [refer("Pet"), properties]}
        trial = {"properties": {name: refer(name) for name in ("Own", "Shared", "Cat")}}
        stable = {"properties": {name: refer(name) for name in ("Shared", "Pet")}}
        paths = {"/trial": get(schema=trial, tags=["beta"]), "/stable": get(schema=stable)}
        write_api(empty, paths, components={"schemas": schemas})

    write_types("age", "size")
    commit(empty)
    write_types("size")

    levels = dict(list_breaks(check_with(empty, "{unstable_tags: [beta]}")))

    assert {"Cat.age": "error", "Own.age": "info", "Shared.age": "error", "Unused.age": "error"} == levels


def test_changed_lifecycle_policy_is_a_notice(empty):
    write(empty, "diff.yml", "diff: {}\n")
    save_api(empty, with_operation({}))

    notices = list_notices(check_with(empty, "{deprecated: info, unstable_tags: [beta]}"))

    assert [("policy-changed", "diff.deprecated"), ("policy-changed", "diff.unstable_tags")] == notices
