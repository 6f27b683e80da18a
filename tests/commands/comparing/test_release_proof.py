"""A field is unreleased only if the tags prove it."""

import json

import pytest
import yaml

from tests.commands.comparing.bakery import diff, read_report
from tests.commands.comparing.farm import HOST, get
from tests.commands.comparing.ovens import format_crd, list_breaks
from tests.commands.comparing.pages.lamps import write
from tests.commands.comparing.tagged import History
from tests.support.git_commands import git

pytestmark = pytest.mark.slow


def oven(*fields):
    return {"api/oven.yaml": format_crd(*fields)}


def farm(paths, **document):
    whole = {"openapi": "3.0.3", "info": {"title": "Farm", "version": "1"}, "paths": paths, **document}
    return {"api/farm.json": json.dumps(whole)}


def lists(*names, **document):
    return farm({f"/{name}": get() for name in names}, **document)


def crops(returned="Crop", **types):
    """Return a document whose operation returns one of the types. A field is a name, or `name=type`."""
    schemas = {}
    for name, fields in types.items():
        pairs = (field.partition("=") for field in fields.split())
        schemas[name] = {"type": "object", "properties": {key: {"type": type_ or "string"} for key, _, type_ in pairs}}
    return farm({"/crop": get(schema={"$ref": f"#/components/schemas/{returned}"})}, components={"schemas": schemas})


WITHOUT, WITH = oven("heat"), oven("heat", "door")


@pytest.fixture
def history():
    return History()


@pytest.fixture
def judge(empty, history, monkeypatch):
    """Return a function that edits the working tree, and gives the levels of the breaks and the advice."""

    def run(files, *words, clone=()):
        history.write(empty)
        top = empty
        if clone:
            top = empty.parent / "clone"
            git(empty, "config", "uploadpack.allowFilter", "true")
            git(empty, "clone", "-q", *clone, empty.as_uri(), str(top))
            monkeypatch.chdir(top)
        for path, text in files.items():
            write(top, path, text)
        report = read_report("HEAD", "api", "--api-only", *words)
        return " ".join(level for _, level in list_breaks(report)), " ".join(report["advice"])

    return run


def test_recent_field_passes_and_every_report_gives_the_age_and_the_switch(history, judge):
    history.add(900, WITHOUT, "v0.9.0")
    history.add(30, WITHOUT, "v1.0.0", "chart-7.0.0")
    history.add(20, WITH)

    assert "info" == judge(WITHOUT)[0]
    for format_ in ("text", "markdown", "html", "json"):
        text = diff("HEAD", "api", "--api-only", "--format", format_).stdout
        assert "which is 30 days old" in text
        assert "diff: {unreleased: error}" in text


def test_stale_tag_proves_nothing(history, judge):
    history.add(1100, lists("fields"), "v0.1.0")
    history.add(10, lists("fields", "harvests"))

    levels, advice = judge(lists("fields"))

    assert "error" == levels
    assert "`v0.1.0`, is 1100 days old, and the limit is 180. If one release has everything" in advice
    assert 0 == diff("HEAD", "api", "--api-only", "--released", "v0.1.0").exit_code


def test_new_patch_of_an_old_branch_does_not_make_an_old_field_recent(history, judge):
    start = history.add(1100, WITHOUT, "v0.1.0")
    history.add(900, WITH)
    history.add(5, WITHOUT, "v0.1.1", branch="old", start=start)

    levels, advice = judge(WITHOUT)

    assert ("error", True) == (levels, "it was added more than 180 days ago" in advice)


@pytest.mark.parametrize(("tag", "expected"), [("cli/v0.3.0", "error"), ("sdk-1.0", "error"), ("api/v0.3.0", "info")])
def test_tag_of_another_component_proves_nothing(history, judge, tag, expected):
    history.add(60, lists("fields"), tag)
    history.add(50, lists("fields", "harvests"))

    levels, advice = judge(lists("fields"))

    assert (expected, expected == "error") == (levels, "may be those of another component" in advice)


def test_release_of_another_api_proves_nothing(history, judge):
    history.add(60, lists("pets", "owners"), "v1.0.0")
    history.add(50, lists("fields", "harvests"))

    levels, advice = judge(lists("fields"))

    assert ("error", True) == (levels, "`v1.0.0`, describes another API" in advice)


@pytest.mark.parametrize("tag", ["v1.1.0-rc.1", "v0.9.1", "nightly", "cli/v3.0.0"])
def test_any_tag_of_another_branch_releases_a_field(history, judge, tag):
    history.add(60, WITHOUT, "v1.0.0")
    start = history.add(30, WITH)
    history.add(5, WITH, tag, branch="release", start=start)

    levels, advice = judge(WITHOUT)

    assert ("error", True) == (levels, f"because it is in `{tag}`" in advice)


def test_series_of_betas_releases_a_field(history, judge):
    history.add(900, WITHOUT, "v0.9.0")
    for number in range(1, 7):
        history.add(800 - 100 * number, WITH, f"v1.0.0-beta.{number}")
    history.add(1, WITH)

    assert ("error", "") == judge(WITHOUT)


def test_merged_hotfix_releases_a_field(history, judge):
    start = history.add(90, WITHOUT, "v1.0.0")
    history.add(70, WITHOUT, "v1.1.0")
    hotfix = history.add(60, WITH, "v1.0.1", branch="old", start=start)
    history.add(50, WITH, merge=hotfix)

    levels, advice = judge(WITHOUT)

    assert ("error", True) == (levels, "that `v1.1.0` lacks counts as released, because it is in `v1.0.1`" in advice)


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        (["--single-branch"], "does not fetch all branches and tags. Use a full clone"),
        (["--no-tags"], "no release tag was found. Use a full clone"),
        (["--depth=2"], "is shallow. Use a full clone"),
        (["--filter=blob:none"], "partial clone, which lacks the files of old tags. Use a full clone"),
        (["--origin=upstream"], "it is in `v1.0.1`"),
    ],
)
def test_clone_that_may_lack_a_tag_proves_nothing(history, judge, options, reason):
    start = history.add(90, WITHOUT, "v1.0.0")
    history.add(70, WITHOUT, "v1.1.0")
    history.add(60, WITH, "v1.0.1", branch="old", start=start)
    history.add(50, WITH)

    levels, advice = judge(WITHOUT, clone=options)

    assert "error" == levels
    assert reason in advice


def test_accepted_break_of_another_field_does_not_cancel_the_leniency(history, judge):
    history.add(30, crops(Crop="size"), "v1.0.0")
    history.add(10, crops(Crop="size=integer colour"))

    assert "info" == judge(crops(Crop="size=integer"))[0]


@pytest.mark.parametrize(("removed", "expected"), [("harvests", "error"), ("barns", "info")])
def test_moved_prefix_changes_nothing_about_what_is_released(history, judge, removed, expected):
    servers = [{"url": f"{HOST}/api"}]
    history.add(30, lists("api/fields", "api/harvests", servers=[{"url": HOST}]), "v1.0.0")
    history.add(20, lists("fields", "harvests", "barns", servers=servers))

    assert expected == judge(lists(*{"fields", "harvests", "barns"} - {removed}, servers=servers))[0]


def nest(*fields):
    return f"fan: {{type: object, properties: {{{', '.join(f'{name}: {{type: string}}' for name in fields)}}}}}"


def as_yaml(files):
    return {"api/farm.yaml": yaml.safe_dump(json.loads(files["api/farm.json"]))}


COMMON_NAMES = {
    "field of a CRD": (
        lambda number: oven(nest("door", f"f{number}"), "heat"),
        oven(nest("door"), "heat"),
        oven(nest("door"), "heat", "door"),
    ),
    "field of a type": (
        lambda number: crops(Crop="size", Barn=f"door f{number}"),
        crops(Crop="size", Barn="door"),
        crops(Crop="size door", Barn="door"),
    ),
    "field of a type in YAML": (
        lambda number: as_yaml(crops(Crop="size", Barn=f"door f{number}")),
        as_yaml(crops(Crop="size", Barn="door")),
        as_yaml(crops(Crop="size door", Barn="door")),
    ),
    "method": (
        lambda number: lists("fields", f"f{number}"),
        lists("fields"),
        farm({"/fields": get() | {"delete": get()["get"]}}),
    ),
}


@pytest.mark.parametrize("subject", COMMON_NAMES)
@pytest.mark.parametrize(("is_backported", "expected"), [(False, "info"), (True, "error")])
def test_name_that_many_tags_have_elsewhere_is_judged_by_its_place(history, judge, subject, is_backported, expected):
    describe_old, released, extended = COMMON_NAMES[subject]
    for number in range(40):
        files = extended if is_backported and number == 7 else describe_old(number)
        history.add(100 - number, files, f"v0.{number}.0")
    history.add(30, released, "v1.0.0")
    history.add(20, extended)

    levels, advice = judge(released)

    assert (expected, is_backported) == (levels, "because it is in `v0.7.0`" in advice)


def test_field_that_a_tag_has_through_another_type_is_released(history, judge):
    history.add(60, crops("Barn", Crop="size", Barn="size door"), "v0.9.0")
    history.add(30, crops(Crop="size", Barn="size door"), "v1.0.0")
    history.add(20, crops(Crop="size door", Barn="size door"))

    assert "error" == judge(crops(Crop="size", Barn="size door"))[0]


def with_values(*values):
    parameter = {"name": "mode", "in": "query", "schema": {"nullable": True, "enum": ["a", *values]}}
    return farm({"/crop": get(parameters=[parameter])})


def with_parameters(*names):
    return farm({"/crop": get(parameters=[{"name": name, "in": "query", "schema": {}} for name in names])})


V1 = [{"url": "/v1"}]
ROOTED = {"url": "/{root}", "variables": {"root": {"default": "barns"}}}
SPELLINGS = {
    "null": (with_values(None), with_values(), with_values(None)),
    "number": (with_values(2.0), with_values(), with_values(2)),
    "space": (with_parameters("sort by"), with_parameters(), with_parameters("sort by")),
    "server": (
        lists("{id}", servers=[{"url": "/v1/barns"}]),
        lists("fields", servers=V1),
        lists("fields", "barns/{id}", servers=V1),
    ),
    "variable": (lists("{id}", servers=[ROOTED]), lists("fields"), lists("fields", "barns/{id}")),
}


@pytest.mark.parametrize("spelling", SPELLINGS)
def test_search_finds_what_is_not_written_as_a_plain_name(history, judge, spelling):
    older, released, extended = SPELLINGS[spelling]
    history.add(60, older, "v0.9.0")
    history.add(30, released, "v1.0.0")
    history.add(20, extended)

    levels, advice = judge(released)

    assert ("error", True) == (levels, "because it is in `v0.9.0`" in advice)


YAML_HEAD = """openapi: 3.0.3
info: {title: Farm, version: "1"}
paths:
  /crop:
    get:
      responses:
        "200": {description: It., content: {application/json: {schema: {$ref: "#/components/schemas/Crop"}}}}
components:
  schemas:
    Barn:
      properties: &barn {size: {type: string}, door: {type: string}}
"""
CROP = "    Crop:\n      properties: {size: {type: string}%s}\n"
DOOR = ", door: {type: string}"
YAML_STYLES = {
    "plain": YAML_HEAD + CROP % DOOR,
    "alias": YAML_HEAD + "    Crop:\n      properties: *barn\n",
    "flow": YAML_HEAD + "    Crop: {properties: {size: {type: string},\n    door: {type: string}}}\n",
    "explicit key": YAML_HEAD + "    ? Crop\n    : properties: {size: {type: string}" + DOOR + "}\n",
    "string": YAML_HEAD + '    Crop:\n      title: "A\n    Barn: B"\n      properties: {size: {}' + DOOR + "}\n",
    "line ends": f"# Farm\n---\n{YAML_HEAD}{CROP % DOOR}".replace("\n", "\r\n"),
}


@pytest.mark.parametrize("style", YAML_STYLES)
def test_search_reads_the_parts_of_a_yaml_document_as_the_whole_means_them(history, judge, style):
    history.add(60, {"api/farm.yaml": YAML_STYLES[style]}, "v0.9.0")
    history.add(30, {"api/farm.yaml": YAML_HEAD + CROP % ""}, "v1.0.0")
    history.add(20, {"api/farm.yaml": YAML_STYLES["plain"]})

    levels, advice = judge({"api/farm.yaml": YAML_HEAD + CROP % ""})

    assert ("error", True) == (levels, "because it is in `v0.9.0`" in advice)


def test_field_that_a_tag_has_in_another_folder_is_released(history, judge):
    history.add(60, {"old/oven.yaml": format_crd("heat", "door")}, "v0.9.0")
    history.add(30, WITHOUT, "v1.0.0")
    history.add(20, WITH)

    assert "error" == judge(WITHOUT)[0]


@pytest.mark.parametrize(("backport", "expected"), [("size", "info"), ("size door", "error")])
def test_file_that_a_document_refers_to_is_searched(history, judge, backport, expected):
    def split(fields):
        schema = {"type": "object", "properties": {name: {"type": "string"} for name in fields.split()}}
        return farm({"/crop": get(schema={"$ref": "types/crop.json"})}) | {"api/types/crop.json": json.dumps(schema)}

    history.add(60, split(backport), "v0.9.0")
    history.add(30, split("size"), "v1.0.0")
    history.add(20, split("size door"))

    assert expected == judge(split("size"))[0]


def test_operation_that_a_tag_has_outside_the_sources_is_released(history, judge):
    preview = {"preview/farm.json": lists("harvests")["api/farm.json"]}
    history.add(30, lists("fields") | preview, "v1.0.0")
    history.add(20, lists("fields", "harvests") | preview)

    levels, advice = judge(lists("fields"))

    assert ("error", True) == (levels, "a document outside the sources may have it in `v1.0.0`" in advice)


@pytest.mark.parametrize(("count", "expected"), [(2, "info"), (30, "error")])
def test_rendered_sources_are_imported_at_every_tag_up_to_a_limit(history, judge, count, expected):
    for number in range(count):
        history.add(100 - number, WITHOUT, f"v1.{number}.0")
    history.add(20, WITH)

    levels, advice = judge(WITHOUT, "--render", "true")

    assert (expected, count > 25) == (levels, "tags would have to be imported, and the limit is 25" in advice)


def deprecate(*names, removed=()):
    return farm({f"/{name}": get(deprecated=name in names) for name in "abcde" if name not in removed})


def test_removal_names_the_first_release_that_deprecated_its_subject(history, judge):
    history.add(700, deprecate("a"), "v0.9.0")
    history.add(650, deprecate("a", "b"), "v0.10.0-rc.1", "cli/v0.1.0")
    for number in range(10, 20):
        history.add(600 - number, deprecate("a", "b", *"c" * (number >= 17)), f"v0.{number}.0")
    history.add(10, deprecate("a", "b", "c", "d"))
    judge(deprecate(removed="abcd"))

    changes = read_report("HEAD", "api", "--api-only")["changes"]

    assert ["v0.9.0", "v0.10.0", "v0.17.0", ""] == [change["deprecated_since"] for change in changes]
    assert "GET /c was removed; deprecated since v0.17.0" in diff("HEAD", "api", "--api-only").stdout


@pytest.mark.parametrize(
    ("older", "clone"), [({"api/farm.json": '{"openapi": "3.0.3",'}, ()), (deprecate(), ["--depth=1"])]
)
def test_deprecation_has_no_date_if_an_earlier_release_may_have_had_it(history, judge, older, clone):
    history.add(60, older, "v1.0.0")
    history.add(30, deprecate("a"), "v1.1.0")
    judge(deprecate(removed="a"), clone=clone)

    (change,) = read_report("HEAD", "api", "--api-only")["changes"]

    assert (True, "") == (change["deprecated"], change["deprecated_since"])


ANNOUNCEMENTS = {"deprecated": {"deprecated": True}, "unstable": {"tags": ["beta"]}}


def announce(marks):
    return farm({"/a": get(), "/b": get(**marks)})


def allow_announced(*settings):
    return lists("a") | {"diff.yml": f"diff: {{deprecated: info, unstable_tags: [beta], {', '.join(settings)}}}"}


@pytest.mark.parametrize("kind", ANNOUNCEMENTS)
@pytest.mark.parametrize(
    "case",
    [
        ("", "", (), "error"),
        ("v1.1.0", "", (), "info"),
        ("", "unreleased: error", (), "info"),
        ("", "", ["--depth=1"], "error"),
    ],
)
@pytest.mark.ci_each_value
def test_announcement_counts_once_users_have_it(history, judge, kind, case):
    tag, setting, clone, expected = case
    history.add(400, announce({}), "v1.0.0")
    history.add(1, announce(ANNOUNCEMENTS[kind]), *filter(None, [tag]))

    levels, advice = judge(allow_announced(setting), "--settings", "diff.yml", clone=clone)

    assert (expected, expected == "error") == (levels, "counts only once it is released" in advice)


def test_sunset_date_of_the_release_counts(history, judge):
    history.add(30, announce({"deprecated": True, "x-sunset": "2999-01-01"}), "v1.0.0")
    history.add(1, announce({"deprecated": True}))

    assert "error" == judge(allow_announced(), "--settings", "diff.yml")[0]


@pytest.mark.parametrize("kind", ANNOUNCEMENTS)
def test_announcement_needs_no_release_if_its_subject_is_newer(history, judge, kind):
    history.add(400, lists("a"), "v1.0.0")
    history.add(300, announce(ANNOUNCEMENTS[kind]))

    assert "info" == judge(allow_announced(), "--settings", "diff.yml")[0]
